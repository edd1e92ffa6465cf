//! Owners of pods.

use std::sync::Arc;

use super::{Labels, Node, ObjectKind, OwnerRef, Placement, Pod, Text};

/// An owner with replicas: a ReplicationController, ReplicaSet, Deployment or StatefulSet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Workload {
    pub kind: WorkloadKind,
    pub namespace: Text,
    pub name: Text,
    pub uid: Text,
    /// `spec.replicas`; 1 when it is absent.
    pub replicas: i32,
    /// `spec.minReadySeconds`: how long a pod must be Ready before it is available.
    pub min_ready_seconds: u32,
    /// The owner of the workload itself, such as the Deployment of a ReplicaSet.
    pub owner: Option<Arc<OwnerRef>>,
    /// The labels of the pod template.
    pub template_labels: Labels,
    /// The `nodeName` of the pod template. No scheduler sees its pods.
    pub template_node: Option<Text>,
    /// The message of the condition `ReplicaFailure`.
    pub replica_failure: Option<Text>,
    /// Only for a StatefulSet: the revision of its template, unless its partition keeps that from all pods.
    pub update_revision: Option<Text>,
    /// Only for a StatefulSet.
    pub ordinals: Ordinals,
    /// Only for a Deployment.
    pub surge: Surge,
}

/// How many pods a Deployment may run beyond its replicas.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Surge {
    /// Its `maxSurge` as a number of pods; 0 with the strategy Recreate.
    pub max: u32,
    /// Its strategy is Recreate, which says that two of its pods must never run together.
    pub recreates: bool,
    /// An earlier release has added one replica, and nobody has changed the scale since. The managed fields say so.
    pub extra_replica: bool,
    /// No field manager owns `spec.replicas`, as after a server-side apply without that field. So nothing says who has set the scale.
    pub unowned: bool,
}

/// How a StatefulSet numbers and replaces its pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Ordinals {
    /// `spec.ordinals.start`.
    pub start: i32,
    /// `spec.podManagementPolicy` is Parallel.
    pub parallel: bool,
    /// Its controller replaces each pod that has an old template: `spec.updateStrategy` has neither `OnDelete` nor a partition.
    pub rolls: bool,
}

/// The kind of a [`Workload`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum WorkloadKind {
    ReplicationController,
    ReplicaSet,
    Deployment,
    StatefulSet,
}

impl WorkloadKind {
    /// Returns the name of the kind.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.object_kind().name()
    }
    /// Returns the watched kind.
    #[must_use]
    pub const fn object_kind(self) -> ObjectKind {
        match self {
            Self::ReplicationController => ObjectKind::ReplicationController,
            Self::ReplicaSet => ObjectKind::ReplicaSet,
            Self::Deployment => ObjectKind::Deployment,
            Self::StatefulSet => ObjectKind::StatefulSet,
        }
    }
}

/// The scale subresource of an owner that is not watched.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Scale {
    /// The owner has a scale.
    Replicas {
        /// The uid of the owner, as the scale reports it.
        uid: Text,
        /// `spec.replicas` of the scale.
        replicas: i32,
    },
    /// The kind has no scale, or the owner does not set its replicas. The message is the one of the disruption
    /// controller.
    NoScale(Text),
    /// The owner does not exist any more.
    Gone,
    /// The scale could not be read. Only the numbers that the budget reports count then.
    Unreadable(Text),
}

impl Scale {
    /// Returns the error of the disruption controller for a kind without a scale; `resource` is such as `jobs.batch`
    /// (`disruption.go: getScaleController`).
    #[must_use]
    pub fn no_subresource(resource: &str) -> String {
        format!("{resource} does not implement the scale subresource")
    }
    /// Returns the error of the disruption controller for a kind or version that the API server does not serve
    /// (`apimachinery/pkg/api/meta: NoKindMatchError`).
    #[must_use]
    pub fn no_kind(owner: &OwnerRef) -> String {
        format!("no matches for kind \"{}\" in version \"{}\"", owner.kind, owner.api_version)
    }
}

/// A DaemonSet. Plans leave its pods alone as long as it exists.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DaemonSet {
    pub namespace: Text,
    pub name: Text,
    pub uid: Text,
    /// `status.desiredNumberScheduled`.
    pub desired: i32,
    /// The nodes that its template allows, and the requests of its containers; `None` allows all without taints.
    pub placement: Option<Arc<Placement>>,
    pub runs_kured: bool,
}

impl DaemonSet {
    /// Returns a pod with what is known of its template.
    #[must_use]
    pub fn first_pod(&self) -> Pod {
        let Self { namespace, name, uid, placement, .. } = self.clone();
        let owner =
            OwnerRef { api_version: "apps/v1".into(), kind: "DaemonSet".into(), name: name.clone(), uid };
        Pod { namespace, name, placement, owner: Some(Arc::new(owner)), ..Pod::default() }
    }

    /// Whether it should run a pod on a node. Taints keep only a new pod away, until they have evicted the old one.
    #[must_use]
    pub fn wants(&self, node: &Node, has_pod: bool) -> bool {
        let anywhere = Placement::default();
        let placement = self.placement.as_deref().unwrap_or(&anywhere);
        // The taints for conditions of the node pass, or the DaemonSet controller adds tolerations for them.
        placement.selects(node)
            && (has_pod || placement.tolerates_all(node, |key| key.starts_with("node.kubernetes.io/")))
    }
}

/// A Job. Its finished pods stay until it is deleted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Job {
    pub namespace: Text,
    pub name: Text,
    pub uid: Text,
    /// The condition Complete or Failed is True.
    pub finished: bool,
    /// `spec.ttlSecondsAfterFinished`: how long after its end the Job and its pods are deleted.
    pub ttl_seconds: Option<i32>,
    /// How many pods it runs at once: it replaces those that fail or are evicted.
    pub parallelism: i32,
    /// How many more of its pods can be evicted without making it fail; `None` if evictions do not count.
    pub retries_left: Option<u32>,
    /// `spec.backoffLimitPerIndex`, if evictions count.
    pub retries_per_index: Option<u32>,
}
