//! A sentence about a pod that does not wait: why it would be evicted, or is left alone.

use drainplan_model::cluster::{Cluster, Pod, System};

use super::judgement::{Judgement, Treatment};
use super::losses::has_controller;
use super::messages;
use super::rules::{DRAIN_LABEL, is_of_custom_daemon_set};
use crate::budget::Cause;

/// Returns one sentence about a pod that does not wait.
pub fn remark(cluster: &Cluster, pod: &Pod, judgement: &Judgement) -> String {
    if judgement.treatment == Treatment::Ignore {
        return left_alone(pod);
    }
    let job = cluster
        .job_that_fails_with(pod)
        .map(|job| format!(" Job {} then fails, and is not tried again.", job.name));
    let lone =
        if !has_controller(cluster, pod) && !pod.finished() { " Nothing creates it again." } else { "" };
    would_be_evicted(cluster, pod, judgement) + lone + &job.unwrap_or_default()
}

fn would_be_evicted(cluster: &Cluster, pod: &Pod, judgement: &Judgement) -> String {
    let budget = || {
        let name = judgement.verdict.budgets.first().map(|name| format!("{}/{name}", pod.namespace));
        name.unwrap_or_default()
    };
    match judgement.verdict.cause {
        Cause::Allowed => {
            let allowed =
                cluster.budgets_of(pod).next().map_or(0, |budget| budget.status.disruptions_allowed);
            let evictions = messages::count(allowed, "eviction");
            format!("Would be evicted: PDB {} allows {evictions}.", budget())
        }
        Cause::UnhealthyAlwaysAllowed => format!(
            "Would be evicted: it is unready, and unhealthyPodEvictionPolicy of PDB {} is AlwaysAllow.",
            budget()
        ),
        Cause::UnhealthyOfHealthyBudget => {
            format!(
                "Would be evicted: it is unready, and PDB {} has enough healthy pods without it.",
                budget()
            )
        }
        Cause::NotCounted => "Would be evicted: PDBs do not protect pods that have not started.".to_owned(),
        _ => "Would be evicted: no PDB selects it.".to_owned(),
    }
}

fn left_alone(pod: &Pod) -> String {
    if pod.mirror {
        return "Left alone: it is the mirror pod of a static pod.".to_owned();
    }
    if !pod.finished()
        && let Some(system) = System::that_puts_back(pod)
    {
        return format!("Left alone: {} would put it back on this node.", system.name);
    }
    match &pod.owner {
        _ if pod.finished_by_itself() => "Left alone: it has finished.".to_owned(),
        Some(owner) if pod.daemon_set().is_some() => {
            format!("Left alone: it belongs to DaemonSet {}.", owner.name)
        }
        Some(owner) if is_of_custom_daemon_set(pod) => format!(
            "Left alone: DaemonSet {} ({}) probably keeps a pod on each node. A rule with action Evict in spec.pods.rules evicts it.",
            owner.name, owner.api_version
        ),
        _ if pod.terminating() => {
            "Left alone: it is terminating, and the drain does not wait for it.".to_owned()
        }
        _ => format!("Left alone: a rule of the plan, or the label {DRAIN_LABEL}: skip, says so."),
    }
}
