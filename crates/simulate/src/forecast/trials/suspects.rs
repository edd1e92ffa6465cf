//! The PDBs that come near a provider's limit, and the order of nodes that is worst for each.
//!
//! A cheap bound spares all others their simulations. A PDB that lets 1 pod go every 3 minutes, with at most 2 pods on a node, holds
//! a drain for 6 minutes: 3 for the last pod of the node before, and 3 between its own pods.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::budget::{self, scaled};
use drainplan_model::api::words::number;
use drainplan_model::cluster::{
    BudgetKey, Cluster, Node, Pdb, Pod, Quota, RestartPolicy, Text, WorkloadKind,
};

use super::simulator::{PoolTrials, Simulator};
use crate::forecast::courses::drain::RETRY;
use crate::forecast::courses::upgrade::Trial;
use crate::forecast::question::pool::{Pool, moving_pods, seconds};
use crate::forecast::question::strategy::NewNodes;
use crate::simulate::Case;

/// How many budgets that are alike get a trial of their own, and so a sentence if they fail.
const MAX_ALIKE: usize = 10;

/// Some pods on the nodes of a pool, of which too many may have to leave too soon after one another.
#[derive(Default)]
struct Group<'c> {
    /// The number of its pods on each node, by the place of that node in the pool.
    counts: BTreeMap<usize, usize>,
    /// The places of the nodes with a pod that is not Ready.
    unready: BTreeSet<usize>,
    /// The pod of each owner with the longest grace period.
    samples: BTreeMap<Option<&'c Text>, &'c Pod>,
}

/// Budgets with the same numbers and times. The first ones each have a trial.
pub type Suspect<'q> = Vec<(BudgetKey, Option<Trial<'q>>)>;

impl<'c> Group<'c> {
    fn add(&mut self, place: usize, pod: &'c Pod) {
        *self.counts.entry(place).or_default() += 1;
        self.unready.extend((!pod.ready).then_some(place));
        let sample = self.samples.entry(pod.owner.as_ref().map(|owner| &owner.uid)).or_insert(pod);
        *sample = std::cmp::max_by_key(pod, *sample, |pod| pod.grace_seconds);
    }

    /// Returns for how many replacements, one after the other, a drain waits at most, if the budget has at most so many pods.
    fn turns(&self, cluster: &Cluster, pool: &Pool<'_>, allowed: i32, pods: usize) -> usize {
        let allowed = usize::try_from(allowed).unwrap_or(0).max(1);
        let fullest = self.counts.values().copied().max().unwrap_or(0);
        let all = pods.min(self.counts.values().sum());
        let queue = match pool.strategy.new_nodes {
            _ if pool.has_parallel_drains() => all,
            NewNodes::InEachZone | NewNodes::AfterEach | NewNodes::Pool { .. } => all.min(fullest),
            // The old nodes take pods until it is their turn.
            _ => all.min(2 * fullest),
        };
        let is_ordered = |uid: &&Text| {
            cluster
                .workload(uid)
                .is_some_and(|set| set.kind == WorkloadKind::StatefulSet && !set.ordinals.parallel)
        };
        // An ordered StatefulSet starts one pod at a time, also those that have left the node before.
        if self.samples.keys().flatten().any(is_ordered) {
            all.min(queue + allowed - 1)
        } else {
            queue.div_ceil(allowed)
        }
    }

