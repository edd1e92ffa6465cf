//! Applies watch events, and objects from files, to a [`Cluster`].

use std::sync::Arc;

use foldhash::HashSet;

use super::devices::{Devices, KnownDevices};
use super::karpenter::Karpenter;
use super::{
    BadObject, BudgetKey, Cluster, Intermediaries, Node, Object, ObjectKind, PodKey, Text, Unread, WireObject,
};

/// An event of the watch of one kind. `kube`'s watcher events map to these one by one.
#[derive(Debug, Clone)]
pub enum ObjectEvent {
    /// A list begins (`Event::Init`). Known objects stay until the list is complete.
    ListStarted(ObjectKind),
    /// One object of the list (`Event::InitApply`).
    Listed(WireObject),
    /// The list is complete (`Event::InitDone`). Objects that were not in it are gone.
    ListCompleted(ObjectKind),
    /// An object is new or has changed (`Event::Apply`).
    Applied(WireObject),
    /// An object is gone (`Event::Delete`).
    Deleted(WireObject),
    /// Not from a watch: the API server's response to our own patch of a node.
    Patched(WireObject),
    /// The webhooks or the autoscalers have changed.
    Intermediaries(Intermediaries),
    /// The controller may list other kinds than before.
    Unread(Unread),
    /// ResourceSlices or ResourceClaims have changed.
    Devices(Devices),
    /// NodeClaims or Karpenter's Events have changed. `None` says that they cannot be read.
    Karpenter(Option<Arc<Karpenter>>),
}

/// The object that an event was about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ObservedObject {
    pub kind: ObjectKind,
    pub namespace: Text,
    pub name: Text,
    /// A field that drainplan reads has changed. A node's heartbeat changes none.
    pub changed: bool,
}

impl ObservedObject {
    fn key(&self) -> PodKey {
        PodKey { namespace: self.namespace.clone(), name: self.name.clone() }
    }
}

impl Cluster {
    /// Applies an event. Returns the object that it was about; the start and end of a list are about none.
    pub fn observe(&mut self, event: ObjectEvent) -> Option<ObservedObject> {
        match event {
            ObjectEvent::ListStarted(kind) => {
                let known = self.stored_keys(kind);
                self.lists.missing.insert(kind, known);
                self.lists.bad.retain(|(of, _), _| *of != kind);
                match kind {
                    ObjectKind::Node => self.lists.patched_nodes.clear(),
                    ObjectKind::Pod => self.pods_not_found.clear(),
                    _ => {}
                }
                None
            }
            ObjectEvent::ListCompleted(kind) => {
                self.complete_list(kind);
                None
            }
            ObjectEvent::Listed(object) => {
                let uid_key = self.uid_key(&object);
                let patched = self.lists.patched_nodes.contains(object.meta().name.as_str());
                let is_old = (patched && self.knows_newer(&object)) || self.was_not_found(&object);
                let observed = if is_old { self.unchanged(&object) } else { self.apply(object) };
                if let Some(missing) = self.lists.missing.get_mut(&observed.kind) {
                    missing.remove(&uid_key.unwrap_or_else(|| observed.key()));
                }
                Some(observed)
            }
            ObjectEvent::Applied(object) if self.knows_newer(&object) || self.was_not_found(&object) => {
                Some(self.unchanged(&object))
            }
            ObjectEvent::Applied(object) => Some(self.apply(object)),
            ObjectEvent::Deleted(object) => Some(self.delete(&object)),
            ObjectEvent::Intermediaries(intermediaries) => {
                self.set_intermediaries(intermediaries);
                None
            }
            ObjectEvent::Unread(unread) => {
                self.unread = unread;
                None
            }
            ObjectEvent::Devices(devices) => {
                self.set_devices(devices);
                None
            }
            ObjectEvent::Karpenter(karpenter) => {
                self.karpenter = karpenter;
                None
            }
            ObjectEvent::Patched(object) => {
                self.lists.patched_nodes.insert(object.meta().name.as_str().into());
                self.observe(ObjectEvent::Applied(object))
            }
        }
    }

    /// Replaces the devices of all nodes and pods.
    pub fn set_devices(&mut self, present: Devices) {
        if present == self.devices.present {
            return;
        }
        let mut of_owners = self.devices.of_owners.clone();
        of_owners.retain(|uid, _| {
            !present.of_nodes.is_empty()
                && (self.workload(uid).is_some() || self.pods_of(uid).next().is_some())
        });
        of_owners.extend(self.pods().filter_map(|pod| {
            let devices = present.of_pods.get(&pod.uid)?;
            Some((pod.owner.as_ref()?.uid.clone(), devices.clone()))
        }));
        self.devices = Arc::new(KnownDevices { present, of_owners });
        for node in self.nodes().filter_map(|node| self.devices.changed_node(node)).collect::<Vec<_>>() {
            self.apply_node(node);
        }
        for pod in self.pods().filter_map(|pod| self.devices.changed_pod(pod)).collect::<Vec<_>>() {
            self.apply_pod(pod);
        }
    }

