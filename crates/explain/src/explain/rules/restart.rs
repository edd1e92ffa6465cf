//! Pods that a plan restarts, because no eviction and no move can free them.

use drainplan_model::api::{Outlook, Reason, Remedy, compose, names};

use super::case::Case;
use super::surge;
use crate::explain::facts::moves::Need;
use crate::explain::facts::restarts::{AwaitedSibling, Restart, deletion_consent};
use crate::explain::judgement::Explanation;
use crate::memory::Permission;

/// The pod is deleted when the other pods of its PDBs are available.
pub fn awaiting_restart(case: &Case<'_, '_>) -> Option<Explanation> {
    let Restart { cost, .. } = granted(case)?;
    let cause = surge::cause(case, Need::Removal);
    let message =
        compose!("{cause}. So the plan restarts these pods one at a time (allow: [Restart]), and {cost}.");
    let wait = Remedy::wait("nothing to change: the plan does this while it drains the node");
    Some(match case.awaited_sibling {
        None => Explanation { outlook: Outlook::WillClear, message, remedy: wait },
        Some(AwaitedSibling { why, will_pass }) => Explanation {
            outlook: if *will_pass { Outlook::WillClear } else { Outlook::MayClear },
            message: compose!("{} This pod waits, because {why}.", message),
            remedy: if *will_pass { wait } else { Remedy::other("make the other pods of the PDB available") },
        },
    })
}

/// The controller has no permission to delete the pod.
pub fn forbidden(case: &Case<'_, '_>) -> Option<Explanation> {
    granted(case)?;
    let namespace = &case.pod.namespace;
    let Permission::Denied { user, .. } = case.snapshot.memory.delete_permissions.of(namespace)? else {
        return None;
    };
    let who = if user.is_empty() { "the user of the controller".to_owned() } else { format!("user {user}") };
    Some(Explanation {
        outlook: Outlook::NeverClears,
        message: format!(
            "The plan restarts this pod (allow: [Restart]), but {who} may not mark and delete pods in namespace {namespace}."
        )
        .into(),
        remedy: Remedy::other("install the component manifests/components/delete-pods (Helm: components.deletePods=true)"),
    })
}

/// Returns the restart of a pod that gets one.
pub fn granted<'c>(case: &'c Case<'_, '_>) -> Option<&'c Restart> {
    let is_held = !case.verdict.cause.evicts() || case.budget().is_some();
    case.restart.filter(|restart| restart.is_granted() && is_held)
}

/// Adds why a pod is not restarted, or offers the restart where the plan cannot move the pod.
pub fn with_offer(case: &Case<'_, '_>, reason: Reason, found: Explanation) -> Explanation {
    let is_lasting =
        matches!(reason, Reason::MultipleBudgets | Reason::BudgetNeverAllows | Reason::BudgetSyncFailed);
    let Some(Restart { obstacle, is_allowed, is_labelled, cost }) = case.restart.filter(|_| is_lasting)
    else {
        return found;
    };
    let label = format!("the label {}=true on namespace {}", names::ALLOW_DELETE, case.pod.namespace);
    let sentence = match (obstacle, is_allowed, is_labelled) {
        (Some(_), false, _) | (None, true, true) => return found,
        (Some(why), true, _) => format!("It cannot be restarted: {why}."),
        (None, true, false) => format!("Its restart needs {label}."),
        (None, false, true) => format!("A rule with allow: [Restart] would restart it; then {cost}."),
        (None, false, false) => {
            format!("A rule with allow: [Restart], and {label}, would restart it; then {cost}.")
        }
    };
    let remedy = if obstacle.is_none() && *is_allowed {
        Remedy::run(
            "correct the PDB, or allow the restart if its team agrees",
            deletion_consent(&case.pod.namespace),
        )
    } else {
        found.remedy
    };
    Explanation { message: compose!("{} {sentence}", found.message), remedy, ..found }
}
