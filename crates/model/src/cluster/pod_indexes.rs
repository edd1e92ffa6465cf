//! Indexes that find the pods of a node, an owner or a budget without looking at all pods.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;

use super::labels::LabelPairs;
use super::{BudgetKey, Labels, Pdb, Pod, PodKey, SameAs, SelectorIndex, Text, Workload};

/// Pods by the name of their node.
#[derive(Debug, Default, Clone)]
pub(super) struct PodsByNode(HashMap<Text, BTreeMap<PodKey, Arc<Pod>>>);

impl PodsByNode {
    /// Creates the index of these pods.
    pub(super) fn of<'a>(pods: impl Iterator<Item = &'a Arc<Pod>>) -> Self {
        let mut index = Self::default();
        pods.for_each(|pod| index.update_pod(None, Some(pod)));
        index
    }

    /// Returns the pods of a node, by namespace and name.
    pub(super) fn pods_on(&self, node: &str) -> impl Iterator<Item = &Arc<Pod>> {
        sorted(&self.0, node)
    }

    /// Returns how many pods a node has.
    pub(super) fn count(&self, node: &str) -> usize {
        self.0.get(node).map_or(0, BTreeMap::len)
    }

    /// Replaces the old state of a pod by the new one.
    pub(super) fn update_pod(&mut self, old: Option<&Pod>, new: Option<&Arc<Pod>>) {
        replace_pod(&mut self.0, |pod| pod.node.as_ref(), old, new);
    }
}

/// Pods by the uid of their controller, and ReplicaSets by the uid of their Deployment.
#[derive(Debug, Default, Clone)]
pub(super) struct PodsByOwner {
    pods: HashMap<Text, BTreeMap<PodKey, Arc<Pod>>>,
    replica_sets: HashMap<Text, BTreeSet<Text>>,
    /// Each decision asks for the numbers of up to a thousand owners.
    counts: HashMap<Text, PodsOfOwner>,
}

/// How many pods of an owner are in each state.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct PodsOfOwner {
    /// Ready, and not terminating.
    pub ready: i32,
    /// Neither terminating nor finished.
    pub active: i32,
    /// On a node, and neither terminating nor finished.
    pub placed: i32,
    /// Without a node.
    pub unbound: i32,
}

impl PodsOfOwner {
    fn of(pod: &Pod) -> Self {
        Self {
            ready: (pod.ready && !pod.terminating()).into(),
            active: pod.is_active().into(),
            placed: (pod.node.is_some() && pod.is_active()).into(),
            unbound: pod.node.is_none().into(),
        }
    }

    fn plus(self, sign: i32, other: Self) -> Self {
        Self {
            ready: self.ready + sign * other.ready,
            active: self.active + sign * other.active,
            placed: self.placed + sign * other.placed,
            unbound: self.unbound + sign * other.unbound,
        }
    }
}

impl PodsByOwner {
    /// Returns the pods of an owner, and those of its ReplicaSets.
    pub(super) fn pods_of<'a>(&'a self, owner: &str) -> impl Iterator<Item = &'a Arc<Pod>> {
        // A ReplicaSet may name itself as its owner.
        let replica_sets = self.replica_sets_of(owner).filter(move |uid| &***uid != owner);
        let direct = self.pods.get(owner);
        direct.into_iter().chain(replica_sets.filter_map(|uid| self.pods.get(uid))).flat_map(BTreeMap::values)
    }

    /// Returns the pods that name this owner themselves.
    pub(super) fn own_pods_of<'a>(&'a self, owner: &str) -> impl Iterator<Item = &'a Arc<Pod>> {
        sorted(&self.pods, owner)
    }

    /// Counts [`Self::pods_of`].
    pub(super) fn count(&self, owner: &str) -> PodsOfOwner {
        let replica_sets = self.replica_sets_of(owner).map(AsRef::as_ref).filter(|uid| *uid != owner);
        let counts = replica_sets.chain([owner]).filter_map(|uid| self.counts.get(uid));
        counts.fold(PodsOfOwner::default(), |sum, counts| sum.plus(1, *counts))
    }

    /// Returns the uids of a Deployment's ReplicaSets.
    pub(super) fn replica_sets_of(&self, owner: &str) -> impl Iterator<Item = &Text> {
        self.replica_sets.get(owner).into_iter().flatten()
    }

    /// Replaces the old state of a pod by the new one.
    pub(super) fn update_pod(&mut self, old: Option<&Pod>, new: Option<&Arc<Pod>>) {
        replace_pod(&mut self.pods, |pod| pod.owner.as_ref().map(|owner| &owner.uid), old, new);
        for (pod, sign) in [(new.map(AsRef::as_ref), 1), (old, -1)] {
            let Some((pod, owner)) = pod.and_then(|pod| Some((pod, &pod.owner.as_ref()?.uid))) else {
                continue;
            };
            let counts = self.counts.entry(owner.clone()).or_default();
            *counts = counts.plus(sign, PodsOfOwner::of(pod));
            if *counts == PodsOfOwner::default() {
                self.counts.remove(owner);
            }
        }
    }

    /// Replaces the old state of a workload by the new one.
    pub(super) fn apply_workload(&mut self, old: Option<&Workload>, new: &Workload) {
        if let Some(old) = old.filter(|old| old.owner != new.owner) {
            self.delete_workload(old);
        }
        if let Some(owner) = &new.owner {
            self.replica_sets.entry(owner.uid.clone()).or_default().insert(new.uid.clone());
        }
    }

    /// Removes a workload.
    pub(super) fn delete_workload(&mut self, old: &Workload) {
        let Some(owner) = &old.owner else { return };
        if let Some(replica_sets) = self.replica_sets.get_mut(&owner.uid) {
            replica_sets.remove(&old.uid);
            if replica_sets.is_empty() {
                self.replica_sets.remove(&owner.uid);
            }
        }
    }
}

