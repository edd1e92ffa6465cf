//! The cordon of a failure that begins or ends without a claim.

use drainplan_model::api::names;
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use super::node_patch::Patch;
use super::release::{drop_other_keepers, store_details};
use super::results;
use crate::planner::context::Context;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::maintenance::record::NodeRecord;
use crate::planner::stored::keepers::{self, Keeper};
use crate::planner::stored::last_result::{Outcome, Record};
use crate::planner::stored::marks;
use crate::planner::stored::seconds::as_stored;

/// A failed node whose cordon can be lifted.
pub struct Recovered {
    /// The record that it gets then.
    pub record: NodeRecord,
    /// Whether the requested work has brought it back, and no person.
    pub is_by_itself: bool,
}

/// Cordons a node that has broken after its claim had ended. The claim of another plan stays, and inherits this cordon.
pub fn leave_cordoned(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> Request {
    let plan = record.failure.as_ref().map_or(&record.plan, |failure| &failure.plan);
    let earlier = keepers::of(node);
    let mut patch = Patch::of(node);
    if earlier.is_empty() {
        patch.remove(&keepers::MARKS);
    }
    if Claim::on(node).is_none() {
        patch.remove_work(&marks::FOR_AUTOSCALERS);
    }
    if record.holds_plans() {
        patch.keep_autoscalers_away();
    }
    if let Some(failure) = &record.failure
        && ctx.plan_named(plan).is_some_and(|known| known.plan.spec.is_standing())
    {
        let result = Record {
            spec: failure.spec.clone(),
            ..Record::new(Outcome::MaintenanceFailed, as_stored(ctx.now).0)
        };
        patch.annotate(names::LAST_RESULT, &result.beside_others(node, plan));
    }
    patch.annotate_json(names::MAINTENANCE, record);
    patch.annotate_if_absent(names::LEFT_CORDONED, plan);
    store_details(&mut patch, node, &earlier, ctx.now, Vec::new(), false);
    patch.set_cordon(true);
    patch.into_request(NodeChange::LeaveCordoned { plan: plan.to_owned() })
}

/// Lifts the cordon of a node that has recovered, unless it has another keeper.
pub fn lift(node: &Node, recovered: &Recovered, now: Timestamp) -> Request {
    let change = if other_keepers(node).is_empty() { NodeChange::Uncordon } else { NodeChange::Release };
    without_failure(node, recovered, now).into_request(change)
}

/// Returns the patch that takes the failure from the keepers of a cordon, and stores a record.
pub fn without_failure<'n>(node: &'n Node, recovered: &Recovered, now: Timestamp) -> Patch<'n> {
    let Recovered { record, is_by_itself } = recovered;
    let remaining = other_keepers(node);
    let mut patch = Patch::of(node);
    patch.remove_work(if record.holds_plans() { &marks::FOR_AUTOSCALERS } else { &[] });
    drop_other_keepers(&mut patch, node, &remaining);
    results::end_failures(&mut patch, node, as_stored(now).0, *is_by_itself);
    patch.annotate_json(names::MAINTENANCE, record);
    patch.set_cordon(!remaining.is_empty());
    patch
}

fn other_keepers(node: &Node) -> Vec<Keeper<'_>> {
    let mut all = keepers::of(node);
    all.retain(|keeper| !matches!(keeper, Keeper::Failure { .. }));
    all
}
