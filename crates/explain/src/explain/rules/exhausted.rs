//! Pods whose budget has no disruption left, or a limit of the server in its way.

use drainplan_model::api::{Command, Message, Outlook, Remedy, after, compose};
use drainplan_model::cluster::{Cluster, Pdb, Pod};
use jiff::{SignedDuration, Timestamp};

use super::budget_numbers;
use super::case::Case;
use super::stale::CHECK_CONTROLLER;
use crate::budget::{Cause, seems_operated};
use crate::explain::facts::budget::{self, BudgetDetails, UnhealthyPods};
use crate::explain::facts::owners::Owner;
use crate::explain::facts::{deletions, unready};
use crate::explain::judgement::Explanation;
use crate::explain::{Clock, messages};

/// The API server deletes a pod right after it has accepted the eviction. Later the deletion has failed.
const DELETED_WITHIN: SignedDuration = SignedDuration::from_secs(10);

/// Pods of the budget need repair before it allows an eviction.
pub fn budget_unhealthy(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget_by_numbers()?;
    let cluster = case.snapshot.cluster;
    let failing = &details.unhealthy.failing;
    if failing.is_empty() || details.recovers() {
        return None;
    }
    let itself = failing.iter().any(|pod| pod.uid == case.pod.uid).then_some(case.pod);
    let others: Vec<&Pod> = failing.iter().copied().filter(|pod| pod.uid != case.pod.uid).collect();
    let mut message = Message::from(budget_numbers::sentence(case, details));
    if !others.is_empty() {
        let others = Message::list(&others, |pod| unready::with_problem(cluster, pod));
        message = compose!("{} Unready: {}.", message, others);
    }
    if let Some(pod) = itself {
        let problem = unready::problem(cluster, pod);
        message = compose!(
            "{} This pod is unready itself ({}), and the PDB allows the eviction of unready pods only while healthy ≥ \
             desired > 0 (unhealthyPodEvictionPolicy: IfHealthyBudget).",
            message,
            problem
        );
    }
    let broken: Vec<&Pod> = itself.into_iter().chain(others).collect();
    let mut remedy = unready::repair(cluster, &broken);
    if itself.is_some() && details.budget.operator.is_none() {
        let name = messages::budget(details.budget);
        remedy = format!("{remedy}, or set unhealthyPodEvictionPolicy: AlwaysAllow in PDB {name}");
    }
    let remedy = Remedy::other(remedy).by(unready::describe_first(cluster, &broken));
    Some(Explanation { outlook: Outlook::MayClear, message, remedy })
}

/// The budget allows no eviction now, and recovers with time.
pub fn budget_exhausted(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget_by_numbers()?;
    let cause = case.verdict.cause;
    let clock = case.snapshot.clock;
    // Most waiting pods have this reason, so its sentences are written once for all pods of the budget.
    let mut known = details.exhausted.borrow_mut();
    known.take_if(|(known_cause, ..)| *known_cause != cause);
    let (_, explanation, until) = known.get_or_insert_with(|| {
        let (explanation, until) = clock.watch(|| exhausted(case, details));
        (cause, explanation, until)
    });
    clock.changes_at(*until);
    Some(explanation.clone())
}

