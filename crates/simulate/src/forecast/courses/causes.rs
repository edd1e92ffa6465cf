//! Why pods are still on a node when its drain ends, and why Karpenter never takes a node.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer, Thresholds, Wait};
use drainplan_explain::memory::Memory;
use drainplan_model::api::{Outlook, Reason};
use drainplan_model::cluster::{BudgetKey, Cluster, Pod, Text};
use drainplan_planner::other_drains::policy_of_any_drainer;
use jiff::{SignedDuration, Timestamp};

use crate::forecast::answer::objects::ObjectName;
use crate::forecast::question::pool::seconds;
use crate::simulate::{Hold, Refusal, World};

/// What is at fault.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Culprit {
    Budget(BudgetKey),
    Workload(ObjectName),
    AnnotatedNodes,
    UninitializedNodes,
    NodePool,
}

/// What is wrong with it.
#[derive(Debug, Clone)]
pub enum Cause {
    /// The pod waits, as `explain` says.
    Waits(Arc<Pod>, Box<Wait>),
    /// The budget lets the pods go, but not fast enough.
    Slow(Slow),
    /// A replacement that the budget waits for finds no node.
    NoRoom(Arc<Pod>),
    /// The API server refuses such a replacement.
    NotCreated(Arc<Pod>, Refusal),
    /// The API server refuses the eviction itself.
    NotEvicted(Refusal),
    /// The pod was evicted at once, and has not stopped.
    Stops(Arc<Pod>),
    /// Nobody evicts the pod, which then ends with its machine.
    DiesWithNode,
    /// Karpenter does not take the node, or does not evict the pod.
    Held(Hold),
}

/// The pods that a drain has left on its node after so many seconds, of all that it had to take.
pub struct Overdue<'d> {
    pub node: &'d Text,
    pub pods: &'d [Arc<Pod>],
    pub left: &'d [Arc<Pod>],
    pub seconds: i64,
    pub by: Drainer,
}

/// Who evicts the pods of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Drainer {
    Cloud,
    Karpenter,
    Nobody,
}

/// The pods of one budget on one node, when its drain has reached the limit.
#[derive(Debug, Clone)]
pub struct Slow {
    pub node: Text,
    pub pod: Arc<Pod>,
    pub pods: usize,
    pub left: usize,
    pub seconds: i64,
    /// How many seconds such a pod has taken to start, and to stop.
    pub starts: i64,
    pub stops: i64,
}

/// The first cause of a culprit, and all nodes that it holds.
#[derive(Debug, Clone)]
pub struct Found {
    pub cause: Cause,
    pub nodes: BTreeSet<Text>,
}

pub type Causes = BTreeMap<Culprit, Found>;

/// Adds the causes of the pods that a drain has left on its node.
pub fn of_drain(causes: &mut Causes, before: &Cluster, world: &World, drain: &Overdue<'_>) {
    let cluster = world.store().cluster();
    let mut judged = BTreeSet::new();
    for pod in drain.left {
        let budget = cluster.budgets_of(pod).next().map(|budget| budget.key());
        let workload = || Culprit::Workload(ObjectName::of_workload(cluster, pod));
        let has_waited = pod.deletion.is_none_or(|deletion| {
            world.now().duration_since(deletion.requested_at()).as_secs() + 3 < drain.seconds
        });
        let (culprit, cause) = match budget {
            _ if drain.by == Drainer::Nobody => (workload(), Cause::DiesWithNode),
            _ if drain.by == Drainer::Karpenter && pod.tolerates_karpenter() => {
                (workload(), Cause::DiesWithNode)
            }
            _ if drain.by == Drainer::Karpenter && pod.kept_from_karpenter_until(world.now()).is_some() => {
                (workload(), Cause::Held(Hold::Pod(Arc::clone(pod))))
            }
            _ if !pod.terminating()
                && let Some(refusal) = world.refusal_of_eviction(pod) =>
            {
                (workload(), Cause::NotEvicted(refusal))
            }
            Some(budget) if has_waited && !cluster.is_on_unready_node(pod) && !pod.finished() => {
                if !judged.insert(budget.clone()) {
                    continue;
                }
                let count = |pods: &[Arc<Pod>]| {
                    pods.iter().filter(|pod| cluster.budgets_of(pod).any(|of| of.key() == budget)).count()
                };
                let (node, pods, left) = (drain.node.clone(), count(drain.pods), count(drain.left));
                let [starts, stops] = world.times_of(pod).map(seconds);
                let slow =
                    Slow { node, pod: Arc::clone(pod), pods, left, seconds: drain.seconds, starts, stops };
                match lasting_cause(before, world, pod) {
                    // No budget helps a pod that cannot stop in time.
                    None if drain.by == Drainer::Cloud && stops >= drain.seconds => {
                        (workload(), Cause::Stops(Arc::clone(pod)))
                    }
                    cause => (Culprit::Budget(budget), cause.unwrap_or(Cause::Slow(slow))),
                }
            }
            _ => (workload(), Cause::Stops(Arc::clone(pod))),
        };
        add(causes, before, culprit, cause, drain.node);
    }
}

