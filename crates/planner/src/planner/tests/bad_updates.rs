//! Once a node shows a bad update, no further node starts.

use drainplan_model::api::IntOrPercent;
use drainplan_model::cluster::Resources;

use super::machines::*;
use super::*;

/// Returns the plan of docs/guides/reboots.md, with changes to its spec.
pub fn weekly_spec(changes: &Value) -> Value {
    let mut spec = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]},
        "pace": {"soak": "30s"}, "timeouts": {"maintenance": "20m"}, "afterDrain": {"waitFor": "Reboot"}});
    json_patch::merge(&mut spec, changes);
    spec
}

/// Returns the changes for a plan that reboots these nodes, whether they need that or not.
pub fn reboot_of(names: &[&str]) -> Value {
    json!({"nodes": {"selector": null, "names": names}, "afterDrain": {"waitFor": "Reboot", "reboot": "Always"}})
}

/// Returns three nodes with GPUs. The plan has ordered the reboot of `a`.
pub fn weekly(changes: &Value) -> World {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &weekly_spec(changes));
    world.report_gpus("a", 4);
    world.require_reboot("a");
    world
}

/// `a` is back, and its run has ended.
pub fn watched() -> World {
    let mut world = weekly(&json!({}));
    world.maintain("a");
    world.after(60);
    assert!(!world.cordoned("a"));
    world
}

/// `a` has failed without its GPUs, and `b` waits.
pub fn without_gpus() -> World {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    world.report_gpus("a", 0);
    world.maintain("a");
    world.after(1190);
    world.assert_stopped();
    world
}

fn remove_maintenance(plan: &mut DrainPlan) {
    plan.spec.after_drain = serde_json::from_value(json!({"then": "Uncordon"})).unwrap();
}

impl World {
    /// Does what the reboot component does for a machine that needs a reboot.
    pub fn label_for_reboot(&mut self, node: &str) {
        self.add_label(node, names::REBOOT_REQUIRED, "true");
        self.set_node(node, |node| _ = node.annotations.entry(names::REBOOT_AGENT.into()).or_default());
    }

    /// Without the sign of the component, nothing proves that a requested reboot has not begun.
    pub fn remove_component(&mut self, node: &str) {
        self.change(node, |node| _ = node.annotations.remove(names::REBOOT_AGENT));
    }

    pub fn require_reboot(&mut self, node: &str) {
        self.label_for_reboot(node);
        self.run(None);
    }

    pub fn report_gpus(&mut self, node: &str, amount: i64) {
        self.change(node, |node| {
            node.allocatable = Resources::new([("nvidia.com/gpu".into(), amount * 1000)]);
        });
    }

    pub fn record_of(&self, node: &str) -> Value {
        serde_json::from_str(&self.cluster.node(node).unwrap().annotations[names::MAINTENANCE]).unwrap()
    }

    fn edit_harmlessly(&mut self) {
        self.edit_plan("p", |plan| {
            plan.spec.max_failed_nodes = Some(IntOrPercent::Int(7));
            plan.metadata.generation = Some(2);
        });
        self.run(None);
    }

    pub fn retry(&mut self) {
        self.apply("retry", &reboot_of(&["a"]));
    }

    #[track_caller]
    pub fn assert_stopped(&self) {
        assert_eq!(
            self.status("p").stalled_reason(),
            Some("NodeNotBack"),
            "{}",
            self.condition_message("Ready")
        );
        assert!(self.cordoned("a") && !self.cordoned("b"));
    }
}

#[test]
fn a_crash_after_the_uncordon_holds_the_next_node_and_then_ends_the_run() {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    world.maintain("a");
    world.crash("agent-a");
    world.after(1199);
    assert!(!world.cordoned("a") && !world.cordoned("b"));
    assert!(world.awaited_by("p").starts_with("AwaitingEarlierNode: node a is unhealthy"));
    assert_eq!((world.warned(), &world.status("p").idle_since), (vec!["WatchedNodeUnhealthy"], &None));
    world.after(1);
    world.assert_stopped();
    assert_eq!(world.state("a"), "Failed FailedAfterReturn");
    assert!(world.marks("a").contains_key(names::DO_NOT_DISRUPT));
    world.change("a", |node| node.unschedulable = false);
    world.after(30);
    assert!(world.announced("b") && !world.marks("a").contains_key(names::DO_NOT_DISRUPT));
    assert_eq!(world.record_of("a")["failure"], Value::Null);
}

