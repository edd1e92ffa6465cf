//! Runs the chart's plan in small clusters whose workloads cannot replace their pods. No eviction may take a workload with several
//! replicas to zero for good, unless the impact has named it.

use std::time::Duration;

use drainplan_model::api::DrainPlan;
use drainplan_planner::planner::Settings;
use drainplan_simulate::simulate::{NewPods, OwnerKind, ScenarioStep, Timing, WorkloadSetup, World};
use serde_json::json;

use super::chance::Chance;
use super::impacts::impact;
use super::observer::Observer;
use super::promises::Sight;
use super::run::{START, later};
use super::scenario::plan;
use super::year::cluster;

/// The time for three runs, so that a later one can finish what the first has begun.
const RUNS: Duration = Duration::from_hours(5);
const FOR_GOOD: Duration = Duration::from_hours(1000);

/// Runs so many clusters from a seed on. Returns the figures, or the first workload that was not named.
pub fn run(first: u64, clusters: u64) -> Result<String, String> {
    let (mut hurt, mut named) = (0, 0);
    for seed in first..first + clusters {
        let (mut world, workloads, plan) = draw(seed);
        let objects: Vec<String> = impact(&world, &plan).into_iter().flat_map(|it| it.objects).collect();
        let before: Vec<usize> = workloads.iter().map(|workload| ready(&world, workload)).collect();
        world.apply(ScenarioStep::CreatePlan(Box::new(plan)));
        let until = later(world.now(), RUNS);
        let again = format!("again: make simulate NAME=outages CLUSTERS=1 SEED={seed}");
        let mut observer = Observer::new(Sight::Timely);
        while world.step(until) {
            observer.look(&mut world).map_err(|why| format!("FAILED {why}\n{again}"))?;
        }
        observer.print_digest(&format!("outage {seed}"));
        for (workload, before) in workloads.iter().zip(before) {
            let (key, after) = (workload.key(), ready(&world, workload));
            hurt += usize::from(after < before);
            if after > 0 || before == 0 {
                continue;
            }
            if !objects.iter().flat_map(|object| object.split(' ')).any(|word| word == key) {
                return Err(format!(
                    "{workload:?}\nFAILED {key} has lost all its pods for good, and was not named\n{again}"
                ));
            }
            named += 1;
        }
    }
    let figures = format!(
        "{clusters} clusters from seed {first} on: {hurt} workloads have lost pods for good, and {named} of them all, as their impact said"
    );
    if hurt == 0 && clusters > 1 { Err(figures + ", so nothing was tested") } else { Ok(figures) }
}

fn ready(world: &World, workload: &WorkloadSetup) -> usize {
    world.pods_of(&workload.key()).iter().filter(|pod| pod.ready && !pod.terminating()).count()
}

fn draw(seed: u64) -> (World, Vec<WorkloadSetup>, DrainPlan) {
    let chance = &mut Chance::new(seed);
    let settings = Settings { rehearses: false, ..Settings::default() };
    let mut world = World::new(START, Timing::default(), settings, seed);
    let nodes: Vec<String> = (0..chance.number(2, 4)).map(|number| format!("n{number}")).collect();
    for name in &nodes {
        world.add_node(&cluster::node(name, "workers"));
    }
    let workloads: Vec<_> = (0..2).map(|number| workload(chance, number, &nodes)).collect();
    for workload in &workloads {
        world.add_workload(workload.clone());
    }
    world.run(later(START, Duration::from_mins(15)));
    for workload in &workloads {
        let fate = chance.pick(&[NewPods::AreRefused, NewPods::Crash, NewPods::LackImage]).copied();
        // An ordered StatefulSet creates no pod after one that is not Ready.
        world.apply(if chance.percent(30) {
            ScenarioStep::PodFails(workload.key(), 0, FOR_GOOD)
        } else {
            ScenarioStep::FailNewPods(workload.key(), fate)
        });
    }
    world.add_process();
    if chance.percent(50) {
        let at = later(world.now(), chance.millis(1000, 600_000));
        world.schedule(at, ScenarioStep::Crash(0, Duration::from_secs(20)));
    }
    for name in &nodes {
        world.apply(ScenarioStep::RequireReboot(name.clone()));
    }
    let mut spec = cluster::spec_of_chart();
    let pace = json!({"awaitReplacements": chance.percent(70), "maxConcurrentNodes": chance.int(1, 2)});
    json_patch::merge(&mut spec, &json!({"nodes": {"selector": null, "names": nodes}, "pace": pace}));
    (world, workloads, plan("p", &spec))
}

fn workload(chance: &mut Chance, number: u64, nodes: &[String]) -> WorkloadSetup {
    let mut workload = WorkloadSetup::deployment("shop", &format!("app-{number}"), chance.int(2, 3));
    workload.placed = (0..workload.replicas).filter_map(|_| chance.pick(nodes).cloned()).collect();
    if chance.percent(50) {
        workload.kind = OwnerKind::StatefulSet { parallel: chance.percent(25) };
    }
    workload
}
