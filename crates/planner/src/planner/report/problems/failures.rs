//! The failures that still matter. In a repeating plan, a failure whose cause has ended is history.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, Message, NeedState, NodePhase, NodeReason, NodeStatus, OnNodeTimeout,
    Outlook, PlanPhase, Problem, ProblemReason, Reason, RemedyKind, StallReason, StopEnd, StoppingNode,
    WaitingPod,
};
use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::findings::Stop;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, control_plane};
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::record::{Failure, LastFailure};
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::selects;
use crate::planner::report::blockers::is_still_held;
use crate::planner::stored::plan_state::NodeState;

/// Returns the failed nodes that a plan waits for.
pub fn stops(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Problem> {
    let waits = draft.repeats() || draft.state.started_at.is_none();
    let stops = if waits { &draft.findings.stops[..] } else { &[] };
    stops.iter().filter_map(|stop| Some(of_stop(draft, ctx, stop, stop.failed.as_ref()?))).collect()
}

fn of_stop(draft: &PlanDraft<'_>, ctx: &Context<'_>, stop: &Stop, failed: &StoppingNode) -> Problem {
    let name = &stop.node;
    let last = ctx.cache.records.all.get(name).and_then(|record| record.last_failure.as_deref());
    let update = last.and_then(messages::failed_update);
    let present = ctx.cluster.node(name).zip(ctx.found.failures.get(name));
    let lack = present.and_then(|(node, failure)| Health::of(ctx, node, &failure.baseline).problem(ctx));
    let (summary, message) = match failed.end() {
        _ if present.is_none() => messages::stop_for_lost_node(failed),
        _ if lack.is_none() && failed.retried_by.is_none() && ctx.came_back_late(name) => {
            messages::stop_after_late_return(failed)
        }
        Some(StopEnd::Acceptance) if !ctx.is_rolled_back(name) && !ctx.came_back_late(name) => {
            messages::stop_after_boot(failed, update.as_deref())
        }
        Some(StopEnd::Acceptance) if !ctx.came_back_late(name) => {
            messages::stop_after_rollback(failed, update.as_deref(), &updated_nodes(draft, ctx, last))
        }
        Some(StopEnd::Retry) if failed.retried_by.is_none() && ctx.has_lost_update(name) => {
            messages::stop_before_retry(failed, update.as_deref(), lack.as_ref())
        }
        _ => messages::stop_for_failure(failed, update.as_deref(), lack.as_ref()),
    };
    let by_job = draft.state.nodes.get(name).filter(|state| state.ended_by(NodeReason::MaintenanceJobFailed));
    let log = by_job.into_iter().flat_map(|state| &state.message).flat_map(|message| &message.remedies);
    let message = log.chain(&stop.hold.message.remedies).cloned().fold(message, Message::with);
    let since = Some(failed.failed_at.clone());
    Problem { since, summary, ..Problem::error(StallReason::NodeNotBack, message) }.on([name])
}

/// Returns the nodes of the plan that run the update with which another one has failed.
fn updated_nodes<'c>(draft: &PlanDraft<'_>, ctx: &Context<'c>, last: Option<&LastFailure>) -> Vec<&'c str> {
    let Some(LastFailure { before, after: Some(after), .. }) = last else { return Vec::new() };
    let has_update = |node: &Node| after.are_on(before, node) && selects(&draft.plan.spec.nodes, node);
    ctx.cluster.nodes().filter(|node| has_update(node)).map(|node| &*node.name).collect()
}

/// Whether a run has failed, and its cause is not known to have ended.
pub fn lasts(draft: &PlanDraft<'_>, ctx: &Context<'_>, status: &DrainPlanStatus) -> bool {
    if !matches!(draft.state.finished, Some((_, PlanPhase::Failed))) {
        return false;
    }
    if !draft.repeats() || !draft.is_between_runs() {
        return true;
    }
    if draft.is_at_rest() || draft.plan.spec.suspend {
        return false;
    }
    let mut failed = status.nodes.iter().filter(|node| node.phase == NodePhase::Failed).peekable();
    if failed.peek().is_none() {
        let was_stopped = status.last_run.as_ref().is_some_and(|last| last.stopped);
        let has_awaited_checks = status.awaiting_checks_since.is_some();
        return !was_stopped && (!has_awaited_checks || checks::failing(draft).is_some());
    }
    !status.more_failed.is_empty() || failed.any(|node| still_fails(draft, ctx, node))
}

fn still_fails(draft: &PlanDraft<'_>, ctx: &Context<'_>, listed: &NodeStatus) -> bool {
    let Some(node) = ctx.cluster.node(&listed.name) else { return false };
    match listed.known_reason() {
        Some(NodeReason::NodeNotReady) => !node.is_ready(),
        Some(reason) if reason.is_failed_maintenance() => {
            // The release of the claim records the failure.
            ctx.found.claimed.get(draft.uid()).is_some_and(|claimed| claimed.contains(&node.name))
                || ctx.found.failures.get(&node.name).is_some_and(Failure::needs_cordon)
        }
        Some(NodeReason::ControlPlaneAtRisk) => control_plane::hold(draft, ctx, node).is_some(),
        _ => {
            let mut held = listed.waiting().filter(|pod| pod.outlook != Outlook::WillClear).peekable();
            held.peek().is_none()
                || held.any(|pod| shows_only_in_drain(pod) || is_still_held(draft, ctx, pod))
        }
    }
}

/// Whether the cause of a wait, such as a webhook or a lack of room, cannot be seen while no drain runs.
fn shows_only_in_drain(pod: &WaitingPod) -> bool {
    use Reason::{
        AwaitingReplacement, BudgetCountsNone, BudgetNeverAllows, BudgetSyncFailed, BudgetUnhealthy,
        LocalData, MultipleBudgets, Protected, Unmanaged,
    };
    !matches!(
        pod.known_reason(),
        Some(
            Protected
                | Unmanaged
                | LocalData
                | MultipleBudgets
                | BudgetSyncFailed
                | BudgetNeverAllows
                | BudgetCountsNone
                | BudgetUnhealthy
                | AwaitingReplacement
        )
    )
}

/// Adds the failed nodes of the run that no earlier problem explains, and the way on.
pub fn add_of_run(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    status: &DrainPlanStatus,
    all: &mut Vec<Problem>,
) {
    let has_ended = draft.state.finished.is_some();
    if has_ended && !lasts(draft, ctx, status) {
        return;
    }
    let nodes =
        unexplained(status, all).filter(|node| !draft.is_between_runs() || still_fails(draft, ctx, node));
    let mut failed = by_cause(draft.plan, has_ended, nodes);
    if has_ended && failed.is_empty() && !all.iter().any(|it| it.is_error() && !it.nodes.is_empty()) {
        failed.push(of_early_end(draft));
    }
    if !draft.continues()
        && ctx.mode.mentions_spec
        && let Some(last) = failed.last_mut()
    {
        let counts = status.node_counts.clone().unwrap_or_default();
        // The other nodes must not get an update that may be bad.
        let takes_unstarted =
            counts.pending > 0 && !draft.state.nodes.values().any(NodeState::maintenance_failed);
        if counts.failed + counts.pending > 0 {
            last.message.remedies.push(remedies::retry_run(draft.plan, takes_unstarted));
        }
    }
    all.append(&mut failed);
}

/// Returns the failed nodes that none of the errors explains. One that is foreseen for the next run must have the same cause.
pub fn unexplained<'s>(
    status: &'s DrainPlanStatus,
    told: &[Problem],
) -> impl Iterator<Item = &'s NodeStatus> {
    let failed = status.nodes.iter().filter(|node| node.phase == NodePhase::Failed);
    failed.filter(|node| {
        let mut errors = told.iter().filter(|it| it.is_error() && it.is_on(&node.name));
        !errors.any(|it| !it.foreseen || it.reason == cause_of(node).0)
    })
}

