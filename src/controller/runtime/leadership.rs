//! Whether this replica is the leader, and until when.

use std::time::Duration;

use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep_until};
use tracing::warn;

use crate::controller::process::metrics::Metrics;

/// The holder of the lease as far as this replica knows, and whether this replica is the leader.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Leadership {
    /// The holder's signature. `None` until the lease has been read, and after it was lost or released.
    pub holder: Option<String>,
    /// This replica is the leader until then.
    pub(in crate::controller) until: Option<Instant>,
}

impl Leadership {
    /// Whether this replica is the leader. To be checked before every request that changes something.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.time_left().is_some()
    }

    /// Returns how long this replica stays the leader without another renewal.
    #[must_use]
    pub fn time_left(&self) -> Option<Duration> {
        let left = self.until?.saturating_duration_since(Instant::now());
        (!left.is_zero()).then_some(left)
    }

    /// Returns the leadership of a command, which shares its plan with nobody.
    #[must_use]
    pub fn of_command() -> Self {
        const FOREVER: Duration = Duration::from_hours(10 * 365 * 24);
        Self { holder: None, until: Some(Instant::now() + FOREVER) }
    }

    /// Waits until this replica is not the leader.
    pub async fn lost(mut leadership: watch::Receiver<Self>) {
        loop {
            let until = leadership.borrow_and_update().until;
            let Some(until) = until.filter(|until| *until > Instant::now()) else { return };
            tokio::select! {
                () = sleep_until(until) => {}
                changed = leadership.changed() => if changed.is_err() { return },
            }
        }
    }

    /// Returns a leader for the next minute.
    #[cfg(test)]
    #[must_use]
    pub fn for_a_minute(holder: &str) -> Self {
        Self { holder: Some(holder.to_owned()), until: Some(Instant::now() + Duration::from_mins(1)) }
    }
}

/// Ends the leadership when the last renewal is too old, also while the next one still waits for its response.
pub(in crate::controller) async fn expire(
    leadership: watch::Sender<Leadership>,
    metrics: Metrics,
    lease: String,
) {
    let mut changes = leadership.subscribe();
    loop {
        let until = changes.borrow_and_update().until;
        let Some(instant) = until else {
            if changes.changed().await.is_err() {
                return;
            }
            continue;
        };
        tokio::select! {
            changed = changes.changed() => if changed.is_err() { return },
            () = sleep_until(instant) => {
                let has_expired = leadership.send_if_modified(|current| {
                    let has_expired = current.until == until;
                    if has_expired {
                        *current = Leadership::default();
                    }
                    has_expired
                });
                if has_expired {
                    metrics.set_leader(false);
                    warn!(
                        "no longer the leader: the lease {lease} was not renewed in time; \
                         still trying to renew it, unless another replica takes it"
                    );
                }
            }
        }
    }
}

/// Lets another task release the lease. Clones are the same.
#[derive(Debug, Clone)]
pub struct ReleaseHandle(pub(in crate::controller) mpsc::Sender<oneshot::Sender<()>>);

impl ReleaseHandle {
    /// Releases the lease and leaves it to the other replicas for 15 s. Then this replica may take it again. Returns when the
    /// lease is released, or when that has failed and the lease will expire.
    pub async fn release(&self) {
        let (done, is_done) = oneshot::channel();
        // An elector that has ended has released the lease already.
        if self.0.send(done).await.is_ok() {
            let _ = is_done.await;
        }
    }
}
