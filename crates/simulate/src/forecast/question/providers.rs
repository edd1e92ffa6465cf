//! The programs that replace the nodes of a pool, and the labels by which their pools are known.

use drainplan_model::cluster::{Cloud, NODE_POOL, Node, Text};
use serde::Serialize;

/// A program that replaces the nodes of a pool.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Provider {
    #[serde(rename = "EKS")]
    Eks,
    #[serde(rename = "GKE")]
    Gke,
    #[serde(rename = "AKS")]
    Aks,
    Karpenter,
}

impl Provider {
    /// Karpenter is first, because a cloud may give its own labels to Karpenter's nodes too.
    pub const ALL: [Self; 4] = [Self::Karpenter, Self::Eks, Self::Gke, Self::Aks];

    /// Returns the provider whose label a node has.
    #[must_use]
    pub fn of(node: &Node) -> Option<Self> {
        Self::ALL.into_iter().find(|provider| provider.pool_of(node).is_some())
    }

    /// Returns the name as its users write it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Eks => "EKS",
            Self::Gke => "GKE",
            Self::Aks => "AKS",
            Self::Karpenter => "Karpenter",
        }
    }

    /// Returns the label of a node that has the name of its pool.
    #[must_use]
    pub fn pool_label(self) -> &'static str {
        self.cloud().map_or(NODE_POOL, |cloud| cloud.pool_label)
    }

    /// Returns how many seconds the drain of a node may take by default; `None` if that differs by node.
    #[must_use]
    pub fn timeout(self) -> Option<i64> {
        self.cloud().map(|cloud| cloud.drain_limit.as_secs())
    }

    pub(crate) fn pool_of(self, node: &Node) -> Option<&Text> {
        node.labels.get(self.pool_label())
    }

    fn cloud(self) -> Option<Cloud> {
        match self {
            Self::Eks => Some(Cloud::EKS),
            Self::Gke => Some(Cloud::GKE),
            Self::Aks => Some(Cloud::AKS),
            Self::Karpenter => None,
        }
    }
}
