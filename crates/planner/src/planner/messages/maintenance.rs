//! Sentences about nodes in maintenance.

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{
    Command, KubeletVersion, Message, NodePhase, NodeStatus, Nodes, PlanDuration, Remedy, compose, names,
};
use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::remedies;

/// Says what a node in progress does. The message of a node in maintenance has only the cause of its wait.
pub fn in_progress(node: &NodeStatus) -> Message {
    let message = node.said().unwrap_or_else(|| "in progress".into());
    match (node.phase, &node.deadline) {
        (NodePhase::Maintenance, Some(at)) => {
            compose!("in maintenance with the deadline {}: {}", at.0, message)
        }
        _ => message,
    }
}

/// Pods have arrived on a node in maintenance.
pub fn pods_arrived(pods: &[String], is_announced: bool, awaited: &Message) -> Message {
    let then = if is_announced {
        compose!("The maintenance may interrupt them; {}", awaited)
    } else {
        compose!("The node gets the label {} only when these pods are gone", names::STATE)
    };
    compose!(
        "the node is no longer empty: the cordon did not keep away {} ({}). {}",
        count(pods.len(), "pod"),
        list(pods),
        then
    )
}

/// Maintenance was not over at its deadline.
pub fn maintenance_timed_out(timeout: &PlanDuration, awaited: &Message) -> Message {
    let mut message = compose!("maintenance took longer than {timeout} (timeouts.maintenance): {}", awaited);
    // It is too late for a command that would have ended the wait.
    message.remedies.retain(|remedy| remedy.command.as_ref().is_none_or(Command::only_reads));
    message
}

/// The plan has withdrawn its request.
pub fn not_begun(why: &Message) -> Message {
    compose!("the maintenance could not begin, so the plan has withdrawn its request: {}", why)
}

/// The node waits for load balancers. The time is unknown until the node has the label.
pub fn leaving_load_balancers(until: Option<Timestamp>) -> Message {
    let when = until.map_or_else(|| "afterwards".into(), |until| compose!("at {}", until));
    compose!(
        "waits for load balancers to remove the node (afterDrain.leaveLoadBalancers); the maintenance begins {}",
        when
    )
}

/// The Node object is gone, and the machine may come back.
pub fn awaiting_return(nodes: &Nodes) -> String {
    let other = if nodes.selector.is_some() {
        ", or until a new node that matches the selector is Ready"
    } else {
        ""
    };
    format!("the Node object was deleted; waits until a node of this name is back{other}")
}

/// The node is not Ready before its turn.
pub fn dead_before_its_turn(ready: &str) -> String {
    format!(
        "the node is not Ready (condition Ready is {ready}), so the plan does not touch it; it fails unless it is Ready when \
         all other nodes have ended"
    )
}

/// The node is still not Ready when all others have ended.
pub fn still_dead(ready: &str) -> String {
    format!(
        "the node is not Ready (condition Ready is {ready}), and the plan has not touched it: repair or delete it"
    )
}

/// The node has not rebooted yet.
pub fn not_rebooted(boot_id: &str) -> String {
    if boot_id.is_empty() {
        return "waits for a reboot, which it cannot see, because the kubelet does not report boots"
            .to_owned();
    }
    "waits for a reboot".to_owned()
}

/// The kubelet has not been upgraded yet. `is_complete`: the Job has said that no upgrade follows.
pub fn not_upgraded(version: &str, target: Option<KubeletVersion<'_>>, is_complete: bool) -> String {
    match target {
        Some(target) if is_complete => {
            format!(
                "waits for the upgrade to {target}; the Job has reported complete, but the kubelet is {version}"
            )
        }
        Some(target) => format!("waits for the upgrade to {target}; the kubelet is {version}"),
        None => format!("waits for an upgrade; the kubelet is still {version}"),
    }
}

/// The node has less of an extended resource than before its maintenance.
pub fn devices_missing(resource: &str, now: i64, before: i64) -> String {
    format!("{now} of {before} {resource} are allocatable")
}

/// A node had devices of a driver, and its ResourceSlices are not known now.
pub fn devices_unread(driver: &str) -> String {
    format!(
        "the controller cannot list and watch resourceslices and resourceclaims to count the devices of {driver}"
    )
}

/// A deleted plan waits for a node whose reboot or upgrade it has requested.
pub fn deleted_when_back(node: &NodeStatus) -> Message {
    compose!(
        "the plan is deleted when node {} is back or uncordoned, because the plan has requested its reboot or upgrade; the node is {}",
        node.name, in_progress(node)
    ).with(remedies::uncordon(&node.name))
}

/// The third maintenance of a node within a day begins.
pub fn maintained_again(node: &str, is_upgrade: bool) -> String {
    let advice = if is_upgrade {
        "unless you have changed the version each time, check that the upgrade lasts"
    } else {
        "check that the maintenance removes the label, taint or condition by which the plan selects the node"
    };
    format!("the plan maintains node {node} for the third time within 24 hours: {advice}")
}

/// A run ends without nodes that have joined since its start.
pub fn nodes_added_later(nodes: &[&Text], repeats: bool) -> String {
    let next = if repeats { "the next run" } else { "only a new plan" };
    format!(
        "{} joined after the start and {} left out ({}): {next} takes {}",
        count(nodes.len(), "node"),
        plural(nodes.len(), "was", "were"),
        list(nodes),
        plural(nodes.len(), "it", "them")
    )
}

/// The kubelet was upgraded.
pub fn upgraded(before: &str, now: &str) -> String {
    format!("kubelet upgraded from {before} to {now}")
}

