//! `afterDrain.leaveLoadBalancers` with a Service whose traffic stays on its nodes.

use drainplan_model::cluster::{Intermediaries, LoadBalancer};

use super::machines::*;
use super::*;

/// Returns a plan that reboots the nodes a and b, with pods behind a load balancer on these nodes. `timeouts.node` is one minute.
fn ingress(nodes: &[&str], changes: &Value) -> World {
    let mut spec = json!({"afterDrain": {"leaveLoadBalancers": "3m"}, "pace": {"awaitReplacements": false}});
    json_patch::merge(&mut spec, changes);
    let mut world =
        fleet(&["a", "b"], "Reboot", &spec).service("ingress", nodes, None).service("web", &["a"], None);
    let service = json!({"metadata": {"namespace": "shop", "name": "public"},
        "spec": {"type": "LoadBalancer", "externalTrafficPolicy": "Local", "selector": {"app": "ingress"}}});
    let load_balancers = Vec::from_iter(LoadBalancer::of(&serde_json::from_value(service).unwrap()));
    world.cluster.set_intermediaries(Intermediaries { load_balancers, ..Intermediaries::default() });
    world
}

fn is_excluded(world: &World, node: &str) -> bool {
    world.cluster.node(node).unwrap().labels.get(names::NO_LOAD_BALANCERS).is_some()
}

#[test]
fn the_node_leaves_before_its_targets_and_keeps_its_slot_afterwards() {
    let mut world = ingress(&["a", "b"], &json!({}));
    world.run(None);
    assert!(is_excluded(&world, "a"));
    assert_eq!(
        world.node_status("p", "a").deadline.as_ref().unwrap().0,
        START + SignedDuration::from_mins(4)
    );
    world.after(179);
    assert_eq!(world.evicted, ["web-0"]);
    world.after(1);
    assert_eq!(world.evicted, ["web-0", "ingress-0"]);
    world.maintain("a");
    assert!(!is_excluded(&world, "a") && !world.cordoned("a"));
    world.after(179);
    assert!(!world.cordoned("b"));
    world.assert_says("keeps its slot");
    world.after(1);
    assert!(world.cordoned("b"));
}

#[test]
fn the_last_target_is_not_excluded_while_it_serves() {
    let mut world = ingress(&["a"], &json!({}));
    world.steps(6);
    assert!(!is_excluded(&world, "a") && world.evicted.len() == 2);

    let mut world = ingress(&["a", "b"], &json!({"pace": {"maxConcurrentNodes": 2}}));
    world.steps(6);
    assert!(is_excluded(&world, "a") && !is_excluded(&world, "b"));
}

#[test]
fn a_node_that_is_given_up_returns_to_its_load_balancers() {
    let mut world = ingress(&["a", "b"], &json!({}));
    world.run(None);
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.after(240);
    assert!(!is_excluded(&world, "a") && !world.cordoned("a"));
}

#[test]
fn the_window_needs_room_for_the_wait_unless_it_never_has_that() {
    for (duration, late, starts, waits) in
        [("5m", 0, true, true), ("5m", 120, false, false), ("2m", 0, true, false)]
    {
        let mut world =
            ingress(&["a", "b"], &json!({"windows": [{"schedule": "0 8 * * *", "duration": duration}]}));
        world.wait(late);
        world.steps(6);
        assert_eq!((world.cordoned("a"), is_excluded(&world, "a")), (starts, waits), "{duration} {late}");
        let warns = world.status("p").warnings.iter().any(|it| it.reason == "NoTimeForLoadBalancers");
        assert_eq!(warns, starts && !waits, "{duration} {late}");
    }
}
