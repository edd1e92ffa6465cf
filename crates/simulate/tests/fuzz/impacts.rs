//! Compares the impact with the run, in random clusters of two to eight nodes. Each workload that loses all its Ready pods must have been
//! named beforehand.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use drainplan_model::api::{DrainPlan, ImpactKind, Problem};
use drainplan_model::cluster::Pod;
use drainplan_planner::planner::{Settings, impact_as_problems};
use drainplan_simulate::simulate::{
    BudgetSetup, Delay, MaintenanceSetup, NodeSetup, OwnerKind, ScenarioStep, Timing, Work, WorkloadSetup,
    World,
};
use serde_json::json;

use super::chance::Chance;
use super::observer::Observer;
use super::promises::Sight;
use super::run::{START, later};
use super::scenario::plan;
use super::verdict::Wrong;

/// How often a cause was named, and how often the workload then lost all its Ready pods.
#[derive(Default)]
struct Count {
    named: usize,
    came_true: usize,
}

/// Runs so many clusters from a seed on. Returns a table, or the first workload that was not named.
pub fn compare(first: u64, clusters: u64) -> Result<String, String> {
    let mut causes: BTreeMap<String, Count> = BTreeMap::new();
    let mut total = 0;
    for seed in first..first + clusters {
        let (mut world, workloads, plan) = draw(seed);
        total += workloads.len();
        let named = named(&world, &plan);
        let again = format!("again: make simulate NAME=impacts CLUSTERS=1 SEED={seed}");
        let mut observer = Observer::new(Sight::Timely);
        let down = run(&mut world, &mut observer, &workloads, &plan)
            .map_err(|why| format!("FAILED {why}\n{again}"))?;
        observer.print_digest(&format!("impact {seed}"));
        if let Some(missed) = down.iter().find(|key| !named.contains_key(*key)) {
            let nodes: Vec<_> =
                world.store().cluster().nodes().map(|node| node.allocatable.amount("cpu")).collect();
            let workloads: Vec<String> = workloads.iter().map(|it| format!("{it:?}")).collect();
            return Err(format!(
                "nodes {nodes:?}\n{}\n{}\nFAILED {missed} had no Ready pod, and was not named\n{again}",
                workloads.join("\n"),
                json!(plan.spec)
            ));
        }
        for (key, cause) in named {
            let count = causes.entry(cause).or_default();
            count.named += 1;
            count.came_true += usize::from(down.contains(&key));
        }
    }
    let mut lines = vec![format!(
        "{clusters} clusters from seed {first} on, with {total} workloads: no outage was missed"
    )];
    for (cause, Count { named, came_true }) in causes {
        lines.push(format!("{named:>6} named, {:>5} in vain: {cause}", named - came_true));
    }
    Ok(lines.join("\n"))
}

/// Returns the cause for each workload of the impact `WorkloadDown`, by namespace and name.
fn named(world: &World, plan: &DrainPlan) -> BTreeMap<String, String> {
    let problems = impact(world, plan);
    let down = problems.iter().filter(|problem| problem.reason == ImpactKind::WorkloadDown.as_str());
    let parts = |object: &String| {
        let (_kind, rest) = object.split_once(' ')?;
        let (key, cause) = rest.strip_suffix(')')?.split_once(" (")?;
        Some((key.to_owned(), cause.to_owned()))
    };
    down.flat_map(|problem| &problem.objects).filter_map(parts).collect()
}

/// Returns the impact of a plan with named nodes.
pub fn impact(world: &World, plan: &DrainPlan) -> Vec<Problem> {
    let mut cluster = world.store().cluster().clone();
    // A real status shows how long a pod has needed to start.
    for pod in world.store().pods().filter(|pod| pod.ready) {
        let took = i64::from(pod.running.ready_since) - pod.created.expect("a time").as_second();
        cluster.apply_pod(Pod { startup_seconds: u16::try_from(took).ok(), ..Pod::clone(pod) });
    }
    let nodes = plan.spec.nodes.names.iter().map(String::as_str);
    impact_as_problems(&cluster, &plan.spec, nodes, &Settings::default(), world.now())
}

