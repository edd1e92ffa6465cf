//! Puts the warnings that describe the present into the status, and takes them out again.

use super::rehearsal;
use crate::api::{NodePhase, PlanPhase, PlanWarning, WarningReason};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::kured;
use crate::planner::messages;
use crate::planner::moves::owners;
use crate::planner::stored::plan_state::{KnownPlan, PlanState};
use crate::planner::warnings::spec::of_plan;
use crate::planner::warnings::{selected_nodes, unhealthy, versions, workloads_not_back};

/// Keeps the warnings up to date that end together with their cause.
pub fn about_the_present(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if ctx.mode.mentions_spec {
        about_spec(draft, ctx);
    }
    about_unhealthy_nodes(draft, ctx);
    draft.state.set_warning(WarningReason::NodeLost, selected_nodes::last_loss(draft, ctx));
    draft.state.set_warning(WarningReason::NeedRemains, selected_nodes::need_remains(draft));
    draft.state.warn_of(selected_nodes::no_signal_limit(draft));
    draft.set_problem(WarningReason::KuredRuns, kured::problem(draft).filter(|_| draft.continues()));
    draft.notes.problems.extend(kured::left_cordons(draft, ctx));
    draft.set_problem(WarningReason::VersionTooOld, versions::too_old(draft, ctx));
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
pub fn about_workloads(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let overdue = owners::overdue(draft.known, ctx, &mut draft.state);
    let problem = workloads_not_back::problem(draft, ctx, &overdue);
    draft.state.set_warning(WarningReason::WorkloadNotBack, problem.as_ref().map(|it| it.summary.clone()));
    draft.notes.problems.extend(problem);
}

/// Keeps the warnings about the spec up to date: they end when it is corrected.
pub fn about_spec(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let warnings = of_plan(draft, ctx);
    draft.state.warnings.retain(|old| match WarningReason::parse(&old.reason) {
        Some(WarningReason::JobRunsElsewhere) if draft.findings.hooks.template.is_some() => true,
        Some(
            WarningReason::ScheduleMatchesEitherDay
            | WarningReason::ConcurrencyLimited
            | WarningReason::JobRunsElsewhere,
        ) => warnings.iter().any(|(_, message)| *message == old.message),
        _ => true,
    });
    draft.state.warn_of(warnings);
    about_order(draft.known, ctx, &mut draft.state);
}

/// Says once in a run what the fastest order would save. The status keeps the hint, until the plan has that order or a failure.
fn about_order(known: &KnownPlan, ctx: &Context<'_>, state: &mut PlanState) {
    let is_hint = |warning: &PlanWarning| warning.reason == WarningReason::FasterOrder.as_str();
    let has_failure = state.count(NodePhase::Failed) > 0
        || state.finished.is_some_and(|(_, phase)| phase == PlanPhase::Failed);
    if known.plan.spec.is_fastest() || has_failure {
        state.warnings.retain(|warning| !is_hint(warning));
    } else if let Some(saving) = ctx.memory.expected.get(known.uid()).and_then(|course| course.fastest_saves)
        && saving.run == state.run
        && state.started_at.is_some()
        && state.finished.is_none()
        && !state.warnings.iter().any(is_hint)
    {
        state.warn(WarningReason::FasterOrder, messages::faster_order(saving));
    }
}
