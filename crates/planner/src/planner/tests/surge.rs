//! Pods that move with an extra replica.

use std::collections::BTreeSet;

use super::*;
use crate::api::Outlook;
use crate::cluster::{PodKey, Surge};
use crate::planner::SurgeChange;

const SURGE: &str = r#"{"pods": {"surge": "WhenBlocked"}}"#;

impl World {
    /// A Deployment whose pods are Ready on these nodes, and a budget that requires all of them.
    fn deployment(mut self, name: &str, nodes: &[&str]) -> Self {
        let replicas = i32::try_from(nodes.len()).unwrap();
        let above =
            OwnerRef { kind: "Deployment".into(), uid: format!("{name}-deployment").into(), ..owner(name) };
        let surge = Surge { allowed: true, ..Surge::default() };
        let (kind, uid) = (WorkloadKind::Deployment, above.uid.clone());
        self.cluster.apply_workload(Workload { kind, uid, surge, ..workload(name, replicas) });
        self = self.service(name, nodes, Some(("minAvailable", replicas)));
        self.cluster.apply_workload(Workload { owner: Some(Arc::new(above)), ..workload(name, replicas) });
        self
    }

    /// Does what the API server would.
    pub(super) fn surge(&mut self, change: &SurgeChange) {
        match change {
            SurgeChange::Scale { name, from, to, .. } => {
                let scale = self.scale_of(name);
                assert_eq!(scale.0, *from, "the server would refuse it");
                self.scale(name, *to, to > from);
            }
            SurgeChange::Mark { pod, delete_first, .. } => {
                let pod = Pod::clone(self.cluster.pod(pod).unwrap());
                let deletion_cost = if *delete_first { names::DELETED_FIRST } else { 0 };
                self.cluster.apply_pod(Pod { deletion_cost, ..pod });
            }
        }
    }

    fn scale(&mut self, name: &str, replicas: i32, extra_replica: bool) {
        let both: Vec<_> = self.cluster.workloads().filter(|of| &*of.name == name).cloned().collect();
        for of in both {
            let surge =
                Surge { extra_replica: extra_replica && of.surge.allowed && !of.surge.unowned, ..of.surge };
            self.cluster.apply_workload(Workload { replicas, surge, ..Workload::clone(&of) });
        }
    }

    /// From now on the server records no field manager for the scale of a Deployment.
    fn remove_managers(&mut self, name: &str) {
        let of = self.cluster.workload(&format!("{name}-deployment")).unwrap();
        let surge = Surge { extra_replica: false, unowned: true, ..of.surge };
        self.cluster.apply_workload(Workload { surge, ..Workload::clone(of) });
    }

    /// The scale of a Deployment, and whether it has an extra replica.
    fn scale_of(&self, name: &str) -> (i32, bool) {
        let of = self.cluster.workloads().find(|of| of.kind == WorkloadKind::Deployment && &*of.name == name);
        of.map(|of| (of.replicas, of.surge.extra_replica)).unwrap()
    }

    /// Creates the missing pods of a Deployment, or deletes one that it has too many.
    fn sync(&mut self, name: &str, ready: bool) {
        let (replicas, _) = self.scale_of(name);
        let uid = format!("{name}-deployment");
        let mut pods: Vec<_> = self.cluster.pods_of(&uid).filter(|pod| !pod.terminating()).cloned().collect();
        let wanted = usize::try_from(replicas).unwrap();
        if pods.len() < wanted {
            let name_of = |number: u32| format!("{name}-new-{number}");
            let is_free = |new: &String| self.cluster.pods().all(|pod| *pod.name != **new);
            let new = (1..100).map(name_of).find(is_free).unwrap();
            self.cluster.apply_pod(Pod { ready, ..pod(&new, name, Some("spare")) });
        } else if pods.len() > wanted {
            pods.sort_by_key(|pod| (pod.ready, !pod.is_deleted_first()));
            self.cluster.delete_pod(&pods[0].key());
        }
        self.report_budgets();
    }

    fn pods(&self) -> Vec<String> {
        let mut pods: Vec<String> = self.cluster.pods().map(|pod| pod.name.to_string()).collect();
        pods.sort();
        pods
    }
}