/// Returns one problem for each cause of these failed nodes, the worst first.
pub fn by_cause<'s>(
    plan: &DrainPlan,
    has_ended: bool,
    nodes: impl Iterator<Item = &'s NodeStatus>,
) -> Vec<Problem> {
    let mut groups: BTreeMap<(&str, Vec<String>), Vec<&NodeStatus>> = BTreeMap::new();
    for node in nodes {
        groups.entry(cause_of(node)).or_default().push(node);
    }
    let mut groups = Vec::from_iter(groups);
    // A broken machine is worse than a drain that has not ended.
    groups.sort_by_key(|(_, nodes)| nodes.iter().all(|node| node.drained_at.is_none()));
    groups.into_iter().filter_map(|(cause, nodes)| of_nodes(plan, has_ended, cause, &nodes)).collect()
}

/// Returns the reason and the budgets of a node's worst pod, or else the reason of the node.
fn cause_of(node: &NodeStatus) -> (&str, Vec<String>) {
    match node.worst_pod().and_then(|pod| Some((pod, pod.known_reason()?))) {
        Some((pod, reason)) => (&pod.reason, messages::budgets_of(reason, &pod.namespace, &pod.budgets)),
        None => (node.reason.as_deref().unwrap_or("Failed"), Vec::new()),
    }
}

