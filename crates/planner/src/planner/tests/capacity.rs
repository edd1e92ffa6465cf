//! `pace.awaitCapacity`.

use drainplan_model::cluster::{NodeTerm, PersistentVolume, Placement, PodKey, Resources};

use super::fastest::ready_message;
use super::*;

fn cpus(cpus: i64) -> Resources {
    Resources::new([("cpu".into(), cpus * 1000)])
}

/// Nodes with so many CPUs, and on each a pod of its own owner for each request.
pub fn fleet(nodes: &[(&str, i64, &[i64])]) -> World {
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

pub fn spec(nodes: &[&str], waits: bool) -> Value {
    let pace = json!({"maxConcurrentNodes": "100%", "awaitCapacity": waits});
    over(nodes, &json!({"pace": pace, "afterDrain": {"waitFor": "Release"}}))
}

pub fn edit_pod(world: &mut World, name: &str, edit: impl FnOnce(&mut Pod)) {
    let mut pod = Pod::clone(world.cluster.pods().find(|pod| &*pod.name == name).unwrap());
    edit(&mut pod);
    world.cluster.apply_pod(pod);
}

pub fn in_zone(zone: &str) -> Selector {
    let requirement = Requirement { key: "zone".into(), operator: Operator::In, values: vec![zone.into()] };
    Selector { requirements: vec![requirement] }
}

pub fn set_zone(world: &mut World, node: &str, zone: &str) {
    world.set_node(node, |node| node.labels = Labels::new([("zone".into(), zone.into())]));
}

/// Gives a pod a claim, and returns a volume for it.
pub fn claim(world: &mut World, pod: &str) -> PersistentVolume {
    let name = Text::from(format!("data-{pod}"));
    edit_pod(world, pod, |pod| pod.claims = [name.clone()].into());
    let claim = Some(PodKey { namespace: "shop".into(), name: name.clone() });
    PersistentVolume { name, claim, ..PersistentVolume::default() }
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
        assert_eq!(world.in_progress(), ["a", "b"]);
    }
    assert_eq!(world.evicted.len(), 4, "their replacements do not exist yet, and still count");
    assert!(
        ready_message(&world).contains("why no other node starts: waits for free capacity until"),
        "{}",
        ready_message(&world)
    );
    assert!(world.status("p").warnings.is_empty() && world.status("p").idle_since.is_none());

    world.set_node("new", |node| node.allocatable = cpus(4));
    world.step();
    assert_eq!(world.in_progress(), ["a", "b", "c"]);
}

#[test]
fn a_node_starts_if_waiting_would_not_help() {
    let mut alone = fleet(&[("a", 4, &[4]), ("b", 4, &[4])]).plan("p", &spec(&["a", "b"], true));
    alone.step();
    assert_eq!(alone.in_progress(), ["a"], "an autoscaler needs Pending pods");

    let mut large =
        fleet(&[("a", 4, &[1]), ("b", 8, &[8]), ("c", 4, &[])]).plan("p", &spec(&["a", "b"], true));
    large.step();
    assert_eq!(large.in_progress(), ["a", "b"], "the pod does not fit a either");
}

#[test]
fn a_node_that_stays_cordoned_waits_although_no_node_comes_back() {
    let mut kept = spec(&ALL, true);
    kept["afterDrain"]["then"] = json!("KeepCordoned");
    let mut kept = half_full().plan("p", &kept);
    kept.step();
    assert_eq!(kept.in_progress(), ["a", "b"]);
}

#[test]
fn a_large_pod_must_fit_after_the_small_ones_have_spread() {
    let nodes = [("a", 4, &[3][..]), ("b", 4, &[1, 1]), ("c", 4, &[1]), ("d", 4, &[1])];
    let mut world = fleet(&nodes).plan("p", &spec(&["a", "b"], true));
    world.step();
    assert_eq!(world.in_progress(), ["a"]);
    let said = &world.status("p").waiting_for.as_ref().unwrap().message;
    let amounts = "pod shop/a0 might find no node: it requests cpu 3, other pods that move request 2, and the nodes that it can use have 6 free";
    assert!(said.contains(amounts) && said.contains("add a node"), "{said}");
}

