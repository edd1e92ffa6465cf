//! The outcomes of requests to the API server.

use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::explain::reason_of_answer;
use drainplan_explain::memory::{CheckAnswer, CheckQuery, JobView, Permission, Right, UnreportedEviction};
use drainplan_model::api::{DrainPlan, Reason};
use drainplan_model::cluster::{Scale, Text, WireObject};
use foldhash::HashSet;
use jiff::Timestamp;
use kube::core::Status;

use super::plans::ObservedPlan;
use crate::planner::{Evict, NodeChange, PlanEvent, PodDeletion, PodPatch};

/// The present, on two clocks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Now {
    /// The wall clock. Times in statuses and events are from this clock.
    pub wall: Timestamp,
    /// The time since the start of the process. Nobody can set this clock, so waits use it.
    pub steady: Duration,
}

/// The outcome of a request.
#[derive(Debug)]
pub enum Outcome {
    /// The status of a plan was written, or not.
    Status {
        uid: String,
        counted: HashSet<UnreportedEviction>,
        events: Vec<PlanEvent>,
        result: Result<Arc<DrainPlan>, Failure>,
    },
    /// The finalizer of a plan was changed. `None` if the plan is gone by that, or cannot be read.
    Finalizer { uid: String, result: Result<Option<Arc<DrainPlan>>, Failure> },
    /// A plan was annotated as ended. The result is as for a finalizer.
    MarkedEnded { uid: String, result: Result<Option<Arc<DrainPlan>>, Failure> },
    /// A node was patched.
    Node { name: Text, change: NodeChange, result: Result<Box<WireObject>, Failure> },
    /// The pods of a node were listed. `pods` has their uids.
    Listed { node: Text, since: Timestamp, pods: Result<Vec<String>, Failure> },
    /// The plans were listed.
    Plans(Result<Vec<ObservedPlan>, Failure>),
    /// The scale of an owner was read.
    Scale { owner: Text, scale: Scale },
    /// A permission was checked.
    Permission { right: Right, namespace: Option<Text>, answer: Result<Permission, Failure> },
    /// A pod was deleted, or not.
    Deletion { deletion: Box<PodDeletion>, result: Result<(), Failure> },
    /// A pod was patched for its move, or not.
    PodPatched { patch: Box<PodPatch>, result: Result<(), Failure> },
    /// A probe that was decided at `at` has an answer, unless it was not sent.
    Probe { probe: Arc<CheckQuery>, at: Timestamp, verdict: Result<CheckAnswer, Failure> },
    /// A step with the Job of this name was taken, or not.
    Job { name: String, view: Result<JobView, Failure> },
    /// An eviction was answered.
    Eviction { eviction: Evict, answer: EvictionAnswer },
    /// The lease was released or will expire. This process is no longer the leader.
    HandedOver,
}

/// Why a request has no result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The HTTP status code; `None` without a response. Then the API server may have carried out the request.
    pub code: Option<u16>,
    /// One sentence.
    pub message: String,
}

impl Failure {
    /// Whether the object has changed since the request was decided. An admission policy that denies a request uses the same code.
    #[must_use]
    pub fn has_changed(&self) -> bool {
        let is_denied = || reason_of_answer(422, &self.message, &[]) == Reason::AdmissionDenied;
        self.code == Some(409) || (self.code == Some(422) && !is_denied())
    }

    /// Whether RBAC, an admission policy or a webhook has refused the request.
    #[must_use]
    pub fn is_denial(&self) -> bool {
        !self.has_changed()
            && self.code.is_some_and(|code| (400..500).contains(&code) && ![404, 408, 429].contains(&code))
    }
}

/// The answer to an eviction.
#[derive(Debug)]
pub enum EvictionAnswer {
    /// Accepted, with code 201.
    Accepted,
    /// Not evicted: the pod is gone, and another pod may have its name.
    PodNotFound,
    /// Not evicted: the pod is already terminating.
    AlreadyTerminating,
    /// Not sent: the decision was too old, or the lease was lost.
    NotSent,
    /// Refused, with the response of the API server.
    Refused(Box<Status>),
    /// No response says whether the pod was evicted, or the pod could not be read before the eviction.
    Unanswered(Failure),
}

/// Events to publish.
#[derive(Debug)]
pub struct EventBatch {
    /// The plan that the events are about, unless it is gone.
    pub plan: Option<Arc<DrainPlan>>,
    pub events: Vec<PlanEvent>,
}
