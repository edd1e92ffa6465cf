//! The status of a `DrainPlan`.

use std::sync::Arc;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::{Condition, Time};
use kube::KubeSchema;
use serde::{Deserialize, Serialize, Serializer};

use super::lenient::is_zero;
use super::migration::notes::StoredNotes;
use super::migration::{schema, status_names};
use super::notes::Notes;
use super::{
    CanaryPhase, CheckStatus, JobStatus, LastRun, LongestWait, MaintenanceStatus, Message, MovedOwner,
    NeedState, Needs, NodeCounts, NodeNames, NodePhase, NodeReason, NodeUpdate, Outlook, PlanPhase,
    PlanWarning, Problem, Problems, RemedyKind, StopEnd, StoppingNode, WaitingFor, condition, enum_values,
    lenient, shared,
};

/// What the controller has done, and what it waits for.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
// With `remote`, serde derives functions instead of its traits, so that `migration/status.rs` can complete what it has read.
#[serde(rename_all = "camelCase", remote = "Self")]
#[schemars(rename = "DrainPlanStatus", transform = enum_values::describe, transform = schema::status)]
pub struct DrainPlanStatus {
    /// Generation of the spec that this status describes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub observed_generation: Option<i64>,
    /// The state of the plan in one word, for people. Programs should read the conditions.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub phase: Option<PlanPhase>,
    /// Number of the current run of a repeating plan, counted from 1.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub run: Option<i32>,
    /// When the plan was first allowed to start nodes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub started_at: Option<Time>,
    /// Since when the plan is suspended.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub suspended_at: Option<Time>,
    /// When the plan ended. A plan that repeats never has this field.
    #[serde(default, deserialize_with = "lenient::optional_time", skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Time>,
    /// The last run that has ended. Only a plan that repeats has this field.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub last_run: Option<LastRun>,
    /// Up to nine runs before lastRun, the latest first.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub earlier_runs: Vec<LastRun>,
    /// Since when the plan has been idle: no node is in progress, and no node can start.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub idle_since: Option<Time>,
    /// Names in spec.nodes.names that match no node.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing_nodes: Vec<String>,
    /// When the plan will end if nothing changes. The field is absent if a node is expected to fail, or if the cluster is too large to be
    /// simulated.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub expected_end: Option<Time>,
    /// When the next window opens.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub next_window: Option<Time>,
    /// How many nodes are done, such as 5/12.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub progress: Option<String>,
    /// What blocks the plan or its next run: a PodDisruptionBudget, a reason such as LocalData, a check, a failed node, or a number of
    /// nodes. "+2" stands for two more.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub blocked_on: Option<String>,
    /// What a person should know about the plan now, with what helps. `kubectl drainplan status` shows this list.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub problems: Option<Problems>,
    /// Why the next pending node does not start. The field is absent when no node is pending.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub waiting_for: Option<WaitingFor>,
    /// The nodes that need maintenance. Only a plan with nodes.when or repeat: WhenNeeded has this field.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub needs: Option<Needs>,
    /// Up to 10 warnings about risks that the plan has taken. With preflightOnly, these are risks that the plan would take.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<PlanWarning>,
    /// Internal: three columns of `kubectl get`.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub columns: Option<Columns>,
    /// What the next run will cost even if it succeeds. Only a plan that waits, or that has preflightOnly, has this field.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub impact: Vec<PlanWarning>,
    /// Up to 100 causes of the warning NodesWouldBlock, such as "BudgetNeverAllows of shop/db".
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub would_block: Vec<String>,
    /// Up to 10 nodes whose failed maintenance stops the plan.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub stopped_by: Vec<StoppingNode>,
    /// The last result of each check.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub checks: Vec<CheckStatus>,
    /// Since when the plan has waited only for its checks.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_checks_since: Option<Time>,
    /// Names of the canaries that were deleted before the end of their soak.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub lost_canaries: Vec<String>,
    /// The Jobs of the nodes in progress, and Jobs of other nodes that have not ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub jobs: Vec<JobStatus>,
    /// Number of nodes in each phase.
    #[serde(
        default,
        deserialize_with = "status_names::lenient_node_counts",
        skip_serializing_if = "Option::is_none"
    )]
    pub node_counts: Option<NodeCounts>,
    /// Number of evicted, waiting and terminating pods.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub pod_counts: Option<PodCounts>,
    /// Conditions: Ready, Reconciling, Stalled, DrainBlocked, WindowOpen, NodesHealthy, ChecksPassed and PreflightPassed.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    #[x_kube(merge_strategy = ListMerge::Map(vec!["type".into()]))]
    pub conditions: Vec<Condition>,
    /// All nodes in progress, and up to 100 nodes that have ended, are blocked, or wait for another plan or tool.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeStatus>,
    /// Names of nodes that are done and not listed in nodes.
    #[serde(default, skip_serializing_if = "NodeNames::is_empty")]
    pub more_done: NodeNames,
    /// Names of nodes that have failed and are not listed in nodes.
    #[serde(default, skip_serializing_if = "NodeNames::is_empty")]
    pub more_failed: NodeNames,
    /// Names of nodes that were skipped and are not listed in nodes.
    #[serde(default, skip_serializing_if = "NodeNames::is_empty")]
    pub more_skipped: NodeNames,
    /// Deployments to which an earlier release has added a replica. See the warning ExtraReplica.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub surges: Vec<SurgedDeployment>,
    /// The workloads that have not got back all the pods that this plan has evicted.
    #[serde(with = "shared", default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<MovedOwner>")]
    pub moved: Vec<Arc<MovedOwner>>,
    /// The PodDisruptionBudgets that select waiting pods, with numbers that the controller computes from the pods.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub budgets: Vec<BudgetStatus>,
    /// The controller's own notes.
    #[doc(hidden)]
    #[serde(flatten, serialize_with = "Notes::as_line", deserialize_with = "StoredNotes::read")]
    #[schemars(with = "StoredNotes")]
    pub notes: Notes,
}

