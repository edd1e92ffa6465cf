//! `pace.awaitCapacity` for pods that the model of the scheduler cannot place.

use drainplan_model::cluster::{NodeTerm, PersistentVolume, Placement, Unmodelled};

use super::capacity::{claim, edit_pod, fleet, in_zone, set_zone, spec};
use super::fastest::ready_message;
use super::*;

fn with_claims() -> Arc<Placement> {
    Arc::new(Placement { unmodelled: Some(Unmodelled::ResourceClaims), ..Placement::default() })
}

/// Four nodes with a pod each. Those on the `nodes` have resource claims.
fn gpus(nodes: &[&str]) -> World {
    let mut world = fleet(&[("a", 8, &[1]), ("b", 8, &[1]), ("c", 8, &[1]), ("d", 8, &[1])]);
    for node in nodes {
        edit_pod(&mut world, &format!("{node}0"), |pod| pod.placement = Some(with_claims()));
    }
    world
}

/// Evicts the pod of the node a. Its replacement has no node yet.
fn evict_first(world: &mut World) {
    for _ in 0..6 {
        world.step();
    }
    assert_eq!(world.evicted, ["a0"]);
    world.replace_going(None);
    world.cluster.apply_pod(Pod { ready: false, placement: Some(with_claims()), ..pod("new", "a0", None) });
    world.run(None);
}

fn bind(world: &mut World, node: &str) {
    edit_pod(world, "new", |pod| pod.node = Some(node.into()));
    world.step();
}

fn release(world: &mut World, node: &str, plan: &str) {
    world.set_node(node, |node| _ = node.annotations.insert(names::RELEASE.into(), plan.into()));
}

fn assert_says(world: &World, text: &str) {
    assert!(ready_message(world).contains(text), "{}", ready_message(world));
}

fn warnings(world: &World) -> Vec<String> {
    world
        .status("p")
        .warnings
        .iter()
        .map(|warning| format!("{}: {}", warning.reason, warning.message))
        .collect()
}

#[test]
fn a_node_with_claims_waits_until_the_last_one_is_back() {
    let mut world = gpus(&["a", "b", "c"]).plan("p", &spec(&["a", "b", "c"], true));
    evict_first(&mut world);
    bind(&mut world, "d");
    assert_eq!(world.in_progress(), ["a"]);
    assert_says(
        &world,
        "why no other node starts: waits until node a is back (pace.awaitCapacity): pod shop/b0 uses resource claims",
    );

    release(&mut world, "a", "p");
    world.run(None);
    assert_eq!((world.in_progress(), world.cordoned("a")), (vec!["b"], false));
    assert_eq!(warnings(&world).len(), 1);
}

#[test]
fn other_nodes_wait_only_until_the_replacement_is_bound() {
    let mut world = gpus(&["a"]).plan("p", &spec(&["a", "b", "c"], true));
    evict_first(&mut world);
    assert_eq!(world.in_progress(), ["a"], "b or c may have the free GPU");
    assert_says(
        &world,
        "why no other node starts: waits until a replacement pod is scheduled (pace.awaitCapacity): pod shop/new uses",
    );
    bind(&mut world, "d");
    assert_eq!(world.in_progress(), ["a", "b", "c"]);
}

#[test]
fn a_pod_that_finds_no_node_holds_back_only_its_like() {
    let mut world = gpus(&["a", "b"]).plan("p", &spec(&["a", "b", "c"], true));
    evict_first(&mut world);
    edit_pod(&mut world, "new", |pod| pod.unschedulable = Some("0/4 nodes are available".into()));
    world.step();
    assert_eq!(world.in_progress(), ["a", "c"]);
}

#[test]
fn nodes_that_the_pod_does_not_select_go_with_its_node() {
    for (gpu, pod) in [("a", "a0"), ("c", "c0")] {
        let mut world = gpus(&[gpu]).plan("p", &spec(&["a", "b", "c"], true));
        edit_pod(&mut world, pod, |pod| {
            Arc::make_mut(pod.placement.as_mut().unwrap()).labels = in_zone("gpu");
        });
        set_zone(&mut world, gpu, "gpu");
        set_zone(&mut world, "d", "gpu");
        world.step();
        assert_eq!(world.in_progress(), ["a", "b", "c"]);
    }
}

#[test]
fn such_nodes_take_turns_even_if_none_comes_back() {
    let mut kept = spec(&["a", "b"], true);
    kept["afterDrain"] = json!({"then": "KeepCordoned"});
    for is_bound in [true, false] {
        let mut world = gpus(&["a", "b"]).plan("p", &kept);
        evict_first(&mut world);
        assert_eq!((world.in_progress().len(), world.evicted.len()), (0, 1));
        if is_bound {
            bind(&mut world, "d");
            assert_eq!(world.in_progress(), ["b"]);
        } else {
            world.wait(60);
            world.run(None);
            assert_eq!(world.phase("p"), PlanPhase::Failed);
            assert_eq!(world.node_status("p", "b").reason.as_deref(), Some("AwaitingCapacity"));
        }
    }
}

