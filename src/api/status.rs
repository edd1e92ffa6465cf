//! The status of a `DrainPlan`.

use std::sync::Arc;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::{Condition, Time};
use kube::KubeSchema;
use serde::{Deserialize, Deserializer, Serialize};

use super::deprecated::schema;
use super::{
    CanaryPhase, CheckStatus, JobStatus, LastRun, LongestWait, MaintainedNode, MaintenanceStatus, Needs,
    NodeCounts, NodeNames, NodePhase, NodeReason, Outlook, PlanPhase, PlanWarning, RemedyKind, WaitingFor,
    enum_values, lenient, shared,
};

/// Types of conditions.
pub mod condition {
    /// Whether the plan has completed.
    pub const READY: &str = "Ready";
    /// Present, and True, while the plan runs.
    pub const RECONCILING: &str = "Reconciling";
    /// Present, and True, when the plan cannot go on until a person changes something.
    pub const STALLED: &str = "Stalled";
    /// Whether a pod waits for something that time alone does not resolve; the message names the budgets.
    pub const DRAIN_BLOCKED: &str = "DrainBlocked";
    /// Whether a window is open. Present when the plan has windows or exclusions.
    pub const WINDOW_OPEN: &str = "WindowOpen";
    /// Whether no more nodes are unhealthy than `pace.maxUnhealthyNodes` allows. Present until the plan ends.
    pub const NODES_HEALTHY: &str = "NodesHealthy";
    /// Whether all checks pass now. Present when the plan has checks, until it ends.
    pub const CHECKS_PASSED: &str = "ChecksPassed";
    /// Whether no node is blocked. Present while `preflightOnly` is true.
    pub const PREFLIGHT_PASSED: &str = "PreflightPassed";

    /// The reason of `Stalled` while a node of the last run is not back from its maintenance.
    pub const NODE_NOT_BACK: &str = "NodeNotBack";
    /// The reason of `Ready` while no node needs a standing plan.
    pub const NOTHING_NEEDED: &str = "NothingNeeded";
    /// The reason of `Ready` while a standing plan may take none of the nodes that need it.
    pub const NODES_HELD: &str = "NodesHeld";
    /// The reason of `Ready` while a standing plan pauses after its last run.
    pub const AWAITING_RETRY: &str = "AwaitingRetry";
}

/// What the controller has done, and what it waits for.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[schemars(transform = enum_values::describe, transform = schema::status)]
pub struct DrainPlanStatus {
    /// Generation of the spec that this status describes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub observed_generation: Option<i64>,
    /// Summary for people. Programs should read the conditions.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub phase: Option<PlanPhase>,
    /// Number of the current run, counted from 1. Only in a plan that repeats.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub run: Option<i32>,
    /// When the plan started: from then on it could start nodes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub started_at: Option<Time>,
    /// Since when the plan is suspended.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub suspended_at: Option<Time>,
    /// When the plan ended. Never set in a plan that repeats.
    #[serde(default, deserialize_with = "lenient::optional_time", skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Time>,
    /// Last run that has ended. Only in a plan that repeats.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub last_run: Option<LastRun>,
    /// Up to nine runs before lastRun, the latest first.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub earlier_runs: Vec<LastRun>,
    /// Internal: when all nodes were last checked. Only with preflightOnly and more than 50 nodes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub preflight_at: Option<Time>,
    /// Since when no node is in progress and none can be started.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub idle_since: Option<Time>,
    /// Names in spec.nodes.names without a node. The plan waits until they are corrected or such nodes exist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing_nodes: Vec<String>,
    /// When the plan will end if nothing changes. A simulation on a copy of the cluster says so, and is repeated while the plan runs; absent in clusters
    /// with more than 30,000 pods. `kubectl drainplan forecast` says more.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub expected_end: Option<Time>,
    /// When the next window opens.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub next_window: Option<Time>,
    /// Nodes that are done, of all nodes of the plan, such as 5/12.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub progress: Option<String>,
    /// PodDisruptionBudgets that pods wait on, such as shop/web +2: this one and two others. A reason such as LocalData stands
    /// first if it is worse, and so does a check that holds the plan.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub blocked_on: Option<String>,
    /// Why the next pending node does not start. Absent when no node is pending.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub waiting_for: Option<WaitingFor>,
    /// The nodes that need the plan. Only with nodes.when or repeat: WhenNeeded.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub needs: Option<Needs>,
    /// Internal: number of control-plane nodes when the run started. No member is started while there are fewer.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub control_plane_members: Option<i32>,
    /// Risks that the run has taken, or that a preflight foresees; at most 10.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<PlanWarning>,
    /// The last result of each check.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub checks: Vec<CheckStatus>,
    /// Internal: from when on the results of checks count: the uncordon of the last node.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub checks_from: Option<Time>,
    /// Since when only checks keep the plan from going on. timeouts.checks counts from then.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_checks_since: Option<Time>,
    /// Internal: seconds that the plan has waited for its checks before a pause, such as the end of a window. They count for timeouts.checks.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub awaited_checks_seconds: i32,
    /// Internal: since when only checks, or plans that share one, keep the plan from going on. Of plans that share a check, the one that
    /// has waited longest goes first.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_turn_since: Option<Time>,
    /// Names of the canaries that were deleted before they had passed. After three of them no node is started.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub lost_canaries: Vec<String>,
    /// Internal: up to 100 nodes that a repeating plan has maintained within the last 24 hours.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub maintained: Vec<MaintainedNode>,
    /// The Jobs of the nodes in progress, and Jobs of other nodes that have not ended.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub jobs: Vec<JobStatus>,
    /// Internal: number of starts of nodes that have had Jobs, in all runs.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub job_attempts: i32,
    /// Number of nodes in each phase.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub node_counts: Option<NodeCounts>,
    /// Number of evicted, waiting and terminating pods.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub pod_counts: Option<PodCounts>,
    /// Conditions: Ready, Reconciling, Stalled, DrainBlocked, WindowOpen, NodesHealthy, ChecksPassed and PreflightPassed.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    #[x_kube(merge_strategy = ListMerge::Map(vec!["type".into()]))]
    pub conditions: Vec<Condition>,
    /// All nodes in progress, and up to 100 others: nodes that have ended, and pending nodes that are blocked or claimed by
    /// another plan or tool.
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
    /// Internal: nodes that were uncordoned to resolve a deadlock with another node. They are started again after all others.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub yielded: Vec<YieldedNode>,
    /// Internal: nodes that were uncordoned because an operator did not move its pod. They are started again when the pod, its
    /// budget or the spec has changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unanswered: Vec<UnansweredNode>,
    /// Deployments that run an extra replica until one of their pods has moved (pods.surge), or that were left alone after a
    /// failed attempt.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub surges: Vec<SurgedDeployment>,
    /// Owners of the pods that this plan evicts, until as many of their pods are available as were Ready before.
    #[serde(with = "shared", default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<MovedOwner>")]
    pub moved: Vec<Arc<MovedOwner>>,
    /// PodDisruptionBudgets that select waiting pods, with recomputed numbers.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub budgets: Vec<BudgetStatus>,
}

