//! What is known about a pod on a node that is drained, and why it waits.

use std::sync::{Arc, OnceLock};

use drainplan_model::api::{Command, Message, Outlook, Reason, Remedy, RemedyKind};
use drainplan_model::cluster::{BudgetKey, OwnerRef, Text};
use jiff::{SignedDuration, Timestamp};

use super::losses::PodLoss;
use crate::budget::Verdict;
use crate::memory::Anomaly;

/// How long something may take before it is reported. An argument, so that tests need not wait.
#[derive(Debug, Clone)]
pub struct Thresholds {
    /// How long after its deletion time a terminating pod is overdue.
    pub overdue: SignedDuration,
    /// How long an anomaly may last, such as a budget whose status is wrong.
    pub stale: SignedDuration,
    /// Up to which age a pod that is not Ready counts as starting.
    pub starting: SignedDuration,
}

impl Default for Thresholds {
    fn default() -> Self {
        Self {
            overdue: SignedDuration::from_secs(30),
            stale: SignedDuration::from_secs(30),
            starting: SignedDuration::from_mins(10),
        }
    }
}

/// What a drain does with a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Treatment {
    /// The pod must leave. It is evicted unless it is terminating already.
    Evict,
    /// The pod stays, and the node counts as drained all the same: DaemonSet, mirror and finished pods.
    Ignore,
    /// The plan does not allow the pod's eviction, or its end with a node that is deleted.
    Refuse,
}

/// Why a pod waits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wait {
    pub reason: Reason,
    pub outlook: Outlook,
    /// Names of the budgets that select the pod, at most ten.
    pub budgets: Vec<Text>,
    /// What blocks the pod, with the numbers and the names.
    pub message: Message,
    /// One line: what to change.
    pub remedy: String,
    /// The command that belongs to the remedy.
    pub command: Option<Command>,
    pub remedy_kind: RemedyKind,
    /// Whether a change of the plan is among the ways that the remedy offers.
    pub offers_plan_edit: bool,
}

impl Wait {
    /// Whether the wait needs nobody. An operator has its time to move a pod, and the remedy changes when that has passed. Whatever
    /// holds an earlier pod is reported with that pod.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        let is_for_others = matches!(self.reason, Reason::AwaitingOperator | Reason::AwaitingOrder);
        match self.outlook {
            Outlook::WillClear => true,
            Outlook::MayClear => is_for_others && self.remedy_kind == RemedyKind::Wait,
            Outlook::NeverClears => false,
        }
    }

    /// Whether the wait itself prevents the eviction. A new reason has to be put on one side.
    fn holds_pod(&self) -> bool {
        match self.reason {
            Reason::AwaitingOrder | Reason::AwaitingReplacement | Reason::ReturnsToNode => true,
            // These only report the pod's treatment, its state, or what the API server would answer.
            Reason::NamespaceTerminating
            | Reason::Protected
            | Reason::Unmanaged
            | Reason::LocalData
            | Reason::AwaitingCompletion
            | Reason::Forbidden
            | Reason::AwaitingSurge
            | Reason::AwaitingRestart
            | Reason::MultipleBudgets
            | Reason::AwaitingOperator
            | Reason::BudgetSyncFailed
            | Reason::BudgetNeverAllows
            | Reason::BudgetCountsNone
            | Reason::OwnerScalingDown
            | Reason::BudgetStale
            | Reason::BudgetShrunk
            | Reason::ReplacementMissing
            | Reason::ReplacementPending
            | Reason::BudgetUnhealthy
            | Reason::BudgetExhausted
            | Reason::BudgetRefused
            | Reason::FinalizerHolds
            | Reason::KubeletUnreachable
            | Reason::Terminating
            | Reason::TerminatingOverdue
            | Reason::AdmissionDenied
            | Reason::AdmissionUnavailable
            | Reason::ApiThrottled
            | Reason::ServerError => false,
        }
    }

    /// Whether the pod is the last one of its workload that works, and stays because a replacement has failed.
    #[must_use]
    pub fn is_for_failed_replacement(&self) -> bool {
        self.reason == Reason::AwaitingReplacement && self.outlook != Outlook::WillClear
    }

    pub(super) fn new(
        reason: Reason,
        budgets: Vec<Text>,
        Explanation { outlook, message, remedy }: Explanation,
    ) -> Self {
        let Remedy { text: remedy, command, kind: remedy_kind, offers_plan_edit, .. } = remedy;
        Self { reason, outlook, budgets, message, remedy, command, remedy_kind, offers_plan_edit }
    }

    /// Returns the remedy with its command.
    #[must_use]
    pub fn next_step(&self) -> Remedy {
        Remedy {
            text: self.remedy.clone(),
            command: self.command.clone(),
            lines: Vec::new(),
            kind: self.remedy_kind,
            offers_plan_edit: self.offers_plan_edit,
        }
    }
}

/// What is known about one pod.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Judgement {
    pub treatment: Treatment,
    /// What the pod would lose, although nobody has allowed it. The drain then refuses the pod.
    pub refused: Vec<PodLoss>,
    /// The answer that the server is expected to give to an eviction, whatever the treatment.
    pub verdict: Verdict,
    /// What the status reports as the reason why the pod is still there. [`Self::holds_pod`] says whether it prevents an eviction.
    pub wait: Option<Wait>,
    /// The budgets of which an eviction uses up one disruption.
    pub spends: Vec<BudgetKey>,
    /// Pods of a lower order are evicted first.
    pub order: i32,
    /// The owner whose scale counts for the pod, such as a Deployment.
    pub owner: Option<OwnerRef>,
    /// Whether a budget selects the pod.
    pub has_budget: bool,
    /// The pod stays until its replacement has started, which the plan brings about as far as it may.
    pub moved_by_surge: bool,
    /// The plan restarts the pod, as far as it may.
    pub is_restarted: bool,
    /// Owners whose scale the budgets need and nobody has read, with their namespace.
    pub unread_scales: Vec<(Text, OwnerRef)>,
    /// When time alone may change the judgement.
    pub changes_at: Option<Timestamp>,
    /// The text about the wait for statuses, once somebody has needed it.
    pub text: OnceLock<String>,
    /// The anomalies of the budget that blocks the pod, and since when the controller sees them.
    pub anomalies: Vec<(Arc<Anomaly>, Timestamp)>,
    /// Whether the rest follows from the objects of the namespace, the evictions in flight there and the time.
    pub follows_from_namespace: bool,
}

impl Judgement {
    /// Whether the plan itself holds the pod back. Otherwise budgets, permissions and earlier refusals decide about its eviction.
    #[must_use]
    pub fn holds_pod(&self) -> bool {
        self.treatment != Treatment::Evict
            || self.moved_by_surge
            || self.wait.as_ref().is_some_and(Wait::holds_pod)
    }
}

/// The result of a rule that matches a pod.
#[derive(Clone)]
pub struct Explanation {
    pub outlook: Outlook,
    pub message: Message,
    pub remedy: Remedy,
}
