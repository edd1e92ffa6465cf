//! The records of evictions. The other files of this folder change and read them.

use drainplan_model::cluster::{BudgetKey, PodKey, Text};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

/// An eviction that was requested and that its budgets do not show yet.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct InFlight {
    pub pod: PodKey,
    pub uid: Text,
    pub node: Text,
    /// The uid of the owner that the status lists, such as a Deployment.
    pub owner: Option<Text>,
    pub budgets: Vec<BudgetKey>,
    /// When the API server accepted it; `None` until it responds.
    pub accepted: Option<Timestamp>,
}

/// An accepted eviction, or a deletion, that no written status contains yet.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct UnreportedEviction {
    pub pod: Text,
    pub node: Text,
    /// The uid of the owner that the status lists, such as a Deployment.
    pub owner: Option<Text>,
}

/// A consistent list of the pods on a node that looks empty.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct EmptyCheck {
    /// When the node started draining.
    pub(super) since: Timestamp,
    /// The list has shown no pod that the watch lacks.
    pub(super) confirmed: bool,
}

/// A refused eviction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    pub uid: Text,
    pub at: Timestamp,
    pub code: u16,
    /// The `reason` of the Status.
    pub reason: Text,
    pub message: Text,
    /// The reasons in `details.causes`, such as `DisruptionBudget`.
    pub causes: Vec<Text>,
    /// The budgets of the pod. The eviction is tried again when one of them changes.
    pub budgets: Vec<BudgetKey>,
    /// The budget was known to allow no eviction. The request was a sign for the operator of the pod.
    pub signals_operator: bool,
    /// What else decides about the next try.
    pub repeat: Repeat,
    /// How many evictions of this pod were refused in a row.
    pub times: u32,
    /// The eviction is not tried again before, unless a budget of the pod changes.
    pub retry_at: Timestamp,
}

/// When a refused eviction is sent again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repeat {
    /// After its pause.
    Later,
    /// Also when a pod of its namespace becomes Ready: a webhook does the work of a budget.
    WhenPodIsReady,
    /// After a long pause, as long as an operator moves the pod: each request may start work there.
    Seldom,
}

/// The evictions in flight and the last refusal of each pod, by the uid of the pod.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Evictions {
    pub(super) in_flight: HashMap<Text, InFlight>,
    pub(super) refusals: HashMap<Text, Refusal>,
    /// When the API server accepted the deletion of a pod that the watch still shows as running. The pod may still have time to stop.
    pub(super) deleted: HashMap<Text, Timestamp>,
    /// Pods whose eviction was requested and that the watch still shows as running, with their namespaces.
    pub(super) sent: HashMap<Text, Text>,
    /// When a pod of an owner was last evicted, by the uid of the owner.
    pub(super) owners: HashMap<Text, Timestamp>,
    /// By node.
    pub(super) unreported: HashMap<Text, HashSet<UnreportedEviction>>,
    /// The pod of the controller, if the lease was handed over for its eviction.
    pub(super) handed_over: Option<Text>,
    /// Checks of nodes that look empty. A pod that appears on the node removes the check.
    pub(super) empty_checks: HashMap<Text, EmptyCheck>,
}
