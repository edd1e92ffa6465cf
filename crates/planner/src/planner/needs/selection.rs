//! Which nodes a plan selects, in the order in which they are drained.

use std::sync::Arc;

use drainplan_model::api::{DrainPlan, DrainPlanSpec, NodeSelector, NodeSignal, Nodes, except};
use drainplan_model::cluster::{Cluster, Node, Operator, Requirement, Selector, Text};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;

use crate::planner::stored::plan_state::UnlistedNodes;

/// The selected nodes.
#[derive(Debug, Default)]
pub struct Selection {
    /// The nodes that exist, by name.
    nodes: Vec<Text>,
    /// The position of each node in `nodes.names`. Nodes that a selector matches are drained in the order of their names.
    positions: HashMap<Text, usize>,
    /// Names in the spec that match no node.
    pub missing: Vec<Text>,
}

impl Selection {
    /// Selects the nodes of a plan. A node that was created after the start of the run does not join the run.
    fn of(nodes: &Nodes, cluster: &Cluster, started_at: Option<Timestamp>) -> Self {
        let joins = |node: &Node| joins(node, started_at);
        if let Some(selector) = &nodes.selector {
            let selector = compile(selector);
            let matching = cluster.nodes().filter(|node| selector.matches(&node.labels) && joins(node));
            return Self { nodes: matching.map(|node| node.name.clone()).collect(), ..Self::default() };
        }
        let mut selection = Self::default();
        for (position, name) in nodes.names.iter().enumerate() {
            if selection.positions.contains_key(name.as_str()) {
                continue;
            }
            let name = Text::from(name.as_str());
            selection.positions.insert(name.clone(), position);
            let is_there = cluster.node(&name).is_some_and(|node| joins(node));
            if is_there { &mut selection.nodes } else { &mut selection.missing }.push(name);
        }
        selection.nodes.sort();
        selection
    }

    /// Whether none of the `changed` nodes has joined or left.
    fn is_unchanged<'n>(
        &self,
        nodes: &Nodes,
        cluster: &Cluster,
        started_at: Option<Timestamp>,
        mut changed: impl Iterator<Item = &'n Text>,
    ) -> bool {
        let selector = nodes.selector.as_ref().map(compile);
        let matches = |node: &Node| match &selector {
            Some(selector) => selector.matches(&node.labels),
            None => self.positions.contains_key(&node.name),
        };
        changed.all(|name| {
            self.contains(name)
                == cluster.node(name).is_some_and(|node| matches(node) && joins(node, started_at))
        })
    }

    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    pub fn contains(&self, node: &Text) -> bool {
        self.nodes.binary_search(node).is_ok()
    }

    /// Returns the position of a node in the spec. Nodes without one are drained in the order of their names.
    pub fn position(&self, node: &Text) -> Option<usize> {
        self.positions.get(node).copied()
    }
}

fn joins(node: &Node, started_at: Option<Timestamp>) -> bool {
    node.created.is_none_or(|created| started_at.is_none_or(|at| created <= at))
}

/// The selected nodes without those of which the status has only the names: these have ended.
#[derive(Debug, Default)]
pub struct RemainingNodes {
    pub by_name: Vec<Text>,
    /// In the order in which they are drained.
    pub in_order: Vec<Text>,
}

impl RemainingNodes {
    fn of(selection: &Selection, unlisted: &UnlistedNodes) -> Self {
        let UnlistedNodes { done, failed, skipped, .. } = unlisted;
        let selected = except(selection.nodes.iter(), done.iter());
        let by_name: Vec<Text> = except(except(selected, failed.iter()), skipped.iter()).cloned().collect();
        let mut in_order = by_name.clone();
        if !selection.positions.is_empty() {
            in_order.sort_by_cached_key(|node| selection.position(node));
        }
        Self { by_name, in_order }
    }

    pub fn contains(&self, node: &Text) -> bool {
        self.by_name.binary_search(node).is_ok()
    }
}

/// Whether a plan over these nodes selects a node, whenever it was created.
#[must_use]
pub fn selects(nodes: &Nodes, node: &Node) -> bool {
    match &nodes.selector {
        Some(selector) => compile(selector).matches(&node.labels),
        None => nodes.names.iter().any(|name| **name == *node.name),
    }
}

