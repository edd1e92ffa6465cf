//! The object that a problem of an upgrade is about. It says which team can act, and which entry accepts the problem.

use std::fmt;

use drainplan_model::api::Problem;
use drainplan_model::cluster::{BudgetKey, Cluster, Pod};
use serde::Serialize;

/// Kind, namespace and name of an object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct ObjectName {
    pub kind: String,
    /// `None` for a pool.
    pub namespace: Option<String>,
    pub name: String,
}

impl ObjectName {
    pub const BUDGET: &str = "PodDisruptionBudget";
    /// The kind of the pools of each provider.
    pub const POOL: &str = "NodePool";

    #[must_use]
    pub fn new(kind: &str, namespace: Option<&str>, name: &str) -> Self {
        Self { kind: kind.to_owned(), namespace: namespace.map(str::to_owned), name: name.to_owned() }
    }

    pub(crate) fn of_budget(key: &BudgetKey) -> Self {
        Self::new(Self::BUDGET, Some(&key.namespace), &key.name)
    }

    pub(crate) fn of_pool(name: &str) -> Self {
        Self::new(Self::POOL, None, name)
    }

    /// Returns the workload of a pod, or the pod itself if it has none.
    pub(crate) fn of_workload(cluster: &Cluster, pod: &Pod) -> Self {
        match cluster.workload_of(pod) {
            Some(owner) => Self::new(&owner.kind, Some(&pod.namespace), &owner.name),
            None => Self::new("Pod", Some(&pod.namespace), &pod.name),
        }
    }

    #[must_use]
    pub fn budget(&self) -> Option<BudgetKey> {
        let namespace = self.namespace.as_deref()?.into();
        (self.kind == Self::BUDGET).then(|| BudgetKey { namespace, name: self.name.as_str().into() })
    }

    /// Returns the object as `Problem::objects` has it.
    pub(crate) fn listed(&self) -> String {
        self.budget().map_or_else(|| self.to_string(), |key| format!("{}/{}", key.namespace, key.name))
    }
}

/// Writes `PDB shop/api`, `Deployment shop/cart` or `NodePool general`.
impl fmt::Display for ObjectName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if self.kind == Self::BUDGET { "PDB" } else { &self.kind };
        match &self.namespace {
            Some(namespace) => write!(f, "{kind} {namespace}/{}", self.name),
            None => write!(f, "{kind} {}", self.name),
        }
    }
}

/// A problem of one object in the upgrade of one pool.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PoolProblem {
    #[serde(flatten)]
    pub object: ObjectName,
    #[serde(flatten)]
    pub problem: Problem,
    #[serde(skip)]
    pub(crate) shared: Option<Shared>,
    /// How many pods may be unavailable with the change of a slow PDB that the problem advises.
    #[serde(skip)]
    pub(crate) advised_allowance: Option<i32>,
}

/// How a problem is told together with those of other workloads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Shared {
    /// What follows the number of the workloads.
    pub what: String,
    /// The workload in their list.
    pub entry: String,
    /// Whether the workload only pauses while its single pod moves.
    pub is_pause: bool,
}

impl PoolProblem {
    pub(crate) fn new(object: ObjectName, problem: Problem) -> Self {
        Self { problem: problem.about([object.listed()]), object, shared: None, advised_allowance: None }
    }

    /// Returns a problem that no single team can correct.
    pub(crate) fn of_pool(name: &str, problem: Problem) -> Self {
        Self { object: ObjectName::of_pool(name), problem, shared: None, advised_allowance: None }
    }
}

impl std::ops::Deref for PoolProblem {
    type Target = Problem;

    fn deref(&self) -> &Problem {
        &self.problem
    }
}
