//! The members of the control plane.

use super::machines::*;
use super::*;

/// Gives nodes a role, and a static pod `etcd-NODE`.
pub fn members(world: &mut World, nodes: &[&str], role: &str) {
    for node in nodes {
        world.add_label(node, &format!("node-role.kubernetes.io/{role}"), "");
        world.cluster.apply_pod(Pod {
            mirror: true,
            owner: None,
            ..pod(&format!("etcd-{node}"), "etcd", Some(node))
        });
    }
}

fn all_at_once(nodes: &[&str], wait_for: &str) -> World {
    fleet(nodes, wait_for, &json!({"pace": {"maxConcurrentNodes": "100%", "canary": {"nodes": 0}}}))
}

pub fn maintain_member(world: &mut World, node: &str) {
    world.restart(&format!("etcd-{node}"));
    world.maintain(node);
}

#[test]
fn all_roles_go_one_at_a_time_and_with_their_static_pods() {
    for role in ["control-plane", "master", "etcd"] {
        let mut world = all_at_once(&["a", "b", "c"], "Reboot");
        members(&mut world, &["a", "b", "c"], role);
        world.run(None);
        world.maintain("a");
        assert_eq!(world.in_progress(), ["a"], "{role}");
        world.crash("etcd-c");
        world.restart("etcd-a");
        world.after(10);
        world.assert_says("a is just back");
        world.after(60);
        assert_eq!(world.in_progress(), ["c"], "the broken member costs no quorum");
        world.assert_says("b: control-plane node c is in progress");
    }
}

/// Otherwise the pods of the first member could land on the second one, and would be moved twice.
#[test]
fn a_member_that_waits_for_its_turn_has_the_pending_taint() {
    let mut world = all_at_once(&["a", "b", "c"], "Reboot");
    members(&mut world, &["a", "b", "c"], "control-plane");
    world.run(None);
    assert_eq!((world.in_progress(), world.marked("b")), (vec!["a"], true));
}

#[test]
fn a_member_that_fails_during_a_drain_holds_back_the_maintenance() {
    let mut world = all_at_once(&["a", "b", "c"], "Reboot").service("web", &["a"], Some(("minAvailable", 1)));
    members(&mut world, &["a", "b", "c"], "etcd");
    world.cluster.apply_workload(workload("web", 2));
    world.cluster.apply_pod(Pod { ready: false, ..pod("web-1", "web", Some("b")) });
    world.run(None);
    assert_eq!(world.state("a"), "Draining -");
    world.cluster.delete_pod(&key("web-0"));
    world.crash("etcd-b");
    assert_eq!(world.state("a"), "Draining ControlPlaneAtRisk");
    world.assert_says("control-plane node b has a problem: pod shop/etcd-b is not Ready");
    world.restart("etcd-b");
    assert!(world.announced("a"));
}

