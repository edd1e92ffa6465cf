//! Plans that only look.

use drainplan_explain::memory::Permission;

use super::*;

fn condition(world: &World, type_: &str) -> Option<(String, String)> {
    let found = world.status("p").conditions.iter().find(|condition| condition.type_ == type_)?;
    Some((found.status.clone(), found.message.clone()))
}

#[test]
fn preflight_checks_all_nodes_and_changes_nothing() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .node("c")
        .service("web", &["a", "b"], Some(("maxUnavailable", 1)))
        .service("db", &["b", "c"], Some(("minAvailable", 2)))
        .service("free", &["a", "a"], None)
        .plan("p", &over(&["a", "b", "c"], &json!({"preflightOnly": true})));
    world.run(None);
    assert_eq!((world.phase("p"), world.evicted.len(), world.changes.len()), (PlanPhase::Checked, 0, 0));
    let status = world.status("p").clone();
    assert_eq!(
        (status.started_at.clone(), world.plans.readable[0].metadata.finalizers.clone()),
        (None, None)
    );
    let counts = status.node_counts.unwrap();
    assert_eq!((counts.total, counts.pending, counts.blocked), (3, 3, 2));
    let listed: Vec<&str> = status.nodes.iter().map(|node| node.name.as_str()).collect();
    assert_eq!(listed, ["b", "c"]);
    let (passed, message) = condition(&world, "PreflightPassed").unwrap();
    let found = "preflight: 1 of 3 nodes can be drained, with 3 evictions; PDB shop/db blocks b and c (BudgetNeverAllows): ";
    assert!(passed == "False" && message.starts_with(found), "{message}");
    assert_eq!(condition(&world, "Ready").unwrap(), ("False".to_owned(), message));
    assert_eq!((condition(&world, "Reconciling"), condition(&world, "Stalled")), (None, None));
    assert_eq!(status.blocked_on.as_deref(), Some("shop/db"));

    // The idle clock does not run.
    world.wait(3600);
    world.run(None);
    assert_eq!((world.phase("p"), world.status("p").idle_since.clone()), (PlanPhase::Checked, None));

    // Somebody corrects the budget.
    world.cluster.apply_budget(pdb("db", "minAvailable", 1));
    world.report_budgets();
    world.run(None);
    let (passed, message) = condition(&world, "PreflightPassed").unwrap();
    assert_eq!(
        (passed.as_str(), message.split_once("; a preflight cannot know whether").unwrap().0),
        ("True", "preflight: 3 of 3 nodes can be drained, with 6 evictions")
    );

    world.edit_plan("p", |plan| plan.spec.preflight_only = false);
    world.run(Some("spare"));
    assert_eq!((world.phase("p"), condition(&world, "PreflightPassed")), (PlanPhase::Completed, None));
    assert_eq!(world.evicted.len(), 6);
}

#[test]
fn preflight_lists_pods_that_wait_for_more_than_time() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "a"], Some(("minAvailable", 1)))
        .plan("p", &over(&["a"], &json!({"preflightOnly": true})));
    for name in ["web-0", "web-1"] {
        let mut pod = pod(name, "web", Some("a"));
        pod.ready = false;
        pod.trouble = None;
        world.cluster.apply_pod(pod);
    }
    world.cluster.apply_budget(pdb("web", "minAvailable", 1));
    world.report_budgets();
    world.run(None);
    let node = world.node_status("p", "a").clone();
    assert_eq!((node.phase, node.reason.as_deref()), (NodePhase::Pending, Some("PreflightOnly")));
    assert_eq!(node.waiting.len(), 2);
    assert_eq!(world.status("p").pod_counts.as_ref().unwrap().waiting, 2);
    let (passed, message) = condition(&world, "PreflightPassed").unwrap();
    assert!(
        passed == "False" && message.contains("2 pods cannot be evicted now: shop/web-0 (BudgetUnhealthy)"),
        "{message}"
    );
}

