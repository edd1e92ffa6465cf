//! A repeating plan after a failed maintenance.

use super::machines::*;
use super::*;
use crate::api::condition;

/// The first run has failed at node `a`, and the next window is open.
fn failed() -> World {
    failed_with(&json!({}))
}

fn failed_with(pace: &Value) -> World {
    let spec = json!({"repeat": "EachWindow", "pace": pace, "windows": [{"schedule": "0 * * * *", "duration": "30m"}]});
    let mut world = fleet(&["a", "b"], "Reboot", &spec);
    world.run(None);
    world.reboot("a");
    world.crash("agent-a");
    world.after(600);
    world.after(3000);
    assert_eq!((world.status("p").run, world.status("p").stalled_reason()), (Some(1), Some("NodeNotBack")));
    assert!(world.cordoned("a") && !world.cordoned("b"));
    world
}

#[test]
fn the_message_names_the_pod_and_the_ways_out() {
    assert_eq!(
        failed().condition_message(condition::STALLED),
        "the maintenance of node a by plan p has failed (pod shop/agent-a is not Ready (CrashLoopBackOff, 1 restart)), and might \
         break the next node too. The plan also goes on if the node recovers by itself. After a change of the spec, the plan may try \
         only this node again. Correct the cause first. Then retry the node (kubectl drainplan retry p), delete it, or accept it as \
         it is (kubectl uncordon a)"
    );
}

#[test]
fn the_wait_ends_when_the_node_is_back_and_not_between_two_crashes() {
    let mut world = failed();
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
    let mut world = failed();
    world.cluster.delete_node("a");
    world.run(None);
    assert_eq!(world.in_progress(), ["b"]);

    let mut world = failed();
    world.set_node("a", |node| node.unschedulable = false);
    world.run(None);
    assert_eq!((world.status("p").run, world.in_progress().len()), (Some(2), 1));
}

#[test]
fn a_failed_canary_has_recovered_only_after_its_soak() {
    let mut world = failed_with(&json!({"canary": {"soak": "5m"}}));
    world.restart("agent-a");
    world.after(200);
    world.crash("agent-a");
    world.restart("agent-a");
    world.after(299);
    assert_eq!(world.status("p").run, Some(1));
    world.after(1);
    assert_eq!(world.status("p").run, Some(2));
}
