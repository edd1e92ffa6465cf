//! Forecasts the reboot of fleets, by name and in the fastest order.

use std::ops::ControlFlow;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan::cluster::{Cluster, Files};
use drainplan::forecast::{self, Assumptions, Question};
use drainplan::planner::Settings;
use drainplan::simulate::TraceEvent;
use serde_json::json;

use super::fleet::{Fleet, REBOOT, STOP, Shape};
use super::objects::{self, NOW};

const SEEDS: u64 = 3;
/// The percentage of the nodes that may be in progress, and the goal for time ÷ bound in the mixed fleet.
const GOALS: [(u32, f64); 4] = [(5, 1.10), (10, 1.10), (20, 1.30), (50, 1.30)];
/// A row with 250 nodes at once takes more than ten minutes.
const MOST_AT_ONCE: u32 = 100;
/// The goal for the evictions of a pod in that fleet, with this percentage.
const EVICTIONS: (u32, f64) = (20, 1.3);

/// One reboot of all nodes.
struct Night {
    /// Its time ÷ the bound.
    time: f64,
    evictions_a_pod: f64,
    /// Workloads with pods that found no node for a while.
    without_room: usize,
    failed: usize,
}

/// Prints the table. Returns whether the goals hold.
pub fn compare(shapes: &[&Shape], first_seed: u64) -> Result<bool> {
    println!(
        "| fleet | nodes at once | `ByName`: time ÷ bound | without room | `Fastest`: time ÷ bound | without room | evictions a pod |"
    );
    println!("| --- | --- | --- | --- | --- | --- | --- |");
    let mut missed = Vec::new();
    for shape in shapes {
        let fleets =
            (0..SEEDS).map(|more| load(shape, first_seed.wrapping_add(more))).collect::<Result<Vec<_>>>()?;
        for (percent, goal) in
            GOALS.into_iter().filter(|(percent, _)| shape.nodes * percent / 100 <= MOST_AT_ONCE)
        {
            let at_once = shape.nodes * percent / 100;
            let nights = |order| -> Result<Vec<Night>> {
                fleets.iter().map(|(fleet, cluster)| night(fleet, cluster, at_once, order)).collect()
            };
            let (by_name, fastest) = (nights("ByName")?, nights("Fastest")?);
            let evictions = fastest.iter().map(|night| night.evictions_a_pod).fold(0.0, f64::max);
            println!(
                "| {} | {at_once} | {} | {} | {evictions:.2} |",
                shape.name,
                cells(&by_name),
                cells(&fastest)
            );
            let is_slow = fastest.iter().any(|night| night.time > goal);
            let is_wasteful = percent == EVICTIONS.0 && evictions > EVICTIONS.1;
            let is_harmful = fastest.iter().any(|night| night.without_room + night.failed > 0);
            if is_harmful || (shape.name == "mixed" && (is_slow || is_wasteful)) {
                missed.push(format!("{} at {at_once}", shape.name));
            }
        }
    }
    println!(
        "\n{}",
        if missed.is_empty() {
            "All goals hold.".to_owned()
        } else {
            format!("MISSED: {}", missed.join(", "))
        }
    );
    Ok(missed.is_empty())
}

/// Returns the time of each seed, and the worst harm.
fn cells(nights: &[Night]) -> String {
    let times: Vec<String> = nights.iter().map(|night| format!("{:.2}", night.time)).collect();
    let most = |of: fn(&Night) -> usize| nights.iter().map(of).max().unwrap_or(0);
    let failed = Some(most(|night| night.failed)).filter(|failed| *failed > 0);
    let failed = failed.map(|failed| format!(", {failed} failed")).unwrap_or_default();
    format!("{}{failed} | {}", times.join(" "), most(|night| night.without_room))
}

fn load(shape: &Shape, seed: u64) -> Result<(Fleet, Cluster)> {
    let (fleet, mut files) = (Fleet::draw(shape, seed), Files::default());
    for object in objects::of(&fleet, seed) {
        files.add_text("fleet.json", &object.to_string())?;
    }
    let (cluster, notes) = files.finish();
    ensure!(notes.skipped.is_empty(), "{:?}", notes.skipped);
    Ok((fleet, cluster))
}

fn night(fleet: &Fleet, cluster: &Cluster, at_once: u32, order: &str) -> Result<Night> {
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "reboot", "uid": "reboot", "generation": 1, "creationTimestamp": NOW},
        "spec": {"nodes": {"selector": {"matchLabels": {"pool": "fleet"}}}, "afterDrain": {"waitFor": "Reboot"},
            "pace": {"maxConcurrentNodes": at_once, "order": order}}});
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
        time: f64::from(seconds) / f64::from(fleet.bound(at_once)),
        evictions_a_pod: f64::from(u32::try_from(evictions)?) / f64::from(fleet.pods()),
        without_room: forecast.no_room_for.len(),
        failed: forecast.blocked_nodes(),
    })
}
