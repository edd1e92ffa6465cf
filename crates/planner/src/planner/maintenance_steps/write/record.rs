//! The effects on the record of a node that no plan waits for.

use drainplan_model::api::{DrainPlanSpec, WaitFor, after};
use drainplan_model::cluster::{Cluster, Node};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::health::comparison::staying_pods;
use crate::planner::maintenance::next::Effect;
use crate::planner::maintenance::record::{
    AFTER_RESTART, Baseline, FailureKind, NodeRecord, QUIET, Reach, Versions, Watch, WatchedPod, WorkResult,
    short,
};
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::maintenance::status::Conclusion;
use crate::planner::stored::seconds::as_stored;

/// Carries out an effect that changes only the record. The others also set or lift the cordon, and their callers have the patch for that.
pub fn apply(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, effect: Effect) {
    match (effect, &mut record.failure) {
        (Effect::RecordNoResult, _) => abandon(ctx, node, record),
        (Effect::RecordWithdrawal, _) => withdraw(ctx, node, record),
        (Effect::RestartWatch, _) => {
            let (last_boot, booted_at) =
                record.watch.as_ref().map_or_default(|old| (old.last_boot.clone(), old.booted_at));
            let new = new_watch(ctx.cluster, node, &record.baseline);
            record.watch = Some(Watch { last_boot, booted_at, ..new });
        }
        (Effect::WatchLateBoot, _) => {
            record.finished_at = Some(as_stored(ctx.now).0);
            record.after = Some(Versions::of(node));
            watch_for(ctx, node, record, AFTER_RESTART);
            expect_no_boot(node, record);
        }
        (Effect::EndWatch, _) => record.watch = None,
        (Effect::CountRecovery(stable), Some(failure)) => failure.stable = stable,
        (Effect::CountTrial(since), Some(failure)) => failure.healthy_since = since,
        (Effect::MarkRolledBack, Some(failure)) => {
            // Another update gets a trial of its own, whatever has failed.
            failure.kind = FailureKind::Health;
            failure.healthy_since = None;
        }
        (Effect::EndStop, Some(failure)) => failure.stops = Reach::NoPlan,
        (Effect::EndFailure, _) => record.failure = None,
        (Effect::Forget, _) => {
            record.watch = None;
            record.failure = None;
        }
        _ => {}
    }
}

/// Ends the work of a claim whose result no status has. `end` is the conclusion, and whether the node is in doubt.
pub fn settle(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, end: (Conclusion, bool)) {
    record.settle(end, ctx.now, |record, effect| apply(ctx, node, record, effect));
}

/// Ends work whose result nobody has seen. The watch shows whether it has broken the node.
pub fn abandon(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    record.result = Some(WorkResult::Unfinished);
    record.finished_at = Some(as_stored(ctx.now).0);
    let may_restart = record.kind.is_some_and(WaitFor::restarts);
    watch_for(ctx, node, record, if may_restart { AFTER_RESTART } else { SignedDuration::ZERO });
    let has_restarted = WorkRequest::on(node).is_some_and(|request| request.has_restarted(node));
    if has_restarted {
        expect_no_boot(node, record);
    }
    if let Some(failure) = &mut record.failure {
        failure.work_done = has_restarted;
    }
}

/// Ends work that has not begun. Only an inherited watch goes on.
pub fn withdraw(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    record.result = Some(WorkResult::Unfinished);
    record.finished_at.get_or_insert(as_stored(ctx.now).0);
    watch_for(ctx, node, record, SignedDuration::ZERO);
    expect_no_boot(node, record);
}

/// Lets the watch count each further boot as one that nobody has requested.
pub fn expect_no_boot(node: &Node, record: &mut NodeRecord) {
    if let Some(watch) = &mut record.watch {
        watch.last_boot = Some(short(&node.boot_id));
    }
}

/// Records that a plan lifts the cordon of a failure. The failure itself ends when the node has stayed healthy.
pub fn begin_trial(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, record: &mut NodeRecord) {
    let Some(failure) = &mut record.failure else { return };
    failure.stable = None;
    if record.plan == failure.plan {
        failure.spec.clone_from(&record.spec);
    }
    if !record.baseline.pods.is_superset(&failure.baseline.pods) {
        record.baseline = failure.baseline.clone();
    }
    if spec.ignores_node_pods() {
        record.baseline.ignore_pods();
    }
    record.timeout = spec.maintenance_timeout().value();
    failure.healthy_since = Some(as_stored(ctx.now).0);
    match &mut record.watch {
        Some(watch) => watch.left_in_boot = None,
        None => watch_for(ctx, node, record, QUIET),
    }
    record.after = Some(Versions::of(node));
    expect_no_boot(node, record);
}

/// Ends the work. The node is watched for at least this time, and until a retried failure has ended.
pub fn watch_for(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, time: SignedDuration) {
    let now = as_stored(ctx.now).0;
    let until = after(now, time).max(record.watched_until.unwrap_or(now));
    if until > now || record.failure.as_ref().is_some_and(|failure| !failure.needs_cordon()) {
        record.watched_until = Some(until);
        record.watch = Some(new_watch(ctx.cluster, node, &record.baseline));
    } else {
        record.watch = None;
    }
}

/// Begins the trial of a failed node with a new watch.
pub fn watch_anew(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, record: &mut NodeRecord) {
    let now = as_stored(ctx.now).0;
    record.watch = None;
    record.watched_until = Some(after(now, AFTER_RESTART));
    for soak in record.soaks.values_mut() {
        soak.since = now;
    }
    begin_trial(ctx, spec, node, record);
}

/// Begins the trial for a retry that has had no work of its own.
pub fn retry(ctx: &Context<'_>, retry: &DrainPlanSpec, node: &Node, record: &mut NodeRecord) {
    let is_done = record.failure.as_ref().is_some_and(|it| it.work_done && it.kind != FailureKind::Job);
    if is_done && !record.needs_acceptance(node) {
        record.result = Some(WorkResult::Succeeded);
    }
    record.soaks.clear();
    watch_anew(ctx, retry, node, record);
}

/// Begins a watch with the pods as they are now.
fn new_watch(cluster: &Cluster, node: &Node, baseline: &Baseline) -> Watch {
    let mut watch = Watch::default();
    for (key, pod) in staying_pods(cluster, node) {
        if baseline.pods.contains(&key) {
            watch.pods.insert(key, WatchedPod::first_seen(pod));
        }
    }
    watch
}
