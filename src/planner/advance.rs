//! The steps of one plan in one decision: everything but the choice of evictions, which all plans share.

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
use super::state::selection::Selection;
use super::windows::calendar::Calendar;
use super::windows::window_state::WindowState;
use crate::api::{AfterDrain, NodeReason, StallReason, WarningReason, compose};
use crate::cluster::Text;

/// More nodes do not fit into a status.
const MAX_NODES: usize = 5000;

/// Advances one plan.
pub fn advance<'a>(ctx: &mut Context<'_>, known: &'a KnownPlan) -> PlanDraft<'a> {
    let mut draft = PlanDraft::of(known);
    jobs::observe(&known.plan.spec, ctx, &mut draft.state);
    if known.is_being_deleted() {
        in_progress::step_nodes(&mut draft, ctx);
        jobs::follow_up(known, ctx, &mut draft.state);
    } else if !known.plan.has_ended() {
        look_around(&mut draft, ctx);
        record_last_run(&mut draft, ctx);
        draft.findings.standby = draft.stands_by().then(|| standing::standby(&draft, ctx)).flatten();
        start_next_run(&mut draft, ctx);
        let has_no_run = draft.stands_by() && !(draft.is_next_run_due() && draft.findings.stalled.is_none());
        if draft.state.finished.is_none() && !has_no_run {
            work(&mut draft, ctx);
        }
        about_the_present(&mut draft, ctx);
        workloads_not_back::start_patience(ctx, &mut draft.state);
    }
    about_workloads(&mut draft, ctx);
    draft.actions.requests.extend(job_requests::due(&draft, ctx));
    draft.actions.requests.extend(release::release_nodes(&draft, ctx));
    draft
}

/// Finds out whether the plan may work. The first cause that stalls it is reported.
fn look_around(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    check_spec(draft, ctx);
    read_hooks(draft, ctx);
    check_names(draft, ctx);
    if draft.is_between_runs() {
        moved_owners::forget_recovered(ctx, &mut draft.state);
    }
    if draft.state.finished.is_some() || draft.stands_by() {
        check_hooks(draft);
    }
    needs::observe(draft, ctx);
    find_stops(draft, ctx);
}

fn read_hooks(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let answers = check_queries::answers(draft, ctx);
    draft.findings.hooks = answers.hooks;
    draft.actions.requests.extend(answers.requests);
    if let Some(why) = answers.invalid {
        draft.stall(StallReason::InvalidSpec, why);
    }
}

/// Stalls the plan for a wrong expression or template.
fn check_hooks(draft: &mut PlanDraft<'_>) {
    if let Some(why) = check_queries::why_invalid(draft) {
        draft.stall(StallReason::InvalidSpec, why);
    }
}

/// Finds the nodes that may have got a bad update.
fn find_stops(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let (found, passed_over) = stops::find(draft, ctx);
    draft.findings.stops = found;
    draft.state.set_warning(WarningReason::FailurePassedOver, passed_over);
    draft.set_problem(WarningReason::RecordUnreadable, stops::unreadable_records(draft, ctx));
    losses::follow(draft.known, ctx, &mut draft.state);
    if let Some(stop) = losses::of_loss(draft, ctx) {
        draft.findings.stops.insert(0, stop);
    }
    if let Some(why) = stops::prevents_run(draft, ctx) {
        draft.stall(StallReason::NodeNotBack, why);
    }
}

/// Stores failures on their nodes. A standing plan starts its next run only when all nodes have their result.
fn record_last_run(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let patches = standing::record_failures(draft, ctx);
    let has_ended = draft.written.finished.is_some() && !ctx.found.claimed.contains_key(draft.uid());
    if draft.plan.spec.is_standing() && patches.is_empty() && has_ended {
        draft.state.recorded_run = Some(draft.written.run);
    }
    draft.actions.requests.extend(patches);
}

/// Keeps the warnings up to date that end together with their cause.
fn about_the_present(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if ctx.mode.mentions_spec {
        warnings::about_spec(draft, ctx);
    }
    about_unhealthy_nodes(draft, ctx);
    draft.state.set_warning(WarningReason::NodeLost, losses::last_loss(draft, ctx));
    draft.state.set_warning(WarningReason::NeedRemains, needs::need_remains(draft));
    draft.state.warn_of(needs::no_signal_limit(draft));
    draft.set_problem(WarningReason::KuredRuns, kured::problem(draft, ctx));
    if !draft.is_preflight() {
        draft.notes.foreseen = rehearsal::foresee(draft, ctx);
        draft.state.warnings.retain(|warning| !warning.is_of_rehearsal());
        draft.state.warnings.append(&mut draft.notes.foreseen.warnings);
    }
}

fn about_unhealthy_nodes(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let problems = unhealthy::problems(draft, ctx);
    let nodes: Vec<&String> = problems.iter().flat_map(|problem| &problem.nodes).collect();
    draft.state.set_warning(WarningReason::WatchedNodeUnhealthy, messages::watched_nodes_unhealthy(&nodes));
    // A plan that ends keeps its status for ever.
    if draft.continues() {
        draft.notes.problems.extend(problems);
    }
}

/// Keeps the warning about workloads that are not back up to date, also in a plan that has ended.
fn about_workloads(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let overdue = workloads_not_back::overdue(draft.known, ctx, &mut draft.state);
    let problem = workloads_not_back::problem(draft, ctx, &overdue);
    draft.state.set_warning(WarningReason::WorkloadNotBack, problem.as_ref().map(|it| it.summary.clone()));
    draft.notes.problems.extend(problem);
}

