//! The state of the simulation: the objects, what every component remembers, and the events to come.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::memory::Permission;
use drainplan_explain::scheduler::Moves;
use drainplan_model::cluster::{BudgetKey, OwnerRef, Pdb, Pod, PodKey, Text};
use drainplan_planner::planner::Settings;
use drainplan_planner::reconciler::{Now, Random};
use foldhash::{HashMap, HashSet};
use jiff::{SignedDuration, Timestamp};

use super::call::{Call, Response};
use super::case::{Case, Doubt, Doubts};
use super::components::{Admissions, Kubelet, NodeStep, Operator, Owner, PodState, PodStep, WorkStep};
use super::idle_drains::IdleDrains;
use super::process::{Lease, Process, Stream};
use super::room::Room;
use super::setup::{Delay, MaintenanceSetup, OperatorSetup, Span, Template, Timing};
use super::store::Store;
use super::trace::TraceEvent;

/// An event to come.
#[derive(Debug)]
pub(super) enum Event {
    #[cfg(any(test, feature = "faults"))]
    Fault(super::faults::FaultEvent),
    /// A maintenance changes a node.
    Node(Box<NodeStep>),
    /// The next event of a watch arrives at a process.
    Deliver {
        process: usize,
        life: u32,
        stream: Stream,
    },
    /// A watch starts again with a list.
    Relist {
        process: usize,
        life: u32,
        stream: Stream,
    },
    /// A process decides.
    Decide {
        process: usize,
        life: u32,
    },
    /// A request arrives at the API server.
    Arrive(u64),
    /// A response arrives at its process.
    Response(u64, Box<Response>),
    /// A request times out.
    TimeOut(u64, u32),
    /// A request is not sent, because its process is not the leader any more.
    NotSent(u64),
    /// A process is started.
    Start(usize),
    /// A process that is stopping does not wait for responses any longer.
    StopWaiting {
        process: usize,
        life: u32,
    },
    /// The lease has expired.
    LeaseFree(u64),
    /// A restarted process has seen long enough that its predecessor does not renew the lease.
    LeaseInherited {
        process: usize,
        life: u32,
        epoch: u64,
    },
    /// The disruption controller computes a budget.
    Budget(BudgetKey),
    /// The status that it has computed arrives at the API server.
    BudgetWrite(Box<Pdb>),
    /// The controller of a workload runs.
    Owner(String),
    /// The operator of a workload runs.
    Operator(String),
    Schedule,
    /// An autoscaler has a node for this pod, if it still needs one.
    NewNode(PodKey),
    Bind {
        key: PodKey,
        uid: Text,
        node: Text,
    },
    Pod {
        key: PodKey,
        uid: Text,
        step: PodStep,
    },
    /// A kubelet has not reported for too long.
    Unreachable {
        node: Text,
        since: Timestamp,
        evict: bool,
    },
    /// The pods of a deleted node are deleted.
    Garbage(Text),
    /// A VolumeAttachment is deleted, if no pod needs it any more.
    Detach(Text),
    /// Karpenter deletes a pod, whatever its budget says.
    Delete {
        key: PodKey,
        uid: Text,
    },
    /// Karpenter looks at its nodes.
    Karpenter,
    /// `kubectl drainplan unblock` decides.
    Helper,
    /// The maintenance of a node continues.
    Work {
        node: Text,
        uid: Text,
        step: WorkStep,
    },
}

/// What a simulation starts with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Empty,
    /// A copy of a real cluster. The processes know its objects from the start.
    Copy,
}

/// What a process reuses in a decision of what it found out in the last one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reuse {
    Everything,
    Nothing,
}