impl DrainPlanStatus {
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

    /// Returns the number of the current run.
    #[must_use]
    pub fn current_run(&self) -> i32 {
        self.run.unwrap_or(1)
    }
}

/// Number of pods on the plan's nodes.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PodCounts {
    /// Pods that the plan has removed from their nodes: evicted, moved with an extra replica, or deleted at the deadline. Includes those
    /// that are still terminating.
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
    /// The step that a node in progress has reached, such as Evicting or AwaitingReboot. docs/node-life.md lists all stages.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub stage: Option<String>,
    /// Why the node is in this phase, as one word. docs/reasons.md lists all reasons.
    #[serde(default, deserialize_with = "node_reason", skip_serializing_if = "Option::is_none")]
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub reason: Option<String>,
    /// Why the node is in this phase, as a sentence.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Since when a node in progress has this reason.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub reason_since: Option<Time>,
    /// The longest of the waits that have ended since the node was started.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub longest_wait: Option<LongestWait>,
    /// When the node was started.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub started_at: Option<Time>,
    /// When the node must be empty or, during maintenance, when the maintenance must have ended.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub deadline: Option<Time>,
    /// When the node was empty. Its maintenance begins then.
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
    /// The course of the maintenance.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub maintenance: Option<MaintenanceStatus>,
    /// Present if the node is a canary (pace.canary).
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub canary: Option<CanaryPhase>,
    /// When the node was done, failed or skipped.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Time>,
    /// Number of pods that still have to leave the node, including waiting and terminating pods.
    pub pods_left: i32,
    /// Number of these pods that are terminating.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub pods_terminating: i32,
    /// Number of pods that the plan has removed from the node so far: evicted, moved with an extra replica, or deleted at the deadline.
    /// Includes those that are still terminating.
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
    /// Internal: since when only these operators are awaited. timeouts.operator counts from then.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_operators_since: Option<Time>,
    /// Since when the pods are deleted that were left at the deadline (onNodeTimeout: DeletePods). timeouts.termination counts from
    /// then.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub deleting_since: Option<Time>,
    /// Internal: pods that were created again on this node although it was cordoned, at most two of an owner.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub returned: Vec<ReturnedPod>,
    /// Internal: PodDisruptionBudgets whose pods leave this node first, because the other nodes have too little room. At most 10, such as shop/db.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub awaiting_room: Vec<String>,
    /// Internal: pods of this node that tolerate the cordon, at most 20 and mostly one of an owner. Their replacements may come back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tolerating: Vec<ReturnedPod>,
    /// Internal: since when the node has no pods, and waits until such replacements are on other nodes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub empty_since: Option<Time>,
    /// Internal: how often the node was uncordoned before, because an operator did not move its pod.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub times_unanswered: i32,
}

