//! What earlier decisions have found out about pods and budgets.

use std::hash::Hash;
use std::sync::Arc;

use drainplan_model::api::PodPolicy;
use drainplan_model::cluster::{BudgetKey, Pod, SameAs, Text};
use foldhash::HashMap;
use jiff::Timestamp;

use super::judgement::Judgement;
use crate::budget::{BudgetState, Moved};

/// For how many decisions an unused value is kept, unless there are too many.
const LONGEST_UNUSED: u64 = 1000;
const MAX_ENTRIES: usize = 10_000;

/// Judgements of pods and states of budgets that later decisions can reuse. With an empty cache they are the same, and take
/// longer.
#[derive(Debug, Default)]
pub struct Cache {
    /// The number of the present decision.
    decision: u64,
    /// The policies of the plans.
    policies: Vec<PodPolicy>,
    /// By the index of the policy and the pod.
    judgements: Entries<(usize, SameAs<Pod>), Judgement>,
    budgets: Entries<BudgetKey, BudgetState>,
    /// The owners whose pods plans evict, by namespace, and the decision since which they are these.
    moved: HashMap<Text, (u64, Vec<Moved>)>,
}

/// Values that a recent decision has used.
#[derive(Debug)]
pub struct Entries<K, T>(HashMap<K, Entry<T>>);

#[derive(Debug)]
struct Entry<T> {
    value: Arc<T>,
    /// The last decision that has used the value.
    used: u64,
    validity: Validity,
}

/// Changes with the objects of a namespace, its owners whose pods plans evict, and its evictions in flight.
pub type Revision = (u64, u64, u64);

/// How long a value holds.
#[derive(Debug, Clone, Copy)]
pub struct Validity {
    /// The revision of the namespace. `None` if the value depends on more, and so holds for one decision only.
    pub revision: Option<Revision>,
    pub since: Timestamp,
    /// When time alone changes the value.
    pub until: Option<Timestamp>,
}

/// The state of a namespace in the present decision.
#[derive(Debug, Clone, Copy)]
pub struct Present {
    pub decision: u64,
    /// `None` if more is known about the namespace, such as a refused eviction.
    pub revision: Option<Revision>,
    pub now: Timestamp,
}

impl<K, T> Default for Entries<K, T> {
    fn default() -> Self {
        Self(HashMap::default())
    }
}

impl<K: Eq + Hash, T> Entries<K, T> {
    /// Returns a value if it still holds, and when time alone changes it.
    pub fn get(&mut self, key: &K, present: Present) -> Option<(Arc<T>, Option<Timestamp>)> {
        let entry = self.0.get_mut(key)?;
        let Validity { revision, since, until } = entry.validity;
        let holds = || {
            let is_in_time = since <= present.now && until.is_none_or(|until| until > present.now);
            revision.is_some() && revision == present.revision && is_in_time
        };
        if entry.used != present.decision && !holds() {
            return None;
        }
        entry.used = present.decision;
        Some((Arc::clone(&entry.value), until))
    }

    pub fn insert(&mut self, key: K, value: Arc<T>, used: u64, validity: Validity) {
        self.0.insert(key, Entry { value, used, validity });
    }

    /// Forgets what nobody has used for a while. Whoever reuses a whole node does not ask for its pods.
    fn forget_unused(&mut self, decision: u64) {
        let longest = if self.0.len() > MAX_ENTRIES { 0 } else { LONGEST_UNUSED };
        if longest == 0 || decision.is_multiple_of(LONGEST_UNUSED) {
            self.0.retain(|_, entry| entry.used + longest >= decision);
        }
    }
}

impl Cache {
    /// Begins a decision.
    pub(super) fn begin_decision(&mut self) {
        self.budgets.forget_unused(self.decision);
        self.judgements.forget_unused(self.decision);
        if self.judgements.0.is_empty() {
            self.policies.clear();
        }
        self.decision += 1;
    }

    /// Forgets all judgements and states of budgets.
    pub(super) fn forget(&mut self) {
        self.judgements.0.clear();
        self.budgets.0.clear();
    }

    /// Returns the number of the present decision.
    pub(super) fn decision(&self) -> u64 {
        self.decision
    }

    /// Returns the index of a policy.
    pub(super) fn policy(&mut self, policy: &PodPolicy) -> usize {
        let known = self.policies.iter().position(|known| known == policy);
        known.unwrap_or_else(|| {
            self.policies.push(policy.clone());
            self.policies.len() - 1
        })
    }

    pub(super) fn judgements(&mut self) -> &mut Entries<(usize, SameAs<Pod>), Judgement> {
        &mut self.judgements
    }

    pub(super) fn budgets(&mut self) -> &mut Entries<BudgetKey, BudgetState> {
        &mut self.budgets
    }

    /// Replaces the owners whose pods plans evict.
    pub(super) fn set_moved(&mut self, moved: impl IntoIterator<Item = Moved>) {
        let mut before = std::mem::take(&mut self.moved);
        for moved in moved {
            let namespace = moved.namespace.clone();
            self.moved.entry(namespace).or_insert_with(|| (self.decision, Vec::new())).1.push(moved);
        }
        for (namespace, (since, owners)) in &mut self.moved {
            if let Some((known_since, _)) = before.remove(namespace).filter(|(_, known)| known == owners) {
                *since = known_since;
            }
        }
    }

    /// Returns the owners in a namespace whose pods plans evict.
    pub(super) fn moved(&self, namespace: &str) -> &[Moved] {
        self.moved.get(namespace).map_or(&[], |(_, owners)| owners)
    }

    /// Returns the decision since which these owners are the same.
    pub(super) fn moved_since(&self, namespace: &str) -> u64 {
        self.moved.get(namespace).map_or(0, |(since, _)| *since)
    }
}
