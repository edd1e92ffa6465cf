//! The virtual cluster does what a real one does, and a plan runs in it to its end.

mod neighbours;

use std::collections::BTreeMap;
use std::time::Duration;

use drainplan_model::api::{DrainPlan, NodePhase, PlanPhase};
use drainplan_model::cluster::{BudgetKey, ObjectKind, Pdb, PodKey, Text};
use drainplan_planner::planner::{Evict, Settings};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::world::react;
use super::*;

const START: Timestamp = Timestamp::constant(1_800_000_000, 0);

fn world() -> World {
    World::new(START, Timing::default(), Settings::default(), 1)
}

fn after(seconds: i64) -> Timestamp {
    START + SignedDuration::from_secs(seconds)
}

/// Six pods of a service with a budget on nodes a and b, spares c and d.
fn service() -> World {
    service_in(world())
}

fn service_in(mut world: World) -> World {
    for node in ["a", "b"] {
        world.add_node(&NodeSetup::new(node, "old", 8));
    }
    world.add_workload(WorkloadSetup::deployment("shop", "web", 6));
    world.apply(ScenarioStep::PutBudget(BudgetSetup::max_unavailable("shop", "web", 1)));
    world.run(after(10));
    for node in ["c", "d"] {
        world.add_node(&NodeSetup::new(node, "new", 8));
    }
    world.run(after(20));
    world
}

fn plan(name: &str, spec: &serde_json::Value) -> DrainPlan {
    let object = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": name}, "spec": spec});
    serde_json::from_value(object).unwrap()
}

fn over(nodes: &[&str]) -> serde_json::Value {
    json!({"nodes": {"names": nodes}, "timeouts": {"node": "60s"}, "afterDrain": {"then": "Uncordon"}})
}

fn budget(world: &World) -> Pdb {
    let key = BudgetKey { namespace: "shop".into(), name: "web".into() };
    (**world.store().cluster().budget(&key).unwrap()).clone()
}

fn allowed(world: &World) -> i32 {
    budget(world).status.disruptions_allowed
}

fn eviction(pod: &PodKey, uid: &str) -> Evict {
    let (pod, uid) = (pod.clone(), Text::from(uid));
    Evict {
        pod,
        uid,
        node: "a".into(),
        spends: vec![],
        signals_operator: false,
        owner: None,
        grace_period_seconds: None,
        check_first: false,
    }
}

#[test]
fn creates_and_binds_pods_and_counts_their_budget() {
    let world = service();
    let pods = world.pods_of("shop/web");
    assert_eq!(pods.len(), 6);
    assert!(pods.iter().all(|pod| pod.ready && pod.node.is_some()));
    assert_eq!(world.store().cluster().pods_on("a").count(), 3, "evenly");
    let status = budget(&world).status;
    assert_eq!(
        (status.expected_pods, status.current_healthy, status.desired_healthy, status.disruptions_allowed),
        (6, 6, 5, 1)
    );
}

#[test]
fn replaces_an_evicted_pod_and_allows_the_next_eviction() {
    let mut world = service();
    let pod = world.pods_of("shop/web").remove(0);
    server::evict(&mut world.state.store, &eviction(&pod.key(), &pod.uid), 30, world.state.now).unwrap();
    assert_eq!(allowed(&world), 0);
    assert!(budget(&world).status.disrupted_pods.contains_key(&pod.name));
    let other = world.pods_of("shop/web").remove(1);
    let refused =
        server::evict(&mut world.state.store, &eviction(&other.key(), &other.uid), 30, world.state.now)
            .unwrap_err();
    assert_eq!((refused.code, refused.details.unwrap().causes[0].reason.as_str()), (429, "DisruptionBudget"));
    react(&mut world.state);
    world.run(after(30));
    assert!(world.store().pod_of(&pod.key(), &pod.uid).is_none());
    assert_eq!((world.pods_of("shop/web").len(), allowed(&world)), (6, 1));
    assert!(budget(&world).status.disrupted_pods.is_empty());
}

#[test]
fn counts_an_eviction_that_is_refused_for_its_uid() {
    let mut world = service();
    let pod = world.pods_of("shop/web").remove(0);
    let refused =
        server::evict(&mut world.state.store, &eviction(&pod.key(), "another"), 30, world.state.now)
            .unwrap_err();
    assert_eq!((refused.code, allowed(&world)), (409, 0));
    // The controller believes in the eviction for two minutes.
    react(&mut world.state);
    world.run(after(100));
    assert_eq!(allowed(&world), 0);
    world.run(after(150));
    assert_eq!(allowed(&world), 1);
}

