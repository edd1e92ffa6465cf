//! What a forecast assumes of a known autoscaler: a pod that has found no node for five minutes gets one like an existing node.

use std::sync::Arc;
use std::time::Duration;

use super::kubelet::add_kubelet;
use super::state::{Event, Origin, WorldState};
use super::store::whole_second;
use crate::cluster::{Node, Pod, Text};
use crate::scheduler::{Fit, Load, Scene, new_nodes_for};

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
    world.room.update_node(&node);
    world.store.put_node(node);
    add_kubelet(world, &name);
    for daemon in daemons {
        let copy = Pod { uid: world.store.new_uid(&daemon.name), ..Pod::clone(&daemon) };
        world.room.place(&Arc::new(copy), &name);
    }
    true
}

/// Returns a new node on which a pod fits, and the pods that each node of its kind has.
fn fitting_node(world: &WorldState, pod: &Pod, name: &Text) -> Option<(Node, Vec<Arc<Pod>>)> {
    let cluster = world.store.cluster();
    let fit = Fit::new(Scene { cluster, moves: &world.assumed, drained: None }, pod);
    new_nodes_for(cluster, pod, name).find_map(|(mut node, model)| {
        node.created = Some(whole_second(world.now));
        let daemons: Vec<Arc<Pod>> =
            cluster.pods_on(&model.name).filter(|pod| pod.stays()).cloned().collect();
        fit.misfit(&node, &Load::of(daemons.iter().map(AsRef::as_ref))).is_none().then_some((node, daemons))
    })
}
