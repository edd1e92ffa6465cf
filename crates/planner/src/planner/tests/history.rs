//! The longest wait of a node, and the last runs.

use drainplan_model::api::LongestWait;

use super::machines::*;
use super::*;

#[test]
fn a_node_keeps_its_longest_wait() {
    let spec = json!({"pods": {"whenBlocked": "EvictOthers"}, "afterDrain": {"waitFor": "Release", "leaveLoadBalancers": "20s"}});
    let mut world = World::new()
        .node("a")
        .service("db", &["a"], Some(("minAvailable", 1)))
        .plan("p", &over(&["a"], &spec));
    world.run(None);
    world.after(15);
    assert_eq!(world.node_status("p", "a").longest_wait, None, "a wait that lasts would cause writes");
    world.cluster.apply_budget(pdb("db", "maxUnavailable", 1));
    world.report_budgets();
    world.run(None);
    let wait = |reason: &str, budget: Option<&str>, seconds| {
        Some(LongestWait { reason: reason.into(), budget: budget.map(Into::into), seconds })
    };
    assert_eq!(world.node_status("p", "a").longest_wait, wait("BudgetNeverAllows", Some("shop/db"), 15));
    world.after(20);
    world.set_node("a", |node| drop(node.annotations.insert(names::RELEASE.into(), "p".into())));
    world.after(100);
    assert_eq!(
        (world.phase("p"), &world.node_status("p", "a").longest_wait),
        (PlanPhase::Completed, &wait("LeavingLoadBalancers", None, 20))
    );
}

#[test]
fn a_repeating_plan_keeps_its_last_ten_runs() {
    let spec = json!({"repeat": "EachWindow", "windows": [{"schedule": "0 * * * *", "duration": "30m"}], "afterDrain": {"then": "Uncordon"}});
    let mut world = fleet(&["a"], "Nothing", &spec);
    world.run(None);
    (1..13).for_each(|_| world.after(3600));
    let runs: Vec<i32> = world.status("p").runs().iter().map(|run| run.run).collect();
    assert_eq!(runs, (4..=13).rev().collect::<Vec<_>>());
}
