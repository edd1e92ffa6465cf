//! Pods that a cordon does not keep away.

use drainplan_model::cluster::{Placement, PodKey, Toleration};

use super::*;

/// The pod of the owner `db`, which tolerates the cordon.
fn tolerating(name: &str, node: Option<&str>, created: Timestamp) -> Pod {
    let cordon =
        Toleration { key: "node.kubernetes.io/unschedulable".into(), exists: true, ..Toleration::default() };
    let placement = Placement { tolerations: vec![cordon], ..Placement::default() };
    Pod { placement: Some(Arc::new(placement)), created: Some(created), ..pod(name, "db", node) }
}

/// A plan over all nodes, and one such pod on the first.
fn world(created: Timestamp) -> World {
    let mut world = World::new().node("a").node("b");
    world.cluster.apply_workload(Workload { kind: WorkloadKind::StatefulSet, ..workload("db", 1) });
    world.cluster.apply_pod(tolerating("db-0", Some("a"), created));
    let release = json!({"afterDrain": {"waitFor": "Release", "then": "Uncordon"}});
    world.plan("p", &over(&["a", "b"], &release))
}

/// The same, when the pod is gone and has no replacement yet.
fn emptied() -> World {
    let mut world = world(START - SignedDuration::from_hours(1));
    world.run(None);
    assert_eq!(world.evicted, ["db-0"]);
    world
}

fn taints(world: &World, node: &str) -> Vec<String> {
    world.cluster.node(node).unwrap().taints.iter().map(|taint| taint.key.to_string()).collect()
}

fn state(world: &World) -> (NodePhase, Option<&str>, i32) {
    let node = world.node_status("p", "a");
    (node.phase, node.reason.as_deref(), node.pods_left)
}

#[test]
fn the_eviction_waits_ten_seconds_for_the_taints_of_its_node() {
    let mut world = world(START - SignedDuration::from_hours(1));
    assert!((0..10).any(|_| !world.step().is_empty() && taints(&world, "a").len() == 2));
    world.set_node("a", |node| node.taints.clear());
    world.wait(9);
    assert!(evictions(&world.decide().plans[0].requests).is_empty());
    world.wait(1);
    assert_eq!(evictions(&world.decide().plans[0].requests), ["db-0"]);
}

#[test]
fn the_node_has_more_taints_than_the_next_ones_before_the_eviction() {
    let mut world = world(START - SignedDuration::from_hours(1));
    let is_evicted = (0..10).any(|_| {
        let before = (taints(&world, "a"), taints(&world, "b").len());
        let evicts = !evictions(&world.step()).is_empty();
        assert!(!evicts || before == (vec![names::PENDING_TAINT.into(), names::DRAINING_TAINT.into()], 1));
        evicts
    });
    assert!(is_evicted);
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = plan.metadata.creation_timestamp.clone());
    world.run(None);
    assert_eq!((taints(&world, "a"), taints(&world, "b")), (vec![], vec![]));
}

#[test]
fn the_node_is_handed_over_when_the_new_pod_is_on_another_node() {
    let mut world = emptied();
    assert_eq!(state(&world), (NodePhase::Draining, Some("PodsMayReturn"), 0));
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.contains("the pods of StatefulSet shop/db tolerate the cordon"), "{message}");
    world.cluster.apply_pod(tolerating("db-1", None, START));
    world.run(None);
    assert!(!world.announced("a"), "the scheduler has not chosen yet");
    world.cluster.apply_pod(tolerating("db-1", Some("b"), START));
    world.run(None);
    assert_eq!((state(&world), world.announced("a")), ((NodePhase::Maintenance, None, 0), true));
}

#[test]
fn the_wait_for_the_new_pod_ends() {
    let mut world = emptied();
    world.wait(29);
    world.run(None);
    assert!(!world.announced("a"));
    assert_eq!(world.decide().wake_at, Some(START + SignedDuration::from_secs(30)));
    world.wait(1);
    world.run(None);
    assert!(world.announced("a"));
}

