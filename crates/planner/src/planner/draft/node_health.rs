//! The health of all nodes. A cluster in trouble is not drained further.
//!
//! Kubelets without memory, disk or process IDs evict pods themselves and ignore budgets. Each drained node moves load to
//! the others, so a drain would make that worse.

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::api::{DrainPlanSpec, NodePhase, NodeReason};
use drainplan_model::cluster::{Cluster, Node, Text};

use super::hold::{Ends, Hold, Scope};
use crate::planner::stored::plan_state::PlanState;

/// How many nodes are unhealthy, and how many may be.
#[derive(Debug, Default)]
pub struct NodeHealth {
    /// The unhealthy nodes, by name, and the problem of each.
    pub unhealthy: Vec<(Text, String)>,
    /// How many nodes the cluster has.
    pub all: usize,
    /// How many nodes may be unhealthy.
    pub limit: usize,
}

impl NodeHealth {
    /// Checks all nodes, except those that are in maintenance for this plan.
    pub fn of(cluster: &Cluster, state: &PlanState, spec: &DrainPlanSpec) -> Self {
        let in_maintenance = |node: &Node| {
            let state = state.nodes.get(&node.name);
            state.is_some_and(|state| state.phase == NodePhase::Maintenance && *state.uid == *node.uid)
        };
        Self::among(cluster, spec, |node| !in_maintenance(node))
    }

    /// Checks the nodes that count.
    pub fn among(cluster: &Cluster, spec: &DrainPlanSpec, counts: impl Fn(&Node) -> bool) -> Self {
        let all = cluster.node_count();
        let unhealthy = cluster.unhealthy_nodes().filter(|node| counts(node));
        let unhealthy = unhealthy.map(|node| (node.name.clone(), problem(node))).collect();
        Self { unhealthy, all, limit: spec.max_unhealthy_nodes(all) }
    }

    /// Whether more nodes are unhealthy than allowed.
    pub fn is_bad(&self) -> bool {
        self.unhealthy.len() > self.limit
    }

    /// Holds a node while too many other nodes are unhealthy.
    pub fn hold(&self, node: &Node) -> Option<Hold> {
        let itself = self.unhealthy.iter().any(|(name, _)| *name == node.name);
        let others = self.unhealthy.len() - usize::from(itself);
        let is_bad = others > self.limit;
        is_bad.then(|| Hold::new(NodeReason::AwaitingHealth, Scope::Plan, Ends::Uncertain, self.message()))
    }

    /// Names the unhealthy nodes, and the remedy if they are too many.
    pub fn message(&self) -> String {
        let nodes: Vec<String> =
            self.unhealthy.iter().map(|(name, problem)| format!("{name} {problem}")).collect();
        let remedy =
            if self.is_bad() { ": repair or delete unhealthy nodes, or raise that limit" } else { "" };
        format!(
            "{} of {} {} unhealthy ({}), and pace.maxUnhealthyNodes allows {}{remedy}",
            nodes.len(),
            count(self.all, "node"),
            plural(nodes.len(), "is", "are"),
            list(&nodes),
            self.limit
        )
    }
}

fn problem(node: &Node) -> String {
    let ready = match &*node.ready {
        "True" => None,
        "Unknown" => Some("Ready Unknown"),
        _ => Some("not Ready"),
    };
    let parts: Vec<&str> = ready.into_iter().chain(node.pressure.iter().map(AsRef::as_ref)).collect();
    parts.join("/")
}
