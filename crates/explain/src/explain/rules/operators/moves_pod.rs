//! The budget never allows an eviction, and an operator moves the pod when it sees the drain.
//!
//! Each message begins with the same clause about the budget, here called `blocked`. The rest depends on the operator.

use drainplan_model::api::words::capitalized;
use drainplan_model::api::{Message, Outlook, PodAction, Remedy, compose};
use drainplan_model::cluster::{Cluster, OwnerRef, Pdb, Pod, SingleInstance, System};

use super::remedies::{KnownRelease, operator_name, wait_for};
use crate::budget;
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::storage::is_local_storage;
use crate::explain::facts::{refusals, unready};
use crate::explain::judgement::Explanation;
use crate::explain::messages;
use crate::explain::rules::budget_numbers::name;
use crate::explain::rules::case::Case;
use crate::scheduler::is_tied_to;

/// Explains the wait of a pod that an operator moves. The most specific explanation wins.
pub fn explain(case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let details = case.budget_by_numbers()?;
    if !never_allows(case, details) {
        return None;
    }
    let owner = budget::operator(cluster, details.budget, case.pod);
    if owner.is_none() && case.action != PodAction::AwaitOperator {
        return None;
    }

    let blocked = blocked_clause(details);
    if let Some(database) = budget::single_instance(cluster, case.pod) {
        return Some(of_single_instance(&blocked, database, case.pod));
    }
    if let Some(release) = KnownRelease::of(case.pod) {
        return Some(of_known_operator(&blocked, release));
    }
    if details.budget.operator.is_some() && is_local_storage(cluster, case.pod) {
        return Some(of_local_storage(&blocked, owner, case.pod));
    }
    of_pod_in_trouble(&blocked, details, case)
        .or_else(|| Some(of_any_operator(&blocked, owner, details.budget, case)))
}

/// Names a pod of the budget that finds no node, or crashes. No operator can move a pod there.
fn of_pod_in_trouble(blocked: &str, details: &BudgetDetails<'_>, case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let node = cluster.node(case.pod.node.as_ref()?)?;
    // A pod that the drain has taken waits for the node, and its operator knows that.
    let pending = details
        .unhealthy
        .unschedulable
        .iter()
        .find(|pod| !System::adapts_budget_of(pod) || !is_tied_to(cluster, pod, node));
    if let Some(pod) = pending {
        let why = messages::quote_scheduler(pod.unschedulable.as_deref().unwrap_or_default());
        let message = compose!("{blocked}. The scheduler finds no node for {}: {why}.", pod.name);
        return Some(may_clear(message, Remedy::other(unready::give_a_node(&[pod]))));
    }
    let pod = details.unhealthy.failing.iter().find(|pod| pod.is_failing() && pod.uid != case.pod.uid)?;
    let message =
        compose!("{blocked}, and this pod of it is not Ready: {}.", unready::with_problem(cluster, pod));
    Some(may_clear(message, Remedy::other(unready::repair(cluster, &[pod]))))
}

