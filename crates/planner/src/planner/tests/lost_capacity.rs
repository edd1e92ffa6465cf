//! A machine that comes back smaller is not back.

use drainplan_model::api::Capacity;

use super::bad_updates::weekly_spec;
use super::machines::*;
use super::*;

fn size(cpus: i64, gibibytes: i64) -> Capacity {
    Capacity { cpus, memory: gibibytes << 30 }
}

/// Three machines with 10 CPUs and 20 GiB need a reboot, and `a` has its order.
fn ordered(changes: &Value) -> World {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &weekly_spec(changes));
    for name in ["a", "b", "c"] {
        world.set_node(name, |node| node.capacity = size(10, 20));
        world.require_reboot(name);
    }
    world
}

fn boot_with(world: &mut World, name: &str, capacity: Capacity) {
    world.set_node(name, |node| node.capacity = capacity);
    world.maintain(name);
    world.after(30);
}

#[test]
fn more_than_a_tenth_stops_the_plan() {
    for (capacity, said) in [
        (size(9, 18), None),
        (size(0, 0), None),
        (size(8, 20), Some("8 of 10 CPUs")),
        (size(10, 10), Some("10.0 of 20.0 GiB of memory")),
    ] {
        let mut world = ordered(&json!({}));
        boot_with(&mut world, "a", capacity);
        assert_eq!(world.announced("b"), said.is_none(), "{capacity:?}");
        if let Some(said) = said {
            world.after(1200);
            world.assert_stopped();
            assert!(
                world.errors().contains(said) && world.errors().contains("resume p --accept"),
                "{}",
                world.errors()
            );
        }
    }
}

#[test]
fn a_plan_that_awaits_no_pods_demands_no_size() {
    let mut world = ordered(&json!({"afterDrain": {"awaitNodePods": false}}));
    boot_with(&mut world, "a", size(5, 10));
    assert!(world.announced("b"));
}

#[test]
fn one_acceptance_covers_the_same_loss_on_the_other_nodes() {
    for waited in [60, 1200] {
        let mut world = ordered(&json!({}));
        boot_with(&mut world, "a", size(10, 10));
        world.after(waited);
        assert_eq!(world.accept_all().len(), 1);
        boot_with(&mut world, "b", size(10, 10));
        boot_with(&mut world, "c", size(10, 5));
        assert!(!world.cordoned("a") && !world.cordoned("b") && world.cordoned("c"));
    }
}

#[test]
fn work_during_the_watch_does_not_ask_for_an_accepted_loss_again() {
    let mut world = ordered(&json!({}));
    world.change("c", |node| node.labels = node.labels.with(names::REBOOT_REQUIRED, None));
    boot_with(&mut world, "a", size(10, 10));
    assert!(world.accept_all()[0].1.contains("the same loss on the other nodes"));
    boot_with(&mut world, "b", size(10, 10));
    world.apply("again", &bad_updates::reboot_of(&["b"]));
    boot_with(&mut world, "b", size(10, 10));
    assert_eq!(world.phase("again"), PlanPhase::Completed);
}

#[test]
fn an_acceptance_does_not_cover_the_next_update() {
    let mut world = ordered(&json!({}));
    boot_with(&mut world, "a", size(10, 10));
    world.accept_all();
    boot_with(&mut world, "b", size(10, 20));
    boot_with(&mut world, "c", size(10, 20));
    for name in ["a", "b", "c"] {
        world.change(name, |node| node.labels = node.labels.with(names::REBOOT_REQUIRED, None));
    }
    world.after(7 * 24 * 3600);
    world.require_reboot("b");
    boot_with(&mut world, "b", size(10, 10));
    assert!(world.cordoned("b"));
}
