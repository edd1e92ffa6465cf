//! The machine that Karpenter starts in the place of an old one: its NodePool, its labels and its size.

use drainplan_explain::scheduler::Load;
use drainplan_model::cluster::{Cluster, Labels, NODE_POOL, Node, NodePool, Operator, Resources, Text, ZONE};

use super::karpenter_state::PoolState;
use super::{karpenter_pools, node_images};

/// Karpenter knows the labels that begin like this (`apis/v1/labels.go`). Any other label must come from the NodePool.
const WELL_KNOWN: [&str; 10] = [
    "kubernetes.io/",
    "beta.kubernetes.io/",
    "node.kubernetes.io/instance-type",
    "node.kubernetes.io/windows-build",
    "topology.",
    "failure-domain.",
    "karpenter.",
    "eks.amazonaws.com/instance-",
    "eks.amazonaws.com/compute-type",
    "kubernetes.azure.com/",
];

/// Returns the node that replaces an old one. It is as large as that one, or as its pods need beside today's DaemonSets.
///
/// Karpenter asks all NodePools for it. Here the own one is first.
pub(super) fn successor(cluster: &Cluster, old: &Node, name: &Text) -> Node {
    let Some(own) = karpenter_pools::pool_of(cluster, old) else { return old.new_like(name) };
    let pods = || cluster.pods_on(&old.name).filter(|pod| !pod.stays() && !pod.finished());
    let serves = |pool: &NodePool, new: &Node| {
        !pool.is_unready
            && pool.limits.iter().all(|(name, limit)| limit > 0 && pool.used.amount(name) <= limit)
            && pods().all(|pod| pod.placement.as_ref().map_or(new.taints.is_empty(), |of| of.admits(new)))
    };
    let mut new = of_template(cluster, old, name, (&karpenter_pools::name_of(old), own));
    if !own.is_static && !serves(own, &new) {
        let mut others = cluster.intermediaries().node_pools.iter().filter(|(_, pool)| !pool.is_static);
        let other = others
            .find_map(|pool| Some(of_template(cluster, old, name, pool)).filter(|new| serves(pool.1, new)));
        new = other.unwrap_or(new);
    }
    let daemons = node_images::staying_pods(cluster, old, &new);
    let load = Load::of(daemons.iter().chain(pods()).map(AsRef::as_ref));
    let needed = |(name, amount): (&Text, i64)| {
        let lacking = i64::try_from(-load.left(&old.allocatable, name)).unwrap_or(0).max(0);
        (name.clone(), amount.saturating_add(lacking))
    };
    Node { allocatable: Resources::new(old.allocatable.iter().map(needed)), ..new }
}

/// Returns a node with the labels and taints of a pool's template. Where its requirements do not allow a label of the old node, Karpenter
/// takes the value that suits most pods.
fn of_template(cluster: &Cluster, old: &Node, name: &Text, (pool_name, pool): (&Text, &NodePool)) -> Node {
    let new = old.new_like(name);
    let is_set = |key: &Text| {
        WELL_KNOWN.iter().any(|start| key.starts_with(start))
            || pool.requirements.iter().any(|it| it.key == *key)
    };
    let kept = new.labels.iter().filter(|(key, _)| is_set(key) && pool.labels.get(key).is_none());
    let labels = Labels::new(kept.chain(pool.labels.iter()).map(|(key, value)| (key.clone(), value.clone())));
    let labels = labels.with(NODE_POOL, Some(pool_name));
    let mut new = Node { labels, taints: pool.taints.clone(), ..new };
    let suited = |node: &Node| {
        let pods = cluster.pods_on(&old.name).filter_map(|pod| pod.placement.as_ref());
        pods.filter(|placement| placement.selects(node)).count()
    };
    for wanted in &pool.requirements {
        if wanted.matches(&new.labels) {
            continue;
        }
        new = match wanted.operator {
            Operator::In => {
                let allowed = wanted.values.iter().map(|value| relabelled(&new, &wanted.key, Some(value)));
                allowed.max_by_key(suited).unwrap_or(new)
            }
            Operator::NotIn | Operator::Exists => relabelled(&new, &wanted.key, Some("(other)")),
            Operator::DoesNotExist => relabelled(&new, &wanted.key, None),
        };
    }
    new
}

/// Returns a new node in each zone of its pool.
pub(super) fn in_each_zone(pool: &PoolState, new: &Node) -> Vec<Node> {
    pool.zones.iter().map(|zone| relabelled(new, ZONE, Some(zone))).collect()
}

/// Changes a label of a node, and those with the same name and value in other domains, which clouds and storage drivers add.
fn relabelled(node: &Node, key: &str, value: Option<&str>) -> Node {
    let is_alias = |(other, its): &(&Text, &Text)| {
        other.rsplit('/').next() == key.rsplit('/').next() && Some(*its) == node.labels.get(key)
    };
    let aliases = node.labels.iter().filter(is_alias);
    Node {
        labels: aliases.fold(node.labels.with(key, value), |labels, (alias, _)| labels.with(alias, value)),
        ..node.clone()
    }
}
