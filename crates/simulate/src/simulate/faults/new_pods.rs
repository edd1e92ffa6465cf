//! Workloads whose running pods work, and whose replacements fail.

use std::sync::Arc;

use drainplan_model::cluster::{ContainerTrouble, Pod, Workload, WorkloadKind};

use super::scenario::NewPods;
use crate::simulate::owners::{remove_pod, wake_owner};
use crate::simulate::state::WorldState;

const REFUSAL: &str = "pods are forbidden: violates PodSecurity \"restricted:latest\"";

/// Lets the new pods of a workload fail. `None` ends that, and replaces those that have failed.
pub(super) fn set(world: &mut WorldState, workload: &str, fate: Option<NewPods>) {
    if let Some(fate) = fate {
        world.faults.new_pods.insert(workload.to_owned(), fate);
    } else if world.faults.new_pods.remove(workload).is_some() {
        report(world, workload, None);
        for pod in world.pods_of(workload).iter().filter(|pod| pod.is_failing() && !pod.terminating()) {
            remove_pod(world, pod);
        }
        wake_owner(world, workload);
    }
}

/// Whether admission refuses a pod that its controller is about to create.
pub fn refuses_new_pod(world: &mut WorldState, workload: &str) -> bool {
    let is_refused = world.faults.new_pods.get(workload) == Some(&NewPods::AreRefused);
    if is_refused {
        report(world, workload, Some(REFUSAL));
    }
    is_refused
}

/// Sets the condition `ReplicaFailure`. A StatefulSet has none.
fn report(world: &mut WorldState, workload: &str, why: Option<&str>) {
    let set = world.reference_of(workload).and_then(|owner| world.store.cluster().workload(&owner.uid));
    let is_news =
        |set: &&Arc<Workload>| set.kind == WorkloadKind::ReplicaSet && set.replica_failure.as_deref() != why;
    if let Some(uid) = set.filter(is_news).map(|set| set.uid.clone()) {
        world.store.edit_workload(&uid, |set| set.replica_failure = why.map(Into::into));
    }
}

/// Keeps a new pod from becoming Ready, if that is the fate of its workload.
pub fn spoil_new_pod(world: &mut WorldState, workload: &str, pod: &mut Pod) {
    let (restarts, waiting) = match world.faults.new_pods.get(workload) {
        Some(NewPods::Crash) => (3, "CrashLoopBackOff"),
        Some(NewPods::LackImage) => (0, "ImagePullBackOff"),
        Some(NewPods::AreRefused) | None => return,
    };
    let trouble = ContainerTrouble { restarts, waiting: Some(waiting.into()), ..ContainerTrouble::default() };
    pod.trouble = Some(Box::new(trouble));
    world.pods.entry(pod.uid.clone()).and_modify(|state| state.failing = true);
}