/// A virtual cluster with the controller in it.
#[derive(Debug)]
pub(super) struct WorldState {
    pub(super) now: Timestamp,
    pub(super) timing: Timing,
    pub(super) settings: Settings,
    pub(super) store: Store,
    pub(super) queue: BTreeMap<(Timestamp, u64), Event>,
    pub(super) sequence: u64,
    pub(super) seed: Random,
    pub(super) chance: BTreeMap<&'static str, Random>,
    pub(super) owners: HashMap<String, Owner>,
    /// The operators, by workload.
    pub(super) operators: BTreeMap<String, Operator>,
    pub(super) kubelets: BTreeMap<Text, Kubelet>,
    pub(super) pods: HashMap<Text, PodState>,
    /// The PersistentVolumes that are attached to the nodes of their pods.
    pub(super) attachable: HashSet<Text>,
    pub(super) manager_up: bool,
    /// Whether the controller may evict pods.
    pub(super) permission: Permission,
    pub(super) scheduler_up: bool,
    pub(super) scheduling: bool,
    /// The nodes of pods that the scheduler has placed but not bound yet.
    pub(super) assumed: Moves,
    pub(super) room: Room,
    /// The pods that the scheduler has to place.
    pub(super) unbound: BTreeSet<PodKey>,
    /// The uids under which room is kept for replacements.
    pub(super) reserved: HashSet<Text>,
    pub(super) origin: Origin,
    pub(super) case: Case,
    /// The doubts of the case that have made a difference so far.
    pub(super) doubts_met: Cell<Doubts>,
    /// The budgets of which the scheduler has preempted more pods than they allow.
    pub(super) preempted: BTreeSet<BudgetKey>,
    pub(super) admissions: Admissions,
    pub(super) budgets_due: HashSet<BudgetKey>,
    /// How many writes in a row had a conflict, by budget.
    pub(super) conflicts: BTreeMap<BudgetKey, u32>,
    pub(super) owners_due: HashSet<String>,
    pub(super) operators_due: BTreeSet<String>,
    pub(super) processes: Vec<Process>,
    /// The workload whose pods run the processes.
    pub(super) controller_workload: Option<String>,
    pub(super) reuse: Reuse,
    pub(super) lease: Lease,
    pub(super) calls: BTreeMap<u64, Call>,
    pub(super) next_call: u64,
    #[cfg(any(test, feature = "faults"))]
    pub(super) faults: super::faults::PendingFaults,
    /// How drained nodes are maintained, by the name of the plan.
    pub(super) maintenance: BTreeMap<String, MaintenanceSetup>,
    pub(super) idle_drains: IdleDrains,
    /// `None` until a NodePool has drifted.
    pub(super) karpenter: Option<super::karpenter_state::KarpenterState>,
    /// `None` unless `kubectl drainplan unblock` runs.
    pub(super) helper: Option<super::components::RunningHelper>,
    /// Uids of the nodes whose maintenance has started.
    pub(super) maintained: BTreeSet<Text>,
    /// How many machines were rebooted.
    pub(super) boots: u64,
    /// How many nodes an autoscaler has added to a copied cluster.
    pub(super) new_nodes: usize,
    pub(super) trace: Vec<TraceEvent>,
    pub(super) fault_counts: BTreeMap<String, u64>,
    pub(super) steps: u64,
}

impl WorldState {
    /// Creates an empty cluster. The same seed gives the same sequence of events.
    #[must_use]
    pub(super) fn new(start: Timestamp, timing: Timing, settings: Settings, seed: u64) -> Self {
        Self {
            now: start,
            timing,
            settings,
            store: Store::default(),
            queue: BTreeMap::new(),
            sequence: 0,
            seed: Random::new(seed),
            chance: BTreeMap::new(),
            owners: HashMap::default(),
            operators: BTreeMap::new(),
            kubelets: BTreeMap::new(),
            pods: HashMap::default(),
            attachable: HashSet::default(),
            manager_up: true,
            permission: Permission::Granted,
            scheduler_up: true,
            scheduling: false,
            assumed: Moves::default(),
            room: Room::default(),
            unbound: BTreeSet::new(),
            reserved: HashSet::default(),
            origin: Origin::Empty,
            case: Case::default(),
            doubts_met: Cell::default(),
            preempted: BTreeSet::new(),
            admissions: Admissions::default(),
            budgets_due: HashSet::default(),
            conflicts: BTreeMap::new(),
            owners_due: HashSet::default(),
            operators_due: BTreeSet::new(),
            processes: Vec::new(),
            controller_workload: None,
            reuse: Reuse::Everything,
            lease: Lease::default(),
            calls: BTreeMap::new(),
            next_call: 0,
            #[cfg(any(test, feature = "faults"))]
            faults: super::faults::PendingFaults::default(),
            maintenance: BTreeMap::new(),
            maintained: BTreeSet::new(),
            boots: 0,
            new_nodes: 0,
            idle_drains: IdleDrains::default(),
            karpenter: None,
            helper: None,
            trace: Vec::new(),
            fault_counts: BTreeMap::new(),
            steps: 0,
        }
    }

