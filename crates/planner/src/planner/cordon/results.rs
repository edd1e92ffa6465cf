//! The patches of the annotation in which repeating plans store their last result.

use drainplan_model::api::names;
use drainplan_model::cluster::{Node, Text};
use jiff::Timestamp;

use super::node_patch::Patch;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::stored::last_result::{Outcome, Record, all};

/// Returns the patch that stores the result of a plan.
pub fn store(record: Record, node: &Node, plan: &str) -> Request {
    let value = record.beside_others(node, plan);
    let mut patch = Patch::of(node);
    patch.annotate(names::LAST_RESULT, &value);
    patch.into_request(NodeChange::Record { value })
}

/// Ends the records that keep a node out. Otherwise their plans would take the uncordon for the decision of a person.
pub fn end_keeping_out(patch: &mut Patch<'_>, node: &Node) {
    let mut records = all(node);
    for record in records.values_mut().filter(|record| record.result.keeps_out()) {
        *record = Record::new(Outcome::Done, record.at);
    }
    if !records.is_empty() {
        patch.annotate_json(names::LAST_RESULT, &records);
    }
}

/// Ends the records of failed maintenances. A plan that keeps the node cordoned by its spec goes on doing that.
///
/// A plan leaves a node alone for a day after its own work. A person who returns the node has not done that work.
pub fn end_failures(patch: &mut Patch<'_>, node: &Node, now: Timestamp, is_by_itself: bool) {
    let mut records = all(node);
    for (plan, record) in &mut records {
        let names_plan = |key| node.annotations.get(key).is_some_and(|by: &Text| **by == **plan);
        if record.result == Outcome::MaintenanceFailed
            || (record.result.keeps_out() && names_plan(names::LEFT_CORDONED))
        {
            *record = if names_plan(names::KEPT_CORDONED) {
                Record::new(Outcome::KeptOut, now)
            } else if is_by_itself {
                Record::done(node, now)
            } else {
                Record::new(Outcome::Done, now)
            };
        }
    }
    if !records.is_empty() {
        patch.annotate_json(names::LAST_RESULT, &records);
    }
}

/// Ends that day for a node that a person accepts in service.
pub fn forget_return(patch: &mut Patch<'_>, node: &Node, plan: &str) {
    if let Some(record) = Record::on(node, plan).filter(|record| record.back.is_some()) {
        patch.annotate(names::LAST_RESULT, &Record { back: None, ..record }.beside_others(node, plan));
    }
}