/// Maintenance is over, but the node is not Ready.
pub fn not_ready(so_far: &str, ready: &str) -> String {
    format!(
        "{so_far}, but the node is not Ready (condition Ready is {ready}); it is uncordoned when it is Ready"
    )
}

/// Nobody has released the node for this plan.
pub fn not_released(node: &str, plan: &str, released_for: Option<&str>) -> Message {
    let other = released_for.map(|other| format!(" (it is released for plan {other})"));
    compose!("waits for a release{}", other).with(remedies::release(node, plan))
}

/// The node stays cordoned after maintenance.
pub fn left_cordoned(node: &str, plan: &str, ready: &str) -> Message {
    let why = match ready {
        "True" => "the maintenance has failed, or the plan has not seen its end".to_owned(),
        _ => format!("it is not Ready (condition Ready is {ready})"),
    };
    compose!("node {node} stays cordoned after maintenance by plan {plan}, because {why}")
        .with(Remedy::run("to see how it returns", Command::drainplan(["nodes"])))
        .with(Remedy::run(
            "to accept it, and let the other nodes get the same update",
            Command::kubectl(["uncordon", node]),
        ))
}

/// Somebody has uncordoned a node in maintenance.
pub fn uncordoned_in_maintenance(node: &str, awaited: &Message) -> Message {
    compose!(
        "somebody has uncordoned the node, so pods may arrive and no more work is requested; {}",
        awaited
    )
    .with(remedies::cordon_again(node))
}

/// A node that somebody has uncordoned has reached its deadline without a maintenance.
pub fn maintenance_cancelled(node: &str) -> String {
    format!(
        "somebody uncordoned node {node} before its maintenance had begun, so the maintenance was cancelled"
    )
}

/// A request uses a slot, although no node in progress stands for it.
pub fn slot_of_request(node: &str, deadline: Option<Timestamp>) -> Message {
    let deadline = deadline.map_or_default(|deadline| compose!(" at {}", deadline));
    compose!(
        "an earlier request to maintain node {node} may still be carried out; it uses a slot until the node is back or reaches its deadline{}",
        deadline
    )
}

/// The plan has given up a node without knowing whether its maintenance has worked.
pub fn after_unfinished(node: &str) -> Message {
    compose!("node {node} is kept cordoned with an unfinished maintenance, and goes first")
        .with(remedies::look_at_node(node))
        .with(remedies::uncordon(node))
}

/// A plan has given up the maintenance of nodes, for example during a pause.
pub fn left_unfinished(nodes: &[&Text]) -> Option<String> {
    let (stays, its) = (plural(nodes.len(), "stays", "stay"), plural(nodes.len(), "its", "their"));
    (!nodes.is_empty()).then(|| {
        format!(
            "{} {stays} cordoned, because {its} requested maintenance has no result, and may still come",
            list(nodes)
        )
    })
}

/// The reboot of a control-plane node may still come, or has left it broken.
pub fn member_left_cordoned(node: &str) -> Message {
    compose!("is kept cordoned after a failed or unfinished maintenance")
        .with(remedies::look_at_node(node))
        .with(remedies::uncordon(node))
}

/// A node has rebooted twice for one request.
pub fn rebooted_again(node: &str) -> String {
    format!(
        "node {node} has rebooted more than once in one maintenance: check that only one tool reboots it, and that it does not crash"
    )
}

/// An empty node could get its request only when most of its time was over.
pub fn started_again(node: &str, timeout: &PlanDuration) -> String {
    format!(
        "node {node} needed another attempt: it was empty, but over half of {timeout} (timeouts.maintenance) passed before its \
         maintenance could begin. Raise the timeout if this happens often"
    )
}

/// A request that was taken back does not return shortly before the deadline.
pub fn too_late_for_reboot(deadline: Timestamp) -> Message {
    compose!(
        "too little of timeouts.maintenance is left for a reboot; the node can start again at {}",
        deadline
    )
}

/// A node that is done still uses the slot.
pub fn rejoining_load_balancers(until: Timestamp) -> Message {
    compose!(
        "a node that has returned keeps its slot until {}, so that load balancers can add it again (afterDrain.leaveLoadBalancers)",
        until
    )
}

/// The whole window is too short for pods to wait for their load balancers.
pub fn window_skips_load_balancers(needed: jiff::SignedDuration) -> String {
    format!(
        "the window is shorter than {needed:#} (timeouts.node and afterDrain.leaveLoadBalancers), so pods behind a Service with \
         externalTrafficPolicy: Local are evicted while they still get requests; use a longer window, or lower timeouts.node"
    )
}

/// The rest of the window is too short for a node whose pods wait for load balancers.
pub fn no_time_for_load_balancers(closes: Timestamp, needed: jiff::SignedDuration) -> Message {
    compose!(
        "drains must end at {}, and this one may take {needed:#} (timeouts.node and afterDrain.leaveLoadBalancers)",
        closes
    )
}

/// A machine has fewer CPUs or fewer bytes of memory than before its maintenance. Each pair has the present amount first.
pub fn machine_is_smaller(cpus: Option<(i64, i64)>, memory: Option<(i64, i64)>) -> String {
    let gibibytes = |bytes: i64| {
        let tenths = (bytes >> 20) * 10 / 1024;
        format!("{}.{}", tenths / 10, tenths % 10)
    };
    let cpus = cpus.map(|(now, before)| format!("{now} of {before} CPUs"));
    let memory =
        memory.map(|(now, before)| format!("{} of {} GiB of memory", gibibytes(now), gibibytes(before)));
    format!("the machine has {}", list(&cpus.into_iter().chain(memory).collect::<Vec<_>>()))
}
