//! Plans that share a check.

use drainplan_model::api::CheckResult::{Failing, Passing};

use super::*;

/// Returns the plan `p` over a and b, and the plan `q` over x and y. Their checks must pass for a minute.
fn two_plans(query_of_q: &str) -> World {
    let spec = |nodes: [&str; 2], query: &str| {
        let changes = json!({
            "afterDrain": {"waitFor": "Release"},
            "checks": [{"name": "ceph", "query": query, "for": "1m"}],
            "timeouts": {"node": "60s", "checks": "3m"},
        });
        over(&nodes, &changes)
    };
    let world = ["a", "b", "x", "y"].into_iter().fold(World::new(), World::node);
    let mut world = world.plan("p", &spec(["a", "b"], "ceph")).plan("q", &spec(["x", "y"], query_of_q));
    world.reports(Passing, 61);
    world
}

impl World {
    fn all_cordoned(&self) -> Vec<&str> {
        ["a", "b", "x", "y"].into_iter().filter(|node| self.cordoned(node)).collect()
    }

    fn release_for(&mut self, node: &str, plan: &str) {
        self.set_node(node, |node| drop(node.annotations.insert(names::RELEASE.into(), plan.into())));
        self.run(None);
    }
}

#[test]
fn plans_with_different_checks_do_not_wait_for_each_other() {
    assert_eq!(two_plans("kafka").all_cordoned(), ["a", "x"]);
}

#[test]
fn plans_take_turns_and_count_from_the_last_return_of_any() {
    let mut world = two_plans("ceph");
    assert_eq!(
        world.awaited_by("q"),
        "AwaitingOtherPlan: plan p has the same check as ceph of this plan, and has node a in progress"
    );
    for (node, plan) in [("a", "p"), ("x", "q"), ("b", "p"), ("y", "q")] {
        // This is longer than timeouts.checks and timeouts.idle.
        world.reports(Passing, 200);
        assert_eq!(world.all_cordoned(), [node]);
        world.release_for(node, plan);
        world.reports(Passing, 58);
        assert!(world.all_cordoned().is_empty());
        world.reports(Passing, 5);
    }
    assert_eq!([world.phase("p"), world.phase("q")], [PlanPhase::Completed; 2]);
}

#[test]
fn a_shared_check_that_never_passes_fails_both_plans() {
    let mut world = two_plans("ceph");
    world.release_for("a", "p");
    world.reports(Failing, 190);
    assert_eq!([world.phase("p"), world.phase("q")], [PlanPhase::Failed; 2]);
}

#[test]
fn a_suspended_plan_gives_up_its_turn() {
    let mut world = two_plans("ceph");
    world.edit_plan("q", |plan| plan.spec.suspend = true);
    world.release_for("a", "p");
    world.reports(Passing, 63);
    assert_eq!(world.all_cordoned(), ["b"]);
}

#[test]
fn the_time_counts_from_the_return_of_a_deleted_plans_node() {
    let mut world = two_plans("ceph");
    world.reports(Passing, 100);
    world.plans.readable.remove(0);
    world.set_node("a", |node| node.unschedulable = false);
    world.reports(Passing, 58);
    assert!(world.all_cordoned().is_empty());
    world.reports(Passing, 5);
    assert_eq!(world.all_cordoned(), ["x"]);
}

#[test]
fn the_next_nodes_have_no_taint_while_a_check_holds_them() {
    let mut world = two_plans("ceph");
    assert_eq!([world.marked("b"), world.marked("x")], [true, false]);
    world.release_for("a", "p");
    world.reports(Failing, 5);
    assert!(["b", "x", "y"].iter().all(|node| !world.marked(node)));
}
