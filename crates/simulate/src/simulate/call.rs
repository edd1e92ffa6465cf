//! A request of a process on its way to the API server.

use std::sync::Arc;

use drainplan_explain::memory::{CheckAnswer, JobView, Permission};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{Pod, Scale, WireObject};
use drainplan_planner::planner::Request;
use drainplan_planner::reconciler::ObservedPlan;
use jiff::Timestamp;

use super::server::Refused;

/// A request of a process.
#[derive(Debug)]
pub struct Call {
    pub(super) process: usize,
    pub(super) life: u32,
    pub(super) request: Request,
    /// The number of the HTTP request. An eviction may read the pod first (0) and then evict it (1). A deletion may list its siblings first.
    pub(super) stage: u32,
    /// The pod of a deletion as that list had it.
    pub(super) listed: Option<Arc<Pod>>,
    /// When the process decided to send it.
    pub(super) sent: Timestamp,
    /// It has not arrived at the API server yet, but it will.
    pub(super) in_transit: bool,
    /// It has timed out, so its response is ignored.
    pub(super) abandoned: bool,
}

/// A kind of request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallKind {
    Status,
    Finalizer,
    Node,
    List,
    Plans,
    Scale,
    /// A check of a permission.
    Permission,
    /// A step of a move.
    Surge,
    /// The deletion of a pod.
    Delete,
    /// The look at a pod right before its eviction.
    Look,
    Evict,
    /// A check, or the trial of a template.
    Probe,
    /// A step with a Job.
    Job,
}

impl CallKind {
    /// All values.
    pub const ALL: [Self; 13] = [
        Self::Status,
        Self::Finalizer,
        Self::Node,
        Self::List,
        Self::Plans,
        Self::Scale,
        Self::Permission,
        Self::Surge,
        Self::Delete,
        Self::Look,
        Self::Evict,
        Self::Probe,
        Self::Job,
    ];
}

/// The response of the API server.
#[derive(Debug)]
pub enum Response {
    Plan(Option<Arc<DrainPlan>>),
    Node(Option<Box<WireObject>>),
    Pods(Vec<String>),
    Plans(Vec<ObservedPlan>),
    Scale(Scale),
    Permission(Permission),
    Pod(Option<(String, bool)>),
    /// The list before a deletion allows it, and has this version of the pod.
    Turn(Arc<Pod>),
    Evicted,
    Surged,
    Deleted,
    #[cfg_attr(not(any(test, feature = "faults")), allow(dead_code))]
    Verdict(CheckAnswer),
    #[cfg_attr(not(any(test, feature = "faults")), allow(dead_code))]
    Job(JobView),
    Refused(Refused),
}

impl Call {
    /// Whether a process waits for its response.
    pub(super) fn is_awaited_by(&self, process: usize, life: u32) -> bool {
        (self.process, self.life) == (process, life) && !self.abandoned
    }

    pub(super) fn kind(&self) -> CallKind {
        match &self.request {
            Request::WriteStatus(_) => CallKind::Status,
            Request::AddFinalizer(_) | Request::RemoveFinalizer(_) | Request::MarkEnded { .. } => {
                CallKind::Finalizer
            }
            Request::PatchNode { .. } => CallKind::Node,
            Request::ListPods { .. } => CallKind::List,
            Request::ListPlans => CallKind::Plans,
            Request::ReadScale { .. } => CallKind::Scale,
            Request::CheckPermission { .. } => CallKind::Permission,
            Request::PatchPod(_) => CallKind::Surge,
            Request::Probe { .. } => CallKind::Probe,
            Request::Job(_) => CallKind::Job,
            Request::Delete(_) => CallKind::Delete,
            Request::Evict(_) if self.stage == 0 => CallKind::Look,
            Request::Evict(_) | Request::HandOverLease { .. } => CallKind::Evict,
        }
    }
}
