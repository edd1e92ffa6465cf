//! What a status keeps for the morning after: the longest wait of each node, and the last runs. No decision reads it.

use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::api::{DrainPlanStatus, LastRun, LongestWait, NodeStatus, Reason, WaitingPod};
use crate::planner::messages;

/// How many runs a status keeps, and the bytes of each message.
const MAX_RUNS: usize = 10;
const MAX_MESSAGE: usize = 512;

/// Compares a node with its last status, and keeps the longest of the waits that have ended. So a wait that lasts causes no write.
pub fn record_waits(node: &mut NodeStatus, old: Option<&NodeStatus>, now: Timestamp) {
    let old = old.filter(|old| old.started_at == node.started_at);
    let goes_on = node.phase.is_in_progress();
    let has_same_reason = |old: &&NodeStatus| goes_on && old.reason == node.reason;
    let since = old.filter(has_same_reason).and_then(|old| old.reason_since.clone());
    node.reason_since = since.or(Some(Time(now))).filter(|_| goes_on && node.reason.is_some());
    let Some(old) = old else { return };
    node.longest_wait.clone_from(&old.longest_wait);
    // A blocked node that fails without a start has waited too.
    if old.phase.has_ended() {
        return;
    }
    let is_same =
        |a: &WaitingPod, b: &WaitingPod| a.since == b.since && a.pod == b.pod && a.namespace == b.namespace;
    let pods =
        old.waiting().filter(|pod| !goes_on || !node.waiting().any(|new| is_same(new, pod))).map(|pod| {
            let budget = pod
                .budgets
                .first()
                .filter(|_| Reason::parse(&pod.reason).is_some_and(Reason::is_about_budgets));
            (pod.since.0, &pod.reason, budget.map(|budget| (&pod.namespace, budget)))
        });
    let own = old.reason_since.as_ref().zip(old.reason.as_ref()).filter(|_| !has_same_reason(&old));
    let longest =
        pods.chain(own.map(|(since, reason)| (since.0, reason, None))).min_by_key(|(since, ..)| *since);
    let Some((since, reason, budget)) = longest else { return };
    let seconds = now.as_second().saturating_sub(since.as_second());
    if seconds > node.longest_wait.as_ref().map_or(0, |wait| wait.seconds) {
        let budget = budget.map(|(namespace, name)| format!("{namespace}/{name}"));
        node.longest_wait = Some(LongestWait { reason: reason.clone(), budget, seconds });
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
