//! What all plans share in one decision.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::rc::Rc;
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{DrainPlan, DrainPlanSpec, Message, after};
use drainplan_model::cluster::{BudgetKey, Cluster, Node, Pod, Text};
use foldhash::{HashMap, HashSet};
use jiff::{SignedDuration, Timestamp};

use super::cache::Cache;
use super::cache::known_capacity::KnownCapacity;
use super::cache::known_disks::KnownDisks;
use super::cache::known_needs::KnownNeeds;
use super::cache::known_pods::KnownPods;
use super::cache::known_records::KnownRecords;
use super::cache::known_rehearsal::KnownRehearsal;
use super::cache::long_preflight::LongPreflight;
use super::decision::input::Settings;
use super::decision::mode::Mode;
use super::maintenance::marks::Unreadable;
use super::maintenance::record::{Failure, FailureKind, NodeRecord};
use super::needs::selection::Selections;
use super::stored::plan_state::{KnownPlan, NodeState};

/// A waiting plan reports a problem that has lasted for so long. A reboot or a new node takes less time.
const LASTING: jiff::SignedDuration = jiff::SignedDuration::from_mins(10);

/// What all plans share in one decision. The fields up to `now` are its input, which no plan changes.
pub struct Context<'a> {
    pub cluster: &'a Cluster,
    pub memory: &'a Memory,
    /// All readable plans with their written states, the oldest first.
    pub plans: &'a [KnownPlan],
    pub explainer: Explainer<'a>,
    pub settings: &'a Settings,
    pub mode: Mode,
    pub now: Timestamp,
    pub found: Found,
    pub taken: Taken,
    pub cache: Cached,
    /// Any step may ask for the next decision, with [`Self::wake`].
    pub wake_at: Cell<Option<Timestamp>>,
}

/// What the nodes and the written statuses say. Only `lifecycle/holders.rs` and `maintenance_steps/records.rs` write it, before the
/// first plan has its turn.
#[derive(Default)]
pub struct Found {
    /// Nodes with a claim, by the uid of the plan.
    pub claimed: HashMap<String, Vec<Text>>,
    /// The uids of unreadable plans, and of commands. Nobody knows when these release their nodes.
    pub without_deadline: HashSet<String>,
    /// Claimed nodes whose release is not to be expected: the API server has not accepted it, or a request has a distant deadline.
    pub overdue_releases: HashSet<Text>,
    /// Nodes whose requested reboot or upgrade may still come, although their plan is deleted or has given them up.
    pub abandoned_requests: Vec<Text>,
    /// The nodes that were left cordoned without a result, by the name of their plan.
    pub unfinished: HashMap<String, Vec<Text>>,
    /// Those of them that have booted since and look healthy, and whether their check has passed.
    pub booted: BTreeMap<Text, bool>,
    /// How many pods are expected back with machines whose Node has vanished, by their key in the status.
    pub vanished_pods: HashMap<String, i32>,
    /// How many members the control plane had when the runs in progress started.
    pub control_plane_members: i32,
    /// Which plans have drained a node, by the uid of the node.
    pub drained: HashMap<String, Vec<PastDrain>>,
    /// The failures that nothing has ended, by node.
    pub failures: BTreeMap<Text, Failure>,
    /// The watched nodes that are not healthy.
    pub unhealthy: BTreeMap<Text, Unhealthy>,
    /// How far the soak of each canary has come, by the name of its plan and by node.
    pub soaks: BTreeMap<String, BTreeMap<Text, SoakEnd>>,
}

/// When a canary passes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SoakEnd {
    Passed,
    At(Timestamp),
    /// It is worse, or a plan works on it.
    Unknown,
}

/// The problem of a watched node.
#[derive(Clone)]
pub struct Unhealthy {
    pub cause: Message,
    /// Whether only pods and devices are broken.
    pub only_pods: bool,
    /// Whether only DaemonSet pods are broken. Their cause is often outside of the node.
    pub only_daemon_sets: bool,
    pub since: Timestamp,
    pub fails_at: Timestamp,
}

/// What plans take from each other. Each plan adds to it in its turn, and none removes anything.
#[derive(Default)]
pub struct Taken {
    /// The plan that holds each node, according to a claim or a status.
    pub holders: BTreeMap<Text, Holder>,
    /// Nodes that are cordoned for a plan, will be, or were left cordoned by one.
    pub cordoned: BTreeSet<Text>,
    /// The node that a plan would start now but for other plans, by the uid of the plan.
    pub next_in_turn: HashMap<String, Text>,
    /// Nodes in progress of plans that wait for a maintenance. Their pods are down, or will be.
    pub going_down: BTreeSet<Text>,
    /// Those of them that are in maintenance.
    pub in_maintenance: BTreeSet<Text>,
    /// How many disruptions this decision has reserved, by budget.
    pub spent: HashMap<BudgetKey, i32>,
    /// The uids of Deployments with a pod that goes back to its ReplicaSet. Their budgets are about to allow less.
    pub returning: BTreeSet<Text>,
}

