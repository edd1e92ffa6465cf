//! The observed objects, found by name, by node, by budget and by owner.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use foldhash::{HashMap, HashSet};

use super::avoiding_pods::AvoidingPods;
use super::devices::KnownDevices;
use super::interner::Interner;
use super::list_progress::ListProgress;
use super::news::News;
use super::node_indexes::NodeIndexes;
use super::pod_indexes::{PodsByBudget, PodsByNode, PodsByOwner, PodsOfOwner, remove, sorted};
use super::pods_by_label::PodsByLabel;
use super::revisions::Revisions;
use super::surge_index::SurgeIndex;
use super::systems::System;
use super::{
    BudgetKey, DaemonSet, Intermediaries, Job, Namespace, Node, ObjectKind, OwnerRef, Pdb, PersistentVolume,
    Pod, PodKey, Scale, Text, Unread, Volumes, Workload, WorkloadKind,
};

/// From this number of scales on, those of owners without pods are looked for.
const MANY_SCALES: usize = 1024;

/// All objects that decisions read, as last observed.
#[derive(Debug, Default, Clone)]
pub struct Cluster {
    pub(super) nodes: BTreeMap<Text, Arc<Node>>,
    pub(super) node_indexes: NodeIndexes,
    /// The number of the last change of which nodes exist, or of their labels.
    node_revision: u64,
    /// Some nodes may exist and not be in `nodes`.
    nodes_incomplete: bool,
    /// Some owners of pods may exist and not be in `workloads`, `daemon_sets` and `jobs`.
    owners_incomplete: bool,
    pub(super) namespaces: HashMap<Text, Arc<Namespace>>,
    /// By namespace and name.
    pods: HashMap<Text, BTreeMap<Text, Arc<Pod>>>,
    /// Built when it is first read. Commands that only look at budgets save its memory.
    pods_by_node: OnceLock<PodsByNode>,
    pods_by_owner: PodsByOwner,
    pub(super) pods_by_label: PodsByLabel,
    pub(super) avoiding: AvoidingPods,
    pub(super) pods_by_budget: PodsByBudget,
    /// By namespace and name.
    budgets: HashMap<Text, BTreeMap<Text, Arc<Pdb>>>,
    /// By uid.
    pub(super) workloads: HashMap<Text, Arc<Workload>>,
    pub scaled_up: super::scaled_up::ScaledUp,
    /// The `minReadySeconds` of the few workloads that have them, by uid. Each decision asks for those of many owners.
    min_ready: HashMap<Text, u32>,
    /// By uid.
    pub(super) daemon_sets: HashMap<Text, DaemonSet>,
    /// By uid.
    pub(super) jobs: HashMap<Text, Job>,
    /// By the uid of the owner.
    scales: HashMap<Text, Scale>,
    /// Volumes, and the nodes that they are attached to.
    pub volumes: Volumes,
    /// What `/version` of the API server says, if that is known.
    pub server_version: Option<Text>,
    /// `None` if the cluster has no Karpenter, or its NodeClaims are not read.
    pub karpenter: Option<Arc<super::karpenter::Karpenter>>,
    intermediaries: Intermediaries,
    pub unread: Unread,
    pub(super) devices: Arc<KnownDevices>,
    pub(super) strings: Interner,
    pub(super) lists: ListProgress,
    /// Uids of pods that the API server does not find (404), while the watch still shows them.
    pub(super) pods_not_found: HashSet<Text>,
    /// By namespace.
    revisions: Revisions,
    /// The changes that matter to the scheduler, by node. Others count under the empty name.
    room_revisions: Revisions,
    surges: SurgeIndex,
    /// The cordoned nodes from which an evicted pod has gone since their cordon.
    evicted_from: HashSet<Text>,
    /// `None` when nobody calls [`Self::take_news`].
    news: Option<Vec<News>>,
}

impl Cluster {
    /// Creates an empty cluster.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates an empty cluster that keeps its news for [`Self::take_news`].
    #[must_use]
    pub fn with_news() -> Self {
        // The first decision of a plan must not wait for this index.
        let pods_by_node = OnceLock::from(PodsByNode::default());
        Self { news: Some(Vec::new()), pods_by_node, ..Self::default() }
    }

