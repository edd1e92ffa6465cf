//! Forecasts of small clusters.

mod advice;
mod booting;
mod karpenter;
mod neighbours;
mod room;
mod selection;
mod start_times;
mod storage;
mod strategies;
mod ticks;
mod upgrades;
mod worst_cases;

use std::ops::ControlFlow;
use std::time::Duration;

use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::api::*;
use drainplan_model::cluster::Files;
use drainplan_planner::planner::Settings;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::courses::{limits, resolution};
use super::*;

const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

fn time(seconds: i64) -> String {
    (NOW + jiff::SignedDuration::from_secs(seconds)).to_string()
}

/// A cluster of nodes with 4 CPUs.
struct Objects(Vec<Value>);

impl Objects {
    fn nodes(names: &[&str]) -> Self {
        let node = |name: &&str| {
            json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "uid": name, "labels": {"kubernetes.io/hostname": name}},
                "status": {"allocatable": {"cpu": "4", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}})
        };
        Self(names.iter().map(node).collect())
    }

    /// Adds a ReplicaSet with a Ready pod on each of these nodes. Each took so many seconds to be Ready.
    fn service(mut self, name: &str, on: &[&str], startup: i64) -> Self {
        self.0.push(json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"namespace": "shop", "name": name, "uid": name},
            "spec": {"replicas": on.len(), "template": {"metadata": {"labels": {"app": name}}}}}));
        for (number, node) in on.iter().enumerate() {
            let name_of_pod = format!("{name}-{number}");
            self.0.push(json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"namespace": "shop", "name": name_of_pod, "uid": name_of_pod, "labels": {"app": name},
                    "creationTimestamp": time(-7200),
                    "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": name, "uid": name, "controller": true}]},
                "spec": {"nodeName": node, "terminationGracePeriodSeconds": 2,
                    "containers": [{"name": "main", "resources": {"requests": {"cpu": "500m"}}}]},
                "status": {"phase": "Running", "containerStatuses": [{"restartCount": 0, "state": {"running": {}}}],
                    "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": time(-7200)},
                        {"type": "Ready", "status": "True", "lastTransitionTime": time(-7200 + startup)}]}}));
        }
        self
    }

    /// Gives the ReplicaSet of a service a Deployment.
    fn deployment(mut self, name: &str, replicas: i32) -> Self {
        let uid = format!("top-{name}");
        let owner = json!([{"apiVersion": "apps/v1", "kind": "Deployment", "name": name, "uid": uid, "controller": true}]);
        self.0.push(json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"namespace": "shop", "name": name, "uid": uid},
            "spec": {"replicas": replicas, "strategy": {"type": "RollingUpdate"}, "template": {"metadata": {"labels": {"app": name}}}}}));
        self.change("ReplicaSet", name, &json!({"metadata": {"ownerReferences": owner}}))
    }

    /// Adds a DaemonSet like [`Self::service`], and gives the nodes a boot ID.
    fn daemon_set(self, name: &str, on: &[&str], startup: i64) -> Self {
        let known = self.0.len();
        let mut objects = self.service(name, on, startup).0;
        for object in objects.iter_mut().skip(known) {
            *object = serde_json::from_str(&object.to_string().replace("ReplicaSet", "DaemonSet")).unwrap();
        }
        for node in objects.iter_mut().filter(|object| object["kind"] == "Node") {
            node["status"]["nodeInfo"] = json!({"bootID": "first"});
        }
        Self(objects)
    }

    fn budget(mut self, name: &str, spec: &Value) -> Self {
        let mut spec = spec.clone();
        spec["selector"] = json!({"matchLabels": {"app": name}});
        self.0.push(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"namespace": "shop", "name": name, "uid": format!("pdb-{name}"), "generation": 1}, "spec": spec}));
        self
    }

    fn ask(self, spec: &Value) -> Question {
        let mut files = Files::default();
        for object in self.0 {
            files.add_text("test.json", &object.to_string()).unwrap();
        }
        let (cluster, notes) = files.finish();
        assert_eq!(notes.skipped, Vec::<String>::new());
        let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
            "metadata": {"name": "p", "uid": "p", "generation": 1, "creationTimestamp": time(0)}, "spec": spec});
        Question {
            cluster,
            plans: vec![serde_json::from_value(plan).unwrap()],
            plan: "p".to_owned(),
            now: NOW,
            settings: Settings::default(),
            assumptions: Assumptions::default(),
        }
    }
}

