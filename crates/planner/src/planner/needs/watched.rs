//! The few nodes of a plan that have something to tell. They are kept between decisions, so that a decision reads only the nodes that
//! have changed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, NodeSignal};
use drainplan_model::cluster::{Cluster, Node, Text};
use jiff::Timestamp;

use super::claimant::Claimant;
use super::selection;
use crate::planner::stored::last_result::{Outcome, Record};

/// A selected node with a signal, without the target version, or with a record that its next change may end.
#[derive(Debug)]
pub struct WatchedNode {
    /// Its resourceVersion may be outdated.
    pub node: Arc<Node>,
    /// The entries of `nodes.when` that it matches, by index, each with the `lastTransitionTime` of a condition.
    pub signals: Vec<(usize, Option<Timestamp>)>,
    /// Whether one of them is a condition or a taint.
    pub has_fault: bool,
    /// Whether it needs maintenance, if its signal lasts.
    pub has_cause: bool,
    /// Whether the plan leaves it alone because of its cordon.
    pub is_skipped: bool,
    pub record: Option<Record>,
}

/// What is known about the nodes of one plan.
#[derive(Debug, Default)]
pub struct Watched {
    /// The generation of the plan, and the number of the last change of a node that was read.
    read: Option<(Option<i64>, u64)>,
    pub selected: BTreeSet<Text>,
    pub nodes: BTreeMap<Text, WatchedNode>,
}

impl Watched {
    /// Reads the nodes that have changed. Returns how many these are, and whether that has changed anything here.
    pub fn update(&mut self, plan: &DrainPlan, cluster: &Cluster) -> (usize, bool) {
        let generation = plan.metadata.generation;
        let last_change = cluster.last_node_change();
        let since = self.read.replace((generation, last_change)).filter(|(of, _)| *of == generation);
        let changed = since.and_then(|(_, since)| cluster.nodes_changed_since(since));
        let mut has_changed = changed.is_none();
        let names: BTreeSet<&Text> = if let Some(changed) = changed {
            changed.collect()
        } else {
            (self.selected, self.nodes) = Default::default();
            cluster.nodes().map(|node| &node.name).collect()
        };
        if names.is_empty() {
            return (0, has_changed);
        }
        let selects = selection::matcher(&plan.spec.nodes);
        for name in &names {
            let node = cluster.node(name).filter(|node| selects(node));
            has_changed |= if node.is_some() {
                self.selected.insert((*name).clone())
            } else {
                self.selected.remove(*name)
            };
            has_changed |= self.nodes.remove(*name).is_some();
            if let Some(watched) = node.and_then(|node| WatchedNode::of(plan, node)) {
                self.nodes.insert((*name).clone(), watched);
                has_changed = true;
            }
        }
        (names.len(), has_changed)
    }
}

impl WatchedNode {
    fn of(plan: &DrainPlan, node: &Arc<Node>) -> Option<Self> {
        let when = &plan.spec.nodes.when;
        let shown = when
            .iter()
            .enumerate()
            .filter_map(|(index, signal)| Some((index, selection::find(signal, node).ok()?)));
        let signals: Vec<_> = shown.collect();
        let has_fault = signals.iter().any(|(index, _)| when.get(*index).is_some_and(NodeSignal::is_fault));
        let has_cause =
            (when.is_empty() || !signals.is_empty()) && !selection::is_up_to_date(&plan.spec, node);
        let name = if plan.spec.is_standing() { plan.metadata.name.as_deref() } else { None };
        let record = name.and_then(|name| Record::on(node, name));
        let may_end = record
            .as_ref()
            .is_some_and(|record| record.result.keeps_out() || record.result == Outcome::Uncordoned);
        (has_fault || has_cause || may_end).then(|| Self {
            node: Arc::clone(node),
            signals,
            has_fault,
            has_cause,
            is_skipped: Claimant { plan, node }.yields_to().is_some(),
            record,
        })
    }
}
