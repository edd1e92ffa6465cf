//! The simulated cluster. It handles one event after the other, in the order of their time.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::cluster::{Object, Pod};
use drainplan_planner::planner::{Helper, Settings};
use jiff::Timestamp;

use super::components::PodStep;
#[cfg(any(test, feature = "faults"))]
use super::faults::{self, FaultEvent, ScenarioStep, Update};
use super::process::Process;
use super::setup::{BudgetSetup, MaintenanceSetup, NodeSetup, Timing, WorkloadSetup};
use super::state::{Event, Origin, Reuse, WorldState};
use super::store::{Store, StoredChange};
use super::trace::TraceEvent;
use super::{
    admission, calls, disruption, helper, karpenter, kubelet, maintenance, nodes, operators, owners,
    process_start, process_stop, scheduler, volumes, watches, workloads,
};

/// A simulated cluster with the controller in it.
#[derive(Debug)]
pub struct World {
    pub(super) state: WorldState,
}

impl World {
    /// Creates an empty cluster. The same seed gives the same sequence of events.
    #[must_use]
    pub fn new(start: Timestamp, timing: Timing, settings: Settings, seed: u64) -> Self {
        Self { state: WorldState::new(start, timing, settings, seed) }
    }

    // --- set-up ---

    /// Creates a node with its kubelet.
    pub fn add_node(&mut self, setup: &NodeSetup) {
        nodes::add_node(&mut self.state, setup);
        react(&mut self.state);
    }
    /// Creates a budget.
    pub fn add_budget(&mut self, setup: &BudgetSetup) {
        disruption::put_budget(&mut self.state, setup);
        react(&mut self.state);
    }
    /// Creates a workload. Its controller creates the pods.
    pub fn add_workload(&mut self, setup: WorkloadSetup) {
        let key = setup.key();
        workloads::add_workload(&mut self.state, setup);
        react(&mut self.state);
        owners::wake_owner(&mut self.state, &key);
    }
    /// Runs the processes of the controller in pods of a workload from now on.
    pub fn run_processes_in(&mut self, workload: &str) {
        self.state.controller_workload = Some(workload.to_owned());
    }
    /// Adds a process of the controller and starts it.
    pub fn add_process(&mut self) {
        process_start::add_process(&mut self.state);
    }
    /// Starts `kubectl drainplan unblock` in place of the one that runs, which is killed. `None` only kills that one.
    pub fn set_helper(&mut self, settings: Option<Helper>) {
        helper::set(&mut self.state, settings, None);
    }
    /// Lets every process begin each decision with an empty cache. Nothing else may change by that.
    pub fn disable_caches(&mut self) {
        self.state.reuse = Reuse::Nothing;
    }
    /// Sets how the nodes that a plan has drained are maintained.
    pub fn set_maintenance(&mut self, plan: &str, setup: MaintenanceSetup) {
        self.state.maintenance.insert(plan.to_owned(), setup);
    }
    /// Sets what the maintenance of a plan does to the machines.
    #[cfg(any(test, feature = "faults"))]
    pub fn set_update(&mut self, plan: &str, update: Update) {
        self.state.set_update(plan, update);
    }

    // --- time ---

    /// Lets something happen to the cluster now.
    #[cfg(any(test, feature = "faults"))]
    pub fn apply(&mut self, step: ScenarioStep) {
        faults::apply_step(&mut self.state, step);
        react(&mut self.state);
    }
    /// Lets something happen to the cluster at a later time.
    #[cfg(any(test, feature = "faults"))]
    pub fn schedule(&mut self, at: Timestamp, step: ScenarioStep) {
        self.state.at(at, Event::Fault(FaultEvent::Step(step)));
    }
    /// Handles the next event. Returns false when there is none before `until`.
    pub fn step(&mut self, until: Timestamp) -> bool {
        let Some(event) = self.state.next_event(until) else { return false };
        handle(&mut self.state, event);
        react(&mut self.state);
        true
    }
    /// Handles all events until a time.
    pub fn run(&mut self, until: Timestamp) {
        while self.step(until) {
            self.state.trace.clear();
        }
    }

    /// Sets the clock forward if nothing but decisions happens until then.
    pub fn skip_to(&mut self, at: Timestamp) {
        self.state.skip_to(at);
    }

    // --- queries ---

