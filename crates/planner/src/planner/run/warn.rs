//! Collects the warnings that describe the present, and keeps those of the run up to date.

use std::sync::Arc;

use drainplan_model::api::{MovedOwner, NodePhase, PlanPhase, Problem, ProblemReason, WarningReason};

use super::rehearsal;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::kured;
use crate::planner::messages;
use crate::planner::moves::owners;
use crate::planner::stored::plan_state::{KnownPlan, PlanState};
use crate::planner::warnings::{
    costs, extra_replicas, karpenter, selected_nodes, spec, unhealthy, versions, workloads_not_back,
};

/// Derives the warnings that end together with their cause.
pub fn about_the_present(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let mut problems = Vec::new();
    // A plan that ends keeps its status for ever.
    if draft.continues() {
        problems.extend(unhealthy::problems(draft, ctx));
        problems.extend(kured::problem(draft));
        problems.extend(karpenter::problem(draft, ctx));
    }
    problems.extend(kured::left_cordons(draft, ctx));
    problems.extend(extra_replicas::problems(&draft.state.surges, ctx.cluster));
    if ctx.mode.mentions_spec {
        problems.extend(spec::of_plan(draft, ctx));
        about_order(draft.known, ctx, &mut draft.state);
    }
    problems.extend(selected_nodes::last_loss(draft, ctx));
    problems.extend(selected_nodes::need_remains(draft));
    problems.extend(selected_nodes::no_signal_limit(draft));
    problems.extend(versions::too_old(draft, ctx));
    draft.notes.problems.append(&mut problems);
    if draft.state.finished.is_some() {
        about_shared_nodes(ctx, &mut draft.state, &[]);
    }
    if !draft.is_preflight() {
        draft.notes.foreseen = rehearsal::foresee(draft, ctx);
    }
}

/// Names the workloads that are not back, also in a plan that has ended.
pub fn about_workloads(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let overdue = owners::overdue(draft.known, ctx, &mut draft.state);
    draft.notes.problems.extend(workloads_not_back::problem(draft, ctx, &overdue));
}

/// Adds the latest evictions to the work that the run has cut off.
pub fn about_cut_off_work(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if let Some(problem) = costs::cut_off_work(&draft.state, ctx) {
        draft.state.warnings.retain(|old| !old.has(ProblemReason::WorkCutOff));
        draft.state.warn_of([problem]);
    }
}

/// Adds those of the moved workloads whose replicas share a node, and drops the ones that have spread again.
pub fn about_shared_nodes(ctx: &Context<'_>, state: &mut PlanState, moved: &[Arc<MovedOwner>]) {
    let earlier = state.warnings.extract_if(.., |it| it.has(ProblemReason::ReplicasShareNode)).next();
    state.warn_of(costs::shared_nodes(state, ctx, earlier.as_ref(), moved));
}

/// Says once in a run what the fastest order would save. The status keeps the hint, until the plan has that order or a failure.
fn about_order(known: &KnownPlan, ctx: &Context<'_>, state: &mut PlanState) {
    let has_failure = state.count(NodePhase::Failed) > 0
        || state.finished.is_some_and(|(_, phase)| phase == PlanPhase::Failed);
    if known.plan.spec.is_fastest() || has_failure {
        state.warnings.retain(|warning| !warning.has(WarningReason::FasterOrder));
    } else if let Some(saving) = ctx.memory.expected.get(known.uid()).and_then(|course| course.fastest_saves)
        && saving.run == state.run
        && state.started_at.is_some()
        && state.finished.is_none()
    {
        state.warn_of([Problem::info(WarningReason::FasterOrder, messages::faster_order(saving))]);
    }
}
