//! Who lifts a cordon that a claim has found, row by row of the table in `docs/reference/drainplan.md#which-nodes-stay-cordoned`.

use drainplan_model::api::{NeedState, StallReason};
use drainplan_model::cluster::NodeCondition;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::*;

const DISK: &str = "ReadonlyFilesystem";

impl World {
    /// Creates a plan over all workers a second later, with changes to that spec, and lets it work.
    pub(super) fn apply(&mut self, name: &str, changes: &Value) {
        let mut spec = json!({"nodes": {"selector": {"matchLabels": {"pool": "workers"}}}, "pace": {"soak": "0s"},
            "timeouts": {"node": "60s", "maintenance": "10m"}, "afterDrain": {"then": "Uncordon"}});
        json_patch::merge(&mut spec, changes);
        self.wait(1);
        let mut plan = plan(name, &spec);
        plan.metadata.creation_timestamp = Some(Time(self.now));
        plan.spec.pods.get_or_insert_default().is_command = self.settings.is_command;
        self.plans.readable.push(Arc::new(plan));
        self.run(Some("spare"));
    }

    /// Changes a node, and lets the plans react.
    pub(super) fn change(&mut self, node: &str, edit: impl FnOnce(&mut Node)) {
        self.set_node(node, edit);
        self.run(Some("spare"));
    }

    /// Returns the value of an annotation on a node, if the node is cordoned.
    pub(super) fn cordon_mark(&self, node: &str, key: &str) -> Option<&str> {
        self.cluster.node(node).filter(|node| node.unschedulable)?.annotations.get(key).map(AsRef::as_ref)
    }

    pub(super) fn has_warning(&self, plan: &str, reason: &str) -> bool {
        self.status(plan).warnings.iter().any(|warning| warning.reason == reason)
    }

    /// Runs `kubectl drainplan drain a`.
    fn drain_command(&mut self, then: &str) {
        let plans = std::mem::take(&mut self.plans);
        self.settings.is_command = true;
        self.apply("somebody@host", &naming(json!({"afterDrain": {"then": then}})));
        assert_eq!(self.phase("somebody@host"), PlanPhase::Completed);
        (self.plans, self.settings.is_command) = (plans, false);
        self.run(None);
    }
}

pub(super) fn reboots() -> Value {
    json!({"afterDrain": {"waitFor": "Reboot"}})
}

pub(super) fn new_boot(node: &mut Node) {
    node.boot_id = format!("{}+", node.boot_id).into();
}

pub(super) fn condition(kind: &str, status: &str) -> impl FnOnce(&mut Node) + use<> {
    let condition = NodeCondition { kind: kind.into(), status: status.into(), ..NodeCondition::default() };
    |node| node.conditions = Box::new([condition])
}

/// Lets a spec name the node `a`.
fn naming(mut spec: Value) -> Value {
    spec["nodes"] = json!({"selector": null, "names": ["a"]});
    spec
}

fn for_disks(after_drain: &Value) -> Value {
    json!({"repeat": "WhenNeeded", "nodes": {"when": [{"condition": DISK, "for": "0s"}]}, "afterDrain": after_drain})
}

fn routine() -> Value {
    json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": "pool"}], "whenCordoned": "Drain"}})
}

/// The plan `disks` keeps `a` out.
fn kept_out() -> World {
    let mut world = World::new().node("a");
    world.set_node("a", condition(DISK, "True"));
    world.apply("disks", &for_disks(&json!({"then": "KeepCordoned"})));
    assert_kept_out(&world);
    world
}

fn assert_kept_out(world: &World) {
    assert_eq!(world.cordon_mark("a", names::KEPT_CORDONED), Some("disks"));
    assert_eq!(world.status("disks").needs.as_ref().unwrap().nodes[0].state, NeedState::KeptOut);
}

/// The upgrade of `a` has failed, so the plan `upgrade` does not go on with `b`.
fn stopped() -> World {
    let mut world = World::new().node("a").node("b");
    world.apply("early", &naming(json!({"suspend": true})));
    world.apply(
        "upgrade",
        &json!({"repeat": "WhenNeeded", "afterDrain": {"waitFor": "Upgrade", "kubeletVersion": "v1.37.3"}}),
    );
    world.after(600);
    assert_stopped(&world);
    world
}

fn assert_stopped(world: &World) {
    assert_eq!(world.cordon_mark("a", names::LEFT_CORDONED), Some("upgrade"));
    assert_eq!(world.status("upgrade").stalled_reason(), Some(StallReason::NodeNotBack.as_str()));
    assert!(!world.claimed("b"));
}

