//! The sentences about the causes of a result. Each remedy is possible with the provider of the pool.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::Wait;
use drainplan_explain::scheduler::{is_predictable, is_tied_to, unmodelled};
use drainplan_model::api::words::{count, list, number, plural};
use drainplan_model::api::{Command, Message, Problem, Reason, Remedy, RemedyKind};
use drainplan_model::cluster::{
    BudgetKey, Cluster, Operator, Pod, Requirement, Text, Unmodelled, WorkloadKind,
};
use drainplan_planner::planner::{remedies, workload_name};
use jiff::Timestamp;

use super::holds;
use crate::forecast::answer::objects::{ObjectName, PoolProblem};
use crate::forecast::answer::plan::span;
use crate::forecast::courses::causes::{Cause, Culprit, Found, Slow};
use crate::forecast::question::pool::Pool;
use crate::forecast::question::providers::Provider;
use crate::forecast::question::strategy::NewNodes;
use crate::forecast::trials::budgets::{Unavailable, patch};
use crate::forecast::trials::faster::Faster;
use crate::simulate::Refusal;

/// Writes the problems of one pool.
pub struct Writer<'w> {
    /// The cluster at the start.
    pub cluster: &'w Cluster,
    pub now: Timestamp,
    pub pool: &'w Pool<'w>,
    pub faster: &'w BTreeMap<BudgetKey, Faster>,
    /// Whether replacements start first.
    pub is_helped: bool,
}

/// Names the nodes that a culprit holds.
pub fn held(found: &Found) -> String {
    format!("{} {}", plural(found.nodes.len(), "node", "nodes"), list(&Vec::from_iter(&found.nodes)))
}

