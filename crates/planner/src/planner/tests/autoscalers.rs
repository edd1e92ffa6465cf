//! Autoscalers and other programs that remove nodes.

use super::bad_updates::{watched, weekly, weekly_spec, without_gpus};
use super::machines::*;
use super::ownership::condition;
use super::*;

const TAINT: &str = "ToBeDeletedByClusterAutoscaler";

fn is_protected(world: &World) -> bool {
    world.marks("a").contains_key(names::SCALE_DOWN_DISABLED)
}

fn just_cordoned(wait_for: &str) -> World {
    let mut world = fleet(&["a", "b"], wait_for, &json!({})).service("web", &["a"], None);
    while !world.cordoned("a") {
        world.step();
    }
    world
}

#[test]
fn a_node_that_is_expected_back_is_protected_from_its_cordon_on() {
    assert!(is_protected(&just_cordoned("Reboot")));
    assert!(!is_protected(&just_cordoned("Deletion")));
}

#[test]
fn a_watched_node_is_protected_while_it_is_worse() {
    let mut world = watched();
    world.crash("agent-a");
    assert!(is_protected(&world));
    world.restart("agent-a");
    assert!(!is_protected(&world));
}

#[test]
fn a_node_that_is_being_removed_gets_no_request() {
    let mut world = just_cordoned("Reboot");
    world.add_taint("a", TAINT);
    world.run(Some("b"));
    assert!(!world.announced("a"));
    world.change("a", |node| node.taints.clear());
    assert!(world.announced("a"));
}

#[test]
fn a_cordon_that_goes_with_the_taint_is_restored_once() {
    let spec = json!({"nodes": {"when": [{"condition": "Hung", "for": "0s"}]}, "afterDrain": {"waitFor": "Nothing", "then": "KeepCordoned"}});
    let mut sick = fleet(&["a", "b", "c"], "Nothing", &weekly_spec(&spec));
    sick.change("a", condition("Hung", "True"));
    for mut world in [sick, without_gpus(), just_cordoned("Reboot")] {
        world.add_taint("a", TAINT);
        world.run(Some("b"));
        let results = world.cluster.node("a").unwrap().annotations.get(names::LAST_RESULT).cloned();
        world.change("a", |node| (node.taints, node.unschedulable) = (Vec::new(), false));
        assert!(world.cordoned("a") && !world.changes.iter().any(|(node, it)| node == "b" && it.is_claim()));
        assert_eq!(world.cluster.node("a").unwrap().annotations.get(names::LAST_RESULT), results.as_ref());
        world.change("a", |node| node.unschedulable = false);
        assert!(!world.cordoned("a"));
    }
}

/// `a` and then `b` were deleted while they were not Ready after their reboots.
fn two_lost(were_back: bool) -> World {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    world.require_reboot("c");
    for name in ["a", "b"] {
        assert!(world.announced(name), "{}", world.awaited_by("p"));
        if were_back {
            world.maintain(name);
        }
        world.change(name, |node| node.ready = "Unknown".into());
        world.add_taint(name, TAINT);
        world.after(300);
        world.cluster.delete_node(name);
        world.after(1);
        assert!(world.has_warning("p", "NodeLost"));
    }
    world
}

#[test]
fn a_healthy_node_between_two_losses_ends_their_row_although_it_was_removed() {
    for was_back in [true, false] {
        let mut world = fleet(&["a", "b", "c", "d"], "Reboot", &weekly_spec(&json!({})));
        for name in ["a", "b", "c", "d"] {
            world.require_reboot(name);
        }
        for name in ["a", "b", "c"] {
            assert!(world.announced(name), "{}", world.awaited_by("p"));
            if was_back || name == "b" {
                world.maintain(name);
            }
            if name == "b" {
                world.after(30);
            } else {
                world.change(name, |node| node.ready = "Unknown".into());
                world.add_taint(name, TAINT);
                world.after(300);
            }
            world.cluster.delete_node(name);
            world.after(1);
            world.after(30);
        }
        assert!(world.announced("d"), "{}", world.awaited_by("p"));
    }
}

#[test]
fn the_first_lost_node_is_a_warning_and_the_second_stops_the_plan() {
    for were_back in [true, false] {
        let mut world = two_lost(were_back);
        assert!(world.chat.iter().any(|said| said.contains("node a was deleted")), "{:#?}", world.chat);
        world.after(7 * 24 * 3600);
        assert_eq!(world.status("p").stalled_reason(), Some("NodeNotBack"));
        assert!(!world.cordoned("c"));
        let accepted = [(names::LOSSES_ACCEPTED.to_owned(), world.now.to_string())];
        world.edit_plan("p", |plan| plan.metadata.annotations = Some(accepted.into()));
        world.run(None);
        assert!(world.announced("c"));
    }
}
