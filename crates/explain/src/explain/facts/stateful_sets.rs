//! StatefulSets that create and delete their pods one by one (`stateful_set_control.go: updateStatefulSet`).

use std::ops::Range;

use drainplan_model::cluster::{Cluster, Pod, Workload, WorkloadKind};

use super::deletions;
use super::unready::Unready;
use crate::explain::snapshot::Snapshot;

/// The pods of a StatefulSet by ordinal.
struct Ordered<'a> {
    workload: &'a Workload,
    pods: Vec<(i32, &'a Pod)>,
}

impl<'a> Ordered<'a> {
    /// `None` for other kinds, and with podManagementPolicy Parallel.
    fn new(cluster: &'a Cluster, workload: &'a Workload) -> Option<Self> {
        if workload.kind != WorkloadKind::StatefulSet || workload.ordinals.parallel {
            return None;
        }
        let pods = cluster.pods_of(&workload.uid).map(AsRef::as_ref);
        let here = pods.filter(|pod: &&Pod| pod.namespace == workload.namespace);
        let mut pods: Vec<(i32, &Pod)> = here.filter_map(|pod| Some((ordinal(pod)?, pod))).collect();
        pods.sort_by_key(|(ordinal, _)| *ordinal);
        Some(Self { workload, pods })
    }
    /// Returns the first ordinal that has no pod and should have one.
    fn missing(&self) -> Option<i32> {
        let mut wanted = wanted(self.workload);
        let mut next = wanted.next();
        for (ordinal, _) in &self.pods {
            if next == Some(*ordinal) {
                next = wanted.next();
            }
        }
        next
    }
    fn unhealthy(&self) -> impl Iterator<Item = (i32, &'a Pod)> {
        let healthy = |pod: &Pod| pod.ready && !pod.terminating() && !pod.finished();
        self.pods.iter().copied().filter(move |(_, pod)| !healthy(pod))
    }
}

/// The ordinals that should have a pod.
fn wanted(workload: &Workload) -> Range<i32> {
    let start = workload.ordinals.start;
    start..start.saturating_add(workload.replicas)
}

fn ordinal(pod: &Pod) -> Option<i32> {
    pod.name.rsplit_once('-')?.1.parse().ok()
}

/// Whether a StatefulSet keeps the pod while it scales down: it deletes the pods with the highest ordinals.
pub fn keeps(workload: &Workload, pod: &Pod) -> bool {
    workload.kind == WorkloadKind::StatefulSet
        && ordinal(pod).is_some_and(|ordinal| wanted(workload).contains(&ordinal))
}

/// Whether the pod needs more than time to be Ready, or gone.
fn needs_help(snapshot: &Snapshot<'_>, pod: &Pod) -> bool {
    if pod.terminating() {
        return deletions::delay(snapshot, pod).is_some();
    }
    // The StatefulSet deletes a finished pod and creates it again.
    !pod.finished() && Unready::of(snapshot, pod) != Unready::Starting
}

/// Returns the unhealthy pods before the first missing one: the StatefulSet creates no pod before these are Ready.
pub fn awaited_to_create<'a>(cluster: &'a Cluster, workload: &'a Workload) -> Vec<&'a Pod> {
    let Some(ordered) = Ordered::new(cluster, workload) else { return Vec::new() };
    let Some(missing) = ordered.missing() else { return Vec::new() };
    let before = wanted(workload).start..missing;
    let is_replaced = |pod: &Pod| pod.finished() && !pod.terminating();
    let unhealthy =
        ordered.unhealthy().filter(|(ordinal, pod)| before.contains(ordinal) && !is_replaced(pod));
    unhealthy.map(|(_, pod)| pod).collect()
}

/// Whether the StatefulSet of a pod would not create it again, because an earlier pod needs more than time.
pub fn would_not_recreate(snapshot: &Snapshot<'_>, pod: &Pod) -> bool {
    let workload = pod.owner.as_ref().and_then(|owner| snapshot.cluster.workload(&owner.uid));
    let Some((ordered, own)) = workload.and_then(|set| Ordered::new(snapshot.cluster, set)).zip(ordinal(pod))
    else {
        return false;
    };
    let earlier = wanted(ordered.workload).start..own;
    ordered.unhealthy().any(|(ordinal, other)| earlier.contains(&ordinal) && needs_help(snapshot, other))
}

/// Whether pods are missing and wait for others that need more than time.
pub fn creates_none(snapshot: &Snapshot<'_>, workload: &Workload) -> bool {
    awaited_to_create(snapshot.cluster, workload).into_iter().any(|pod| needs_help(snapshot, pod))
}

/// Returns the pods that need more than time and keep a StatefulSet from scaling down: it deletes no pod before they are
/// Ready, or gone.
pub fn awaited_to_delete<'a>(snapshot: &Snapshot<'a>, workload: &'a Workload) -> Vec<&'a Pod> {
    let Some(ordered) = Ordered::new(snapshot.cluster, workload) else { return Vec::new() };
    let (wanted, surplus): (Vec<_>, Vec<_>) =
        ordered.unhealthy().partition(|(ordinal, _)| wanted(workload).contains(ordinal));
    let wanted = wanted.into_iter().map(|(_, pod)| pod);
    let wanted: Vec<&Pod> = wanted.filter(|pod| needs_help(snapshot, pod)).collect();
    if !wanted.is_empty() {
        return wanted;
    }
    // A finished pod beyond the scale is not created again, and never healthy.
    let stays = |pod: &&Pod| (pod.finished() && !pod.terminating()) || needs_help(snapshot, pod);
    let surplus = surplus.into_iter().map(|(_, pod)| pod).filter(stays).enumerate();
    // The StatefulSet deletes the first of them itself.
    surplus.filter(|(index, pod)| *index > 0 || pod.terminating()).map(|(_, pod)| pod).collect()
}
