//! What a pod loses in a drain, and whether somebody has allowed that. Each way to remove a pod, and each preview, asks here.

use drainplan_model::api::{Eviction, Loss, NodeFate, PodPolicy, Protected};
use drainplan_model::cluster::{Cluster, LocalKind, LocalVolume, Node, PersistentVolume, Pod, System, Text};

use super::clock::Clock;
use super::selection::first_rule;
use crate::scheduler::{Reach, is_local_to, is_tied_to, may_get_new_node};

/// One loss of one pod.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PodLoss {
    EmptyDir(Vec<LocalVolume>),
    /// The volumes, in words.
    NodeData(Vec<String>),
    Unmanaged,
    /// The annotation that protects the pod.
    Protected(Text),
}

impl PodLoss {
    #[must_use]
    pub fn kind(&self) -> Loss {
        match self {
            Self::EmptyDir(_) => Loss::EmptyDir,
            Self::NodeData(_) => Loss::NodeData,
            Self::Unmanaged => Loss::Unmanaged,
            Self::Protected(_) => Loss::Protected,
        }
    }

    /// Returns what a person needs to decide about the loss: mount paths, volumes, or the annotation.
    #[must_use]
    pub fn details(&self) -> Vec<&str> {
        match self {
            Self::EmptyDir(volumes) => {
                volumes.iter().map(|it| if it.path.is_empty() { &*it.name } else { &*it.path }).collect()
            }
            Self::NodeData(volumes) => volumes.iter().map(String::as_str).collect(),
            Self::Unmanaged => Vec::new(),
            Self::Protected(annotation) => vec![annotation],
        }
    }
}

/// Returns what a pod loses if it `leaves` a node with this fate. A pod that stays ends only with a node that is deleted.
#[must_use]
pub fn losses(cluster: &Cluster, pod: &Pod, leaves: bool, fate: NodeFate, clock: &Clock) -> Vec<PodLoss> {
    let ends = leaves || fate == NodeFate::Deleted;
    let has_controller = has_controller(cluster, pod);
    let is_of_daemon_set = has_controller && pod.owner.as_ref().is_some_and(|it| &*it.kind == "DaemonSet");
    if !ends || is_of_daemon_set || pod.mirror || pod.finished() {
        return Vec::new();
    }
    let empty_dirs: Vec<LocalVolume> = pod.empty_dirs().cloned().collect();
    let node_data = node_data(cluster, pod, fate);
    let protection =
        pod.protection.as_ref().filter(|_| pod.protected_until().is_none_or(|until| !clock.has_come(until)));
    let all = [
        (!empty_dirs.is_empty()).then_some(PodLoss::EmptyDir(empty_dirs)),
        (!node_data.is_empty()).then_some(PodLoss::NodeData(node_data)),
        (!has_controller).then_some(PodLoss::Unmanaged),
        protection.map(|protection| PodLoss::Protected(protection.annotation.clone())),
    ];
    all.into_iter().flatten().collect()
}

/// Returns those losses of a pod that a policy does not allow.
#[must_use]
pub fn refused(cluster: &Cluster, pod: &Pod, policy: &PodPolicy, mut losses: Vec<PodLoss>) -> Vec<PodLoss> {
    losses.retain_mut(|loss| {
        if let PodLoss::EmptyDir(volumes) = loss
            && policy.empty_dir == Some(Eviction::IfMarkedSafe)
        {
            volumes.retain(|volume| volume.kind != LocalKind::SafeEmptyDir);
            if volumes.is_empty() {
                return false;
            }
        }
        !allows(cluster, pod, policy, loss.kind())
    });
    losses
}

/// Whether the setting for all pods, or any rule that matches a pod, allows a loss.
#[must_use]
pub fn allows(cluster: &Cluster, pod: &Pod, policy: &PodPolicy, loss: Loss) -> bool {
    let for_all_pods = match loss {
        Loss::EmptyDir => policy.empty_dir == Some(Eviction::Evict),
        Loss::NodeData | Loss::Restart => false,
        Loss::Unmanaged => policy.unmanaged == Some(Eviction::Evict),
        Loss::Protected => policy.protected == Some(Protected::Ignore),
    };
    for_all_pods || first_rule(cluster, pod, policy, |rule| rule.allow.contains(&loss)).is_some()
}

/// Whether a controller would create the pod again. Only DaemonSets are looked up; other owners count as existing.
pub fn has_controller(cluster: &Cluster, pod: &Pod) -> bool {
    match pod.daemon_set() {
        Some(owner) => cluster.daemon_set_exists(&pod.namespace, &owner.name),
        None => pod.owner.is_some(),
    }
}

/// Whether a pod has a `hostPath` volume with data, or a PersistentVolume on the disk of its node. No other pod can have `NodeData`.
#[must_use]
pub fn has_volume_on_node(cluster: &Cluster, pod: &Pod) -> bool {
    let mut volumes = pod.lasting_claims().filter_map(|claim| cluster.volumes.of_claim(&claim));
    pod.host_paths().next().is_some() || volumes.any(|volume| is_on_disk(cluster, pod, volume))
}

fn is_on_disk(cluster: &Cluster, pod: &Pod, volume: &PersistentVolume) -> bool {
    let node = || cluster.node(pod.node.as_ref()?);
    volume.is_host_path || volume.is_local || node().is_some_and(|node| is_local_to(volume, node))
}

/// Names the volumes whose data the replacement of a pod will not get.
fn node_data(cluster: &Cluster, pod: &Pod, fate: NodeFate) -> Vec<String> {
    let Some(name) = &pod.node else { return Vec::new() };
    // A pinned pod belongs to its node, as that of a DaemonSet does.
    if !has_volume_on_node(cluster, pod) || pod.is_pinned() {
        return Vec::new();
    }
    let node = cluster.node(name);
    let is_tied = node.is_some_and(|node| is_tied_to(cluster, pod, node));
    let finds_its_data = match fate {
        NodeFate::Returns => is_tied || node.is_some_and(|node| has_no_other_node(cluster, pod, node)),
        // The replacement waits for a node, and only a tie keeps it from the next one that joins.
        NodeFate::StaysCordoned => is_tied,
        NodeFate::Deleted => false,
    };
    if finds_its_data {
        return Vec::new();
    }
    let host_paths = pod.host_paths().filter(|_| is_tied || !System::ties_data_of(pod));
    let host_paths = host_paths.map(|volume| format!("hostPath volume {} ({})", volume.name, volume.path));
    let persistent = pod.lasting_claims().filter_map(|claim| {
        let volume = cluster.volumes.of_claim(&claim)?;
        // The scheduler sends a replacement to its local volume, but knows nothing about a `hostPath`.
        let is_lost = volume.is_host_path || (fate == NodeFate::Deleted && is_on_disk(cluster, pod, volume));
        is_lost.then(|| format!("PersistentVolume {} (claim {})", volume.name, claim.name))
    });
    host_paths.chain(persistent).collect()
}

/// Whether the selectors and tolerations of a pod allow no other node, neither one that is back in service nor a new one.
fn has_no_other_node(cluster: &Cluster, pod: &Pod, own: &Node) -> bool {
    let reach = Reach::of(cluster, pod);
    let mut others = cluster.nodes().filter(|node| node.name != own.name && reach.selects(node));
    cluster.knows_all_nodes()
        && !others
            .any(|node| reach.is_open(&node.new_like(&node.name)) || reach.is_open(&node.back_in_service()))
        && !may_get_new_node(cluster, pod)
}