/// Explains an exhausted budget. Of the pod, only the cause in its verdict may matter.
fn exhausted(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Explanation {
    let message = compose!("{}{}", budget_numbers::sentence(case, details), being_replaced(case, details));
    if !details.stuck.is_empty() && !details.recovers() {
        let remedy = deletions::next_step(&case.snapshot, &details.stuck);
        return Explanation { outlook: Outlook::MayClear, message, remedy };
    }
    let unsure = perhaps_not_replaced(case.snapshot.cluster, details, &message)
        .or_else(|| scale_unread(details, &message))
        .or_else(|| perhaps_not_created(case, details, &message));
    unsure.unwrap_or_else(|| Explanation {
        outlook: Outlook::WillClear,
        message,
        remedy: Remedy::wait(wait(case, details)),
    })
}

/// The budget recovers only if terminating pods are replaced, and nobody knows whether they are.
fn perhaps_not_replaced(
    cluster: &Cluster,
    details: &BudgetDetails<'_>,
    message: &Message,
) -> Option<Explanation> {
    let unsure = details.perhaps_not_replaced(cluster);
    if unsure.is_empty() || details.allows_without(unsure.len()) {
        return None;
    }
    let pods = messages::list(&unsure, |(_, pod)| pod.name.to_string());
    let (owner, _) = unsure.first()?;
    let owner = owner.name();
    let unsure = i32::try_from(unsure.len()).unwrap_or(i32::MAX);
    let others = details.state.best_case.healthy.saturating_sub(unsure);
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} {owner} has no scale, so perhaps nothing replaces {pods}, and then the PDB can never allow an \
             eviction.",
            message
        ),
        remedy: Remedy::other(if details.budget.operator.is_some() {
            format!("check that the operator of {owner} replaces its pods")
        } else {
            format!(
                "check that {owner} replaces its pods; if not, in PDB {} write minAvailable: {} instead of {}",
                messages::budget(details.budget),
                others.saturating_sub(1).max(0),
                messages::field(details.budget)
            )
        }),
    })
}

/// The budget recovers only with pods whose containers are not created, and nobody knows whether they will be.
fn perhaps_not_created(
    case: &Case<'_, '_>,
    details: &BudgetDetails<'_>,
    message: &Message,
) -> Option<Explanation> {
    let starting = details.unhealthy.starting.iter().copied();
    let slow: Vec<&Pod> = starting.filter(|pod| unready::is_slow_to_create(&case.snapshot, pod)).collect();
    let first = slow.first()?;
    if details.recovers_without(slow.len()) {
        return None;
    }
    let names = messages::list(&slow, |pod| pod.name.to_string());
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!("{} Still in ContainerCreating: {names}.", message),
        remedy: unready::read_events(first),
    })
}

/// The scale of an owner could not be read, and the present numbers do not show that the budget recovers.
fn scale_unread(details: &BudgetDetails<'_>, message: &Message) -> Option<Explanation> {
    if details.state.best_case.unread_scales.is_empty() || details.allows_after_replacements() {
        return None;
    }
    let unread: Vec<&Owner<'_>> = details.owners.iter().filter(|owner| owner.unread).collect();
    let owners = messages::list(&unread, |owner| owner.name());
    let unread = if details.state.computed.unread_scales.is_empty() {
        format!(" The scale of {owners} could not be read.")
    } else {
        String::new()
    };
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!("{}{unread} No pod is starting or being replaced that would help.", message),
        remedy: Remedy::other(format!(
            "grant the drainplan controller (for kubectl drainplan explain: your user) the verb get on the scale subresource \
             of {owners}, or with --from add the object and its CustomResourceDefinition: only the scale shows whether PDB \
             {} can ever allow an eviction",
            messages::budget(details.budget)
        )),
    })
}

