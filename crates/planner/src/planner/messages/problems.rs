//! The summaries and sentences of `status.problems` that no gate has.

use drainplan_model::api::words::{MAX_NAMES, capitalized, count, list, plural};
use drainplan_model::api::{
    DrainPlanSpec, Message, NodeReason, NodeStatus, Reason, StoppingNode, WaitingPod, compose,
};

use super::remedies;
use crate::planner::maintenance::status::ListedMaintenance;

/// Returns the budgets that are the cause of a wait, with their namespace.
pub fn budgets_of(reason: Reason, namespace: &str, budgets: &[impl AsRef<str>]) -> Vec<String> {
    let budgets = if reason.is_about_budgets() { budgets } else { &[] };
    budgets.iter().map(|name| format!("{namespace}/{}", name.as_ref())).collect()
}

/// Returns the first sentence of an Event about pods that PDBs hold. Dashboards show only about 80 characters, so it begins with
/// the PDB. `held` is such as `node a`.
pub fn budget_blocks(reason: Reason, budgets: &[String], held: &str) -> Option<String> {
    let first = budgets.first()?;
    let why = match reason {
        Reason::MultipleBudgets => "another PDB selects the same pod",
        Reason::AwaitingSurge => "the replacement of the pod has to start first",
        Reason::AwaitingRestart => "the plan restarts its pods one at a time",
        Reason::AwaitingOperator => "an operator has to move the pod",
        Reason::BudgetSyncFailed => "Kubernetes cannot compute it",
        Reason::BudgetNeverAllows | Reason::BudgetCountsNone => "it can never allow an eviction",
        Reason::BudgetStale => "its status is out of date",
        Reason::ReplacementMissing => "a replacement is missing",
        Reason::ReplacementPending => "a replacement finds no node",
        Reason::BudgetUnhealthy => "some of its pods are broken",
        _ => "it allows no eviction now",
    };
    Some(format!("PDB {first} blocks {held}: {why}."))
}

/// Returns that sentence for a pod of a status; `None` if no PDB holds the pod.
pub fn budget_blocks_node(pod: &WaitingPod, node: &str) -> Option<String> {
    let reason = pod.known_reason()?;
    budget_blocks(reason, &budgets_of(reason, &pod.namespace, &pod.budgets), &format!("node {node}"))
}

/// Puts such a sentence before the note of an Event, if there is one.
pub fn led_by(sentence: Option<String>, note: String) -> String {
    match sentence {
        Some(sentence) => format!("{sentence} {}", capitalized(&note)),
        None => note,
    }
}

/// Names a few nodes, or counts many.
pub fn these_nodes(nodes: &[impl AsRef<str>]) -> String {
    if (1..=MAX_NAMES).contains(&nodes.len()) { list(nodes) } else { count(nodes.len(), "node") }
}

/// The summary about pods that wait for one cause.
pub fn pods_wait(
    reason: Reason,
    is_routine: bool,
    pods: usize,
    budgets: &[String],
    nodes: &[impl AsRef<str>],
) -> String {
    let nodes = these_nodes(nodes);
    let these = count(pods, "pod");
    match (is_routine, budgets.is_empty()) {
        (true, true) => {
            format!("{these} on {nodes} {} only time ({reason})", plural(pods, "needs", "need"))
        }
        (true, false) => format!(
            "{these} on {nodes} {} for PDB {} ({reason})",
            plural(pods, "waits", "wait"),
            list(budgets)
        ),
        (false, true) => format!("{these} {} {nodes} ({reason})", plural(pods, "blocks", "block")),
        (false, false) => {
            format!("PDB {} {} {nodes} ({reason})", list(budgets), plural(budgets.len(), "blocks", "block"))
        }
    }
}

/// Gives the message of the first node, and names the nodes that have the same reason.
pub fn of_nodes(nodes: &[impl AsRef<str>], message: &Message) -> Message {
    match nodes {
        [] => message.clone(),
        [only] => compose!("node {}: {}", only.as_ref(), message),
        [first, others @ ..] => compose!("node {} (like {}): {}", first.as_ref(), list(others), message),
    }
}

/// The summary about nodes that have failed like the first one.
pub fn nodes_failed(nodes: &[&str], first: &NodeStatus, spec: &DrainPlanSpec) -> String {
    let part = spec.updated_part();
    let (their, nodes) = (plural(nodes.len(), "its", "their"), list(nodes));
    if let Some(pod) = first.worst_pod()
        && let Some(reason) = pod.known_reason()
    {
        return match budgets_of(reason, &pod.namespace, &pod.budgets).as_slice() {
            [] => format!("pods have blocked {nodes} ({reason})"),
            all => {
                format!("PDB {} {} blocked {nodes} ({reason})", list(all), plural(all.len(), "has", "have"))
            }
        };
    }
    match first.update.as_ref().filter(|it| it.before != it.after && !it.before.is_empty()) {
        Some(update) => format!("{nodes} failed on {part} {} (before: {})", update.after, update.before),
        None if first.has(NodeReason::NotTried) => {
            format!("the run did not reach {nodes}")
        }
        None if let Some(reason) = first.known_reason().filter(|it| it.is_failed_maintenance()) => {
            format!("{nodes} failed {their} maintenance ({reason})")
        }
        None => format!("{nodes} failed ({})", first.reason.as_deref().unwrap_or_default()),
    }
}

