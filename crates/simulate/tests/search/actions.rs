//! What can happen next: a write arrives, a machine or a tool takes a step, time passes, or somebody disturbs the plans.

use drainplan_explain::memory::JobView;
use drainplan_model::api::{DrainPlan, IntOrPercent, JobPhase, NodePhase, NodeStatus, Then, WaitFor, names};
use drainplan_model::cluster::{Claim, Node};
use drainplan_planner::planner::agent::{self, Step};
use drainplan_planner::planner::has_drained_label;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use serde_json::json;

use crate::promises;
use crate::setups::{Kind, OWN_LABEL, Setup, UPGRADE, VERSION, condition, gpus, plan};
use crate::state::{Actor, COMMAND, Power, RETRY, Shared, State, Target, Write};

/// All claims must have ended after so many deadlines.
const MAX_TICKS: i32 = 12;
/// A node may stay watched for ever, if another one has failed first.
const WATCHED_TICKS: i32 = 5;

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Action {
    Arrive(Actor, Target),
    Agent(usize),
    /// A user's tool reads the label, and installs the bad update.
    Upgrade(usize),
    GoDown(usize),
    Boot(usize),
    /// A machine installs the bad kernel, and needs a reboot.
    Install(usize),
    LoseDevices(usize),
    ControllerReturns,
    Tick,
    /// The controller restarts, and its writes on their way are lost. That may happen any number of times.
    Restart,
    Disturb(Disturbance),
}

/// What happens to the first node or to the first plan.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Disturbance {
    Uncordon,
    Cordon,
    Veto,
    RemoveLabel,
    StopOrResume,
    WaitForNothing,
    Delete,
    DeleteByForce,
    Retry,
    Drain(Then),
    KillCommand,
    /// A deadline passes before the next step.
    Delay,
    /// The Node of a machine that is down is deleted, and the machine registers again.
    RegisterAgain,
    /// The spec changes in a way that corrects nothing.
    HarmlessEdit,
    /// A person reboots the machine before a plan has it. The node keeps its label until the agent looks.
    RebootByHand,
    ControllerAway,
    /// The third member dies before another one is empty.
    MemberDies,
}

/// Returns what happens by itself.
pub fn natural(setup: &Setup, state: &State) -> Vec<Action> {
    let mut actions: Vec<Action> =
        state.writes.keys().map(|(actor, target)| Action::Arrive(*actor, *target)).collect();
    for (index, (node, machine)) in state.nodes.iter().zip(&state.machines).enumerate() {
        let is_called = has_drained_label(node) && Claim::on(node).is_some_and(|claim| claim.plan == UPGRADE);
        actions.extend(match machine.power {
            Power::Stopping => Some(Action::GoDown(index)),
            Power::Down => Some(Action::Boot(index)),
            Power::Up if is_called && !machine.has_bad_update => Some(Action::Upgrade(index)),
            Power::Up => (agent_step(setup, state, index) != Step::Wait).then_some(Action::Agent(index)),
        });
        let is_up = machine.power == Power::Up;
        if setup.kind == Kind::KernelLosesDevices && is_up && machine.has_bad_update && !machine.is_broken {
            actions.push(Action::LoseDevices(index));
        }
        let is_next = index > 0 && state.machines[0].has_bad_update && !machine.has_bad_update;
        if setup.kind.has_bad_kernel() && is_next && !machine.needs_reboot {
            actions.push(Action::Install(index));
        }
    }
    if actions.is_empty() && state.controller_is_away {
        actions.push(Action::ControllerReturns);
    }
    if actions.is_empty()
        && (has_claims(state) || has_doubtful_node(state) || awaits_member(setup, state))
        && state.ticks < MAX_TICKS
    {
        actions.push(Action::Tick);
    }
    actions
}

/// Whether time alone decides about a watched node.
fn has_doubtful_node(state: &State) -> bool {
    let mut records = state.nodes.iter().filter_map(|node| node.annotations.get(names::MAINTENANCE));
    state.ticks < WATCHED_TICKS
        && records.any(|record| record.contains("healthySince") || record.contains("\"stable\""))
}

/// Returns a write that arrives at once, which keeps the number of states within reach. None of them changes a Node, starts a Job,
/// or changes what the status of a stored plan says about a node.
pub fn immediate(state: &State) -> Option<Action> {
    let is_immediate = |write: &Write| match write {
        Write::Plan(index, new) => {
            *index == COMMAND || state.plans[*index].as_ref().is_some_and(|old| work(old) == work(new))
        }
        Write::Job(_, view) => **view != JobView::Succeeded,
        Write::Node(..) | Write::Evict(_) => false,
    };
    state
        .writes
        .iter()
        .find(|(_, write)| is_immediate(write))
        .map(|((actor, target), _)| Action::Arrive(*actor, *target))
}

