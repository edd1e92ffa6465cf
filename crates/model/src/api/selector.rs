//! `spec.nodes`: which nodes a plan drains.

#![allow(
    dead_code,
    reason = "KubeSchema derives a copy of `Nodes`, in which nothing reads the field that serde skips"
)]

use std::collections::BTreeMap;

use kube::KubeSchema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{IntOrPercent, NodeSignal, name_rules};

/// The nodes of a plan, by labels or by names.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("has(self.selector) || (has(self.names) && size(self.names) > 0)")
    .message("nodes.selector or nodes.names is required"))]
#[x_kube(validation = Rule::new("!(has(self.selector) && has(self.names) && size(self.names) > 0)")
    .message("nodes.selector and nodes.names exclude each other: set one of them"))]
#[x_kube(validation = Rule::new("!has(self.whenNone) || has(self.selector)")
    .message("nodes.whenNone needs nodes.selector: a name without a node is taken for a typing mistake"))]
pub struct Nodes {
    /// Selects the nodes by their labels. The selector must not be empty. To select all nodes, require that the label
    /// kubernetes.io/hostname exists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub selector: Option<NodeSelector>,
    /// Selects the nodes by name. The plan does not start while a name is unknown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 5000), inner(length(min = 1, max = 253)), transform = name_rules::node_names)]
    #[x_kube(merge_strategy = ListMerge::Set)]
    pub names: Vec<String>,
    /// The plan drains a selected node only if the node has one of these conditions, taints or labels. Default: drain all selected nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 10))]
    pub when: Vec<NodeSignal>,
    /// How many of the selected nodes may have a fault, which is a condition or a taint of nodes.when. While more nodes have one, the plan
    /// starts no node. The value is a number, or a percentage, rounded up. See docs/reference/drainplan.md#too-many-faults-stop-the-plan.
    /// Default: 20%.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_signalled: Option<IntOrPercent>,
    /// What to do if the selector matches no node. Default: Stall.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when_none: Option<WhenNone>,
    /// What to do with a node that somebody else has cordoned. Default: Drain; Skip with repeat: WhenNeeded, and in a plan with a
    /// maintenance and a selector.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when_cordoned: Option<WhenCordoned>,
    /// Whether `kubectl drainplan drain --selector` has found the names, so that no person has named these nodes.
    #[serde(skip)]
    pub are_found_by_labels: bool,
}

impl Nodes {
    /// Whether a plan without any node has completed.
    #[must_use]
    pub fn may_be_none(&self) -> bool {
        self.when_none == Some(WhenNone::Complete)
    }

    /// Whether `when` has a condition or a taint.
    #[must_use]
    pub fn watches_faults(&self) -> bool {
        self.when.iter().any(NodeSignal::is_fault)
    }
}

/// What to do with a node that somebody else has cordoned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum WhenCordoned {
    /// Drain the node, and leave it cordoned afterwards. A repeating plan still skips a node that another plan keeps cordoned.
    Drain,
    /// Do not drain the node while it is cordoned.
    Skip,
}

/// What to do if a selector matches no node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum WhenNone {
    /// Wait until the selector matches a node. Meanwhile the condition Stalled is True.
    Stall,
    /// Complete the plan. If the plan repeats, complete only the current run.
    Complete,
}

/// A label selector for nodes.
#[derive(KubeSchema, Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new(
        "(has(self.matchLabels) && size(self.matchLabels) > 0) || (has(self.matchExpressions) && size(self.matchExpressions) > 0)")
    .message("an empty selector selects all nodes: to drain them all, set matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]"))]
pub struct NodeSelector {
    /// Labels and values that must all match.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(extend("maxProperties" = 64), transform = name_rules::labels)]
    pub match_labels: BTreeMap<String, String>,
    /// Requirements that must all match.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub match_expressions: Vec<NodeRequirement>,
}

/// One requirement of a label selector.
#[derive(KubeSchema, Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[x_kube(validation = Rule::new("self.operator in ['Exists', 'DoesNotExist'] || (has(self.values) && size(self.values) > 0)")
    .message("operators In and NotIn need values"))]
#[x_kube(validation = Rule::new("self.operator in ['In', 'NotIn'] || !has(self.values) || size(self.values) == 0")
    .message("operators Exists and DoesNotExist take no values"))]
pub struct NodeRequirement {
    /// Key of the label.
    #[schemars(length(min = 1, max = 317), transform = name_rules::label_key)]
    pub key: String,
    /// How the label is compared with the values.
    pub operator: RequirementOperator,
    /// Values to compare the label with. Leave this field out with Exists and DoesNotExist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 256), inner(length(max = 63)), transform = name_rules::label_values)]
    pub values: Vec<String>,
}

/// Operators of label selectors.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum RequirementOperator {
    In,
    NotIn,
    Exists,
    DoesNotExist,
}