    /// Returns the nodes with the most pods first, and those with a broken pod last: its eviction may repair the workload.
    ///
    /// An operator that keeps its budget shut has the least choice at the very first node.
    fn worst_trial<'q>(&self, pool: &Pool<'q>, is_shut: bool, mut places: Vec<usize>) -> Trial<'q> {
        places.sort_by_key(|place| (self.unready.contains(place), Reverse(self.counts.get(place))));
        // The fullest node inherits a wait from the one before it. Beside other drains, it is the oldest one and waits for all.
        let is_serial = !pool.has_parallel_drains();
        if is_serial && !is_shut && self.unready.is_empty() && self.counts.len() > 1 {
            places.swap(0, 1);
        }
        Trial {
            case: Case {
                slow_owners: Some(self.samples.keys().flatten().copied().cloned().collect()),
                ..Case::worst()
            },
            order: Some(places.into_iter().filter_map(|place| pool.nodes.get(place).copied()).collect()),
            at_once: pool.most_at_once,
            watched: Some(if is_serial { 2 } else { 1 }),
            only: None,
        }
    }

    /// Returns the worst trial of a budget. If only time can be missing, the other nodes do not matter, and perhaps not the other pods.
    fn own_trial<'q>(
        &self,
        trials: &PoolTrials<'q>,
        key: &BudgetKey,
        is_shut: bool,
        has_room: bool,
    ) -> Trial<'q> {
        let pool = trials.pool;
        let new_nodes = pool.strategy.new_nodes;
        let gets_nodes = pool.strategy.adds_nodes_first() && !matches!(new_nodes, NewNodes::Pool { .. });
        if is_shut || !self.unready.is_empty() || !(has_room && gets_nodes) {
            return self.worst_trial(pool, is_shut, (0..pool.nodes.len()).collect());
        }
        let begin_together = matches!(new_nodes, NewNodes::InEachZone | NewNodes::Temporary)
            && self.counts.len() <= pool.most_at_once;
        let trial = self.worst_trial(pool, false, self.counts.keys().copied().collect());
        // The evictions of other pods show a helper that a node is being drained.
        Trial { only: (begin_together && trials.helper.is_none()).then(|| key.clone()), ..trial }
    }
}

/// The budgets that the bound cannot spare.
pub struct Suspects<'q> {
    /// The most suspect comes first.
    pub tried: Vec<Suspect<'q>>,
    /// Those that it spares only while their workloads have more pods than they keep.
    pub shrinking: Vec<BudgetKey>,
}

/// Applies the bound to each budget with a pod in the pool. `has_room` says whether the new pods of an owner find a node at once.
pub fn of_budgets<'q>(trials: &PoolTrials<'q>, has_room: &dyn Fn(Option<&Text>) -> bool) -> Suspects<'q> {
    let PoolTrials { simulator, cluster, pool, .. } = *trials;
    let mut groups: BTreeMap<BudgetKey, Group<'_>> = BTreeMap::new();
    if pool.strategy.drains() {
        for (place, pod) in moving_pods(cluster, pool) {
            cluster
                .budgets_of(pod)
                .for_each(|budget| groups.entry(budget.key()).or_default().add(place, pod));
        }
    }
    let limit = pool.nodes.iter().filter_map(|node| pool.timeout_of(cluster, &node.name)).min();
    let is_near = |bound: i64| limit.is_some_and(|limit| bound >= limit);
    let (mut suspects, mut shrinking) = (BTreeMap::new(), Vec::new());
    for (key, group) in groups {
        let Some(budget) = cluster.budget(&key) else { continue };
        let status = &budget.status;
        let allowed = status.expected_pods - status.desired_healthy;
        let missing = status.expected_pods - status.current_healthy;
        let times = group.samples.values().map(|pod| turn_and_stop(simulator, pod));
        let (turn, stop) = times.fold((0, 0), |(turn, stop), its| (its.0.max(turn), its.1.max(stop)));
        let wait = |allowed: i32, pods: usize| {
            let turns = i64::from(number(group.turns(cluster, pool, allowed - missing, pods)));
            turns.saturating_mul(turn).saturating_add(stop)
        };
        // A replacement may wait for the node that follows the last one.
        let present = wait(allowed, usize::MAX).saturating_add(pool.join + pool.strategy.pause);
        let is_suspect = if allowed > 0 {
            !group.unready.is_empty() || is_near(present)
        } else {
            group.samples.values().any(|pod| budget::operator(cluster, budget, pod).is_some())
        };
        if let Some(fewest) = Fewest::of(cluster, budget).filter(|it| it.allowed < allowed) {
            // A budget that blocks at the minimum of an autoscaler has its own sentence.
            // No trial follows, so the bound is exact: of all pods of the budget, the first one does not wait.
            let first = if pool.has_parallel_drains() { turn } else { 0 };
            let holds = if fewest.allowed > 0 || group.samples.values().all(|pod| trials.gets_help(pod)) {
                is_near(wait(fewest.allowed.max(1), fewest.pods) - first)
            } else {
                !fewest.is_autoscaled
            };
            shrinking.extend((holds && allowed > 0).then(|| key.clone()));
        }
        if is_suspect {
            let mut counts: Vec<usize> = group.counts.values().copied().collect();
            counts.sort_unstable();
            // What an operator does depends on the places of its other pods.
            let own = (allowed <= 0).then(|| key.clone());
            let alike =
                (group.unready.is_empty(), Reverse(present), own, allowed, missing, turn, stop, counts);
            let suspect: &mut Suspect<'q> = suspects.entry(alike).or_default();
            let has_room = group.samples.keys().all(|owner| has_room(*owner));
            let trial =
                (suspect.len() < MAX_ALIKE).then(|| group.own_trial(trials, &key, allowed <= 0, has_room));
            suspect.push((key, trial));
        }
    }
    Suspects { tried: suspects.into_values().collect(), shrinking }
}

