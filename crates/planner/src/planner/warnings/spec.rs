//! Fields of a spec that do not mean what they seem to.

use drainplan_model::api::{DrainPlanSpec, IntOrPercent, Problem, WarningReason};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// Returns the warnings about fields that do not mean what they seem to, for a plan with so many nodes.
#[must_use]
pub fn of_spec(spec: &DrainPlanSpec, selected: usize) -> Vec<Problem> {
    let mut warnings = Vec::new();
    let most = DrainPlanSpec::MAX_CONCURRENT_NODES;
    let written = spec.pace.as_ref().and_then(|pace| pace.max_concurrent_nodes.as_ref());
    if let Some(written) = written.filter(|written| written.of(selected) > Some(most)) {
        let written = match written {
            IntOrPercent::Int(number) => &number.to_string(),
            IntOrPercent::Percent(text) => text,
        };
        let warning = format!(
            "pace.maxConcurrentNodes is {written}, but a plan has at most {most} nodes in progress: lower it, or write several plans"
        );
        warnings.push(Problem::warning(WarningReason::ConcurrencyLimited, warning));
    }
    warnings
}

/// Returns the warnings about the spec of a plan in this cluster.
pub fn of_plan(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Problem> {
    let last_run = if draft.is_between_runs() { draft.plan.status.as_ref() } else { None };
    let of_last_run = last_run.and_then(|status| usize::try_from(status.node_counts.as_ref()?.total).ok());
    let selected = draft.targets.needs.as_ref().map(|needs| needs.selected);
    let selected = selected.or(of_last_run).unwrap_or(draft.targets.total);
    let mut warnings = of_spec(&draft.plan.spec, selected);
    if draft.plan.spec.max_concurrent_nodes(selected).min(selected) > ctx.max_cordoned() {
        warnings.push(Problem::warning(
            WarningReason::ConcurrencyLimited,
            messages::limited_by_controller(ctx.max_cordoned()),
        ));
    }
    warnings
}
