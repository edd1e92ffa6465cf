//! Sentences about watched nodes, and about the failures that stop plans.

use drainplan_model::api::words::{list, shorten};
use drainplan_model::api::{Message, StoppingNode, compose, names};
use drainplan_model::cluster::{Pod, Text};
use jiff::Timestamp;

use super::remedies;
use crate::planner::maintenance::record::{LastFailure, Versions};
use crate::planner::maintenance::stop::Prospect;

/// The causes of a failure although the node may be healthy now.
pub const BOOTED_AGAIN: &str = "the machine was unhealthy and booted again, and no plan had asked for that";
pub const WENT_BACK: &str = "the machine went back to its earlier version, and no plan had asked for that";
/// The outlook of a machine that may have been started with its old kernel by hand.
pub const CAME_BACK_LATE: &str = "The node came back late, with the same kernel. A new one may have failed to boot, so no other node starts until you act.";
pub const SECOND_IN_A_ROW: &str =
    "This is the second failure in a row, so no other node starts until you act.";

/// A machine has booted after its plan had given up the request.
pub const BOOT_IS_CHECKED: &str =
    "the machine has booted, and is uncordoned when it has been healthy for a minute";

/// A machine has booted without a request.
pub const MACHINE_MUST_STAY_QUIET: &str =
    "the machine has booted again without a request, and must stay up for ten minutes";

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
pub fn pod_must_stay_quiet(pod: &Pod, crashes: i32) -> Message {
    compose!(
        "pod {}/{} has restarted {crashes} times, and must stay up for ten minutes",
        pod.namespace,
        pod.name
    )
    .with(remedies::look_at_pod(pod))
}

/// A plan waits for a watched node. `fails_at` is absent for a node that stays in service beyond its deadline.
pub fn awaiting_watched(node: &str, plan: &str, cause: &Message, fails_at: Option<Timestamp>) -> Message {
    let deadline = fails_at.map(|at| compose!(", and the node can fail at {} (timeouts.maintenance)", at));
    compose!(
        "node {node} is unhealthy after its maintenance by plan {plan}: {}. The plan goes on when the node is healthy{}",
        cause,
        deadline.unwrap_or_default()
    )
}

/// An empty node is uncordoned, because it has to wait for another one.
pub fn yields_to_pod(node: &str, awaited: &str, pod: &Pod) -> String {
    let text = format!(
        "node {node} is uncordoned, because pod {}/{} fits no other node, and its maintenance has to wait for node {awaited}",
        pod.namespace, pod.name
    );
    shorten(text, 512)
}

/// Such a node is not drained again yet.
pub fn awaiting_end_of_watch(node: &str, until: Timestamp) -> Message {
    compose!(
        "waits until the observation period of node {node} ends at {}, because its first drain may have made that node unhealthy",
        until
    )
}

/// A plan waits for a node that has recovered, or was retried.
pub fn awaiting_retried(node: &str, until: Option<Timestamp>) -> Message {
    let until = until.map_or_default(|at| compose!(", until {}", at));
    compose!("node {node} has failed before, and must stay healthy for ten minutes in service{}", until)
}

/// Says how the stop for a failure ends.
pub fn outlook(prospect: Prospect) -> &'static str {
    match prospect {
        Prospect::EndsByItself => {
            "The failure ends by itself when the node has been healthy for ten minutes."
        }
        Prospect::AwaitsWork => {
            "The node has not reported its reboot or upgrade. Unless it still comes back with a new kernel or kubelet, no other node starts until you act."
        }
        Prospect::JobFailed => "A Job has not succeeded, so no other node starts until you act.",
        Prospect::SecondInARow => SECOND_IN_A_ROW,
        Prospect::MayBeUndone => {
            "Somebody may have undone the update on this node, so no other node starts until you act."
        }
        Prospect::RolledBack => {
            "The node is back on its earlier version, but the other nodes may still get the update."
        }
        Prospect::NeedsPerson => "This failure does not end by itself.",
    }
}

/// Names what an update has changed: `kernel 6.2 (before: 6.1)`.
pub fn update(before: &Versions, after: &Versions) -> Option<String> {
    let parts = [("kubelet", &before.kubelet, &after.kubelet), ("kernel", &before.kernel, &after.kernel)];
    let (part, old, new) = parts.into_iter().find(|(_, old, new)| old != new && !old.is_empty())?;
    Some(format!("{part} {new} (before: {old})"))
}

/// Names the update with which a node has failed.
pub fn failed_update(last: &LastFailure) -> Option<String> {
    update(&last.before, last.after.as_ref()?)
}

/// The summary about a node that lacks something now.
pub fn is_unhealthy(node: &str, update: Option<&str>) -> String {
    match update {
        Some(update) => format!("{node} is unhealthy on {update}"),
        None => format!("{node} is unhealthy after its maintenance"),
    }
}

/// A failure stops a plan.
pub fn stopped_by(StoppingNode { name, plan, cause, .. }: &StoppingNode) -> Message {
    compose!(
        "the maintenance of node {name} by plan {plan} has failed ({cause}), and might break the next node too"
    )
}

/// A failed node is back in service.
pub fn stop_has_ended(node: &str) -> String {
    format!("node {node} is healthy again, so the plan no longer waits for it")
}

/// Adds the other nodes that stop a plan.
pub fn with_more_failures(first: &Message, others: &[&Text]) -> Message {
    if others.is_empty() {
        first.to_owned()
    } else {
        compose!("{}. The plan also waits for {}", first, list(others))
    }
}

/// A node has not passed its watch.
pub fn failed_after_return(cause: &str) -> Message {
    compose!("the node did not stay healthy after its maintenance: {cause}")
}

/// A plan goes on although nodes have failed.
pub fn failures_passed_over(nodes: &[&Text], is_newer: bool) -> Option<String> {
    if nodes.is_empty() {
        return None;
    }
    let why = if is_newer {
        "this plan was created afterwards, and it might break more nodes"
    } else {
        "at least 50 times as many nodes have stayed healthy after the same run"
    };
    Some(format!("the maintenance of {} has failed. The plan goes on, because {why}", list(nodes)))
}

/// The records of nodes cannot be read.
pub fn records_unreadable(nodes: &[&Text]) -> Option<Message> {
    let remedy = remedies::remove_record(nodes.first()?);
    let text = compose!(
        "the annotation {} of {} is unreadable or too long, and may have recorded a failure. No plan maintains such a node",
        names::MAINTENANCE,
        list(nodes)
    );
    Some(text.with(remedy))
}

/// The reboot component does not carry out a request.
pub fn reboot_declined(awaited: &Message) -> Message {
    compose!(
        "{}; the reboot component has declined, because the machine needs no reboot. Unless a Job or another tool reboots it, \
         set afterDrain.reboot: Always",
        awaited
    )
}