fn over(nodes: &[&str]) -> Value {
    json!({"nodes": {"names": nodes}, "afterDrain": {"then": "Uncordon"}})
}

/// A real controller goes from one node to the next within a tenth of a second.
#[test]
fn a_node_of_a_small_cluster_takes_as_long_as_its_pods() {
    let nodes = ["a", "b", "c", "d", "e", "f"];
    let objects = Objects::nodes(&["a", "b", "c", "d", "e", "f", "spare"]).service("web", &nodes, 1);
    let seconds = forecast(&objects.ask(&over(&nodes))).unwrap().seconds.unwrap();
    assert!((12..=13).contains(&seconds), "six nodes whose pods stop in 2 s take {seconds} s");
}

#[test]
fn six_replicas_on_three_nodes_take_five_waits() {
    let question = Objects::nodes(&["a", "b", "c", "spare"])
        .service("web", &["a", "a", "b", "b", "c", "c"], 40)
        .budget("web", &json!({"maxUnavailable": 1}))
        .ask(&over(&["a", "b", "c"]));
    let forecast = forecast(&question).unwrap();
    let waits: Vec<i64> = forecast
        .nodes
        .iter()
        .flat_map(|node| &node.waits)
        .map(|wait| wait.until.duration_since(wait.from).as_secs())
        .collect();
    assert_eq!(waits.len(), 5, "{forecast:#?}");
    assert!(waits.iter().all(|wait| (36..=42).contains(wait)), "{waits:?}");
    assert!((200..=210).contains(&forecast.seconds.unwrap()), "{:?}", forecast.seconds);
    assert!(forecast.nodes.iter().all(|node| !node.blocked));
    let budget = &forecast.budgets[0];
    assert_eq!((budget.name.as_str(), budget.faster_by[0].change.as_str()), ("web", "maxUnavailable: 2"));
    assert!(budget.faster_by[0].seconds > 60, "{budget:?}");
}

#[test]
fn names_what_blocks_a_node_and_who_finds_no_room() {
    let question = Objects::nodes(&["a", "b"])
        .service("stuck", &["a"], 5)
        .service("big", &["b", "b", "b", "b", "b", "b"], 5)
        .service("full", &["a", "a", "a", "a", "a", "a", "a"], 5)
        .budget("stuck", &json!({"maxUnavailable": 0}))
        .ask(&over(&["a", "b"]));
    let forecast = forecast(&question).unwrap();
    let nodes: Vec<(&str, bool)> = forecast.nodes.iter().map(|node| (&*node.name, node.blocked)).collect();
    assert_eq!(nodes, [("b", false), ("a", true)], "{forecast:#?}");
    assert_eq!(forecast.nodes[1].reason.as_deref(), Some("Blocked"));
    assert!(forecast.nodes[1].message.as_ref().unwrap().contains("shop/stuck"), "{forecast:#?}");
    assert_eq!(forecast.no_room_for[0].owner, "ReplicaSet big", "{forecast:#?}");
}

#[test]
fn waits_for_the_window_and_says_whether_the_plan_fits() {
    let ask = |minutes: i64| {
        let mut spec = over(&["a", "b"]);
        spec["timeouts"] = json!({"node": "2m"});
        spec["windows"] = json!([{"schedule": "0 22 * * 6", "duration": format!("{minutes}m")}]);
        let cluster =
            Objects::nodes(&["a", "b", "spare"]).service("web", &["a", "a", "a", "b", "b", "b"], 50);
        forecast(&cluster.budget("web", &json!({"maxUnavailable": 1})).ask(&spec)).unwrap()
    };
    let long = ask(60);
    assert!(long.starts_at.unwrap() > NOW + jiff::SignedDuration::from_hours(12), "{long:#?}");
    assert_eq!(long.fits_window, Some(true));
    assert_eq!(ask(3).fits_window, Some(false));
}

