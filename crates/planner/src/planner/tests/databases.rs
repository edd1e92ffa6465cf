//! Databases whose operator switches over to another primary, as CloudNativePG does.

use drainplan_model::api::condition;
use drainplan_model::cluster::Scale;

use super::machines::*;
use super::*;

/// Returns three nodes, the operator's pod on node a, and a database with instances on these nodes. The first is the primary.
fn database(nodes: &[&str]) -> World {
    let mut world = World::new().node("a").node("b").node("c").service("operator", &["a"], None);
    let owner = Arc::new(OwnerRef {
        api_version: "sql.example.dev/v1".into(),
        kind: "Cluster".into(),
        ..owner("db")
    });
    let replicas = i32::try_from(nodes.len()).unwrap();
    world.cluster.record_scale("db".into(), Scale::Replicas { uid: "db".into(), replicas });
    for (number, node) in nodes.iter().enumerate() {
        let name = format!("db-{number}");
        let pod = pod(&name, if number == 0 { "primary" } else { "replica" }, Some(node));
        world.cluster.apply_pod(Pod {
            owner: Some(Arc::clone(&owner)),
            claims: Box::new([name.into()]),
            ..pod
        });
    }
    world.cluster.apply_budget(Pdb { operator: Some(owner), ..pdb("primary", "minAvailable", 1) });
    world.report_budgets();
    world
}

fn draining(world: World, timeouts: &Value) -> World {
    let mut world = world.plan("p", &over(&["a"], &json!({"timeouts": timeouts})));
    world.steps(5);
    world
}

fn give_role(world: &mut World, pod: &str, role: &str) {
    world.set_pod(pod, |pod| pod.labels = pod.labels.with("app", Some(role)));
    world.report_budgets();
    world.steps(3);
}

fn later(world: &mut World, seconds: i64) {
    world.wait(seconds);
    world.steps(5);
}

fn accepted(world: &World) -> Vec<&str> {
    world.evicted.iter().map(String::as_str).filter(|name| !name.ends_with("refused")).collect()
}

#[test]
fn replicas_leave_the_node_of_their_primary_one_at_a_time() {
    let mut world = draining(database(&["a", "a", "a"]), &json!({}));
    assert_eq!(world.evicted, ["db-1"]);
    let old = Pod::clone(world.cluster.pod(&key("db-1")).unwrap());
    world.cluster.delete_pod(&old.key());
    later(&mut world, 1);
    let new = Pod {
        uid: "new".into(),
        node: Some("b".into()),
        deletion: None,
        ready: false,
        created: Some(world.now),
        ..old
    };
    world.cluster.apply_pod(new);
    later(&mut world, 1);
    assert_eq!(world.evicted, ["db-1"], "the first replica is not Ready again");
    world.set_pod("db-1", |pod| pod.ready = true);
    later(&mut world, 1);
    assert_eq!(world.evicted, ["db-1", "db-2"]);
}

#[test]
fn pods_that_an_order_puts_before_a_replica_do_not_wait_for_the_operator() {
    let database_last = json!({"key": "app", "operator": "In", "values": ["primary", "replica"]});
    let rules =
        json!([{"podSelector": {"matchExpressions": [database_last]}, "action": "Evict", "order": 5}]);
    let mut world = database(&["a", "a"]).plan("p", &over(&["a"], &json!({"pods": {"rules": rules}})));
    world.run(Some("b"));
    assert_eq!(accepted(&world), ["operator-0", "db-1"]);
}

#[test]
fn no_pod_leaves_and_nobody_is_warned_during_a_switchover() {
    let mut world = draining(database(&["a", "b", "c"]), &json!({}));
    assert!(world.evicted.is_empty(), "the operator may react to the cordon at any moment");
    later(&mut world, 10);
    assert_eq!(world.evicted, ["db-0 refused"]);
    assert_eq!(world.warning_events(), [""; 0]);
    give_role(&mut world, "db-0", "unhealthy");
    later(&mut world, 20);
    assert_eq!(accepted(&world), [""; 0]);
    assert_eq!(world.warning_events(), [""; 0]);
    world.set_pod("db-1", |pod| pod.labels = pod.labels.with("app", Some("primary")));
    assert_eq!(evictions(&world.step()), ["db-0", "operator-0"]);
    assert_eq!(world.warning_events(), [""; 0], "the refusal by the old budget is no missing permission");
}

#[test]
fn a_switchover_that_never_ends_fails_no_node() {
    for (timeouts, seconds) in [(json!({}), 300), (json!({"node": "2m"}), 60)] {
        let mut world = draining(database(&["a", "b"]), &timeouts);
        give_role(&mut world, "db-0", "unhealthy");
        later(&mut world, seconds - 1);
        assert_eq!(accepted(&world), [""; 0]);
        world.after(1);
        assert_eq!(world.phase("p"), PlanPhase::Completed);
    }
}

