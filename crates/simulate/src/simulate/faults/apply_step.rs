//! Applies what people, machines and networks do to the cluster.

use std::sync::Arc;

use drainplan_explain::memory::Permission;
use drainplan_model::api::{
    DrainPlan, Eviction, IntOrPercent, Nodes, PlanDuration, PodPolicy, Repeat, Timeouts, names,
};
use drainplan_model::cluster::{BudgetKey, Node, NodeCondition, Pod, PodKey, Taint, Text, VolumeAttachment};
use drainplan_planner::planner::{Acceptance, Evict};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::crash_loop::{fail_pod, set_node_pods_broken};
use super::pending::FaultEvent;
use super::processes::{heal, partition, stop_leader};
use super::scenario::{PlanEdit, ScenarioStep};
use super::watches::{break_watch, fail_watch, repeat_watch, restart_server, resume_watch, stall_watch};
use super::{agent, autoscaler, command, dependencies, hooks, longhorn, new_pods, rollout};
use crate::simulate::components::NodeStep;
use crate::simulate::disruption::{put_budget, wake_all_budgets};
use crate::simulate::kubelet::{comes_back, revive_as, silence};
use crate::simulate::nodes::{add_node, by_hand, change_node};
use crate::simulate::operators::operator_denies;
use crate::simulate::owners::{remove_pod, wake_all_owners, wake_owner};
use crate::simulate::process_stop::crash;
use crate::simulate::scheduler::wake_scheduler;
use crate::simulate::server;
use crate::simulate::setup::{Delay, NodeSetup, WorkloadSetup};
use crate::simulate::state::{Event, WorldState};
use crate::simulate::store::whole_second;
use crate::simulate::trace::TraceEvent;
use crate::simulate::workloads::{add_workload, set_scale};

/// Handles an event of a scenario.
pub fn handle(world: &mut WorldState, event: FaultEvent) {
    match event {
        FaultEvent::Step(step) => apply_step(world, step),
        FaultEvent::Heal { process, life } => heal(world, process, life),
        FaultEvent::Resume { process, life, stream } => resume_watch(world, process, life, stream),
        FaultEvent::Register { node, upgraded, well } => register(world, &node, upgraded, well),
        FaultEvent::Autoscaler(state) => {
            for deed in autoscaler::scan(world, state) {
                match deed {
                    autoscaler::Deed::Step(step) => apply_step(world, *step),
                    autoscaler::Deed::Evict(pod) => evict(world, pod.key(), pod.uid.clone()),
                }
            }
        }
        FaultEvent::Longhorn(state) => longhorn::reconcile(world, state),
        FaultEvent::Agent(node) => agent::look(world, &node),
        FaultEvent::Command { plan, memory, killed_at } => command::step(world, plan, memory, killed_at),
        FaultEvent::Probe(pod, uid) => dependencies::probe(world, pod, uid),
        FaultEvent::Detach(volume) => {
            world.count_step();
            world.store.detach(&volume);
        }
    }
}

