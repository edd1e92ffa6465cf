//! Finds the pods of workloads, and wakes the controllers of workloads.

use drainplan_model::cluster::{Object, Pod};

use super::setup::{MoveStrategy, OwnerKind};
use super::state::{Event, Origin, WorldState};

/// Returns the value of the label `app` that the pod with the role has.
pub(super) fn role(workload: &str) -> String {
    format!("{workload}-primary")
}

/// Whether the operator is migrating the pod, so that the workload has one more pod meanwhile.
pub(super) fn is_migrated(world: &WorldState, workload: &str, pod: &Pod) -> bool {
    let migrates = world.operator_of(workload).is_some_and(|of| of.moves == MoveStrategy::Migrates);
    migrates && world.operators.get(workload).is_some_and(|operator| operator.requested.contains(&pod.uid))
}

/// Returns the owners as a list of objects.
pub(super) fn owner_objects(world: &WorldState) -> Vec<Object> {
    let cluster = world.store.cluster();
    let mut objects = Vec::new();
    for (_, owner) in world.sorted_owners() {
        let uids = owner.deployment.iter().chain(owner.reference.as_ref().map(|reference| &reference.uid));
        for uid in uids {
            let workload = cluster.workload(uid).map(|workload| Object::Workload((**workload).clone()));
            let job = cluster.job(uid).map(|job| Object::Job(job.clone()));
            let set = cluster.daemon_set(uid).map(|set| Object::DaemonSet(set.clone()));
            objects.extend(workload.into_iter().chain(job).chain(set));
        }
    }
    objects
}

/// Wakes the controller of a workload.
pub(super) fn wake_owner(world: &mut WorldState, key: &str) {
    if world.owners.contains_key(key) && world.owners_due.insert(key.to_owned()) {
        let wait = world.random_delay("controller", world.timing.controller);
        world.after(wait, Event::Owner(key.to_owned()));
    }
}

pub(super) fn wake_daemon_sets(world: &mut WorldState) {
    if world.origin == Origin::Copy {
        // The pods of a DaemonSet stay on their nodes there.
        return;
    }
    let sets = world.sorted_owners().filter(|(_, owner)| owner.setup.kind == OwnerKind::DaemonSet);
    let keys: Vec<String> = sets.map(|(key, _)| key.clone()).collect();
    for key in keys {
        wake_owner(world, &key);
    }
}

pub(super) fn wake_all_owners(world: &mut WorldState) {
    let keys: Vec<String> = world.sorted_owners().map(|(key, _)| key.clone()).collect();
    for key in keys {
        wake_owner(world, &key);
    }
}

pub(super) fn remove_pod(world: &mut WorldState, pod: &Pod) {
    world.count_step();
    let grace = world.pods.get(&pod.uid).map_or(30, |state| state.template.grace_seconds);
    let now = world.now;
    world.store.delete_pod(&pod.key(), grace, now);
}

pub(super) fn is_cordoned(world: &WorldState, pod: &Pod) -> bool {
    let node = pod.node.as_ref().and_then(|node| world.store.cluster().node(node));
    node.is_some_and(|node| node.unschedulable)
}

pub(super) fn lives(pod: &Pod) -> bool {
    !pod.finished() && !pod.terminating()
}
