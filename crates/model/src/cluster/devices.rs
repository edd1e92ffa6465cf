//! Devices of dynamic resource allocation. Each kind of device becomes one more resource that nodes have and pods request.

use std::sync::Arc;

use foldhash::HashMap;

use super::labels::Text;
use super::node::Node;
use super::placement::{Placement, Unmodelled};
use super::pod::Pod;
use super::resources::Resources;

/// The devices that can be counted. There are none where slices and claims may not be read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Devices {
    /// By the name of the node.
    pub of_nodes: HashMap<Text, Resources>,
    /// By the uid of the pod. The amounts are empty if its claims cannot be counted.
    pub of_pods: HashMap<Text, Resources>,
    /// All devices of each node by their driver, countable or not; `None` while that is not known.
    pub published: Option<HashMap<Text, Resources>>,
    /// Whether the controller cannot read the slices now. `published` is then what it has last read.
    pub is_outdated: bool,
}

/// The devices, and what they tell about pods whose claims are not known yet.
#[derive(Debug, Default)]
pub(super) struct KnownDevices {
    pub present: Devices,
    /// What a pod of each owner has had, by the uid of the owner.
    pub of_owners: HashMap<Text, Resources>,
}

impl KnownDevices {
    /// Returns the node with its devices, if it has others now.
    pub fn changed_node(&self, node: &Node) -> Option<Node> {
        let allocatable = node.allocatable.with_devices(self.present.of_nodes.get(&node.name))?;
        Some(Node { allocatable, ..node.clone() })
    }

    /// Returns the pod with its devices, if it requests others now.
    pub fn changed_pod(&self, pod: &Pod) -> Option<Pod> {
        let placement = pod.placement.as_deref()?;
        let mut devices = self.present.of_pods.get(&pod.uid);
        if devices.is_none() && placement.unmodelled == Some(Unmodelled::ResourceClaims) {
            devices = pod.owner.as_ref().and_then(|owner| self.of_owners.get(&owner.uid));
        }
        let requests = placement.requests.with_devices(devices)?;
        Some(Pod { placement: Some(Arc::new(Placement { requests, ..placement.clone() })), ..pod.clone() })
    }
}
