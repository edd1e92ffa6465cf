//! Earlier steps that later decisions ask for: the last eviction of each owner, and the hand-over of the lease.

use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::state::Evictions;

impl Evictions {
    /// Records that a pod of an owner was evicted.
    pub fn owner_evicted(&mut self, owner_uid: Text, now: Timestamp) {
        self.owners.insert(owner_uid, now);
    }
    /// Returns when this process last evicted a pod of an owner, within the last four hours.
    #[must_use]
    pub fn owner_last_evicted(&self, owner_uid: &str) -> Option<Timestamp> {
        self.owners.get(owner_uid).copied()
    }
    /// Returns those owners by their uids, each with that time.
    pub fn evicted_owners(&self) -> impl Iterator<Item = (&Text, Timestamp)> {
        self.owners.iter().map(|(owner, at)| (owner, *at))
    }
    /// Records that the lease is handed over, so that another replica evicts the pod of this one.
    pub fn lease_handed_over(&mut self, uid: Text) {
        self.handed_over = Some(uid);
    }
    /// Whether the lease was handed over for the eviction of this pod.
    #[must_use]
    pub fn was_handed_over(&self, uid: &str) -> bool {
        self.handed_over.as_deref() == Some(uid)
    }
}
