//! When a plan idles, so that its clock runs, and when it only waits.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::*;

fn idles(world: &World, plan: &str) -> bool {
    world.status(plan).idle_since.is_some()
}

/// `a` is drained, `b` waits until the pod of `a` is Ready again elsewhere.
fn replaced(edit: impl FnOnce(&mut Pod)) -> World {
    let mut world = World::new()
        .node("a")
        .node("b")
        .node("c")
        .service("web", &["a", "b"], None)
        .plan("p", &over(&["a", "b"], &json!({"pace": {"awaitReplacements": true}})));
    world.run(None);
    let mut again = Pod { ready: false, created: Some(world.now), ..pod("web-again", "web", Some("c")) };
    edit(&mut again);
    world.cluster.apply_pod(again);
    world.run(None);
    assert_eq!(world.status("p").progress.as_deref(), Some("1/2"));
    world
}

#[test]
fn a_plan_is_not_idle_while_replacements_start() {
    let mut world = replaced(|_| {});
    assert!(!idles(&world, "p"));
    world.wait(300);
    world.run(None);
    assert_eq!((world.phase("p"), idles(&world, "p")), (PlanPhase::Running, false));
    // So long nothing takes that is well.
    world.wait(300);
    world.run(None);
    assert!(idles(&world, "p"));
    world.wait(60);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}

#[test]
fn a_replacement_that_is_always_young_does_not_move_the_deadline() {
    let mut world = replaced(|_| {});
    for (minute, phase) in
        [(4, PlanPhase::Running), (8, PlanPhase::Running), (10, PlanPhase::Running), (11, PlanPhase::Failed)]
    {
        world.now = START + SignedDuration::from_mins(minute);
        let again = pod("web-again", "web", Some("c"));
        world.cluster.apply_pod(Pod {
            ready: false,
            created: Some(world.now),
            uid: minute.to_string().into(),
            ..again
        });
        world.run(None);
        assert_eq!(world.phase("p"), phase, "after {minute} minutes");
    }
    let message = world.node_status("p", "b").message.clone().unwrap();
    assert!(message.contains("namespace shop: ReplicaSet web has 1 of 2 pods Ready"), "{message}");
}

/// The API server may refuse the release of the node for ever.
#[test]
fn a_plan_is_idle_while_another_one_fails_to_release_its_node() {
    let maintain = json!({"afterDrain": {"waitFor": "Release", "then": "Uncordon"}});
    let mut world = World::new().node("a").plan("first", &over(&["a"], &maintain));
    world.run(None);
    world = world.plan("p", &over(&["a"], &json!({})));
    world.run(None);
    assert!(!idles(&world, "p"), "the maintenance has a deadline");
    world.edit_plan("first", |plan| plan.metadata.deletion_timestamp = Some(Time(START)));
    let idles_then = |world: &World| {
        let decision = world.decide().plans.into_iter().find(|decision| decision.plan == "p");
        decision.unwrap().status.unwrap().idle_since.is_some()
    };
    world.wait(59);
    assert!(!idles_then(&world));
    world.wait(1);
    assert!(idles_then(&world));
}

#[test]
fn a_plan_is_idle_while_replacements_crash_or_find_no_node() {
    let crashes = |pod: &mut Pod| {
        let trouble = drainplan_model::cluster::ContainerTrouble { restarts: 1, ..Default::default() };
        pod.trouble = Some(Box::new(trouble));
    };
    assert!(idles(&replaced(crashes), "p"));
    let finds_none = |pod: &mut Pod| {
        (pod.node, pod.unschedulable) = (None, Some("0/3 nodes are available".into()));
    };
    assert!(idles(&replaced(finds_none), "p"));
}

#[test]
fn watch_gaps_do_not_count_as_idle_time() {
    let mut world = World::new().node("a").service("web", &["a", "b"], Some(("minAvailable", 2)));
    world = world.plan("p", &over(&["a"], &json!({})));
    world.run(None);
    assert!(idles(&world, "p"));
    world.wait(60);
    world.catch_up();
    world.memory.watch_gaps.record(world.now - SignedDuration::from_secs(40), world.now);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Running);
    world.wait(40);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
}

#[test]
fn a_plan_is_not_idle_while_its_window_is_too_short() {
    // Open until 08:02, and again tomorrow.
    let windows =
        json!({"windows": [{"schedule": "0 8 * * *", "duration": "2m"}], "timeouts": {"node": "50s"}});
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a", "b"], &windows));
    world.wait(75);
    for _ in 0..4 {
        world.run(None);
        assert_eq!((idles(&world, "p"), world.changes.len()), (false, 0));
        world.wait(11);
    }
    let ready = world.status("p").conditions.iter().find(|condition| condition.type_ == "Ready").unwrap();
    assert!(ready.message.contains("the next one opens at 2027-01-16T08:00:00Z"), "{}", ready.message);
    world.now = START + SignedDuration::from_hours(24);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn a_blocked_plan_ends_within_one_window() {
    // Open until 08:02; a node may take 80 s of that.
    let windows = json!({"windows": [{"schedule": "0 8 * * *", "duration": "2m"}], "timeouts": {"node": "80s"},
        "pace": {"maxUnhealthyNodes": 0}});
    let mut world = World::new().node("a").node("b").plan("p", &over(&["a"], &windows));
    world.set_node("b", |node| node.ready = "False".into());
    world.run(None);
    world.wait(60);
    world.run(None);
    assert_eq!(
        (world.phase("p"), idles(&world, "p")),
        (PlanPhase::Running, true),
        "it is too late for a node"
    );
    world.wait(20);
    world.run(None);
    assert_eq!(world.phase("p"), PlanPhase::Failed);
    assert_eq!(world.node_status("p", "a").reason.as_deref(), Some("AwaitingHealth"));
}

#[test]
fn a_plan_is_not_idle_while_another_plan_drains_its_node() {
    let mut world = World::new().node("a").node("b").node("c").service("web", &["a"], None);
    world.settings.max_cordoned_nodes = "1".parse().unwrap();
    world = world
        .plan("p", &over(&["a"], &json!({"timeouts": {"node": "10m"}})))
        .plan("q", &over(&["b"], &json!({})))
        .plan("r", &over(&["a"], &json!({})));
    for _ in 0..5 {
        world.step();
        world.wait(100);
    }
    assert_eq!(world.node_status("p", "a").phase, NodePhase::Draining);
    for waits in ["q", "r"] {
        assert_eq!((world.phase(waits), idles(&world, waits)), (PlanPhase::Running, false), "{waits}");
    }
    for _ in 0..3 {
        world.run(Some("c"));
        world.wait(5);
    }
    for plan in ["p", "q", "r"] {
        assert_eq!(world.phase(plan), PlanPhase::Completed, "{plan}: {:#?}", world.status(plan));
    }
}

#[test]
fn a_plan_is_idle_while_an_unreadable_plan_holds_its_node() {
    let mut world = World::new().node("a").service("web", &["a"], None).plan("p", &over(&["a"], &json!({})));
    for _ in 0..3 {
        world.step();
    }
    let metadata = world.plans.readable.remove(0).metadata.clone();
    world.plans.unreadable.push(Arc::new(crate::planner::UnreadablePlan { metadata, why: "odd".into() }));
    world = world.plan("q", &over(&["a"], &json!({})));
    world.run(None);
    assert_eq!((world.phase("q"), idles(&world, "q")), (PlanPhase::Running, true));
}
