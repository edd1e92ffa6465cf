//! Starts a simulation from a copy of a real cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::budget;
use drainplan_explain::scheduler::is_tied_to;
use drainplan_model::api::{DrainPlan, NodePhase};
use drainplan_model::cluster::{
    BudgetKey, Cluster, Node, Pdb, Pod, PodPhase, RestartPolicy, Scale, SingleInstance, System, Text,
    Unmodelled, Workload, WorkloadKind,
};
use drainplan_planner::planner::Settings;
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use super::case::{Case, Doubt, Extremes};
use super::components::{Kubelet, Owner, PodState, PodStep, Refusal, Roles, Seen};
use super::setup::{Delay, MoveStrategy, OperatorSetup, OwnerKind, Template, Timing, WorkloadSetup};
use super::state::{Event, Origin, WorldState};
use super::store::Store;
use super::world::World;
use super::{admission, disruption, maintenance, new_nodes, operators, owners, scheduler, volumes};

/// A pod that has had no node for this time waits for more than the next attempt of the scheduler.
const SETTLED: SignedDuration = SignedDuration::from_mins(5);
/// A pod that takes so much longer to start than the others may never be Ready.
const LATE: Duration = Duration::from_mins(1);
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
    pub extremes: Extremes,
}

/// The templates of the pods of a copied cluster, by the uid of their owner. A pod without one, or that stops differently, has its own.
pub(super) type Templates = HashMap<Text, Arc<Template>>;

