//! The objects of the simulated API server, and their latest changes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{DrainPlan, names};
use drainplan_model::cluster::{
    BudgetKey, Cluster, DaemonSet, Deletion, Job, Labels, Namespace, Node, Object, Pdb, Pod, PodKey,
    PodPhase, Text, VolumeAttachment, Workload,
};
use foldhash::HashSet;
use jiff::Timestamp;

/// A change of an object, as watches report it.
#[derive(Debug, Clone)]
pub enum StoredChange {
    /// An object is new or has changed.
    Applied(Arc<Object>),
    /// An object is gone.
    Deleted(Arc<Object>),
    /// A plan is new or has changed.
    PlanApplied(Arc<DrainPlan>),
    /// A plan is gone.
    PlanDeleted(Arc<DrainPlan>),
}

/// The objects of the API server, each written with a new resourceVersion.
#[derive(Debug, Default)]
pub struct Store {
    cluster: Cluster,
    plans: BTreeMap<String, Arc<DrainPlan>>,
    namespaces: BTreeSet<Text>,
    version: u64,
    born: u64,
    written: u64,
    changes: Vec<StoredChange>,
    /// `None` unless the store will be rewound.
    touched: Option<Touched>,
}

/// The objects that were written.
#[derive(Debug, Default)]
pub(super) struct Touched {
    pub pods: HashSet<PodKey>,
    pub nodes: HashSet<Text>,
    pub budgets: HashSet<BudgetKey>,
    /// The uids of workloads and Jobs.
    pub owners: HashSet<Text>,
}

impl Touched {
    fn add(&mut self, object: &Object) {
        match object {
            Object::Pod(pod) => self.pods.insert(pod.key()),
            Object::Node(node) => self.nodes.insert(node.name.clone()),
            Object::Pdb(budget) => self.budgets.insert(budget.key()),
            Object::Workload(Workload { uid, .. }) | Object::Job(Job { uid, .. }) => {
                self.owners.insert(uid.clone())
            }
            _ => false,
        };
    }
}

impl Store {
    /// Creates a store with a copy of a cluster.
    #[must_use]
    pub fn of(mut cluster: Cluster) -> Self {
        // Nodes from manifests have never started.
        let unstarted: Vec<_> = cluster.nodes().filter(|node| node.boot_id.is_empty()).cloned().collect();
        for node in unstarted {
            cluster.apply_node(Node { boot_id: "boot-1".into(), ..Node::clone(&node) });
        }
        let pods = cluster.pods().map(|pod| pod.namespace.clone());
        let namespaces = pods.chain(cluster.budgets().map(|budget| budget.namespace.clone())).collect();
        let versions = cluster.nodes().map(|node| &node.resource_version);
        let versions = versions.chain(cluster.budgets().map(|budget| &budget.resource_version));
        // As in etcd, which leaves room for the writes of the simulation.
        let version =
            versions.filter_map(|version| version.parse().ok()).map(i64::unsigned_abs).max().unwrap_or(0);
        Self { cluster, namespaces, version, ..Self::default() }
    }

