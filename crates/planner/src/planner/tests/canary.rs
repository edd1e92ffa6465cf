//! `pace.canary`.

use super::machines::*;
use super::*;

fn with_canary(wait_for: &str, nodes: i32) -> World {
    let pace = json!({"maxConcurrentNodes": 3, "canary": {"nodes": nodes, "soak": "1h"}});
    let mut world = fleet(&["a", "b", "c", "d"], wait_for, &json!({"pace": pace}));
    world.run(None);
    world
}

#[test]
fn canaries_go_alone_and_the_others_after_the_soak() {
    let mut world = with_canary("Reboot", 2);
    assert_eq!(world.in_progress(), ["a", "b"]);
    world.maintain("a");
    world.maintain("b");
    world.after(3599);
    world.assert_says(
        "why no other node starts: waits for the canary (pace.canary) b: it is observed until 2027-01-15T09:00:20Z",
    );
    assert_eq!((world.in_progress().len(), &world.status("p").idle_since), (0, &None));
    world.after(1);
    assert_eq!(world.in_progress(), ["c", "d"]);
}

#[test]
fn a_restart_begins_the_soak_anew() {
    let mut world = with_canary("Reboot", 1);
    world.maintain("a");
    world.wait(300);
    world.crash("agent-a");
    world.restart("agent-a");
    world.after(3599);
    assert!(world.in_progress().is_empty());
    world.after(1);
    assert_eq!(world.in_progress(), ["b", "c", "d"]);
}

#[test]
fn a_canary_that_does_not_stay_well_ends_the_plan() {
    let mut world = with_canary("Reboot", 1);
    world.maintain("a");
    world.wait(1800);
    world.crash("agent-a");
    world.after(600);
    assert_eq!((world.phase("p"), world.state("a").as_str()), (PlanPhase::Failed, "Failed CanaryFailed"));
    world.assert_says("pod shop/agent-a is not Ready (CrashLoopBackOff, 1 restart)");
    assert!(world.cordoned("a") && world.marks("a").contains_key(names::LEFT_CORDONED));
    world.assert_says("The node was left cordoned");
    assert!(!world.changes.iter().any(|(node, change)| node != "a" && change.is_claim()));
}

#[test]
fn another_node_replaces_a_canary_only_if_an_autoscaler_removed_it() {
    for (is_announced, next) in [(true, vec!["b"]), (false, vec![])] {
        let mut world = with_canary("Reboot", 1);
        world.maintain("a");
        if is_announced {
            world.add_taint("a", "karpenter.sh/disrupted");
            world.run(None);
        }
        world.cluster.delete_node("a");
        world.after(3600);
        assert_eq!(world.in_progress(), next);
    }
}

#[test]
fn only_the_time_counts_for_a_deleted_canary() {
    let mut world = with_canary("Deletion", 1);
    world.cluster.delete_node("a");
    world.run(None);
    world.after(3599);
    assert!(world.in_progress().is_empty());
    world.after(1);
    assert_eq!(world.in_progress(), ["b", "c", "d"]);
}

#[test]
fn a_node_with_a_broken_pod_is_no_canary_while_there_are_others() {
    let mut world = fleet(&["a", "b"], "Reboot", &json!({"pace": {"canary": {}}}));
    world.crash("agent-a");
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_canary_without_a_record_keeps_its_time() {
    let mut world = with_canary("Reboot", 1);
    world.maintain("a");
    world.wait(1800);
    world.change("a", |node| _ = node.annotations.remove(names::MAINTENANCE));
    world.after(1799);
    assert!(world.in_progress().is_empty());
    world.after(1);
    assert_eq!(world.in_progress(), ["b", "c", "d"]);
}

#[test]
fn a_canary_keeps_autoscalers_away_until_it_has_passed_or_its_plan_is_deleted() {
    for is_deleted in [false, true] {
        let mut world = with_canary("Reboot", 1);
        world.maintain("a");
        world.after(3500);
        let marks = world.marks("a");
        assert!(marks.contains_key(names::DO_NOT_DISRUPT) && marks.contains_key(names::SCALE_DOWN_DISABLED));
        assert!(!world.cordoned("a") && !world.claimed("a"));
        assert_eq!(world.cluster.node("a").unwrap().labels.get(names::NO_REMEDIATION), None);
        if is_deleted {
            let now = k8s_openapi::apimachinery::pkg::apis::meta::v1::Time(world.now);
            world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(now));
            world.step();
            assert!(world.plans.readable[0].metadata.finalizers.is_some());
        }
        world.after(if is_deleted { 0 } else { 100 });
        assert!(world.marks("a").is_empty());
    }
}

