//! Starts a simulation from a copy of a real cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use super::components::{Kubelet, Owner, PodState, PodStep, Roles};
use super::setup::{Delay, MoveStrategy, OperatorSetup, OwnerKind, Template, Timing, WorkloadSetup};
use super::state::{Event, Origin, WorldState};
use super::store::Store;
use super::world::World;
use super::{disruption, maintenance, new_nodes, operators, owners, scheduler, volumes};
use crate::api::{DrainPlan, NodePhase};
use crate::budget;
use crate::cluster::{BudgetKey, Cluster, Pod, PodPhase, Scale, System, Text, WorkloadKind};
use crate::planner::Settings;

/// How long each of the two steps of a switchover takes.
const SWITCHOVER_STEP: Duration = Duration::from_secs(10);

/// How long the pods of a workload take, and its operator.
#[derive(Debug, Clone, Copy)]
pub struct PodTimes {
    /// From the binding of a pod until it is Ready.
    pub startup: Duration,
    /// From the deletion of a pod until it is gone.
    pub termination: Duration,
    /// From the request of an eviction until an operator moves the pod.
    pub operator: Duration,
}

impl World {
    /// Creates a world with a copy of a cluster. `times` returns the times of the pods that are like a given one.
    #[must_use]
    pub fn of_cluster(
        start: Timestamp,
        timing: Timing,
        settings: Settings,
        cluster: Cluster,
        times: impl Fn(&Pod) -> PodTimes,
    ) -> Self {
        let mut world = WorldState::new(start, timing, settings, 0);
        world.origin = Origin::Copy;
        world.store = Store::of(cluster);
        let cluster = world.store.cluster().clone();
        for node in cluster.nodes() {
            world.room.update_node(node);
            let is_silent = &*node.ready == "Unknown";
            let kubelet = Kubelet { silent_since: is_silent.then_some(start), parked: Vec::new() };
            world.kubelets.insert(node.name.clone(), kubelet);
        }
        let mut templates: BTreeMap<Text, Arc<Template>> = BTreeMap::new();
        let mut pods: Vec<&Arc<Pod>> = cluster.pods().collect();
        pods.sort_by_key(|pod| pod.key());
        for pod in pods {
            let owner = pod.owner.as_ref().map(|owner| owner.uid.clone());
            let known = owner.as_ref().and_then(|owner| templates.get(owner));
            let template = known.cloned().unwrap_or_else(|| Arc::new(template(pod, times(pod))));
            if let Some(owner) = owner.filter(|owner| !templates.contains_key(owner)) {
                add_owner(&mut world, &cluster, pod, &template, times(pod).operator);
                templates.insert(owner, Arc::clone(&template));
            }
            add_pod(&mut world, pod, template);
        }
        volumes::load(&mut world, &cluster);
        // Their controllers may not have seen the last changes yet.
        disruption::wake_all_budgets(&mut world);
        owners::wake_all_owners(&mut world);
        operators::wake_all_operators(&mut world);
        scheduler::wake_scheduler(&mut world);
        Self { state: world }
    }

    /// Gives an operator to each workload for whose pods `takes` returns a time, although no owner of a budget shows one.
    pub fn add_operators(&mut self, takes: impl Fn(&Cluster, &Pod) -> Option<Duration>) {
        let WorldState { store, owners, operators, .. } = &mut self.state;
        for (key, owner) in owners {
            let Some(takes) = owner.model.as_ref().and_then(|pod| takes(store.cluster(), pod)) else {
                continue;
            };
            owner.setup.operator.get_or_insert(asked_operator(takes));
            operators.entry(key.clone()).or_default();
        }
    }