#[test]
fn a_manifest_laid_over_the_cluster_changes_the_answer() {
    let ask = || {
        Objects::nodes(&["a", "b", "spare"])
            .service("web", &["a", "a", "a", "b"], 40)
            .budget("web", &json!({"maxUnavailable": 1}))
            .ask(&over(&["a", "b"]))
    };
    let slow = forecast(&ask()).unwrap();
    let mut question = ask();
    let mut files = Files::default();
    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"namespace": "shop", "name": "web"},
        "spec": {"maxUnavailable": 3, "selector": {"matchLabels": {"app": "web"}}}});
    files.add_text("budget.json", &budget.to_string()).unwrap();
    assert_eq!(lay_over(&mut question.cluster, &files.finish().0, NOW), ["PodDisruptionBudget shop/web"]);
    let fast = forecast(&question).unwrap();
    assert!(fast.seconds.unwrap() + 60 < slow.seconds.unwrap(), "{:?} {:?}", fast.seconds, slow.seconds);
}

/// Returns a question about a node whose one pod has a grace period of 300 s, and these fields.
fn slow_to_stop(more: &Value, spec: &Value) -> Question {
    let mut objects = Objects::nodes(&["a", "spare"]).service("web", &["a"], 5);
    let pod = objects.0.last_mut().unwrap();
    pod["spec"]["terminationGracePeriodSeconds"] = json!(300);
    json_patch::merge(pod, more);
    objects.ask(spec)
}

#[test]
fn learns_how_long_pods_take_to_stop() {
    let seconds = |question: &Question| forecast(question).unwrap().seconds.unwrap();
    let with = |more: Value| slow_to_stop(&more, &over(&["a"]));
    let hook = |hook: Value| with(json!({"spec": {"containers": [{"lifecycle": {"preStop": hook}}]}}));
    let mut seen = with(json!({}));
    for seconds in [300, 10, 10, 10, 90, 10, 10, 10, 10] {
        seen.assumptions.seen.record(&"web".into(), Duration::from_secs(seconds));
    }
    let deaf = json!({"metadata": {"deletionTimestamp": time(250), "deletionGracePeriodSeconds": 300}});
    for (what, question, expected) in [
        ("a moment", with(json!({})), 2),
        ("its pause", hook(json!({"sleep": {"seconds": 40}})), 42),
        ("no more than its grace period", hook(json!({"sleep": {"seconds": 4000}})), 300),
        ("another hook", hook(json!({"httpGet": {"port": 80}})), 12),
        ("the mean of the last eight pods", seen, 20),
        ("the rest of the grace period", with(deaf), 250),
    ] {
        assert!((expected..expected + 8).contains(&seconds(&question)), "{what}: {}", seconds(&question));
    }
}

#[test]
fn says_how_the_plan_ends_if_pods_use_their_grace_period() {
    let mut question = slow_to_stop(&json!({}), &over(&["a"]));
    let seconds = forecast(&question).unwrap().slowest.unwrap().seconds.unwrap();
    assert!((300..310).contains(&seconds), "{seconds}");
    question.assumptions.termination = Some(Duration::from_secs(20));
    assert_eq!(forecast(&question).unwrap().slowest.unwrap().seconds, Some(20));

    let mut spec = over(&["a"]);
    spec["timeouts"] = json!({"node": "2m"});
    let forecast = forecast(&slow_to_stop(&json!({}), &spec)).unwrap();
    assert!(!forecast.nodes[0].blocked && forecast.result == Verdict::MayFail, "{forecast:#?}");
    let fails = "In the worst case, the plan fails, with 1 of 1 node blocked.";
    assert_eq!(forecast.describe_slowest().as_deref(), Some(fails));
    assert!(page(&forecast).contains(fails));
}

