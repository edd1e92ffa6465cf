//! A healthy machine stalls nothing.

use drainplan_model::api::Reboot;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::bad_updates::{watched, weekly};
use super::machines::*;
use super::ownership::{condition, reboots};
use super::work_requests::members;
use super::*;
use crate::planner::agent::{self as component, Machine, Step};

fn agent_step(world: &World, needs_reboot: bool) -> Step {
    let plan = world.plans.readable.last().map(AsRef::as_ref);
    component::next(world.cluster.node("a").unwrap(), plan, &Machine { needs_reboot, boot_id: "boot" })
}

fn decline(world: &mut World) {
    let Step::Decline(claim) = agent_step(world, false) else { panic!("the agent does not decline") };
    world.change("a", |node| _ = node.annotations.insert(names::REBOOT_DECLINED.into(), claim.into()));
}

/// Replaces the DaemonSet pod of `a` by one of a new revision, which is not Ready yet.
fn roll_out(world: &mut World) {
    let labels = Labels::new([("controller-revision-hash".into(), "2".into())]);
    world.cluster.apply_pod(Pod {
        uid: "new".into(),
        created: Some(world.now),
        ready: false,
        labels,
        ..agent("a")
    });
    world.run(None);
}

fn for_sick_nodes(after_drain: &Value) -> Value {
    json!({"repeat": "WhenNeeded", "afterDrain": after_drain,
        "nodes": {"when": [{"condition": "Hung", "for": "0s"}], "maxSignalled": 3}})
}

#[test]
fn a_node_that_was_rebooted_by_hand_is_done_and_is_no_canary() {
    let mut world = weekly(&json!({"pace": {"canary": {}}}));
    world.require_reboot("b");
    decline(&mut world);
    world.after(30);
    assert!(!world.cordoned("a") && world.announced("b"));
    assert!(world.node_status("p", "b").canary.is_some());
    assert_eq!(world.record_of("a")["result"], "NotNeeded");
}

#[test]
fn another_plan_reports_the_refusal_and_can_insist() {
    let mut world = fleet(&["a"], "Reboot", &json!({}));
    world.require_reboot("a");
    decline(&mut world);
    assert_eq!(world.state("a"), "Maintenance RebootDeclined");
    assert!(world.chat.last().unwrap().contains("afterDrain.reboot: Always"), "{:?}", world.chat);
    assert_eq!(agent_step(&world, true), Step::Wait);
    world.edit_plan("p", |plan| plan.spec.after_drain.as_mut().unwrap().reboot = Some(Reboot::Always));
    world.run(None);
    assert!(matches!(agent_step(&world, false), Step::Record(_)));
}

#[test]
fn a_controller_that_returns_late_fails_only_a_broken_node() {
    for (is_ready, state) in [(true, "Done -"), (false, "Failed MaintenanceTimedOut")] {
        let mut world = weekly(&json!({}));
        world.set_node("a", ownership::new_boot);
        world.set_pod("agent-a", |pod| (pod.ready, pod.running.since) = (is_ready, 200));
        world.after(3600);
        world.after(10);
        assert_eq!(world.state("a"), state);
    }
}

