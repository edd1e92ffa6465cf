//! The scheduler. It knows cordons, taints, requests, node affinity, pod affinity, topology spread and the nodes of volumes,
//! and acts with a delay.

use std::sync::Arc;

use foldhash::{HashMap, HashSet};

use super::state::{Event, WorldState};
use crate::cluster::{Node, Placement, Pod, PodKey, PodTerm, Text};

/// Wakes the scheduler.
pub(super) fn wake_scheduler(world: &mut WorldState) {
    if !world.scheduling && !world.unbound.is_empty() {
        world.scheduling = true;
        let wait = world.random_delay("scheduler", world.timing.scheduler);
        world.after(wait, Event::Schedule);
    }
}

pub(super) fn schedule(world: &mut WorldState) {
    world.scheduling = false;
    if !world.scheduler_up {
        return;
    }
    let cluster = world.store.cluster();
    let unbound = world.unbound.iter().filter_map(|key| cluster.pod(key));
    let mut waiting: Vec<Arc<Pod>> = unbound.filter(|pod| !pod.terminating()).cloned().collect();
    waiting.sort_by_key(|pod| (pod.created, pod.key()));
    // The pods of a template share their placement: if one finds no node, neither does the next.
    let mut hopeless: HashSet<*const Placement> = HashSet::default();
    for pod in waiting {
        let shared = pod.placement.as_ref().filter(|_| pod.claims.is_empty()).map(Arc::as_ptr);
        let known = shared.is_some_and(|placement| hopeless.contains(&placement));
        if let Some(node) = if known { None } else { pick(world, &pod) } {
            world.unbound.remove(&pod.key());
            world.assumed.insert(pod.uid.clone(), node.clone());
            world.room.place(&pod, &node);
            let wait = world.random_delay("bind", world.timing.scheduler);
            world.after(wait, Event::Bind { key: pod.key(), uid: pod.uid.clone(), node });
            continue;
        }
        hopeless.extend(shared);
        if pod.unschedulable.is_none() {
            let nodes = world.store.cluster().node_count();
            let message = format!("0/{nodes} nodes are available for this pod.");
            world.store.edit_pod(&pod.key(), |pod| pod.unschedulable = Some(message.into()));
        }
    }
}

/// Returns the best node: without a taint PreferNoSchedule if possible, and with the most room.
fn pick(world: &WorldState, pod: &Pod) -> Option<Text> {
    let cluster = world.store.cluster();
    let placement = pod.placement.as_deref();
    let neighbours = Neighbours::find(world, pod);
    let open = |node: &Node| {
        &*node.ready == "True"
            && (!node.unschedulable || placement.is_some_and(Placement::tolerates_cordon))
            && placement.is_none_or(|placement| placement.admits(node))
    };
    let fits = |name: &&Text| {
        world.room.fits(name, placement)
            && cluster
                .node(name)
                .is_some_and(|node| open(node) && neighbours.allow(node) && volumes_allow(world, pod, node))
    };
    world.room.roomiest().find(fits).cloned()
}

/// Whether the volumes of the pod can be used on the node.
fn volumes_allow(world: &WorldState, pod: &Pod, node: &Node) -> bool {
    pod.claims.iter().all(|claim| {
        let claim = PodKey { namespace: pod.namespace.clone(), name: claim.clone() };
        let terms = world.volume_nodes.get(&claim);
        terms.is_none_or(|terms| terms.iter().any(|term| term.matches(node)))
    })
}

/// Where other pods allow a pod to run: how many of them are in each part of the cluster.
struct Neighbours<'p> {
    placement: Option<&'p Placement>,
    near: Vec<HashMap<Text, usize>>,
    apart: Vec<HashMap<Text, usize>>,
    spread: Vec<HashMap<Text, usize>>,
}

