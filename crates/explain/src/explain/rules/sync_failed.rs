//! Budgets that the disruption controller cannot compute: because of which pods, and whether time helps.

use drainplan_model::api::words::number;
use drainplan_model::api::{Outlook, Remedy, compose};
use drainplan_model::cluster::{Amount, Cluster, Pdb, Pod, Text};

use super::budget_numbers::name;
use super::case::Case;
use super::trial::{Field, Trial, either};
use crate::budget::{self, Replicas};
use crate::explain::facts::budget::BudgetDetails;
use crate::explain::facts::owners::Owner;
use crate::explain::judgement::Explanation;
use crate::explain::messages;

/// Requirements that make a selector leave out the pods of Jobs.
pub const WITHOUT_JOBS: &str = "{key: batch.kubernetes.io/job-name, operator: DoesNotExist}, {key: job-name, operator: \
                                DoesNotExist}";

/// A sentence about a budget that requires all pods.
const REQUIRES_ALL: &str =
    " It would allow none either way, because it requires as many healthy pods as their owners want.";

/// An owner without a scale, because of which a budget cannot be computed.
struct Obstacle<'v> {
    owner: &'v Owner<'v>,
    /// Time does not remove the obstacle.
    lasting: bool,
}

/// The disruption controller cannot compute the budget.
pub fn budget_sync_failed(case: &Case<'_, '_>) -> Option<Explanation> {
    cannot_be_computed(case.snapshot.cluster, case.budget()?)
}

/// Returns why a budget cannot be computed, by the controller's report or by our own arithmetic.
pub fn cannot_be_computed(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    details.tried.cannot_be_computed.get_or_init(|| explain(cluster, details)).clone()
}

fn explain(cluster: &Cluster, details: &BudgetDetails<'_>) -> Option<Explanation> {
    let budget = details.budget;
    let state = &details.state;
    let reported = &budget.status.sync_failed;
    let computed = &state.computed.sync_error;
    let why: &str = reported.as_deref().or(computed.as_deref())?;
    let budget_name = messages::budget(budget);
    let head = format!(
        "{} allows no eviction, because the disruption controller cannot compute it: {}.",
        name(details),
        messages::quote(why)
    );
    if let Some(correction) = correct_spec(budget) {
        return Some(Explanation {
            outlook: Outlook::NeverClears,
            message: head.into(),
            remedy: Remedy::edit_budget(format!("in PDB {budget_name} {correction}")),
        });
    }
    let obstacles = obstacles(cluster, details);
    let requires_all = budget::requires_all(budget) && details.unowned.is_empty();
    let is_over = obstacles.is_empty() && computed.is_none() && state.best_case.unread_scales.is_empty();
    if is_over && !requires_all {
        return Some(Explanation {
            outlook: Outlook::MayClear,
            message: compose!("{head} The cause is gone by now."),
            remedy: Remedy::edit_budget(format!(
                "annotate PDB {budget_name}, so that the disruption controller tries again"
            )),
        });
    }
    let pods: Vec<(&Pod, &Owner<'_>)> = obstacles
        .iter()
        .flat_map(|obstacle| obstacle.owner.pods.iter().map(|pod| (*pod, obstacle.owner)))
        .collect();
    let cause = if pods.is_empty() {
        String::new()
    } else {
        let name = |pod: &Pod, owner: &Owner<'_>| {
            let finished = if pod.finished() { ", finished" } else { "" };
            format!("{} ({}{finished})", messages::pod(pod), owner.name())
        };
        format!(" Cause: {}.", messages::list(&pods, |(pod, owner)| name(pod, owner)))
    };
    let lasting = obstacles.iter().any(|obstacle| obstacle.lasting);
    Some(Explanation {
        outlook: if lasting || requires_all { Outlook::NeverClears } else { Outlook::MayClear },
        message: (head + &cause + if requires_all { REQUIRES_ALL } else { "" }).into(),
        remedy: Remedy::edit_budget(remedy(cluster, details, &obstacles)),
    })
}

/// Returns what to write instead of a selector or an amount that cannot be used.
fn correct_spec(budget: &Pdb) -> Option<String> {
    if budget.invalid_selector.is_some() {
        return Some("write a selector that can be used".to_owned());
    }
    let (field, amount) = match (&budget.max_unavailable, &budget.min_available) {
        (Some(amount), _) => ("maxUnavailable", amount),
        (None, Some(amount)) => ("minAvailable", amount),
        (None, None) => return None,
    };
    let negative = field == "minAvailable" && matches!(amount, Amount::Int(number) if *number < 0);
    let unusable = negative || !budget::is_amount(amount);
    unusable.then(|| {
        format!("write a number of pods, such as {field}: 1, or a whole percentage, such as {field}: \"50%\"")
    })
}

/// Returns the owners for which the controller finds no scale, the lasting ones first.
fn obstacles<'v>(cluster: &Cluster, details: &'v BudgetDetails<'_>) -> Vec<Obstacle<'v>> {
    let unscaled = unscaled(cluster, details);
    let mut obstacles: Vec<Obstacle<'v>> = details
        .owners
        .iter()
        .filter_map(|owner| {
            let why = owner
                .pods
                .iter()
                .find_map(|pod| unscaled.iter().find(|(name, _)| *name == pod.name).map(|(_, why)| why))?;
            Some(Obstacle { lasting: is_lasting(cluster, owner, why), owner })
        })
        .collect();
    obstacles.sort_by_key(|obstacle| !obstacle.lasting);
    obstacles
}

