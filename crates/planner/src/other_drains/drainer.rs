//! What holds a pod for any drainer. The rules of another program are not known, so only those of the API server count.

use drainplan_explain::explain::{Judgement, Treatment, Wait};
use drainplan_model::api::{Loss, PodPolicy};
use drainplan_model::cluster::Pod;

/// The status code of an eviction that the API server accepts.
const ACCEPTED: u16 = 201;

/// Returns the policy of a drainer with unknown rules: only what the API server refuses holds a pod.
#[must_use]
pub fn policy() -> PodPolicy {
    // No remedy of a command names a field of a plan.
    PodPolicy { is_command: true, ..PodPolicy::allowing(&Loss::BY_EVICTION) }
}

/// Returns why any drainer has to wait for a pod. drainplan itself also waits for some pods whose eviction would be accepted.
pub fn wait<'j>(pod: &Pod, judgement: &'j Judgement) -> Option<&'j Wait> {
    let is_held = pod.terminating() || !is_accepted(judgement);
    if judgement.treatment == Treatment::Evict && is_held { judgement.wait.as_ref() } else { None }
}

/// Whether the API server would accept the eviction of the judged pod.
pub fn is_accepted(judgement: &Judgement) -> bool {
    judgement.verdict.code == ACCEPTED
}
