//! An ordered reboot: when it is given, what it outlives, and what the agent makes of it.

use drainplan_explain::memory::JobView;
use drainplan_model::api::{JobStep, WaitFor};
use drainplan_model::cluster::Taint;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::ownership::{condition, new_boot, reboots};
use super::*;
use crate::planner::agent::{self, Machine, Step};

/// The plan `p` has ordered the reboot of `a`, and `b` is next.
fn ordered() -> World {
    let mut world = World::new().node("b");
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.apply("p", &reboots());
    assert!(world.announced("a") && agent_reboots(&world));
    world
}

pub(super) fn members() -> World {
    let mut world = World::new();
    for name in ["a", "b", "c"] {
        world.add_label(name, "node-role.kubernetes.io/control-plane", "true");
    }
    world
}

fn agent_step(world: &World, needs_reboot: bool, boot_id: &str) -> Step {
    let plan = world.plans.readable.first().map(AsRef::as_ref);
    agent::next(world.cluster.node("a").unwrap(), plan, &Machine { needs_reboot, boot_id })
}

fn agent_reboots(world: &World) -> bool {
    matches!(agent_step(world, true, "boot"), Step::Record(_) | Step::Reboot)
}

fn delete(world: &mut World) {
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
}

fn delete_by_force(world: &mut World) {
    world.plans.readable.remove(0);
}

fn deselect(world: &mut World) {
    world.set_node("a", |node| node.labels = node.labels.with("pool", None));
}

fn wait_for_nothing(world: &mut World) {
    world.edit_plan("p", |plan| plan.spec.after_drain.as_mut().unwrap().wait_for = Some(WaitFor::Nothing));
}

fn suspend(world: &mut World, suspend: bool) {
    world.edit_plan("p", |plan| plan.spec.suspend = suspend);
    world.run(None);
}

fn has_finalizer(world: &World) -> bool {
    world.plans.readable[0].metadata.finalizers.is_some()
}

#[test]
fn an_order_keeps_cordon_and_slot_until_the_node_is_back() {
    for disturb in [delete, deselect, wait_for_nothing] {
        let mut world = ordered();
        disturb(&mut world);
        world.after(540);
        assert!(world.cordoned("a") && has_finalizer(&world) && agent_reboots(&world));
        assert!(world.status("p").nodes.iter().all(|node| node.name == "a"));
        world.change("a", new_boot);
        assert!(!world.cordoned("a") && world.marks("a").is_empty());
    }
}

#[test]
fn an_order_that_reaches_its_deadline_leaves_the_node_cordoned() {
    for disturb in [|_: &mut World| {}, delete, delete_by_force, deselect, wait_for_nothing] {
        let mut world = ordered();
        disturb(&mut world);
        world.after(600);
        assert_eq!(world.cordon_mark("a", names::LEFT_CORDONED), Some("p"));
        assert!(!world.claimed("a") && !world.announced("a") && !world.claimed("b"));
    }
}

#[test]
fn a_plan_that_is_deleted_during_the_reboot_waits_for_the_node() {
    let mut world = ordered();
    delete(&mut world);
    world.change("a", |node| node.ready = "Unknown".into());
    let message = world.condition_message("Ready");
    assert!(message.starts_with("the plan is deleted when node a is back"), "{message}");
    world.change("a", |node| (node.ready, node.boot_id) = ("True".into(), "new".into()));
    assert!(!world.cordoned("a") && !has_finalizer(&world));
}

#[test]
fn an_ordered_member_counts_as_down() {
    for disturb in [delete, delete_by_force, deselect, wait_for_nothing] {
        let mut world = members();
        world.apply("p", &reboots());
        world.apply(
            "q",
            &json!({"nodes": {"selector": null, "names": ["b"]}, "afterDrain": {"waitFor": "Reboot"}}),
        );
        disturb(&mut world);
        for minutes in [1, 9] {
            world.after(60 * minutes);
            assert!(world.cordoned("a") && !world.claimed("b") && !world.claimed("c"));
        }
    }
}

#[test]
fn an_uncordon_ends_the_wait_of_a_deletion_but_not_the_order() {
    let mut world = ordered();
    delete(&mut world);
    world.change("a", |node| node.unschedulable = false);
    assert!(!has_finalizer(&world) && !world.announced("a"));
    delete_by_force(&mut world);
    world.apply("q", &json!({"afterDrain": {"waitFor": "Upgrade"}}));
    assert!(!world.cordoned("a") && !world.cordoned("b"), "the order uses the only slot");
    let message = &world.status("q").conditions[0].message;
    assert!(
        message.contains("its deadline at 2027-01-15T08:10:01Z") && !message.contains("held by"),
        "{message}"
    );
    world.change("a", new_boot);
    assert!(world.announced("a") || world.announced("b"));
}

