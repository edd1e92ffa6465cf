//! Draws a fleet that is rebooted or upgraded while nobody watches: by a good update or a bad one, and with faults of the controller.

use std::time::Duration;

use drainplan_model::cluster::Amount;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, MaintenanceSetup, NodeSetup, OwnerKind, PlanEdit, ScenarioStep, Update, Work,
    WorkloadSetup,
};
use serde_json::json;

use super::chance::Chance;
use super::scenario::{Scenario, plan};

const PLAN: &str = "plan-0";

/// Replaces the cluster and the plans of a scenario.
pub fn fill(chance: &mut Chance, scenario: &mut Scenario) {
    let count = chance.count(3, 6);
    let members = if chance.percent(40) { chance.count(2, 3) } else { 0 };
    scenario.nodes = (0..count).map(|number| node(chance, number, number + members >= count)).collect();
    scenario.spares = vec![NodeSetup::new("spare-0", "new", 30)];
    scenario.most_cordoned = None;
    scenario.workloads =
        vec![WorkloadSetup::deployment("shop", "web", 4), staying(chance, "agent", OwnerKind::DaemonSet)];
    let mut etcd = staying(chance, "etcd", OwnerKind::Kubelet);
    etcd.placed = scenario.nodes.iter().skip(count - members).map(|node| node.name.clone()).collect();
    etcd.replicas = i32::try_from(members).unwrap_or(0);
    scenario.workloads.push(etcd);
    scenario.budgets = vec![BudgetSetup::max_unavailable("shop", "web", 1)];
    if chance.percent(40) {
        let mut budget = BudgetSetup::max_unavailable("system", "agent", 0);
        budget.max_unavailable = Some(Amount::Int(chance.int(0, 2)));
        scenario.budgets.push(budget);
    }

    let (wait_for, work) =
        if chance.percent(50) { ("Reboot", Work::Reboot) } else { ("Upgrade", Work::Upgrade) };
    // The deadline is later than the time in which a silent node still shows Ready.
    let mut spec = json!({
        "nodes": {"selector": {"matchLabels": {"pool": "old"}}},
        "timeouts": {"node": "50s", "maintenance": "100s"},
        "afterDrain": {"waitFor": wait_for},
        "pace": {"maxConcurrentNodes": chance.number(1, 3), "maxUnhealthyNodes": "100%"},
    });
    let mut well = Delay::After(chance.millis(0, 5_000));
    let mut update = Update { crashes_after: None, deletes_node: chance.percent(25) };
    match chance.number(0, 9) {
        0 => well = Delay::Never,
        1 | 2 => update.crashes_after = Some(Duration::ZERO),
        3 | 4 => update.crashes_after = Some(chance.millis(1_000, 5_000)),
        // Only a canary shows such late crashes.
        5 => update.crashes_after = Some(chance.millis(15_000, 25_000)),
        _ => {}
    }
    if update.crashes_after > Some(Duration::from_secs(10)) || chance.percent(20) {
        spec["pace"]["canary"] = json!({"nodes": chance.number(1, 2), "soak": "45s"});
    }
    if chance.percent(20) {
        spec["afterDrain"]["leaveLoadBalancers"] = json!("5s");
    }
    scenario.acts.clear();
    if chance.percent(35) {
        spec["windows"] = json!([{"schedule": "* * * * *", "duration": "55s"}]);
        (spec["repeat"], spec["onWindowEnd"]) = (json!("EachWindow"), json!("Finish"));
        spec["timeouts"]["node"] = json!("25s");
        scenario
            .acts
            .push((Duration::from_mins(7), ScenarioStep::EditPlan(PLAN.to_owned(), PlanEdit::Repeat(false))));
    }
    let setup = MaintenanceSetup {
        begins: Delay::After(chance.millis(0, 3_000)),
        work,
        takes: chance.millis(500, 50_000),
        well,
    };
    if members == 2 && chance.percent(70) {
        spec["pace"]["allowControlPlaneOutage"] = json!(true);
    }
    scenario.plans = vec![(Duration::ZERO, plan(PLAN, &spec))];
    scenario.actors = vec![(PLAN.to_owned(), setup)];
    scenario.update = Some((PLAN.to_owned(), update));
}

fn node(chance: &mut Chance, number: usize, is_member: bool) -> NodeSetup {
    let mut node = NodeSetup::new(&format!("node-{number}"), "old", 10);
    if is_member {
        let role = chance.pick(&["control-plane", "master"]).unwrap_or(&"master");
        node.labels.push((format!("node-role.kubernetes.io/{role}"), String::new()));
    }
    node
}

fn staying(chance: &mut Chance, name: &str, kind: OwnerKind) -> WorkloadSetup {
    let mut workload = WorkloadSetup { kind, ..WorkloadSetup::deployment("system", name, 1) };
    workload.template.requests = 0;
    workload.template.ready = Delay::After(chance.millis(500, 18_000));
    workload
}