    /// Adds a plan as it is, with its status. Maintenance that is in progress goes on, if it was set before.
    pub fn add_plan(&mut self, mut plan: DrainPlan) {
        let cluster = self.state.store.cluster();
        for node in plan.status.iter_mut().flat_map(|status| &mut status.nodes) {
            // Without a primary no pod shows the roles. Such a switchover is about to end.
            node.switchovers.retain(|name| {
                let budget = BudgetKey::parse(name).and_then(|key| cluster.budget(&key));
                budget.is_some_and(|budget| budget::primary(cluster, budget).is_some())
            });
        }
        for node in plan.status.iter().flat_map(|status| &status.nodes) {
            match node.phase {
                NodePhase::Maintenance => maintenance::resume(&mut self.state, node, &plan),
                NodePhase::Draining => volumes::resume_drain(&mut self.state, &node.name),
                _ => {}
            }
        }
        self.state.store.put_plan(plan);
        super::world::react(&mut self.state);
    }
}

fn asked_operator(takes: Duration) -> OperatorSetup {
    OperatorSetup { moves: MoveStrategy::WhenAsked, takes: Delay::After(takes) }
}

/// Returns the operator that the budgets of an owner's pods show, and its roles.
fn operator_of(cluster: &Cluster, owner: &str, takes: Duration) -> Option<(OperatorSetup, Option<Roles>)> {
    let mut budgets = BTreeMap::new();
    for pod in cluster.pods_of(owner) {
        budgets.extend(cluster.budgets_of(pod).map(|budget| (&budget.name, (budget, pod))));
    }
    if let Some(roles) = budgets.values().find_map(|(budget, _)| Roles::of_budget(cluster, budget)) {
        let setup = OperatorSetup { moves: MoveStrategy::Role, takes: Delay::After(SWITCHOVER_STEP) };
        return Some((setup, Some(roles)));
    }
    let (_, pod) = budgets.values().find(|(budget, pod)| budget::operator(cluster, budget, pod).is_some())?;
    let takes =
        if budget::blocks_as_single_instance(cluster, pod) { Delay::Never } else { Delay::After(takes) };
    Some((OperatorSetup { moves: MoveStrategy::WhenAsked, takes }, None))
}

/// Returns the pods of a custom resource, if all exist and each has its own name and claims.
fn instances(cluster: &Cluster, owner: &str, replicas: i32) -> Vec<Arc<Pod>> {
    let pods: Vec<Arc<Pod>> =
        cluster.pods_of(owner).filter(|pod| !pod.finished_by_itself()).cloned().collect();
    let are_all = usize::try_from(replicas).is_ok_and(|replicas| pods.len() >= replicas);
    let are_distinct = pods.iter().all(|pod| !pod.name_is_generated && pod.lasting_claims().next().is_some());
    if are_all && are_distinct { pods } else { Vec::new() }
}

fn template(pod: &Pod, times: PodTimes) -> Template {
    Template {
        starts: Delay::After(Duration::ZERO),
        ready: Delay::After(times.startup),
        terminates: Delay::After(times.termination),
        grace_seconds: i64::from(pod.grace_seconds),
        // Whoever has set a finalizer removes it.
        finalizer: (!pod.finalizers.is_empty()).then_some(Delay::After(Duration::ZERO)),
        ..Template::new("")
    }
}

