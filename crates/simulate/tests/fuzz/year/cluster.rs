//! The cluster of a year, and its plans as they are shipped.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, IntOrPercent};
use drainplan_model::cluster::{only_plan, yaml_documents};
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, MaintenanceSetup, NodeSetup, OwnerKind, ScenarioStep, Timing, Work, WorkloadSetup,
    World,
};
use serde_json::{Value, json};

use crate::chance::Chance;
use crate::run::{START, later};
use crate::scenario::plan;

pub const UPGRADES: &str = "kubelet-version";
/// How many workers there are before the autoscaler adds some.
pub const WORKERS: u64 = 16;
/// The number of the database's pods.
pub const DATABASES: i32 = 3;
/// The pods of the service without a budget take longer to start than a machine takes to reboot.
pub const WEB_SECONDS: i64 = 110;

/// Returns the nodes that fit the database: the first workers by name, with one to spare.
pub fn storage_nodes() -> impl Iterator<Item = String> {
    (0..=DATABASES).map(|number| format!("worker-{number:02}"))
}

/// Returns a cluster whose pods are Ready, with the controller.
pub fn world(chance: &mut Chance, seed: u64) -> World {
    let limit = if chance.percent(70) { "20%" } else { "100%" };
    let settings =
        Settings { max_cordoned_nodes: IntOrPercent::Percent(limit.to_owned()), ..Settings::default() };
    let mut world = World::new(START, Timing::default(), settings, seed);
    for number in 0..3 {
        let mut member = node(&format!("control-{number}"), "control");
        member.labels.push(("node-role.kubernetes.io/control-plane".to_owned(), String::new()));
        world.add_node(&member);
    }
    for number in 0..WORKERS {
        let name = format!("worker-{number:02}");
        let mut worker = node(&name, "workers");
        worker.labels.push(("storage".to_owned(), storage_nodes().any(|node| node == name).to_string()));
        world.add_node(&worker);
    }
    for (name, replicas, (key, value)) in [
        ("web", 2, ("pool", "workers")),
        ("queue", 2, ("pool", "workers")),
        ("db", DATABASES, ("storage", "true")),
    ] {
        let mut workload = WorkloadSetup::deployment("shop", name, replicas);
        workload.template.node_selector = Some((key.to_owned(), value.to_owned()));
        (workload.template.spread, workload.template.ready) =
            (true, Delay::millis(if name == "web" { WEB_SECONDS.unsigned_abs() * 1000 } else { 20_000 }));
        world.add_workload(workload);
    }
    world.add_workload(WorkloadSetup {
        kind: OwnerKind::DaemonSet,
        ..WorkloadSetup::deployment("system", "network", 1)
    });
    for name in ["queue", "db"] {
        world.add_budget(&BudgetSetup::max_unavailable("shop", name, 1));
    }
    world.set_maintenance("kernel-deadlock", job(Work::Reboot, true));
    world.set_maintenance(UPGRADES, job(Work::Upgrade, true));
    let nodes: Vec<String> = world.store().cluster().nodes().map(|node| node.name.to_string()).collect();
    for node in nodes {
        world.apply(ScenarioStep::SignAgent(node));
    }
    world.run(later(START, Duration::from_mins(2)));
    world.add_process();
    world
}

pub fn node(name: &str, pool: &str) -> NodeSetup {
    let mut node = NodeSetup::new(name, pool, 8);
    node.labels.push(("kubernetes.io/os".to_owned(), "linux".to_owned()));
    node
}

/// Returns what the Job of a sample does to its machine.
pub fn job(work: Work, comes_back: bool) -> MaintenanceSetup {
    let well = if comes_back { Delay::millis(5_000) } else { Delay::Never };
    MaintenanceSetup { begins: Delay::Never, work, takes: Duration::from_mins(1), well }
}

/// Draws the standing plans of a team: at least one for reboots.
pub fn plans(chance: &mut Chance) -> Vec<DrainPlan> {
    let mut plans = match chance.number(0, 9) {
        0 => vec![sample("weekly-reboots"), of_chart(chance)],
        1..5 => vec![sample("weekly-reboots")],
        _ => vec![of_chart(chance)],
    };
    for file in ["failing-disk", "jobs/kernel-deadlock", "jobs/kubelet-version"] {
        if chance.percent(80) {
            plans.insert(chance.count(0, 1), sample(file));
        }
    }
    plans
}

fn read(file: &str) -> String {
    std::fs::read_to_string(format!("{}/../../{file}.yaml", env!("CARGO_MANIFEST_DIR"))).expect(file)
}

/// Reads a sample, and sets its version. The simulation tells by the name of a template what its Job does.
pub fn sample(file: &str) -> DrainPlan {
    let text = read(&format!("manifests/samples/{file}")).replace("vX.Y.Z", "v1.35.2");
    let mut plan = only_plan(file, &text).expect(file);
    if let Some(jobs) = &mut plan.spec.jobs {
        jobs.maintenance = Some("orders".to_owned());
        jobs.before_drain = None;
    }
    plan
}

/// Returns the spec of the chart's plan.
pub fn spec_of_chart() -> Value {
    let text = read("charts/drainplan/reboot-plan");
    let json = yaml_documents(&text).next().expect("a document").expect("YAML");
    serde_json::from_str(&json).expect("a spec")
}

/// Returns the plan of the chart, with values that a team might write.
fn of_chart(chance: &mut Chance) -> DrainPlan {
    let mut spec = spec_of_chart();
    spec["windows"] = match chance.number(0, 3) {
        0 => json!([]),
        1 => json!([{"schedule": "0 3 * * *", "duration": "20m"}]),
        _ => json!([{"schedule": "0 22 * * SAT", "duration": "6h"}]),
    };
    if chance.percent(30) {
        spec["pace"] = json!({"maxConcurrentNodes": 3, "order": "Fastest"});
    }
    if chance.percent(20) {
        spec["pace"]["canary"] = json!({"soak": "15m"});
    }
    plan("drainplan-reboot", &spec)
}

/// Returns the names of nodes in a message.
pub fn nodes_in(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    words.filter(|word| ["worker-", "scaled-", "control-"].iter().any(|pool| word.starts_with(pool)))
}
