//! The steps of one plan in one decision: everything but the choice of evictions, which all plans share.

use std::sync::Arc;

use super::context::Context;
use super::draft::{PlanDraft, Stall};
use super::gates::health::NodeHealth;
use super::gates::{canary, check_queries, checks, control_plane, losses, predictions, stops, window};
use super::lifecycle::transition::{self, Next};
use super::lifecycle::{
    in_progress, job_requests, jobs, kured, plan_end, preflight, rehearsal, release, retry, start, unhealthy,
    versions, warnings, workloads_not_back,
};
use super::messages;
use super::needs::{self, standing};
use super::pods::{moved_owners, operators, surge};
use super::state::plan_state::{KnownPlan, NodeState, PlanState};
use super::windows::calendar::Calendar;
use super::windows::window_state::WindowState;
use crate::api::{AfterDrain, NodeReason, StallReason, WarningReason, compose};
use crate::cluster::Text;

/// More nodes do not fit into a status.
const MAX_NODES: usize = 5000;

/// Advances one plan.
pub fn advance<'a>(ctx: &mut Context<'_>, known: &'a KnownPlan) -> PlanDraft<'a> {
    let mut draft = PlanDraft::of(known);
    jobs::observe(&mut draft, ctx);
    if draft.is_being_deleted() {
        in_progress::step_nodes(&mut draft, ctx);
        jobs::follow_up(&mut draft, ctx);
    } else if !draft.plan.has_ended() {
        check_spec(&mut draft, ctx);
        check_queries::observe(&mut draft, ctx);
        check_names(&mut draft, ctx);
        moved_owners::forget_recovered(&mut draft, ctx);
        if draft.state.finished.is_some() || draft.stands_by() {
            check_queries::stall(&mut draft);
        }
        needs::observe(&mut draft, ctx);
        stops::find(&mut draft, ctx);
        losses::follow(&mut draft, ctx);
        stops::stall(&mut draft, ctx);
        standing::record_failures(&mut draft, ctx);
        draft.standby = draft.stands_by().then(|| standing::standby(&draft, ctx)).flatten();
        start_next_run(&mut draft, ctx);
        let has_no_run = draft.stands_by() && !(draft.is_next_run_due() && draft.stalled.is_none());
        if draft.state.finished.is_none() && !has_no_run {
            work(&mut draft, ctx);
        }
        warnings::check_spec(&mut draft, ctx);
        unhealthy::warn(&mut draft, ctx);
        losses::warn(&mut draft, ctx);
        needs::warn(&mut draft);
        kured::warn(&mut draft, ctx);
        rehearsal::warn(&mut draft, ctx);
        workloads_not_back::begin(&mut draft, ctx);
    }
    workloads_not_back::warn(&mut draft, ctx);
    job_requests::send(&mut draft, ctx);
    release::release_nodes(&mut draft, ctx);
    draft
}

/// Advances the nodes of a run that has not ended. The gates of the next node read what all steps before them have recorded.
fn work(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    select_nodes(draft, ctx);
    check_queries::stall(draft);
    if draft.is_preflight() {
        preflight::check_nodes(draft, ctx);
        return;
    }
    retry::finish_healthy(draft, ctx);
    if draft.state.started_at.is_none()
        && draft.stalled.is_none()
        && !draft.plan.spec.suspend
        && draft.window.is_open()
        && !draft.hooks.lacks_answers
    {
        draft.state.started_at = Some(ctx.now);
        versions::warn(draft, ctx);
    }
    if draft.state.started_at.is_none() {
        let unanswered = || checks::failing(draft).map(checks::waiting);
        let unanswered = unanswered().or(draft.hooks.template.clone()).filter(|_| draft.stalled.is_none());
        if let Some(hold) = window::hold(draft, ctx).or(unanswered) {
            draft.hold_all_pending(hold);
        }
        return;
    }

    // Take in what has happened since the last decision.
    control_plane::remember(draft, ctx);
    skip_deleted_nodes(draft, ctx);
    versions::finish_up_to_date(draft, ctx);
    operators::retry(draft, ctx);
    moved_owners::count_evictions(draft, ctx);

    // Advance the nodes in progress.
    in_progress::step_nodes(draft, ctx);
    jobs::follow_up(draft, ctx);

    // Record what the gates read.
    count_nodes(draft);
    checks::count_from(draft, ctx);
    stops::list_late_failures(draft, ctx);
    canary::observe(draft, ctx);
    moved_owners::update(draft, ctx);
    moved_owners::wake_when_available(draft, ctx);
    predictions::observe(draft, ctx);
    surge::update(draft, ctx);
    draft.health = NodeHealth::of(ctx.cluster, &draft.state, &draft.plan.spec);

    // Start the next nodes, or end the run.
    if !plan_end::end_early(draft, ctx) && draft.stalled.is_none() {
        start::start_nodes(draft, ctx);
    }
    plan_end::end(draft, ctx);
    if draft.state.finished.is_some() {
        warnings::check_later_nodes(draft, ctx);
    }
}

