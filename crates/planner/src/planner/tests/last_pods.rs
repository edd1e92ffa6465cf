//! Storage pods, critical pods, and pods of other pods.

use drainplan_model::cluster::{Placement, PodTerm};

use super::machines::*;
use super::*;

/// Returns Rook's shape: two OSDs and a monitor are tied to node a. The budget of the monitors has no owner.
fn ceph() -> World {
    let world = World::new().node("a").node("b").service("web", &["a"], None);
    let world = world.service("osd", &["a", "a", "b", "b"], None);
    let mut world = world.service("mon", &["a", "b"], Some(("maxUnavailable", 1)));
    let ceph =
        OwnerRef { api_version: "ceph.example.dev/v1".into(), kind: "Cluster".into(), ..owner("ceph") };
    let ceph = Some(Arc::new(ceph));
    let deployment = OwnerRef { kind: "Deployment".into(), ..owner("monitors") };
    world.cluster.apply_workload(Workload {
        kind: WorkloadKind::Deployment,
        owner: ceph.clone(),
        ..workload("monitors", 2)
    });
    world.cluster.apply_workload(Workload { owner: Some(Arc::new(deployment)), ..workload("mon", 2) });
    world.cluster.apply_budget(Pdb { operator: ceph, ..pdb("osd", "maxUnavailable", 1) });
    for name in ["osd-0", "osd-1", "osd-2", "osd-3", "mon-0", "mon-1"] {
        world.set_pod(name, |pod| pod.labels = pod.labels.with("rook_cluster", Some("shop")));
    }
    for name in ["osd-0", "osd-1", "mon-0"] {
        world.tie(name);
    }
    world.report_budgets();
    world
}

fn with_critical_pod(world: World) -> World {
    let mut world = world.service("critical", &["a"], None);
    let placement = Placement { priority: 2_000_001_000, ..Placement::default() };
    world.set_pod("critical-0", |pod| pod.placement = Some(Arc::new(placement)));
    world
}

/// Replaces a pod with one that finds no node.
fn strand(world: &mut World, name: &str) {
    let old = Pod::clone(world.cluster.pod(&key(name)).unwrap());
    let new =
        Pod { uid: "new".into(), node: None, deletion: None, ready: false, phase: PodPhase::Pending, ..old };
    world.cluster.apply_pod(Pod { unschedulable: Some("0/2 nodes are available".into()), ..new });
    world.report_budgets();
    world.steps(3);
}