#[test]
fn the_message_names_what_the_pod_lacks() {
    let said = |mut world: World| {
        world.step();
        world.status("p").waiting_for.as_ref().unwrap().message.clone()
    };
    let full = said(
        fleet(&[("a", 4, &[]), ("b", 6, &[2, 2, 2]), ("c", 4, &[3])]).plan("p", &spec(&["a", "b"], true)),
    );
    let amounts = "it requests cpu 2, other pods that move request 4, and the nodes that it can use have 1 free. To drain";
    assert!(full.contains(amounts) && full.ends_with("lower the requests"), "{full}");

    let mut tied = fleet(&[("a", 4, &[]), ("b", 4, &[1]), ("c", 4, &[])]).plan("p", &spec(&["a", "b"], true));
    set_zone(&mut tied, "a", "x");
    edit_pod(&mut tied, "b0", |pod| Arc::make_mut(pod.placement.as_mut().unwrap()).labels = in_zone("x"));
    let tied = said(tied);
    assert!(tied.contains("its node selector or node affinity matches no other node"), "{tied}");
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
            assert_eq!(world.in_progress().len(), if preflight { 0 } else { at_once });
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

#[test]
fn a_large_pod_is_not_hidden_by_one_of_its_size_that_goes_elsewhere() {
    for by_volume in [false, true] {
        let nodes = [("a", 8, &[3, 3][..]), ("b", 4, &[1, 1]), ("c", 4, &[1]), ("d", 4, &[1]), ("e", 8, &[])];
        let mut world = fleet(&nodes).plan("p", &spec(&["a", "b"], true));
        for (node, zone) in [("a", "x"), ("b", "x"), ("c", "x"), ("d", "x"), ("e", "y")] {
            set_zone(&mut world, node, zone);
        }
        for (pod, zone) in [("a0", "x"), ("a1", "y"), ("b0", "x"), ("b1", "x")] {
            if by_volume {
                let nodes = vec![NodeTerm { labels: in_zone(zone), ..NodeTerm::default() }];
                let volume = PersistentVolume { nodes, ..claim(&mut world, pod) };
                world.cluster.volumes.add(volume);
            } else {
                edit_pod(&mut world, pod, |pod| {
                    Arc::make_mut(pod.placement.as_mut().unwrap()).labels = in_zone(zone);
                });
            }
        }
        world.step();
        assert_eq!(world.in_progress(), ["a"], "by volume: {by_volume}");
        assert!(
            ready_message(&world).contains("pod shop/a0 might find no node"),
            "{}",
            ready_message(&world)
        );
    }
}

#[test]
fn an_owner_without_any_pod_still_needs_room() {
    let mut world =
        fleet(&[("a", 4, &[3]), ("b", 4, &[3]), ("c", 4, &[])]).plan("p", &spec(&["a", "b"], true));
    world.run(None);
    assert_eq!((world.in_progress(), world.cluster.pods_of("a0").count()), (vec!["a"], 0));
    let said = "why no other node starts: waits until ReplicaSet shop/a0 has a pod again";
    assert!(ready_message(&world).contains(said), "{}", ready_message(&world));

    world.cluster.apply_pod(Pod { ready: false, ..pod("small", "a0", Some("c")) });
    world.step();
    assert_eq!(world.in_progress(), ["a", "b"]);
}

#[test]
fn one_pod_stands_in_for_several_that_are_missing() {
    let nodes = [("a", 4, &[2, 2][..]), ("b", 4, &[2, 2]), ("c", 4, &[2]), ("d", 4, &[])];
    let mut world = fleet(&nodes).plan("p", &all_at_once(&spec(&["a", "b"], true)));
    world.cluster.apply_workload(workload("web", 3));
    for name in ["a0", "a1", "c0"] {
        edit_pod(&mut world, name, |pod| pod.owner = Some(Arc::new(owner("web"))));
    }
    world.run(None);
    assert_eq!((world.in_progress(), world.cluster.pods_of("web").count()), (vec!["a"], 1));
}

#[test]
fn waits_for_the_room_of_a_node_whose_earlier_cordon_the_plan_lifts() {
    let mut world = fleet(&[("a", 4, &[]), ("b", 4, &[1])]);
    world = world.plan("earlier", &over(&["a"], &json!({"afterDrain": {"then": "KeepCordoned"}})));
    world.run(None);
    assert!(world.cordoned("a"));
    world = world.plan("p", &spec(&["a", "b"], true));
    let now = k8s_openapi::apimachinery::pkg::apis::meta::v1::Time(world.now);
    world.edit_plan("p", |plan| plan.metadata.creation_timestamp = Some(now));
    world.run(None);
    assert!(world.announced("a") && !world.cordoned("b"));
    assert_eq!(world.status("p").waiting_for.as_ref().unwrap().reason, "AwaitingCapacity");
}