    /// Creates an empty cluster for many objects. It knows the pods of no budget until [`Self::index_budgets`] is called.
    pub(super) fn without_budget_index() -> Self {
        Self { pods_by_budget: PodsByBudget::suspended(), ..Self::default() }
    }

    pub(super) fn index_budgets(&mut self) {
        self.pods_by_budget = PodsByBudget::of(&self.budgets, &self.pods);
    }

    /// Returns a copy that is complete, and keeps its news.
    #[must_use]
    pub fn copy_with_news(&self) -> Self {
        let mut copy = Self { news: Some(Vec::new()), ..self.clone() };
        for kind in ObjectKind::ALL {
            copy.lists.complete.insert(kind);
        }
        copy
    }

    /// Returns the changes since the last call.
    pub fn take_news(&mut self) -> Vec<News> {
        self.news.as_mut().map_or_default(std::mem::take)
    }

    fn report(&mut self, news: impl FnOnce() -> News) {
        if let Some(unread) = &mut self.news {
            unread.push(news());
        }
    }

    // --- changes, one object at a time ---

    /// Remembers that nodes may be missing here: files lack them, or the user may not list them.
    pub fn mark_nodes_incomplete(&mut self) {
        self.nodes_incomplete = true;
    }
    /// Remembers that owners of pods may be missing here, as in files.
    pub fn mark_owners_incomplete(&mut self) {
        self.owners_incomplete = true;
    }
    /// Adds or replaces a node.
    pub fn apply_node(&mut self, node: Node) {
        let node = Arc::new(node);
        self.node_indexes.update(&node);
        if !node.is_leaving() {
            self.evicted_from.remove(&node.name);
        }
        let old = self.nodes.insert(node.name.clone(), Arc::clone(&node));
        if old.as_ref().is_none_or(|old| (&old.labels, old.created) != (&node.labels, node.created)) {
            self.node_revision += 1;
        }
        if old.as_ref().is_none_or(|old| !old.tells_the_same(&node)) {
            self.node_indexes.count_change(node.name.clone());
        }
        if old.as_ref().is_none_or(|old| !old.takes_same_pods(&node)) {
            self.room_revisions.changed(&node.name);
        }
        let state = |node: &Node| (node.ready.clone(), node.is_out_of_service());
        if old.is_none_or(|old| state(&old) != state(&node)) {
            self.node_changed(&node.name);
        }
    }
    /// Removes a node.
    pub fn delete_node(&mut self, name: &str) {
        if self.nodes.remove(name).is_some() {
            self.node_indexes.remove(name);
            self.evicted_from.remove(name);
            self.node_indexes.count_change(name.into());
            self.room_revisions.forget(name);
            self.node_revision += 1;
            self.node_changed(name);
        }
    }
    /// Why a pod waits may depend on its node.
    fn node_changed(&mut self, name: &str) {
        let Some(pods_by_node) = self.pods_by_node.get() else { return self.revisions.changed_everywhere() };
        for pod in pods_by_node.pods_on(name) {
            self.revisions.changed(&pod.namespace);
        }
    }
    /// Adds or replaces a namespace.
    pub fn apply_namespace(&mut self, namespace: Namespace) {
        self.revisions.changed(&namespace.name);
        self.room_changed(None);
        self.namespaces.insert(namespace.name.clone(), Arc::new(namespace));
    }
    /// Removes a namespace.
    pub fn delete_namespace(&mut self, name: &str) {
        self.namespaces.remove(name);
        self.revisions.forget(name);
        self.room_changed(None);
    }
    /// Adds or replaces a pod. A new pod with the name of an old one replaces it.
    pub fn apply_pod(&mut self, pod: impl Into<Arc<Pod>>) {
        let pod = pod.into();
        let key = pod.key();
        self.revisions.changed(&key.namespace);
        self.surges.update_pod(&pod);
        if pod.terminating() {
            self.report(|| News::PodLeaving { uid: pod.uid.clone() });
        }
        let of_namespace = self.pods.entry(key.namespace.clone()).or_default();
        let old = of_namespace.insert(key.name.clone(), Arc::clone(&pod));
        self.update_indexes(&key.namespace, old.as_deref(), Some(&pod));
        if let Some((owner, resource)) = pod.owner.as_ref().zip(System::per_node_resource(&pod)) {
            // Rehearsals and most dumps lack the owner.
            self.record_scale(owner.uid.clone(), Scale::NoScale(Scale::no_subresource(resource).into()));
        }
        if let Some(old) = &old
            && old.uid != pod.uid
        {
            self.report(|| News::PodLeaving { uid: old.uid.clone() });
        }
        if pod.ready && old.as_ref().is_some_and(|old| !old.ready) {
            self.report(|| News::PodReady { namespace: key.namespace.clone() });
        }
        if let Some(node) = &pod.node
            && old.as_ref().is_none_or(|old| old.uid != pod.uid || old.node != pod.node)
        {
            self.report(|| News::PodBound { node: node.clone() });
        }
    }
    /// Removes a pod.
    pub fn delete_pod(&mut self, key: &PodKey) {
        let Some(old) = remove(&mut self.pods, &key.namespace, &key.name) else { return };
        self.revisions.changed(&key.namespace);
        self.surges.pods.remove(key);
        let is_leaving = |name: &Text| self.nodes.get(name).is_some_and(|node| node.is_leaving());
        self.evicted_from.extend(old.node.clone().filter(|name| old.was_evicted && is_leaving(name)));
        self.update_indexes(&key.namespace, Some(&old), None);
        if !self.pods.contains_key(&key.namespace) {
            self.pods_by_budget.forget_namespace(&key.namespace);
            self.pods_by_label.forget_namespace(&key.namespace);
        }
        self.report(|| News::PodDeleted(old));
    }
    /// Removes the pod with this uid because the API server does not find it (404). The watch, which is behind, may still
    /// show it.
    pub fn pod_not_found(&mut self, key: &PodKey, uid: &str) {
        if self.pod(key).is_some_and(|pod| &*pod.uid == uid) {
            self.delete_pod(key);
            self.pods_not_found.insert(uid.into());
        }
    }
    /// Adds or replaces a budget.
    pub fn apply_budget(&mut self, budget: Pdb) {
        let budget = Arc::new(budget);
        self.revisions.changed(&budget.namespace);
        self.report(|| News::BudgetApplied(Arc::clone(&budget)));
        if self.budget(&budget.key()).is_none_or(|known| known.selector != budget.selector) {
            self.pods_by_budget.apply_budget(&budget, sorted(&self.pods, &budget.namespace));
        }
        self.budgets.entry(budget.namespace.clone()).or_default().insert(budget.name.clone(), budget);
    }
    /// Removes a budget.
    pub fn delete_budget(&mut self, key: &BudgetKey) {
        self.revisions.changed(&key.namespace);
        self.pods_by_budget.delete_budget(key);
        remove(&mut self.budgets, &key.namespace, &key.name);
    }
    /// Adds or replaces a workload.
    pub fn apply_workload(&mut self, workload: Workload) {
        self.revisions.changed(&workload.namespace);
        match workload.min_ready_seconds {
            0 => self.min_ready.remove(&workload.uid),
            seconds => self.min_ready.insert(workload.uid.clone(), seconds),
        };
        self.pods_by_owner.apply_workload(self.workloads.get(&workload.uid).map(AsRef::as_ref), &workload);
        let uid = workload.uid.clone();
        let old = self.workloads.insert(uid.clone(), Arc::new(workload));
        self.review_scaled_up(&uid);
        if let Some(owner) = old.as_ref().and_then(|old| old.owner.as_ref()) {
            self.review_scaled_up(&owner.uid);
        }
    }
    /// Removes a workload.
    pub fn delete_workload(&mut self, uid: &str) {
        if let Some(old) = self.workloads.remove(uid) {
            self.revisions.changed(&old.namespace);
            self.min_ready.remove(uid);
            self.pods_by_owner.delete_workload(&old);
            self.scaled_up.remove(&old.namespace, &old.uid);
            if let Some(owner) = &old.owner {
                self.review_scaled_up(&owner.uid);
            }
        }
    }
    /// Looks again whether a workload, and the one above it, want pods and have none.
    fn review_scaled_up(&mut self, uid: &str) {
        let Some(own) = self.workloads.get(uid) else { return };
        let above = own.owner.as_ref().and_then(|owner| self.workloads.get(&owner.uid));
        for workload in [own].into_iter().chain(above) {
            let has_pods = self.pods_of(&workload.uid).next().is_some();
            self.scaled_up.update(workload, has_pods);
        }
    }
    /// Stores the scale of an owner that is not watched. Forgets owners without pods when there are many.
    pub fn record_scale(&mut self, owner_uid: Text, scale: Scale) {
        if self.scales.get(&owner_uid) == Some(&scale) {
            return;
        }
        if self.scales.len() >= MANY_SCALES && self.scales.len().is_power_of_two() {
            self.scales.retain(|owner, _| self.pods_by_owner.pods_of(owner).next().is_some());
        }
        self.revisions.changed_everywhere();
        self.scales.insert(owner_uid, scale);
    }
    /// Adds or replaces a DaemonSet. Pods of a DaemonSet that was never added count as left over from a deleted one.
    pub fn apply_daemon_set(&mut self, daemon_set: DaemonSet) {
        self.revisions.changed(&daemon_set.namespace);
        self.daemon_sets.insert(daemon_set.uid.clone(), daemon_set);
    }
    /// Removes a DaemonSet.
    pub fn delete_daemon_set(&mut self, uid: &str) {
        if let Some(old) = self.daemon_sets.remove(uid) {
            self.revisions.changed(&old.namespace);
        }
    }
    /// Adds or replaces a Job.
    pub fn apply_job(&mut self, job: Job) {
        self.revisions.changed(&job.namespace);
        self.jobs.insert(job.uid.clone(), job);
    }
    /// Removes a Job.
    pub fn delete_job(&mut self, uid: &str) {
        if let Some(old) = self.jobs.remove(uid) {
            self.revisions.changed(&old.namespace);
        }
    }