    /// Returns the devices, as they were last set.
    #[must_use]
    pub fn devices(&self) -> &Devices {
        &self.devices.present
    }

    /// Adds its devices to a node or a pod. The objects of a simulation bring theirs.
    fn with_devices(&self, object: Object) -> Object {
        let changed = match &object {
            _ if self.devices.present.of_nodes.is_empty() => None,
            Object::Node(node) if node.allocatable.devices().next().is_none() => {
                self.devices.changed_node(node).map(Object::Node)
            }
            Object::Pod(pod) if !pod.has_counted_devices() => {
                self.devices.changed_pod(pod).map(Arc::new).map(Object::Pod)
            }
            _ => None,
        };
        changed.unwrap_or(object)
    }

    /// Whether the first list of this kind is complete.
    #[must_use]
    pub fn is_listed(&self, kind: ObjectKind) -> bool {
        self.lists.complete.contains(&kind)
    }
    /// Returns the kinds whose first list is not complete yet.
    pub fn not_listed(&self) -> impl Iterator<Item = ObjectKind> {
        ObjectKind::ALL.into_iter().filter(|kind| !self.is_listed(*kind))
    }
    /// Returns the objects that cannot be read. Their last readable state stays in the cluster.
    pub fn bad_objects(&self) -> impl Iterator<Item = &BadObject> {
        self.lists.bad.values()
    }

    /// Whether a newer version of this node is known: the response to our own patch arrives before older watch events.
    fn knows_newer(&self, object: &WireObject) -> bool {
        if object.kind != ObjectKind::Node {
            return false;
        }
        let meta = object.meta();
        let known = self.nodes.get(meta.name.as_str());
        known.is_some_and(|known| is_older_version(&meta.resource_version, &known.resource_version))
    }

    /// Whether the API server does not find this pod (404), so that the watch is behind.
    fn was_not_found(&self, object: &WireObject) -> bool {
        object.kind == ObjectKind::Pod && self.pods_not_found.contains(object.uid())
    }

    fn unchanged(&mut self, object: &WireObject) -> ObservedObject {
        let (kind, namespace, name) = self.identity(object);
        ObservedObject { kind, namespace, name, changed: false }
    }

    fn apply(&mut self, object: WireObject) -> ObservedObject {
        let (kind, mut namespace, mut name) = self.identity(&object);
        let known_pod = match kind {
            ObjectKind::Pod => {
                self.pod(&PodKey { namespace: namespace.clone(), name: name.clone() }).cloned()
            }
            _ => None,
        };
        let object = match object.into_object(&mut self.strings, known_pod.as_deref()) {
            Ok(object) => object,
            Err(why) => {
                let bad = BadObject { kind, namespace: namespace.clone(), name: name.clone(), why };
                let observed = ObservedObject { kind, namespace, name, changed: false };
                self.lists.bad.insert((kind, observed.key()), bad);
                return observed;
            }
        };
        let changed = match self.with_devices(object) {
            Object::Node(node) => {
                let changed = self.node(&node.name).is_none_or(|old| !equal_except_version(old, &node));
                self.apply_node(node);
                changed
            }
            Object::Namespace(namespace) => {
                let changed = self.namespace(&namespace.name).is_none_or(|old| **old != namespace);
                if changed {
                    self.apply_namespace(namespace);
                }
                changed
            }
            Object::Pod(pod) => {
                // Most objects are pods: one copy of their names is enough.
                namespace = pod.namespace.clone();
                name = pod.name.clone();
                let changed = known_pod.is_none_or(|known| known != pod);
                if changed {
                    self.apply_pod(pod);
                }
                changed
            }
            Object::Pdb(budget) => {
                let changed =
                    self.budget(&budget.key()).is_none_or(|old| !old.equals_except_version(&budget));
                self.apply_budget(budget);
                changed
            }
            Object::Workload(workload) => {
                let changed = self.workload(&workload.uid).is_none_or(|old| **old != workload);
                if changed {
                    self.apply_workload(workload);
                }
                changed
            }
            Object::DaemonSet(daemon_set) => {
                let changed = self.daemon_set(&daemon_set.uid) != Some(&daemon_set);
                if changed {
                    self.apply_daemon_set(daemon_set);
                }
                changed
            }
            Object::Job(job) => {
                let changed = self.job(&job.uid) != Some(&job);
                if changed {
                    self.apply_job(job);
                }
                changed
            }
            Object::PersistentVolume(volume) => self.apply_volume(volume),
            Object::VolumeAttachment(attachment) => self.volumes.attach(attachment),
        };
        let observed = ObservedObject { kind, namespace, name, changed };
        self.clear_bad(&observed);
        observed
    }

    /// Forgets that an object could not be read.
    fn clear_bad(&mut self, observed: &ObservedObject) {
        if !self.lists.bad.is_empty() {
            self.lists.bad.remove(&(observed.kind, observed.key()));
        }
    }

