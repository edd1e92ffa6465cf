//! `pace.awaitCapacity` for pods with another scheduler, or with counted devices.

use drainplan_model::cluster::{Devices, Resources, Unmodelled};

use super::capacity::{edit_pod, fleet, spec};
use super::fastest::ready_message;
use super::*;

const NODES: [&str; 4] = ["a", "b", "c", "d"];

/// Four nodes with such a pod each, and an empty one.
fn with(what: Unmodelled) -> World {
    let mut world = fleet(&[("a", 8, &[1]), ("b", 8, &[1]), ("c", 8, &[1]), ("d", 8, &[1]), ("e", 8, &[])]);
    for node in NODES {
        edit_pod(&mut world, &format!("{node}0"), |pod| {
            Arc::make_mut(pod.placement.as_mut().unwrap()).unmodelled = Some(what);
        });
    }
    world
}

/// Gives each pod and its node one GPU, and the empty node so many.
fn with_gpus(free: i64) -> World {
    let mut world = with(Unmodelled::ResourceClaims);
    let gpus = |count: i64| Resources::new([("gpu.example.com#1".into(), count * 1000)]);
    let of_nodes =
        NODES.into_iter().map(|node| (node.into(), gpus(1))).chain([("e".into(), gpus(free))]).collect();
    let of_pods = world.cluster.pods().map(|pod| (pod.uid.clone(), gpus(1))).collect();
    world.cluster.set_devices(Devices { of_nodes, of_pods, ..Devices::default() });
    world
}

/// Starts the plan, until the replacement of the first pod exists.
fn after_first_eviction(world: World) -> World {
    let placement = world.cluster.pods_on("a").next().unwrap().placement.clone();
    let mut world = world.plan("p", &spec(&NODES, true));
    for _ in 0..6 {
        world.step();
    }
    replace_with_pending(&mut world, Pod { placement, ..pod("new", "a0", None) });
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
    world
}

fn replace_with_pending(world: &mut World, replacement: Pod) {
    world.replace_going(None);
    world.cluster.apply_pod(Pod { ready: false, created: Some(world.now), ..replacement });
}

fn bind(world: &mut World) {
    edit_pod(world, "new", |pod| pod.node = Some("e".into()));
    world.step();
}

fn refuse(world: &mut World) {
    edit_pod(world, "new", |pod| pod.unschedulable = Some("0/5 nodes are available".into()));
}

#[track_caller]
fn assert_state(world: &World, nodes: &[&str], words: &str) {
    assert!(world.in_progress() == nodes && ready_message(world).contains(words), "{}", ready_message(world));
}

#[test]
fn each_node_whose_pods_are_bound_allows_one_more() {
    for world in [with(Unmodelled::OtherScheduler), with_gpus(4)] {
        let mut world = after_first_eviction(world);
        bind(&mut world);
        assert_state(
            &world,
            &["a", "b", "c"],
            "why no other node starts: waits until the pods of b and c are scheduled",
        );
        assert_eq!(world.status("p").warnings, []);
    }
}

#[test]
fn the_first_wrong_prediction_ends_the_trust() {
    for (is_refused, seconds, nodes) in [(true, 4, 3), (true, 6, 1), (false, 50, 3), (false, 61, 1)] {
        let mut world = after_first_eviction(with(Unmodelled::OtherScheduler));
        if is_refused {
            refuse(&mut world);
        }
        world.wait(seconds);
        world.step();
        bind(&mut world);
        assert_eq!(world.in_progress().len(), nodes, "{is_refused} {seconds}");
        let has_warned =
            world.status("p").warnings.iter().any(|warning| warning.message.contains("has found no node"));
        assert_eq!(has_warned, nodes == 1);
    }
}

#[test]
fn a_pod_for_which_no_room_was_expected_proves_nothing_wrong() {
    let mut world = after_first_eviction(with_gpus(0));
    refuse(&mut world);
    world.wait(10);
    world.step();
    assert_state(&world, &["a"], "waits until the pods of a are scheduled");
    assert!(!world.status("p").notes.predictions.as_ref().unwrap().failed);
}

#[test]
fn the_last_free_device_is_used_once_although_the_rebooting_node_lists_none() {
    let mut world = after_first_eviction(with_gpus(1));
    world.set_node("a", |node| node.allocatable = node.allocatable.with_devices(None).unwrap());
    bind(&mut world);
    assert_state(&world, &["a"], "it requests 1 of the devices of gpu.example.com");
}

#[test]
fn devices_that_are_no_longer_known_are_not_counted() {
    let mut world = after_first_eviction(with_gpus(4));
    world.cluster.set_devices(Devices::default());
    bind(&mut world);
    assert_state(&world, &["a"], "waits until node a is back");
}

#[test]
fn the_node_of_another_plan_may_have_the_only_room() {
    let mut world = with_gpus(1).plan("older", &spec(&["a"], true)).plan("p", &spec(&["b"], true));
    world.step();
    assert_state(&world, &[], "waits until node a is back");
}

#[test]
fn a_node_that_starts_beside_another_plan_makes_no_prediction() {
    let mut world = after_first_eviction(with(Unmodelled::OtherScheduler));
    let placement = world.cluster.pods_on("b").next().unwrap().placement.clone();
    world.set_node("other", |node| node.unschedulable = true);
    let mut world = world.plan("q", &over(&["other"], &json!({"afterDrain": {"waitFor": "Deletion"}})));
    world.run(None);
    world.set_node("a", |node| _ = node.annotations.insert(names::RELEASE.into(), "p".into()));
    bind(&mut world);
    for _ in 0..10 {
        world.step();
    }
    assert_eq!(world.in_progress(), ["b"]);
    replace_with_pending(&mut world, Pod { placement, ..pod("late", "b0", None) });
    world.wait(61);
    world.step();
    assert!(!world.status("p").notes.predictions.as_ref().unwrap().failed);
}

#[test]
fn pods_whose_replacements_are_not_followed_are_not_predicted() {
    let mut world = with_gpus(4);
    for node in NODES {
        edit_pod(&mut world, &format!("{node}0"), |pod| {
            let owner = Arc::make_mut(pod.owner.as_mut().unwrap());
            (owner.api_version, owner.kind, owner.uid) = ("batch/v1".into(), "Job".into(), "job".into());
        });
    }
    let mut world = world.plan("p", &spec(&NODES, true));
    world.run(None);
    assert_state(&world, &["a"], "waits until node a is back");
}

#[test]
fn a_node_is_not_back_without_the_devices_of_its_slices() {
    let publish = |world: &mut World, gpus: i64| {
        let published = [("a".into(), Resources::new([("gpu.example.com".into(), gpus * 1000)]))];
        world
            .cluster
            .set_devices(Devices { published: Some(published.into_iter().collect()), ..Devices::default() });
        world.run(None);
    };
    let mut world = fleet(&[("a", 8, &[])]).plan("p", &spec(&["a"], true));
    publish(&mut world, 2);
    world.set_node("a", |node| _ = node.annotations.insert(names::RELEASE.into(), "p".into()));
    publish(&mut world, 1);
    assert_state(&world, &["a"], "1 of 2 devices of gpu.example.com are allocatable");
    world.cluster.set_devices(Devices { is_outdated: true, ..Devices::default() });
    world.run(None);
    assert_state(&world, &["a"], "cannot list and watch resourceslices");
    publish(&mut world, 2);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
