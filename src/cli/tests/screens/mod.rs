//! Whole screens from the simulation. `make generate` writes the snapshots again; read them as their user would.

mod scene;

use drainplan_model::api::names;
use drainplan_simulate::simulate::ScenarioStep::{
    DeletePod, EditPlan, KubeletDies, PodFails, PutBudget, SetFailing, SetLocked, SetNodePodsBroken,
    SignAgent,
};
use drainplan_simulate::simulate::{BudgetSetup, Delay, NodeSetup, OwnerKind, PlanEdit, WorkloadSetup};
use scene::{OLD, PLAN, Scene, node};
use serde_json::{Value, json};

use crate::cli::show::frame::Subject;
use crate::cli::show::plan_problems::is_blocked;
use crate::cli::show::plan_status;
use crate::cli::terminal::layout::Layout;

fn once() -> Value {
    json!({"repeat": null, "windows": null, "nodes": {"when": null}})
}

fn set_budget(scene: &mut Scene, pods: i32) -> &mut Scene {
    scene.then(PutBudget(BudgetSetup::max_unavailable("shop", "web", pods)))
}

/// The network plugin of the second node crashes after its reboot.
fn bad_update(changes: &Value) -> Scene {
    let mut scene = Scene::new(4);
    scene.update().plan(changes).until(1, "AwaitingNodePods").then(SetNodePodsBroken(node(1), true)).wait(3);
    scene
}

fn with_three_mistakes(changes: &Value) -> Scene {
    let mut scene = Scene::new(7);
    let mut member = NodeSetup::new(&node(7), "workers", 16);
    member.labels.push(("node-role.kubernetes.io/control-plane".into(), String::new()));
    for name in ["cache", "mail", "wiki", "forum", "search"] {
        let mut single = WorkloadSetup::deployment("tools", name, 1);
        single.template.empty_dir = name == "cache";
        scene.world.add_workload(single);
    }
    scene.wait(1).world.add_node(&member);
    scene.then(SignAgent(node(7)));
    set_budget(&mut scene, 0).update().wait(1).plan(changes).wait(2);
    scene
}

#[test]
fn a_first_install() {
    with_three_mistakes(&json!({})).shows("three_mistakes", 3);
    with_three_mistakes(&json!({"preflightOnly": true})).shows("preflight", 3);
    Scene::new(3).plan(&json!({})).wait(1).shows("no_reboot_component", 3);
    Scene::new(3)
        .plan(&json!({"nodes": {"selector": {"matchLabels": {"pool": "wrokers"}}}}))
        .wait(1)
        .shows("wrong_selector", 3);
}

#[test]
fn a_good_night() {
    let mut scene = Scene::new(10);
    scene.update().wait(1).plan(&json!({})).wait(1).shows("before_the_window", 0);
    scene.until(9, "AwaitingReboot").shows("last_of_ten_nodes", 0);
    scene.wait(15).shows("morning_after", 0);
}

#[test]
fn a_quiet_day_shows_an_impact_only_if_it_has_changed() {
    let mut scene = Scene::new(3);
    for name in ["mail", "wiki"] {
        scene.world.add_workload(WorkloadSetup::deployment("tools", name, 1));
    }
    scene.update().wait(1).plan(&json!({})).wait(24 * 60).shows("quiet_day", 0);
    scene.world.add_workload(WorkloadSetup::deployment("tools", "forum", 1));
    scene.wait(5).shows("new_impact", 0);
}

#[test]
fn a_blocked_night_names_each_node_and_explains_each_cause_once() {
    let mut scene = Scene::new(6);
    let mut ledger = WorkloadSetup::deployment("billing", "ledger", 2);
    ledger.placed = vec![node(1), node(3)];
    let mut cache = WorkloadSetup::deployment("tools", "cache", 1);
    (cache.placed, cache.template.empty_dir) = (vec![node(4)], true);
    scene.world.add_workload(ledger);
    scene.world.add_workload(cache);
    scene.then(PutBudget(BudgetSetup::max_unavailable("billing", "ledger", 0)));
    scene.wait(1).update().plan(&json!({})).wait(12 * 60).shows("blocked_night", 3);
}

