//! The promises, checked against the truth about the machines.

use drainplan_model::api::names;
use drainplan_model::cluster::{Claim, Node};
use drainplan_planner::planner::{CordonedNode, has_drained_label, selects};

use crate::coverage::rules;
use crate::decisions::reports_error;
use crate::setups::{DISK, DISKS, Kind, Setup};
use crate::state::{Power, State, Write};

rules! {
    EMPTY = "a reboot is ordered and begun only on a cordoned, empty node";
    PENDING = "no node is uncordoned whose reboot may still come";
    QUORUM = "a control-plane node gets its order only while the others are up";
    KEPT_OUT = "a node that is kept out returns only by a person or after its repair";
    STOP = "a bad update stops at its first node";
    REASON = "each cordon of drainplan has a reason, and each claim ends";
    HEALTHY = "a healthy machine stalls no plan";
    PATCHED = "a healthy machine gets its reboot despite disturbances";
    WORKS = "undisturbed plans do their work, and leave only a broken node cordoned";
}

/// An order ends at its deadline. If a person then puts the node back, a machine that reboots even later is not protected.
fn is_overruled(state: &State, index: usize) -> bool {
    index == 0 && state.machines[0].was_late && state.person_has_decided
}

/// A stated limit: the overdue reboot of an earlier Job passes for that of the next one.
fn repeats_late_job(state: &State) -> bool {
    let status = state.plans[0].as_ref().and_then(|plan| plan.status.as_ref());
    state.machines[0].was_late && status.is_some_and(|status| status.notes.job_attempts > 1)
}

/// Checks a patch of a node by the controller or the command.
pub fn patched(setup: &Setup, state: &mut State, index: usize, after: &Node) {
    let (before, machine) = (state.nodes[index].clone(), state.machines[index].clone());
    if has_drained_label(after) && !has_drained_label(&before) {
        state.check(EMPTY, after.unschedulable && !machine.has_pod);
        for other in
            (0..state.nodes.len()).filter(|other| *other != index && setup.kind == Kind::ControlPlane)
        {
            let its = state.machines[other].clone();
            let is_called = its.needs_reboot && has_drained_label(&state.nodes[other]);
            state.check(QUORUM, !its.is_dead && !is_called);
            state.check_unless(QUORUM, is_overruled(state, other), its.power == Power::Up);
        }
        let may_spread =
            !machine.has_bad_update && !machine.was_ordered_in_time && !state.person_has_accepted;
        state.check(STOP, !(may_spread && is_known_as_bad(state, after)));
    }
    // A command may take back its own cordon from a new Node. The state at rest shows whether the old cordon has come back.
    if before.unschedulable && !after.unschedulable && !machine.has_lost_marks {
        let is_sick = after.conditions.iter().any(|condition| *condition.kind == *DISK);
        state.check_unless(
            PENDING,
            is_overruled(state, index) || repeats_late_job(state),
            machine.power == Power::Up,
        );
        state.check(KEPT_OUT, !(machine.is_kept_by_person || (machine.is_kept_for_disk && is_sick)));
        // A node that breaks after it was back is watched in service, until it has failed.
        let is_bad = match setup.kind {
            Kind::KernelLosesDevices => {
                machine.is_broken && before.annotations.contains_key(names::LEFT_CORDONED)
            }
            // A person may have uncordoned it during its reboot. A later drain then takes back only its own cordon.
            Kind::KernelDoesNotBoot => {
                machine.has_bad_update
                    && [names::LEFT_CORDONED, names::ORDER]
                        .iter()
                        .any(|key| before.annotations.contains_key(*key))
            }
            _ => machine.has_bad_update,
        };
        state.check_unless(STOP, state.person_has_accepted || is_overruled(state, index), !is_bad);
        state.machines[index].is_kept_for_disk = false;
    } else if after.unschedulable
        && after.annotations.get(names::KEPT_CORDONED).is_some_and(|plan| **plan == *DISKS)
    {
        state.machines[index].is_kept_for_disk = true;
    }
}