impl Serialize for DrainPlanStatus {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        Self::serialize(self, to)
    }
}

impl DrainPlanStatus {
    /// Returns the listed problems.
    #[must_use]
    pub fn problems(&self) -> &[Problem] {
        self.problems.as_ref().map_or(&[], |problems| &problems.items)
    }

    /// Returns what the plan does about a node that needs it.
    #[must_use]
    pub fn need_of(&self, node: &str) -> Option<NeedState> {
        Some(self.needs.as_ref()?.node(node)?.state)
    }

    /// Whether the plan has ended, or is between two runs.
    #[must_use]
    pub fn run_has_ended(&self) -> bool {
        self.finished_at.is_some() || self.ended_run().is_some()
    }

    /// Returns the current run if it has ended and another one may follow.
    #[must_use]
    pub fn ended_run(&self) -> Option<&LastRun> {
        self.last_run.as_ref().filter(|last| last.run == self.current_run())
    }

    /// Returns the runs that have ended, the latest first.
    #[must_use]
    pub fn runs(&self) -> Vec<&LastRun> {
        self.last_run.iter().chain(&self.earlier_runs).collect()
    }

    /// Returns the condition of a type.
    #[must_use]
    pub fn condition(&self, type_: &str) -> Option<&Condition> {
        self.conditions.iter().find(|found| found.type_ == type_)
    }

    /// Returns the reason of the condition `Stalled`, if the plan has it.
    #[must_use]
    pub fn stalled_reason(&self) -> Option<&str> {
        self.condition(condition::STALLED).map(|found| &*found.reason)
    }

    /// Whether a failed node stops the plan until a person retries or accepts it.
    #[must_use]
    pub fn awaits_person(&self) -> bool {
        self.stopped_by
            .iter()
            .any(|node| node.ends_by != StopEnd::Recovery.as_str() && node.retried_by.is_none())
    }

    /// Returns the number of the current run.
    #[must_use]
    pub fn current_run(&self) -> i32 {
        self.run.unwrap_or(1)
    }
}

/// The columns of `kubectl get` that no single other field has.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Columns {
    /// Stopped if a failed node stops the plan, Stalled if something else does, and otherwise the phase.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phase: Option<String>,
    /// The progress, and how many nodes of a running plan have failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes: Option<String>,
    /// When the window opens that the next node waits for, NodeFailed, or otherwise waitingFor.reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_node: Option<String>,
}

/// Number of pods on the plan's nodes.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PodCounts {
    /// Number of pods that the plan has evicted, or deleted at the deadline. The number includes
    /// pods that are still terminating.
    pub evicted: i32,
    /// Pods that cannot be evicted now.
    pub waiting: i32,
    /// Pods that are terminating.
    pub terminating: i32,
}

