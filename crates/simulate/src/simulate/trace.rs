//! The trace of a simulation, for tests to check.

use std::sync::Arc;

use drainplan_model::api::{DrainPlan, JobStatus};
use drainplan_model::cluster::{BudgetKey, Node, Pod, Text};
use drainplan_planner::planner::{Decisions, Evict, NodeChange, PodPatch};
use drainplan_planner::reconciler::Now;
use jiff::Timestamp;

/// Something that was decided, sent or done.
#[derive(Debug, Clone)]
pub enum TraceEvent {
    /// A step of the scenario was applied.
    #[cfg(any(test, feature = "faults"))]
    StepApplied(super::faults::ScenarioStep),
    /// A process has decided. Its state is still the one that the decision is based on.
    Decided { process: usize, moment: Now, decisions: Arc<Decisions> },
    /// A process has sent a request, such as `node a at version 7`.
    Requested { process: usize, what: String },
    /// A process has sent an eviction.
    EvictionSent { process: usize, eviction: Evict },
    /// The API server has accepted or refused an eviction.
    Evicted {
        process: usize,
        eviction: Evict,
        /// When the process decided to send it.
        sent: Timestamp,
        code: u16,
        /// The budget that the eviction was counted for.
        charged: Option<BudgetKey>,
        /// The budgets of the pod counted it as healthy.
        healthy: bool,
        /// Another pod had the name by then.
        reborn: bool,
        /// The pod was looked at right before.
        looked: bool,
    },
    /// An operator has denied the eviction of a pod, by uid, and moves the pod itself.
    OperatorReacted { pod: Text },
    /// A process has received the result of its eviction.
    EvictionConcluded { process: usize, eviction: Evict, accepted: bool },
    /// The server has patched a node.
    NodePatched { process: usize, change: NodeChange, before: Arc<Node>, after: Arc<Node> },
    /// `kubectl drainplan drain` has patched a node.
    #[cfg(any(test, feature = "faults"))]
    CommandPatched { before: Arc<Node>, after: Arc<Node> },
    /// The agent has asked for the reboot of a node.
    #[cfg(any(test, feature = "faults"))]
    RebootAsked { node: Arc<Node> },
    /// A process of the controller, or else the helper, has deleted a pod. `pod` is its state before.
    Deleted { process: Option<usize>, pod: Arc<Pod>, is_restart: bool },
    /// A process of the controller, or else the helper, has patched a pod for its move.
    PodPatched { process: Option<usize>, patch: Box<PodPatch> },
    /// A Job has been started. Its pod ends at `ends_at`.
    JobStarted { plan: String, job: JobStatus, ends_at: Timestamp },
    /// The server has listed the pods of a node.
    Listed { node: Text },
    /// The server has written a status. `before` is the plan before.
    StatusWritten { process: usize, before: Option<Arc<DrainPlan>>, plan: Arc<DrainPlan> },
    /// A process has become the leader.
    Leads { process: usize },
}
