//! `drain` with several nodes, for workloads without a PDB.

use drainplan_model::cluster::Deletion;

use super::*;

/// A command drains `a` and `b` at once. It has evicted the pods of `web` from `a`, and these are still there.
fn after_first_node(budget: Option<(&str, i32)>) -> World {
    let mut world = World::new().node("a").node("b").node("c").service("web", &["a", "a", "b"], budget);
    world.settings.is_command = true;
    let changes =
        json!({"pace": {"maxConcurrentNodes": 2, "awaitReplacements": false}, "timeouts": {"node": "1m"}});
    world = world.plan("p", &over(&["a", "b"], &changes));
    world.edit_plan("p", |plan| plan.spec.pods.get_or_insert_default().is_command = true);
    (0..6).for_each(|_| drop(world.step()));
    world
}

#[test]
fn a_workload_without_a_budget_loses_the_pods_of_one_node_at_a_time() {
    let mut world = after_first_node(None);
    assert_eq!(world.evicted, ["web-0", "web-1"]);
    assert!(world.cordoned("b"));
    world.replace_going(Some("c"));
    world.run(Some("c"));
    assert_eq!((world.evicted.len(), world.phase("p")), (3, PlanPhase::Completed));
}

#[test]
fn a_budget_decides_for_its_own_pods() {
    assert_eq!(after_first_node(Some(("maxUnavailable", 3))).evicted.len(), 3);
}

#[test]
fn the_last_ready_pod_waits_two_minutes_for_a_replacement_and_its_node_keeps_its_time() {
    let mut world = after_first_node(None);
    world.cluster.apply_pod(Pod { ready: false, created: Some(world.now), ..pod("new", "web", Some("c")) });
    world.run(None);
    world.after(119);
    assert_eq!((world.evicted.len(), world.state("b")), (2, "Draining -".to_owned()));
    world.after(1);
    assert_eq!((world.evicted.len(), world.state("b")), (3, "Done -".to_owned()));
}

#[test]
fn a_pod_that_does_not_end_holds_no_other_node() {
    let mut world = after_first_node(None);
    let deletion =
        Deletion { at: world.now - SignedDuration::from_mins(1), grace_seconds: 30, cut_short: true };
    for name in ["web-0", "web-1"] {
        world.set_pod(name, |pod| pod.deletion = Some(deletion));
    }
    (0..3).for_each(|_| drop(world.step()));
    assert_eq!(world.evicted.len(), 3);
}