#[test]
fn three_lost_canaries_stall_the_plan() {
    for changes_spec in [true, false] {
        let mut world = with_canary("Reboot", 1);
        for node in ["a", "b", "c"] {
            assert_eq!(world.in_progress(), [node]);
            // One of them is removed during its maintenance.
            if node != "b" {
                world.maintain(node);
            }
            world.add_taint(node, "karpenter.sh/disrupted");
            world.run(None);
            world.cluster.delete_node(node);
            world.run(None);
        }
        assert_eq!(world.status("p").stalled_reason(), Some("AllBlocked"));
        world.assert_says("no canary has passed: a, b and c were deleted before the end of pace.canary.soak");
        if changes_spec {
            world.edit_plan("p", |plan| plan.metadata.generation = Some(2));
        }
        world.after(60);
        let expected = if changes_spec { "Maintenance -" } else { "Failed AwaitingCanary" };
        assert_eq!(world.state("d"), expected);
    }
}

#[test]
fn the_first_node_of_routine_work_goes_alone_until_it_is_back() {
    for wait_for in ["Reboot", "Upgrade"] {
        let mut world = fleet(&["a", "b", "c", "d"], wait_for, &json!({"pace": {"maxConcurrentNodes": 3}}));
        world.run(None);
        world.reboot("a");
        world.after(60);
        assert_eq!(world.in_progress(), ["a"]);
        world.restart("agent-a");
        world.after(10);
        assert_eq!(world.in_progress(), ["b", "c", "d"]);
    }
}

#[test]
fn a_bad_update_reaches_only_the_first_node() {
    let mut world = fleet(&["a", "b", "c", "d"], "Reboot", &json!({"pace": {"maxConcurrentNodes": "100%"}}));
    world.run(None);
    world.set_node("a", |node| node.ready = "Unknown".into());
    world.after(600);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
    assert!(!world.changes.iter().any(|(node, change)| node != "a" && change.is_claim()));
}

#[test]
fn only_routine_work_has_a_canary_by_default_and_zero_nodes_switch_it_off() {
    let faults = json!({"when": [{"condition": "Hung", "for": "0s"}], "maxSignalled": 2});
    for (wait_for, mut changes, at_once) in [
        ("Nothing", json!({"afterDrain": {"then": "Uncordon"}, "jobs": {"maintenance": "update"}}), 1),
        ("Reboot", json!({"pace": {"canary": {"nodes": 0}}}), 2),
        ("Reboot", json!({"nodes": faults}), 2),
        ("Release", json!({}), 2),
        ("Deletion", json!({}), 2),
    ] {
        changes["pace"]["maxConcurrentNodes"] = json!(2);
        let mut world = fleet(&["a", "b"], wait_for, &changes).node("spare");
        world.add_label("spare", "pool", "spare");
        if changes.get("nodes").is_some() {
            world.set_node("a", ownership::condition("Hung", "True"));
            world.set_node("b", ownership::condition("Hung", "True"));
        }
        world.run(None);
        world.after(1);
        assert_eq!(world.in_progress().len(), at_once, "{wait_for} {changes}");
    }
}
