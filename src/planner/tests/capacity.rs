//! `pace.awaitCapacity`.

use super::fastest::{in_progress, ready_message};
use super::*;
use crate::cluster::{Placement, Resources};

fn cpus(cpus: i64) -> Resources {
    Resources::new([("cpu".into(), cpus * 1000)])
}

/// Nodes with so many CPUs, and on each a pod of its own owner for each request.
fn fleet(nodes: &[(&str, i64, &[i64])]) -> World {
    let mut world = World::new();
    for (node, size, requests) in nodes {
        world.set_node(node, |node| node.allocatable = cpus(*size));
        for (number, request) in requests.iter().enumerate() {
            let name = format!("{node}{number}");
            world.cluster.apply_workload(workload(&name, 1));
            let placement = Some(Arc::new(Placement { requests: cpus(*request), ..Placement::default() }));
            world.cluster.apply_pod(Pod { placement, ..pod(&name, &name, Some(node)) });
        }
    }
    world
}

fn spec(nodes: &[&str], waits: bool) -> Value {
    let pace = json!({"maxConcurrentNodes": "100%", "awaitCapacity": waits});
    over(nodes, &json!({"pace": pace, "afterDrain": {"waitFor": "Release"}}))
}

/// Four nodes that can spare two of them.
fn half_full() -> World {
    fleet(&[("a", 4, &[1, 1]), ("b", 4, &[1, 1]), ("c", 4, &[1, 1]), ("d", 4, &[1, 1])])
}

const ALL: [&str; 4] = ["a", "b", "c", "d"];

#[test]
fn starts_as_many_nodes_as_the_others_can_take_in() {
    let mut world = half_full().plan("p", &spec(&ALL, true));
    for _ in 0..6 {
        world.step();
        assert_eq!(in_progress(&world), ["a", "b"]);
    }
    assert_eq!(world.evicted.len(), 4, "their replacements do not exist yet, and still count");
    assert!(ready_message(&world).contains("c, d: no room until"), "{}", ready_message(&world));
    assert!(world.status("p").warnings.is_empty() && world.status("p").idle_since.is_none());

    world.set_node("new", |node| node.allocatable = cpus(4));
    world.step();
    assert_eq!(in_progress(&world), ["a", "b", "c"]);
}

#[test]
fn a_node_starts_if_waiting_would_not_help() {
    let mut alone = fleet(&[("a", 4, &[4]), ("b", 4, &[4])]).plan("p", &spec(&["a", "b"], true));
    alone.step();
    assert_eq!(in_progress(&alone), ["a"], "an autoscaler needs Pending pods");

    let mut large =
        fleet(&[("a", 4, &[1]), ("b", 8, &[8]), ("c", 4, &[])]).plan("p", &spec(&["a", "b"], true));
    large.step();
    assert_eq!(in_progress(&large), ["a", "b"], "the pod does not fit a either");

    let mut kept = spec(&ALL, true);
    kept["afterDrain"]["then"] = json!("KeepCordoned");
    let mut kept = half_full().plan("p", &kept);
    kept.step();
    assert_eq!(in_progress(&kept), ALL, "no node comes back");
}

#[test]
fn a_large_pod_must_fit_after_the_small_ones_have_spread() {
    let nodes = [("a", 4, &[3][..]), ("b", 4, &[1, 1]), ("c", 4, &[1]), ("d", 4, &[1])];
    let mut world = fleet(&nodes).plan("p", &spec(&["a", "b"], true));
    world.step();
    assert_eq!(in_progress(&world), ["a"]);
}

#[test]
fn without_the_field_a_plan_and_its_preflight_warn() {
    for preflight in [false, true] {
        for (at_once, warnings) in [(2, 0), (4, 1)] {
            let mut spec = spec(&ALL, false);
            spec["pace"]["maxConcurrentNodes"] = json!(at_once);
            spec["preflightOnly"] = json!(preflight);
            let mut world = half_full().plan("p", &spec);
            world.step();
            world.step();
            assert_eq!(in_progress(&world).len(), if preflight { 0 } else { at_once });
            assert_eq!(world.status("p").warnings.len(), warnings, "{preflight} {at_once}");
            for warning in &world.status("p").warnings {
                assert!(warning.message.starts_with("with 3 nodes in progress"), "{warning:?}");
                assert!(warning.message.contains("pace.awaitCapacity: true"), "{warning:?}");
            }
        }
    }
}

#[test]
fn a_kept_answer_ends_with_the_pod_that_took_the_room() {
    let mut world = half_full().plan("p", &spec(&["a", "b", "c"], true));
    world.step();
    let mut cache = Cache::default();
    let mut starts_c = |world: &World| {
        let decisions =
            decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
        assert_eq!(decisions, world.decide());
        decisions.plans[0].status.as_ref().unwrap().nodes.iter().any(|node| node.name == "c")
    };
    assert!(!starts_c(&world) && !starts_c(&world));
    for key in world.cluster.pods_on("d").map(|pod| pod.key()).collect::<Vec<_>>() {
        world.cluster.delete_pod(&key);
    }
    assert!(!starts_c(&world));
    world.set_node("d", |node| node.allocatable = cpus(6));
    assert!(starts_c(&world));
}
