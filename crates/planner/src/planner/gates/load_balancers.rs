//! `afterDrain.leaveLoadBalancers`: the time that load balancers need to remove a node, and to add it again.

use drainplan_model::api::{NodeReason, Then, after};
use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::load_balancers;
use crate::planner::windows::window_state::grace;

/// Holds a node for the load balancers of earlier nodes, or for its own.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, in_progress: usize) -> Option<Hold> {
    after_return(draft, ctx, in_progress).or_else(|| before_window_end(draft, ctx, node))
}

/// A node that has returned keeps its slot until load balancers use it again.
fn after_return(draft: &PlanDraft<'_>, ctx: &Context<'_>, in_progress: usize) -> Option<Hold> {
    let spec = &draft.plan.spec;
    if !spec.expects_return() || spec.then() != Some(Then::Uncordon) {
        return None;
    }
    let time = spec.leave_load_balancers()?;
    let done =
        draft.state.nodes.values().filter(|state| state.was_done()).filter_map(|state| state.finished_at);
    // The status no longer has the nodes of the last run. Its end stands for its last node.
    let last_run =
        draft.state.last.iter().filter(|last| last.node_counts.done > 0).map(|last| last.finished_at.0);
    let kept: Vec<_> =
        done.chain(last_run).map(|at| after(at, time)).filter(|until| ctx.waits_until(*until)).collect();
    if in_progress + kept.len() < draft.slots() {
        return None;
    }
    let until = *kept.iter().min()?;
    Some(Hold::new(
        NodeReason::AwaitingSlot,
        Scope::Plan,
        Ends::At(until),
        messages::rejoining_load_balancers(until),
    ))
}

/// The rest of the window must have room for the wait of the node's pods too.
fn before_window_end(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let spec = &draft.plan.spec;
    if spec.finishes_after_window() {
        return None;
    }
    let closes = draft.findings.window.open?.closes?;
    let needed = spec.node_timeout().value().saturating_add(load_balancers::delay(draft, ctx, node)?);
    if closes.duration_since(ctx.now).saturating_add(grace(needed)) >= needed {
        return None;
    }
    let ends = draft.findings.window.next_opens().map_or(Ends::ByItself, Ends::At);
    Some(Hold::new(
        NodeReason::WindowTooShort,
        Scope::Node,
        ends,
        messages::no_time_for_load_balancers(closes, needed),
    ))
}
