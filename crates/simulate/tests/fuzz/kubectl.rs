//! Drains random clusters with operators, an autoscaler or a slow API server by a plan, and as `kubectl drain` does. The plan must empty each node that kubectl empties.

use std::time::Duration;

use drainplan_model::api::{NodePhase, NodeReason, NodeStatus};
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, DrainPolicy, Longhorn, MoveStrategy, NodeSetup, OperatorSetup, OwnerKind,
    ScenarioStep, Span, Timing, WorkloadSetup, World,
};
use jiff::SignedDuration;
use serde_json::{Value, json};

use super::chance::Chance;
use super::operators;
use super::run::{later, run, run_traced, settled};
use super::scenario::{Scenario, plan};

/// How often kubectl repeats a refused eviction.
const RETRY: Duration = Duration::from_secs(5);
/// kubectl gets a third of the shortest `timeouts.node`, so that no comparison depends on a few seconds.
const TIMEOUT: Duration = Duration::from_secs(80);

/// How long the neighbours run before a drain begins.
const NEIGHBOURS_START: Duration = Duration::from_secs(10);

/// Compares so many clusters from a seed on. Returns a summary, or the first difference.
pub fn compare(first: u64, clusters: u64) -> Result<String, String> {
    let mut emptied = 0;
    let mut stuck = 0;
    for seed in first..first + clusters {
        let scenario = draw(seed);
        let nodes = drain(&scenario).map_err(|why| {
            format!(
                "{}\n{}\nFAILED {why}\nagain: make simulate NAME=beside-kubectl CLUSTERS=1 SEED={seed}",
                scenario.describe(),
                run_traced(&scenario).trace.join("\n")
            )
        })?;
        emptied += nodes.iter().filter(|node| node.phase == NodePhase::Done).count();
        stuck += nodes.iter().filter(|node| node.phase == NodePhase::Failed).count();
    }
    Ok(format!("{clusters} clusters from seed {first} on: plans emptied {emptied} nodes, and failed {stuck}"))
}

/// Runs the plan, and then kubectl on the first node that the plan could not empty. Returns the nodes of the plan.
fn drain(scenario: &Scenario) -> Result<Vec<NodeStatus>, String> {
    let run = run(scenario);
    if let Some(violation) = run.violation {
        return Err(violation.to_string());
    }
    let nodes = run.world.store().plan("p").and_then(|plan| plan.status.clone()).expect("a status").nodes;
    // The gates between nodes are not compared.
    let reasons = [NodeReason::Blocked, NodeReason::TimedOut].map(NodeReason::as_str);
    let failed = nodes.iter().find(|node| node.reason.as_deref().is_some_and(|it| reasons.contains(&it)));
    // After other nodes, kubectl gets the pods where the plan has put them.
    let mut world = if nodes.len() == 1 { before_the_plan(scenario) } else { run.world };
    match failed {
        Some(node) if kubectl_empties(&mut world, &node.name) => {
            Err(format!("only kubectl empties {}: {:?}", node.name, node.message))
        }
        _ => Ok(nodes),
    }
}

fn before_the_plan(scenario: &Scenario) -> World {
    let mut world = settled(scenario);
    for (_, step) in &scenario.acts {
        world.apply(step.clone());
    }
    world.run(later(world.now(), NEIGHBOURS_START));
    world
}

/// Cordons a node, and evicts the pods that it has then, again and again.
fn kubectl_empties(world: &mut World, node: &str) -> bool {
    world.apply(ScenarioStep::Cordon(node.to_owned()));
    let mut pods: Vec<_> = world.store().cluster().pods_on(node).cloned().collect();
    let deadline = later(world.now(), TIMEOUT);
    while world.now() < deadline {
        for pod in &pods {
            world.apply(ScenarioStep::EvictByName(pod.key(), pod.uid.clone()));
        }
        world.run(later(world.now(), RETRY));
        pods.retain(|pod| world.store().pod_of(&pod.key(), &pod.uid).is_some_and(|pod| !pod.finished()));
        if pods.is_empty() {
            return true;
        }
    }
    false
}

/// Adds Longhorn, with one to three replicas for the volume of a database.
fn add_longhorn(chance: &mut Chance, scenario: &mut Scenario) {
    let mut database = WorkloadSetup::deployment("shop", "db", 1);
    database.kind = OwnerKind::StatefulSet { parallel: false };
    database.template.claims = 1;
    database.replicas = chance.int(0, 3).min(1);
    scenario.workloads.push(database);
    let nodes: Vec<String> =
        (0..chance.number(1, 3)).filter_map(|_| Some(chance.pick(&scenario.nodes)?.name.clone())).collect();
    let policy = *chance.pick(&DrainPolicy::ALL).expect("a policy");
    let longhorn = Longhorn::new(policy, SignedDuration::from_secs(chance.int(5, 100).into()))
        .with_volume("data-0-db-0", &nodes);
    scenario.acts.push((Duration::ZERO, ScenarioStep::StartLonghorn(Box::new(longhorn))));
}

