//! Indexes that find some nodes without looking at all nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{Node, Text};
use crate::api::names;

/// Nodes by name.
type Nodes = BTreeMap<Text, Arc<Node>>;

/// The nodes that every decision has to look at.
#[derive(Debug, Default, Clone)]
pub(super) struct NodeIndexes {
    /// Nodes with an annotation, a label, a taint or a condition of drainplan.
    pub(super) marked: Nodes,
    pub(super) unhealthy: Nodes,
    pub(super) control_plane: Nodes,
}

impl NodeIndexes {
    /// Takes in the new state of a node.
    pub(super) fn update(&mut self, node: &Arc<Node>) {
        let is_marked = node.annotations.keys().any(|key| key.starts_with(names::PREFIX))
            || node.labels.get(names::STATE).is_some()
            || node
                .taints
                .iter()
                .any(|taint| matches!(&*taint.key, names::PENDING_TAINT | names::DRAINING_TAINT))
            || node.maintenance.values().any(|is_ours| *is_ours);
        set(&mut self.marked, node, is_marked);
        set(&mut self.unhealthy, node, node.is_unhealthy());
        set(&mut self.control_plane, node, node.has_api_role() || node.has_etcd_role());
    }

    /// Removes a node.
    pub(super) fn remove(&mut self, name: &str) {
        for nodes in [&mut self.marked, &mut self.unhealthy, &mut self.control_plane] {
            nodes.remove(name);
        }
    }
}

fn set(nodes: &mut Nodes, node: &Arc<Node>, is_in: bool) {
    if is_in {
        nodes.insert(node.name.clone(), Arc::clone(node));
    } else {
        nodes.remove(&node.name);
    }
}