/// Adds the controller that creates the pods that are like `pod`.
fn add_owner(
    world: &mut WorldState,
    cluster: &Cluster,
    pod: &Arc<Pod>,
    template: &Arc<Template>,
    operator_takes: Duration,
) {
    let Some(reference) = pod.owner.clone().filter(|_| !pod.mirror) else { return };
    let pods = || cluster.pods_of(&reference.uid).filter(|pod| !pod.terminating());
    let count = |pods: usize| i32::try_from(pods).unwrap_or(i32::MAX);
    let running = || count(pods().filter(|pod| !pod.finished()).count());
    let workload = cluster.workload(&reference.uid);
    let (kind, replicas) = match (workload, cluster.scale(&reference.uid)) {
        (Some(workload), _) if workload.kind == WorkloadKind::StatefulSet => {
            (OwnerKind::StatefulSet { parallel: workload.ordinals.parallel }, workload.replicas)
        }
        (Some(workload), _) => (OwnerKind::ReplicaSet, workload.replicas),
        // The pods of a DaemonSet stay on their nodes.
        _ if cluster.daemon_set(&reference.uid).is_some() => return,
        _ if cluster.job(&reference.uid).is_some() => {
            (OwnerKind::Job, count(pods().filter(|pod| pod.phase != PodPhase::Failed).count()))
        }
        // No other node gets a replacement.
        _ if System::per_node_resource(pod).is_some() => (OwnerKind::Nobody, 0),
        (None, Some(Scale::Replicas { replicas, .. })) => (OwnerKind::Custom { has_scale: true }, *replicas),
        _ => (OwnerKind::Custom { has_scale: false }, running()),
    };
    let first_ordinal = workload.map_or(0, |workload| workload.ordinals.start).max(0);
    // Each pod of a StatefulSet needs an ordinal.
    let replicas = replicas.clamp(0, i32::MAX - first_ordinal);
    let (operator, roles) = operator_of(cluster, &reference.uid, operator_takes).unzip();
    let is_custom = matches!(kind, OwnerKind::Custom { .. });
    let instances = if is_custom { instances(cluster, &reference.uid, replicas) } else { Vec::new() };
    let setup = WorkloadSetup {
        namespace: pod.namespace.to_string(),
        name: reference.name.to_string(),
        kind,
        replicas,
        template: Template::clone(template),
        operator,
        ..WorkloadSetup::deployment("", "", 0)
    };
    let key = reference.uid.to_string();
    let is_database = matches!(roles, Some(Some(_))) || budget::single_instance(cluster, pod).is_some();
    if is_custom && is_database && cluster.scale(&reference.uid).is_none() {
        // Most dumps lack the custom resource, which would then count as deleted.
        world.store.put_scale(&reference.uid, Scale::Replicas { uid: reference.uid.clone(), replicas });
    }
    if let Some(roles) = roles {
        world.operators.entry(key.clone()).or_default().roles = roles;
    }
    // In a rollout no ReplicaSet has all replicas of its Deployment.
    let parent = workload.and_then(|set| cluster.workload(&set.owner.as_ref()?.uid));
    let deployment =
        parent.filter(|parent| parent.kind == WorkloadKind::Deployment && parent.replicas == replicas);
    let owner = Owner {
        setup,
        reference: Some(reference),
        deployment: deployment.map(|deployment| deployment.uid.clone()),
        template: Arc::clone(template),
        created: 0,
        model: Some(Arc::clone(pod)),
        instances,
        first_ordinal,
        failed: BTreeSet::new(),
        succeeded: BTreeSet::new(),
    };
    world.owners.insert(key, owner);
}

/// Adds the present state of a pod, and its next step.
fn add_pod(world: &mut WorldState, pod: &Arc<Pod>, template: Arc<Template>) {
    world.room.update_pod(pod);
    let later = |wait: SignedDuration| Duration::try_from(wait).unwrap_or(Duration::ZERO);
    let (Delay::After(startup), Delay::After(termination)) = (template.ready, template.terminates) else {
        return;
    };
    let mut state = PodState::new(template, pod.owner.as_ref().map(|owner| owner.uid.to_string()));
    state.begun = pod.node.is_some();
    let mut next = None;
    if let Some(deletion) = pod.deletion {
        state.ending = true;
        let age = later(world.now.duration_since(deletion.requested_at()));
        let overdue = world.now.duration_since(deletion.at) >= world.settings.thresholds.overdue;
        // A pod that is overdue needs help.
        next = (!overdue).then_some((termination.saturating_sub(age), PodStep::End));
    } else if pod.node.is_none() {
        if !pod.finished() {
            world.unbound.insert(pod.key());
        }
        if pod.finds_no_node() {
            new_nodes::order(world, pod);
        }
    } else if !pod.finished() && !pod.ready {
        if pod.just_starting(world.now) {
            let age = pod.created.map_or(Duration::ZERO, |created| later(world.now.duration_since(created)));
            next = Some((startup.saturating_sub(age), PodStep::Ready));
        } else {
            state.failing = true;
        }
    }
    world.pods.insert(pod.uid.clone(), state);
    if let Some((wait, step)) = next {
        world.after(wait, Event::Pod { key: pod.key(), uid: pod.uid.clone(), step });
    }
}
