//! The nodes on whose disks pods have volumes. Finding them takes a look at each pod.

use drainplan_explain::explain::losses::has_volume_on_node;
use drainplan_model::cluster::{Cluster, Text};
use foldhash::HashMap;

/// The answer for each node, with the revisions of its pods, of the volumes and of the labels of nodes that it was found for.
#[derive(Debug, Default)]
pub struct KnownDisks(HashMap<Text, ([u64; 3], bool)>);

impl KnownDisks {
    /// Whether a pod of a node has a volume on its disk. The pods that belong to the node do not count.
    pub fn is_in_use(&mut self, cluster: &Cluster, node: &Text) -> bool {
        let revisions = [cluster.room_revision_of(node), cluster.volumes.revision(), cluster.node_revision()];
        if let Some((_, is_in_use)) = self.0.get(node).filter(|(known, _)| *known == revisions) {
            return *is_in_use;
        }
        if self.0.len() > cluster.node_count() {
            self.0.retain(|name, _| cluster.node(name).is_some());
        }
        let is_in_use = cluster.pods_on(node).any(|pod| !pod.stays() && has_volume_on_node(cluster, pod));
        self.0.insert(node.clone(), (revisions, is_in_use));
        is_in_use
    }
}