fn surges(requests: &[Request]) -> Vec<String> {
    let surges = requests.iter().filter_map(|request| match request {
        Request::Surge(SurgeChange::Scale { name, from, to, .. }) => Some(format!("{name} {from} to {to}")),
        Request::Surge(SurgeChange::Mark { pod, delete_first, .. }) => {
            Some(format!("{} {}", if *delete_first { "mark" } else { "unmark" }, pod.name))
        }
        _ => None,
    });
    surges.collect()
}

fn world(changes: &Value) -> World {
    let mut world = World::new().node("a").node("spare").deployment("queue", &["a"]);
    world.memory.surge_permissions.record(None, Permission::Granted, START);
    let mut changes = changes.clone();
    changes["timeouts"] = json!({"node": "10m"});
    world.plan("p", &over(&["a"], &changes))
}

fn surging() -> Value {
    serde_json::from_str(SURGE).unwrap()
}

/// Steps until something is done about the surge.
fn next(world: &mut World) -> Vec<String> {
    for _ in 0..8 {
        let done = surges(&world.step());
        if !done.is_empty() {
            return done;
        }
    }
    Vec::new()
}

#[test]
fn a_singleton_moves_without_an_eviction() {
    let mut world = world(&surging());
    assert_eq!(next(&mut world), ["mark queue-0"]);
    assert!(world.cordoned("a"));
    let surge = &world.status("p").surges[0];
    assert_eq!(
        (surge.replicas, &*surge.pod, surge.scaled),
        (1, "queue-0", false),
        "listed before any change"
    );
    assert_eq!(next(&mut world), ["queue 1 to 2"]);
    world.sync("queue", false);
    assert_eq!(next(&mut world), [""; 0], "the new pod is not Ready");
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!((&*wait.reason, wait.outlook), ("AwaitingSurge", Outlook::WillClear));
    assert!(wait.message.contains("runs 2 replicas instead of 1"), "{}", wait.message);
    assert!(wait.message.contains("The new pod is not Ready yet: queue-new-1 on spare."), "{}", wait.message);
    let new = PodKey { namespace: "shop".into(), name: "queue-new-1".into() };
    let new = Pod { ready: true, ..Pod::clone(world.cluster.pod(&new).unwrap()) };
    world.cluster.apply_pod(new);
    world.report_budgets();
    assert_eq!(next(&mut world), ["queue 2 to 1"]);
    assert!(world.status("p").surges.is_empty());
    world.sync("queue", true);
    assert_eq!(world.pods(), ["queue-new-1"]);
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
    assert_eq!(world.scale_of("queue"), (1, false));
    assert_eq!(world.node_status("p", "a").pods_evicted, 1, "it has left the node");
}

#[test]
fn pods_on_the_same_node_move_one_after_the_other() {
    let world = World::new().node("a").node("spare").deployment("queue", &["a", "a"]);
    let mut world = world.plan("p", &over(&["a"], &surging()));
    world.memory.surge_permissions.record(None, Permission::Granted, START);
    for pod in ["mark queue-0", "mark queue-1"] {
        assert_eq!(next(&mut world), [pod]);
        assert_eq!(next(&mut world), ["queue 2 to 3"]);
        world.sync("queue", true);
        assert_eq!(next(&mut world), ["queue 3 to 2"]);
        world.sync("queue", true);
    }
    assert_eq!(world.pods(), ["queue-new-1", "queue-new-2"]);
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}

/// Whatever ends a move, the Deployment gets its number back, and the pod its deletion cost.
#[test]
fn the_scale_is_restored_in_every_ending() {
    let endings: [fn(&mut World); 5] = [
        |world| world.edit_plan("p", |plan| plan.spec.suspend = true),
        |world| {
            world.edit_plan("p", |plan| {
                plan.metadata.deletion_timestamp = plan.metadata.creation_timestamp.clone();
            });
        },
        |world| world.plans.readable.clear(),
        |world| world.wait(601),
        |world| world.set_node("a", |node| node.unschedulable = false),
    ];
    for (number, end) in endings.into_iter().enumerate() {
        for steps in 1..=2 {
            let mut world = world(&surging());
            for _ in 0..steps {
                next(&mut world);
            }
            if steps == 2 {
                world.sync("queue", false);
            }
            end(&mut world);
            for _ in 0..6 {
                world.step();
                world.sync("queue", false);
            }
            assert_eq!(world.scale_of("queue"), (1, false), "ending {number} after {steps} steps");
            assert_eq!(world.pods(), ["queue-0"], "ending {number} after {steps} steps");
            assert_eq!(world.cluster.pods_deleted_first().count(), 0, "ending {number} after {steps} steps");
        }
    }
}

