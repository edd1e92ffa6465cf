//! A repeating plan after a failed maintenance.

use drainplan_model::api::condition;

use super::machines::*;
use super::*;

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
        "a failed its maintenance on kubelet v1.38.0 (before: v1.37.2): pod shop/agent-a is not Ready (CrashLoopBackOff, 1 restart). The \
         node is cordoned. The failure ends by itself when the node has been healthy for ten minutes. Read its log: kubectl logs \
         pod/agent-a -n shop --all-containers. If the update is bad, roll it back on all nodes. After any reboot by hand, run: kubectl \
         drainplan retry p --now"
    );
}

#[test]
fn the_wait_ends_when_the_node_is_back_and_not_between_two_crashes() {
    let mut world = failed();
    world.restart("agent-a");
    world.after(5);
    world.crash("agent-a");
    world.restart("agent-a");
    world.after(599);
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
fn the_failure_of_an_earlier_release_ends_by_its_own_rule() {
    let mut world = failed_with(&json!({"canary": {"soak": "5m"}}));
    let mut record = world.record_of("a");
    let released = json!({"version": null, "state": "Ended", "lastFailure": null, "soaks": null,
        "failure": {"state": null, "retried": false, "kind": null, "workDone": null, "bootID": null, "recoversAfter": "PT10S"}});
    json_patch::merge(&mut record, &released);
    world.change("a", |node| {
        node.annotations.insert(names::MAINTENANCE.into(), record.to_string().into());
    });
    world.restart("agent-a");
    world.after(200);
    world.crash("agent-a");
    world.restart("agent-a");
    world.after(299);
    assert_eq!(world.status("p").run, Some(1));
    world.after(1);
    assert_eq!(world.status("p").run, Some(2));
}