#[test]
fn the_veto_of_a_person_outlasts_the_plan() {
    let mut world = World::new().node("a");
    world.apply("first", &reboots());
    world.change("a", |node| _ = node.annotations.insert(names::WAS_CORDONED.into(), "true".into()));
    world.change("a", new_boot);
    world.apply("second", &naming(json!({})));
    world.drain_command("Uncordon");
    assert_eq!(world.cordon_mark("a", names::WAS_CORDONED), Some("true"));
    world.change("a", |node| node.unschedulable = false);
    assert!(world.marks("a").is_empty());
}

#[test]
fn a_node_that_registers_again_gets_its_cordon_back() {
    let mut by_person = World::new().node("a");
    by_person.set_node("a", |node| node.unschedulable = true);
    for (mut world, mark) in [(by_person, names::WAS_CORDONED), (kept_out(), names::KEPT_CORDONED)] {
        world.apply(
            "first",
            &json!({"nodes": {"whenCordoned": "Drain"}, "afterDrain": {"waitFor": "Reboot"}}),
        );
        world.cluster.delete_node("a");
        world.run(None);
        world.change("a", |node| (node.uid, node.boot_id) = ("new".into(), "new".into()));
        assert_eq!(world.phase("first"), PlanPhase::Completed);
        world.apply("second", &json!({}));
        assert!(world.cordon_mark("a", mark).is_some(), "{mark}");
    }
}

#[test]
fn other_plans_leave_a_sick_node_out() {
    let mut world = kept_out();
    for (name, spec) in [
        ("once", json!({})),
        ("named", naming(json!({}))),
        ("keeps", json!({"afterDrain": {"then": "KeepCordoned"}})),
    ] {
        world.apply(name, &spec);
        assert_eq!(world.phase(name), PlanPhase::Completed);
        assert_kept_out(&world);
    }
    world.apply("routine", &routine());
    assert_eq!(world.status("routine").needs.as_ref().unwrap().nodes[0].state, NeedState::CordonedByOther);
}

#[test]
fn a_command_leaves_a_sick_node_out() {
    let mut world = kept_out();
    world.change("a", condition(DISK, "False"));
    world.drain_command("Uncordon");
    assert_kept_out(&world);
}

#[test]
fn a_repair_brings_a_sick_node_back_only_if_the_signal_clears() {
    for (status, stays) in [("True", true), ("False", false)] {
        let mut world = kept_out();
        world.apply("repair", &for_disks(&json!({"waitFor": "Reboot"})));
        assert!(world.announced("a"));
        world.set_node("a", condition(DISK, status));
        world.change("a", new_boot);
        world.after(600);
        assert_eq!((world.cordoned("a"), world.claimed("a")), (stays, false));
        assert!(!world.marks("a")[names::LAST_RESULT].contains("Uncordoned"), "no person has acted");
    }
}

#[test]
fn after_the_signal_has_cleared_a_plan_must_name_the_node() {
    let mut world = kept_out();
    world.change("a", condition(DISK, "False"));
    world.apply("all", &json!({}));
    assert_kept_out(&world);
    world.apply("named", &naming(json!({})));
    assert!(!world.cordoned("a"));
    world.change("a", condition(DISK, "True"));
    assert_kept_out(&world);
}

#[test]
fn no_other_plan_or_command_lifts_a_stop() {
    let mut world = stopped();
    world.apply("routine", &routine());
    assert_stopped(&world);
    world.apply("all", &json!({}));
    assert_stopped(&world);
    world.edit_plan("early", |plan| plan.spec.suspend = false);
    world.run(None);
    assert_eq!(world.phase("early"), PlanPhase::Completed);
    for then in ["KeepCordoned", "Uncordon"] {
        world.drain_command(then);
        assert_stopped(&world);
    }
}

#[test]
fn a_stop_outlasts_the_labels_of_its_node() {
    let mut world = stopped();
    world.change("a", |node| node.labels = Labels::default());
    assert_stopped(&world);
}

#[test]
fn a_retry_lifts_a_stop_only_on_a_healthy_node() {
    let mut world = stopped();
    world.change("a", |node| node.ready = "False".into());
    world.apply("too-soon", &naming(json!({})));
    assert_stopped(&world);
    world.change("a", |node| node.ready = "True".into());
    world.apply("retry", &naming(json!({"afterDrain": {"waitFor": "Upgrade"}})));
    world.change("a", |node| node.kubelet_version = "v1.37.3".into());
    assert!(!world.cordoned("a") && !world.cordoned("b"));
    world.after(600);
    assert!(world.announced("b"));
}

