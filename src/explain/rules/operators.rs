//! Pods that an operator moves itself: their budget never allows an eviction, and people must not change it.

use super::budget_numbers::name;
use super::case::Case;
use crate::api::words::capitalized;
use crate::api::{Command, Outlook, PodAction, Remedy, compose};
use crate::budget;
use crate::cluster::{Cluster, OwnerRef, Pod, SingleInstance, System};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::refusals;
use crate::explain::facts::storage::is_local_storage;
use crate::explain::judgement::Explanation;
use crate::explain::messages;
use crate::scheduler::is_tied_to;

/// Only an operator can let the pod go.
pub fn awaiting_operator(case: &Case<'_, '_>) -> Option<Explanation> {
    moves_pod(case).or_else(|| changes_budget(case))
}

/// The budget of an operator waits for replacements that can run only on this pod's node. Rook then replaces its budget.
fn changes_budget(case: &Case<'_, '_>) -> Option<Explanation> {
    let cluster = case.snapshot.cluster;
    let details = case.budget_by_numbers()?;
    let owner = Some(details.budget.operator.as_deref()?);
    let node = cluster.node(case.pod.node.as_ref()?)?;
    let pending = &details.unhealthy.unschedulable;
    if pending.is_empty() || details.recovers() || !pending.iter().all(|pod| is_tied_to(cluster, pod, node)) {
        return None;
    }
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} allows no eviction without {}, which can run only on this node. {} probably changes the PDB when it sees the drain.",
            name(details),
            messages::list(pending, |pod| pod.name.to_string()),
            capitalized(&operator(owner)),
        ),
        remedy: wait_for(owner, case.pod),
    })
}

/// The budget never allows an eviction, and an operator moves the pod when it sees the drain.
fn moves_pod(case: &Case<'_, '_>) -> Option<Explanation> {
    let has_rule = case.action == PodAction::AwaitOperator;
    let details = case.budget_by_numbers().filter(|details| never_allows(details, has_rule))?;
    let budget = details.budget;
    let owner = budget::operator(case.snapshot.cluster, budget, case.pod);
    if owner.is_none() && !has_rule {
        return None;
    }
    let sync_error = budget.status.sync_failed.as_deref().or(details.state.computed.sync_error.as_deref());
    let why = sync_error.map_or_else(String::new, |why| {
        format!(", because the disruption controller cannot compute it: {}", messages::quote(why))
    });
    if let Some(database) = budget::single_instance(case.snapshot.cluster, case.pod) {
        let (fate, remedy) = single_instance(case.pod);
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "{} allows no eviction{why}, and {} {} has only one instance. Its operator cannot switch to another one, so {fate}.",
                name(details),
                database.kind,
                database.name
            ),
            remedy,
        });
    }
    if let Some((when, remedy)) = known_release(case.pod) {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{} allows no eviction{why}. {when}", name(details)),
            remedy: Remedy::wait(format!("if the pod stays on the cordoned node, {}", remedy.text))
                .by(remedy.command),
        });
    }
    if budget.operator.is_some() && is_local_storage(case.snapshot.cluster, case.pod) {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "{} allows no eviction{why}. {} probably changes the PDB when the storage on the other nodes has recovered.",
                name(details),
                capitalized(&operator(owner))
            ),
            remedy: wait_for(owner, case.pod),
        });
    }
    let how = match owner {
        Some(owner) if budget.operator.is_none() && !owner.is_custom() => format!(
            "It selects a role among the pods of {} {}, and an operator probably gives that role to another pod",
            owner.kind, owner.name
        ),
        Some(_) => format!("{} probably moves this pod itself", capitalized(&operator(owner))),
        None => "A rule of the plan (AwaitOperator) says that an operator moves this pod".to_owned(),
    };
    let denied = case.refusal.filter(|refusal| refusals::is_denied(refusal));
    let answer = denied
        .map_or_else(String::new, |refusal| format!(" Its answer: {}.", messages::quote(&refusal.message)));
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} allows no eviction{why}. {how} when it sees the cordon or the eviction request.{answer}{}",
            name(details),
            without_successor(case.snapshot.cluster, case.pod).unwrap_or_default()
        ),
        remedy: wait_for(owner, case.pod),
    })
}

