//! Who uses the volumes that are attached to a node.

use foldhash::HashSet;

use super::{Cluster, Node, PersistentVolume, PodKey, VolumeAttachment, Volumes};

/// What the pods and the kubelet of one node say about its volumes.
pub struct VolumeUsers<'a> {
    volumes: &'a Volumes,
    /// The claims of the pods that have not finished.
    claims: HashSet<PodKey>,
    has_unknown_claim: bool,
    /// The names in `status.volumesInUse`.
    mounted: HashSet<&'a str>,
    /// Those of them that belong to no attachment with a known volume.
    unknown_mounts: Vec<&'a str>,
}

impl<'a> VolumeUsers<'a> {
    pub fn on(cluster: &'a Cluster, node: &'a Node) -> Self {
        let volumes = &cluster.volumes;
        let running = cluster.pods_on(&node.name).filter(|pod| !pod.finished());
        let claims: HashSet<PodKey> = running.flat_map(|pod| pod.claim_keys()).collect();
        let mounted: HashSet<&str> = node.volumes_in_use.iter().map(AsRef::as_ref).collect();
        let attached = volumes.attached_to(&node.name).filter_map(|it| volumes.of_attachment(it));
        let known: HashSet<String> = attached.filter_map(name_for_kubelet).collect();
        Self {
            volumes,
            has_unknown_claim: claims.iter().any(|claim| volumes.of_claim(claim).is_none()),
            claims,
            unknown_mounts: mounted.iter().copied().filter(|name| !known.contains(*name)).collect(),
            mounted,
        }
    }

    /// Whether a pod of the node has the claim of the volume.
    #[must_use]
    pub fn has_pod(&self, attachment: &VolumeAttachment) -> bool {
        let claim = attachment.volume.as_ref().and_then(|volume| self.volumes.claim_of(volume));
        claim.is_some_and(|claim| self.claims.contains(claim))
    }

    /// Whether the kubelet reports the volume in use. A volume without a known ID counts if the kubelet reports an unknown one
    /// of the same driver.
    pub fn is_mounted(&self, attachment: &VolumeAttachment) -> bool {
        match self.volumes.of_attachment(attachment).and_then(name_for_kubelet) {
            Some(name) => self.mounted.contains(name.as_str()),
            None => self.unknown_mounts.iter().any(|name| may_be_of(name, &attachment.attacher)),
        }
    }

    /// Whether it is certain that neither a pod nor the kubelet uses the volume.
    #[must_use]
    pub fn is_unused(&self, attachment: &VolumeAttachment) -> bool {
        let may_have_pod = self.has_unknown_claim && self.volumes.of_attachment(attachment).is_none();
        !self.has_pod(attachment) && !may_have_pod && !self.is_mounted(attachment)
    }
}

/// Returns the name of a CSI volume in the status of a node (`csi_plugin.go: GetVolumeName`).
fn name_for_kubelet(volume: &PersistentVolume) -> Option<String> {
    Some(format!("kubernetes.io/csi/{}^{}", volume.driver.as_ref()?, volume.handle.as_ref()?))
}

/// Whether a name in the status of a node may be that of a volume of this CSI driver.
fn may_be_of(name: &str, attacher: &str) -> bool {
    match name.strip_prefix("kubernetes.io/csi/").and_then(|rest| rest.split_once('^')) {
        Some((driver, _)) => attacher.is_empty() || driver == attacher,
        None => true,
    }
}