#[test]
fn a_window_in_another_zone_shows_both() {
    let mut scene = Scene::new(2);
    scene.update().wait(1).plan(&json!({})).wait(1);
    for (zone, expected) in [
        ("UTC", "at 21:00 UTC (22:00 CET)"),
        ("Asia/Tokyo", "at 06:00 JST (Sat 22:00 CET)"),
        ("Europe/Rome", "at 22:00 CET\n"),
    ] {
        let layout = Layout { zone: jiff::tz::TimeZone::get(zone).ok(), ..scene.layout(100) };
        let text = plan_status::text(&scene.stored(), None, &layout);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_pod_that_has_just_crashed_is_no_warning_about_the_next_run() {
    let mut scene = Scene::new(2);
    scene.plan(&json!({"windows": [{"schedule": "0 22 * * SUN", "duration": "6h"}]})).update().wait(1);
    scene.then(PodFails("shop/web".into(), 0, std::time::Duration::from_hours(1)));
    assert!(!is_blocked(&scene.wait(5).stored()));
    assert!(is_blocked(&scene.wait(10).stored()));
}

#[test]
fn a_night_says_what_it_has_cost() {
    let mut scene = Scene::new(2);
    let mut backup =
        WorkloadSetup { kind: OwnerKind::Job, ..WorkloadSetup::deployment("backup", "nightly", 1) };
    backup.template.completes = Delay::millis(3_600_000);
    scene.world.add_workload(backup);
    scene.update().wait(1).plan(&json!({})).wait(120).shows("costly_night", 0);

    let has = |scene: &Scene, reason| {
        scene.stored().status.unwrap().problems().iter().any(|it| it.reason == reason)
    };
    assert!(has(&scene, "WorkCutOff") && has(&scene, "ReplicasShareNode"));
    for number in 0..4 {
        scene.then(DeletePod("shop/web".into(), number)).wait(1);
    }
    assert!(has(&scene, "WorkCutOff") && !has(&scene, "ReplicasShareNode"), "the replicas have spread again");
}

#[test]
fn a_crash_is_marked_at_once() {
    let crash = |node| PodFails("kube-system/cilium".into(), node, std::time::Duration::from_hours(1));
    let mut scene = Scene::new(3);
    scene.update().plan(&json!({})).until(1, "Evicting").then(crash(0)).wait_seconds(20);
    scene.shows("crash_in_service", 0).wait(1).shows("crash_in_service_later", 3);

    let mut scene = Scene::new(3);
    scene
        .update()
        .plan(&json!({}))
        .until(0, "AwaitingNodePods")
        .wait_seconds(5)
        .then(crash(0))
        .wait_seconds(20);
    scene.shows("crash_after_reboot", 0);
}

#[test]
fn a_bad_update_and_its_rollback() {
    let mut scene = bad_update(&json!({}));
    scene.shows("unhealthy_node", 3).wait(20).shows("failed_node", 3);
    scene.then(SetNodePodsBroken(node(1), false)).boot(1, OLD);
    scene.wait(3).shows("rolled_back", 3);
    let retry = json!({"metadata": {"name": "retry", "annotations": {names::IF_REQUIRED: "true"}},
        "spec": {"nodes": {"names": [node(1)]}, "afterDrain": {"waitFor": "Reboot"}}});
    scene.create(retry).wait(2).shows("retried_after_rollback", 3);
}

#[test]
fn a_failure_that_ends_by_itself() {
    let mut scene = bad_update(&json!({}));
    scene.wait(20).then(SetNodePodsBroken(node(1), false)).wait(6).shows("recovering", 3);
    scene.wait(10).shows("back_in_service", 0);
}

#[test]
fn a_plan_that_runs_once_keeps_its_failure() {
    bad_update(&once()).wait(20).shows("failed_once", 3);
}

#[test]
fn a_corrected_budget_is_history() {
    let mut scene = Scene::new(4);
    set_budget(&mut scene, 0)
        .update()
        .plan(&json!({"repeat": "EachWindow"}))
        .wait(20)
        .shows("blocked_by_budget", 3);
    scene.wait(30).shows("failed_by_budget", 3);
    set_budget(&mut scene, 1).wait(2).shows("corrected_budget", 0);
    assert_eq!(scene.stored().status.unwrap().stalled_reason(), None);
}

#[test]
fn a_drain_that_is_suspended() {
    let mut scene = Scene::new(2);
    scene.update().plan(&once()).until(0, "Evicting").wait(1).shows("draining", 0);
    scene.then(EditPlan(PLAN.into(), PlanEdit::Suspend(true))).wait(1).shows("suspended", 0);
}

#[test]
fn other_waits() {
    let check = json!({"checks": [{"name": "volumes", "query": "degraded"}]});
    Scene::new(3)
        .update()
        .then(SetFailing("degraded".into(), true))
        .plan(&check)
        .wait(20)
        .shows("failing_check", 3);
    let release = json!({"afterDrain": {"waitFor": "Release"}});
    Scene::new(3).update().plan(&release).until(0, "AwaitingRelease").wait(1).shows("awaiting_release", 0);
    Scene::new(3).update().then(KubeletDies(node(2))).wait(8).plan(&once()).wait(30).shows("dead_node", 3);
    let mut scene = Scene::new(3);
    scene
        .update()
        .then(SetLocked(node(0), true))
        .plan(&json!({}))
        .until(0, "AwaitingReboot")
        .wait(5)
        .shows("locked_machine", 0);
}

#[test]
fn five_hundred_nodes_fit() {
    let changes = json!({"repeat": null, "windows": null, "nodes": {"when": null}, "afterDrain": {"waitFor": "Release"},
        "pace": {"maxConcurrentNodes": 30, "awaitReplacements": false}});
    Scene::new(500).plan(&changes).wait(1).shows("five_hundred_nodes", 0);
}

#[test]
fn the_live_view_fits_any_window() {
    let scene = with_three_mistakes(&json!({"windows": null}));
    let plan = scene.stored();
    let subject = Subject {
        plan: Some(&plan),
        status: plan.status.as_ref().unwrap(),
        doubt: None,
        is_interrupted: false,
    };
    for width in [0, 1, 7, 40, 79, 199] {
        for height in [0, 1, 5, 12, 23, 49] {
            let layout = scene.layout(80).live((width, height), scene.world.now());
            let lines = subject.draw_live(&layout);
            assert!(layout.rows(&lines) <= height, "{lines:#?}");
            assert!(lines.concat().contains("doctor --fix") || width < 79 || height < 12, "{lines:#?}");
        }
    }
}

#[test]
fn the_status_of_an_earlier_controller_is_shown() {
    let stored = include_str!("../../../../e2e/released/feea125/cluster.yaml");
    let mut files = drainplan_model::cluster::Files::default();
    files.add_text("cluster.yaml", stored).unwrap();
    let layout = Layout {
        width: 100,
        height: Some(22),
        now: "2027-01-02T00:00:00Z".parse().unwrap(),
        ..Layout::default()
    };
    let plans = files.finish().1.plans.into_iter().map(|json| serde_json::from_str(&json).unwrap());
    let screens: Vec<String> =
        plans.filter(is_blocked).map(|plan| plan_status::text(&plan, None, &layout)).collect();
    insta::with_settings!({prepend_module_to_snapshot => false, omit_expression => true}, {
        insta::assert_snapshot!("earlier_controller", screens.join("\n===\n"));
    });
}
