//! Plans beside kured and system-upgrade-controller.

use drainplan_model::api::{ProblemSeverity, condition};
use drainplan_model::cluster::{Cordon, DaemonSet, Placement};

use super::control_plane::members;
use super::machines::*;
use super::rehearsal::weekly;
use super::*;

fn kured() -> DaemonSet {
    DaemonSet { name: "reboots".into(), uid: "kured".into(), runs_kured: true, ..agents(3) }
}

/// Returns a plan with an open window, and kured beside it. Node `a` needs a reboot.
fn beside(kured: DaemonSet, changes: &Value) -> World {
    let mut spec = json!({"suspend": true, "windows": null});
    json_patch::merge(&mut spec, changes);
    let mut world = weekly(&spec);
    world.cluster.apply_daemon_set(kured);
    world.add_label("a", names::REBOOT_REQUIRED, "true");
    world.edit_plan("p", |plan| plan.spec.suspend = changes.get("suspend").is_some());
    world.run(None);
    world
}

fn problems(world: &World) -> Vec<(ProblemSeverity, &str)> {
    world.status("p").problems().iter().map(|it| (it.severity, it.reason.as_str())).collect()
}

fn has_condition(world: &World, kind: &str) -> bool {
    world.status("p").conditions.iter().any(|it| it.type_ == kind)
}

#[test]
fn a_repeating_plan_waits_until_kured_is_removed() {
    let each_window =
        json!({"repeat": "EachWindow", "windows": [{"schedule": "0 0 * * *", "duration": "23h59m"}]});
    for changes in [json!({}), each_window] {
        let mut world = beside(kured(), &changes);
        // kured reboots a node, so its agent is down.
        world.set_pod("agent-b", |pod| pod.ready = false);
        world.after(3600);
        world.set_pod("agent-b", |pod| pod.ready = true);
        world.after(60);
        assert_eq!(problems(&world), [(ProblemSeverity::Error, "KuredRuns")], "{changes}");
        assert!(!world.marked("a") && world.status("p").idle_since.is_none());
        assert!(!has_condition(&world, condition::STALLED));

        world.cluster.delete_daemon_set("kured");
        world.run(None);
        assert!(world.announced("a") && world.warned().is_empty());
    }
}

#[test]
fn a_standing_plan_beside_kured_has_no_run_that_a_tool_for_git_would_wait_for() {
    let world = beside(kured(), &json!({}));
    assert_eq!(world.phase("p"), PlanPhase::Scheduled);
    assert!(!has_condition(&world, condition::RECONCILING));
}

#[test]
fn kured_on_other_nodes_and_its_namesakes_hold_nothing() {
    let pool = Requirement { key: "pool".into(), operator: Operator::In, values: vec!["others".into()] };
    let elsewhere = Placement { labels: Selector { requirements: vec![pool] }, ..Placement::default() };
    for other in [
        DaemonSet { placement: Some(Arc::new(elsewhere)), ..kured() },
        DaemonSet { name: "kured".into(), runs_kured: false, ..kured() },
    ] {
        let world = beside(other, &json!({}));
        assert!(world.announced("a") && world.warned().is_empty());
    }
}

#[test]
fn kured_is_only_a_warning_for_one_reboot_for_a_pause_and_without_the_component() {
    let once = beside(kured(), &json!({"repeat": "Once"}));
    let mut without =
        fleet(&["a"], "Reboot", &json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": "pool"}]}}));
    without.cluster.apply_daemon_set(kured());
    without.run(None);
    for (world, starts) in
        [(once, true), (without, true), (beside(kured(), &json!({"suspend": true})), false)]
    {
        assert!(problems(&world).contains(&(ProblemSeverity::Warning, "KuredRuns")));
        assert_eq!(world.announced("a"), starts);
    }
}

#[test]
fn a_cordon_that_kured_has_left_is_named_with_its_command() {
    let mut world = beside(kured(), &json!({}));
    let cordon = Cordon::default().with_manager("kured");
    world.put_node(Node { unschedulable: true, cordon, ..Node::clone(world.cluster.node("b").unwrap()) });
    let left = |world: &World| {
        world.status("p").problems().iter().find(|it| it.reason == "CordonedByKured").cloned()
    };
    world.run(None);
    assert!(left(&world).is_none());
    world.cluster.delete_daemon_set("kured");
    world.run(None);
    assert!(left(&world).unwrap().message.whole().ends_with("kubectl uncordon b"));
    world.set_node("b", |node| node.unschedulable = false);
    world.run(None);
    assert!(left(&world).is_none());
}

/// Starts a pod of system-upgrade-controller.
fn upgrade(world: &mut World, kind: &str, node: &str) {
    let owner = OwnerRef { api_version: "batch/v1".into(), kind: kind.into(), ..owner("apply") };
    world.cluster.apply_pod(Pod {
        owner: Some(Arc::new(owner)),
        labels: Labels::new([("upgrade.cattle.io/controller".into(), "system-upgrade".into())]),
        created: Some(world.now),
        ..pod("apply", "apply", Some(node))
    });
}

fn finish_upgrade(world: &mut World) {
    world.set_pod("apply", |pod| pod.phase = PodPhase::Succeeded);
    world.run(None);
}

#[test]
fn a_node_that_is_being_upgraded_is_not_started() {
    let mut world = fleet(&["a"], "Reboot", &json!({}));
    upgrade(&mut world, "Job", "a");
    world.run(None);
    assert!(!world.cordoned("a"));
    world.assert_says("system-upgrade-controller works on this node with pod shop/apply");
    finish_upgrade(&mut world);
    assert!(world.announced("a"));

    let mut world = fleet(&["a"], "Reboot", &json!({}));
    upgrade(&mut world, "ReplicaSet", "a");
    world.run(None);
    assert!(world.cordoned("a"), "the controller's own pod has the label too");
}

#[test]
fn an_upgrade_that_begins_during_the_drain_is_neither_evicted_nor_rebooted() {
    for action in ["Evict", "Skip"] {
        let pods = json!({"pods": {"protected": "Ignore", "rules": [{"action": action}]}});
        let mut world = fleet(&["a"], "Reboot", &pods);
        world.step();
        upgrade(&mut world, "Job", "a");
        world.run(None);
        assert!(world.cordoned("a") && !world.announced("a") && world.evicted.is_empty(), "{action}");
        finish_upgrade(&mut world);
        assert!(world.announced("a"), "{action}");
    }
}

#[test]
fn a_member_that_is_being_upgraded_holds_the_other_members() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({"nodes": {"selector": null, "names": ["a"]}}));
    members(&mut world, &["a", "b", "c"], "control-plane");
    upgrade(&mut world, "Job", "c");
    world.run(None);
    world.assert_says("control-plane node c is in progress");
    finish_upgrade(&mut world);
    assert!(world.cordoned("a"));
}

#[test]
fn an_upgrade_that_does_not_end_becomes_an_error() {
    let has_error =
        |world: &World| world.status("p").problems().iter().any(|it| it.is_error() && it.is_on("a"));
    // A run that will fail says so after 30 s.
    for (mut world, patience) in [(weekly(&json!({})), 40), (fleet(&["a"], "Reboot", &json!({})), 10)] {
        upgrade(&mut world, "Job", "a");
        world.after(0);
        world.after(patience);
        assert!(!has_error(&world));
        world.after(30);
        assert!(has_error(&world), "{:?}", world.status("p").problems());
    }
}
