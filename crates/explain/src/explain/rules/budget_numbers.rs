//! The first sentence about a budget that blocks a pod: its name, its field and its numbers.

use drainplan_model::api::{Message, compose};
use drainplan_model::cluster::{Pdb, Scale};

use super::case::Case;
use crate::budget::{Cause, Numbers};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::unready;
use crate::explain::messages;

/// `Budget shop/web (maxUnavailable 1 of 3) allows no eviction now: expected 3, healthy 2, desired 2.`
pub fn sentence(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> String {
    let budget = details.budget;
    let computed = &details.state.computed;
    let name = name(details);
    let numbers = &computed.numbers;
    let counted = format!(
        "expected {}, healthy {}, desired {}",
        numbers.expected_pods, numbers.current_healthy, numbers.desired_healthy
    );
    let text = match case.verdict.cause {
        Cause::StillProcessing => format!(
            "{name} allows no eviction now: the disruption controller has not processed its latest spec (generation {}, \
             observed {}).",
            budget.generation, budget.status.observed_generation
        ),
        Cause::Allowed => {
            let reported = budget.status.disruptions_allowed;
            let in_flight = in_flight(case, budget);
            if details.state.evictions_allowed > 0 {
                format!(
                    "{name} reports disruptionsAllowed {reported}, but the server has just refused an eviction: \
                     {counted}{in_flight}."
                )
            } else {
                format!(
                    "{name} allows no eviction now, although it reports disruptionsAllowed {reported}: {counted}{in_flight}."
                )
            }
        }
        _ => format!("{name} allows no eviction now: {counted}{}.", reported_if_different(budget, numbers)),
    };
    let unread: Vec<String> = computed
        .unread_scales
        .iter()
        .map(|(_, owner)| match case.snapshot.cluster.scale(&owner.uid) {
            Some(Scale::Unreadable(why)) => {
                format!("{} {} ({})", owner.kind, owner.name, messages::quote(why))
            }
            _ => format!("{} {}", owner.kind, owner.name),
        })
        .collect();
    if unread.is_empty() {
        return text;
    }
    let unread = messages::list(&unread, Clone::clone);
    format!("{text} The scale of {unread} could not be read, so these are the reported numbers.")
}

/// `Budget shop/web (maxUnavailable 1 of 3)`.
pub fn name(details: &BudgetDetails<'_>) -> String {
    let field = messages::field_of_pods(details.budget, &details.state.computed);
    format!("PDB {} ({field})", messages::budget(details.budget))
}

/// `expected 3, healthy 3, desired 2, allowed 1`.
pub fn list(numbers: &Numbers) -> String {
    format!(
        "expected {}, healthy {}, desired {}, allowed {}",
        numbers.expected_pods, numbers.current_healthy, numbers.desired_healthy, numbers.disruptions_allowed
    )
}

/// The reported numbers when they differ from the computed ones: the server decides by the reported ones.
fn reported_if_different(budget: &Pdb, computed: &Numbers) -> String {
    let reported = Numbers::reported(budget);
    if reported == *computed {
        return String::new();
    }
    format!(" (its status still reports {})", list(&reported))
}

fn in_flight(case: &Case<'_, '_>, budget: &Pdb) -> String {
    match case.snapshot.memory.evictions.of_budget(&budget.key()) {
        0 => String::new(),
        number => format!(", {} in flight", messages::count(number, "eviction")),
    }
}

/// A sentence about pods that need repair too, unless the `missing` pods of the same message block the budget alone.
pub fn also_unready(case: &Case<'_, '_>, details: &BudgetDetails<'_>, missing: usize) -> Message {
    let failing = &details.unhealthy.failing;
    if failing.is_empty() || !details.allows_without(missing) {
        return Message::default();
    }
    let pods = Message::list(failing, |pod| unready::with_problem(case.snapshot.cluster, pod));
    compose!(" Also unready: {}.", pods)
}
