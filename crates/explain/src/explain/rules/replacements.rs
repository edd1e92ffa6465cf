//! Budgets that wait for an owner: it scales down, or its new pods do not come.

use drainplan_model::api::{Command, Message, Outlook, Remedy, compose};
use drainplan_model::cluster::{Pod, Text};
use jiff::Timestamp;

use super::budget_numbers;
use super::case::Case;
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::owners::{self, Owner, Shortage};
use crate::explain::facts::refusals::{between, guard};
use crate::explain::facts::{deletions, stateful_sets, unready};
use crate::explain::judgement::Explanation;
use crate::explain::messages;

/// The pod's owner wants fewer pods than it has, and deletes some of them.
pub fn owner_scaling_down(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget()?;
    let at = &case.snapshot;
    let cluster = case.snapshot.cluster;
    let owner = case.pod.owner.as_ref()?;
    let surplus = details.surplus.iter().find(|of| of.owner == owner.uid)?;
    let message = format!("{} {}", budget_numbers::sentence(case, details), surplus.of(cluster, owner));
    let set = cluster.workload(&owner.uid);
    let awaited = set.map_or_default(|set| stateful_sets::awaited_to_delete(at, set));
    Some(match at.lasting_since(&surplus.anomaly) {
        _ if !awaited.is_empty() => Explanation {
            outlook: Outlook::MayClear,
            message: compose!(
                "{message}, one by one, and waits for {}.",
                Message::list(&awaited, |pod| with_problem(case, pod))
            ),
            remedy: Remedy::other(help(case, &awaited))
                .by(unready::describe_first(case.snapshot.cluster, &awaited)),
        },
        Some(since) => Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{message}, but has deleted none since at least {}.", since),
            remedy: Remedy::other(format!(
                "check that {} runs",
                owners::controller_of(cluster, &owner.uid, &format!("{} {}", owner.kind, owner.name))
            )),
        },
        None => Explanation {
            outlook: Outlook::WillClear,
            message: compose!("{message}, and deletes the others itself."),
            remedy: Remedy::wait(format!(
                "nothing to change: wait until {} has scaled down",
                owners::with_parent(cluster, owner)
            )),
        },
    })
}

/// A pod that a StatefulSet waits for, and its problem.
fn with_problem(case: &Case<'_, '_>, pod: &Pod) -> Message {
    match (&pod.node, &pod.unschedulable) {
        _ if pod.terminating() => deletions::describe(&case.snapshot, pod),
        _ if pod.finished() => compose!("{} (finished)", messages::pod(pod)),
        (None, Some(why)) => {
            compose!("{} (Pending: {})", pod.name, messages::quote_scheduler(why))
        }
        _ => unready::with_problem(case.snapshot.cluster, pod),
    }
}

/// The remedy for pods that a StatefulSet waits for.
fn help(case: &Case<'_, '_>, pods: &[&Pod]) -> String {
    let (terminating, others): (Vec<&Pod>, Vec<&Pod>) = pods.iter().partition(|pod| pod.terminating());
    let (finished, others): (Vec<&Pod>, Vec<&Pod>) = others.into_iter().partition(|pod| pod.finished());
    let (unschedulable, failing): (Vec<&Pod>, Vec<&Pod>) =
        others.into_iter().partition(|pod| pod.finds_no_node());
    let names = |pods: &[&Pod]| messages::list(pods, |pod| format!("{}/{}", pod.namespace, pod.name));
    let remedies = [
        (!failing.is_empty()).then(|| unready::repair(case.snapshot.cluster, &failing)),
        (!unschedulable.is_empty()).then(|| unready::give_a_node(&unschedulable)),
        (!finished.is_empty())
            .then(|| format!("delete {}, which will not become Ready again", names(&finished))),
        Some(deletions::remedy(&case.snapshot, &terminating)).filter(|remedy| !remedy.is_empty()),
    ];
    remedies.into_iter().flatten().collect::<Vec<_>>().join("; ")
}

/// An owner creates no new pod.
pub fn replacement_missing(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget_by_numbers().filter(|details| !details.recovers())?;
    creation_fails(case, details).or_else(|| none_created(case, details))
}

