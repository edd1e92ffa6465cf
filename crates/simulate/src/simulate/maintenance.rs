//! Maintenance of drained nodes: somebody finds them by the label, and reboots, upgrades, deletes or releases them.

use std::sync::Arc;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, NodeReason, NodeStatus, WaitFor, names};
use drainplan_model::cluster::{Claim, Node, Pod, Text};
use drainplan_planner::planner::{ListedMaintenance, has_drained_label};
use kube::ResourceExt as _;

use super::components::{NodeStep, WorkStep};
use super::kubelet::{comes_back, restart_pod, revive_as, work_later};
use super::nodes::apply_node_step;
use super::setup::{Delay, NodeSetup, Work};
use super::state::{Event, Origin, WorldState};

/// The maintenance look at a node that has changed.
pub(super) fn node_changed(world: &mut WorldState, node: &Node) {
    let announced = node.labels.get(names::STATE).is_some_and(|state| **state == *names::DRAINED);
    let claim = if announced { Claim::on(node) } else { None };
    let Some(claim) = claim else {
        world.maintained.remove(&node.uid);
        return;
    };
    let Some(setup) = world.maintenance.get(claim.plan) else { return };
    let plan = claim.plan.to_owned();
    let begins = setup.begins;
    if world.maintained.insert(node.uid.clone())
        && let Delay::After(wait) = begins
    {
        work_later(world, node, wait, WorkStep::Begin(plan));
    }
}

/// Does the next step of the maintenance of a node.
pub(super) fn work(world: &mut WorldState, name: &Text, uid: &Text, step: WorkStep) {
    let Some(node) = world.store.cluster().node(name).filter(|node| node.uid == *uid).cloned() else {
        return;
    };
    world.count_step();
    match step {
        WorkStep::Begin(plan) => begin_work(world, &node, &plan, Duration::ZERO),
        WorkStep::Back { upgraded, well } => comes_back(world, &node, upgraded, well),
        WorkStep::Well => world.store.edit_node(name, |node| node.ready = "True".into()),
        WorkStep::Delete(joins) => {
            apply_node_step(world, NodeStep::Delete(name.to_string()));
            if let Delay::After(wait) = joins {
                world.after(wait, Event::Node(Box::new(NodeStep::Add(as_new(&node)))));
            }
        }
        WorkStep::Release(plan) => {
            // A copied node may be down for its maintenance. Nobody releases it before it is back.
            if world.origin == Origin::Copy && !node.is_ready() {
                comes_back(world, &node, false, Delay::After(Duration::ZERO));
            }
            apply_node_step(world, NodeStep::Release(name.to_string(), plan));
        }
    }
}

/// Goes on with a maintenance that began before the simulation.
pub(super) fn resume(world: &mut WorldState, status: &NodeStatus, plan: &DrainPlan) {
    let Some(node) = world.store.cluster().node(&status.name).cloned() else { return };
    let listed = ListedMaintenance(status);
    // A machine reports its new boot ID before it is Ready. A second boot would look as if somebody had undone the update.
    let has_booted = plan.spec.wait_for() == WaitFor::Reboot
        && status.boot_id.as_ref().is_some_and(|before| **before != *node.boot_id);
    if has_booted && !node.is_ready() {
        revive_as(world, &node.name, |_| ());
    }
    let is_ready = has_booted || listed.returning_since().is_some();
    // Old pods that are not Ready usually need help. Here the maintenance is the cause, unless they crash.
    let pods: Vec<Arc<Pod>> = world.store.cluster().pods_on(&node.name).cloned().collect();
    for pod in pods.iter().filter(|pod| !pod.is_failing() && !listed.is_settling()) {
        world.pods.entry(pod.uid.clone()).and_modify(|state| state.failing = false);
        if is_ready {
            restart_pod(world, pod);
        }
    }
    // A real Job works without the label. Here the label stands for work that has begun.
    if status.has(NodeReason::AwaitingJob) && !is_ready {
        world
            .store
            .edit_node(&node.name, |node| node.labels = node.labels.with(names::STATE, Some(names::DRAINED)));
    }
    let Some(node) = world.store.cluster().node(&status.name).cloned() else { return };
    if has_drained_label(&node) {
        world.maintained.insert(node.uid.clone());
    }
    if has_drained_label(&node) && !is_ready {
        let since = status.work_from(plan.spec.leave_load_balancers()).unwrap_or(world.now);
        begin_work(
            world,
            &node,
            &plan.name_any(),
            Duration::try_from(world.now.duration_since(since)).unwrap_or_default(),
        );
    }
}

/// Begins the work on a node, of which so much is `done` already.
fn begin_work(world: &mut WorldState, node: &Node, plan: &str, done: Duration) {
    let Some(mut setup) = world.maintenance.get(plan).cloned() else { return };
    setup.takes = setup.takes.saturating_sub(done);
    let name = node.name.to_string();
    #[cfg(any(test, feature = "faults"))]
    if let Some(takes) = super::faults::update_machine(world, node, plan, &setup) {
        let upgraded = setup.work == Work::Upgrade;
        let back = super::faults::FaultEvent::Register { node: as_new(node), upgraded, well: setup.well };
        world.after(takes, Event::Fault(back));
    }
    match setup.work {
        Work::Reboot => {
            apply_node_step(world, NodeStep::Reboot { node: name, away: setup.takes, well: setup.well });
        }
        Work::Upgrade => {
            apply_node_step(world, NodeStep::Upgrade { node: name, away: setup.takes, well: setup.well });
        }
        Work::Delete => work_later(world, node, setup.takes, WorkStep::Delete(setup.well)),
        Work::Release => {
            if setup.well != Delay::After(Duration::ZERO) {
                world.store.edit_node(&node.name, |node| node.ready = "False".into());
            }
            work_later(world, node, setup.takes, WorkStep::Release(plan.to_owned()));
            if let Delay::After(wait) = setup.well {
                work_later(world, node, setup.takes + wait, WorkStep::Well);
            }
        }
    }
}

/// Returns the setup for a new node with the same name.
pub(super) fn as_new(node: &Node) -> NodeSetup {
    let is_mark = |key: &str| [names::NO_REMEDIATION, names::NO_LOAD_BALANCERS].contains(&key);
    let labels = node.labels.iter().filter(|(key, _)| !key.starts_with(names::PREFIX) && !is_mark(key));
    NodeSetup {
        name: node.name.to_string(),
        labels: labels.map(|(key, value)| (key.to_string(), value.to_string())).collect(),
        allocatable: node.allocatable.clone(),
        cordoned: false,
    }
}
