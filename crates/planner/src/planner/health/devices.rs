//! Extended resources and the devices of ResourceSlices. A node whose driver does not load after an update is Ready, and has none of them.

use std::collections::BTreeMap;

use drainplan_model::api::DrainPlanSpec;
use drainplan_model::cluster::{Cluster, Devices, Node, Resources};

use crate::planner::messages;

/// How many resources of a node a status remembers.
pub const MAX_RESOURCES: usize = 16;

/// Returns the resources that a node must have again after its maintenance.
pub fn record(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node) -> BTreeMap<String, i64> {
    let published = cluster.devices().published.as_ref().and_then(|nodes| nodes.get(&node.name));
    let of_drivers =
        published.into_iter().flat_map(Resources::iter).map(|(driver, amount)| (driver, amount / 1000));
    let present = node
        .extended_resources()
        .chain(of_drivers)
        .filter(|(_, amount)| spec.awaits_node_pods() && *amount > 0);
    present.take(MAX_RESOURCES).map(|(name, amount)| (name.to_string(), amount)).collect()
}

/// Describes the resources of which a node has less than before.
pub fn missing(
    cluster: &Cluster,
    node: &Node,
    before: &BTreeMap<String, i64>,
) -> impl Iterator<Item = String> {
    before.iter().filter_map(|(name, before)| {
        if is_driver(name) {
            return missing_of_driver(cluster.devices(), node, name, *before);
        }
        let now = node.allocatable.amount(name) / 1000;
        (now < *before).then(|| messages::devices_missing(name, now, *before))
    })
}

/// Whether a name is that of a driver. The name of an extended resource has a slash.
pub fn is_driver(name: &str) -> bool {
    !name.contains('/')
}

fn missing_of_driver(devices: &Devices, node: &Node, driver: &str, before: i64) -> Option<String> {
    if devices.is_outdated {
        return Some(messages::devices_unread(driver));
    }
    let now = devices.published.as_ref()?.get(&node.name).map_or(0, |drivers| drivers.amount(driver) / 1000);
    (now < before).then(|| messages::devices_missing(&format!("devices of {driver}"), now, before))
}
