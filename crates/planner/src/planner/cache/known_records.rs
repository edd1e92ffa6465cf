//! The records of all nodes. A decision reads only those whose node or pods have changed, so healthy watched nodes cost next to nothing.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::Nodes;
use drainplan_model::cluster::{Cluster, Node, Text};
use foldhash::HashMap;
use jiff::Timestamp;

use crate::planner::maintenance::marks::{Unreadable, only_source};
use crate::planner::maintenance::record::NodeRecord;
use crate::planner::needs::selection::watched_faults;
use crate::planner::stored::plan_state::KnownPlan;

/// The records as they are stored.
#[derive(Debug, Default)]
pub struct KnownRecords {
    /// The number of the last change of a node that was read.
    read: Option<u64>,
    /// The nodes and signals of the plans that watch for faults. They count for the health of a node.
    faults: Vec<Nodes>,
    pub all: HashMap<Text, Arc<NodeRecord>>,
    pub unreadable: BTreeSet<Text>,
    /// The annotations that were parsed, by node.
    sources: HashMap<Text, Text>,
    /// The nodes that the next decision has to look at.
    pub due: BTreeSet<Text>,
    /// When other nodes become due, even if nothing changes.
    resting: HashMap<Text, Timestamp>,
    /// No rest ends before this time.
    first_end: Timestamp,
}

impl KnownRecords {
    /// Makes the nodes due that have changed, or whose rest has ended.
    pub fn update(&mut self, cluster: &Cluster, plans: &[KnownPlan], now: Timestamp) {
        self.read_changes(cluster);
        let faults = plans.iter().filter_map(|known| watched_faults(&known.plan));
        if faults.clone().ne(&self.faults) {
            self.faults = faults.cloned().collect();
            self.due.extend(self.resting.drain().map(|(name, _)| name));
        }
        if now >= self.first_end {
            self.due.extend(self.resting.extract_if(|_, until| *until <= now).map(|(name, _)| name));
            self.first_end = self.resting.values().copied().min().unwrap_or(Timestamp::MAX);
        }
    }

    /// Lets decisions pass over a node until this time, unless it changes.
    pub fn rest(&mut self, name: &Text, until: Timestamp) {
        self.due.remove(name);
        self.resting.insert(name.clone(), until);
        self.first_end = self.first_end.min(until);
    }

    fn read_changes(&mut self, cluster: &Cluster) {
        let names: BTreeSet<&Text> =
            if let Some(changed) = self.read.and_then(|since| cluster.nodes_changed_since(since)) {
                changed.collect()
            } else {
                *self = Self::default();
                cluster.nodes().map(|node| &node.name).collect()
            };
        self.read = Some(cluster.last_node_change());
        for name in names {
            self.read_record(name, cluster.node(name));
            self.resting.remove(name);
            if self.all.contains_key(name) {
                self.due.insert(name.clone());
            } else {
                self.due.remove(name);
            }
        }
    }

    /// Most changes of a node leave its record as it was.
    fn read_record(&mut self, name: &Text, node: Option<&Arc<Node>>) {
        let source = node.and_then(|node| only_source(node));
        let before = match source {
            Some(text) => self.sources.insert(name.clone(), text.clone()),
            None => self.sources.remove(name),
        };
        if source.is_some() && source == before.as_ref() {
            return;
        }
        self.all.remove(name);
        self.unreadable.remove(name);
        match node.map_or(Ok(None), |node| NodeRecord::on(node)) {
            Ok(Some(record)) => _ = self.all.insert(name.clone(), Arc::new(record)),
            Ok(None) => {}
            Err(Unreadable) => _ = self.unreadable.insert(name.clone()),
        }
    }
}
