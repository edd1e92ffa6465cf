//! Budgets that never allow an eviction because of what is written in them, or because several select one pod.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::budget_numbers::name;
use super::case::Case;
use crate::api::{Command, Outlook, Remedy, after, compose};
use crate::budget::{self, Cause};
use crate::cluster::{Amount, Cluster, Pdb, Workload, WorkloadKind};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::owners::{self, Owner};
use crate::explain::judgement::Explanation;
use crate::explain::messages;

/// Several budgets select the pod.
pub fn multiple_budgets(case: &Case<'_, '_>) -> Option<Explanation> {
    (case.verdict.cause == Cause::SeveralBudgets).then(|| {
        let names = messages::list(&case.verdict.budgets, |name| format!("{}/{name}", case.pod.namespace));
        let budgets: Vec<&Pdb> = case.snapshot.cluster.budgets_of(case.pod).map(AsRef::as_ref).collect();
        if are_being_replaced(case, &budgets) {
            return Explanation {
                outlook: Outlook::WillClear,
                message: compose!("An operator is replacing the PDB of this pod, so several PDBs select it for a moment: {names}."),
                remedy: Remedy::wait("nothing to change: wait until the operator has deleted the old PDB"),
            };
        }
        Explanation {
            outlook: Outlook::NeverClears,
            message: compose!(
                "{} PDBs select this pod: {names}. The Eviction API refuses every pod with more than one PDB (500).",
                case.verdict.budgets.len()
            ),
            remedy: Remedy::edit_budget(owners::keep_operators_budget(&budgets, "this pod").unwrap_or_else(|| {
                format!("keep one of {names}: delete the others, or exclude this pod from their selectors")
            })),
        }
    })
}

/// Whether one operator owns all these budgets, and has just written one of them. Rook creates a budget before it deletes the old one.
fn are_being_replaced(case: &Case<'_, '_>, budgets: &[&Pdb]) -> bool {
    let Some(owner) = budgets.first().and_then(|budget| budget.operator.as_ref()) else { return false };
    let Some(written) = budgets.iter().filter_map(|budget| budget.spec_since).max() else { return false };
    budgets.iter().all(|budget| budget.operator.as_ref() == Some(owner))
        && !case.snapshot.clock.has_come(after(written, case.snapshot.thresholds.stale))
}

/// Returns what is wrong with a budget that selects the same pods as others.
pub fn overlapping_budgets(cluster: &Cluster, budget: &Pdb) -> Option<Explanation> {
    let mut others = BTreeMap::new();
    let mut pods = Vec::new();
    for pod in budget::selected(cluster, budget) {
        let of_pod: Vec<_> = cluster.budgets_of(pod).filter(|other| other.name != budget.name).collect();
        if !of_pod.is_empty() {
            pods.push(pod);
        }
        others.extend(of_pod.into_iter().map(|other| (&other.name, &**other)));
    }
    let others: Vec<&Pdb> = others.into_values().collect();
    let all: Vec<&Pdb> = std::iter::once(budget).chain(others.iter().copied()).collect();
    (!pods.is_empty()).then(|| {
        let names = messages::list(&others, |budget| messages::budget(budget));
        Explanation {
            outlook: Outlook::NeverClears,
            message: compose!(
                "PDB {} selects {} that {names} {} too, and the Eviction API refuses every pod with more than one PDB \
                 (500): {}.",
                messages::budget(budget),
                messages::count(pods.len(), "pod"),
                if others.len() == 1 { "selects" } else { "select" },
                messages::list(&pods, |pod| pod.name.to_string()),
            ),
            remedy: Remedy::edit_budget(if let Some(remedy) = owners::keep_operators_budget(&all, "these pods") {
                remedy
            } else if others.len() == 1 {
                format!("delete one of {} and {names}, or narrow its selector", messages::budget(budget))
            } else {
                let all = messages::list(&all, |budget| messages::budget(budget));
                format!("keep one of {all} for these pods: delete the others, or narrow their selectors")
            }),
        }
    })
}

/// The budget requires all pods that it can have.
pub fn budget_never_allows(case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let details = case.budget()?;
    let mut found = never_allows(cluster, details)?;
    // Nothing says that the budget is an operator's. But one runs the workload, or gives its pods the label that the budget selects.
    let workload = cluster.workload_of(case.pod).and_then(|owner| cluster.workload(&owner.uid));
    let direct = case.pod.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid));
    let above =
        workload.or(direct).and_then(|workload| workload.owner.as_ref()).filter(|owner| owner.is_custom());
    let has_role = |set: &&Arc<Workload>| {
        set.kind == WorkloadKind::StatefulSet && !details.budget.selects(&set.template_labels)
    };
    let operated = above.map(|owner| format!("{} {}", owner.kind, owner.name));
    let operated =
        operated.or_else(|| direct.filter(has_role).map(|set| format!("StatefulSet {}", set.name)));
    if let Some(operated) = operated.filter(|_| !case.policy.evicts_others() && !case.policy.is_command) {
        found.remedy = Remedy::edit_budget(format!(
            "{}; or, if an operator of {operated} moves its pods when it sees the cordon, add a rule with the action AwaitOperator \
             to spec.pods.rules",
            found.remedy.text
        )).or_edit_plan();
    }
    Some(found)
}

/// The budget would allow an eviction if a workload had its pods.
fn awaits_workload(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let absent = details.state.best_case.absent.iter().find_map(|uid| cluster.workload(uid))?;
    let kind = format!("{:?}", absent.kind);
    let describe = Command::on_object("describe", &kind.to_lowercase(), &absent.namespace, &absent.name);
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} allows no eviction until {kind} {} has its pods. It has none now.",
            name(details),
            absent.name
        ),
        remedy: Remedy::run("if that lasts, find out why it creates no pod", describe),
    })
}

