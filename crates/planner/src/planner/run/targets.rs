//! Finds the nodes of a run.

use std::sync::Arc;

use drainplan_model::api::{NodeReason, StallReason, compose};
use drainplan_model::cluster::Text;

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::lifecycle;
use crate::planner::needs::selection::{RemainingNodes, Selection};
use crate::planner::needs::survey::Survey;
use crate::planner::node_step::transition::{self, Next};
use crate::planner::order::upgrades;
use crate::planner::stored::plan_state::{NodeState, PlanState};
use crate::planner::{cordon, messages};

/// Finds the nodes that need a plan, and stalls the plan if it must not act on that.
pub fn find_needs(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let spec = &draft.plan.spec;
    if let Some(problem) = spec.signal_problem() {
        draft.stall(StallReason::InvalidSpec, problem);
        return;
    }
    if !spec.has_needs() {
        return;
    }
    let survey = survey(draft, ctx);
    survey.changes_at.into_iter().for_each(|at| ctx.wake(at));
    if !draft.is_preflight() {
        let records = survey.records.iter().take(lifecycle::results::MAX_RECORDS);
        let patches = records.filter_map(|(name, record)| {
            Some(cordon::results::store(record.clone(), ctx.cluster.node(name)?, draft.name()))
        });
        let patches: Vec<_> = patches.collect();
        draft.actions.requests.extend(patches);
    }
    let has_run = draft.state.started_at.is_some() && draft.state.finished.is_none();
    if survey.selected == 0
        && spec.is_standing()
        && spec.nodes.selector.is_some()
        && !spec.nodes.may_be_none()
        && !has_run
    {
        draft.stall(StallReason::NoNodes, messages::no_nodes(&spec.nodes));
    }
    let limit = spec.max_signalled(survey.selected);
    if survey.faulty.len() > limit && (draft.state.finished.is_none() || spec.is_standing()) {
        let message = messages::too_many_signals(&survey.faulty, &survey.kept_out, survey.selected, limit);
        draft.stall(StallReason::TooManySignals, message);
        draft.state.idle_since = None;
    } else if spec.may_keep_nodes_out() && survey.kept_out.len() >= limit && !survey.wanted.is_empty() {
        draft.stall(StallReason::TooManySignals, messages::too_many_kept_out(&survey.kept_out, limit));
        draft.state.idle_since = None;
    }
    draft.targets.needs = Some(survey);
}

fn survey(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Arc<Survey> {
    let known = ctx.cache.needs.entry(draft.uid().to_owned()).or_default();
    let (read, has_changed) = known.watched.update(draft.plan, ctx.cluster);
    known.visited += read;
    let still_holds = |(of, survey): &(Arc<PlanState>, Arc<Survey>)| {
        Arc::ptr_eq(of, &draft.known.state)
            && !has_changed
            && !survey.is_momentary
            && survey.changes_at.is_none_or(|at| ctx.now < at)
    };
    let (_, survey) = known.survey.take().filter(still_holds).unwrap_or_else(|| {
        known.visited += known.watched.nodes.len();
        (
            Arc::clone(&draft.known.state),
            Arc::new(Survey::of(draft.plan, draft.written, draft.is_preflight(), &known.watched, ctx.now)),
        )
    });
    known.survey = Some((Arc::clone(&draft.known.state), Arc::clone(&survey)));
    survey
}

/// More nodes do not fit into a status.
const MAX_NODES: usize = 5000;

pub fn select_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    draft.targets.selection = ctx.cache.selections.select(draft.plan, ctx.cluster, draft.state.started_at);
    draft.targets.remaining = ctx.cache.selections.remaining(draft.plan, &draft.state.unlisted);
    narrow(draft, ctx);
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
pub fn count_nodes(draft: &mut PlanDraft<'_>) {
    draft.targets.total = draft.state.node_count() + draft.pending_count();
}

/// Skips nodes that were deleted before the start of the run.
pub fn skip_deleted_nodes(selection: &Selection, ctx: &Context<'_>, plan_state: &mut PlanState) {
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

/// Leaves only those pending nodes in the run that need maintenance. A node that was started is finished whatever its signal does.
pub fn narrow(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let Some(needs) = &draft.targets.needs else { return };
    if draft.is_preflight() && (draft.repeats() || !draft.findings.window.is_open()) {
        // Any node may need maintenance by the time it runs.
        return;
    }
    let has_workers = !upgrades::leaves_workers_to_next_run(draft, ctx);
    let is_in_run = |name: &&Text| {
        draft.targets.remaining.contains(name) && (has_workers || ctx.cluster.is_control_plane(name))
    };
    let by_name: Vec<_> = needs.wanted.keys().filter(is_in_run).cloned().collect();
    let mut in_order = by_name.clone();
    in_order.sort_by_key(|name| draft.targets.selection.position(name));
    draft.targets.remaining = Arc::new(RemainingNodes { by_name, in_order });
}
