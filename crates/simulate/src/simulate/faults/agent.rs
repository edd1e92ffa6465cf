//! The reboot component. Its decisions are those of the real agent.

use std::time::Duration;

use drainplan_model::api::names;
use drainplan_model::cluster::{Claim, Text};
use drainplan_planner::planner::agent::{self, Machine, Step};

use super::pending::{FaultEvent, Reboot};
use crate::simulate::components::NodeStep;
use crate::simulate::setup::Delay;
use crate::simulate::state::{Event, WorldState};
use crate::simulate::trace::TraceEvent;

/// How often the agent looks at its node.
const INTERVAL: Duration = Duration::from_secs(5);
/// How long a machine stays up after the agent has asked for its reboot, and how long it is down then.
const SHUTDOWN: Duration = Duration::from_secs(10);
const BOOT: Duration = Duration::from_secs(15);
const LOCK: &str = "apt-get holds /var/lib/dpkg/lock-frontend";

/// Lets a machine need a reboot until it has another boot ID.
pub(super) fn require_reboot(world: &mut WorldState, name: &str) {
    let Some(node) = world.store.cluster().node(name).cloned() else { return };
    let is_awake = world.faults.reboots.get(name).is_some_and(|reboot| reboot.is_awake);
    world
        .faults
        .reboots
        .insert(node.name.clone(), Reboot { boot_id: node.boot_id.clone(), asked_in: None, is_awake });
    if !is_awake {
        look(world, &node.name);
    }
}

/// Lets the sentinel of a machine say no.
pub(super) fn require_no_reboot(world: &mut WorldState, name: &str) {
    if let Some(reboot) = world.faults.reboots.get_mut(name) {
        reboot.boot_id = Text::default();
    }
}

/// Lets the agent of a node that has changed look again.
pub fn wake_agent(world: &mut WorldState, node: &Text) {
    if let Some(reboot) = world.faults.reboots.get_mut(node).filter(|reboot| !reboot.is_awake) {
        reboot.is_awake = true;
        world.after(INTERVAL, Event::Fault(FaultEvent::Agent(node.clone())));
    }
}

/// Lets the agent take its next step. Looks that could change nothing are left out, so that weeks pass quickly.
pub(super) fn look(world: &mut WorldState, name: &Text) {
    let Some(mut reboot) = world.faults.reboots.remove(name) else { return };
    let Some(node) = world.store.cluster().node(name).cloned() else { return };
    let machine = Machine { needs_reboot: node.boot_id == reboot.boot_id, boot_id: &node.boot_id };
    let plan = Claim::on(&node).and_then(|claim| world.store.plan(claim.plan));
    let mut step = if world.is_silent(name) {
        Step::Wait
    } else {
        agent::next(&node, plan.map(AsRef::as_ref), &machine)
    };
    let is_delayed = matches!(step, Step::Record(_)) && world.faults.locked.contains(&**name);
    if is_delayed {
        step = Step::Wait;
    }
    if is_delayed != node.annotations.contains_key(names::REBOOT_DELAYED) && !world.is_silent(name) {
        world.store.edit_node(name, |node| {
            node.annotations.remove(names::REBOOT_DELAYED);
            node.annotations.extend(is_delayed.then(|| (names::REBOOT_DELAYED.into(), LOCK.into())));
        });
    }
    if step != Step::Wait {
        world.store.edit_node(name, |node| match &step {
            Step::Label(wanted) => {
                node.labels = node.labels.with(names::REBOOT_REQUIRED, wanted.then_some("true"));
                node.annotations.entry(names::REBOOT_AGENT.into()).or_default();
            }
            Step::Record(record) => {
                _ = node.annotations.insert(names::REBOOTING.into(), record.as_str().into());
            }
            Step::Decline(claim) => {
                _ = node.annotations.insert(names::REBOOT_DECLINED.into(), claim.as_str().into());
            }
            Step::Wait | Step::Reboot => {}
        });
    }
    if matches!(step, Step::Record(_) | Step::Reboot) && reboot.asked_in.as_ref() != Some(&node.boot_id) {
        reboot.asked_in = Some(node.boot_id.clone());
        world.count_fault("the agent asks for a reboot");
        let step =
            NodeStep::Reboot { node: name.to_string(), away: BOOT, well: Delay::After(Duration::ZERO) };
        world.after(SHUTDOWN, Event::Node(Box::new(step)));
        world.record(TraceEvent::RebootAsked { node: node.clone() });
    }
    world.faults.reboots.insert(name.clone(), Reboot { is_awake: false, ..reboot });
    if drainplan_planner::planner::has_drained_label(&node) {
        wake_agent(world, name);
    }
}