#[test]
fn accepts_evictions_by_a_stale_budget() {
    let mut world = service();
    world.apply(ScenarioStep::ManagerStops);
    world.apply(ScenarioStep::PodFails("shop/web".to_owned(), 0, Duration::from_mins(10)));
    react(&mut world.state);
    world.run(after(40));
    assert_eq!(allowed(&world), 1, "the budget is not computed again");
    let pod = world.pods_of("shop/web").remove(1);
    server::evict(&mut world.state.store, &eviction(&pod.key(), &pod.uid), 30, world.state.now).unwrap();
    world.apply(ScenarioStep::ManagerStarts);
    world.run(after(50));
    assert_eq!(budget(&world).status.current_healthy, 5, "the failing pod is still away");
}

#[test]
fn keeps_terminating_pods_while_their_kubelet_is_down() {
    let mut world = service();
    world.apply(ScenarioStep::KubeletDies("a".to_owned()));
    react(&mut world.state);
    let pod = world.store().cluster().pods_on("a").next().unwrap().clone();
    server::evict(&mut world.state.store, &eviction(&pod.key(), &pod.uid), 30, world.state.now).unwrap();
    react(&mut world.state);
    world.run(after(70));
    assert!(world.store().pod_of(&pod.key(), &pod.uid).is_some());
    assert_eq!(&*world.store().cluster().node("a").unwrap().ready, "Unknown");
    assert_eq!(budget(&world).status.current_healthy, 4, "three pods are not Ready, one of them is replaced");
    world.apply(ScenarioStep::KubeletReturns("a".to_owned()));
    react(&mut world.state);
    world.run(after(75));
    assert!(world.store().pod_of(&pod.key(), &pod.uid).is_none());
    assert_eq!(budget(&world).status.current_healthy, 6);
}

#[test]
fn replaces_the_pods_of_a_deleted_node() {
    let mut world = service();
    world.apply(ScenarioStep::DeleteNode("a".to_owned()));
    react(&mut world.state);
    world.run(after(60));
    assert_eq!(world.store().cluster().pods_on("a").count(), 3);
    world.run(after(90));
    assert_eq!(world.store().cluster().pods_on("a").count(), 0);
    assert_eq!(world.pods_of("shop/web").iter().filter(|pod| pod.ready).count(), 6);
}

#[test]
fn reuses_the_name_of_a_stateful_pod_after_its_end() {
    let mut world = world();
    world.add_node(&NodeSetup::new("a", "old", 8));
    let mut setup = WorkloadSetup::deployment("shop", "db", 3);
    setup.kind = OwnerKind::StatefulSet { parallel: false };
    setup.template.finalizer = Some(Delay::millis(2000));
    world.add_workload(setup);
    world.run(after(1));
    assert_eq!(world.pods_of("shop/db").len(), 1, "one after the other");
    world.run(after(10));
    let old = world.pods_of("shop/db").remove(1);
    assert_eq!((&*old.name, old.ready), ("db-1", true));
    world.apply(ScenarioStep::DeletePod("shop/db".to_owned(), 1));
    react(&mut world.state);
    world.run(after(11));
    let held = world.pods_of("shop/db").remove(1);
    assert_eq!(
        (&held.uid, held.deletion.unwrap().grace_seconds),
        (&old.uid, 0),
        "only its finalizer holds it"
    );
    world.run(after(20));
    let reborn = world.pods_of("shop/db").remove(1);
    assert!(reborn.name == old.name && reborn.uid != old.uid && reborn.ready);
}

#[test]
fn drains_and_uncordons_the_nodes_of_a_plan() {
    let mut world = service();
    world.add_process();
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &over(&["a", "b"])))));
    world.run(after(60));
    let status = world.store().plan("p").unwrap().status.clone().unwrap();
    assert_eq!(status.phase, Some(PlanPhase::Completed), "{status:#?}");
    assert!(status.nodes.iter().all(|node| node.phase == NodePhase::Done));
    assert_eq!(status.pod_counts.unwrap().evicted, 6);
    for node in ["a", "b"] {
        let node = world.store().cluster().node(node).unwrap();
        assert!(!node.unschedulable && node.annotations.is_empty(), "{node:?}");
    }
    assert_eq!(world.store().plan("p").unwrap().metadata.finalizers, Some(vec![]));
    assert!(world.pods_of("shop/web").iter().all(|pod| pod.ready));
}

