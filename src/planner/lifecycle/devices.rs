//! Extended resources, such as GPUs. A node whose driver does not load after an update is Ready, and has none of them.

use std::collections::BTreeMap;

use crate::api::DrainPlanSpec;
use crate::cluster::Node;
use crate::planner::messages;

/// How many resources of a node a status remembers.
const MAX_RESOURCES: usize = 16;

/// Returns the resources that a node must have again after its maintenance.
pub fn record(spec: &DrainPlanSpec, node: &Node) -> BTreeMap<String, i64> {
    let present = node.extended_resources().filter(|(_, amount)| spec.awaits_node_pods() && *amount > 0);
    present.take(MAX_RESOURCES).map(|(name, amount)| (name.to_string(), amount)).collect()
}

/// Describes the resources of which a node has less than before.
pub fn missing(node: &Node, before: &BTreeMap<String, i64>) -> impl Iterator<Item = String> {
    before.iter().filter_map(|(name, before)| {
        let now = node.allocatable.amount(name) / 1000;
        (now < *before).then(|| messages::devices_missing(name, now, *before))
    })
}
