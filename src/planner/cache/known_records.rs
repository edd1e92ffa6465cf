//! The records of all nodes. A decision reads only those whose node or pods have changed, so healthy watched nodes cost next to nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;
use jiff::Timestamp;

use crate::cluster::{Cluster, Text};
use crate::planner::node_record::format::{NodeRecord, Unreadable};

/// The records as they are stored.
#[derive(Debug, Default)]
pub struct KnownRecords {
    /// The number of the last change of a node that was read.
    read: Option<u64>,
    pub all: HashMap<Text, Arc<NodeRecord>>,
    pub unreadable: BTreeSet<Text>,
    /// From when on a decision has to look at a node, even if nothing changes.
    pub due: BTreeMap<Text, Timestamp>,
}

impl KnownRecords {
    /// Reads the nodes that have changed, and makes them due.
    pub fn update(&mut self, cluster: &Cluster) {
        let names: BTreeSet<&Text> =
            if let Some(changed) = self.read.and_then(|since| cluster.nodes_changed_since(since)) {
                changed.collect()
            } else {
                *self = Self::default();
                cluster.nodes().map(|node| &node.name).collect()
            };
        self.read = Some(cluster.last_node_change());
        for name in names {
            self.all.remove(name);
            self.unreadable.remove(name);
            self.due.remove(name);
            let Some(node) = cluster.node(name) else { continue };
            match NodeRecord::on(node) {
                Ok(Some(record)) => {
                    self.all.insert(name.clone(), Arc::new(record));
                    self.due.insert(name.clone(), Timestamp::MIN);
                }
                Ok(None) => {}
                Err(Unreadable) => _ = self.unreadable.insert(name.clone()),
            }
        }
    }
}