impl World {
    /// Creates a world with a copy of a cluster. `times` returns the times of the pods that are like a given one.
    #[must_use]
    pub fn of_cluster(
        start: Timestamp,
        timing: Timing,
        settings: Settings,
        cluster: Cluster,
        case: Case,
        times: impl Fn(&Pod) -> PodTimes,
    ) -> Self {
        let (mut world, templates) = at_rest(WorldState::new(start, timing, settings, 0), cluster, times);
        world.case = case;
        let cluster = world.store.cluster().clone();
        for pod in in_motion(&cluster) {
            set_in_motion(&mut world, pod, &templates);
        }
        // A kubelet that is not Ready may be unable to stop a pod.
        for node in cluster.unhealthy_nodes().filter(|node| &*node.ready == "False") {
            let has_pods = cluster.pods_on(&node.name).any(|pod| !pod.stays() && !pod.finished());
            if has_pods && world.assumes(Doubt::Finalizer) {
                world
                    .kubelets
                    .insert(node.name.clone(), Kubelet { silent_since: Some(start), parked: Vec::new() });
            }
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
            owner.seen.is_operator_guessed = false;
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

/// Fills a world with a cluster, in which nothing happens yet. [`set_in_motion`] begins the steps of its pods.
pub(super) fn at_rest(
    mut world: WorldState,
    cluster: Cluster,
    times: impl Fn(&Pod) -> PodTimes,
) -> (WorldState, Templates) {
    world.origin = Origin::Copy;
    world.admissions = admission::load(&cluster);
    // The ReplicaSet of a pod that has left it still says what new pods are like.
    let in_set =
        |pod: &Arc<Pod>| if pod.moving.is_some() { Arc::new(pod.handed_back()) } else { Arc::clone(pod) };
    let mut pods: Vec<Arc<Pod>> = cluster.pods().map(in_set).collect();
    pods.sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
    let nodes: Vec<Arc<Node>> = cluster.nodes().cloned().collect();
    world.store = Store::of(cluster);
    for node in nodes {
        add_node(&mut world, &node);
    }
    let mut templates = Templates::default();
    for pod in &pods {
        templates.entry(template_key(pod).clone()).or_insert_with(|| {
            let times = times(pod);
            let template = Arc::new(template(pod, times));
            add_owner(&mut world, pod, &template, times.operator);
            template
        });
        let first = world.owners.get(&**template_key(pod)).and_then(|owner| owner.model.as_ref());
        if first
            .is_some_and(|first| (first.grace_seconds, first.pre_stop) != (pod.grace_seconds, pod.pre_stop))
        {
            templates.insert(pod.uid.clone(), Arc::new(template(pod, times(pod))));
        }
        add_pod_at_rest(&mut world, pod, &templates);
    }
    for pod in pods.iter().filter(|pod| is_stuck(&world, pod)).collect::<Vec<_>>() {
        world.admissions.stuck_pods.insert(pod.uid.clone());
        if let Some(owner) = pod.owner.as_ref().and_then(|owner| world.owners.get_mut(&*owner.uid)) {
            owner.seen.has_stuck_pod = true;
        }
    }
    (world, templates)
}

/// Returns the pods that are starting, stopping, broken or without a node, in order.
pub(super) fn in_motion(cluster: &Cluster) -> Vec<&Arc<Pod>> {
    let mut pods: Vec<&Arc<Pod>> =
        cluster.pods().filter(|pod| !pod.ready || pod.terminating() || pod.node.is_none()).collect();
    pods.sort_by_key(|pod| pod.key());
    pods
}

pub(super) fn add_node(world: &mut WorldState, node: &Node) {
    world.room.update_node(node);
    let is_silent = &*node.ready == "Unknown";
    let kubelet = Kubelet { silent_since: is_silent.then_some(world.now), parked: Vec::new() };
    world.kubelets.insert(node.name.clone(), kubelet);
}

fn template_key(pod: &Pod) -> &Text {
    controller_of(pod).unwrap_or(&pod.uid)
}

/// Returns the uid of the controller that creates pods like this one.
fn controller_of(pod: &Pod) -> Option<&Text> {
    pod.moving.as_ref().map(|record| &record.replica_set_uid).or(pod.owner.as_ref().map(|owner| &owner.uid))
}

fn template_of<'t>(pod: &Pod, templates: &'t Templates) -> Option<&'t Arc<Template>> {
    templates.get(&pod.uid).or_else(|| templates.get(template_key(pod)))
}

/// Whether a pod is Pending for a cause that this scheduler does not know: it would fit a node that has been there for a while.
fn is_stuck(world: &WorldState, pod: &Pod) -> bool {
    let cluster = world.store.cluster();
    let is_old = |created: Timestamp| world.now.duration_since(created) >= SETTLED;
    if pod.node.is_some() || pod.finished() || pod.terminating() || !pod.created.is_some_and(is_old) {
        return false;
    }
    let is_gated =
        pod.placement.as_ref().is_some_and(|placement| placement.unmodelled == Some(Unmodelled::Gates));
    // A node of a plan may have come back a moment ago.
    let is_settled = |node: &Arc<Node>| {
        node.created.is_none_or(is_old) && cluster.marked_nodes().all(|marked| marked.name != node.name)
    };
    is_gated
        || scheduler::roomy_node(world, pod, "")
            .is_some_and(|name| cluster.node(&name).is_some_and(is_settled))
}

/// Returns what the pods of an owner show, and why it lacks some.
fn seen(cluster: &Cluster, owner: &str, template: &Template, now: Timestamp) -> Seen {
    let alive = || cluster.pods_of(owner).filter(|pod| !pod.finished());
    let is_broken = |pod: &&Arc<Pod>| {
        let is_starting = pod.just_starting(now) && !is_late(pod, template, now);
        let is_unready = !pod.ready && pod.node.is_some() && !is_starting && !cluster.is_on_unready_node(pod);
        !pod.terminating() && (is_unready || pod.crash_loop_until().is_some_and(|until| now < until))
    };
    let workload = cluster.workload(owner);
    let is_stateful = workload.is_some_and(|workload| workload.kind == WorkloadKind::StatefulSet);
    // Each new pod of a StatefulSet gets its latest template.
    let revision = workload.and_then(|workload| workload.update_revision.as_ref());
    let is_old = |pod: &Pod| revision.zip(pod.revision()).is_some_and(|(latest, own)| latest != own);
    let updated = alive().find(|pod| pod.ready && !is_old(pod));
    let member = |pod: &Arc<Pod>| {
        let successor = match updated {
            Some(new) if is_old(pod) => Arc::new(Pod { placement: new.placement.clone(), ..Pod::clone(pod) }),
            _ => Arc::clone(pod),
        };
        (pod.name.clone(), successor)
    };
    let newest = alive().filter(|pod| pod.node.is_some()).max_by_key(|pod| pod.created);
    let is_untried = updated.is_none() && alive().any(|pod| is_old(pod));
    let refusal = workload.and_then(|workload| refusal(cluster, workload, &alive().collect::<Vec<_>>()));
    Seen {
        members: if is_stateful { cluster.pods_of(owner).map(member).collect() } else { HashMap::default() },
        awaits_quota: refusal.is_none()
            && workload.is_some_and(|workload| workload.replica_failure.is_some()),
        broken: alive().filter(is_broken).cloned().collect(),
        breaks_new_pods: newest.is_some_and(|new| {
            new.is_failing() && alive().all(|pod| !pod.ready || pod.created < new.created)
        }),
        refusal: refusal.or(is_untried.then_some(Refusal::Untried)),
        ..Seen::default()
    }
}

/// Whether a young pod has been starting for much longer than any other of its workload has.
fn is_late(pod: &Pod, template: &Template, now: Timestamp) -> bool {
    let bound = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since).or(pod.created);
    let age = bound.map(|bound| now.duration_since(bound).unsigned_abs());
    age.zip(template.extremes).is_some_and(|(age, times)| age > times.slowest_start + LATE)
}