#[test]
fn a_scale_of_somebody_else_stays() {
    let mut world = world(&surging());
    next(&mut world);
    next(&mut world);
    world.sync("queue", false);
    world.step();
    // A GitOps tool applies its manifest again.
    world.scale("queue", 1, false);
    world.sync("queue", false);
    world.step();
    world.step();
    let surge = &world.status("p").surges[0];
    let failure = surge.failure.as_deref().unwrap_or_default();
    assert!(failure.contains("somebody else has scaled Deployment queue to 1 replica"), "{failure}");
    for _ in 0..4 {
        assert!(!surges(&world.step()).iter().any(|done| done.starts_with("queue")), "theirs stays");
    }
    assert!(!world.cordoned("a"));
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!(wait.reason, "BudgetNeverAllows");
    assert!(wait.message.contains("(spec.pods.surge) failed at"), "{}", wait.message);
    // Later it is tried again.
    world.wait(301);
    assert_eq!(next(&mut world), ["mark queue-0"]);
    assert_eq!(world.status("p").surges[0].attempt, 2);
}

#[test]
fn without_room_the_node_is_released_before_other_pods_leave() {
    let mut world = world(&surging()).service("web", &["a"], None);
    next(&mut world);
    next(&mut world);
    let full = "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.";
    let new =
        Pod { node: None, ready: false, unschedulable: Some(full.into()), ..pod("queue-new", "queue", None) };
    world.cluster.apply_pod(new);
    world.step();
    world.wait(119);
    world.step();
    assert_eq!(world.evicted.len(), 0);
    let waiting = &world.node_status("p", "a").waiting;
    assert!(waiting.iter().any(|of| of.pod == "web-0" && of.reason == "AwaitingOrder"), "{waiting:?}");
    world.wait(2);
    assert_eq!(next(&mut world), ["queue 2 to 1"]);
    world.sync("queue", false);
    for _ in 0..3 {
        world.step();
    }
    assert!(!world.cordoned("a"));
    assert_eq!(world.evicted.len(), 0);
    let message = world.node_status("p", "a").message.clone().unwrap();
    assert!(message.contains("the scheduler finds no node for the new pod queue-new"), "{message}");
    assert_eq!(world.pods(), ["queue-0", "web-0"]);
}

/// The pod of the other team was announced to move.
#[test]
fn says_that_a_node_without_room_takes_its_other_moves_with_it() {
    let mut world = world(&surging()).deployment("jobs", &["a"]);
    let mut moving = BTreeSet::new();
    for _ in 0..8 {
        world.step();
        moving.extend(world.status("p").surges.iter().map(|surge| surge.pod.clone()));
    }
    assert_eq!(moving.len(), 2);
    let full = Some("0/2 nodes are available: 2 Insufficient cpu.".into());
    let new = Pod { node: None, ready: false, unschedulable: full, ..pod("queue-new", "queue", None) };
    world.cluster.apply_pod(new);
    world.sync("jobs", false);
    world.wait(121);
    let mut notes = Vec::new();
    for _ in 0..6 {
        let before = world.status("p").clone();
        world.step();
        let events = crate::planner::events_between("p", Some(&before), world.status("p"));
        notes
            .extend(events.into_iter().filter(|event| event.reason == "PodNotMoved").map(|event| event.note));
    }
    let has = |part: &str| notes.iter().filter(|note| note.contains(part)).count();
    assert_eq!(
        has("pod shop/jobs-0 with an extra replica of Deployment jobs: node a is no longer drained"),
        2,
        "{notes:#?}"
    );
    assert_eq!(has("the scheduler finds no node for the new pod queue-new"), 2, "{notes:#?}");
}

