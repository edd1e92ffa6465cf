//! `status.blockedOn` and `status.stoppedBy`: what holds a plan now. The rest of a status may describe a run that has ended.

use drainplan_model::api::words::count;
use drainplan_model::api::{DrainPlanStatus, NodeStatus, Outlook, PlanPhase, StoppingNode, WaitingPod};
use drainplan_model::cluster::PodKey;

use super::counts;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;

const MAX_STOPPING: usize = 10;

/// Returns the failed nodes that the plan waits for. A plan that ends keeps its status for ever, so it lists none.
pub fn stopped_by(draft: &PlanDraft<'_>) -> Vec<StoppingNode> {
    if !draft.continues() {
        return Vec::new();
    }
    let failed = draft.findings.stops.iter().filter_map(|stop| stop.failed.clone());
    failed.take(MAX_STOPPING).collect()
}

/// Returns the node that stops the plan, what blocks the waiting pods, or else what would block the next run.
pub fn blocked_on(draft: &PlanDraft<'_>, ctx: &Context<'_>, status: &DrainPlanStatus) -> Option<String> {
    if let Some(node) = status.stopped_by.first() {
        return Some(format!("node {}", node.name));
    }
    let mut pods = status.nodes.iter().flat_map(NodeStatus::waiting);
    let is_current = !draft.is_between_runs() || pods.any(|pod| is_still_held(draft, ctx, pod));
    if is_current && let Some(cause) = counts::blocked_on(&status.budgets, &status.nodes) {
        return Some(cause);
    }
    if status.phase == Some(PlanPhase::Running) {
        return None;
    }
    let blocked = status.node_counts.as_ref().map_or(0, |counts| counts.blocked);
    if draft.plan.spec.preflight_only && blocked > 0 {
        return Some(count(usize::try_from(blocked).ok()?, "node"));
    }
    let foreseen = draft.notes.foreseen.blockers();
    match (foreseen.first(), foreseen.len().saturating_sub(1) + draft.notes.foreseen.omitted) {
        (Some(first), 0) => Some((*first).to_owned()),
        (Some(first), more) => Some(format!("{first} +{more}")),
        (None, _) => Some(status.warnings.iter().find(|warning| warning.foresees_failure())?.reason.clone()),
    }
}

pub fn is_still_held(draft: &PlanDraft<'_>, ctx: &Context<'_>, listed: &WaitingPod) -> bool {
    let key = PodKey { namespace: listed.namespace.as_str().into(), name: listed.pod.as_str().into() };
    let Some(pod) = ctx.cluster.pod(&key) else { return false };
    let judgement = ctx.explainer.judgement(pod, &draft.policy);
    judgement
        .wait
        .as_ref()
        .is_some_and(|wait| wait.reason.as_str() == listed.reason && wait.outlook != Outlook::WillClear)
}