#[test]
fn storage_leaves_last_and_its_operator_may_change_the_budget() {
    let mut world = ceph().plan("p", &over(&["a"], &json!({})));
    world.steps(6);
    assert_eq!(world.evicted, ["web-0"]);
    world.replace_going(Some("b"));
    world.steps(3);
    assert_eq!(world.evicted, ["web-0", "mon-0", "osd-0"]);
    strand(&mut world, "osd-0");
    assert_eq!(world.says("osd-1").0, "AwaitingOperator");
    assert_eq!(world.warning_events(), [""; 0]);
    world.cluster.delete_budget(&BudgetKey::parse("shop/osd").unwrap());
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn no_remedy_changes_the_unowned_budget_of_an_operators_deployment() {
    let mut world = ceph().plan("p", &over(&["a"], &json!({})));
    let created = Some(world.now);
    world.set_pod("mon-1", |pod| (pod.ready, pod.created) = (false, created));
    world.report_budgets();
    world.run(Some("b"));
    let status = serde_json::to_string(world.status("p")).unwrap();
    assert!(status.contains("wait until the replacements are Ready"), "{status}");
    assert!(!status.contains("to drain faster"), "{status}");
}

#[test]
fn the_next_node_waits_for_the_pods_that_are_tied_to_the_last_one() {
    let mut world = World::new().node("a").node("b").service("disk", &["a"], None);
    world.tie("disk-0");
    let mut world = world.plan("p", &over(&["a", "b"], &json!({"pace": {"awaitReplacements": true}})));
    world.steps(6);
    strand(&mut world, "disk-0");
    world.run(None);
    assert_eq!(world.node_status("p", "a").phase, NodePhase::Done);
    assert_eq!(world.status("p").waiting_for.as_ref().unwrap().reason, "AwaitingReplacements");
}

#[test]
fn a_preflight_accepts_tied_pods_under_the_budget_of_an_operator() {
    let mut world = ceph().plan("p", &over(&["a"], &json!({"preflightOnly": true})));
    world.run(None);
    assert_eq!(
        world.status("p").condition(drainplan_model::api::condition::PREFLIGHT_PASSED).unwrap().status,
        "True"
    );
}

#[test]
fn a_critical_pod_leaves_last_unless_an_order_says_otherwise() {
    let web_last = json!([{"podSelector": {"matchLabels": {"app": "web"}}, "action": "Evict", "order": 1}]);
    for (rules, sequence) in [(json!([]), ["web-0", "critical-0"]), (web_last, ["critical-0", "web-0"])] {
        let world = with_critical_pod(World::new().node("a").service("web", &["a"], None));
        let mut world = world.plan("p", &over(&["a"], &json!({"pods": {"rules": rules}})));
        world.steps(6);
        assert_eq!(world.evicted, sequence[..1]);
        world.replace_going(None);
        world.run(None);
        assert_eq!(world.evicted, sequence);
    }
}

#[test]
fn a_last_pod_does_not_wait_for_a_replacement_that_may_follow_it() {
    let world = World::new().node("a").node("b").service("web", &["a", "a"], Some(("maxUnavailable", 1)));
    let mut world = with_critical_pod(world).plan("p", &over(&["a"], &json!({})));
    world.steps(6);
    strand(&mut world, "web-0");
    assert_eq!(world.evicted, ["web-0"]);
    let placement = Placement { near: [PodTerm::default()].into(), ..Placement::default() };
    world.set_pod("web-1", |pod| pod.placement = Some(Arc::new(placement)));
    world.steps(2);
    assert_eq!(world.evicted, ["web-0", "critical-0"]);
}

#[test]
fn a_command_gives_up_although_a_last_pod_waits() {
    let mut world =
        with_critical_pod(World::new().node("a").service("web", &["a"], Some(("maxUnavailable", 1))));
    world.cluster.apply_budget(Pdb { name: "again".into(), ..pdb("web", "maxUnavailable", 1) });
    world.set_pod("web-0", |pod| pod.restart_policy = drainplan_model::cluster::RestartPolicy::Never);
    world.settings.is_command = true;
    let mut world = world.plan("p", &over(&["a"], &json!({"pods": {"whenBlocked": "EvictOthers"}})));
    world.run(None);
    assert_eq!(world.state("a"), "Failed Blocked");
}

fn owned_by_pod(name: &str, other: &str) -> Pod {
    let owner = OwnerRef {
        api_version: "v1".into(),
        kind: "Pod".into(),
        name: other.into(),
        uid: format!("uid-{other}").into(),
    };
    Pod { owner: Some(Arc::new(owner)), ..pod(name, name, Some("a")) }
}

#[test]
fn the_disk_of_a_virtual_machine_stays_until_the_machine_is_gone() {
    let world = World::new().node("a").service("web", &["a"], None).machine("vm");
    let mut world = world.plan("p", &over(&["a"], &json!({})));
    world.cluster.apply_pod(owned_by_pod("disk", "vm"));
    world.steps(5);
    world.denied("vm");
    world.run(None);
    assert_eq!(world.evicted.last().unwrap(), "web-0");
    assert_eq!(world.says("disk").0, "AwaitingOrder");
    world.cluster.delete_pod(&key("vm"));
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn pods_that_own_each_other_leave() {
    let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({})));
    for (name, owner) in [("one", "two"), ("two", "one"), ("itself", "itself")] {
        world.cluster.apply_pod(owned_by_pod(name, owner));
    }
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
