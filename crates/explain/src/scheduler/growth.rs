//! The nodes that an autoscaler may add for a pod.

use drainplan_model::cluster::{Cluster, Labels, NODE_POOL, Node, Pod, Text};

use super::reach::{Reach, is_tied_to};
use super::replacements::has_room_when_empty;

/// Karpenter gives each of its nodes the labels of these domains, whatever its NodePool says.
const GENERAL_LABELS: [&str; 2] = ["kubernetes.io/", "topology."];

/// Returns the new nodes with this name that the selectors, tolerations and volumes of a pod allow, each with the node that it is like.
pub fn new_nodes_for<'a>(
    cluster: &'a Cluster,
    pod: &'a Pod,
    name: &'a Text,
) -> impl Iterator<Item = (Node, &'a Node)> {
    let reach = Reach::of(cluster, pod);
    let is_first = cluster.awaits_first_node_of_karpenter();
    cluster.nodes().filter_map(move |model| {
        let grows = cluster.may_get_node_like(model);
        if !(grows || is_first)
            || cluster.is_control_plane(&model.name)
            || (grows && !reach.selects(model))
            || is_tied_to(cluster, pod, model)
        {
            return None;
        }
        let new = if grows { model.new_like(name) } else { first_of_karpenter(model.new_like(name)) };
        reach.is_open(&new).then_some((new, &**model))
    })
}

/// Whether an autoscaler may add a node on which a pod fits.
#[must_use]
pub fn may_get_new_node(cluster: &Cluster, pod: &Pod) -> bool {
    fits_new_node(cluster, pod, |_, _| true)
}

/// Whether a known autoscaler would add such a node: one of a NodePool of Karpenter, or one like a node that `stays` in service.
///
/// A pool of GKE or AKS may have a fixed size, and a pool whose nodes all leave may be on its way out. Nothing that lasts may rest on these.
#[must_use]
pub fn gets_new_node(cluster: &Cluster, pod: &Pod, stays: impl Fn(&Node) -> bool) -> bool {
    fits_new_node(cluster, pod, |new, model| match new.labels.get(NODE_POOL) {
        Some(name) => cluster.intermediaries().node_pools.get(name).is_none_or(|pool| !pool.is_static),
        None => cluster.has_autoscaler_for(new) && stays(model),
    })
}

/// `counts` gets a new node, and the node that it is like. Karpenter chooses a machine that is large enough.
fn fits_new_node(cluster: &Cluster, pod: &Pod, counts: impl Fn(&Node, &Node) -> bool) -> bool {
    let name = Text::from("new node");
    new_nodes_for(cluster, pod, &name).any(|(new, model)| {
        counts(&new, model) && (new.is_of_karpenter() || has_room_when_empty(cluster, pod, model))
    })
}

/// Guesses the first node of Karpenter from a node of another pool: it has only the general labels.
fn first_of_karpenter(node: Node) -> Node {
    let general =
        node.labels.iter().filter(|(key, _)| GENERAL_LABELS.iter().any(|start| key.starts_with(start)));
    let labels = Labels::new(general.map(|(key, value)| (key.clone(), value.clone())));
    Node { labels: labels.with(NODE_POOL, Some("default")), taints: Vec::new(), ..node }
}