/// A pod is deleted during the fault, and the budget's status does not say so. Then a plan begins.
#[test]
fn evicts_nothing_until_the_watches_have_caught_up() {
    let pods = Stream::Objects(ObjectKind::Pod);
    let restart = ScenarioStep::ServerRestarts(Duration::from_secs(3));
    let failure = ScenarioStep::WatchFails(0, pods, Duration::from_secs(6));
    // The seed decides in which order the watches come back.
    for (fault, seed) in (1..=8).map(|seed| (&restart, seed)).chain([(&failure, 1)]) {
        let mut world = service_in(World::new(START, Timing::default(), Settings::default(), seed));
        world.add_process();
        world.run(after(30));
        world.apply(ScenarioStep::ManagerStops);
        world.apply(fault.clone());
        world.apply(ScenarioStep::DeletePod("shop/web".to_owned(), 0));
        let whole =
            |node: &&str| world.store().cluster().pods_on(node).filter(|pod| !pod.terminating()).count() == 3;
        let node = ["a", "b"].into_iter().find(whole).unwrap();
        world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &over(&[node])))));
        world.run(after(45));
        let healthy = world.pods_of("shop/web").iter().filter(|pod| pod.ready && !pod.terminating()).count();
        assert_eq!(healthy, 5, "{fault:?}, seed {seed}");

        world.apply(ScenarioStep::ManagerStarts);
        world.run(after(90));
        let status = world.store().plan("p").unwrap().status.clone().unwrap();
        assert_eq!(status.phase, Some(PlanPhase::Completed), "{fault:?}, seed {seed}: {status:#?}");
    }
}

#[test]
fn repeats_a_simulation_with_the_same_seed() {
    let course = |seed| {
        let mut world = World::new(START, Timing::default(), Settings::default(), seed);
        for node in ["a", "b", "c"] {
            world.add_node(&NodeSetup::new(node, "old", 8));
        }
        world.add_workload(WorkloadSetup::deployment("shop", "web", 5));
        world.apply(ScenarioStep::PutBudget(BudgetSetup::max_unavailable("shop", "web", 2)));
        world.add_process();
        world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &over(&["a", "b"])))));
        world.schedule(after(3), ScenarioStep::Crash(0, Duration::from_secs(2)));
        let mut times = Vec::new();
        while world.step(after(90)) {
            times.push(world.now());
        }
        (times, format!("{:?}", world.store().plan("p")))
    };
    assert_eq!(course(1), course(1));
    assert_ne!(course(1).0, course(2).0);
}

#[test]
fn waits_for_the_permission_to_evict() {
    let mut world = service();
    world.add_process();
    world.apply(ScenarioStep::RevokePermission);
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &over(&["a", "b"])))));
    world.run(after(60));
    let nodes = |world: &World| world.store().plan("p").unwrap().status.clone().unwrap().nodes;
    assert!(
        nodes(&world).iter().all(|node| node.reason.as_deref() == Some("Blocked")),
        "{:#?}",
        nodes(&world)
    );
    assert_eq!(nodes(&world).len(), 2);
    let touched = |trace: &[TraceEvent]| {
        trace
            .iter()
            .any(|fact| matches!(fact, TraceEvent::NodePatched { .. } | TraceEvent::EvictionSent { .. }))
    };
    assert!(!touched(&world.take_trace()));
    world.apply(ScenarioStep::GrantPermission);
    world.run(after(400));
    assert_eq!(world.store().plan("p").unwrap().status.as_ref().unwrap().phase, Some(PlanPhase::Completed));
}

#[test]
fn reports_a_stopped_controller_manager_as_a_problem() {
    let mut world = service();
    world.add_process();
    world.apply(ScenarioStep::ManagerStops);
    let mut spec = over(&["a", "b"]);
    spec["timeouts"]["node"] = json!("300s");
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &spec))));
    world.run(after(70));
    let status = |world: &World| world.store().plan("p").unwrap().status.clone().unwrap();
    let waiting = |world: &World| -> Vec<(String, bool)> {
        let pods = status(world).nodes.into_iter().flat_map(|node| node.waiting);
        pods.map(|pod| (pod.reason.clone(), pod.message.contains("othing to change"))).collect()
    };
    let held = waiting(&world);
    assert!(
        !held.is_empty() && held.iter().all(|(reason, wait)| reason == "BudgetStale" && !wait),
        "{held:?}"
    );
    world.apply(ScenarioStep::ManagerStarts);
    world.run(after(200));
    assert_eq!(status(&world).phase, Some(PlanPhase::Completed), "{:#?}", status(&world));
}

