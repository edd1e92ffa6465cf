//! Nodes whose object is deleted during their maintenance.
//!
//! Some clouds delete the Node of a machine that is off, and the kubelet registers it again. So the machine counts as out of service
//! until it is back, or until something shows that it is gone for good.

use std::sync::Arc;

use drainplan_model::api::{DrainPlanSpec, Message, compose};
use drainplan_model::cluster::{Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::needs::selection::selects;
use crate::planner::stored::plan_state::NodeState;

/// Returns the node of a state, which may have registered again, and records whether an autoscaler is removing it.
pub fn follow(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    name: &str,
    state: &mut NodeState,
) -> Option<Arc<Node>> {
    let node = ctx.cluster.node(name)?;
    if *node.uid != *state.uid {
        if !spec.expects_return() {
            return None;
        }
        state.uid = node.uid.to_string();
        state.maintenance.registered_again = true;
    }
    state.maintenance.removal_announced = node.has_removal_taint() && spec.expects_return();
    Some(Arc::clone(node))
}

/// Says how a node without an object has gone, unless its machine may come back.
pub fn for_good(
    draft: &PlanDraft<'_>,
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    name: &Text,
    state: &mut NodeState,
) -> Option<Message> {
    let how = if !spec.expects_return() {
        String::new()
    } else if state.maintenance.removal_announced {
        " by an autoscaler".to_owned()
    } else {
        let new = replacement(draft, ctx, state)?;
        state.maintenance.replaced_by = Some(new.name.to_string());
        format!(", and the new node {} is Ready in its place", new.name)
    };
    Some(compose!("node {name} was deleted during maintenance{how}"))
}

/// Returns a Ready node that has joined since the node was empty, and has not taken the place of another one.
fn replacement<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>, state: &NodeState) -> Option<&'a Arc<Node>> {
    let is_used = |node: &Node| {
        let replaces = |other: &NodeState| other.maintenance.replaced_by.as_deref() == Some(&*node.name);
        // A machine that has registered again is not new.
        ctx.taken.holders.contains_key(&node.name)
            || draft.state.node(&node.name).is_some()
            || draft.state.nodes.values().any(replaces)
    };
    let nodes = &draft.plan.spec.nodes;
    let is_new =
        |node: &Node| node.created >= state.drained_at && !draft.targets.selection.contains(&node.name);
    let mut new = ctx.cluster.nodes().filter(|node| nodes.selector.is_some() && is_new(node));
    new.find(|node| node.is_ready() && selects(nodes, node) && !is_used(node))
}
