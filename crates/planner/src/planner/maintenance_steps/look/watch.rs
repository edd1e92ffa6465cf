//! The watch of a node that is back: what counts against it, and for how long.
//!
//! Say `timeouts.maintenance` is 20 minutes, and a DaemonSet pod of the node is not Ready from 22:10 to 22:25, and again from 22:40 on.
//! The node is `Unhealthy` at these times. They add up to the timeout at 22:45, and the node is `Broken`.

use drainplan_model::api::{Message, after};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use crate::planner::context::{Context, Unhealthy};
use crate::planner::health::comparison::Health;
use crate::planner::health::devices;
use crate::planner::maintenance::record::{
    AFTER_JOB, Baseline, FailureKind, NodeRecord, OtherCordon, QUIET, Watch, WatchedPod, short,
};
use crate::planner::messages;
use crate::planner::pods::cordoned_out;
use crate::planner::stored::plan_state::has_changed;
use crate::planner::stored::seconds::{as_stored, next_second};

/// What one look at a watched node finds.
pub enum Finding {
    /// Only a change of the node or of its pods can make it unhealthy.
    Healthy,
    /// It counts as healthy, but time or other objects can change that.
    HealthyForNow,
    Unhealthy(Unhealthy),
    /// Its unhealthy times have added up to the timeout, somebody may have undone its update, or its Job has rebooted it late.
    Broken(FailureKind, Unhealthy),
}

/// Looks at a node, and adds to its watch what has happened.
pub fn look(ctx: &Context<'_>, node: &Node, record: &NodeRecord, watch: &mut Watch) -> Finding {
    let now = as_stored(ctx.now).0;
    watch.cordon = if node.unschedulable { watch.cordon } else { None };
    let at_once =
        |cause, since| Unhealthy { cause, only_pods: false, only_daemon_sets: false, since, fails_at: since };
    if has_rebooted_after_job(ctx, node, record, watch) {
        return Finding::Broken(FailureKind::Job, at_once(messages::rebooted_after_job(), now));
    }
    if node.is_being_removed() && watch.unhealthy_since.is_none() {
        return Finding::Healthy;
    }
    let just_booted = look_at_boot(ctx, node, record, watch);
    if watch.undone {
        let cause = if record.went_back(node) { messages::WENT_BACK } else { messages::BOOTED_AGAIN };
        return Finding::Broken(
            FailureKind::Undone,
            at_once(cause.into(), *watch.unhealthy_since.get_or_insert(now)),
        );
    }
    let mut health = Health::of(ctx, node, &record.baseline);
    let crashes_before = crashes(watch);
    let restless = look_at_pods(ctx, &record.baseline, watch, &mut health).or(just_booted);
    let was_unhealthy = watch.unhealthy_since.is_some();
    let since = watch.unhealthy_since.take().unwrap_or(now);
    let fails_at = after(since, record.timeout.saturating_sub(watch.unhealthy_before));

    let cause = health.problem(ctx).or(restless);
    watch.silent = cause.is_some() && &*node.ready == "Unknown" && (watch.silent || !was_unhealthy);
    let Some(cause) = cause else {
        if was_unhealthy {
            watch.recovered_at = Some(next_second(ctx.now).0);
        }
        // After the deadline nobody knows for how long the node has been healthy again.
        if now < fails_at {
            watch.unhealthy_before = watch.unhealthy_before.saturating_add(now.duration_since(since));
        }
        let has_all_pods = !record.baseline.all_pods && health.pods.len() == record.baseline.pods.len();
        let has_slices = record.baseline.devices.keys().any(|name| devices::is_driver(name));
        let is_being_emptied = watch.cordon.is_none() && node.is_out_of_use();
        if is_being_emptied && ctx.cluster.pods_on(&node.name).all(|pod| pod.stays() || pod.finished()) {
            watch.cordon = Some(OtherCordon::Emptied);
        }
        return if has_all_pods && !has_slices && !is_being_emptied {
            Finding::Healthy
        } else {
            Finding::HealthyForNow
        };
    };
    watch.unhealthy_since = Some(since);
    let unhealthy = health.unhealthy(cause, since, fails_at);
    // A pod or a machine that only has to stay quiet gets the time for that.
    let is_broken_now = !health.is_good() || crashes(watch) > crashes_before;
    if ctx.waits_until(fails_at) || !is_broken_now {
        Finding::Unhealthy(unhealthy)
    } else {
        Finding::Broken(FailureKind::Health, unhealthy)
    }
}

