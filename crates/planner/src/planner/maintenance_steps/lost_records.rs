//! A failed node without its record. Its failure has no known `kind`, so nothing tells whether it may end by itself. It has
//! `recovers_after` instead: a plan with `repeat: EachWindow` goes on when the node has been healthy for that long, and the cordon stays
//! until the plan takes the node again.

use drainplan_model::api::{NodeReason, names};
use drainplan_model::cluster::Node;

use super::write::work::Work;
use crate::planner::context::Context;
use crate::planner::maintenance::record::{Failure, FailureKind, NodeRecord, SETTLING};
use crate::planner::maintenance::status::Conclusion;

/// Fills in the record of a failed node that has none. Only the status of its plan says what worked before.
pub fn complete_from_status(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    if !node.annotations.contains_key(names::MAINTENANCE)
        && let Some(complete) = from_status(ctx, node, &record.plan)
    {
        *record = complete;
    }
}

fn from_status(ctx: &Context<'_>, node: &Node, plan: &str) -> Option<NodeRecord> {
    let known = ctx.plan_named(plan)?;
    let state =
        known.state.nodes.get(&node.name).filter(|it| it.maintenance_failed() && *it.uid == *node.uid)?;
    let work = Work { spec: &known.plan.spec, state, claim: &known.claim_for(state) };
    let record = work.end(ctx, node, None, (Conclusion::Failed, true));
    // The health of a node says nothing about a Job that has failed.
    let recovers_after = (!state.ended_by(NodeReason::MaintenanceJobFailed)).then_some(SETTLING);
    let failure =
        record.failure.map(|failure| Failure { kind: FailureKind::Unknown, recovers_after, ..failure });
    // The node may have changed since its failure, so its versions do not show which update has failed.
    Some(NodeRecord { failure, last_failure: None, ..record })
}
