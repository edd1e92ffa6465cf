//! The reasons why a pod waits: one function for each, tried in order.

mod budget_numbers;
pub mod case;
mod exhausted;
mod last_ready_pod;
mod never_allows;
mod one_at_a_time;
mod operators;
mod plan;
mod refused;
mod refused_losses;
mod replacements;
mod restart;
mod returns_to_node;
mod shrunk;
mod stale;
mod surge;
mod sync_failed;
mod terminating;
mod trial;

use case::Case;
use drainplan_model::api::{Outlook, PodAction, Reason, Remedy, compose};
use drainplan_model::cluster::RestartPolicy;
pub use never_allows::{blocks_at_minimum, counts_no_pod, never_allows, overlapping_budgets};
pub use operators::after_timeout;
pub use plan::{
    DRAIN_LABEL, action, completion_limit, expects_operator, has_operator_rule, is_of_custom_daemon_set,
    losses_by, treatment,
};
pub use restart::granted as granted_restart;
pub use returns_to_node::SKIP;
pub use stale::unobserved_spec;
pub use surge::is_moved as is_moved_by_surge;
pub use sync_failed::{WITHOUT_JOBS, cannot_be_computed};

use super::facts::{owners, stateful_sets};
use super::judgement::Explanation;
use super::losses::has_volume_on_node;
use crate::budget::Cause;

/// Explains the pods that it matches.
type Rule = fn(&Case<'_, '_>) -> Option<Explanation>;

/// The rule for each reason. The first that matches a pod gives its reason.
pub const RULES: &[(Reason, Rule)] = &[
    (Reason::NamespaceTerminating, terminating::namespace_terminating),
    (Reason::Protected, refused_losses::protected),
    (Reason::Unmanaged, refused_losses::unmanaged),
    (Reason::LocalData, refused_losses::local_data),
    (Reason::AwaitingCompletion, plan::awaiting_completion),
    // Depends on the other pods of the node: see `node_waits`.
    (Reason::AwaitingOrder, |_| None),
    (Reason::Forbidden, refused::forbidden),
    (Reason::AwaitingSurge, surge::awaiting_surge),
    (Reason::AwaitingRestart, restart::awaiting_restart),
    (Reason::MultipleBudgets, never_allows::multiple_budgets),
    (Reason::AwaitingOperator, operators::awaiting_operator),
    (Reason::BudgetSyncFailed, sync_failed::budget_sync_failed),
    (Reason::BudgetNeverAllows, never_allows::budget_never_allows),
    (Reason::BudgetCountsNone, never_allows::budget_counts_none),
    (Reason::ReturnsToNode, returns_to_node::returns_to_node),
    (Reason::OwnerScalingDown, replacements::owner_scaling_down),
    (Reason::BudgetStale, stale::budget_stale),
    (Reason::BudgetShrunk, shrunk::budget_shrunk),
    (Reason::ReplacementMissing, replacements::replacement_missing),
    (Reason::ReplacementPending, replacements::replacement_pending),
    (Reason::BudgetUnhealthy, exhausted::budget_unhealthy),
    (Reason::BudgetExhausted, exhausted::budget_exhausted),
    (Reason::BudgetRefused, exhausted::budget_refused),
    (Reason::AwaitingReplacement, one_at_a_time::awaiting_replacement),
    (Reason::FinalizerHolds, terminating::finalizer_holds),
    (Reason::KubeletUnreachable, terminating::kubelet_unreachable),
    (Reason::Terminating, terminating::terminating),
    (Reason::TerminatingOverdue, terminating::terminating_overdue),
    (Reason::AdmissionDenied, refused::admission_denied),
    (Reason::AdmissionUnavailable, refused::admission_unavailable),
    (Reason::ApiThrottled, refused::api_throttled),
    (Reason::ServerError, refused::server_error),
];

/// Reasons that follow from what is written in objects. They still block a pod when the plan allows its eviction.
const WRITTEN: [Reason; 10] = [
    Reason::Unmanaged,
    Reason::LocalData,
    Reason::AwaitingCompletion,
    Reason::AwaitingRestart,
    Reason::MultipleBudgets,
    Reason::AwaitingOperator,
    Reason::BudgetSyncFailed,
    Reason::BudgetNeverAllows,
    Reason::BudgetCountsNone,
    Reason::ReturnsToNode,
];

/// Returns why a pod waits.
pub fn explain(case: &Case<'_, '_>) -> Option<(Reason, Explanation)> {
    first(case, |_| true)
}

