//! The last deleted pod of each workload. A StatefulSet creates a replacement only when the old pod is gone, and until the scheduler
//! has bound it, nothing in the cluster shows which node it needs.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::after;
use drainplan_model::cluster::{Pod, Text};
use jiff::{SignedDuration, Timestamp};

/// For how long after its grace period a pod is kept.
const KEPT: SignedDuration = SignedDuration::from_mins(1);

/// These pods, by their node and the uid of their owner.
#[derive(Debug, Clone, Default)]
pub struct Departed(BTreeMap<Text, BTreeMap<Text, Arc<Pod>>>);

impl Departed {
    pub(super) fn add(&mut self, pod: Arc<Pod>) {
        if let (Some(node), Some(owner)) = (&pod.node, &pod.owner)
            && !pod.finished_by_itself()
        {
            self.0.entry(node.clone()).or_default().insert(owner.uid.clone(), pod);
        }
    }

    pub(super) fn expire(&mut self, now: Timestamp) {
        self.0.retain(|_, pods| {
            pods.retain(|_, pod| pod.deletion.is_some_and(|deletion| after(deletion.at, KEPT) > now));
            !pods.is_empty()
        });
    }

    /// Returns the pods that were on a node.
    pub fn of_node(&self, node: &str) -> impl Iterator<Item = &Arc<Pod>> {
        self.0.get(node).into_iter().flat_map(BTreeMap::values)
    }
}
