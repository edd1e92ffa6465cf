//! Why a pod may find no node.

use std::sync::Arc;

use super::fit::Misfit;
use crate::cluster::{Pod, Text};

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
#[derive(Default)]
pub(super) struct Room {
    /// The request of the pod.
    size: i128,
    free: i128,
    /// How much can be taken from the nodes before the first gap for the pod is lost on each of them.
    pub beyond: i128,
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
            self.beyond += free - self.size;
            self.gaps += free / self.size;
        }
    }

    pub fn add_pod(&mut self, request: i128) {
        if request > 0 {
            self.arriving += request;
            self.gaps -= (request + self.size - 1) / self.size;
        }
    }

    /// Whether the pod still fits a node, wherever the other pods go.
    ///
    /// That is so if they cannot cut all nodes down to its size, or if there are more gaps of that size than they can spoil.
    pub fn keeps_a_gap(&self) -> bool {
        self.beyond >= self.arriving || self.gaps > 0
    }

    /// Returns the amounts for a message.
    pub fn amounts(&self, resource: &Text) -> Scarce {
        Scarce { resource: resource.clone(), size: self.size, free: self.free, arriving: self.arriving }
    }
}