#[test]
fn the_age_of_a_pod_is_not_its_start_up() {
    let mut objects = Objects::nodes(&["a", "spare"])
        .service("web", &["a", "a", "a"], 7100)
        .budget("web", &json!({"maxUnavailable": 1}));
    for pod in objects.0.iter_mut().filter(|object| object["kind"] == "Pod") {
        pod["spec"]["containers"][0]["readinessProbe"] = json!({"initialDelaySeconds": 20});
    }
    let forecast = forecast(&objects.ask(&over(&["a"]))).unwrap();
    assert!((60..70).contains(&forecast.seconds.unwrap()), "two waits for the first probes: {forecast:#?}");
}

#[test]
fn the_page_needs_nothing_else() {
    let question = Objects::nodes(&["a", "b", "spare"])
        .service("web", &["a", "a", "b"], 40)
        .budget("web", &json!({"maxUnavailable": 1}))
        .ask(&over(&["a", "b"]));
    let mut forecast = forecast(&question).unwrap();
    forecast.plan = "<script>alert(1)</script>".to_owned();
    let page = page(&forecast);
    for text in ["shop/web", "maxUnavailable: 2", "prefers-color-scheme", "@media print"] {
        assert!(page.contains(text), "{text} is not in {page}");
    }
    for text in ["<script", "http://", "https://", "@import", "url("] {
        assert!(!page.contains(text), "{text} is in {page}");
    }
}

#[test]
fn new_pods_avoid_the_next_nodes() {
    // Five pods leave one after the other. A pod that went from a to b would have to wait once more.
    let question = Objects::nodes(&["a", "b", "spare"])
        .service("web", &["a", "a", "a", "a", "b"], 20)
        .budget("web", &json!({"maxUnavailable": 1}))
        .ask(&over(&["a", "b"]));
    let forecast = forecast(&question).unwrap();
    let waits: usize = forecast.nodes.iter().map(|node| node.waits.len()).sum();
    assert_eq!(waits, 4, "{forecast:#?}");
}

#[test]
fn a_pod_that_is_ending_ends_soon_unless_it_is_overdue() {
    let ask = |since: i64| {
        let mut objects = Objects::nodes(&["a", "spare"]).service("web", &["a", "spare"], 5);
        let pod = objects.0.iter_mut().find(|object| object["metadata"]["name"] == "web-0").unwrap();
        pod["metadata"]["deletionTimestamp"] = json!(time(-since));
        pod["metadata"]["deletionGracePeriodSeconds"] = json!(2);
        forecast(&objects.ask(&over(&["a"]))).unwrap()
    };
    let soon = ask(1);
    assert!(!soon.nodes[0].blocked && soon.seconds.unwrap() < 10, "{soon:#?}");
    assert!(ask(60).nodes[0].blocked);
}

#[test]
fn controllers_catch_up_with_the_last_changes() {
    // A pod of three has just gone, and another one is Ready again since a moment.
    let mut objects = Objects::nodes(&["a", "b", "spare"])
        .service("web", &["a", "b", "spare"], 5)
        .budget("web", &json!({"maxUnavailable": 1}));
    objects.0.retain(|object| object["metadata"]["name"] != "web-1");
    let status = json!({"observedGeneration": 1, "expectedPods": 3, "currentHealthy": 1, "desiredHealthy": 2,
        "disruptionsAllowed": 0, "conditions": [{"type": "DisruptionAllowed", "status": "False", "reason": "InsufficientPods"}]});
    objects.0.last_mut().unwrap()["status"] = status;
    let forecast = forecast(&objects.ask(&over(&["a"]))).unwrap();
    assert!(!forecast.nodes[0].blocked && forecast.seconds.unwrap() < 20, "{forecast:#?}");
}

#[test]
fn says_why_a_plan_does_not_end() {
    let mut forecast = forecast(&Objects::nodes(&["a"]).ask(&over(&["a", "gone"]))).unwrap();
    let why = forecast.message.take().unwrap();
    assert!(forecast.ends_at.is_none() && why.contains("gone"), "{why}");
}

impl Objects {
    /// Lets a ReplicaSet want more pods than it has.
    fn wanting(mut self, name: &str, replicas: i32) -> Self {
        let set = self
            .0
            .iter_mut()
            .find(|object| object["kind"] == "ReplicaSet" && object["metadata"]["name"] == name);
        set.unwrap()["spec"]["replicas"] = json!(replicas);
        self
    }
}

