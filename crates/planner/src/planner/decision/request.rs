//! Requests to the API server.

use std::sync::Arc;

use drainplan_explain::memory::{CheckQuery, InFlight, Right, UnreportedEviction};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, JobStatus};
use drainplan_model::cluster::{BudgetKey, OwnerRef, PodKey, Text};
use foldhash::HashSet;
use jiff::Timestamp;
use kube::core::ObjectMeta;

use super::event::PlanEvent;
use super::pod_deletion::PodDeletion;
use super::pod_patch::PodPatch;
use crate::planner::stored::marks::Mark;

/// One request to the API server.
#[derive(Debug, Clone, PartialEq)]
pub enum Request {
    /// Write the status of a plan, unless the plan has changed since it was read.
    WriteStatus(Box<StatusWrite>),
    /// Add the finalizer to the plan with this metadata.
    AddFinalizer(Box<ObjectMeta>),
    /// Remove the finalizer from the plan with this metadata: the plan holds no node.
    RemoveFinalizer(Box<ObjectMeta>),
    /// Store this value in the annotation that says that the plan has ended.
    MarkEnded { plan: Box<ObjectMeta>, value: String },
    /// Change a node by one JSON patch that tests its resourceVersion.
    PatchNode { node: Text, change: NodeChange, patch: serde_json::Value },
    /// Evict a pod.
    Evict(Evict),
    /// Take a step of the move of a pod, or change the mark of its restart.
    PatchPod(Box<PodPatch>),
    /// Delete a pod, whatever its budgets say.
    Delete(Box<PodDeletion>),
    /// List the pods of a node that looks empty. `since` is the node's start.
    ListPods { node: Text, since: Timestamp },
    /// List the plans.
    ListPlans,
    /// Read the scale of an owner that is not watched.
    ReadScale { namespace: Text, owner: OwnerRef },
    /// Check whether the controller has a permission, in a namespace or in the whole cluster.
    CheckPermission { right: Right, namespace: Option<Text> },
    /// Evaluate a check, or try a template. `at` is the time of the decision.
    Probe { probe: Arc<CheckQuery>, at: Timestamp },
    /// Take the next step with a Job.
    Job(Box<JobRequest>),
    /// Release the lease, so that another replica evicts the pod of this controller. `pod` is the uid of that pod.
    HandOverLease { pod: Text },
}

impl Request {
    /// Returns the eviction, if the request is one.
    #[must_use]
    pub fn evicts(&self) -> Option<&Evict> {
        match self {
            Self::Evict(evict) => Some(evict),
            _ => None,
        }
    }

    /// Returns the node, if the request patches one.
    #[must_use]
    pub fn patched_node(&self) -> Option<&Text> {
        match self {
            Self::PatchNode { node, .. } => Some(node),
            _ => None,
        }
    }
}

/// The eviction of a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evict {
    pub pod: PodKey,
    /// The uid of the pod. A new pod with the same name is another pod.
    pub uid: Text,
    pub node: Text,
    /// The budgets that the eviction takes one disruption from.
    pub spends: Vec<BudgetKey>,
    /// The budget allows no eviction. The request tells the pod's operator to move the pod.
    pub signals_operator: bool,
    /// The uid of the owner that the status lists, such as a Deployment.
    pub owner: Option<Text>,
    /// Overrides the grace period of the pod.
    pub grace_period_seconds: Option<i64>,
    /// Read the pod first: another pod may have its name by now.
    pub check_first: bool,
}

impl Evict {
    /// Whether a pod that was read is still the one to evict.
    ///
    /// The API server refuses a stale uid but charges the budget for it.
    #[must_use]
    pub fn is_about(&self, uid: Option<&str>, terminating: bool) -> bool {
        uid == Some(&*self.uid) && !terminating
    }

