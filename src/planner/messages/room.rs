//! Sentences about pods that find no room.

use crate::cluster::Pod;

/// A preflight finds that a node would fail.
pub fn never_empty(why: &str) -> String {
    format!("would not become empty: {why}")
}

/// A preflight finds no node for an extra replica.
pub fn no_room_for_surge(pod: &Pod) -> String {
    never_empty(&format!("the extra replica for pod {}/{} would find no other node", pod.namespace, pod.name))
}

/// The cluster cannot spare one more node.
pub fn awaiting_capacity(node: &str, pod: &Pod) -> String {
    format!(
        "no room until a node in progress is back (pace.awaitCapacity): without {node}, pod {}/{} may find no node",
        pod.namespace, pod.name
    )
}

/// The plan takes more nodes than the cluster can spare.
pub fn capacity_exceeded(nodes: usize, pod: &Pod) -> String {
    format!(
        "with {nodes} nodes in progress, pods such as {}/{} find no room until one is back; set pace.awaitCapacity: true to \
         take only as many nodes as the cluster can spare",
        pod.namespace, pod.name
    )
}