/// Returns why a budget can never allow an eviction.
pub fn never_allows(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let budget = details.budget;
    let best_case = &details.state.best_case;
    if best_case.never_allows
        && let Some(found) = awaits_workload(cluster, details)
    {
        return Some(found);
    }
    let never = |message, remedy: String| {
        Some(Explanation { outlook: Outlook::NeverClears, message, remedy: Remedy::edit_budget(remedy) })
    };
    if best_case.never_allows && best_case.neither_field {
        let name = messages::budget(budget);
        return never(
            compose!(
                "PDB {name} has neither minAvailable nor maxUnavailable, so it can never allow an eviction."
            ),
            format!("write maxUnavailable: 1 in PDB {name}"),
        );
    }
    if best_case.never_allows && !best_case.unread_scales.is_empty() {
        return never(
            compose!(
                "{} can never allow an eviction: it requires as many healthy pods as {} {}, whatever the scale.",
                name(details),
                messages::list(&details.owners, Owner::name),
                if details.owners.len() == 1 { "wants" } else { "want" },
            ),
            format!(
                "in PDB {} write maxUnavailable: 1 instead of {}",
                messages::budget(budget),
                messages::field(budget)
            ),
        );
    }
    // A budget that requires no pod, and has none, counts no owner: see `counts_no_pod`.
    if !best_case.never_allows || best_case.required <= 0 {
        return None;
    }
    let uncounted = &details.state.uncounted;
    let of_owners = details.owners.iter().map(|owner| owner.with_selected_replicas(cluster, budget));
    let of_uncounted =
        uncounted.iter().map(|of| format!("{} {} (all its pods were evicted)", of.owner.kind, of.owner.name));
    let mut providers: Vec<String> = of_owners.chain(of_uncounted).collect();
    if !details.unowned.is_empty() {
        providers.push(messages::count(details.unowned.len(), "pod") + " without a controller");
    }
    let mut replicas =
        details.owners.iter().map(|owner| owner.replicas).chain(uncounted.iter().map(|of| of.replicas));
    let scale = replicas.try_fold(0_i32, |sum, replicas| Some(sum.saturating_add(replicas?)));
    never(
        compose!(
            "{} can never allow an eviction: it requires {}, and {} can have {} at most.",
            name(details),
            messages::count(best_case.required, "healthy pod"),
            messages::list(&providers, Clone::clone),
            best_case.healthy,
        ),
        allow_one(budget, best_case.healthy, scale),
    )
}

/// The remedy that allows one eviction. `maxUnavailable: 1` does so only when all pods of the scale can be healthy.
fn allow_one(budget: &Pdb, healthy: i32, scale: Option<i32>) -> String {
    let name = messages::budget(budget);
    let is_replaced = scale != Some(0);
    let downtime =
        if healthy == 1 && is_replaced { " (its only pod is then down while it is replaced)" } else { "" };
    let change = if scale.is_some_and(|scale| scale > 0 && healthy >= scale) {
        "maxUnavailable: 1".to_owned()
    } else {
        format!("minAvailable: {}", healthy.saturating_sub(1).max(0))
    };
    let scale_up = match (&budget.max_unavailable, &budget.min_available) {
        (None, Some(Amount::Int(required))) if scale == Some(healthy) => {
            format!(", or run at least {} replicas", required.saturating_add(1))
        }
        _ => String::new(),
    };
    format!("in PDB {name} write {change} instead of {}{downtime}{scale_up}", messages::field(budget))
}

/// The budget counts by scale, and the scales of its pods' owners add up to 0.
pub fn budget_counts_none(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget()?;
    // An owner with scale 0 deletes its pods itself. A pod without an owner stays.
    let all_zero = details.owners.iter().all(|owner| owner.replicas == Some(0));
    let found =
        if case.pod.owner.is_none() && all_zero { expects_no_pod(details) } else { counts_no_pod(details) }?;
    Some(awaits_workload(case.snapshot.cluster, details).unwrap_or(found))
}

/// Returns what is wrong with a budget that counts by scale and selects only pods without an owner.
pub fn counts_no_pod(details: &BudgetDetails<'_>) -> Option<Explanation> {
    if details.owners.is_empty() { expects_no_pod(details) } else { None }
}

/// A budget that expects no pod allows no eviction (`disruption.go: updatePdbStatus`).
fn expects_no_pod(details: &BudgetDetails<'_>) -> Option<Explanation> {
    let budget = details.budget;
    let counts_objects =
        budget.max_unavailable.is_none() && matches!(budget.min_available, Some(Amount::Int(_)));
    if counts_objects || details.unowned.is_empty() {
        return None;
    }
    let unowned = messages::list(&details.unowned, |pod| pod.name.to_string());
    let counted = if details.owners.is_empty() {
        format!("its pods have no controller ({unowned})")
    } else {
        let owners = messages::list(&details.owners, Owner::with_replicas);
        format!("these add up to 0: {owners}, and no controller for {unowned}")
    };
    let alive = details.unowned.iter().filter(|pod| !pod.finished()).count();
    Some(Explanation {
        outlook: Outlook::NeverClears,
        message: compose!(
            "{} allows no eviction: it counts the replicas of controllers, and {counted}.",
            name(details)
        ),
        remedy: Remedy::edit_budget(format!(
            "in PDB {} write minAvailable: {} instead of {}",
            messages::budget(budget),
            alive.saturating_sub(1),
            messages::field(budget)
        )),
    })
}