/// Says what becomes of the only instance of a database, and what helps.
fn single_instance(pod: &Pod) -> (&'static str, Remedy) {
    const EITHER: &str =
        "add a second instance, or accept the downtime and turn off the PDB in the operator's settings";
    match SingleInstance::of(pod) {
        SingleInstance::Unknown => {
            ("this pod blocks its node, or is down while it moves", Remedy::other(EITHER))
        }
        SingleInstance::Blocks(setting) => {
            ("this pod blocks its node", Remedy::other(format!("{EITHER} ({setting})")))
        }
        SingleInstance::Moves => (
            "the database is down while the operator moves this pod",
            Remedy::wait("wait for the operator; to avoid the downtime, add a second instance"),
        ),
    }
}

/// Says when a known operator lets a pod go, and what helps if it does not.
fn known_release(pod: &Pod) -> Option<(&'static str, Remedy)> {
    let release = System::of_member(pod)?.release.as_ref()?;
    let selector = format!("{}={}", release.node_label, pod.node.as_ref()?);
    let list = Command::kubectl(["get", release.resource, "-n", &pod.namespace, "-l", &selector]);
    Some((release.when, Remedy::run(release.remedy, list)))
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
    Some(format!(" No other instance can take over now: {states}."))
}

fn wait_for(owner: Option<&OwnerRef>, pod: &Pod) -> Remedy {
    let look = where_to_look(owner, &pod.namespace);
    Remedy::wait(format!("wait for {}; if the pod stays, {}", operator(owner), look.text)).by(look.command)
}

/// The remedy after an operator has not reacted in time. A single instance keeps its own remedy.
pub fn after_timeout(cluster: &Cluster, pod: &Pod) -> Option<Remedy> {
    if budget::blocks_as_single_instance(cluster, pod) {
        return None;
    }
    if let Some((_, remedy)) = known_release(pod) {
        return Some(remedy);
    }
    let owner = budget::operator(cluster, cluster.budgets_of(pod).next()?, pod);
    let look = where_to_look(owner, &pod.namespace);
    let text = format!(
        "once {} is repaired, or if it needs more time, raise spec.timeouts.operator to try this node again at once; to find out why \
         it did not react, {}",
        operator(owner),
        look.text
    );
    Some(Remedy { text, ..look })
}

/// `the operator of Cluster db`. No owner is known if only a rule of the plan tells of the operator.
fn operator(owner: Option<&OwnerRef>) -> String {
    let Some(owner) = owner else { return "the operator of this pod".to_owned() };
    if owner.is_custom() {
        format!("the operator of {} {}", owner.kind, owner.name)
    } else {
        format!("the operator that assigns roles in {} {}", owner.kind, owner.name)
    }
}

/// Whether time does not make the budget allow an eviction. A budget that nobody owns and that cannot be computed is a
/// mistake of people, so this says no, unless a rule tells of an operator.
fn never_allows(details: &BudgetDetails<'_>, has_rule: bool) -> bool {
    let budget = details.budget;
    let state = &details.state;
    let not_computed = budget.status.sync_failed.is_some() || state.computed.sync_error.is_some();
    let unknown = !state.best_case.unread_scales.is_empty() && !details.allows_after_replacements();
    if budget.operator.is_some() || has_rule {
        state.best_case.never_allows || not_computed || unknown
    } else {
        state.best_case.never_allows && !not_computed
    }
}

/// The command that shows a custom resource, also where other groups have the same kind; or the operator's log.
fn where_to_look(owner: Option<&OwnerRef>, namespace: &str) -> Remedy {
    let Some(owner) = owner.filter(|owner| owner.is_custom()) else {
        return Remedy::other("look at the log of that operator");
    };
    let (group, _) = owner.api_version.split_once('/').unwrap_or_default();
    let kind = format!("{}.{group}", owner.kind.to_lowercase());
    Remedy::run("run", Command::on_object("describe", &kind, namespace, &owner.name))
}
