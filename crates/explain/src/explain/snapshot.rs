//! The input of all rules.

use drainplan_model::cluster::Cluster;
use jiff::Timestamp;

use super::clock::Clock;
use super::judgement::Thresholds;
use crate::memory::{Anomaly, Memory};

/// The cluster at one instant, and what the controller remembers.
#[derive(Clone, Copy)]
pub struct Snapshot<'a> {
    pub cluster: &'a Cluster,
    pub memory: &'a Memory,
    pub clock: &'a Clock,
    pub thresholds: &'a Thresholds,
    /// The namespace in which plans run their Jobs.
    pub jobs_namespace: Option<&'a str>,
}

impl Snapshot<'_> {
    /// Returns since when an anomaly is seen. The time of a new one begins now.
    pub fn seen_since(&self, anomaly: &Anomaly) -> Timestamp {
        self.memory.first_seen.since(anomaly).unwrap_or(self.clock.now())
    }

    /// Returns since when an anomaly is seen, if that is too long.
    pub fn lasting_since(&self, anomaly: &Anomaly) -> Option<Timestamp> {
        let since = self.seen_since(anomaly);
        let until = since.saturating_add(self.thresholds.stale);
        let lasts = self.clock.has_come(until.unwrap_or(Timestamp::MAX));
        if lasts { self.memory.first_seen.since(anomaly) } else { None }
    }
}