/// Whether time does not make the budget allow an eviction.
fn never_allows(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> bool {
    let best_case = &details.state.best_case;
    let has_sync_error = sync_error(details).is_some();
    let is_unknown = !best_case.unread_scales.is_empty() && !details.allows_after_replacements();
    if details.budget.operator.is_some() || case.action == PodAction::AwaitOperator {
        best_case.never_allows || has_sync_error || is_unknown
    } else {
        // A budget that nobody owns and that cannot be computed is a mistake of people.
        best_case.never_allows && !has_sync_error
    }
}

/// Returns why the budget cannot be computed: as its status reports, or else as drainplan expects.
fn sync_error<'d>(details: &'d BudgetDetails<'_>) -> Option<&'d str> {
    let reported = details.budget.status.sync_failed.as_deref();
    let expected = details.state.computed.sync_error.as_deref();
    reported.or(expected)
}

fn blocked_clause(details: &BudgetDetails<'_>) -> String {
    let budget = name(details);
    match sync_error(details) {
        Some(error) => format!(
            "{budget} allows no eviction, because the disruption controller cannot compute it: {}",
            messages::quote(error)
        ),
        None => format!("{budget} allows no eviction"),
    }
}

/// Says what becomes of the only instance of a database, and what helps.
fn of_single_instance(blocked: &str, database: &OwnerRef, pod: &Pod) -> Explanation {
    const EITHER: &str =
        "add a second instance, or accept the downtime and turn off the PDB in the operator's settings";
    let cause = format!(
        "{blocked}, and {} {} has only one instance. Its operator cannot switch to another one",
        database.kind, database.name
    );
    match SingleInstance::of(pod) {
        SingleInstance::Unknown => may_clear(
            compose!("{cause}, so this pod blocks its node, or is down while it moves."),
            Remedy::other(EITHER),
        ),
        SingleInstance::Blocks(setting) => may_clear(
            compose!("{cause}, so this pod blocks its node."),
            Remedy::other(format!("{EITHER} ({setting})")),
        ),
        SingleInstance::Moves => may_clear(
            compose!("{cause}, so the database is down while the operator moves this pod."),
            Remedy::wait("wait for the operator; to avoid the downtime, add a second instance"),
        ),
    }
}

fn of_known_operator(blocked: &str, release: KnownRelease) -> Explanation {
    let KnownRelease { when, remedy } = release;
    let text = format!("if the pod stays on the cordoned node, {}", remedy.text);
    may_clear(compose!("{blocked}. {when}"), Remedy::wait(text).by(remedy.command))
}

fn of_local_storage(blocked: &str, owner: Option<&OwnerRef>, pod: &Pod) -> Explanation {
    let message = compose!(
        "{blocked}. {} probably changes the PDB when the storage on the other nodes has recovered.",
        capitalized(&operator_name(owner))
    );
    may_clear(message, wait_for(owner, pod))
}

fn of_any_operator(
    blocked: &str,
    owner: Option<&OwnerRef>,
    budget: &Pdb,
    case: &Case<'_, '_>,
) -> Explanation {
    let reaction = expected_reaction(owner, budget);
    let mut sentences =
        vec![format!("{blocked}. {reaction} when it sees the cordon or the eviction request.")];
    if let Some(refusal) = case.refusal
        && refusals::is_denied(refusal)
    {
        sentences.push(format!("Its answer: {}.", messages::quote(&refusal.message)));
    }
    if let Some(sentence) = without_successor(case.snapshot.cluster, case.pod) {
        sentences.push(sentence);
    }
    may_clear(sentences.join(" ").into(), wait_for(owner, case.pod))
}

/// Says who is expected to move the pod, and how.
fn expected_reaction(owner: Option<&OwnerRef>, budget: &Pdb) -> String {
    match owner {
        Some(owner) if budget.operator.is_none() && !owner.is_custom() => format!(
            "It selects a role among the pods of {} {}, and an operator probably gives that role to another pod",
            owner.kind, owner.name
        ),
        Some(_) => format!("{} probably moves this pod itself", capitalized(&operator_name(owner))),
        None => "A rule of the plan (AwaitOperator) says that an operator moves this pod".to_owned(),
    }
}

/// Returns a sentence about a pod with a role that no other pod of its owner can take over.
fn without_successor(cluster: &Cluster, pod: &Pod) -> Option<String> {
    budget::role_budget(cluster, pod)?;
    let pods = cluster.pods_of(&pod.owner.as_ref()?.uid);
    let others: Vec<_> = pods.filter(|other| other.uid != pod.uid && !other.finished()).collect();
    if others.is_empty() || others.iter().any(|other| other.ready) {
        return None;
    }
    let states = messages::list(&others, |other| match other.node {
        Some(_) => format!("{} is not Ready", other.name),
        None => format!("{} has no node", other.name),
    });
    Some(format!("No other instance can take over now: {states}."))
}

/// Creates an explanation. No object promises that an operator reacts, so the outlook is always uncertain.
fn may_clear(message: Message, remedy: Remedy) -> Explanation {
    Explanation { outlook: Outlook::MayClear, message, remedy }
}
