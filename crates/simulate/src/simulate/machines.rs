//! The steps by which a provider or Karpenter replaces a machine.

use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_model::cluster::Pod;
use drainplan_planner::planner::Evict;

use super::state::WorldState;
use super::{admission, operators, scheduler, server};

/// Sorts pods into the order of their evictions. An ordered StatefulSet creates a pod again only when those before it are available,
/// so the highest ordinal first is the best order.
pub(super) fn sort_for_eviction(world: &WorldState, pods: &mut [Arc<Pod>]) {
    pods.sort_by(|a, b| (&a.namespace, a.name.len(), &a.name).cmp(&(&b.namespace, b.name.len(), &b.name)));
    if world.case.is_best {
        pods.reverse();
    }
}

pub(super) fn evict(world: &mut WorldState, pod: &Pod) -> bool {
    let node = pod.node.clone().unwrap_or_default();
    if admission::of_eviction(world, pod).is_some() {
        world.idle_drains.refused(&node, None);
        return false;
    }
    let eviction = Evict {
        pod: pod.key(),
        uid: pod.uid.clone(),
        node,
        spends: Vec::new(),
        signals_operator: true,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    };
    // Most requests are refused, and nobody reads the words of these refusals.
    let is_accepted = budget::verdict(world.store.cluster(), pod).cause.evicts()
        && server::evict(&mut world.store, &eviction, pod.grace_seconds.into(), world.now).is_ok();
    if is_accepted {
        scheduler::release(world, pod);
    } else {
        for budget in world.store.cluster().budgets_of(pod) {
            world.idle_drains.refused(&eviction.node, Some(budget.key()));
        }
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