    /// Takes the next event out of the queue and sets the clock to its time; `None` when there is none before `until`.
    pub(super) fn next_event(&mut self, until: Timestamp) -> Option<Event> {
        let due = self.queue.first_entry().filter(|entry| entry.key().0 <= until);
        let Some(entry) = due else {
            self.now = self.now.max(until);
            return None;
        };
        let ((at, _), event) = entry.remove_entry();
        self.now = self.now.max(at);
        Some(event)
    }

    /// Sets the clock forward, and decides then, if nothing but decisions happens until then.
    pub(super) fn skip_to(&mut self, at: Timestamp) {
        let is_decision = |event: &Event| matches!(event, Event::Decide { .. });
        if at <= self.now || !self.queue.range(..(at, 0)).all(|(_, event)| is_decision(event)) {
            return;
        }
        let later = self.queue.split_off(&(at, 0));
        let skipped = std::mem::replace(&mut self.queue, later);
        self.now = at;
        for event in skipped.into_values() {
            if let Event::Decide { process, .. } = event
                && let Some(process) = self.processes.get_mut(process)
            {
                process.deciding_at = Some(at);
            }
            self.at(at, event);
        }
    }

    pub(super) fn at(&mut self, at: Timestamp, event: Event) {
        self.sequence += 1;
        self.queue.insert((at.max(self.now), self.sequence), event);
    }

    pub(super) fn after(&mut self, wait: Duration, event: Event) {
        let at = self.later(wait);
        self.at(at, event);
    }

    /// Returns the time after a wait.
    pub(super) fn later(&self, wait: Duration) -> Timestamp {
        let wait = SignedDuration::try_from(wait).unwrap_or(SignedDuration::MAX);
        self.now.saturating_add(wait).unwrap_or(Timestamp::MAX)
    }

    /// Returns a random generator that only this name uses.
    pub(super) fn random(&self, name: &str) -> Random {
        self.seed.split(name)
    }

    /// Draws how long something takes.
    pub(super) fn random_delay(&mut self, what: &'static str, span: Span) -> Duration {
        let seed = &self.seed;
        let random = self.chance.entry(what).or_insert_with(|| seed.split(what));
        within(random, span)
    }

    // --- the case ---

    /// Whether a doubt comes true. Ask only where that makes a difference.
    pub(super) fn assumes(&self, doubt: Doubt) -> bool {
        let is_assumed = self.case.doubts.has(doubt);
        if is_assumed {
            self.doubts_met.set(self.doubts_met.get().with(doubt));
        }
        is_assumed
    }

    fn is_slow(&self, pod: &Pod, doubt: Doubt) -> bool {
        let is_among = |owners: &BTreeSet<Text>| {
            let before = pod.moving.as_ref().map(|record| &record.replica_set_uid);
            before.or(pod.owner.as_ref().map(|own| &own.uid)).is_some_and(|uid| owners.contains(uid))
        };
        self.case.slow_owners.as_ref().is_none_or(is_among) && self.assumes(doubt)
    }

    /// Returns the time until a running pod is Ready.
    pub(super) fn time_to_start(&self, pod: &Pod, template: &Template) -> Delay {
        match template.extremes {
            Some(times) if self.case.is_best => Delay::After(times.fastest_start),
            Some(times) if self.is_slow(pod, Doubt::SlowStart) => Delay::After(times.slowest_start),
            _ => template.ready,
        }
    }

    /// Returns the time until a deleted pod has stopped.
    pub(super) fn time_to_stop(&self, pod: &Pod, template: &Template) -> Delay {
        match template.extremes {
            Some(times) if self.case.is_best => Delay::After(times.fastest_stop),
            Some(times) if self.is_slow(pod, Doubt::SlowStop) => Delay::After(times.slowest_stop),
            _ => template.terminates,
        }
    }

    // --- counting ---

    /// Counts a delivered event or a served request.
    pub(super) fn count_step(&mut self) {
        self.steps += 1;
    }

    /// Counts a fault that has taken effect.
    pub(super) fn count_fault(&mut self, what: &str) {
        *self.fault_counts.entry(what.to_owned()).or_default() += 1;
    }

    pub(super) fn record(&mut self, fact: TraceEvent) {
        self.trace.push(fact);
    }

    pub(super) fn pod(&self, key: &PodKey, uid: &str) -> Option<&Arc<Pod>> {
        self.store.pod_of(key, uid)
    }

    // --- queries ---

