//! A maintenance is judged by its result, whatever becomes of its Job, its machine or its plan.

use drainplan_explain::memory::{JobView, Template};
use drainplan_model::api::{JobStep, condition};
use drainplan_model::cluster::{Resources, placement_of};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::jobs::failed;
use super::machines::*;
use super::*;

/// Returns a plan whose Job for the maintenance of node a runs.
fn in_maintenance(wait_for: &str, changes: &Value) -> World {
    let mut spec = json!({"jobs": {"beforeDrain": "x", "maintenance": "y", "afterReturn": "z"}});
    json_patch::merge(&mut spec, changes);
    let mut world = fleet(&["a", "b"], wait_for, &spec);
    world.run(None);
    world.ends(JobStep::BeforeDrain, JobView::Succeeded);
    world
}

impl World {
    fn delete_plan(&mut self) {
        let now = self.now;
        self.edit_plan("p", |plan| plan.metadata.deletion_timestamp = Some(Time(now)));
        self.run(None);
    }

    fn plan_is_gone(&self) -> bool {
        self.plans.readable[0].metadata.finalizers.is_none()
    }

    fn set_gpus(&mut self, node: &str, gpus: i64) {
        let amounts = [("cpu", 4000 + gpus), ("hugepages-2Mi", gpus), ("nvidia.com/gpu", gpus * 1000)];
        self.set_node(node, |node| {
            node.allocatable = Resources::new(amounts.map(|(name, amount)| (name.into(), amount)));
        });
    }
}

#[test]
fn an_update_that_needs_no_reboot_ends_the_wait() {
    let mut world = in_maintenance("Reboot", &json!({}));
    world.ends(JobStep::Maintenance, JobView::Complete);
    world.ends(JobStep::AfterReturn, JobView::Succeeded);
    assert_eq!(world.message_of("a"), "the Job needed no reboot, and the node is Ready");
    let calls = |(_, change): &(String, NodeChange)| matches!(change, NodeChange::AnnounceMaintenance { .. });
    assert!(!world.changes.iter().any(calls), "the label would call the reboot component");
}

#[test]
fn a_machine_that_the_cloud_takes_back_during_its_job_is_skipped() {
    for wait_for in ["Reboot", "Upgrade"] {
        let mut world = in_maintenance(wait_for, &json!({}));
        world.ends(JobStep::Maintenance, failed("exit code 143 (Terminated)", true));
        world.cluster.delete_node("a");
        world.join("new");
        world.run(None);
        assert_eq!(world.state("a"), "Skipped NodeGone");
        assert_eq!(
            world.running(),
            [("b", JobStep::BeforeDrain)],
            "no undo runs on the machine that is gone"
        );
    }
}

#[test]
fn a_node_is_back_only_with_its_devices() {
    for gpus in [4, 3] {
        let mut world = fleet(&["a", "b"], "Reboot", &json!({}));
        world.set_gpus("a", 4);
        world.run(None);
        world.set_gpus("a", 0);
        world.maintain("a");
        assert!(
            world.message_of("a").contains("0 of 4 nvidia.com/gpu are allocatable"),
            "{}",
            world.message_of("a")
        );
        world.set_gpus("a", gpus);
        world.run(None);
        world.after(if gpus == 4 { 10 } else { 600 });
        let expected = if gpus == 4 { ("Done -", false) } else { ("Failed MaintenanceTimedOut", true) };
        assert_eq!((world.state("a").as_str(), world.cordoned("a")), expected);
    }
}

#[test]
fn a_deleted_plan_keeps_the_cordon_until_the_ordered_reboot_is_over() {
    for view in [JobView::Succeeded, failed("exit code 143", true)] {
        let mut world = in_maintenance("Reboot", &json!({}));
        world.ends(JobStep::Maintenance, view);
        world.delete_plan();
        world.after(300);
        assert!(world.cordoned("a") && world.running().is_empty() && !world.plan_is_gone());
        world.assert_says("the plan is deleted when node a is back");
        world.reboot("a");
        world.restart("agent-a");
        world.after(10);
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert!(!world.cordoned("a") && !world.claimed("a") && !world.claimed("b") && world.plan_is_gone());
    }
}

#[test]
fn a_deleted_plan_waits_only_until_the_deadline_or_an_uncordon() {
    for is_uncordoned in [true, false] {
        let mut world = in_maintenance("Reboot", &json!({}));
        world.ends(JobStep::Maintenance, JobView::Succeeded);
        world.delete_plan();
        world.set_node("a", |node| node.unschedulable = !is_uncordoned);
        world.after(if is_uncordoned { 0 } else { 600 });
        world.ends(JobStep::AfterReturn, JobView::Succeeded);
        assert_eq!((world.cordoned("a"), world.claimed("a")), (!is_uncordoned, is_uncordoned));
        assert!(!world.announced("a") && world.plan_is_gone());
    }
}

