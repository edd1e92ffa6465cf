//! The drain of one node, as kubectl does it: all evictions at once, and each refused one again after five seconds.
//!
//! A provider is assumed to notice when its node is empty. kubectl may instead go on evicting a new pod with the same name.

use std::sync::Arc;

use drainplan_model::cluster::{Pod, Text};

use crate::simulate::World;

pub const RETRY: i64 = 5;

/// A drain in progress. Times are seconds since the start of the upgrade.
pub struct Drain {
    pub began: i64,
    pub deadline: i64,
    /// All pods that the node had to lose.
    pub pods: Vec<Arc<Pod>>,
    /// Those that are still there.
    pub left: Vec<Arc<Pod>>,
    /// The time from which its retries count. In the worst case all drains try at once, so that the order alone decides.
    rhythm: i64,
    node: Text,
    has_tried: bool,
}

impl Drain {
    pub fn begin(node: &Text, pods: Vec<Arc<Pod>>, now: i64, timeout: i64, is_in_step: bool) -> Self {
        let (node, rhythm) = (node.clone(), if is_in_step { 0 } else { now });
        Self { began: now, deadline: now + timeout, left: pods.clone(), pods, rhythm, node, has_tried: false }
    }

    /// Forgets the pods that are gone, and sends the evictions that are due.
    pub fn advance(&mut self, world: &mut World, now: i64) {
        if self.is_idle(world) {
            return;
        }
        self.left.retain_mut(|pod| {
            world.store().pod_of(&pod.key(), &pod.uid).map(|present| pod.clone_from(present)).is_some()
        });
        if (now - self.rhythm) % RETRY != 0 {
            return;
        }
        for pod in self.left.iter().filter(|pod| !pod.terminating()) {
            world.evict(pod);
        }
        world.rest_drain(&self.node);
        self.has_tried = true;
    }

    /// Returns the next time at which the drain does something, although no pod changes.
    pub fn next_step(&self, world: &World, now: i64) -> i64 {
        if self.is_idle(world) {
            self.deadline
        } else {
            self.deadline.min(now + RETRY - (now - self.rhythm) % RETRY)
        }
    }

    fn is_idle(&self, world: &World) -> bool {
        self.has_tried && world.is_drain_idle(&self.node)
    }
}
