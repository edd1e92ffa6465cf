//! Nodes whose object is deleted during their maintenance.

use super::machines::*;
use super::*;

fn vanished(nodes: &[&str], changes: &Value) -> World {
    let mut world = fleet(nodes, "Reboot", changes);
    world.run(None);
    for node in world.in_progress().into_iter().map(str::to_owned).collect::<Vec<_>>() {
        world.cluster.delete_node(&node);
    }
    world.after(20);
    world
}

#[test]
fn the_slot_is_kept_until_a_node_of_the_name_is_back() {
    for nodes in [json!({}), json!({"selector": null, "names": ["a", "b"]})] {
        let mut world = vanished(&["a", "b"], &json!({"nodes": nodes}));
        assert_eq!((world.state("a").as_str(), world.in_progress()), ("Maintenance NodeGone", vec!["a"]));
        world.join("a");
        world.reboot("a");
        assert!(
            world.cordoned("a") && world.claimed("a") && !world.announced("a"),
            "it must not be rebooted twice"
        );
        world.restart("agent-a");
        world.after(10);
        assert!(!world.cordoned("a") && world.marks("a").is_empty());
        world.maintain("b");
        assert_eq!(
            (world.phase("p"), world.status("p").progress.as_deref()),
            (PlanPhase::Completed, Some("2/2"))
        );
    }
}

#[test]
fn a_node_that_registers_again_without_a_reboot_is_handed_over_again() {
    let mut world = vanished(&["a", "b"], &json!({}));
    world.join("a");
    world.run(None);
    assert!(world.cordoned("a") && world.announced("a"));
}

#[test]
fn a_node_that_does_not_return_ends_the_plan() {
    let mut world = vanished(&["a", "b"], &json!({}));
    world.after(600);
    assert_eq!(
        (world.phase("p"), world.state("a").as_str()),
        (PlanPhase::Failed, "Failed MaintenanceTimedOut")
    );
    assert!(!world.cordoned("b"));
}

#[test]
fn each_new_node_takes_the_place_of_one() {
    let mut world =
        vanished(&["a", "b", "c", "d"], &json!({"pace": {"maxConcurrentNodes": 2, "canary": {"nodes": 0}}}));
    world.join("other");
    world.add_label("other", "pool", "other");
    world.join("new");
    world.set_node("new", |node| node.ready = "False".into());
    world.run(None);
    assert_eq!(world.in_progress(), ["a", "b"]);
    world.set_node("new", |node| node.ready = "True".into());
    world.run(None);
    assert_eq!((world.state("a").as_str(), world.in_progress()), ("Skipped NodeGone", vec!["b", "c"]));
}

#[test]
fn a_removal_that_was_announced_or_expected_skips_the_node() {
    let mut removed = fleet(&["a", "b"], "Reboot", &json!({}));
    removed.run(None);
    removed.add_taint("a", "ToBeDeletedByClusterAutoscaler");
    let kept = fleet(&["a", "b"], "Release", &json!({"afterDrain": {"then": "KeepCordoned"}}));
    for mut world in [removed, kept] {
        world.run(None);
        world.cluster.delete_node("a");
        world.run(None);
        assert_eq!((world.state("a").as_str(), world.in_progress()), ("Skipped NodeGone", vec!["b"]));
    }
}
