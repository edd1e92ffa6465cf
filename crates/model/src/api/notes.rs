//! `status.notes`: what the controller reads back, and nobody else needs. It is one line of JSON, because `kubectl describe` prints
//! each field of a status.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use serde::ser::Error as _;
use serde::{Deserialize, Serialize, Serializer};

use super::lenient::is_zero;
use super::predictions::Predictions;
use super::{MaintainedNode, NewNodes, Problem, ReportedProblem, WorseNode, lenient};

/// The controller's own notes about a plan.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Notes {
    /// Internal: when all nodes were last checked. Only a plan with preflightOnly and more than 50 nodes has this field.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub preflight_at: Option<Time>,
    /// Internal: number of control-plane nodes when the run started. While the cluster has fewer, the plan starts no
    /// control-plane node.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub control_plane_members: Option<i32>,
    /// Internal: up to 10 risks that the run has taken, or costs that it has had.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub run_problems: Vec<Problem>,
    /// Internal: up to 10 nodes that are unhealthy after their maintenance, and the last such node that was deleted.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub worse_nodes: Vec<WorseNode>,
    /// Internal: what the plan expects of the nodes that take the place of deleted ones.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub new_nodes: Option<NewNodes>,
    /// Internal: when the last maintenance began that has succeeded. It separates two failures, even if its node is deleted.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub last_success: Option<Time>,
    /// Internal: when the previous node was uncordoned. Earlier results of checks do not count.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub checks_from: Option<Time>,
    /// Internal: seconds that the plan has waited for its checks before a pause, such as the end of a window. They count for timeouts.checks.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub awaited_checks_seconds: i32,
    /// Internal: since when the plan has waited only for its checks, or for other plans with an identical check. Among these
    /// plans, the plan that has waited longest goes first.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub awaiting_turn_since: Option<Time>,
    /// Internal: whether pods with resource claims or another scheduler have found the room that their requests suggested.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub predictions: Option<Predictions>,
    /// Internal: up to 100 nodes that a repeating plan has maintained within the last 24 hours.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub maintained: Vec<MaintainedNode>,
    /// Internal: the problems that have had their chat message, for as long as they last.
    #[serde(default, deserialize_with = "lenient::list", skip_serializing_if = "Vec::is_empty")]
    pub reported: Vec<ReportedProblem>,
    /// Internal: how many times the plan has started a node with Jobs, in all runs.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub job_attempts: i32,
    /// Internal: nodes that were uncordoned to resolve a deadlock with another node. They are started again after all others.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub yielded: Vec<YieldedNode>,
    /// Internal: nodes that were uncordoned because an operator did not move its pod. They are started again when the pod, its
    /// budget or the spec has changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unanswered: Vec<UnansweredNode>,
}

impl Notes {
    /// Writes the field `notes`, unless there are none.
    pub(super) fn as_line<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let line = (*self != Self::default()).then(|| serde_json::to_string(self));
        serializer.collect_map(line.transpose().map_err(S::Error::custom)?.map(|line| ("notes", line)))
    }
}

/// A node that was uncordoned to resolve a deadlock with an older node, and is Pending again.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct YieldedNode {
    /// Name of the node.
    pub name: String,
    /// UID of the node.
    pub uid: String,
    /// Name of the other node in the deadlock. The plan does not start this node while the other node is in progress.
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
    /// UIDs of the pods that no operator has moved. The node is Blocked for a minute, unless they or their budgets change.
    #[serde(default)]
    pub pods: Vec<String>,
    /// How often the node was uncordoned for this reason. After three times, only a change of the spec starts the node again.
    #[serde(default)]
    pub times: i32,
    /// Number of pods that had been evicted from the node by then.
    #[serde(default)]
    pub pods_evicted: i32,
}