/// Adds an autoscaler, and a workload whose replacements need a new node.
fn add_autoscaler(scenario: &mut Scenario) {
    let placed: Vec<String> =
        scenario.nodes.iter().flat_map(|node| [node.name.clone(), node.name.clone()]).collect();
    let mut large =
        WorkloadSetup::deployment("shop", "large", i32::try_from(placed.len()).expect("few pods"));
    large.template.requests = 14;
    large.placed = placed;
    scenario.workloads.push(large);
    scenario.budgets.push(BudgetSetup::max_unavailable("shop", "large", 1));
    scenario.acts.push((Duration::ZERO, ScenarioStep::StartAutoscaler(NodeSetup::new("added", "new", 40))));
}

fn draw(seed: u64) -> Scenario {
    let chance = &mut Chance::new(seed);
    let names: Vec<String> = (0..chance.number(2, 4)).map(|number| format!("n{number}")).collect();
    let mut workloads: Vec<WorkloadSetup> =
        (0..chance.number(1, 3)).map(|number| operated(chance, number)).collect();
    let mut budgets = Vec::new();
    for number in 0..chance.number(1, 3) {
        let mut workload = WorkloadSetup::deployment("shop", &format!("app-{number}"), chance.int(1, 3));
        workload.template.claims = u32::from(chance.percent(40));
        if chance.percent(20) {
            tie(&mut workload);
        }
        if chance.percent(50) {
            budgets.push(BudgetSetup::max_unavailable("shop", &workload.name, 1));
        }
        workloads.push(workload);
    }
    for workload in &mut workloads {
        workload.placed = (0..workload.replicas).filter_map(|_| chance.pick(&names).cloned()).collect();
    }
    if workloads.iter().all(|workload| !workload.template.tied) && chance.percent(20) {
        workloads.push(awaiting_others(chance));
    }
    let mut scenario = Scenario {
        seed,
        timing: Timing::default(),
        processes: 1,
        most_cordoned: None,
        housed: chance.percent(20),
        nodes: names.iter().map(|name| NodeSetup::new(name, "old", 40)).collect(),
        spares: Vec::new(),
        workloads,
        budgets,
        plans: vec![(NEIGHBOURS_START, plan("p", &spec(chance)))],
        actors: Vec::new(),
        update: None,
        acts: Vec::new(),
        endless: Vec::new(),
    };
    if chance.percent(35) {
        add_longhorn(chance, &mut scenario);
    }
    match chance.number(0, 5) {
        0 => add_autoscaler(&mut scenario),
        // The request and its response each take this time, so an answer takes 5 to 10 s.
        1 => scenario.timing.request = Span::millis(2500, 5000),
        _ => {}
    }
    scenario
}

/// Returns a workload whose operator reacts.
fn operated(chance: &mut Chance, number: u64) -> WorkloadSetup {
    let mut workload = operators::workload(chance, number);
    let mut moves = workload.operator.expect("an operator").moves;
    match chance.number(0, 4) {
        0 => {
            moves = MoveStrategy::ByHost;
            operators::give_to_rook(&mut workload);
            workload.replicas = chance.int(3, 6);
            workload.template.claims = 0;
            tie(&mut workload);
        }
        1 => {
            moves = MoveStrategy::Role;
            workload.kind = OwnerKind::Custom { has_scale: true };
            workload.replicas = chance.int(2, 4);
            workload.template.claims = 1;
        }
        _ => {}
    }
    workload.operator = Some(OperatorSetup { moves, takes: Delay::After(chance.millis(20, 5_000)) });
    workload
}

/// Returns a pod that does not look like storage, although its operator waits for the other pods with volumes.
fn awaiting_others(chance: &mut Chance) -> WorkloadSetup {
    let mut workload = WorkloadSetup::deployment("shop", "op-files", 1);
    workload.kind = OwnerKind::Custom { has_scale: false };
    workload.template.claims = 1;
    workload.placed = vec!["n0".to_owned()];
    let takes = Delay::After(chance.millis(20, 5_000));
    workload.operator = Some(OperatorSetup { moves: MoveStrategy::AfterVolumes, takes });
    workload
}

fn tie(workload: &mut WorkloadSetup) {
    workload.kind = OwnerKind::StatefulSet { parallel: true };
    workload.template.tied = true;
}

fn spec(chance: &mut Chance) -> Value {
    let all = json!({"selector": {"matchLabels": {"pool": "old"}}});
    // These allow three tries, two tries and one try for an operator.
    let operator = chance.pick(&["1m", "2m", "5m"]).copied();
    json!({
        "nodes": if chance.percent(50) { all } else { json!({"names": ["n0"]}) },
        "maxFailedNodes": 0,
        "pace": {"order": chance.pick(&["ByName", "Fastest"])},
        "timeouts": {"node": "4m", "operator": operator},
        "afterDrain": {"then": "Uncordon"},
    })
}
