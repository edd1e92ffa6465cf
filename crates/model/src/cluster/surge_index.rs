//! Index of what the move of a pod leaves in a cluster until it has ended.

use std::collections::BTreeSet;

use super::{Pod, PodKey};

/// The pods with the marks of a move.
#[derive(Debug, Default, Clone)]
pub(super) struct SurgeIndex {
    /// Those that have left their ReplicaSet, are to be deleted first, or have the mark of a restart.
    pub(super) pods: BTreeSet<PodKey>,
}

impl SurgeIndex {
    /// Takes in the new state of a pod.
    pub(super) fn update_pod(&mut self, pod: &Pod) {
        if pod.moving.is_some() || pod.is_deleted_first() || pod.restart_mark.is_some() {
            self.pods.insert(pod.key());
        } else if !self.pods.is_empty() {
            self.pods.remove(&pod.key());
        }
    }
}