/// Returns the longest seconds from one eviction of such a pod until the next one, and until the pod is gone.
fn turn_and_stop(simulator: &Simulator<'_>, pod: &Pod) -> (i64, i64) {
    let cluster = &simulator.before;
    let times = simulator.learner.times(pod).extremes;
    let (start, stop) = (seconds(times.slowest_start), seconds(times.slowest_stop));
    let set = pod.owner.as_ref().filter(|owner| &*owner.kind != "ReplicaSet");
    // Each pod and its replacement fit a quota that is less than half full.
    let is_half_full =
        |quota: &Quota| quota.hard.iter().any(|(entry, most)| quota.used.amount(entry) > most / 2);
    let has_quota = cluster
        .intermediaries()
        .admission
        .quotas
        .iter()
        .any(|quota| quota.namespace == pod.namespace && is_half_full(quota));
    let needs_its_place =
        pod.placement.as_ref().is_some_and(|of| !of.apart.is_empty() || !of.ports.is_empty());
    // After a refusal by a quota, the next attempt of a controller can come twice as late.
    let waits = if has_quota {
        2 * stop
    } else if set.is_some() || needs_its_place {
        stop
    } else {
        0
    };
    let until_available = set.map_or(0, |owner| cluster.min_ready_seconds(&owner.uid));
    (waits + start + i64::from(until_available) + RETRY, stop)
}

/// Returns a trial for each webhook whose pods are slow or guarded by a webhook, in which those pods leave one right after the other, and one for all
/// of them together.
pub fn of_webhooks<'q>(trials: &PoolTrials<'q>) -> Vec<Trial<'q>> {
    let PoolTrials { simulator, cluster, pool, .. } = *trials;
    // The controllers that it has refused wait up to twice as long.
    let is_slow =
        |pod: &Pod| pool.strategy.timeout.is_some_and(|limit| 3 * turn_and_stop(simulator, pod).0 > limit);
    let webhooks = &cluster.intermediaries().admission.webhooks;
    let place = |pod: &Pod| {
        pool.nodes.binary_search_by(|node: &&Arc<Node>| Some(&node.name).cmp(&pod.node.as_ref())).ok()
    };
    let services: BTreeMap<_, _> =
        webhooks.iter().filter_map(|it| Some((&it.service, it.servers.as_ref()?))).collect();
    let (mut groups, mut all) = (Vec::new(), Group::default());
    for (service, servers) in services {
        let mut group = Group::default();
        let pods = cluster
            .pods_matching(&service.namespace, servers)
            .into_iter()
            .filter_map(|pod| Some((place(pod)?, pod)));
        for (place, pod) in pods
            .filter(|(_, pod)| is_slow(pod) || webhooks.iter().any(|any| any.guards_creation(cluster, pod)))
        {
            group.add(place, pod);
            all.add(place, pod);
        }
        groups.extend((!group.counts.is_empty()).then_some(group));
    }
    groups.extend((groups.len() > 1).then_some(all));
    groups
        .iter()
        .map(|group| Trial {
            watched: None,
            ..group.worst_trial(pool, false, (0..pool.nodes.len()).collect())
        })
        .collect()
}