#[test]
fn a_reboot_that_an_unseen_suspension_has_held_gets_its_time() {
    for (has_begun, phase) in [(true, NodePhase::Maintenance), (false, NodePhase::Failed)] {
        let mut world = weekly(&json!({}));
        let Step::Record(begun) = agent_step(&world, true) else { panic!("the agent does not begin") };
        world.edit_plan("p", |plan| plan.metadata.generation = Some(3));
        if has_begun {
            world.set_node("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), begun.into()));
        }
        world.set_node("a", |node| node.ready = "Unknown".into());
        world.after(3600);
        assert_eq!(world.node_status("p", "a").phase, phase);
    }
}

#[test]
fn a_reboot_that_an_outdated_count_of_pods_has_held_gets_its_time() {
    let mut world = weekly(&json!({}));
    world.edit_plan("p", |plan| plan.status.as_mut().unwrap().nodes[0].pods_left = 1);
    assert_eq!(agent_step(&world, true), Step::Wait);
    world.after(3600);
    assert!(matches!(agent_step(&world, true), Step::Record(_)));
}

#[test]
fn a_rollout_holds_the_next_node_only_until_the_new_pod_is_ready() {
    let mut world = watched();
    roll_out(&mut world);
    world.require_reboot("b");
    assert!(!world.cordoned("b"));
    world.restart("agent-a");
    assert!(world.announced("b"));
}

#[test]
fn a_rollout_fails_no_canary() {
    let mut world = weekly(&json!({"pace": {"canary": {"soak": "1h"}}}));
    world.require_reboot("b");
    world.maintain("a");
    world.wait(3000);
    roll_out(&mut world);
    world.restart("agent-a");
    world.after(1800);
    assert!(world.announced("b") && !world.cordoned("a"));
}

#[test]
fn a_daemon_set_that_is_broken_everywhere_for_a_while_needs_no_person() {
    let mut returning = weekly(&json!({}));
    returning.reboot("a");
    for mut world in [watched(), returning] {
        for pod in ["agent-a", "agent-b", "agent-c"] {
            world.crash(pod);
        }
        world.after(1200);
        world.require_reboot("b");
        world.assert_stopped();
        for pod in ["agent-a", "agent-b", "agent-c"] {
            world.restart(pod);
        }
        world.after(600);
        world.after(600);
        assert!(world.announced("b") && !world.cordoned("a"));
    }
}

#[test]
fn a_removal_excuses_a_node_only_if_it_was_healthy() {
    for was_healthy in [true, false] {
        let mut world = watched();
        if !was_healthy {
            world.crash("agent-a");
        }
        world.add_taint("a", "aws-node-termination-handler/spot-itn");
        world.change("a", |node| node.ready = "Unknown".into());
        world.after(1200);
        assert_eq!(world.cordoned("a"), !was_healthy);
    }
}

#[test]
fn a_sick_node_is_drained_although_its_own_pods_crash() {
    for has_recovered in [true, false] {
        let mut world = World::new().node("a").node("b").node("spare").service("web", &["a", "b"], None);
        world.apply("p", &for_sick_nodes(&json!({"then": "KeepCordoned"})));
        world.set_node("a", condition("Hung", "True"));
        world.run(None);
        world.cluster.apply_pod(pod("web-2", "web", Some("spare")));
        if has_recovered {
            world.run(None);
        }
        world.crash("web-1");
        assert_eq!(world.status("p").moved.is_empty(), has_recovered);
        world.change("b", condition("Hung", "True"));
        assert!(world.cordoned("b"), "{}", world.awaited_by("p"));
    }
}

#[test]
fn deleting_a_plan_uncordons_no_sick_node() {
    let mut world = World::new().node("a").service("db", &["a"], Some(("maxUnavailable", 0)));
    let mut spec = for_sick_nodes(&json!({"waitFor": "Reboot"}));
    spec["pods"] = json!({"whenBlocked": "EvictOthers"});
    world.set_node("a", condition("Hung", "True"));
    world.apply("p", &spec);
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
    world.run(None);
    assert_eq!(world.cordon_mark("a", names::KEPT_CORDONED), Some("p"));
}

#[test]
fn a_new_plan_takes_the_node_of_an_order_without_a_plan() {
    let mut world = World::new().node("a").node("b");
    world.apply("wrong", &reboots());
    world.plans.readable.clear();
    world.change("a", |node| node.unschedulable = false);
    let mut world = world.service("web", &["a"], None);
    world.apply("p", &reboots());
    assert_eq!(world.evicted, ["web-0"]);
    assert!(world.announced("a") && world.cordoned("a") && !world.cordoned("b"));
}

#[test]
fn the_next_cordon_follows_the_uncordon() {
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a", "b"], &json!({})));
    for _ in 0..20 {
        let had_cordon = world.cordoned("a");
        world.step();
        assert!(!(had_cordon && world.cordoned("b")));
    }
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_delayed_reboot_asks_the_gates_again() {
    let mut world = members();
    world.apply("p", &reboots());
    world.change("a", |node| _ = node.annotations.insert(names::REBOOT_DELAYED.into(), "dpkg".into()));
    world.after(300);
    assert!(world.announced("a"));
    world.change("b", |node| node.ready = "Unknown".into());
    assert!(!world.announced("a"));
    world.after(300);
    assert!(world.cordoned("a") && world.in_progress().is_empty() && world.phase("p") == PlanPhase::Running);
    world.change("b", |node| node.ready = "True".into());
    assert!(world.announced("a"));
}

#[test]
fn a_request_that_a_gate_has_taken_back_returns_only_with_enough_time() {
    for (closed_for, returns_at_once) in [(120, true), (540, false)] {
        let mut world = members();
        world.apply("p", &reboots());
        world.change("a", |node| {
            node.annotations.insert(names::REBOOT_AGENT.into(), "agent-a".into());
            node.annotations.insert(names::REBOOT_DELAYED.into(), "dpkg".into());
        });
        world.change("b", |node| node.ready = "Unknown".into());
        world.change("a", |node| _ = node.annotations.remove(names::REBOOT_DELAYED));
        world.after(closed_for);
        world.change("b", |node| node.ready = "True".into());
        assert_eq!(world.announced("a"), returns_at_once);
        assert_eq!(world.has_warning("p", "StartedAgain"), !returns_at_once);
        world.after(60);
        world.after(300);
        assert!(world.announced("a"), "a machine has time for five minutes of reboot: {}", world.state("a"));
        assert!(!world.cordoned("b") && !world.cordoned("c"));
    }
}
