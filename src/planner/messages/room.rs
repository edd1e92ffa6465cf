//! Sentences about pods that find no room.

use crate::api::MovedOwner;
use crate::cluster::{Pod, Unmodelled};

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

/// The model of the scheduler cannot place a pod.
pub fn unknown_room(pod: &Pod, what: Unmodelled) -> String {
    let (_, needs, _) = what.words();
    format!("pod {}/{} {needs}, so it is not known where it fits", pod.namespace, pod.name)
}

/// A node waits for such a pod of another node.
pub fn awaiting_binding(unknown: &str) -> String {
    format!("not before a replacement has a node (pace.awaitCapacity): {unknown}")
}

/// An owner has no pod that shows what the next one needs.
pub fn awaiting_creation(owner: &MovedOwner) -> String {
    format!(
        "not before {} {}/{} has a pod again (pace.awaitCapacity): it is not known how much room that needs",
        owner.kind, owner.namespace, owner.name
    )
}

/// The plan moves such a pod.
pub fn capacity_unknown(unknown: &str, awaits_capacity: bool) -> String {
    if awaits_capacity {
        format!("{unknown}; nodes with such pods go one at a time (pace.awaitCapacity)")
    } else {
        format!("{unknown}; set pace.awaitCapacity: true to take nodes with such pods one at a time")
    }
}