/// Whether somebody has switched off a node that they had emptied.
pub fn is_retired(node: &Node, record: &NodeRecord) -> bool {
    let last_boot = record.watch.as_ref().and_then(|watch| watch.last_boot.as_deref());
    let was_off = !node.is_ready() || has_changed(last_boot, &short(&node.boot_id));
    record.was_emptied() && node.unschedulable && was_off
}

/// Whether a pod of the node has not counted in this look, because it lacks an evicted pod.
pub fn has_excused_pod(ctx: &Context<'_>, watch: &Watch) -> bool {
    watch
        .pods
        .values()
        .filter_map(|pod| pod.awaits.as_ref())
        .any(|owner| cordoned_out::is_awaited(ctx, owner))
}

/// Returns how many restarts count against a node.
pub fn crashes(watch: &Watch) -> i64 {
    watch.pods.values().map(|pod| i64::from(pod.crashes)).sum()
}

fn has_rebooted_after_job(ctx: &Context<'_>, node: &Node, record: &NodeRecord, watch: &mut Watch) -> bool {
    if Claim::on(node).is_some() {
        // Whoever has the node now may reboot it.
        watch.boot_id = None;
    }
    has_changed(watch.boot_id.as_deref(), &node.boot_id)
        && record.finished_at.is_some_and(|at| ctx.now < after(at, AFTER_JOB))
}

/// Notes a boot that nobody has requested. Describes a machine that has to stay quiet.
fn look_at_boot(ctx: &Context<'_>, node: &Node, record: &NodeRecord, watch: &mut Watch) -> Option<Message> {
    let boot = short(&node.boot_id);
    if has_changed(watch.last_boot.as_deref(), &boot) {
        watch.last_boot = Some(boot);
        watch.booted_at = Some(as_stored(ctx.now).0);
        watch.undone |= watch.unhealthy_since.is_some();
    }
    watch.undone |= record.went_back(node);
    let until = after(watch.booted_at?, QUIET);
    ctx.waits_until(until).then(|| messages::MACHINE_MUST_STAY_QUIET.into())
}

/// Counts the restarts, and takes the pods out of `health` that lack an evicted pod. Describes a pod that has to stay quiet.
fn look_at_pods(
    ctx: &Context<'_>,
    baseline: &Baseline,
    watch: &mut Watch,
    health: &mut Health<'_>,
) -> Option<Message> {
    let mut restless = None;
    for key in &baseline.pods {
        let Some(&Some(pod)) = health.pods.get(key) else { continue };
        let seen = watch.pods.entry(key.clone()).or_insert_with(|| WatchedPod::first_seen(pod));
        let new_restarts = pod.restarts().saturating_sub(seen.restarts);
        seen.restarts = pod.restarts();
        let had_excuse = seen.awaits.is_some();
        let excuse = seen.awaits.take().filter(|owner| cordoned_out::is_awaited(ctx, owner));
        seen.awaits = excuse.or_else(|| Some(short(&cordoned_out::cause_of(ctx, pod)?.owner)));
        if seen.awaits.is_some() {
            health.pods.remove(key);
            continue;
        }
        if new_restarts > 0 && !had_excuse {
            seen.crashes = seen.crashes.saturating_add(new_restarts);
            seen.crashed_at = Some(as_stored(ctx.now).0);
        }
        if quiet_until(ctx, seen).is_some() {
            restless = Some(messages::pod_must_stay_quiet(pod, seen.crashes));
        }
    }
    restless
}

/// Returns until when a pod that has crashed twice must stay up, if that is still to come.
fn quiet_until(ctx: &Context<'_>, seen: &WatchedPod) -> Option<Timestamp> {
    let until = after(seen.crashed_at?, QUIET);
    if seen.crashes >= 2 && ctx.waits_until(until) { Some(until) } else { None }
}
