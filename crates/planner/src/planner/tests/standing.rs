//! `nodes.when` and `repeat: WhenNeeded`.

use drainplan_model::api::{NeedState, condition};
use drainplan_model::cluster::NodeCondition;

use super::machines::*;
use super::*;

const NODES: [&str; 3] = ["a", "b", "c"];
const HOUR: i64 = 3600;

/// Returns a fleet whose plan reboots nodes with the condition Sick, without a pause between them.
pub(super) fn repairing(changes: &Value) -> World {
    let mut spec = json!({"nodes": {"when": [{"condition": "Sick", "for": "60s"}]}, "repeat": "WhenNeeded", "pace": {"soak": "0s"}});
    json_patch::merge(&mut spec, changes);
    let mut world = fleet(&NODES, "Reboot", &spec);
    world.run(None);
    world
}

pub(super) fn labelled(changes: &Value) -> World {
    let mut spec = json!({"nodes": {"when": [{"label": "patch"}]}});
    json_patch::merge(&mut spec, changes);
    repairing(&spec)
}

impl World {
    pub(super) fn report(&mut self, node: &str, is_sick: bool) {
        let status = if is_sick { "True" } else { "False" }.into();
        let condition = NodeCondition {
            kind: "Sick".into(),
            status,
            text: "Event\nReboot at noon".into(),
            since: Some(self.now),
        };
        self.set_node(node, |node| node.conditions = Box::new([condition]));
    }

    /// Reports the node as sick until its signal has lasted.
    pub(super) fn sicken(&mut self, node: &str) {
        self.report(node, true);
        self.run(None);
        self.after(60);
    }

    pub(super) fn uncordon_by_hand(&mut self, node: &str) {
        self.set_node(node, |node| (node.unschedulable, node.cordon.ours) = (false, false));
        self.run(None);
    }

    pub(super) fn change_spec(&mut self, edit: impl FnOnce(&mut drainplan_model::api::DrainPlanSpec)) {
        self.edit_plan("p", |plan| {
            edit(&mut plan.spec);
            plan.metadata.generation = plan.metadata.generation.map(|generation| generation + 1);
        });
        self.run(None);
    }

    pub(super) fn need(&self, node: &str) -> Option<NeedState> {
        Some(self.status("p").needs.as_ref()?.node(node)?.state)
    }

    pub(super) fn ready(&self) -> String {
        let ready = self.status("p").condition(condition::READY).unwrap();
        format!("{} {}", ready.status, ready.reason)
    }

    pub(super) fn drains(&self, node: &str) -> usize {
        self.changes
            .iter()
            .filter(|(name, change)| name == node && matches!(change, NodeChange::Claim { .. }))
            .count()
    }
}

#[test]
fn a_signal_that_lasts_leads_to_one_repair() {
    let mut world = repairing(&json!({}));
    assert_eq!(
        (world.phase("p"), &*world.ready(), world.status("p").run),
        (PlanPhase::Scheduled, "True NothingNeeded", None)
    );
    world.report("b", true);
    world.run(None);
    world.after(59);
    assert_eq!((world.need("b"), &*world.ready()), (Some(NeedState::Observed), "True NothingNeeded"));
    assert_eq!(world.decide().wake_at, Some(START + SignedDuration::from_secs(60)));
    world.after(1);
    assert_eq!((world.in_progress(), world.need("b")), (vec!["b"], Some(NeedState::InProgress)));

    world.report("b", false);
    world.run(None);
    world.maintain("b");
    assert_eq!((&*world.ready(), world.status("p").progress.as_deref()), ("True NothingNeeded", Some("1/1")));
    assert!(!world.cordoned("b") && world.changes.iter().all(|(node, _)| node == "b"));
}

#[test]
fn a_signal_must_hold_without_a_break_and_at_the_cordon() {
    let mut world = repairing(&json!({}));
    world.report("a", true);
    world.run(None);
    world.wait(59);
    // No decision has seen the break.
    world.report("a", true);
    world.after(1);
    assert_eq!(world.need("a"), Some(NeedState::Observed));

    world.wait(60);
    world.step();
    assert_eq!(world.in_progress(), ["a"]);
    world.report("a", false);
    world.run(None);
    assert_eq!((world.drains("a"), &*world.ready()), (0, "True NothingNeeded"));
}

