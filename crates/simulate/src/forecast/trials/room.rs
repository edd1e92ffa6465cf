//! The pools in which the order of the nodes can decide whether a pod finds room.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::scheduler::Load;
use drainplan_model::cluster::{Cluster, Node, Pod};

use crate::forecast::question::pool::{Pool, moving_pods, zone};
use crate::forecast::question::strategy::NewNodes;

/// Returns two orders for a pool that is short of room: the nodes with the most guarded pods that are bound to a zone first, and last.
pub fn extreme_orders<'q>(cluster: &Cluster, pool: &Pool<'q>) -> [Vec<&'q Arc<Node>>; 2] {
    let is_bound = |pod: &Pod| {
        pod.lasting_claims()
            .filter_map(|claim| cluster.volumes.of_claim(&claim))
            .any(|volume| !volume.nodes.is_empty())
    };
    let mut order = pool.nodes.clone();
    order.sort_by_cached_key(|node| {
        let pods = || cluster.pods_on(&node.name).filter(|pod| !pod.stays() && !pod.finished());
        let bound = pods().filter(|pod| is_bound(pod) && cluster.budgets_of(pod).next().is_some()).count();
        (bound, Load::of(pods().map(AsRef::as_ref)).rank(node))
    });
    [order.iter().rev().copied().collect(), order]
}

/// Whether the node of a guarded pod depends on where other pods have gone before it, or on the zones of the additional nodes.
pub fn has_bound_pods(cluster: &Cluster, pool: &Pool<'_>) -> bool {
    let has_any_zones = pool.strategy.new_nodes == NewNodes::Temporary;
    moving_pods(cluster, pool).any(|(_, pod)| {
        let (is_near, is_spread) =
            pod.placement.as_ref().map_or((false, false), |of| (!of.near.is_empty(), !of.spread.is_empty()));
        (is_near || (!pod.claims.is_empty() && (is_spread || has_any_zones)))
            && cluster.budgets_of(pod).next().is_some()
    })
}

/// Whether a guarded pod requests more than the nodes of some zone have left on average. Otherwise one of them always has its room.
pub fn is_tight(cluster: &Cluster, pool: &Pool<'_>) -> bool {
    let guarded = moving_pods(cluster, pool).filter(|(_, pod)| cluster.budgets_of(pod).next().is_some());
    let placements: Vec<_> = guarded.filter_map(|(_, pod)| pod.placement.as_ref()).collect();
    let loads: Vec<Load> =
        pool.nodes.iter().map(|node| Load::of(cluster.pods_on(&node.name).map(AsRef::as_ref))).collect();
    ["cpu", "memory"].into_iter().any(|resource| {
        let largest =
            placements.iter().map(|placement| placement.requests.amount(resource)).max().unwrap_or(0);
        let mut spare: BTreeMap<&str, i128> = BTreeMap::new();
        for (node, load) in pool.nodes.iter().zip(&loads) {
            *spare.entry(zone(node)).or_default() +=
                load.left(&node.allocatable, resource) - i128::from(largest);
        }
        largest > 0 && spare.values().any(|spare| *spare < 0)
    })
}

/// Whether Karpenter adds a node for each pod without room, because the limits of the NodePool allow twice what it has.
pub fn grows(cluster: &Cluster, pool: &Pool<'_>) -> bool {
    if pool.strategy.new_nodes != NewNodes::WhenNeeded {
        return false;
    }
    let node_pool = cluster.intermediaries().node_pools.get(pool.name);
    node_pool.is_some_and(|it| {
        !it.is_static
            && !it.is_unready
            && it.limits.iter().all(|(name, most)| it.used.amount(name) < most / 2)
    })
}