impl<'p> Neighbours<'p> {
    fn find(world: &WorldState, pod: &'p Pod) -> Self {
        let cluster = world.store.cluster();
        let placement = pod.placement.as_deref();
        let count = |term: &PodTerm| {
            let own = term.namespaces.is_empty().then_some(&pod.namespace);
            let others = own.into_iter().chain(&term.namespaces).flat_map(|name| cluster.pods_in(name));
            let others = others.filter(|other| other.uid != pod.uid && term.pods.matches(&other.labels));
            parts(world, others, &term.topology_key)
        };
        let spread = |placement: &Placement| {
            let count = |spread: &crate::cluster::Spread| {
                let mut sizes = HashMap::default();
                // A cordoned node counts as a part, too, although no pod can be added there (`nodeTaintsPolicy: Ignore`).
                for node in cluster.nodes().filter(|node| placement.selects(node)) {
                    if let Some(part) = node.labels.get(&spread.topology_key) {
                        sizes.entry(part.clone()).or_insert(0);
                    }
                }
                let others = cluster.pods_in(&pod.namespace).filter(|other| {
                    other.uid != pod.uid && !other.terminating() && spread.pods.matches(&other.labels)
                });
                for (part, pods) in parts(world, others, &spread.topology_key) {
                    sizes.entry(part).and_modify(|size| *size += pods);
                }
                sizes
            };
            placement.spread.iter().map(count).collect()
        };
        Self {
            placement,
            near: placement.map_or_else(Vec::new, |placement| placement.near.iter().map(count).collect()),
            apart: placement.map_or_else(Vec::new, |placement| placement.apart.iter().map(count).collect()),
            spread: placement.map_or_else(Vec::new, spread),
        }
    }

    fn allow(&self, node: &Node) -> bool {
        let Some(placement) = self.placement else { return true };
        let pods = |sizes: &HashMap<Text, usize>, key: &str| {
            node.labels.get(key).map_or(0, |part| sizes.get(part).copied().unwrap_or(0))
        };
        // The first pod of a group may run anywhere.
        let near = placement.near.iter().zip(&self.near);
        let apart = placement.apart.iter().zip(&self.apart);
        let spread = placement.spread.iter().zip(&self.spread);
        near.into_iter().all(|(term, sizes)| sizes.is_empty() || pods(sizes, &term.topology_key) > 0)
            && apart.into_iter().all(|(term, sizes)| pods(sizes, &term.topology_key) == 0)
            && spread.into_iter().all(|(spread, sizes)| {
                let least = sizes.values().min().copied().unwrap_or(0);
                node.labels.get(&spread.topology_key).is_some()
                    && pods(sizes, &spread.topology_key) < least.saturating_add(spread.max_skew)
            })
    }
}

/// Counts pods by the value of a label of their nodes.
fn parts<'a>(
    world: &WorldState,
    pods: impl Iterator<Item = &'a Arc<Pod>>,
    topology_key: &str,
) -> HashMap<Text, usize> {
    let mut sizes = HashMap::default();
    for pod in pods.filter(|pod| !pod.finished()) {
        let node = pod.node.as_ref().or_else(|| world.assumed.get(&pod.uid));
        let node = node.and_then(|name| world.store.cluster().node(name));
        if let Some(part) = node.and_then(|node| node.labels.get(topology_key)) {
            *sizes.entry(part.clone()).or_default() += 1;
        }
    }
    sizes
}

/// Binds a pod to the node that the scheduler has chosen, even if that was cordoned meanwhile.
pub(super) fn bind(world: &mut WorldState, key: &PodKey, uid: &Text, node: Text) {
    world.assumed.remove(uid);
    let unbound = world.pod(key, uid).is_some_and(|pod| pod.node.is_none() && !pod.terminating());
    if !unbound {
        return world.room.remove_pod(uid);
    }
    if world.store.cluster().node(&node).is_none() {
        world.room.remove_pod(uid);
        world.unbound.insert(key.clone());
        wake_scheduler(world);
        return;
    }
    world.count_step();
    world.store.edit_pod(key, |pod| {
        pod.node = Some(node);
        pod.unschedulable = None;
    });
}
