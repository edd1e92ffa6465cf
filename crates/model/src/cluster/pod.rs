//! Pods.

use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Labels, LocalKind, LocalVolume, NodeTerm, Placement, Specified, Text};
use crate::api::{after, names};

/// The finalizer with which the Job controller keeps a pod until it has counted it. Without it the count would be wrong.
pub const JOB_FINALIZER: &str = "batch.kubernetes.io/job-tracking";

/// A pod's namespace and name.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct PodKey {
    pub namespace: Text,
    pub name: Text,
}

/// A pod.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct Pod {
    pub namespace: Text,
    pub name: Text,
    /// The API server has generated the name (`generateName`), so no other pod gets the same one.
    pub name_is_generated: bool,
    pub uid: Text,
    pub created: Option<Timestamp>,
    /// Grows when the spec changes: a bound pod can be resized. Always 0 before Kubernetes 1.33.
    pub generation: i64,
    pub labels: Labels,
    /// The node that the pod is bound to; `None` until it is scheduled.
    pub node: Option<Text>,
    /// The nodes that the pod may run on; `None` allows all, and requests nothing.
    pub placement: Option<Arc<Placement>>,
    pub phase: PodPhase,
    /// The condition Ready is True.
    pub ready: bool,
    /// How many seconds it took to be Ready when the pod was first seen Ready: from PodScheduled, or from the last restart of a
    /// container. That may be too many; `Startup::of` checks it.
    pub startup_seconds: Option<u16>,
    /// What else the status showed at that time.
    pub start: Option<Start>,
    /// The seconds that its startup probes give a container; 0 if it has none.
    pub startup_limit: u16,
    /// The longest `initialDelaySeconds` of its startup and readiness probes.
    pub startup_delay: u16,
    /// Since when it runs and is Ready now.
    pub running: Running,
    /// The longest preStop hook of its containers.
    pub pre_stop: PreStop,
    /// `terminationGracePeriodSeconds`.
    pub grace_seconds: u32,
    /// The owner reference with `controller: true`.
    pub owner: Option<Arc<OwnerRef>>,
    /// Set while the pod is terminating.
    pub deletion: Option<Deletion>,
    /// The Eviction API has accepted its eviction (the condition `DisruptionTarget`).
    pub was_evicted: bool,
    /// When drainplan marked it as the next pod of its PDBs to delete, in seconds since 1970. It is 0 if that time is unreadable.
    pub restart_mark: Option<u32>,
    pub finalizers: Box<[Text]>,
    /// The mirror of a static pod (annotation `kubernetes.io/config.mirror`).
    pub mirror: bool,
    /// A ReplicaSet that has too many Ready pods deletes those with the lowest cost first (annotation
    /// `controller.kubernetes.io/pod-deletion-cost`).
    pub deletion_cost: i32,
    /// Set while the pod has left its ReplicaSet. Its Deployment is then its owner.
    pub moving: Option<Box<Move>>,
    /// Set when an annotation asks tools not to move the pod.
    pub protection: Option<Box<Protection>>,
    /// The volumes with data on the node. Replicas share the list.
    pub local_volumes: Arc<[LocalVolume]>,
    /// How many earlier pods of its index have failed, in a Job with `backoffLimitPerIndex`.
    pub index_failures: u16,
    /// Names of the PersistentVolumeClaims.
    pub claims: Box<[Text]>,
    /// How many of the first claims are used read-only.
    pub read_only_claims: u8,
    /// It names a disk without a claim, and no other node can use that disk meanwhile.
    pub has_exclusive_disk: bool,
    /// How many of the last claims are those of ephemeral volumes.
    pub ephemeral_claims: u8,
    pub specified: Specified,
    pub restart_policy: RestartPolicy,
    /// Set when a container has restarted or waits, or when the pod is not Ready.
    pub trouble: Option<Box<ContainerTrouble>>,
    /// The scheduler's message, while no node fits the pod.
    pub unschedulable: Option<Text>,
}

/// Times of a running pod by the clock of its node, in seconds since 1970. They are 0 if the status does not have them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Running {
    /// The latest start of a running container.
    pub since: u32,
    /// Since when the condition Ready is True.
    pub ready_since: u32,
}

impl Running {
    /// Converts a time to such seconds.
    #[must_use]
    pub fn seconds(time: Timestamp) -> u32 {
        u32::try_from(time.as_second()).unwrap_or(0)
    }
}

