//! Nodes that fail after their plan was done with them.

use drainplan_model::api::{NodePhase, NodeReason};

use crate::planner::context::Context;
use crate::planner::maintenance::record::WorkResult;
use crate::planner::messages;
use crate::planner::node_step::transition::{self, Next};
use crate::planner::stored::plan_state::{KnownPlan, PlanState};

/// Shows in the status which nodes of this run have failed after they were done.
pub fn list(known: &KnownPlan, ctx: &Context<'_>, plan_state: &mut PlanState) {
    for (name, failure) in &ctx.found.failures {
        let Some(record) = ctx.cache.records.all.get(name) else { continue };
        let Some(state) = plan_state.node(name).filter(|state| state.phase == NodePhase::Done) else {
            continue;
        };
        if !record.is_of_run(known.uid(), plan_state.run) || !failure.stalls_a_plan() {
            continue;
        }
        let next = if record.result == Some(WorkResult::RebootedLater) {
            Next::Fail(NodeReason::MaintenanceJobFailed, messages::rebooted_after_job())
        } else if record.result != Some(WorkResult::FailedLater) {
            continue;
        } else if state.is_observed() {
            Next::Fail(NodeReason::CanaryFailed, messages::canary_failed(&failure.cause.as_str().into()))
        } else {
            Next::Fail(NodeReason::FailedAfterReturn, messages::failed_after_return(&failure.cause))
        };
        let mut state = state.into_owned();
        state.set_left_cordoned(true);
        transition::apply(plan_state, name, state, next, ctx.now);
    }
}