/// Returns the message of a failed node, and what became of its cordon.
pub fn of_failed_node(node: &NodeStatus) -> Message {
    let was_left = ListedMaintenance(node).is_left_cordoned();
    compose!("{}{}", node.said(), was_left.then_some(". The node was left cordoned"))
}

/// Nodes stay out of service, as the spec says.
pub fn kept_cordoned(nodes: &[&str]) -> Option<Message> {
    let first = nodes.first()?;
    Some(
        compose!("kept cordoned: {}", list(nodes))
            .with(remedies::look_at_node(first))
            .with(remedies::uncordon(first)),
    )
}

/// Returns the summary and the text about a failed node. `lack` is what it lacks now.
pub fn stop_for_failure(
    node: &StoppingNode,
    update: Option<&str>,
    lack: Option<&Message>,
) -> (String, Message) {
    let StoppingNode { name, cause, outlook, .. } = node;
    let summary = failed_with(name, update);
    match (&node.retried_by, lack, &node.recovers_at) {
        (Some(retry), ..) => (summary, compose!("plan {retry} works on the node again")),
        (None, Some(lack), _) => (summary, compose!("{}. The node is cordoned. {outlook}", lack)),
        (None, None, Some(at)) => (
            format!("{name} is healthy again"),
            compose!(
                "if it stays healthy, its failure ends at {}. The other nodes wait until it has been in service for ten more minutes",
                at.0
            ),
        ),
        (None, None, None) => (
            summary,
            compose!(
                "the node is healthy now, and still cordoned. It failed at {} with this cause: {cause}. {outlook}",
                node.failed_at.0
            ),
        ),
    }
}

fn failed_with(node: &str, update: Option<&str>) -> String {
    let on = update.map_or_default(|update| format!(" on {update}"));
    format!("{node} failed its maintenance{on}")
}

/// Returns the summary and the text about a node that is back on its earlier version, and was not retried yet.
pub fn stop_before_retry(
    node: &StoppingNode,
    update: Option<&str>,
    lack: Option<&Message>,
) -> (String, Message) {
    let health =
        lack.map_or_else(|| "It is healthy now".into(), |lack| compose!("It is not healthy yet: {}", lack));
    (
        failed_with(&node.name, update),
        compose!(
            "the node is back on its earlier version, and still cordoned. {}. No other node starts, because it might get the same \
             update. The cause of the failure at {} was: {}",
            health,
            node.failed_at.0,
            node.cause
        ),
    )
}

/// Returns the summary and the text about a node that is in service again with its earlier version. `updated` are the nodes
/// that run the update.
pub fn stop_after_rollback(node: &StoppingNode, update: Option<&str>, updated: &[&str]) -> (String, Message) {
    let running = (!updated.is_empty())
        .then(|| format!(". {} already {} the update", list(updated), plural(updated.len(), "runs", "run")));
    let StoppingNode { name, cause, .. } = node;
    (
        format!("other nodes may still get {}", update.unwrap_or("the update")),
        compose!(
            "node {name} is back on its earlier version. It failed with the update at {}, with this cause: {cause}{}",
            node.failed_at.0,
            running
        ),
    )
}

/// Returns the summary and the text about a node that is in service again after a boot by hand.
pub fn stop_after_boot(node: &StoppingNode, update: Option<&str>) -> (String, Message) {
    let StoppingNode { name, cause, .. } = node;
    (
        format!("other nodes may still get {}", update.unwrap_or("the update")),
        compose!(
            "node {name} is in service, but somebody has booted it, and may have undone the update there. It failed at {}, with this \
             cause: {cause}",
            node.failed_at.0
        ),
    )
}

/// Returns the summary and the text about a healthy node that has not run another kernel.
pub fn stop_after_late_return(node: &StoppingNode) -> (String, Message) {
    (
        format!("{} came back late, with the same kernel", node.name),
        compose!(
            "it failed at {}, with this cause: {}. A new kernel may have failed to boot, so no other node starts until you act",
            node.failed_at.0,
            node.cause
        ),
    )
}

/// Returns the summary and the text about a node that is gone.
pub fn stop_for_lost_node(node: &StoppingNode) -> (String, Message) {
    (
        format!("{} was deleted while it was unhealthy", node.name),
        compose!("the update may be bad. {}", node.outlook),
    )
}

/// Workloads have fewer Ready pods than before their drain.
pub fn workloads_not_back(names: &[String]) -> String {
    format!("{} did not recover from the drain", list(names))
}
