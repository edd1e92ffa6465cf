//! An eviction from its request until it is refused, or until its budgets and the watch show it.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

use drainplan_model::cluster::{BudgetKey, Pdb, Text};
use foldhash::HashMap;
use jiff::{SignedDuration, Timestamp};

use super::state::{Evictions, InFlight, Refusal, Repeat, UnreportedEviction};

/// Minimum time between two evictions of a pod that a webhook refuses, however many pods become Ready.
const MIN_PAUSE: SignedDuration = SignedDuration::from_secs(1);

impl Evictions {
    /// Records that the request for an eviction was queued.
    pub fn sent(&mut self, eviction: InFlight) {
        self.sent.insert(eviction.uid.clone(), eviction.pod.namespace.clone());
        self.in_flight.insert(eviction.uid.clone(), eviction);
    }
    /// Records that an eviction was accepted. It is counted against its budgets until they show it, at most two seconds. The
    /// pod is not evicted again for longer.
    pub fn accepted(&mut self, uid: &str, now: Timestamp) {
        self.refusals.remove(uid);
        let Some(eviction) = self.in_flight.get_mut(uid) else { return };
        self.unreported.entry(eviction.node.clone()).or_default().insert(UnreportedEviction {
            pod: eviction.uid.clone(),
            node: eviction.node.clone(),
            owner: eviction.owner.clone(),
        });
        if eviction.budgets.is_empty() {
            self.in_flight.remove(uid);
        } else {
            eviction.accepted = Some(now);
        }
        self.record_deleted(uid, now);
    }
    /// Records that the API server reports a pod as deleted. The watch may have shown that before the response.
    fn record_deleted(&mut self, uid: &str, now: Timestamp) {
        if let Some((uid, _)) = self.sent.get_key_value(uid) {
            self.deleted.insert(uid.clone(), now);
        }
    }
    /// Records that the pod was terminating already, so that nothing was evicted.
    pub fn already_terminating(&mut self, uid: &str, now: Timestamp) {
        self.withdrawn(uid);
        self.record_deleted(uid, now);
    }
    /// Whether the pod's eviction was ever requested.
    #[must_use]
    pub fn was_sent(&self, uid: &str) -> bool {
        self.sent.contains_key(uid)
    }
    /// Records that an eviction was refused or failed.
    pub fn refused(&mut self, refusal: Refusal) {
        self.in_flight.remove(&refusal.uid);
        self.refusals.insert(refusal.uid.clone(), refusal);
    }
    /// Records that an eviction has failed, although the API server may have carried it out. It is counted against its budgets
    /// like an accepted one.
    pub fn in_doubt(&mut self, refusal: Refusal) {
        let eviction = self.in_flight.remove(&refusal.uid).filter(|eviction| !eviction.budgets.is_empty());
        self.in_flight.extend(
            eviction
                .map(|eviction| (refusal.uid.clone(), InFlight { accepted: Some(refusal.at), ..eviction })),
        );
        self.refusals.insert(refusal.uid.clone(), refusal);
    }
    /// Records that an eviction had no effect.
    pub fn withdrawn(&mut self, uid: &str) {
        self.in_flight.remove(uid);
    }
    /// Records a change of a budget. Evictions that its status shows are not in flight any more, and refused ones are
    /// tried again.
    pub fn budget_changed(&mut self, budget: &Pdb) {
        let key = budget.key();
        self.in_flight.retain(|_, eviction| {
            if budget.status.disrupted_pods.contains_key(&eviction.pod.name) {
                eviction.budgets.retain(|waiting| *waiting != key);
            }
            !(eviction.budgets.is_empty() && eviction.accepted.is_some())
        });
        for refusal in self.refusals.values_mut().filter(|refusal| refusal.budgets.contains(&key)) {
            refusal.retry_at = Timestamp::MIN;
        }
    }
    /// Records that a pod has become Ready. The pauses start anew, because a webhook may see that a moment later.
    pub fn pod_ready(&mut self, namespace: &Text) {
        let is_affected = |refusal: &&mut Refusal| {
            refusal.repeat == Repeat::WhenPodIsReady && self.sent.get(&refusal.uid) == Some(namespace)
        };
        for refusal in self.refusals.values_mut().filter(is_affected) {
            refusal.retry_at = refusal.retry_at.min(refusal.at + MIN_PAUSE);
            refusal.times = 0;
        }
    }
    /// Records that the watch shows a pod as terminating or gone.
    pub fn pod_gone(&mut self, uid: &str) {
        self.refusals.remove(uid);
        self.sent.remove(uid);
        self.deleted.remove(uid);
    }
    /// Returns the namespaces with evictions in flight, each with a number that changes with them. Those with a refused
    /// eviction have none.
    #[must_use]
    pub fn namespaces(&self) -> HashMap<&Text, Option<u64>> {
        let hasher = BuildHasherDefault::<DefaultHasher>::default();
        let in_flight = self.in_flight.values();
        let in_flight = in_flight.map(|eviction| (&eviction.pod.namespace, hasher.hash_one(eviction)));
        let deleted = self.deleted.iter();
        let deleted = deleted.filter_map(|(uid, at)| Some((self.sent.get(uid)?, hasher.hash_one((uid, at)))));
        let mut namespaces = HashMap::default();
        for (namespace, hash) in in_flight.chain(deleted) {
            let sum: &mut Option<u64> = namespaces.entry(namespace).or_insert(Some(0));
            // The order does not matter.
            *sum = sum.map(|sum| sum.wrapping_add(hash));
        }
        namespaces.extend(self.refusals.keys().filter_map(|uid| Some((self.sent.get(uid)?, None))));
        namespaces
    }
    /// Returns the evictions in flight that a budget must allow, in no order.
    pub fn in_flight_of(&self, key: &BudgetKey) -> impl Iterator<Item = &InFlight> {
        self.in_flight.values().filter(move |eviction| eviction.budgets.contains(key))
    }
    /// Returns the number of evictions in flight that a budget must allow.
    #[must_use]
    pub fn of_budget(&self, key: &BudgetKey) -> i32 {
        i32::try_from(self.in_flight_of(key).count()).unwrap_or(i32::MAX)
    }
    /// Whether the pod's eviction was requested, and its budgets or the watch do not show the effect yet.
    #[must_use]
    pub fn is_in_flight(&self, uid: &str) -> bool {
        self.in_flight.contains_key(uid) || self.deleted.contains_key(uid)
    }
    /// Whether the API server reports the pod as deleted, and the watch does not show it yet.
    #[must_use]
    pub fn is_deleted(&self, uid: &str) -> bool {
        self.deleted.contains_key(uid)
    }
    /// Whether any eviction is in flight.
    #[must_use]
    pub fn any_in_flight(&self) -> bool {
        !self.in_flight.is_empty() || !self.deleted.is_empty()
    }
    /// Returns the last refusal of a pod.
    #[must_use]
    pub fn refusal(&self, uid: &str) -> Option<&Refusal> {
        self.refusals.get(uid)
    }
}
