//! The copy of a node's baseline in the status. The status outlasts a Node that registers again.

use std::collections::BTreeMap;

use drainplan_model::api::DrainPlanSpec;
use drainplan_model::cluster::{Cluster, Node, Pod};

use super::comparison;

/// How many bytes of a status the pods of the nodes in progress may take: about 200 nodes with 15 pods each.
const MAX_BYTES: usize = 192 * 1024;

/// Returns a short text that changes when a container of the pod starts, or the pod is created anew.
pub fn containers(pod: &Pod) -> String {
    let uid_end = pod.uid.get(pod.uid.len().saturating_sub(4)..).unwrap_or_default();
    format!("{uid_end}/{}/{}", pod.running.since, pod.restarts())
}

/// Returns the Ready pods that stay on a node, as far as they count.
pub fn record(
    spec: &DrainPlanSpec,
    cluster: &Cluster,
    node: &Node,
    counts: impl Fn(&str, &Pod) -> bool,
) -> BTreeMap<String, String> {
    if !spec.awaits_node_pods() {
        return BTreeMap::new();
    }
    let ready = comparison::staying_pods(cluster, node)
        .into_iter()
        .filter(|(key, pod)| pod.ready && counts(key, pod));
    ready.map(|(key, pod)| (key, containers(pod))).collect()
}

/// Returns about how many bytes these pods have as JSON.
pub fn size(pods: &BTreeMap<String, String>) -> usize {
    pods.iter().map(|(key, containers)| key.len() + containers.len() + 6).sum()
}

/// Whether the pods of one more node like this fit into the status. The first node always fits.
pub fn fit(spec: &DrainPlanSpec, cluster: &Cluster, node: &Node, in_progress: usize) -> bool {
    in_progress == 0 || size(&record(spec, cluster, node, |_, _| true)) * (in_progress + 1) <= MAX_BYTES
}
