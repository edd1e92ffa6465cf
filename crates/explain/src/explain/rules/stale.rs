//! Budgets whose status is out of date for longer than the disruption controller ever takes.

use drainplan_model::api::{Command, Message, Outlook, Remedy, after, compose};
use drainplan_model::cluster::Pdb;

use super::budget_numbers::{self, name};
use super::case::Case;
use super::never_allows::overlapping_budgets;
use crate::budget::Numbers;
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::judgement::Explanation;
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
    if !budget.behind() || budget.status.sync_failed.is_some() {
        return None;
    }
    let since = budget.spec_since?;
    let until = after(since, snapshot.thresholds.stale);
    snapshot.clock.has_come(until).then(|| Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "PDB {} ({}) was written at {}, and the disruption controller has not processed it since (generation {}, \
             observed {}), so the server refuses evictions.",
            messages::budget(budget),
            messages::field(budget),
            since,
            budget.generation,
            budget.status.observed_generation
        ),
        remedy: Remedy::other(CHECK_CONTROLLER),
    })
}

/// The status has been wrong for too long.
fn wrong_status(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let since = Message::from(case.snapshot.lasting_since(details.stale.as_ref()?)?);
    let budget = details.budget;
    if budget.behind() {
        let message = compose!(
            "{} was changed, and the disruption controller has not processed it since at least {} (generation {}, \
             observed {}), so the server refuses evictions.",
            name(details),
            since,
            budget.generation,
            budget.status.observed_generation
        );
        let remedy = CHECK_CONTROLLER.to_owned();
        return Some(Explanation { outlook: Outlook::MayClear, message, remedy: Remedy::other(remedy) });
    }
    let message = compose!(
        "{} has had an outdated status since at least {}: it reports {}, but should report {}.",
        name(details),
        since,
        budget_numbers::list(&Numbers::reported(budget)),
        budget_numbers::list(&details.state.computed.numbers)
    );
    let (why, remedy) = match overlapping_budgets(case.snapshot.cluster, budget) {
        // `disruption.go: getPdbForPod`.
        Some(overlap) => (
            compose!(
                " Before Kubernetes 1.38, the disruption controller updates only one of the PDBs of a pod. {}",
                overlap.message
            ),
            overlap.remedy,
        ),
        // Any change makes the controller compute the budget. It may have missed a pod that another budget selected, too.
        None => (
            Message::default(),
            Remedy::run(
                format!("{CHECK_CONTROLLER}, and have the PDB computed again"),
                Command::on_object("annotate", "pdb", &budget.namespace, &budget.name)
                    .and([&*format!("checked={}", budget.resource_version), "--overwrite"]),
            ),
        ),
    };
    Some(Explanation { outlook: Outlook::MayClear, message: compose!("{}{}", message, why), remedy })
}