/// Advances the nodes of a run that has not ended. The gates of the next node read what all steps before them have recorded.
fn work(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let known = draft.known;
    select_nodes(draft, ctx);
    check_hooks(draft);
    if draft.is_preflight() {
        preflight::check_nodes(draft, ctx);
        return;
    }
    finish_healthy_retries(draft, ctx);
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
        let unanswered = || checks::failing(draft).map(checks::waiting);
        let unanswered = unanswered()
            .or(draft.findings.hooks.template.clone())
            .filter(|_| draft.findings.stalled.is_none());
        if let Some(hold) = window::hold(draft, ctx).or(unanswered) {
            draft.waiting.hold_all(hold);
        }
        return;
    }

    // Take in what has happened since the last decision.
    control_plane::remember_members(ctx, &mut draft.state);
    skip_deleted_nodes(&draft.targets.selection, ctx, &mut draft.state);
    finish_up_to_date(draft, ctx);
    operators::retry(known, ctx, &mut draft.state);
    moved_owners::count_evictions(ctx, &mut draft.state);

    // Advance the nodes in progress.
    in_progress::step_nodes(draft, ctx);
    jobs::follow_up(known, ctx, &mut draft.state);

    // Record what the gates read.
    count_nodes(draft);
    draft.state.checks_from = checks::counted_from(draft, ctx);
    stops::list_late_failures(known, ctx, &mut draft.state);
    draft.findings.canary = canary::observe(known, ctx, &mut draft.state);
    moved_owners::update(&known.plan.spec, ctx, &draft.pods, &mut draft.state);
    moved_owners::wake_when_available(draft, ctx);
    let room = predictions::compare(draft, ctx);
    draft.state.predictions = room.predictions;
    draft.state.warn_of(room.warning);
    let movable = draft.actions.movable(&draft.pods);
    surge::update(known, ctx, &movable, &mut draft.state, &mut draft.actions.requests);
    draft.findings.health = NodeHealth::of(ctx.cluster, &draft.state, &draft.plan.spec);

    // Start the next nodes, or end the run.
    if !plan_end::end_early(draft, ctx) && draft.findings.stalled.is_none() {
        start::start_nodes(draft, ctx);
    }
    plan_end::end(draft, ctx);
    if draft.state.finished.is_some() {
        draft.state.warn_of(warnings::added_later(draft, ctx));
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
            draft.findings.window = WindowState::at(ctx.now, &calendar);
            draft.findings.window.changes().for_each(|change| ctx.wake(change));
            if draft.findings.window.is_never_open() {
                messages::awaiting_window(false, None)
            } else if draft.repeats()
                && !draft.plan.spec.is_standing()
                && draft.findings.window.never_closes()
            {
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
    let is_new = draft.known.has_new_spec();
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
        draft.findings.stalled.get_or_insert(stall);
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
    draft.targets.selection = ctx.cache.selections.select(draft.plan, ctx.cluster, draft.state.started_at);
    draft.targets.remaining = ctx.cache.selections.remaining(draft.plan, &draft.state.unlisted);
    needs::narrow(draft);
    count_nodes(draft);
    if draft.targets.total > MAX_NODES {
        draft.stall(StallReason::TooManyNodes, messages::too_many_nodes(draft.targets.total, MAX_NODES));
    }
    if draft.targets.selection.is_empty()
        && draft.state.node_count() == 0
        && !draft.plan.spec.nodes.may_be_none()
    {
        draft.stall(StallReason::NoNodes, messages::no_nodes(&draft.plan.spec.nodes));
    }
}

/// Counts the nodes that percentages refer to. A node that is no longer selected counts until its step gives it up.
fn count_nodes(draft: &mut PlanDraft<'_>) {
    draft.targets.total = draft.state.node_count() + draft.pending_count();
}

/// Skips nodes that were deleted before the start of the run.
fn skip_deleted_nodes(selection: &Selection, ctx: &Context<'_>, plan_state: &mut PlanState) {
    let missing = plan_state.missing.clone();
    let existed = |name: &&Text| !missing.contains(&***name);
    for name in selection.missing.iter().filter(existed) {
        if plan_state.node(name).is_none() {
            let next = Next::Skip(
                NodeReason::NodeGone,
                compose!("there is no node {name} that existed when the plan started"),
            );
            transition::apply(plan_state, name, NodeState::default(), next, ctx.now);
        }
    }
}

fn finish_healthy_retries(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    for node in retry::healthy_nodes(draft, ctx) {
        draft.state.started_at.get_or_insert(ctx.now);
        let next = Next::UpToDate("the node is healthy, and needs no more work".to_owned());
        transition::apply(&mut draft.state, &node.name, NodeState::pending(&node.uid), next, ctx.now);
    }
}

fn finish_up_to_date(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let nodes = versions::needing_no_upgrade(draft, ctx);
    draft.state.warn_of(versions::newer_than_target(&draft.plan.spec, &nodes));
    for node in nodes {
        let next = Next::UpToDate(messages::up_to_date(&node.kubelet_version));
        transition::apply(&mut draft.state, &node.name, NodeState::pending(&node.uid), next, ctx.now);
    }
}
