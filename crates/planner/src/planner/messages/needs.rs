//! Sentences about the nodes that need a plan.

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Message, NeedState, Needs, NodeNeed, NodeSignal, compose};
use drainplan_model::cluster::Text;
use jiff::Timestamp;

/// The cause of a node that lacks the target version.
pub fn lacks_version(version: &str) -> String {
    format!("kubelet {version}")
}

/// A signal has not held for long enough.
pub fn signal_must_last(until: Timestamp) -> Message {
    compose!(
        "the node's condition, taint or label must last until {} before the drain starts (nodes.when[].for)",
        until
    )
}

/// Names the nodes whose signals have not held for long enough, if there are any.
pub fn observed(needs: &Needs) -> Message {
    let mut observed = needs.nodes.iter().filter(|node| node.state == NeedState::Observed);
    let Some(first) = observed.next() else { return Message::default() };
    let until = first.until.as_ref().map_or_default(|at| Message::from(at.0));
    let others = match observed.count() {
        0 => String::new(),
        others => format!(", and {} may follow", count(others, "more node")),
    };
    compose!("{} will be drained if its {} lasts until {}{others}", first.name, first.cause, until)
}

/// Says why the plan does not take a node that needs it.
pub fn need_is_held(node: &NodeNeed) -> Message {
    let name = &node.name;
    let until = node.until.as_ref().map(|at| Message::from(at.0));
    match (node.state, until) {
        (NeedState::AwaitingRetry, Some(until)) => compose!("{name} is not tried again before {}", until),
        (NeedState::UncordonedByHand, Some(until)) => {
            compose!("somebody has uncordoned {name}, so the plan does not take it until {}", until)
        }
        (NeedState::UncordonedByHand, None) => {
            compose!(
                "somebody has uncordoned {name}, so the plan does not take it until its {} has cleared once",
                node.cause
            )
        }
        (NeedState::CordonedByOther, _) => {
            compose!(
                "a person or another plan keeps {name} cordoned, so the plan does not take it (nodes.whenCordoned)"
            )
        }
        (NeedState::NotReady, _) => {
            compose!(
                "{name} is not Ready, so evicted pods would never finish terminating: repair or delete the node"
            )
        }
        _ => compose!("{name} is being released"),
    }
}

/// The next run waits after one that has ended early, or whose results are not stored yet.
pub fn next_run_waits(was_cut_short: bool, until: Timestamp) -> Message {
    if was_cut_short {
        compose!("the last run has ended early, so the next one starts at {}", until)
    } else {
        compose!(
            "the next run starts when the results of the last one are stored on its nodes, or at {}",
            until
        )
    }
}

/// More nodes report a fault than is plausible.
pub fn too_many_signals(faulty: &[Text], kept_out: &[Text], selected: usize, limit: usize) -> String {
    let kept = match kept_out {
        [] => String::new(),
        nodes => {
            format!(
                ". Nodes that are kept cordoned count until they are deleted, or uncordoned and without a match of nodes.when: {}",
                list(nodes)
            )
        }
    };
    format!(
        "{} of {} {} a condition or a taint of nodes.when ({}), and nodes.maxSignalled allows {limit}. The detector may be wrong, so no \
         drain begins until the number falls; if it is right, raise nodes.maxSignalled{kept}",
        faulty.len(),
        count(selected, "node"),
        plural(faulty.len(), "has", "have"),
        list(faulty)
    )
}

/// Says how many nodes may report a fault.
pub fn signal_limit(limit: usize, selected: usize) -> String {
    format!("nodes.maxSignalled allows a condition or a taint on {limit} of {}", count(selected, "node"))
}

/// The breaker can never trip.
pub fn no_signal_limit(limit: usize, selected: usize) -> String {
    format!(
        "nodes.maxSignalled is {limit} and the plan selects {}, so a detector that reports all nodes would have them all drained",
        count(selected, "node")
    )
}

/// The maintenance has not ended the need of nodes.
pub fn need_remains(nodes: &[Text]) -> String {
    format!(
        "{} still {} maintenance after the last one, and {} tried again 24 hours after it. Unless a new update has arrived, check that \
         the maintenance removes the label, and that the version lasts",
        list(nodes),
        plural(nodes.len(), "needs", "need"),
        plural(nodes.len(), "is", "are")
    )
}

/// A fault has come back.
pub fn signal_returned(node: &str) -> String {
    format!(
        "node {node} reports a fault again within 24 hours of its repair, so the plan drains the node and keeps it cordoned"
    )
}

/// A node is back from its maintenance with a fault.
pub fn fault_remains(event: &str, fault: &NodeSignal) -> String {
    format!("{event}; waits until the {fault} has cleared")
}

/// The maintenance has not ended the fault of a node.
pub fn not_repaired(node: &str, fault: &NodeSignal) -> String {
    format!("node {node} still has the {fault} after its maintenance, so the plan keeps it cordoned")
}

/// A standing plan keeps as many nodes cordoned as it may.
pub fn too_many_kept_out(nodes: &[impl AsRef<str>], limit: usize) -> String {
    let names = if nodes.is_empty() { String::new() } else { format!(" ({})", list(nodes)) };
    format!(
        "the plan keeps {} cordoned{names}, and nodes.maxSignalled allows {limit}. To let the plan drain the next node, uncordon or \
         delete a node, or raise nodes.maxSignalled",
        count(nodes.len(), "node")
    )
}

/// Nodes need maintenance as soon as they join.
pub fn new_nodes_need_plan(node: &str, cause: &str) -> String {
    format!(
        "new nodes need maintenance run after run, now {node} ({cause}). The likely cause is the node image: update the image from \
         which new machines are created"
    )
}

/// Names the nodes that need a plan and are not Ready, if there are any.
pub fn dead_nodes(nodes: &[&NodeNeed]) -> Option<String> {
    let names: Vec<&str> = nodes.iter().map(|node| node.name.as_str()).collect();
    // A node that is only tried again has no cause.
    let cause = &nodes.first()?.cause;
    Some(format!(
        "{} {} maintenance{}, but {} not Ready. Evicted pods would never finish terminating there: repair or delete {}",
        list(&names),
        plural(nodes.len(), "needs", "need"),
        if cause.is_empty() { String::new() } else { format!(" ({cause})") },
        plural(nodes.len(), "is", "are"),
        plural(nodes.len(), "the node", "the nodes")
    ))
}
