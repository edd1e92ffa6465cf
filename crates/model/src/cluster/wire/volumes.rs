//! VolumeAttachments and PersistentVolumes as the API server sends them.

use serde::Deserialize;
use serde::de::IgnoredAny;
use smol_str::SmolStr;

use super::meta::{Meta, or_default};
use super::placement::RequiredTerms;
use crate::cluster::interner::Interner;
use crate::cluster::{PersistentVolume, PodKey, Text, VolumeAttachment};

/// The labels of a volume that the scheduler compares with those of nodes (`volumezone`).
const ZONE_LABELS: [&str; 4] = [
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region",
];

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WireVolumeAttachment {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: AttachmentSpec,
    #[serde(deserialize_with = "or_default")]
    status: AttachmentStatus,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct AttachmentSpec {
    #[serde(deserialize_with = "or_default")]
    node_name: SmolStr,
    #[serde(deserialize_with = "or_default")]
    attacher: SmolStr,
    #[serde(deserialize_with = "or_default")]
    source: Source,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Source {
    persistent_volume_name: Option<SmolStr>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct AttachmentStatus {
    #[serde(deserialize_with = "or_default")]
    attached: bool,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct WirePersistentVolume {
    pub(super) metadata: Meta,
    #[serde(deserialize_with = "or_default")]
    spec: VolumeSpec,
    #[serde(deserialize_with = "or_default")]
    status: VolumeStatus,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct VolumeStatus {
    #[serde(deserialize_with = "or_default")]
    phase: SmolStr,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct VolumeSpec {
    claim_ref: Option<ClaimRef>,
    #[serde(deserialize_with = "or_default")]
    node_affinity: VolumeAffinity,
    #[serde(deserialize_with = "or_default")]
    access_modes: Vec<SmolStr>,
    csi: Option<CsiSource>,
    aws_elastic_block_store: Option<IgnoredAny>,
    azure_disk: Option<IgnoredAny>,
    cinder: Option<IgnoredAny>,
    gce_persistent_disk: Option<IgnoredAny>,
    host_path: Option<IgnoredAny>,
    local: Option<IgnoredAny>,
    portworx_volume: Option<IgnoredAny>,
    vsphere_volume: Option<IgnoredAny>,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct CsiSource {
    volume_handle: Option<Text>,
    #[serde(deserialize_with = "or_default")]
    driver: SmolStr,
}

impl VolumeSpec {
    /// Returns the CSI driver. In-tree disks count for their successors (`k8s.io/csi-translation-lib`).
    fn driver(&self) -> Option<&str> {
        let in_tree = [
            (self.aws_elastic_block_store, "ebs.csi.aws.com"),
            (self.azure_disk, "disk.csi.azure.com"),
            (self.cinder, "cinder.csi.openstack.org"),
            (self.gce_persistent_disk, "pd.csi.storage.gke.io"),
            (self.portworx_volume, "pxd.portworx.com"),
            (self.vsphere_volume, "csi.vsphere.vmware.com"),
        ];
        let successor = in_tree.into_iter().find_map(|(source, driver)| source.map(|_| driver));
        self.csi.as_ref().map(|csi| csi.driver.as_str()).or(successor)
    }
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct VolumeAffinity {
    #[serde(deserialize_with = "or_default")]
    required: RequiredTerms,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
struct ClaimRef {
    #[serde(deserialize_with = "or_default")]
    namespace: SmolStr,
    #[serde(deserialize_with = "or_default")]
    name: SmolStr,
}

impl WireVolumeAttachment {
    pub(super) fn into_attachment(self, interner: &mut Interner) -> VolumeAttachment {
        let Self { metadata, spec, status } = self;
        VolumeAttachment {
            name: metadata.name.as_str().into(),
            uid: metadata.uid("VolumeAttachment"),
            node: interner.text(&spec.node_name),
            volume: spec.source.persistent_volume_name.map(|name| interner.text(&name)),
            attacher: interner.text(&spec.attacher),
            attached: status.attached,
        }
    }
}

impl WirePersistentVolume {
    pub(super) fn into_volume(self, interner: &mut Interner) -> PersistentVolume {
        let Self { metadata, spec, status } = self;
        let has_mode = |wanted: &str| spec.access_modes.iter().any(|mode| mode == wanted);
        let shared = has_mode("ReadWriteMany") || has_mode("ReadOnlyMany");
        let has_one_writer = has_mode("ReadWriteOnce") && !has_mode("ReadWriteMany");
        let driver = spec.driver().map(|driver| interner.text(driver));
        let claim = spec.claim_ref.map(|claim| PodKey {
            namespace: interner.text(&claim.namespace),
            name: claim.name.as_str().into(),
        });
        PersistentVolume {
            name: interner.text(&metadata.name),
            uid: metadata.uid("PersistentVolume"),
            claim,
            nodes: spec.node_affinity.required.read(interner),
            shared,
            has_one_writer,
            driver,
            handle: spec.csi.and_then(|csi| csi.volume_handle),
            has_zone_label: ZONE_LABELS.iter().any(|label| metadata.labels.contains_key(*label)),
            is_host_path: spec.host_path.is_some(),
            is_local: spec.local.is_some(),
            released: status.phase == "Released",
        }
    }
}