#[test]
fn continues_a_plan_over_several_short_windows() {
    let mut world = world();
    let nodes = ["a", "b", "c", "d", "e", "f"];
    for node in nodes {
        world.add_node(&NodeSetup::new(node, "old", 8));
    }
    let mut web = WorkloadSetup::deployment("shop", "web", 6);
    web.template.ready = Delay::millis(25_000);
    web.template.spread = true;
    world.add_workload(web);
    world.run(after(60));
    for node in ["g", "h", "i", "j", "k", "l"] {
        world.add_node(&NodeSetup::new(node, "new", 8));
    }
    world.add_process();
    let mut spec = over(&nodes);
    spec["timeouts"]["node"] = json!("50s");
    spec["windows"] = json!([{"schedule": "*/10 * * * *", "duration": "2m"}]);
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &spec))));
    world.run(after(2 * 3600));
    let status = world.store().plan("p").unwrap().status.clone().unwrap();
    assert_eq!(status.phase, Some(PlanPhase::Completed), "{status:#?}");
    let took = status.finished_at.unwrap().0.duration_since(status.started_at.unwrap().0);
    assert!(took.as_mins() >= 10, "one window is too short for six nodes: {took:#}");
}

#[test]
fn drains_a_node_while_the_watch_of_pods_is_delayed() {
    let mut world = service();
    world.apply(ScenarioStep::DeleteBudget("shop".to_owned(), "web".to_owned()));
    for node in ["a", "b"] {
        world.apply(ScenarioStep::Taint(node.to_owned(), "maintenance".to_owned()));
    }
    world.add_process();
    world.run(after(25));
    world.apply(ScenarioStep::WatchStalls(0, Stream::Objects(ObjectKind::Pod), Duration::from_mins(10)));
    // Some go before the plan evicts them.
    for _ in 0..2 {
        world.apply(ScenarioStep::DeletePod("shop/web".to_owned(), 0));
    }
    react(&mut world.state);
    world.run(after(30));
    let mut spec = over(&["a"]);
    spec["pods"] = json!({"unbudgeted": "AllAtOnce"});
    world.apply(ScenarioStep::CreatePlan(Box::new(plan("p", &spec))));
    let mut evictions: BTreeMap<Text, usize> = BTreeMap::new();
    while world.step(after(90)) {
        for fact in world.take_trace() {
            if let TraceEvent::EvictionSent { eviction, .. } = fact {
                *evictions.entry(eviction.uid).or_default() += 1;
            }
        }
    }
    assert_eq!(evictions.len(), 3, "{evictions:?}");
    assert!(evictions.values().all(|times| *times <= 2), "{evictions:?}");
    let status = world.store().plan("p").unwrap().status.clone().unwrap();
    assert_eq!(status.phase, Some(PlanPhase::Completed), "{status:#?}");
}

#[test]
fn a_storage_operator_notices_that_a_migrated_pod_has_finished() {
    let mut world = world();
    world.add_node(&NodeSetup::new("a", "old", 8));
    let operators = [("disk", MoveStrategy::AfterVolumes, 0, 1), ("vm", MoveStrategy::Migrates, 1, 10)];
    for (name, moves, claims, seconds) in operators {
        let mut workload = WorkloadSetup::deployment("shop", name, 1);
        workload.kind = OwnerKind::Custom { has_scale: false };
        workload.template.claims = claims;
        workload.operator = Some(OperatorSetup { moves, takes: Delay::After(Duration::from_secs(seconds)) });
        world.add_workload(workload);
    }
    world.run(after(30));
    world.add_node(&NodeSetup::new("b", "new", 8));
    world.apply(ScenarioStep::Cordon("a".to_owned()));
    world.run(after(60));
    let key = BudgetKey { namespace: "shop".into(), name: "disk".into() };
    assert!(world.store().cluster().budget(&key).is_some());
    world.apply(ScenarioStep::EvictPod("shop/vm".to_owned(), 0));
    world.run(after(180));
    assert!(world.store().cluster().pods_on("a").any(|pod| pod.finished()));
    assert!(world.store().cluster().budget(&key).is_none());
}

#[test]
fn a_job_replaces_an_evicted_pod_only_if_it_has_not_succeeded() {
    for (completes, pods_left) in [(Delay::Never, 1), (Delay::After(Duration::from_secs(5)), 0)] {
        let mut world = world();
        world.add_node(&NodeSetup::new("a", "old", 8));
        let mut job = WorkloadSetup::deployment("shop", "report", 1);
        job.kind = OwnerKind::Job;
        job.template.completes = completes;
        world.add_workload(job);
        world.run(after(30));
        world.apply(ScenarioStep::EvictPod("shop/report".to_owned(), 0));
        world.run(after(90));
        assert_eq!(world.pods_of("shop/report").len(), pods_left);
    }
}
