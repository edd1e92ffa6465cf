//! Members of the control plane that are dead although their Node is Ready.

use drainplan_explain::memory::Heartbeat;

use super::control_plane::{maintain_member, members};
use super::machines::*;
use super::ownership::condition;
use super::*;

fn three() -> World {
    let mut world =
        fleet(&["a", "b", "c"], "Reboot", &json!({"nodes": {"selector": null, "names": ["a", "b"]}}));
    members(&mut world, &["a", "b", "c"], "etcd");
    world
}

fn beat(world: &mut World, node: &str, heartbeat: Heartbeat) {
    world.memory.heartbeats.get_or_insert_default().leases.insert(node.into(), heartbeat);
    world.run(None);
}

#[test]
fn the_order_needs_a_renewal_after_the_drain() {
    let mut world = three();
    beat(&mut world, "b", Heartbeat::Unavailable);
    beat(&mut world, "c", Heartbeat::After(START));
    assert_eq!((world.state("a").as_str(), world.announced("a")), ("Maintenance AwaitingMembers", false));
    world.wait(2);
    let now = world.now;
    beat(&mut world, "c", Heartbeat::After(now));
    assert!(world.announced("a"));

    world.change("a", |node| _ = node.annotations.insert(names::REBOOT_DELAYED.into(), "dpkg".into()));
    beat(&mut world, "c", Heartbeat::Overdue);
    assert!(!world.announced("a"));
    world.assert_says("control-plane node c has stopped renewing its Lease");
}

#[test]
fn the_last_member_must_have_been_healthy_for_a_minute() {
    let mut world = three();
    world.run(None);
    maintain_member(&mut world, "a");
    world.after(50);
    world.crash("etcd-a");
    world.restart("etcd-a");
    world.after(59);
    assert!(world.awaited_by("p").starts_with("AwaitingMembers") && !world.cordoned("b"));
    world.after(1);
    assert!(world.announced("b"));
}

#[test]
fn a_dead_etcd_on_a_ready_node_holds_the_others() {
    for sign in ["EtcdIsVoter=False", "lacks the static pod of etcd", "missing from the endpoints"] {
        let mut world = three();
        match sign {
            "EtcdIsVoter=False" => world.set_node("c", condition("EtcdIsVoter", "False")),
            "lacks the static pod of etcd" => world.cluster.delete_pod(&key("etcd-c")),
            _ => _ = world.memory.heartbeats.get_or_insert_default().without_endpoint.insert("c".into()),
        }
        world.run(None);
        assert!(world.in_progress().is_empty());
        world.assert_says(sign);
    }
}

#[test]
fn one_worker_is_rebooted_before_the_first_member() {
    let mut world = fleet(&["a", "b", "c", "x", "y"], "Reboot", &json!({}));
    members(&mut world, &["a", "b", "c"], "control-plane");
    world.run(None);
    assert_eq!(world.in_progress(), ["x"]);
    world.maintain("x");
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn a_wrong_clock_starts_no_node() {
    let mut world = three();
    world.memory.clock_skew = Some(jiff::SignedDuration::from_secs(7199));
    world.run(None);
    assert!(world.in_progress().is_empty());
    world.assert_says("the controller's clock is 120 minutes ahead of the API server's");
    world.memory.clock_skew = None;
    world.run(None);
    assert!(world.announced("a"));
}
