//! Budgets that would allow an eviction only because they no longer count an owner.

use drainplan_model::api::{Command, Outlook, Remedy, compose};
use drainplan_model::cluster::OwnerRef;

use super::budget_numbers::name;
use super::case::Case;
use crate::budget::{self, Cause};
use crate::explain::facts::owners;
use crate::explain::judgement::Explanation;
use crate::explain::messages;

/// The budget allows an eviction by its own numbers, and none if it counted the owners without pods.
pub fn budget_shrunk(case: &Case<'_, '_>) -> Option<Explanation> {
    if case.verdict.cause != Cause::Allowed {
        return None;
    }
    let details = case.budget_by_numbers()?;
    let cluster = case.snapshot.cluster;
    let budget = details.budget;
    let state = &details.state;
    let corrected = state.corrected.as_ref()?;
    let own_allowance =
        || budget::evictions_allowed(cluster, &case.snapshot.memory.evictions, budget, &state.computed, None);
    if state.evictions_allowed > 0 || own_allowance() <= 0 {
        return None;
    }
    let uncounted: Vec<&OwnerRef> = state.uncounted.iter().map(|of| &of.owner).collect();
    let names = messages::list(&uncounted, |owner| format!("{} {}", owner.kind, owner.name));
    let why = uncounted.iter().find_map(|owner| owners::failure(cluster, owner));
    let why = why.map_or_else(String::new, |why| format!(" No pod is created: {}.", messages::quote(why)));
    let numbers = &state.computed.numbers;
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} reports disruptionsAllowed {} only because it no longer counts {names}, whose evicted pods were not replaced: \
             it expects {} instead of {}. With {names} it would require {} and has {}, so no more pods are evicted.{why}",
            name(details),
            budget.status.disruptions_allowed,
            messages::count(numbers.expected_pods, "pod"),
            corrected.expected,
            messages::count(corrected.desired, "healthy pod"),
            numbers.current_healthy,
        ),
        remedy: remedy(&uncounted, &budget.namespace, &names),
    })
}

fn remedy(owners: &[&OwnerRef], namespace: &str, names: &str) -> Remedy {
    let describe = owners
        .first()
        .map(|owner| Command::on_object("describe", &owner.kind.to_lowercase(), namespace, &owner.name));
    let (creates, it_is) =
        if owners.len() == 1 { ("it creates", "it is") } else { ("they create", "they are") };
    Remedy::other(format!("scale {names} to 0 if {it_is} not needed, or find out why {creates} no pod"))
        .by(describe)
}
