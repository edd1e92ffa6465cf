//! What has changed between two statuses of a plan. Events and chat messages are two wordings of this one list.
//!
//! Say a drain times out, and that ends the run. The list has `NodePhase` for the failed node, `GivenUp` for another node that was
//! draining, and `Phase(Failed)`. Each of them becomes an Event, and only the last one becomes a chat message.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use drainplan_model::api::{
    CheckStatus, DrainPlanStatus, JobStatus, NeedState, NodeNeed, NodePhase, NodeReason, NodeStatus, Outlook,
    PlanPhase, Problem, Reason, StallReason, StoppingNode, WaitingPod, WarningReason, YieldedNode,
};

use super::team_events::holds_up;

/// How many changes about waiting pods one list has.
const MAX_POD_CHANGES: usize = 10;

/// One change. It borrows from the new status, or from the old one if the new one no longer has its subject.
pub enum Change<'s> {
    /// The plan begins to delete the pods that are left at the deadline.
    DeletingPods(&'s NodeStatus),
    /// The maintenance of a node is unlikely to go on without a person.
    Obstacle(&'s NodeStatus, NodeReason),
    /// A node has left the phase `from`, and is not pending.
    NodePhase {
        node: &'s NodeStatus,
        from: Option<NodePhase>,
    },
    /// A pending node has a new blocker.
    NodeBlocked(&'s NodeStatus),
    /// These nodes need a standing plan, and are not Ready. No run takes them, so nothing else would report them.
    DeadNodes(Vec<&'s NodeNeed>),
    Recovered(&'s StoppingNode),
    /// A node was uncordoned to resolve a deadlock.
    Yielded(&'s YieldedNode),
    /// A check begins to hold the plan. A check that fails during the maintenance of a node is nothing unusual.
    CheckHolds(&'s CheckStatus),
    /// A Job has a new phase.
    Job(&'s JobStatus),
    /// The plan has released a node before it was finished.
    GivenUp(&'s NodeStatus),
    /// Another plan holds these nodes, as the message says.
    HeldByOther {
        message: &'s str,
        nodes: Vec<String>,
    },
    /// Pods of a draining node begin to wait for more than time. Pods of other nodes are in the change about their node.
    PodsWait {
        node: &'s NodeStatus,
        reason: Reason,
        pods: Vec<&'s WaitingPod>,
    },
    /// The plan has a new phase, or a run has ended with this one.
    Phase(PlanPhase),
    Warning(WarningReason, String),
    Stalled(StallReason),
    /// No node can start, and the pending ones will fail unless that changes.
    Idles(NodeReason),
}

/// Returns the changes of nodes, those that have ended first, and then the changes of the plan itself.
pub fn between<'s>(old: Option<&'s DrainPlanStatus>, new: &'s DrainPlanStatus) -> Vec<Change<'s>> {
    static NO_STATUS: LazyLock<DrainPlanStatus> = LazyLock::new(DrainPlanStatus::default);
    let old = old.unwrap_or(&NO_STATUS);
    let before = nodes_by_name(Some(old));
    let mut nodes: Vec<&NodeStatus> = new.nodes.iter().collect();
    nodes.sort_by_key(|node| Reverse(node.phase));
    let mut changes: Vec<Change<'_>> = nodes
        .into_iter()
        .filter_map(|node| node_change(before.get(node.name.as_str()).copied(), node))
        .collect();
    changes.extend(dead_nodes(old, new));
    changes.extend(recovered(old, new).map(Change::Recovered));
    changes.extend(
        new.notes.yielded.iter().filter(|node| !old.notes.yielded.contains(node)).map(Change::Yielded),
    );
    changes.extend(new_holding_check(old, new).map(Change::CheckHolds));
    let is_new =
        |job: &&JobStatus| !old.jobs.iter().any(|old| old.name == job.name && old.phase == job.phase);
    changes.extend(new.jobs.iter().filter(is_new).map(Change::Job));
    changes.extend(given_up(old, new).map(Change::GivenUp));
    changes.extend(held_by_others(&before, new));
    changes.extend(waiting_pods(&before, new));
    changes.extend(plan_changes(old, new));
    changes
}

pub fn nodes_by_name(status: Option<&DrainPlanStatus>) -> BTreeMap<&str, &NodeStatus> {
    status.into_iter().flat_map(|status| &status.nodes).map(|node| (node.name.as_str(), node)).collect()
}

/// Returns the failed nodes whose stop has just ended while they were healthy.
fn recovered<'s>(old: &'s DrainPlanStatus, new: &DrainPlanStatus) -> impl Iterator<Item = &'s StoppingNode> {
    old.stopped_by.iter().filter(|node| {
        node.recovers_at.is_some()
            && new.stopped_by.iter().all(|other| other.name != node.name)
            && new.notes.worse_nodes.iter().all(|other| other.name != node.name || other.lost_at.is_none())
    })
}

fn plan_changes(old: &DrainPlanStatus, new: &DrainPlanStatus) -> Vec<Change<'static>> {
    let mut changes = Vec::new();
    let ended = if old.last_run == new.last_run { None } else { new.last_run.as_ref() };
    if let Some(run) = ended {
        changes.push(Change::Phase(if run.phase == PlanPhase::Completed {
            run.phase
        } else {
            PlanPhase::Failed
        }));
    }
    if let Some(phase) = new.phase
        && old.phase != new.phase
        && !(phase == PlanPhase::Scheduled && ended.is_some())
    {
        changes.push(Change::Phase(phase));
    }
    changes.extend(new_warnings(old, new));
    if let Some(stall) = new.stall()
        && (old.stall() != Some(stall) || is_other_stop(old, new))
    {
        changes.push(Change::Stalled(stall));
    }
    if let Some(reason) = idles_for(new)
        && idles_for(old) != Some(reason)
    {
        changes.push(Change::Idles(reason));
    }
    changes
}

/// Whether other nodes stop the plan than before. Whoever has repaired the first one must hear of the next.
fn is_other_stop(old: &DrainPlanStatus, new: &DrainPlanStatus) -> bool {
    let is_same = |a: &StoppingNode, b: &StoppingNode| {
        a.name == b.name && (a.ends_by == b.ends_by || a.ends_by.is_empty())
    };
    let are_same = old.stopped_by.len() == new.stopped_by.len()
        && old.stopped_by.iter().zip(&new.stopped_by).all(|(a, b)| is_same(a, b));
    new.stall() == Some(StallReason::NodeNotBack) && !old.stopped_by.is_empty() && !are_same
}

/// Returns the new warnings. The numbers and nodes of a rehearsal change with the cluster, and are no news. A further cause is.
fn new_warnings(old: &DrainPlanStatus, new: &DrainPlanStatus) -> Vec<Change<'static>> {
    let had = |reason: &str| old.warnings.iter().any(|it| it.reason == reason);
    let mut known: BTreeSet<_> =
        old.notes.run_problems.iter().chain(old.problems()).map(Problem::identity).collect();
    let listed = new.notes.run_problems.iter().chain(new.problems());
    // A warning that has named no nodes and objects stands for all of its reason.
    let present = listed
        .filter(|it| !known.contains(&(&*it.reason, &[], &[])) && known.insert(it.identity()))
        .map(Problem::to_warning);
    let has_new_cause = new.would_block.iter().any(|cause| !old.would_block.contains(cause));
    let is_news =
        |reason: &str| !had(reason) || (has_new_cause && reason == WarningReason::NodesWouldBlock.as_str());
    let foreseen = new.warnings.iter().filter(|it| it.is_of_rehearsal() && is_news(&it.reason)).cloned();
    let all = present.filter(|it| !it.is_of_rehearsal()).chain(foreseen);
    all.filter_map(|warning| Some(Change::Warning(warning.known_reason()?, warning.message))).collect()
}

fn idles_for(status: &DrainPlanStatus) -> Option<NodeReason> {
    let waiting = status.waiting_for.as_ref()?;
    if status.stalled_reason().is_none() && waiting.fails_at.is_some() {
        waiting.known_reason()
    } else {
        None
    }
}

/// Returns the reason of a node whose maintenance is unlikely to go on without a person.
fn obstacle(node: &NodeStatus) -> Option<NodeReason> {
    let reason = node.known_reason()?;
    let is_obstacle = matches!(reason, NodeReason::PodsArrived | NodeReason::RebootDeclined);
    if node.phase == NodePhase::Maintenance && is_obstacle { Some(reason) } else { None }
}

fn node_change<'s>(old: Option<&NodeStatus>, new: &'s NodeStatus) -> Option<Change<'s>> {
    if old.is_some_and(|old| old.deleting_since.is_none() && new.deleting_since.is_some()) {
        return Some(Change::DeletingPods(new));
    }
    if let Some(reason) = obstacle(new).filter(|reason| old.and_then(obstacle) != Some(*reason)) {
        return Some(Change::Obstacle(new, reason));
    }
    let from = old.map(|old| old.phase);
    if new.phase == NodePhase::Pending {
        let is_known = old.is_some_and(|old| old.phase == NodePhase::Pending && has_same_blockers(old, new));
        return (is_blocked(new) && !is_known).then_some(Change::NodeBlocked(new));
    }
    (from != Some(new.phase) && !new.is_up_to_date()).then_some(Change::NodePhase { node: new, from })
}

/// Whether a pending node has no blockers that an event has not reported.
fn has_same_blockers(old: &NodeStatus, new: &NodeStatus) -> bool {
    let never = |node: &NodeStatus, reason: &str| {
        node.waiting.iter().any(|pod| pod.outlook == Outlook::NeverClears && pod.reason == reason)
    };
    old.reason == new.reason
        && new.waiting.iter().all(|pod| !never(new, &pod.reason) || never(old, &pod.reason))
}

fn is_blocked(node: &NodeStatus) -> bool {
    node.known_reason().is_some_and(NodeReason::fails_preflight)
}

fn is_held_by_other(node: &NodeStatus) -> bool {
    node.phase == NodePhase::Pending && node.has(NodeReason::ClaimedByOther)
}

fn dead_nodes<'s>(old: &DrainPlanStatus, new: &'s DrainPlanStatus) -> Option<Change<'s>> {
    let dead = new.needs.as_ref()?.nodes.iter().filter(|node| node.state == NeedState::NotReady);
    let dead: Vec<_> = dead.filter(|node| old.need_of(&node.name) != Some(NeedState::NotReady)).collect();
    (!dead.is_empty()).then_some(Change::DeadNodes(dead))
}