/// Stalls the plan if its spec makes no sense, and reads its windows.
fn check_spec(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if draft.plan.spec.then().is_none() {
        // The schema requires this field, but a plan may be older than the schema.
        let message = "afterDrain.then is missing: write KeepCordoned or Uncordon".to_owned();
        draft.stall(StallReason::InvalidSpec, message);
    }
    if let Some(problem) = draft.plan.spec.after_drain.as_ref().and_then(AfterDrain::problem) {
        draft.stall(StallReason::InvalidSpec, problem.to_owned());
    }
    let problem = match Calendar::of(&draft.plan.spec) {
        Ok(calendar) => {
            draft.window = WindowState::at(ctx.now, &calendar);
            draft.window.changes().for_each(|change| ctx.wake(change));
            if draft.window.is_never_open() {
                messages::awaiting_window(false, None)
            } else if draft.repeats() && !draft.plan.spec.is_standing() && draft.window.never_closes() {
                messages::never_opens_again().into()
            } else {
                return;
            }
        }
        Err(problem) => problem.into(),
    };
    draft.stall(StallReason::InvalidSpec, problem);
}

/// Finds names in the spec that have never matched a node. A typo must not count as a node that is done.
///
/// A node that existed once and was deleted since is not among them.
fn check_names(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if draft.plan.spec.nodes.selector.is_some() {
        draft.state.missing.clear();
        return;
    }
    let is_new = draft.has_new_spec();
    let selection = ctx.cache.selections.select(draft.plan, ctx.cluster, draft.state.started_at);
    let is_missing = |name: &&Text| {
        ctx.cluster.node(name).is_none()
            && draft.state.node(name).is_none()
            && (is_new || draft.state.missing.contains(&***name))
    };
    draft.state.missing = selection.missing.iter().filter(is_missing).map(ToString::to_string).collect();
    let is_working = draft.state.started_at.is_some() && draft.state.finished.is_none();
    if !is_working
        && !draft.is_preflight()
        && let Some(stall) = Stall::nodes_missing(ctx.cluster, &draft.state.missing)
    {
        draft.stalled.get_or_insert(stall);
    }
}

/// Starts the next run if it is due, and the last one holds no node any more.
fn start_next_run(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let holds_nodes = ctx.found.claimed.contains_key(draft.uid());
    if draft.is_next_run_due() && draft.state.finished.is_some() && !holds_nodes && draft.stalled.is_none() {
        let warning = standing::outdated_image(draft, ctx);
        let number = draft.state.run.checked_add(1).unwrap_or(1);
        let PlanState { last, missing, moved, job_attempts, maintained, worse_nodes, .. } =
            std::mem::take(&mut draft.state);
        draft.state = PlanState {
            run: number,
            last,
            missing,
            moved,
            job_attempts,
            maintained,
            worse_nodes,
            ..PlanState::default()
        };
        if let Some(warning) = warning {
            draft.state.warn(WarningReason::NewNodesNeedPlan, warning);
        }
    }
}

fn select_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    draft.selection = ctx.cache.selections.select(draft.plan, ctx.cluster, draft.state.started_at);
    draft.remaining = ctx.cache.selections.remaining(draft.plan, &draft.state.unlisted);
    needs::narrow(draft);
    count_nodes(draft);
    if draft.total > MAX_NODES {
        draft.stall(StallReason::TooManyNodes, messages::too_many_nodes(draft.total, MAX_NODES));
    }
    if draft.selection.is_empty() && draft.state.node_count() == 0 && !draft.plan.spec.nodes.may_be_none() {
        draft.stall(StallReason::NoNodes, messages::no_nodes(&draft.plan.spec.nodes));
    }
}

/// Counts the nodes that percentages refer to. A node that is no longer selected counts until its step gives it up.
fn count_nodes(draft: &mut PlanDraft<'_>) {
    draft.total = draft.state.node_count() + draft.pending_count();
}

/// Skips nodes that were deleted before the start of the run.
fn skip_deleted_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let missing = draft.state.missing.clone();
    let existed = |name: &&Text| !missing.contains(&***name);
    for name in Arc::clone(&draft.selection).missing.iter().filter(existed) {
        if draft.state.node(name).is_none() {
            let next = Next::Skip(
                NodeReason::NodeGone,
                compose!("there is no node {name} that existed when the plan started"),
            );
            transition::apply(&mut draft.state, name, NodeState::default(), next, ctx.now);
        }
    }
}
