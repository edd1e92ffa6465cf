//! Failures that earlier releases have recorded. They keep their rules.

use jiff::Timestamp;

use super::work::Work;
use crate::api::{Canary, DrainPlanSpec, NodeReason, Repeat, after, names};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::stored::record::{Failure, NodeRecord, SETTLING};

/// Before there were records, only the status of its plan had the baseline of a failed node.
pub fn complete_from_status(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    if node.annotations.contains_key(names::MAINTENANCE) {
        return;
    }
    let Some(known) = ctx.plan_named(&record.plan) else { return };
    let Some(state) = known.state.nodes.get(&node.name) else { return };
    if !state.maintenance_failed() || *state.uid != *node.uid {
        return;
    }
    *record =
        Work { spec: &known.plan.spec, state, claim: &known.claim_for(state) }.end(ctx, node, None, true);
    record.last_failure = None;
    if let Some(failure) = &mut record.failure {
        failure.kind = None;
        failure.recovers_after = (!state.ended_by(NodeReason::MaintenanceJobFailed)).then_some(SETTLING);
    }
}

/// Whether its own plan goes on when the node of such a failure is healthy. The cordon stays until that plan takes the node again.
pub fn may_recover(spec: &DrainPlanSpec, failure: &Failure) -> bool {
    failure.recovers_after.is_some() && spec.repeat == Some(Repeat::EachWindow)
}

/// Returns when that plan goes on, if the node stays healthy.
pub fn recovers_at(spec: &DrainPlanSpec, failure: &Failure) -> Option<Timestamp> {
    let time = failure.recovers_after?.max(spec.canary().map(Canary::soak).unwrap_or_default());
    Some(after(failure.stable?.since, time))
}