impl NodeStatus {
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

/// Reads the reason of a node, also under its deprecated name.
fn node_reason<'de, D: Deserializer<'de>>(from: D) -> Result<Option<String>, D::Error> {
    let reason: Option<String> = lenient::value(from)?;
    let is_deprecated = reason.as_deref() == Some("HandOffTimedOut");
    Ok(if is_deprecated { Some(NodeReason::MaintenanceTimedOut.to_string()) } else { reason })
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_zero(value: &i32) -> bool {
    *value == 0
}

/// A node that was uncordoned to resolve a deadlock with an older node, and is Pending again.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct YieldedNode {
    /// Name of the node.
    pub name: String,
    /// UID of the node.
    pub uid: String,
    /// Name of the older node. This node is not started while the older one is in progress.
    pub to: String,
    /// When the node was uncordoned.
    pub at: Time,
    /// Number of pods that had been evicted from the node by then.
    pub pods_evicted: i32,
    /// Why the node was uncordoned, as a sentence.
    pub message: String,
}

/// A node that was uncordoned because an operator did not move its pod.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct UnansweredNode {
    /// Name of the node.
    pub name: String,
    /// UID of the node.
    pub uid: String,
    /// When the node was uncordoned.
    pub at: Time,
    /// UIDs of the pods that no operator has moved. The node is Blocked for a minute, unless they or their budgets change. Other
    /// nodes that need the same operator are Blocked until these pods have moved.
    #[serde(default)]
    pub pods: Vec<String>,
    /// How often this has happened to the node. After three times only a change of the spec starts it again.
    #[serde(default)]
    pub times: i32,
    /// Number of pods that had been evicted from the node by then.
    #[serde(default)]
    pub pods_evicted: i32,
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

/// A Deployment that runs an extra replica until one of its pods has moved. The status lists it before its scale is changed.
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
    /// Number of replicas before. The Deployment gets this number back.
    pub replicas: i32,
    /// Since when the plan wants an extra replica or, after a failed attempt, when it failed.
    pub since: Time,
    /// Whether the Deployment has run an extra replica. After a failed attempt: whether the replica is still to be taken back.
    #[serde(default, skip_serializing_if = "is_false")]
    pub scaled: bool,
    /// Number of the attempt, counted from 1.
    #[serde(default)]
    pub attempt: i32,
    /// Why the pod was not moved. It is tried again after 5 minutes, three times in all, unless the Deployment has more
    /// replicas than before. It is also tried again when the spec of the plan changes.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde asks for a reference")]
fn is_false(value: &bool) -> bool {
    !value
}

/// An owner of pods that the plan evicts. The status lists it before any of its pods is evicted.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MovedOwner {
    /// Namespace of the owner.
    pub namespace: String,
    /// API group and version of the owner.
    pub api_version: String,
    /// Kind of the owner: a Deployment rather than its ReplicaSets.
    pub kind: String,
    /// Name of the owner.
    pub name: String,
    /// UID of the owner.
    pub uid: String,
    /// Number of its pods that the plan has evicted.
    #[serde(default)]
    pub evicted: i32,
    /// Number of its pods that were Ready before the plan evicted any.
    #[serde(default)]
    pub ready_before: i32,
    /// PodDisruptionBudget that selects its pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget: Option<String>,
    /// Number of pods that this budget expected before, if it is computed from the scale of the owners.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget_expected: Option<i32>,
    /// Internal: whether the owner is a StatefulSet that has a controller. That controller may delete it and create it again.
    #[serde(default, skip_serializing_if = "is_false")]
    pub controlled: bool,
    /// Internal: since when the owner is deleted. The plan waits for another one with its name.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub gone_since: Option<Time>,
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
    /// Why the pod waits, as one word. docs/reasons.md lists all reasons.
    #[schemars(regex(pattern = "^[A-Z][A-Za-z]{0,63}$"))]
    pub reason: String,
    /// Whether waiting helps.
    pub outlook: Outlook,
    /// Why the pod waits, with names and numbers, and what to change.
    pub message: String,
    /// What to change: the end of the message. Absent if the status would be too large.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub remedy: Option<String>,
    /// What the remedy asks for first.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub remedy_kind: Option<RemedyKind>,
    /// Since when the pod waits for this reason.
    pub since: Time,
}

/// A PodDisruptionBudget that selects waiting pods.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetStatus {
    /// Namespace of the budget.
    pub namespace: String,
    /// Name of the budget.
    pub name: String,
    /// Recomputed numbers.
    #[serde(flatten)]
    pub numbers: BudgetNumbers,
    /// Numbers in the budget's own status, if they differ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reported: Option<BudgetNumbers>,
    /// Number of pods of the plan that wait on the budget.
    pub waiting_pods: i32,
}

/// The numbers in the status of a PodDisruptionBudget.
#[derive(KubeSchema, Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BudgetNumbers {
    /// Pods that the budget expects.
    pub expected_pods: i32,
    /// Pods that are healthy now.
    pub current_healthy: i32,
    /// Pods that must stay healthy.
    pub desired_healthy: i32,
    /// Evictions that the budget allows now.
    pub disruptions_allowed: i32,
}