#[test]
fn a_plan_waits_for_the_node_and_the_replacement_of_another() {
    let mut world = gpus(&["a", "b"]).plan("older", &spec(&["a"], true)).plan("p", &spec(&["b"], true));
    evict_first(&mut world);
    assert_says(&world, "why no other node starts: waits until node a is back");
    assert!(world.status("p").idle_since.is_none());

    release(&mut world, "a", "older");
    world.run(None);
    assert_eq!((world.phase("older"), world.in_progress().len()), (PlanPhase::Completed, 0));
    assert_says(
        &world,
        "why no other node starts: waits until a replacement pod is scheduled (pace.awaitCapacity): pod shop/new",
    );
    bind(&mut world, "a");
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_plan_and_its_preflight_warn() {
    let unknown = "uses resource claims, so it is not known where it fits";
    let goes = "nodes with such pods go one at a time (pace.awaitCapacity)";
    let set = "set pace.awaitCapacity: true to take nodes with such pods one at a time";
    for preflight in [false, true] {
        for (waits, at_once, advice) in [(true, 3, Some(goes)), (false, 3, Some(set)), (false, 1, None)] {
            let mut spec = spec(&["a", "b", "c"], waits);
            spec["pace"]["maxConcurrentNodes"] = json!(at_once);
            spec["preflightOnly"] = json!(preflight);
            let mut world = gpus(&["b"]).plan("p", &spec);
            world.step();
            world.step();
            let expected = advice.map(|advice| format!("CapacityUnknown: pod shop/b0 {unknown}; {advice}"));
            assert_eq!(warnings(&world), expected.as_slice(), "{preflight} {waits} {at_once}");
        }
    }
}

/// A plan for nodes with so many pods, each with a volume.
fn disks(pods: &[usize], edit: impl Fn(usize, &mut PersistentVolume)) -> World {
    let names: Vec<String> = (0..pods.len()).map(|number| format!("n{number:02}-")).collect();
    let requests = [0; 20];
    let nodes: Vec<_> = names.iter().zip(pods).map(|(name, pods)| (&**name, 8, &requests[..*pods])).collect();
    let mut world = fleet(&nodes);
    for (number, (name, pods)) in names.iter().zip(pods).enumerate() {
        for pod in 0..*pods {
            let claimed = claim(&mut world, &format!("{name}{pod}"));
            let mut volume = PersistentVolume { driver: Some("disks.example.com".into()), ..claimed };
            edit(number, &mut volume);
            world.cluster.volumes.add(volume);
        }
    }
    // The last node stays.
    let planned: Vec<&str> = names.iter().map(String::as_str).take(pods.len() - 1).collect();
    world.plan("p", &spec(&planned, true))
}

fn at_once(mut world: World) -> usize {
    world.step();
    world.in_progress().len()
}

/// Examples of the attach limits that docs/reference/drainplan.md#pace describes.
#[test]
fn volumes_hold_nodes_back_only_near_the_assumed_limit() {
    let fuller = [[10; 11].as_slice(), &[20]].concat();
    let nodes =
        [&[2; 12][..], &[5; 12], &[10; 12], fuller.as_slice()].map(|pods| at_once(disks(pods, |_, _| {})));
    assert_eq!(nodes, [8, 3, 1, 5]);
    assert_eq!(at_once(disks(&[2; 12], |_, of| of.driver = Some("disk.csi.azure.com".into()))), 6);
    assert_eq!(at_once(disks(&[10; 4], |_, volume| volume.shared = true)), 3);
    assert_eq!(at_once(disks(&[10; 4], |_, volume| volume.driver = None)), 3);

    let mut other_type = disks(&fuller, |_, _| {});
    let large = Labels::new([("node.kubernetes.io/instance-type".into(), "large".into())]);
    other_type.set_node("n11-", |node| node.labels = large);
    assert_eq!(at_once(other_type), 1);
}

#[test]
fn only_volumes_of_the_same_zone_compete() {
    let zone = |node: usize| ["x", "y"][node % 2];
    let mut world = disks(&[4; 6], |node, volume| {
        volume.nodes = vec![NodeTerm { labels: in_zone(zone(node)), ..NodeTerm::default() }];
    });
    for node in 0..6 {
        set_zone(&mut world, &format!("n{node:02}-"), zone(node));
    }
    world.step();
    assert_eq!(world.in_progress(), ["n00-", "n01-"]);
    assert_says(&world, "pod shop/n02-0 has a volume that may exceed the attach limits of other nodes");
}

#[test]
fn a_preflight_warns_of_attach_limits_only_near_them() {
    for (volumes, expected) in [(1, 0), (5, 1)] {
        let mut world = disks(&[volumes; 4], |_, _| {});
        world.edit_plan("p", |plan| plan.spec.preflight_only = true);
        world.step();
        assert_eq!(warnings(&world).len(), expected, "{:?}", warnings(&world));
    }
}

#[test]
fn kept_numbers_of_volumes_follow_pods_and_volumes() {
    let mut world = disks(&[2, 2, 4], |_, _| {});
    world.step();
    let mut cache = Cache::default();
    let mut starts_next = |world: &World| {
        let decisions =
            decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
        assert_eq!(decisions, world.decide());
        decisions.plans[0].status.as_ref().unwrap().nodes.iter().any(|node| node.name == "n01-")
    };
    assert!(!starts_next(&world));
    let volume = world.cluster.volumes.persistent().find(|of| &*of.name == "data-n02-0").unwrap().clone();
    world.cluster.volumes.remove(&volume.name);
    assert!(starts_next(&world));
    world.cluster.volumes.add(volume);
    assert!(!starts_next(&world));
    edit_pod(&mut world, "n02-0", |pod| pod.phase = PodPhase::Succeeded);
    assert!(starts_next(&world));
}