impl Writer<'_> {
    /// Describes a culprit as an error.
    pub fn error(&self, culprit: &Culprit, found: &Found) -> PoolProblem {
        let held = held(found);
        let object = match culprit {
            Culprit::Budget(key) => ObjectName::of_budget(key),
            Culprit::Workload(object) => object.clone(),
            Culprit::AnnotatedNodes | Culprit::UninitializedNodes | Culprit::NodePool => {
                ObjectName::of_pool(self.pool.name)
            }
        };
        let name = object.listed();
        let blocks = format!("PDB {name} blocks {held}");
        let problem = match &found.cause {
            Cause::Waits(pod, wait) => self.of_wait(pod, wait).titled(blocks),
            Cause::Slow(slow) => self.of_slow_budget(slow),
            Cause::NoRoom(pod) => self.of_missing_room(pod).titled(blocks),
            Cause::NotCreated(pod, refusal) => {
                let workload = workload_name(self.cluster, pod);
                let text =
                    format!("The PDB waits for a replacement of {workload}, which does not come: {refusal}.");
                Problem::error(Reason::ReplacementMissing, Message::from(text).with(for_refusal(refusal)))
                    .titled(blocks)
            }
            Cause::NotEvicted(refusal) => {
                let text = format!("The pods of {name} on {held} cannot be evicted: {refusal}");
                Problem::error(Reason::AdmissionUnavailable, Message::from(text).with(for_refusal(refusal)))
            }
            Cause::Stops(pod) => self.of_slow_stop(pod, &name, &held),
            Cause::DiesWithNode if let Some(no_drain) = self.pool.strategy.no_drain => {
                holds::of_undrained_pods(no_drain, &name, &held)
            }
            Cause::DiesWithNode => holds::of_tolerating_pods(&name, &held),
            Cause::Held(hold) => {
                holds::describe((self.cluster, self.now), self.pool, hold, &name, found, &held)
            }
        };
        let advised_allowance = object.budget().and_then(|key| Some(self.faster.get(&key)?.allowance));
        PoolProblem { advised_allowance, ..PoolProblem::new(object, problem.on(&found.nodes)) }
    }

    fn of_wait(&self, pod: &Pod, wait: &Wait) -> Problem {
        let is_waiting_for_cordon =
            wait.reason == Reason::AwaitingOperator && wait.remedy_kind == RemedyKind::Wait;
        if is_waiting_for_cordon && self.pool.provider == Provider::Karpenter {
            let text = format!(
                "The PDB allows no eviction until an operator has moved pod {}/{}. The operator waits for a drain, and Karpenter \
                 begins none while the PDB allows no eviction.",
                pod.namespace, pod.name
            );
            let cordon = pod.node.as_deref().map(|node| Command::kubectl(["cordon", node]));
            let remedy =
                Remedy::other("when the node has drifted, cordon it, so that the operator moves the pod");
            return Problem::error(wait.reason, Message::from(text).with(remedy.by(cordon)));
        }
        if is_waiting_for_cordon {
            let text = format!(
                "The PDB allows no eviction until an operator has moved pod {}/{}, and that has not happened in time. A database \
                 needs a replica on a node that is not cordoned.",
                pod.namespace, pod.name
            );
            return Problem::error(wait.reason, Message::from(text).with(empty_first()));
        }
        let remedy = remedies::for_pod(wait.next_step(), wait.reason, &pod.namespace, &wait.budgets);
        Problem::error(wait.reason, wait.message.clone().with(remedy))
    }

    fn of_slow_budget(&self, slow: &Slow) -> Problem {
        let Slow { node, pod, pods, left, seconds: limit, starts, stops } = slow;
        let cluster = self.cluster;
        let Some(budget) = cluster.budgets_of(pod).next() else {
            return Problem::error(Reason::BudgetExhausted, "");
        };
        let name = format!("{}/{}", budget.namespace, budget.name);
        let allowed = Unavailable::of(cluster, budget, self.now).map_or(1, |of| of.allowed.max(1));
        let set = pod.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid));
        let set = set.filter(|workload| workload.kind == WorkloadKind::StatefulSet);
        let min_ready =
            set.filter(|set| !set.ordinals.parallel).map_or(0, |set| i64::from(set.min_ready_seconds));
        // A pod with a fixed name is created again only when the old one is gone.
        let each = starts + set.map_or(0, |_| *stops).max(min_ready);
        // The numbers alone must explain the failure, or the sentence adds what does.
        let waits = i64::from((number(*pods) - 1).max(0) / allowed).saturating_mul(each);
        let besides = if waits >= *limit {
            String::new()
        } else if waits.saturating_add(*stops) >= *limit {
            format!(", which take {} to stop", span(*stops))
        } else {
            ", which also wait for those of other nodes".to_owned()
        };
        let why = if min_ready > *stops { " (with the minReadySeconds of their StatefulSet)" } else { "" };
        let pace = format!(
            "PDB {name} lets {} go every {}{why}, and node {node} has {pods} of them",
            count(allowed, "pod"),
            span(each)
        );
        let grace_period = if self.pool.provider == Provider::Karpenter {
            self.pool.timeout_of(cluster, node)
        } else {
            None
        };
        let text = match grace_period {
            Some(period) => format!(
                "{pace}. Karpenter deletes {left} of them after {}, which is the node's terminationGracePeriod of {} minus their own \
                 grace period of {}",
                span(*limit),
                span(period),
                span(pod.grace_seconds.into())
            ),
            None => format!(
                "{pace}{besides}: after {}, {left} {} still there",
                span(*limit),
                plural(*left, "is", "are")
            ),
        };
        let pool = self.pool.name;
        let tried = self.faster.get(&budget.key()).map(|Faster { field, value, longest_drain, .. }| {
            let gain = match longest_drain {
                Some(seconds) => format!("the longest drain in pool {pool} takes {}", span(*seconds)),
                None => format!("its pods leave pool {pool} in time"),
            };
            Remedy::edit_budget(format!("in PDB {name} write {field}: {value}, with which {gain}"))
                .by(Some(patch(budget, field, *value)))
        });
        let longer = self.pool.strategy.longer_timeout.map(Remedy::other);
        let mut remedies: Vec<Remedy> = tried.into_iter().chain(longer).collect();
        if remedies.is_empty() {
            remedies.push(empty_first());
        }
        Problem::error(Reason::BudgetExhausted, remedies.into_iter().fold(Message::from(text), Message::with))
    }

    fn of_missing_room(&self, pod: &Arc<Pod>) -> Problem {
        let cluster = self.cluster;
        let workload = workload_name(cluster, pod);
        let mut replicas = cluster.budgets_of(pod).flat_map(|budget| cluster.pods_selected_by(budget));
        let is_tied = |pod: &Arc<Pod>| {
            pod.node
                .as_ref()
                .and_then(|name| cluster.node(name))
                .is_some_and(|node| is_tied_to(cluster, pod, node))
        };
        let deleted = &cluster.intermediaries().admission.deleted_claims;
        let unknown = unmodelled(cluster, pod)
            .filter(|what| *what != Unmodelled::UnknownVolume && !is_predictable(cluster, pod));
        let unknown = unknown
            .map(|what| format!("{}, so the forecast cannot tell whether it finds a node", what.words().1));
        let rare_label = self.rare_label_of_volume(pod).map(|key| {
            format!("uses a volume that requires the node label {key}, and not all nodes of the pool have that label")
        });
        let (why, remedy) = if pod.lasting_claims().any(|claim| deleted.contains(&claim)) {
            (
                "needs a PersistentVolumeClaim that is being deleted",
                "save the data, and give the workload a new claim before the upgrade",
            )
        } else if let Some(unknown) = &unknown {
            (unknown.as_str(), "check that a new node of the pool takes such a pod")
        } else if replicas.any(is_tied) {
            (
                "is tied to a node that no longer exists, by a local volume or its spec",
                "move each tied pod and its data to another pool before the upgrade",
            )
        } else if let Some(why) = &rare_label {
            (
                why.as_str(),
                "let the pool give that label to its new nodes, or move the data to another volume",
            )
        } else if !self.pool.strategy.adds_nodes_first() {
            let remedy = match self.pool.strategy.new_nodes {
                NewNodes::Pool { .. } => {
                    "let the new pool come first, as with create_before_destroy, or give these pods room in another pool"
                }
                _ => "use a strategy that adds nodes first, or give these pods room in another pool",
            };
            ("fits on no other node, and no new one comes before the drain", remedy)
        } else {
            (
                "fits on no node, not even on a new one",
                "add nodes before the upgrade, or relax the pod's affinity, topology spread, selector or requests",
            )
        };
        let text = format!("The PDB waits for a replacement of {workload}, which {why}.");
        Problem::error(Reason::ReplacementPending, Message::from(text).with(Remedy::other(remedy)))
    }

    /// Returns a label that a volume of a pod requires, and that a new node of the pool may lack.
    fn rare_label_of_volume(&self, pod: &Pod) -> Option<&Text> {
        let volumes = pod.lasting_claims().filter_map(|claim| self.cluster.volumes.of_claim(&claim));
        let mut wishes =
            volumes.flat_map(|volume| volume.nodes.iter()).flat_map(|term| &term.labels.requirements);
        let is_rare = |wish: &&Requirement| {
            wish.operator == Operator::In
                && self.pool.members.iter().any(|node| node.labels.get(&wish.key).is_none())
        };
        wishes.find(is_rare).map(|wish| &wish.key)
    }

    fn of_slow_stop(&self, pod: &Pod, workload: &str, held: &str) -> Problem {
        if self.cluster.is_on_unready_node(pod) {
            let text = format!(
                "{workload} has a pod on {held}, and a kubelet that is not Ready confirms the end of no pod"
            );
            let remedy = Remedy::other("repair or remove the nodes that are not Ready before the upgrade");
            return Problem::error(Reason::KubeletUnreachable, Message::from(text).with(remedy));
        }
        if let Some(real) = self.cluster.pod(&pod.key()).filter(|real| real.terminating()) {
            let text = format!(
                "Pod {}/{} on {held} is terminating already, and does not end",
                real.namespace, real.name
            );
            let explain =
                Command::drainplan(["explain", "pod", &format!("{}/{}", real.namespace, real.name)]);
            return Problem::error(
                Reason::TerminatingOverdue,
                Message::from(text).with(Remedy::run("see why", explain)),
            );
        }
        if pod.finished() && pod.has_foreign_finalizer() {
            let text = format!(
                "{workload} has a pod on {held} that stays until its finalizers are removed: {}",
                list(&pod.finalizers)
            );
            let remedy = Remedy::other("check that the controller of each finalizer runs");
            return Problem::error(Reason::FinalizerHolds, Message::from(text).with(remedy));
        }
        let text = format!(
            "{workload} has a pod on {held} that takes longer to stop than {} waits. Its grace period is {}",
            self.pool.provider.name(),
            span(pod.grace_seconds.into())
        );
        let remedies = [Remedy::other("shorten its terminationGracePeriodSeconds, and any preStop hook")];
        let longer = self.pool.strategy.longer_timeout.map_or_else(empty_first, Remedy::other);
        Problem::error(
            Reason::Terminating,
            remedies.into_iter().chain([longer]).fold(Message::from(text), Message::with),
        )
    }
}