#[test]
fn in_the_last_try_the_pods_leave_that_can_run_elsewhere() {
    let tries =
        [(json!({}), &[300, 60, 600][..]), (json!({"node": "8m"}), &[300]), (json!({"node": "4m"}), &[60])];
    for (timeouts, earlier) in tries {
        for (instances, leaving) in [(&["a", "b"][..], &["operator-0"][..]), (&["a"], &[])] {
            let mut world = database(instances).service("local", &["a"], None);
            world.tie("local-0");
            let mut world = draining(world, &timeouts);
            for seconds in earlier {
                later(&mut world, *seconds);
            }
            assert_eq!(accepted(&world), [""; 0], "{timeouts}");
            later(&mut world, 60);
            assert!(world.cordoned("a"), "{timeouts}");
            assert_eq!(accepted(&world), leaving, "{timeouts}");
        }
    }
}

#[test]
fn a_preflight_and_a_rehearsal_name_a_single_instance() {
    let preflight = over(&["a"], &json!({"preflightOnly": true}));
    let waiting = over(&["a"], &json!({"windows": [{"schedule": "0 22 * * SAT", "duration": "8h"}]}));
    for spec in [preflight, waiting] {
        for instances in [&["a"][..], &["a", "b"]] {
            let mut world = database(instances).plan("p", &spec);
            world.settings.rehearses = true;
            world.run(None);
            let status = world.status("p");
            let is_single = instances.len() == 1;
            assert_eq!(format!("{status:?}").contains("a second instance"), is_single, "{status:#?}");
            let passed = status.condition(condition::PREFLIGHT_PASSED);
            let fails = passed.map_or(world.warned() == ["NodesWouldBlock"], |it| it.status == "False");
            assert_eq!(fails, is_single, "{status:#?}");
            assert_eq!(world.warning_events().is_empty(), !is_single);
        }
    }
}

#[test]
fn with_a_selector_the_node_of_the_primary_goes_last() {
    let by_selector = fleet_plan("Release", &json!({}));
    let fastest = fleet_plan("Release", &json!({"pace": {"order": "Fastest"}}));
    for (spec, is_first) in [(by_selector, false), (fastest, false), (over(&["a", "b"], &json!({})), true)] {
        // The budget of the replicas has one pod too, because the other replica has no role yet.
        let mut world = database(&["a", "b", "spare"]);
        world.cluster.delete_node("c");
        world.set_pod("db-2", |pod| pod.labels = Labels::default());
        world.cluster.apply_budget(pdb("replica", "minAvailable", 1));
        world.report_budgets();
        let mut world = world.plan("p", &spec);
        world.steps(3);
        assert_eq!(world.in_progress(), [if is_first { "a" } else { "b" }], "{spec}");
    }
}

#[test]
fn with_a_selector_the_node_of_a_single_instance_goes_last() {
    let mut world = database(&["a"]).plan("p", &fleet_plan("Release", &json!({})));
    world.steps(3);
    assert_eq!(world.in_progress(), ["b"]);
}

#[test]
fn the_primary_is_cordoned_when_the_new_replica_has_its_role() {
    for (order, gets_role) in [("ByName", true), ("Fastest", true), ("ByName", false)] {
        let spec =
            fleet_plan("Nothing", &json!({"pace": {"order": order}, "afterDrain": {"then": "Uncordon"}}));
        let mut world = database(&["a", "b"]);
        world.add_label("c", "pool", "spare");
        let mut world = world.plan("p", &spec);
        later(&mut world, 0);
        assert_eq!(world.evicted, ["db-1"]);
        let now = world.now;
        world.set_pod("db-1", |pod| {
            *pod = Pod {
                uid: "new".into(),
                node: Some("c".into()),
                deletion: None,
                created: Some(now),
                labels: Labels::default(),
                ready: true,
                ..pod.clone()
            };
            pod.running.ready_since = drainplan_model::cluster::Running::seconds(now);
        });
        later(&mut world, 0);
        later(&mut world, 299);
        assert!(!world.cordoned("a"));
        world.assert_says("db-1 is Ready, but its operator has not given it the label app yet");
        if gets_role {
            give_role(&mut world, "db-1", "replica");
        } else {
            later(&mut world, 1);
        }
        assert!(world.cordoned("a"), "{order} {gets_role}");
    }
}

#[test]
fn an_old_primary_gets_two_minutes_to_restart_as_a_replica() {
    let mut world = database(&["a", "b", "c"]);
    world.cluster.apply_budget(pdb("replica", "minAvailable", 1));
    world.report_budgets();
    let mut world = draining(world, &json!({}));
    give_role(&mut world, "db-0", "unhealthy");
    world.crash("db-0");
    world.crash("db-2");
    give_role(&mut world, "db-0", "replica");
    give_role(&mut world, "db-1", "primary");
    world.after(119);
    assert_eq!(world.warning_events(), [""; 0]);
    later(&mut world, 1);
    assert_eq!(world.says("db-0").0, "BudgetUnhealthy");
}
