//! An object of any watched kind.

use std::sync::Arc;

use super::{
    DaemonSet, Job, Namespace, Node, ObjectKind, Pdb, PersistentVolume, Pod, Text, VolumeAttachment, Workload,
};

/// An object with the fields that drainplan reads.
#[derive(Debug, Clone, PartialEq)]
pub enum Object {
    Node(Node),
    Namespace(Namespace),
    Pod(Arc<Pod>),
    Pdb(Pdb),
    Workload(Workload),
    DaemonSet(DaemonSet),
    Job(Job),
    PersistentVolume(PersistentVolume),
    VolumeAttachment(VolumeAttachment),
}

impl Object {
    /// Returns its kind.
    #[must_use]
    pub fn kind(&self) -> ObjectKind {
        match self {
            Self::Node(_) => ObjectKind::Node,
            Self::Namespace(_) => ObjectKind::Namespace,
            Self::Pod(_) => ObjectKind::Pod,
            Self::Pdb(_) => ObjectKind::PodDisruptionBudget,
            Self::Workload(workload) => workload.kind.object_kind(),
            Self::DaemonSet(_) => ObjectKind::DaemonSet,
            Self::Job(_) => ObjectKind::Job,
            Self::PersistentVolume(_) => ObjectKind::PersistentVolume,
            Self::VolumeAttachment(_) => ObjectKind::VolumeAttachment,
        }
    }

    /// Returns its uid. A namespace has none here.
    #[must_use]
    pub fn uid(&self) -> Text {
        match self {
            Self::Node(node) => node.uid.clone(),
            Self::Pod(pod) => pod.uid.clone(),
            Self::Pdb(budget) => budget.uid.clone(),
            Self::Workload(workload) => workload.uid.clone(),
            Self::DaemonSet(set) => set.uid.clone(),
            Self::Job(job) => job.uid.clone(),
            Self::PersistentVolume(volume) => volume.uid.clone(),
            Self::VolumeAttachment(attachment) => attachment.uid.clone(),
            Self::Namespace(_) => Text::default(),
        }
    }
}
