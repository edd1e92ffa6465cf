//! Sentences about watched nodes, and about the failures that stop plans.

use jiff::Timestamp;

use super::maintenance::stays_cordoned;
use crate::api::words::{instant, list, plural};
use crate::api::{StopEnd, StoppingNode, names};
use crate::cluster::{Pod, Text};
use crate::planner::node_record::format::{Failure, FailureKind, LastFailure};

/// The cause of a failure although the node may be healthy now.
pub const MAY_BE_UNDONE: &str =
    "the machine booted again or went back to an earlier version, and no plan had asked for that";
pub const SECOND_IN_A_ROW: &str = "This is the second failure in a row, so the plan waits for you.";

/// A machine has booted without an order.
pub fn machine_must_stay_quiet(until: Timestamp) -> String {
    format!("the machine has booted again without a request, and must stay up until {}", instant(until))
}

/// A worse node was deleted.
pub fn node_lost(node: &str, stops: bool) -> String {
    let next = if stops {
        ""
    } else {
        ". The plan no longer waits for it, and stops if the next maintenance fails too"
    };
    format!(
        "node {node} was deleted while it was unhealthy after its maintenance, so the update may be bad{next}"
    )
}

/// A pod is Ready between its crashes.
pub fn pod_must_stay_quiet(pod: &Pod, crashes: i32, until: Timestamp) -> String {
    format!(
        "pod {}/{} has restarted {crashes} times, and must stay up until {}",
        pod.namespace,
        pod.name,
        instant(until)
    )
}

/// A plan waits for a watched node. `fails_at` is absent for a node that stays in service beyond its deadline.
pub fn awaiting_watched(node: &str, plan: &str, cause: &str, fails_at: Option<Timestamp>) -> String {
    let deadline =
        fails_at.map(|at| format!(", and the node can fail at {} (timeouts.maintenance)", instant(at)));
    format!(
        "node {node} is unhealthy after its maintenance by plan {plan}: {cause}. The plan goes on when the node is healthy{}",
        deadline.unwrap_or_default()
    )
}

/// A plan waits for a node that has recovered, or was retried.
pub fn awaiting_retried(node: &str, until: Option<Timestamp>) -> String {
    let until = until.map(|at| format!(", until {}", instant(at))).unwrap_or_default();
    format!("node {node} has failed before, and must stay healthy for ten minutes in service{until}")
}

/// Names the update of a failure, and says how its stop ends. `may_end`: it needs no person once its work is done.
pub fn outlook(failure: &Failure, last: Option<&LastFailure>, end: StopEnd, may_end: bool) -> String {
    let sentence = match failure.kind {
        _ if end == StopEnd::Recovery => {
            "The stop ends by itself when the node has been healthy for ten minutes."
        }
        _ if may_end => {
            "The plan has not seen the work done. Unless the node still comes back with a new kernel or kubelet, the plan waits for you."
        }
        Some(FailureKind::Job) => "A Job has not succeeded, so the plan waits for you.",
        Some(FailureKind::Repeated) => SECOND_IN_A_ROW,
        Some(FailureKind::Undone) => {
            "Somebody may have undone the update on this node, so the plan waits for you."
        }
        Some(FailureKind::RolledBack) => {
            "The node is back on its earlier version, but the other nodes may still get the update."
        }
        Some(FailureKind::Health | FailureKind::Accepted) | None => "This stop does not end by itself.",
    };
    format!("{}{sentence}", last.and_then(update_of).unwrap_or_default())
}

fn update_of(LastFailure { before, after, .. }: &LastFailure) -> Option<String> {
    let after = after.as_ref()?;
    let parts = [("kubelet", &before.kubelet, &after.kubelet), ("kernel", &before.kernel, &after.kernel)];
    let (part, old, new) = parts.into_iter().find(|(_, old, new)| old != new && !old.is_empty())?;
    Some(format!("The node failed with {part} {new} (before: {old}). "))
}

/// A failure stops a plan. A plan that does not `continue` ends with its run, and its status says how to retry it.
pub fn stopped_by(stopped: &str, node: &StoppingNode, continues: bool) -> String {
    let StoppingNode { name, plan, cause, outlook, .. } = node;
    let failure = format!(
        "the maintenance of node {name} by plan {plan} has failed ({cause}), and might break the next node too"
    );
    let accept = format!("kubectl drainplan resume {stopped} --accept");
    match StopEnd::parse(&node.ends_by) {
        _ if !continues => failure,
        Some(StopEnd::Recovery) => format!(
            "{failure}. {outlook} If you reboot the node to repair it, then run: kubectl drainplan retry {plan}"
        ),
        Some(StopEnd::Acceptance) => format!(
            "{failure}. {outlook} Remove or correct the update on the other nodes. Then run: {accept}"
        ),
        Some(StopEnd::Retry) | None => format!(
            "{failure}. {outlook} Correct the cause first. Then retry the node (kubectl drainplan retry {plan}), or accept it as it \
             is ({accept})"
        ),
    }
}

/// A failed node is back in service.
pub fn stop_has_ended(node: &str) -> String {
    format!("node {node} is healthy again, and no longer stops the plan")
}

/// Adds the other nodes that stop a plan.
pub fn with_more_failures(first: &str, others: &[&Text]) -> String {
    if others.is_empty() {
        first.to_owned()
    } else {
        format!("{first}. The plan also waits for {}", list(others))
    }
}

/// A node has not passed its watch.
pub fn failed_after_return(node: &str, cause: &str) -> String {
    format!("the node did not stay healthy after its maintenance: {cause}{}", stays_cordoned(node, true))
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
