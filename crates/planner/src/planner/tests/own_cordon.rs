//! A plan never waits for what its own cordon causes. The pods of the DaemonSet `agent` are Ready only while the store answers.

use super::bad_updates::weekly_spec;
use super::machines::*;
use super::ownership::condition;
use super::*;

/// `a` is back from its reboot, and `b` waits for its soak. The store is tied to `b`.
fn before_the_store(changes: &Value) -> World {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &weekly_spec(changes)).service("store", &["b"], None);
    world.tie("store-0");
    world.require_reboot("a");
    world.require_reboot("b");
    world.boot("a", "6.2");
    world.after(10);
    world
}

/// Evicts the store, whose replacement finds no node. The pods on these nodes notice that before `b` is empty.
fn evict_store(world: &mut World, unready: &[&str]) {
    let store = Pod::clone(world.cluster.pod(&key("store-0")).unwrap());
    world.wait(30);
    for _ in 0..20 {
        world.step();
    }
    assert_eq!(world.evicted, ["store-0"], "{}", world.awaited_by("p"));
    let unschedulable = Some("0/3 nodes are available".into());
    let new = Pod { name: "store-1".into(), uid: "new".into(), created: Some(world.now), ..store };
    world.cluster.apply_pod(Pod { node: None, ready: false, unschedulable, ..new });
    for node in unready {
        world.set_pod(&format!("agent-{node}"), |pod| pod.ready = false);
    }
    world.run(None);
}

fn start_store(world: &mut World, is_ready: bool) {
    world.set_pod("store-1", |pod| {
        (pod.node, pod.unschedulable, pod.ready) = (Some("b".into()), None, is_ready);
    });
    world.run(None);
}

#[test]
fn a_daemon_set_that_fails_everywhere_counts_only_when_the_store_is_back() {
    let mut world = before_the_store(&json!({}));
    evict_store(&mut world, &["a", "b", "c"]);
    assert!(world.announced("b"), "{}", world.message_of("b"));
    world.after(300);
    world.crash("agent-a");
    world.crash("agent-a");
    world.boot("b", "6.2");
    world.after(10);
    start_store(&mut world, false);
    world.after(300);
    assert_eq!((world.errors().as_str(), world.cordoned("b")), ("", false));
    start_store(&mut world, true);
    world.after(60);
    assert!(world.errors().contains("shop/agent-a is not Ready"), "{}", world.errors());
    world.restart("agent-a");
    assert_eq!(world.errors(), "", "the crashes without the store do not count");
}

#[test]
fn a_daemon_set_that_fails_only_with_the_update_holds_the_node_which_is_uncordoned_for_the_store() {
    let mut world = before_the_store(&json!({"timeouts": {"node": "15m"}}));
    evict_store(&mut world, &["a"]);
    world.after(59);
    assert!(world.cordoned("b") && !world.announced("b"));
    world.after(1);
    assert!(!world.cordoned("b") && !world.claimed("b"));
    assert!(world.status("p").notes.yielded[0].message.contains("shop/store-1"));

    // A second drain would only repeat that.
    start_store(&mut world, true);
    world.restart("agent-a");
    world.after(3000);
    assert!(!world.cordoned("b") && world.errors().is_empty(), "{}", world.errors());
    world.after(600);
    assert!(world.cordoned("b"), "{}", world.awaited_by("p"));
}

#[test]
fn a_node_with_a_fault_or_that_the_plan_keeps_is_not_uncordoned_for_the_store() {
    let retires = json!({"afterDrain": {"then": "KeepCordoned"}, "pace": {"awaitCapacity": false}});
    for mut changes in [retires, json!({"onNodeTimeout": "KeepCordoned"})] {
        json_patch::merge(&mut changes, &json!({"timeouts": {"node": "15m"}, "nodes": {"maxSignalled": 3}}));
        let mut world = before_the_store(&changes);
        evict_store(&mut world, &["a"]);
        world.after(120);
        assert!(world.cordoned("b"), "{changes}");
    }
    let mut world = before_the_store(&json!({"timeouts": {"node": "15m"}}));
    evict_store(&mut world, &["a"]);
    world.change("b", condition("ReadonlyFilesystem", "True"));
    world.after(120);
    assert!(world.cordoned("b"));
}

#[test]
fn without_an_evicted_pod_that_waits_a_daemon_set_counts_at_once() {
    let mut world = before_the_store(&json!({}));
    for node in ["a", "b", "c"] {
        world.set_pod(&format!("agent-{node}"), |pod| pod.ready = false);
    }
    world.after(60);
    assert!(!world.cordoned("b") && world.errors().is_empty());
    world.after(60);
    assert!(world.errors().contains("shop/agent-a is not Ready"), "{}", world.errors());
}
