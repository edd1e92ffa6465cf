//! Sentences about what limits the damage of a maintenance: the pods that stay, the control plane, canaries.

use drainplan_model::api::words::{count, list};
use drainplan_model::api::{Message, compose};
use drainplan_model::cluster::{Pdb, Pod, Text};
use jiff::{SignedDuration, Timestamp};

use super::remedies;

// --- pods that stay ---

/// The node is Ready after its maintenance, and its pods are not.
pub fn awaiting_node_pods(event: &str, why: &Message, is_uncordoned: bool) -> Message {
    let uncordoned =
        if is_uncordoned { ". It is uncordoned for evicted pods that find no other node" } else { "" };
    compose!("{event}, and waits to be healthy (afterDrain.awaitNodePods): {}{uncordoned}", why)
}

/// The node itself is not Ready.
pub fn node_not_ready(ready: &str) -> String {
    format!("the node is not Ready (condition Ready is {ready})")
}

/// A pod still has the status from before the reboot.
pub fn pod_not_restarted(pod: &Pod) -> String {
    format!("pod {}/{} has not started again since the reboot", pod.namespace, pod.name)
}

/// A pod does not exist. `key` is its key in the status.
pub fn pod_missing(key: &str) -> String {
    match key.split_once("/daemonset/") {
        Some((namespace, name)) => format!("DaemonSet {namespace}/{name} has no pod on the node"),
        None => format!("static pod {} does not exist", key.replacen("/pod/", "/", 1)),
    }
}

/// Names a pod and its restarts.
pub fn pod_with_restarts(pod: &Pod) -> String {
    let restarts = count(pod.restarts(), "restart");
    format!("{}/{} ({restarts})", pod.namespace, pod.name)
}

/// The node and its pods are Ready, but not for long enough.
pub fn settling(time: SignedDuration, until: Timestamp, last: Option<&str>) -> Message {
    if let Some(last) = last {
        compose!(
            "its pods must stay Ready for {time:#} without a restart, until {}; the last to start was {last}",
            until
        )
    } else {
        compose!("it must stay Ready for {time:#}, until {}", until)
    }
}

/// The status cannot hold the pods of more nodes.
pub fn too_many_node_pods(nodes: usize) -> String {
    format!(
        "waits for its turn: the status has space for the DaemonSet pods of only {} (afterDrain.awaitNodePods)",
        count(nodes, "node")
    )
}

// --- budgets over DaemonSet pods ---

/// Too few pods would be left without the node. `nodes` are down or will be.
pub fn daemon_budget(
    budget: &Pdb,
    (left, desired, expected): (i32, i32, i32),
    nodes: &[&Text],
    unready: Option<&str>,
) -> String {
    let nodes = (!nodes.is_empty()).then(|| format!("; in progress: {}", list(nodes)));
    let unready = unready.map(|pod| format!("; {pod}: repair it, or set spec.pods.daemonSetBudgets: Ignore"));
    format!(
        "PDB {}/{} needs {desired} of {expected} DaemonSet pods Ready, and would have {left} without this node{}{}",
        budget.namespace,
        budget.name,
        nodes.unwrap_or_default(),
        unready.unwrap_or_default()
    )
}

/// A budget could never allow one node.
pub fn daemon_budget_exceeded(budget: &Pdb) -> String {
    format!(
        "PDB {}/{} never allows a DaemonSet pod to be down; the plan takes one node with such a pod at a time anyway",
        budget.namespace, budget.name
    )
}

// --- the control plane ---

/// No other node has this role.
pub fn only_control_plane(plan: &str, role: &str) -> Message {
    compose!("this is the only {role} node").with(remedies::allow_outage(plan))
}

/// Only one other node runs etcd.
pub fn two_etcd_members(plan: &str, other: &str) -> Message {
    compose!(
        "etcd has only two members, on this node and on {other}, and loses its quorum when either is down"
    )
    .with(remedies::allow_outage(plan))
}

/// Another control-plane node is unavailable.
pub fn control_plane_at_risk(other: &str, problem: &Message) -> Message {
    compose!("control-plane node {other} {}, and only one of them may be unavailable at a time", problem)
}

/// Another member has just come back.
pub fn member_just_back(other: &str, until: jiff::Timestamp) -> Message {
    compose!("control-plane node {other} is just back, and must stay healthy until {}", until)
}

/// Another member has shown no sign of life since this one is empty.
pub fn awaiting_heartbeat(other: &str) -> String {
    format!("control-plane node {other} must first renew its Lease, which shows that it is alive")
}

/// The controller's clock is ahead by this time, which may be negative.
pub fn clock_skew(skew: jiff::SignedDuration) -> String {
    let minutes = skew.as_secs().saturating_abs().saturating_add(30) / 60;
    let direction = if skew.is_negative() { "behind" } else { "ahead of" };
    format!(
        "the controller's clock is {minutes} minutes {direction} the API server's, so no node starts; correct the time \
         synchronization of their machines"
    )
}

/// A member has left the control plane.
pub fn members_missing(now: usize, before: usize) -> String {
    format!(
        "the control plane has {now} of its {before} members; the next one waits until a new one has joined"
    )
}

/// A worker waits for the upgrade of the control plane.
pub fn awaiting_control_plane(member: &str) -> String {
    format!("control-plane node {member} is upgraded first: no kubelet may be newer than an API server")
}

/// Workers are upgraded before these members.
pub fn version_skew(members: &[&Text]) -> String {
    format!(
        "workers are upgraded before the control plane, because the plan cannot take {}. No kubelet may have a newer minor \
         version than an API server",
        list(members)
    )
}

// --- canaries ---

/// A canary is gone.
pub fn canary_lost(node: &str) -> String {
    format!("the canary {node} was deleted before it had passed, so it proves nothing")
}

/// The plan has lost too many canaries.
pub fn no_canary_passed(nodes: &[String]) -> String {
    format!("no canary has passed: {} were deleted before the end of pace.canary.soak", list(nodes))
}

/// The same, while a person can still let the plan go on.
pub fn canaries_lost(nodes: &[String]) -> String {
    format!(
        "{}; stop what deletes them, and change the spec to try again, or set pace.canary.nodes: 0",
        no_canary_passed(nodes)
    )
}

/// A node waits for the canaries. `why` is about one of them that is done.
pub fn awaiting_canary(canaries: &[&Text], why: Option<&Message>) -> Message {
    if let Some(why) = why {
        compose!("waits for the canary (pace.canary) {}", why)
    } else {
        compose!("waits for the canary (pace.canary) {}", list(canaries))
    }
}

/// A canary waits only for the time.
pub fn canary_soaks(until: Timestamp) -> Message {
    compose!("it is observed until {}", until)
}

/// A canary has failed.
pub fn canary_failed(why: &Message) -> Message {
    compose!("the canary has not stayed healthy for the whole of pace.canary.soak: {}", why)
}
