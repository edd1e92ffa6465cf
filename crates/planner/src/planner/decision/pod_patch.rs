//! The patches by which a pod leaves its ReplicaSet and returns to it, or is marked for its restart.

use std::sync::Arc;

use drainplan_explain::memory::Place;
use drainplan_model::api::names;
use drainplan_model::api::words::instant;
use drainplan_model::cluster::{Move, OwnerRef, Pod, PodKey, Running, Text};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::OwnerReference;
use kube::core::ObjectMeta;
use serde_json::{Value, json};

use super::event::PlanEvent;

/// One patch of a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PodPatch {
    pub pod: PodKey,
    pub uid: Text,
    /// The Deployment and the node for which attempts are counted.
    pub place: Place,
    pub step: MoveStep,
    /// The uid of the plan that has claimed the node.
    pub plan: Option<String>,
    /// Events to publish once the pod is patched.
    pub events: Vec<PlanEvent>,
}

/// What a patch does to a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MoveStep {
    /// The pod loses its `pod-template-hash`, and its Deployment becomes its controller. The ReplicaSet then creates a replacement.
    HandOver { record: Move, deployment: Arc<OwnerRef> },
    /// The opposite. The ReplicaSet then deletes one pod, an unready one first.
    HandBack { record: Move, end: MoveEnd },
    /// The pod gets the lowest deletion cost, or loses it.
    DeleteFirst(bool),
    /// The pod gets the mark of a restart with this time, or loses it.
    Mark(Option<Timestamp>),
}

/// Why a pod goes back.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MoveEnd {
    /// It goes back with the lowest deletion cost, so that it is the one that its ReplicaSet deletes.
    Removal,
    Uncordon,
    /// Its ReplicaSet is being replaced, wants no pods, or is gone.
    Rollout,
    /// Its Deployment has more moving pods than its `maxSurge` allows.
    Surplus,
    /// The helper ends.
    Stop,
    /// Its PDB, its plan or its namespace no longer gives a reason for the move.
    Unwanted(&'static str),
    /// No such move would begin now.
    Forbidden(String),
    /// No drainer has evicted a pod, although the PDB allowed that.
    Unused,
    /// Karpenter works on other nodes. This attempt does not count.
    Postponed,
    Failed(String),
}

impl MoveStep {
    /// All results of [`Self::name`].
    pub const NAMES: [&str; 8] =
        ["begun", "removed", "failed", "ended", "marked", "unmarked", "announced", "withdrawn"];

    /// Returns a word for each kind of step, for logs and metrics.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::HandOver { .. } => "begun",
            Self::HandBack { end: MoveEnd::Removal, .. } => "removed",
            Self::HandBack { end: MoveEnd::Failed(_), .. } => "failed",
            Self::HandBack { .. } => "ended",
            Self::DeleteFirst(true) => "marked",
            Self::DeleteFirst(false) => "unmarked",
            Self::Mark(Some(_)) => "announced",
            Self::Mark(None) => "withdrawn",
        }
    }

    /// Whether the pod has the lowest deletion cost afterwards.
    fn deletes_first(&self) -> bool {
        matches!(self, Self::DeleteFirst(true) | Self::HandBack { end: MoveEnd::Removal, .. })
    }

    /// Whether a pod with this controller, move, deletion cost and mark is still in the state for which the step was chosen.
    fn fits(&self, controller: Option<&str>, moving: Option<&Move>, cost: i32, is_marked: bool) -> bool {
        let has_own_cost = cost != 0 && cost != names::DELETED_FIRST;
        match self {
            Self::HandOver { record, .. } => controller == Some(&record.replica_set_uid) && !has_own_cost,
            Self::HandBack { record, .. } => {
                moving == Some(record) && !(self.deletes_first() && has_own_cost)
            }
            Self::DeleteFirst(true) => cost == 0 && moving.is_none(),
            Self::DeleteFirst(false) => cost == names::DELETED_FIRST,
            Self::Mark(since) => since.is_some() != is_marked,
        }
    }
}

