//! The end of a plan: after its last node, or early.
//!
//! A plan that ends early releases the nodes that it drains. Somebody works on the nodes in maintenance: these keep their own
//! deadlines, and the plan ends with the last of them.

use drainplan_model::api::{Message, NodePhase, NodeReason, PlanPhase, StallReason, after, compose};

use crate::planner::context::Context;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, earlier_jobs, karpenter, stops};
use crate::planner::lifecycle::no_work;
use crate::planner::messages;
use crate::planner::node_step::transition::{self, Next, Requeue};

/// Why a plan ends early.
struct EarlyEnd {
    message: Message,
    /// The reason for which draining nodes fail; `None` makes them pending again.
    fails: Option<NodeReason>,
}

/// Ends the plan early, if there is a reason. Returns whether there is: then no more nodes are started.
pub fn end_early(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let reason = timed_out(draft, ctx).or_else(|| lost_node(draft)).or_else(|| too_many_failed(draft));
    let reason = reason.or_else(|| Some(EarlyEnd { message: checks::timed_out(draft, ctx)?, fails: None }));
    let reason = reason.or_else(|| Some(EarlyEnd { message: stops::ends_run(draft, ctx)?, fails: None }));
    let Some(EarlyEnd { message, fails }) = reason else { return false };
    let draining: Vec<_> =
        draft.state.nodes.extract_if(.., |_, state| state.phase == NodePhase::Draining).collect();
    for (name, state) in draining {
        let next =
            fails.map_or(Next::Requeue(Requeue::GivenUp), |reason| Next::Fail(reason, message.clone()));
        transition::apply(&mut draft.state, &name, state, next, ctx.now);
    }
    draft.actions.draining.clear();
    draft.waiting.hold_all(Hold::new(NodeReason::PlanEnded, Scope::Plan, Ends::Never, message.clone()));
    if draft.state.in_progress().next().is_some() || !draft.state.jobs.is_empty() {
        draft.state.idle_since = None;
        draft.findings.hooks.last_job = earlier_jobs::left_behind(draft, ctx);
    } else {
        draft.state.finished = Some((ctx.now, PlanPhase::Failed));
    }
    draft.findings.ending = Some(message);
    true
}

/// The plan has reached `timeouts.plan`.
fn timed_out(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<EarlyEnd> {
    let timeout = draft.plan.spec.timeouts.as_ref()?.plan.clone()?;
    let deadline = after(draft.state.started_at?, timeout.value());
    (!ctx.waits_until(deadline)).then(|| EarlyEnd {
        message: compose!("the plan took longer than {timeout} (timeouts.plan)"),
        fails: Some(NodeReason::TimedOut),
    })
}

/// The maintenance of a node has failed. The same maintenance might break the next node.
fn lost_node(draft: &PlanDraft<'_>) -> Option<EarlyEnd> {
    let (name, state) = draft.state.nodes.iter().find(|(_, state)| state.maintenance_failed())?;
    let message = match state.reason {
        Some(NodeReason::CanaryFailed) => messages::canary_ends_plan(name),
        Some(NodeReason::MaintenanceJobFailed) => messages::job_ends_plan(name),
        Some(NodeReason::FailedAfterReturn) => {
            format!("node {name} did not stay healthy, so the plan drains no more nodes")
        }
        _ => format!("the maintenance of node {name} has timed out, so the plan drains no more nodes"),
    };
    Some(EarlyEnd { message: message.into(), fails: None })
}

fn too_many_failed(draft: &PlanDraft<'_>) -> Option<EarlyEnd> {
    let failed = draft.state.count(NodePhase::Failed);
    let limit = draft.plan.spec.max_failed_nodes(draft.targets.total);
    (failed > limit).then(|| EarlyEnd {
        message: compose!("{failed} nodes failed and maxFailedNodes allows {limit}"),
        fails: None,
    })
}

/// Ends the plan when all its nodes and Jobs have ended. It completes only if its checks pass once more.
pub fn end(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if draft.state.finished.is_some() {
        return;
    }
    let has_pending = draft.pending_nodes().next().is_some();
    // Nodes may get their signal one by one. They join the run, so that they wait for its canary.
    let awaits_canary = draft.plan.spec.is_standing() && draft.findings.canary.is_some();
    let is_busy = draft.state.in_progress().next().is_some()
        || !draft.state.jobs.is_empty()
        || awaits_canary
        || draft.findings.new_nodes.awaited.is_some()
        || karpenter::awaits_label(draft, ctx);
    let failed = draft.state.count(NodePhase::Failed);
    let completes_next = !has_pending && !is_busy && failed == 0 && !no_work::had_no_work(draft, ctx);
    let wait = checks::wait(draft, ctx, completes_next);
    draft.findings.hooks.awaited = wait.awaited;
    draft.state.awaiting_checks_since = wait.since;
    draft.state.awaited_checks_seconds = wait.earlier_seconds;
    draft.state.awaiting_turn_since = wait.turn_since;
    if end_early(draft, ctx) {
        return;
    }
    let has_nodes = draft.state.node_count() > 0
        || has_pending
        || (draft.targets.needs.is_some() && !draft.targets.selection.is_empty());
    if !has_nodes && !draft.plan.spec.nodes.may_be_none() {
        // The last node is no longer selected.
        draft.stall(StallReason::NoNodes, messages::no_nodes(&draft.plan.spec.nodes));
    }
    if !has_pending {
        draft.findings.hooks.last_job = earlier_jobs::left_behind(draft, ctx);
    }
    if has_pending || is_busy || (completes_next && draft.findings.hooks.awaited.is_some()) {
        return;
    }
    // The spec may have got new names while the plan ran.
    if let Some(Stall(reason, message)) = Stall::nodes_missing(ctx.cluster, &draft.state.missing) {
        draft.stall(reason, message);
    }
    if draft.finishes_nodes() {
        let phase = if failed == 0 { PlanPhase::Completed } else { PlanPhase::Failed };
        draft.state.finished = Some((ctx.now, phase));
        draft.state.idle_since = None;
    }
}
