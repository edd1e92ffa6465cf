//! Two nodes never block each other for long: the younger one is uncordoned.
//!
//! Two nodes block each other when nothing happens on both, each has a pod whose budget waits for a replacement
//! without a node, and each replacement would fit on the other node if that were uncordoned. This checks only budgets
//! without other problems: they allow one eviction and select one Deployment that has all its pods.

use std::collections::BTreeMap;

use drainplan_explain::budget::{self, Cause};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase};
use drainplan_model::cluster::{Amount, Node, Pdb, Pod, Text};
use drainplan_planner::planner::Decisions;
use drainplan_simulate::simulate::{ScenarioStep, TraceEvent, World};
use jiff::{SignedDuration, Timestamp};

use super::evictions::holder;
use super::nodes::is_marked_as_kept;
use super::seen::Seen;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    GIVES_WAY = "7 of two nodes that block each other the younger is uncordoned";
}
/// A node is uncordoned for a replacement that has waited this long. The rest is time to learn about it.
const MIN_WAIT: SignedDuration = SignedDuration::from_secs(5);

#[derive(Default)]
pub struct Deadlocks {
    /// Since when two nodes block each other.
    since: BTreeMap<(Text, Text), Timestamp>,
    /// When the newest pod without a node was created.
    newest: Option<Timestamp>,
    /// When each process became the leader, and when it decided first after that.
    decides: BTreeMap<usize, (Timestamp, Timestamp)>,
    /// Whether permission to evict is missing. Then other messages come first.
    unsure: bool,
}