/// Returns the pods without a scale, by our own arithmetic or, where a scale was not read, by the controller's report.
fn unscaled(cluster: &Cluster, details: &BudgetDetails<'_>) -> Vec<(Text, String)> {
    let mut unscaled = budget::unscaled_pods(cluster, details.budget);
    if let Some(reported) = details.budget.status.sync_failed.as_deref().filter(|why| kind_has_no_scale(why))
    {
        let unread = &details.state.computed.unread_scales;
        let of_unread = budget::selected(cluster, details.budget).filter(|pod| {
            pod.owner.as_ref().is_some_and(|owner| unread.iter().any(|(_, unread)| unread.uid == owner.uid))
        });
        unscaled.extend(of_unread.map(|pod| (pod.name.clone(), reported.to_owned())));
    }
    unscaled
}

/// Whether the controller's message says that the kind has no scale, which lasts. Otherwise the owner is gone, and its pods
/// will be deleted.
fn kind_has_no_scale(why: &str) -> bool {
    why.contains("does not implement the scale subresource") || why.contains("no matches for kind")
}

/// Whether time does not remove the pods of an owner. A running Job ends, and a finished one with a TTL is deleted.
fn is_lasting(cluster: &Cluster, owner: &Owner<'_>, why: &str) -> bool {
    if &*owner.kind != "Job" {
        return kind_has_no_scale(why);
    }
    match cluster.job(&owner.uid) {
        Some(job) => job.finished && job.ttl_seconds.is_none(),
        None => owner.pods.iter().all(|pod| pod.finished()),
    }
}

/// The remedy that needs no scale: an integer minAvailable close to the present amount, and below the number of pods.
fn write_a_number<'d>(cluster: &'d Cluster, details: &'d BudgetDetails<'d>) -> (String, Trial<'d>) {
    let budget = details.budget;
    let trial = Trial::new(cluster, details);
    let alive = number(budget::selected(cluster, budget).filter(|pod| !pod.finished()).count());
    let pods = trial.numbers(Replicas::Fewest).map_or(alive, |numbers| numbers.healthy.min(alive));
    let required = budget::desired_of(budget, pods).unwrap_or(0);
    let field = Field::MinAvailable(required.min(pods.saturating_sub(1)).max(0));
    let text =
        format!("in PDB {} write {field} instead of {}", messages::budget(budget), messages::field(budget));
    (text, trial.with(field))
}

fn remedy(cluster: &Cluster, details: &BudgetDetails<'_>, obstacles: &[Obstacle<'_>]) -> String {
    let (number, with_number) = write_a_number(cluster, details);
    let Some(Obstacle { owner, lasting }) = obstacles.first() else {
        return format!("repair the quoted problem, or {number}{}", with_number.rest());
    };
    let budget = messages::budget(details.budget);
    let name = owner.name();
    let is_job = |owner: &&Owner<'_>| &*owner.kind == "Job";
    let owners = obstacles.iter().map(|obstacle| obstacle.owner);
    let without_jobs = format!("append to matchExpressions of PDB {budget}: {WITHOUT_JOBS}");
    let trial = Trial::new(cluster, details).without(owners.clone());
    if obstacles.len() > 1 && owners.clone().all(|owner| is_job(&owner)) {
        return without_jobs + &trial.rest();
    }
    // The other remedies remove only one obstacle.
    if obstacles.len() > 1 && obstacles.iter().any(|obstacle| obstacle.lasting || is_job(&obstacle.owner)) {
        return number + &with_number.rest();
    }
    match &*owner.kind {
        "Job" => {
            format!("{}, or {without_jobs}{}", end_job(cluster, owner, *lasting), trial.rest())
        }
        "DaemonSet" => either(
            (format!("exclude the pods of {name} from the selector of PDB {budget}"), trial),
            (number, with_number),
        ),
        "ReplicaSet" | "Deployment" | "StatefulSet" | "ReplicationController" if !*lasting => {
            format!("{name} is gone: delete the pods that it left behind{}", trial.rest())
        }
        _ if !*lasting => format!(
            "if {name} is gone, delete the pods that it left behind; if it exists, make it report its replicas, or {number}{}",
            with_number.rest()
        ),
        kind if !budget::requires_all(details.budget) => {
            format!("{number}, or add the scale subresource to the kind {kind}{}", with_number.rest())
        }
        _ => number + &with_number.rest(),
    }
}

/// Says how the pods of a Job go away.
fn end_job(cluster: &Cluster, owner: &Owner<'_>, is_lasting: bool) -> String {
    let name = owner.name();
    let job = cluster.job(&owner.uid);
    let has_ttl = job.is_some_and(|job| job.ttl_seconds.is_some());
    match (is_lasting, has_ttl) {
        (true, _) => format!("delete {name}"),
        (false, true) if job.is_some_and(|job| job.finished) => {
            format!("wait until its ttlSecondsAfterFinished deletes {name}")
        }
        (false, true) => format!("wait until {name} ends: its ttlSecondsAfterFinished then deletes it"),
        (false, false) => {
            format!("wait until {name} ends, then delete it (or set its ttlSecondsAfterFinished)")
        }
    }
}
