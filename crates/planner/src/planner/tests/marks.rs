//! The marks for other programs on a node in maintenance.

use super::machines::*;
use super::*;

/// Returns the marks of a node with their values.
fn marks_of(world: &World, node: &str) -> Vec<String> {
    let node = world.cluster.node(node).unwrap();
    let all = node.annotations.iter().chain(node.labels.iter());
    let marks = all.filter(|(key, _)| !key.starts_with(names::PREFIX) && &***key != "pool");
    marks.map(|(key, value)| format!("{}={value}", key.split('/').next_back().unwrap())).collect()
}

#[test]
fn only_our_marks_are_removed_in_every_ending() {
    let endings: [&dyn Fn(&mut World); 4] = [
        &|world| world.maintain("a"),
        &|world| world.after(600),
        &|world| {
            world.edit_plan("p", |plan| {
                plan.metadata.deletion_timestamp = plan.metadata.creation_timestamp.clone();
            });
        },
        &|world| {
            world.plans.readable.clear();
            world.set_node("a", |node| drop(node.annotations.remove(names::CLAIM)));
        },
    ];
    for (number, end) in endings.into_iter().enumerate() {
        let mut world = fleet(&["a"], "Reboot", &json!({}));
        world.set_node("a", |node| {
            node.annotations.insert(names::DO_NOT_DISRUPT.into(), "true".into());
            node.annotated = true;
        });
        world.run(None);
        let all = ["scale-down-disabled=true", "do-not-disrupt=true", "exclude-from-remediation=true"];
        assert_eq!(marks_of(&world, "a"), all);
        end(&mut world);
        world.after(600);
        if matches!(number, 1 | 2) {
            assert_eq!(marks_of(&world, "a"), all[..2], "a failed node keeps autoscalers away");
            world.change("a", |node| node.unschedulable = false);
        }
        assert_eq!(marks_of(&world, "a"), ["do-not-disrupt=true"], "ending {number}");
        assert!(!world.marks("a").contains_key(names::MARKS));
    }
}

#[test]
fn a_mark_that_somebody_removes_is_not_set_again() {
    let mut world = fleet(&["a"], "Release", &json!({}));
    world.run(None);
    world.set_node("a", |node| drop(node.annotations.remove(names::SCALE_DOWN_DISABLED)));
    world.run(None);
    assert_eq!(marks_of(&world, "a"), ["do-not-disrupt=true", "exclude-from-remediation=true"]);
}

#[test]
fn the_node_leaves_the_load_balancers_before_it_is_handed_over() {
    let mut world = fleet(&["a"], "Deletion", &json!({"afterDrain": {"leaveLoadBalancers": "30s"}}));
    world.run(None);
    assert_eq!(marks_of(&world, "a"), ["exclude-from-external-load-balancers=true"]);
    assert_eq!(world.decide().wake_at, Some(START + SignedDuration::from_secs(30)));
    world.after(29);
    assert_eq!(
        (world.state("a").as_str(), world.announced("a")),
        ("Maintenance LeavingLoadBalancers", false)
    );
    world.after(1);
    assert!(world.announced("a"));
}
