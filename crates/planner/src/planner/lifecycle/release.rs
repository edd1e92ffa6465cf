//! Gives up nodes that a plan no longer works on, and then removes the finalizer of the plan.
//!
//! Only the written status counts. If this decision ends a node, the next one gives it up, after the status is written.

use drainplan_model::api::{DrainPlanStatus, JobStep};
use drainplan_model::cluster::Text;

use super::results;
use crate::planner::context::Context;
use crate::planner::cordon::release::Ending;
use crate::planner::decision::request::Request;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::marks::holds_plans;
use crate::planner::maintenance_steps::claim_end::EndedNode;
use crate::planner::moves::surge::plans;
use crate::planner::stored::{jobs, marks};

/// Returns the patches that end the claims on the nodes that the plan no longer works on.
pub fn release_nodes(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Request> {
    let written = draft.written;
    let is_over = is_over(draft);
    let mut requests = Vec::new();
    for name in ctx.found.claimed.get(draft.uid()).into_iter().flatten() {
        let state = written.node(name).unwrap_or_default();
        if (state.is_in_progress() && !is_over) || awaits_maintenance(draft, name) {
            continue;
        }
        let Some(node) = ctx.cluster.node(name) else { continue };
        let job = jobs::find(&written.jobs, name, JobStep::Maintenance);
        let release = EndedNode { plan: draft.plan, state: &state, job, is_over }.release(ctx, node);
        // The result comes first. Without it, the next run of a standing plan would take the node again.
        let record = match release.ending {
            Ending::Outstanding => None,
            ending => results::record(draft, ctx, node, ending != Ending::Over),
        };
        let is_canary = !is_over && state.is_observed() && draft.plan.spec.expects_return();
        let kept = if is_canary { &marks::FOR_AUTOSCALERS[..] } else { &[] };
        requests.extend(record.or_else(|| release.patch(kept)));
    }
    requests
}

/// Whether a deleted plan has not ended the maintenance of a node yet.
fn awaits_maintenance(draft: &PlanDraft<'_>, node: &str) -> bool {
    draft.known.is_being_deleted() && draft.written.is_in_maintenance(node)
}

/// Gives a plan its finalizer, unless it has one, has asked for one, or can no longer get one.
pub fn add_finalizer(draft: &PlanDraft<'_>) -> Option<Request> {
    let has_asked = draft.actions.requests.iter().any(|request| matches!(request, Request::AddFinalizer(_)));
    let lacks_one = !draft.known.has_finalizer() && !draft.known.is_being_deleted() && !has_asked;
    lacks_one.then(|| Request::AddFinalizer(Box::new(draft.plan.metadata.clone())))
}

/// Removes the finalizer of a plan that is over, holds no node, has no Job left, and has taken back the marks of its canaries.
pub fn remove_finalizer(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Request> {
    let is_marked = |name: &Text| {
        let node = ctx.cluster.node(name).filter(|node| marks::ours(node).next().is_some());
        node.is_some_and(|node| {
            !ctx.taken.holders.contains_key(name)
                && !ctx.plans.iter().any(|other| other.observes(node))
                && !holds_plans(node)
        })
    };
    let holds = || {
        ctx.found.claimed.get(draft.uid()).into_iter().flatten().any(|node| !ctx.is_left_to_its_request(node))
            || draft.written.nodes.keys().any(|node| awaits_maintenance(draft, node))
            || plans::is_unfinished(draft, ctx)
            || !draft.written.jobs.is_empty()
            || draft.written.nodes.iter().any(|(name, state)| state.canary.is_some() && is_marked(name))
    };
    let is_free = is_over(draft) && draft.known.has_finalizer() && !holds();
    is_free.then(|| Request::RemoveFinalizer(Box::new(draft.plan.metadata.clone())))
}

/// Whether the plan is being deleted, or its written status says that the run has ended.
fn is_over(draft: &PlanDraft<'_>) -> bool {
    draft.known.is_being_deleted() || draft.plan.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended)
}
