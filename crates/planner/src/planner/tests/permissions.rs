//! No node is touched without the right to evict its pods.

use drainplan_explain::memory::{InFlight, Permissions};
use drainplan_model::cluster::Scale;

use super::*;

fn denied() -> Permission {
    Permission::Denied { user: "drainer".into(), why: Text::default() }
}

impl World {
    fn answer(&mut self, right: &Permission) {
        let now = self.now;
        self.catch_up();
        self.memory.permissions.record(None, right.clone(), now);
        self.catch_up();
        self.memory.permissions.record(Some("shop".into()), right.clone(), now);
    }
}

#[test]
fn checks_the_permission_before_a_node_starts() {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    world.catch_up();
    world.memory.permissions = Permissions::default();
    assert_eq!(world.decide().permissions, [(Right::Evict, None)]);
    world.step();
    world.wait(3600);
    world.step();
    assert!(world.changes.is_empty());
    assert_eq!(world.status("p").node_counts.as_ref().unwrap().pending, 1);
    assert_eq!(world.status("p").idle_since, None);
    let conditions = &world.status("p").conditions;
    assert!(
        conditions
            .iter()
            .any(|of| of.message.contains("why no other node starts: waits until the API server")),
        "{conditions:?}"
    );
    world.answer(&Permission::Granted);
    world.run(Some("b"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);

    // Without a pod to evict nothing needs to be known.
    let mut world = World::new().node("a").plan("p", &over(&["a"], &json!({})));
    world.catch_up();
    world.memory.permissions = Permissions::default();
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn an_unanswered_eviction_does_not_replace_the_permission() {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    world.answer(&denied());
    let pod = world.cluster.pods_on("a").next().unwrap();
    let (pod, uid) = (pod.key(), pod.uid.clone());
    let lost = InFlight { pod, uid, node: "a".into(), owner: None, budgets: Vec::new(), accepted: None };
    world.memory.evictions.sent(lost);
    world.step();
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("Blocked"));
}

/// How many pods an owner wants may say that its budget never allows.
#[test]
fn reads_the_scale_before_a_node_starts() {
    let owner = || OwnerRef {
        api_version: "db.example.dev/v1".into(),
        kind: "Store".into(),
        name: "kv".into(),
        uid: "uid-of-kv".into(),
    };
    let answered = |replicas| {
        let budget = Some(("minAvailable", 2));
        let mut world = World::new().node("a").service("kv", &["a", "a"], budget);
        world.cluster.delete_workload("kv");
        for name in ["kv-0", "kv-1"] {
            let key = drainplan_model::cluster::PodKey { namespace: "shop".into(), name: name.into() };
            let mut pod = Pod::clone(world.cluster.pod(&key).unwrap());
            pod.owner = Some(Arc::new(owner()));
            world.cluster.apply_pod(pod);
        }
        let mut world = world.plan("p", &over(&["a"], &json!({})));
        assert_eq!(world.decide().scales, [("shop".into(), owner())]);
        world.wait(3600);
        world.step();
        assert!(world.changes.is_empty());
        assert_eq!(world.status("p").idle_since, None);
        world.cluster.record_scale(owner().uid, Scale::Replicas { uid: owner().uid, replicas });
        assert_eq!(world.decide().scales, []);
        world.step();
        world
    };
    assert_eq!(answered(2).node_status("p", "a").reason.as_deref(), Some("Blocked"), "it never allows");
    assert_eq!(answered(3).node_status("p", "a").phase, NodePhase::Draining, "it may");
}

#[test]
fn without_permission_every_node_is_blocked() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("web", &["a", "b"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a", "b"], &json!({})));
    world.answer(&denied());
    world.run(None);
    for node in ["a", "b"] {
        let node = world.node_status("p", node);
        assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Pending, Some("Blocked")));
        assert_eq!(node.waiting[0].reason, "Forbidden");
    }
    let stalled = world.status("p").conditions.iter().find(|c| c.type_ == "Stalled").unwrap();
    assert!(stalled.message.contains("2 pods block a and b (Forbidden)"), "{}", stalled.message);
    assert_eq!(world.status("p").blocked_on.as_deref(), Some("Forbidden"));
    // It is asked for again and again.
    assert_eq!(world.decide().permissions, [(Right::Evict, None), (Right::Evict, Some("shop".into()))]);
    world.wait(60);
    world.run(None);
    assert_eq!((world.phase("p"), world.changes.len()), (PlanPhase::Failed, 0));
}

#[test]
fn a_revoked_permission_affects_only_the_node_in_progress() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("web", &["a", "a", "b"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a", "b"], &json!({})));
    for _ in 0..4 {
        world.step();
    }
    assert_eq!(world.evicted.len(), 1);
    world.answer(&denied());
    world.run(Some("c"));
    assert_eq!(world.evicted.len(), 1, "what would be refused is not sent");
    assert_eq!(world.node_status("p", "a").waiting[0].reason, "Forbidden");
    world.wait(60);
    world.run(Some("c"));
    world.wait(60);
    world.run(Some("c"));
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("TimedOut"));
    assert_eq!(world.node_status("p", "b").reason.as_deref(), Some("Blocked"));
    let claimed =
        |(node, change): &(String, NodeChange)| node != "a" && matches!(change, NodeChange::Claim { .. });
    assert!(!world.changes.iter().any(claimed), "{:?}", world.changes);
    assert!(!world.cordoned("a"));
}

/// The permission is checked again every 10 s. Without the taints, evicted pods would go to the next nodes meanwhile.
#[test]
fn the_next_nodes_keep_their_taints_while_the_permission_is_checked_again() {
    let mut world = World::new().node("a").node("b").node("c").service("web", &["a", "b", "c"], None);
    world = world.plan("p", &over(&["a", "b", "c"], &json!({})));
    for number in 0..60 {
        if number % 3 == 0 {
            world.catch_up();
            world.memory.permissions = Permissions::default();
        } else {
            world.answer(&Permission::Granted);
        }
        world.step();
        world.replace_going(Some("d"));
    }
    assert_eq!(world.phase("p"), PlanPhase::Completed);
    assert!(world.changes.iter().any(|(_, change)| *change == NodeChange::AddPendingTaint));
    assert!(world.changes.iter().all(|(_, change)| *change != NodeChange::RemovePendingTaint));
}