    /// Returns the pods that the scheduler finds no node for.
    pub fn unplaced(&self) -> impl Iterator<Item = &Arc<Pod>> {
        let pods = self.state.unbound.iter().filter_map(|key| self.state.store.cluster().pod(key));
        pods.filter(|pod| pod.unschedulable.is_some())
    }

    /// Returns how many nodes an autoscaler has added to a copied cluster.
    pub(crate) fn new_nodes(&self) -> usize {
        self.state.new_nodes
    }

    /// Whether an update has broken a machine for good, although that may not show yet.
    #[cfg(any(test, feature = "faults"))]
    #[must_use]
    pub fn is_broken(&self, node: &str) -> bool {
        self.state.is_broken(node)
    }
    /// Whether a machine really runs with all pods that stay on it, whatever their objects say.
    #[cfg(any(test, feature = "faults"))]
    #[must_use]
    pub fn is_in_service(&self, node: &str) -> bool {
        self.state.is_in_service(node, |_| true)
    }
    /// Whether a machine really runs with those of its own pods that count.
    #[cfg(any(test, feature = "faults"))]
    #[must_use]
    pub fn is_in_service_with(&self, node: &str, counts: impl Fn(&Pod) -> bool) -> bool {
        self.state.is_in_service(node, counts)
    }
    /// Returns the time of the simulated clock.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.state.now
    }
    /// Returns the objects of the API server.
    #[must_use]
    pub fn store(&self) -> &Store {
        &self.state.store
    }
    /// Returns the processes of the controller.
    #[must_use]
    pub fn processes(&self) -> &[Process] {
        &self.state.processes
    }
    /// Returns the process that is the leader now.
    #[must_use]
    pub fn leader(&self) -> Option<usize> {
        self.state.leader()
    }
    /// Returns since when a process has been the leader without a gap in its watches, or the end of time when it is not the leader.
    #[must_use]
    pub fn led_since(&self, process: usize) -> Timestamp {
        self.state.led_since(process)
    }
    /// Returns the pods that processes of the controller run in.
    pub fn process_pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.state.process_pods()
    }
    /// Returns the pods of a workload, by name.
    #[must_use]
    pub fn pods_of(&self, workload: &str) -> Vec<Arc<Pod>> {
        self.state.pods_of(workload)
    }
    /// Returns how many events were delivered and requests served.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.state.steps
    }
    /// Returns how often each kind of fault has taken effect.
    #[must_use]
    pub fn fault_counts(&self) -> &BTreeMap<String, u64> {
        &self.state.fault_counts
    }
    /// Returns what has happened since the last call, for tests to check.
    pub fn take_trace(&mut self) -> Vec<TraceEvent> {
        std::mem::take(&mut self.state.trace)
    }
}

pub(super) fn handle(world: &mut WorldState, event: Event) {
    match event {
        #[cfg(any(test, feature = "faults"))]
        Event::Fault(event) => faults::handle(world, event),
        Event::Node(step) => nodes::apply_node_step(world, *step),
        Event::Deliver { process, life, stream } => watches::deliver(world, process, life, stream),
        Event::Relist { process, life, stream } => watches::relist(world, process, life, stream),
        Event::Decide { process, life } => process_start::decide(world, process, life),
        Event::Arrive(id) => calls::arrive(world, id),
        Event::Response(id, response) => calls::deliver_response(world, id, *response),
        Event::TimeOut(id, stage) => calls::time_out(world, id, stage),
        Event::NotSent(id) => calls::not_sent(world, id),
        Event::Start(process) => process_start::start_process(world, process),
        Event::StopWaiting { process, life } => process_stop::leave(world, process, life),
        Event::LeaseFree(epoch) => process_start::lease_free(world, epoch),
        Event::LeaseInherited { process, life, epoch } => {
            process_start::lease_inherited(world, process, life, epoch);
        }
        Event::Budget(key) => disruption::sync_budget(world, &key),
        Event::BudgetWrite(budget) => disruption::write_budget(world, *budget),
        Event::Owner(key) => workloads::sync_owner(world, &key),
        Event::Operator(key) => operators::operate(world, &key),
        Event::Schedule => scheduler::schedule(world),
        Event::NewNode(pod) => scheduler::grow_for(world, &pod),
        Event::Bind { key, uid, node } => scheduler::bind(world, &key, &uid, node),
        Event::Pod { key, uid, step } => kubelet::step_pod(world, &key, &uid, step),
        Event::Unreachable { node, since, evict } => kubelet::unreachable(world, &node, since, evict),
        Event::Garbage(node) => kubelet::collect_garbage(world, &node),
        Event::Detach(name) => volumes::detach(world, &name),
        Event::Delete { key, uid } => {
            if let Some(pod) = world.pod(&key, &uid).cloned() {
                scheduler::release(world, &pod);
                owners::remove_pod(world, &pod);
            }
        }
        Event::Karpenter => karpenter::work(world),
        Event::Helper => helper::work(world),
        Event::Work { node, uid, step } => maintenance::work(world, &node, &uid, step),
    }
}