/// The start of a pod, as its status showed it when the pod was first seen Ready.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Start {
    /// Since when the pod was Ready, in seconds since 1970.
    pub(super) ready_at: u32,
    /// The seconds until its containers ran and its probes were due. It cannot have been Ready earlier.
    pub(super) least_seconds: u16,
    /// The longest period of its readiness probes; 0 if it has none.
    pub(super) probe_seconds: u16,
}

impl Start {
    pub(super) fn new(ready_at: Timestamp, least_seconds: u16, probe_seconds: u16) -> Self {
        Self { ready_at: Running::seconds(ready_at), least_seconds, probe_seconds }
    }
}

/// A hook that the kubelet runs before it sends SIGTERM to a container.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum PreStop {
    #[default]
    None,
    /// A request or a command of unknown duration.
    Other,
    /// A pause of so many seconds.
    Pause(u16),
}

/// An annotation or a field that asks tools not to move a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Protection {
    pub annotation: Text,
    pub value: Text,
    /// How long after the pod's start it applies; `None` for ever.
    pub lasts: Option<SignedDuration>,
    /// How long Karpenter's own annotation applies, whatever else the pod has. The value `true` lasts for the longest time.
    pub for_karpenter: Option<SignedDuration>,
    /// `status.startTime` of the pod.
    pub since: Option<Timestamp>,
}

impl Protection {
    /// The field that stands in place of an annotation. The value is then the name of the first responder.
    pub const RESPONDERS: &str = "spec.evictionResponders";
    /// The value by which a pod asks to run to its end.
    pub const ON_COMPLETION: &str = "on-completion";

    #[must_use]
    pub fn is_by_responder(&self) -> bool {
        &*self.annotation == Self::RESPONDERS
    }

    #[must_use]
    pub fn ends_on_completion(&self) -> bool {
        !self.is_by_responder() && &*self.value == Self::ON_COMPLETION
    }
}

/// The annotation of a pod that has left its ReplicaSet. It is the only store of the move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Move {
    /// A copy of the annotation on another pod means nothing.
    #[serde(rename = "podUID")]
    pub pod_uid: Text,
    pub replica_set: Text,
    #[serde(rename = "replicaSetUID")]
    pub replica_set_uid: Text,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pod_template_hash: Option<Text>,
    pub since: Timestamp,
    /// How many replicas the ReplicaSet had then.
    pub replicas: i32,
    /// The node has only drifted, and Karpenter has yet to begin its drain.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub awaits_karpenter: bool,
    /// Its PDB allows the eviction without the move too, but not in time.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub for_speed: bool,
    /// `None` for `kubectl drainplan unblock`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<Mover>,
}

/// Who has begun a move, and may lose its reason for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Mover {
    /// The controller, for the drain of another program.
    Controller,
    /// The plan with this uid.
    Plan(Text),
}

/// The deletion of a terminating pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Deletion {
    /// `deletionTimestamp`: the time of the request plus the grace period.
    pub at: Timestamp,
    /// `deletionGracePeriodSeconds`; 0 once the kubelet has confirmed the end.
    pub grace_seconds: i64,
    /// A container was still running when the deletion was requested.
    pub cut_short: bool,
}

impl Deletion {
    /// Returns when the deletion was requested. A later request with a shorter grace period moves it
    /// (`rest/delete.go: BeforeDelete`).
    #[must_use]
    pub fn requested_at(&self) -> Timestamp {
        self.at.saturating_sub(SignedDuration::from_secs(self.grace_seconds)).unwrap_or(self.at)
    }
}

/// A reference to the owner of an object.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct OwnerRef {
    pub api_version: Text,
    pub kind: Text,
    pub name: Text,
    pub uid: Text,
}

impl OwnerRef {
    /// Whether the owner is a custom resource.
    #[must_use]
    pub fn is_custom(&self) -> bool {
        is_custom(&self.api_version)
    }
}

/// Whether an `apiVersion` is that of a custom resource: no built-in kind that owns pods or budgets is in its group.
pub(super) fn is_custom(api_version: &str) -> bool {
    let (group, _) = api_version.split_once('/').unwrap_or_default();
    !matches!(group, "" | "apps" | "batch" | "extensions" | "policy")
}

/// A pod's phase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum PodPhase {
    /// The phase of a new pod.
    #[default]
    Pending,
    Running,
    Succeeded,
    Failed,
    Unknown,
}