#[test]
fn preflight_waits_for_the_permission_check() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a"], None)
        .plan("p", &over(&["a"], &json!({"preflightOnly": true})));
    world.catch_up();
    world.memory.permissions = drainplan_explain::memory::Permissions::default();
    let asked = world.decide();
    assert!(!asked.permissions.is_empty());
    world.step();
    assert_eq!(condition(&world, "PreflightPassed"), None);
    world.catch_up();
    world.memory.permissions.record(None, Permission::Granted, world.now);
    world.step();
    assert_eq!(condition(&world, "PreflightPassed").unwrap().0, "True");

    // The answer expires, and the result stays.
    let status = world.status("p").clone();
    world.memory.permissions = drainplan_explain::memory::Permissions::default();
    assert!(!world.decide().permissions.is_empty());
    world.step();
    assert_eq!(world.status("p"), &status);
}

#[test]
fn preflight_does_not_stop_a_started_run() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a", "a"], Some(("maxUnavailable", 1)))
        .plan("p", &over(&["a"], &json!({})));
    for _ in 0..4 {
        world.step();
    }
    assert!(world.cordoned("a"));
    world.edit_plan("p", |plan| plan.spec.preflight_only = true);
    world.run(Some("spare"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}

#[test]
fn preflight_over_many_nodes_runs_at_intervals() {
    let names: Vec<String> = (0..60).map(|number| format!("n{number:02}")).collect();
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = names.iter().fold(World::new(), |world, name| world.node(name));
    world = world.service("web", &["n00", "n59"], Some(("minAvailable", 2)));
    world = world.plan("p", &over(&nodes, &json!({"preflightOnly": true})));
    world.run(None);
    let first = world.status("p").clone();
    assert_eq!(first.notes.preflight_at.as_ref().map(|at| at.0), Some(START));
    assert_eq!(condition(&world, "PreflightPassed").unwrap().0, "False");
    // What changes meanwhile is seen at the next look.
    world.cluster.apply_budget(pdb("web", "minAvailable", 1));
    world.report_budgets();
    world.wait(1);
    world.run(None);
    assert_eq!(world.status("p"), &first);
    let due = world.decide().wake_at.unwrap();
    assert_eq!(due, START + SignedDuration::from_millis(1200));
    world.now = due;
    world.run(None);
    assert_eq!(condition(&world, "PreflightPassed").unwrap().0, "True");
    // A changed spec is looked at at once, and so is a time that nobody can have written.
    world.edit_plan("p", |plan| {
        plan.spec.nodes.names.truncate(55);
        plan.metadata.generation = Some(2);
    });
    world.run(None);
    assert_eq!(world.status("p").node_counts.as_ref().unwrap().total, 55);
    world.edit_plan("p", |plan| plan.spec.preflight_only = false);
    world.run(Some("spare"));
    assert_eq!(
        (world.phase("p"), world.status("p").notes.preflight_at.clone()),
        (PlanPhase::Completed, None)
    );
}

#[test]
fn preflight_asks_about_the_pods_of_the_last_of_many_nodes() {
    let names: Vec<String> = (0..150).map(|number| format!("n{number:03}")).collect();
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = names.iter().fold(World::new(), |world, name| world.node(name));
    world = world.service("web", &["n149"], None);
    world = world.plan("p", &over(&nodes, &json!({"preflightOnly": true})));
    world.catch_up();
    world.memory.permissions = drainplan_explain::memory::Permissions::default();
    let mut cache = Cache::default();
    let mut permissions = || {
        let settings = &world.settings;
        decide(&world.plans, &world.cluster, &world.memory, world.now, settings, &mut cache).permissions
    };
    assert_eq!(permissions(), [], "the first 100 nodes have no pods");
    assert_eq!(permissions(), [(Right::Evict, None)]);
}

/// Nobody asks for the permission to evict between two checks.
#[test]
fn preflight_over_many_nodes_repeats_only_what_lacked_an_answer() {
    let names: Vec<String> = (0..250).map(|number| format!("n{number:03}")).collect();
    let nodes: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = names.iter().fold(World::new(), |world, name| world.node(name));
    world = world.service("web", &["n000"], None);
    world = world.plan("p", &over(&nodes, &json!({"preflightOnly": true})));
    world.catch_up();
    let mut cache = Cache::default();
    for expected in [3, 4] {
        let mut decisions = 1;
        let status = loop {
            let settings = &world.settings;
            let decided =
                decide(&world.plans, &world.cluster, &world.memory, world.now, settings, &mut cache);
            if !decided.permissions.is_empty() {
                world.memory.permissions.record(None, Permission::Granted, world.now);
            }
            let is_new = |status: &DrainPlanStatus| {
                status.notes.preflight_at.as_ref().is_some_and(|at| at.0 == world.now)
            };
            if let Some(status) = decided.plans.into_iter().find_map(|plan| plan.status).filter(is_new) {
                break status;
            }
            world.now = decided.wake_at.unwrap();
            decisions += 1;
        };
        assert_eq!(decisions, expected);
        world.edit_plan("p", |plan| plan.status = Some(status));
        world.memory.permissions = drainplan_explain::memory::Permissions::default();
        world.wait(10);
    }
}

#[test]
fn preflight_reports_missing_nodes() {
    let mut world = World::new()
        .node("a")
        .service("web", &["a"], None)
        .plan("p", &over(&["a", "gohst"], &json!({"preflightOnly": true})));
    world.run(None);
    let (passed, message) = condition(&world, "PreflightPassed").unwrap();
    assert!(passed == "False" && message.ends_with("; there is no node gohst"), "{message}");
}

#[test]
fn preflight_does_not_pass_while_another_plan_holds_a_node() {
    let mut world = World::new()
        .node("a")
        .node("b")
        .service("web", &["a", "a"], Some(("maxUnavailable", 1)))
        .plan("drains", &over(&["a"], &json!({})))
        .plan("checks", &over(&["a", "b"], &json!({"preflightOnly": true})));
    for _ in 0..4 {
        world.step();
    }
    let passed = |world: &World| {
        let conditions = world.status("checks").conditions.clone();
        let passed = conditions.into_iter().find(|condition| condition.type_ == "PreflightPassed").unwrap();
        (passed.status, passed.reason)
    };
    assert_eq!(passed(&world), ("False".to_owned(), "NodesNotChecked".to_owned()));
    world.run(Some("b"));
    assert_eq!(passed(&world), ("True".to_owned(), "NothingBlocks".to_owned()));
}

#[test]
fn a_protection_that_outlasts_the_deadline_blocks_the_node() {
    let world = |seconds, more: &Value| {
        let mut world =
            World::new().node("a").node("b").service("web", &["a"], None).plan("p", &over(&["a"], more));
        let (annotation, value) = (names::DO_NOT_DISRUPT.into(), "a duration".into());
        let lasts = Some(SignedDuration::from_secs(seconds));
        let protection = Some(Box::new(drainplan_model::cluster::Protection {
            annotation,
            value,
            lasts,
            for_karpenter: None,
            since: Some(START),
        }));
        world.cluster.apply_pod(Pod { protection, ..pod("web-0", "web", Some("a")) });
        world.run(Some("b"));
        world
    };
    let (plan, preflight) =
        (json!({"timeouts": {"node": "10m"}}), json!({"timeouts": {"node": "10m"}, "preflightOnly": true}));
    assert_eq!(condition(&world(300, &preflight), "PreflightPassed").unwrap().0, "True");
    let (passed, message) = condition(&world(900, &preflight), "PreflightPassed").unwrap();
    assert!(passed == "False" && message.contains("1 pod blocks a (Protected)"), "{message}");

    // The node starts when the protection ends within its time.
    let mut world = world(900, &plan);
    assert!(!world.cordoned("a") && world.status("p").blocked_on.as_deref() == Some("Protected"));
    world.wait(30);
    world.now = world.decide().wake_at.unwrap();
    world.run(Some("b"));
    assert!(world.cordoned("a") && world.evicted.is_empty());
    world.now = START + SignedDuration::from_secs(900);
    world.run(Some("b"));
    assert_eq!(world.phase("p"), PlanPhase::Completed);
}
