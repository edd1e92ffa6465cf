//! `status.moved`: the workloads whose replacements a plan follows.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use serde::{Deserialize, Serialize};

use super::lenient;

/// A workload that owns pods which the plan evicts. The status lists this owner before any of its pods is evicted.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MovedOwner {
    /// Namespace of the owner.
    pub namespace: String,
    /// API group and version of the owner.
    pub api_version: String,
    /// Kind of the owner. For the pods of a Deployment, the kind is Deployment and not ReplicaSet.
    pub kind: String,
    /// Name of the owner.
    pub name: String,
    /// UID of the owner.
    pub uid: String,
    /// Number of the owner's pods that the plan has evicted.
    #[serde(default)]
    pub evicted: i32,
    /// Number of the owner's pods that were Ready before the first eviction.
    #[serde(default)]
    pub ready_before: i32,
    /// The PodDisruptionBudget that selects the owner's pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget: Option<String>,
    /// Number of pods that the PodDisruptionBudget expected before the first eviction. The field is present only if that number
    /// is computed from the replicas of workloads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub budget_expected: Option<i32>,
    /// Internal: whether the owner is a StatefulSet that has a controller. That controller may delete it and create it again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub controlled: bool,
    /// Internal: when the owner was deleted. The plan waits for a new owner with the same name.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub gone_since: Option<Time>,
    /// Internal: the label by which an operator gives the pods their roles. A replacement is back only with that label.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role_label: Option<String>,
    /// Internal: since when the plan has finished the nodes that had the owner's pods.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub finished_at: Option<Time>,
}
