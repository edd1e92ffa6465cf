//! Pods that are deleted at the deadline of their node.

use drainplan_model::api::Outlook;
use drainplan_model::cluster::Deletion;

use super::helpers::crash;
use super::surge::NOTHING;
use super::*;
use crate::planner::{PodDeletion, Subject};

impl World {
    /// Does what the API server would.
    pub(super) fn delete(&mut self, deletion: &PodDeletion) {
        let pod = Pod::clone(self.cluster.pod(&deletion.pod).unwrap());
        let at = self.now + SignedDuration::from_secs(30);
        let deletion = Some(Deletion { at, grace_seconds: 30, cut_short: true });
        self.cluster.apply_pod(Pod { deletion, ..pod });
        self.report_budgets();
    }

    pub(super) fn forbid_deletions(&mut self) {
        let denied = Permission::Denied { user: "drainer".into(), why: Text::default() };
        for namespace in [None, Some("shop".into())] {
            self.memory.delete_permissions.record(namespace, denied.clone(), START);
        }
    }

    fn steps_until_rest(&mut self) -> Vec<PodDeletion> {
        let done = (0..6).flat_map(|_| self.step()).collect::<Vec<_>>();
        let deleted = done.into_iter().filter_map(|request| match request {
            Request::Delete(deletion) => Some(*deletion),
            _ => None,
        });
        deleted.collect()
    }
}

/// A node with a pod whose budget never allows an eviction. The label of its namespace has this value.
fn world(label: &str, changes: &Value) -> World {
    let mut changes = changes.clone();
    changes["onNodeTimeout"] = json!("DeletePods");
    let mut world = World::new().node("a").node("spare").service("db", &["a"], Some(("maxUnavailable", 0)));
    world.allow_deletions(label);
    world.plan("p", &over(&["a"], &changes))
}

#[test]
fn deletes_blocked_pods_at_the_deadline() {
    let mut world = world("true", &json!({}));
    assert_eq!(world.steps_until_rest(), []);
    assert!(world.cordoned("a"), "the pod does not keep the node from being started");
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!((&*wait.reason, wait.outlook), ("BudgetNeverAllows", Outlook::MayClear));
    assert!(
        wait.message.contains("At the deadline of the node the plan deletes this pod"),
        "{}",
        wait.message
    );
    world.wait(60);
    assert_eq!(world.decide().plans[0].requests, [], "the status says it first");
    let deleted = world.steps_until_rest();
    assert_eq!(deleted.iter().map(|deletion| &*deletion.pod.name).collect::<Vec<_>>(), ["db-0"]);
    let of_budget = Subject::Budget { namespace: "shop".into(), name: "db".into() };
    let event = deleted[0].events.iter().find(|event| event.subject == of_budget).unwrap();
    assert!(event.note.contains("allowed no eviction: expected 1, healthy 1, desired 1"), "{}", event.note);
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Draining, Some("DeletingPods")));
    world.replace_going(Some("spare"));
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), world.evicted.len()), (PlanPhase::Completed, 0));
}

#[test]
fn the_node_fails_if_deleted_pods_do_not_end() {
    let mut world = world("true", &json!({"timeouts": {"node": "60s", "termination": "20s"}}));
    world.steps_until_rest();
    world.wait(60);
    assert_eq!(world.steps_until_rest().len(), 1);
    world.wait(20);
    world.steps_until_rest();
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Failed, Some("TimedOut")));
    assert!(!world.cordoned("a"));
}

#[test]
fn deletes_nothing_where_the_label_is_missing() {
    let mut world = world("false", &json!({}));
    world.wait(60);
    assert_eq!(world.steps_until_rest(), []);
    assert!(!world.cordoned("a"));
    let message = &world.node_status("p", "a").waiting[0].message;
    assert!(message.contains("namespace shop has no label drainplan.dev/allow-delete=true"), "{message}");
}

#[test]
fn deletes_no_pod_that_the_plan_refuses() {
    let mut world = world("true", &json!({"pods": {"whenBlocked": "EvictOthers"}}));
    let local = Pod { local_volumes: empty_dirs(&["data"]), ..pod("local", "db", Some("a")) };
    world.cluster.apply_pod(local);
    world.steps_until_rest();
    assert!(world.cordoned("a"));
    world.wait(60);
    let deleted = world.steps_until_rest();
    assert_eq!(deleted.iter().map(|deletion| &*deletion.pod.name).collect::<Vec<_>>(), ["db-0"]);
    world.replace_going(None);
    world.steps_until_rest();
    let node = world.node_status("p", "a");
    assert_eq!((node.phase, node.pods_left), (NodePhase::Failed, 1), "nothing else can go");
}

