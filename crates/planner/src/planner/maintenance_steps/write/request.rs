//! The patch of a node that a plan waits for: its claim, its marks, its request and its label.

use drainplan_model::cluster::Claim;

use super::work::Work;
use crate::planner::cordon::claim::{self, Wanted};
use crate::planner::maintenance::record::NodeRecord;
use crate::planner::maintenance_steps::begun::has_started_job;
use crate::planner::maintenance_steps::subject::{Call, Subject};
use crate::planner::node_step::step::Step;
use crate::planner::stored::marks;

/// Adds the next patch of the node. Each relies on the status that is written.
pub fn patch(subject: Subject<'_, '_>, step: &mut Step, call: Call) {
    let Subject { draft, spec, ctx, node, .. } = subject;
    let Some(written) = draft.written.nodes.get(&node.name) else { return };
    if *written.uid != *node.uid || Claim::on(node).is_some_and(|claim| claim.uid != draft.uid()) {
        return;
    }
    // After a restart, the old deadline would fail a node that has just got its request.
    if written.maintenance.resumed_at != step.state.maintenance.resumed_at {
        return;
    }
    let request = subject.request(step, call);
    let wanted = Wanted {
        claim: subject.claim(&step.state),
        marks: marks::missing(spec, node),
        record: request.as_ref().and_then(|request| record(subject, step, &request.claim)),
        request,
        insists: spec.always_reboots(),
        has_label: call == Call::Tools || subject.keeps_label(written),
    };
    if let Some(patch) = claim::maintain(ctx.mode, node, written, wanted) {
        step.patch(draft, patch);
    }
}

/// Returns the record that the Node should have beside its request.
fn record(subject: Subject<'_, '_>, step: &Step, claim: &str) -> Option<NodeRecord> {
    let Subject { spec, ctx, node, .. } = subject;
    let mut record = Work { spec, state: &step.state, claim }.record(ctx, node, ctx.record_of(node).ok()?);
    record.begun |= has_started_job(step);
    Some(record)
}
