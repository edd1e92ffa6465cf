//! Evictions that the controller has sent, and refusals that it has received.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

use foldhash::{HashMap, HashSet};
use jiff::{SignedDuration, Timestamp};

use crate::cluster::{BudgetKey, Pdb, PodKey, Text};

/// How long an accepted eviction counts as in flight if its budgets do not show it.
const IN_FLIGHT_LIMIT: SignedDuration = SignedDuration::from_secs(2);

/// How long a pod counts as deleted while the watch does not show it. Then the pod is read again.
const DELETED_LIMIT: SignedDuration = SignedDuration::from_secs(30);

/// How long the last eviction of an owner is remembered.
const OWNER_LIMIT: SignedDuration = SignedDuration::from_hours(4);

/// How long a refusal is valid after its retry is due.
const OVERDUE_LIMIT: SignedDuration = SignedDuration::from_secs(5);

/// An eviction that was requested and that its budgets do not show yet.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct InFlight {
    pub pod: PodKey,
    pub uid: Text,
    pub node: Text,
    /// The uid of the owner that the status lists, such as a Deployment.
    pub owner: Option<Text>,
    pub budgets: Vec<BudgetKey>,
    /// When the API server accepted it; `None` until it responds.
    pub accepted: Option<Timestamp>,
}

/// An accepted eviction, or a deletion, that no written status contains yet.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct UnreportedEviction {
    pub pod: Text,
    pub node: Text,
    /// The uid of the owner that the status lists, such as a Deployment.
    pub owner: Option<Text>,
}

/// A consistent list of the pods on a node that looks empty.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct EmptyCheck {
    /// When the node started draining.
    since: Timestamp,
    /// The list has shown no pod that the watch lacks.
    confirmed: bool,
}

/// A refused eviction.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    pub uid: Text,
    pub at: Timestamp,
    pub code: u16,
    /// The `reason` of the Status.
    pub reason: Text,
    pub message: Text,
    /// The reasons in `details.causes`, such as `DisruptionBudget`.
    pub causes: Vec<Text>,
    /// The budgets of the pod. The eviction is tried again when one of them changes.
    pub budgets: Vec<BudgetKey>,
    /// The budget was known to allow no eviction. The request was a sign for the operator of the pod.
    pub signals_operator: bool,
    /// How many evictions of this pod were refused in a row.
    pub times: u32,
    /// The eviction is not tried again before, unless a budget of the pod changes.
    pub retry_at: Timestamp,
}

impl Refusal {
    /// Returns when the refusal is outdated because nobody has tried again.
    fn valid_until(&self) -> Timestamp {
        self.at.max(self.retry_at).saturating_add(OVERDUE_LIMIT).unwrap_or(Timestamp::MAX)
    }
}

/// The evictions in flight and the last refusal of each pod, by the uid of the pod.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Evictions {
    in_flight: HashMap<Text, InFlight>,
    refusals: HashMap<Text, Refusal>,
    /// When the API server accepted the deletion of a pod that the watch still shows as running. The pod may still have time to stop.
    deleted: HashMap<Text, Timestamp>,
    /// Pods whose eviction was requested and that the watch still shows as running, with their namespaces.
    sent: HashMap<Text, Text>,
    /// When a pod of an owner was last evicted, by the uid of the owner.
    owners: HashMap<Text, Timestamp>,
    /// By node.
    unreported: HashMap<Text, HashSet<UnreportedEviction>>,
    /// The pod of the controller, if the lease was handed over for its eviction.
    handed_over: Option<Text>,
    /// Checks of nodes that look empty. A pod that appears on the node removes the check.
    empty_checks: HashMap<Text, EmptyCheck>,
}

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
    /// Records that a pod was deleted at the deadline of its node. The next status counts it like an eviction.
    pub fn deleted_at_deadline(&mut self, pod: Text, node: Text) {
        self.unreported.entry(node.clone()).or_default().insert(UnreportedEviction {
            pod,
            node,
            owner: None,
        });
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
    /// Records that a pod of an owner was evicted.
    pub fn owner_evicted(&mut self, owner_uid: Text, now: Timestamp) {
        self.owners.insert(owner_uid, now);
    }
    /// Returns when this process last evicted a pod of an owner, within the last four hours.
    #[must_use]
    pub fn owner_last_evicted(&self, owner_uid: &str) -> Option<Timestamp> {
        self.owners.get(owner_uid).copied()
    }
    /// Records that an eviction was refused or failed.
    pub fn refused(&mut self, refusal: Refusal) {
        self.in_flight.remove(&refusal.uid);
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
    /// Records that the lease is handed over, so that another replica evicts the pod of this one.
    pub fn lease_handed_over(&mut self, uid: Text) {
        self.handed_over = Some(uid);
    }
    /// Whether the lease was handed over for the eviction of this pod.
    #[must_use]
    pub fn was_handed_over(&self, uid: &str) -> bool {
        self.handed_over.as_deref() == Some(uid)
    }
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
    /// Records that the pods of a node that looks empty are being listed.
    pub fn check_empty(&mut self, node: Text, since: Timestamp) {
        self.empty_checks.insert(node, EmptyCheck { since, confirmed: false });
    }
    /// Records that the list has shown no pod that the watch lacks. It has no effect if a pod has appeared on the node meanwhile.
    pub fn confirm_empty(&mut self, node: &str, since: Timestamp) {
        let check = self.empty_checks.get_mut(node).filter(|check| check.since == since);
        if let Some(check) = check {
            check.confirmed = true;
        }
    }
    /// Records that a pod has appeared on a node.
    pub fn pod_bound(&mut self, node: &str) {
        self.empty_checks.remove(node);
    }
    /// Whether a list has confirmed that the node is empty since it started draining.
    #[must_use]
    pub fn is_empty_confirmed(&self, node: &str, since: Timestamp) -> bool {
        self.empty_checks.get(node) == Some(&EmptyCheck { since, confirmed: true })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A webhook that never answers holds up each attempt for 10 s.
    #[test]
    fn a_refusal_stays_known_while_the_next_attempt_is_in_flight() {
        let (mut evictions, start) = (Evictions::default(), Timestamp::UNIX_EPOCH);
        let refusal = Refusal {
            uid: "a".into(),
            at: start,
            code: 500,
            reason: "".into(),
            message: "failed calling webhook".into(),
            causes: vec![],
            budgets: vec![],
            signals_operator: false,
            times: 1,
            retry_at: start + SignedDuration::from_secs(1),
        };
        evictions.refused(refusal);
        let pod = PodKey { namespace: "shop".into(), name: "web".into() };
        let (uid, node) = ("a".into(), "n".into());
        evictions.sent(InFlight { uid, pod, node, owner: None, budgets: vec![], accepted: None });
        let later = start + SignedDuration::from_secs(11);
        evictions.expire(later);
        assert!(evictions.refusal("a").is_some() && evictions.next_expiry().is_none());
        evictions.withdrawn("a");
        evictions.expire(later);
        assert!(evictions.refusal("a").is_none());
    }
}