impl PodPatch {
    /// Returns the pod after the patch; `None` if the pod has changed since the decision.
    #[must_use]
    pub fn applied_to(&self, pod: &Pod) -> Option<Pod> {
        let controller = pod.owner.as_ref().map(|owner| &*owner.uid);
        if pod.uid != self.uid
            || pod.terminating()
            || !self.step.fits(
                controller,
                pod.moving.as_deref(),
                pod.deletion_cost,
                pod.restart_mark.is_some(),
            )
        {
            return None;
        }
        let mut patched = match &self.step {
            MoveStep::HandOver { record, deployment } => Pod {
                labels: pod.labels.with(names::TEMPLATE_HASH, None),
                owner: Some(Arc::clone(deployment)),
                moving: Some(Box::new(record.clone())),
                ..pod.clone()
            },
            MoveStep::HandBack { .. } => pod.handed_back(),
            MoveStep::DeleteFirst(_) => pod.clone(),
            MoveStep::Mark(since) => {
                return Some(Pod { restart_mark: since.map(Running::seconds), ..pod.clone() });
            }
        };
        if self.step.deletes_first() || pod.is_deleted_first() {
            patched.deletion_cost = if self.step.deletes_first() { names::DELETED_FIRST } else { 0 };
        }
        Some(patched)
    }

    /// Returns the same change as a merge patch that tests the resourceVersion of this metadata.
    #[must_use]
    pub fn merge_patch(&self, metadata: &ObjectMeta) -> Option<Value> {
        let annotation = |key: &str| metadata.annotations.as_ref()?.get(key);
        let cost = annotation(names::DELETION_COST).and_then(|cost| cost.parse().ok()).unwrap_or(0);
        let moving = annotation(names::MOVE).and_then(|text| Move::parse(text, &self.uid));
        let (controllers, others): (Vec<&OwnerReference>, Vec<_>) =
            metadata.owner_references.iter().flatten().partition(|owner| owner.controller == Some(true));
        let controller = controllers.first().map(|owner| &*owner.uid);
        if metadata.uid.as_deref() != Some(&self.uid)
            || metadata.deletion_timestamp.is_some()
            || !self.step.fits(controller, moving.as_ref(), cost, annotation(names::RESTART).is_some())
        {
            return None;
        }
        // With `blockOwnerDeletion` the patch would need the right to update the finalizers of the owner.
        let change = |owner: &OwnerRef, hash: Option<&Text>, record: Option<String>| {
            let OwnerRef { api_version, kind, name, uid } = owner;
            let controller = json!({"apiVersion": api_version, "kind": kind, "name": name, "uid": uid, "controller": true});
            let others = others.iter().filter(|other| *other.uid != **uid).map(|other| json!(other));
            let owners: Value = [controller].into_iter().chain(others).collect();
            json!({"ownerReferences": owners, "labels": {names::TEMPLATE_HASH: hash}, "annotations": {names::MOVE: record}})
        };
        let mut patch = match &self.step {
            MoveStep::HandOver { record, deployment } => {
                change(deployment, None, Some(json!(record).to_string()))
            }
            MoveStep::HandBack { record, .. } => {
                change(&record.owner(), record.pod_template_hash.as_ref(), None)
            }
            MoveStep::DeleteFirst(_) => json!({"annotations": {}}),
            MoveStep::Mark(since) => json!({"annotations": {names::RESTART: since.map(instant)}}),
        };
        let fields = patch.as_object_mut()?;
        let has_our_cost = cost == names::DELETED_FIRST && !matches!(self.step, MoveStep::Mark(_));
        if self.step.deletes_first() || has_our_cost {
            let cost = self.step.deletes_first().then(|| names::DELETED_FIRST.to_string());
            fields
                .get_mut("annotations")?
                .as_object_mut()?
                .insert(names::DELETION_COST.to_owned(), json!(cost));
        }
        fields.insert("resourceVersion".to_owned(), json!(metadata.resource_version));
        Some(json!({"metadata": patch}))
    }
}