fn of_nodes(
    plan: &DrainPlan,
    has_ended: bool,
    (reason, objects): (&str, Vec<String>),
    nodes: &[&NodeStatus],
) -> Option<Problem> {
    let first = *nodes.first()?;
    let names: Vec<&str> = nodes.iter().map(|node| &*node.name).collect();
    let mut message = messages::of_failed_node(first);
    if let Some((pod, reason)) = first.worst_pod().zip(Reason::parse(reason))
        && let Some(remedy) = message.remedies.first_mut()
    {
        *remedy = remedies::for_pod(remedy.clone(), reason, &pod.namespace, &pod.budgets);
    }
    message.remedies.retain(|remedy| remedy.kind != RemedyKind::Wait || remedy.command.is_some());
    let is_final = has_ended || first.drained_at.is_some();
    let has_held_pods = first.waiting().any(|pod| pod.outlook != Outlook::WillClear);
    let new = if is_final || has_held_pods { Problem::error } else { Problem::warning };
    let summary = messages::nodes_failed(&names, first, &plan.spec);
    Some(Problem { objects, summary, since: first.finished_at.clone(), ..new(reason, message) }.on(names))
}

/// Returns why a run has failed without a failed node. Only the decision that ends the run knows that.
fn of_early_end(draft: &PlanDraft<'_>) -> Problem {
    let reason = NodeReason::PlanEnded.as_str();
    let mut written = draft.plan.status.iter().flat_map(DrainPlanStatus::problems);
    let message = draft
        .findings
        .ending
        .clone()
        .or_else(|| Some(written.find(|it| it.reason == reason)?.message.clone()));
    let stored =
        || draft.state.last.as_ref().map_or_default(|last| messages::between_runs(last, None)).into();
    Problem::error(reason, message.unwrap_or_else(stored))
}

/// Names the nodes that a standing plan keeps out of service for a fault.
pub fn kept_cordoned(draft: &PlanDraft<'_>, ctx: &Context<'_>, status: &DrainPlanStatus) -> Option<Problem> {
    let needs = status.needs.iter().flat_map(|needs| &needs.nodes);
    let kept = needs.filter(|need| need.state == NeedState::KeptOut).map(|need| need.name.as_str());
    let mut names: BTreeSet<&str> = kept.filter(|name| !ctx.found.failures.contains_key(*name)).collect();
    if !draft.is_between_runs() {
        names.extend(kept_out_by_run(draft));
    }
    let names = Vec::from_iter(names);
    Some(Problem::warning(ProblemReason::KeptOut, messages::kept_cordoned(&names)?).on(names))
}

/// Returns the nodes that this run keeps cordoned, as its spec says.
fn kept_out_by_run<'d>(draft: &'d PlanDraft<'_>) -> impl Iterator<Item = &'d str> {
    let spec = &draft.plan.spec;
    let is_kept = |state: &NodeState| {
        state.ended_by(NodeReason::SignalReturned)
            || (state.was_done() && spec.keeps_nodes_out())
            || (state.ended_by(NodeReason::TimedOut)
                && spec.is_standing()
                && spec.on_node_timeout() == OnNodeTimeout::KeepCordoned)
    };
    draft.state.nodes.iter().filter(move |(_, state)| is_kept(state)).map(|(name, _)| &**name)
}