/// All of this happens within the second of the start, so the times of the pods say nothing.
#[test]
fn counts_the_pods_that_come_back_in_the_second_of_the_start() {
    let mut world = world(START);
    world.run(None);
    for name in ["db-1", "db-2"] {
        world.cluster.apply_pod(tolerating(name, Some("a"), START));
        world.run(None);
    }
    assert_eq!(world.evicted, ["db-0", "db-1"]);
    assert_eq!(world.node_status("p", "a").waiting[0].reason, "ReturnsToNode");
    assert!(!world.announced("a"));
}

#[test]
fn reports_pods_that_arrive_during_maintenance() {
    let mut world = emptied();
    world.wait(30);
    world.run(None);
    let before = world.status("p").clone();
    world.cluster.apply_pod(tolerating("db-1", Some("a"), world.now));
    world.run(None);
    assert_eq!(state(&world), (NodePhase::Maintenance, Some("PodsArrived"), 1));
    let events = crate::planner::events_between("p", Some(&before), world.status("p"));
    let told =
        events.iter().filter(|event| event.reason == "PodsArrived" && event.note.contains("shop/db-1"));
    assert_eq!(told.count(), 2, "on the plan and on the node: {events:?}");
    assert_eq!((world.announced("a"), world.evicted.len()), (true, 1), "the maintenance may have begun");
    world.cluster.delete_pod(&PodKey { namespace: "shop".into(), name: "db-1".into() });
    world.run(None);
    assert_eq!(state(&world), (NodePhase::Maintenance, None, 0));
}

#[test]
fn a_node_with_a_new_pod_is_not_announced() {
    let mut world = emptied();
    world.wait(30);
    world.step();
    assert_eq!((state(&world).0, world.announced("a")), (NodePhase::Maintenance, false));
    world.cluster.apply_pod(tolerating("db-1", Some("a"), world.now));
    world.run(None);
    assert_eq!(
        (state(&world), world.announced("a")),
        ((NodePhase::Maintenance, Some("PodsArrived"), 1), false)
    );
}

/// A plan that keeps its nodes cordoned has drained a and b, and has evicted the pod from c.
fn kept_cordoned(listed_done: usize) -> World {
    let mut world = World::new().node("a").node("b").node("c").node("spare");
    world.settings.listed_done = listed_done;
    world.cluster.apply_workload(Workload { kind: WorkloadKind::StatefulSet, ..workload("db", 1) });
    world.cluster.apply_pod(tolerating("db-0", Some("c"), START - SignedDuration::from_hours(1)));
    world = world.plan("p", &over(&["a", "b", "c"], &json!({"afterDrain": {"then": "KeepCordoned"}})));
    while world.evicted.is_empty() {
        let before = ["a", "b", "c"].map(|node| taints(&world, node).len());
        let evicts = !evictions(&world.step()).is_empty();
        assert!(!evicts || before == [2; 3], "{before:?}");
        assert!(world.changes.len() < 50, "{:?}", world.changes);
        // Each node ends in another second.
        world.now += SignedDuration::from_millis(300);
    }
    world.run(None);
    world
}

#[test]
fn nodes_that_stay_cordoned_have_the_taints_until_the_plan_ends() {
    let mut world = kept_cordoned(100);
    world.cluster.apply_pod(tolerating("db-1", Some("spare"), world.now));
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
    assert_eq!(["a", "b", "c"].map(|node| taints(&world, node).len()), [0; 3]);
}

#[test]
fn a_drained_node_fails_when_an_evicted_pod_moves_to_it() {
    for listed_done in [100, 0] {
        let mut world = kept_cordoned(listed_done);
        assert_eq!(world.status("p").more_done.has("a"), listed_done == 0);
        world.cluster.apply_pod(tolerating("db-1", Some("a"), world.now));
        world.run(None);
        assert_eq!(state(&world), (NodePhase::Failed, Some("PodsArrived"), 1));
        let message = world.node_status("p", "a").message.clone().unwrap();
        assert!(
            message.contains("pod shop/db-1 tolerates the cordon and has moved here from c"),
            "{message}"
        );
        assert_eq!(
            (world.phase("p"), world.status("p").progress.as_deref()),
            (PlanPhase::Failed, Some("2/3"))
        );
        assert!(world.cordoned("a"));
    }
}

