//! What the real scheduler checks for a pod, and this model does not.

use drainplan_model::cluster::{Cluster, Node, Pod, PodKey, Unmodelled};

use super::reach::{allow_only, is_tied_to};

/// Returns the first thing that decides about the next node of a pod, and that is not known here.
///
/// Attach limits depend on other pods too: see [`super::AttachLimits`].
#[must_use]
pub fn unmodelled(cluster: &Cluster, pod: &Pod) -> Option<Unmodelled> {
    let of_spec = pod.placement.as_ref().and_then(|placement| placement.unmodelled);
    of_spec.or_else(|| beyond_spec(cluster, pod))
}

/// Whether the model can tell where an unmodelled pod probably fits: it only has another scheduler, or claims whose devices are counted.
#[must_use]
pub fn is_predictable(cluster: &Cluster, pod: &Pod) -> bool {
    let by_spec = match pod.placement.as_ref().and_then(|placement| placement.unmodelled) {
        Some(Unmodelled::OtherScheduler) => true,
        Some(Unmodelled::ResourceClaims) => pod.has_counted_devices(),
        _ => false,
    };
    by_spec && beyond_spec(cluster, pod).is_none()
}

fn beyond_spec(cluster: &Cluster, pod: &Pod) -> Option<Unmodelled> {
    if uses_devices(cluster, pod) {
        return Some(Unmodelled::Devices);
    }
    pod.claim_keys().find_map(|claim| of_claim(cluster, pod, &claim))
}

/// Whether a pod requests an extended resource that its node does not have; without a node, that no node has. Such a pod gets a
/// device from a DeviceClass (`noderesources: shouldDelegateResourceToDRA`).
pub(super) fn uses_devices(cluster: &Cluster, pod: &Pod) -> bool {
    let requests = pod.placement.iter().flat_map(|placement| placement.requests.iter());
    requests.filter(|(name, amount)| *amount > 0 && name.contains('/')).any(|(name, _)| {
        let lacks = |node: &Node| node.allocatable.amount(name) <= 0;
        node_of(cluster, pod).map_or_else(|| cluster.nodes().all(|node| lacks(node)), lacks)
    })
}

fn of_claim(cluster: &Cluster, pod: &Pod, claim: &PodKey) -> Option<Unmodelled> {
    let Some(volume) = cluster.volumes.of_claim(claim) else {
        // Files often have no volumes at all. The controller knows them, and a forecast must not be slower than it.
        return cluster.volumes.names().next().map(|_| Unmodelled::UnknownVolume);
    };
    if pod.is_ephemeral(claim) {
        let is_local = |node: &Node| allow_only(&volume.nodes, node) && !is_tied_to(cluster, pod, node);
        return node_of(cluster, pod).is_some_and(is_local).then_some(Unmodelled::StorageCapacity);
    }
    (volume.has_zone_label && volume.nodes.is_empty()).then_some(Unmodelled::VolumeZone)
}

fn node_of<'a>(cluster: &'a Cluster, pod: &Pod) -> Option<&'a Node> {
    cluster.node(pod.node.as_ref()?).map(AsRef::as_ref)
}