/// Whether the kubelet restarts containers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum RestartPolicy {
    #[default]
    Always,
    OnFailure,
    Never,
}

/// Problems of a pod and its containers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ContainerTrouble {
    /// The largest restart count of a container.
    pub restarts: i32,
    /// Why a container waits, such as `CrashLoopBackOff`. A failing container goes before one that is starting.
    pub waiting: Option<Text>,
    /// Since when the condition Ready is not True.
    pub unready_since: Option<Timestamp>,
    /// For how many seconds the container that has started last ran before its restart, if the status says so.
    pub previous_run: Option<i64>,
}

impl ContainerTrouble {
    /// Why a container waits until the volumes are mounted, the network is set up and its image is pulled.
    pub const CREATING: &str = "ContainerCreating";

    /// Whether a waiting reason means that the container fails, and not that it is starting.
    #[must_use]
    pub fn is_failure(waiting: &str) -> bool {
        matches!(waiting, "CrashLoopBackOff" | "ImagePullBackOff" | "InvalidImageName" | "ErrImageNeverPull")
            || waiting.ends_with("Error")
            || waiting == "ErrImagePull"
    }
}

/// How long a pod without failing containers may take to become Ready.
const START_LIMIT: SignedDuration = SignedDuration::from_mins(10);
/// A container that runs for so long is in no crash loop. The kubelet then resets its back-off.
const STEADY: SignedDuration = SignedDuration::from_mins(10);

impl Pod {
    /// Returns its emptyDir volumes.
    pub fn empty_dirs(&self) -> impl Iterator<Item = &LocalVolume> {
        self.local_volumes.iter().filter(|volume| volume.kind != LocalKind::HostPath)
    }

    /// Returns its `hostPath` volumes with data.
    pub fn host_paths(&self) -> impl Iterator<Item = &LocalVolume> {
        self.local_volumes.iter().filter(|volume| volume.kind == LocalKind::HostPath)
    }

    /// Whether the pod has a finalizer that Kubernetes does not remove by itself.
    #[must_use]
    pub fn has_foreign_finalizer(&self) -> bool {
        self.finalizers.iter().any(|finalizer| &**finalizer != JOB_FINALIZER)
    }

    /// Whether the pod was created less than ten minutes ago and no container has failed.
    #[must_use]
    pub fn just_starting(&self, now: Timestamp) -> bool {
        let young = self.created.is_some_and(|created| now.duration_since(created) < START_LIMIT);
        young && !self.has_failed_container()
    }
    /// Whether a container has failed or cannot start.
    #[must_use]
    pub fn has_failed_container(&self) -> bool {
        self.restarts() > 0 || self.is_failing()
    }
    /// Whether a container waits because it fails.
    #[must_use]
    pub fn is_failing(&self) -> bool {
        let waiting = self.trouble.as_ref().and_then(|trouble| trouble.waiting.as_deref());
        waiting.is_some_and(ContainerTrouble::is_failure)
    }
    /// Returns until when the pod counts as between two crashes: it has restarted twice, and its previous container ran only briefly.
    #[must_use]
    pub fn crash_loop_until(&self) -> Option<Timestamp> {
        let trouble = self.trouble.as_ref().filter(|trouble| trouble.restarts >= 2)?;
        let started = Timestamp::from_second(self.running.since.into()).ok()?;
        (trouble.previous_run? < STEADY.as_secs()).then(|| after(started, STEADY))
    }
    /// Returns the largest restart count of a container.
    #[must_use]
    pub fn restarts(&self) -> i32 {
        self.trouble.as_ref().map_or(0, |trouble| trouble.restarts)
    }
    /// Whether it belongs to its node: it is a static pod, or one of a DaemonSet.
    #[must_use]
    pub fn stays(&self) -> bool {
        self.mirror || self.daemon_set().is_some()
    }
    /// Whether it stays on its node during a drain, and is not Ready although it should run.
    #[must_use]
    pub fn stays_unready(&self) -> bool {
        self.stays() && !self.ready && !self.finished() && !self.terminating()
    }
    /// Returns its owner, if that is a DaemonSet of Kubernetes.
    #[must_use]
    pub fn daemon_set(&self) -> Option<&OwnerRef> {
        self.owner.as_deref().filter(|owner| &*owner.kind == "DaemonSet" && !owner.is_custom())
    }
    /// Whether it may be scheduled to a cordoned node.
    #[must_use]
    pub fn tolerates_cordon(&self) -> bool {
        self.placement.as_ref().is_some_and(|placement| placement.tolerates_cordon())
    }
    /// Whether a custom controller keeps it on its node as a DaemonSet does: it tolerates the cordon, and allows only that node.
    #[must_use]
    pub fn is_pinned(&self) -> bool {
        let Some(owner) = self.owner.as_ref().filter(|owner| owner.is_custom()) else { return false };
        let terms = self.placement.as_ref().map_or(&[][..], |placement| &placement.terms);
        let names_one = |term: &NodeTerm| term.names.as_ref().is_some_and(|names| names.len() == 1);
        &*owner.kind == "DaemonSet"
            || (self.tolerates_cordon() && !terms.is_empty() && terms.iter().all(names_one))
    }
    /// Whether its requests include the devices of its resource claims.
    #[must_use]
    pub fn has_counted_devices(&self) -> bool {
        self.placement.as_ref().is_some_and(|placement| placement.requests.devices().next().is_some())
    }

