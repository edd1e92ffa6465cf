//! Clusters of up to three nodes.

use super::control_plane::{maintain_member, members};
use super::machines::*;
use super::*;

fn with_controller(nodes: &[&str], changes: &Value) -> World {
    let mut world =
        fleet(nodes, "Reboot", changes).service("controller", &["a", "a"], Some(("maxUnavailable", 1)));
    world.settings.own_pod = Some(key("controller-0"));
    world
}

#[test]
fn a_single_node_names_its_one_setting() {
    let mut world = with_controller(&["a"], &json!({}));
    members(&mut world, &["a"], "control-plane");
    world.run(None);
    assert_eq!(world.status("p").problems()[0].reason, "ControlPlaneAtRisk");
    world.assert_says("allowControlPlaneOutage");
}

#[test]
fn the_controller_stays_on_the_only_node_that_takes_it() {
    let mut world = with_controller(&["a", "b"], &json!({"nodes": {"selector": null, "names": ["a"]}}));
    let taint = drainplan_model::cluster::Taint {
        key: "reserved".into(),
        value: "".into(),
        effect: "NoSchedule".into(),
    };
    world.set_node("b", |node| node.taints.push(taint));
    for pod in ["controller-0", "controller-1"] {
        world.set_pod(pod, |pod| pod.placement = Some(Arc::default()));
    }
    world.run(None);
    world.maintain("a");
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}

#[test]
fn one_server_and_two_agents_are_all_rebooted() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({"pace": {"allowControlPlaneOutage": true}}));
    members(&mut world, &["a"], "control-plane");
    world.run(None);
    world.maintain("b");
    maintain_member(&mut world, "a");
    world.maintain("c");
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn microk8s_keeps_its_quorum() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({"nodes": {"selector": null, "names": ["a"]}}));
    for node in ["a", "b", "c"] {
        world.add_label(node, "node.kubernetes.io/microk8s-controlplane", "microk8s-controlplane");
    }
    world.set_node("c", |node| node.ready = "Unknown".into());
    world.run(None);
    assert!(world.in_progress().is_empty());
    world.assert_says("control-plane node c is not Ready");
}