/// Whether the objects of the pod's namespace, the evictions in flight there and the time decide why the pod waits, apart from
/// anomalies.
pub fn follows_from_namespace(case: &Case<'_, '_>, waits: bool) -> bool {
    let (cluster, pod) = (case.snapshot.cluster, case.pod);
    // While its owner lacks pods, such a pod waits after earlier evictions, also after those of the last hours.
    let is_one_of_many = case.policy.one_at_a_time().is_some()
        && case.verdict.cause == Cause::NoBudget
        && (waits || !one_at_a_time::has_all_pods(cluster, pod));
    // Other nodes decide whether a pod returns, and whether it can be moved or restarted.
    !is_one_of_many
        && case.surge.is_none()
        && case.restart.is_none()
        && !pod.tolerates_cordon()
        && !has_volume_on_node(cluster, pod)
}

/// Returns the first explanation among some reasons.
fn first(case: &Case<'_, '_>, among: impl Fn(Reason) -> bool) -> Option<(Reason, Explanation)> {
    let (reason, found) = RULES
        .iter()
        .filter(|(reason, _)| among(*reason))
        .find_map(|(reason, rule)| Some((*reason, rule(case)?)))?;
    let found = restart::with_offer(case, reason, surge::with_obstacle(case, reason, found));
    Some((reason, unless_deleted_anyway(case, with_next_blocker(case, reason, found))))
}

/// Adds what else blocks a pod that the plan refuses to evict, so that one change does not reveal the next problem.
fn with_next_blocker(case: &Case<'_, '_>, reason: Reason, found: Explanation) -> Explanation {
    let refused = match reason {
        Reason::Protected | Reason::Unmanaged | Reason::LocalData => true,
        Reason::AwaitingCompletion if found.outlook == Outlook::WillClear => return after_limit(case, found),
        Reason::AwaitingCompletion => found.outlook == Outlook::NeverClears,
        _ => false,
    };
    if !refused {
        return found;
    }
    match first(case, |next| next > reason && WRITTEN.contains(&next)) {
        Some((_, next)) if next.outlook != Outlook::WillClear => Explanation {
            outlook: found.outlook.max(next.outlook),
            remedy: Remedy {
                text: format!("{}; also {}", found.remedy.text, next.remedy.text),
                command: next.remedy.command,
                lines: Vec::new(),
                offers_plan_edit: found.remedy.offers_plan_edit || next.remedy.offers_plan_edit,
                kind: if found.outlook == Outlook::WillClear { next.remedy.kind } else { found.remedy.kind },
            },
            ..found
        },
        _ => found,
    }
}

/// Adds what would hold the eviction that follows `atMost`. Until then the pod may leave by itself.
fn after_limit(case: &Case<'_, '_>, found: Explanation) -> Explanation {
    let action = PodAction::Evict;
    let (treatment, refused) = treatment(case.snapshot, case.pod, case.policy, action);
    let (blocked_by, surge) = (case.blocked_by.clone(), case.surge.clone());
    let evicted = Case { action, treatment, refused: &refused, blocked_by, surge, ..*case };
    match first(&evicted, |_| true) {
        Some((_, next)) if next.outlook != Outlook::WillClear => Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{} That eviction would have to wait: {}", found.message, next.message),
            remedy: next.remedy,
        },
        _ => found,
    }
}

/// Turns NeverClears into MayClear when the pod may finish, or its owner may delete it.
fn unless_deleted_anyway(case: &Case<'_, '_>, found: Explanation) -> Explanation {
    if found.outlook != Outlook::NeverClears {
        return found;
    }
    if case.pod.restart_policy != RestartPolicy::Always {
        let text = format!(
            "wait until the pod has finished, with a longer timeout if needed; otherwise {}",
            found.remedy.text
        );
        return Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{} It may finish by itself.", found.message),
            remedy: Remedy { text, ..found.remedy },
        };
    }
    match may_be_deleted(case) {
        Some(why) => {
            Explanation { outlook: Outlook::MayClear, message: compose!("{} {why}", found.message), ..found }
        }
        None => found,
    }
}

/// Why the pod's owner may delete it: the owner wants fewer pods than it has.
fn may_be_deleted(case: &Case<'_, '_>) -> Option<String> {
    let cluster = case.snapshot.cluster;
    let pod = case.pod;
    // A Deployment deletes none of its own pods.
    if pod.moving.is_some() {
        return None;
    }
    let owner = pod.owner.as_ref()?;
    let surplus = owners::surplus(cluster, &pod.namespace, owner)?;
    let kept = cluster.workload(&owner.uid).is_some_and(|set| stateful_sets::keeps(set, pod));
    (!kept).then(|| format!("{}, so its controller may delete this pod.", surplus.of(cluster, owner)))
}
