//! Which nodes are patched, and why not the others?

use super::machines::fleet;
use super::rehearsal::weekly;
use super::*;
use crate::planner::{Audit, NodeReport};

const DAY: i64 = 24 * 3600;

pub(super) fn report(world: &World, node: &str) -> NodeReport {
    let plans: Vec<DrainPlan> = world.plans.readable.iter().map(|plan| DrainPlan::clone(plan)).collect();
    Audit::new(Some(&plans), world.now).with_agents(&world.cluster).report(world.cluster.node(node).unwrap())
}

fn needing(nodes: &[&str], changes: &Value) -> World {
    let mut world = weekly(changes);
    for node in nodes {
        world.add_label(node, names::REBOOT_REQUIRED, "true");
    }
    world.run(None);
    world
}

#[test]
fn a_need_has_its_window_and_a_node_without_an_agent_is_unknown() {
    let mut world = needing(&["a"], &json!({}));
    world.set_node("c", |node| node.annotations.clear());
    let nodes = ["a", "b", "c"].map(|node| report(&world, node));
    assert_eq!(nodes.each_ref().map(|node| node.needed), [Some(true), Some(false), None]);
    assert!(nodes[0].next_window > Some(world.now) && nodes[0].last_maintenance.is_none());
    let limit = SignedDuration::from_secs(14 * DAY);
    assert!(!nodes[0].is_overdue(limit, world.now));
    assert_eq!(nodes.map(|node| node.is_overdue(limit, world.now + limit * 2)), [true, false, true]);
}

#[test]
fn a_failure_keeps_the_age_of_the_need_and_the_last_success() {
    let mut world = needing(&["a"], &json!({"windows": null}));
    world.maintain("a");
    let success = report(&world, "a").last_success;
    assert!(success.is_some());
    world.after(7 * DAY);
    for node in ["a", "b"] {
        world.add_label(node, names::REBOOT_REQUIRED, "true");
    }
    world.run(None);
    let since = report(&world, "a").needed_since;
    world.set_node("a", |node| node.ready = "Unknown".into());
    world.after(DAY);
    assert_eq!(report(&world, "b").blocker.unwrap().reason, "PlanStopped");

    let plans = std::mem::take(&mut world.plans.readable);
    let failed = report(&world, "a");
    assert_eq!((failed.needed_since, failed.last_success), (since, success));
    assert_eq!(failed.last_maintenance.unwrap().result, "Failed");
    assert_eq!(failed.blocker.unwrap().reason, "NeedsRepair");
    assert_eq!(report(&world, "b").blocker.unwrap().reason, "NoPlan");

    world.plans.readable = plans;
    world.set_node("a", |node| node.unschedulable = false);
    world.after(10);
    assert_eq!(report(&world, "a").needed_since, since);
}

#[test]
fn a_node_whose_need_begins_during_a_run_is_not_next_at_once() {
    let mut world = needing(&["a"], &json!({"windows": null}));
    world.add_label("b", names::REBOOT_REQUIRED, "true");
    world.after(1);
    assert_eq!(report(&world, "b").blocker.unwrap().reason, "AwaitingSlot");
}

#[test]
fn the_nodes_that_a_run_has_just_maintained_share_one_warning() {
    let mut world = needing(&["a", "b"], &json!({"windows": null}));
    world.maintain("a");
    for _ in 0..60 {
        if world.in_progress() != ["b"] {
            world.after(60);
        }
    }
    world.maintain("b");
    world.after(3600);
    for node in ["a", "b"] {
        world.add_label(node, names::REBOOT_REQUIRED, "true");
    }
    world.after(1);
    let [a, b] = ["a", "b"].map(|node| report(&world, node).blocker.unwrap());
    assert!(a.reason == "AwaitingRetry" && !a.problem.is_error(), "{a:?}");
    assert_eq!(a.problem, b.problem);
}

#[test]
fn a_new_plan_takes_the_age_of_a_need_from_the_agent() {
    let mut world = weekly(&json!({}));
    let since = world.now;
    world.after(3600);
    world.set_node("a", |node| {
        node.annotations.insert(names::REBOOT_REQUIRED_SINCE.into(), since.to_string().into());
    });
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.run(None);
    assert_eq!(world.status("p").needs.as_ref().unwrap().nodes[0].since.0, since);
}

#[test]
fn a_component_that_does_not_work_gives_no_answer() {
    let mut world = weekly(&json!({}));
    world.apply(
        "upgrade",
        &json!({"repeat": "WhenNeeded", "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": "v1.37.2"}}),
    );
    world.crash("agent-a");
    world.change("b", |node| node.ready = "Unknown".into());
    assert_eq!(["a", "b", "c"].map(|node| report(&world, node).needed), [None, None, Some(false)]);
}

#[test]
fn a_plan_for_upgrades_does_not_answer_for_reboots() {
    let spec = json!({"repeat": "WhenNeeded", "afterDrain": {"kubeletVersion": "v1.38.0"}});
    let mut world = super::machines::fleet(&["a"], "Upgrade", &spec);
    world.wait(30 * DAY);
    world.run(None);
    world.set_version("a", "v1.38.0");
    world.after(1);
    world.after(60);
    let node = report(&world, "a");
    assert!(node.last_success.is_some() && node.needed.is_none(), "{node:?}");
    assert!(node.is_overdue(SignedDuration::from_secs(14 * DAY), world.now));
}

#[test]
fn a_node_without_a_plan_is_a_warning_and_a_missing_plan_an_error() {
    let unplanned = |world: &World, requires_plan| {
        let plans = world.plans.readable.iter().map(AsRef::as_ref);
        let problem = crate::planner::Unplanned::of(&world.cluster, plans, requires_plan).problem();
        problem.map(|it| (it.is_error(), it.nodes.join(" ")))
    };
    let mut world = needing(&["a", "b"], &json!({}));
    assert_eq!(unplanned(&world, true), None);
    world.add_label("b", "pool", "other");
    assert_eq!(unplanned(&world, true), Some((false, "b".to_owned())));
    for other in [
        json!({"nodes": {"when": [{"condition": "Hung"}]}}),
        json!({"nodes": {"when": null}, "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": "v1.38.0"}}),
        json!({"preflightOnly": true}),
    ] {
        world.plans = weekly(&other).plans;
        assert_eq!(unplanned(&world, true), Some((true, "a b".to_owned())), "{other}");
    }
    assert_eq!(unplanned(&world, false), Some((false, "a b".to_owned())));
    assert_eq!(unplanned(&World::new().node("a"), true), None);
}

#[test]
fn a_reboot_by_hand_during_the_drain_is_the_last_maintenance() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &super::bad_updates::weekly_spec(&json!({}))).service(
        "db",
        &["b", "b"],
        Some(("maxUnavailable", 1)),
    );
    world.require_reboot("b");
    assert!(world.state("b").starts_with("Draining"), "{}", world.state("b"));
    world.boot("b", "6.2");
    world.cluster.apply_pod(pod("db-2", "db", Some("c")));
    world.report_budgets();
    world.run(Some("c"));
    world.after(10);
    world.after(60);
    assert!(!world.cordoned("b"), "{}", world.state("b"));
    assert_eq!(report(&world, "b").last_maintenance.unwrap().result, "Succeeded");
}
