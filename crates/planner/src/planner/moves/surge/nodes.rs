//! The nodes that others are emptying.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{awaits_eviction, has_only_held_pods, is_drained};
use drainplan_model::cluster::{Claim, Cloud, Cluster, Node, Pod, REMOVAL_TAINTS, Text};
use jiff::SignedDuration;

use super::scene::{LeavingNode, Scene, Stage};
use crate::planner::decision::helper::{Helper, Namespaces};

/// How long a drain may take if nothing else is known.
const DEFAULT_LIMIT: SignedDuration = SignedDuration::from_mins(15);

/// Returns the selected nodes that are being emptied. A cordon alone is no sign of that: people cordon a node to debug it, and EKS cordons
/// all old nodes hours before their turn.
pub fn of_others<'a>(scene: &Scene<'_, 'a>, helper: &Helper) -> Vec<LeavingNode<'a>> {
    let cluster = scene.cluster;
    let is_helped = |node: &&Arc<Node>| {
        let is_of_command =
            || node.unschedulable && Claim::on(node).is_some_and(|claim| claim.expires.is_some());
        // The cluster-autoscaler refuses to remove a pod whose controller is a Deployment.
        let is_scaled_down = node.taints.iter().any(|taint| *taint.key == *REMOVAL_TAINTS[0]);
        (cluster.has_drain_sign(&node.name) || is_of_command())
            && !is_scaled_down
            && helper.nodes.matches(&node.labels)
    };
    let nodes: BTreeMap<&Text, &Arc<Node>> = if let Some(focus) = scene.focus {
        focus
            .nodes
            .iter()
            .filter_map(|name| cluster.node(name))
            .filter(is_helped)
            .map(|node| (&node.name, node))
            .collect()
    } else if let Namespaces::Named(names) = &helper.namespaces {
        let pods = names.iter().flat_map(|name| cluster.pods_in(name));
        let nodes = pods.filter_map(|pod| cluster.node(pod.node.as_ref()?));
        nodes.filter(is_helped).map(|node| (&node.name, node)).collect()
    } else {
        let nodes = cluster.nodes_with_drain_sign().chain(cluster.marked_nodes());
        nodes.filter(is_helped).map(|node| (&node.name, node)).collect()
    };
    nodes
        .into_values()
        .filter_map(|node| Some(with_pods(scene, helper, node, stage(cluster, node)?)))
        .collect()
}

/// Returns a node with those of its pods that a budget selects, and that the helper may move.
pub fn with_pods<'a>(
    scene: &Scene<'_, 'a>,
    helper: &Helper,
    node: &'a Node,
    stage: Stage,
) -> LeavingNode<'a> {
    let cluster = scene.cluster;
    let is_meant = |pod: &&Arc<Pod>| {
        awaits_eviction(pod)
            && helper.namespaces.contains(cluster, &pod.namespace)
            && scene.focus.map_or_else(
                || cluster.budgets_of(pod).next().is_some(),
                |focus| focus.includes(cluster, pod),
            )
    };
    let of_provider = match cluster.karpenter.as_ref().and_then(|karpenter| karpenter.joined.get(&node.name))
    {
        Some(machine) => machine.drain_limit,
        None => Cloud::of(node).map(|cloud| cloud.drain_limit),
    };
    LeavingNode {
        node,
        stage,
        limit: helper.timeout.or(of_provider).unwrap_or(DEFAULT_LIMIT),
        policy: Arc::clone(&scene.policy),
        plan: None,
        pods: cluster.pods_on(&node.name).filter(is_meant).cloned().collect(),
    }
}

/// Returns what shows that a cordoned or tainted node is being emptied.
fn stage(cluster: &Cluster, node: &Node) -> Option<Stage> {
    if is_drained(cluster, node) {
        return Some(Stage::Drained);
    }
    has_only_held_pods(cluster, node).then_some(Stage::Held)
}
