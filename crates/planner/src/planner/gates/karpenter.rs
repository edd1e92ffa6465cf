//! `waitFor: Replacement`: would Karpenter take this node? Otherwise its cordon would be in vain.

use drainplan_model::api::{Message, NodeReason, condition};
use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::survey::Standby;
use crate::planner::stored::marks;

pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Hold> {
    if !draft.plan.spec.method().follows_drift {
        return None;
    }
    let why = obstacle(ctx, node, moment)?;
    Some(Hold::new(NodeReason::Blocked, Scope::Unavailable, Ends::ByChange, why))
}

fn obstacle(ctx: &Context<'_>, node: &Node, moment: Moment) -> Option<Message> {
    if marks::has_foreign_hold(node) {
        return Some(messages::held_by_somebody(&node.name));
    }
    if moment == Moment::Preflight {
        // Any node may have drifted by the time of the run.
        return None;
    }
    let karpenter = ctx.cluster.karpenter.as_ref()?;
    match karpenter.joined.get(&node.name).filter(|machine| machine.drifted_since.is_some()) {
        Some(machine) => machine.unready.is_some().then(|| messages::not_initialized(machine)),
        None => Some(messages::has_not_drifted()),
    }
}

/// Returns the wait of a plan that runs once and has found no drift. It may have been applied together with the new image.
pub fn awaits_drift(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Standby> {
    let waits = draft.plan.spec.method().follows_drift
        && !draft.repeats()
        && draft.state.started_at.is_none()
        && draft.targets.needs.as_ref()?.status.needed == 0
        && !awaits_label(draft, ctx);
    waits.then(|| Standby {
        reason: condition::AWAITING_DRIFT,
        message: messages::awaiting_drift(),
        until: None,
    })
}

/// Whether a node of the plan has drifted, and is about to get its label. A run must not end without it.
pub fn awaits_label(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let mut machines = ctx.cluster.karpenter.iter().flat_map(|all| &all.joined);
    draft.plan.spec.method().follows_drift
        && machines.any(|(name, machine)| {
            machine.drifted_since.is_some()
                && draft.targets.selection.contains(name)
                && ctx.cluster.node(name).is_some_and(|node| !node.needs_replacement())
        })
}
