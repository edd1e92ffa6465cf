//! Indexes that find some nodes without looking at all nodes.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use super::node_autoscalers::NodeAutoscalers;
use super::{Cluster, DrainSign, Node, Pod, Text};
use crate::api::{names, shared_domain};

/// How many changes of nodes are remembered. Whoever has missed more reads all nodes.
const MAX_CHANGES: usize = 1024;

/// Nodes by name.
type Nodes = BTreeMap<Text, Arc<Node>>;

/// The nodes that every decision has to look at.
#[derive(Debug, Default, Clone)]
pub(super) struct NodeIndexes {
    /// A node is found faster here than among the sorted ones.
    pub(super) all: HashMap<Text, Arc<Node>>,
    /// Nodes with a cordon, an annotation, a label, a taint or a condition of drainplan. The records of past work and the sign
    /// of the reboot agent are on all nodes, and do not count.
    marked: Nodes,
    with_drain_sign: Nodes,
    unhealthy: Nodes,
    control_plane: Nodes,
    pub(super) autoscalers: NodeAutoscalers,
    /// The domain of all nodes, until one joins or leaves.
    domain: OnceLock<String>,
    /// The names of the nodes that have changed last, the oldest first.
    changed: VecDeque<Text>,
    /// How many changes there have been.
    pub(super) changes: u64,
}

impl NodeIndexes {
    /// Takes in the new state of a node.
    pub(super) fn update(&mut self, node: &Arc<Node>) {
        let is_marked = node.annotations.keys().any(|key| {
            key.starts_with(names::PREFIX)
                && ![
                    names::LAST_RESULT,
                    names::MAINTENANCE,
                    names::REBOOT_AGENT,
                    names::REBOOT_REQUIRED_SINCE,
                ]
                .contains(&&**key)
        }) || node.cordon.ours
            || node.labels.get(names::STATE).is_some()
            || node
                .taints
                .iter()
                .any(|taint| matches!(&*taint.key, names::PENDING_TAINT | names::DRAINING_TAINT))
            || node.maintenance.values().any(|is_ours| *is_ours);
        if self.all.insert(node.name.clone(), Arc::clone(node)).is_none() {
            self.domain.take();
        }
        self.autoscalers.update_node(&node.name, Some(node));
        set(&mut self.marked, node, is_marked);
        set(&mut self.with_drain_sign, node, DrainSign::on(node).is_some());
        set(&mut self.unhealthy, node, node.is_unhealthy());
        set(&mut self.control_plane, node, node.has_api_role() || node.has_etcd_role());
    }

    /// Counts a change of a node.
    pub(super) fn count_change(&mut self, name: Text) {
        if self.changed.len() == MAX_CHANGES {
            self.changed.pop_front();
        }
        self.changed.push_back(name);
        self.changes += 1;
    }

    /// Takes in a pod. The change of a DaemonSet pod or a static pod counts as one of its node, if the node may be watched.
    pub(super) fn update_pod(&mut self, old: Option<&Pod>, new: Option<&Arc<Pod>>) {
        self.autoscalers.update_pod(old, new.map(AsRef::as_ref));
        let pods = old.into_iter().chain(new.map(AsRef::as_ref));
        let Some(name) = pods.filter(|pod| pod.stays()).find_map(|pod| pod.node.as_ref()) else { return };
        if self.all.get(name).is_some_and(|node| node.annotations.contains_key(names::MAINTENANCE)) {
            self.count_change(name.clone());
        }
    }

    /// Returns the nodes of the changes after this one; `None` if some of them are forgotten.
    fn changed_since(&self, change: u64) -> Option<impl Iterator<Item = &Text>> {
        let later = usize::try_from(self.changes.checked_sub(change)?).ok()?;
        Some(self.changed.range(self.changed.len().checked_sub(later)?..))
    }

    /// Removes a node.
    pub(super) fn remove(&mut self, name: &str) {
        self.all.remove(name);
        self.domain.take();
        self.autoscalers.update_node(name, None);
        for nodes in
            [&mut self.marked, &mut self.with_drain_sign, &mut self.unhealthy, &mut self.control_plane]
        {
            nodes.remove(name);
        }
    }
}

impl Cluster {
    /// Returns the number of the last change of a node that a standing plan would read.
    #[must_use]
    pub fn last_node_change(&self) -> u64 {
        self.node_indexes.changes
    }

    /// Returns the nodes that have changed or gone after that change, some of them twice; `None` if they are too many.
    #[must_use]
    pub fn nodes_changed_since(&self, change: u64) -> Option<impl Iterator<Item = &Text>> {
        self.node_indexes.changed_since(change)
    }

    /// Returns the domain that the names of all nodes end with, including its first dot.
    pub(crate) fn node_domain(&self) -> &str {
        self.node_indexes
            .domain
            .get_or_init(|| shared_domain(self.nodes().map(|node| &*node.name)).to_owned())
    }

    /// Returns the nodes with an annotation, a label or a taint of drainplan, by name.
    pub fn marked_nodes(&self) -> impl Iterator<Item = &Arc<Node>> {
        self.node_indexes.marked.values()
    }

    /// Returns the nodes that somebody else drains or is going to, by name.
    pub fn nodes_with_drain_sign(&self) -> impl DoubleEndedIterator<Item = &Arc<Node>> {
        self.node_indexes.with_drain_sign.values()
    }

    /// Whether a node is one of [`Self::nodes_with_drain_sign`].
    #[must_use]
    pub fn has_drain_sign(&self, node: &str) -> bool {
        self.node_indexes.with_drain_sign.contains_key(node)
    }

    /// Returns the nodes that are not Ready or under pressure, by name.
    pub fn unhealthy_nodes(&self) -> impl Iterator<Item = &Arc<Node>> {
        self.node_indexes.unhealthy.values()
    }

    /// Whether a node is a control-plane node.
    #[must_use]
    pub fn is_control_plane(&self, node: &str) -> bool {
        self.node_indexes.control_plane.contains_key(node)
    }

    /// Returns the control-plane nodes, by name.
    pub fn control_plane_nodes(&self) -> impl Iterator<Item = &Arc<Node>> {
        self.node_indexes.control_plane.values()
    }

    /// Whether an autoscaler is known that may add a node like this one.
    pub(crate) fn may_get_node_like(&self, node: &Node) -> bool {
        self.node_indexes.autoscalers.may_add_one_like(node)
    }
}

fn set(nodes: &mut Nodes, node: &Arc<Node>, is_in: bool) {
    if is_in {
        nodes.insert(node.name.clone(), Arc::clone(node));
    } else {
        nodes.remove(&node.name);
    }
}
