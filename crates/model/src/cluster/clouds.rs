//! The node pools of the clouds, and how long their upgrades wait for the drain of one node by default.

use jiff::SignedDuration;

use super::{NODE_POOL, Node, Text};

/// The managed Kubernetes of one cloud.
#[derive(Debug, Clone, Copy)]
pub struct Cloud {
    /// The label of a node that has the name of its pool.
    pub pool_label: &'static str,
    pub drain_limit: SignedDuration,
}

impl Cloud {
    pub const EKS: Self = Self::new("eks.amazonaws.com/nodegroup", 15);
    pub const GKE: Self = Self::new("cloud.google.com/gke-nodepool", 60);
    pub const AKS: Self = Self::new("kubernetes.azure.com/agentpool", 30);

    const fn new(pool_label: &'static str, minutes: i64) -> Self {
        Self { pool_label, drain_limit: SignedDuration::from_mins(minutes) }
    }

    /// Returns the cloud whose label a node has.
    #[must_use]
    pub fn of(node: &Node) -> Option<Self> {
        [Self::EKS, Self::GKE, Self::AKS]
            .into_iter()
            .find(|cloud| node.labels.get(cloud.pool_label).is_some())
    }
}

impl Node {
    /// Returns the name of its pool, if Karpenter or a cloud has one for it.
    #[must_use]
    pub fn pool(&self) -> Option<&Text> {
        self.labels.get(NODE_POOL).or_else(|| self.labels.get(Cloud::of(self)?.pool_label))
    }
}