fn declined(question: &Question) -> String {
    forecast(question).unwrap_err().to_string()
}

#[test]
fn declines_only_for_plans_that_a_huge_workload_matters_to() {
    let cluster = || {
        let nodes = Objects::nodes(&["a", "b", "spare"]);
        nodes.service("web", &["a"], 5).service("big", &["b", "b"], 5).wanting("big", 10_000_000)
    };
    let why = "ReplicaSet shop/big lacks 9999998 pods, and a forecast simulates at most 5000 missing pods of all workloads \
               together";
    assert_eq!(declined(&cluster().ask(&over(&["b"]))), format!("no forecast for DrainPlan p: {why}"));
    assert_eq!(
        expected_course(&cluster().ask(&over(&["b"])), &mut |_, _| ControlFlow::Continue(()), None),
        Some(ExpectedCourse::declined(why.to_owned()))
    );
    let without = forecast(&cluster().wanting("big", 2).ask(&over(&["a"]))).unwrap();
    assert_eq!(forecast(&cluster().ask(&over(&["a"]))).unwrap(), without);
    // The missing pods keep a budget of both workloads from allowing an eviction.
    let mut shared = cluster().budget("all", &json!({"maxUnavailable": 1}));
    shared.0.last_mut().unwrap()["spec"]["selector"] = json!({});
    assert!(declined(&shared.ask(&over(&["a"]))).ends_with(why));
}

#[test]
fn the_missing_pods_of_all_workloads_add_up() {
    let mut cluster = Objects::nodes(&["a", "spare"]);
    for number in 0..100 {
        let name = format!("set-{number}");
        cluster = cluster.service(&name, &["a"], 5).wanting(&name, 1000 + number);
    }
    let why = declined(&cluster.ask(&over(&["a"])));
    assert!(why.contains("ReplicaSet shop/set-99 lacks 1098 pods"), "{why}");
}

#[test]
fn declines_after_too_many_steps() {
    let question = Objects::nodes(&["a", "spare"]).service("web", &["a"], 5).ask(&over(&["a"]));
    let bounded = limits::Bounded { cluster: question.cluster.clone(), max_steps: 20 };
    let course = courses::plan::run_within(bounded, &question, &question.plans[0], &mut |_, _| {
        ControlFlow::Continue(())
    });
    assert_eq!(course.unwrap_err().to_string(), "its simulation has not ended after 20 steps");
}

#[test]
fn declines_at_the_end_of_time() {
    let question = Question { now: Timestamp::MAX, ..Objects::nodes(&["a"]).ask(&over(&["a"])) };
    assert!(declined(&question).contains("a forecast cannot start at 9999-"));
}

#[test]
fn does_not_follow_the_windows_of_a_plan_that_cannot_start() {
    let mut spec = over(&["a", "typo"]);
    spec["windows"] = json!([{"schedule": "0 * * * *", "duration": "30m"}]);
    let mut steps = 0;
    let forecast = watch(&Objects::nodes(&["a"]).ask(&spec), &mut |_, _| {
        steps += 1;
        assert!(steps < 100);
        ControlFlow::Continue(())
    });
    assert!(forecast.unwrap().message.unwrap().contains("typo"));
}

#[test]
fn the_end_stays_the_same_during_a_maintenance() {
    for wait_for in ["Reboot", "Upgrade", "Release"] {
        let spec = json!({"nodes": {"names": ["a", "b"]}, "afterDrain": {"waitFor": wait_for}});
        let first = Objects::nodes(&["a", "b", "spare"]).service("web", &["a"], 5).ask(&spec);
        let mut second = None;
        let expected = watch(&first, &mut |world, _| {
            if second.is_none() && world.now() > NOW + jiff::SignedDuration::from_mins(2) {
                let plans = world.store().plans().map(|plan| DrainPlan::clone(plan)).collect();
                let cluster = world.store().cluster().clone();
                second = Some(Question { cluster, plans, now: world.now(), ..first.clone() });
            }
            ControlFlow::Continue(())
        });
        let (expected, later) = (expected.unwrap(), forecast(&second.unwrap()).unwrap());
        let difference = later.ends_at.unwrap().duration_since(expected.ends_at.unwrap());
        assert!(difference.as_secs().abs() < 5, "{wait_for}: {difference:#}, {later:#?}");
    }
}

