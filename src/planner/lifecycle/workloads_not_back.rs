//! The warning about workloads that have not recovered from their drain. It does not change how a run ends.

use std::sync::Arc;

use jiff::SignedDuration;

use crate::api::{MovedOwner, Problem, WarningReason, after};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::moved_owners;
use crate::planner::state::plan_state::{KnownPlan, PlanState};
use crate::planner::state::seconds::as_stored;

/// How long a workload may take after its last node, beside its `minReadySeconds`.
const PATIENCE: SignedDuration = SignedDuration::from_mins(10);

/// Starts the time of the workloads that are not back, once no node is in progress.
pub fn start_patience(ctx: &Context<'_>, plan_state: &mut PlanState) {
    if plan_state.in_progress().next().is_none() {
        for owner in plan_state.moved.values_mut().filter(|owner| owner.finished_at.is_none()) {
            Arc::make_mut(owner).finished_at = Some(as_stored(ctx.now));
        }
    }
}

/// Returns the workloads whose time has passed, each with the number of pods that it needs. A plan that has ended forgets those that are back.
pub fn overdue(
    known: &KnownPlan,
    ctx: &Context<'_>,
    plan_state: &mut PlanState,
) -> Vec<(Arc<MovedOwner>, i32)> {
    let mut overdue: Vec<(Arc<MovedOwner>, i32)> = Vec::new();
    let has_ended = known.plan.has_ended();
    plan_state.moved.retain(|_, owner| {
        let patience = || PATIENCE + moved_owners::min_ready(ctx.cluster, &owner.uid);
        if owner.finished_at.as_ref().is_none_or(|at| ctx.is_before(after(at.0, patience()))) {
            return true;
        }
        let awaited = moved_owners::awaited_pods(ctx, owner);
        overdue.extend(awaited.map(|awaited| (Arc::clone(owner), awaited)));
        // A pod that the workload loses later is not the plan's doing.
        awaited.is_some() || !has_ended
    });
    overdue
}

/// Names the overdue workloads, and says what the first one lacks.
pub fn problem(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    overdue: &[(Arc<MovedOwner>, i32)],
) -> Option<Problem> {
    let (first, awaited) = overdue.first()?;
    let name =
        |(owner, _): &(Arc<MovedOwner>, i32)| format!("{} {}/{}", owner.kind, owner.namespace, owner.name);
    let objects: Vec<String> = overdue.iter().map(name).collect();
    let lacks = ctx.explainer.lacks(&moved_owners::reference(first), *awaited);
    let holds_next_node = draft.continues() && draft.plan.spec.awaits_replacements();
    let new = if holds_next_node { Problem::error } else { Problem::warning };
    Some(Problem {
        summary: messages::workloads_not_back(&objects),
        objects,
        since: first.finished_at.clone(),
        ..new(
            WarningReason::WorkloadNotBack.as_str(),
            lacks.with(messages::remedies::look_at_pods(&first.namespace)),
        )
    })
}
