//! Sentences about Karpenter, and about the nodes that take the place of deleted ones.

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{Command, Message, PlanDuration, Remedy, compose, names, visible_line};
use drainplan_model::cluster::{Machine, Pdb, Pod, Refusal};
use jiff::Timestamp;

pub const REPLACED: &str = "Karpenter has deleted the node";

pub fn claims_unreadable() -> Message {
    compose!("the controller cannot read NodeClaims, so it does not know which nodes have drifted").with(Remedy::other(
        "if Karpenter runs in this cluster, apply manifests/components/karpenter (Helm: components.karpenter=true)",
    ))
}

pub fn evicts_before_karpenter() -> Message {
    compose!("the plan evicts the pods of Karpenter's nodes before new nodes exist, so these pods are missing for longer")
        .with(Remedy::other("to let Karpenter start each new node first, set afterDrain.waitFor: Replacement"))
}

pub fn held_by_somebody(node: &str) -> Message {
    let command = Command::kubectl(["annotate", "node", node, &format!("{}-", names::DO_NOT_DISRUPT)]);
    compose!("somebody else has given the node the annotation {}", names::DO_NOT_DISRUPT)
        .with(Remedy::run("when Karpenter may replace the node", command))
}

pub fn has_not_drifted() -> Message {
    compose!("the node has no NodeClaim that has drifted, so Karpenter would not replace it")
}

/// Karpenter will never take this node by itself.
pub fn not_initialized(machine: &Machine) -> Message {
    compose!(
        "Karpenter does not replace it, because NodeClaim {} is not initialized{}",
        machine.claim,
        said(machine)
    )
    .with(delete_claim(&machine.claim))
}

pub fn delete_claim(claim: &str) -> Remedy {
    Remedy::run("to remove that machine now", Command::kubectl(["delete", "nodeclaim", claim]))
}

fn said(machine: &Machine) -> Option<String> {
    machine.unready.as_deref().filter(|why| !why.is_empty()).map(|why| format!(" ({})", visible_line(why)))
}

fn last_refusal(refusal: Option<&Refusal>) -> Option<Message> {
    refusal.map(|Refusal { at, message }| {
        compose!(". At {}, Karpenter said: {}", *at, visible_line(message).into_owned())
    })
}

/// It is the turn of a node, and Karpenter has not taken it.
pub fn awaiting_karpenter(obstacle: Option<Message>, refusal: Option<&Refusal>) -> Message {
    // An obstacle is the present state, and Karpenter's last Event repeats it or is older.
    compose!("waits for Karpenter to begin{}", obstacle.or_else(|| last_refusal(refusal)))
}

pub fn prevented_by(pod: &Pod, cause: &Message) -> Message {
    compose!(", which pod {}/{} prevents: {}", pod.namespace, pod.name, cause)
}

/// The plan does not let Karpenter evict a pod.
pub fn held_for_pod(pod: &Message) -> Message {
    compose!("the plan keeps Karpenter away from the node because of {}", pod)
}

/// Describes the budgets of a pod that a plan would evict, or leave on its node.
pub fn as_karpenter_reads(budgets: &[&Pdb]) -> Message {
    let [budget] = budgets else {
        let names: Vec<String> = budgets.iter().map(|it| format!("{}/{}", it.namespace, it.name)).collect();
        return compose!("the PDBs {} all select it", list(&names))
            .with(Remedy::other("let only one PDB select the pod"));
    };
    let command = Command::kubectl(["describe", &format!("pdb/{}", budget.name), "-n", &budget.namespace]);
    compose!(
        "the status of PDB {}/{} allows no disruption (healthy {}, desired {}), and Karpenter reads only that",
        budget.namespace,
        budget.name,
        budget.status.current_healthy,
        budget.status.desired_healthy
    )
    .with(Remedy::run("repair its unready pods, or lower what it requires", command))
}

/// Karpenter has taken a node. `joining` is the machine that it waits for.
pub fn being_replaced(joining: Option<&Machine>) -> Message {
    let Some(machine) = joining else { return compose!("Karpenter is replacing the node") };
    let command = Command::kubectl(["describe", "nodeclaim", &machine.claim]);
    compose!(
        "Karpenter waits for NodeClaim {}, which has not joined since {}{}",
        machine.claim,
        machine.created,
        said(machine)
    )
    .with(Remedy::run("if that lasts, look at the machine", command))
}

pub fn not_replaced_in_time(timeout: &PlanDuration, cause: &Message) -> Message {
    compose!("not replaced within {timeout} (timeouts.node): {}", cause)
}

pub fn awaiting_new_node(node: &str, problem: &Message) -> Message {
    compose!("waits for the new node {node}: {}", problem)
}

pub fn awaiting_steady_node(node: &str) -> Message {
    compose!("waits until the new node {node} has been healthy for ten seconds")
}

pub fn keeps_crashing(pod: &Pod) -> String {
    format!("pod {}/{} keeps crashing", pod.namespace, pod.name)
}

pub fn awaiting_first_new_node() -> Message {
    compose!("waits for a new node that can be the canary (pace.canary)")
}

pub fn awaiting_new_canary(node: &str, until: Timestamp) -> Message {
    compose!("waits until {}, because the new node {node} is the canary (pace.canary)", until)
}

pub fn new_nodes_unhealthy(number: usize) -> String {
    format!("{} {} not healthy", count(number, "new node"), plural(number, "is", "are"))
}

/// A new node stalls its plan.
pub fn stopped_by_new_node(plan: &str, node: &str, problem: &Message) -> Message {
    compose!("the plan takes no further node while the new node {node} has this problem: {}", problem)
        .with(Remedy::other(
            "if the image is bad, revert it. The plan goes on when the new nodes are healthy",
        ))
        .with(Remedy::run("or accept the node as it is", Command::drainplan(["resume", plan, "--accept"])))
}

pub fn stopped_by_lost_node(plan: &str, node: &str) -> Message {
    compose!("the new node {node} was broken, and is gone. The plan takes no further node until another new node has been healthy")
        .with(Remedy::other("if the image is bad, revert it"))
        .with(Remedy::run("if you have corrected it, let the plan try again", Command::drainplan(["resume", plan, "--accept"])))
}

pub fn awaiting_drift() -> Message {
    compose!("no node of the plan has drifted, so it waits for the first one")
}

/// A new node stalls its plan, and has drifted too. `fate` says whether Karpenter takes it.
pub fn stopped_by_reverted_node(node: &str, fate: &Message) -> Message {
    compose!("the broken new node {node} has drifted too, so it goes first. {}", fate)
}

pub fn may_be_replaced(refusal: Option<&Refusal>) -> Message {
    compose!("Karpenter may replace it now{}", last_refusal(refusal))
}

pub fn replaced_after_pause() -> Message {
    compose!("It waits while the plan is suspended, or an exclusion lasts")
}
