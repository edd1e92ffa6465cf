//! Pods that operators move: the other pods of the node wait for a reaction, but not forever, and requests are not
//! repeated too often. All judged by what the process knew.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_explain::budget::{self, Cause};
use drainplan_explain::memory::{Evictions, Memory};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, NodePhase, NodeStatus, PodAction, condition};
use drainplan_model::cluster::{BudgetKey, Claim, Cluster, Pod, PodKey, Text};
use drainplan_planner::planner::{Decision, Evict};
use drainplan_simulate::simulate::{TraceEvent, World};
use jiff::{SignedDuration, Timestamp};

use super::statuses::has_action;
use crate::coverage::rules;
use crate::verdict::{Verdict, hold};

rules! {
    FIRST = "the other pods of a node stay until its operators have reacted";
    BOUNDED = "a node is uncordoned when its operators have not reacted in time";
    RARELY = "requests for an operator are at least 30 s apart";
    ONLY = "only pods of operators are evicted against their budget";
}

/// Minimum time between two requests for an operator.
const PAUSE: SignedDuration = SignedDuration::from_secs(30);

/// Pods whose budget never allows an eviction, and the state of that budget.
type Stuck = BTreeMap<PodKey, (Text, BudgetKey, i64)>;

#[derive(Default)]
pub struct Operators {
    /// Pods whose eviction an operator has denied.
    reacted: BTreeSet<Text>,
    /// Pods whose operators have not reacted since their node was started, by the uids of plan and node.
    silent: BTreeMap<(String, String), Stuck>,
}

