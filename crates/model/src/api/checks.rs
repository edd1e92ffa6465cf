//! `spec.checks`: whether the cluster is well enough for the next node.

use jiff::SignedDuration;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{DurationOrZero, PodSelector, lenient};

/// A health check that must pass before the plan starts a node, and again after the last node.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("has(self.query) ? !has(self.objects) && !has(self.expression) : has(self.objects) && has(self.expression)")
    .message("a check needs either objects and expression, or query"))]
pub struct Check {
    /// A unique name for messages, of lower-case letters, digits and dashes.
    #[schemars(length(max = 63), regex(pattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"))]
    pub name: String,
    /// The Kubernetes objects that the expression tests. If no object matches, or more than 5,000 do, the check does not pass.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub objects: Option<CheckedObjects>,
    /// A CEL expression that must be true for each object, such as object.status.phase == 'Ready'.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 1024))]
    pub expression: Option<String>,
    /// A PromQL query, such as up == 0. The check passes while the query returns nothing, and each of its selectors matches a
    /// series. The controller needs the flag --prometheus-url.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 2048))]
    pub query: Option<String>,
    /// How long the check must pass without a break. Time before the uncordon of the previous node does not count. Default: 2m.
    #[serde(default, rename = "for", skip_serializing_if = "Option::is_none")]
    pub for_: Option<DurationOrZero>,
}

impl Check {
    /// Returns how long the check must have passed.
    #[must_use]
    pub fn duration(&self) -> SignedDuration {
        self.for_.as_ref().map_or(SignedDuration::from_mins(2), DurationOrZero::value)
    }
}

/// The objects of a check.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("!(has(self.name) && has(self.selector))")
    .message("objects.name and objects.selector exclude each other: set one of them"))]
#[x_kube(validation = Rule::new("!(self.apiVersion == 'v1' && self.kind in ['Secret', 'ConfigMap'])")
    .message("a check may not read Secrets or ConfigMaps: its result would give away their content"))]
pub struct CheckedObjects {
    /// API group and version of the objects, such as ceph.rook.io/v1.
    #[schemars(length(max = 317), regex(pattern = "^([a-z0-9][-a-z0-9.]*/)?[a-z][-a-z0-9]*$"))]
    pub api_version: String,
    /// Kind of the objects, such as CephCluster. Secret and ConfigMap are refused.
    #[schemars(length(max = 63), regex(pattern = "^[A-Za-z][-A-Za-z0-9]*$"))]
    pub kind: String,
    /// Namespace of the objects. Default: all namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 63), regex(pattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"))]
    pub namespace: Option<String>,
    /// Name of the object. Default: any name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub name: Option<String>,
    /// Labels of the objects. You cannot also set a name. Default: any labels.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub selector: Option<PodSelector>,
}

/// The last result of a check.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckStatus {
    /// Name of the check.
    pub name: String,
    /// The result of the check. The plan continues only if the result is Passing.
    pub result: CheckResult,
    /// Since when the check has this result.
    #[serde(default, deserialize_with = "lenient::value", skip_serializing_if = "Option::is_none")]
    pub since: Option<Time>,
    /// The result as a sentence. The message names objects, but never shows the values of their fields.
    #[serde(default)]
    pub message: String,
}

/// The result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum CheckResult {
    /// The expression is true for all objects, or the query returns nothing.
    Passing,
    /// The expression is not true for an object, or the query returns something.
    Failing,
    /// No object matches, the cluster does not know the kind, or a selector of the query matches no series.
    NoObjects,
    /// The controller lacks the RBAC right to list the objects, or Prometheus denies access.
    Forbidden,
    /// The check could not be evaluated.
    Error,
    /// The expression or the query is wrong.
    Invalid,
    /// The last result is more than two minutes old.
    Outdated,
    /// There is no result yet.
    Unknown,
}

impl CheckResult {
    /// Whether the check has a result, and does not pass.
    #[must_use]
    pub fn is_bad(self) -> bool {
        !matches!(self, Self::Passing | Self::Unknown)
    }
}
