//! What a pod's spec says about the nodes it may run on. The pods of a template share it.

use super::{Node, Resources, Selector, Text};

/// The taint of a cordoned node (`plugins/nodeunschedulable`).
const CORDON: &str = "node.kubernetes.io/unschedulable";

/// The nodes that a pod may run on, and what it needs there.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Placement {
    /// The node selector.
    pub labels: Selector,
    /// The terms of the required node affinity. The node must match one of them.
    pub terms: Vec<NodeTerm>,
    pub tolerations: Vec<Toleration>,
    /// What the containers request together.
    pub requests: Resources,
    /// The required pod affinity: such a pod must run in the same part of the cluster.
    pub near: Vec<PodTerm>,
    /// The required pod anti-affinity: no such pod may run in the same part of the cluster.
    pub apart: Vec<PodTerm>,
    /// The topology spread constraints with `DoNotSchedule`.
    pub spread: Vec<Spread>,
}

/// A term of a required pod affinity or anti-affinity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct PodTerm {
    pub pods: Selector,
    /// Empty for the namespace of the pod.
    pub namespaces: Vec<Text>,
    /// The label whose value names the part of the cluster, such as a zone.
    pub topology_key: Text,
}

/// A topology spread constraint.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Spread {
    pub pods: Selector,
    /// The label whose value names the part of the cluster, such as a zone.
    pub topology_key: Text,
    /// By how many pods two parts may differ.
    pub max_skew: usize,
}

/// One term of a required node affinity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct NodeTerm {
    /// Requirements on labels. `Gt` and `Lt` are left out, as if the node met them.
    pub labels: Selector,
    /// Names of allowed nodes (`matchFields`); `None` allows all names.
    pub names: Option<Vec<Text>>,
}

/// A toleration.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Toleration {
    /// Empty tolerates every key.
    pub key: Text,
    /// Tolerates every value (operator `Exists`).
    pub exists: bool,
    pub value: Text,
    /// Empty tolerates every effect.
    pub effect: Text,
}

impl Placement {
    /// Whether the labels and taints of the node allow the pod, apart from a cordon. Other pods on it, and volumes, may still not.
    #[must_use]
    pub fn admits(&self, node: &Node) -> bool {
        self.selects(node) && self.tolerates_all(node, |key| key == CORDON)
    }

    /// Whether no taint of the node keeps the pod away, apart from those with some keys.
    pub(super) fn tolerates_all(&self, node: &Node, is_ignored: impl Fn(&str) -> bool) -> bool {
        let hard = |effect: &str| matches!(effect, "NoSchedule" | "NoExecute");
        let mut taints = node.taints.iter().filter(|taint| hard(&taint.effect) && !is_ignored(&taint.key));
        taints.all(|taint| self.tolerates(&taint.key, &taint.value, &taint.effect))
    }

    /// Whether the labels and the name of the node allow the pod.
    #[must_use]
    pub fn selects(&self, node: &Node) -> bool {
        self.labels.matches(&node.labels)
            && (self.terms.is_empty() || self.terms.iter().any(|term| term.matches(node)))
    }

    /// Whether the pod may be scheduled to a cordoned node.
    #[must_use]
    pub fn tolerates_cordon(&self) -> bool {
        self.tolerates(CORDON, "", "NoSchedule")
    }

    fn tolerates(&self, key: &str, value: &str, effect: &str) -> bool {
        self.tolerations.iter().any(|toleration| {
            (toleration.effect.is_empty() || &*toleration.effect == effect)
                && (toleration.key.is_empty() || &*toleration.key == key)
                && (toleration.exists || &*toleration.value == value)
        })
    }
}

impl NodeTerm {
    /// Whether the node meets the term.
    #[must_use]
    pub fn matches(&self, node: &Node) -> bool {
        self.labels.matches(&node.labels)
            && self.names.as_ref().is_none_or(|names| names.contains(&node.name))
    }
}
