//! The last writes of a process that shuts down.

use super::{Now, Reconciler};
use crate::api::DrainPlanStatus;

impl Reconciler {
    /// Queues the statuses that count more evictions than the written ones. The next leader cannot know about these evictions.
    pub fn report_evictions(&mut self, now: Now) {
        if self.memory.evictions.unreported().is_empty() {
            return;
        }
        for uid in self.status_writes.recent(now.steady) {
            self.status_writes.skip_pause(&uid);
        }
        let Some(decisions) = self.decide(true, now) else { return };
        let evicted = |status: Option<&DrainPlanStatus>| Some(status?.pod_counts.as_ref()?.evicted);
        for mut decision in decisions.plans {
            let written = self.plans.by_uid(&decision.uid).and_then(|plan| plan.status.as_ref());
            if evicted(decision.status.as_ref()) > evicted(written) {
                self.write_status(&mut decision, now);
            }
        }
    }
}