/// Results that are slow to compute. The step that computes one stores it.
pub struct Cached {
    pub selections: Selections,
    pub known_pods: RefCell<KnownPods>,
    pub known_capacity: RefCell<KnownCapacity>,
    pub known_disks: RefCell<KnownDisks>,
    /// Preflights over many nodes, by the uid of the plan.
    pub preflights: HashMap<String, LongPreflight>,
    /// The rehearsals of waiting plans, by the uid of the plan.
    pub rehearsals: HashMap<String, KnownRehearsal>,
    /// What is known about the signals of nodes, by the uid of the plan.
    pub needs: HashMap<String, KnownNeeds>,
    /// The pods of budgets over DaemonSet pods, as far as this decision has counted them.
    pub daemon_budgets: RefCell<HashMap<BudgetKey, Rc<BudgetPods>>>,
    /// What the unready pods of each DaemonSet lack, as far as this decision has asked. The key is its uid.
    pub cordoned_out: RefCell<HashMap<Text, Option<CordonedOut>>>,
    pub records: KnownRecords,
}

/// An evicted pod that can run only on a node in progress.
#[derive(Clone)]
pub struct CordonedOut {
    /// The uid of its owner.
    pub owner: Text,
    pub node: Text,
}

/// The plan or command that holds a node.
pub struct Holder {
    pub uid: String,
    pub name: String,
    pub is_command: bool,
}

/// The pods of a budget over DaemonSet pods.
#[derive(Default)]
pub struct BudgetPods {
    pub expected: i32,
    pub healthy: i32,
    pub healthy_by_node: HashMap<Text, i32>,
    pub unready: Vec<Arc<Pod>>,
}

/// A plan has drained a node.
pub struct PastDrain {
    pub by: Holder,
    pub at: Timestamp,
}

impl<'a> Context<'a> {
    /// Begins a decision, and takes the contents of the cache for it.
    pub fn begin(
        cluster: &'a Cluster,
        memory: &'a Memory,
        plans: &'a [KnownPlan],
        clock: &'a Clock,
        now: Timestamp,
        settings: &'a Settings,
        cache: &mut Cache,
    ) -> Self {
        if Mode::of(settings).knows_all_plans {
            cache.records.update(cluster, plans, now);
        }
        Self::reusing(cluster, memory, plans, clock, now, settings, cache)
    }

    /// Returns a context in which pods can be judged between two decisions.
    pub fn without_plans(
        cluster: &'a Cluster,
        memory: &'a Memory,
        clock: &'a Clock,
        now: Timestamp,
        settings: &'a Settings,
    ) -> Self {
        Self::reusing(cluster, memory, &[], clock, now, settings, &mut Cache::default())
    }

    fn reusing(
        cluster: &'a Cluster,
        memory: &'a Memory,
        plans: &'a [KnownPlan],
        clock: &'a Clock,
        now: Timestamp,
        settings: &'a Settings,
        cache: &mut Cache,
    ) -> Self {
        cache.known_pods.begin_decision();
        let explainer = Explainer::new(cluster, memory, clock, &settings.thresholds)
            .with_jobs_in(settings.jobs_namespace.as_deref())
            .reusing(take(&mut cache.explained));
        Self {
            cluster,
            memory,
            plans,
            explainer,
            settings,
            mode: Mode::of(settings),
            now,
            found: Found::default(),
            taken: Taken::default(),
            cache: Cached {
                selections: take(&mut cache.selections),
                known_pods: RefCell::new(take(&mut cache.known_pods)),
                known_capacity: RefCell::new(take(&mut cache.known_capacity)),
                known_disks: RefCell::new(take(&mut cache.known_disks)),
                preflights: take(&mut cache.preflights),
                rehearsals: take(&mut cache.rehearsals),
                needs: take(&mut cache.needs),
                daemon_budgets: RefCell::default(),
                cordoned_out: RefCell::default(),
                records: take(&mut cache.records),
            },
            wake_at: Cell::new(memory.evictions.next_expiry()),
        }
    }

    /// Ends the decision, and gives the cache what the next one can reuse.
    pub fn end(self, cache: &mut Cache) {
        cache.explained = self.explainer.into_cache();
        cache.selections = self.cache.selections;
        cache.known_pods = self.cache.known_pods.into_inner();
        cache.known_capacity = self.cache.known_capacity.into_inner();
        cache.known_disks = self.cache.known_disks.into_inner();
        cache.preflights = self.cache.preflights;
        cache.rehearsals = self.cache.rehearsals;
        cache.needs = self.cache.needs;
        cache.records = self.cache.records;
    }

