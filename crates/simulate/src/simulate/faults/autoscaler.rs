//! An imitation of cluster-autoscaler with its default times. It respects PDBs and its annotation, but no cordon and no rule of a plan.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::names;
use drainplan_model::cluster::{Cluster, Node, Pod, REMOVAL_TAINTS};
use jiff::SignedDuration;

use super::pending::{Autoscaler, FaultEvent};
use super::scenario::ScenarioStep;
use crate::simulate::setup::NodeSetup;
use crate::simulate::state::{Event, WorldState};

const TAINT: &str = REMOVAL_TAINTS[0];
const SCAN: Duration = Duration::from_mins(1);
const UNNEEDED: SignedDuration = SignedDuration::from_mins(10);
const UNREADY: SignedDuration = SignedDuration::from_mins(20);

/// What the autoscaler does after a scan.
pub(super) enum Deed {
    Step(Box<ScenarioStep>),
    Evict(Arc<Pod>),
}

pub(super) fn start(world: &mut WorldState, template: NodeSetup) {
    let autoscaler = Box::new(Autoscaler { template, added: 0, unneeded_since: BTreeMap::new() });
    world.after(Duration::ZERO, Event::Fault(FaultEvent::Autoscaler(autoscaler)));
}

/// Adds a node for Pending pods, or removes one that is not needed.
pub(super) fn scan(world: &mut WorldState, mut autoscaler: Box<Autoscaler>) -> Vec<Deed> {
    let cluster = world.store.cluster();
    let since = |name| autoscaler.unneeded_since.get(name).copied().unwrap_or(world.now);
    let unneeded = cluster.nodes().filter(|node| is_unneeded(cluster, node));
    autoscaler.unneeded_since = unneeded.map(|node| (node.name.clone(), since(&node.name))).collect();
    let due = cluster.nodes().find(|node| {
        let time = if node.is_ready() { UNNEEDED } else { UNREADY };
        autoscaler.unneeded_since.get(&node.name).is_some_and(|at| world.now.duration_since(*at) >= time)
    });
    let tainted = cluster.nodes().find(|node| node.taints.iter().any(|taint| *taint.key == *TAINT));
    let only = |step| vec![Deed::Step(Box::new(step))];
    let deeds = if cluster.pods().any(|pod| pod.finds_no_node()) {
        autoscaler.added += 1;
        let name = format!("{}-{}", autoscaler.template.name, autoscaler.added);
        only(ScenarioStep::AddNode(NodeSetup { name, ..autoscaler.template.clone() }))
    } else if let Some(node) = tainted {
        let evictions: Vec<Deed> = movable(cluster, node).cloned().map(Deed::Evict).collect();
        if evictions.is_empty() { only(ScenarioStep::DeleteNode(node.name.to_string())) } else { evictions }
    } else if let Some(node) = due {
        only(ScenarioStep::Taint(node.name.to_string(), TAINT.to_owned()))
    } else {
        Vec::new()
    };
    world.after(SCAN, Event::Fault(FaultEvent::Autoscaler(autoscaler)));
    deeds
}

fn movable<'c>(cluster: &'c Cluster, node: &'c Node) -> impl Iterator<Item = &'c Arc<Pod>> {
    cluster.pods_on(&node.name).filter(|pod| !pod.stays() && !pod.finished() && !pod.terminating())
}

/// Whether a node is less than half full, and the other nodes together have room for its pods.
fn is_unneeded(cluster: &Cluster, node: &Node) -> bool {
    let used = |node: &Node| {
        movable(cluster, node)
            .filter_map(|pod| pod.placement.as_ref())
            .map(|it| it.requests.amount("cpu"))
            .sum::<i64>()
    };
    let others = cluster.nodes().filter(|it| it.name != node.name && it.is_ready() && !it.unschedulable);
    let room: i64 = others.map(|other| other.allocatable.amount("cpu") - used(other)).sum();
    !node.annotations.contains_key(names::SCALE_DOWN_DISABLED)
        && 2 * used(node) < node.allocatable.amount("cpu")
        && used(node) <= room
}
