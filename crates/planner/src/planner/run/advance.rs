//! The steps of one plan in one decision: everything but the choice of evictions, which all plans share.

use drainplan_model::api::{PlanPhase, Problem, WarningReason};

use super::{in_progress, plan_end, preflight, prepare, standing, start, targets, warn};
use crate::planner::context::Context;
use crate::planner::draft::node_health::NodeHealth;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, karpenter, predictions, window};
use crate::planner::health::new_nodes;
use crate::planner::lifecycle::{canary_watch, no_work, release, restore, results};
use crate::planner::maintenance_steps::late_failures;
use crate::planner::messages;
use crate::planner::moves::{operators, owners};
use crate::planner::node_step::transition::{self, Next};
use crate::planner::node_step::{job_requests, jobs};
use crate::planner::pods::moved_owners;
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};
use crate::planner::warnings::{extra_replicas, selected_nodes, versions};

/// Advances one plan.
pub fn advance<'a>(ctx: &mut Context<'_>, known: &'a KnownPlan) -> PlanDraft<'a> {
    let mut draft = PlanDraft::of(known);
    draft.state.surges.retain(|surge| extra_replicas::with_replica(ctx.cluster, surge).is_some());
    jobs::observe(&known.plan.spec, ctx, &mut draft.state);
    if known.is_being_deleted() {
        in_progress::step_nodes(&mut draft, ctx);
        jobs::follow_up(known, ctx, &mut draft.state);
    } else if !known.plan.has_ended() {
        prepare::look_around(&mut draft, ctx);
        record_last_run(&mut draft, ctx);
        draft.findings.standby = draft.stands_by().then(|| standing::standby(&draft, ctx)).flatten();
        start_next_run(&mut draft, ctx);
        let has_no_run = draft.stands_by() && !(draft.is_next_run_due() && draft.findings.stalled.is_none());
        if draft.state.finished.is_none() && !has_no_run {
            work(&mut draft, ctx);
        }
        warn::about_the_present(&mut draft, ctx);
        owners::start_patience(ctx, &mut draft.state);
    }
    warn::about_workloads(&mut draft, ctx);
    draft.actions.requests.extend(job_requests::due(&draft, ctx));
    draft.actions.requests.extend(release::release_nodes(&draft, ctx));
    draft.actions.requests.extend(restore::mark_end(known, ctx));
    draft
}

/// Stores failures on their nodes. A standing plan starts its next run only when all nodes have their result.
fn record_last_run(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let patches = results::record_failures(draft, ctx);
    let has_ended = draft.written.finished.is_some() && !ctx.found.claimed.contains_key(draft.uid());
    if draft.plan.spec.is_standing() && patches.is_empty() && has_ended {
        draft.state.recorded_run = Some(draft.written.run);
    }
    draft.actions.requests.extend(patches);
}

/// Advances the nodes of a run that has not ended. The gates of the next node read what all steps before them have recorded.
fn work(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let known = draft.known;
    targets::select_nodes(draft, ctx);
    prepare::check_hooks(draft);
    if draft.is_preflight() {
        preflight::check_nodes(draft, ctx);
        return;
    }
    if let Some(standby) = karpenter::awaits_drift(draft, ctx) {
        draft.findings.standby = Some(standby);
        return;
    }
    finish_healthy_nodes(draft, ctx);
    if draft.state.started_at.is_none()
        && draft.findings.stalled.is_none()
        && !draft.plan.spec.suspend
        && draft.findings.window.is_open()
        && !draft.findings.hooks.lacks_answers
    {
        draft.state.started_at = Some(ctx.now);
        draft.state.warn_of(versions::before_upgrade(draft, ctx));
    }
    if draft.state.started_at.is_none() {
        let unanswered =
            checks::failing(draft).map(checks::waiting).or(draft.findings.hooks.template.clone());
        let unanswered = if draft.findings.stalled.is_none() { unanswered } else { None };
        if let Some(hold) = window::hold(draft, ctx).or(unanswered) {
            draft.waiting.hold_all(hold);
        }
        return;
    }

    // Take in what has happened since the last decision.
    remember_members(ctx, &mut draft.state);
    targets::skip_deleted_nodes(&draft.targets.selection, ctx, &mut draft.state);
    finish_up_to_date(draft, ctx);
    operators::retry(known, ctx, &mut draft.state);
    owners::count_evictions(ctx, &mut draft.state);
    warn::about_cut_off_work(draft, ctx);

    // Advance the nodes in progress.
    in_progress::step_nodes(draft, ctx);
    jobs::follow_up(known, ctx, &mut draft.state);

    // Record what the gates read.
    targets::count_nodes(draft);
    follow_new_nodes(draft, ctx);
    draft.state.checks_from = checks::counted_from(draft, ctx);
    late_failures::list(known, ctx, &mut draft.state);
    draft.findings.canary = canary_watch::observe(known, ctx, &mut draft.state);
    let back = owners::update(&known.plan.spec, ctx, &draft.pods, &mut draft.state);
    if !back.is_empty() {
        warn::about_shared_nodes(ctx, &mut draft.state, &back);
    }
    moved_owners::wake_when_available(draft, ctx);
    let room = predictions::compare(draft, ctx);
    draft.state.predictions = room.predictions;
    draft.state.warn_of(room.warning);
    draft.findings.health = NodeHealth::of(ctx.cluster, &draft.state, &draft.plan.spec);

    // Start the next nodes, or end the run.
    if !plan_end::end_early(draft, ctx) && draft.findings.stalled.is_none() {
        start::start_nodes(draft, ctx);
    }
    plan_end::end(draft, ctx);
    if matches!(draft.state.finished, Some((_, PlanPhase::Completed))) {
        draft.state.new_nodes = None;
    }
    if draft.state.finished.is_some() {
        draft.state.warn_of(selected_nodes::added_later(draft, ctx));
        let moved = moved_owners::sorted(&draft.state.moved);
        warn::about_shared_nodes(ctx, &mut draft.state, &moved);
    }
}

