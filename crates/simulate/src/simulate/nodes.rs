//! Adds, deletes, reboots and releases nodes.

use std::collections::BTreeMap;

use drainplan_model::api::{Capacity, names};
use drainplan_model::cluster::{Cordon, Node, Text};

use super::components::{NodeStep, WorkStep};
use super::kubelet::{add_kubelet, go_down};
use super::setup::{NodeSetup, labels};
use super::state::WorldState;
use super::store::whole_second;

/// Creates a node with its kubelet.
pub(super) fn add_node(world: &mut WorldState, setup: &NodeSetup) {
    let name: Text = setup.name.as_str().into();
    if world.store.cluster().node(&name).is_some() {
        return;
    }
    let node = Node {
        name: name.clone(),
        uid: world.store.new_uid(&setup.name),
        resource_version: Text::default(),
        created: Some(whole_second(world.now)),
        labels: labels(&setup.labels),
        annotations: BTreeMap::new(),
        annotated: false,
        unschedulable: setup.cordoned,
        taints: Vec::new(),
        allocatable: setup.allocatable.clone(),
        capacity: Capacity::default(),
        ready: "True".into(),
        unready_since: None,
        pressure: Box::default(),
        maintenance: BTreeMap::new(),
        conditions: Box::default(),
        boot_id: "boot-1".into(),
        kubelet_version: "v1.37.2".into(),
        kernel_version: Text::default(),
        addresses: Box::default(),
        volumes_in_use: Box::default(),
        cordon: Cordon { foreign: setup.cordoned, ..Cordon::default() },
    };
    world.store.put_node(node);
    add_kubelet(world, &name);
}

/// Applies one step of a maintenance now.
pub(super) fn apply_node_step(world: &mut WorldState, step: NodeStep) {
    world.count_step();
    #[cfg(any(test, feature = "faults"))]
    world.record(super::trace::TraceEvent::StepApplied(step.to_scenario_step()));
    change_node(world, step);
}

/// Carries out a step, without counting or tracing it.
pub(super) fn change_node(world: &mut WorldState, step: NodeStep) {
    match step {
        NodeStep::Add(setup) => {
            world.count_fault("node added");
            add_node(world, &setup);
        }
        NodeStep::Delete(node) => {
            world.count_fault("node deleted");
            world.store.delete_node(&node);
        }
        NodeStep::Reboot { node, away, well } => {
            world.count_fault("machine rebooted");
            go_down(world, &node, away, WorkStep::Back { upgraded: false, well });
        }
        NodeStep::Upgrade { node, away, well } => {
            world.count_fault("kubelet upgraded");
            go_down(world, &node, away, WorkStep::Back { upgraded: true, well });
        }
        NodeStep::Release(node, plan) => by_hand(world, &node, "node released", |node| {
            node.annotations.insert(names::RELEASE.into(), plan.into());
            node.annotated = true;
        }),
    }
}

pub(super) fn by_hand(world: &mut WorldState, node: &str, what: &str, edit: impl FnOnce(&mut Node)) {
    if world.store.cluster().node(node).is_some() {
        world.count_fault(what);
        world.store.edit_node(node, edit);
    }
}
