//! Volumes and the nodes that they are attached to.

use std::collections::BTreeMap;

use foldhash::HashMap;

use super::{NodeTerm, PodKey, Text};

/// A request to attach a volume to a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct VolumeAttachment {
    pub name: Text,
    pub uid: Text,
    pub node: Text,
    /// The PersistentVolume; `None` when the volume is described in place.
    pub volume: Option<Text>,
    /// The CSI driver, or empty if it is not known.
    pub attacher: Text,
    /// The driver has attached the volume.
    pub attached: bool,
}

/// A PersistentVolume.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[allow(clippy::struct_excessive_bools, reason = "any of them can be true together")]
pub struct PersistentVolume {
    pub name: Text,
    pub uid: Text,
    /// Namespace and name of the bound PersistentVolumeClaim.
    pub claim: Option<PodKey>,
    /// The terms of its node affinity. The node must match one of them; empty allows all.
    pub nodes: Vec<NodeTerm>,
    /// Pods on several nodes can use it at the same time.
    pub shared: bool,
    /// They can do so only while none of them writes: it has the access modes `ReadOnlyMany` and `ReadWriteOnce`.
    pub has_one_writer: bool,
    /// Its CSI driver, or the one that has replaced its in-tree plugin.
    pub driver: Option<Text>,
    /// The ID that its CSI driver has given it.
    pub handle: Option<Text>,
    /// A label names its zone or region.
    pub has_zone_label: bool,
    /// It is a `hostPath` volume.
    pub is_host_path: bool,
    /// It is a `local` volume.
    pub is_local: bool,
    /// The phase is Released: its claim was deleted, and another one may have that name now.
    pub released: bool,
}

/// All VolumeAttachments and PersistentVolumes.
#[derive(Debug, Clone, Default)]
pub struct Volumes {
    /// By node and name.
    attachments: HashMap<Text, BTreeMap<Text, VolumeAttachment>>,
    /// The node of each attachment, by the name of the attachment.
    nodes: HashMap<Text, Text>,
    /// By name.
    persistent: HashMap<Text, PersistentVolume>,
    /// The names of the volumes that refer to each claim. A released volume still does.
    by_claim: HashMap<PodKey, Vec<Text>>,
    /// The number of the last change of a PersistentVolume.
    revision: u64,
}

impl Volumes {
    /// Adds or replaces an attachment. Returns whether something has changed.
    pub fn attach(&mut self, attachment: VolumeAttachment) -> bool {
        if self.attachment(&attachment.name) == Some(&attachment) {
            return false;
        }
        self.detach(&attachment.name);
        self.nodes.insert(attachment.name.clone(), attachment.node.clone());
        let of_node = self.attachments.entry(attachment.node.clone()).or_default();
        of_node.insert(attachment.name.clone(), attachment);
        true
    }
    /// Removes an attachment.
    pub fn detach(&mut self, name: &str) {
        let Some(node) = self.nodes.remove(name) else { return };
        if let Some(of_node) = self.attachments.get_mut(&node) {
            of_node.remove(name);
            if of_node.is_empty() {
                self.attachments.remove(&node);
            }
        }
    }
    /// Adds or replaces a volume. Returns whether something has changed.
    pub fn add(&mut self, volume: PersistentVolume) -> bool {
        if self.persistent.get(&volume.name) == Some(&volume) {
            return false;
        }
        self.remove(&volume.name);
        if let Some(claim) = &volume.claim {
            self.by_claim.entry(claim.clone()).or_default().push(volume.name.clone());
        }
        self.persistent.insert(volume.name.clone(), volume);
        true
    }
    /// Removes a volume.
    pub fn remove(&mut self, name: &str) {
        self.revision += 1;
        let Some(claim) = self.persistent.remove(name).and_then(|volume| volume.claim) else { return };
        if let Some(names) = self.by_claim.get_mut(&claim) {
            names.retain(|other| **other != *name);
            if names.is_empty() {
                self.by_claim.remove(&claim);
            }
        }
    }
    /// Returns the names of all volumes, in no order.
    pub fn names(&self) -> impl Iterator<Item = &Text> {
        self.persistent.keys()
    }

    /// Returns a number that changes with every PersistentVolume.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }
    /// Returns the attachment of that name.
    #[must_use]
    pub fn attachment(&self, name: &str) -> Option<&VolumeAttachment> {
        self.attachments.get(self.nodes.get(name)?)?.get(name)
    }
    /// Returns all attachments; the nodes are in no order.
    pub fn attachments(&self) -> impl Iterator<Item = &VolumeAttachment> {
        self.attachments.values().flat_map(BTreeMap::values)
    }
    /// Returns the attachments of a node whose volume is attached, by name.
    pub fn attached_to(&self, node: &str) -> impl Iterator<Item = &VolumeAttachment> {
        self.attachments.get(node).into_iter().flat_map(BTreeMap::values).filter(|of| of.attached)
    }
    /// Returns all volumes, in no order.
    pub fn persistent(&self) -> impl Iterator<Item = &PersistentVolume> {
        self.persistent.values()
    }
    /// Returns the volume of a claim, if exactly one refers to it that is not released.
    #[must_use]
    pub fn of_claim(&self, claim: &PodKey) -> Option<&PersistentVolume> {
        let volumes = self.by_claim.get(claim)?.iter().filter_map(|name| self.persistent.get(name));
        let mut bound = volumes.filter(|volume| !volume.released);
        let first = bound.next()?;
        if bound.next().is_none() { Some(first) } else { None }
    }
    /// Returns the PersistentVolume of an attachment, if it is known.
    #[must_use]
    pub fn of_attachment(&self, attachment: &VolumeAttachment) -> Option<&PersistentVolume> {
        self.persistent.get(attachment.volume.as_ref()?)
    }
    /// Returns the claim that a volume is bound to.
    #[must_use]
    pub fn claim_of(&self, volume: &str) -> Option<&PodKey> {
        self.persistent.get(volume)?.claim.as_ref()
    }
}
