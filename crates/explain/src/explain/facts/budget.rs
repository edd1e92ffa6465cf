//! A budget in detail: its unhealthy pods, the owners behind them, and whether time helps.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, OwnerRef, Pdb, Pod, Scale, Text};
use jiff::Timestamp;

use super::owners::{self, Owner, Shortage, Surplus};
use super::unready::Unready;
use super::{deletions, stateful_sets};
use crate::budget::{self, BudgetState, Cause, Numbers};
use crate::explain::judgement::Explanation;
use crate::explain::snapshot::Snapshot;
use crate::memory::Anomaly;

/// A budget with its pods and their owners. Computed once for all pods that wait for the budget.
pub struct BudgetDetails<'a> {
    pub budget: &'a Pdb,
    pub state: Arc<BudgetState>,
    pub unhealthy: UnhealthyPods<'a>,
    /// The owners of the budget's pods, by kind and name.
    pub owners: Vec<Owner<'a>>,
    /// The pods without an owner, by name.
    pub unowned: Vec<&'a Pod>,
    /// The budget's status differs from the computed numbers.
    pub stale: Option<Arc<Anomaly>>,
    /// The owners that have fewer pods than they want, and none that is starting.
    pub short: Vec<ShortOwner>,
    /// The terminating pods of StatefulSets that need more than time. Each is created again under its name once the old
    /// pod is gone.
    pub stuck: Vec<&'a Pod>,
    /// The owners that have more pods than they want.
    pub surplus: Vec<Surplus>,
    /// How many pods need more than time to be healthy, for any reason.
    need_help: usize,
    /// Why the budget is exhausted, and until when. All pods with the same cause share this explanation.
    pub exhausted: RefCell<Option<(Cause, Explanation, Option<Timestamp>)>>,
    pub tried: Tried,
}

/// The results of trials on a budget. Each takes as long as the budget has pods, so all pods share it.
#[derive(Default)]
pub struct Tried {
    pub never_allows: OnceCell<Option<Explanation>>,
    pub at_minimum: OnceCell<Option<Explanation>>,
    pub cannot_be_computed: OnceCell<Option<Explanation>>,
    pub expects_no_pod: OnceCell<Option<Explanation>>,
    /// What the budget needs if no other one selects its pods.
    pub alone: OnceCell<String>,
}

/// An owner that creates no pod, though some are missing.
pub struct ShortOwner {
    /// The index in [`BudgetDetails::owners`].
    pub owner: usize,
    pub shortage: Shortage,
    pub anomaly: Arc<Anomaly>,
}

/// The unhealthy pods of a budget, each group sorted by name.
#[derive(Default)]
pub struct UnhealthyPods<'a> {
    pub terminating: Vec<&'a Pod>,
    /// The eviction was sent or accepted, and the deletion is not seen yet.
    pub evicted: Vec<&'a Pod>,
    /// The scheduler finds no node for them.
    pub unschedulable: Vec<&'a Pod>,
    /// Not Ready yet, and young.
    pub starting: Vec<&'a Pod>,
    /// Not Ready, and in need of repair.
    pub failing: Vec<&'a Pod>,
}

impl<'a> BudgetDetails<'a> {
    pub fn new(snapshot: &Snapshot<'a>, budget: &'a Pdb, state: Arc<BudgetState>) -> Self {
        let cluster = snapshot.cluster;
        let unhealthy = UnhealthyPods::of(snapshot, budget);
        let (owners, unowned) = owners::of_budget(cluster, budget);
        let stale = stale(budget, &state);
        let short = short(cluster, &owners, &unhealthy);
        let terminating = unhealthy.terminating.iter().copied().filter(|pod| is_of_stateful_set(pod));
        let stuck = terminating.filter(|pod| deletions::delay(snapshot, pod).is_some()).collect();
        let surplus = surplus(cluster, budget);
        let mut budget = Self {
            budget,
            state,
            unhealthy,
            owners,
            unowned,
            stale,
            short,
            stuck,
            surplus,
            need_help: 0,
            exhausted: RefCell::default(),
            tried: Tried::default(),
        };
        budget.need_help = budget.count_in_need_of_help(snapshot);
        budget
    }