    /// Returns a copy of the record of a node, without parsing it again.
    pub fn record_of(&self, node: &Node) -> Result<Option<NodeRecord>, Unreadable> {
        match self.cache.records.all.get(&node.name) {
            Some(record) => Ok(Some(NodeRecord::clone(record))),
            None => NodeRecord::on(node),
        }
    }

    /// Returns all plans.
    pub fn all_plans(&self) -> impl Iterator<Item = &DrainPlan> {
        self.plans.iter().map(|known| &*known.plan)
    }

    /// Returns all plans but the one with this uid.
    pub fn others<'u>(&self, uid: &'u str) -> impl Iterator<Item = &'a KnownPlan> + use<'a, 'u> {
        self.plans.iter().filter(move |known| known.plan.metadata.uid.as_deref() != Some(uid))
    }

    /// Returns the plan with a name.
    pub fn plan_named(&self, name: &str) -> Option<&'a KnownPlan> {
        self.plans.iter().find(|known| known.plan.metadata.name.as_deref() == Some(name))
    }

    /// Returns how many nodes may be cordoned for plans.
    pub fn max_cordoned(&self) -> usize {
        self.settings.max_cordoned(self.cluster.node_count())
    }

    /// Whether a plan holds the node, and has a deadline to release it.
    pub fn will_be_released(&self, node: &Text) -> bool {
        let has_deadline = |holder: &Holder| !self.found.without_deadline.contains(&holder.uid);
        self.taken.holders.get(node).is_some_and(has_deadline) && !self.found.overdue_releases.contains(node)
    }

    /// Whether somebody has uncordoned a node with an abandoned request. The claim stays, but its plan need not wait for that.
    pub fn is_left_to_its_request(&self, name: &str) -> bool {
        self.cluster
            .node(name)
            .is_some_and(|node| !node.unschedulable && self.found.abandoned_requests.contains(&node.name))
    }

    /// Whether any node will be released.
    pub fn will_release_any(&self) -> bool {
        self.taken.holders.keys().any(|node| self.will_be_released(node))
    }

    /// Records that a plan starts a node.
    pub fn start(&mut self, node: &Text, plan: Holder) {
        self.taken.holders.insert(node.clone(), plan);
        self.taken.cordoned.insert(node.clone());
    }

    /// Returns a timeout that runs from `since`, extended by the times without a view of the cluster.
    pub fn extended(&self, timeout: SignedDuration, since: Timestamp) -> SignedDuration {
        let lost = self.memory.watch_gaps.since(since);
        timeout.saturating_add(if self.mode.limits_extensions { lost.min(timeout) } else { lost })
    }

    /// Returns when a node that was started at `since` must be empty.
    pub fn drain_deadline(&self, spec: &DrainPlanSpec, since: Timestamp, node: &NodeState) -> Timestamp {
        let since = node.drain_counts_from().unwrap_or(since);
        after(since, self.extended(node.drain_time(spec), since))
    }

    /// Asks for a decision at an instant, and returns whether that is still to come.
    pub fn waits_until(&self, at: Timestamp) -> bool {
        self.wake(at);
        self.now < at
    }

    /// Whether a problem that began at this time is too old to count as a passing one.
    pub fn has_lasted(&self, since: Timestamp) -> bool {
        after(since, LASTING) <= self.now
    }

    /// Whether a failed node came back after its deadline, with the same kernel.
    pub fn came_back_late(&self, name: &str) -> bool {
        let known = self.cache.records.all.get(name).zip(self.cluster.node(name));
        // The record on the node learns of a boot one decision later.
        self.found.failures.get(name).is_some_and(|failure| failure.late)
            || known.is_some_and(|(record, node)| record.came_back_late(node))
    }

    /// Whether a node runs the kernel or the kubelet again that it had before its last failure.
    pub fn is_rolled_back(&self, name: &str) -> bool {
        let known = self.cache.records.all.get(name).zip(self.cluster.node(name));
        known.is_some_and(|(record, node)| record.is_rolled_back(node))
    }

    /// Whether a node has failed with an update, and runs its earlier version again.
    pub fn has_lost_update(&self, name: &str) -> bool {
        self.is_rolled_back(name)
            && !self.came_back_late(name)
            && self.found.failures.get(name).is_some_and(|failure| failure.kind == FailureKind::Undone)
    }

    /// Asks for a decision at an instant, if that is in the future.
    pub fn wake(&self, at: Timestamp) {
        if at > self.now {
            self.wake_at.set(Some(self.wake_at.get().map_or(at, |earlier| earlier.min(at))));
        }
    }
}
