//! The fields that a stored status may lack.

use serde::{Deserialize, Deserializer};

use crate::api::{
    DrainPlanStatus, MaintenanceState, MaintenanceStatus, NodePhase, NodeReason, NodeStatus, PlanPhase,
    PlanWarning, Problem, Problems, condition,
};

/// Gives a status the list of problems that early releases did not store.
impl<'de> Deserialize<'de> for DrainPlanStatus {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut status = Self::deserialize(from)?;
        // The API server gives a new plan an empty status.
        if status.problems.is_none() && status.phase.is_some() {
            status.problems = Some(Problems::worst_of(problems(&status)));
        }
        Ok(status)
    }
}

/// Returns the maintenance of a node. Without a state that fits the phase Maintenance, the other fields give that state.
#[must_use]
pub fn maintenance_of(node: &NodeStatus) -> MaintenanceStatus {
    use MaintenanceState::{Empty, Leaving, Offered, Requested, Returning};
    let stored = node.maintenance.clone().unwrap_or_default();
    let state = match (node.phase, stored.state) {
        (NodePhase::Maintenance, Some(Empty | Requested | Returning))
        | (NodePhase::Draining, Some(Offered | Leaving)) => stored.state,
        (NodePhase::Maintenance, _) if stored.ready_since.is_some() => Some(Returning),
        (NodePhase::Maintenance, _) if stored.ordered.is_some() => Some(Requested),
        (NodePhase::Maintenance, _) => Some(Empty),
        _ => None,
    };
    MaintenanceStatus { state, ..stored }
}

/// Returns the warnings of a run. A status without `runProblems` has only their sentences.
#[must_use]
pub fn run_problems(status: &DrainPlanStatus) -> Vec<Problem> {
    if !status.notes.run_problems.is_empty() {
        return status.notes.run_problems.clone();
    }
    let is_of_run = |warning: &&PlanWarning| {
        // These schedules and templates are invalid now. The warning must not outlast the correction.
        !matches!(&*warning.reason, "ScheduleMatchesEitherDay" | "JobRunsElsewhere")
            && warning.known_reason().is_none_or(|it| !it.is_of_present() && !it.is_of_rehearsal())
    };
    status.warnings.iter().filter(is_of_run).map(Problem::from).collect()
}

/// Returns the problems of a status that lacks them, from the finished messages of its conditions.
fn problems(status: &DrainPlanStatus) -> Vec<Problem> {
    let new = if is_held(status) { Problem::error } else { Problem::info };
    let ready = status.condition(condition::STALLED).or(status.condition(condition::READY));
    let mut all = Vec::from_iter(ready.map(|found| new(&found.reason, found.message.as_str())));
    let pods = status.condition(condition::DRAIN_BLOCKED).filter(|found| found.status == "True");
    if !status.run_has_ended() || status.phase == Some(PlanPhase::Failed) {
        all.extend(pods.map(|found| Problem::error(&found.reason, found.message.as_str())));
    }
    if status.finished_at.is_none() {
        all.extend(status.warnings.iter().chain(&status.impact).map(Problem::from));
    }
    all
}

/// Whether a stall, a check or a broken machine holds the plan of such a status.
fn is_held(status: &DrainPlanStatus) -> bool {
    let is_checked = status.phase == Some(PlanPhase::Checked);
    let starts_nothing = status.idle_since.is_some() || is_checked;
    // The outlooks of its pods say whether a blocked node needs more than time.
    let needs_help = |reason: NodeReason| {
        reason == NodeReason::RebootDeclined
            || (starts_nothing && reason.fails_preflight() && reason != NodeReason::Blocked)
    };
    let reasons = status.nodes.iter().filter_map(|node| node.reason.as_deref());
    let reasons = reasons.chain(status.waiting_for.as_ref().map(|waiting| &*waiting.reason));
    let awaits_checks = status.awaiting_checks_since.is_some() || is_checked;
    status.stalled_reason().is_some()
        || reasons.filter_map(NodeReason::parse).any(needs_help)
        || (awaits_checks && status.checks.iter().any(|check| check.result.is_bad()))
}