    /// Replaces the webhooks and the autoscalers.
    pub fn set_intermediaries(&mut self, intermediaries: Intermediaries) {
        self.revisions.changed_everywhere();
        self.intermediaries = intermediaries;
    }

    /// Replaces the old state of a pod by the new one in all indexes.
    fn update_indexes(&mut self, namespace: &str, old: Option<&Pod>, new: Option<&Arc<Pod>>) {
        self.pods_by_owner.update_pod(old, new);
        let owners = [old, new.map(AsRef::as_ref)].map(|pod| pod.and_then(|pod| pod.owner.as_ref()));
        if owners[0] != owners[1] {
            owners.into_iter().flatten().for_each(|owner| self.review_scaled_up(&owner.uid));
        }
        self.avoiding.update_pod(old, new);
        self.pods_by_label.update_pod(old, new.map(AsRef::as_ref));
        self.node_indexes.update_pod(old, new);
        if old.zip(new).is_none_or(|(old, new)| !old.takes_same_room(new)) {
            for pod in old.into_iter().chain(new.map(AsRef::as_ref)) {
                self.room_changed(pod.node.as_ref());
            }
        }
        self.pods_by_budget.update_pod(self.budgets.get(namespace), old, new);
        if let Some(pods_by_node) = self.pods_by_node.get_mut() {
            pods_by_node.update_pod(old, new);
        }
    }

