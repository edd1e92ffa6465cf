//! Plans that start the replacement of a pod first. `helpers.rs` has the rules that all moves share.

use drainplan_model::api::{Outlook, SurgedDeployment};
use drainplan_model::cluster::{PodKey, Surge};

use super::*;
use crate::planner::{MoveStep, PodPatch};
use crate::reconciler::attempts;

impl World {
    /// A Deployment whose pods are Ready on these nodes, and a budget that requires all of them.
    pub(super) fn deployment(self, name: &str, nodes: &[&str]) -> Self {
        self.deployment_under(name, nodes, Some(("minAvailable", i32::try_from(nodes.len()).unwrap())))
    }

    pub(super) fn deployment_under(
        mut self,
        name: &str,
        nodes: &[&str],
        budget: Option<(&str, i32)>,
    ) -> Self {
        let replicas = i32::try_from(nodes.len()).unwrap();
        let above =
            OwnerRef { kind: "Deployment".into(), uid: format!("{name}-deployment").into(), ..owner(name) };
        let surge = Surge { max: 1, ..Surge::default() };
        let (kind, uid) = (WorkloadKind::Deployment, above.uid.clone());
        self.cluster.apply_workload(Workload { kind, uid, surge, ..workload(name, replicas) });
        self = self.service(name, nodes, budget);
        self.cluster.apply_workload(Workload { owner: Some(Arc::new(above)), ..workload(name, replicas) });
        self.memory.surge_permissions.record(None, Permission::Granted, START);
        self
    }

    /// Does what the API server and the reconciler would.
    pub(super) fn patch_pod(&mut self, patch: &PodPatch) {
        let patched =
            patch.applied_to(self.cluster.pod(&patch.pod).unwrap()).expect("the server would refuse it");
        attempts::sent(&mut self.memory.attempts, patch, self.now);
        attempts::answered(&mut self.memory.attempts, patch, None, self.now);
        self.cluster.apply_pod(patched);
    }

    pub(super) fn edit_deployment(&mut self, name: &str, edit: impl FnOnce(&mut Workload)) {
        let mut of = Workload::clone(self.cluster.workload(&format!("{name}-deployment")).unwrap());
        edit(&mut of);
        self.cluster.apply_workload(of);
    }

    pub(super) fn change_pod(&mut self, name: &str, edit: impl FnOnce(&mut Pod)) {
        let mut pod =
            Pod::clone(self.cluster.pod(&PodKey { namespace: "shop".into(), name: name.into() }).unwrap());
        edit(&mut pod);
        self.cluster.apply_pod(pod);
        self.report_budgets();
    }

    pub(super) fn scale(&mut self, name: &str, replicas: i32) {
        let set = Workload::clone(self.cluster.workload(name).unwrap());
        self.cluster.apply_workload(Workload { replicas, ..set });
        self.edit_deployment(name, |of| (of.replicas, of.surge.extra_replica) = (replicas, false));
    }

    /// Lets evicted pods end. The ReplicaSet then creates its missing pods, or deletes those that it has too many.
    pub(super) fn sync(&mut self, name: &str, ready: bool) {
        self.replace_going(None);
        let wanted = usize::try_from(self.cluster.workload(name).unwrap().replicas).unwrap();
        let mut pods: Vec<_> = self.cluster.pods_of(name).cloned().collect();
        for _ in pods.len()..wanted {
            let is_free = |new: &String| self.cluster.pods().all(|pod| *pod.name != **new);
            let new = (10..100).map(|number| format!("{name}-new-{number}")).find(is_free).unwrap();
            let mut pod = Pod { ready, created: Some(self.now), ..pod(&new, name, Some("spare")) };
            pod.running.ready_since =
                if ready { drainplan_model::cluster::Running::seconds(self.now) } else { 0 };
            self.cluster.apply_pod(pod);
        }
        // Of equal pods the old one is deleted here, which is the worse case.
        pods.sort_by_key(|pod| (pod.ready, !pod.is_deleted_first(), pod.created));
        for pod in pods.iter().take(pods.len().saturating_sub(wanted)) {
            self.cluster.delete_pod(&pod.key());
        }
        self.report_budgets();
    }

    pub(super) fn pod_names(&self) -> Vec<String> {
        let mut pods: Vec<String> = self.cluster.pods().map(|pod| pod.name.to_string()).collect();
        pods.sort();
        pods
    }

    /// Steps until a pod is handed over or back, evicted or deleted.
    pub(super) fn next_moves(&mut self) -> Vec<String> {
        let describe = |request: &Request| match request {
            Request::PatchPod(patch)
                if matches!(patch.step, MoveStep::DeleteFirst(_) | MoveStep::Mark(_)) =>
            {
                None
            }
            Request::Delete(deletion) => Some(format!("deleted {}", deletion.pod.name)),
            Request::PatchPod(patch) => Some(format!("{} {}", patch.step.name(), patch.pod.name)),
            Request::Evict(evict) => Some(format!("evicted {}", evict.pod.name)),
            _ => None,
        };
        let mut steps = (0..8).map(|_| self.step().iter().filter_map(describe).collect::<Vec<_>>());
        steps.find(|done| !done.is_empty()).unwrap_or_default()
    }

