//! Sentences about watched nodes, and about the failures that stop plans.

use jiff::Timestamp;

use super::maintenance::stays_cordoned;
use crate::api::words::{instant, list, plural};
use crate::api::{PlanDuration, StoppingNode, names};
use crate::cluster::{Pod, Text};
use crate::planner::node_record::format::Failure;

/// A pod is Ready between its crashes.
pub fn pod_must_stay_quiet(pod: &Pod, crashes: i32, until: Timestamp) -> String {
    format!(
        "pod {}/{} has restarted {crashes} times, and must stay up until {}",
        pod.namespace,
        pod.name,
        instant(until)
    )
}

/// A plan waits for a watched node.
pub fn awaiting_watched(node: &str, plan: &str, cause: &str, fails_at: Timestamp) -> String {
    format!(
        "node {node} is unhealthy after its maintenance by plan {plan}: {cause}. The plan goes on when the node is healthy, and stops \
         if the node is not healthy by {} (timeouts.maintenance)",
        instant(fails_at)
    )
}

/// A plan waits for the result of a retry.
pub fn awaiting_retried(node: &str, until: Option<Timestamp>) -> String {
    let until = until.map(|at| format!(", until {}", instant(at))).unwrap_or_default();
    format!("node {node} has failed before, and must stay healthy for ten minutes after its retry{until}")
}

/// A failure stops a plan.
pub fn stopped_by(node: &str, failure: &Failure, may_retry: bool, may_recover: bool) -> String {
    let Failure { plan, cause, .. } = failure;
    let recovery = if may_recover { " The plan also goes on if the node recovers by itself." } else { "" };
    let edit =
        if may_retry { " After a change of the spec, the plan may try only this node again." } else { "" };
    format!(
        "the maintenance of node {node} by plan {plan} has failed ({cause}), and might break the next node too.{recovery}{edit} {}",
        end_the_stop(plan, node)
    )
}

/// A node has failed, and its plan has no run.
pub fn failed_between_runs(node: &StoppingNode) -> String {
    let StoppingNode { name, plan, cause, .. } = node;
    format!(
        "the maintenance of node {name} has failed ({cause}), and might break the next node too, so other nodes wait. {}",
        end_the_stop(plan, name)
    )
}

fn end_the_stop(plan: &str, node: &str) -> String {
    format!(
        "Correct the cause first. Then retry the node (kubectl drainplan retry {plan}), delete it, or accept it as it is \
         (kubectl uncordon {node})"
    )
}

/// Adds the other nodes that stop a plan.
pub fn with_more_failures(first: &str, others: &[&Text]) -> String {
    if others.is_empty() { first.to_owned() } else { format!("{first}. Do the same for {}", list(others)) }
}

/// A node has not passed its watch.
pub fn failed_after_return(timeout: &PlanDuration, node: &str, cause: &str) -> String {
    format!(
        "the node was back, and then unhealthy for {timeout} (timeouts.maintenance): {cause}{}",
        stays_cordoned(node, true)
    )
}

/// A plan goes on although nodes have failed.
pub fn failures_passed_over(nodes: &[&Text], is_newer: bool) -> Option<String> {
    let first = nodes.first()?;
    let why = if is_newer {
        "this plan was created afterwards, and it might break more nodes"
    } else {
        "at least 50 times as many nodes have stayed healthy after the same run"
    };
    Some(format!(
        "the maintenance of {} has failed. The plan goes on, because {why}. When the node is repaired: kubectl uncordon {first}",
        list(nodes)
    ))
}

/// Watched nodes have been unhealthy for a while.
pub fn watched_nodes_unhealthy(nodes: &[&Text]) -> Option<String> {
    let first = nodes.first()?;
    Some(format!(
        "{} {} unhealthy soon after a maintenance, so the plan starts no routine work: kubectl get pods -A --field-selector \
         spec.nodeName={first}",
        list(nodes),
        plural(nodes.len(), "is", "are")
    ))
}

/// The records of nodes cannot be read.
pub fn records_unreadable(nodes: &[&Text]) -> Option<String> {
    let first = nodes.first()?;
    Some(format!(
        "the annotation {key} of {} is unreadable or too long, and may have recorded a failure. No plan maintains such a node until \
         you have checked it and removed the annotation: kubectl annotate node {first} {key}-",
        list(nodes),
        key = names::MAINTENANCE
    ))
}

/// The reboot component does not carry out an order.
pub fn reboot_declined(awaited: &str) -> String {
    format!(
        "{awaited}; the reboot component has declined, because the machine needs no reboot. Unless a Job or another tool reboots it, \
         set afterDrain.reboot: Always"
    )
}
