//! New nodes of a copied cluster, with the pods that each node gets.

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, DaemonSet, Node, Placement, Pod, PodPhase, Text};

use super::kubelet::add_kubelet;
use super::state::WorldState;
use super::store::whole_second;

/// Returns the pods that the DaemonSets would create on a new node today, and the static pods of the node that it is like.
pub(super) fn staying_pods(cluster: &Cluster, model: &Node, new: &Node) -> Vec<Arc<Pod>> {
    let present: Vec<&Arc<Pod>> =
        cluster.pods_on(&model.name).filter(|pod| pod.stays() && !pod.finished()).collect();
    let set_of = |pod: &Pod| cluster.daemon_set(&pod.daemon_set()?.uid);
    let mut sets: Vec<&DaemonSet> = cluster.daemon_sets().filter(|set| set.wants(new, false)).collect();
    sets.sort_by_key(|set| &set.uid);
    let of_sets = sets.into_iter().map(|set| {
        let on_model = present.iter().copied().find(|pod| set_of(pod).is_some_and(|its| its.uid == set.uid));
        as_template_says(set, on_model.or_else(|| cluster.pods_of(&set.uid).next()))
    });
    present.iter().copied().filter(|pod| set_of(pod).is_none()).cloned().chain(of_sets).collect()
}

/// Returns a pod of a DaemonSet with at least the requests of its template. A webhook may have added more to those that run.
fn as_template_says(set: &DaemonSet, running: Option<&Arc<Pod>>) -> Arc<Pod> {
    let pod = running.cloned().unwrap_or_else(|| Arc::new(set.first_pod()));
    let placement = pod.placement.as_deref().cloned().unwrap_or_default();
    let requests = set.placement.as_ref().map(|template| placement.requests.at_least(&template.requests));
    let Some(requests) = requests.filter(|requests| *requests != placement.requests) else { return pod };
    Arc::new(Pod {
        placement: Some(Arc::new(Placement { requests, ..placement.clone() })),
        ..Pod::clone(&pod)
    })
}

/// Adds a Ready node with these pods.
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
        let copy = Pod { name: uid.clone(), uid, ..copy };
        // The scheduler may look at the node before it learns of this pod.
        world.room.place(&Arc::new(copy.clone()), name);
        world.store.put_pod(copy);
    }
}
