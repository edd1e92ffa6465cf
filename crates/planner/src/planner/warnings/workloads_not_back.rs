//! The warning about workloads that have not recovered from their drain. It does not change how a run ends.

use std::sync::Arc;

use drainplan_model::api::{MovedOwner, Problem, WarningReason};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::moved_owners;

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
