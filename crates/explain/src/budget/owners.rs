//! The owner whose scale a pod counts for (`disruption.go: finders`).

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Labels, OwnerRef, Pod, Scale, Text, Workload, WorkloadKind};

/// The disruption controller's result for the owner of a pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Found {
    /// An owner with a scale.
    Owner(OwnerScale),
    /// No scale, so the budget cannot be computed. Holds the controller's own message.
    Failed(String),
    /// Only a GET of the owner's scale can tell, and nobody has sent one, or it failed.
    Unread,
}

/// An owner and how many pods it wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnerScale {
    pub uid: Text,
    pub replicas: i32,
    /// The same, or the minimum of its autoscaler where the judgement assumes that.
    pub lasting: i32,
    /// The labels of its pod template, where they are known.
    pub template: Option<Labels>,
}

/// A kind that is built into the server.
struct BuiltIn {
    group: &'static str,
    kind: &'static str,
    /// The resource's name in the controller's messages.
    resource: &'static str,
    /// The kind as it is watched, if it has a scale.
    scaled: Option<WorkloadKind>,
}

/// Built-in kinds that own pods. Each is served in version v1 only.
const BUILT_IN: [BuiltIn; 9] = [
    BuiltIn {
        group: "",
        kind: "ReplicationController",
        resource: "replicationcontrollers",
        scaled: Some(WorkloadKind::ReplicationController),
    },
    BuiltIn {
        group: "apps",
        kind: "ReplicaSet",
        resource: "replicasets.apps",
        scaled: Some(WorkloadKind::ReplicaSet),
    },
    BuiltIn {
        group: "apps",
        kind: "Deployment",
        resource: "deployments.apps",
        scaled: Some(WorkloadKind::Deployment),
    },
    BuiltIn {
        group: "apps",
        kind: "StatefulSet",
        resource: "statefulsets.apps",
        scaled: Some(WorkloadKind::StatefulSet),
    },
    BuiltIn { group: "apps", kind: "DaemonSet", resource: "daemonsets.apps", scaled: None },
    BuiltIn { group: "batch", kind: "Job", resource: "jobs.batch", scaled: None },
    BuiltIn { group: "batch", kind: "CronJob", resource: "cronjobs.batch", scaled: None },
    BuiltIn { group: "", kind: "Node", resource: "nodes", scaled: None },
    BuiltIn { group: "", kind: "Pod", resource: "pods", scaled: None },
];

/// Finds the scale for a pod's owner, as the disruption controller's finders do one after the other.
pub fn find(cluster: &Cluster, pod: &Pod, owner: &OwnerRef) -> Found {
    // Every finder parses the version first (`verifyGroupKind`).
    let Some((group, version)) = group_version(&owner.api_version) else {
        return Found::Failed(format!("unexpected GroupVersion string: {}", owner.api_version));
    };
    let found = match (group, &*owner.kind) {
        ("", "ReplicationController") => {
            workload(cluster, pod, owner, WorkloadKind::ReplicationController).map(|found| scale_of(found))
        }
        ("apps" | "extensions", "ReplicaSet") => replica_set(cluster, pod, owner),
        ("apps", "StatefulSet") => {
            workload(cluster, pod, owner, WorkloadKind::StatefulSet).map(|found| scale_of(found))
        }
        _ => None,
    };
    match found {
        Some(found) => Found::Owner(found),
        None => scale_subresource(cluster, pod, owner, group, version),
    }
}

/// Follows `getPodDeployment`, then `getPodReplicaSet`. A ReplicaSet counts as its Deployment. `None` leaves one whose
/// Deployment is gone, or has another uid, to the scale subresource.
fn replica_set(cluster: &Cluster, pod: &Pod, owner: &OwnerRef) -> Option<OwnerScale> {
    let replica_set = workload(cluster, pod, owner, WorkloadKind::ReplicaSet)?;
    let Some(deployment) = &replica_set.owner else { return Some(scale_of(replica_set)) };
    if &*deployment.kind != "Deployment" {
        return Some(scale_of(replica_set));
    }
    let (group, _) = group_version(&deployment.api_version)?;
    if !matches!(group, "apps" | "extensions") {
        return None;
    }
    workload(cluster, pod, deployment, WorkloadKind::Deployment).map(|found| scale_of(found))
}