fn new_holding_check<'s>(old: &DrainPlanStatus, new: &'s DrainPlanStatus) -> Option<&'s CheckStatus> {
    let check = holding_check(new)?;
    let is_known =
        holding_check(old).is_some_and(|before| before.name == check.name && before.result == check.result);
    if is_known { None } else { Some(check) }
}

fn holding_check(status: &DrainPlanStatus) -> Option<&CheckStatus> {
    if status.awaiting_checks_since.is_some() {
        status.checks.iter().find(|check| check.result.is_bad())
    } else {
        None
    }
}

fn given_up<'s>(old: &'s DrainPlanStatus, new: &DrainPlanStatus) -> impl Iterator<Item = &'s NodeStatus> {
    let is_reported = |name: &String| {
        [&new.more_done, &new.more_failed, &new.more_skipped].into_iter().any(|names| names.has(name))
            || new.notes.yielded.iter().any(|node| node.name == *name)
            || new.nodes.iter().any(|known| known.name == *name && !is_held_by_other(known))
    };
    old.nodes.iter().filter(move |node| node.phase.is_in_progress() && !is_reported(&node.name))
}

/// Returns one change for each plan that holds nodes.
fn held_by_others<'s>(before: &BTreeMap<&str, &NodeStatus>, new: &'s DrainPlanStatus) -> Vec<Change<'s>> {
    let is_reported =
        |node: &NodeStatus| before.get(node.name.as_str()).is_some_and(|old| is_held_by_other(old));
    let mut held: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for node in new.nodes.iter().filter(|node| is_held_by_other(node) && !is_reported(node)) {
        held.entry(node.message.as_deref().unwrap_or_default()).or_default().push(node.name.clone());
    }
    held.into_iter().map(|(message, nodes)| Change::HeldByOther { message, nodes }).collect()
}

/// Returns one change for each node and reason.
fn waiting_pods<'s>(before: &BTreeMap<&str, &NodeStatus>, new: &'s DrainPlanStatus) -> Vec<Change<'s>> {
    let mut changes = Vec::new();
    for node in new.nodes.iter().filter(|node| node.phase == NodePhase::Draining) {
        let old = before.get(node.name.as_str()).filter(|old| old.phase == NodePhase::Draining);
        let reported = old.map_or_default(|old| by_reason(old));
        for (name, pods) in by_reason(node) {
            if !reported.contains_key(name)
                && let Some(reason) = pods.first().and_then(|pod| pod.known_reason())
            {
                changes.push(Change::PodsWait { node, reason, pods });
            }
        }
    }
    changes.truncate(MAX_POD_CHANGES);
    changes
}

fn by_reason(node: &NodeStatus) -> BTreeMap<&str, Vec<&WaitingPod>> {
    let mut pods: BTreeMap<&str, Vec<&WaitingPod>> = BTreeMap::new();
    for pod in node.waiting().filter(|pod| holds_up(node, pod)) {
        pods.entry(pod.reason.as_str()).or_default().push(pod);
    }
    pods
}