/// Applies one step now.
#[allow(clippy::too_many_lines, reason = "one short arm for each step")]
pub fn apply_step(world: &mut WorldState, step: ScenarioStep) {
    world.count_step();
    world.record(TraceEvent::StepApplied(step.clone()));
    match step {
        ScenarioStep::Cordon(node) => {
            by_hand(world, &node, "node cordoned by hand", |node| node.unschedulable = true);
        }
        ScenarioStep::Uncordon(node) => {
            by_hand(world, &node, "node uncordoned by hand", |node| node.unschedulable = false);
        }
        ScenarioStep::Taint(node, key) => by_hand(world, &node, "node tainted by hand", |node| {
            let taint = Taint { key: key.into(), value: Text::default(), effect: "NoSchedule".into() };
            if !node.taints.contains(&taint) {
                node.taints.push(taint);
            }
        }),
        ScenarioStep::Untaint(node, key) => {
            by_hand(world, &node, "taint removed by hand", |node| {
                node.taints.retain(|taint| *taint.key != *key);
            });
        }
        ScenarioStep::Unlabel(node, key) => {
            by_hand(world, &node, "node has lost a label", |node| node.labels = node.labels.with(&key, None));
        }
        ScenarioStep::DependOn(workload, needed) => dependencies::add(world, workload, &needed),
        ScenarioStep::StripAnnotations(node) => {
            by_hand(world, &node, "annotations removed by hand", |node| node.annotations.clear());
        }
        ScenarioStep::Release(node, plan) => change_node(world, NodeStep::Release(node, plan)),
        ScenarioStep::StripLabel(node) => by_hand(world, &node, "label removed by hand", strip_label),
        ScenarioStep::Veto(node) => by_hand(world, &node, "node kept cordoned by hand", veto),
        ScenarioStep::SignAgent(node) => by_hand(world, &node, "agent signed", sign_agent),
        ScenarioStep::Drain(plan, killed_after) => command::start(world, plan, killed_after),
        ScenarioStep::RequireReboot(node) => agent::require_reboot(world, &node),
        ScenarioStep::AddNode(setup) => change_node(world, NodeStep::Add(setup)),
        ScenarioStep::DeleteNode(node) => change_node(world, NodeStep::Delete(node)),
        ScenarioStep::AddWorkload(setup) => add_workload_later(world, *setup),
        ScenarioStep::RollDeployment(workload) => super::deployments::roll_out(world, &workload),
        ScenarioStep::Scale(workload, replicas) => {
            world.count_fault("workload scaled");
            scale(world, &workload, replicas);
        }
        ScenarioStep::DeletePod(workload, number) => delete_pod_by_hand(world, &workload, number),
        ScenarioStep::DeleteUnreadyPods(workload) => delete_unready_pods(world, &workload),
        ScenarioStep::BreakNewPods(workload) => break_new_pods(world, &workload),
        ScenarioStep::FailNewPods(workload, fate) => new_pods::set(world, &workload, fate),
        ScenarioStep::EvictPod(workload, number) => evict_pod_by_hand(world, &workload, number),
        ScenarioStep::EvictByName(pod, uid) => evict(world, pod, uid),
        ScenarioStep::PutBudget(setup) => {
            world.count_fault("budget edited");
            put_budget(world, &setup);
        }
        ScenarioStep::DeleteBudget(namespace, name) => {
            world.count_fault("budget deleted");
            world.store.delete_budget(&BudgetKey { namespace: namespace.into(), name: name.into() });
        }
        ScenarioStep::CreatePlan(plan) => create_plan(world, *plan),
        ScenarioStep::EditPlan(plan, edit) => edit_plan(world, &plan, edit),
        ScenarioStep::DeletePlan(plan) => delete_plan(world, &plan),
        ScenarioStep::Accept(plan) => accept(world, &plan),
        ScenarioStep::RollOut { workload, node, revision } => {
            rollout::replace_on(world, &workload, &node, revision);
        }
        ScenarioStep::UpdateDaemonSet { workload, revision, ready } => {
            rollout::begin(world, &workload, revision, ready);
        }
        ScenarioStep::StartAutoscaler(template) => autoscaler::start(world, template),
        ScenarioStep::StartLonghorn(state) => longhorn::start(world, state),
        ScenarioStep::SetImageMissing(is_missing) => world.faults.hooks.is_image_missing = is_missing,
        ScenarioStep::SetLocked(node, true) => _ = world.faults.locked.insert(node),
        ScenarioStep::SetLocked(node, false) => _ = world.faults.locked.remove(&node),
        ScenarioStep::InstallKernel(node, kernel) => _ = world.faults.kernels.insert(node, kernel),
        ScenarioStep::RequireNoReboot(node) => agent::require_no_reboot(world, &node),
        ScenarioStep::SetNodePodsBroken(node, broken) => set_node_pods_broken(world, &node, broken),
        ScenarioStep::KubeletDies(node) => silence(world, &node),
        ScenarioStep::KubeletReturns(node) => revive(world, &node),
        ScenarioStep::Attach(node, volume, lasts) => attach(world, &node, &volume, lasts),
        ScenarioStep::Reboot { node, away, well } => {
            change_node(world, NodeStep::Reboot { node, away, well });
        }
        ScenarioStep::Upgrade { node, away, well } => {
            change_node(world, NodeStep::Upgrade { node, away, well });
        }
        ScenarioStep::SetCondition(node, kind, is_true) => set_condition(world, &node, &kind, is_true),
        ScenarioStep::NodePressed(node) => {
            by_hand(world, &node, "node lacks disk", |node| {
                node.pressure = Box::new(["DiskPressure".into()]);
            });
        }
        ScenarioStep::NodeRelieved(node) => {
            world.store.edit_node(&node, |node| node.pressure = Box::default());
        }
        ScenarioStep::PodFails(workload, number, wait) => {
            if let Some((key, uid)) = nth_pod(world, &workload, number) {
                fail_pod(world, &key, &uid, wait);
            }
        }
        ScenarioStep::ManagerStops
        | ScenarioStep::ManagerStarts
        | ScenarioStep::SchedulerStops
        | ScenarioStep::SchedulerStarts
        | ScenarioStep::RevokePermission
        | ScenarioStep::GrantPermission => {
            switch(world, &step);
        }
        ScenarioStep::Crash(process, back) => crash(world, process, back),
        ScenarioStep::CrashAfterCalls(calls, back) => world.faults.crash_after = Some((calls, back)),
        ScenarioStep::Partition(process, wait) => partition(world, process, wait),
        ScenarioStep::HandOver(back) => stop_leader(world, back),
        ScenarioStep::WatchStalls(process, stream, wait) => stall_watch(world, process, stream, wait),
        ScenarioStep::WatchBreaks(process, stream, wait) => break_watch(world, process, stream, wait),
        ScenarioStep::WatchRepeats(process, stream, events) => repeat_watch(world, process, stream, events),
        ScenarioStep::WatchFails(process, stream, wait) => fail_watch(world, process, stream, wait),
        ScenarioStep::ServerRestarts(away) => restart_server(world, away),
        ScenarioStep::SetFailing(name, fails) => hooks::set_failing(world, name, fails),
        ScenarioStep::DeleteJobs => hooks::delete_jobs(world),
        ScenarioStep::FaultsStop => stop_faults(world),
        ScenarioStep::Call(kind, fault) => world.faults.calls.push((kind, fault)),
    }
}

