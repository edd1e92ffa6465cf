//! What a status remembers about the maintenance of nodes.

#![allow(clippy::struct_excessive_bools, reason = "independent facts, as the API stores them")]

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lenient;

/// The course of a node's maintenance.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MaintenanceStatus {
    /// Internal: DaemonSet pods and static pods that were Ready when the maintenance began. The key is NAMESPACE/daemonset/NAME or
    /// NAMESPACE/pod/NAME. The value identifies the containers that ran then.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub node_pods: BTreeMap<String, String>,
    /// Internal: the extended resources that were allocatable when the maintenance began, such as nvidia.com/gpu, with their amounts.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub devices: BTreeMap<String, i64>,
    /// Internal: since when the node is excluded from load balancers (afterDrain.leaveLoadBalancers).
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub excluded_since: Option<Time>,
    /// Since when the node is Ready after its reboot, upgrade or release.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub ready_since: Option<Time>,
    /// Internal: since when the node and these pods are Ready without a restart.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub well_since: Option<Time>,
    /// Internal: checksum of these pods at that time. It changes with each restart.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub checksum: Option<i64>,
    /// Whether the node is uncordoned before these pods are Ready, because evicted pods find no other node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub uncordoned_early: bool,
    /// Internal: whether an autoscaler has announced the removal of the node by a taint.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removal_announced: bool,
    /// Internal: whether the Node object was deleted, and the machine has registered again under the same name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub registered_again: bool,
    /// Name of the new node that took the place of this deleted one.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub replaced_by: Option<String>,
    /// Whether the node was left cordoned because it was not back. If it is schedulable now, somebody has uncordoned it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub left_cordoned: bool,
    /// Whether the node gets no maintenance and stays cordoned, because its condition or taint has come back after the last one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub signal_returned: bool,
    /// Internal: afterDrain.kubeletVersion when the upgrade began. A standing plan accepts it also after a change of the spec.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub target_version: Option<String>,
}

/// A node that a repeating plan has maintained within the last 24 hours.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MaintainedNode {
    /// Name of the node.
    pub name: String,
    /// When its last maintenance began.
    pub at: Time,
    /// When the maintenance before that one began.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Time>,
}

/// Whether a canary has stayed well for long enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum CanaryPhase {
    /// The other nodes wait for this one.
    Observed,
    /// The node has stayed well for pace.canary.soak.
    Passed,
}

/// A risk that the plan takes in order to go on.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanWarning {
    /// The kind of the risk, as one word. docs/reasons.md lists all of them.
    pub reason: String,
    /// The risk, as a sentence.
    pub message: String,
}