/// A node of the plan.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeStatus {
    /// Name of the node.
    pub name: String,
    /// UID of the node. A node that is created again with the same name is another node.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub uid: String,
    /// Phase of the node.
    pub phase: NodePhase,
    /// The step that a node in progress has reached, such as Evicting or AwaitingReboot. docs/reference/drainplan.md#stages lists all
    /// stages.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub stage: Option<String>,
    /// Why the node is in this phase, as one word. docs/reference/reasons.md lists all reasons.
    #[serde(
        default,
        deserialize_with = "status_names::node_reason",
        skip_serializing_if = "Option::is_none"
    )]
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub reason: Option<String>,
    /// Why the node is in this phase, as a sentence.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Internal: the message with its times and commands kept apart. The field is absent if the message has none.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub message_parts: Option<crate::api::Message>,
    /// What the maintenance has changed on the machine.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub update: Option<NodeUpdate>,
    /// Since when a node in progress has this reason.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub reason_since: Option<Time>,
    /// The longest wait of the node or of one of its pods since the plan started the node. A wait counts only when it has ended.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub longest_wait: Option<LongestWait>,
    /// When the node was started.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub started_at: Option<Time>,
    /// During the drain, the node must be empty by this time. During the maintenance, the maintenance must end by this time.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub deadline: Option<Time>,
    /// When the node became empty. The maintenance of the node begins at this time.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub drained_at: Option<Time>,
    /// Boot ID of the node when its maintenance began.
    #[serde(
        default,
        rename = "bootID",
        deserialize_with = "lenient::value",
        skip_serializing_if = "Option::is_none"
    )]
    pub boot_id: Option<String>,
    /// Version of the kubelet when the maintenance began.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub kubelet_version: Option<String>,
    /// The progress of the node's maintenance.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub maintenance: Option<MaintenanceStatus>,
    /// The state of a canary, a node on which the plan tests the maintenance first (pace.canary). Other nodes lack this field.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub canary: Option<CanaryPhase>,
    /// When the node was done, failed or skipped.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Time>,
    /// Number of pods that still have to leave the node, including waiting and terminating pods.
    pub pods_left: i32,
    /// Number of pods in podsLeft that are terminating.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub pods_terminating: i32,
    /// Number of pods of this node that the plan has evicted, or deleted at the deadline. The number
    /// includes pods that are still terminating.
    pub pods_evicted: i32,
    /// Pods that cannot be evicted now, at most 20.
    #[serde(
        default,
        serialize_with = "shared::serialize",
        deserialize_with = "shared::deserialize_lenient",
        skip_serializing_if = "Vec::is_empty"
    )]
    #[schemars(with = "Vec<WaitingPod>")]
    pub waiting: Vec<Arc<WaitingPod>>,
    /// Number of waiting pods that are not listed in waiting.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub more_waiting: i32,
    /// Internal: UIDs of pods that an operator has to move and has not reacted to yet, at most 20. The other pods are not evicted
    /// meanwhile.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub awaiting_operators: Vec<String>,
    /// Internal: since when the node has waited only for the pods in awaitingOperators. timeouts.operator counts from this time.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_operators_since: Option<Time>,
    /// Internal: the PodDisruptionBudgets of the node's primaries, such as shop/db-primary, until each selects a Ready pod on another node.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub switchovers: Vec<String>,
    /// Internal: since when the operators of all switchovers have reacted, or when the last switchover has ended.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub switchovers_since: Option<Time>,
    /// When the plan began to delete the pods that remained at the deadline (onNodeTimeout: DeletePods). timeouts.termination
    /// counts from this time.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub deleting_since: Option<Time>,
    /// Internal: pods that were created on this node although the node was cordoned. The list has at most two pods of a workload.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub returned: Vec<ReturnedPod>,
    /// Internal: up to 10 PodDisruptionBudgets, such as shop/db. Their pods leave this node first, because the other nodes have
    /// too little free capacity for all pods.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub awaiting_room: Vec<String>,
    /// Internal: up to 20 pods of this node that tolerate the cordon, usually one for each workload. Their replacements may be
    /// scheduled to this node again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tolerating: Vec<ReturnedPod>,
    /// Internal: since when the empty node has waited for the replacements of the pods in tolerating to get other nodes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub empty_since: Option<Time>,
    /// Internal: how often the node was uncordoned before, because an operator did not move its pod.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub times_unanswered: i32,
    /// Internal: up to 32 VolumeAttachments that nothing used when the drain began. The node does not wait for them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unused_attachments: Vec<String>,
}

impl NodeStatus {
    /// Returns the message with its times and commands.
    #[doc(hidden)]
    #[must_use]
    pub fn said(&self) -> Option<Message> {
        self.message_parts.clone().or_else(|| self.message.as_deref().map(Message::from))
    }

