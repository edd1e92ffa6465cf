//! Work that waits for a lock which all requests share.
//!
//! A lock goes to the next future in its queue, even if nobody polls that future. A caller that pauses one request while it waits
//! for another would then stop all requests forever. A task is always polled.

use tokio_util::task::AbortOnDropHandle;

/// Runs the work as a task, which ends when the handle is dropped.
pub fn in_own_task<T: Send + 'static>(
    work: impl Future<Output = T> + Send + 'static,
) -> AbortOnDropHandle<T> {
    AbortOnDropHandle::new(tokio::spawn(work))
}