#[test]
fn an_entry_matches_by_status_text_and_value() {
    for (entry, is_taken) in [
        (json!({"condition": "Sick", "contains": "Reboot"}), true),
        (json!({"condition": "Sick", "contains": "Freeze"}), false),
        (json!({"condition": "Sick", "status": "False"}), false),
        (json!({"condition": "Absent", "status": "Unknown"}), false),
        (json!({"taint": "disk"}), true),
        (json!({"taint": "disk", "value": "bad"}), false),
        (json!({"label": "patch", "value": "now"}), true),
        (json!({"label": "patch", "value": "later"}), false),
    ] {
        let mut world = repairing(&json!({"nodes": {"when": [entry]}}));
        world.add_taint("a", "disk");
        world.add_label("a", "patch", "now");
        world.sicken("a");
        world.after(240);
        assert_eq!(world.drains("a") == 1, is_taken, "{entry}");
    }
}

#[test]
fn a_detector_that_reports_all_nodes_stalls_the_plan_and_the_node_in_progress_ends() {
    let mut world = repairing(&json!({})).service("web", &["a"], Some(("maxUnavailable", 1)));
    world.report("a", true);
    world.run(None);
    world.wait(60);
    world.step();
    world.report("b", true);
    world.report("c", true);
    world.run(Some("c"));
    assert_eq!(
        (world.status("p").stalled_reason(), &world.evicted[..]),
        (Some("TooManySignals"), &["web-0".to_owned()][..])
    );
    world.assert_says("3 of 3 nodes have a condition or a taint of nodes.when (a, b and c), and nodes.maxSignalled allows 1");
    world.report("a", false);
    world.maintain("a");
    world.after(48 * HOUR);
    assert_eq!(
        (world.drains("b") + world.drains("c"), world.status("p").stalled_reason()),
        (0, Some("TooManySignals"))
    );
    world.report("c", false);
    world.run(None);
    assert_eq!((world.need("b"), world.status("p").stalled_reason()), (Some(NeedState::Observed), None));
    world.after(62);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_false_alarm_that_clears_node_by_node_drains_none() {
    let mut world = repairing(&json!({}));
    for node in ["a", "b", "c"] {
        world.report(node, true);
    }
    world.run(None);
    world.after(HOUR);
    for node in ["a", "b", "c"] {
        world.report(node, false);
        world.after(30);
    }
    assert_eq!(["a", "b", "c"].map(|node| world.drains(node)), [0; 3]);
}

#[test]
fn a_flapping_signal_drains_once_and_one_that_returns_keeps_the_node_out() {
    let mut world = repairing(&json!({}));
    world.sicken("a");
    world.report("a", false);
    world.maintain("a");
    for _ in 0..5 {
        world.after(290);
        world.report("a", false);
        world.after(1);
        world.report("a", true);
        world.run(None);
    }
    assert_eq!(world.drains("a"), 1);
    let boot = world.cluster.node("a").unwrap().boot_id.clone();
    world.after(300);
    assert_eq!((&*world.state("a"), world.need("a")), ("Done SignalReturned", Some(NeedState::KeptOut)));
    assert!(world.cordoned("a") && !world.announced("a") && world.cluster.node("a").unwrap().boot_id == boot);
    assert_eq!((&*world.ready(), world.warned()), ("True NothingNeeded", vec!["SignalReturned"]));
    world.assert_says("a is kept cordoned until uncordoned or deleted");

    // It counts for the breaker although its signal has cleared.
    world.report("a", false);
    world.sicken("b");
    world.assert_says(
        "Nodes that are kept cordoned count until they are deleted, or uncordoned and without a match of nodes.when: a",
    );
    world.cluster.delete_node("a");
    world.run(None);
    world.after(62);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_signal_after_a_day_is_a_new_fault() {
    let mut world = repairing(&json!({}));
    world.sicken("a");
    world.report("a", false);
    world.maintain("a");
    world.after(24 * HOUR);
    world.sicken("a");
    assert!(world.announced("a"));
}

#[test]
fn an_uncordon_by_hand_wins_until_the_signal_has_cleared_once() {
    let mut world = repairing(&json!({}));
    world.change_spec(|spec| {
        spec.after_drain = serde_json::from_value(json!({"then": "KeepCordoned"})).unwrap();
    });
    world.sicken("a");
    assert_eq!(world.need("a"), Some(NeedState::KeptOut));
    world.assert_says("kept cordoned: a");
    world.uncordon_by_hand("a");
    world.after(72 * HOUR);
    assert_eq!(
        (world.drains("a"), world.need("a"), &*world.ready()),
        (1, Some(NeedState::UncordonedByHand), "False NodesHeld")
    );
    world.report("a", false);
    world.run(None);
    world.sicken("a");
    assert_eq!((world.drains("a"), world.need("a")), (2, Some(NeedState::KeptOut)));
}

#[test]
fn a_failed_drain_is_tried_again_after_an_hour_whatever_other_runs_do() {
    let mut world = labelled(&json!({})).service("db", &["a"], Some(("maxUnavailable", 0)));
    world.add_label("a", "patch", "");
    world.run(None);
    world.after(60);
    assert_eq!((&*world.state("a"), &*world.ready()), ("Failed Blocked", "False Failed"));
    world.add_label("b", "patch", "");
    world.run(None);
    world.set_node("b", |node| node.labels = node.labels.with("patch", None));
    world.maintain("b");
    world.after(HOUR - 11);
    assert_eq!((world.status("p").run, world.need("a")), (Some(2), Some(NeedState::AwaitingRetry)));
    world.after(1);
    assert_eq!(world.status("p").run, Some(3));
    world.after(60);
    world.set_node("a", |node| node.labels = node.labels.with("patch", None));
    world.run(None);
    assert_eq!((&*world.ready(), world.status("p").stalled_reason()), ("True NothingNeeded", None));
}

#[test]
fn a_run_that_has_ended_early_is_followed_by_a_pause() {
    let mut world = labelled(&json!({"maxFailedNodes": 0})).service("web", &["a"], None);
    world.add_label("a", "patch", "");
    world.add_label("b", "patch", "");
    while !world.cordoned("a") {
        world.step();
    }
    world.uncordon_by_hand("a");
    world.after(HOUR - 1);
    assert_eq!((world.drains("b"), world.need("a")), (0, Some(NeedState::UncordonedByHand)));
    world.after(1);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn a_failed_maintenance_stalls_the_plan_until_a_person_reacts() {
    type Reaction = fn(&mut World);
    let reactions: [(Reaction, &str); 3] = [
        (|world| world.uncordon_by_hand("a"), "b"),
        (|world| world.cluster.delete_node("a"), "b"),
        (
            |world| {
                world.change_spec(|spec| {
                    spec.max_failed_nodes = Some(drainplan_model::api::IntOrPercent::Int(1));
                });
            },
            "a",
        ),
    ];
    for (react, next) in reactions {
        let mut world = labelled(&json!({}));
        world.add_label("a", "patch", "");
        world.add_label("b", "patch", "");
        world.run(None);
        world.after(600);
        world.change_spec(|spec| spec.suspend = true);
        world.change_spec(|spec| spec.suspend = false);
        world.after(72 * HOUR);
        assert_eq!((world.status("p").stalled_reason(), world.drains("b")), (Some("NodeNotBack"), 0));
        assert!(world.cordoned("a"), "although it is Ready");
        react(&mut world);
        world.run(None);
        assert_eq!(world.in_progress(), [next]);
    }
}

#[test]
fn labels_trip_no_breaker_and_one_that_stays_is_tried_again_after_a_day() {
    let mut world = labelled(&json!({"pace": {"soak": null}}));
    for node in NODES {
        world.add_label(node, "patch", "");
    }
    world.run(None);
    for node in NODES {
        world.maintain(node);
    }
    assert!(world.warned().is_empty(), "the labels may go in a moment");
    world.after(23 * HOUR);
    assert_eq!((world.warned(), world.drains("a")), (vec!["NeedRemains"], 1));
    world.after(HOUR);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn a_success_in_the_second_of_a_failed_drain_is_recorded() {
    let mut world = labelled(&json!({"afterDrain": {"waitFor": "Nothing", "then": "Uncordon"}}));
    let failure = json!({"p": {"result": "DrainFailed", "at": world.now, "spec": "another"}}).to_string();
    world.set_node("a", |node| _ = node.annotations.insert(names::LAST_RESULT.into(), failure.into()));
    world.add_label("a", "patch", "");
    world.run(None);
    assert!(world.cluster.node("a").unwrap().annotations[names::LAST_RESULT].contains("Done"));
    assert_eq!(world.need("a"), Some(NeedState::AwaitingRetry));
}

#[test]
fn a_failed_drain_does_not_blame_the_maintenance_of_last_week() {
    let mut world = labelled(&json!({}));
    world.add_label("a", "patch", "");
    world.run(None);
    world.set_node("a", |node| node.labels = node.labels.with("patch", None));
    world.maintain("a");
    world.after(7 * 24 * HOUR);

    let mut world = world.service("db", &["a"], Some(("maxUnavailable", 0)));
    world.add_label("a", "patch", "");
    world.run(None);
    world.after(60);
    assert_eq!((&*world.state("a"), world.need("a")), ("Failed Blocked", Some(NeedState::AwaitingRetry)));
    assert!(!world.warned().contains(&"NeedRemains"));
}

#[test]
fn faults_are_repaired_with_a_pause_also_between_runs() {
    let mut world = repairing(&json!({"pace": null}));
    world.sicken("a");
    world.report("a", false);
    world.maintain("a");
    world.sicken("b");
    world.after(539);
    assert_eq!((world.drains("b"), &*world.ready()), (0, "False AwaitingSoak"));
    world.after(1);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn no_run_starts_for_a_node_that_others_have_cordoned_or_that_is_dead() {
    let mut world = labelled(&json!({}));
    world.set_node("a", |node| node.unschedulable = true);
    world.set_node("b", |node| node.ready = "Unknown".into());
    world.add_label("a", "patch", "");
    world.add_label("b", "patch", "");
    world.after(1);
    assert_eq!(
        [world.need("a"), world.need("b")],
        [Some(NeedState::CordonedByOther), Some(NeedState::NotReady)]
    );
    assert_eq!((world.status("p").run, &*world.ready()), (None, "False NodesHeld"));
}

#[test]
fn a_version_is_kept_on_new_nodes_and_may_change_during_an_upgrade() {
    let spec = json!({"repeat": "WhenNeeded", "afterDrain": {"kubeletVersion": "1.37.2"}, "pace": {"canary": {"soak": "0s"}}});
    let mut world = fleet(&["a", "b"], "Upgrade", &spec);
    world.run(None);
    assert_eq!(world.ready(), "True NothingNeeded");
    let target = |version: &'static str| {
        move |spec: &mut drainplan_model::api::DrainPlanSpec| {
            spec.after_drain.as_mut().unwrap().kubelet_version = Some(version.into());
        }
    };
    world.change_spec(target("1.38.0"));
    world.change_spec(target("1.38.1"));
    world.maintain("a");
    assert_eq!((&*world.state("a"), world.in_progress()), ("Done -", vec!["b"]));
    assert!(world.node_status("p", "b").canary.is_some(), "a has shown nothing about 1.38.1");
    world.set_version("b", "v1.38.1");
    world.restart("agent-b");
    world.after(10);
    assert_eq!((world.status("p").run, world.in_progress()), (Some(2), vec!["a"]));
    world.set_version("a", "v1.38.1");
    world.restart("agent-a");
    world.after(10);
    assert_eq!(world.ready(), "True NothingNeeded");
    world.join("new");
    world.run(None);
    assert_eq!(world.in_progress(), ["new"]);
}

#[test]
fn a_plan_that_runs_once_waits_for_its_signals_and_then_ends() {
    let mut world =
        fleet(&NODES, "Reboot", &json!({"nodes": {"when": [{"condition": "Sick", "for": "10m"}]}}));
    world.report("b", true);
    world.run(None);
    world.after(599);
    assert_eq!(world.state("b"), "Pending AwaitingSignal");
    world.after(1);
    world.report("b", false);
    world.maintain("b");
    assert_eq!(
        (world.phase("p"), world.status("p").progress.as_deref()),
        (PlanPhase::Completed, Some("1/1"))
    );
    assert!(!world.marks("b").contains_key(names::LAST_RESULT));
    assert_eq!(repairing(&json!({"repeat": null})).phase("p"), PlanPhase::Completed);
}

#[test]
fn a_preflight_names_the_nodes_and_the_limit() {
    let mut world = repairing(&json!({"preflightOnly": true}));
    world.sicken("b");
    world.assert_says(
        "the plan would drain b; nodes.maxSignalled allows a condition or a taint on 1 of 3 nodes",
    );
    assert!(world.changes.is_empty() && world.warned() == ["RebootUnknown"]);
    assert_eq!(
        repairing(&json!({"preflightOnly": true, "nodes": {"maxSignalled": 3}})).warned(),
        ["RebootUnknown", "NoSignalLimit"]
    );
}

#[test]
fn wrong_specs_and_selectors_are_not_called_fine() {
    for (changes, text) in [
        (json!({"nodes": {"when": [{"condition": "Ready"}]}}), "nodes.when[0]: no eviction ends"),
        (json!({"nodes": {"when": null}}), "set nodes.when or afterDrain.kubeletVersion"),
        (json!({"nodes": {"selector": {"matchLabels": {"pool": "typo"}}}}), "nodes.selector matches no node"),
    ] {
        let world = repairing(&changes);
        world.assert_says(text);
        assert!(world.status("p").stalled_reason().is_some());
    }
}

#[test]
fn a_large_fleet_has_a_short_status_that_keeps_the_age_of_its_need() {
    let mut world = labelled(&json!({"suspend": true}));
    for number in 0..300 {
        let name = format!("n{number:03}");
        world = world.node(&name);
        world.add_label(&name, "patch", "");
    }
    world.run(None);
    (0..150).for_each(|number| world.cluster.delete_node(&format!("n{number:03}")));
    world.after(HOUR);
    let needs = world.status("p").needs.as_ref().unwrap();
    assert_eq!((needs.needed, needs.nodes.len(), needs.oldest_since.as_ref().unwrap().0), (150, 100, START));
}

#[test]
fn an_idle_plan_writes_nothing_and_visits_only_the_nodes_that_have_changed() {
    let mut world = repairing(&json!({"windows": [{"schedule": "0 * * * *", "duration": "30m"}]}));
    world.sicken("a");
    world.report("a", false);
    world.maintain("a");
    world = (0..1000).fold(world, |world, number| world.node(&format!("n{number}")));
    assert_eq!(world.cluster.marked_nodes().count(), 0, "each decision visits these");
    let mut cache = Cache::default();
    let mut visits = |world: &World| {
        let before = cache.visited_nodes();
        let decisions =
            decide(&world.plans, &world.cluster, &world.memory, world.now, &world.settings, &mut cache);
        assert_eq!(
            (decisions.plans[0].status.as_ref(), decisions.plans[0].requests.len()),
            (Some(world.status("p")), 0)
        );
        cache.visited_nodes() - before
    };
    assert_eq!(visits(&world), 1003);
    for _ in 0..10 {
        world.wait(1000);
        world.set_node("n1", |_| {});
        assert_eq!(visits(&world), 0, "a heartbeat is no change");
        world.add_label("n2", &format!("at-{}", world.now.as_second()), "");
        world.report("n3", false);
        assert_eq!(visits(&world), 2);
    }
}