    fn delete(&mut self, object: &WireObject) -> ObservedObject {
        let (kind, namespace, name) = self.identity(object);
        let observed =
            ObservedObject { kind, namespace: namespace.clone(), name: name.clone(), changed: true };
        self.clear_bad(&observed);
        match kind {
            ObjectKind::Node => _ = self.lists.patched_nodes.remove(&name),
            ObjectKind::Pod => _ = self.pods_not_found.remove(object.uid()),
            _ => {}
        }
        let key = self.uid_key(object).unwrap_or_else(|| observed.key());
        self.remove(kind, key);
        observed
    }

    fn identity(&mut self, object: &WireObject) -> (ObjectKind, Text, Text) {
        let meta = object.meta();
        (object.kind, self.strings.text(&meta.namespace), meta.name.as_str().into())
    }

    /// Removes the objects of a kind that the list did not contain.
    fn complete_list(&mut self, kind: ObjectKind) {
        self.lists.complete.insert(kind);
        for key in self.lists.missing.remove(&kind).into_iter().flatten() {
            self.remove(kind, key);
        }
    }

    /// Returns the key of an object that is stored by its uid. All others are stored by namespace and name.
    fn uid_key(&mut self, object: &WireObject) -> Option<PodKey> {
        is_kept_by_uid(object.kind)
            .then(|| PodKey { namespace: Text::default(), name: self.strings.text(&object.meta().uid) })
    }

    /// Returns the keys of all objects of a kind.
    fn stored_keys(&self, kind: ObjectKind) -> HashSet<PodKey> {
        let without_namespace = |name: &Text| PodKey { namespace: Text::default(), name: name.clone() };
        match kind {
            ObjectKind::Node => self.nodes.keys().map(without_namespace).collect(),
            ObjectKind::Namespace => self.namespaces.keys().map(without_namespace).collect(),
            ObjectKind::Pod => self.pods().map(|pod| pod.key()).collect(),
            ObjectKind::PodDisruptionBudget => {
                let keys = self.budgets().map(|budget| budget.key());
                keys.map(|BudgetKey { namespace, name }| PodKey { namespace, name }).collect()
            }
            ObjectKind::DaemonSet => self.daemon_sets.keys().map(without_namespace).collect(),
            ObjectKind::Job => self.jobs.keys().map(without_namespace).collect(),
            ObjectKind::PersistentVolume => self.volumes.names().map(without_namespace).collect(),
            ObjectKind::VolumeAttachment => {
                self.volumes.attachments().map(|attachment| without_namespace(&attachment.name)).collect()
            }
            ObjectKind::ReplicationController
            | ObjectKind::ReplicaSet
            | ObjectKind::Deployment
            | ObjectKind::StatefulSet => {
                let of_kind =
                    self.workloads.iter().filter(|(_, workload)| workload.kind.object_kind() == kind);
                of_kind.map(|(uid, _)| without_namespace(uid)).collect()
            }
        }
    }

    /// Removes the object that is stored by this key.
    fn remove(&mut self, kind: ObjectKind, key: PodKey) {
        match kind {
            ObjectKind::Node => self.delete_node(&key.name),
            ObjectKind::Namespace => self.delete_namespace(&key.name),
            ObjectKind::Pod => self.delete_pod(&key),
            ObjectKind::PodDisruptionBudget => {
                self.delete_budget(&BudgetKey { namespace: key.namespace, name: key.name });
            }
            ObjectKind::DaemonSet => self.delete_daemon_set(&key.name),
            ObjectKind::Job => self.delete_job(&key.name),
            ObjectKind::PersistentVolume => self.delete_volume(&key.name),
            ObjectKind::VolumeAttachment => self.volumes.detach(&key.name),
            ObjectKind::ReplicationController
            | ObjectKind::ReplicaSet
            | ObjectKind::Deployment
            | ObjectKind::StatefulSet => self.delete_workload(&key.name),
        }
    }
}

/// Whether one resourceVersion is older than another.
///
/// An older version in a watch event is outdated, because a watch only moves forward. An older version in a list may be
/// current: a restore of etcd sets all versions back.
#[must_use]
pub fn is_older_version(new: &str, known: &str) -> bool {
    let number = |version: &str| version.parse::<u128>().ok();
    matches!((number(new), number(known)), (Some(new), Some(known)) if new < known)
}

/// Whether objects of this kind are stored by uid.
fn is_kept_by_uid(kind: ObjectKind) -> bool {
    match kind {
        ObjectKind::Node
        | ObjectKind::Namespace
        | ObjectKind::Pod
        | ObjectKind::PodDisruptionBudget
        | ObjectKind::PersistentVolume
        | ObjectKind::VolumeAttachment => false,
        ObjectKind::ReplicationController
        | ObjectKind::ReplicaSet
        | ObjectKind::Deployment
        | ObjectKind::StatefulSet
        | ObjectKind::DaemonSet
        | ObjectKind::Job => true,
    }
}

fn equal_except_version(old: &Node, new: &Node) -> bool {
    Node { resource_version: new.resource_version.clone(), ..old.clone() } == *new
}