#[test]
fn the_pause_after_a_drained_node_lasts_although_it_fails() {
    let mut world = World::new().node("a").node("b").node("c");
    world.cluster.apply_workload(Workload { kind: WorkloadKind::StatefulSet, ..workload("db", 2) });
    world.cluster.apply_pod(tolerating("db-0", Some("b"), START - SignedDuration::from_hours(1)));
    let changes =
        json!({"afterDrain": {"then": "KeepCordoned"}, "pace": {"maxConcurrentNodes": 2, "soak": "1m"}});
    world = world.plan("p", &over(&["a", "b", "c"], &changes));
    world.run(None);
    world.cluster.apply_pod(tolerating("db-1", Some("a"), world.now));
    world.run(None);
    assert_eq!(
        (state(&world).0, world.node_status("p", "b").phase),
        (NodePhase::Failed, NodePhase::Draining)
    );
    assert!(!world.cordoned("c"));
}

/// The pod of a custom DaemonSet on a node.
fn of_custom_set(name: &str, node: &str, created: Timestamp) -> Pod {
    let set = OwnerRef {
        api_version: "apps.kruise.io/v1alpha1".into(),
        kind: "DaemonSet".into(),
        ..owner("agent")
    };
    Pod { owner: Some(Arc::new(set)), created: Some(created), ..pod(name, "agent", Some(node)) }
}

/// A budget over such pods has its say in the one eviction. The clock of a command may be behind that of the server.
#[test]
fn a_pod_of_a_custom_daemon_set_is_evicted_once_and_stays_when_it_has_come_back() {
    for (is_command, age) in [(false, 3600), (false, 0), (true, 3600), (true, 0), (true, -5)] {
        let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({})));
        world.settings.is_command = is_command;
        let first = of_custom_set("agent-0", "a", START - SignedDuration::from_secs(age));
        let set = first.owner.as_ref().unwrap().uid.clone();
        world.cluster.record_scale(set, drainplan_model::cluster::Scale::NoScale("no scale".into()));
        world.cluster.apply_pod(first);
        world.cluster.apply_budget(pdb("agent", "minAvailable", 0));
        world.report_budgets();
        world.run(None);
        while world.evicted.is_empty() {
            assert!(world.now < START + SignedDuration::from_secs(10), "{age} s: {:#?}", world.status("p"));
            world.wait(1);
            world.step();
        }
        world.cluster.apply_pod(of_custom_set("agent-1", "a", world.now));
        world.run(None);
        assert_eq!((world.phase("p"), world.evicted), (PlanPhase::Completed, vec!["agent-0".to_owned()]));
    }
}

#[test]
fn the_pod_of_a_custom_daemon_set_does_not_refill_a_drained_node() {
    let changes = json!({"afterDrain": {"then": "KeepCordoned"}, "pods": {"rules": [{"action": "Evict"}]},
        "pace": {"awaitCapacity": false}});
    let mut world = World::new().node("a").node("b").node("c").plan("p", &over(&["a", "b", "c"], &changes));
    world.settings.listed_done = 0;
    let pod = of_custom_set("agent-c", "c", START + SignedDuration::from_secs(20));
    let set = pod.owner.as_ref().unwrap().uid.clone();
    world.cluster.record_scale(set, drainplan_model::cluster::Scale::NoScale("no scale".into()));
    world.cluster.apply_pod(pod);
    while !world.cordoned("c") {
        assert!(world.now < START + SignedDuration::from_secs(20), "{:#?}", world.status("p"));
        world.step();
        // Each node ends in another second.
        world.now += SignedDuration::from_millis(300);
    }
    assert!(world.status("p").more_done.has("a"));
    world.cluster.apply_pod(of_custom_set("agent-a", "a", world.now));
    for _ in 0..30 {
        world.wait(1);
        world.run(None);
    }
    assert_eq!((world.phase("p"), world.evicted), (PlanPhase::Completed, vec!["agent-c".to_owned()]));
}
