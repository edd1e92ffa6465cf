//! Volumes that are still attached to a node whose pods are gone.

use drainplan_model::cluster::{DaemonSet, PersistentVolume, PodKey, VolumeAttachment};

use super::*;

/// A node with a pod, and its volume attached.
fn attached(changes: &Value) -> World {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], changes));
    world.cluster.apply_pod(Pod { claims: Box::new(["data".into()]), ..pod("web-0", "web", Some("a")) });
    attach(&mut world, "csi-1", "pv-web", ("shop", "data"), true);
    world
}

/// The kubelet reports these volumes in use.
fn mount(world: &mut World, handles: &[&str]) {
    let names = handles.iter().map(|handle| format!("kubernetes.io/csi/disks^{handle}").into());
    world.set_node("a", |node| node.volumes_in_use = names.collect());
}

fn attach(world: &mut World, name: &str, volume: &str, claim: (&str, &str), attached: bool) {
    let volumes = &mut world.cluster.volumes;
    volumes.add(PersistentVolume {
        name: volume.into(),
        uid: volume.into(),
        claim: Some(PodKey { namespace: claim.0.into(), name: claim.1.into() }),
        driver: Some("disks".into()),
        handle: Some(volume.into()),
        ..PersistentVolume::default()
    });
    volumes.attach(VolumeAttachment {
        name: name.into(),
        uid: name.into(),
        node: "a".into(),
        volume: Some(volume.into()),
        attacher: "disks".into(),
        attached,
    });
}

#[test]
fn a_node_is_empty_when_its_volumes_are_detached() {
    let mut world = attached(&json!({}));
    world.run(Some("c"));
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Draining, Some("VolumesAttached")));
    assert_eq!((node.pods_left, node.drained_at.clone()), (0, None));
    let text =
        "no pods left, but 1 volume is still attached: PersistentVolume pv-web (VolumeAttachment csi-1).";
    assert!(node.message.as_ref().unwrap().starts_with(text), "{node:?}");
    assert!(world.cordoned("a"));
    world.wait(10);
    // It is to be detached, and is not yet: the object stays until then.
    attach(&mut world, "csi-1", "pv-web", ("shop", "data"), false);
    world.run(Some("c"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
    let node = world.node_status("p", "a");
    assert_eq!(node.drained_at.as_ref().map(|at| at.0), Some(world.now), "not before");
    assert_eq!((node.reason.clone(), node.message.clone()), (None, None));
}

#[test]
fn names_attached_volumes_at_the_deadline() {
    let mut world = attached(&json!({"afterDrain": {"waitFor": "Reboot"}}));
    world.run(Some("c"));
    world.wait(60);
    world.run(Some("c"));
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Failed, Some("TimedOut")));
    assert!(node.message.as_ref().unwrap().contains("PersistentVolume pv-web"), "{node:?}");
    assert!(!world.cordoned("a") && !world.announced("a"));
}

#[test]
fn waiting_for_volumes_can_be_turned_off() {
    let mut world = attached(&json!({"afterDrain": {"awaitVolumesDetached": false, "then": "Uncordon"}}));
    world.run(Some("c"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn ignores_volumes_of_pods_that_stay() {
    let mut world = attached(&json!({}));
    let of_set = OwnerRef { kind: "DaemonSet".into(), uid: "ds".into(), ..owner("agent") };
    world.cluster.apply_daemon_set(DaemonSet {
        namespace: "shop".into(),
        name: "agent".into(),
        uid: "ds".into(),
        ..Default::default()
    });
    let agent = Pod {
        owner: Some(Arc::new(of_set)),
        claims: Box::new(["cache".into()]),
        ..pod("agent", "agent", Some("a"))
    };
    let finished = Pod {
        phase: PodPhase::Succeeded,
        claims: Box::new(["results".into()]),
        ..pod("once", "once", Some("a"))
    };
    world.cluster.apply_pod(agent);
    world.cluster.apply_pod(finished);
    attach(&mut world, "csi-2", "pv-cache", ("shop", "cache"), true);
    attach(&mut world, "csi-3", "pv-results", ("shop", "results"), true);
    attach(&mut world, "csi-4", "pv-other", ("other", "cache"), true);
    mount(&mut world, &["pv-cache", "pv-results", "pv-other"]);
    world.cluster.volumes.detach("csi-1");
    world.run(Some("c"));
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.contains("2 volumes are still attached"), "{message}");
    assert!(message.contains("pv-results") && message.contains("pv-other"), "{message}");
    world.cluster.volumes.detach("csi-3");
    world.cluster.volumes.detach("csi-4");
    world.run(Some("c"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn waits_for_an_attachment_with_an_unknown_volume() {
    let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({})));
    world.cluster.volumes.attach(VolumeAttachment {
        name: "csi-1".into(),
        uid: "csi-1".into(),
        node: "a".into(),
        volume: None,
        attacher: "disks".into(),
        attached: true,
    });
    mount(&mut world, &["inline"]);
    world.run(None);
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.contains("attached: VolumeAttachment csi-1."), "{message}");
}

#[test]
fn an_unused_attachment_is_named_beforehand_and_holds_nothing() {
    for (preflight, end) in [(true, PlanPhase::Checked), (false, PlanPhase::Completed)] {
        let mut world = attached(&json!({"preflightOnly": preflight}));
        attach(&mut world, "csi-2", "pv-gone", ("shop", "gone"), true);
        world.cluster.volumes.remove("pv-gone");
        mount(&mut world, &["pv-web"]);
        world.run(Some("c"));
        let [warning] = &world.status("p").warnings[..] else { panic!("{:?}", world.status("p")) };
        let text = "node a has 1 attached volume that no pod uses: PersistentVolume pv-gone (VolumeAttachment csi-2).";
        assert!(warning.message.starts_with(text), "{warning:?}");
        mount(&mut world, &[]);
        world.run(Some("c"));
        assert_ne!(world.phase("p"), PlanPhase::Completed, "the volume of the pod is still attached");
        world.cluster.volumes.detach("csi-1");
        world.run(Some("c"));
        assert_eq!(world.phase("p"), end);
    }
}

#[test]
fn an_attachment_that_comes_into_use_during_the_drain_is_awaited() {
    let mut world = attached(&json!({}));
    attach(&mut world, "csi-2", "pv-late", ("shop", "late"), true);
    world.run(Some("c"));
    mount(&mut world, &["pv-late"]);
    world.cluster.volumes.detach("csi-1");
    world.run(Some("c"));
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("VolumesAttached"));
}

#[test]
fn a_mount_of_another_driver_does_not_make_an_attachment_used() {
    let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({})));
    attach(&mut world, "csi-2", "pv-gone", ("shop", "gone"), true);
    world.cluster.volumes.remove("pv-gone");
    world.set_node("a", |node| node.volumes_in_use = ["kubernetes.io/csi/files^share".into()].into());
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