    fn count_in_need_of_help(&self, snapshot: &Snapshot<'_>) -> usize {
        let creates_none = |index: usize, owner: &Owner<'_>| {
            let mut short = self.short.iter().filter(|short| short.owner == index);
            owner.failure.is_some()
                || short.any(|short| snapshot.lasting_since(&short.anomaly).is_some())
                || snapshot
                    .cluster
                    .workload(&owner.uid)
                    .is_some_and(|set| stateful_sets::creates_none(snapshot, set))
        };
        let missing = |(index, owner): (usize, &Owner<'_>)| {
            let shortage = owner.shortage(snapshot.cluster)?;
            creates_none(index, owner).then(|| (owner.uid.clone(), shortage.missing()))
        };
        let missing: BTreeMap<Text, usize> = self.owners.iter().enumerate().filter_map(missing).collect();
        // Terminating pods of such an owner are among its missing pods.
        let counted = |pod: &Pod| pod.owner.as_ref().is_some_and(|owner| missing.contains_key(&owner.uid));
        let stuck = self.stuck.iter().filter(|pod| !counted(pod)).count();
        missing.values().sum::<usize>()
            + stuck
            + self.perhaps_not_replaced(snapshot.cluster).len()
            + self.unhealthy.unschedulable.len()
            + self.unhealthy.failing.len()
    }

    /// Returns how many pods need more than time to be healthy.
    pub fn need_help(&self) -> usize {
        self.need_help
    }

    /// Returns the anomalies of the budget and its owners.
    pub fn anomalies(&self) -> impl Iterator<Item = &Arc<Anomaly>> {
        let short = self.short.iter().map(|short| &short.anomaly);
        self.stale.iter().chain(short).chain(self.surplus.iter().map(|surplus| &surplus.anomaly))
    }

    /// Returns the terminating pods whose owner has no scale, so nobody knows whether it replaces them. DaemonSets always
    /// do.
    pub fn perhaps_not_replaced(&self, cluster: &Cluster) -> Vec<(&Owner<'a>, &'a Pod)> {
        let has_no_scale = |owner: &&Owner<'_>| match &*owner.kind {
            "DaemonSet" => false,
            "Job" => true,
            _ => matches!(cluster.scale(&owner.uid), Some(Scale::NoScale(_))),
        };
        let owners = self.owners.iter().filter(has_no_scale);
        let terminating = |pod: &&&'a Pod| pod.terminating() && !pod.finished();
        owners.flat_map(|owner| owner.pods.iter().filter(terminating).map(move |pod| (owner, *pod))).collect()
    }

    /// Whether the budget will allow an eviction without help: the pods that recover by themselves are enough.
    pub fn recovers(&self) -> bool {
        self.recovers_without(0)
    }

    /// Whether the budget recovers even if so many of the starting pods never become Ready.
    pub fn recovers_without(&self, starting: usize) -> bool {
        self.allows_without(self.need_help + starting)
    }

    /// Whether the budget will allow an eviction when all pods but this many are healthy.
    pub fn allows_without(&self, pods: usize) -> bool {
        let best_case = &self.state.best_case;
        best_case.healthy.saturating_sub(count(pods)) > best_case.required
    }

    /// Whether the budget will allow an eviction when the pods that are starting or being replaced are healthy, by its
    /// present numbers. For budgets with an unread scale.
    pub fn allows_after_replacements(&self) -> bool {
        let UnhealthyPods { terminating, evicted, starting, .. } = &self.unhealthy;
        let replaced = (terminating.len() + evicted.len() + starting.len()).saturating_sub(self.stuck.len());
        let Numbers { current_healthy, desired_healthy, .. } = self.state.computed.numbers;
        replaced > 0 && count(replaced).saturating_add(current_healthy) > desired_healthy
    }
}

fn count(pods: usize) -> i32 {
    i32::try_from(pods).unwrap_or(i32::MAX)
}