/// Whether the plan of a claimed node has to know of a broken machine: it selects that node, or has maintained it.
fn is_known_as_bad(state: &State, claimed: &Node) -> bool {
    let plan = Claim::on(claimed).expect("a claim").plan;
    let mut broken = state.nodes.iter().zip(&state.machines).filter(|(_, machine)| machine.is_broken);
    broken.any(|(node, machine)| node.labels.get("pool").is_some() || machine.rebooted_by == plan)
}

/// Notes that a node shows the bad kernel.
pub fn broken(state: &mut State, index: usize) {
    state.machines[index].is_broken = true;
    for write in state.writes.values() {
        if let Write::Node(other, node) = write {
            state.machines[*other].was_ordered_in_time |= has_drained_label(node);
        }
    }
}

/// Checks the moment in which today's agent asks for a reboot.
pub fn reboot_asked(state: &mut State, index: usize) {
    Claim::on(&state.nodes[index]).expect("a claim").plan.clone_into(&mut state.machines[index].rebooted_by);
    state.check(EMPTY, state.nodes[index].unschedulable && !state.machines[index].has_pod);
}

/// Checks the moment in which a machine gets the bad update.
pub fn updated(state: &mut State) {
    for index in 0..state.machines.len() {
        let has_excuse = state.person_has_accepted || is_overruled(state, index);
        state.check_unless(STOP, has_excuse, !state.machines[index].has_bad_update);
    }
}

/// Whether a person has taken the node or its plans away, or its machine was late. A dead or failed machine is an excuse only
/// while a status reports an error.
fn may_stay_unpatched(state: &State, index: usize) -> bool {
    let node = &state.nodes[index];
    let has_plan = state.plans.iter().flatten().any(|plan| {
        let spec = &plan.spec;
        spec.repeats() && spec.awaits_restart() && !spec.suspend && selects(&spec.nodes, node)
    });
    // A standing plan leaves a node alone for a day after an uncordon, and skips the cordons of others.
    let is_taken = index == 0 && (state.person_has_decided || node.unschedulable);
    let mut all = state.nodes.iter().zip(&state.machines);
    let waits =
        all.any(|(its, machine)| machine.is_dead || its.annotations.contains_key(names::LEFT_CORDONED));
    !has_plan || is_taken || state.machines[index].was_late || (waits && reports_error(state))
}

/// Checks a state in which nothing more happens by itself.
pub fn at_rest(setup: &Setup, state: &mut State) {
    for (index, (node, machine)) in state.nodes.clone().iter().zip(state.machines.clone()).enumerate() {
        let has_reason = machine.is_kept_by_person
            || CordonedNode::of(node).is_some_and(|node| node.reason != "KeptByHand");
        state.check(
            REASON,
            Claim::on(node).is_none() && !has_drained_label(node) && (!node.unschedulable || has_reason),
        );
        state.check(KEPT_OUT, node.unschedulable || !(machine.is_kept_by_person || machine.is_kept_for_disk));
        // A machine that is slower than its deadline is not healthy.
        if matches!(setup.kind, Kind::Healthy | Kind::StaticPod | Kind::ControlPlane) {
            let mut stored = [names::LAST_RESULT, names::MAINTENANCE]
                .into_iter()
                .filter_map(|key| node.annotations.get(key));
            state.check_unless(PATCHED, may_stay_unpatched(state, index), !machine.needs_reboot);
            state.check_unless(
                HEALTHY,
                machine.was_late,
                !stored.any(|text| text.contains("MaintenanceFailed") || text.contains("AllPlans")),
            );
        }
        if state.disturbances == 0 && setup.kind.has_bad_kernel() {
            state.check(
                WORKS,
                state.nodes.iter().any(|node| node.unschedulable)
                    && (machine.is_broken || !node.unschedulable),
            );
        } else if state.disturbances == 0 {
            let is_broken = index == 0 && setup.ends_cordoned();
            state.check(WORKS, node.unschedulable == is_broken && (is_broken || !machine.needs_reboot));
        }
    }
}
