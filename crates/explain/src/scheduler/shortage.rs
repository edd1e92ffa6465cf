//! Why a pod may find no node.

use std::sync::Arc;

use drainplan_model::cluster::{Pod, Text};

use super::fit::Misfit;

/// A pod that may find no node.
#[derive(Debug, Clone)]
pub struct Shortage {
    pub pod: Arc<Pod>,
    pub lack: Lack,
}

/// What a pod lacks.
#[derive(Debug, Clone)]
pub enum Lack {
    Resource(Scarce),
    /// Why it does not fit the node that comes closest.
    Node(Misfit),
}

/// The amounts of a resource, in thousandths.
#[derive(Debug, Clone)]
pub struct Scarce {
    pub resource: Text,
    /// What the pod requests.
    pub size: i128,
    /// What is free on the nodes that the pod can use.
    pub free: i128,
    /// What the other pods that move request.
    pub arriving: i128,
}

/// How much of one resource some nodes have for a pod, and how much other pods take of it.
///
/// Say the pod needs 2 CPUs, and two nodes have 3 and 5 free. Their surplus is 1 + 3 CPUs, and they have 1 + 2 gaps. Other pods with
/// 4 CPUs in all cannot push both nodes below 2. Two other pods of up to 2 CPUs spoil only two gaps. Either fact proves that the pod fits.
#[derive(Default)]
pub(super) struct Room {
    /// The request of the pod.
    size: i128,
    free: i128,
    /// What the nodes with room for the pod have beyond its request.
    pub surplus: i128,
    /// How many such pods would fit, without those that the arriving pods may keep out.
    gaps: i128,
    arriving: i128,
}

impl Room {
    pub fn for_pod(size: i128) -> Self {
        Self { size, ..Self::default() }
    }

    pub fn add_node(&mut self, free: i128) {
        self.free += free.max(0);
        if free >= self.size {
            self.surplus += free - self.size;
            self.gaps += free / self.size;
        }
    }

    pub fn add_pod(&mut self, request: i128) {
        if request > 0 {
            self.arriving += request;
            let spoiled_gaps = (request + self.size - 1) / self.size;
            self.gaps -= spoiled_gaps;
        }
    }

    /// Whether the pod still fits a node, wherever the other pods go.
    pub fn keeps_a_gap(&self) -> bool {
        self.surplus >= self.arriving || self.gaps > 0
    }

    /// Returns the amounts for a message.
    pub fn amounts(&self, resource: &Text) -> Scarce {
        Scarce { resource: resource.clone(), size: self.size, free: self.free, arriving: self.arriving }
    }
}
