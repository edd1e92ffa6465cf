//! A model of Karpenter's answer to a drift.
//!
//! Every ten seconds Karpenter takes one more drifted node that has no hold, and whose budgets allow an eviction. It taints the node. If the
//! pods fit nowhere else, it starts a machine, and gives up when that has not joined after ten minutes. Then it evicts the pods, and deletes
//! the node. A hold that comes after the taint changes nothing.

use std::sync::Arc;
use std::time::Duration;

use super::calls::send_requests;
use super::components::{KarpenterState, NodeStep, Replacement};
use super::nodes::apply_node_step;
use super::setup::{Delay, NodeSetup};
use super::state::{Event, Origin, WorldState};
use super::store::whole_second;
use super::{machines, maintenance, scheduler};
use crate::api::names;
use crate::budget::holds_for_karpenter;
use crate::cluster::{Karpenter, Machine, NODE_POOL, Node, ObjectEvent, Pod, REMOVAL_TAINTS, Taint, Text};

const POLL: Duration = Duration::from_secs(10);
/// How often the evictions of a drain are repeated.
const EVICTIONS: Duration = Duration::from_secs(2);
const GIVES_UP: Duration = Duration::from_mins(10);
const DISRUPTED: &str = REMOVAL_TAINTS[1];

/// Changes the image of a NodePool. Exactly these nodes have then drifted.
pub(super) fn drift(world: &mut WorldState, nodes: &[Text], joins: Delay, budget: usize) {
    let now = whole_second(world.now);
    let earlier = world.karpenter.take();
    let since = |name: &Text| {
        let known = earlier.as_ref().and_then(|model| model.drifted.get(name).copied());
        known.or_else(|| world.store.cluster().node(name)?.replacement_required_since()).unwrap_or(now)
    };
    let drifted = nodes.iter().map(|name| (name.clone(), since(name))).collect();
    let is_due = earlier.as_ref().is_some_and(|model| model.is_due);
    let machines = earlier.as_ref().map_or(0, |model| model.machines);
    let commands = earlier.map(|model| model.commands).unwrap_or_default();
    world.karpenter =
        Some(KarpenterState { drifted, joins, budget, commands, machines, next_poll: now, is_due });
    publish(world);
    wake(world);
}

/// Lets Karpenter look soon, because a node has changed.
pub(super) fn wake(world: &mut WorldState) {
    let Some(model) = world.karpenter.as_mut().filter(|model| !model.is_due) else { return };
    model.is_due = true;
    world.after(EVICTIONS, Event::Karpenter);
}

/// Advances the replacements, and begins the next one.
pub(super) fn work(world: &mut WorldState) {
    let Some(mut model) = world.karpenter.take() else { return };
    let before = view(&model, world);
    for (name, command) in std::mem::take(&mut model.commands) {
        let node = world.store.cluster().node(&name).cloned();
        model
            .commands
            .extend(node.and_then(|node| advance(world, &node, command)).map(|command| (name, command)));
    }
    let cluster = world.store.cluster();
    model.drifted.retain(|name, _| cluster.node(name).is_some());
    let free = model
        .drifted
        .keys()
        .filter(|name| !model.commands.contains_key(*name))
        .filter_map(|name| cluster.node(name));
    let is_free =
        |node: &&Arc<Node>| !node.annotations.contains_key(names::DO_NOT_DISRUPT) || node.has_removal_taint();
    let free: Vec<Arc<Node>> = free.filter(is_free).cloned().collect();
    if world.now >= model.next_poll && model.commands.len() < model.budget {
        model.next_poll = world.now + POLL;
        if let Some(node) = free.iter().find(|node| node.has_removal_taint() || !is_blocked(world, node)) {
            let command = begin(world, node, &mut model);
            model.commands.insert(node.name.clone(), command);
        }
    }
    let has_work = !model.commands.is_empty() || !free.is_empty();
    let has_changed = view(&model, world) != before;
    world.karpenter = Some(KarpenterState { is_due: false, ..model });
    if has_changed {
        publish(world);
    }
    if has_work {
        wake(world);
    }
}

fn leaving_pods(world: &WorldState, node: &Node) -> Vec<Arc<Pod>> {
    let pods = world.store.cluster().pods_on(&node.name);
    pods.filter(|pod| !pod.stays() && !pod.finished() && !pod.tolerates_karpenter()).cloned().collect()
}

