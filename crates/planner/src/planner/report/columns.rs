//! `status.columns`: the phase and the reason of the wait for `kubectl get`, or better words where these would mislead.

use drainplan_model::api::words::instant;
use drainplan_model::api::{Columns, DrainPlanStatus, NodeReason, PlanPhase, WaitingFor};

use crate::planner::draft::plan::PlanDraft;

/// Fills the empty columns from their fields. The status of an ended plan may be from a release that has left them empty.
pub fn complete(status: &mut DrainPlanStatus) {
    let Columns { phase, next_node, .. } = status.columns.take().unwrap_or_default();
    status.columns = Some(Columns {
        phase: phase.or_else(|| status.phase.map(|phase| format!("{phase:?}"))),
        nodes: nodes(status),
        next_node: next_node.or_else(|| status.waiting_for.as_ref().map(|wait| wait.reason.clone())),
    });
}

/// Returns the better words for a status that has its conditions.
pub fn of(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Columns {
    let looks_well =
        matches!(status.phase, Some(PlanPhase::Scheduled | PlanPhase::Running)) || draft.known.is_restored();
    let phase = (draft.findings.stalled.is_some() && looks_well).then(|| "Stalled".to_owned());
    let awaits_window = match status.waiting_for.as_ref().and_then(WaitingFor::known_reason) {
        Some(reason) => matches!(reason, NodeReason::AwaitingWindow | NodeReason::WindowTooShort),
        None => status.waiting_for.is_none() && status.phase == Some(PlanPhase::Scheduled) && phase.is_none(),
    };
    let window = if awaits_window { status.next_window.as_ref() } else { None };
    let next_node = window.map(|at| instant(at.0));
    // The reason of that wait is NodeNotBack, also for a node that is back with a fault.
    let next_node = next_node.or_else(|| (!status.stopped_by.is_empty()).then(|| "NodeFailed".to_owned()));
    Columns { phase, nodes: nodes(status), next_node }
}

/// Returns the progress, with the failed nodes of a run in progress. The phase of an ended run says that itself.
fn nodes(status: &DrainPlanStatus) -> Option<String> {
    let progress = status.progress.clone()?;
    let failed = status.node_counts.as_ref().map_or(0, |counts| counts.failed);
    Some(if failed > 0 && status.phase == Some(PlanPhase::Running) {
        format!("{progress}, {failed} failed")
    } else {
        progress
    })
}
