//! Whether the other members of the control plane are alive now. A member that has just died is still shown as Ready.

use drainplan_explain::memory::Heartbeat;
use drainplan_model::api::{Message, NodePhase, NodeReason, after};
use drainplan_model::cluster::Node;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// A member that dies right after its return is no longer shown as Ready after this time.
const PROBATION: SignedDuration = SignedDuration::from_mins(1);

/// Holds a member until the others have proved that they work.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    if !draft.plan.spec.has_maintenance() || !ctx.cluster.is_control_plane(&node.name) {
        return None;
    }
    let empty_at = empty_at(draft, node);
    for other in ctx.cluster.control_plane_nodes().filter(|other| other.name != node.name) {
        if let Some(until) = end_of_probation(ctx, other).filter(|until| ctx.waits_until(*until)) {
            return Some(waiting(Ends::At(until), messages::member_just_back(&other.name, until)));
        }
        if empty_at.is_some_and(|at| lacks_heartbeat(ctx, other, at)) {
            return Some(waiting(Ends::ByItself, messages::awaiting_heartbeat(&other.name)));
        }
    }
    None
}

fn waiting(ends: Ends, message: impl Into<Message>) -> Hold {
    Hold::new(NodeReason::AwaitingMembers, Scope::Node, ends, message)
}

/// Returns by when a node in maintenance was empty. A status has whole seconds.
fn empty_at(draft: &PlanDraft<'_>, node: &Node) -> Option<Timestamp> {
    let state = draft.written.nodes.get(&node.name).filter(|state| state.phase == NodePhase::Maintenance)?;
    Some(after(state.drained_at?, SignedDuration::from_secs(1)))
}

fn end_of_probation(ctx: &Context<'_>, member: &Node) -> Option<Timestamp> {
    let healthy_since = ctx.cache.records.all.get(&member.name)?.back_since()?;
    // A time in the future comes from a wrong clock, and would hold the plan without a deadline.
    if healthy_since > after(ctx.now, PROBATION) {
        return None;
    }
    Some(after(healthy_since, PROBATION))
}

fn lacks_heartbeat(ctx: &Context<'_>, member: &Node, since: Timestamp) -> bool {
    let Some(heartbeats) = &ctx.memory.heartbeats else { return false };
    match heartbeats.leases.get(&member.name) {
        Some(Heartbeat::Unavailable) => false,
        Some(Heartbeat::After(at)) => *at < since,
        Some(Heartbeat::Awaited | Heartbeat::Overdue) | None => true,
    }
}

/// Says why a member does not work although its Node is Ready.
pub fn hidden_problem(ctx: &Context<'_>, member: &Node) -> Option<&'static str> {
    if member.lacks_etcd_vote() {
        return Some("has the condition EtcdIsVoter=False");
    }
    let heartbeats = ctx.memory.heartbeats.as_ref()?;
    if heartbeats.leases.get(&member.name) == Some(&Heartbeat::Overdue) {
        return Some("has stopped renewing its Lease");
    }
    if heartbeats.without_endpoint.contains(&member.name) {
        return Some(
            "is missing from the endpoints of the Service kubernetes, so its API server or its etcd is down",
        );
    }
    None
}
