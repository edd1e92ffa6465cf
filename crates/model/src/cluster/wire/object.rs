//! An object as the API server sends it.

use std::fmt::Display;
use std::sync::Arc;

use serde::{Deserialize, Deserializer};
use smol_str::SmolStr;

use super::meta::Meta;
use super::node::{WireNamespace, WireNode};
use super::pdb::WirePdb;
use super::pod::WirePod;
use super::volumes::{WirePersistentVolume, WireVolumeAttachment};
use super::workload::{WireDaemonSet, WireJob, WireWorkload};
use crate::cluster::interner::Interner;
use crate::cluster::{Object, ObjectKind, Placement, Pod, WorkloadKind};

/// An object that was decoded, or the reason why it cannot be.
#[derive(Debug, Clone)]
pub struct WireObject {
    pub(crate) kind: ObjectKind,
    content: Content,
}

#[derive(Debug, Clone)]
enum Content {
    Node(WireNode),
    Namespace(WireNamespace),
    Pod(Box<WirePod>),
    Pdb(WirePdb),
    Workload(WorkloadKind, Box<WireWorkload>),
    DaemonSet(WireDaemonSet),
    Job(WireJob),
    PersistentVolume(WirePersistentVolume),
    VolumeAttachment(WireVolumeAttachment),
    /// An object that never was JSON.
    Converted(Box<(Meta, Object)>),
    /// The metadata as far as they can be read, and the decoder's message.
    Bad(Meta, String),
}

/// What can be read of an object that is otherwise unreadable.
#[derive(Default, Deserialize)]
struct Head {
    metadata: HeadMeta,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct HeadMeta {
    name: SmolStr,
    namespace: SmolStr,
    uid: SmolStr,
    resource_version: SmolStr,
}

impl From<Object> for WireObject {
    /// Wraps an object that was never sent, as a simulation has it.
    fn from(object: Object) -> Self {
        Self { kind: object.kind(), content: Content::Converted(Box::new((meta_of(&object), object))) }
    }
}

impl WireObject {
    /// Returns its kind.
    #[must_use]
    pub fn kind(&self) -> ObjectKind {
        self.kind
    }
    /// Decodes the JSON of one object. An object that cannot be read keeps the decoder's message.
    #[must_use]
    pub fn decode(kind: ObjectKind, json: &str) -> Self {
        let content = Content::decode(kind, json);
        Self::new(kind, content, || serde_json::from_str(json).unwrap_or_default())
    }
    /// Reads a pod that is not JSON. One that cannot be read keeps the message of `deserializer`.
    pub fn read_pod<'de>(deserializer: impl Deserializer<'de> + Copy) -> Self {
        let content = WirePod::deserialize(deserializer).map(|pod| Content::Pod(Box::new(pod)));
        Self::new(ObjectKind::Pod, content, || Head::deserialize(deserializer).unwrap_or_default())
    }
    fn new<E: Display>(kind: ObjectKind, content: Result<Content, E>, head: impl Fn() -> Head) -> Self {
        let content = content.unwrap_or_else(|error| {
            let HeadMeta { name, namespace, uid, resource_version } = head().metadata;
            let meta = Meta { name, namespace, uid, resource_version, ..Meta::default() };
            Content::Bad(meta, error.to_string())
        });
        Self { kind, content }
    }
    /// Returns its uid; empty when it has none.
    #[must_use]
    pub fn uid(&self) -> &str {
        &self.meta().uid
    }
    /// Returns its version; empty when it has none.
    #[must_use]
    pub fn resource_version(&self) -> &str {
        &self.meta().resource_version
    }
    /// Returns its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.meta().name
    }
    /// Returns its namespace; empty when it has none.
    #[must_use]
    pub fn namespace(&self) -> &str {
        &self.meta().namespace
    }
    /// Returns the grace period of its deletion, in seconds.
    #[must_use]
    pub fn deletion_grace_period(&self) -> Option<i64> {
        self.meta().deletion_grace_period_seconds
    }
    pub(crate) fn meta(&self) -> &Meta {
        match &self.content {
            Content::Node(object) => &object.metadata,
            Content::Namespace(object) => &object.metadata,
            Content::Pod(object) => &object.metadata,
            Content::Pdb(object) => &object.metadata,
            Content::Workload(_, object) => &object.metadata,
            Content::DaemonSet(object) => &object.metadata,
            Content::Job(object) => &object.metadata,
            Content::PersistentVolume(object) => &object.metadata,
            Content::VolumeAttachment(object) => &object.metadata,
            Content::Converted(converted) => &converted.0,
            Content::Bad(meta, _) => meta,
        }
    }
    /// Returns why the JSON cannot be decoded, if it cannot.
    #[must_use]
    pub fn decode_error(&self) -> Option<&str> {
        if let Content::Bad(_, why) = &self.content { Some(why) } else { None }
    }
    /// Converts it into the struct that is kept, or returns why it cannot be read. A pod shares unchanged strings with
    /// `known`, its last state.
    pub(crate) fn into_object(self, interner: &mut Interner, known: Option<&Pod>) -> Result<Object, String> {
        if self.meta().name.is_empty() {
            return Err("it has no metadata.name".to_owned());
        }
        Ok(match self.content {
            Content::Node(object) => Object::Node(object.into_node(interner)),
            Content::Namespace(object) => Object::Namespace(object.into_namespace(interner)),
            Content::Pod(object) => Object::Pod(Arc::new(object.into_pod(interner, known))),
            Content::Pdb(object) => Object::Pdb(object.into_pdb(interner)),
            Content::Workload(kind, object) => Object::Workload(object.into_workload(kind, interner)),
            Content::DaemonSet(object) => Object::DaemonSet(object.into_daemon_set(interner)),
            Content::Job(object) => Object::Job(object.into_job(interner)),
            Content::PersistentVolume(object) => Object::PersistentVolume(object.into_volume(interner)),
            Content::VolumeAttachment(object) => Object::VolumeAttachment(object.into_attachment(interner)),
            Content::Converted(converted) => converted.1,
            Content::Bad(_, why) => return Err(why),
        })
    }
}