/// Follows `getScaleController`: GET `…/scale` by name; the response must have the uid of the reference.
fn scale_subresource(cluster: &Cluster, pod: &Pod, owner: &OwnerRef, group: &str, version: &str) -> Found {
    let nothing = || Found::Failed(format!("found no controllers for pod \"{}\"", pod.name));
    if let Some(built_in) = built_in(group, &owner.kind) {
        // `RESTMapping`: without a version the default one is taken.
        if !matches!(version, "v1" | "" | "__internal") {
            return Found::Failed(Scale::no_kind(owner));
        }
        let Some(kind) = built_in.scaled else {
            return Found::Failed(Scale::no_subresource(built_in.resource));
        };
        return match workload(cluster, pod, owner, kind) {
            Some(found) => Found::Owner(scale_of(found)),
            None if cluster.may_exist(&pod.namespace, kind, &owner.name) => Found::Unread,
            None => nothing(),
        };
    }
    if group == "extensions" {
        return Found::Failed(Scale::no_kind(owner));
    }
    match cluster.scale(&owner.uid) {
        None | Some(Scale::Unreadable(_)) => Found::Unread,
        Some(Scale::NoScale(message)) => Found::Failed(message.to_string()),
        Some(Scale::Replicas { uid, replicas }) if *uid == owner.uid => Found::Owner(OwnerScale {
            uid: uid.clone(),
            replicas: *replicas,
            lasting: *replicas,
            template: None,
        }),
        Some(Scale::Gone | Scale::Replicas { .. }) => nothing(),
    }
}

/// Finds a built-in kind. The mapper also accepts kinds in lower case (`client-go/restmapper: NewDiscoveryRESTMapper`).
fn built_in(group: &str, kind: &str) -> Option<&'static BuiltIn> {
    BUILT_IN
        .iter()
        .find(|known| known.group == group && (known.kind == kind || known.kind.to_lowercase() == kind))
}

/// Finds the watched workload of a reference: by namespace and name, as the listers do, and then the uid must agree.
fn workload<'a>(
    cluster: &'a Cluster,
    pod: &Pod,
    reference: &OwnerRef,
    kind: WorkloadKind,
) -> Option<&'a Arc<Workload>> {
    let named = |found: &&Arc<Workload>| {
        found.kind == kind && found.namespace == pod.namespace && found.name == reference.name
    };
    cluster.workload(&reference.uid).filter(named)
}

/// Whether only a GET of `…/scale` can tell the scale of this owner.
#[must_use]
pub fn only_scale_tells(api_version: &str, kind: &str) -> bool {
    group_version(api_version)
        .is_some_and(|(group, _)| group != "extensions" && built_in(group, kind).is_none())
}

/// Returns the owner whose scale a pod counts for: its controller, or the Deployment above that. `None` without a
/// controller, and for owners without a scale, such as Jobs and DaemonSets.
#[must_use]
pub fn scaled_owner(cluster: &Cluster, pod: &Pod) -> Option<OwnerRef> {
    let reference = pod.owner.as_deref()?;
    match find(cluster, pod, reference) {
        Found::Failed(_) => None,
        Found::Unread => Some(reference.clone()),
        Found::Owner(owner) if owner.uid == reference.uid => Some(reference.clone()),
        Found::Owner(owner) => {
            let above = cluster.workload(&reference.uid)?.owner.as_deref()?;
            (above.uid == owner.uid).then(|| above.clone())
        }
    }
}

/// How many pods an owner wants.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DesiredReplicas {
    /// This many.
    Known(i32),
    /// The owner is gone, or has no scale.
    None,
    /// Only a GET of the owner's scale can tell, and nobody has sent one, or it failed.
    Unread,
}

/// Returns how many pods an owner wants, whether it has any or not.
#[must_use]
pub fn desired_replicas(cluster: &Cluster, api_version: &str, kind: &str, uid: &str) -> DesiredReplicas {
    if let Some(workload) = cluster.workload(uid) {
        return DesiredReplicas::Known(workload.replicas);
    }
    if !only_scale_tells(api_version, kind) {
        return DesiredReplicas::None;
    }
    match cluster.scale(uid) {
        Some(Scale::Replicas { uid: of, replicas }) if **of == *uid => DesiredReplicas::Known(*replicas),
        Some(Scale::Replicas { .. } | Scale::NoScale(_) | Scale::Gone) => DesiredReplicas::None,
        None | Some(Scale::Unreadable(_)) => DesiredReplicas::Unread,
    }
}

/// Finds an owner by uid alone. A ReplicaSet counts as its Deployment.
pub fn by_uid(cluster: &Cluster, uid: &str) -> Option<OwnerScale> {
    if let Some(Scale::Replicas { uid, replicas }) = cluster.scale(uid) {
        return Some(OwnerScale {
            uid: uid.clone(),
            replicas: *replicas,
            lasting: *replicas,
            template: None,
        });
    }
    let found = cluster.workload(uid)?;
    let deployment = found.owner.as_ref().and_then(|owner| cluster.workload(&owner.uid));
    Some(scale_of(deployment.unwrap_or(found)))
}

fn scale_of(workload: &Workload) -> OwnerScale {
    OwnerScale {
        uid: workload.uid.clone(),
        replicas: workload.replicas,
        lasting: workload.replicas,
        template: Some(workload.template_labels.clone()),
    }
}

/// Splits an apiVersion into group and version (`schema.ParseGroupVersion`); `None` with more than one slash.
fn group_version(api_version: &str) -> Option<(&str, &str)> {
    match api_version.split_once('/') {
        None => Some(("", api_version)),
        Some((_, version)) if version.contains('/') => None,
        Some(parts) => Some(parts),
    }
}
