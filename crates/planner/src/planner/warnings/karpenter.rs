//! Plans that would do better if they left their nodes to Karpenter.

use drainplan_model::api::{Problem, WaitFor, WarningReason};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::matcher;

pub fn problem(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let spec = &draft.plan.spec;
    // Karpenter does not replace a node for a fault.
    if spec.wait_for() != WaitFor::Deletion || spec.nodes.watches_faults() {
        return None;
    }
    let selects = matcher(&spec.nodes);
    let has_one = ctx.cluster.nodes().any(|node| node.is_of_karpenter() && selects(node));
    has_one
        .then(|| Problem::warning(WarningReason::EvictsBeforeKarpenter, messages::evicts_before_karpenter()))
}
