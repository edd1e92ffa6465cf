//! What the gates and the nodes in progress wait for.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    DrainPlanStatus, NodePhase, NodeReason, NodeStage, NodeStatus, Problem, ProblemSeverity, StallReason,
    compose,
};
use drainplan_model::cluster::Text;

use crate::planner::draft::findings::Stall;
use crate::planner::draft::hold::{Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, kured};
use crate::planner::messages;

/// Returns the checks that do not pass while only they hold the plan.
pub fn of_checks(draft: &PlanDraft<'_>) -> Vec<Problem> {
    if draft.state.awaiting_checks_since.is_none() && !draft.is_preflight() {
        return Vec::new();
    }
    let bad =
        draft.findings.hooks.checks.iter().map(|(check, _)| check).filter(|check| check.result.is_bad());
    bad.map(|check| Problem {
        objects: vec![check.name.clone()],
        since: check.since.clone(),
        summary: format!("check {} does not pass", check.name),
        ..Problem::error(NodeReason::AwaitingCheck, check.message.as_str())
    })
    .collect()
}

/// Adds the waits that the earlier problems do not explain.
pub fn add(draft: &PlanDraft<'_>, status: &DrainPlanStatus, all: &mut Vec<Problem>) {
    let explained: BTreeSet<&str> =
        all.iter().filter(|it| it.is_trouble()).flat_map(|it| &it.nodes).map(String::as_str).collect();
    let mut new = in_progress(status, &explained);
    new.extend(unavailable(draft, &explained));
    let has_bad_node = draft.findings.stops.iter().any(|stop| explained.contains(&*stop.node));
    let next = next(draft).filter(|next| {
        let is_for_bad_node = has_bad_node && next.has(NodeReason::AwaitingEarlierNode);
        !is_for_bad_node && all.iter().chain(&new).all(|other| other.reason != next.reason)
    });
    all.extend(new.into_iter().chain(next).chain(deadline(draft)));
}

/// Returns one problem for all nodes in progress that have the same stage and reason.
fn in_progress(status: &DrainPlanStatus, explained: &BTreeSet<&str>) -> Vec<Problem> {
    let mut groups: BTreeMap<&str, Vec<&NodeStatus>> = BTreeMap::new();
    for node in
        status.nodes.iter().filter(|node| node.phase.is_in_progress() && !explained.contains(&*node.name))
    {
        let stage = if node.phase == NodePhase::Maintenance { node.stage.as_deref() } else { None };
        if let Some(reason) = node.reason.as_deref().or(stage) {
            groups.entry(reason).or_default().push(node);
        }
    }
    let problem = |(reason, nodes): (&str, Vec<&NodeStatus>)| {
        let severity = match NodeReason::parse(reason) {
            Some(NodeReason::RebootDeclined | NodeReason::TimedOut) => ProblemSeverity::Error,
            Some(
                NodeReason::PodsArrived
                | NodeReason::UncordonedByHand
                | NodeReason::CordonRefused
                | NodeReason::DeletingPods,
            ) => ProblemSeverity::Warning,
            _ if reason == NodeStage::AwaitingRelease.as_str() => ProblemSeverity::Warning,
            _ => ProblemSeverity::Info,
        };
        let first = nodes.first()?;
        let deadline = first.deadline.as_ref().map(|at| compose!("; its deadline is {}", at.0));
        let names: Vec<&str> = nodes.iter().map(|node| &*node.name).collect();
        let message = messages::of_nodes(&names, &compose!("{}{}", first.said()?, deadline));
        Some(Problem::new(severity, reason, message).on(names))
    };
    groups.into_iter().filter_map(problem).collect()
}

/// Returns the nodes that the plan cannot take, by their reason.
fn unavailable(draft: &PlanDraft<'_>, explained: &BTreeSet<&str>) -> Vec<Problem> {
    let mut groups: BTreeMap<NodeReason, (&Hold, Vec<&Text>)> = BTreeMap::new();
    for (name, hold) in &draft.waiting.holds {
        let is_own = hold.scope == Scope::Unavailable || (draft.is_preflight() && hold.scope != Scope::Turn);
        if is_own && !(hold.reason == NodeReason::Blocked && explained.contains(&**name)) {
            groups.entry(hold.reason).or_insert((hold, Vec::new())).1.push(name);
        }
    }
    let problem = |(hold, names): (&Hold, Vec<&Text>)| {
        Problem::new(severity(draft, hold), hold.reason.as_str(), messages::of_nodes(&names, &hold.message))
            .on(names)
    };
    groups.into_values().map(problem).collect()
}

/// Says what the next node waits for, or what the plan waits for after its last node.
fn next(draft: &PlanDraft<'_>) -> Option<Problem> {
    if draft.plan.spec.suspend || draft.is_preflight() || kured::why_held(draft).is_some() {
        return None;
    }
    // A plan that ends waits only for its last Job.
    let Some((node, hold)) = draft.next_hold().filter(|_| draft.findings.hooks.last_job.is_none()) else {
        let canary = draft.findings.canary.as_ref().map(|why| messages::awaiting_canary(&[], Some(why)));
        let new_node =
            if draft.findings.stalled.is_none() { draft.findings.new_nodes.awaited.clone() } else { None };
        let last = [
            (NodeReason::AwaitingCheck, &draft.findings.hooks.awaited),
            (NodeReason::AwaitingJob, &draft.findings.hooks.last_job),
            (NodeReason::AwaitingCanary, &canary),
            (NodeReason::AwaitingNewNode, &new_node),
        ];
        return last.into_iter().find_map(|(reason, why)| Some(Problem::info(reason.as_str(), why.clone()?)));
    };
    let is_busy = draft.state.in_progress().count() >= draft.slots();
    if hold.scope == Scope::Unavailable || (hold.scope == Scope::Turn && is_busy) {
        return None;
    }
    let message = if let Some(name) = node {
        messages::of_nodes(&[name], &hold.message)
    } else {
        compose!("why no other node starts: {}", hold.message)
    };
    Some(Problem::new(severity(draft, hold), hold.reason.as_str(), message).on(node))
}

fn severity(draft: &PlanDraft<'_>, hold: &Hold) -> ProblemSeverity {
    let starts_nothing = draft.state.idle_since.is_some() || draft.is_preflight();
    let is_bad = hold.reason.fails_preflight();
    let will_fail = draft.waiting.fails_at.is_some()
        || matches!(draft.findings.stalled, Some(Stall(StallReason::AllBlocked, _)));
    if will_fail || (is_bad && starts_nothing) {
        ProblemSeverity::Error
    } else if is_bad && hold.scope == Scope::Unavailable {
        ProblemSeverity::Warning
    } else {
        ProblemSeverity::Info
    }
}

/// Says when a plan that cannot go on gives up.
fn deadline(draft: &PlanDraft<'_>) -> Option<Problem> {
    let message = if let Some(at) = draft.waiting.fails_at {
        compose!("the pending nodes fail at {} unless a drain can begin (timeouts.idle)", at)
    } else {
        compose!(
            "the run fails at {} unless its checks pass (timeouts.checks)",
            checks::failing(draft).and(checks::deadline(draft))?
        )
    };
    Some(Problem::warning(NodeReason::TimedOut, message))
}