/// Lets a machine come back whose Node was deleted.
fn register(world: &mut WorldState, setup: &NodeSetup, upgraded: bool, well: Delay) {
    world.count_fault("node registered again");
    add_node(world, setup);
    if let Some(node) = world.store.cluster().node(&setup.name).cloned() {
        comes_back(world, &node, upgraded, well);
    }
}

/// Adds a workload while the simulation runs.
fn add_workload_later(world: &mut WorldState, setup: WorkloadSetup) {
    let key = setup.key();
    add_workload(world, setup);
    wake_owner(world, &key);
}

fn switch(world: &mut WorldState, step: &ScenarioStep) {
    match step {
        ScenarioStep::ManagerStops => {
            world.count_fault("controller manager stopped");
            world.manager_up = false;
        }
        ScenarioStep::ManagerStarts if !world.manager_up => {
            world.manager_up = true;
            wake_all_owners(world);
            wake_all_budgets(world);
        }
        ScenarioStep::SchedulerStops => {
            world.count_fault("scheduler stopped");
            world.scheduler_up = false;
        }
        ScenarioStep::RevokePermission => {
            world.count_fault("permission to evict taken away");
            world.permission = Permission::Denied { user: "drainplan".into(), why: Text::default() };
        }
        ScenarioStep::GrantPermission => world.permission = Permission::Granted,
        ScenarioStep::SchedulerStarts => {
            world.scheduler_up = true;
            wake_scheduler(world);
        }
        _ => {}
    }
}

fn stop_faults(world: &mut WorldState) {
    world.faults.calls.clear();
    world.faults.crash_after = None;
    switch(world, &ScenarioStep::ManagerStarts);
    switch(world, &ScenarioStep::SchedulerStarts);
    switch(world, &ScenarioStep::GrantPermission);
    let nodes: Vec<Text> = world.kubelets.keys().cloned().collect();
    for node in nodes {
        revive(world, &node);
        if world.store.cluster().node(&node).is_some_and(|node| !node.pressure.is_empty()) {
            world.store.edit_node(&node, |node| node.pressure = Box::default());
        }
    }
}

fn set_condition(world: &mut WorldState, node: &str, kind: &str, is_true: bool) {
    let status = Text::from(if is_true { "True" } else { "False" });
    let since = Some(whole_second(world.now));
    by_hand(world, node, "a detector reports", |node| {
        if node.conditions.iter().all(|old| *old.kind != *kind || old.status != status) {
            let others = node.conditions.iter().filter(|old| *old.kind != *kind).cloned();
            node.conditions = others
                .chain([NodeCondition { kind: kind.into(), status, text: Text::default(), since }])
                .collect();
        }
    });
}

