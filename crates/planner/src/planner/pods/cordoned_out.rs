//! Evicted pods that can run only on a node that a plan has drained, and the DaemonSet pods that need them.
//!
//! Say the pods of a log DaemonSet are Ready only while their store answers, and the store has a local volume on `b`. When `b` is
//! drained, those pods lose their readiness on all nodes. The update of `a` is not the cause, and `b` must not wait for `a`.

use drainplan_explain::scheduler::{fits_when_back, is_tied_to};
use drainplan_model::cluster::{Node, Pod, Text};
use jiff::Timestamp;

use super::moved_owners::awaited_pods;
use crate::planner::context::{Context, CordonedOut};
use crate::planner::stored::plan_state::PlanState;

/// Returns the evicted pod that a DaemonSet pod probably lacks: its DaemonSet has lost readiness since that drain began, also on a
/// node that has had no recent maintenance.
pub fn cause_of(ctx: &Context<'_>, pod: &Pod) -> Option<CordonedOut> {
    if pod.ready {
        return None;
    }
    let set = &pod.daemon_set()?.uid;
    let mut known = ctx.cache.cordoned_out.borrow_mut();
    known.entry(set.clone()).or_insert_with(|| find_cause(ctx, set)).clone()
}

fn find_cause(ctx: &Context<'_>, set: &str) -> Option<CordonedOut> {
    for known in ctx.plans {
        for (name, state) in known.state.in_progress() {
            let Some((node, since)) = ctx.cluster.node(name).zip(state.started_at) else { continue };
            let waiting = missing_pods(ctx, &known.state).find(|(_, pod)| needs_node(ctx, pod, node));
            if let Some((owner, _)) = waiting
                && ctx.cluster.pods_of(set).any(|pod| fails_without_update(ctx, pod, since))
            {
                return Some(CordonedOut { owner: owner.clone(), node: name.clone() });
            }
        }
    }
    None
}

/// Returns the pods that do not serve, of the owners that a plan waits for. Each has the uid of its owner.
fn missing_pods<'a>(ctx: &'a Context<'_>, plan: &'a PlanState) -> impl Iterator<Item = (&'a Text, &'a Pod)> {
    let short = plan.moved.iter().filter(|(_, owner)| awaited_pods(ctx, owner).is_some());
    let pods = short.flat_map(|(uid, _)| ctx.cluster.pods_of(uid).map(move |pod| (uid, &**pod)));
    pods.filter(|(_, pod)| (!pod.ready || pod.terminating()) && !pod.finished_by_itself())
}

/// Whether a pod or its replacement cannot serve before this node is back. After an early uncordon, it is starting there.
fn needs_node(ctx: &Context<'_>, pod: &Pod, node: &Node) -> bool {
    let is_starting_there = !node.unschedulable && pod.node.as_ref() == Some(&node.name);
    is_starting_there || is_tied_to(ctx.cluster, pod, node) || waits_for_uncordon(ctx, pod, node)
}

fn waits_for_uncordon(ctx: &Context<'_>, pod: &Pod, node: &Node) -> bool {
    pod.finds_no_node() && !pod.terminating() && fits_when_back(ctx.cluster, pod, node)
}

fn fails_without_update(ctx: &Context<'_>, pod: &Pod, since: Timestamp) -> bool {
    let Some(node) = pod.node.as_ref().and_then(|name| ctx.cluster.node(name)) else { return false };
    let unready_since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since);
    pod.stays_unready()
        && unready_since.is_none_or(|at| at >= since)
        && node.is_ready()
        && ctx.cache.records.all.get(&node.name).is_none_or(|record| !record.is_suspect())
}

/// Whether a plan still waits for the pods of an owner.
pub fn is_awaited(ctx: &Context<'_>, owner: &str) -> bool {
    let mut listed = ctx.plans.iter().filter_map(|known| known.state.moved.get(owner));
    listed.any(|owner| awaited_pods(ctx, owner).is_some())
}

/// Returns the replacement of an evicted pod for which the scheduler finds no node, and that would fit this one.
pub fn waiting_for<'a>(ctx: &'a Context<'_>, plan: &'a PlanState, node: &Node) -> Option<&'a Pod> {
    missing_pods(ctx, plan).map(|(_, pod)| pod).find(|pod| waits_for_uncordon(ctx, pod, node))
}
