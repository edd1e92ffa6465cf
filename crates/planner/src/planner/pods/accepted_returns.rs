//! Pods that have come back to their node and may stay there, as after `kubectl drain`.
//!
//! A custom controller that binds a pod to one node keeps a pod there, like a DaemonSet. A command leaves every pod that has come
//! back, and says so.

use drainplan_model::api::{NodePhase, Problem, WarningReason};
use drainplan_model::cluster::Pod;
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// How many pods of one owner may come back.
pub const MAX_RETURNS: usize = 2;

/// Whether a pod has come back, and its node counts as empty with it.
pub fn is_accepted(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let is_pinned = pod.is_pinned();
    if !is_pinned && !ctx.mode.accepts_returned_pods {
        return false;
    }
    let Some(state) = pod.node.as_ref().and_then(|node| draft.written.nodes.get(node)) else { return false };
    let second = |time: Option<Timestamp>| time.map(Timestamp::as_second);
    let was_there = state.tolerating.iter().any(|listed| *listed.pod == *pod.uid);
    if state.started_at.is_none() || second(pod.created) < second(state.started_at) || was_there {
        return false;
    }
    is_pinned || (state.phase == NodePhase::Draining && follows_eviction(ctx, state, pod))
}

/// The clock of a command may differ from that of the server. So the time of creation is not enough.
fn follows_eviction(ctx: &Context<'_>, state: &NodeState, pod: &Pod) -> bool {
    let Some(owner) = &pod.owner else { return false };
    if pod.tolerates_cordon() {
        return ctx.memory.evictions.owner_last_evicted(&owner.uid).is_some();
    }
    returns(state, &owner.uid) >= MAX_RETURNS
}

/// Returns how many pods of an owner have come back.
pub fn returns(state: &NodeState, owner: &str) -> usize {
    state.returned.iter().filter(|returned| returned.owner == owner).count()
}

/// Names the pods that a command leaves on a drained node.
pub fn warning(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &str) -> Option<Problem> {
    let left = ctx
        .cluster
        .pods_on(node)
        .filter(|pod| ctx.mode.accepts_returned_pods && is_accepted(draft, ctx, pod));
    let left: Vec<String> = left.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect();
    (!left.is_empty())
        .then(|| Problem::warning(WarningReason::PodCameBack, messages::came_back(node, &left)).on([node]))
}