/// The remedy when only time helps.
fn wait(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> String {
    let name = messages::budget(details.budget);
    if case.verdict.cause == Cause::StillProcessing {
        return format!("nothing to change: wait until the disruption controller has processed PDB {name}");
    }
    if details.stale.is_some() {
        return format!(
            "nothing to change yet: the disruption controller updates PDB {name} within seconds; if not, {CHECK_CONTROLLER}"
        );
    }
    let unhealthy = &details.unhealthy;
    let only_counted = unhealthy.terminating.is_empty() && unhealthy.starting.is_empty();
    let clock = case.snapshot.clock;
    let counted_until =
        unhealthy.evicted.iter().filter_map(|pod| counted_until(clock, details.budget, pod)).min();
    let wait = if only_counted && counted_until.is_some() {
        "nothing to change: wait until the PDB no longer counts the eviction".to_owned()
    } else {
        "nothing to change: wait until the replacements are Ready".to_owned()
    };
    if seems_operated(case.snapshot.cluster, details.budget) {
        return wait;
    }
    format!("{wait}; to drain faster, let PDB {name} allow more evictions at once")
}

/// A sentence about the pods that are replaced, or the owners that have too few.
fn being_replaced(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Message {
    let UnhealthyPods { terminating, evicted, starting, .. } = &details.unhealthy;
    let pods: Vec<Message> = evicted
        .iter()
        .map(|pod| evicted_pod(case.snapshot.clock, details.budget, pod))
        .chain(terminating.iter().map(|pod| deletions::describe(&case.snapshot, pod)))
        .chain(starting.iter().map(|pod| starting_pod(pod)))
        .collect();
    if !pods.is_empty() {
        return compose!(" Being replaced or starting: {}.", Message::list(&pods, Clone::clone));
    }
    let owners = details.owners.iter();
    let short: Vec<String> =
        owners.filter_map(|owner| Some(owner.shortage(case.snapshot.cluster)?.of(owner))).collect();
    if short.is_empty() { Message::default() } else { compose!(" {}.", messages::list(&short, Clone::clone)) }
}

fn evicted_pod(clock: &Clock, budget: &Pdb, pod: &Pod) -> Message {
    let name = messages::pod(pod);
    let Some(accepted) = budget.status.disrupted_pods.get(&pod.name) else {
        return compose!("{name} (eviction sent)");
    };
    let accepted = Message::from(*accepted);
    match counted_until(clock, budget, pod).map(Message::from) {
        None => compose!("{name} (eviction accepted {})", accepted),
        Some(until) if budget::is_successor(budget, pod) => {
            compose!(
                "{name} (Ready, but counted as evicted until {}, because the previous pod of that name was)",
                until
            )
        }
        Some(until) => {
            compose!(
                "{name} (eviction accepted {}, but the pod was not deleted; it counts as evicted until {})",
                accepted,
                until
            )
        }
    }
}

/// Returns until when a pod counts as evicted that stays: the previous pod of that name was evicted, or its own deletion failed.
fn counted_until(clock: &Clock, budget: &Pdb, pod: &Pod) -> Option<Timestamp> {
    let accepted = budget.status.disrupted_pods.get(&pod.name)?;
    let stays = budget::is_successor(budget, pod) || clock.has_come(after(*accepted, DELETED_WITHIN));
    stays.then(|| after(*accepted, crate::budget::DELETION_TIMEOUT))
}

fn starting_pod(pod: &Pod) -> Message {
    match pod.created {
        Some(created) => compose!("{} (starting since {})", messages::pod(pod), created),
        None => messages::pod(pod).into(),
    }
}

/// The server refuses because of a limit of its own (403), or because of a budget that is not known here.
pub fn budget_refused(case: &Case<'_, '_>) -> Option<Explanation> {
    if case.verdict.cause == Cause::NoBudget {
        return unknown_budget(case);
    }
    let budget = case.budget()?.budget;
    let name = messages::budget(budget);
    let message = match case.verdict.cause {
        Cause::TooManyDisruptedPods => format!(
            "PDB {name} lists {} evictions that the disruption controller has not confirmed. The server refuses \
             evictions while there are more than 2000 (403).",
            budget.status.disrupted_pods.len()
        ),
        _ => format!(
            "PDB {name} reports disruptionsAllowed {}. The server refuses evictions while it is below 0 (403).",
            budget.status.disruptions_allowed
        ),
    };
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: message.into(),
        remedy: Remedy::other(
            "check that kube-controller-manager runs: its disruption controller corrects the PDB's status",
        ),
    })
}

/// The server names a budget, and none is known that selects the pod: perhaps the user may not list budgets.
fn unknown_budget(case: &Case<'_, '_>) -> Option<Explanation> {
    let refusal =
        case.refusal.filter(|refusal| refusal.causes.iter().any(|cause| &**cause == "DisruptionBudget"))?;
    // The budget was known when it refused. It has been deleted since, or the pod has lost its role.
    if refusal.signals_operator || !refusal.budgets.is_empty() {
        return None;
    }
    let namespace = &case.pod.namespace;
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "A PodDisruptionBudget does not allow this eviction ({}): {}.",
            refusal.code,
            messages::quote(&refusal.message)
        ),
        remedy: Remedy::run(
            "get the permission to list poddisruptionbudgets and the owners of pods, which shows whether waiting helps; then list the PDBs",
            Command::kubectl(["get", "pdb", "-n", namespace]),
        ),
    })
}