#[test]
fn a_run_that_a_node_of_an_earlier_run_has_ended_needs_no_pause() {
    let mut world = watched();
    world.crash("agent-a");
    world.require_reboot("b");
    world.after(1200);
    world.assert_stopped();
    world.change("a", |node| node.unschedulable = false);
    world.after(30);
    assert!(world.announced("b"), "{}", world.awaited_by("p"));
}

#[test]
fn the_record_follows_the_work_and_has_the_versions() {
    let mut world = weekly(&json!({}));
    assert_eq!(world.record_of("a")["state"], "Requested");
    world.set_node("a", |node| node.kernel_version = "6.12.9".into());
    world.reboot("a");
    assert_eq!(world.record_of("a")["begun"], true);
    world.restart("agent-a");
    world.after(10);
    world.after(3599);
    assert_eq!(world.record_of("a")["state"], "Watched");
    world.after(1);
    let record = world.record_of("a");
    assert_eq!(
        [&record["state"], &record["result"], &record["before"]["kubelet"]],
        ["Over", "Succeeded", "v1.37.2"]
    );
    assert_eq!(record["after"], json!({"kernel": "6.12.9", "kubelet": "v1.38.0"}));
}

#[test]
fn a_node_that_is_empty_gets_no_order_and_does_not_fail() {
    let mut world = watched().service("web", &["b"], None);
    world.label_for_reboot("b");
    while world.evicted.is_empty() {
        world.step();
    }
    world.crash("agent-a");
    assert_eq!(world.state("b"), "Draining AwaitingEarlierNode");
    world.after(60);
    assert!(!world.cordoned("b") && world.phase("p") == PlanPhase::Running);
}

#[test]
fn unhealthy_times_add_up_and_two_restarts_need_ten_quiet_minutes() {
    let mut world = watched();
    for _ in 0..2 {
        world.crash("agent-a");
        world.restart("agent-a");
    }
    world.require_reboot("b");
    world.after(599);
    assert!(!world.cordoned("b"));
    world.after(1);
    world.maintain("b");
    world.crash("agent-a");
    world.after(600);
    world.assert_stopped();
}

#[test]
fn a_node_that_gets_its_label_later_waits_for_the_canary() {
    let mut world = weekly(&json!({"pace": {"canary": {"soak": "1h"}}}));
    world.maintain("a");
    world.after(600);
    world.require_reboot("b");
    assert!(world.awaited_by("p").starts_with("AwaitingCanary"));
    world.crash("agent-a");
    world.after(1200);
    world.assert_stopped();
    assert_eq!(world.state("a"), "Failed CanaryFailed");
}

#[test]
fn an_edit_starts_no_other_node_while_a_machine_is_dead() {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    world.change("a", |node| node.ready = "Unknown".into());
    world.after(1200);
    world.edit_harmlessly();
    world.after(7200);
    world.assert_stopped();
}

#[test]
fn an_edit_tries_the_failed_node_alone() {
    let mut world = without_gpus();
    world.edit_plan("p", |plan| {
        plan.spec.pace.as_mut().unwrap().max_concurrent_nodes = Some(IntOrPercent::Int(3));
    });
    world.edit_harmlessly();
    assert_eq!(world.in_progress(), ["a"]);
    world.report_gpus("a", 4);
    world.maintain("a");
    world.after(599);
    assert!(!world.cordoned("a") && !world.cordoned("b"));
    world.after(1);
    assert!(world.announced("b"));
}

#[test]
fn a_retry_must_bring_back_what_the_failure_has_lost() {
    let mut world = without_gpus();
    world.retry();
    world.maintain("a");
    world.after(590);
    world.assert_stopped();
    assert!(world.node_status("retry", "a").message.as_ref().unwrap().contains("0 of 4 nvidia.com/gpu"));
    assert_eq!(world.record_of("a")["failure"]["plan"], "p");
}