    fn room_changed(&mut self, node: Option<&Text>) {
        let known = node.filter(|name| self.node(name).is_some());
        self.room_revisions.changed(&known.cloned().unwrap_or_default());
    }

    fn pods_by_node(&self) -> &PodsByNode {
        self.pods_by_node.get_or_init(|| PodsByNode::of(self.pods()))
    }

    // --- queries ---

    /// Adds or replaces a volume. Returns whether something has changed.
    pub(super) fn apply_volume(&mut self, volume: PersistentVolume) -> bool {
        let claims = [self.volumes.claim_of(&volume.name).cloned(), volume.claim.clone()];
        let changed = self.volumes.add(volume);
        if changed {
            self.room_changed(None);
            claims.iter().flatten().for_each(|claim| self.revisions.changed(&claim.namespace));
        }
        changed
    }
    /// Removes a volume.
    pub(super) fn delete_volume(&mut self, name: &str) {
        if let Some(claim) = self.volumes.claim_of(name) {
            self.revisions.changed(&claim.namespace);
        }
        self.volumes.remove(name);
        self.room_changed(None);
    }

    /// Returns a number that changes with every object in a namespace, and with the nodes that its pods run on.
    #[must_use]
    pub fn revision(&self, namespace: &str) -> u64 {
        self.revisions.of(namespace)
    }
    /// Returns a number that changes with everything that decides where a pod fits.
    #[must_use]
    pub fn room_revision(&self) -> u64 {
        self.room_revisions.last()
    }
    /// Returns a number that changes with the room on a node.
    #[must_use]
    pub fn room_revision_of(&self, node: &str) -> u64 {
        self.room_revisions.of(node)
    }
    /// Returns a number that changes when a node appears or disappears, or when its labels change.
    #[must_use]
    pub fn node_revision(&self) -> u64 {
        self.node_revision
    }

