//! Gives up nodes that a plan no longer works on, and then removes the finalizer of the plan.
//!
//! Only the written status counts. If this decision ends a node, the next one gives it up, after the status is written.

use std::sync::Arc;

use super::jobs;
use crate::api::{DrainPlanStatus, JobPhase, JobStep, NodeReason, Then};
use crate::cluster::Text;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::needs::standing;
use crate::planner::pods::surge;
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::{marks, node_patch};

/// Uncordons the nodes that the plan has claimed and no longer works on, or leaves them cordoned as the spec says.
pub fn release_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let written = Arc::clone(&draft.written);
    let is_over = is_over(draft);
    for name in ctx.claimed.get(draft.uid()).into_iter().flatten() {
        let state = written.node(name);
        let goes_on = !is_over || written.outlives_plan(&draft.plan.spec, name);
        if goes_on && state.as_ref().is_some_and(|state| state.is_in_progress()) {
            continue;
        }
        let Some(node) = ctx.cluster.node(name) else { continue };
        let mut change = node_patch::release(draft.name(), &draft.plan.spec, node, state.as_deref());
        match jobs::find(&written.jobs, name, JobStep::Maintenance).map(|job| job.phase) {
            // Pods must not come back to a machine that a Job works on, or has left half done.
            Some(JobPhase::Running) => continue,
            Some(JobPhase::Failed) if change == NodeChange::Uncordon && !node.is_cordoned_by_others() => {
                change = NodeChange::LeaveCordoned { plan: draft.name().to_owned() };
            }
            _ => {}
        }
        let is_given_up = state.as_ref().is_some_and(|state| state.ended_by(NodeReason::Blocked));
        let stays_cordoned = (is_over || is_given_up) && draft.plan.spec.then() == Some(Then::KeepCordoned);
        if !ctx.mode.annotates_cordons
            && (stays_cordoned || matches!(change, NodeChange::KeepCordoned { .. }))
        {
            // As after `kubectl drain`: cordoned, and without an annotation.
            change = NodeChange::Release;
        }
        // The result comes first. Without it, the next run of a standing plan would take the node again.
        let is_kept = matches!(change, NodeChange::KeepCordoned { .. } | NodeChange::LeaveCordoned { .. });
        if let Some(record) = standing::record(draft, ctx, node, is_kept) {
            draft.requests.push(record);
            continue;
        }
        let is_canary = !is_over && state.is_some_and(|state| state.is_observed());
        let kept =
            if is_canary && draft.plan.spec.expects_return() { &marks::FOR_AUTOSCALERS[..] } else { &[] };
        draft.requests.push(node_patch::patch_keeping(node, change, kept));
    }
}

/// Removes the finalizer of a plan that is over, holds no node, has no Job left, and has taken back all extra replicas and the marks
/// of its canaries.
pub fn remove_finalizer(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let is_marked = |name: &Text| {
        let node = ctx.cluster.node(name).filter(|node| marks::ours(node).next().is_some());
        node.is_some_and(|node| {
            !ctx.holders.contains_key(name) && !ctx.plans.iter().any(|other| other.observes(node))
        })
    };
    let holds = || {
        ctx.claimed.contains_key(draft.uid())
            || surge::is_unfinished(draft, ctx)
            || !draft.written.jobs.is_empty()
            || draft.written.nodes.iter().any(|(name, state)| state.canary.is_some() && is_marked(name))
    };
    if is_over(draft) && draft.has_finalizer() && !holds() {
        draft.requests.push(Request::RemoveFinalizer(Box::new(draft.plan.metadata.clone())));
    }
}

/// Whether the plan is being deleted, or its written status says that the run has ended.
fn is_over(draft: &PlanDraft<'_>) -> bool {
    draft.is_being_deleted() || draft.plan.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended)
}