#[test]
fn a_node_whose_job_has_lost_its_plan_stays_cordoned() {
    let mut world = World::new().node("a");
    world.apply("p", &json!({"jobs": {"maintenance": "update"}}));
    assert_eq!(world.running(), [("a", JobStep::Maintenance)]);
    delete_by_force(&mut world);
    world.run(None);
    assert_eq!(world.cordon_mark("a", names::LEFT_CORDONED), Some("p"));
}

#[test]
fn the_agent_needs_no_controller_to_see_an_uncordon_or_a_stop() {
    let mut world = ordered();
    world.set_node("a", |node| node.unschedulable = false);
    assert!(!agent_reboots(&world));
    world.set_node("a", |node| node.unschedulable = true);
    assert!(!agent_reboots(&world), "pods may have arrived meanwhile");
    world.run(None);
    assert!(agent_reboots(&world));
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    assert!(!agent_reboots(&world));
}

#[test]
fn the_agent_waits_for_pods_that_have_arrived() {
    let mut world = ordered().service("db", &["a"], None);
    world.run(None);
    assert!(!agent_reboots(&world));
}

#[test]
fn a_machine_that_needs_no_reboot_gets_one_only_on_request() {
    let mut world = ordered();
    assert!(matches!(agent_step(&world, false, "boot"), Step::Decline(_)));
    world.edit_plan("p", |plan| {
        plan.spec.after_drain.as_mut().unwrap().reboot = Some(drainplan_model::api::Reboot::Always);
    });
    let Step::Record(record) = agent_step(&world, false, "boot") else { panic!("the record comes first") };
    world.change("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), record.into()));
    assert_eq!(agent_step(&world, false, "boot"), Step::Reboot);
    assert_eq!(agent_step(&world, false, "boot+"), Step::Wait);
}

#[test]
fn the_status_says_what_delays_a_reboot() {
    let mut world = ordered();
    world.change("a", |node| {
        _ = node.annotations.insert(names::REBOOT_DELAYED.into(), "dpkg\u{1b} works".into());
    });
    world.after(10);
    world.assert_says("the reboot is delayed: dpkg<U+001B> works");
    world.change("a", new_boot);
    assert!(!world.cluster.node("a").unwrap().annotations.contains_key(names::REBOOT_DELAYED));
}

#[test]
fn the_agent_acts_once_on_an_order() {
    let mut world = ordered();
    let Step::Record(record) = agent_step(&world, true, "boot") else { panic!("the record comes first") };
    world.change("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), record.into()));
    assert_eq!(agent_step(&world, true, "boot"), Step::Reboot);
    assert_eq!(
        agent_step(&world, true, "boot+"),
        Step::Wait,
        "the kubelet has not reported the new boot yet"
    );
    world.set_node("a", new_boot);
    assert_eq!(agent_step(&world, true, "boot+"), Step::Wait);
    assert_eq!(agent_step(&world, false, "boot+"), Step::Label(false));
}

#[test]
fn the_agent_does_not_disturb_other_maintenance() {
    let mut world = World::new().node("a");
    assert_eq!([false, true].map(|needs| agent_step(&world, needs, "boot")), [Step::Wait, Step::Label(true)]);
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.apply("p", &json!({"afterDrain": {"waitFor": "Release"}}));
    assert!(world.announced("a") && !agent_reboots(&world));
    let mut world = ordered();
    world.edit_plan("p", |plan| plan.metadata.uid = Some("another".to_owned()));
    assert!(!agent_reboots(&world));
    delete_by_force(&mut world);
    assert!(!agent_reboots(&world));
}

#[test]
fn an_uncordon_withdraws_the_label_and_keeps_the_slot() {
    for is_rebooted in [true, false] {
        let mut world = ordered();
        world.change("a", |node| node.unschedulable = false);
        assert!(!world.announced("a") && !world.claimed("b"));
        if is_rebooted {
            world.change("a", new_boot);
        } else {
            world.after(600);
        }
        assert_eq!(
            world.node_status("p", "a").reason.as_deref(),
            (!is_rebooted).then_some("UncordonedByHand")
        );
        assert!(!world.cordoned("a") && world.marks("a").is_empty() && world.announced("b"));
    }
}

#[test]
fn a_suspension_is_a_pause() {
    for minutes in [9, 60] {
        let mut world = ordered();
        suspend(&mut world, true);
        world.after(60 * minutes);
        assert!(world.cordoned("a") && !world.announced("a"));
        suspend(&mut world, false);
        world.after(540);
        assert!(world.announced("a"), "the reboot gets its whole time");
        world.change("a", new_boot);
        world.change("b", new_boot);
        assert!(world.phase("p") == PlanPhase::Completed && !world.cordoned("a"));
    }
}

#[test]
fn a_resumed_plan_does_not_pass_a_node_that_has_died_of_its_order() {
    let mut world = ordered();
    suspend(&mut world, true);
    world.after(600);
    world.assert_says(
        "kubectl drainplan resume p; a stays cordoned, because its requested maintenance has no result",
    );
    world.change("a", |node| node.ready = "Unknown".into());
    suspend(&mut world, false);
    assert!(!world.claimed("b"));
    world.change("a", |node| node.unschedulable = false);
    world.after(10);
    assert!(world.announced("b"));
}

#[test]
fn an_uncordon_does_not_cancel_a_reboot_that_the_agent_has_asked_for() {
    let mut world = ordered();
    let Step::Record(record) = agent_step(&world, true, "boot") else { panic!("the record comes first") };
    world.change("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), record.into()));
    world.change("a", |node| node.unschedulable = false);
    world.after(600);
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("MaintenanceTimedOut"));
    assert!(!world.claimed("b"));
}

#[test]
fn the_label_passes_the_gate_of_the_control_plane() {
    let mut world = members();
    world.apply("p", &json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "30s"}}));
    world.change("b", |node| node.ready = "False".into());
    world.after(60);
    assert!(!world.announced("a"));
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("ControlPlaneAtRisk"));
    world.change("b", |node| node.ready = "True".into());
    assert!(world.announced("a"));
}