/// Returns the question about a reboot of three nodes whose DaemonSet pods need a minute.
fn reboots(pace: &Value, max_unavailable: i32) -> Question {
    let all = ["a", "b", "c"];
    let spec = json!({"nodes": {"names": all}, "pace": pace, "afterDrain": {"waitFor": "Reboot", "leaveLoadBalancers": "30s"}});
    let objects = Objects::nodes(&all).daemon_set("agent", &all, 60);
    objects.budget("agent", &json!({"maxUnavailable": max_unavailable})).ask(&spec)
}

/// Load balancers, the reboot, the pods, and their ten seconds.
const ONE_REBOOT: i64 = 30 + 300 + 60 + 10;

#[test]
fn a_maintenance_includes_the_pods_that_stay_their_budget_and_the_canary() {
    let canary = json!({"maxConcurrentNodes": 3, "canary": {"soak": "30h"}});
    let first_alone = json!({"maxConcurrentNodes": 3});
    let at_once = json!({"maxConcurrentNodes": 3, "canary": {"nodes": 0}});
    for (pace, allowed, rounds, soak) in
        [(&at_once, 3, 1, 0), (&at_once, 0, 3, 0), (&first_alone, 3, 2, 0), (&canary, 3, 2, 30 * 3600)]
    {
        let forecast = forecast(&reboots(pace, allowed)).unwrap();
        let more = forecast.seconds.unwrap() - rounds * ONE_REBOOT - soak;
        assert!((0..10 * rounds).contains(&more), "{forecast:#?}");
        assert_eq!(forecast.warnings.len(), usize::from(allowed == 0));
        let waits =
            |reason| forecast.nodes.iter().flat_map(|node| &node.waits).any(|wait| wait.reason == reason);
        assert!(
            waits("AwaitingNodePods")
                && waits("LeavingLoadBalancers")
                && waits("AwaitingCanary") == (soak > 0)
        );
    }
}

#[test]
fn the_end_stays_about_the_same_in_each_part_of_a_maintenance() {
    let first = reboots(&json!({}), 1);
    for seconds in [15, 200, 340, ONE_REBOOT + 100] {
        let mut second = None;
        let expected = watch(&first, &mut |world, _| {
            if world.now() <= NOW + jiff::SignedDuration::from_secs(seconds) {
                let plans = world.store().plans().map(|plan| DrainPlan::clone(plan)).collect();
                second = Some(Question {
                    cluster: world.store().cluster().clone(),
                    plans,
                    now: world.now(),
                    ..first.clone()
                });
            }
            ControlFlow::Continue(())
        });
        let (expected, later) = (expected.unwrap(), forecast(&second.unwrap()).unwrap());
        let difference = later.ends_at.unwrap().duration_since(expected.ends_at.unwrap());
        assert!(difference.as_secs().abs() < 10, "after {seconds} s: {difference:#}, {later:#?}");
    }
}

#[test]
fn a_plan_that_idles_for_two_days_ends() {
    let objects =
        Objects::nodes(&["a", "b"]).service("db", &["a"], 10).budget("db", &json!({"minAvailable": 1}));
    let mut spec = over(&["a"]);
    spec["timeouts"] = json!({"idle": "48h"});
    assert_eq!(forecast(&objects.ask(&spec)).unwrap().seconds.map(|seconds| seconds / 3600), Some(48));
}

#[test]
fn the_worst_case_names_the_cause_and_not_the_nodes_after_it() {
    let mut spec = over(&["a", "b"]);
    spec["timeouts"] = json!({"node": "2m"});
    spec["maxFailedNodes"] = json!(0);
    let slow = json!({"spec": {"terminationGracePeriodSeconds": 300}});
    let objects =
        Objects::nodes(&["a", "b", "spare"]).service("web", &["a"], 1).change("Pod", "web-0", &slow);
    let slowest = forecast(&objects.ask(&spec)).unwrap().slowest.unwrap();
    assert_eq!(slowest.blocked_nodes, 2);
    assert!(slowest.message.as_ref().unwrap().contains("grace period 300 s"), "{slowest:#?}");
}

