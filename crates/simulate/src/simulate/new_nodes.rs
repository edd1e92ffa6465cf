//! What a forecast assumes of a known autoscaler: a pod that has found no node for five minutes gets one like an existing node.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::scheduler::{Fit, Load, Scene, new_nodes_for};
use drainplan_model::cluster::{Node, Pod, Text};

use super::case::Doubt;
use super::state::{Event, Origin, WorldState};
use super::{karpenter_machines, karpenter_pools, node_images};

/// How long a new node takes until it is Ready.
pub const NEW_NODE: Duration = Duration::from_mins(5);
/// The autoscaler does not help a pod that has waited for longer. That is its default for `--max-node-provision-time`.
const GIVEN_UP: Duration = Duration::from_mins(15);

/// Orders a node for a pod that finds none.
pub(super) fn order(world: &mut WorldState, pod: &Pod) {
    let age = world.now.duration_since(pod.created.unwrap_or_default()).unsigned_abs();
    if world.origin == Origin::Copy && age < GIVEN_UP {
        world.after(NEW_NODE.saturating_sub(age), Event::NewNode(pod.key()));
    }
}

/// Adds a node on which the pod fits. Returns false if no autoscaler has such a node.
pub(super) fn add_for(world: &mut WorldState, pod: &Pod) -> bool {
    let name: Text = format!("new node {}", world.new_nodes + 1).into();
    let Some((node, daemons)) = fitting_node(world, pod, &name) else { return false };
    world.new_nodes += 1;
    karpenter_pools::count(world, &node, 1);
    node_images::add_node_like(world, &node, daemons, &name);
    true
}

/// Returns a new node on which a pod fits, and the pods that each node of its kind has.
fn fitting_node(world: &WorldState, pod: &Pod, name: &Text) -> Option<(Node, Vec<Arc<Pod>>)> {
    let cluster = world.store.cluster();
    let fit = Fit::new(Scene { cluster, moves: &world.assumed, drained: None }, pod);
    let ended = world
        .karpenter
        .iter()
        .flat_map(|model| model.pools.values())
        .filter_map(|pool| pool.last_ended.as_ref());
    let ended = ended
        .filter(|old| karpenter_pools::pool_of(cluster, old).is_some())
        .map(|old| (old.new_like(name), old));
    new_nodes_for(cluster, pod, name).chain(ended).find_map(|(node, model)| {
        // Only a NodePool that was read says what its new nodes are like, and how many it may have.
        let has_pool = karpenter_pools::pool_of(cluster, model).is_some();
        let node = if has_pool { karpenter_machines::successor(cluster, model, name) } else { node };
        let daemons = node_images::staying_pods(cluster, model, &node);
        let load = Load::of(daemons.iter().map(AsRef::as_ref));
        let pool =
            world.karpenter.as_ref().and_then(|model| model.pools.get(&karpenter_pools::name_of(&node)));
        let elsewhere = pool.map_or_default(|pool| karpenter_machines::in_each_zone(pool, &node));
        let node = [node].into_iter().chain(elsewhere).find(|node| fit.misfit(node, &load).is_none())?;
        let is_added = || {
            if has_pool { karpenter_pools::may_grow(world, &node) } else { !world.assumes(Doubt::Autoscaler) }
        };
        is_added().then_some((node, daemons))
    })
}