#[test]
fn a_gate_that_opens_late_leaves_the_machine_enough_time() {
    for (closed_for, minutes_left) in [(4, 6), (9, 10), (10, 10)] {
        let mut world = members();
        world.apply("p", &json!({"afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "30s"}}));
        world.change("b", |node| node.ready = "False".into());
        world.wait(closed_for * 60);
        world.change("b", |node| node.ready = "True".into());
        let opened = world.now;
        world.after(60);
        let order =
            crate::planner::maintenance::request::WorkRequest::on(world.cluster.node("a").unwrap()).unwrap();
        assert_eq!(order.deadline.duration_since(opened).as_mins(), minutes_left, "{closed_for}");
        assert_eq!(world.has_warning("p", "StartedAgain"), closed_for > 5, "{closed_for}");
    }
}

#[test]
fn a_plan_does_not_wait_for_a_reboot_that_another_plan_has_done() {
    let mut world = ordered();
    let when = json!({"when": [{"label": names::REBOOT_REQUIRED}]});
    world.apply(
        "weekly",
        &json!({"repeat": "WhenNeeded", "nodes": when, "afterDrain": {"waitFor": "Reboot"}}),
    );
    world.change("a", new_boot);
    assert!(!world.cordoned("a") && world.status("weekly").stalled_reason().is_none());
}

#[test]
fn a_node_is_back_only_when_it_can_take_pods() {
    let taint = |key: &str| Taint { key: key.into(), effect: "NoSchedule".into(), ..Taint::default() };
    for obstacle in ["NetworkUnavailable", "readiness.k8s.io/NetworkReady", "node.cilium.io/agent-not-ready"]
    {
        let mut world = World::new();
        world.set_node("a", |node| node.taints.push(taint("readiness.k8s.io/older")));
        world.apply("p", &reboots());
        if obstacle.contains('/') {
            world.set_node("a", |node| node.taints.push(taint(obstacle)));
        } else {
            world.set_node("a", condition(obstacle, "True"));
        }
        world.change("a", new_boot);
        assert!(world.cordoned("a") && world.condition_message("Ready").contains(obstacle));
        world.set_node("a", condition(obstacle, "False"));
        world.change("a", |node| node.taints.truncate(1));
        assert_eq!(world.phase("p"), PlanPhase::Completed);
    }
}

#[test]
fn a_canary_without_a_network_does_not_pass() {
    let mut world = World::new().node("a").node("b");
    world.apply("p", &json!({"afterDrain": {"waitFor": "Reboot"}, "pace": {"canary": {"soak": "1m"}}}));
    world.change("a", new_boot);
    world.change("a", condition("NetworkUnavailable", "True"));
    world.after(660);
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("CanaryFailed"));
    assert!(world.cordoned("a") && !world.claimed("b"));
}

#[test]
fn a_second_boot_gives_a_warning() {
    let mut world = ordered();
    world.set_node("a", |node| node.ready = "False".into());
    for is_second in [false, true] {
        world.change("a", new_boot);
        assert_eq!(world.has_warning("p", "RebootedAgain"), is_second);
    }
}

#[test]
fn a_reboot_soon_after_the_uncordon_ends_the_run() {
    for (minutes, ends) in [(2, true), (11, false)] {
        let mut world = World::new().node("a").node("b");
        world.apply("p", &json!({"jobs": {"maintenance": "update"}, "pace": {"soak": "1h"}}));
        world.ends(JobStep::Maintenance, JobView::Succeeded);
        world.after(60 * minutes);
        world.change("a", new_boot);
        assert_eq!((world.phase("p") == PlanPhase::Failed, world.cordoned("a")), (ends, ends));
        assert_eq!(world.condition_message("Ready").contains("waitFor: Reboot"), ends);
    }
}

#[test]
fn an_order_with_a_distant_deadline_does_not_hold_a_plan_in_silence() {
    let mut world = World::new().node("a").node("b");
    let order = json!({"claim": "gone/uid/1/x", "kind": "Reboot", "deadline": "2100-01-01T00:00:00Z"});
    world.set_node("a", |node| _ = node.annotations.insert(names::ORDER.into(), order.to_string().into()));
    world.apply("p", &reboots());
    world.after(60);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
    assert!(world.message_of("b").contains("request to maintain node a"));
}

#[test]
fn no_plan_uncordons_a_node_whose_recorded_reboot_is_overdue() {
    let mut world = ordered();
    let Step::Record(record) = agent_step(&world, true, "boot") else { panic!("the record comes first") };
    world.change("a", |node| _ = node.annotations.insert(names::REBOOTING.into(), record.into()));
    world.after(600);
    for (name, stays) in [("before", true), ("after", false)] {
        world.apply(name, &json!({"nodes": {"selector": null, "names": ["a"]}}));
        assert_eq!(world.cordoned("a"), stays);
        world.change("a", new_boot);
    }
}

#[test]
fn a_broken_node_that_has_registered_again_unseen_is_left_cordoned() {
    let mut world = ordered();
    world.cluster.delete_node("a");
    world.set_node("a", |node| (node.uid, node.ready) = ("new".into(), "False".into()));
    world.after(3600);
    assert_eq!(world.cordon_mark("a", names::LEFT_CORDONED), Some("p"));
}

fn step_with_orphaned_claim(world: &mut World) {
    let claim = "gone/uid-gone/1/2027-01-15T08:00:00Z";
    world.set_node("a", |node| _ = node.annotations.insert(names::CLAIM.into(), claim.into()));
    world.step();
}

#[test]
fn a_claim_that_cannot_be_removed_is_reported_and_fails_the_node() {
    let mut world = World::new().node("a").plan("p", &machines::fleet_plan("Reboot", &json!({})));
    for phase in [NodePhase::Draining, NodePhase::Failed] {
        for _ in 0..6 {
            step_with_orphaned_claim(&mut world);
            world.wait(1);
        }
        let node = world.node_status("p", "a");
        assert_eq!(node.phase, phase);
        assert!(node.message.as_ref().unwrap().contains("the reservation of gone"), "{node:?}");
        world.wait(60);
    }
}

#[test]
fn a_node_does_not_start_again_while_the_claim_of_a_deleted_plan_lingers() {
    let mut world = World::new().node("a").plan("p", &machines::fleet_plan("Reboot", &json!({})));
    let mut starts = Vec::new();
    for _ in 0..6 {
        step_with_orphaned_claim(&mut world);
        world.wait(1);
        let nodes =
            world.plans.readable.iter().flat_map(|plan| &plan.status).flat_map(|status| &status.nodes);
        starts.extend(nodes.filter_map(|node| node.started_at.clone()));
    }
    assert!(starts.len() > 2 && starts.first() == starts.last(), "{starts:?}");
    world.run(None);
    assert!(world.announced("a"));
}
