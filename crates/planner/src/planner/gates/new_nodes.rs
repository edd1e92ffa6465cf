//! The next node waits while a new node is not healthy. With Karpenter, the first new nodes are also the canaries.

use drainplan_model::api::{NodeReason, after};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, in_progress: usize) -> Option<Hold> {
    let Some(why) = &draft.findings.new_nodes.awaited else { return canary(draft, ctx, in_progress) };
    // A node that stays unhealthy stalls the plan.
    Some(Hold::new(NodeReason::AwaitingNewNode, Scope::Plan, Ends::ByItself, why.clone()))
}

/// Karpenter starts no node if the pods fit elsewhere, and such a turn shows nothing. So nodes go alone until enough new ones have soaked.
fn canary(draft: &PlanDraft<'_>, ctx: &Context<'_>, in_progress: usize) -> Option<Hold> {
    if !draft.plan.spec.method().adds_nodes_first {
        return None;
    }
    let canary = draft.plan.spec.canary()?;
    let healthy = &draft.findings.new_nodes.healthy_since;
    let (ends, message) = if let Some((since, node)) = healthy.get(canary.nodes().saturating_sub(1)) {
        let until = Some(after(*since, canary.soak())).filter(|until| ctx.waits_until(*until))?;
        (Ends::At(until), messages::awaiting_new_canary(node, until))
    } else if in_progress + healthy.len() >= canary.nodes() {
        (Ends::ByItself, messages::awaiting_first_new_node())
    } else {
        return None;
    };
    Some(Hold::new(NodeReason::AwaitingCanary, Scope::Plan, ends, message))
}
