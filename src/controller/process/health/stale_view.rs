//! The gate against decisions on an old view of the cluster.

use std::time::Duration;

use super::state::Health;

/// The controller does not decide on an older view of the cluster. A working watch receives something every 15 s.
pub(crate) const MAX_VIEW_AGE: Duration = Duration::from_secs(25);

impl Health {
    /// Returns the longest outage of a watch that works again, once.
    #[must_use]
    pub fn take_outage(&self) -> Option<Duration> {
        let outage = self.with_state(|state| std::mem::take(&mut state.outage));
        (!outage.is_zero()).then_some(outage)
    }

    /// Returns the last error of a watch that does not work.
    #[must_use]
    pub fn watch_error(&self) -> Option<String> {
        self.with_state(|state| state.watches.values().find_map(|watch| watch.error.clone()))
    }

    /// Returns the age of the view of the cluster if it is too old for decisions.
    #[must_use]
    pub fn stale_view(&self) -> Option<Duration> {
        let oldest =
            self.with_state(|state| state.watches.values().map(|watch| watch.received_at.elapsed()).max());
        oldest.filter(|age| *age > MAX_VIEW_AGE)
    }
}
