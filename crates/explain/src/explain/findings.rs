//! Problems of a budget, whether it blocks a pod now or not.

use std::sync::Arc;

use drainplan_model::api::Finding;
use drainplan_model::cluster::{Cluster, Pdb, Pod, UnhealthyPolicy};

use super::facts::budget::BudgetDetails;
use super::facts::unready;
use super::judgement::Explanation;
use super::messages;
use super::rules::{
    WITHOUT_JOBS, blocks_at_minimum, cannot_be_computed, counts_no_pod, never_allows, overlapping_budgets,
    unobserved_spec,
};
use super::snapshot::Snapshot;
use crate::budget::{self, Cause};

/// A problem of a budget.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BudgetProblem {
    pub finding: Finding,
    pub message: String,
    /// One line: what to change.
    pub remedy: String,
}

type Found = Option<(Finding, String, String)>;

/// Returns the problems of a budget.
pub fn problems(snapshot: &Snapshot<'_>, details: &BudgetDetails<'_>) -> Vec<BudgetProblem> {
    let cluster = snapshot.cluster;
    let budget = details.budget;
    let found = |finding, explanation: Option<Explanation>| {
        explanation.map(|Explanation { message, remedy, .. }| (finding, message.whole(), remedy.to_string()))
    };
    let sync_failed = cannot_be_computed(cluster, details);
    // Without numbers, or without pods, there is no arithmetic.
    let counts = sync_failed.is_none() && budget::selected(cluster, budget).next().is_some();
    let never = if counts {
        never_allows(cluster, details).or_else(|| blocks_at_minimum(cluster, details))
    } else {
        None
    };
    let all = [
        found(Finding::NeverAllows, never),
        found(Finding::SyncFailed, sync_failed),
        found(Finding::Overlaps, overlapping_budgets(cluster, budget)),
        selects_nothing(cluster, budget),
        found(Finding::CountsNone, counts_no_pod(cluster, details)),
        blocks_unhealthy(cluster, details),
        found(Finding::Stale, unobserved_spec(snapshot, budget)),
        selects_jobs(details),
    ];
    // An operator that moves the pods writes its budgets on purpose. One that cannot be computed is a mistake, unless the operator owns it.
    let is_moved = |pod: &Arc<Pod>| budget::operator(cluster, budget, pod).is_some();
    let on_purpose = match budget::selected(cluster, budget).next() {
        Some(pod) => is_moved(pod) && (budget.operator.is_some() || counts),
        None => budget.operator.is_some(),
    };
    let is_problem = |finding| !on_purpose || matches!(finding, Finding::Overlaps | Finding::Stale);
    let all = all.into_iter().flatten().filter(|(finding, ..)| is_problem(*finding));
    all.map(|(finding, message, remedy)| {
        let message = messages::shorten(message).whole();
        BudgetProblem { finding, message, remedy }
    })
    .collect()
}

fn selects_nothing(cluster: &Cluster, budget: &Pdb) -> Found {
    if budget::selected(cluster, budget).next().is_some() {
        return None;
    }
    let name = messages::budget(budget);
    let mut scaled_to_zero: Vec<_> = cluster
        .workloads()
        .filter(|workload| workload.owner.is_none() && workload.replicas == 0)
        .filter(|workload| {
            workload.namespace == budget.namespace && budget.selects(&workload.template_labels)
        })
        .map(|workload| format!("{} {}", workload.kind.name(), workload.name))
        .collect();
    if !scaled_to_zero.is_empty() {
        scaled_to_zero.sort();
        let owners = messages::list(&scaled_to_zero, Clone::clone);
        let has = if scaled_to_zero.len() == 1 { "has" } else { "have" };
        return Some((
            Finding::SelectsNothing,
            format!("PDB {name} protects no pod now: {owners} {has} 0 replicas."),
            "nothing to change if that is intended".to_owned(),
        ));
    }
    let why = match (&budget.selector, &budget.invalid_selector) {
        (_, Some(why)) => format!("its selector cannot be used ({})", messages::quote(why)),
        (None, None) => "it has no selector".to_owned(),
        (Some(selector), None) => format!("no pod in its namespace matches {}", messages::selector(selector)),
    };
    Some((
        Finding::SelectsNothing,
        format!("PDB {name} protects no pod: {why}."),
        format!("correct the selector of PDB {name}, or delete it"),
    ))
}

/// The budget blocks unready pods that it would not block under `AlwaysAllow`.
fn blocks_unhealthy(cluster: &Cluster, details: &BudgetDetails<'_>) -> Found {
    let budget = details.budget;
    if budget.unhealthy_policy == UnhealthyPolicy::AlwaysAllow {
        return None;
    }
    let is_blocked = |pod: &&Pod| {
        let cause = budget::verdict(cluster, pod).cause;
        matches!(cause, Cause::Exhausted | Cause::SyncFailed | Cause::StillProcessing)
    };
    let pods: Vec<&Pod> = details.unhealthy.failing.iter().copied().filter(is_blocked).collect();
    (!pods.is_empty()).then(|| {
        let name = messages::budget(budget);
        (
            Finding::BlocksUnhealthy,
            format!(
                "PDB {name} blocks unready pods: {}. It allows their eviction only while healthy ≥ desired > 0, and has \
                 healthy {}, desired {}.",
                messages::list(&pods, |pod| unready::with_problem(cluster, pod).whole()),
                budget.status.current_healthy,
                budget.status.desired_healthy,
            ),
            format!("set unhealthyPodEvictionPolicy: AlwaysAllow in PDB {name}"),
        )
    })
}

fn selects_jobs(details: &BudgetDetails<'_>) -> Found {
    let jobs: Vec<_> = details.owners.iter().filter(|owner| &*owner.kind == "Job").collect();
    (!jobs.is_empty()).then(|| {
        let name = messages::budget(details.budget);
        (
            Finding::SelectsJobs,
            format!(
                "PDB {name} selects pods of {}: Jobs have no scale, and their finished pods are never healthy.",
                messages::list(&jobs, |owner| owner.name()),
            ),
            format!("append to matchExpressions of PDB {name}: {WITHOUT_JOBS}"),
        )
    })
}