#[test]
fn nodes_that_the_plan_never_starts_are_blocked() {
    let mut question = reboots(&json!({"canary": {"soak": "1h"}}), 1);
    question.plans[0].spec.timeouts = serde_json::from_value(json!({"plan": "30m"})).unwrap();
    let forecast = forecast(&question).unwrap();
    assert_eq!((forecast.nodes.len(), forecast.blocked_nodes()), (3, 2));
    let message = "the plan ends before this node is drained: it takes longer than 30m (timeouts.plan)";
    assert_eq!(forecast.nodes[2].message.as_deref(), Some(message));
}

impl Objects {
    /// Changes the objects of a kind whose name begins like this.
    fn change(mut self, kind: &str, name: &str, change: &Value) -> Self {
        let is_meant = |of: &&mut Value| {
            of["kind"] == kind && of["metadata"]["name"].as_str().unwrap().starts_with(name)
        };
        self.0.iter_mut().filter(is_meant).for_each(|object| json_patch::merge(object, change));
        self
    }
}

#[test]
fn says_that_a_suspended_plan_is_held() {
    let mut spec = over(&["a"]);
    spec["suspend"] = json!(true);
    let forecast = forecast(&Objects::nodes(&["a", "b"]).ask(&spec)).unwrap();
    let [note] = &forecast.not_checked[..] else { panic!("{forecast:#?}") };
    assert!(note.reason == "HeldNow" && note.message.ends_with("it is suspended"), "{note:?}");
}

#[test]
fn moves_a_pod_with_an_extra_replica() {
    let objects = Objects::nodes(&["a", "b"]).service("web", &["a"], 40).deployment("web", 1);
    let objects = objects.budget("web", &json!({"minAvailable": 1}));
    let mut spec = over(&["a", "b"]);
    spec["pods"] = json!({"surge": "WhenBlocked"});
    let forecast = forecast(&objects.ask(&spec)).unwrap();
    assert!(forecast.blocked_nodes() == 0 && (84..=86).contains(&forecast.seconds.unwrap()), "{forecast:#?}");
    assert_eq!(
        forecast.not_checked.iter().map(|gap| (gap.reason, gap.pods)).collect::<Vec<_>>(),
        [("Surge", 2)]
    );
}

#[test]
fn a_pod_with_a_higher_priority_makes_room() {
    let blocked = |priority: i32| {
        let objects = Objects::nodes(&["a", "b"])
            .service("web", &["a", "a"], 10)
            .service("filler", &["b"; 8], 10)
            .budget("web", &json!({"maxUnavailable": 1}))
            .change("Pod", "web", &json!({"spec": {"priority": priority}}));
        forecast(&objects.ask(&over(&["a"]))).unwrap().blocked_nodes()
    };
    assert_eq!([blocked(0), blocked(1000)], [1, 0]);
}

#[test]
fn a_day_without_a_change_takes_few_steps() {
    let steps = |soak: &str| {
        let mut spec = over(&["a", "b"]);
        spec["pace"] = json!({"soak": soak});
        let question = Objects::nodes(&["a", "b", "spare"]).service("web", &["a", "b"], 5).ask(&spec);
        let mut steps = 0;
        let course = expected_course(
            &question,
            &mut |_, _| {
                steps += 1;
                ControlFlow::Continue(())
            },
            None,
        );
        (steps, course.unwrap().ends_at.unwrap().duration_since(NOW).as_mins())
    };
    let ((short, _), (long, minutes)) = (steps("1m"), steps("24h"));
    assert!(long < short + 100 && minutes == 24 * 60, "{short} and {long} steps, for {minutes} minutes");
}

#[test]
fn says_what_it_ignores() {
    let claims = json!({"spec": {"resourceClaims": [{"name": "gpu"}]}});
    let objects =
        Objects::nodes(&["a", "b"]).service("web", &["a", "a", "a", "b"], 10).change("Pod", "web", &claims);
    let forecast = forecast(&objects.ask(&over(&["a"]))).unwrap();
    let said = "3 pods (shop/web-0 and others) use resource claims, which this forecast cannot judge";
    assert_eq!(forecast.not_checked[0].message, said);
    assert!(forecast.not_checked[1].message.contains("also for kubectl drainplan dump"));
    assert!(page(&forecast).contains(said));
}