#[test]
fn a_retry_that_breaks_within_ten_minutes_ends_no_stop() {
    let mut world = without_gpus();
    world.retry();
    world.report_gpus("a", 4);
    world.maintain("a");
    world.after(500);
    assert!(!world.cordoned("a") && world.marks("a").contains_key(names::DO_NOT_DISRUPT));
    world.report_gpus("a", 0);
    world.after(600);
    world.assert_stopped();
}

#[test]
fn a_broken_node_stops_only_routine_work_of_other_plans() {
    let sick = json!({"nodes": {"when": [{"condition": "Hung", "for": "0s"}]}});
    let rows = [
        (json!({}), false),
        (sick, true),
        (json!({"afterDrain": {"awaitNodePods": false}}), true),
        (json!({"nodes": {"selector": {"matchLabels": {"rack": "2"}}}}), true),
        (json!({"repeat": "Once"}), true),
    ];
    for (changes, starts) in rows {
        let mut world = without_gpus();
        world.plans.readable.clear();
        world.add_label("b", "rack", "2");
        world.set_node("b", ownership::condition("Hung", "True"));
        world.apply("other", &weekly_spec(&changes));
        assert_eq!(world.announced("b"), starts, "{changes}");
        assert_eq!(world.has_warning("other", "FailurePassedOver"), changes["repeat"] == "Once");
    }
}

#[test]
fn a_reboot_that_never_came_stops_only_its_own_plan() {
    let mut world = weekly(&json!({}));
    world.require_reboot("b");
    world.after(1200);
    world.assert_stopped();
    world.apply("other", &weekly_spec(&json!({})));
    assert!(world.announced("b"));
}

#[test]
fn late_failures_do_not_cordon_a_whole_cluster() {
    let mut world = fleet(&["a", "b", "c"], "Reboot", &json!({}));
    world.run(None);
    for node in ["a", "b", "c"] {
        world.maintain(node);
    }
    for pod in ["agent-a", "agent-b", "agent-c"] {
        world.crash(pod);
    }
    world.after(600);
    assert_eq!(["a", "b", "c"].map(|node| world.cordoned(node)), [true, false, false]);
}

#[test]
fn fifty_nodes_that_have_passed_allow_one_late_failure() {
    for (passed, stops) in [(49, true), (50, false)] {
        let mut world = watched();
        let mut record = world.record_of("a");
        json_patch::merge(&mut record, &json!({"state": "Over", "watch": null}));
        for number in 0..passed {
            let text = record.to_string().into();
            world.set_node(&format!("n{number}"), |node| {
                _ = node.annotations.insert(names::MAINTENANCE.into(), text);
            });
        }
        world.crash("agent-a");
        world.after(1200);
        world.require_reboot("b");
        assert!(world.cordoned("a"));
        assert_eq!([world.announced("b"), world.has_warning("p", "FailurePassedOver")], [!stops; 2]);
    }
}

#[test]
fn a_failure_of_an_earlier_release_gets_its_baseline_from_the_status() {
    let mut world = without_gpus();
    let failure = world.record_of("a")["failure"].take();
    world.change("a", |node| _ = node.annotations.remove(names::MAINTENANCE));
    for field in ["plan", "at", "cause", "stops", "spec", "baseline", "onlyPods"] {
        assert_eq!(world.record_of("a")["failure"][field], failure[field]);
    }
    world.report_gpus("a", 4);
    world.after(600);
    world.after(600);
    world.assert_stopped();
}

#[test]
fn an_unreadable_record_keeps_its_node_safe() {
    let long = format!("{}{}", watched().record_of("a"), " ".repeat(40_000));
    for text in ["{", "[]", r#"{"state": "Newer"}"#, &long] {
        let mut world = without_gpus();
        world.report_gpus("a", 4);
        world.change("a", |node| _ = node.annotations.insert(names::MAINTENANCE.into(), text.into()));
        world.retry();
        world.apply("drain", &json!({"nodes": {"selector": null, "names": ["a"]}}));
        world.assert_stopped();
        assert!(!world.announced("a") && world.has_warning("p", "RecordUnreadable"));
        assert_eq!(&*world.cluster.node("a").unwrap().annotations[names::MAINTENANCE], text);
    }
}