/// Returns [`selects`] for many nodes.
pub fn matcher(nodes: &Nodes) -> impl Fn(&Node) -> bool {
    let selector = nodes.selector.as_ref().map(compile);
    let names: HashSet<&str> = nodes.names.iter().map(String::as_str).collect();
    move |node| {
        selector
            .as_ref()
            .map_or_else(|| names.contains(&*node.name), |selector| selector.matches(&node.labels))
    }
}

/// The selections of all plans. The next decision can reuse them.
#[derive(Debug, Default)]
pub struct Selections {
    by_plan: HashMap<String, KnownSelection>,
    /// How many nodes were compared with a selector.
    pub visited: usize,
}

/// A selection, and what it follows from.
#[derive(Debug)]
struct KnownSelection {
    generation: Option<i64>,
    node_revision: u64,
    /// The [`Cluster::last_node_change`] at that revision.
    node_change: u64,
    started_at: Option<Timestamp>,
    selection: Arc<Selection>,
    /// The nodes that remained in the last decision.
    remaining: Option<(Arc<UnlistedNodes>, Arc<RemainingNodes>)>,
}

impl Selections {
    /// Returns the nodes that a plan selects for a run.
    pub fn select(
        &mut self,
        plan: &DrainPlan,
        cluster: &Cluster,
        started_at: Option<Timestamp>,
    ) -> Arc<Selection> {
        let generation = plan.metadata.generation;
        let node_revision = cluster.node_revision();
        let uid = plan.metadata.uid.as_deref().unwrap_or_default();
        let node_change = cluster.last_node_change();
        if let Some(known) = self.by_plan.get_mut(uid)
            && (known.generation, known.started_at) == (generation, started_at)
            && (known.node_revision == node_revision
                || cluster.nodes_changed_since(known.node_change).is_some_and(|changed| {
                    known.selection.is_unchanged(&plan.spec.nodes, cluster, started_at, changed)
                }))
        {
            known.node_revision = node_revision;
            known.node_change = node_change;
            return Arc::clone(&known.selection);
        }
        self.visited += cluster.node_count();
        let selection = Arc::new(Selection::of(&plan.spec.nodes, cluster, started_at));
        let known = KnownSelection {
            generation,
            node_revision,
            node_change,
            started_at,
            selection: Arc::clone(&selection),
            remaining: None,
        };
        self.by_plan.insert(uid.to_owned(), known);
        selection
    }

    /// Returns which nodes of the present selection of a plan have not ended, as far as the names in its status tell.
    pub fn remaining(&mut self, plan: &DrainPlan, unlisted: &Arc<UnlistedNodes>) -> Arc<RemainingNodes> {
        let uid = plan.metadata.uid.as_deref().unwrap_or_default();
        let Some(known) = self.by_plan.get_mut(uid) else { return Arc::default() };
        if let Some((of, remaining)) = &known.remaining
            && of == unlisted
        {
            return Arc::clone(remaining);
        }
        let remaining = Arc::new(RemainingNodes::of(&known.selection, unlisted));
        known.remaining = Some((Arc::clone(unlisted), Arc::clone(&remaining)));
        remaining
    }

    /// Forgets the selections of all other plans.
    pub fn keep_only(&mut self, plans: &[&Arc<DrainPlan>]) {
        self.by_plan.retain(|uid, _| plans.iter().any(|plan| plan.metadata.uid.as_ref() == Some(uid)));
    }
}

/// Returns the only node with a similar name, as a suggestion for a misspelt one.
pub fn suggestion<'c>(cluster: &'c Cluster, name: &str) -> Option<&'c str> {
    let mut similar = cluster.nodes().map(|node| &*node.name).filter(|node| is_similar(node, name));
    if let (only, None) = (similar.next(), similar.next()) { only } else { None }
}

/// Whether two names differ only in the domain, or in at most two adjacent characters.
fn is_similar(a: &str, b: &str) -> bool {
    fn host(name: &str) -> &str {
        name.split_once('.').map_or(name, |(host, _)| host)
    }
    let same = |(a, b): &(u8, u8)| a == b;
    let prefix = a.bytes().zip(b.bytes()).take_while(same).count();
    let suffix = a.bytes().rev().zip(b.bytes().rev()).take_while(same).count();
    let is_close = |name: &str| name.len().saturating_sub(prefix + suffix) <= 2;
    host(a) == host(b) || (is_close(a) && is_close(b))
}