    /// Returns what to remember of the request until its budgets show the eviction.
    #[must_use]
    pub fn in_flight(&self) -> InFlight {
        InFlight {
            pod: self.pod.clone(),
            uid: self.uid.clone(),
            node: self.node.clone(),
            owner: self.owner.clone(),
            budgets: self.spends.clone(),
            accepted: None,
        }
    }
}

/// A step with a Job. Each may be repeated without harm.
#[derive(Debug, Clone, PartialEq)]
pub struct JobRequest {
    /// The name of the plan.
    pub plan: String,
    /// The Job as the written status has it.
    pub job: JobStatus,
    pub action: JobAction,
    /// The name of the Job that undoes this one.
    pub undo: Option<String>,
    /// The version that the plan upgrades to.
    pub kubelet_version: Option<String>,
    /// The nodes that plans work on, if the request may start the Job.
    pub avoided: Vec<Text>,
}

/// What to do with a Job.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JobAction {
    /// Create it suspended, unless it exists.
    Create,
    /// Start it, unless it was started before, and read its state.
    Run,
    /// As `Run`, but end it if none of its containers has started.
    Withdraw,
    /// Give it a time to live if it has ended, and delete it if not.
    Settle,
}

/// What a patch does to a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeChange {
    /// Claim and cordon the node. An earlier cordon is recorded. `claim` is the value of the annotation.
    Claim { claim: String },
    /// Label the node as drained, so that maintenance may begin. Restores a claim that somebody removed.
    AnnounceMaintenance { claim: String },
    /// Remove that label. The claim and the order stay, because a tool may have read the label.
    WithdrawLabel,
    /// Set marks for other programs on a node in progress, or store its order. Restores a claim that somebody removed.
    AddMarks { claim: String, marks: Vec<Mark> },
    /// Claim and cordon a node that has registered again during its maintenance.
    ClaimAgain { claim: String },
    /// Uncordon a node in maintenance, and remove its label. The claim and the marks stay.
    UncordonEarly,
    /// Note that an autoscaler has tainted a cordoned node, or restore the cordon that it has lifted.
    GuardCordon,
    /// Remove the claim and uncordon the node.
    Uncordon,
    /// Remove the claim and leave the node cordoned, as the plan says. An annotation names the plan.
    KeepCordoned { plan: String },
    /// Remove the claim and cordon the node, because it is not back after maintenance. An annotation names the plan.
    LeaveCordoned { plan: String },
    /// Remove the claim. The cordon stays as it is.
    Release,
    /// Add the taint `drainplan.dev/pending`: pods prefer other nodes.
    AddPendingTaint,
    /// Add that taint and `drainplan.dev/draining` to a cordoned node: pods that tolerate its cordon prefer even the next nodes.
    AddDrainingTaints,
    /// Remove these taints.
    RemovePendingTaint,
    /// Remove the annotation of an earlier plan: somebody has uncordoned the node since.
    DropStaleAnnotation,
    /// Remove the label and the marks of a node that is not in maintenance, and is no canary.
    DropStaleLabel,
    /// Set or remove the label of a node whose NodeClaim has drifted, and its hold. `held_by` are the plans that then hold the node.
    FollowDrift,
    /// Store the results of standing plans, or the record of a maintenance. `value` is the value of the annotation.
    Record { value: String },
}

impl NodeChange {
    /// Whether the patch sets the claim of a plan.
    #[must_use]
    pub fn is_claim(&self) -> bool {
        matches!(
            self,
            Self::Claim { .. }
                | Self::AnnounceMaintenance { .. }
                | Self::AddMarks { .. }
                | Self::ClaimAgain { .. }
        )
    }
}

/// A status to write.
#[derive(Debug, Clone, PartialEq)]
pub struct StatusWrite {
    /// The plan as it was read.
    pub plan: Arc<DrainPlan>,
    pub status: DrainPlanStatus,
    /// The accepted evictions that the status counts.
    pub counted: HashSet<UnreportedEviction>,
    /// Events to publish once the status is written.
    pub events: Vec<PlanEvent>,
}
