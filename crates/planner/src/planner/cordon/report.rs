//! Why drainplan keeps a node cordoned, as messages, `status` and the metrics say it.

use std::collections::BTreeMap;
use std::fmt;

use drainplan_model::api::words::list;
use drainplan_model::cluster::{Claim, Cluster, Node};
use serde::Serialize;

use crate::planner::stored::keepers::{self, Keeper};

/// A node that drainplan has cordoned. Scripts read its JSON, so its keys stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CordonedNode {
    pub name: String,
    /// The cause, as one word.
    pub reason: &'static str,
    /// The name of the plan; empty if no plan keeps the node.
    pub plan: String,
    /// The cause, as a sentence.
    pub message: String,
}

impl CordonedNode {
    /// The reason of a node that a plan or a command has claimed.
    pub const IN_PROGRESS: &str = "InProgress";

    /// Returns all nodes that drainplan has cordoned, by name.
    #[must_use]
    pub fn all(cluster: &Cluster) -> Vec<Self> {
        let nodes = cluster.marked_nodes().chain(cluster.nodes_with_drain_sign());
        let nodes: BTreeMap<_, _> = nodes.filter_map(|node| Some((&node.name, Self::of(node)?))).collect();
        nodes.into_values().collect()
    }

    /// Returns why a node is cordoned, unless only somebody else has cordoned it.
    #[must_use]
    pub fn of(node: &Node) -> Option<Self> {
        let name = node.name.to_string();
        if let Some(claim) = Claim::on(node) {
            let plan = if claim.expires.is_none() { claim.plan } else { "" }.to_owned();
            let message = format!("{} works on the node", claim.plan);
            return node.unschedulable.then_some(Self { name, reason: Self::IN_PROGRESS, plan, message });
        }
        let keepers = keepers::of(node);
        let (reason, plan) = match keepers.first()? {
            Keeper::Failure { plan, .. } => ("LeftCordoned", *plan),
            Keeper::Signal { plan, .. } => ("KeptOut", *plan),
            Keeper::Plan { plan, .. } => ("KeptCordoned", *plan),
            Keeper::Command => ("DrainCommand", ""),
            Keeper::Foreign if node.cordon.ours || node.cordon.command => ("KeptByHand", ""),
            Keeper::Foreign => return None,
        };
        let causes: Vec<String> = keepers.iter().map(ToString::to_string).collect();
        Some(Self { name, reason, plan: plan.to_owned(), message: causes.join(", and ") })
    }
}

impl fmt::Display for Keeper<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Failure { plan, .. } => {
                write!(f, "plan {plan} keeps the node cordoned after a failed or unfinished maintenance")
            }
            Self::Signal { plan, signals, .. } if !signals.is_empty() => {
                let signals: Vec<String> = signals.iter().map(ToString::to_string).collect();
                write!(f, "plan {plan} keeps the node cordoned for the {}", list(&signals))
            }
            Self::Signal { plan, .. } | Self::Plan { plan, .. } => {
                write!(f, "plan {plan} keeps the node cordoned")
            }
            Self::Command => f.write_str("`kubectl drainplan drain` has cordoned the node"),
            Self::Foreign => f.write_str("a person or another program keeps the node cordoned"),
        }
    }
}
