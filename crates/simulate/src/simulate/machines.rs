//! The steps by which a provider or Karpenter replaces a machine.

use std::sync::Arc;

use super::kubelet::add_kubelet;
use super::state::WorldState;
use super::store::whole_second;
use super::{operators, scheduler, server};
use crate::cluster::{Cluster, Node, Pod, PodPhase, Text};
use crate::planner::Evict;

pub(super) fn staying_pods(cluster: &Cluster, node: &Node) -> Vec<Arc<Pod>> {
    cluster.pods_on(&node.name).filter(|pod| pod.stays() && !pod.finished()).cloned().collect()
}

pub(super) fn add_node_like(world: &mut WorldState, model: &Node, daemons: Vec<Arc<Pod>>, name: &Text) {
    let created = Some(whole_second(world.now));
    let node = Node { uid: world.store.new_uid(name), created, ..model.new_like(name) };
    world.room.update_node(&node);
    world.store.put_node(node);
    add_kubelet(world, name);
    for daemon in daemons {
        let uid = world.store.new_uid(&daemon.name);
        let (node, phase) = (Some(name.clone()), PodPhase::Running);
        let copy = Pod { node, phase, created, ready: true, deletion: None, ..Pod::clone(&daemon) };
        world.store.put_pod(Pod { name: uid.clone(), uid, ..copy });
    }
}

pub(super) fn evict(world: &mut WorldState, pod: &Pod) -> bool {
    let eviction = Evict {
        pod: pod.key(),
        uid: pod.uid.clone(),
        node: pod.node.clone().unwrap_or_default(),
        spends: Vec::new(),
        signals_operator: true,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    };
    let is_accepted = server::evict(&mut world.store, &eviction, pod.grace_seconds.into(), world.now).is_ok();
    if is_accepted {
        scheduler::release(world, pod);
    } else {
        // An operator that watches for such requests moves the pod.
        operators::operator_denies(world, &eviction);
    }
    is_accepted
}

pub(super) fn terminate_node(world: &mut WorldState, name: &str) {
    let store = &mut world.store;
    let pods: Vec<Arc<Pod>> = store.cluster().pods_on(name).cloned().collect();
    for pod in pods {
        store.edit_pod(&pod.key(), |pod| pod.finalizers = Box::default());
        store.end_pod(&pod.key(), world.now);
    }
    store.delete_node(name);
}