/// Replaces the old state of a pod by the new one. `entry_of` returns the entry of the index that a pod belongs to.
fn replace_pod(
    index: &mut HashMap<Text, BTreeMap<PodKey, Arc<Pod>>>,
    entry_of: fn(&Pod) -> Option<&Text>,
    old: Option<&Pod>,
    new: Option<&Arc<Pod>>,
) {
    let old_entry = old.and_then(entry_of);
    let new_entry = new.and_then(|new| entry_of(new));
    if let (Some(old), Some(entry)) = (old, old_entry.filter(|entry| Some(*entry) != new_entry)) {
        remove(index, entry, &old.key());
    }
    if let (Some(new), Some(entry)) = (new, new_entry) {
        index.entry(entry.clone()).or_default().insert(new.key(), Arc::clone(new));
    }
}

/// Returns the values of one entry of an index, by key.
pub(super) fn sorted<'a, K, V>(
    index: &'a HashMap<Text, BTreeMap<K, V>>,
    entry: &str,
) -> impl Iterator<Item = &'a V> + use<'a, K, V> {
    index.get(entry).into_iter().flat_map(BTreeMap::values)
}

/// Removes a value from an index, and its entry when no value is left in it.
pub(super) fn remove<K: Ord, V>(
    index: &mut HashMap<Text, BTreeMap<K, V>>,
    entry: &str,
    key: &K,
) -> Option<V> {
    let values = index.get_mut(entry)?;
    let removed = values.remove(key);
    if values.is_empty() {
        index.remove(entry);
    }
    removed
}

/// The pods that each budget selects, and the budgets that select a pod.
#[derive(Debug, Default, Clone)]
pub(super) struct PodsByBudget {
    /// By name.
    pods: HashMap<BudgetKey, BTreeMap<Text, Arc<Pod>>>,
    /// By namespace.
    budgets: HashMap<Text, BudgetsByLabels>,
    /// Whether changes are ignored until [`Self::of`] builds the index anew.
    is_suspended: bool,
}

/// The names of the budgets that select pods with these labels, sorted. The pods of a template share their labels, so this
/// is shorter than a list for each pod.
#[derive(Debug, Default, Clone)]
struct BudgetsByLabels {
    names: HashMap<SameAs<LabelPairs>, Vec<Text>>,
    /// Forget labels that no pod has any more at this size.
    sweep_at: usize,
}

/// The budgets of one namespace, by name.
type Budgets = BTreeMap<Text, Arc<Pdb>>;

impl PodsByBudget {
    /// Returns an index that ignores all changes.
    pub(super) fn suspended() -> Self {
        Self { is_suspended: true, ..Self::default() }
    }

    /// Builds the index at once. One by one, each budget would be tried on each pod of its namespace.
    pub(super) fn of(
        budgets: &HashMap<Text, Budgets>,
        pods: &HashMap<Text, BTreeMap<Text, Arc<Pod>>>,
    ) -> Self {
        let mut index = Self::default();
        for (namespace, pods) in pods {
            let selectors =
                sorted(budgets, namespace).filter_map(|of| Some((of.selector.as_ref()?, &of.name)));
            let selectors = SelectorIndex::new(selectors);
            let known = index.budgets.entry(namespace.clone()).or_default();
            for pod in pods.values() {
                let selecting = || selectors.matching(&pod.labels).into_iter().cloned().collect();
                for name in known.names.entry(pod.labels.same()).or_insert_with(selecting) {
                    let key = BudgetKey { namespace: namespace.clone(), name: name.clone() };
                    index.pods.entry(key).or_default().insert(pod.name.clone(), Arc::clone(pod));
                }
            }
        }
        index
    }

    /// Returns the pods that a budget selected when it was applied.
    pub(super) fn get(&self, key: &BudgetKey) -> Option<&BTreeMap<Text, Arc<Pod>>> {
        self.pods.get(key)
    }

    /// Returns the names of the budgets that select a pod, if the pod is known.
    pub(super) fn budgets_of(&self, pod: &Pod) -> Option<&[Text]> {
        self.budgets.get(&pod.namespace)?.names.get(&pod.labels.same()).map(Vec::as_slice)
    }

