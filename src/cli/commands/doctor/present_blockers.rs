//! What blocks a drain now although the configuration is right, and what cannot be checked.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::{Clock, Explainer, Wait};
use drainplan_explain::memory::Attempts;
use drainplan_model::api::{
    Command, Finding, Loss, Message, Outlook, PodAction, PodPolicy, PodRule, Reason, RemedyKind, Unbudgeted,
};
use drainplan_model::cluster::{Cluster, ObjectKind, Pdb, Pod, PodKey, System};
use drainplan_planner::planner::{cause_of_end, decide_moves, extra_replica};
use jiff::Timestamp;
use serde::Serialize;

use super::repairs::Diagnosis;

/// How many Ready and unready pods of a budget are judged. The others wait for the same reason.
const MAX_JUDGED: usize = 3;

/// A sentence about a budget. Scripts read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Statement {
    pub kind: &'static str,
    pub namespace: String,
    pub name: String,
    /// The reason of the pods that wait, or why the budget is not checked.
    pub reason: &'static str,
    pub message: String,
    pub remedy: String,
    /// The command that belongs to the remedy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<Command>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// Whether an operator that drainplan knows moves the pods.
    #[serde(skip)]
    pub has_known_operator: bool,
}

impl Statement {
    pub fn new(budget: &Pdb, reason: &'static str, message: String, remedy: impl Into<String>) -> Self {
        let namespace = budget.namespace.to_string();
        let name = budget.name.to_string();
        Self {
            kind: ObjectKind::PodDisruptionBudget.name(),
            namespace,
            name,
            reason,
            message,
            remedy: remedy.into(),
            command: None,
            file: None,
            has_known_operator: false,
        }
    }
}

/// The state of budgets and pods now.
#[derive(Debug, Default)]
pub struct Present {
    pub blocked_now: Vec<Statement>,
    pub not_checked: Vec<Statement>,
    /// How many pods wait for something else than a budget, by reason.
    pub other_waits: BTreeMap<&'static str, usize>,
    /// A sentence for each pod whose move should have ended.
    pub overdue_moves: Vec<String>,
    /// A message for each Deployment to which an earlier release has added a replica.
    pub extra_replicas: Vec<Message>,
}