impl<'a> UnhealthyPods<'a> {
    fn of(snapshot: &Snapshot<'a>, budget: &'a Pdb) -> Self {
        let mut unhealthy = Self::default();
        // A finished pod is not expected to be healthy. But the kubelet may call a terminating pod finished, and the pod of
        // a StatefulSet blocks its name until it is gone.
        let counts = |pod: &&Pod| !pod.finished() || (pod.terminating() && is_of_stateful_set(pod));
        for pod in budget::selected(snapshot.cluster, budget).map(|pod| &**pod).filter(counts) {
            if pod.terminating() {
                unhealthy.terminating.push(pod);
            } else if is_evicted(snapshot, budget, pod) && (pod.ready || !is_successor(budget, pod)) {
                unhealthy.evicted.push(pod);
            } else if !pod.ready {
                match Unready::of(snapshot, pod) {
                    Unready::Unschedulable => unhealthy.unschedulable.push(pod),
                    Unready::Starting => unhealthy.starting.push(pod),
                    Unready::Failing => unhealthy.failing.push(pod),
                }
            }
        }
        unhealthy
    }
}

/// Returns an anomaly when the controller has not seen the budget's spec, or reports other numbers than computed. A budget
/// that cannot be computed is not stale.
fn stale(budget: &Pdb, state: &BudgetState) -> Option<Arc<Anomaly>> {
    let computed = &state.computed;
    let reported = Numbers::reported(budget);
    let can_be_computed = computed.sync_error.is_none()
        && computed.unread_scales.is_empty()
        && budget.status.sync_failed.is_none();
    let differs = budget.behind() || reported != computed.numbers;
    let anomaly = || Anomaly::Stale {
        budget: budget.key(),
        reported: [
            budget.status.observed_generation,
            reported.expected_pods.into(),
            reported.current_healthy.into(),
            reported.desired_healthy.into(),
            reported.disruptions_allowed.into(),
        ],
    };
    (can_be_computed && differs).then(|| Arc::new(anomaly()))
}

fn short(cluster: &Cluster, owners: &[Owner<'_>], unhealthy: &UnhealthyPods<'_>) -> Vec<ShortOwner> {
    let is_new =
        |pod: &&Pod| unhealthy.starting.iter().chain(&unhealthy.unschedulable).any(|of| of.uid == pod.uid);
    let mut short = Vec::new();
    for (index, owner) in owners.iter().enumerate() {
        // A StatefulSet creates a pod again once the old one is gone.
        let waits_for_name = &*owner.kind == "StatefulSet" && owner.pods.iter().any(|pod| pod.terminating());
        if owner.may_lack_pods() && !waits_for_name && !owner.pods.iter().any(is_new) {
            let Some(shortage) = owner.shortage(cluster) else { continue };
            let alive = owner.pods.iter().filter(|pod| !pod.finished() && !pod.terminating());
            let pods = alive.map(|pod| pod.name.clone()).collect();
            let anomaly = Arc::new(Anomaly::Short { owner: owner.uid.clone(), pods });
            short.push(ShortOwner { owner: index, shortage, anomaly });
        }
    }
    short
}

fn surplus(cluster: &Cluster, budget: &Pdb) -> Vec<Surplus> {
    let owners: BTreeMap<&Text, &OwnerRef> = budget::selected(cluster, budget)
        // A Deployment deletes none of its own pods.
        .filter(|pod| pod.moving.is_none())
        .filter_map(|pod| pod.owner.as_deref())
        .map(|owner| (&owner.uid, owner))
        .collect();
    let of = |owner: &OwnerRef| owners::surplus(cluster, &budget.namespace, owner);
    owners.into_values().filter_map(of).collect()
}

/// Whether the eviction of a pod was accepted, as the budget's status shows it, or is in flight.
fn is_evicted(snapshot: &Snapshot<'_>, budget: &Pdb, pod: &Pod) -> bool {
    let accepted = budget.status.disrupted_pods.get(&pod.name);
    let is_believed = |accepted: &Timestamp| {
        accepted.checked_add(budget::DELETION_TIMEOUT).is_ok_and(|until| !snapshot.clock.has_come(until))
    };
    accepted.is_some_and(is_believed) || snapshot.memory.evictions.is_in_flight(&pod.uid)
}

/// Whether the budget's status shows the eviction of an earlier pod with the same name. The controller counts the new pod as
/// evicted until it has seen the budget without the name (`disruption.go: buildDisruptedPodMap`).
pub fn is_successor(budget: &Pdb, pod: &Pod) -> bool {
    let evicted = budget.status.disrupted_pods.get(&pod.name);
    evicted.zip(pod.created).is_some_and(|(evicted, created)| created >= *evicted)
}

fn is_of_stateful_set(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "StatefulSet")
}
