//! What a status keeps for the morning after: the longest wait of each node, and the last runs. No decision reads it.

use drainplan_model::api::{
    DrainPlanSpec, DrainPlanStatus, LastRun, LongestWait, NodePhase, NodeStage, NodeStatus, NodeUpdate,
    WaitFor, WaitingPod,
};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::planner::context::Context;
use crate::planner::maintenance::record::Versions;
use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// How many runs a status keeps, and the bytes of each message.
const MAX_RUNS: usize = 10;
const MAX_MESSAGE: usize = 512;

/// Compares a node with its last status, and keeps the longest of the waits that have ended. So a wait that lasts causes no write.
pub fn record_waits(node: &mut NodeStatus, old: Option<&NodeStatus>, now: Timestamp) {
    let old = old.filter(|old| old.started_at == node.started_at);
    node.reason_since = reason_since(node, old, now);
    let Some(old) = old else { return };
    node.longest_wait.clone_from(&old.longest_wait);
    // A blocked node that fails without a start has waited too.
    if old.phase.has_ended() {
        return;
    }
    if let Some(ended) = longest_ended_wait(node, old, now)
        && ended.seconds > old.longest_wait.as_ref().map_or(0, |wait| wait.seconds)
    {
        node.longest_wait = Some(ended);
    }
}

fn reason_since(node: &NodeStatus, old: Option<&NodeStatus>, now: Timestamp) -> Option<Time> {
    if !node.phase.is_in_progress() || node.reason.is_none() {
        return None;
    }
    match old {
        Some(old) if old.reason == node.reason && old.reason_since.is_some() => old.reason_since.clone(),
        _ => Some(Time(now)),
    }
}

/// Returns the longest wait of the node or of its pods that has ended since the old status.
fn longest_ended_wait(node: &NodeStatus, old: &NodeStatus, now: Timestamp) -> Option<LongestWait> {
    let goes_on = node.phase.is_in_progress();
    let mut ended = Vec::new();
    for pod in old.waiting() {
        if !goes_on || !node.waiting().any(|new| is_same_wait(new, pod)) {
            ended.push((pod.since.0, &pod.reason, blamed_budget(pod)));
        }
    }
    if let (Some(since), Some(reason)) = (&old.reason_since, &old.reason)
        && (!goes_on || old.reason != node.reason)
    {
        ended.push((since.0, reason, None));
    }
    let (since, reason, budget) = ended.into_iter().min_by_key(|(since, ..)| *since)?;
    // A pod may have waited while its node was pending.
    let since = node.started_at.as_ref().map_or(since, |start| since.max(start.0));
    Some(LongestWait {
        reason: reason.clone(),
        budget,
        seconds: now.as_second().saturating_sub(since.as_second()),
    })
}

fn is_same_wait(a: &WaitingPod, b: &WaitingPod) -> bool {
    a.since == b.since && a.pod == b.pod && a.namespace == b.namespace
}

fn blamed_budget(pod: &WaitingPod) -> Option<String> {
    if pod.known_reason()?.is_about_budgets() {
        Some(format!("{}/{}", pod.namespace, pod.budgets.first()?))
    } else {
        None
    }
}

/// Returns the runs before `last`, the latest first.
pub fn earlier_runs(old: &DrainPlanStatus, last: Option<&LastRun>) -> Vec<LastRun> {
    let earlier = old.runs().into_iter().filter(|run| last.is_some_and(|last| last.run != run.run));
    let short = |run: &LastRun| LastRun {
        message: messages::bounded(run.message.clone(), MAX_MESSAGE),
        ..run.clone()
    };
    earlier.take(MAX_RUNS - 1).map(short).collect()
}

/// Follows the version of a machine through its maintenance.
pub fn update(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    name: &str,
    state: &NodeState,
    old: Option<&NodeStatus>,
) -> Option<NodeUpdate> {
    let known = if state.drained_at.is_some() { old.and_then(|old| old.update.clone()) } else { None };
    let is_followed =
        state.phase == NodePhase::Maintenance || old.is_some_and(|old| old.phase == NodePhase::Maintenance);
    if !is_followed || state.drained_at.is_none() {
        return known;
    }
    let Some(node) = ctx.cluster.node(name) else { return known };
    let versions = Versions::of(node);
    let after = if spec.wait_for() == WaitFor::Upgrade { versions.kubelet } else { versions.kernel };
    let known = known.unwrap_or_else(|| NodeUpdate { before: after.clone(), ..NodeUpdate::default() });
    let is_done = state.stage >= Some(NodeStage::AwaitingReady);
    Some(NodeUpdate {
        after,
        done_at: known.done_at.or(is_done.then(|| as_stored(ctx.now))),
        before: known.before,
    })
}
