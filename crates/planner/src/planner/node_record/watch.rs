//! The watch of a node that is back: what counts against it, and for how long.

use jiff::{SignedDuration, Timestamp};

use super::health::{self, Health};
use crate::api::{Message, after};
use crate::cluster::{Cluster, Node, Pod};
use crate::planner::context::{Context, Unhealthy};
use crate::planner::messages;
use crate::planner::stored::claims::Claim;
use crate::planner::stored::plan_state::has_changed;
use crate::planner::stored::record::{Baseline, NodeRecord, QUIET, Watch, WatchedPod, short};
use crate::planner::stored::seconds::{as_stored, next_second};

/// How long a node is watched after a reboot or an upgrade.
pub const AFTER_RESTART: SignedDuration = SignedDuration::from_hours(1);
/// For so long after its uncordon, the reboot of a node counts as the work of its Job.
pub const AFTER_JOB: SignedDuration = SignedDuration::from_mins(10);

/// What one look at a watched node finds.
pub enum Finding {
    /// Only a change of the node or of its pods can make it unhealthy.
    Healthy,
    /// It counts as healthy, but time or other objects can change that.
    HealthyForNow,
    Unhealthy(Unhealthy),
    /// Its unhealthy times have added up to the timeout.
    Overdue(Unhealthy),
    /// It was worse, and has booted again without an order. Or it runs its earlier software again.
    Undone(Unhealthy),
    RebootedAfterJob(Unhealthy),
}

/// Begins a watch with the pods as they are now.
pub fn begin(cluster: &Cluster, node: &Node, baseline: &Baseline) -> Watch {
    let mut watch = Watch::default();
    for (key, pod) in health::staying_pods(cluster, node) {
        if baseline.pods.contains(&key) {
            watch.pods.insert(key, first_sight(pod));
        }
    }
    watch
}

fn first_sight(pod: &Pod) -> WatchedPod {
    WatchedPod { restarts: pod.restarts(), ..WatchedPod::default() }
}

/// Looks at a node, and adds to its watch what has happened.
pub fn look(ctx: &Context<'_>, node: &Node, record: &NodeRecord, watch: &mut Watch) -> Finding {
    let now = as_stored(ctx.now).0;
    let at_once =
        |cause, since| Unhealthy { cause, only_pods: false, only_daemon_sets: false, since, fails_at: since };
    if has_rebooted_after_job(ctx, node, record, watch) {
        return Finding::RebootedAfterJob(at_once(messages::rebooted_after_job(), now));
    }
    if node.is_being_removed() && watch.unhealthy_since.is_none() {
        return Finding::Healthy;
    }
    let just_booted = look_at_boot(ctx, node, record, watch);
    if watch.undone {
        let cause = if record.went_back(node) { messages::WENT_BACK } else { messages::BOOTED_AGAIN };
        return Finding::Undone(at_once(cause.into(), *watch.unhealthy_since.get_or_insert(now)));
    }
    let health = Health::of(ctx, node, &record.baseline);
    let crashes_before = crashes(watch);
    let restless = look_at_pods(ctx, &record.baseline, watch, &health).or(just_booted);
    let was_unhealthy = watch.unhealthy_since.is_some();
    let since = watch.unhealthy_since.take().unwrap_or(now);
    let fails_at = after(since, record.timeout.saturating_sub(watch.unhealthy_before));

    let Some(cause) = health.problem(ctx).or(restless) else {
        if was_unhealthy {
            watch.recovered_at = Some(next_second(ctx.now).0);
        }
        // After the deadline nobody knows for how long the node has been healthy again.
        if now < fails_at {
            watch.unhealthy_before = watch.unhealthy_before.saturating_add(now.duration_since(since));
        }
        let has_all_pods = !record.baseline.all_pods && health.pods.len() == record.baseline.pods.len();
        let has_slices = record.baseline.devices.keys().any(|name| super::devices::is_driver(name));
        return if has_all_pods && !has_slices { Finding::Healthy } else { Finding::HealthyForNow };
    };
    watch.unhealthy_since = Some(since);
    let unhealthy = health.unhealthy(cause, since, fails_at);
    // A pod or a machine that only has to stay quiet gets the time for that.
    let is_broken_now = !health.is_good() || crashes(watch) > crashes_before;
    if ctx.is_before(fails_at) || !is_broken_now {
        Finding::Unhealthy(unhealthy)
    } else {
        Finding::Overdue(unhealthy)
    }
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

/// Notes a boot that nobody has ordered. Describes a machine that has to stay quiet.
fn look_at_boot(ctx: &Context<'_>, node: &Node, record: &NodeRecord, watch: &mut Watch) -> Option<Message> {
    let boot = short(&node.boot_id);
    if has_changed(watch.last_boot.as_deref(), &boot) {
        watch.last_boot = Some(boot);
        watch.booted_at = Some(as_stored(ctx.now).0);
        watch.undone |= watch.unhealthy_since.is_some();
    }
    watch.undone |= record.went_back(node);
    let until = after(watch.booted_at?, QUIET);
    ctx.is_before(until).then(|| messages::MACHINE_MUST_STAY_QUIET.into())
}

/// Counts the restarts. Describes a pod that has to stay quiet.
fn look_at_pods(
    ctx: &Context<'_>,
    baseline: &Baseline,
    watch: &mut Watch,
    health: &Health<'_>,
) -> Option<Message> {
    let mut restless = None;
    for key in &baseline.pods {
        let Some(&Some(pod)) = health.pods.get(key) else { continue };
        let seen = watch.pods.entry(key.clone()).or_insert_with(|| first_sight(pod));
        let new_restarts = pod.restarts().saturating_sub(seen.restarts);
        seen.restarts = pod.restarts();
        if new_restarts > 0 {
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
    if seen.crashes >= 2 && ctx.is_before(until) { Some(until) } else { None }
}