fn strip_label(node: &mut Node) {
    node.labels = node.labels.with(names::STATE, None);
}

fn sign_agent(node: &mut Node) {
    node.annotations.insert(names::REBOOT_AGENT.into(), "".into());
}

fn veto(node: &mut Node) {
    if node.unschedulable {
        node.annotations.insert(names::WAS_CORDONED.into(), "true".into());
    }
}

fn attach(world: &mut WorldState, node: &str, volume: &str, lasts: Delay) {
    if world.store.cluster().node(node).is_none()
        || world.store.cluster().volumes.attachment(volume).is_some()
    {
        return;
    }
    world.count_fault("volume attached");
    let attachment = VolumeAttachment {
        name: volume.into(),
        uid: world.store.new_uid(volume),
        node: node.into(),
        volume: Some(volume.into()),
        attacher: "".into(),
        attached: true,
    };
    world.store.attach(attachment);
    if let Delay::After(wait) = lasts {
        world.after(wait, Event::Fault(FaultEvent::Detach(volume.into())));
    }
}

fn revive(world: &mut WorldState, node: &str) {
    let Some((node, _)) = world.kubelets.get_key_value(node) else { return };
    let node = node.clone();
    let Some(kubelet) = world.kubelets.get_mut(&node) else { return };
    if kubelet.silent_since.is_none() {
        return;
    }
    world.count_fault("kubelet returns");
    revive_as(world, &node, |_| {});
}

/// Sets a workload's scale, as people and autoscalers do.
fn scale(world: &mut WorldState, workload: &str, replicas: i32) {
    if world.owners.get(workload).is_some_and(|owner| owner.setup.replicas != replicas) {
        set_scale(world, workload, replicas);
    }
}

/// Returns the n-th pod of a workload that is not terminating.
fn nth_pod(world: &WorldState, workload: &str, number: usize) -> Option<(PodKey, Text)> {
    let pods: Vec<Arc<Pod>> = world.pods_of(workload).into_iter().filter(|pod| !pod.terminating()).collect();
    let pod = pods.get(number.checked_rem(pods.len())?)?;
    Some((pod.key(), pod.uid.clone()))
}

fn delete_pod_by_hand(world: &mut WorldState, workload: &str, number: usize) {
    let Some((key, uid)) = nth_pod(world, workload, number) else { return };
    world.count_fault("pod deleted by hand");
    let grace = world.pods.get(&uid).map_or(30, |state| state.template.grace_seconds);
    let now = world.now;
    world.store.delete_pod(&key, grace, now);
}

fn delete_unready_pods(world: &mut WorldState, workload: &str) {
    for pod in world.pods_of(workload).iter().filter(|pod| !pod.ready && !pod.terminating()) {
        world.count_fault("unready pod deleted by hand");
        remove_pod(world, pod);
    }
}

fn break_new_pods(world: &mut WorldState, workload: &str) {
    if let Some(owner) = world.owners.get_mut(workload) {
        Arc::make_mut(&mut owner.template).ready = Delay::Never;
        world.count_fault("new pods never become Ready");
    }
}

fn evict_pod_by_hand(world: &mut WorldState, workload: &str, number: usize) {
    let Some((pod, uid)) = nth_pod(world, workload, number) else { return };
    world.count_fault("pod evicted by hand");
    evict(world, pod, uid);
}

/// Asks the Eviction API as another program does.
fn evict(world: &mut WorldState, pod: PodKey, uid: Text) {
    let grace = world.pods.get(&uid).map_or(30, |state| state.template.grace_seconds);
    let node = world.pod(&pod, &uid).and_then(|pod| pod.node.clone()).unwrap_or_default();
    let eviction = Evict {
        pod,
        uid,
        node,
        spends: Vec::new(),
        signals_operator: true,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    };
    if operator_denies(world, &eviction).is_none() {
        // A refusal does not matter here.
        let _ = server::evict(&mut world.store, &eviction, grace, world.now);
    }
}

