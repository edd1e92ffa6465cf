//! Draws the cases that a random cluster seldom reaches, although an invariant is about them.

use std::time::Duration;

use drainplan_model::cluster::Amount;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NodeSetup, OwnerKind, ScenarioStep, Span, Timing, WorkloadSetup,
};
use serde_json::json;

use super::chance::Chance;
use super::scenario::{Scenario, plan};

const NODES: [&str; 2] = ["node-0", "node-1"];

/// Returns a scenario.
pub fn scenario(seed: u64) -> Scenario {
    let chance = &mut Chance::new(seed);
    let spec = json!({"nodes": {"names": NODES}, "pace": {"maxConcurrentNodes": chance.number(1, 2)},
        "timeouts": {"node": "60s"}, "afterDrain": {"then": "Uncordon"}});
    let mut scenario = Scenario {
        seed,
        timing: Timing::default(),
        processes: chance.count(1, 2),
        most_cordoned: None,
        housed: false,
        nodes: NODES.iter().map(|name| NodeSetup::new(name, "old", 20)).collect(),
        spares: vec![NodeSetup::new("spare-0", "new", 30)],
        workloads: Vec::new(),
        budgets: Vec::new(),
        plans: vec![(Duration::ZERO, plan("plan-0", &spec))],
        actors: Vec::new(),
        acts: Vec::new(),
        update: None,
        endless: Vec::new(),
    };
    match chance.number(0, 2) {
        0 => returning_pods(chance, &mut scenario),
        1 => owners_without_pods(chance, &mut scenario),
        _ => failing_pods(chance, &mut scenario),
    }
    scenario
}

fn on_nodes(chance: &mut Chance, name: &str, replicas: i32) -> WorkloadSetup {
    let placed = (0..replicas).filter_map(|_| chance.pick(&NODES)).map(|&node| node.to_owned()).collect();
    WorkloadSetup { placed, ..WorkloadSetup::deployment("shop", name, replicas) }
}

/// Fills the nodes with pods that tolerate the cordon, so each replacement takes the place that its pod has left.
fn returning_pods(chance: &mut Chance, scenario: &mut Scenario) {
    scenario.spares.clear();
    // Times in objects are whole seconds, so only a pod from a later second than the cordon is known to have returned.
    scenario.timing.controller = Span::millis(500, 3_000);
    for name in ["app-0", "app-1"] {
        let replicas = chance.int(1, 3);
        let mut workload = on_nodes(chance, name, replicas);
        workload.template.tolerates_cordon = true;
        if chance.percent(50) {
            workload.kind = OwnerKind::StatefulSet { parallel: chance.percent(50) };
        }
        scenario.workloads.push(workload);
    }
    let placed = || scenario.workloads.iter().flat_map(|workload| &workload.placed);
    let full = |name: &str| NodeSetup::new(name, "old", placed().map(|node| u32::from(node == name)).sum());
    scenario.nodes = NODES.map(full).into();
}

/// Adds owners with one pod each, whose controllers are slow. Their common budget does not count an owner between its two pods.
fn owners_without_pods(chance: &mut Chance, scenario: &mut Scenario) {
    scenario.timing.controller = Span::millis(1, 3_000);
    for number in 0..chance.number(8, 12) {
        let mut workload = on_nodes(chance, &format!("app-{number}"), 1);
        workload.kind = OwnerKind::StatefulSet { parallel: false };
        workload.template.ready = Delay::After(chance.millis(50, 2_000));
        workload.template.terminates = Delay::After(chance.millis(20, 4_000));
        scenario.workloads.push(workload);
    }
    let mut budget = BudgetSetup::max_unavailable("shop", "all", chance.int(2, 4));
    budget.apps = scenario.workloads.iter().map(|workload| workload.name.clone()).collect();
    if chance.percent(30) {
        budget.max_unavailable = None;
        budget.min_available = Some(Amount::Text("60%".into()));
    }
    scenario.budgets.push(budget);
}

/// Lets pods fail often, and delays the watches a little. So a budget is used up between a decision and its eviction.
fn failing_pods(chance: &mut Chance, scenario: &mut Scenario) {
    scenario.timing.watch = Span::millis(200, 1_500);
    let workload = on_nodes(chance, "app-0", 9);
    scenario.budgets.push(BudgetSetup::max_unavailable("shop", &workload.name, chance.int(1, 2)));
    for _ in 0..chance.number(10, 25) {
        let fails = ScenarioStep::PodFails(workload.key(), chance.count(0, 8), chance.millis(300, 1_500));
        scenario.acts.push((chance.millis(0, 40_000), fails));
    }
    scenario.workloads.push(workload);
}
