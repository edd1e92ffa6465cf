//! Keeps a status short enough. Only the report is shortened: a node that is not listed remains as a name.

use std::sync::Arc;

use drainplan_model::api::{
    DrainPlanStatus, Message, NewNodes, NodePhase, NodeReason, NodeStatus, Problem, Problems,
    SurgedDeployment,
};
use jiff::{SignedDuration, Timestamp};

use crate::planner::health::{admission, daemon_pods};
use crate::planner::messages;
use crate::planner::pods::moved_owners;

/// How many nodes are listed besides those in progress.
const MAX_OTHER_NODES: usize = 100;
/// How many budgets are listed.
const MAX_BUDGETS: usize = 400;
/// The size of a status in bytes. Every write stores the whole object.
const MAX_BYTES: usize = 512 * 1024;
/// The bytes of a node and of a pod without their texts.
const NODE: usize = 440;
const POD: usize = 240;
/// The bytes of a pod that came back: two uids and their keys.
const RETURNED_POD: usize = 110;
const UID: usize = 40;

/// Shortens the report if the status is too long. At most `listed_done` nodes that are done are listed, beside those that may
/// still be `rejoining` their load balancers.
pub fn apply(status: &mut DrainPlanStatus, listed_done: usize, rejoining: SignedDuration) {
    list_names(status, listed_done, rejoining);
    status.budgets.truncate(MAX_BUDGETS);
    // First the remedies go, which the messages repeat. Then shorter messages, then fewer pods: a name says more than a sentence.
    for (message, pods) in [(usize::MAX, 20), (512, 20), (256, 20), (256, 5), (128, 1), (0, 0)] {
        if size(status) <= MAX_BYTES {
            return;
        }
        for node in &mut status.nodes {
            shorten(node, message, pods);
        }
    }
}

/// Replaces nodes beyond the limit by their names.
fn list_names(status: &mut DrainPlanStatus, listed_done: usize, rejoining: SignedDuration) {
    let last = status.nodes.iter().filter_map(drained_and_done_at).max();
    let last = last.and_then(|at| at.saturating_sub(rejoining).ok());
    status
        .nodes
        .sort_by(|a, b| (Rank::for_space(a, last), &a.name).cmp(&(Rank::for_space(b, last), &b.name)));
    let always = status.nodes.partition_point(|node| Rank::for_space(node, last) == Rank::Needed);
    let not_done = status.nodes.iter().skip(always).filter(|node| node.phase != NodePhase::Done).count();
    let others = MAX_OTHER_NODES.min(not_done.saturating_add(listed_done));
    let listed = (always + others).min(status.nodes.len());
    for node in status.nodes.split_off(listed) {
        match node.phase {
            NodePhase::Done => status.more_done.insert(&node.name),
            NodePhase::Failed => status.more_failed.insert(&node.name),
            NodePhase::Skipped => status.more_skipped.insert(&node.name),
            NodePhase::Pending | NodePhase::Draining | NodePhase::Maintenance => {}
        }
    }
    status.nodes.sort_by(|a, b| (Rank::of(a), &a.name).cmp(&(Rank::of(b), &b.name)));
}

/// The order of the nodes in a status. The last ones lose their place first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Needed,
    /// Its reason ends the plan, and is read back.
    FailedMaintenance,
    Failed,
    Pending,
    Skipped,
    Done,
    UpToDate,
}

impl Rank {
    fn of(node: &NodeStatus) -> Self {
        match node.phase {
            NodePhase::Draining | NodePhase::Maintenance => Self::Needed,
            NodePhase::Failed => match node.known_reason() {
                Some(reason) if reason.is_failed_maintenance() => Self::FailedMaintenance,
                _ => Self::Failed,
            },
            NodePhase::Pending => Self::Pending,
            NodePhase::Skipped => Self::Skipped,
            NodePhase::Done if node.is_up_to_date() => Self::UpToDate,
            NodePhase::Done => Self::Done,
        }
    }

    /// Decisions read back the canaries, the nodes that are kept out, and for `pace.soak` and the slots those that were done from `last` on.
    fn for_space(node: &NodeStatus, last: Option<Timestamp>) -> Self {
        let is_last = last.is_some() && drained_and_done_at(node) >= last;
        let is_kept_out = node.has(NodeReason::SignalReturned);
        let is_canary = node.canary.is_some() && node.drained_at.is_some();
        if is_last || is_kept_out || is_canary { Self::Needed } else { Self::of(node) }
    }
}

fn drained_and_done_at(node: &NodeStatus) -> Option<Timestamp> {
    if node.phase == NodePhase::Done && !node.is_up_to_date() {
        Some(node.finished_at.as_ref()?.0)
    } else {
        None
    }
}