#[test]
fn without_permission_no_node_is_touched() {
    let mut world = world(&surging());
    let denied = Permission::Denied { user: "drainer".into(), why: Text::default() };
    world.memory.surge_permissions.record(None, denied.clone(), START);
    world.memory.surge_permissions.record(Some("shop".into()), denied, START);
    assert_eq!(next(&mut world), [""; 0]);
    assert!(!world.cordoned("a"));
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!(wait.reason, "Forbidden");
    assert!(wait.message.contains("Install the component manifests/components/surge"), "{}", wait.message);
}

/// The extra replica does not allow the eviction of another pod.
#[test]
fn an_extra_replica_is_not_used_for_evictions() {
    let mut world = World::new().node("a").node("b").node("spare").deployment("db", &["a", "b"]);
    world.memory.surge_permissions.record(None, Permission::Granted, START);
    let mut changes = surging();
    changes["pace"] = json!({"maxConcurrentNodes": 2, "awaitReplacements": false});
    let mut world = world.plan("p", &over(&["a", "b"], &changes));
    assert_eq!(next(&mut world), ["mark db-0"]);
    assert_eq!(next(&mut world), ["db 2 to 3"]);
    world.sync("db", true);
    assert_eq!(next(&mut world), ["db 3 to 2"]);
    world.step();
    assert_eq!(world.evicted.len(), 0);
    world.sync("db", true);
    assert_eq!(next(&mut world), ["mark db-1"]);
    assert_eq!(next(&mut world), ["db 2 to 3"]);
    world.sync("db", true);
    assert_eq!(next(&mut world), ["db 3 to 2"]);
    world.sync("db", true);
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}

#[test]
fn says_why_an_extra_replica_does_not_help() {
    let mut world = world(&surging());
    let deployment = world.cluster.workloads().find(|of| of.kind == WorkloadKind::Deployment).unwrap();
    let deployment = Workload { surge: Surge::default(), ..Workload::clone(deployment) };
    world.cluster.apply_workload(deployment);
    assert_eq!(next(&mut world), [""; 0]);
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!(wait.reason, "BudgetNeverAllows");
    let why = "does not help: Deployment queue has the strategy Recreate, or maxSurge: 0";
    assert!(wait.message.contains(why), "{}", wait.message);
}

/// Returns the changes of scales in a quarter of an hour. New pods do not become Ready.
fn scalings(world: &mut World) -> Vec<String> {
    let mut done = Vec::new();
    for _ in 0..90 {
        done.extend(surges(&world.step()));
        world.sync("queue", false);
        world.wait(10);
    }
    done.retain(|step| step.starts_with("queue"));
    done
}

fn patient_world() -> World {
    let mut world = world(&surging());
    world.edit_plan("p", |plan| plan.spec.timeouts.as_mut().unwrap().node = "1h".parse().ok());
    world
}

/// The higher number may be our own write, under another name or changed by a webhook.
#[test]
fn never_scales_above_the_recorded_number_plus_one() {
    for (steps, replicas) in [(1, 2), (1, 3), (2, 2), (2, 4)] {
        let mut world = patient_world();
        for _ in 0..steps {
            next(&mut world);
        }
        world.scale("queue", replicas, false);
        assert_eq!(scalings(&mut world), [""; 0], "{replicas} replicas after {steps} steps");
        let failure = world.status("p").surges[0].failure.clone().unwrap();
        assert!(failure.contains(&format!("scaled Deployment queue to {replicas} replicas")), "{failure}");
    }
}

#[test]
fn begins_anew_when_somebody_scales_down_before_the_extra_replica() {
    let world = World::new().node("a").node("b").node("spare").deployment("queue", &["a", "b"]);
    let mut world = world.plan("p", &over(&["a"], &surging()));
    world.memory.surge_permissions.record(None, Permission::Granted, START);
    assert_eq!(next(&mut world), ["mark queue-0"]);
    world.scale("queue", 1, false);
    world.cluster.delete_pod(&PodKey { namespace: "shop".into(), name: "queue-1".into() });
    world.report_budgets();
    let done: Vec<String> = (0..3).flat_map(|_| next(&mut world)).collect();
    assert_eq!(done, ["unmark queue-0", "mark queue-0", "queue 1 to 2"]);
}