impl Present {
    /// Judges the pods of these budgets as a plan does, and the other pods of the cluster. `found` has the mistakes in budgets.
    pub fn of<'c>(
        cluster: &'c Cluster,
        budgets: impl Iterator<Item = &'c Arc<Pdb>>,
        found: &[Diagnosis],
        now: Timestamp,
    ) -> Self {
        let clock = Clock::new(now);
        let explainer = Explainer::without_memory(cluster, &clock);
        // Healthy pods may be blocked still when the unready ones can go.
        let mistaken = found.iter().filter(|of| of.problem.finding != Finding::BlocksUnhealthy);
        let mistaken: foldhash::HashSet<_> = mistaken.map(|of| &of.budget).collect();
        let mut present = Self::default();
        for budget in budgets.filter(|budget| !mistaken.contains(&budget.key())) {
            present.judge(cluster, &explainer, budget);
        }
        for (PodKey { namespace, name }, end) in decide_moves(&explainer, &Attempts::default(), None).endings
        {
            let cause = cause_of_end(&end);
            present
                .overdue_moves
                .push(format!("Pod {namespace}/{name} should be back in its ReplicaSet, because {cause}."));
        }
        let mut scaled: Vec<_> = cluster.workloads().filter(|of| of.surge.extra_replica).collect();
        scaled.sort_by_key(|of| (&of.namespace, &of.name));
        present.extra_replicas.extend(scaled.into_iter().map(|of| extra_replica(of)));
        // The pods that only wait for their turn block nothing.
        let policy = PodPolicy { unbudgeted: Some(Unbudgeted::AllAtOnce), ..PodPolicy::default() };
        let waits = cluster
            .pods()
            .filter(|pod| pod.node.is_some())
            .filter_map(|pod| explainer.judge(pod, &policy).wait);
        for wait in waits.filter(|wait| !wait.reason.is_about_budgets() && wait.reason != Reason::Terminating)
        {
            *present.other_waits.entry(wait.reason.as_str()).or_default() += 1;
        }
        present
    }

    fn judge(&mut self, cluster: &Cluster, explainer: &Explainer<'_>, budget: &Pdb) {
        let is_of_system = budget::selected(cluster, budget).next().is_some_and(|pod| System::runs(pod));
        let statement = |wait: Wait| Statement {
            has_known_operator: is_of_system && wait.reason == Reason::AwaitingOperator,
            command: wait.command,
            ..Statement::new(budget, wait.reason.as_str(), wait.message.whole(), wait.remedy)
        };
        match worst_wait(cluster, explainer, budget) {
            // No operator moves a single instance without harm.
            Some(wait) if wait.reason == Reason::AwaitingOperator && wait.remedy_kind != RemedyKind::Wait => {
                self.blocked_now.push(statement(wait));
            }
            Some(wait)
                if wait.reason == Reason::AwaitingOperator
                    && let Some(node) = held_from_karpenter(cluster, budget) =>
            {
                let message = format!(
                    "PDB {}/{} allows no eviction until an operator has moved its pod. Karpenter begins no drain of node {node} \
                     meanwhile, so it never replaces that node.",
                    budget.namespace, budget.name
                );
                let remedy = "when the node has drifted, cordon it, so that the operator moves the pod";
                let statement = Statement::new(budget, wait.reason.as_str(), message, remedy);
                self.not_checked
                    .push(Statement { command: Some(Command::kubectl(["cordon", node])), ..statement });
            }
            // Nobody knows whether the operator acts, or the new pods become Ready.
            Some(wait) if wait.reason == Reason::AwaitingOperator || wait.outlook == Outlook::WillClear => {
                self.not_checked.push(statement(wait));
            }
            Some(wait) => self.blocked_now.push(statement(wait)),
            None if budget.status.disruptions_allowed > 0 => {}
            None => {
                let state = explainer.budget_state(budget);
                self.not_checked.extend(state.best_case.unread_scales.first().map(|(_, owner)| {
                    let message =
                        format!("The number of replicas of {} {} is unknown.", owner.kind, owner.name);
                    Statement::new(
                        budget,
                        "ScaleUnknown",
                        message,
                        "get the permission to read its scale, or add it to the files",
                    )
                }));
            }
        }
    }
}

/// Returns a node that Karpenter leaves alone because of a budget, and whose pod nobody has a reason to move.
fn held_from_karpenter<'c>(cluster: &'c Cluster, budget: &'c Pdb) -> Option<&'c str> {
    let held = budget::selected(cluster, budget).filter(|pod| budget::holds_for_karpenter(cluster, pod));
    let mut nodes = held.filter_map(|pod| cluster.node(pod.node.as_ref()?));
    let node =
        nodes.find(|node| node.is_of_karpenter() && !node.unschedulable && !node.has_removal_taint())?;
    Some(&node.name)
}

/// Returns the worst reason why pods wait for a budget, in a plan that refuses no pod itself.
fn worst_wait(cluster: &Cluster, explainer: &Explainer<'_>, budget: &Pdb) -> Option<Wait> {
    let evicts_all =
        PodRule { action: Some(PodAction::Evict), allow: Loss::BY_EVICTION.to_vec(), ..PodRule::default() };
    let policy = PodPolicy { rules: vec![evicts_all], ..PodPolicy::default() };
    let is_evicted =
        |pod: &&Arc<Pod>| pod.node.is_some() && !pod.stays() && !pod.terminating() && !pod.finished();
    let pods =
        |ready| budget::selected(cluster, budget).filter(is_evicted).filter(move |pod| pod.ready == ready);
    let pods = pods(false).take(MAX_JUDGED).chain(pods(true).take(MAX_JUDGED));
    let waits = pods.filter_map(|pod| explainer.judge(pod, &policy).wait);
    waits.filter(|wait| wait.reason.is_about_budgets()).min_by_key(|wait| std::cmp::Reverse(wait.outlook))
}
