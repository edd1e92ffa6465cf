//! Which nodes anybody is emptying, and whether all their pods find room.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::cluster::{Cluster, DrainSign, Node, Pod, Text};

use super::explainer::Explainer;
use super::facts::moves::Owners;
use crate::budget;
use crate::scheduler::ExtraRoom;

/// Whether a drain still has to evict a pod.
#[must_use]
pub fn awaits_eviction(pod: &Pod) -> bool {
    pod.is_active() && !pod.stays()
}

/// Whether a cordoned or tainted node has a claim or the taint of a drainer, or has lost a pod by an eviction.
#[must_use]
pub fn is_drained(cluster: &Cluster, node: &Node) -> bool {
    DrainSign::on(node).is_none_or(|sign| sign.means_drain()) || cluster.has_seen_eviction(&node.name)
}

/// Whether a node has no pod left that could be evicted without help.
#[must_use]
pub fn has_only_held_pods(cluster: &Cluster, node: &Node) -> bool {
    cluster.pods_on(&node.name).all(|pod| {
        let is_helped =
            || cluster.deployment_of(pod).is_some_and(|of| cluster.extra_pods_of(&of.uid).next().is_some());
        // A pod that tolerates the cordon may have come back.
        !awaits_eviction(pod)
            || pod.tolerates_cordon()
            || !budget::verdict(cluster, pod).cause.evicts()
            || is_helped()
    })
}

impl Explainer<'_> {
    /// Whether the workload of a pod lacks room once all drains have ended, and would then preempt. Other processes take room at the same
    /// time, and one move opens the PDB for all its pods, so the room for the next replacement is not enough.
    #[must_use]
    pub fn would_preempt(&self, pod: &Pod) -> bool {
        let cluster = self.cluster();
        let preempting = || self.preempting.get_or_init(|| preempting_workloads(cluster));
        pod.priority() > 0 && cluster.workload_of(pod).is_some_and(|of| preempting().contains(&of.uid))
    }
}

fn preempting_workloads(cluster: &Cluster) -> BTreeSet<Text> {
    let open: Vec<Arc<Node>> = cluster.nodes().filter(|node| !node.is_leaving()).cloned().collect();
    let mut room = ExtraRoom::new(cluster, &open);
    let pods = all_that_need_room(cluster).into_iter().filter(|pod| room.preempts(pod));
    pods.filter_map(|pod| Some(cluster.workload_of(pod)?.uid.clone())).collect()
}

/// Returns the Pending pods, and the pods without a replacement on the nodes that are being emptied. Each process finds the same order, in
/// which the pods that can preempt come last.
fn all_that_need_room(cluster: &Cluster) -> Vec<&Arc<Pod>> {
    let is_emptied = |node: &&Arc<Node>| {
        node.is_leaving() && (is_drained(cluster, node) || has_only_held_pods(cluster, node))
    };
    let lacks_replacement = |pod: &&Arc<Pod>| match pod.moving {
        Some(_) => Owners::of(cluster, pod).is_some_and(|owners| !owners.has_all(cluster, |_| true)),
        None => awaits_eviction(pod) || (pod.terminating() && cluster.owner_lacks_pods(pod)),
    };
    let leaving = cluster.nodes().filter(is_emptied).flat_map(|node| cluster.pods_on(&node.name));
    let pending = cluster.pods().filter(|pod| pod.node.is_none() && pod.is_active());
    let mut pods: Vec<&Arc<Pod>> = pending.chain(leaving.filter(lacks_replacement)).collect();
    let has_begun = |pod: &Pod| pod.node.is_none() || pod.moving.is_some() || pod.terminating();
    pods.sort_by_key(|pod| (pod.priority() > 0, !has_begun(pod), &pod.namespace, &pod.name));
    pods
}
