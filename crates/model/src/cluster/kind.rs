//! The kinds of objects that drainplan watches.

/// A kind of object that drainplan watches.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ObjectKind {
    Node,
    Namespace,
    Pod,
    PodDisruptionBudget,
    ReplicationController,
    ReplicaSet,
    Deployment,
    StatefulSet,
    DaemonSet,
    Job,
    PersistentVolume,
    VolumeAttachment,
}

impl ObjectKind {
    /// All watched kinds.
    pub const ALL: [Self; 12] = [
        Self::Node,
        Self::Namespace,
        Self::Pod,
        Self::PodDisruptionBudget,
        Self::ReplicationController,
        Self::ReplicaSet,
        Self::Deployment,
        Self::StatefulSet,
        Self::DaemonSet,
        Self::Job,
        Self::PersistentVolume,
        Self::VolumeAttachment,
    ];
    /// Returns the name, such as `PodDisruptionBudget`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Node => "Node",
            Self::Namespace => "Namespace",
            Self::Pod => "Pod",
            Self::PodDisruptionBudget => "PodDisruptionBudget",
            Self::ReplicationController => "ReplicationController",
            Self::ReplicaSet => "ReplicaSet",
            Self::Deployment => "Deployment",
            Self::StatefulSet => "StatefulSet",
            Self::DaemonSet => "DaemonSet",
            Self::Job => "Job",
            Self::PersistentVolume => "PersistentVolume",
            Self::VolumeAttachment => "VolumeAttachment",
        }
    }
    /// Returns the API group; empty for the core group.
    #[must_use]
    pub const fn group(self) -> &'static str {
        match self {
            Self::Node
            | Self::Namespace
            | Self::Pod
            | Self::ReplicationController
            | Self::PersistentVolume => "",
            Self::VolumeAttachment => "storage.k8s.io",
            Self::PodDisruptionBudget => "policy",
            Self::Job => "batch",
            Self::ReplicaSet | Self::Deployment | Self::StatefulSet | Self::DaemonSet => "apps",
        }
    }
    /// Returns the name of the resource in URLs, such as `poddisruptionbudgets`.
    #[must_use]
    pub const fn plural(self) -> &'static str {
        match self {
            Self::Node => "nodes",
            Self::Namespace => "namespaces",
            Self::Pod => "pods",
            Self::PodDisruptionBudget => "poddisruptionbudgets",
            Self::ReplicationController => "replicationcontrollers",
            Self::ReplicaSet => "replicasets",
            Self::Deployment => "deployments",
            Self::StatefulSet => "statefulsets",
            Self::DaemonSet => "daemonsets",
            Self::Job => "jobs",
            Self::PersistentVolume => "persistentvolumes",
            Self::VolumeAttachment => "volumeattachments",
        }
    }
    /// Returns the watched kind with this `apiVersion` and `kind`. All watched kinds are served as v1.
    #[must_use]
    pub fn of(api_version: &str, kind: &str) -> Option<Self> {
        let group = match api_version {
            "v1" => "",
            grouped => grouped.strip_suffix("/v1")?,
        };
        Self::ALL.into_iter().find(|known| known.name() == kind && known.group() == group)
    }
}
