//! `PodDisruptionBudgets`.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use super::{Labels, OwnerRef, Selector, Text};

/// A budget's namespace and name.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct BudgetKey {
    pub namespace: Text,
    pub name: Text,
}

impl BudgetKey {
    /// Reads a name such as `shop/db`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (namespace, name) = text.split_once('/')?;
        Some(Self { namespace: namespace.into(), name: name.into() })
    }
}

/// A `PodDisruptionBudget`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Pdb {
    pub namespace: Text,
    pub name: Text,
    pub uid: Text,
    pub resource_version: Text,
    pub generation: i64,
    /// The custom resource that owns the budget. Its operator writes the budget.
    pub operator: Option<Arc<OwnerRef>>,
    /// When the present spec was last written.
    pub spec_since: Option<Timestamp>,
    /// `None` selects no pod, an empty selector all pods of the namespace.
    pub selector: Option<Selector>,
    /// The disruption controller's error for an invalid selector, which selects no pod.
    pub invalid_selector: Option<Text>,
    pub min_available: Option<Amount>,
    pub max_unavailable: Option<Amount>,
    pub unhealthy_policy: UnhealthyPolicy,
    pub status: PdbStatus,
}

/// A number or a percentage (`IntOrString`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Amount {
    /// A number of pods.
    Int(i32),
    /// A string such as `50%`. It may be invalid.
    Text(Text),
}

/// `spec.unhealthyPodEvictionPolicy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum UnhealthyPolicy {
    /// Pods that are not Ready can be evicted while the budget has enough healthy pods (the default).
    #[default]
    IfHealthyBudget,
    /// Pods that are not Ready can always be evicted.
    AlwaysAllow,
    /// A policy that this version does not know. The API server treats it as the default.
    Other,
}

/// The status that the disruption controller has reported.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PdbStatus {
    pub observed_generation: i64,
    pub expected_pods: i32,
    pub current_healthy: i32,
    pub desired_healthy: i32,
    pub disruptions_allowed: i32,
    /// Pods that were evicted and are not terminating yet, by name, with the time of the eviction.
    pub disrupted_pods: BTreeMap<Text, Timestamp>,
    /// The message of the condition `DisruptionAllowed` if its reason is `SyncFailed`.
    pub sync_failed: Option<Text>,
    /// The reason of the condition `DisruptionAllowed`: `SufficientPods`, `InsufficientPods` or `SyncFailed`.
    pub reason: Text,
    /// The condition `DisruptionAllowed` is present.
    pub has_condition: bool,
}

impl Pdb {
    /// Returns the namespace and name.
    #[must_use]
    pub fn key(&self) -> BudgetKey {
        BudgetKey { namespace: self.namespace.clone(), name: self.name.clone() }
    }
    /// Whether the budget selects pods with these labels.
    #[must_use]
    pub fn selects(&self, labels: &Labels) -> bool {
        self.selector.as_ref().is_some_and(|selector| selector.matches(labels))
    }
    /// Whether nothing but the resourceVersion differs.
    #[must_use]
    pub fn equals_except_version(&self, other: &Self) -> bool {
        Self { resource_version: other.resource_version.clone(), ..self.clone() } == *other
    }
    /// Whether the disruption controller has not processed the present spec yet.
    #[must_use]
    pub fn behind(&self) -> bool {
        self.status.observed_generation < self.generation
    }
}