/// Returns where a pod may run, from its JSON. The pod need not exist.
#[must_use]
pub fn placement_of(pod: &str) -> Option<Arc<Placement>> {
    serde_json::from_str::<WirePod>(pod).ok()?.into_pod(&mut Interner::default(), None).placement
}

impl Content {
    fn decode(kind: ObjectKind, json: &str) -> Result<Self, serde_json::Error> {
        let workload = |kind| WireWorkload::decode(json).map(|object| Self::Workload(kind, Box::new(object)));
        match kind {
            ObjectKind::Node => WireNode::decode(json).map(Self::Node),
            ObjectKind::Namespace => serde_json::from_str(json).map(Self::Namespace),
            ObjectKind::Pod => serde_json::from_str(json).map(Self::Pod),
            ObjectKind::PodDisruptionBudget => WirePdb::decode(json).map(Self::Pdb),
            ObjectKind::ReplicationController => workload(WorkloadKind::ReplicationController),
            ObjectKind::ReplicaSet => workload(WorkloadKind::ReplicaSet),
            ObjectKind::Deployment => workload(WorkloadKind::Deployment),
            ObjectKind::StatefulSet => workload(WorkloadKind::StatefulSet),
            ObjectKind::DaemonSet => serde_json::from_str(json).map(Self::DaemonSet),
            ObjectKind::Job => serde_json::from_str(json).map(Self::Job),
            ObjectKind::PersistentVolume => serde_json::from_str(json).map(Self::PersistentVolume),
            ObjectKind::VolumeAttachment => serde_json::from_str(json).map(Self::VolumeAttachment),
        }
    }
}

fn meta_of(object: &Object) -> Meta {
    let uid = object.uid();
    let (namespace, name, version): (&str, &str, &str) = match object {
        Object::Node(node) => ("", &node.name, &node.resource_version),
        Object::Namespace(namespace) => ("", &namespace.name, ""),
        Object::Pod(pod) => (&pod.namespace, &pod.name, ""),
        Object::Pdb(budget) => (&budget.namespace, &budget.name, &budget.resource_version),
        Object::Workload(workload) => (&workload.namespace, &workload.name, ""),
        Object::DaemonSet(set) => (&set.namespace, &set.name, ""),
        Object::Job(job) => (&job.namespace, &job.name, ""),
        Object::PersistentVolume(volume) => ("", &volume.name, ""),
        Object::VolumeAttachment(attachment) => ("", &attachment.name, ""),
    };
    Meta {
        name: name.into(),
        namespace: namespace.into(),
        uid: uid.into(),
        resource_version: version.into(),
        ..Meta::default()
    }
}