#[test]
fn a_deleted_member_is_replaced_before_the_next_one_goes() {
    let mut world = all_at_once(&["a", "b", "c"], "Deletion");
    members(&mut world, &["a", "b", "c"], "control-plane");
    world.run(None);
    world.cluster.delete_node("a");
    world.run(None);
    world.assert_says("the control plane has 2 of its 3 members");
    world.join("new");
    world.add_label("new", "node-role.kubernetes.io/control-plane", "");
    world.run(None);
    world.assert_says("new is new and has 0 of 1 static pods");
    members(&mut world, &["new"], "control-plane");
    world.run(None);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn three_healthy_members_of_the_same_role_outside_the_plan_are_enough() {
    for (role, next) in [("etcd", vec!["b"]), ("control-plane", vec![])] {
        let mut world = fleet(
            &["a", "b", "c", "x", "y", "z"],
            "Deletion",
            &json!({"nodes": {"selector": null, "names": ["a", "b"]}}),
        );
        members(&mut world, &["a", "b", "c"], "etcd");
        members(&mut world, &["x", "y", "z"], role);
        world.run(None);
        world.cluster.delete_node("a");
        world.run(None);
        assert_eq!(world.in_progress(), next, "{role}");
    }
}

#[test]
fn an_upgrade_takes_the_control_plane_first_with_a_canary_of_its_own() {
    let pace = json!({"maxConcurrentNodes": 3, "canary": {"soak": "1m"}, "allowControlPlaneOutage": true});
    let mut world = fleet(&["a", "b", "c", "x", "y"], "Upgrade", &json!({"pace": pace}));
    members(&mut world, &["x", "y"], "control-plane");
    world.run(None);
    assert_eq!(world.in_progress(), ["x"]);
    world.assert_says("node y: control-plane node x is in progress");
    maintain_member(&mut world, "x");
    assert!(world.in_progress().is_empty());
    world.after(60);
    assert_eq!(world.in_progress(), ["y"]);
    world.assert_says("control-plane node y is upgraded first");
    maintain_member(&mut world, "y");
    assert_eq!(world.in_progress(), ["a"]);
    world.maintain("a");
    world.after(60);
    assert_eq!((world.in_progress(), world.status("p").warnings.len()), (vec!["b", "c"], 0));
}

#[test]
fn workers_go_on_with_a_warning_if_a_member_cannot_be_started() {
    for is_preflight in [true, false] {
        let mut world = fleet(&["a", "x"], "Upgrade", &json!({"preflightOnly": is_preflight}));
        members(&mut world, &["x"], "control-plane");
        world.run(None);
        assert_eq!(world.in_progress().len(), usize::from(!is_preflight));
        world.assert_says("; workers are upgraded before the control plane, because the plan cannot take x");
    }
}

#[test]
fn the_only_member_of_a_role_needs_permission() {
    let mut world = fleet(&["a", "x", "y"], "Reboot", &json!({"nodes": {"selector": null, "names": ["a"]}}));
    members(&mut world, &["a"], "control-plane");
    members(&mut world, &["x", "y"], "etcd");
    world.run(None);
    world.assert_says("this is the only control-plane node");
    assert!(world.in_progress().is_empty());
}

#[test]
fn one_of_two_etcd_members_needs_permission() {
    for has_static_pods in [true, false] {
        let mut world = all_at_once(&["a", "b", "c"], "Reboot");
        world.add_label("c", "node-role.kubernetes.io/control-plane", "");
        world.add_label("c", "pool", "other");
        if has_static_pods {
            members(&mut world, &["a", "b"], "control-plane");
        } else {
            world.add_label("a", "node-role.kubernetes.io/etcd", "true");
            world.add_label("b", "node-role.kubernetes.io/etcd", "true");
        }
        world.run(None);
        assert!(world.in_progress().is_empty());
        world.assert_says(if has_static_pods {
            "c lacks the static pod of etcd"
        } else {
            "etcd has only two members, on this node and on b"
        });
        world.edit_plan("p", |plan| {
            plan.spec.pace.get_or_insert_default().allow_control_plane_outage = Some(true);
        });
        world.run(None);
        assert_eq!(world.in_progress(), ["a"]);
    }
}

#[test]
fn the_only_etcd_pod_needs_permission_beside_another_api_server() {
    let mut world = all_at_once(&["a", "b"], "Reboot");
    members(&mut world, &["a"], "control-plane");
    world.add_label("b", "node-role.kubernetes.io/control-plane", "");
    world.run(None);
    world.assert_says("a: this is the only etcd node");
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_mirror_pod_of_a_tenant_is_no_static_pod() {
    let forged = |node| Pod {
        mirror: true,
        owner: None,
        ready: false,
        phase: PodPhase::Pending,
        ..pod("etcd-forged", "forged", Some(node))
    };
    let mut world = all_at_once(&["a", "b", "c"], "Reboot");
    members(&mut world, &["a", "b", "c"], "control-plane");
    world.cluster.apply_pod(forged("b"));
    world.run(None);
    assert_eq!(world.in_progress(), ["a"], "it holds no member back");

    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({"nodes": {"selector": null, "names": ["a"]}}));
    members(&mut world, &["a", "b"], "control-plane");
    world.add_label("c", "node-role.kubernetes.io/control-plane", "");
    world.cluster.apply_pod(forged("c"));
    world.run(None);
    world.assert_says("c lacks the static pod of etcd");
}

#[test]
fn the_controller_stays_on_the_only_node() {
    let spec = json!({"pace": {"allowControlPlaneOutage": true}});
    let mut world =
        fleet(&["a"], "Reboot", &spec).service("controller", &["a", "a"], None).service("web", &["a"], None);
    members(&mut world, &["a"], "control-plane");
    world.settings.own_pod = Some(key("controller-0"));
    world.run(None);
    assert_eq!(world.evicted, ["web-0"]);
    maintain_member(&mut world, "a");
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn the_labels_of_the_controller_keep_no_pod_of_a_tenant_on_the_only_node() {
    let spec = json!({"pace": {"allowControlPlaneOutage": true}});
    let mut world = fleet(&["a"], "Reboot", &spec).service("web", &["a"], None);
    let labels = [("app.kubernetes.io/name", "drainplan"), ("app.kubernetes.io/component", "controller")];
    world.set_pod("web-0", |pod| {
        pod.labels = Labels::new(labels.map(|(key, value)| (key.into(), value.into())));
    });
    world.settings.own_pod =
        Some(drainplan_model::cluster::PodKey { namespace: "drainplan-system".into(), name: "own".into() });
    world.run(None);
    assert_eq!(world.evicted, ["web-0"]);
}