#[test]
fn the_status_names_a_reboot_that_never_came_and_its_retry() {
    let mut world = weekly(&json!({}));
    world.after(1200);
    assert!(world.status("p").stopped_by[0].cause.contains("had not rebooted"));
    assert_eq!(world.status("p").stopped_by[0].retried_by, None);
    world.retry();
    world.after(10);
    assert_eq!(world.status("p").stopped_by[0].retried_by.as_deref(), Some("retry"));
}

#[test]
fn a_retry_that_cannot_start_does_not_make_the_stop_news_again() {
    let mut world = without_gpus();
    let reported =
        |world: &World| world.status("p").notes.reported.iter().find(|it| it.cause == "NodeNotBack").cloned();
    let first = reported(&world);
    assert!(first.is_some());
    world.cluster.apply_pod(Pod { owner: None, ..pod("lone", "lone", Some("a")) });
    world.after(3600);
    world.edit_harmlessly();
    assert_eq!(world.status("p").stalled_reason(), Some("AllBlocked"));
    assert_eq!(reported(&world), first);
}

#[test]
fn a_plan_that_has_lost_its_maintenance_does_not_uncordon_the_failed_node() {
    let mut world = weekly(&json!({}));
    world.after(1210);
    assert_eq!(world.status("p").stopped_by[0].name, "a");
    world.edit_plan("p", |plan| {
        remove_maintenance(plan);
        plan.metadata.generation = Some(2);
    });
    world.after(3600);
    assert!(world.cordoned("a") && !world.claimed("a"));
    world.retry();
    assert!(!world.cordoned("a") || world.claimed("a"), "a retry still takes the node");
}

#[test]
fn a_node_does_not_fail_while_no_controller_puts_its_label_back() {
    let mut world = weekly(&json!({}));
    world.set_node("a", |node| node.labels = node.labels.with(names::STATE, None));
    world.wait(3600);
    world.run(None);
    assert_eq!(world.node_status("p", "a").phase, NodePhase::Maintenance);
    assert!(world.cluster.node("a").unwrap().labels.get(names::STATE).is_some());
}

#[test]
fn an_uncordon_accepts_only_the_problem_that_was_known() {
    for has_booted in [true, false] {
        let mut world = weekly(&json!({}));
        world.after(1200);
        world.change("a", |node| node.ready = "Unknown".into());
        if has_booted {
            world.set_node("a", ownership::new_boot);
            world.set_node("a", |node| node.allocatable = Resources::default());
        }
        world.change("a", |node| node.unschedulable = false);
        assert_eq!(world.record_of("a")["watch"].is_object(), has_booted);
    }
}

#[test]
fn a_second_order_does_not_hide_a_late_crash() {
    for (gpus, pool) in [(4, "workers"), (0, "workers"), (0, "other")] {
        let mut world = watched();
        world.apply("again", &reboot_of(&["a"]));
        assert!(world.announced("a"));
        world.edit_plan("p", |plan| {
            plan.spec.pace.as_mut().unwrap().max_concurrent_nodes = Some(IntOrPercent::Int(2));
        });
        world.add_label("a", "pool", pool);
        world.report_gpus("a", gpus);
        world.require_reboot("b");
        assert_eq!(world.announced("b"), gpus > 0);
    }
}

#[test]
fn an_edit_hides_no_reboot_of_a_node_that_has_registered_again() {
    let mut world = weekly(&json!({}));
    world.edit_plan("p", |plan| {
        remove_maintenance(plan);
        plan.status.as_mut().unwrap().nodes[0].maintenance.as_mut().unwrap().ordered = None;
    });
    world.change("a", |node| {
        ownership::new_boot(node);
        node.uid = "again".into();
        node.ready = "False".into();
        node.unschedulable = false;
        node.annotations.clear();
        node.labels = node.labels.with(names::STATE, None);
    });
    world.after(1200);
    assert_eq!(world.record_of("a")["failure"]["plan"], "p");
    assert!(world.cordoned("a"));
}

