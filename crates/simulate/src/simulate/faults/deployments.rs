//! The rollout of a Deployment with `maxUnavailable: 0`. Its new ReplicaSet gets all replicas at once.

use std::sync::Arc;

use drainplan_model::cluster::{OwnerRef, Pod, Text, Workload};

use crate::simulate::owners::{remove_pod, wake_owner};
use crate::simulate::state::WorldState;

/// Gives a Deployment a new ReplicaSet.
pub(super) fn roll_out(world: &mut WorldState, key: &str) {
    let Some(old) = world.reference_of(key) else { return };
    let Some(set) = world.store.cluster().workload(&old.uid).filter(|set| set.owner.is_some()).cloned()
    else {
        return;
    };
    let name: Text = format!("{}x", set.name).into();
    let uid = world.store.new_uid(&name);
    let reference = OwnerRef { name: name.clone(), uid: uid.clone(), ..OwnerRef::clone(&old) };
    world
        .owners
        .get_mut(key)
        .into_iter()
        .for_each(|owner| owner.reference = Some(Arc::new(reference.clone())));
    world.store.put_workload(Workload { name, uid, ..Workload::clone(&set) });
    world.count_fault("rollout");
    wake_owner(world, key);
}

/// Takes a replica from the old ReplicaSets for each Ready pod of the new one. An old ReplicaSet replaces no pod here.
pub fn shrink_old_sets(world: &mut WorldState, key: &str) {
    let Some(owner) = world.owners.get(key) else { return };
    let Some((deployment, new)) = owner.deployment.as_ref().zip(owner.reference.as_ref()) else { return };
    let cluster = world.store.cluster();
    let mut needed = (owner.setup.replicas - cluster.count_pods_of(&new.uid).ready).max(0);
    // In a copy of a cluster, each ReplicaSet has a controller of its own.
    let is_old = |set: &&Arc<Workload>| set.uid != new.uid && !world.owners.contains_key(&*set.uid);
    let old: Vec<Arc<Workload>> = cluster.replica_sets_of(deployment).filter(is_old).cloned().collect();
    for set in old {
        let replicas = needed.min(set.replicas);
        needed -= replicas.min(world.store.cluster().count_pods_of(&set.uid).ready);
        world.store.edit_workload(&set.uid, |set| set.replicas = replicas);
        let mut pods: Vec<Arc<Pod>> =
            world.store.cluster().pods_of(&set.uid).filter(|pod| pod.is_active()).cloned().collect();
        pods.sort_by_key(|pod| !pod.ready);
        for pod in pods.iter().skip(usize::try_from(replicas).unwrap_or(0)) {
            remove_pod(world, pod);
        }
    }
}
