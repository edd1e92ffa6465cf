//! Runs without faults: a plan takes as long as the budgets require, and not much longer.
//!
//! The bounds are computed from the cluster before the plan starts. A *cycle* is the time from an eviction until the
//! budget allows the next one and that arrives. If a budget allows k evictions at once, its pods need ⌈pods / k⌉
//! cycles. Nodes are drained one after the other.

use std::collections::BTreeMap;
use std::time::Duration;

use drainplan_model::cluster::Amount;
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, NodeSetup, OwnerKind, ScenarioStep, Timing, WorkloadSetup, World,
};
use serde_json::json;

use super::chance::Chance;
use super::run::{Run, run, settled};
use super::scenario::{Scenario, plan};
use super::verdict::Violation;

const INVARIANT: &str = "without faults a plan takes as long as the budgets require";
/// Changes are collected for this time before a decision.
const COALESCE: Duration = Duration::from_millis(5);
/// Number of requests per node besides evictions: the status that starts it, the finalizer, the claim, the list of its
/// pods, the status that ends it. Each takes the time of the request and of its watch event.
const STEPS_OF_A_NODE: u32 = 6;
/// The time when the plan is created. By then the controller has listed everything.
const CREATED: Duration = Duration::from_millis(500);

/// Returns a scenario without faults, in which every evicted pod fits on a node outside the plan.
pub fn scenario(seed: u64) -> Scenario {
    let mut chance = Chance::new(seed ^ 0x9E37);
    let count = chance.number(1, 4);
    let nodes: Vec<NodeSetup> =
        (0..count).map(|number| NodeSetup::new(&format!("node-{number}"), "old", 60)).collect();
    let mut workloads = Vec::new();
    let mut budgets = Vec::new();
    for number in 0..chance.number(1, 5) {
        let name = format!("app-{number}");
        let mut workload = WorkloadSetup::deployment("shop", &name, chance.int(1, 10));
        workload.kind = match chance.number(0, 3) {
            0 => OwnerKind::StatefulSet { parallel: true },
            1 => OwnerKind::ReplicaSet,
            _ => OwnerKind::Deployment,
        };
        workload.template.ready = Delay::After(chance.millis(100, 5_000));
        workload.template.terminates = Delay::After(chance.millis(50, 3_000));
        if chance.percent(75) {
            budgets.push(BudgetSetup::max_unavailable("shop", &name, chance.int(1, 3)));
        }
        workloads.push(workload);
    }
    let names: Vec<&str> = nodes.iter().map(|node| node.name.as_str()).collect();
    let spec = json!({"nodes": {"names": names}, "timeouts": {"node": "60m"}, "afterDrain": {"then": "Uncordon"},
        "pace": {"awaitReplacements": chance.percent(40)}, "pods": {"unbudgeted": "AllAtOnce"}});
    let away =
        |node: &NodeSetup| (Duration::ZERO, ScenarioStep::Taint(node.name.clone(), "maintenance".to_owned()));
    Scenario {
        seed,
        timing: Timing::default(),
        processes: 1,
        most_cordoned: None,
        housed: false,
        acts: nodes.iter().map(away).collect(),
        nodes,
        spares: vec![NodeSetup::new("spare", "new", 500)],
        workloads,
        budgets,
        plans: vec![(CREATED, plan("plan", &spec))],
        actors: Vec::new(),
        update: None,
        endless: Vec::new(),
    }
}

/// The shortest and the longest duration.
#[derive(Clone, Copy, Default)]
struct Bounds {
    least: Duration,
    most: Duration,
}

impl Bounds {
    fn times(self, count: u32) -> Self {
        Self { least: self.least * count, most: self.most * count }
    }
}