/// Tells every component about the changes of the last event.
pub(super) fn react(world: &mut WorldState) {
    react_to(world, true);
}

/// Whether an event can give work to the controllers of PDBs and of workloads. They count neither the node nor the phase of a pod, and the
/// status of a PDB is what they have just computed.
pub(super) fn concerns_controllers(event: &Event) -> bool {
    !matches!(event, Event::Bind { .. } | Event::Pod { step: PodStep::Start, .. } | Event::BudgetWrite(_))
}

/// Tells the components about the changes, and perhaps not those controllers.
pub(super) fn react_to(world: &mut WorldState, with_controllers: bool) {
    if !world.store.changes().is_empty() {
        karpenter::notice_change(world);
        helper::notice_changes(world);
    }
    for change in world.store.take_changes() {
        watches::broadcast(world, &change);
        if let StoredChange::Applied(object) | StoredChange::Deleted(object) = &change {
            world.idle_drains.wake_for(object);
        }
        match &change {
            StoredChange::Applied(object) => match &**object {
                Object::Pod(pod) => pod_changed(world, pod, false, with_controllers),
                Object::Node(node) => {
                    world.room.update_node(node);
                    maintenance::node_changed(world, node);
                    admission::node_changed(world, &node.name);
                    #[cfg(any(test, feature = "faults"))]
                    faults::wake_agent(world, &node.name);
                    nodes_changed(world);
                }
                Object::Pdb(budget) if with_controllers => disruption::wake_budget(world, &budget.key()),
                Object::Workload(workload) => {
                    let key = workload.owner.as_ref().map_or(&workload.name, |owner| &owner.name);
                    owners::wake_owner(world, &format!("{}/{key}", workload.namespace));
                }
                _ => {}
            },
            StoredChange::Deleted(object) => match &**object {
                Object::Pod(pod) => pod_changed(world, pod, true, with_controllers),
                Object::Node(node) => {
                    world.room.remove_node(&node.name);
                    world.kubelets.remove(&node.name);
                    world.after(world.timing.garbage, Event::Garbage(node.name.clone()));
                    nodes_changed(world);
                }
                _ => {}
            },
            StoredChange::PlanApplied(_) | StoredChange::PlanDeleted(_) => {}
        }
    }
}

fn pod_changed(world: &mut WorldState, pod: &Arc<Pod>, gone: bool, with_controllers: bool) {
    if with_controllers {
        disruption::wake_budget_of(world, pod);
    }
    if let Some(owner) = world.pods.get(&pod.uid).and_then(|state| state.owner.clone()) {
        if with_controllers {
            owners::wake_owner(world, &owner);
        }
        operators::wake_operator(world, &owner);
        #[cfg(any(test, feature = "faults"))]
        faults::probe_dependants(world, &owner);
    }
    admission::pod_changed(world, pod, gone);
    volumes::pod_changed(world, pod, gone);
    process_start::pod_changed_for_process(world, pod, gone);
    let frees_volumes = (gone || pod.finished()) && !pod.claims.is_empty();
    if frees_volumes && world.origin == Origin::Empty {
        // A storage operator may wait for this pod.
        operators::wake_all_operators(world);
    }
    if gone {
        world.pods.remove(&pod.uid);
        world.assumed.remove(&pod.uid);
        world.room.remove_pod(&pod.uid);
        if world.pod(&pod.key(), &pod.uid).is_none() {
            world.unbound.remove(&pod.key());
        }
        scheduler::wake_scheduler(world);
    } else {
        kubelet::update_pod(world, pod);
        world.room.update_pod(pod);
        let is_waiting = pod.node.is_none() && !pod.terminating() && !world.assumed.contains_key(&pod.uid);
        if is_waiting && world.unbound.insert(pod.key()) {
            scheduler::wake_scheduler(world);
        }
    }
}

fn nodes_changed(world: &mut WorldState) {
    scheduler::wake_scheduler(world);
    owners::wake_daemon_sets(world);
    operators::wake_all_operators(world);
}
