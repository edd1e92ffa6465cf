//! The Eviction API's answer (`eviction.go: Create`).

use drainplan_model::cluster::{Cluster, Pdb, Pod, PodPhase, Text, UnhealthyPolicy};

/// The most unconfirmed disruptions with which the server still evicts (`eviction.go: MaxDisruptedPodSize`).
pub const MAX_DISRUPTED_PODS: usize = 2000;

/// What `POST …/eviction` answers for a pod. The server decides by the reported status of the budget.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Verdict {
    pub code: u16,
    pub cause: Cause,
    /// Names of the budgets that the server looks at; empty where it looks at none.
    pub budgets: Vec<Text>,
}

/// Why the server answers as it does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Cause {
    /// 201: no budget protects pending, finished or terminating pods.
    NotCounted,
    /// 201: no budget selects the pod.
    NoBudget,
    /// 201: the budget allows a disruption.
    Allowed,
    /// 201: an unready pod under `AlwaysAllow`.
    UnhealthyAlwaysAllowed,
    /// 201: an unready pod whose budget has enough healthy pods without it.
    UnhealthyOfHealthyBudget,
    /// 429: the budget allows no disruption now.
    Exhausted,
    /// 429: the controller could not compute the budget (its condition says `SyncFailed`).
    SyncFailed,
    /// 429 with Retry-After: the controller has not observed the budget's present spec.
    StillProcessing,
    /// 403 with the cause `DisruptionBudget`: negative allowance.
    NegativeAllowance,
    /// 403 with the cause `DisruptionBudget`: more than 2000 unconfirmed disruptions.
    TooManyDisruptedPods,
    /// 500: several budgets select the pod.
    SeveralBudgets,
    /// 403: the namespace is being deleted.
    NamespaceTerminating,
}

/// Returns the Eviction API's answer for a pod now.
#[must_use]
pub fn verdict(cluster: &Cluster, pod: &Pod) -> Verdict {
    // Admission runs before the server reads the pod (`admission/lifecycle: Admit`).
    if cluster.namespace(&pod.namespace).is_some_and(|namespace| namespace.terminating) {
        return Verdict::new(Cause::NamespaceTerminating, Vec::new());
    }
    if is_unprotected(pod) {
        return Verdict::new(Cause::NotCounted, Vec::new());
    }
    let budgets: Vec<&Pdb> = cluster.budgets_of(pod).map(AsRef::as_ref).collect();
    let cause = match budgets.as_slice() {
        [] => Cause::NoBudget,
        [budget] => check(budget, pod.ready),
        _ => Cause::SeveralBudgets,
    };
    Verdict::new(cause, budgets.into_iter().map(|budget| budget.name.clone()).collect())
}

/// Whether the budgets of a pod keep Karpenter from choosing its node (`karpenter/pkg/utils/pdb: CanEvictPods`). It reads only the
/// reported allowance, so it also leaves some pods alone that the API server would evict.
#[must_use]
pub fn holds_for_karpenter(cluster: &Cluster, pod: &Pod) -> bool {
    if pod.finished() || pod.terminating() || pod.mirror || pod.tolerates_karpenter() {
        return false;
    }
    let mut budgets = cluster.budgets_of(pod);
    match (budgets.next(), budgets.next()) {
        (None, _) => false,
        (Some(budget), None) => {
            let is_given_up = !pod.ready && budget.unhealthy_policy == UnhealthyPolicy::AlwaysAllow;
            budget.status.disruptions_allowed == 0 && !is_given_up
        }
        (Some(_), Some(_)) => true,
    }
}

/// Whether the server evicts a pod whatever its budgets allow (`canIgnorePDB`).
fn is_unprotected(pod: &Pod) -> bool {
    let pending = pod.phase == PodPhase::Pending;
    pending || pod.finished() || pod.terminating()
}

/// Checks a running pod against its one budget.
fn check(budget: &Pdb, ready: bool) -> Cause {
    if !ready {
        if budget.unhealthy_policy == UnhealthyPolicy::AlwaysAllow {
            return Cause::UnhealthyAlwaysAllowed;
        }
        let status = &budget.status;
        let wants_some = status.desired_healthy > 0;
        if status.current_healthy >= status.desired_healthy && wants_some {
            return Cause::UnhealthyOfHealthyBudget;
        }
    }
    check_allowance(budget)
}

/// Whether a budget allows a disruption, and why not (`eviction.go: checkAndDecrement`).
pub fn check_allowance(budget: &Pdb) -> Cause {
    let status = &budget.status;
    if budget.behind() {
        Cause::StillProcessing
    } else if status.disruptions_allowed < 0 {
        Cause::NegativeAllowance
    } else if status.disrupted_pods.len() > MAX_DISRUPTED_PODS {
        Cause::TooManyDisruptedPods
    } else if status.disruptions_allowed > 0 {
        Cause::Allowed
    } else if status.sync_failed.is_some() {
        Cause::SyncFailed
    } else {
        Cause::Exhausted
    }
}

impl Verdict {
    fn new(cause: Cause, budgets: Vec<Text>) -> Self {
        Self { code: cause.code(), cause, budgets }
    }
}

impl Cause {
    /// Returns the HTTP status of the server's answer.
    #[must_use]
    pub fn code(self) -> u16 {
        match self {
            Self::NotCounted
            | Self::NoBudget
            | Self::Allowed
            | Self::UnhealthyAlwaysAllowed
            | Self::UnhealthyOfHealthyBudget => 201,
            Self::NegativeAllowance | Self::TooManyDisruptedPods | Self::NamespaceTerminating => 403,
            Self::Exhausted | Self::SyncFailed | Self::StillProcessing => 429,
            Self::SeveralBudgets => 500,
        }
    }
    /// Whether the allowance of the pod's one budget decides.
    #[must_use]
    pub fn depends_on_disruptions_allowed(self) -> bool {
        matches!(
            self,
            Self::Allowed
                | Self::Exhausted
                | Self::SyncFailed
                | Self::StillProcessing
                | Self::NegativeAllowance
                | Self::TooManyDisruptedPods
        )
    }
    /// Whether the server would evict the pod.
    #[must_use]
    pub fn evicts(self) -> bool {
        self.code() == 201
    }
}