/// An owner reports why it cannot create pods.
fn creation_fails(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let owners = details.owners.iter();
    let failing: Vec<(&Owner<'_>, &Text, Shortage)> = owners
        .filter_map(|owner| Some((owner, owner.failure?, owner.shortage(case.snapshot.cluster)?)))
        .collect();
    if failing.is_empty() {
        return None;
    }
    let missing = failing.iter().map(|(_, _, shortage)| shortage.missing()).sum();
    let failures = messages::list(&failing, |(owner, why, shortage)| {
        format!("{}: {}", shortage.of(owner), messages::quote(why))
    });
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} {failures}.{}",
            budget_numbers::sentence(case, details),
            budget_numbers::also_unready(case, details, missing)
        ),
        remedy: Remedy::other(let_create(&failing, &details.budget.namespace)),
    })
}

/// The remedy for the first failure that names its cause.
fn let_create(failing: &[(&Owner<'_>, &Text, Shortage)], namespace: &str) -> String {
    let owners = messages::list(failing, |(owner, ..)| owner.name());
    let quota = failing.iter().find_map(|(_, why, _)| between(why, "exceeded quota: ", ","));
    if let Some(quota) = quota {
        return format!(
            "raise ResourceQuota {namespace}/{quota}, or free some of it, so that {owners} can create pods"
        );
    }
    match failing.iter().find_map(|(_, why, _)| guard(why)) {
        Some(guard) => format!("ask the team that runs {guard} to let {owners} create pods"),
        None => {
            format!("fix the quoted error (admission, service account), so that {owners} can create pods")
        }
    }
}

/// An owner has had too few pods for too long, and reports no failure.
fn none_created(case: &Case<'_, '_>, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let short = details.short.iter();
    let lasting: Vec<(&Owner<'_>, Shortage, Timestamp)> = short
        .filter_map(|short| {
            Some((
                details.owners.get(short.owner)?,
                short.shortage,
                case.snapshot.lasting_since(&short.anomaly)?,
            ))
        })
        .collect();
    let (first, _, _) = lasting.first()?;
    let missing = lasting.iter().map(|(_, shortage, _)| shortage.missing()).sum();
    let shortages = Message::list(&lasting, |(owner, shortage, since)| {
        compose!("{}, and has created none since at least {}", shortage.of(owner), *since)
    });
    // A StatefulSet creates a pod only when those before it are Ready.
    let cluster = case.snapshot.cluster;
    let sets = lasting.iter().filter_map(|(owner, ..)| cluster.workload(&owner.uid));
    let awaited: Vec<&Pod> = sets.flat_map(|set| stateful_sets::awaited_to_create(cluster, set)).collect();
    let (more, remedy) = if awaited.is_empty() {
        let namespace = &details.budget.namespace;
        let text = format!(
            "check that {} runs, and read the events of {}",
            owners::controller_of(cluster, &first.uid, &first.name()),
            first.name()
        );
        let describe = Command::on_object("describe", &first.kind.to_lowercase(), namespace, &first.name);
        (budget_numbers::also_unready(case, details, missing), Remedy::run(text, describe))
    } else {
        let pods = Message::list(&awaited, |pod| with_problem(case, pod));
        let more = compose!(" A StatefulSet creates its pods in order, and waits for {}.", pods);
        (
            more,
            Remedy::other(help(case, &awaited)).by(unready::describe_first(case.snapshot.cluster, &awaited)),
        )
    };
    let message = compose!("{} {}.{}", budget_numbers::sentence(case, details), shortages, more);
    Some(Explanation { outlook: Outlook::MayClear, message, remedy })
}

/// The scheduler finds no node for a new pod.
pub fn replacement_pending(case: &Case<'_, '_>) -> Option<Explanation> {
    let details = case.budget_by_numbers()?;
    let pending = &details.unhealthy.unschedulable;
    if pending.is_empty() || details.recovers() {
        return None;
    }
    let names = messages::list(pending, |pod| pod.name.to_string());
    let why = pending.iter().find_map(|pod| pod.unschedulable.as_deref()).unwrap_or_default();
    Some(Explanation {
        outlook: Outlook::MayClear,
        message: compose!(
            "{} The scheduler finds no node for {names}: {}.{}",
            budget_numbers::sentence(case, details),
            messages::quote_scheduler(why),
            budget_numbers::also_unready(case, details, pending.len()),
        ),
        remedy: Remedy::other(unready::give_a_node(pending)),
    })
}