/// Returns the time from an eviction to the next one of the same budget.
fn cycle(timing: &Timing, workload: &WorkloadSetup) -> Bounds {
    let fixed = |after: Delay| match after {
        Delay::After(wait) => wait,
        Delay::Never => Duration::MAX,
    };
    let template = &workload.template;
    let mut pod = fixed(template.starts) + fixed(template.ready);
    if matches!(workload.kind, OwnerKind::StatefulSet { .. }) {
        // The name is free only when the old pod has ended.
        pod += fixed(template.terminates);
    }
    // The delays of owner, scheduler and binding, then of disruption controller, its write, the watch, the read of the
    // pod and the eviction.
    let spans = [
        timing.controller,
        timing.scheduler,
        timing.scheduler,
        timing.controller,
        timing.write,
        timing.watch,
        timing.request,
        timing.request,
        timing.request,
    ];
    let sum =
        |of: fn(&drainplan_simulate::simulate::Span) -> Duration| spans.iter().map(of).sum::<Duration>();
    Bounds { least: pod + sum(|span| span.least), most: pod + sum(|span| span.most) + COALESCE }
}

/// Returns how long the plan must take, and may take.
fn bounds(scenario: &Scenario, world: &World) -> Bounds {
    let timing = &scenario.timing;
    let mut together: BTreeMap<String, (u32, u32)> = BTreeMap::new();
    let awaits = scenario.plans.iter().any(|(_, plan)| plan.spec.awaits_replacements());
    let mut sum = Bounds::default();
    let overhead = (timing.request.most * 2 + timing.watch.most + COALESCE) * STEPS_OF_A_NODE;
    for node in &scenario.nodes {
        let mut slowest = Bounds::default();
        let (mut last, mut back) = (Duration::ZERO, Duration::ZERO);
        for workload in &scenario.workloads {
            let on_node = |pod: &&std::sync::Arc<drainplan_model::cluster::Pod>| {
                pod.node.as_deref() == Some(&*node.name)
            };
            let pods = world.pods_of(&workload.key());
            let pods = u32::try_from(pods.iter().filter(on_node).count()).unwrap_or(u32::MAX);
            if pods == 0 {
                continue;
            }
            if let Delay::After(wait) = workload.template.terminates {
                last = last.max(wait);
            }
            if awaits {
                back = back.max(cycle(timing, workload).most);
            }
            let Some(away) = away(scenario, workload) else { continue };
            let total = together.entry(workload.key()).or_insert((0, away));
            total.0 += pods;
            let waves = pods.div_ceil(away);
            let cycle = cycle(timing, workload);
            slowest.least = slowest.least.max(cycle.times(waves - 1).least);
            slowest.most = slowest.most.max(cycle.times(waves).most);
        }
        sum.least += slowest.least;
        sum.most += slowest.most + last.max(back) + overhead;
    }
    for workload in &scenario.workloads {
        let Some((pods, away)) = together.get(&workload.key()) else { continue };
        sum.least = sum.least.max(cycle(timing, workload).times(pods.div_ceil(*away) - 1).least);
    }
    sum
}

/// Returns how many pods of a workload its budget allows to evict at once.
fn away(scenario: &Scenario, workload: &WorkloadSetup) -> Option<u32> {
    let budget = scenario.budgets.iter().find(|budget| budget.name == workload.name)?;
    match budget.max_unavailable {
        Some(Amount::Int(pods)) => u32::try_from(pods).ok(),
        _ => None,
    }
}

/// The duration of the plan, relative to the shortest time that the budgets allow.
pub struct Pace {
    pub run: Run,
    pub took: Duration,
    pub least: Duration,
    pub violation: Option<Violation>,
}

/// Runs a scenario without faults, and compares its duration with the bounds.
pub fn pace(scenario: &Scenario) -> Pace {
    let Bounds { least, most } = bounds(scenario, &settled(scenario));
    let run = run(scenario);
    let ended = run.finished.values().next().copied();
    let took = ended.map_or(Duration::MAX, |at| {
        Duration::try_from(at.duration_since(run.begin)).unwrap_or_default().saturating_sub(CREATED)
    });
    let violation = run.violation.clone().or_else(|| {
        let wrong = took < least || took > most;
        wrong.then(|| Violation {
            invariant: INVARIANT,
            message: format!("it took {took:?}; the budgets require {least:?}, and {most:?} at most"),
            at: run.world.now(),
            step: run.steps,
        })
    });
    Pace { run, took, least, violation }
}
