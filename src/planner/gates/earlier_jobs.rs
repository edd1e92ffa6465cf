//! Jobs of earlier nodes that have not ended, and templates that cannot be used.

use super::hold::{Ends, Hold, Scope};
use crate::api::NodeReason;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::lifecycle::jobs;

/// Holds all nodes. The Job of an earlier node could undo the work for the next one.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let hold = |message| Hold::new(NodeReason::AwaitingJob, Scope::Plan, Ends::ByItself, message);
    jobs::left_behind(draft, ctx).map(hold).or_else(|| draft.findings.hooks.template.clone())
}
