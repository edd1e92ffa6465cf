//! The attach-detach controller. A volume that was attached in the copied cluster follows its pod.
//!
//! A pod does not wait for its volume: the startup times that a forecast learns include that wait.

use std::time::Duration;

use drainplan_model::cluster::{Cluster, Pod, Text, VolumeAttachment, VolumeUsers};

use super::state::{Event, WorldState};

/// How long it takes from the end of a pod until its volume is detached.
const DETACH: Duration = Duration::from_secs(5);

/// Takes over the attachments of a copied cluster. Those that nothing uses have leaked, and stay.
pub(super) fn load(world: &mut WorldState, cluster: &Cluster) {
    for node in cluster.nodes().filter(|node| cluster.volumes.attached_to(&node.name).next().is_some()) {
        let users = VolumeUsers::on(cluster, node);
        for attachment in cluster.volumes.attached_to(&node.name) {
            world.attachable.extend(attachment.volume.clone());
            if !users.has_pod(attachment) && !users.is_unused(attachment) {
                world.after(DETACH, Event::Detach(attachment.name.clone()));
            }
        }
    }
}

/// Detaches the volumes that the evicted pods of a draining node have left behind.
pub(super) fn resume_drain(world: &mut WorldState, node: &str) {
    let names: Vec<Text> =
        world.store.cluster().volumes.attached_to(node).map(|it| it.name.clone()).collect();
    for name in names {
        world.after(DETACH, Event::Detach(name));
    }
}

/// Attaches the volumes of a pod that has a node, and detaches those of a pod that has ended.
pub(super) fn pod_changed(world: &mut WorldState, pod: &Pod, is_gone: bool) {
    let Some(node) = &pod.node else { return };
    let has_ended = is_gone || pod.finished();
    for claim in pod.claim_keys() {
        let volumes = &world.store.cluster().volumes;
        let volume = volumes.of_claim(&claim).map(|volume| volume.name.clone());
        let mut attached = Vec::new();
        for attachment in volumes.attached_to(node) {
            if attachment.volume.as_ref().and_then(|name| volumes.claim_of(name)) == Some(&claim) {
                attached.push(attachment.name.clone());
            }
        }
        if has_ended {
            for name in attached {
                world.after(DETACH, Event::Detach(name));
            }
        } else if attached.is_empty() && volume.as_ref().is_some_and(|name| world.attachable.contains(name)) {
            let name = world.store.new_uid("attachment");
            let uid = name.clone();
            world.store.attach(VolumeAttachment {
                name,
                uid,
                node: node.clone(),
                volume,
                attacher: "".into(),
                attached: true,
            });
        }
    }
}

/// Deletes an attachment, unless another pod of its node uses the volume.
pub(super) fn detach(world: &mut WorldState, name: &str) {
    let cluster = world.store.cluster();
    let Some(attachment) = cluster.volumes.attachment(name) else { return };
    let Some(node) = cluster.node(&attachment.node) else { return world.store.detach(name) };
    if VolumeUsers::on(cluster, node).has_pod(attachment) {
        return;
    }
    let node = node.name.clone();
    world.store.detach(name);
    // The pods that are left show which volumes are still in use.
    world.store.edit_node(&node, |node| node.volumes_in_use = Box::default());
}
