//! A repeating plan after a failed maintenance.

use super::machines::*;
use super::*;
use crate::api::condition;

/// The first run has failed at node `a`, and the next window is open.
fn failed(is_broken: bool) -> World {
    let spec = json!({"repeat": "EachWindow", "windows": [{"schedule": "0 * * * *", "duration": "30m"}]});
    let mut world = fleet(&["a", "b"], "Reboot", &spec);
    while world.status_of("p").is_none_or(|status| status.nodes[0].phase != NodePhase::Maintenance) {
        world.step();
    }
    if !is_broken {
        world = world.service("late", &["a"], None);
    }
    world.run(None);
    if is_broken {
        world.reboot("a");
        world.crash("agent-a");
    } else {
        // The pod keeps the plan from ordering the reboot, so the node is uncordoned at its deadline.
        assert!(!world.announced("a"));
    }
    world.after(600);
    assert_eq!(world.cordoned("a"), is_broken);
    if !is_broken {
        world.set_node("a", |node| node.ready = "Unknown".into());
        world.run(None);
        assert!(!world.cordoned("a"), "it may recover before the next window");
    }
    world.after(3000);
    assert_eq!((world.status("p").run, world.status("p").stalled_reason()), (Some(1), Some("NodeNotBack")));
    assert!(world.cordoned("a") && !world.cordoned("b"));
    world
}

#[test]
fn the_message_names_the_pod_and_the_ways_out() {
    assert_eq!(
        failed(true).condition_message(condition::STALLED),
        "node a is not back from its maintenance: pod shop/agent-a is not Ready (CrashLoopBackOff, 1 restart). No run starts \
         until the node is back, deleted, or uncordoned by hand (kubectl uncordon a)"
    );
}

#[test]
fn the_wait_ends_when_the_node_is_back_and_not_between_two_crashes() {
    let mut world = failed(true);
    world.restart("agent-a");
    world.after(5);
    world.crash("agent-a");
    world.restart("agent-a");
    world.after(9);
    assert_eq!(world.status("p").run, Some(1));
    world.after(1);
    assert_eq!(world.status("p").run, Some(2));
}

#[test]
fn the_wait_ends_when_a_person_deletes_or_uncordons_the_node() {
    for is_broken in [true, false] {
        let mut world = failed(is_broken);
        world.cluster.delete_node("a");
        world.run(None);
        assert_eq!(world.in_progress(), ["b"]);

        let mut world = failed(is_broken);
        world.set_node("a", |node| node.unschedulable = false);
        world.run(None);
        assert_eq!((world.status("p").run, world.in_progress().len()), (Some(2), 1));
    }
}