#[test]
fn takes_back_a_replica_that_the_server_has_not_recorded() {
    let mut world = patient_world();
    world.remove_managers("queue");
    assert_eq!(scalings(&mut world), ["queue 1 to 2", "queue 2 to 1"].repeat(3));
    assert_eq!((world.pods(), world.cluster.pods_deleted_first().count()), (vec!["queue-0".to_owned()], 0));
    let message = &world.node_status("p", "a").waiting[0].message;
    assert!(message.contains("do not say who has added a replica, so it is scaled back to 1"), "{message}");
    // From now on one more replica is somebody else's.
    world.scale("queue", 2, false);
    assert_eq!(scalings(&mut world), [""; 0]);
}

#[test]
fn a_deleted_plan_takes_back_a_replica_that_the_server_has_not_recorded() {
    let mut world = world(&surging());
    world.remove_managers("queue");
    next(&mut world);
    assert_eq!(next(&mut world), ["queue 1 to 2"]);
    world.edit_plan("p", |plan| plan.metadata.deletion_timestamp = plan.metadata.creation_timestamp.clone());
    assert_eq!(scalings(&mut world), ["queue 2 to 1"]);
    assert_eq!(world.plans.readable[0].metadata.finalizers, None);
    world.scale("queue", 2, false);
    assert_eq!(scalings(&mut world), [""; 0], "the plan is released");
}

/// Otherwise the node would be cordoned and uncordoned for as long as somebody replaces the pod.
#[test]
fn a_new_pod_gets_no_new_attempts() {
    let mut world = patient_world();
    world.remove_managers("queue");
    assert_eq!(scalings(&mut world).len(), 6);
    world.cluster.delete_pod(&PodKey { namespace: "shop".into(), name: "queue-0".into() });
    world.cluster.apply_pod(pod("queue-again", "queue", Some("a")));
    world.report_budgets();
    assert_eq!(scalings(&mut world), [""; 0]);
}

/// If the move fails, nobody would know the old value.
#[test]
fn never_overwrites_the_deletion_cost_of_an_application() {
    let mut world = world(&surging());
    let pod = world.cluster.pods().next().unwrap();
    world.cluster.apply_pod(Pod { deletion_cost: 1000, ..Pod::clone(pod) });
    assert_eq!(next(&mut world), [""; 0]);
    let wait = &world.node_status("p", "a").waiting[0];
    assert!(
        wait.message.contains("does not help: the pod has a deletion cost of its own"),
        "{}",
        wait.message
    );
}

#[test]
fn a_rollout_has_to_end_before_its_pods_move() {
    let mut world = world(&surging());
    let above = OwnerRef { kind: "Deployment".into(), uid: "queue-deployment".into(), ..owner("queue") };
    let new = Workload {
        name: "queue-2".into(),
        uid: "queue-2".into(),
        owner: Some(Arc::new(above)),
        ..workload("queue", 1)
    };
    world.cluster.apply_workload(new);
    assert_eq!(next(&mut world), [""; 0]);
    assert!(!world.cordoned("a"));
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!((&*wait.reason, wait.outlook), ("BudgetNeverAllows", Outlook::NeverClears));
    assert!(wait.message.contains("Deployment queue is in a rollout"), "{}", wait.message);
}

#[test]
fn a_preflight_looks_for_room_for_the_extra_replica() {
    for (is_cordoned, passed) in [(false, "True"), (true, "False")] {
        let mut world = world(&json!({"pods": {"surge": "WhenBlocked"}, "preflightOnly": true}));
        world.set_node("spare", |node| node.unschedulable = is_cordoned);
        world.run(None);
        let found = world.status("p").conditions.iter().find(|of| of.type_ == "PreflightPassed").unwrap();
        let says_so =
            found.message.contains("the extra replica for pod shop/queue-0 would find no other node");
        assert_eq!((&*found.status, says_so), (passed, is_cordoned), "{found:?}");
    }
}