fn refusal(cluster: &Cluster, workload: &Workload, pods: &[&Arc<Pod>]) -> Option<Refusal> {
    let present = i32::try_from(pods.len()).ok().filter(|present| *present < workload.replicas)?;
    if let Some(message) = &workload.replica_failure {
        let quotas = &cluster.intermediaries().admission.quotas;
        let is_simulated = message.contains("exceeded quota")
            && quotas.iter().any(|quota| quota.namespace == workload.namespace && !quota.has_scopes);
        return (!is_simulated).then(|| Refusal::Failing(message.clone()));
    }
    // A StatefulSet has no condition for that. Its budget tells a missing pod from a replica that `--with` has added.
    let is_missed =
        |pod: &&Arc<Pod>| cluster.budgets_of(pod).any(|budget| budget.status.expected_pods > present);
    let is_at_rest = pods.iter().all(|pod| pod.ready && !pod.terminating());
    (workload.kind == WorkloadKind::StatefulSet && is_at_rest && pods.iter().any(is_missed))
        .then_some(Refusal::Missing)
}

fn asked_operator(takes: Duration) -> OperatorSetup {
    OperatorSetup { moves: MoveStrategy::WhenAsked, takes: Delay::After(takes) }
}

/// Returns the operator that the budgets of an owner's pods show, and its roles.
fn operator_of(
    cluster: &Cluster,
    owner: &str,
    takes: Duration,
    now: Timestamp,
) -> Option<(OperatorSetup, Option<Roles>)> {
    let mut budgets = BTreeMap::new();
    for pod in cluster.pods_of(owner) {
        budgets.extend(cluster.budgets_of(pod).map(|budget| (&budget.name, (budget, pod))));
    }
    if let Some(roles) = budgets.values().find_map(|(budget, _)| Roles::of_budget(cluster, budget)) {
        let setup = OperatorSetup { moves: MoveStrategy::Role, takes: Delay::After(SWITCHOVER_STEP) };
        return Some((setup, Some(roles)));
    }
    // A budget that allows evictions is obeyed, whoever owns it. It allows too few for two pods that must return to one node.
    let is_tied = |pod: &Pod| {
        let node = pod.node.as_ref().and_then(|name| cluster.node(name));
        node.is_some_and(|node| {
            let is_alike = |other: &&Arc<Pod>| {
                cluster.budgets_of(other).eq(cluster.budgets_of(pod)) && is_tied_to(cluster, other, node)
            };
            is_tied_to(cluster, pod, node) && cluster.pods_on(&node.name).filter(is_alike).count() > 1
        })
    };
    let (_, pod) = budgets.values().find(|(budget, pod)| {
        budget::operator(cluster, budget, pod).is_some() && (is_shut(cluster, budget, now) || is_tied(pod))
    })?;
    let takes =
        if budget::blocks_as_single_instance(cluster, pod) { Delay::Never } else { Delay::After(takes) };
    Some((OperatorSetup { moves: MoveStrategy::WhenAsked, takes }, None))
}

fn is_shut(cluster: &Cluster, budget: &Pdb, now: Timestamp) -> bool {
    let computed = budget::recompute(cluster, budget, now);
    computed.sync_error.is_some() || computed.numbers.desired_healthy >= computed.numbers.expected_pods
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
        extremes: Some(times.extremes),
        ..Template::new("")
    }
}