/// Returns the order that gives these budgets the best chance: their broken pods first, then their fullest nodes, with empty ones between.
/// The nodes under a budget that an operator keeps shut come last.
pub fn best_order<'q>(
    cluster: &Cluster,
    pool: &Pool<'q>,
    is_meant: impl Fn(&BudgetKey) -> bool,
) -> Vec<&'q Arc<Node>> {
    let (mut group, mut last) = (Group::default(), BTreeSet::new());
    for (place, pod) in moving_pods(cluster, pool) {
        match cluster.budgets_of(pod).find(|budget| is_meant(&budget.key())) {
            Some(budget)
                if budget::operator(cluster, budget, pod).is_some()
                    && budget.status.desired_healthy >= budget.status.expected_pods =>
            {
                last.insert(place);
            }
            Some(_) => group.add(place, pod),
            None => {}
        }
    }
    let (mut full, empty): (Vec<usize>, Vec<usize>) =
        (0..pool.nodes.len()).partition(|place| group.counts.contains_key(place));
    full.sort_by_key(|place| (!group.unready.contains(place), Reverse(group.counts.get(place))));
    let between = empty.len() / full.len().saturating_sub(1).max(1);
    let mut empty = empty.into_iter();
    let mut places = Vec::new();
    for place in full {
        places.push(place);
        places.extend(empty.by_ref().take(between.max(1)));
    }
    places.extend(empty);
    places.sort_by_key(|place| last.contains(place));
    places.into_iter().filter_map(|place| pool.nodes.get(place).copied()).collect()
}

/// A budget without the pods of Jobs and of rollouts, and with its autoscalers at their minimum.
struct Fewest {
    pods: usize,
    /// How many of them may be unavailable.
    allowed: i32,
    is_autoscaled: bool,
}

impl Fewest {
    /// Returns `None` if the budget has no more pods than these now, or would have none.
    fn of(cluster: &Cluster, budget: &Pdb) -> Option<Self> {
        let (mut present, mut is_autoscaled) = (0, false);
        // How many pods each workload has under the budget, and how many it keeps.
        let mut workloads: BTreeMap<Option<&Text>, (i32, i32)> = BTreeMap::new();
        for pod in cluster.pods_selected_by(budget).filter(|pod| !pod.finished() && !pod.terminating()) {
            present += 1;
            if pod.restart_policy == RestartPolicy::Always {
                let owner = cluster.workload_of(pod).map(|owner| &owner.uid);
                let minimum = cluster.autoscaler_over(pod).map(|autoscaler| autoscaler.min_replicas);
                is_autoscaled |= minimum.is_some();
                let kept = minimum.or_else(|| Some(cluster.workload(owner?)?.replicas));
                workloads.entry(owner).or_insert((0, kept.unwrap_or(i32::MAX))).0 += 1;
            }
        }
        let pods: i32 = workloads.values().map(|(has, keeps)| *has.min(keeps)).sum();
        let allowed = match (&budget.max_unavailable, &budget.min_available) {
            _ if pods <= 0 || pods >= present => return None,
            (Some(most), _) => scaled(most, pods).ok()?,
            (None, least) => pods.saturating_sub(scaled(least.as_ref()?, pods).ok()?),
        };
        Some(Self { pods: usize::try_from(pods).ok()?, allowed, is_autoscaled })
    }
}