fn for_refusal(refusal: &Refusal) -> Remedy {
    match refusal {
        Refusal::Quota(namespace, name, _) => Remedy::run(
            "raise the quota above what is used",
            Command::on_object("describe", "resourcequota", namespace, name),
        ),
        Refusal::Unspecified(..) => {
            Remedy::other("give each container this amount, by the template or by a LimitRange")
        }
        Refusal::Webhook(..) => Remedy::other(
            "let the webhook leave out its own namespace, and run it with two replicas under a PDB",
        ),
        Refusal::NoNode(_) => Remedy::other("replace nodeName by a nodeSelector that new nodes match"),
        Refusal::Attached(_) => {
            Remedy::other("give each pod a volume of its own, or let the PDB release them together")
        }
        Refusal::Untried => {
            Remedy::other("delete one of its pods before the upgrade, and see that the new one is Ready")
        }
        Refusal::RunsOnce => Remedy::other("wait until these pods have finished"),
        Refusal::Failing(_) | Refusal::Missing => {
            Remedy::other("let the controller create its pods again; its events say what prevents that")
        }
    }
}

/// The remedy that needs no setting of the provider.
fn empty_first() -> Remedy {
    Remedy::other(
        "add a new pool, and empty the old nodes with kubectl drainplan drain or a DrainPlan, which can wait longer",
    )
}
