//! Budgets over DaemonSet pods.

use super::machines::*;
use super::*;
use crate::planner::events_between;

fn with_budget(wait_for: &str, field: &str, value: i32) -> World {
    let spec = json!({"pace": {"maxConcurrentNodes": 3, "canary": {"nodes": 0}}, "afterDrain": {"then": "Uncordon"}});
    let mut world = fleet(&["a", "b", "c", "d"], wait_for, &spec);
    world.cluster.apply_budget(pdb("agent", field, value));
    world
}

#[test]
fn a_budget_limits_the_nodes_in_progress() {
    for (field, value, nodes) in [("minAvailable", 3, 1), ("maxUnavailable", 2, 2), ("minAvailable", 0, 3)] {
        let mut world = with_budget("Reboot", field, value);
        world.run(None);
        assert_eq!(
            (world.in_progress().len(), world.status("p").warnings.len()),
            (nodes, 0),
            "{field} {value}"
        );
    }
}

#[test]
fn it_does_not_limit_nodes_without_such_a_pod_or_plans_without_maintenance() {
    let mut world = with_budget("Reboot", "minAvailable", 3).node("e");
    world.run(None);
    assert_eq!(world.in_progress(), ["a", "e"]);
    world.assert_says("PDB shop/agent needs 3 of 4 DaemonSet pods Ready, and would have 2 without this node; in progress: a");
    let mut world = with_budget("Nothing", "minAvailable", 4);
    world.run(None);
    assert_eq!((world.phase("p"), world.status("p").warnings.len()), (PlanPhase::Completed, 0));
}

#[test]
fn the_author_of_a_plan_can_override_the_budget_of_a_broken_daemon_set() {
    let mut world = with_budget("Reboot", "minAvailable", 3);
    world.add_label("d", "pool", "other");
    world.crash("agent-d");
    assert!(world.in_progress().is_empty());
    world.assert_says("repair it, or set spec.pods.daemonSetBudgets: Ignore");
    world.edit_plan("p", |plan| {
        plan.spec.pods.get_or_insert_default().daemon_set_budgets =
            Some(drainplan_model::api::DaemonSetBudgets::Ignore);
    });
    world.run(None);
    assert!(["a", "b", "c"].iter().all(|node| world.announced(node)));
}

#[test]
fn all_plans_share_it() {
    let other = fleet_plan("Reboot", &json!({"nodes": {"selector": null, "names": ["d"]}}));
    let mut world = with_budget("Reboot", "minAvailable", 3).plan("a-plan", &other);
    world.run(None);
    world.after(120);
    assert!(world.announced("d") && world.in_progress().is_empty() && world.phase("p") == PlanPhase::Running);
}

#[test]
fn an_unready_pod_elsewhere_uses_up_the_allowance() {
    let mut world = with_budget("Reboot", "minAvailable", 3);
    world.add_label("d", "pool", "other");
    world.crash("agent-d");
    assert!(world.in_progress().is_empty());
    world.assert_says("pod shop/agent-d is not Ready (CrashLoopBackOff, 1 restart)");
    world.after(60);
    assert_eq!(world.state("a"), "Failed AwaitingDaemonSet");
}

#[test]
fn a_node_that_has_vanished_still_counts() {
    let mut world = with_budget("Reboot", "minAvailable", 3);
    world.run(None);
    world.cluster.delete_node("a");
    world.cluster.delete_pod(&key("agent-a"));
    world.cluster.apply_daemon_set(agents(3));
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
}

#[test]
fn a_vanished_node_without_such_a_pod_does_not_count() {
    let mut world = with_budget("Reboot", "maxUnavailable", 1).node("e");
    world.run(None);
    world.cluster.delete_node("e");
    world.maintain("a");
    assert_eq!(world.in_progress(), ["b", "e"]);
}

#[test]
fn a_budget_that_allows_none_allows_one_with_a_warning() {
    let mut world = with_budget("Reboot", "maxUnavailable", 0);
    world.run(None);
    assert_eq!(world.in_progress(), ["a"]);
    world.assert_says("; PDB shop/agent never allows a DaemonSet pod to be down");
    let events = events_between("p", None, world.status("p"));
    assert_eq!(events.iter().filter(|event| event.reason == "DaemonSetBudgetExceeded").count(), 1);
}
