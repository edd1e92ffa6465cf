//! Budgets that never allow an eviction because of what is written in them, or because several select one pod.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::words::plural;
use drainplan_model::api::{Command, Outlook, Remedy, after, compose};
use drainplan_model::cluster::{Amount, Autoscaler, Cluster, Pdb, Workload, WorkloadKind};

use super::budget_numbers::name;
use super::case::Case;
use super::trial::Trial;
use crate::budget::{self, Cause, Replicas};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::moves::runs_only_once;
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
            remedy: Remedy::edit_budget(
                owners::keep_operators_budget(&budgets, "this pod").unwrap_or_else(|| keep_one(case, &names)),
            ),
        }
    })
}

/// Returns the remedy for a pod with several budgets. It chooses the one to keep, unless each of them alone would let the pod go.
fn keep_one(case: &Case<'_, '_>, names: &str) -> String {
    const OTHERS: &str = "delete the others, or exclude this pod from their selectors";
    let alone = case.overlapping.iter().map(|details| {
        (
            details.budget,
            details.tried.alone.get_or_init(|| Trial::new(case.snapshot.cluster, details).rest()),
        )
    });
    match alone.clone().min_by_key(|(_, rest)| rest.len()) {
        Some((budget, rest)) if alone.clone().any(|(_, rest)| !rest.is_empty()) => {
            format!("keep PDB {}: {OTHERS}{rest}", messages::budget(budget))
        }
        _ => format!("keep one of {names}: {OTHERS}"),
    }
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
    // The eviction of this very pod has just spent what a move had made possible.
    let has_move = case.surge.as_ref().is_some_and(|(_, owners)| owners.is_ok());
    if has_move && case.snapshot.memory.evictions.is_in_flight(&case.pod.uid) {
        return None;
    }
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
    if let Some(operated) = operated
        && !case.policy.evicts_others()
        && !case.policy.is_command
    {
        let text = format!(
            "{}; or, if an operator of {operated} moves its pods when it sees the cordon, add a rule with the action AwaitOperator \
             to spec.pods.rules",
            found.remedy.text
        );
        found.remedy = Remedy { text, ..found.remedy }.or_edit_plan();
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
    if !details.state.best_case.never_allows {
        return None;
    }
    let explain = || awaits_workload(cluster, details).or_else(|| requires_too_many(cluster, details));
    details.tried.never_allows.get_or_init(explain).clone()
}

fn requires_too_many(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let budget = details.budget;
    let best_case = &details.state.best_case;
    let never = |message, remedy: String| {
        Some(Explanation { outlook: Outlook::NeverClears, message, remedy: edit(budget, remedy) })
    };
    if best_case.neither_field {
        let name = messages::budget(budget);
        let trial = Trial::new(cluster, details);
        let field = trial.allow_one();
        return never(
            compose!(
                "PDB {name} has neither minAvailable nor maxUnavailable, so it can never allow an eviction."
            ),
            format!("write {field} in PDB {name}{}", trial.with(field).rest()),
        );
    }
    if !best_case.unread_scales.is_empty() {
        return never(
            compose!(
                "{} can never allow an eviction: it requires as many healthy pods as {} {}, whatever the scale.",
                name(details),
                messages::list(&details.owners, Owner::name),
                if details.owners.len() == 1 { "wants" } else { "want" },
            ),
            allow_one(cluster, details),
        );
    }
    // A budget that requires no pod, and has none, counts no owner: see `counts_no_pod`.
    if best_case.required <= 0 {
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
    never(
        compose!(
            "{} can never allow an eviction: it requires {}, and {} can have {} at most.",
            name(details),
            messages::count(best_case.required, "healthy pod"),
            messages::list(&providers, Clone::clone),
            best_case.healthy,
        ),
        allow_one(cluster, details),
    )
}

/// Returns why a budget that can allow evictions now allows none when its autoscalers are at their minimum.
pub fn blocks_at_minimum(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let explain = || {
        let budget = details.budget;
        let autoscalers: Vec<&Autoscaler> =
            details.owners.iter().filter_map(|owner| cluster.autoscaler_over(owner.pods.first()?)).collect();
        if autoscalers.is_empty() {
            return None;
        }
        let trial = Trial::new(cluster, details);
        let fewest = trial.numbers(Replicas::Fewest)?;
        if fewest.allows_without(0) || !trial.numbers(Replicas::Present)?.allows_without(0) {
            return None;
        }
        // The present number of replicas stays out of the message, which would otherwise change all day.
        let message = compose!(
            "PDB {} ({}) allows no eviction whenever {} {}: the PDB then requires {}, and can have {} at most.",
            messages::budget(budget),
            messages::field(budget),
            messages::list(&autoscalers, |autoscaler| autoscaler.object()),
            plural(autoscalers.len(), "is at its minimum", "are at their minimum"),
            messages::count(fewest.required, "healthy pod"),
            fewest.healthy,
        );
        let remedy = edit(budget, allow_one(cluster, details));
        Some(Explanation { outlook: Outlook::NeverClears, message, remedy })
    };
    details.tried.at_minimum.get_or_init(explain).clone()
}

/// Returns the remedy that changes a budget. An operator would undo a patch, so its custom resource has to change.
fn edit(budget: &Pdb, change: String) -> Remedy {
    match &budget.operator {
        Some(owner) => Remedy::other(format!(
            "{change}; {} {} owns that PDB, so make the change there",
            owner.kind, owner.name
        )),
        None => Remedy::edit_budget(change),
    }
}

/// Returns the remedy that allows one eviction.
fn allow_one(cluster: &Cluster, details: &BudgetDetails<'_>) -> String {
    let budget = details.budget;
    let trial = Trial::new(cluster, details);
    let field = trial.allow_one();
    let is_single = trial.numbers(Replicas::Fewest).is_some_and(|numbers| numbers.healthy == 1);
    let is_replaced =
        details.owners.iter().any(|owner| owner.replicas != Some(0)) || !details.state.uncounted.is_empty();
    let downtime =
        if is_single && is_replaced { " (its only pod is then down while it is replaced)" } else { "" };
    let rest = trial.with(field).rest();
    // Further replicas of a broken workload would be broken too.
    let more = if details.need_help() == 0 { more_replicas(cluster, details) } else { None };
    format!(
        "in PDB {} write {field} instead of {}{downtime}{}{rest}",
        messages::budget(budget),
        messages::field(budget),
        more.unwrap_or_default()
    )
}

/// Offers as many replicas as the budget needs, if it has a fixed minimum and selects all pods of its owners.
fn more_replicas(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<String> {
    let budget = details.budget;
    let (None, Some(Amount::Int(required))) = (&budget.max_unavailable, &budget.min_available) else {
        return None;
    };
    if details.owners.iter().filter_map(|owner| owner.pods.first()).any(|pod| runs_only_once(cluster, pod)) {
        return None;
    }
    let needed = required.saturating_add(1);
    let uncounted = details.state.uncounted.iter().map(|of| of.replicas);
    let mut replicas = details.owners.iter().map(|owner| owner.replicas).chain(uncounted);
    if replicas.try_fold(0_i32, |sum, replicas| Some(sum.saturating_add(replicas?)))?
        != details.state.best_case.healthy
    {
        return None;
    }
    let autoscaler = details.owners.iter().find_map(|owner| cluster.autoscaler_over(owner.pods.first()?));
    let Some(autoscaler) = autoscaler else { return Some(format!(", or run at least {needed} replicas")) };
    let can_grow = details.owners.len() == 1 && autoscaler.max_replicas.is_none_or(|most| most >= needed);
    can_grow.then(|| {
        format!(", or raise {} of {} to at least {needed}", autoscaler.minimum_field(), autoscaler.object())
    })
}

/// The budget counts by scale, and the scales of its pods' owners add up to 0.
pub fn budget_counts_none(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget()?;
    // An owner with scale 0 deletes its pods itself. A pod without an owner stays.
    let all_zero = details.owners.iter().all(|owner| owner.replicas == Some(0));
    let cluster = case.snapshot.cluster;
    let found = if case.pod.owner.is_none() && all_zero {
        expects_no_pod(cluster, details)?
    } else {
        counts_no_pod(cluster, details)?
    };
    Some(awaits_workload(cluster, details).unwrap_or(found))
}

/// Returns what is wrong with a budget that counts by scale and selects only pods without an owner.
pub fn counts_no_pod(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    if details.owners.is_empty() { expects_no_pod(cluster, details) } else { None }
}

/// A budget that expects no pod allows no eviction (`disruption.go: updatePdbStatus`).
fn expects_no_pod(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let budget = details.budget;
    let counts_objects =
        budget.max_unavailable.is_none() && matches!(budget.min_available, Some(Amount::Int(_)));
    if counts_objects || details.unowned.is_empty() {
        return None;
    }
    details.tried.expects_no_pod.get_or_init(|| Some(explain_no_pod(cluster, details))).clone()
}

fn explain_no_pod(cluster: &Cluster, details: &BudgetDetails<'_>) -> Explanation {
    let unowned = messages::list(&details.unowned, |pod| pod.name.to_string());
    let counted = if details.owners.is_empty() {
        format!("its pods have no controller ({unowned})")
    } else {
        let owners = messages::list(&details.owners, Owner::with_replicas);
        format!("these add up to 0: {owners}, and no controller for {unowned}")
    };
    let trial = Trial::new(cluster, details);
    let field = trial.allow_one();
    Explanation {
        outlook: Outlook::NeverClears,
        message: compose!(
            "{} allows no eviction: it counts the replicas of controllers, and {counted}.",
            name(details)
        ),
        remedy: Remedy::edit_budget(format!(
            "in PDB {} write {field} instead of {}{}",
            messages::budget(details.budget),
            messages::field(details.budget),
            trial.with(field).rest()
        )),
    }
}
