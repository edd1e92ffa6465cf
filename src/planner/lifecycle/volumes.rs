//! Volumes that are still attached to a node without pods.

use foldhash::HashSet;

use crate::api::DrainPlanSpec;
use crate::cluster::{Cluster, PodKey, VolumeAttachment};
use crate::planner::messages;

/// Returns a sentence about the volumes that must be detached before the node is empty. Volumes of pods that stay do not count.
pub fn attached(spec: &DrainPlanSpec, cluster: &Cluster, node: &str) -> Option<String> {
    let waits = spec.awaits_volumes_detached();
    if !waits || cluster.volumes.attached_to(node).next().is_none() {
        return None;
    }
    // The volumes of finished pods are detached too.
    let staying = cluster.pods_on(node).filter(|pod| !pod.finished());
    let claims: HashSet<PodKey> = staying
        .flat_map(|pod| {
            let claim = |name: &_| PodKey { namespace: pod.namespace.clone(), name: Clone::clone(name) };
            pod.claims.iter().map(claim).collect::<Vec<_>>()
        })
        .collect();
    let stays = |attachment: &VolumeAttachment| {
        let claim = attachment.volume.as_ref().and_then(|volume| cluster.volumes.claim_of(volume));
        claim.is_some_and(|claim| claims.contains(claim))
    };
    let attached: Vec<String> = cluster
        .volumes
        .attached_to(node)
        .filter(|attachment| !stays(attachment))
        .map(|attachment| match &attachment.volume {
            Some(volume) => format!("PersistentVolume {volume} (VolumeAttachment {})", attachment.name),
            None => format!("VolumeAttachment {}", attachment.name),
        })
        .collect();
    (!attached.is_empty()).then(|| messages::volumes_attached(&attached))
}
