//! A node is back only with its DaemonSet pods and static pods.

use drainplan_model::cluster::{DaemonSet, Placement, Running};

use super::machines::*;
use super::*;

/// Node `a` has rebooted, and its pod still has the old status.
fn rebooted(changes: &Value) -> World {
    let mut world = fleet(&["a", "b"], "Reboot", changes);
    world.run(None);
    world.reboot("a");
    world
}

#[test]
fn an_old_status_does_not_count_after_a_reboot() {
    let mut world = rebooted(&json!({}));
    world.after(60);
    assert_eq!(world.state("a"), "Maintenance AwaitingNodePods");
    world.assert_says("pod shop/agent-a has not started again since the reboot");
    world.restart("agent-a");
    assert_eq!(world.decide().wake_at, Some(world.now + SignedDuration::from_secs(10)));
    world.after(9);
    assert!(world.cordoned("a"));
    world.after(1);
    assert_eq!((world.state("a").as_str(), world.in_progress()), ("Done -", vec!["b"]));
    assert!(world.node_status("p", "a").maintenance.as_ref().unwrap().node_pods.is_empty());
}

#[test]
fn a_restart_that_no_decision_saw_begins_the_ten_seconds_anew() {
    let mut world = rebooted(&json!({}));
    world.restart("agent-a");
    world.wait(30);
    world.restart("agent-a");
    world.after(9);
    assert_eq!(world.in_progress(), ["a"]);
    world.assert_says("must stay Ready for 10s without a restart");
    world.after(1);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_crashing_pod_ends_the_plan_and_its_node_stays_cordoned() {
    let mut world = rebooted(&json!({}));
    world.crash("agent-a");
    world.after(600);
    assert_eq!(
        (world.phase("p"), world.state("a").as_str()),
        (PlanPhase::Failed, "Failed MaintenanceTimedOut")
    );
    world.assert_says("pod shop/agent-a is not Ready (CrashLoopBackOff, 1 restart)");
    assert!(world.cordoned("a") && !world.cordoned("b"));
    assert_eq!(world.node_status("p", "a").deadline.as_ref().unwrap().0, world.now);
    assert_eq!(world.cordon_mark("a", names::LEFT_CORDONED), Some("p"));
}

#[test]
fn a_pod_that_is_rolled_out_when_a_late_controller_returns_fails_no_node() {
    let mut world = rebooted(&json!({}));
    world.wait(2700);
    let created = Some(world.now);
    world.set_pod("agent-a", |pod| (pod.created, pod.ready) = (created, false));
    world.after(1);
    assert_eq!(world.in_progress(), ["a"]);
    world.restart("agent-a");
    world.after(10);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_pod_that_was_broken_before_does_not_count() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({}));
    world.set_pod("agent-a", |pod| pod.ready = false);
    world.run(None);
    world.reboot("a");
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn the_wait_can_be_switched_off_also_while_it_lasts() {
    assert_eq!(rebooted(&json!({"afterDrain": {"awaitNodePods": false}})).in_progress(), ["b"]);
    let mut world = rebooted(&json!({}));
    world.edit_plan("p", |plan| plan.spec.after_drain.as_mut().unwrap().await_node_pods = Some(false));
    world.run(None);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_pod_is_found_by_its_daemon_set_and_awaited_while_that_wants_the_node() {
    let without_pod = || {
        let mut world = rebooted(&json!({}));
        world.cluster.delete_pod(&key("agent-a"));
        world.add_taint("a", "node.kubernetes.io/unschedulable");
        world.after(60);
        world.assert_says("DaemonSet shop/agent has no pod on the node");
        world
    };
    let new_pod = |world: &mut World| {
        let running = Running { since: 200, ready_since: 200 };
        world.cluster.apply_pod(Pod { name: "agent-new".into(), uid: "new".into(), running, ..agent("a") });
    };
    let other_nodes = |world: &mut World| {
        let labels = pdb("none", "", 0).selector.unwrap();
        let placement = Some(Arc::new(Placement { labels, ..Placement::default() }));
        world.cluster.apply_daemon_set(DaemonSet { placement, ..agents(1) });
    };
    let mut tainted = without_pod();
    tainted.add_taint("a", "dedicated");
    tainted.run(None);
    tainted.assert_says("has the taint dedicated");
    assert!(!tainted.message_of("a").contains("DaemonSet"), "{}", tainted.message_of("a"));

    let changes: [&dyn Fn(&mut World); 3] =
        [&new_pod, &other_nodes, &|world| world.cluster.delete_daemon_set("agent")];
    for (number, change) in changes.into_iter().enumerate() {
        let mut world = without_pod();
        change(&mut world);
        world.run(None);
        world.after(10);
        assert_eq!(world.state("a"), "Done -", "change {number}");
    }
}

#[test]
fn an_upgrade_needs_no_new_container_and_a_release_no_ten_seconds() {
    let mut world = fleet(&["a"], "Upgrade", &json!({}));
    world.run(None);
    world.after(60);
    world.set_node("a", |node| node.kubelet_version = "v1.38.0".into());
    world.run(None);
    assert_eq!(world.state("a"), "Maintenance AwaitingNodePods");
    world.after(10);
    assert_eq!(world.phase("p"), PlanPhase::Completed);

    let mut world = fleet(&["a"], "Release", &json!({}));
    world.run(None);
    world.set_node("a", |node| drop(node.annotations.insert(names::RELEASE.into(), "p".into())));
    world.crash("agent-a");
    assert_eq!(world.state("a"), "Maintenance AwaitingNodePods");
    world.restart("agent-a");
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn evicted_pods_without_a_node_get_it_early_and_it_keeps_its_slot() {
    let spec = json!({"pace": {"awaitReplacements": false}});
    let mut world = fleet(&["a", "b"], "Reboot", &spec).service("dns", &["a"], None);
    world.run(None);
    let unschedulable = Some("0/2 nodes are available".into());
    world.cluster.apply_pod(Pod { ready: false, unschedulable, ..pod("dns-1", "dns", None) });
    world.run(None);
    assert!(world.cordoned("a"), "not before its reboot");
    world.reboot("a");
    assert!(!world.cordoned("a") && !world.announced("a") && world.claimed("a"));
    world.cluster.apply_pod(pod("dns-1", "dns", Some("a")));
    world.after(60);
    assert_eq!((world.state("a").as_str(), world.in_progress()), ("Maintenance AwaitingNodePods", vec!["a"]));
    world.after(540);
    assert!(world.cordoned("a"), "a node that is not back is cordoned again");
}

#[test]
fn a_node_keeps_its_slot_when_its_maintenance_changes_the_selected_label() {
    let mut world = rebooted(&json!({}));
    world.add_label("a", "pool", "patched");
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn a_dead_node_is_named_and_fails_last_without_being_touched() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({"preflightOnly": true}));
    world.set_node("a", |node| node.ready = "Unknown".into());
    world.run(None);
    world.assert_says("1 of 2 nodes can be drained, with 0 evictions; node a: the node is not Ready");
    world.edit_plan("p", |plan| plan.spec.preflight_only = false);
    world.run(None);
    assert_eq!(world.state("a"), "Pending NodeNotReady");
    world.maintain("b");
    assert_eq!((world.phase("p"), world.state("a").as_str()), (PlanPhase::Failed, "Failed NodeNotReady"));
    assert!(world.changes.iter().all(|(node, _)| node != "a"));
}

#[test]
fn replacements_must_be_available() {
    let spec = over(&["a", "b"], &json!({"pace": {"awaitReplacements": true}}));
    let mut world = World::new().node("a").node("b").node("c").service("web", &["a"], None).plan("p", &spec);
    world.cluster.apply_workload(Workload { min_ready_seconds: 1200, ..workload("web", 1) });
    world.run(None);
    let running = Running { since: 0, ready_since: Running::seconds(world.now) };
    world.cluster.apply_pod(Pod { running, ..pod("web-1", "web", Some("c")) });
    world.run(None);
    assert_eq!(world.decide().wake_at, Some(world.now + SignedDuration::from_secs(1200)));
    world.after(1100);
    world.after(99);
    world.assert_says("are available after 1200 s (minReadySeconds)");
    world.after(1);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