#[test]
fn a_watched_node_uses_a_slot_while_another_plan_reboots_it() {
    let mut world = watched();
    world.add_label("a", "pool", "other");
    world.apply("daily", &weekly_spec(&json!({"nodes": {"selector": {"matchLabels": {"pool": "other"}}}})));
    world.require_reboot("a");
    assert!(world.announced("a"));
    world.change("a", |node| node.ready = "False".into());
    world.require_reboot("b");
    assert!(!world.cordoned("b"));
}

#[test]
fn an_edit_between_a_failure_and_its_release_ends_no_watch() {
    let mut world = watched();
    let after_drain = json!({"waitFor": "Reboot", "reboot": "Always", "leaveLoadBalancers": "30s"});
    world.apply("again", &json!({"nodes": {"selector": null, "names": ["a"]}, "afterDrain": after_drain}));
    world.edit_plan("again", |plan| {
        remove_maintenance(plan);
        let node = &mut plan.status.as_mut().unwrap().nodes[0];
        node.phase = NodePhase::Failed;
        node.reason = Some("MaintenanceTimedOut".to_owned());
        node.maintenance.get_or_insert_default().left_cordoned = true;
    });
    world.run(None);
    assert_eq!(world.record_of("a")["failure"]["plan"], "again");
    world.report_gpus("a", 0);
    world.require_reboot("b");
    assert!(!world.cordoned("b"));
}

#[test]
fn a_single_plan_that_has_lost_its_maintenance_keeps_the_cordon_of_its_unfinished_reboot() {
    let mut world = fleet(&["a"], "Reboot", &json!({"timeouts": {"maintenance": "20m"}}));
    world.run(None);
    assert!(world.announced("a"));
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.run(None);
    world.after(1210);
    assert!(world.cordoned("a") && !world.claimed("a"));
    world.edit_plan("p", |plan| {
        plan.spec.suspend = false;
        remove_maintenance(plan);
    });
    for _ in 0..3 {
        world.after(600);
    }
    assert!(world.cordoned("a") && !world.claimed("a"));
}

#[test]
fn a_late_failure_has_one_message_even_if_the_plan_was_edited() {
    for is_edited in [false, true] {
        let mut world = watched();
        if is_edited {
            let windows = json!([{"schedule": "0 22 * * SAT", "duration": "6h"}]);
            world.edit_plan("p", |plan| plan.spec.windows = serde_json::from_value(windows).unwrap());
        }
        world.chat.clear();
        world.report_gpus("a", 0);
        for _ in 0..4 {
            world.after(1200);
        }
        assert_eq!(world.status("p").stopped_by[0].name, "a");
        assert_eq!(world.status("p").stalled_reason().is_none(), is_edited);
        let about_failure = world.chat.iter().filter(|said| said.contains("kubectl drainplan retry p"));
        assert_eq!(about_failure.count(), 1, "{is_edited}: {:#?}", world.chat);
    }
}

#[test]
fn a_late_failure_that_ends_a_run_has_no_message_of_its_own() {
    let mut world = watched();
    world.report_gpus("a", 0);
    world.require_reboot("b");
    world.after(1200);
    world.after(60);
    let count = |verb| world.chat.iter().filter(|said| said.contains(verb)).count();
    assert_eq!((count("has failed: "), count("has a failed node")), (1, 0), "{:#?}", world.chat);
}

#[test]
fn a_plan_that_no_longer_awaits_node_pods_passes_a_crashed_pod_on_its_watched_node() {
    for awaits_pods in [true, false] {
        let mut world = watched();
        world.edit_plan("p", |plan| {
            plan.spec.after_drain.as_mut().unwrap().await_node_pods = Some(awaits_pods);
        });
        world.crash("agent-a");
        world.require_reboot("b");
        assert_eq!(world.announced("b"), !awaits_pods);
    }
}
