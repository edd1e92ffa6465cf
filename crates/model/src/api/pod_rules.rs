//! `spec.pods.rules`: what a plan does with certain pods, and what these pods may lose.

use std::collections::BTreeMap;

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{PlanDuration, RequirementOperator, name_rules, names};

/// What to do with the pods that match, and what they may lose.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("has(self.action) || has(self.order) || (has(self.allow) && size(self.allow) > 0)")
    .message("this rule has no effect: set allow, action or order"))]
#[x_kube(validation = Rule::new("!has(self.atMost) || (has(self.action) && self.action == 'AwaitCompletion')")
    .message("atMost limits the wait for a pod to finish: set action: AwaitCompletion"))]
pub struct PodRule {
    /// The rule applies to pods in namespaces with these labels. Default: all namespaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub namespace_selector: Option<PodSelector>,
    /// The rule applies to pods with these labels. Default: all pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pod_selector: Option<PodSelector>,
    /// What the matching pods may lose: EmptyDir, NodeData, Unmanaged or Protected. With Restart, the plan may restart them although their
    /// PodDisruptionBudget allows no eviction. The lists of all matching rules add up. See docs/reference/drainplan.md#data-on-the-node and
    /// docs/reference/moves.md#restarts. No default.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub allow: Vec<Loss>,
    /// What to do with the pods that match the rule. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action: Option<PodAction>,
    /// The order of evictions on a node. For example, pods with order 10 are evicted when the pods with order 0 are gone.
    /// Default: 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = -1000, max = 1000))]
    pub order: Option<i32>,
    /// How long AwaitCompletion waits from the start of the node, before the plan evicts the pods. The value must be shorter than
    /// timeouts.node. No default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_most: Option<PlanDuration>,
}

/// What a pod can lose in a drain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
pub enum Loss {
    /// The data in the pod's emptyDir volumes.
    EmptyDir,
    /// The data in a hostPath or local volume, which the pod's replacement does not get.
    NodeData,
    /// The pod itself, because no controller creates it again.
    Unmanaged,
    /// The protection by an annotation that forbids the pod's eviction.
    Protected,
    /// The protection by a PodDisruptionBudget that never allows an eviction. The plan deletes the pods of that budget one at a time,
    /// unless their replacements can start first. See docs/reference/moves.md#restarts.
    Restart,
}

impl Loss {
    /// All that an eviction can cost.
    pub const BY_EVICTION: [Self; 4] = [Self::EmptyDir, Self::NodeData, Self::Unmanaged, Self::Protected];
}

/// What to do with pods that match a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub enum PodAction {
    /// Evict these pods, even if their Job then fails. This action allows no loss of data.
    #[default]
    Evict,
    /// Leave these pods on the node. The node still counts as empty, unless its deletion would cost them something.
    Skip,
    /// Wait until these pods have finished, instead of evicting them.
    AwaitCompletion,
    /// Cordon the node, and wait until an operator has moved these pods. This action applies only if their PodDisruptionBudget never allows
    /// an eviction. Otherwise the plan evicts them.
    AwaitOperator,
}

impl PodRule {
    /// Returns how long the rule waits for its pods to finish, if it has a limit.
    #[must_use]
    pub fn completion_limit(&self) -> Option<&PlanDuration> {
        if self.action == Some(PodAction::AwaitCompletion) { self.at_most.as_ref() } else { None }
    }

    /// Whether it is the rule for running Jobs that the chart and the samples have, with any `atMost`.
    #[must_use]
    pub fn is_for_jobs(&self) -> bool {
        let Some(PodSelector { match_labels, match_expressions }) = &self.pod_selector else { return false };
        let selected = match_expressions.iter().map(|it| (it.key.as_str(), it.operator));
        let jobs = [
            (names::JOB_NAME, RequirementOperator::Exists),
            (names::DRAIN, RequirementOperator::DoesNotExist),
        ];
        selected.eq(jobs)
            && match_labels.is_empty()
            && self.namespace_selector.is_none()
            && self.order == Some(-1)
            && self.at_most.is_some()
    }
}

/// A label selector; an empty one matches everything.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PodSelector {
    /// Labels and values that must all match.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(extend("maxProperties" = 8), transform = name_rules::labels)]
    pub match_labels: BTreeMap<String, String>,
    /// Requirements that must all match.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 8))]
    pub match_expressions: Vec<PodRequirement>,
}

/// One requirement of a label selector.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) && size(self.values) > 0)")
    .message("operators In and NotIn need values"))]
#[x_kube(validation = Rule::new("self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0")
    .message("operators Exists and DoesNotExist take no values"))]
pub struct PodRequirement {
    /// Key of the label.
    #[schemars(length(min = 1, max = 317), pattern(name_rules::LABEL_KEY_PATTERN), transform = name_rules::label_prefix)]
    pub key: String,
    /// How the label is compared with the values.
    pub operator: RequirementOperator,
    /// Values to compare the label with. Leave this field out with Exists and DoesNotExist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16), inner(length(max = 63), pattern(name_rules::LABEL_VALUE_PATTERN)))]
    pub values: Vec<String>,
}