fn compile(selector: &NodeSelector) -> Selector {
    let labels = selector.match_labels.iter().map(|(key, value)| Requirement {
        key: Text::from(key.as_str()),
        operator: Operator::In,
        values: vec![Text::from(value.as_str())],
    });
    let expressions = selector.match_expressions.iter().map(|requirement| Requirement {
        key: Text::from(requirement.key.as_str()),
        operator: requirement.operator.into(),
        values: requirement.values.iter().map(|value| Text::from(value.as_str())).collect(),
    });
    Selector { requirements: labels.chain(expressions).collect() }
}

/// Whether a node has the version that a plan upgrades to, or a newer one.
pub fn is_up_to_date(spec: &DrainPlanSpec, node: &Node) -> bool {
    spec.target_version().is_some_and(|target| target.is_reached_by(&node.kubelet_version))
}

/// A node does not show a signal.
pub struct Absent;

/// Finds a signal on a node. Returns the `lastTransitionTime` if it is a condition.
pub fn find(signal: &NodeSignal, node: &Node) -> Result<Option<Timestamp>, Absent> {
    let has_value = |value: &Text| signal.value.as_deref().is_none_or(|wanted| *wanted == **value);
    if let Some(kind) = &signal.condition {
        let found = node.conditions.iter().find(|found| *found.kind == **kind).ok_or(Absent)?;
        let has_text = signal.contains.as_deref().is_none_or(|text| found.text.contains(text));
        return (*found.status == *signal.status() && has_text).then_some(found.since).ok_or(Absent);
    }
    let has_taint = node
        .taints
        .iter()
        .any(|taint| Some(&*taint.key) == signal.taint.as_deref() && has_value(&taint.value));
    let has_label = signal.label.as_deref().and_then(|key| node.labels.get(key)).is_some_and(has_value);
    (has_taint || has_label).then_some(None).ok_or(Absent)
}

/// Whether a node shows a signal.
#[must_use]
pub fn shows(node: &Node, signal: &NodeSignal) -> bool {
    find(signal, node).is_ok()
}

/// Returns a condition or a taint of `nodes.when` that a node has.
pub fn fault_on<'s>(spec: &'s DrainPlanSpec, node: &Node) -> Option<&'s NodeSignal> {
    spec.nodes.when.iter().find(|signal| signal.is_fault() && shows(node, signal))
}

/// Returns the nodes and signals of a plan that still reacts to faults.
pub fn watched_faults(plan: &DrainPlan) -> Option<&Nodes> {
    (plan.spec.nodes.watches_faults() && !plan.has_ended()).then_some(&plan.spec.nodes)
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::Labels;
    use serde_json::json;

    use super::*;

    #[test]
    fn selects_again_only_when_a_node_joins_or_leaves() {
        let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p", "uid": "p"},
            "spec": {"nodes": {"selector": {"matchLabels": {"pool": "x"}}}}});
        let plan: DrainPlan = serde_json::from_value(plan).unwrap();
        let mut cluster = Cluster::new();
        let mut selections = Selections::default();
        // A node, its pool and its state; then the selected nodes, and how many nodes were visited so far.
        let changes = [
            ("a", Some(("x", "")), &["a"][..], 1),
            ("a", Some(("x", "drained")), &["a"], 1),
            ("b", Some(("y", "")), &["a"], 1),
            ("b", Some(("x", "")), &["a", "b"], 3),
            ("a", Some(("y", "")), &["b"], 5),
            ("b", None, &[], 6),
        ];
        for (name, labels, selected, visited) in changes {
            match labels {
                Some((pool, state)) => {
                    let labels = Labels::new([("pool".into(), pool.into()), ("state".into(), state.into())]);
                    cluster.apply_node(Node { name: name.into(), labels, ..Node::default() });
                }
                None => cluster.delete_node(name),
            }
            let selection = selections.select(&plan, &cluster, None);
            assert_eq!(selection.nodes.iter().map(AsRef::as_ref).collect::<Vec<&str>>(), selected);
            assert_eq!(selections.visited, visited);
        }
    }
}