impl Operators {
    pub fn judge(&mut self, world: &World, fact: &TraceEvent) -> Verdict {
        match fact {
            TraceEvent::OperatorReacted { pod } => {
                self.reacted.insert(pod.clone());
                Ok(())
            }
            TraceEvent::EvictionSent { process, eviction } if eviction.signals_operator => {
                let Some(sender) = world.processes().get(*process) else { return Ok(()) };
                asked(world, sender.reconciler().cluster(), sender.reconciler().memory(), eviction)
            }
            TraceEvent::Decided { process, moment, decisions } => {
                let Some(decider) = world.processes().get(*process) else { return Ok(()) };
                let (cluster, memory) = (decider.reconciler().cluster(), decider.reconciler().memory());
                for plan in decider.reconciler().plans().view().readable {
                    let mut of = decisions.plans.iter();
                    let of = of.find(|decision| Some(&decision.uid) == plan.metadata.uid.as_ref());
                    if let Some(decision) = of {
                        self.decided((cluster, memory), &plan, decision, moment.wall)?;
                    }
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn decided(
        &mut self,
        (cluster, memory): (&Cluster, &Memory),
        plan: &DrainPlan,
        decision: &Decision,
        now: Timestamp,
    ) -> Verdict {
        // An injected refusal can look like the denial by an operator's webhook.
        for silent in self.silent.values_mut() {
            silent.retain(|_, (uid, ..)| {
                memory.evictions.refusal(uid).is_none_or(|refusal| refusal.code != 422)
            });
        }
        let Some(status) = &decision.status else { return Ok(()) };
        for node in status.nodes.iter().filter(|node| node.phase == NodePhase::Draining) {
            let here = stuck(cluster, &node.name, now);
            let of = (decision.uid.clone(), node.uid.clone());
            if drains(plan.status.as_ref(), node) {
                if let Some(silent) = self.silent.get_mut(&of) {
                    silent.retain(|pod, as_then| {
                        here.get(pod) == Some(as_then) && !self.reacted.contains(&as_then.0)
                    });
                }
            } else if !plan.spec.pod_policy().evicts_others() {
                self.silent.insert(of, here);
            }
            in_time((cluster, memory), plan, status, node, now)?;
        }
        for eviction in decision.requests.iter().filter_map(|action| action.evicts()) {
            self.evicts((cluster, memory), plan, eviction, now)?;
        }
        Ok(())
    }

    /// Checks an ordinary eviction while an operator has not reacted.
    fn evicts(
        &self,
        (cluster, memory): (&Cluster, &Memory),
        plan: &DrainPlan,
        eviction: &Evict,
        now: Timestamp,
    ) -> Verdict {
        let uid = plan.metadata.uid.clone().unwrap_or_default();
        let node = cluster.node(&eviction.node).map_or_default(|node| node.uid.to_string());
        let silent = self.silent.get(&(uid, node)).into_iter().flatten();
        let mut silent = silent.filter(|(pod, _)| **pod != eviction.pod);
        // A storage operator, whose pod has no claim, waits until the other pods are gone. It is asked before they go.
        let claims = |key: &PodKey| cluster.pod(key).is_some_and(|pod| !pod.claims.is_empty());
        let was_asked = |uid: &str| memory.evictions.refusal(uid).is_some_and(|of| of.signals_operator);
        let first = silent.find(|(pod, (uid, ..))| claims(pod) || !was_asked(uid));
        let may_leave = eviction.signals_operator
            || is_beside_its_primary(cluster, eviction)
            || is_last_try(plan, &eviction.node, now);
        hold(FIRST, may_leave || first.is_none(), || {
            format!("{} is evicted from {}, and {first:?} is as it was", eviction.uid, eviction.node)
        })
    }
}

/// Whether the evicted pod is a replica on the node of its primary, whose operator may wait for it.
fn is_beside_its_primary(cluster: &Cluster, eviction: &Evict) -> bool {
    let Some(replica) = cluster.pod(&eviction.pod) else { return false };
    let mut siblings =
        cluster.pods_on(&eviction.node).filter(|pod| pod.owner == replica.owner && pod.uid != replica.uid);
    siblings.any(|pod| pod.labels.get("app").is_some_and(|app| app.ends_with("-primary")))
}

/// Whether no further try follows for the operators of a node. Of an only try, the second half counts.
fn is_last_try(plan: &DrainPlan, name: &str, now: Timestamp) -> bool {
    let mut nodes = plan.status.iter().flat_map(|status| &status.nodes);
    let Some(node) = nodes.find(|node| node.name == name) else { return false };
    let timeout = plan.spec.node_timeout().value();
    let patience = plan.spec.operator_timeout().value();
    match node.times_unanswered {
        0 => {
            patience >= timeout
                && node.started_at.as_ref().is_some_and(|at| now.duration_since(at.0) >= timeout / 2)
        }
        1 => patience * 2 >= timeout,
        _ => true,
    }
}

fn asked(world: &World, cluster: &Cluster, memory: &Memory, eviction: &Evict) -> Verdict {
    let (pod, now) = (cluster.pod(&eviction.pod), world.now());
    let has_rule = pod.is_some_and(|pod| has_action(world, pod, PodAction::AwaitOperator));
    let managed =
        pod.is_none_or(|pod| cluster.budgets_of(pod).any(|of| budget::operator(cluster, of, pod).is_some()));
    hold(ONLY, managed || has_rule, || format!("{} is asked to go, and no operator moves it", eviction.uid))?;
    let refusal = memory.evictions.refusal(&eviction.uid).filter(|refusal| refusal.signals_operator);
    let rested = refusal.is_none_or(|refusal| now.duration_since(refusal.at) >= PAUSE);
    hold(RARELY, rested, || format!("{} is asked to go again after {refusal:?}", eviction.uid))
}

/// Checks that a status does not keep a node Draining after `timeouts.operator`.
fn in_time(
    (cluster, memory): (&Cluster, &Memory),
    plan: &DrainPlan,
    status: &DrainPlanStatus,
    node: &NodeStatus,
    now: Timestamp,
) -> Verdict {
    let Some(since) = node.awaiting_operators_since.as_ref() else { return Ok(()) };
    let claimed = cluster.node(&node.name).is_some_and(|node| {
        let claim = Claim::on(node);
        node.unschedulable && claim.is_some_and(|claim| Some(claim.uid) == plan.metadata.uid.as_deref())
    });
    let stalled = status.conditions.iter().any(|found| found.type_ == condition::STALLED);
    let late =
        now.duration_since(since.0) >= plan.spec.operator_timeout().value() * (1 << node.times_unanswered);
    let answered = |uid: &String| memory.evictions.refusal(uid).is_some_and(|of| of.signals_operator);
    let known = node.awaiting_operators.iter().any(answered);
    let is_stopped = stalled || plan.spec.suspend || plan.metadata.deletion_timestamp.is_some();
    hold(BOUNDED, !(claimed && late && known) || is_stopped, || {
        format!("{} waits for the operators of {:?} since {}", node.name, node.awaiting_operators, since.0)
    })
}

/// Whether the node was Draining in the previous status.
fn drains(before: Option<&DrainPlanStatus>, node: &NodeStatus) -> bool {
    let mut nodes = before.into_iter().flat_map(|status| &status.nodes);
    nodes.any(|old| old.uid == node.uid && old.phase == NodePhase::Draining)
}

/// Returns the pods of a node whose budget belongs to an operator and never allows an eviction.
fn stuck(cluster: &Cluster, node: &str, now: Timestamp) -> Stuck {
    let of = |pod: &Pod| {
        let mut budgets = cluster.budgets_of(pod);
        let (Some(budget), None) = (budgets.next(), budgets.next()) else { return None };
        let state = || budget::state(cluster, &Evictions::default(), budget, &[], now);
        let never = budget.operator.is_some() && state().best_case.never_allows;
        let held = never && budget::verdict(cluster, pod).cause == Cause::Exhausted;
        held.then(|| (pod.key(), (pod.uid.clone(), budget.key(), budget.generation)))
    };
    cluster.pods_on(node).filter(|pod| !pod.terminating()).filter_map(|pod| of(pod)).collect()
}
