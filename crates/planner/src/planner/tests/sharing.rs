//! Plans share one cluster, and each node gets its turn.

use drainplan_model::api::IntOrPercent;
use drainplan_model::cluster::Claim;

use super::ownership::{condition, new_boot};
use super::*;

fn workers(names: &[&str]) -> World {
    let mut world = names.iter().fold(World::new(), |world, name| world.node(name));
    world.set_node("spare", |node| node.labels = Labels::default());
    world
}

/// Returns a standing plan that reboots all workers, so many at once.
fn routine(slots: i32) -> Value {
    json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": "pool"}]}, "pace": {"maxConcurrentNodes": slots, "canary": {"nodes": 0}},
        "afterDrain": {"waitFor": "Reboot"}})
}

fn for_disks() -> Value {
    json!({"repeat": "WhenNeeded", "nodes": {"when": [{"condition": "Disk", "for": "0s"}]}, "afterDrain": {"then": "KeepCordoned"}})
}

impl World {
    /// Returns all claims so far, as `plan:node`.
    fn turns(&self) -> Vec<String> {
        let turn = |(node, change): &(String, NodeChange)| match change {
            NodeChange::Claim { claim } => Some(format!("{}:{node}", Claim::parse(claim)?.plan)),
            _ => None,
        };
        self.changes.iter().filter_map(turn).collect()
    }

    fn comes_back(&mut self, node: &str) {
        assert!(self.announced(node), "{:?}", self.turns());
        self.after(60);
        self.change(node, new_boot);
        self.after(15);
    }

    fn held_by(&self, plan: &str) -> &str {
        &self.status(plan).waiting_for.as_ref().unwrap().message
    }

    /// Adds a service on these nodes whose budget waits for a pod that is not Ready.
    fn with_stuck_service(self, nodes: &[&str]) -> Self {
        let mut world = self.service("db", &[&["spare"], nodes].concat(), Some(("maxUnavailable", 1)));
        world.set_pod("db-0", |pod| pod.ready = false);
        world.report_budgets();
        world
    }
}

#[test]
fn repeating_plans_share_their_slots_and_take_turns() {
    let mut world = workers(&["a", "b", "c"]);
    world.apply("reboots", &routine(1));
    world.apply("firmware", &routine(1));
    assert_eq!(
        world.held_by("firmware"),
        "node b: plan reboots has node a in progress, which counts for pace.maxConcurrentNodes (1) of this plan too. \
         To go on meanwhile, raise that field"
    );
    for node in ["a", "b", "a"] {
        world.comes_back(node);
    }
    assert_eq!(world.turns(), ["reboots:a", "reboots:b", "firmware:a", "reboots:c"]);
}

#[test]
fn plans_on_other_nodes_and_plans_that_run_once_have_their_own_slots() {
    let mut world = workers(&["a", "b"]);
    world.add_label("spare", "pool", "gpu");
    world.apply("reboots", &routine(1));
    let mut gpu = routine(1);
    gpu["nodes"]["selector"] = json!({"matchLabels": {"pool": "gpu"}});
    world.apply("gpu", &gpu);
    world.apply("once", &json!({"afterDrain": {"waitFor": "Release"}}));
    assert_eq!(world.turns(), ["reboots:a", "gpu:spare", "once:b"]);
}

#[test]
fn two_plans_never_take_a_service_without_a_budget_to_zero() {
    for (awaits, evicted) in [(true, 1), (false, 2)] {
        let pace = all_at_once(&json!({"pace": {"awaitReplacements": awaits}}));
        let mut world = workers(&["a", "b"]).service("web", &["a", "b"], None);
        let deployment = OwnerRef { kind: "Deployment".into(), ..owner("shop") };
        world.cluster.apply_workload(Workload { kind: WorkloadKind::Deployment, ..workload("shop", 2) });
        world.cluster.apply_workload(Workload { owner: Some(Arc::new(deployment)), ..workload("web", 2) });
        let mut world = world.plan("first", &over(&["a"], &pace)).plan("second", &over(&["b"], &pace));
        world.run(None);
        world.after(20);
        assert_eq!(world.evicted.len(), evicted);
        assert!(!awaits || world.held_by("second").contains("pods that plan first moved are not back"));
        world.cluster.apply_pod(pod("web-2", "web", Some("spare")));
        world.run(None);
        assert_eq!(world.evicted.len(), 2);
    }
}

#[test]
fn a_sick_node_goes_before_the_routine_work_of_an_older_and_wider_plan() {
    let mut world = workers(&["a", "b", "c", "d", "e"]);
    world.apply("reboots", &routine(2));
    world.apply("disks", &for_disks());
    world.change("e", condition("Disk", "True"));
    world.comes_back("a");
    assert_eq!(world.held_by("reboots"), "node c: it is the turn of plan disks, which drains node e next");
    world.comes_back("b");
    // The sick node leaves the second slot to the wider plan, so c and e start together.
    assert_eq!(world.turns(), ["reboots:a", "reboots:b", "reboots:c", "disks:e", "reboots:d"]);
}