    /// Returns all nodes, by name.
    pub fn nodes(&self) -> impl Iterator<Item = &Arc<Node>> {
        self.nodes.values()
    }
    /// Returns the number of nodes.
    #[must_use]
    pub fn node_count(&self) -> usize {
        self.nodes.len()
    }
    /// Whether a node that is not found here does not exist.
    #[must_use]
    pub fn knows_all_nodes(&self) -> bool {
        !self.nodes_incomplete
    }
    /// Returns the node of that name.
    #[must_use]
    pub fn node(&self, name: &str) -> Option<&Arc<Node>> {
        self.node_indexes.all.get(name)
    }
    /// Whether the pod's node is known and not Ready, so that the pod cannot become Ready either.
    #[must_use]
    pub fn is_on_unready_node(&self, pod: &Pod) -> bool {
        let node = pod.node.as_ref().and_then(|name| self.node(name));
        node.is_some_and(|node| &*node.ready != "True")
    }
    /// Returns the namespace of that name.
    #[must_use]
    pub fn namespace(&self, name: &str) -> Option<&Arc<Namespace>> {
        self.namespaces.get(name)
    }
    /// Returns the pod of that name.
    #[must_use]
    pub fn pod(&self, key: &PodKey) -> Option<&Arc<Pod>> {
        self.pods.get(&key.namespace)?.get(&key.name)
    }
    /// Returns all pods, in no order.
    pub fn pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.pods.values().flat_map(BTreeMap::values)
    }
    /// Returns the pods bound to a node, by namespace and name.
    pub fn pods_on(&self, node: &str) -> impl Iterator<Item = &Arc<Pod>> {
        self.pods_by_node().pods_on(node)
    }
    /// Returns how many pods are bound to a node.
    #[must_use]
    pub fn pod_count(&self, node: &str) -> usize {
        self.pods_by_node().count(node)
    }
    /// Returns how many pods there are.
    #[must_use]
    pub fn pod_count_of_all(&self) -> usize {
        self.pods.values().map(BTreeMap::len).sum()
    }
    /// Returns the namespaces that have pods, in no order.
    pub fn namespaces_with_pods(&self) -> impl Iterator<Item = &Text> {
        self.pods.keys()
    }
    /// Returns the pods of a namespace, by name.
    pub fn pods_in(&self, namespace: &str) -> impl Iterator<Item = &Arc<Pod>> {
        sorted(&self.pods, namespace)
    }
    /// Returns the pods of an owner by its uid, and those of a Deployment's ReplicaSets.
    pub fn pods_of<'a>(&'a self, owner: &str) -> impl Iterator<Item = &'a Arc<Pod>> {
        self.pods_by_owner.pods_of(owner)
    }
    /// Returns only the pods that name this owner themselves.
    pub(super) fn own_pods_of<'a>(&'a self, owner: &str) -> impl Iterator<Item = &'a Arc<Pod>> {
        self.pods_by_owner.own_pods_of(owner)
    }
    /// Counts [`Self::pods_of`], without looking at them.
    #[must_use]
    pub fn count_pods_of(&self, owner: &str) -> PodsOfOwner {
        self.pods_by_owner.count(owner)
    }
    /// Whether the controller of a pod wants more pods than it has on nodes.
    #[must_use]
    pub fn owner_lacks_pods(&self, pod: &Pod) -> bool {
        let owner = pod.owner.as_ref().and_then(|owner| self.workload(&owner.uid));
        owner.is_some_and(|owner| self.count_pods_of(&owner.uid).placed < owner.replicas)
    }
    /// Returns the pods that a budget selects, by name. The budget need not be in the cluster.
    pub fn pods_selected_by<'a>(&'a self, budget: &'a Pdb) -> impl Iterator<Item = &'a Arc<Pod>> {
        let key = budget.key();
        let known = self.budget(&key).filter(|known| known.selector == budget.selector);
        let indexed = known.and_then(|_| self.pods_by_budget.get(&key));
        let matching = known
            .is_none()
            .then(|| self.pods_in(&budget.namespace).filter(|pod| budget.selects(&pod.labels)));
        indexed.into_iter().flat_map(BTreeMap::values).chain(matching.into_iter().flatten())
    }
    /// Returns all budgets; the namespaces are in no order.
    pub fn budgets(&self) -> impl Iterator<Item = &Arc<Pdb>> {
        self.budgets.values().flat_map(BTreeMap::values)
    }
    /// Returns the budgets of a namespace, by name.
    pub fn budgets_in(&self, namespace: &str) -> impl Iterator<Item = &Arc<Pdb>> {
        sorted(&self.budgets, namespace)
    }
    /// Returns the budget of that name.
    #[must_use]
    pub fn budget(&self, key: &BudgetKey) -> Option<&Arc<Pdb>> {
        self.budgets.get(&key.namespace).and_then(|budgets| budgets.get(&key.name))
    }
    /// Returns the budgets whose selector matches the pod, by name.
    pub fn budgets_of<'a>(&'a self, pod: &Pod) -> impl Iterator<Item = &'a Arc<Pdb>> {
        let known = self.pods_by_budget.budgets_of(pod);
        let of_namespace = self.budgets.get(&pod.namespace);
        let budget = move |name: &Text| of_namespace.and_then(|budgets| budgets.get(name));
        let selecting = known.is_none().then(|| {
            let labels = pod.labels.clone();
            self.budgets_in(&pod.namespace).filter(move |budget| budget.selects(&labels))
        });
        known.into_iter().flatten().filter_map(budget).chain(selecting.into_iter().flatten())
    }
    /// Returns the workload of that uid.
    #[must_use]
    pub fn workload(&self, uid: &str) -> Option<&Arc<Workload>> {
        self.workloads.get(uid)
    }
    /// Returns the `minReadySeconds` of the workload of that uid; 0 for other owners.
    #[must_use]
    pub fn min_ready_seconds(&self, uid: &str) -> u32 {
        self.min_ready.get(uid).copied().unwrap_or(0)
    }
    /// Returns the workload that people know a pod by: its Deployment rather than its ReplicaSet.
    #[must_use]
    pub fn workload_of<'a>(&'a self, pod: &'a Pod) -> Option<&'a Arc<OwnerRef>> {
        let owner = pod.owner.as_ref()?;
        let below = self.workload(&owner.uid).filter(|workload| workload.kind != WorkloadKind::Deployment);
        Some(below.and_then(|workload| workload.owner.as_ref()).unwrap_or(owner))
    }
    /// Returns all workloads, in no order.
    pub fn workloads(&self) -> impl Iterator<Item = &Arc<Workload>> {
        self.workloads.values()
    }
    /// Returns the ReplicaSets of a Deployment by its uid.
    pub fn replica_sets_of<'a>(&'a self, owner: &str) -> impl Iterator<Item = &'a Arc<Workload>> {
        self.pods_by_owner.replica_sets_of(owner).filter_map(|uid| self.workload(uid))
    }
    /// Returns the pods that drainplan has asked their ReplicaSets to delete first, in order.
    pub fn pods_deleted_first(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.surges.pods.iter().filter_map(|key| self.pod(key)).filter(|pod| pod.is_deleted_first())
    }
    /// Returns the pods that have the mark of a restart and were not deleted, in order.
    pub fn marked_pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        let pods = self.surges.pods.iter().filter_map(|key| self.pod(key));
        pods.filter(|pod| pod.restart_mark.is_some() && !pod.terminating())
    }
    /// Whether an eviction was seen on a node since its cordon.
    #[must_use]
    pub fn has_seen_eviction(&self, node: &str) -> bool {
        self.evicted_from.contains(node) || self.pods_on(node).any(|pod| pod.was_evicted && pod.terminating())
    }
    /// Forgets those evictions whose pods are gone.
    pub fn forget_evictions(&mut self) {
        self.evicted_from.clear();
    }
    /// Returns the pods that have left their ReplicaSets, in order.
    pub fn moving_pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.surges.pods.iter().filter_map(|key| self.pod(key)).filter(|pod| pod.moving.is_some())
    }
    pub fn daemon_sets(&self) -> impl Iterator<Item = &DaemonSet> {
        self.daemon_sets.values()
    }
    /// Returns the DaemonSet of that uid.
    #[must_use]
    pub fn daemon_set(&self, uid: &str) -> Option<&DaemonSet> {
        self.daemon_sets.get(uid)
    }
    /// Whether there is a DaemonSet of that name, whatever its uid, as `kubectl drain` checks it
    /// (`pkg/drain/filters.go: daemonSetFilter`).
    #[must_use]
    pub fn daemon_set_exists(&self, namespace: &str, name: &str) -> bool {
        // Files without any DaemonSet do not tell.
        let unknown = self.owners_incomplete && self.daemon_sets.is_empty();
        unknown || self.daemon_set_named(namespace, name).is_some()
    }
    /// Returns the DaemonSet of that name.
    #[must_use]
    pub fn daemon_set_named(&self, namespace: &str, name: &str) -> Option<&DaemonSet> {
        self.daemon_sets.values().find(|of| &*of.namespace == namespace && &*of.name == name)
    }
    /// Whether a workload that is not found here may exist: files may lack it, unless they have another one of its name.
    #[must_use]
    pub fn may_exist(&self, namespace: &str, kind: WorkloadKind, name: &str) -> bool {
        let same = |of: &Workload| &*of.namespace == namespace && of.kind == kind && &*of.name == name;
        self.owners_incomplete && !self.workloads.values().any(|of| same(of))
    }
    /// Returns the Job of that uid.
    #[must_use]
    pub fn job(&self, uid: &str) -> Option<&Job> {
        self.jobs.get(uid)
    }
    /// Returns the Job of a pod, if the drain of the pod's node makes it fail. Each pod of the Job on that node takes one retry.
    #[must_use]
    pub fn job_that_fails_with(&self, pod: &Pod) -> Option<&Job> {
        let job = self.job(&pod.owner.as_ref()?.uid).filter(|job| !job.finished)?;
        if pod.finished() || pod.terminating() {
            return None;
        }
        // The Job may not have counted a terminating pod yet.
        let mut leaving = self
            .pods_of(&job.uid)
            .filter(|other| !other.finished_by_itself() && (other.node == pod.node || other.terminating()));
        let fails = job.retries_left.is_some_and(|left| leaving.nth(left as usize).is_some())
            || job.retries_per_index.is_some_and(|limit| u32::from(pod.index_failures) >= limit);
        fails.then_some(job)
    }
    /// Returns the webhooks and the autoscalers.
    #[must_use]
    pub fn intermediaries(&self) -> &Intermediaries {
        &self.intermediaries
    }
    /// Returns the scale of an owner that is not watched, if it was read.
    #[must_use]
    pub fn scale(&self, owner_uid: &str) -> Option<&Scale> {
        self.scales.get(owner_uid)
    }
}
