//! A waiting plan has an error for each gate that time alone does not open.

use drainplan_model::api::IntOrPercent;

use super::ownership::condition;
use super::rehearsal::weekly;
use super::running_jobs::{backup, protected};
use super::*;

fn switch_off(world: &mut World, name: &str) {
    let now = world.now;
    world.change(name, |node| (node.ready, node.unready_since) = ("Unknown".into(), Some(now)));
}

/// Asserts that a cause becomes an error after ten minutes.
#[track_caller]
fn assert_error_after_ten_minutes(world: &mut World, said: &str) {
    world.after(599);
    assert_eq!(world.errors(), "");
    world.after(1);
    assert!(world.errors().contains(said), "{}", world.errors());
}

#[test]
fn too_many_machines_are_switched_off() {
    let mut world = weekly(&json!({}));
    world.require_reboot("a");
    switch_off(&mut world, "b");
    switch_off(&mut world, "c");
    assert_error_after_ten_minutes(&mut world, "2 of 3 nodes are unhealthy");
    assert_eq!(world.chat.len(), 1, "{:#?}", world.chat);
    world.change("b", |node| node.ready = "True".into());
    assert_eq!(world.errors(), "");
}

#[test]
fn a_node_that_needs_the_plan_is_dead() {
    let always = json!({"repeat": "EachWindow", "nodes": {"when": null}, "afterDrain": {"reboot": "Always"}});
    for changes in [json!({}), always] {
        let mut world = weekly(&changes);
        world.require_reboot("a");
        switch_off(&mut world, "a");
        assert_error_after_ten_minutes(&mut world, "NodeNotReady: ");
        world.change("a", |node| node.unschedulable = true);
        assert_eq!(world.errors(), "", "a cordon is the will of a person");
    }
}

#[test]
fn a_dead_node_that_needs_nothing_is_no_error() {
    let mut world = weekly(&json!({}));
    switch_off(&mut world, "a");
    world.after(3600);
    assert_eq!(world.errors(), "");
}

#[test]
fn a_budget_waits_for_a_pod_that_finds_no_node() {
    let mut world = weekly(&json!({})).service("db", &["a", "b"], Some(("maxUnavailable", 1)));
    let created = Some(world.now);
    world.set_pod("db-1", |pod| {
        (pod.node, pod.phase, pod.ready, pod.created) = (None, PodPhase::Pending, false, created);
        pod.unschedulable = Some("0/3 nodes are available".into());
    });
    world.report_budgets();
    assert_error_after_ten_minutes(&mut world, "ReplacementPending: ");
}

#[test]
fn another_tool_maintains_a_node() {
    let mut world = weekly(&json!({}));
    let now = world.now;
    world.change("a", |node| {
        condition("MaintenanceInProgress", "True")(node);
        node.conditions[0].since = Some(now);
        node.maintenance.insert("MaintenanceInProgress".into(), false);
    });
    assert_error_after_ten_minutes(&mut world, "another tool maintains this node");
}

#[test]
fn kept_cordons_use_the_limit_of_the_controller() {
    let mut world = weekly(&json!({}));
    world.settings.max_cordoned_nodes = IntOrPercent::Int(1);
    world.apply(
        "out",
        &json!({"nodes": {"selector": null, "names": ["c"]}, "afterDrain": {"then": "KeepCordoned"}}),
    );
    assert!(world.errors().contains("(maxCordonedNodes)"), "{}", world.errors());
}

#[test]
fn the_clock_is_wrong() {
    let mut world = weekly(&json!({}));
    world.memory.clock_skew = Some(SignedDuration::from_mins(20));
    world.run(None);
    assert!(world.errors().contains("ClockSkew: "), "{}", world.errors());
}

#[test]
fn a_check_keeps_failing() {
    let mut world = weekly(&json!({"checks": [{"name": "volumes", "query": "degraded"}]}));
    world.answer = Some(drainplan_model::api::CheckResult::Failing);
    world.require_reboot("a");
    for _ in 0..70 {
        assert_eq!(world.errors().is_empty(), world.now < START + SignedDuration::from_mins(10));
        world.after(10);
    }
    assert!(world.errors().contains("check volumes would block the first node"), "{}", world.errors());
}

#[test]
fn an_unfinished_node_that_no_run_would_take_holds_the_others() {
    let mut world = weekly(&json!({"windows": null}));
    world.require_reboot("a");
    // The reboot component would prove that nothing has begun.
    world.change("a", |node| _ = node.annotations.remove(names::REBOOT_AGENT));
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.after(1);
    world.after(7200);
    world.change("a", |node| node.labels = node.labels.with(names::REBOOT_REQUIRED, None));
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    world.after(60);
    assert!(world.errors().contains("kubectl uncordon a"), "{}", world.errors());
}

#[test]
fn a_version_that_is_older_than_that_of_all_nodes_is_a_warning() {
    for (version, warned) in [("v1.36.9", vec!["VersionTooOld"]), ("v1.37.2", vec![])] {
        let after_drain = json!({"waitFor": "Upgrade", "kubeletVersion": version});
        let world = weekly(&json!({"nodes": {"when": null}, "afterDrain": after_drain}));
        assert_eq!(world.warned(), warned);
        assert_eq!(
            world.status("p").problems().iter().any(|it| it.reason == "VersionTooOld"),
            !warned.is_empty()
        );
    }
}

#[test]
fn the_slot_of_a_command_is_free_again_by_the_next_window() {
    let mut world = weekly(&json!({}));
    world.settings.max_cordoned_nodes = IntOrPercent::Int(1);
    let expires = Some(world.now);
    let claim = drainplan_model::cluster::Claim::value("somebody@host", "command", 1, world.now, expires);
    world.change("c", |node| {
        node.unschedulable = true;
        node.annotations.insert(names::CLAIM.into(), claim.into());
    });
    world.after(10);
    assert!(world.claimed("c"));
    assert_eq!(world.errors(), "");
}

#[test]
fn a_job_counts_only_if_it_has_run_for_longer_than_the_wait_for_the_window() {
    // The window opens in 38 hours.
    for (hours, counts) in [(1, false), (48, true)] {
        let mut world = weekly(&json!({}));
        let job = Pod { created: Some(world.now - SignedDuration::from_hours(hours)), ..backup() };
        world.cluster.apply_pod(job.clone());
        world.after(10);
        assert_eq!(world.status("p").impact.iter().any(|it| it.reason == "WorkLost"), counts);
        let protection =
            protected(names::DO_NOT_DISRUPT, "72h", Some(SignedDuration::from_hours(72))).protection;
        world.cluster.apply_pod(Pod { protection, ..job });
        world.after(10);
        assert_eq!(world.errors().contains("NodesWouldBlock"), counts, "{}", world.errors());
    }
}