#[test]
fn a_sick_node_gets_the_next_place_under_the_limit_which_names_its_nodes() {
    let mut world = workers(&["a", "b", "c"]);
    world.settings.max_cordoned_nodes = IntOrPercent::Int(1);
    world.apply(
        "reboots",
        &json!({"nodes": {"selector": null, "names": ["a", "b"]}, "afterDrain": {"waitFor": "Reboot"}}),
    );
    world.apply("disks", &for_disks());
    world.change("c", condition("Disk", "True"));
    world.comes_back("a");
    assert_eq!(world.turns(), ["reboots:a", "disks:c"]);
    assert!(world.held_by("reboots").ends_with("allows 1 (maxCordonedNodes): c"));
}

#[test]
fn a_sick_node_that_cannot_start_holds_nobody() {
    let mut world = workers(&["a", "b", "c"]).service("db", &["c"], Some(("maxUnavailable", 0)));
    world.apply("reboots", &routine(1));
    let mut disks = for_disks();
    disks["timeouts"] = json!({"idle": "1h"});
    world.apply("disks", &disks);
    world.change("c", condition("Disk", "True"));
    world.comes_back("a");
    assert_eq!(world.turns(), ["reboots:a", "reboots:b"]);
}

#[test]
fn a_sick_node_goes_first_within_one_plan() {
    let mut world = workers(&["a", "b"]);
    world.set_node("b", condition("Disk", "True"));
    world.apply("p", &json!({"nodes": {"when": [{"label": "pool"}, {"condition": "Disk", "for": "0s"}]}}));
    assert_eq!(world.turns(), ["p:b", "p:a"]);
}

#[test]
fn nodes_that_have_failed_go_last_however_many_they_are() {
    for (repeat, when) in [("EachWindow", json!(null)), ("WhenNeeded", json!([{"label": "pool"}]))] {
        let mut world = workers(&["a", "b", "c", "d", "e"]).with_stuck_service(&["a", "b", "c", "d"]);
        let windows = json!([{"schedule": "0 8 * * *", "duration": "30m"}]);
        world.apply(
            "p",
            &json!({"repeat": repeat, "nodes": {"when": when}, "windows": windows, "maxFailedNodes": 1}),
        );
        for _ in 0..2 {
            world.after(60);
            world.after(60);
            world.after(24 * 3600 - 120);
        }
        assert_eq!(world.turns(), ["p:a", "p:b", "p:c", "p:d", "p:e", "p:a"], "{repeat}");
    }
}

#[test]
fn a_run_with_a_blocked_node_ends_in_a_window_that_is_shorter_than_its_timeout() {
    let mut world = workers(&["a", "b"]).service("db", &["a"], Some(("maxUnavailable", 0)));
    let windows = json!([{"schedule": "0 8 * * *", "duration": "10m"}]);
    world.apply("p", &json!({"repeat": "EachWindow", "windows": windows, "onWindowEnd": "Finish", "timeouts": {"node": "30m"}}));
    world.after(300);
    assert_eq!(world.state("a"), "Failed Blocked");
    world.after(24 * 3600 - 300);
    assert_eq!(world.turns(), ["p:b", "p:b"]);
}

#[test]
fn a_drain_that_uses_up_a_whole_window_has_failed() {
    let mut world = workers(&["a", "b"]).with_stuck_service(&["a"]);
    world.apply(
        "p",
        &json!({"windows": [{"schedule": "0 8 * * *", "duration": "10m"}], "timeouts": {"node": "10m"}}),
    );
    world.after(599);
    assert_eq!((&*world.state("a"), world.cordoned("a")), ("Failed TimedOut", false));
    world.after(24 * 3600 - 599);
    assert_eq!(world.turns(), ["p:a", "p:b"]);
}

#[test]
fn an_upgrade_skips_no_minor_version_of_the_control_plane() {
    for (version, starts) in [("v1.32.5+k3s1", false), ("v1.33.0+k3s1", false), ("v1.34.9+k3s1", true)] {
        let mut world = workers(&["server"]);
        world.add_label("server", "node-role.kubernetes.io/control-plane", "");
        world.set_node("server", |node| node.kubelet_version = version.into());
        let upgrade = json!({"waitFor": "Upgrade", "kubeletVersion": "v1.35.2+k3s1"});
        world.apply("p", &json!({"afterDrain": upgrade, "pace": {"allowControlPlaneOutage": true}}));
        assert_eq!(world.cordoned("server"), starts, "{version}");
        assert!(starts || world.held_by("p").contains("skips a minor version: upgrade to v1.3"));
    }
}