    /// Returns the revision of the template from which a StatefulSet or a DaemonSet has made it.
    #[must_use]
    pub fn revision(&self) -> Option<&Text> {
        self.labels.get("controller-revision-hash")
    }

    /// Returns its priority for the scheduler.
    #[must_use]
    pub fn priority(&self) -> i32 {
        self.placement.as_ref().map_or(0, |placement| placement.priority)
    }
    /// Returns all its claims.
    pub fn claim_keys(&self) -> impl Iterator<Item = PodKey> {
        self.claims.iter().map(|claim| PodKey { namespace: self.namespace.clone(), name: claim.clone() })
    }
    /// Whether a claim is that of an ephemeral volume.
    #[must_use]
    pub fn is_ephemeral(&self, claim: &PodKey) -> bool {
        self.claims.iter().rev().take(self.ephemeral_claims.into()).any(|name| *name == claim.name)
    }
    /// Whether it only reads the volume of a claim.
    #[must_use]
    pub fn only_reads(&self, claim: &PodKey) -> bool {
        !self.claims.iter().skip(self.read_only_claims.into()).any(|name| *name == claim.name)
    }
    /// Returns the claims that its replacement has too.
    pub fn lasting_claims(&self) -> impl Iterator<Item = PodKey> {
        self.claim_keys().filter(|claim| !self.is_ephemeral(claim))
    }
    /// Returns when a protection with a duration ends. As in Karpenter it counts from the start of the pod.
    #[must_use]
    pub fn protected_until(&self) -> Option<Timestamp> {
        let protection = self.protection.as_ref()?;
        Some(after(protection.since?, protection.lasts?))
    }
    /// Returns the namespace and name.
    #[must_use]
    pub fn key(&self) -> PodKey {
        PodKey { namespace: self.namespace.clone(), name: self.name.clone() }
    }
    /// Whether drainplan has asked the pod's ReplicaSet to delete it before all others.
    #[must_use]
    pub fn is_deleted_first(&self) -> bool {
        self.deletion_cost == names::DELETED_FIRST
    }
    /// Whether the phase is Succeeded or Failed.
    #[must_use]
    pub fn finished(&self) -> bool {
        matches!(self.phase, PodPhase::Succeeded | PodPhase::Failed)
    }
    /// Whether the pod finished before it was deleted. The kubelet gives a deleted pod such a phase as well, when its
    /// containers have ended (`kubelet_pods.go: generateAPIPodStatus`).
    #[must_use]
    pub fn finished_by_itself(&self) -> bool {
        self.finished() && self.deletion.is_none_or(|deletion| !deletion.cut_short)
    }
    /// Whether the scheduler sees no difference between the two.
    pub(super) fn takes_same_room(&self, other: &Self) -> bool {
        (&self.uid, &self.node, &self.labels, &self.placement, &self.claims)
            == (&other.uid, &other.node, &other.labels, &other.placement, &other.claims)
            && (self.finished(), self.terminating()) == (other.finished(), other.terminating())
    }
    /// Whether the scheduler finds no node for the pod.
    #[must_use]
    pub fn finds_no_node(&self) -> bool {
        self.node.is_none() && self.unschedulable.is_some()
    }
    /// Whether the pod was deleted and its object still exists.
    #[must_use]
    pub fn terminating(&self) -> bool {
        self.deletion.is_some()
    }
}