    /// Replaces the old state of a pod by the new one; `budgets` are those of its namespace.
    pub(super) fn update_pod(
        &mut self,
        budgets: Option<&Budgets>,
        old: Option<&Pod>,
        new: Option<&Arc<Pod>>,
    ) {
        let Some(namespace) = new.map(AsRef::as_ref).or(old).map(|pod| &pod.namespace) else { return };
        if self.is_suspended {
            return;
        }
        let known = self.budgets.entry(namespace.clone()).or_default();
        let key = |name: &Text| BudgetKey { namespace: namespace.clone(), name: name.clone() };
        if let Some(old) = old.filter(|old| new.is_none_or(|new| new.labels != old.labels)) {
            for name in known.selecting(budgets, &old.labels) {
                if let Some(pods) = self.pods.get_mut(&key(name)) {
                    pods.remove(&old.name);
                }
            }
        }
        if let Some(new) = new {
            for name in known.selecting(budgets, &new.labels) {
                self.pods.entry(key(name)).or_default().insert(new.name.clone(), Arc::clone(new));
            }
        }
    }

    /// Adds a budget, or replaces the selector of a known one; `pods` are those of its namespace.
    pub(super) fn apply_budget<'a>(&mut self, budget: &Pdb, pods: impl Iterator<Item = &'a Arc<Pod>>) {
        if self.is_suspended {
            return;
        }
        let selected = pods.filter(|pod| budget.selects(&pod.labels));
        self.pods.insert(budget.key(), selected.map(|pod| (pod.name.clone(), Arc::clone(pod))).collect());
        if let Some(known) = self.budgets.get_mut(&budget.namespace) {
            known.forget_budget(&budget.name);
            for (labels, names) in &mut known.names {
                if budget.selects(&Labels::from(labels)) {
                    names.insert(names.partition_point(|name| *name < budget.name), budget.name.clone());
                }
            }
        }
    }

    /// Forgets the labels of a namespace without pods. Many namespaces exist only for a while.
    pub(super) fn forget_namespace(&mut self, namespace: &str) {
        self.budgets.remove(namespace);
    }

    /// Removes a budget.
    pub(super) fn delete_budget(&mut self, key: &BudgetKey) {
        self.pods.remove(key);
        if let Some(known) = self.budgets.get_mut(&key.namespace) {
            known.forget_budget(&key.name);
        }
    }
}

impl BudgetsByLabels {
    fn selecting(&mut self, budgets: Option<&Budgets>, labels: &Labels) -> &[Text] {
        if self.names.len() > self.sweep_at {
            // The interner and this map have references, too.
            self.names.retain(|labels, _| Arc::strong_count(&labels.0) > 2);
            self.sweep_at = (self.names.len() * 2).max(64);
        }
        let selecting = || {
            let budgets = budgets.into_iter().flatten();
            budgets.filter(|(_, budget)| budget.selects(labels)).map(|(name, _)| name.clone()).collect()
        };
        self.names.entry(labels.same()).or_insert_with(selecting)
    }

    fn forget_budget(&mut self, budget: &Text) {
        for names in self.names.values_mut() {
            names.retain(|name| name != budget);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{Cluster, OwnerRef};

    #[test]
    fn counts_the_pods_of_an_owner_as_they_change() {
        let mut cluster = Cluster::new();
        let pod = |name: &str, owner: &str, node: Option<&str>, ready| {
            let api_version = "apps/v1".into();
            let kind = "ReplicaSet".into();
            let owner = Some(Arc::new(OwnerRef { api_version, kind, name: owner.into(), uid: owner.into() }));
            Pod { name: name.into(), owner, node: node.map(Text::from), ready, ..Pod::default() }
        };
        let changes = [
            (pod("a", "web", None, false), (0, 0, 1)),
            (pod("a", "web", Some("n"), false), (0, 1, 0)),
            (pod("a", "web", Some("n"), true), (1, 1, 0)),
            (pod("a", "web", Some("n"), true), (1, 1, 0)),
            (pod("b", "web", Some("n"), true), (2, 2, 0)),
            (pod("a", "db", Some("n"), true), (1, 1, 0)),
        ];
        for (pod, (ready, placed, unbound)) in changes {
            cluster.apply_pod(pod);
            assert_eq!(
                cluster.count_pods_of("web"),
                PodsOfOwner { ready, active: placed + unbound, placed, unbound }
            );
        }
        for name in ["a", "b"] {
            cluster.delete_pod(&pod(name, "web", None, false).key());
        }
        assert_eq!(cluster.count_pods_of("web"), PodsOfOwner::default());
    }

    #[test]
    fn keeps_nothing_of_namespaces_without_pods() {
        let mut cluster = Cluster::new();
        for number in 0..3 {
            let pod =
                Pod { namespace: format!("preview-{number}").into(), name: "web".into(), ..Pod::default() };
            cluster.apply_pod(pod.clone());
            assert_eq!(cluster.pods_by_budget.budgets.len(), 1);
            cluster.delete_pod(&pod.key());
            assert!(cluster.pods_by_budget.budgets.is_empty());
        }
    }
}
