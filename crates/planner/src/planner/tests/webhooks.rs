//! Pods that serve admission webhooks.

use drainplan_model::cluster::{Intermediaries, Webhook};

use super::*;

/// Drains nodes a and b at once. The pods of `injector` are on these nodes.
fn world(injectors: &[&str]) -> World {
    let mut world = World::new().node("a").node("b").node("spare");
    world = world.service("injector", injectors, None).service("web", &["a", "b"], None);
    let servers = pdb("injector", "minAvailable", 0).selector.unwrap();
    let webhooks = vec![Webhook { name: "sidecar".into(), namespace: "shop".into(), servers }];
    world.cluster.set_intermediaries(Intermediaries { webhooks, ..Intermediaries::default() });
    let changes = all_at_once(&json!({"pace": {"maxConcurrentNodes": 2}, "timeouts": {"node": "1h"}}));
    world.plan("p", &over(&["a", "b"], &changes))
}

fn steps(world: &mut World) {
    for _ in 0..6 {
        world.step();
    }
}

#[test]
fn the_only_pod_leaves_when_the_others_are_replaced() {
    let mut world = world(&["a"]);
    steps(&mut world);
    assert_eq!(world.evicted, ["web-0", "web-1"]);
    world.replace_going(None);
    steps(&mut world);
    assert_eq!(world.evicted.len(), 2, "their replacements do not exist yet");
    for name in ["web-2", "web-3"] {
        world.cluster.apply_pod(Pod { ready: false, ..pod(name, "web", Some("spare")) });
    }
    steps(&mut world);
    assert_eq!(world.evicted, ["web-0", "web-1", "injector-0"]);
}

#[test]
fn two_pods_do_not_leave_together() {
    let mut world = world(&["a", "b"]);
    steps(&mut world);
    assert_eq!(world.evicted, ["injector-0", "web-0", "web-1"]);
    world.replace_going(Some("spare"));
    world.run(Some("spare"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn nothing_waits_while_a_pod_serves_elsewhere() {
    let mut world = world(&["a", "spare"]);
    steps(&mut world);
    assert_eq!(world.evicted, ["injector-0", "web-0", "web-1"]);
}

#[test]
fn others_wait_two_minutes_for_a_starting_pod() {
    let mut world = world(&[]);
    world.cluster.apply_pod(Pod {
        ready: false,
        created: Some(START),
        ..pod("injector-0", "injector", Some("spare"))
    });
    steps(&mut world);
    world.wait(119);
    steps(&mut world);
    let waiting = &world.node_status("p", "a").waiting[0].message;
    assert!(
        world.evicted.is_empty() && waiting.contains("admission webhook sidecar is being replaced"),
        "{waiting}"
    );
    world.wait(1);
    steps(&mut world);
    assert_eq!(world.evicted, ["web-0", "web-1"]);
}