#[test]
fn without_permission_to_delete_no_node_is_touched() {
    let mut world = world("true", &json!({}));
    world.forbid_deletions();
    world.steps_until_rest();
    assert!(!world.cordoned("a"));
    let wait = &world.node_status("p", "a").waiting[0];
    assert_eq!(wait.reason, "Forbidden");
    assert!(wait.message.contains("manifests/components/delete-pods"), "{}", wait.message);
}

#[test]
fn pods_keep_their_order_when_the_permission_to_delete_is_taken_away() {
    let web_last = json!({"podSelector": {"matchLabels": {"app": "web"}}, "action": "Evict", "order": 1});
    let mut world = world("true", &json!({"pods": {"rules": [web_last]}})).service("web", &["a"], None);
    world.steps_until_rest();
    assert!(world.cordoned("a"));
    world.forbid_deletions();
    world.wait(2);
    world.steps_until_rest();
    assert!(world.evicted.is_empty(), "{:?}", world.evicted);
    let reasons: Vec<_> = world.node_status("p", "a").waiting.iter().map(|wait| &*wait.reason).collect();
    assert_eq!(reasons, ["Forbidden", "AwaitingOrder"]);
}

#[test]
fn a_pod_that_waits_for_its_turn_behind_a_deleted_one_needs_no_label() {
    let web_last = json!({"podSelector": {"matchLabels": {"app": "web"}}, "action": "Evict", "order": 1});
    let mut world = world("true", &json!({"pods": {"rules": [web_last]}}));
    world.cluster.apply_pod(Pod { namespace: "plain".into(), ..pod("web-0", "web", Some("a")) });
    world.steps_until_rest();
    assert!(world.cordoned("a"));
    world.wait(60);
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), &world.evicted[..]), (PlanPhase::Completed, &["web-0".to_owned()][..]));
}

/// A plan whose deadline has come on the nodes `a` and `b`, with these pods under a PDB that allows nothing.
fn overdue(placed: &[&str], change: impl FnOnce(&mut World)) -> World {
    let mut world =
        World::new().node("a").node("b").node("spare").service("db", placed, Some(("maxUnavailable", 0)));
    world.allow_deletions("true");
    change(&mut world);
    world = world.plan(
        "p",
        &over(&["a", "b"], &json!({"onNodeTimeout": "DeletePods", "pace": {"maxConcurrentNodes": 2}})),
    );
    assert_eq!(world.next_moves(), NOTHING);
    world.wait(60);
    world
}

#[test]
fn the_next_pod_of_a_budget_is_deleted_when_the_first_one_is_available_again() {
    let mut world = overdue(&["a", "b", "spare"], |_| ());
    assert_eq!(world.next_moves(), ["deleted db-0"]);
    world.replace_going(Some("spare"));
    let now = world.now;
    world.change_pod("db-0-again", |pod| (pod.ready, pod.created) = (false, Some(now)));
    assert_eq!(world.next_moves(), NOTHING);
    let message = &world.node_status("p", "b").waiting[0].message;
    assert!(message.contains("waits for its turn, because pod shop/db-0-again is not Ready"), "{message}");
    world.change_pod("db-0-again", |pod| pod.ready = true);
    assert_eq!(world.next_moves(), ["deleted db-1"]);
}

#[test]
fn a_pod_that_was_broken_before_the_run_holds_a_deletion_only_if_the_majority_would_be_lost() {
    for (placed, deleted) in
        [(&["a", "spare", "spare"][..], 0), (&["a", "spare", "spare", "spare", "spare"], 1)]
    {
        let mut world = overdue(placed, |world| world.change_pod("db-1", crash));
        assert_eq!(world.next_moves().len(), deleted);
        world.wait(600);
        world.steps_until_rest();
        assert_eq!(world.node_status("p", "a").phase, NodePhase::Failed);
    }
}

#[test]
fn the_pods_that_waited_for_a_move_are_evicted_after_the_deadline() {
    let mut world = World::new().node("a").node("spare").deployment("queue", &["a"]);
    world.allow_deletions("true");
    world.cluster.apply_pod(Pod { namespace: "plain".into(), ..pod("web-0", "web", Some("a")) });
    world = world
        .plan("p", &over(&["a"], &json!({"onNodeTimeout": "DeletePods", "pods": {"surge": "WhenBlocked"}})));
    assert_eq!(world.next_moves(), ["begun queue-0"]);
    assert_eq!(world.next_moves(), NOTHING, "the replacement is not created");
    world.wait(60);
    assert_eq!([world.next_moves(), world.next_moves()], [["evicted web-0"], ["deleted queue-0"]]);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
