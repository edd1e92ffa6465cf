//! Nodes that a plan cannot take: somebody else works on them, or their machine is dead.

use super::hold::{Ends, Hold, Scope};
use crate::api::{NodeReason, WaitFor};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::lifecycle::vanished::REMOVAL_TAINTS;
use crate::planner::messages;

/// The taint by which medik8s announces that it drains a node.
const FOREIGN_DRAIN: &str = "medik8s.io/drain";

/// Holds a node that another plan has claimed, or that another tool is removing.
pub fn claimed(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let holder = ctx.holders.get(&node.name).filter(|holder| holder.uid != draft.uid());
    let is_foreign = |key: &&str| REMOVAL_TAINTS.contains(key) || *key == FOREIGN_DRAIN;
    let taint =
        node.taints.iter().map(|taint| &*taint.key).find(is_foreign).filter(|_| ctx.mode.protects_cluster);
    let message =
        holder.map(|by| messages::held_by(&by.name, by.is_command)).or(taint.map(messages::taken_away))?;
    let ends = Ends::by_itself_if(ctx.will_be_released(&node.name));
    Some(Hold::new(NodeReason::ClaimedByOther, Scope::Unavailable, ends, message))
}

/// Holds a node that is not Ready, because nobody can reboot or upgrade it.
pub fn not_ready(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let is_dead =
        !node.is_ready() && matches!(draft.plan.spec.wait_for(), WaitFor::Reboot | WaitFor::Upgrade);
    let message = is_dead.then(|| messages::dead_before_its_turn(&node.ready))?;
    let hold = Hold::new(NodeReason::NodeNotReady, Scope::Unavailable, Ends::Never, message);
    Some(Hold { if_failed: Some(messages::still_dead(&node.ready)), ..hold })
}
