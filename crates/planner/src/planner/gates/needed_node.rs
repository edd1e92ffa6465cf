//! An empty node that waits for an unhealthy one is uncordoned if an evicted pod fits only there.
//!
//! Say `b` is empty, and waits for `a`, whose log pod is not Ready. The store of that pod has its volume on `b`. So `b` is uncordoned.
//! It starts again when the watch of `a` has ended, because an earlier drain would have the same result.

use drainplan_model::api::{NodeReason, OnNodeTimeout, Then, YieldedNode, after};
use drainplan_model::cluster::Node;
use jiff::SignedDuration;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::stops;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::faults;
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::pods::cordoned_out;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::NodeState;

/// The rollout of a DaemonSet makes a node unhealthy for a shorter time, and a second drain would cost more than that wait.
const PATIENCE: SignedDuration = SignedDuration::from_mins(1);

/// Returns the entry for the status, if an empty node without a request has to be uncordoned.
pub fn yields(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
) -> Option<YieldedNode> {
    let stop = stops::stop_of(draft, ctx, node)?;
    let spec = &draft.plan.spec;
    let has_fault = fault_on(spec, node).is_some() || !faults(ctx.all_plans(), node).is_empty();
    let is_kept = spec.then() != Some(Then::Uncordon)
        || spec.on_node_timeout() == OnNodeTimeout::KeepCordoned
        || keepers::exist(node);
    if has_fault || is_kept || !node.is_ready() {
        return None;
    }
    let pod = cordoned_out::waiting_for(ctx, &draft.state, node)?;
    let unhealthy = ctx.found.unhealthy.get(&stop.node);
    if unhealthy.is_some_and(|it| ctx.waits_until(after(it.since, PATIENCE))) {
        return None;
    }
    Some(YieldedNode {
        name: node.name.to_string(),
        uid: state.uid.clone(),
        to: stop.node.to_string(),
        at: Time(ctx.now),
        pods_evicted: state.evicted,
        message: messages::yields_to_pod(&node.name, &stop.node, pod),
    })
}

/// Holds such a node until the watch of the other one has ended.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let yielded = draft.state.yielded.iter().find(|yielded| *yielded.name == *node.name)?;
    let until = ctx.cache.records.all.get(yielded.to.as_str())?.end_of_watch_since(yielded.at.0)?;
    let message = messages::awaiting_end_of_watch(&yielded.to, until);
    ctx.waits_until(until)
        .then(|| Hold::new(NodeReason::AwaitingEarlierNode, Scope::Node, Ends::At(until), message))
}