/// Begins the watch of new nodes before the first start. Looks at them again when an old node has just ended, because its successor counts
/// from then on.
fn follow_new_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if !draft.plan.spec.expects_new_nodes() {
        return;
    }
    let has_ended = draft.state.nodes.values().any(|state| state.finished_at == Some(ctx.now));
    let is_first = draft.state.new_nodes.is_none();
    let next = draft.pending_nodes().next().and_then(|name| ctx.cluster.node(name));
    if is_first && let Some(node) = next {
        new_nodes::note_old_node(ctx, node, &mut draft.state.new_nodes);
    }
    if is_first || has_ended {
        prepare::watch_new_nodes(draft, ctx);
    }
}

/// Starts the next run if it is due, and the last one holds no node any more.
fn start_next_run(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let holds_nodes = ctx.found.claimed.contains_key(draft.uid());
    if draft.is_next_run_due()
        && draft.state.finished.is_some()
        && !holds_nodes
        && draft.findings.stalled.is_none()
    {
        let warning = standing::outdated_image(draft, ctx);
        let number = draft.state.run.checked_add(1).unwrap_or(1);
        let old = std::mem::take(&mut draft.state);
        draft.state = PlanState {
            run: number,
            last: old.last,
            missing: old.missing,
            moved: old.moved,
            surges: old.surges,
            job_attempts: old.job_attempts,
            maintained: old.maintained,
            worse_nodes: old.worse_nodes,
            new_nodes: old.new_nodes,
            last_success: old.last_success,
            ..PlanState::default()
        };
        draft.state.warn_of(warning.map(|text| Problem::warning(WarningReason::NewNodesNeedPlan, text)));
    }
}

fn finish_healthy_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    for node in no_work::healthy_nodes(draft, ctx).into_iter().chain(no_work::booted_nodes(draft, ctx)) {
        draft.state.started_at.get_or_insert(ctx.now);
        let next = Next::UpToDate("the node is healthy, and needs no more work".to_owned());
        transition::apply(&mut draft.state, &node.name, NodeState::pending(&node.uid), next, ctx.now);
    }
}

fn finish_up_to_date(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let nodes = no_work::needing_no_upgrade(draft, ctx);
    draft.state.warn_of(versions::newer_than_target(&draft.plan.spec, &nodes));
    for node in nodes {
        let next = Next::UpToDate(messages::up_to_date(&node.kubelet_version));
        transition::apply(&mut draft.state, &node.name, NodeState::pending(&node.uid), next, ctx.now);
    }
}

/// Remembers how many members the control plane has when a run starts.
pub fn remember_members(ctx: &Context<'_>, plan_state: &mut PlanState) {
    let members = i32::try_from(ctx.cluster.control_plane_nodes().count()).ok();
    plan_state.control_plane_members =
        plan_state.control_plane_members.or(members.filter(|count| *count > 0));
}