fn shorten(node: &mut NodeStatus, message: usize, pods: usize) {
    node.message_parts = None;
    node.message =
        node.message.take().map(|text| messages::bounded(text, message)).filter(|text| !text.is_empty());
    let dropped = node.waiting.len().saturating_sub(pods);
    node.more_waiting = node.more_waiting.saturating_add(i32::try_from(dropped).unwrap_or(i32::MAX));
    node.waiting.truncate(pods);
    for pod in &mut node.waiting {
        if pod.message.len() > message || pod.remedy.is_some() {
            let pod = Arc::make_mut(pod);
            pod.remedy = None;
            pod.message = messages::bounded(std::mem::take(&mut pod.message), message);
        }
    }
}

/// Estimates the size of a status as JSON, rather too long than too short.
fn size(status: &DrainPlanStatus) -> usize {
    // The conditions and `waitingFor` repeat some messages, each within 2 KiB.
    const CONDITIONS: usize = 18 * 1024;
    let names = [&status.more_done, &status.more_failed, &status.more_skipped];
    let names: usize = names.into_iter().flat_map(|names| names.iter()).map(|name| name.len() + 3).sum();
    let nodes: usize = status.nodes.iter().map(node_size).sum();
    let budgets: usize =
        status.budgets.iter().map(|budget| NODE + budget.namespace.len() + budget.name.len()).sum();
    let yielded: usize = status
        .notes
        .yielded
        .iter()
        .map(|node| NODE + node.name.len() + node.to.len() + node.message.len())
        .sum();
    let unanswered: usize =
        status.notes.unanswered.iter().map(|node| NODE + node.name.len() + UID * node.pods.len()).sum();
    let moved: usize = status.moved.iter().map(|owner| moved_owners::size(owner)).sum();
    let surge = |surge: &SurgedDeployment| {
        NODE + surge.name.len() + surge.pod.len() + surge.failure.as_ref().map_or(0, String::len)
    };
    let surges: usize = status.surges.iter().map(surge).sum();
    let jobs: usize = status.jobs.iter().map(|job| NODE + job.node.len() + job.message.len()).sum();
    let checks: usize = status.checks.iter().map(|check| POD + check.message.len()).sum();
    let runs: usize = status.runs().iter().map(|run| NODE + run.message.len()).sum();
    let maintained: usize = status.notes.maintained.iter().map(|node| 2 * UID + node.name.len()).sum();
    let needs = status.needs.iter().flat_map(|needs| &needs.nodes);
    let needs: usize = needs.map(|node| 4 * UID + node.name.len() + node.cause.len()).sum();
    let reported: usize =
        status.notes.reported.iter().map(|problem| 2 * UID + problem.node.len() + problem.cause.len()).sum();
    let new_names = |new: &NewNodes| -> usize {
        let names = new.pools.iter().chain(&new.daemon_sets).chain(new.unhealthy_since.keys());
        let broken = new.broken.as_ref().map_or(0, |node| 3 * UID + node.name.len());
        broken + names.map(|name| UID + name.len()).sum::<usize>()
    };
    CONDITIONS
        + status.notes.new_nodes.as_ref().map_or(0, new_names)
        + Problems::MAX_BYTES
        + status.notes.run_problems.iter().map(Problem::size).sum::<usize>()
        + reported
        + needs
        + maintained
        + runs
        + jobs
        + checks
        + names
        + nodes
        + budgets
        + yielded
        + unanswered
        + surges
        + moved
}

fn node_size(node: &NodeStatus) -> usize {
    let pods = node.waiting.iter().map(|pod| {
        let budgets: usize = pod.budgets.iter().map(|budget| budget.len() + 3).sum();
        POD + pod.namespace.len()
            + pod.pod.len()
            + pod.message.len()
            + pod.remedy.as_ref().map_or(0, String::len)
            + budgets
    });
    let names = [&node.awaiting_room, &node.switchovers, &node.unused_attachments];
    NODE + RETURNED_POD * (node.returned.len() + node.tolerating.len())
        + UID * node.awaiting_operators.len()
        + names.into_iter().flatten().map(|name| name.len() + 3).sum::<usize>()
        + node.maintenance.as_ref().map_or(0, |maintenance| {
            let devices: usize = maintenance.devices.keys().map(|name| name.len() + 24).sum();
            let taints = admission::size_of_texts(maintenance.taints.as_deref().unwrap_or_default());
            let labels = admission::size_of_labels(&maintenance.labels);
            let awaited = (UID + 8) * maintenance.awaited_pods.len();
            NODE + daemon_pods::size(&maintenance.node_pods) + devices + taints + labels + awaited
        })
        + node.longest_wait.as_ref().map_or(0, |wait| POD + wait.budget.as_ref().map_or(0, String::len))
        + node.name.len()
        + node.message.as_ref().map_or(0, String::len)
        + node.message_parts.as_ref().map_or(0, Message::size)
        + node.update.as_ref().map_or(0, |update| 2 * UID + update.before.len() + update.after.len())
        + pods.sum::<usize>()
}
