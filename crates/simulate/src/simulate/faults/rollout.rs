//! The rolling update of a DaemonSet with `maxUnavailable: 1` (`pkg/controller/daemon/update.go: rollingUpdate`).

use std::sync::Arc;

use drainplan_model::cluster::Pod;

use crate::simulate::owners::{remove_pod, wake_owner};
use crate::simulate::setup::Delay;
use crate::simulate::state::WorldState;

const REVISION: &str = "controller-revision-hash";

/// Replaces the pod on one node by a pod of a revision.
pub(super) fn replace_on(world: &mut WorldState, workload: &str, node: &str, revision: String) {
    set_revision(world, workload, revision);
    for pod in world.pods_of(workload).iter().filter(|pod| pod.node.as_deref() == Some(node)) {
        remove_pod(world, pod);
    }
}

fn set_revision(world: &mut WorldState, workload: &str, revision: String) {
    let Some(owner) = world.owners.get_mut(workload) else { return };
    let labels = &mut Arc::make_mut(&mut owner.template).labels;
    labels.retain(|(key, _)| key != REVISION);
    labels.push((REVISION.to_owned(), revision));
}

/// Begins a rolling update.
pub(super) fn begin(world: &mut WorldState, workload: &str, revision: String, ready: Delay) {
    let Some(owner) = world.owners.get_mut(workload) else { return };
    Arc::make_mut(&mut owner.template).ready = ready;
    world.faults.rollouts.insert(workload.to_owned(), revision.clone());
    set_revision(world, workload, revision);
    wake_owner(world, workload);
}

/// Deletes old pods. One that is not Ready goes at once, whatever `maxUnavailable` says, so each reboot brings the new revision.
pub fn replace_old_pods(world: &mut WorldState, workload: &str) {
    let Some(revision) = world.faults.rollouts.get(workload) else { return };
    let mut pods = world.pods_of(workload);
    let are_available = pods.iter().all(|pod| pod.ready && !pod.terminating());
    let is_old = |pod: &Pod| pod.labels.get(REVISION).is_none_or(|its| **its != **revision);
    pods.retain(|pod| is_old(pod) && !pod.terminating());
    if are_available {
        // Kubernetes takes any pod. The last one is the worst case, because plans begin with the first node.
        pods = Vec::from_iter(pods.pop());
    } else {
        pods.retain(|pod| !pod.ready);
    }
    for pod in pods {
        remove_pod(world, &pod);
    }
}
