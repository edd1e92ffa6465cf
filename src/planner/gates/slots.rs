//! Nodes that wait for their turn: in their plan, or among all plans.

use super::hold::{Ends, Hold, Scope};
use crate::api::NodeReason;
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::daemon_pods;

/// Returns the hold of a node that waits for its turn. The nodes in progress have deadlines, also those of other plans.
pub fn waiting(ctx: &Context<'_>, message: String) -> Hold {
    Hold::new(NodeReason::AwaitingSlot, Scope::Turn, Ends::by_itself_if(ctx.will_release_any()), message)
}

/// Holds a node that was uncordoned to resolve a deadlock, while the other node is in progress.
pub fn after_deadlock(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let yielded = draft.state.yielded.iter().find(|yielded| *yielded.name == *node.name)?;
    ctx.holders.contains_key(yielded.to.as_str()).then(|| waiting(ctx, messages::yielded(&yielded.to)))
}

/// Holds a node while all plans together have as many nodes cordoned as they may.
pub fn cordon_limit(ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let limit = ctx.max_cordoned();
    let is_full = ctx.cordoned.len() >= limit && !ctx.cordoned.contains(&node.name);
    is_full.then(|| waiting(ctx, messages::too_many_cordoned(ctx.cordoned.len(), limit)))
}

/// Holds a node while the status has no space for its DaemonSet pods and static pods.
pub fn space_for_pods(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    in_progress: usize,
) -> Option<Hold> {
    let fit = daemon_pods::fit(&draft.plan.spec, ctx.cluster, node, in_progress);
    (!fit).then(|| waiting(ctx, messages::too_many_node_pods(in_progress)))
}