/// Runs the plan to its end, and returns the workloads that have lost all their Ready pods at some moment.
fn run(
    world: &mut World,
    observer: &mut Observer,
    workloads: &[WorkloadSetup],
    plan: &DrainPlan,
) -> Result<BTreeSet<String>, Wrong> {
    let serves =
        |world: &World, key: &str| world.pods_of(key).iter().any(|pod| pod.ready && !pod.terminating());
    let mut serving: Vec<String> =
        workloads.iter().map(WorkloadSetup::key).filter(|key| serves(world, key)).collect();
    let mut down = BTreeSet::new();
    world.add_process();
    world.apply(ScenarioStep::CreatePlan(Box::new(plan.clone())));
    let until = later(world.now(), Duration::from_hours(12));
    while !world.store().plan("p").is_some_and(|plan| plan.has_ended()) {
        assert!(world.step(until), "the plan does not end");
        observer.look(world)?;
        down.extend(serving.extract_if(.., |key| !serves(world, key)));
    }
    Ok(down)
}

fn draw(seed: u64) -> (World, Vec<WorkloadSetup>, DrainPlan) {
    let chance = &mut Chance::new(seed);
    let mut world = World::new(START, Timing::default(), Settings::default(), seed);
    let mut names: Vec<String> = (0..chance.number(2, 8)).map(|number| format!("n{number}")).collect();
    let sizes: &[u32] = if chance.percent(50) { &[16] } else { &[3, 4, 4, 8] };
    for name in &names {
        world.add_node(&NodeSetup::new(name, "old", *chance.pick(sizes).expect("a size")));
    }
    let workloads: Vec<_> = (0..chance.number(2, 6)).map(|number| workload(chance, number, &names)).collect();
    for workload in &workloads {
        world.add_workload(workload.clone());
        if chance.percent(25) {
            world.add_budget(&BudgetSetup::max_unavailable("shop", &workload.name, chance.int(1, 2)));
        }
    }
    let at_once = Delay::After(Duration::ZERO);
    world.set_maintenance(
        "p",
        MaintenanceSetup {
            begins: at_once,
            work: Work::Reboot,
            takes: chance.millis(20_000, 300_000),
            well: at_once,
        },
    );
    world.run(later(START, Duration::from_hours(1)));
    if chance.percent(20) {
        names.pop();
    }
    let spec = json!({
        "nodes": {"names": names},
        "pods": {"unbudgeted": chance.pick(&["AllAtOnce", "OneAtATime"])},
        "pace": {
            "order": chance.pick(&["ByName", "Fastest"]),
            "maxConcurrentNodes": chance.pick(&[1, 1, 1, 2, 3]),
            "awaitReplacements": chance.percent(90),
        },
        "afterDrain": {"waitFor": "Reboot"},
    });
    (world, workloads, plan("p", &spec))
}

fn workload(chance: &mut Chance, number: u64, nodes: &[String]) -> WorkloadSetup {
    let mut workload = WorkloadSetup::deployment("shop", &format!("app-{number}"), chance.int(1, 4));
    workload.template.requests = if chance.percent(20) { 2 } else { 1 };
    workload.template.ready =
        if chance.percent(10) { Delay::millis(150_000) } else { Delay::After(chance.millis(500, 40_000)) };
    match chance.number(0, 9) {
        0 | 1 => workload.template.spread = true,
        2 => workload.kind = OwnerKind::StatefulSet { parallel: chance.percent(50) },
        3 => {
            workload.kind = OwnerKind::StatefulSet { parallel: true };
            workload.template.tied = true;
            workload.template.requests = 0;
            workload.placed = (0..workload.replicas).filter_map(|_| chance.pick(nodes).cloned()).collect();
        }
        _ => {}
    }
    workload
}