    /// Returns all objects but the plans.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }
    /// Returns the plans, by name.
    pub fn plans(&self) -> impl Iterator<Item = &Arc<DrainPlan>> {
        self.plans.values()
    }
    /// Returns the plan of that name.
    #[must_use]
    pub fn plan(&self, name: &str) -> Option<&Arc<DrainPlan>> {
        self.plans.get(name)
    }
    /// Returns all pods, in order.
    pub fn pods(&self) -> impl Iterator<Item = &Arc<Pod>> {
        self.namespaces.iter().flat_map(|namespace| self.cluster.pods_in(namespace))
    }
    /// Returns all namespaces, in order.
    pub fn namespaces(&self) -> impl Iterator<Item = &Namespace> {
        self.namespaces.iter().filter_map(|name| self.cluster.namespace(name).map(AsRef::as_ref))
    }
    /// Returns all budgets, in order.
    pub fn budgets(&self) -> impl Iterator<Item = &Arc<Pdb>> {
        self.namespaces.iter().flat_map(|namespace| self.cluster.budgets_in(namespace))
    }
    /// Returns the number of all writes.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.version + self.written
    }
    /// Returns the changes that nobody has taken yet.
    pub(super) fn changes(&self) -> &[StoredChange] {
        &self.changes
    }
    /// Returns the changes since the last call.
    pub fn take_changes(&mut self) -> Vec<StoredChange> {
        std::mem::take(&mut self.changes)
    }

    /// Returns the objects that were written since the last call, and notes further writes from now on.
    pub(super) fn take_touched(&mut self) -> Touched {
        self.changes.clear();
        self.born = 0;
        self.touched.replace(Touched::default()).unwrap_or_default()
    }
    /// Returns the objects, for changes of which no component learns.
    pub(super) fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    /// Returns a new resourceVersion.
    fn next_version(&mut self) -> String {
        self.version += 1;
        self.version.to_string()
    }
    /// Returns a new uid.
    pub fn new_uid(&mut self, of: &str) -> Text {
        self.born += 1;
        format!("{of}-{}", self.born).into()
    }

    fn applied(&mut self, object: Object) {
        self.written += 1;
        self.touched.iter_mut().for_each(|touched| touched.add(&object));
        self.changes.push(StoredChange::Applied(Arc::new(object)));
    }
    fn deleted(&mut self, object: Object) {
        self.written += 1;
        self.touched.iter_mut().for_each(|touched| touched.add(&object));
        self.changes.push(StoredChange::Deleted(Arc::new(object)));
    }

    /// Creates a namespace, unless it exists.
    pub fn put_namespace(&mut self, name: &str) {
        if self.namespaces.insert(name.into()) {
            #[cfg(any(test, feature = "faults"))]
            let allows = super::faults::allows_deletion(name);
            #[cfg(not(any(test, feature = "faults")))]
            let allows = true;
            let labels = Labels::new([(names::ALLOW_DELETE.into(), allows.to_string().into())]);
            let namespace = Namespace { name: name.into(), labels, ..Namespace::default() };
            self.cluster.apply_namespace(namespace.clone());
            self.applied(Object::Namespace(namespace));
        }
    }

    /// Creates or replaces a node.
    pub fn put_node(&mut self, mut node: Node) {
        node.resource_version = self.next_version().into();
        self.cluster.apply_node(node.clone());
        self.applied(Object::Node(node));
    }
    /// Changes a node, if it exists.
    pub fn edit_node(&mut self, name: &str, edit: impl FnOnce(&mut Node)) {
        let Some(old) = self.cluster.node(name).cloned() else { return };
        let node = old.edited(edit);
        if node != *old {
            self.put_node(node);
        }
    }
    /// Deletes a node.
    pub fn delete_node(&mut self, name: &str) {
        let Some(old) = self.cluster.node(name).cloned() else { return };
        self.cluster.delete_node(name);
        self.deleted(Object::Node(Node::clone(&old)));
    }

    /// Creates or replaces a pod.
    pub fn put_pod(&mut self, pod: Pod) {
        let pod = Arc::new(pod);
        self.cluster.apply_pod(Arc::clone(&pod));
        self.applied(Object::Pod(pod));
    }
    /// Changes a pod, if it exists.
    pub fn edit_pod(&mut self, key: &PodKey, edit: impl FnOnce(&mut Pod)) {
        let Some(old) = self.cluster.pod(key).cloned() else { return };
        let mut pod = Pod::clone(&old);
        edit(&mut pod);
        if pod != *old {
            self.put_pod(pod);
        }
    }
    /// Returns a pod by name and uid. A new pod may have the same name.
    #[must_use]
    pub fn pod_of(&self, key: &PodKey, uid: &str) -> Option<&Arc<Pod>> {
        self.cluster.pod(key).filter(|pod| &*pod.uid == uid)
    }
    /// Deletes the object of a pod that has stopped, unless finalizers keep it.
    pub fn end_pod(&mut self, key: &PodKey, now: Timestamp) {
        let Some(old) = self.cluster.pod(key).cloned() else { return };
        if old.finalizers.is_empty() {
            self.cluster.delete_pod(key);
            self.deleted(Object::Pod(old));
            return;
        }
        self.edit_pod(key, |pod| {
            pod.ready = false;
            let cut_short = pod.deletion.map_or(!pod.finished(), |deletion| deletion.cut_short);
            pod.deletion = Some(Deletion { at: whole_second(now), grace_seconds: 0, cut_short });
            if pod.node.is_some() && !pod.finished() {
                pod.phase = PodPhase::Failed;
            }
        });
    }
    /// Deletes a pod as the API server does: with a grace period if a kubelet runs it, else at once.
    pub fn delete_pod(&mut self, key: &PodKey, grace_seconds: i64, now: Timestamp) {
        self.delete_or_evict(key, grace_seconds, false, now);
    }
    /// Deletes a pod as the Eviction API does, which leaves a condition on it.
    pub fn evict_pod(&mut self, key: &PodKey, grace_seconds: i64, now: Timestamp) {
        self.delete_or_evict(key, grace_seconds, true, now);
    }
    fn delete_or_evict(&mut self, key: &PodKey, grace_seconds: i64, evicts: bool, now: Timestamp) {
        let Some(pod) = self.cluster.pod(key).cloned() else { return };
        if pod.node.is_none() || pod.finished() || grace_seconds == 0 {
            self.edit_pod(key, |pod| pod.was_evicted |= evicts);
            self.end_pod(key, now);
            return;
        }
        // A second deletion can only shorten the first.
        let grace = jiff::SignedDuration::from_secs(grace_seconds);
        let until = whole_second(now).saturating_add(grace).unwrap_or(Timestamp::MAX);
        if pod.deletion.is_none_or(|deletion| until < deletion.at) {
            self.edit_pod(key, |pod| {
                pod.deletion = Some(Deletion { at: until, grace_seconds, cut_short: true });
                pod.was_evicted |= evicts;
            });
        }
    }

    /// Creates or replaces a budget.
    pub fn put_budget(&mut self, mut budget: Pdb) {
        budget.resource_version = self.next_version().into();
        self.put_namespace(&budget.namespace.clone());
        self.cluster.apply_budget(budget.clone());
        self.applied(Object::Pdb(budget));
    }
    /// Deletes a budget.
    pub fn delete_budget(&mut self, key: &BudgetKey) {
        let Some(old) = self.cluster.budget(key).cloned() else { return };
        self.cluster.delete_budget(key);
        self.deleted(Object::Pdb(Pdb::clone(&old)));
    }

    /// Creates or replaces a workload.
    pub fn put_workload(&mut self, workload: Workload) {
        self.cluster.apply_workload(workload.clone());
        self.applied(Object::Workload(workload));
    }
    /// Changes a workload, if it exists.
    pub fn edit_workload(&mut self, uid: &str, edit: impl FnOnce(&mut Workload)) {
        let Some(old) = self.cluster.workload(uid).cloned() else { return };
        let mut workload = Workload::clone(&old);
        edit(&mut workload);
        if workload != *old {
            self.put_workload(workload);
        }
    }
    /// Creates or replaces a DaemonSet.
    pub fn put_daemon_set(&mut self, set: DaemonSet) {
        self.cluster.apply_daemon_set(set.clone());
        self.applied(Object::DaemonSet(set));
    }
    /// Creates or replaces a Job.
    pub fn put_job(&mut self, job: Job) {
        self.cluster.apply_job(job.clone());
        self.applied(Object::Job(job));
    }
    /// Creates an attachment.
    pub fn attach(&mut self, attachment: VolumeAttachment) {
        self.cluster.volumes.attach(attachment.clone());
        self.applied(Object::VolumeAttachment(attachment));
    }
    /// Deletes an attachment.
    pub fn detach(&mut self, name: &str) {
        let Some(old) = self.cluster.volumes.attachment(name).cloned() else { return };
        self.cluster.volumes.detach(name);
        self.deleted(Object::VolumeAttachment(old));
    }
    /// Returns all attachments, in order.
    #[must_use]
    pub fn attachments(&self) -> Vec<VolumeAttachment> {
        let mut attachments: Vec<_> = self.cluster.volumes.attachments().cloned().collect();
        attachments.sort_by(|a, b| a.name.cmp(&b.name));
        attachments
    }
    /// Stores the scale of an owner that is not watched.
    pub fn put_scale(&mut self, owner: &Text, scale: drainplan_model::cluster::Scale) {
        self.written += 1;
        self.cluster.record_scale(owner.clone(), scale);
    }

    /// Creates or replaces a plan. A deleted plan without finalizers is removed.
    pub fn put_plan(&mut self, mut plan: DrainPlan) -> Arc<DrainPlan> {
        plan.metadata.resource_version = Some(self.next_version());
        let name = plan.metadata.name.clone().unwrap_or_default();
        let held = plan.metadata.finalizers.as_ref().is_some_and(|finalizers| !finalizers.is_empty());
        let over = plan.metadata.deletion_timestamp.is_some() && !held;
        let plan = Arc::new(plan);
        if over {
            self.plans.remove(&name);
            self.changes.push(StoredChange::PlanDeleted(Arc::clone(&plan)));
        } else {
            self.plans.insert(name, Arc::clone(&plan));
            self.changes.push(StoredChange::PlanApplied(Arc::clone(&plan)));
        }
        plan
    }
}

/// Rounds a time down to whole seconds, as times in metadata are.
pub fn whole_second(at: Timestamp) -> Timestamp {
    Timestamp::from_second(at.as_second()).unwrap_or(at)
}