fn create_plan(world: &mut WorldState, mut plan: DrainPlan) {
    let name = plan.metadata.name.clone().unwrap_or_default();
    if world.store.plan(&name).is_some() {
        return;
    }
    plan.metadata.uid = Some(world.store.new_uid(&name).to_string());
    plan.metadata.generation = Some(1);
    plan.metadata.creation_timestamp = Some(Time(whole_second(world.now)));
    world.store.put_plan(plan);
}

/// Changes the spec of a plan, unless the plan has ended or is being deleted.
fn edit_plan(world: &mut WorldState, name: &str, edit: PlanEdit) {
    let Some(plan) = world.store.plan(name) else { return };
    let over = plan.has_ended();
    if over || plan.metadata.deletion_timestamp.is_some() {
        return;
    }
    let mut plan = DrainPlan::clone(plan);
    apply(&mut plan, edit);
    plan.metadata.generation = plan.metadata.generation.map(|generation| generation + 1);
    world.count_fault("plan edited");
    world.store.put_plan(plan);
}

fn delete_plan(world: &mut WorldState, name: &str) {
    let Some(plan) = world.store.plan(name) else { return };
    let mut plan = DrainPlan::clone(plan);
    if plan.metadata.deletion_timestamp.is_none() {
        plan.metadata.deletion_timestamp = Some(Time(whole_second(world.now)));
        world.count_fault("plan deleted");
        world.store.put_plan(plan);
    }
}

/// Accepts the nodes that hold a plan, and the loss that stops it.
fn accept(world: &mut WorldState, name: &str) {
    let plans: Vec<DrainPlan> = world.store.plans().map(|plan| DrainPlan::clone(plan)).collect();
    let Some(plan) = plans.iter().find(|plan| plan.metadata.name.as_deref() == Some(name)) else { return };
    let accepted = |node: &Arc<Node>| {
        let patch = Acceptance::of(plan, &plans, node, world.now)?.patch?;
        node.patched(&patch, names::COMMAND_FIELD_MANAGER).ok()
    };
    let nodes: Vec<Node> = world.store.cluster().nodes().filter_map(accepted).collect();
    for node in nodes {
        world.store.put_node(node);
    }
    let mut worse = plan.status.iter().flat_map(|status| &status.notes.worse_nodes);
    if let Some(lost_at) = worse.find(|node| node.stops).and_then(|node| node.lost_at.as_ref()) {
        let mut plan = plan.clone();
        let annotations = plan.metadata.annotations.get_or_insert_default();
        annotations.insert(names::LOSSES_ACCEPTED.to_owned(), lost_at.0.to_string());
        world.store.put_plan(plan);
    }
}

fn apply(plan: &mut DrainPlan, edit: PlanEdit) {
    let seconds = |seconds: u64| format!("{seconds}s").parse::<PlanDuration>().ok();
    let spec = &mut plan.spec;
    match edit {
        PlanEdit::Suspend(suspend) => spec.suspend = suspend,
        PlanEdit::NodeTimeout(timeout) => {
            spec.timeouts.get_or_insert_with(Timeouts::default).node = seconds(timeout);
        }
        PlanEdit::MaintenanceTimeout(timeout) => {
            spec.timeouts.get_or_insert_with(Timeouts::default).maintenance = seconds(timeout);
        }
        PlanEdit::PlanTimeout(timeout) => {
            spec.timeouts.get_or_insert_with(Timeouts::default).plan = timeout.and_then(seconds);
        }
        PlanEdit::OnNodeTimeout(choice) => spec.on_node_timeout = Some(choice),
        PlanEdit::MaxFailedNodes(nodes) => spec.max_failed_nodes = Some(IntOrPercent::Int(nodes)),
        PlanEdit::Names(names) => spec.nodes = Nodes { names, ..Nodes::default() },
        PlanEdit::AllowAll => {
            let evict = Some(Eviction::Evict);
            spec.pods = Some(PodPolicy { unmanaged: evict, empty_dir: evict, ..spec.pod_policy() });
        }
        PlanEdit::Repeat(repeats) => {
            spec.repeat = Some(if repeats { Repeat::EachWindow } else { Repeat::Once });
        }
        PlanEdit::KubeletVersion(version) => {
            spec.after_drain.get_or_insert_default().kubelet_version = Some(version);
        }
        PlanEdit::PreflightIsOver => spec.preflight_only = false,
    }
}
