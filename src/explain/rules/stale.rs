//! Budgets whose status is out of date for longer than the disruption controller ever takes.

use super::budget_numbers::{self, name};
use super::case::Case;
use super::never_allows::overlapping_budgets;
use crate::api::{Outlook, after, kubectl_object};
use crate::budget::Numbers;
use crate::cluster::Pdb;
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::judgement::{Explanation, Remedy};
use crate::explain::messages;
use crate::explain::snapshot::Snapshot;

/// The remedy for a budget that the disruption controller does not update.
pub const CHECK_CONTROLLER: &str = "check that kube-controller-manager runs and is not overloaded";

/// The controller has not updated the budget's status for too long.
pub fn budget_stale(case: &Case<'_, '_>) -> Option<Explanation> {
    let unobserved = unobserved_spec(&case.snapshot, case.budget()?.budget);
    unobserved.or_else(|| wrong_status(case, case.budget_by_numbers()?))
}

/// The disruption controller has not processed the budget's spec for too long.
pub fn unobserved_spec(snapshot: &Snapshot<'_>, budget: &Pdb) -> Option<Explanation> {
    let since = budget.spec_since.filter(|_| budget.behind() && budget.status.sync_failed.is_none())?;
    let until = after(since, snapshot.thresholds.stale);
    snapshot.clock.has_come(until).then(|| Explanation {
        outlook: Outlook::MayClear,
        message: format!(
            "Budget {} ({}) was written at {}, and the disruption controller has not processed it since (generation {}, \
             observed {}), so the server refuses evictions.",
            messages::budget(budget),
            messages::field(budget),
            messages::instant(since),
            budget.generation,
            budget.status.observed_generation
        ),
        remedy: Remedy::other(CHECK_CONTROLLER),
    })
}

/// The status has been wrong for too long.
fn wrong_status(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let since = messages::instant(case.snapshot.lasting_since(details.stale.as_ref()?)?);
    let budget = details.budget;
    if budget.behind() {
        let message = format!(
            "{} was changed, and the disruption controller has not processed it since at least {since} (generation {}, \
             observed {}), so the server refuses evictions.",
            name(details),
            budget.generation,
            budget.status.observed_generation
        );
        let remedy = CHECK_CONTROLLER.to_owned();
        return Some(Explanation { outlook: Outlook::MayClear, message, remedy: Remedy::other(remedy) });
    }
    let message = format!(
        "{} has had an outdated status since at least {since}: it reports {}, but should report {}.",
        name(details),
        budget_numbers::list(&Numbers::reported(budget)),
        budget_numbers::list(&details.state.computed.numbers),
    );
    let (why, remedy) = match overlapping_budgets(case.snapshot.cluster, budget) {
        // Before Kubernetes 1.38 the controller updates only one of the budgets of a pod (`disruption.go: getPdbForPod`).
        Some(overlap) => (
            format!(
                " The disruption controller updates only one of the budgets of a pod. {}",
                overlap.message
            ),
            overlap.remedy,
        ),
        // Any change makes the controller compute the budget. It may have missed a pod that another budget selected, too.
        None => (
            String::new(),
            Remedy::other(format!(
                "have it computed again: kubectl annotate {} -n {} checked=yes; if it stays outdated, {CHECK_CONTROLLER}",
                kubectl_object("pdb", &budget.name),
                budget.namespace
            )),
        ),
    };
    Some(Explanation { outlook: Outlook::MayClear, message: message + &why, remedy })
}