#[test]
fn a_renamed_plan_does_not_idle_while_the_old_one_awaits_its_reboot() {
    let mut world = in_maintenance("Reboot", &json!({}));
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    world.delete_plan();
    let mut world = world.plan("renamed", &over(&["a"], &json!({})));
    world.after(200);
    world.after(200);
    assert_eq!((world.phase("renamed"), &world.status("renamed").idle_since), (PlanPhase::Running, &None));
}

#[test]
fn a_node_whose_reboot_is_ordered_stays_cordoned_although_its_name_is_removed() {
    let mut world = in_maintenance("Reboot", &json!({"nodes": {"selector": null, "names": ["a", "b"]}}));
    world.ends(JobStep::Maintenance, JobView::Succeeded);
    world.edit_plan("p", |plan| {
        plan.spec.nodes.names = vec!["b".into()];
        plan.metadata.generation = Some(2);
    });
    world.after(60);
    assert_eq!((world.in_progress(), world.cordoned("a")), (vec!["a"], true));
}

#[test]
fn a_node_that_an_on_node_template_does_not_admit_is_blocked() {
    let linux =
        json!([{"matchExpressions": [{"key": "kubernetes.io/os", "operator": "In", "values": ["linux"]}]}]);
    let affinity = json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": linux}}});
    let placed = |spec: Value| Template {
        placement: placement_of(&json!({"spec": spec}).to_string()),
        ..Template::default()
    };
    for (field, template) in [
        ("os", Template { os: Some("linux".into()), ..Template::default() }),
        ("nodeSelector", placed(json!({"nodeSelector": {"kubernetes.io/os": "linux"}}))),
        ("node affinity", placed(json!({"affinity": affinity}))),
    ] {
        for (is_preflight, is_on_node) in [(true, true), (false, true), (false, false)] {
            let spec = json!({"jobs": {"maintenance": "y"}, "preflightOnly": is_preflight});
            let mut world = fleet(&["a", "b"], "Reboot", &spec);
            world.add_label("a", "kubernetes.io/os", "windows");
            world.add_label("b", "kubernetes.io/os", "linux");
            world.template = Template { on_node: is_on_node, ..template.clone() };
            world.run(None);
            assert_eq!(world.cordoned("a"), !is_on_node);
            if is_on_node {
                assert_eq!(
                    (world.state("a").as_str(), world.cordoned("b")),
                    ("Pending Blocked", !is_preflight)
                );
                assert!(world.message_of("a").contains(&format!("its {field} does not allow that")));
            }
            let passed = world.status("p").condition(condition::PREFLIGHT_PASSED);
            assert_eq!(passed.map(|passed| passed.reason.as_str()), is_preflight.then_some("NodesBlocked"));
        }
    }
}

#[test]
fn a_node_that_somebody_has_cordoned_is_skipped_or_named() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({"nodes": {"whenCordoned": "Skip"}}));
    for node in ["a", "c"] {
        world.set_node(node, |node| node.unschedulable = true);
    }
    world.run(None);
    // The repair of c ends before its turn.
    world.set_node("c", |node| node.unschedulable = false);
    world.maintain("b");
    world.maintain("c");
    assert_eq!(
        (world.phase("p"), world.state("a").as_str()),
        (PlanPhase::Completed, "Skipped CordonedByOther")
    );
    assert!(world.changes.iter().all(|(node, _)| node != "a") && world.warned().is_empty());

    for (wait_for, warned) in [("Reboot", vec!["CordonedByOther"]), ("Nothing", vec![])] {
        let mut world = fleet(
            &["a"],
            wait_for,
            &json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": {"then": "Uncordon"}}),
        );
        world.set_node("a", |node| node.unschedulable = true);
        world.run(None);
        assert_eq!(world.warned(), warned);
    }
}

#[test]
fn the_third_maintenance_within_a_day_gets_a_warning() {
    for (hours, warned) in [(1, vec!["MaintainedAgain"]), (12, vec![])] {
        let windows = json!([{"schedule": "0 * * * *", "duration": "30m"}]);
        let mut world = fleet(&["a"], "Reboot", &json!({"repeat": "EachWindow", "windows": windows}));
        world.run(None);
        for _ in 0..2 {
            assert!(world.warned().is_empty());
            world.maintain("a");
            world.after(hours * 3600);
        }
        assert_eq!((world.in_progress(), world.warned()), (vec!["a"], warned));
    }
}
