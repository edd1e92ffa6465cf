//! Volumes that are still attached to a node without pods.
//!
//! A VolumeAttachment can outlive its volume, and no eviction removes it then. So an attachment that nothing used at the start of the
//! drain holds the node only while the kubelet reports its volume in use.

use drainplan_model::api::DrainPlanSpec;
use drainplan_model::cluster::{Cluster, Node, VolumeAttachment, VolumeUsers};

use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// How many unused attachments of a node a status lists. Further ones are awaited.
const MAX_UNUSED: usize = 32;

/// Returns the attachments that a node which starts now will not wait for.
pub fn unused_names(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node) -> Vec<String> {
    unused(spec, cluster, node).iter().map(|it| it.name.to_string()).collect()
}

/// Returns a sentence about the attachments that a drain would not wait for.
pub fn warning(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node) -> Option<String> {
    let names: Vec<String> = unused(spec, cluster, node).into_iter().map(describe).collect();
    (!names.is_empty()).then(|| messages::attachments_unused(&node.name, &names))
}

/// Returns a sentence about the volumes that must be detached before the node is empty. Volumes of pods that stay do not count.
pub fn attached(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node, state: &NodeState) -> Option<String> {
    let users = users(spec, cluster, node)?;
    let mut awaited = Vec::new();
    for attachment in cluster.volumes.attached_to(&node.name) {
        let was_unused = state.unused_attachments.iter().any(|name| **name == *attachment.name);
        if !users.has_pod(attachment) && (!was_unused || users.is_mounted(attachment)) {
            awaited.push(describe(attachment));
        }
    }
    (!awaited.is_empty()).then(|| messages::volumes_attached(&awaited))
}

fn unused<'a>(spec: &DrainPlanSpec, cluster: &'a Cluster, node: &Node) -> Vec<&'a VolumeAttachment> {
    let Some(users) = users(spec, cluster, node) else { return Vec::new() };
    cluster.volumes.attached_to(&node.name).filter(|it| users.is_unused(it)).take(MAX_UNUSED).collect()
}

/// Returns the users of a node's volumes, if the node has volumes and the plan waits for them.
fn users<'a>(spec: &DrainPlanSpec, cluster: &'a Cluster, node: &'a Node) -> Option<VolumeUsers<'a>> {
    let waits = spec.awaits_volumes_detached();
    if !waits || cluster.volumes.attached_to(&node.name).next().is_none() {
        return None;
    }
    Some(VolumeUsers::on(cluster, node))
}

fn describe(attachment: &VolumeAttachment) -> String {
    match &attachment.volume {
        Some(volume) => format!("PersistentVolume {volume} (VolumeAttachment {})", attachment.name),
        None => format!("VolumeAttachment {}", attachment.name),
    }
}
