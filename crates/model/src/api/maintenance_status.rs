//! What a status remembers about the maintenance of nodes.

#![allow(clippy::struct_excessive_bools, reason = "independent facts, as the API stores them")]

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Capacity, MaintenanceState, WaitFor, lenient};

/// The course of a node's maintenance.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MaintenanceStatus {
    /// The state of the maintenance while the plan waits for the node: Empty, Requested or Returning, or Offered or Leaving if Karpenter
    /// replaces the node. See docs/reference/drainplan.md#the-states-of-a-maintenance.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub state: Option<MaintenanceState>,
    /// Internal: DaemonSet pods and static pods that were Ready when the maintenance began. The key is NAMESPACE/daemonset/NAME or
    /// NAMESPACE/pod/NAME. The value identifies the containers that ran then.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub node_pods: BTreeMap<String, String>,
    /// Internal: the extended resources that were allocatable when the maintenance began, such as nvidia.com/gpu, with their amounts.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub devices: BTreeMap<String, i64>,
    /// Internal: the CPUs and the memory that the machine had when its reboot or upgrade began.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub capacity: Option<Capacity>,
    /// Internal: since when the node is excluded from load balancers (afterDrain.leaveLoadBalancers).
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub excluded_since: Option<Time>,
    /// Internal: whether the node leaves its load balancers before its pods, which extends timeouts.node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub excluded_first: bool,
    /// Since when the node is Ready after its reboot, upgrade or release.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub ready_since: Option<Time>,
    /// Internal: since when the node and the pods in nodePods have been Ready without a restart.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub well_since: Option<Time>,
    /// Internal: checksum of the pods in nodePods at the time wellSince. The checksum changes with each restart.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub checksum: Option<i64>,
    /// Whether the plan has uncordoned the node before its DaemonSet pods and static pods were Ready. The plan does so when
    /// evicted pods fit on no other node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub uncordoned_early: bool,
    /// Internal: whether an autoscaler has announced the removal of the node by a taint.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removal_announced: bool,
    /// Internal: whether the Node object was deleted, and the machine has registered again under the same name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub registered_again: bool,
    /// Name of the new node that has replaced this deleted node.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub replaced_by: Option<String>,
    /// Whether the plan keeps the node cordoned because its maintenance has failed. If the node is schedulable
    /// now, somebody else has uncordoned it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub left_cordoned: bool,
    /// Whether the node's condition or taint has returned after its last maintenance. In that case the node gets no further
    /// maintenance, and stays cordoned.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub signal_returned: bool,
    /// Internal: the value of afterDrain.kubeletVersion when the node was started. If the spec changes that version before the upgrade is
    /// requested, the node starts again. After the maintenance request, a plan with repeat: WhenNeeded still accepts this version.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub target_version: Option<String>,
    /// The value of afterDrain.waitFor with which the label or a Job has requested the maintenance.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub ordered: Option<WaitFor>,
    /// Internal: the annotations that say who else wants the node cordoned. A Node object that registers again gets them back.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub inherited_cordon: BTreeMap<String, String>,
    /// Internal: the keys of the start-up taints that the node had before its maintenance. They do not delay its return.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub startup_taints: Vec<String>,
    /// Internal: the keys of the other taints with NoSchedule or NoExecute that the node had. A new one delays its return.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub taints: Option<Vec<String>>,
    /// Internal: the labels of the node that its evicted pods select, each with the values that they accept. An empty list accepts
    /// any value. The node is back only with these labels.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, Vec<String>>,
    /// Internal: the types of the conditions that the node had before its maintenance. They do not count against it.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub conditions: Option<Vec<String>>,
    /// Whether the work had been done when the maintenance timed out, so that only the health of the node was missing.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub work_done: bool,
    /// Whether the node was unhealthy after its reboot, and has booted again without a maintenance request.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub booted_again: bool,
    /// Internal: the boot ID after the maintenance. Another one shows a reboot that nobody has requested.
    #[serde(
        default,
        rename = "lastBootID",
        deserialize_with = "lenient::value",
        skip_serializing_if = "Option::is_none"
    )]
    pub last_boot_id: Option<String>,
    /// Internal: the UIDs of the workloads on a node that has started only because an autoscaler is expected to add a node. Each has the
    /// number of its pods that had a node then. The drain ends only when as many have one again.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub awaited_pods: BTreeMap<String, i32>,
    /// Internal: whether spec.suspend delays the drain or the maintenance.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paused: bool,
    /// When the drain or the maintenance went on after a suspension, or after a time without a controller. Its timeout counts from then.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub resumed_at: Option<Time>,
}

