//! Sentences about what plans share.

use std::collections::BTreeSet;

use drainplan_model::api::words::{MAX_NAMES, count, list_first, plural};
use drainplan_model::cluster::{OwnerRef, Text};

/// All plans together have reached the limit of the controller.
pub fn too_many_cordoned(cordoned: &BTreeSet<Text>, limit: usize) -> String {
    let first: Vec<&Text> = cordoned.iter().take(MAX_NAMES).collect();
    format!(
        "{} {} cordoned for plans, and the controller allows {limit} (maxCordonedNodes): {}",
        count(cordoned.len(), "node"),
        plural(cordoned.len(), "is", "are"),
        list_first(&first, cordoned.len())
    )
}

/// Another plan evicts a pod of a workload that this node runs too.
pub fn other_plan_evicts(plan: &str, node: &str, namespace: &str, owner: &OwnerRef) -> String {
    format!(
        "plan {plan} first drains node {node}, which also runs {} {namespace}/{} (pace.awaitReplacements)",
        owner.kind, owner.name
    )
}

/// Another repeating plan uses a slot of this one.
pub fn slot_of_other_plan(plan: &str, node: &str, slots: usize) -> String {
    format!(
        "plan {plan} has node {node} in progress, which counts for pace.maxConcurrentNodes ({slots}) of this plan too. To go on \
         meanwhile, raise that field"
    )
}

/// Another repeating plan gets the next free slot.
pub fn turn_of_other_plan(plan: &str, node: &str) -> String {
    format!("it is the turn of plan {plan}, which drains node {node} next")
}

/// A plan may have more nodes in progress than all plans together.
pub fn limited_by_controller(limit: usize) -> String {
    format!(
        "the controller allows only {} at once, which is less than pace.maxConcurrentNodes: raise maxCordonedNodes in the chart",
        count(limit, "cordoned node")
    )
}