#[test]
fn nodes_with_resource_claims_go_one_at_a_time() {
    let run = |spec: Value| {
        let nodes = ["a", "b", "c"];
        let objects = Objects::nodes(&["a", "b", "c", "d"]).service("web", &nodes, 1);
        let mut plan = over(&nodes);
        plan["pace"] = json!({"maxConcurrentNodes": 3, "awaitCapacity": true});
        plan["afterDrain"]["waitFor"] = json!("Release");
        let forecast = forecast(&objects.change("Pod", "web", &json!({"spec": spec})).ask(&plan)).unwrap();
        let reasons: Vec<String> = forecast.warnings.iter().map(|warning| warning.reason.clone()).collect();
        (forecast.seconds.unwrap() / 60, reasons)
    };
    assert_eq!(run(json!({})), (5, vec![]));
    assert_eq!(run(json!({"resourceClaims": [{"name": "gpu"}]})), (15, vec!["CapacityUnknown".to_owned()]));
}

#[test]
fn the_page_explains_its_bars_and_the_time_after_the_last_node() {
    let objects = Objects::nodes(&["a", "b", "spare"])
        .service("web", &["a", "a"], 40)
        .budget("web", &json!({"maxUnavailable": 1}))
        .service("db", &["b"], 40)
        .budget("db", &json!({"minAvailable": 1}));
    let html = page(&forecast(&objects.ask(&over(&["a", "b"]))).unwrap());
    assert!(!html.contains("waits for PDB shop/db"), "the legend has only what the timeline shows: {html}");
    assert!(
        html.contains(">A</span> waits for PDB shop/web") && html.contains("The plan goes on for 15m"),
        "{html}"
    );
}

#[test]
fn advises_on_the_order_and_on_the_number_of_nodes() {
    let nodes = ["a", "b", "c", "d"];
    let ask = |pace: Value| {
        let objects = Objects::nodes(&nodes)
            .service("web", &["a", "b"], 100)
            .service("api", &["c", "d"], 100)
            .service("filler", &[nodes, nodes, nodes].concat(), 1)
            .budget("web", &json!({"maxUnavailable": 1}))
            .budget("api", &json!({"maxUnavailable": 1}));
        let mut spec = over(&nodes);
        spec["pace"] = pace;
        forecast(&objects.ask(&spec)).unwrap()
    };
    let by_name = ask(json!({}));
    let faster = &by_name.faster_by[0];
    let fastest = ask(json!({"order": "Fastest"}));
    assert_eq!(faster.change, "pace.order: Fastest");
    assert!(
        faster.seconds > 100
            && Some(faster.seconds) == by_name.seconds.zip(fastest.seconds).map(|(a, b)| a - b)
    );

    let ceiling = ask(json!({"order": "Fastest", "maxConcurrentNodes": "100%"}));
    let enough = ceiling.enough_nodes.unwrap();
    let takes = |nodes: usize| ask(json!({"order": "Fastest", "maxConcurrentNodes": nodes})).seconds.unwrap();
    assert!(ceiling.faster_by.is_empty() && takes(enough) <= ceiling.seconds.unwrap() + 2, "{ceiling:#?}");
    assert!(enough == 1 || takes(enough - 1) > takes(enough), "fewer than {enough} nodes are enough");
    assert!(ceiling.no_room_for.is_empty() && ceiling.blocked_nodes() == 0, "{ceiling:#?}");
}

#[test]
fn does_not_advise_a_budget_that_protects_nothing() {
    let objects = Objects::nodes(&["a", "spare"]).service("web", &["a", "a"], 40);
    let forecast = forecast(&objects.budget("web", &json!({"minAvailable": 1})).ask(&over(&["a"]))).unwrap();
    assert!(forecast.budgets[0].faster_by.is_empty(), "{:?}", forecast.budgets);
}
