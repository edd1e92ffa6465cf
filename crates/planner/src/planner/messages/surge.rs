//! Sentences about pods whose replacement starts first, and about those that are restarted.

use drainplan_explain::explain::PodLoss;
use drainplan_explain::memory::Setback;
use drainplan_model::api::{Command, Message, Remedy, compose};
use drainplan_model::cluster::Workload;
use jiff::Timestamp;

use crate::planner::decision::pod_patch::MoveEnd;

pub const NO_ROOM_FOR_MOVE: &str = "no node has room for it beside the other pods that have to leave";
pub const UNUSED_MOVE: &str = "nobody has used the eviction that the PDB allowed, and the HorizontalPodAutoscaler would grow with the moving pod";
pub const NOT_TAKEN: &str = "Karpenter has not begun within 10 minutes; its Events on the node say why";
pub const NO_DELETION_IN_SERVICE: &str =
    "only a deletion can free the pod, and on a node that has only drifted that needs a plan or a drain";
pub const NO_REMOVAL_WITHOUT_DRAIN: &str = "no eviction can succeed, and the controller has a pod deleted only after it has seen an eviction or a drainer's taint on the node; kubectl drainplan unblock needs no such sign";
pub const NO_REMOVAL_WITH_DATA: &str = "no eviction can succeed, and the deletion of the pod would lose the data in its emptyDir volumes, which unblock --delete-emptydir-data allows";
pub const NO_ROOM_FOR_RESTART: &str =
    "no node has room for the new pod beside the other pods that have to leave";
pub const PLAN_MOVES_NO_POD: &str = "the plan has no pods.surge";
pub const NEED_HAS_ENDED: &str = "no PDB needs the move any more";
pub const PLAN_HAS_ENDED: &str = "its plan no longer moves pods from that node";
pub const NAMESPACE_HAS_LEFT: &str = "its namespace no longer gets help";

/// A helper may not let a pod go, because of these losses or because of its label.
pub fn kept_from_move(refused: &[PodLoss]) -> String {
    match refused.last() {
        Some(PodLoss::Protected(annotation)) => format!("the pod is protected by {annotation}"),
        _ => "a label of the pod keeps drains from evicting it".to_owned(),
    }
}

/// Adds to the message of a waiting pod why its replacement does not start first.
pub fn surge_failed(message: &Message, why: &Message) -> Message {
    compose!("{} Its replacement cannot start first (spec.pods.surge): {}.", message, why)
}

/// Earlier attempts have failed.
pub fn setback(setback: &Setback<'_>) -> Message {
    let next = setback
        .retry_at
        .map_or_else(|| "No attempt is left".into(), |at| compose!("The next one is at {}", at));
    let Setback { failed_at, why, .. } = *setback;
    compose!("the last attempt failed at {}, because {why}. {}", failed_at, next)
}

/// No drainer has used the last move.
pub fn pause_when_unused(until: Timestamp) -> Message {
    compose!(
        "no drainer has used the last move. The next one begins at {}, or when the drains of its pool go on",
        until
    )
}

/// Adds to the message of a waiting pod that its restart finds no room.
pub fn restart_lacks_room(message: &Message) -> Message {
    compose!("{} But {NO_ROOM_FOR_RESTART}.", message)
}

/// A pod is deleted, because nothing else frees it.
pub fn restarted(plan: Option<&str>, pod: &str, node: &str, budgets: &str, cost: &str) -> String {
    let by = plan.map_or_else(|| "kubectl drainplan unblock".to_owned(), |name| format!("plan {name}"));
    format!(
        "pod {pod} was restarted by {by}, because it has to leave node {node} and PDB {budgets} never allows an eviction; {cost}"
    )
}

/// A pod is handed to its Deployment.
pub fn move_begins(pod: &str, deployment: &str, node: &str) -> String {
    format!(
        "pod {pod} has to leave node {node}, so its replacement starts first: Deployment {deployment} keeps the old pod running \
         until then"
    )
}

/// A pod goes back to be deleted.
pub fn move_removes(pod: &str) -> String {
    format!("no eviction of pod {pod} can succeed, and its replacement runs, so its ReplicaSet deletes it")
}

/// A pod goes back, and stays.
pub fn move_ends(pod: &str, end: &MoveEnd) -> String {
    format!("pod {pod} is back in its ReplicaSet, because {}", cause_of_end(end))
}

/// Says why a move ends.
#[must_use]
pub fn cause_of_end(end: &MoveEnd) -> &str {
    match end {
        MoveEnd::Removal => "its replacement runs",
        MoveEnd::Uncordon => "its node is in service again",
        MoveEnd::Rollout => "its Deployment no longer wants pods of that ReplicaSet",
        MoveEnd::Surplus => "its Deployment can use no such move",
        MoveEnd::Stop => "the help for the drain has ended",
        MoveEnd::Postponed => "the budget of its NodePool has no room now",
        MoveEnd::Unused => "no drainer has used the eviction that its PDB allowed for ten minutes",
        MoveEnd::Unwanted(why) => why,
        MoveEnd::Forbidden(why) | MoveEnd::Failed(why) => why,
    }
}

/// The scheduler finds no node for the new pod.
pub fn no_room(pod: &str, why: &str) -> String {
    format!(
        "the scheduler finds no node for the new pod {pod} (“{}”)",
        why.split(" preemption: ").next().unwrap_or(why)
    )
}

/// An earlier release has left a replica. The command fails if the scale has changed, because a plan that has ended keeps its warnings.
#[must_use]
pub fn extra_replica(deployment: &Workload) -> Message {
    let Workload { namespace, name, replicas, .. } = deployment;
    let flags = [format!("--current-replicas={replicas}"), format!("--replicas={}", replicas - 1)];
    let command =
        Command::on_object("scale", "deployment", namespace, name).and(flags.iter().map(String::as_str));
    Message::from(format!(
        "an earlier release of drainplan has added a replica to Deployment {namespace}/{name}, and that replica stays"
    ))
    .with(Remedy::run("take the replica back", command))
}

pub const TOO_MANY_TIED: &str = "more of its pods can run only on one node than the PDB can spare";

/// A new pod would stay Pending, however much room the nodes have.
pub const SELECTS_NO_NODE: &str =
    "no node matches its node selector or affinity, so a replacement would stay Pending";
