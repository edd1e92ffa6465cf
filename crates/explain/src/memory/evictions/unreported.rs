//! Evictions and deletions that no written status counts yet.

use drainplan_model::cluster::Text;
use foldhash::HashSet;

use super::state::{Evictions, UnreportedEviction};

impl Evictions {
    /// Records that a pod was deleted past its budgets. The next status counts it like an eviction.
    pub fn deleted(&mut self, pod: Text, node: Text, owner: Option<Text>) {
        self.unreported.entry(node.clone()).or_default().insert(UnreportedEviction { pod, node, owner });
    }
    /// Returns the number of accepted evictions from a node that no written status contains yet.
    #[must_use]
    pub fn count_unreported(&self, node: &str) -> i32 {
        i32::try_from(self.unreported_of(node).count()).unwrap_or(i32::MAX)
    }
    /// Returns the accepted evictions from a node that no written status contains yet, in no order.
    pub fn unreported_of(&self, node: &str) -> impl Iterator<Item = &UnreportedEviction> {
        self.unreported.get(node).into_iter().flatten()
    }
    /// Returns all accepted evictions that the next status will contain.
    #[must_use]
    pub fn unreported(&self) -> HashSet<UnreportedEviction> {
        self.unreported.values().flatten().cloned().collect()
    }
    /// Records that a written status contains these evictions.
    pub fn reported(&mut self, evictions: &HashSet<UnreportedEviction>, nodes: impl Fn(&str) -> bool) {
        self.unreported.retain(|node, unreported| {
            if nodes(node) {
                unreported.retain(|eviction| !evictions.contains(eviction));
            }
            !unreported.is_empty()
        });
    }
}
