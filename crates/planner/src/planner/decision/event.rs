//! Events about plans, nodes, pods and budgets.

use drainplan_model::cluster::OwnerRef;

/// An event to publish.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanEvent {
    pub subject: Subject,
    pub severity: Severity,
    /// One word in CamelCase, such as `NodeDrained`.
    pub reason: &'static str,
    /// What the controller did, such as `Drain`.
    pub action: &'static str,
    /// One sentence.
    pub note: String,
}

/// The object of an event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Subject {
    /// The plan itself.
    Plan,
    Node {
        name: String,
        uid: String,
    },
    Pod {
        namespace: String,
        name: String,
    },
    Budget {
        namespace: String,
        name: String,
    },
    Workload {
        namespace: String,
        owner: OwnerRef,
    },
}

/// The type of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Severity {
    Normal,
    /// Somebody should look at the object.
    Warning,
}
