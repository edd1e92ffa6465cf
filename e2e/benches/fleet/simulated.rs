//! Forecasts the reboot of fleets, by name and in the fastest order.

use std::ops::ControlFlow;
use std::time::{Duration, Instant};
use std::{panic, thread};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::cluster::{Cluster, Files};
use drainplan_planner::planner::Settings;
use drainplan_simulate::forecast::{self, Assumptions, Question};
use drainplan_simulate::simulate::TraceEvent;
use serde_json::json;

use super::fleet::{Fleet, PERCENTS, REBOOT, STOP, Shape};
use super::objects::{self, NOW};

/// The limit for the evictions of a pod, with this percentage of the nodes at once.
const EVICTIONS: (u32, f64) = (20, 1.3);

/// One reboot of all nodes.
pub struct Night {
    /// Its time ÷ the plain bound, ÷ the bound with room, and ÷ the tight bound.
    pub times: [f64; 3],
    evictions_a_pod: f64,
    /// Workloads with pods that found no node for a while.
    pub without_room: usize,
    pub failed: usize,
}

/// Prints the table. Returns whether the limits hold.
pub fn compare(shapes: &[&Shape], first_seed: u64) -> Result<bool> {
    println!(
        "| fleet | nodes at once | `ByName` ÷ tight bound | without room | `Fastest` ÷ plain bound | ÷ bound with room | ÷ tight bound | limit \
         | without room | evictions a pod |"
    );
    println!("|{}", " --- |".repeat(10));
    let mut missed = Vec::new();
    for shape in shapes {
        let fleets = (0..shape.seeds).map(|more| load(shape, first_seed.wrapping_add(more)));
        let fleets = fleets.collect::<Result<Vec<_>>>()?;
        for (percent, limit) in PERCENTS.into_iter().zip(shape.limits) {
            let at_once = shape.nodes * percent / 100;
            let (by_name, fastest) =
                (nights(&fleets, at_once, "ByName")?, nights(&fleets, at_once, "Fastest")?);
            let evictions = fastest.iter().map(|night| night.evictions_a_pod).fold(0.0, f64::max);
            let ([.., by_name_time], [plain, with_room, tight]) = (times(&by_name), times(&fastest));
            println!(
                "| {} | {at_once} | {by_name_time} | {} | {plain} | {with_room} | {tight} | {limit:.2} | {} | {evictions:.2} |",
                shape.name,
                harm(&by_name),
                harm(&fastest)
            );
            let is_slow = fastest.iter().any(|Night { times: [.., tight], .. }| *tight > limit);
            let is_wasteful = percent == EVICTIONS.0 && evictions > EVICTIONS.1;
            let is_harmful = fastest.iter().any(|night| night.without_room + night.failed > 0);
            if is_harmful || is_slow || is_wasteful {
                missed.push(format!("{} at {at_once}", shape.name));
            }
        }
    }
    if missed.is_empty() {
        println!("\nAll limits hold.");
    } else {
        println!("\nMISSED: {}", missed.join(", "));
    }
    Ok(missed.is_empty())
}

/// Prints how long one simulation of a mixed fleet takes in the fastest order.
pub fn time(mixed: &Shape, nodes: u32, at_once: u32, seed: u64) -> Result<()> {
    let (fleet, cluster) = load(&mixed.with_nodes(nodes), seed)?;
    let start = Instant::now();
    night(&fleet, &cluster, at_once, "Fastest")?;
    let seconds = start.elapsed().as_secs_f64();
    println!("{nodes} nodes, {} pods, {at_once} at once: simulated in {seconds:.1} s", fleet.pods());
    Ok(())
}

/// Simulates the fleets side by side. The results do not depend on the load of the machine.
pub fn nights(fleets: &[(Fleet, Cluster)], at_once: u32, order: &str) -> Result<Vec<Night>> {
    thread::scope(|scope| {
        let threads =
            fleets.iter().map(|(fleet, cluster)| scope.spawn(move || night(fleet, cluster, at_once, order)));
        let threads: Vec<_> = threads.collect();
        threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or_else(|why| panic::resume_unwind(why)))
            .collect()
    })
}

/// Returns the mean and the highest time for each bound.
pub fn times(nights: &[Night]) -> [String; 3] {
    std::array::from_fn(|bound| {
        let times = nights.iter().filter_map(|night| night.times.get(bound).copied());
        let (count, sum, most) = times
            .fold((0.0, 0.0, 0.0_f64), |(count, sum, most), time| (count + 1.0, sum + time, most.max(time)));
        format!("{:.2} / {most:.2}", sum / count)
    })
}

/// Returns the most workloads without room in one night, and the most failed nodes.
pub fn harm(nights: &[Night]) -> String {
    let most = |of: fn(&Night) -> usize| nights.iter().map(of).max().unwrap_or(0);
    let failed = Some(most(|night| night.failed)).filter(|failed| *failed > 0);
    let failed = failed.map_or_default(|failed| format!(", {failed} failed"));
    format!("{}{failed}", most(|night| night.without_room))
}

fn load(shape: &Shape, seed: u64) -> Result<(Fleet, Cluster)> {
    let fleet = Fleet::draw(shape, seed);
    let cluster = read(&objects::of(&fleet, seed))?;
    Ok((fleet, cluster))
}

pub fn read(objects: &[serde_json::Value]) -> Result<Cluster> {
    let mut files = Files::default();
    for object in objects {
        files.add_text("fleet.json", &object.to_string())?;
    }
    let (cluster, notes) = files.finish();
    ensure!(notes.skipped.is_empty(), "{:?}", notes.skipped);
    Ok(cluster)
}

fn night(fleet: &Fleet, cluster: &Cluster, at_once: u32, order: &str) -> Result<Night> {
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "reboot", "uid": "reboot", "generation": 1, "creationTimestamp": NOW},
        "spec": {"nodes": {"selector": {"matchLabels": {"pool": "fleet"}}}, "afterDrain": {"waitFor": "Reboot"},
            "pace": {"maxConcurrentNodes": at_once, "order": order, "canary": {"nodes": 0}}}});
    let question = Question {
        cluster: cluster.clone(),
        plans: vec![serde_json::from_value(plan)?],
        plan: "reboot".to_owned(),
        now: NOW,
        settings: Settings::default(),
        assumptions: Assumptions {
            termination: Some(Duration::from_secs(STOP.into())),
            maintenance: Some(Duration::from_secs(REBOOT.into())),
            ..Assumptions::default()
        },
    };
    let mut evictions = 0;
    let forecast = forecast::watch(&question, &mut |_, trace| {
        evictions +=
            trace.iter().filter(|event| matches!(event, TraceEvent::Evicted { code: 201, .. })).count();
        ControlFlow::Continue(())
    })?;
    let seconds = u32::try_from(forecast.seconds.context("the plan does not end")?)?;
    Ok(Night {
        times: [Fleet::bound, Fleet::bound_with_room, Fleet::tight_bound]
            .map(|bound| f64::from(seconds) / f64::from(bound(fleet, at_once))),
        evictions_a_pod: f64::from(u32::try_from(evictions)?) / f64::from(fleet.pods()),
        without_room: forecast.no_room_for.len(),
        failed: forecast.blocked_nodes(),
    })
}