    fn first_wait(&self) -> &drainplan_model::api::WaitingPod {
        &self.node_status("p", "a").waiting[0]
    }
}

pub(super) type Change<T> = fn(&mut T);

pub(super) const NOTHING: [&str; 0] = [];

fn with_plan(world: World, surge: &str) -> World {
    world.plan("p", &over(&["a"], &json!({"pods": {"surge": surge}, "timeouts": {"node": "10m"}})))
}

fn two_nodes() -> World {
    World::new().node("a").node("spare")
}

fn world() -> World {
    with_plan(two_nodes().deployment("queue", &["a"]), "WhenBlocked")
}

#[test]
fn a_pod_is_evicted_when_its_replacement_is_ready() {
    for (budget, surge) in [
        (Some(("minAvailable", 1)), "WhenBlocked"),
        (Some(("maxUnavailable", 0)), "WhenBlocked"),
        (None, "Singletons"),
    ] {
        let mut world = with_plan(two_nodes().deployment_under("queue", &["a"], budget), surge);
        assert_eq!(world.next_moves(), ["begun queue-0"]);
        assert!(world.cordoned("a"));
        world.sync("queue", false);
        assert_eq!(world.next_moves(), NOTHING, "the new pod is not Ready");
        let wait = world.first_wait();
        assert_eq!((&*wait.reason, wait.outlook), ("AwaitingSurge", Outlook::WillClear));
        assert!(
            wait.message.contains("The new pod is not Ready yet: queue-new-10 on spare."),
            "{}",
            wait.message
        );
        world.change_pod("queue-new-10", |pod| pod.ready = true);
        assert_eq!(world.next_moves(), ["evicted queue-0"]);
        world.run(None);
        assert_eq!(
            (world.phase("p"), world.pod_names()),
            (PlanPhase::Completed, vec!["queue-new-10".to_owned()])
        );
    }
}

#[test]
fn the_eviction_waits_for_min_ready_seconds() {
    for (budget, surge) in [(Some(("minAvailable", 1)), "WhenBlocked"), (None, "Singletons")] {
        let mut world = with_plan(two_nodes().deployment_under("queue", &["a"], budget), surge);
        world.edit_deployment("queue", |of| of.min_ready_seconds = 30);
        world.next_moves();
        world.sync("queue", true);
        assert_eq!(world.next_moves(), NOTHING);
        world.wait(30);
        assert_eq!(world.next_moves(), ["evicted queue-0"]);
    }
}

#[test]
fn a_pod_under_two_budgets_is_deleted_by_its_replica_set() {
    let mut world = world();
    world.cluster.apply_budget(Pdb { name: "again".into(), ..pdb("queue", "maxUnavailable", 1) });
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    world.sync("queue", true);
    assert_eq!(world.next_moves(), ["removed queue-0"]);
    assert_eq!(world.next_moves(), NOTHING, "it keeps its cost until it is deleted");
    world.sync("queue", true);
    world.run(None);
    assert_eq!(
        (world.phase("p"), world.pod_names()),
        (PlanPhase::Completed, vec!["queue-new-10".to_owned()])
    );
}

#[test]
fn the_pod_goes_back_in_every_ending_that_uncordons_its_node() {
    let endings: [fn(&mut World); 4] = [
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
        let mut world = world();
        world.next_moves();
        world.sync("queue", false);
        end(&mut world);
        for _ in 0..6 {
            world.step();
            world.sync("queue", false);
        }
        assert_eq!(world.pod_names(), ["queue-0"], "ending {number}");
        assert_eq!(world.cluster.moving_pods().count(), 0, "ending {number}");
    }
}

#[test]
fn without_room_the_node_is_released_before_other_pods_leave_and_tried_three_times() {
    let mut world = world().service("web", &["a"], None);
    world.edit_plan("p", |plan| plan.spec.timeouts.as_mut().unwrap().node = "1h".parse().ok());
    for attempt in 1..=3 {
        assert_eq!(world.next_moves(), ["begun queue-0"], "attempt {attempt}");
        world.sync("queue", false);
        let full = "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.";
        world.change_pod("queue-new-10", |pod| (pod.node, pod.unschedulable) = (None, Some(full.into())));
        world.wait(119);
        assert_eq!(world.next_moves(), NOTHING);
        let waiting = &world.node_status("p", "a").waiting;
        assert!(waiting.iter().any(|of| of.pod == "web-0" && of.reason == "AwaitingOrder"), "{waiting:?}");
        world.wait(2);
        assert_eq!(world.next_moves(), ["failed queue-0"]);
        world.sync("queue", false);
        assert_eq!(world.next_moves(), NOTHING);
        assert!(!world.cordoned("a"));
        let message = world.node_status("p", "a").message.clone().unwrap();
        assert!(message.contains("the scheduler finds no node for the new pod queue-new-10"), "{message}");
        world.wait(301);
    }
    assert_eq!(world.next_moves(), NOTHING);
    assert_eq!(world.pod_names(), ["queue-0", "web-0"]);
}