#[test]
fn a_kept_node_returns_only_by_a_plan_that_succeeds() {
    let mut world = World::new().node("a");
    world.apply("keeps", &json!({"afterDrain": {"then": "KeepCordoned"}}));
    let mut world = world.service("db", &["a"], Some(("maxUnavailable", 0)));
    world.apply("fails", &json!({"pods": {"whenBlocked": "EvictOthers"}, "onNodeTimeout": "Uncordon"}));
    world.after(60);
    assert_eq!(
        (world.phase("fails"), world.cordon_mark("a", names::KEPT_CORDONED)),
        (PlanPhase::Failed, Some("keeps"))
    );
    world.cluster.delete_pod(&pod("db-0", "db", None).key());
    world.apply("succeeds", &json!({}));
    assert!(!world.cordoned("a") && world.marks("a").is_empty());
    assert!(world.has_warning("succeeds", "WasKeptCordoned"));
}

#[test]
fn the_cordon_of_a_command_is_lifted_only_by_name() {
    let mut world = World::new().node("a");
    world.drain_command("KeepCordoned");
    world.apply("all", &json!({}));
    assert!(world.cordoned("a") && world.marks("a").is_empty());
    world.drain_command("Uncordon");
    assert!(!world.cordoned("a"));
    world.drain_command("KeepCordoned");
    world.apply("named", &naming(json!({})));
    assert!(!world.cordoned("a") && world.marks("a").is_empty());
}

#[test]
fn a_killed_command_leaves_its_cordon() {
    let mut world = World::new().node("a").service("db", &["a"], Some(("maxUnavailable", 0)));
    world.settings.is_command = true;
    world.apply("somebody@host", &naming(json!({"pods": {"whenBlocked": "EvictOthers"}})));
    assert!(world.claimed("a"));
    (world.plans, world.settings.is_command) = (Plans::default(), false);
    world.after(180);
    assert!(world.cordoned("a") && world.marks("a").is_empty());
}

#[test]
fn the_soak_of_a_canary_begins_anew_after_the_work_of_another_plan() {
    let mut world = World::new().node("a").node("b");
    world.apply("p", &json!({"afterDrain": {"waitFor": "Reboot"}, "pace": {"canary": {"soak": "1m"}}}));
    world.change("a", new_boot);
    world.apply(
        "other",
        &naming(json!({"afterDrain": {"waitFor": "Release"}, "timeouts": {"maintenance": "1h"}})),
    );
    world.change("a", |node| node.ready = "False".into());
    world.after(660);
    assert!(!world.cordoned("b") && world.announced("a"));
    world.set_node("a", |node| node.ready = "True".into());
    world.change("a", |node| _ = node.annotations.insert(names::RELEASE.into(), "other".into()));
    world.after(59);
    assert!(world.phase("other") == PlanPhase::Completed && !world.cordoned("b"));
    world.after(1);
    assert!(world.announced("b"));
}

#[test]
fn the_maintenance_of_another_program_holds_a_node() {
    let mut world = World::new().node("a");
    world.set_node("a", |node| _ = node.maintenance.insert("MaintenanceInProgress".into(), false));
    world.apply("p", &reboots());
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("ClaimedByOther"));
    world.change("a", |node| node.maintenance.clear());
    assert!(world.announced("a"));
}

#[test]
fn a_maintenance_skips_a_node_that_a_person_has_cordoned_unless_the_plan_names_it() {
    let named = json!({"selector": null, "names": ["a"]});
    for (changes, is_taken) in [
        (json!({"afterDrain": {"waitFor": "Reboot"}}), false),
        (json!({"afterDrain": {"waitFor": "Release"}}), false),
        (json!({"jobs": {"maintenance": "update"}}), false),
        (json!({"afterDrain": {"waitFor": "Reboot"}, "nodes": named}), true),
        (json!({"afterDrain": {"waitFor": "Reboot"}, "nodes": {"whenCordoned": "Drain"}}), true),
        (json!({}), true),
    ] {
        let mut world = World::new().node("a");
        world.set_node("a", |node| node.unschedulable = true);
        world.apply("p", &changes);
        assert_eq!(world.state("a") != "Skipped CordonedByOther", is_taken, "{changes}");
        assert_eq!(world.changes.is_empty(), !is_taken, "{changes}");
    }
}