/// Adds the controller that creates the pods that are like `pod`.
fn add_owner(world: &mut WorldState, pod: &Arc<Pod>, template: &Arc<Template>, operator_takes: Duration) {
    if pod.mirror {
        return;
    }
    let Some(reference) = pod.owner.clone() else { return };
    let cluster = world.store.cluster();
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
    let (operator, roles) = operator_of(cluster, &reference.uid, operator_takes, world.now).unzip();
    let is_known =
        |system: &System| matches!(roles, Some(Some(_))) || system.single_instance == SingleInstance::Moves;
    // A storage system keeps a budget shut for as long as it needs the data of the node, which nothing here shows.
    let has_open_storage = || {
        System::ties_data_of(pod)
            && !cluster.budgets_of(pod).any(|budget| is_shut(cluster, budget, world.now))
    };
    let is_operator_guessed =
        operator.is_some() && !System::of_member(pod).is_some_and(is_known) && !has_open_storage();
    let mut seen = Seen { is_operator_guessed, ..seen(cluster, &reference.uid, template, world.now) };
    if kind == (OwnerKind::Custom { has_scale: false })
        && pod.restart_policy != RestartPolicy::Always
        && operator.is_none()
    {
        seen.refusal = Some(Refusal::RunsOnce);
    }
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
    let lacks_scale = is_custom && is_database && cluster.scale(&reference.uid).is_none();
    // In a rollout no ReplicaSet has all replicas of its Deployment.
    let parent = workload.and_then(|set| cluster.workload(&set.owner.as_ref()?.uid));
    let deployment =
        parent.filter(|parent| parent.kind == WorkloadKind::Deployment && parent.replicas == replicas);
    let deployment = deployment.map(|deployment| deployment.uid.clone());
    if lacks_scale {
        // Most dumps lack the custom resource, which would then count as deleted.
        world.store.put_scale(&reference.uid, Scale::Replicas { uid: reference.uid.clone(), replicas });
    }
    if let Some(roles) = roles {
        world.operators.entry(key.clone()).or_default().roles = roles;
    }
    let owner = Owner {
        setup,
        reference: Some(reference),
        deployment,
        template: Arc::clone(template),
        created: 0,
        model: Some(Arc::clone(pod)),
        instances,
        seen,
        first_ordinal,
        failed: BTreeSet::new(),
        succeeded: BTreeSet::new(),
    };
    world.owners.insert(key, owner);
}

fn state_of(pod: &Pod, template: Arc<Template>) -> PodState {
    PodState {
        begun: pod.node.is_some(),
        ..PodState::new(template, controller_of(pod).map(ToString::to_string))
    }
}

pub(super) fn add_pod_at_rest(world: &mut WorldState, pod: &Arc<Pod>, templates: &Templates) {
    world.room.update_pod(pod);
    let state = template_of(pod, templates).map(|template| state_of(pod, Arc::clone(template)));
    world.pods.extend(state.map(|state| (pod.uid.clone(), state)));
}

/// Begins the next step of a pod that is at rest.
pub(super) fn set_in_motion(world: &mut WorldState, pod: &Arc<Pod>, templates: &Templates) {
    let Some(template) = template_of(pod, templates) else { return };
    let left = |time: Delay, since: Timestamp| match time {
        Delay::After(time) => {
            Some(time.saturating_sub(world.now.duration_since(since).try_into().unwrap_or_default()))
        }
        Delay::Never => None,
    };
    let mut state = state_of(pod, Arc::clone(template));
    let mut next = None;
    if let Some(deletion) = pod.deletion {
        state.ending = true;
        let overdue = world.now.duration_since(deletion.at) >= world.settings.thresholds.overdue;
        // A pod that is overdue needs help.
        if !overdue {
            next = left(world.time_to_stop(pod, template), deletion.requested_at()).zip(Some(PodStep::End));
        }
    } else if pod.node.is_none() {
        if !pod.finished() {
            world.unbound.insert(pod.key());
        }
        if pod.finds_no_node() {
            new_nodes::order(world, pod);
        }
    } else if !pod.finished() && !pod.ready {
        let stays_unready = || is_late(pod, template, world.now) && world.assumes(Doubt::BrokenReplacement);
        if pod.just_starting(world.now) && !stays_unready() {
            next = left(world.time_to_start(pod, template), pod.created.unwrap_or(world.now))
                .zip(Some(PodStep::Ready));
        } else {
            state.failing = true;
        }
    }
    world.pods.insert(pod.uid.clone(), state);
    if let Some((wait, step)) = next {
        world.after(wait, Event::Pod { key: pod.key(), uid: pod.uid.clone(), step });
    }
}