/// The version of the kubelet in an upgrade, and otherwise that of the kernel.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeUpdate {
    /// The version of the kernel when the maintenance began. In an upgrade, this is the version of the kubelet.
    #[serde(default)]
    pub before: String,
    /// The same version now, or when the maintenance ended.
    #[serde(default)]
    pub after: String,
    /// When the plan saw that the work was done, for example that the machine had booted.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub done_at: Option<Time>,
}

/// A node that a repeating plan has maintained within the last 24 hours.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MaintainedNode {
    /// Name of the node.
    pub name: String,
    /// When the last maintenance of the node began.
    pub at: Time,
    /// When the second to last maintenance of the node began.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Time>,
}

/// Whether a canary has stayed well for long enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum CanaryPhase {
    /// The plan observes this canary, and the other nodes wait.
    Observed,
    /// The node has stayed healthy for pace.canary.soak.
    Passed,
}

/// A risk that the plan takes in order to go on.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanWarning {
    /// The kind of the risk, as one word. docs/reference/reasons.md lists all of them.
    pub reason: String,
    /// The risk, as a sentence.
    pub message: String,
}

/// A node whose failed maintenance stops the plan.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct StoppingNode {
    /// Name of the node.
    pub name: String,
    /// The plan that has maintained the node.
    pub plan: String,
    /// When the node has failed.
    pub failed_at: Time,
    /// Why the node has failed.
    pub cause: String,
    /// What is wrong with the node now. The field is absent if the node is healthy again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The plan that works on the node again, such as a retry.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retried_by: Option<String>,
    /// What ends the stop: Recovery if the node only has to stay healthy, Retry, or Acceptance (kubectl drainplan resume --accept).
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub ends_by: String,
    /// How the stop ends, or why it needs a person, as a sentence.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub outlook: String,
    /// When the node has recovered, if it stays healthy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovers_at: Option<Time>,
}

/// Which nodes take the place of deleted ones, and what has to work on them.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NewNodes {
    /// A node is new if it was created at this time or later.
    pub since: Time,
    /// The NodePools of the old nodes. Their new nodes count, beside those that the plan selects.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pools: Vec<String>,
    /// The DaemonSets that had a Ready pod on an old node.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub daemon_sets: Vec<String>,
    /// The oldest new nodes that are not healthy, each with the time at which the plan first saw that.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub unhealthy_since: BTreeMap<String, Time>,
    /// The last new node that was broken. It still stops the plan when it is gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub broken: Option<BrokenNode>,
}

/// A new node on which pods crash, or that has stayed unhealthy.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BrokenNode {
    /// Name of the node.
    pub name: String,
    /// When the Node object was created.
    pub created_at: Time,
    /// When the plan saw that the node was gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_at: Option<Time>,
}

/// A node that lacks something since the plan has maintained it.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct WorseNode {
    /// Name of the node.
    pub name: String,
    /// UID of the node.
    pub uid: String,
    /// When its maintenance began.
    pub ordered_at: Time,
    /// The value that status.lastSuccess had then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_success: Option<Time>,
    /// When the plan saw that the Node object was deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_at: Option<Time>,
    /// Whether this loss stops the plan, because the maintenance before it also failed or lost its node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stops: bool,
}