/// Adds the causes of a node that Karpenter has never taken.
pub fn of_untouched(causes: &mut Causes, before: &Cluster, world: &World, name: &Text) {
    let cluster = world.store().cluster();
    for hold in cluster.node(name).into_iter().flat_map(|node| world.holds_of(node)) {
        let (culprit, cause) = match &hold {
            Hold::Node => (Culprit::AnnotatedNodes, None),
            Hold::Uninitialized => (Culprit::UninitializedNodes, None),
            Hold::Pod(pod) | Hold::Unplaceable(pod, _) => {
                (Culprit::Workload(ObjectName::of_workload(cluster, pod)), None)
            }
            Hold::Budget(pod) => {
                let Some(budget) = cluster.budgets_of(pod).next() else { continue };
                let culprit = Culprit::Budget(budget.key());
                // A judgement takes as long as the budget has pods.
                let known = causes.get(&culprit).map(|found| found.cause.clone());
                (culprit, known.or_else(|| lasting_cause(before, world, pod)))
            }
            Hold::PoolBudget
            | Hold::UnreadyNodes(_)
            | Hold::Limit(_)
            | Hold::UnreadyPool
            | Hold::SlowMachine => (Culprit::NodePool, None),
        };
        add(causes, before, culprit, cause.unwrap_or(Cause::Held(hold)), name);
    }
}

fn add(causes: &mut Causes, before: &Cluster, culprit: Culprit, cause: Cause, node: &Text) {
    let found =
        causes.entry(culprit).or_insert_with(|| Found { cause: cause.clone(), nodes: BTreeSet::new() });
    // Users do not know the additional nodes of AKS, which are drained last.
    if found.nodes.is_empty() || before.node(node).is_some() {
        found.nodes.insert(node.clone());
    }
    // A longer limit would not help with a lasting cause, so that one counts.
    if matches!(found.cause, Cause::Slow(_)) && !matches!(cause, Cause::Slow(_)) {
        found.cause = cause;
    }
}

/// Returns what holds a pod under a budget, unless only time is missing. The real cluster is asked first, because the user does not
/// know the pods of the simulation.
fn lasting_cause(before: &Cluster, world: &World, pod: &Arc<Pod>) -> Option<Cause> {
    let cluster = world.store().cluster();
    let siblings = || cluster.budgets_of(pod).flat_map(|budget| cluster.pods_selected_by(budget));
    let refused = siblings().find_map(|other| Some((other, world.refusal_of(&other.owner.as_ref()?.uid)?)));
    if let Some((other, refusal)) = refused {
        // A quota that is just full lets the replacement in when the old pod is gone.
        if siblings().any(|other| other.terminating()) {
            return None;
        }
        return Some(Cause::NotCreated(Arc::clone(other), refusal.clone()));
    }
    let simulated = lasting_wait(cluster, pod, world.now())?;
    let budget = before.budget(&cluster.budgets_of(pod).next()?.key());
    let mut others = budget.into_iter().flat_map(|budget| before.pods_selected_by(budget));
    let real = before.pod(&pod.key()).or_else(|| others.find(|other| other.node.is_some() && other.ready));
    if let Some((real, wait)) = real.and_then(|real| Some((real, lasting_wait(before, real, world.now())?)))
        && wait.reason == simulated.reason
    {
        return Some(Cause::Waits(Arc::clone(real), Box::new(wait)));
    }
    if simulated.reason == Reason::ReplacementPending {
        return Some(Cause::NoRoom(Arc::clone(
            siblings().find(|other| other.finds_no_node()).unwrap_or(pod),
        )));
    }
    Some(Cause::Waits(Arc::clone(pod), Box::new(simulated)))
}

/// Returns why a pod waits for its budget, unless that ends by itself.
pub fn lasting_wait(cluster: &Cluster, pod: &Pod, now: Timestamp) -> Option<Wait> {
    let (memory, clock) = (Memory::default(), Clock::new(now));
    // A simulated pod becomes Ready, however long that takes.
    let is_simulated = |pod: &Arc<Pod>| !pod.ready && pod.trouble.is_none() && pod.node.is_some();
    let mut siblings = cluster.budgets_of(pod).flat_map(|budget| cluster.pods_selected_by(budget));
    let mut thresholds = Thresholds::default();
    if siblings.any(is_simulated) {
        thresholds.starting = SignedDuration::from_hours(24);
    }
    let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
    let wait = explainer.judge(pod, &policy_of_any_drainer()).wait?;
    (wait.outlook != Outlook::WillClear && wait.reason.is_about_budgets()).then_some(wait)
}
