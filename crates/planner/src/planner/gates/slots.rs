//! Nodes that wait for their turn: in their plan, or among all plans.

use std::collections::BTreeSet;

use drainplan_model::api::{Message, NeedState, NodeReason, Then, WaitFor};
use drainplan_model::cluster::{Claim, Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::daemon_pods;
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::messages::{self, remedies};
use crate::planner::stored::keepers;
use crate::planner::stored::marks::has_drained_label;
use crate::planner::stored::plan_state::NodeState;

/// Returns the hold of a node that waits for its turn. The nodes in progress have deadlines, also those of other plans.
pub fn waiting(ctx: &Context<'_>, message: impl Into<Message>) -> Hold {
    Hold::new(NodeReason::AwaitingSlot, Scope::Turn, Ends::by_itself_if(ctx.will_release_any()), message)
}

/// Holds a node that was uncordoned to resolve a deadlock, while the other node is in progress.
pub fn after_deadlock(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let yielded = draft.state.yielded.iter().find(|yielded| *yielded.name == *node.name)?;
    ctx.taken.holders.contains_key(yielded.to.as_str()).then(|| waiting(ctx, messages::yielded(&yielded.to)))
}

/// Returns the nodes whose requests use the plan's slots, although they are not in progress.
pub fn earlier_requests(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> BTreeSet<Text> {
    let mut requested: BTreeSet<Text> = ctx
        .found
        .abandoned_requests
        .iter()
        .filter(|name| draft.targets.selection.contains(name))
        .cloned()
        .collect();
    for name in ctx.found.claimed.get(draft.uid()).into_iter().flatten() {
        // A request can reach a node that the plan has just given up. Only the end of the claim rules that out.
        let is_given_up = draft.plan.spec.has_maintenance() && draft.state.node(name).is_none();
        if is_given_up || ctx.found.abandoned_requests.contains(name) {
            requested.insert(name.clone());
        }
    }
    // A node that the plan has taken over has the slot of its request.
    requested.retain(|name| !draft.state.nodes.get(name).is_some_and(NodeState::is_in_progress));
    requested
}

/// Whether a plan may take a node despite its request: the plan of that request is gone, and has wanted the same work, which has not begun.
pub fn may_take_over(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let Some(claim) = Claim::on(node) else { return false };
    let Some(request) = WorkRequest::outstanding(node, ctx.now) else { return false };
    let has_plan = ctx.found.claimed.contains_key(claim.uid);
    request.kind == draft.plan.spec.wait_for()
        && !has_plan
        && !request.may_be_under_way(node)
        && !has_drained_label(node)
        && !keepers::exist(node)
}

/// Returns a node that has ended, and whose uncordon must be seen before the plan cordons the node that has got its slot.
pub fn awaited_uncordon<'c>(draft: &PlanDraft<'_>, ctx: &'c Context<'_>, next: &Text) -> Option<&'c Text> {
    if draft.plan.spec.then() != Some(Then::Uncordon) {
        return None;
    }
    let claimed = ctx.found.claimed.get(draft.uid())?;
    let ended = claimed.iter().find(|name| {
        draft.written.node(name).is_some_and(|state| state.phase.has_ended())
            && !ctx.found.abandoned_requests.contains(name)
    })?;
    let before = draft.written.in_progress().filter(|(name, _)| *name < next && !claimed.contains(name));
    if claimed.len() + before.count() >= draft.slots() { Some(ended) } else { None }
}

/// Holds a node whose earlier claim is being ended. That patch would uncordon the node during its next drain.
pub fn after_claim(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    if draft.plan.spec.has_maintenance() || ctx.found.abandoned_requests.contains(&node.name) {
        return None;
    }
    (Claim::on(node)?.uid == draft.uid()).then(|| {
        let message = "the plan first removes its earlier reservation from the node".to_owned();
        Hold::new(NodeReason::AwaitingSlot, Scope::Node, Ends::Uncertain, message)
    })
}

/// Holds a node while [`earlier_requests`] use the plan's slots.
pub fn after_requests(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    requested: &BTreeSet<Text>,
    in_progress: usize,
) -> Option<Hold> {
    let first = requested.get(&node.name).or(requested.first())?;
    let is_held = if *first == node.name {
        !may_take_over(draft, ctx, node) || in_progress + requested.len() > draft.slots()
    } else {
        in_progress + requested.len() >= draft.slots()
    };
    is_held.then(|| {
        Hold::new(
            NodeReason::AwaitingSlot,
            Scope::Node,
            Ends::by_itself_if(ctx.found.abandoned_requests.contains(first) && ctx.will_be_released(first)),
            earlier_request(ctx, first),
        )
    })
}

