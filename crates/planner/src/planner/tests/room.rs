//! Budgets whose replacements find no other node.

use drainplan_model::cluster::Placement;

use super::*;

/// The nodes a and b. Both pods of `db` and the pod of `web` are on a, and fit only nodes with this label of a.
fn world(label: &str, plan: &Value) -> World {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("db", &["a", "a"], Some(("maxUnavailable", 1)))
        .service("web", &["a"], None)
        .plan("p", &over(&["a"], plan));
    world.set_node("a", |node| node.labels = Labels::new([(label.into(), "one".into())]));
    let only = Requirement { key: label.into(), operator: Operator::In, values: vec!["one".into()] };
    let placement =
        Arc::new(Placement { labels: Selector { requirements: vec![only] }, ..Placement::default() });
    for pod in world.cluster.pods().cloned().collect::<Vec<_>>() {
        world.cluster.apply_pod(Pod { placement: Some(Arc::clone(&placement)), ..Pod::clone(&pod) });
    }
    world
}

const HOST: &str = "kubernetes.io/hostname";

#[test]
fn a_node_with_more_tied_pods_than_their_budget_spares_is_not_started() {
    let mut blocked = world(HOST, &json!({}));
    blocked.run(None);
    assert_eq!(blocked.node_status("p", "a").reason.as_deref(), Some("Blocked"));
    assert!(!blocked.cordoned("a") && blocked.status("p").blocked_on.as_deref() == Some("shop/db"));

    let mut alone = world(HOST, &json!({}));
    alone.cluster.apply_pod(pod("web-0", "web", Some("a")));
    alone.run(None);
    assert_eq!(alone.node_status("p", "a").reason.as_deref(), Some("Blocked"));
    assert!(alone.evicted.is_empty(), "the eviction of db-0 would be in vain");
}

#[test]
fn other_pods_wait_until_a_new_node_has_taken_the_replacement() {
    let mut world = world("pool", &json!({}));
    world.run(None);
    world.cluster.apply_pod(Pod { ready: false, ..pod("db-new", "db", None) });
    world.run(None);
    assert_eq!(world.evicted, ["db-0"]);
    assert_eq!(world.node_status("p", "a").awaiting_room, ["shop/db"]);
    world.cluster.apply_pod(Pod { ready: false, ..pod("db-new", "db", Some("new")) });
    world.run(None);
    assert_eq!(world.evicted, ["db-0", "web-0"]);
}

#[test]
fn a_preflight_fails_unless_an_autoscaler_may_add_a_node() {
    for (label, passed) in [(HOST, "False"), ("pool", "False"), ("karpenter.sh/nodepool", "True")] {
        let mut world = world(label, &json!({"preflightOnly": true}));
        world.run(None);
        let found = world.status("p").conditions.iter().find(|of| of.type_ == "PreflightPassed").unwrap();
        assert_eq!(found.status, passed, "{label}: {found:?}");
        let spec = &world.plans.readable[0].spec;
        let of_dry_run =
            crate::planner::drains_without_room(&world.cluster, spec, &world.settings, world.now);
        assert_eq!(of_dry_run.is_empty(), passed == "True", "{label}");
        let has = |reason| world.status("p").problems().iter().any(|it| it.reason == reason);
        assert_eq!(
            (has("ReplacementPending"), has("NeedsNewNodes")),
            (passed == "False", passed == "True"),
            "{label}"
        );
    }
}