#[test]
fn no_node_is_cordoned_for_a_replacement_that_cannot_start() {
    let obstacles: [(Change<World>, &str); 3] = [
        (
            |world| world.edit_deployment("queue", |of| of.surge.max = 0),
            "Deployment queue has the strategy Recreate, or maxSurge: 0",
        ),
        (
            |world| world.change_pod("queue-0", |pod| pod.deletion_cost = 1000),
            "the pod has a deletion cost of its own",
        ),
        (|world| world.set_node("spare", |node| node.unschedulable = true), "no node has room for it"),
    ];
    for (add, why) in obstacles {
        let mut world = world();
        add(&mut world);
        assert_eq!(world.next_moves(), NOTHING);
        assert!(!world.cordoned("a"));
        let wait = world.first_wait();
        assert_eq!((&*wait.reason, wait.outlook), ("BudgetNeverAllows", Outlook::NeverClears));
        assert!(
            wait.message.contains(&format!("cannot start first (spec.pods.surge): {why}")),
            "{}",
            wait.message
        );
    }
}

#[test]
fn without_permission_no_node_is_touched() {
    let mut world = world();
    let denied = Permission::Denied { user: "drainer".into(), why: Text::default() };
    world.memory.surge_permissions.record(None, denied.clone(), START);
    world.memory.surge_permissions.record(Some("shop".into()), denied, START);
    assert_eq!(world.next_moves(), NOTHING);
    assert!(!world.cordoned("a"));
    let wait = world.first_wait();
    assert_eq!(wait.reason, "Forbidden");
    assert!(wait.message.contains("Install the component manifests/components/surge"), "{}", wait.message);
}

#[test]
fn an_extra_pod_that_goes_back_allows_no_eviction() {
    let world = World::new().node("a").node("b").node("spare").deployment("db", &["a", "b"]);
    let mut world = with_plan(world, "WhenBlocked");
    world.settings.helper = Some(crate::planner::Helper::default());
    world.edit_plan("p", |plan| plan.spec.suspend = true);
    world.set_node("b", |node| node.unschedulable = true);
    assert_eq!(world.next_moves(), ["begun db-1"]);
    world.sync("db", false);
    world.edit_plan("p", |plan| plan.spec.suspend = false);
    assert_eq!(world.next_moves(), NOTHING);
    world.change_pod("db-new-10", |pod| pod.ready = true);
    world.set_node("b", |node| node.unschedulable = false);
    assert_eq!(world.next_moves(), ["ended db-1"]);
    assert_eq!(world.next_moves(), NOTHING, "the ReplicaSet is about to delete a pod");
}

#[test]
fn a_preflight_looks_for_room_for_the_replacement() {
    for (is_cordoned, passed) in [(false, "True"), (true, "False")] {
        let mut world = world();
        world.edit_plan("p", |plan| plan.spec.preflight_only = true);
        world.set_node("spare", |node| node.unschedulable = is_cordoned);
        world.run(None);
        let found = world.status("p").conditions.iter().find(|of| of.type_ == "PreflightPassed").unwrap();
        let says_so = found.message.contains("The replacement of pod shop/queue-0 would find no other node");
        assert_eq!((&*found.status, says_so), (passed, is_cordoned), "{found:?}");
    }
}

#[test]
fn a_warning_names_the_replica_of_an_earlier_release_until_it_is_taken_back() {
    for has_manager in [true, false] {
        let mut world = world();
        world.edit_plan("p", |plan| plan.spec.suspend = true);
        world.step();
        world.scale("queue", 2);
        world.edit_deployment("queue", |of| {
            (of.surge.extra_replica, of.surge.unowned) = (has_manager, !has_manager);
        });
        world.change_pod("queue-0", |pod| pod.deletion_cost = names::DELETED_FIRST);
        world.sync("queue", false);
        let listed = json!({"namespace": "shop", "name": "queue", "uid": "queue-deployment", "pod": "queue-0", "podUID": "uid-queue-0",
            "replicas": 1, "since": "2027-01-15T07:00:00Z", "scaled": true});
        let listed: SurgedDeployment = serde_json::from_value(listed).unwrap();
        world.edit_plan("p", |plan| plan.status.as_mut().unwrap().surges = vec![listed]);
        world.run(None);
        assert_eq!((world.pod_names().len(), world.cluster.pods_deleted_first().count()), (2, 0));
        assert_eq!(world.warned(), ["ExtraReplica"]);
        let warning = &world.status("p").warnings[0].message;
        let command = "kubectl scale deployment/queue -n shop --current-replicas=2 --replicas=1";
        assert!(warning.contains("Deployment shop/queue") && warning.contains(command), "{warning}");

        // After that command, one more replica is somebody else's.
        for replicas in [1, 2] {
            world.scale("queue", replicas);
            world.sync("queue", true);
            world.run(None);
            assert_eq!((world.warned(), world.status("p").surges.len()), (vec![], 0));
        }
    }
}