fn is_blocked(world: &WorldState, node: &Node) -> bool {
    let cluster = world.store.cluster();
    cluster.pods_on(&node.name).any(|pod| holds_for_karpenter(cluster, pod))
}

fn begin(world: &mut WorldState, node: &Node, model: &mut KarpenterState) -> Replacement {
    if !node.has_removal_taint() {
        let taint = Taint { key: DISRUPTED.into(), value: "".into(), effect: "NoSchedule".into() };
        world.store.edit_node(&node.name, |node| node.taints.push(taint));
        if let Some(node) = world.store.cluster().node(&node.name) {
            world.room.update_node(node);
        }
    }
    let pods = leaving_pods(world, node);
    let do_fit = scheduler::reserve(world, &pods).is_some();
    for pod in &pods {
        scheduler::release(world, pod);
    }
    if do_fit {
        return Replacement::Draining;
    }
    model.machines += 1;
    let machine = Machine {
        claim: format!("new-{}", model.machines).into(),
        pool: node.labels.get(NODE_POOL).cloned().unwrap_or_default(),
        created: whole_second(world.now),
        unready: Some("Node not registered with cluster".to_owned()),
        ..Machine::default()
    };
    Replacement::Starting { machine, joins: model.joins }
}

/// Returns what is left of a command.
fn advance(world: &mut WorldState, node: &Node, command: Replacement) -> Option<Replacement> {
    match command {
        Replacement::Starting { machine, joins: Delay::After(wait) }
            if world.now >= machine.created + wait =>
        {
            join(world, node, &machine.claim);
            Some(Replacement::Draining)
        }
        Replacement::Starting { machine, .. } if world.now >= machine.created + GIVES_UP => {
            world.store.edit_node(&node.name, |node| node.taints.retain(|taint| &*taint.key != DISRUPTED));
            None
        }
        Replacement::Starting { .. } => Some(command),
        Replacement::Draining => {
            let pods = leaving_pods(world, node);
            if pods.is_empty() {
                machines::terminate_node(world, &node.name);
                return None;
            }
            for pod in pods.iter().filter(|pod| !pod.terminating()) {
                machines::evict(world, pod);
            }
            Some(Replacement::Draining)
        }
    }
}

fn join(world: &mut WorldState, old: &Node, name: &Text) {
    if world.origin == Origin::Copy {
        let daemons = machines::staying_pods(world.store.cluster(), old);
        machines::add_node_like(world, old, daemons, name);
        return;
    }
    let mut setup = NodeSetup { name: name.to_string(), ..maintenance::as_new(old) };
    for (_, value) in setup.labels.iter_mut().filter(|(key, _)| key == "kubernetes.io/hostname") {
        *value = name.to_string();
    }
    apply_node_step(world, NodeStep::Add(setup));
}

/// Returns the NodeClaims that matter to a plan: those that have drifted, and those that have not joined.
fn view(model: &KarpenterState, world: &WorldState) -> Karpenter {
    let mut view = Karpenter::default();
    for (name, since) in &model.drifted {
        let pool = world.store.cluster().node(name).and_then(|node| node.labels.get(NODE_POOL).cloned());
        let (claim, node) = (name.clone(), Some(name.clone()));
        view.add_claim(Machine {
            claim,
            node,
            pool: pool.unwrap_or_default(),
            drifted_since: Some(*since),
            ..Machine::default()
        });
    }
    for command in model.commands.values() {
        if let Replacement::Starting { machine, .. } = command {
            view.add_claim(machine.clone());
        }
    }
    view
}

fn publish(world: &mut WorldState) {
    for process in 0..world.processes.len() {
        if world.processes.get(process).is_some_and(|it| world.is_running(process, it.life)) {
            tell(world, process);
            send_requests(world, process);
        }
    }
}

/// Shows the NodeClaims to a process.
pub(super) fn tell(world: &mut WorldState, process: usize) {
    let Some(view) = world.karpenter.as_ref().map(|model| Arc::new(view(model, world))) else { return };
    let moment = world.clocks(process);
    if let Some(process) = world.processes.get_mut(process) {
        process.reconciler.observe(ObjectEvent::Karpenter(Some(view)), moment);
    }
}
