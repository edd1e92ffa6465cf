//! How Karpenter empties a node (`controllers/node/termination/terminator`).
//!
//! It evicts four groups of pods, one after the other: ordinary pods, those of DaemonSets, critical pods, and critical pods of DaemonSets.
//! With a `terminationGracePeriod` it deletes each pod so early that the pod's own grace period still fits, whatever its budget says.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::after;
use drainplan_model::cluster::{Node, Pod};
use jiff::{SignedDuration, Timestamp};

use super::karpenter_state::{Drain, Report};
use super::machines;
use super::state::{Event, WorldState};

/// Karpenter no longer waits for a pod that outlasts its grace period by this time.
const OVERDUE: SignedDuration = SignedDuration::from_mins(1);
/// The priority of the class `system-cluster-critical`.
const CRITICAL: i32 = 2_000_000_000;

/// What a drain needs next.
pub(super) enum Next {
    /// Another look at this time at the latest, or after a change of the cluster.
    Look(Option<Timestamp>),
    End,
}

pub(super) fn begin(world: &WorldState, node: &Node, timeout: Option<Duration>) -> Drain {
    let pods = world.store.cluster().pods_on(&node.name).filter(|pod| !pod.mirror && !pod.finished());
    let deadline = timeout.map(|timeout| world.later(timeout));
    Drain {
        began: world.now,
        deadline,
        pods: pods.cloned().collect(),
        idle_until: world.now,
        has_forced: false,
    }
}

/// Returns the pods that the drain waits for. A pod that its controller puts back on the node would keep it busy for ever.
pub(super) fn awaited(world: &WorldState, node: &Node, drain: &Drain) -> Vec<Arc<Pod>> {
    let cluster = world.store.cluster();
    let is_put_back = |pod: &Pod| {
        let is_bound = || cluster.workload(&pod.owner.as_ref()?.uid)?.template_node.as_ref();
        (pod.stays() || is_bound().is_some()) && drain.pods.iter().all(|known| known.uid != pod.uid)
    };
    let is_given_up =
        |pod: &Pod| pod.deletion.is_some_and(|deletion| world.now >= after(deletion.at, OVERDUE));
    let pods = cluster
        .pods_on(&node.name)
        .filter(|pod| !pod.mirror && !pod.finished() && !pod.tolerates_karpenter());
    let mut pods: Vec<Arc<Pod>> =
        pods.filter(|pod| !is_given_up(pod) && !is_put_back(pod)).cloned().collect();
    machines::sort_for_eviction(world, &mut pods);
    pods
}

/// Sends the evictions and the deletions that are due.
pub(super) fn advance(
    world: &mut WorldState,
    node: &Node,
    drain: &mut Drain,
    reports: &mut Vec<Report>,
) -> Next {
    if world.now < drain.idle_until && world.idle_drains.contains(&node.name) {
        return Next::Look(Some(drain.idle_until).filter(|at| *at < Timestamp::MAX));
    }
    let (now, pods) = (world.now, awaited(world, node, drain));
    let is_over = drain.deadline.is_some_and(|deadline| now >= deadline);
    if pods.iter().all(|pod| is_over && pod.terminating()) {
        let is_cut_short = |pod: &Arc<Pod>| !drain.has_forced && pod.deletion.is_some_and(|it| now < it.at);
        report(node, drain, pods.into_iter().filter(is_cut_short).collect(), reports);
        // The pods that tolerate the taint end with the machine.
        let cluster = world.store.cluster();
        let rest = cluster
            .pods_on(&node.name)
            .filter(|pod| pod.tolerates_karpenter() && !pod.stays() && !pod.finished());
        let rest: Vec<Arc<Pod>> = rest.filter(|pod| !pod.terminating()).cloned().collect();
        force(world, node, drain, rest, reports);
        return Next::End;
    }
    let deleted_at =
        |pod: &Pod| Some(after(drain.deadline?, -SignedDuration::from_secs(pod.grace_seconds.into())));
    let (expired, others): (Vec<_>, Vec<_>) = pods
        .iter()
        .filter(|pod| !pod.terminating())
        .cloned()
        .partition(|pod| deleted_at(pod).is_some_and(|at| now >= at));
    let own_times = pods.iter().flat_map(|pod| {
        [deleted_at(pod), pod.deletion.map(|it| after(it.at, OVERDUE)), pod.kept_from_karpenter_until(now)]
    });
    let next = own_times.flatten().chain(drain.deadline).filter(|at| now < *at).min();
    force(world, node, drain, expired, reports);
    let group = |pod: &Arc<Pod>| (pod.priority() >= CRITICAL, pod.stays());
    let first = pods.iter().map(group).min();
    for pod in
        others.iter().filter(|pod| Some(group(pod)) == first && pod.kept_from_karpenter_until(now).is_none())
    {
        machines::evict(world, pod);
    }
    world.idle_drains.add(&node.name);
    drain.idle_until = next.unwrap_or(Timestamp::MAX);
    Next::Look(next)
}

/// Ends pods, and reports those that an eviction would have spared. They are deleted after the report has been read.
fn force(
    world: &mut WorldState,
    node: &Node,
    drain: &mut Drain,
    mut pods: Vec<Arc<Pod>>,
    reports: &mut Vec<Report>,
) {
    pods.retain(|pod| pod.kept_from_karpenter_until(world.now).is_some() || !machines::evict(world, pod));
    for pod in &pods {
        world.after(Duration::ZERO, Event::Delete { key: pod.key(), uid: pod.uid.clone() });
    }
    drain.has_forced |= !pods.is_empty();
    report(node, drain, pods, reports);
}

fn report(node: &Node, drain: &Drain, forced: Vec<Arc<Pod>>, reports: &mut Vec<Report>) {
    if !forced.is_empty() {
        reports.push(Report::Forces {
            node: node.name.clone(),
            began: drain.began,
            pods: drain.pods.clone(),
            forced,
        });
    }
}
