//! What the patches of pods mean for the next attempts to move them.

use drainplan_explain::memory::Attempts;
use drainplan_model::api::words::shorten;
use jiff::Timestamp;

use super::outcome::Failure;
use crate::planner::{MoveEnd, MoveStep, PodPatch};

/// How many bytes of a refusal are kept.
const MAX_MESSAGE: usize = 400;

/// Records a patch that is being sent. Another helper may be faster, so a failure counts from here.
pub fn sent(attempts: &mut Attempts, patch: &PodPatch, now: Timestamp) {
    match &patch.step {
        MoveStep::HandOver { .. } => attempts.sent(&patch.pod, &patch.uid, &patch.place.0, now),
        MoveStep::HandBack { end, .. } => {
            attempts.ended(&patch.uid);
            match end {
                MoveEnd::Failed(why) => attempts.failed(patch.place.clone(), &patch.uid, why.clone(), now),
                MoveEnd::Unused => attempts.unused(patch.place.clone(), now),
                MoveEnd::Postponed => attempts.forgive(&patch.place),
                _ => {}
            }
        }
        MoveStep::DeleteFirst(_) | MoveStep::Mark(_) => {}
    }
}

/// Records the answer to a patch.
pub fn answered(attempts: &mut Attempts, patch: &PodPatch, failure: Option<&Failure>, now: Timestamp) {
    if !matches!(patch.step, MoveStep::HandOver { .. }) {
        return;
    }
    let Some(failure) = failure else { return attempts.begun(patch.place.clone()) };
    // After any other failure the patch may still have an effect.
    if failure.code.is_some_and(|code| (400..500).contains(&code)) {
        attempts.withdrawn(&patch.uid);
    }
    if failure.is_denial() {
        let why = format!(
            "the API server refuses the patch of the pod (“{}”)",
            shorten(failure.message.clone(), MAX_MESSAGE)
        );
        attempts.failed(patch.place.clone(), &patch.uid, why, now);
    }
}