    /// Returns from when on the work on the empty node could begin, if load balancers get this time to remove the node.
    #[doc(hidden)]
    #[must_use]
    pub fn work_from(&self, leaving: Option<jiff::SignedDuration>) -> Option<jiff::Timestamp> {
        let drained = self.drained_at.as_ref()?;
        let excluded = self.maintenance.as_ref().and_then(|course| course.excluded_since.as_ref());
        Some(super::after(excluded.unwrap_or(drained).0, leaving.unwrap_or_default()).max(drained.0))
    }

    /// Returns the first pod with the worst outlook.
    #[doc(hidden)]
    pub fn worst_pod(&self) -> Option<&WaitingPod> {
        self.waiting.iter().rev().max_by_key(|pod| pod.outlook).map(AsRef::as_ref)
    }

    /// Returns the listed waiting pods.
    pub fn waiting(&self) -> impl Iterator<Item = &WaitingPod> {
        self.waiting.iter().map(AsRef::as_ref)
    }

    /// Whether the node needs no upgrade, so that the plan has not touched it.
    #[must_use]
    pub fn is_up_to_date(&self) -> bool {
        self.reason.as_deref() == Some(NodeReason::UpToDate.as_str())
    }

    /// Returns how many pods are gone, and of how many. A terminating pod counts as evicted but still exists.
    #[must_use]
    pub fn pods_gone(&self) -> (i32, i32) {
        let gone = self.pods_evicted.saturating_sub(self.pods_terminating).max(0);
        (gone, gone.saturating_add(self.pods_left))
    }
}

/// A pod on a node that is being drained, and its controller.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ReturnedPod {
    /// UID of the pod.
    pub pod: String,
    /// UID of the pod's controller.
    pub owner: String,
}

/// A Deployment to which an earlier release has added a replica.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SurgedDeployment {
    /// Namespace of the Deployment.
    pub namespace: String,
    /// Name of the Deployment.
    pub name: String,
    /// UID of the Deployment.
    pub uid: String,
    /// Name of the pod that moves.
    pub pod: String,
    /// UID of the pod that moves.
    #[serde(rename = "podUID")]
    pub pod_uid: String,
    /// Name of the node that the pod leaves.
    #[serde(default)]
    pub node: String,
    /// The original number of replicas.
    pub replicas: i32,
    /// When the plan decided to add a replica. After a failed attempt, this is the time of the failure.
    pub since: Time,
    /// Whether the plan has added the replica. After a failed attempt, true means that the plan had not removed the replica yet.
    #[serde(default, skip_serializing_if = "is_false")]
    pub scaled: bool,
    /// Number of the attempt, counted from 1.
    #[serde(default)]
    pub attempt: i32,
    /// Why the pod was not moved.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_false(value: &bool) -> bool {
    !value
}

/// A pod that cannot be evicted now, and why.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct WaitingPod {
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// PodDisruptionBudgets that select the pod, at most 10.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub budgets: Vec<String>,
    /// Why the pod waits, as one word. docs/reference/reasons.md lists all reasons.
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub reason: String,
    /// Whether waiting helps.
    pub outlook: Outlook,
    /// Why the pod waits, with names and numbers, and what to change.
    pub message: String,
    /// What to change. This field repeats the end of the message, and is absent if the status would be too large.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub remedy: Option<String>,
    /// The kind of action that the remedy suggests first.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub remedy_kind: Option<RemedyKind>,
    /// Since when the pod waits for this reason.
    pub since: Time,
}

/// A PodDisruptionBudget that selects waiting pods.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetStatus {
    /// Namespace of the PodDisruptionBudget.
    pub namespace: String,
    /// Name of the PodDisruptionBudget.
    pub name: String,
    /// Recomputed numbers.
    #[serde(flatten)]
    pub numbers: BudgetNumbers,
    /// The numbers in the PodDisruptionBudget's own status. The field is present only if they differ from the computed numbers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reported: Option<BudgetNumbers>,
    /// Number of pods on the plan's nodes that wait for this PodDisruptionBudget.
    pub waiting_pods: i32,
}

/// The numbers in the status of a PodDisruptionBudget.
#[derive(KubeSchema, Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetNumbers {
    /// Number of pods that the PodDisruptionBudget expects.
    pub expected_pods: i32,
    /// Number of pods that are healthy now.
    pub current_healthy: i32,
    /// Number of pods that must stay healthy.
    pub desired_healthy: i32,
    /// Number of evictions that the PodDisruptionBudget allows now.
    pub disruptions_allowed: i32,
}
