//! How long evictions and refusals are remembered.

use drainplan_model::api::after;
use jiff::{SignedDuration, Timestamp};

use super::state::{Evictions, Refusal};

/// How long an accepted eviction counts as in flight if its budgets do not show it.
const IN_FLIGHT_LIMIT: SignedDuration = SignedDuration::from_secs(2);

/// How long a pod counts as deleted while the watch does not show it. Then the pod is read again.
const DELETED_LIMIT: SignedDuration = SignedDuration::from_secs(30);

/// How long the last eviction of an owner is remembered.
const OWNER_LIMIT: SignedDuration = SignedDuration::from_hours(4);

/// How long a refusal is valid after its retry is due.
const OVERDUE_LIMIT: SignedDuration = SignedDuration::from_secs(5);

impl Refusal {
    /// Returns when the refusal is outdated because nobody has tried again.
    fn valid_until(&self) -> Timestamp {
        after(self.at.max(self.retry_at), OVERDUE_LIMIT)
    }
}

impl Evictions {
    /// Removes outdated entries.
    pub fn expire(&mut self, now: Timestamp) {
        self.owners.retain(|_, at| *at + OWNER_LIMIT > now);
        self.in_flight.retain(|_, eviction| eviction.accepted.is_none_or(|at| at + IN_FLIGHT_LIMIT > now));
        self.deleted.retain(|_, at| *at + DELETED_LIMIT > now);
        let in_flight = &self.in_flight;
        self.refusals.retain(|uid, refusal| in_flight.contains_key(uid) || refusal.valid_until() > now);
    }
    /// Returns when the next entry is outdated.
    #[must_use]
    pub fn next_expiry(&self) -> Option<Timestamp> {
        let accepted = self.in_flight.values().filter_map(|eviction| eviction.accepted);
        let seen = accepted.map(|at| at + IN_FLIGHT_LIMIT);
        let deleted = self.deleted.values().map(|at| *at + DELETED_LIMIT);
        let retried = |refusal: &&Refusal| self.in_flight.contains_key(&refusal.uid);
        let refusals = self.refusals.values().filter(|refusal| !retried(refusal)).map(Refusal::valid_until);
        seen.chain(deleted).chain(refusals).min()
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::PodKey;

    use super::*;
    use crate::memory::InFlight;

    /// A webhook that never answers holds up each attempt for 10 s.
    #[test]
    fn a_refusal_stays_known_while_the_next_attempt_is_in_flight() {
        let mut evictions = Evictions::default();
        let start = Timestamp::UNIX_EPOCH;
        let refusal = Refusal {
            uid: "a".into(),
            at: start,
            code: 500,
            reason: "".into(),
            message: "failed calling webhook".into(),
            causes: vec![],
            budgets: vec![],
            signals_operator: false,
            repeat: crate::memory::Repeat::Later,
            times: 1,
            retry_at: start + SignedDuration::from_secs(1),
        };
        evictions.refused(refusal);
        let pod = PodKey { namespace: "shop".into(), name: "web".into() };
        let uid = "a".into();
        let node = "n".into();
        evictions.sent(InFlight { uid, pod, node, owner: None, budgets: vec![], accepted: None });
        let later = start + SignedDuration::from_secs(11);
        evictions.expire(later);
        assert!(evictions.refusal("a").is_some() && evictions.next_expiry().is_none());
        evictions.withdrawn("a");
        evictions.expire(later);
        assert!(evictions.refusal("a").is_none());
    }
}