/// Returns the nodes of a status, and how many of its Jobs run.
fn work(plan: &DrainPlan) -> (&[NodeStatus], usize) {
    let Some(status) = &plan.status else { return (&[], 0) };
    (&status.nodes, status.jobs.iter().filter(|job| job.phase == JobPhase::Running).count())
}

fn has_empty_node(state: &State) -> bool {
    let mut listed = statuses(state).flat_map(|status| &status.nodes);
    listed.any(|node| node.phase == NodePhase::Maintenance)
        || state.writes.values().any(|write| matches!(write, Write::Node(_, node) if has_drained_label(node)))
}

/// Whether a member that needs a reboot may be waiting for the first minute of another one.
fn awaits_member(setup: &Setup, state: &State) -> bool {
    let just_back = ["finishedAt", "recoveredAt"].map(|key| format!(r#""{key}":"{}""#, state.now()));
    let mut records = state.nodes.iter().filter_map(|node| node.annotations.get(names::MAINTENANCE));
    setup.kind == Kind::ControlPlane
        && state.machines.iter().any(|machine| machine.needs_reboot)
        && records.any(|record| just_back.iter().any(|time| record.contains(time)))
}

fn statuses(state: &State) -> impl Iterator<Item = &drainplan_model::api::DrainPlanStatus> {
    state.plans.iter().flatten().filter_map(|plan| plan.status.as_ref())
}

fn has_claims(state: &State) -> bool {
    state.nodes.iter().any(|node| Claim::on(node).is_some())
}

/// Returns the disturbances that would change something.
#[allow(clippy::enum_glob_use, reason = "a disturbance takes one line")]
pub fn disturbances(setup: &Setup, state: &State) -> impl Iterator<Item = Action> {
    use Disturbance::*;
    let (node, machine) = (&state.nodes[0], &state.machines[0]);
    let first = state.plans[0].as_ref().filter(|plan| plan.metadata.deletion_timestamp.is_none());
    let has_command = state.plans[COMMAND].is_some();
    // Marks are lost with their Node unless a status has copied them, and until the plan has put them back.
    let mut listed =
        state.plans.iter().flatten().filter_map(|plan| plan.status.as_ref()).flat_map(|status| &status.nodes);
    let is_awaited =
        listed.any(|listed| *listed.name == *node.name && listed.phase == NodePhase::Maintenance);
    let is_copied = state.writes.is_empty() && !(state.controller_is_away && machine.is_kept_by_person);
    let has_run_job = first
        .and_then(|plan| plan.status.as_ref())
        .is_some_and(|status| status.jobs.iter().any(|job| job.uid.is_some()));
    // A stated limit: under `was-cordoned`, only a controller that sees the uncordon or the pod can tell that a cordon is new.
    let is_unnoticed = machine.has_pod && has_drained_label(node);
    let all = [
        (Uncordon, node.unschedulable),
        (
            Cordon,
            !(node.unschedulable || (is_unnoticed && node.annotations.contains_key(names::WAS_CORDONED))),
        ),
        (Veto, node.unschedulable && !machine.is_kept_by_person),
        (RemoveLabel, node.labels.get("pool").is_some()),
        (StopOrResume, first.is_some()),
        // A plan that starts a rebooting Job without waitFor is wrong from the start.
        (
            WaitForNothing,
            first.is_some_and(|plan| plan.spec.awaits_restart() && (plan.spec.jobs.is_none() || has_run_job)),
        ),
        (Delete, first.is_some()),
        (DeleteByForce, state.plans[0].is_some() && !machine.has_lost_marks),
        (Retry, state.plans[RETRY].is_none() && node.unschedulable),
        (Drain(Then::Uncordon), !has_command),
        (Drain(Then::KeepCordoned), !has_command),
        (KillCommand, has_command),
        (Delay, has_claims(state)),
        (RegisterAgain, machine.power == Power::Down && is_awaited && is_copied),
        (HarmlessEdit, first.is_some() && node.annotations.contains_key(names::LEFT_CORDONED)),
        (RebootByHand, setup.kind == Kind::StaticPod && machine.needs_reboot && Claim::on(node).is_none()),
        (
            MemberDies,
            setup.kind == Kind::ControlPlane && !state.machines[2].is_dead && !has_empty_node(state),
        ),
        (ControllerAway, setup.kind == Kind::StaticPod && has_claims(state) && !state.controller_is_away),
    ];
    all.into_iter()
        .filter(|(_, is_possible)| *is_possible)
        .map(|(disturbance, _)| Action::Disturb(disturbance))
}

pub fn apply(setup: &Setup, state: &mut State, action: Action) {
    match action {
        Action::Arrive(actor, target) => match state.writes.remove(&(actor, target)).expect("a write") {
            Write::Node(index, node) => {
                state.machines[index].has_lost_marks &= actor == Actor::Command;
                promises::patched(setup, state, index, &node);
                state.set_node(index, node);
            }
            Write::Plan(index, plan) => state.set_plan(index, Some(plan)),
            Write::Evict(index) => state.machines[index].has_pod = false,
            Write::Job(name, view) => {
                if *view == JobView::Succeeded {
                    state.machines[0].power = Power::Stopping;
                }
                state.jobs.insert(name, view);
            }
        },
        Action::Agent(index) => run_agent(setup, state, index),
        Action::Upgrade(index) => {
            promises::updated(state);
            (state.machines[index].has_bad_update, state.machines[index].power) = (true, Power::Stopping);
        }
        Action::GoDown(index) => {
            state.machines[index].power = Power::Down;
            state.edit_node(index, |node| node.ready = "Unknown".into());
        }
        Action::Boot(index) => boot(setup, state, index),
        Action::Install(index) => state.machines[index].needs_reboot = true,
        Action::LoseDevices(index) => {
            state.edit_node(index, |node| node.allocatable = gpus(0));
            promises::broken(state, index);
        }
        Action::ControllerReturns => (state.ticks, state.controller_is_away) = (state.ticks + 2, false),
        Action::Tick => {
            state.ticks += 1;
            if let Some(dead) = state.machines.iter().position(|machine| machine.is_dead) {
                state.edit_node(dead, |node| node.ready = "Unknown".into());
            }
        }
        Action::Restart => state.writes.retain(|(actor, _), _| *actor != Actor::Controller),
        Action::Disturb(disturbance) => disturb(setup, state, disturbance),
    }
}

fn agent_step(setup: &Setup, state: &State, index: usize) -> Step {
    let (node, needs_reboot) = (&state.nodes[index], state.machines[index].needs_reboot);
    let name = Claim::on(node).map(|claim| claim.plan);
    let plan = state.plans[..COMMAND]
        .iter()
        .flatten()
        .map(|plan| &**plan)
        .find(|plan| plan.metadata.name.as_deref() == name);
    if setup.kind == Kind::OwnTool {
        return own_tool(node, plan, needs_reboot);
    }
    agent::next(node, plan, &agent::Machine { needs_reboot, boot_id: &node.boot_id })
}

/// Decides as a simple tool of a user does, on a machine that needs one reboot.
fn own_tool(node: &Node, plan: Option<&DrainPlan>, needs_reboot: bool) -> Step {
    let awaits_reboot = plan.is_some_and(|plan| plan.spec.wait_for() == WaitFor::Reboot);
    match (needs_reboot, node.labels.get(OWN_LABEL).is_some()) {
        (true, false) => Step::Label(true),
        (true, true) if has_drained_label(node) && awaits_reboot => Step::Reboot,
        (false, true) if Claim::on(node).is_none() => Step::Label(false),
        _ => Step::Wait,
    }
}

fn run_agent(setup: &Setup, state: &mut State, index: usize) {
    match agent_step(setup, state, index) {
        Step::Wait => {}
        Step::Label(wanted) => state.edit_node(index, |node| setup.kind.label(node, wanted)),
        Step::Record(record) => {
            promises::reboot_asked(state, index);
            state
                .edit_node(index, |node| _ = node.annotations.insert(names::REBOOTING.into(), record.into()));
            state.machines[index].power = Power::Stopping;
        }
        Step::Decline(claim) => {
            state.edit_node(index, |node| {
                _ = node.annotations.insert(names::REBOOT_DECLINED.into(), claim.into());
            });
        }
        Step::Reboot => state.machines[index].power = Power::Stopping,
    }
}

fn boot(setup: &Setup, state: &mut State, index: usize) {
    let machine = &mut state.machines[index];
    machine.has_bad_update |= setup.kind.has_bad_kernel();
    let has_bad_update = machine.has_bad_update;
    (machine.power, machine.needs_reboot) = (Power::Up, false);
    state.edit_node(index, |node| {
        (node.ready, node.boot_id) = ("True".into(), format!("{}+", node.boot_id).into());
        match setup.kind {
            Kind::RepairableDisk => node.conditions = Box::default(),
            Kind::UpgradeBreaksNetwork if has_bad_update => {
                (node.kubelet_version, node.conditions) = (VERSION.into(), condition("NetworkUnavailable"));
            }
            Kind::KernelDoesNotBoot => node.ready = "False".into(),
            _ => {}
        }
    });
    if setup.kind == Kind::KernelDoesNotBoot {
        promises::broken(state, index);
    }
}

fn disturb(setup: &Setup, state: &mut State, disturbance: Disturbance) {
    state.disturbances += 1;
    // A new command must not have the uid of a killed one.
    let (now, is_second) =
        (state.now(), Claim::on(&state.nodes[0]).is_some_and(|claim| claim.expires.is_some()));
    let number = 1 + u8::from(is_second);
    let for_first_node = |name: &str, then: Then| {
        plan(
            &format!("{name}-{number}"),
            &json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": {"then": then}}),
            now,
        )
    };
    match disturbance {
        Disturbance::Uncordon => {
            let node = &state.nodes[0];
            let is_called_broken =
                node.annotations.get(names::MAINTENANCE).is_some_and(|it| it.contains("AllPlans"));
            state.person_has_accepted |=
                node.annotations.contains_key(names::LEFT_CORDONED) && (is_called_broken || !node.is_ready());
            state.edit_node(0, |node| node.unschedulable = false);
            let machine = &mut state.machines[0];
            (machine.has_pod, machine.is_kept_by_person, machine.is_kept_for_disk) = (true, false, false);
            state.person_has_accepted |= machine.is_broken || !setup.kind.has_bad_kernel();
            state.person_has_decided = true;
        }
        Disturbance::Cordon => {
            state.edit_node(0, |node| node.unschedulable = true);
            state.machines[0].is_kept_by_person = true;
        }
        Disturbance::Veto => {
            state.edit_node(0, |node| _ = node.annotations.insert(names::WAS_CORDONED.into(), "true".into()));
            state.machines[0].is_kept_by_person = true;
        }
        Disturbance::RemoveLabel => state.edit_node(0, |node| node.labels = node.labels.with("pool", None)),
        Disturbance::StopOrResume => state.edit_plan(0, |plan| plan.spec.suspend ^= true),
        Disturbance::WaitForNothing => {
            state.edit_plan(0, |plan| {
                plan.spec.after_drain = serde_json::from_value(json!({"then": "Uncordon"})).ok();
            });
        }
        Disturbance::Delete => state.edit_plan(0, |plan| plan.metadata.deletion_timestamp = Some(Time(now))),
        Disturbance::DeleteByForce => state.set_plan(0, None),
        Disturbance::Retry => {
            state.set_plan(RETRY, Some(Shared::new(for_first_node("retry", Then::Uncordon))));
            // That update installs nothing and breaks nothing, so the retry finds a healthy node.
            state.person_has_accepted |= setup.kind == Kind::UpgradeFails;
            state.person_has_decided = true;
        }
        Disturbance::Drain(then) => {
            let mut command = for_first_node("command", then);
            command.spec.pods.get_or_insert_default().is_command = true;
            state.set_plan(COMMAND, Some(Shared::new(command)));
        }
        Disturbance::HarmlessEdit => {
            let limit = IntOrPercent::Int(state.disturbances.into());
            state.edit_plan(0, |plan| plan.spec.max_failed_nodes = Some(limit));
        }
        Disturbance::MemberDies => state.machines[2].is_dead = true,
        Disturbance::RebootByHand => boot(setup, state, 0),
        Disturbance::ControllerAway => {
            state.controller_is_away = true;
            apply(setup, state, Action::Restart);
        }
        Disturbance::KillCommand => state.set_plan(COMMAND, None),
        Disturbance::Delay => {
            state.ticks += 1;
            for (node, machine) in state.nodes.iter().zip(&mut state.machines) {
                machine.was_late |= Claim::on(node).is_some();
            }
        }
        Disturbance::RegisterAgain => {
            let old = &state.nodes[0];
            let new =
                Node { uid: format!("{}+", old.uid).into(), boot_id: old.boot_id.clone(), ..setup.node("a") };
            state.set_node(0, Shared::new(new));
            state.machines[0].has_lost_marks = true;
            boot(setup, state, 0);
        }
    }
}