impl Deadlocks {
    /// Records which nodes block each other.
    pub fn follow(&mut self, world: &World, seen: &mut Seen) {
        let unbound = |pod: &&std::sync::Arc<Pod>| pod.unschedulable.is_some() && pod.node.is_none();
        self.newest = world.store().pods().filter(unbound).filter_map(|pod| pod.created).max();
        let waiting: Vec<(&Node, Vec<&Pod>)> = if self.newest.is_some() { stuck(world) } else { Vec::new() };
        let mut since = BTreeMap::new();
        for (number, (one, lacking)) in waiting.iter().enumerate() {
            for (other, others) in waiting.iter().skip(number + 1) {
                if helps(other, lacking) && helps(one, others) {
                    let pair = (one.name.clone(), other.name.clone());
                    let known = self.since.get(&pair).copied();
                    if known.is_none() {
                        seen.one("two nodes wait on each other".to_owned());
                    }
                    since.insert(pair, known.unwrap_or(world.now()));
                }
            }
        }
        self.since = since;
    }

    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::StepApplied(ScenarioStep::RevokePermission) => {
                self.unsure = true;
                Ok(())
            }
            TraceEvent::Decided { process, moment, decisions } if !self.unsure => {
                let Some(decider) = world.processes().get(*process) else { return Ok(()) };
                let known = decider.behind_since(moment.wall);
                let yields = world.store().plans().filter_map(|plan| plan.status.as_ref());
                let last = yields.flat_map(|status| &status.notes.yielded).map(|node| node.at.0).max();
                let led = world.led_since(*process);
                let first = self.decides.entry(*process).or_insert((led, moment.wall));
                if first.0 != led {
                    *first = (led, moment.wall);
                }
                let changed = [Some(first.1.max(led)), self.newest, last].into_iter().flatten().max();
                // An eviction without an answer may have freed its node.
                let may_be_freed = |node: &Text| {
                    let mut pods = decider.reconciler().cluster().pods_on(node);
                    pods.any(|pod| decider.reconciler().memory().evictions.is_in_flight(&pod.uid))
                };
                for ((one, other), since) in &self.since {
                    let since = changed.map_or(*since, |changed| changed.max(*since));
                    let long =
                        known.duration_since(since) > MIN_WAIT && !may_be_freed(one) && !may_be_freed(other);
                    hold(GIVES_WAY, !(long && goes_on(decisions, one) && goes_on(decisions, other)), || {
                        format!(
                            "{one} and {other} wait on each other since {since}, and both go on at {known}"
                        )
                    })?;
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }
}

fn goes_on(decisions: &Decisions, node: &str) -> bool {
    let drains = |status: &DrainPlanStatus| {
        status.nodes.iter().any(|of| of.name == *node && of.phase == NodePhase::Draining)
    };
    decisions.plans.iter().filter_map(|decision| decision.status.as_ref()).any(drains)
}

/// Returns the nodes that are being drained without progress, each with the replacements that it waits for.
fn stuck(world: &World) -> Vec<(&Node, Vec<&Pod>)> {
    let cluster = world.store().cluster();
    let mut stuck = Vec::new();
    for node in cluster.nodes() {
        let is_drained = holder(world, &node.name).is_some_and(|plan| drains(plan, node));
        if !is_drained || cluster.pods_on(&node.name).any(|pod| pod.terminating()) {
            continue;
        }
        let lacking: Vec<&Pod> =
            cluster.pods_on(&node.name).flat_map(|pod| replacements(world, pod)).collect();
        if !lacking.is_empty() {
            stuck.push((&**node, lacking));
        }
    }
    stuck
}

/// Whether the plan drains the node, can evict from it now, and has no special settings.
fn drains(plan: &DrainPlan, node: &Node) -> bool {
    let spec = &plan.spec;
    let selected = match &spec.nodes.selector {
        Some(selector) => selector
            .match_labels
            .iter()
            .all(|(key, value)| node.labels.get(key).is_some_and(|found| **found == **value)),
        None => spec.nodes.names.iter().any(|name| **name == *node.name),
    };
    let record = plan.status.iter().flat_map(|status| &status.nodes).find(|of| *of.uid == *node.uid);
    selected
        && node.unschedulable
        && !spec.suspend
        && spec.windows.is_empty()
        && spec.exclusions.is_empty()
        && spec.pod_policy().rules.is_empty()
        // Pods that wait for a surge or an operator have their own timeouts.
        && !spec.pod_policy().surges()
        && plan.metadata.deletion_timestamp.is_none()
        && record.is_some_and(|record| record.phase == NodePhase::Draining && record.awaiting_operators.is_empty())
}

/// Returns the replacements without a node that a pod's eviction waits for, if there is no other reason.
fn replacements<'w>(world: &'w World, pod: &'w Pod) -> Vec<&'w Pod> {
    let cluster = world.store().cluster();
    let plain = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "ReplicaSet")
        && pod.empty_dirs().next().is_none()
        && pod.placement.as_ref().is_none_or(|of| of.tolerations.is_empty() && of.apart.is_empty());
    let mut budgets = cluster.budgets_of(pod);
    let (Some(budget), None) = (budgets.next(), budgets.next()) else { return Vec::new() };
    if !plain || !is_plain(world, budget, pod) || budget::verdict(cluster, pod).cause != Cause::Exhausted {
        return Vec::new();
    }
    let lacks = |of: &&Pod| of.node.is_none() && of.unschedulable.is_some() && !of.terminating();
    budget::selected(cluster, budget).map(AsRef::as_ref).filter(lacks).collect()
}

/// Whether the budget allows one eviction and selects one owner that has all its pods.
fn is_plain(world: &World, budget: &Pdb, pod: &Pod) -> bool {
    let cluster = world.store().cluster();
    let pods: Vec<&Pod> = budget::selected(cluster, budget).map(AsRef::as_ref).collect();
    let living = pods.iter().filter(|of| !of.terminating() && !of.finished()).count();
    let wanted = pod.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid));
    let reported = budget.status.disruptions_allowed;
    budget.max_unavailable == Some(Amount::Int(1))
        && pods.iter().all(|of| of.owner == pod.owner)
        && wanted.is_some_and(|wanted| usize::try_from(wanted.replicas) == Ok(living))
        && budget::recompute(cluster, budget, world.now()).numbers.disruptions_allowed == reported
}

/// Whether one of the pods fits on the node when that is uncordoned.
fn helps(node: &Node, lacking: &[&Pod]) -> bool {
    let ours = !node.is_cordoned_by_others() && !is_marked_as_kept(node);
    let may = |pod: &&Pod| pod.placement.as_ref().is_none_or(|placement| placement.admits(node));
    ours && &*node.ready == "True" && lacking.iter().any(may)
}