/// Says until when the request on a node is awaited.
pub fn earlier_request(ctx: &Context<'_>, name: &str) -> Message {
    let request = ctx.cluster.node(name).and_then(|node| WorkRequest::on(node));
    messages::slot_of_request(name, request.map(|request| request.deadline))
}

/// Holds the other nodes of a plan that has left a maintenance without a result. The update may have broken that node.
pub fn after_unfinished(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let unfinished = ctx.found.unfinished.get(draft.name()).filter(|names| !names.contains(&node.name))?;
    let name = unfinished
        .iter()
        .find(|name| draft.plan.spec.awaits_restart() || draft.targets.selection.contains(name))?;
    let is_released = ctx.taken.holders.contains_key(name) && ctx.will_be_released(name);
    let ends =
        if is_released || ctx.found.booted.contains_key(name) { Ends::ByItself } else { Ends::ByChange };
    Some(Hold::new(NodeReason::AwaitingSlot, Scope::Node, ends, messages::after_unfinished(name)))
}

/// Does the same if no run would take that node first, because it does not need maintenance.
pub fn after_unwanted(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let is_wanted = |name: &Text| {
        draft.targets.selection.contains(name)
            && draft.targets.needs.as_ref().is_none_or(|needs| {
                needs.wanted.contains_key(name)
                    || needs.status.node(name).is_some_and(|need| need.state == NeedState::AwaitingRetry)
            })
    };
    let mut unfinished = ctx.found.unfinished.get(draft.name())?.iter();
    let hold = after_unfinished(draft, ctx, node)?;
    if unfinished.all(is_wanted) { None } else { Some(hold) }
}

/// Holds a node that would be one cordon too many.
pub fn cordon_limits(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    in_progress: &[Text],
    moment: Moment,
) -> Option<Hold> {
    if moment == Moment::Rehearsal {
        return lasting_cordons(draft, ctx, node);
    }
    limit_of_controller(draft, ctx, node).or_else(|| kept_out(draft, ctx, node, in_progress))
}

/// Does the same for a later run. By then the nodes in progress are back, and only those count that plans have kept or left cordoned.
fn lasting_cordons(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let kept = ctx.cluster.marked_nodes().filter(|node| keepers::include_a_plan(node));
    let kept: BTreeSet<Text> = kept.map(|node| node.name.clone()).collect();
    let limit = ctx.max_cordoned();
    if kept.len() < limit || kept.contains(&node.name) {
        return kept_out(draft, ctx, node, &[]);
    }
    Some(Hold::new(
        NodeReason::AwaitingSlot,
        Scope::Turn,
        Ends::Uncertain,
        messages::too_many_cordoned(&kept, limit),
    ))
}

/// Holds a node while all plans together have as many nodes cordoned as they may.
fn limit_of_controller(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let limit = ctx.max_cordoned();
    let is_full = ctx.taken.cordoned.len() >= limit && !ctx.taken.cordoned.contains(&node.name);
    if !is_full {
        return None;
    }
    // A higher limit would not help a plan whose own slots are in use.
    let message = if draft.state.in_progress().count() >= draft.slots() {
        messages::awaiting_slot(draft.slots())
    } else {
        messages::too_many_cordoned(&ctx.taken.cordoned, limit)
    };
    Some(waiting(ctx, with_release(ctx, message, ctx.taken.cordoned.iter())))
}

/// Adds the remedy if one of the nodes that use the slots waits for a person.
pub fn with_release<'n>(
    ctx: &Context<'_>,
    message: String,
    nodes: impl Iterator<Item = &'n Text>,
) -> Message {
    for name in nodes.filter(|name| ctx.taken.in_maintenance.contains(*name)) {
        if let Some(holder) = ctx.taken.holders.get(name)
            && ctx
                .plan_named(&holder.name)
                .is_some_and(|known| known.plan.spec.wait_for() == WaitFor::Release)
        {
            return Message::from(message).with(remedies::release(name, &holder.name));
        }
    }
    message.into()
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

/// Holds a node that a standing plan would keep out beyond `nodes.maxSignalled`, once its nodes in progress have ended.
fn kept_out(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, in_progress: &[Text]) -> Option<Hold> {
    if !draft.plan.spec.keeps_nodes_out() {
        return None;
    }
    let limit = draft.plan.spec.max_signalled(draft.targets.needs.as_ref()?.selected);
    let kept = ctx.cluster.marked_nodes().filter(|node| keepers::is_kept_by(node, draft.name()));
    let claimed = ctx.found.claimed.get(draft.uid()).into_iter().flatten();
    let out: BTreeSet<&Text> = kept.map(|node| &node.name).chain(claimed).chain(in_progress).collect();
    let is_full = out.len() >= limit && !out.contains(&node.name);
    is_full.then(|| waiting(ctx, messages::too_many_kept_out(&Vec::from_iter(out), limit)))
}
