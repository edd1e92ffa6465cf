//! The settings of a helper, and its report. A helper starts replacements first for the drains of others.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_explain::explain::policy_of_helper;
use drainplan_model::api::{Eviction, Loss, PodPolicy, PodRule};
use drainplan_model::cluster::{BudgetKey, Cluster, Labels, Pod, Selector, Text};
use jiff::SignedDuration;

/// `kubectl drainplan unblock`, or the controller with `--unblock-namespaces`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Helper {
    pub nodes: Selector,
    pub namespaces: Namespaces,
    /// How long the drain of a node may take, if not as long as its provider allows by default.
    pub timeout: Option<SignedDuration>,
    /// Whether a pod with emptyDir volumes may be deleted.
    pub deletes_data: bool,
    /// Whether pods are restarted that no move can free.
    pub restarts: bool,
    /// Whether it is the controller. Nobody has told the controller that a drain is coming, and nobody ends its moves with Ctrl-C.
    pub is_unattended: bool,
    pub mode: HelperMode,
}

impl Helper {
    /// Returns the rules for the pods that it has deleted. No drainer decides about their emptyDir volumes.
    #[must_use]
    pub fn policy_to_delete(&self) -> PodPolicy {
        let flags = [(self.deletes_data, Loss::EmptyDir), (self.restarts, Loss::Restart)];
        let allow = flags.into_iter().filter_map(|(is_given, loss)| is_given.then_some(loss)).collect();
        PodPolicy {
            empty_dir: Some(Eviction::IfMarkedSafe),
            rules: vec![PodRule { allow, ..PodRule::default() }],
            ..policy_of_helper()
        }
    }
}

/// The part of a cluster that a simulated helper judges, so that a decision costs only as much as has changed.
#[derive(Debug, Clone, Default)]
pub struct Focus {
    /// The PDBs whose pods may need help.
    pub budgets: Arc<BTreeSet<BudgetKey>>,
    /// The nodes that have changed since the last decision, or were being emptied then.
    pub nodes: BTreeSet<Text>,
}

impl Focus {
    #[must_use]
    pub fn includes(&self, cluster: &Cluster, pod: &Pod) -> bool {
        cluster.budgets_of(pod).any(|budget| self.budgets.contains(&budget.key()))
    }
}

/// The namespaces whose pods a helper moves.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Namespaces {
    #[default]
    All,
    Named(BTreeSet<Text>),
    Selected(Selector),
}

/// What a helper does.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum HelperMode {
    #[default]
    Move,
    /// It begins no move, and ends those that it has begun.
    HandBackOwn,
    /// It ends all moves.
    HandBackAll,
}

impl Namespaces {
    #[must_use]
    pub fn contains(&self, cluster: &Cluster, name: &str) -> bool {
        match self {
            Self::All => true,
            Self::Named(names) => names.contains(name),
            Self::Selected(selector) => {
                let labels: Option<&Labels> = cluster.namespace(name).map(|namespace| &namespace.labels);
                labels.is_some_and(|labels| selector.matches(labels))
            }
        }
    }
}

/// A workload whose pods wait for their budget, or move. Scripts read its JSON, so its keys stay.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HelpedWorkload {
    pub namespace: Text,
    pub kind: Text,
    pub name: Text,
    /// The names of the PDBs that hold its pods.
    pub budgets: BTreeSet<Text>,
    /// How many pods they hold.
    pub held_pods: usize,
    /// How many pods have left their ReplicaSet, and for how many of them a replacement is Ready.
    pub extra_pods: usize,
    pub ready_pods: usize,
    /// Whether no eviction can succeed, so that its ReplicaSet deletes the pods.
    pub deletes: bool,
    /// Whether the status of its PDB allows the eviction of a moving pod now.
    pub allows_eviction: bool,
    /// The mount paths of the emptyDir volumes that these pods lose when they leave.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub empty_dirs: BTreeSet<String>,
    /// The restart that frees the pods, or that would with consent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<HelpedRestart>,
    /// Why the pods stay blocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<String>,
    /// Why the next move or restart has not begun yet, or why a replacement does not start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<String>,
}

/// The restart of the pods of a workload. Scripts read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HelpedRestart {
    /// Why no replacement can start first.
    pub cause: String,
    /// For how long the workload is down, or short of a pod.
    pub cost: String,
    /// Whether the helper runs without `--restart`.
    pub needs_flag: bool,
    /// Whether the namespace lacks the label that allows deletions.
    pub needs_label: bool,
}