    /// Returns the pods that processes run in.
    pub fn process_pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        let process_pods = self.processes.iter().filter_map(|process| process.pod.as_ref());
        process_pods.filter_map(|(key, uid)| self.store.pod_of(key, uid))
    }

    pub(super) fn is_silent(&self, node: &str) -> bool {
        self.kubelets.get(node).is_some_and(|kubelet| kubelet.silent_since.is_some())
    }

    pub(super) fn is_running(&self, process: usize, life: u32) -> bool {
        self.processes.get(process).is_some_and(|process| process.alive && process.life == life)
    }

    pub(super) fn is_cut_off(&self, process: usize) -> bool {
        self.processes.get(process).and_then(|process| process.cut_off_until).is_some()
    }

    /// Returns the time on the clocks of a process.
    pub(super) fn clocks(&self, process: usize) -> Now {
        let started = self.processes.get(process).map_or(self.now, |process| process.started);
        let steady = Duration::try_from(self.now.duration_since(started)).unwrap_or(Duration::ZERO);
        Now { wall: self.now, steady }
    }

    pub(super) fn holds_lease(&self, process: usize) -> bool {
        self.lease.holder.is_some_and(|(holder, life)| holder == process && self.is_running(process, life))
    }

    /// Returns how long a process remains the leader; `None` when it is not.
    pub(super) fn leader_time_left(&self, process: usize) -> Option<Duration> {
        if !self.holds_lease(process) {
            return None;
        }
        match self.lease.act_until {
            None => Some(Duration::MAX),
            Some(until) => {
                Duration::try_from(until.duration_since(self.now)).ok().filter(|left| !left.is_zero())
            }
        }
    }

    /// Returns the process that is the leader now.
    #[must_use]
    pub fn leader(&self) -> Option<usize> {
        self.lease
            .holder
            .map(|(process, _)| process)
            .filter(|process| self.leader_time_left(*process).is_some())
    }

    /// Returns since when a process is the leader without a gap in its watches; the end of time when it is not the leader.
    #[must_use]
    pub fn led_since(&self, process: usize) -> Timestamp {
        let since = if self.leader() == Some(process) { self.lease.since } else { None };
        let watches = self.processes.get(process).into_iter().flat_map(|process| process.watches.values());
        watches.filter_map(|watch| watch.caught_up_at).fold(since.unwrap_or(Timestamp::MAX), Timestamp::max)
    }

    /// Returns the workloads by their keys, in order.
    pub(super) fn sorted_owners(&self) -> impl Iterator<Item = (&String, &Owner)> {
        self.owners.iter().collect::<BTreeMap<_, _>>().into_iter()
    }

    /// Returns the operator of a workload.
    pub(super) fn operator_of(&self, workload: &str) -> Option<OperatorSetup> {
        self.owners.get(workload)?.setup.operator
    }

    /// Returns the reference that the pods of a workload have to their controller.
    pub(super) fn reference_of(&self, workload: &str) -> Option<Arc<OwnerRef>> {
        self.owners.get(workload)?.reference.clone()
    }

    /// Returns the number of pods that a workload should have.
    pub(super) fn replicas(&self, workload: &str) -> usize {
        self.owners.get(workload).and_then(|owner| usize::try_from(owner.setup.replicas).ok()).unwrap_or(0)
    }

    /// Returns the pods of a workload, by name.
    #[must_use]
    pub fn pods_of(&self, workload: &str) -> Vec<Arc<Pod>> {
        let Some(owner) = self.owners.get(workload) else { return Vec::new() };
        let cluster = self.store.cluster();
        if let Some(reference) = &owner.reference {
            return cluster.pods_of(&reference.uid).cloned().collect();
        }
        let of = |pod: &&Arc<Pod>| {
            self.pods.get(&pod.uid).is_some_and(|state| state.owner.as_deref() == Some(workload))
        };
        cluster.pods_in(&owner.setup.namespace).filter(of).cloned().collect()
    }
}

/// Draws a duration, which is mostly near the minimum.
pub(super) fn within(random: &mut Random, span: Span) -> Duration {
    let micros = |duration: Duration| u64::try_from(duration.as_micros()).unwrap_or(u64::MAX);
    let width = micros(span.most.saturating_sub(span.least));
    let part = random.below(1000) * random.below(1000) / 1000;
    span.least + Duration::from_micros(width / 1000 * part + width % 1000 * part / 1000)
}
