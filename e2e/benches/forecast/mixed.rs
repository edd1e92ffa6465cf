//! The forecasts of mixed clusters, beside the time in which `budgets -A` reads them.

use std::path::Path;

use anyhow::Result;
use drainplan_simulate::forecast::upgrade::Provider;
use harness::mixed::Mixed;
use serde_json::Value;

use super::cpu::{compare, least_time};
use super::plugin::{Outcome, run, write};

const MAX_BESIDE_READING: f64 = 20.0;
const MAX_FOR_OTHER_SHAPES: f64 = 60.0;
const MAX_FOR_TEN_TIMES_THE_NODES: f64 = 15.0;
const MAX_GIGABYTES: f64 = 2.0;
/// A plan with a soak of a day beside one without.
const MAX_FOR_IDLE_TIME: f64 = 2.0;

/// The CPU seconds of one forecast, and those of the reading.
struct Cost {
    seconds: f64,
    reading: f64,
    gigabytes: f64,
}

pub fn measure_upgrades(plugin: &Path, largest: usize) -> Result<bool> {
    let mut holds = true;
    for provider in Provider::ALL {
        let name = provider.name();
        let usual = |nodes| Mixed::usual(provider, nodes);
        let mut seconds = Vec::new();
        for nodes in [30, 100, 1_000, 5_000].into_iter().filter(|nodes| *nodes <= largest) {
            let what = format!("{name}, {nodes} nodes");
            let cost = cost(plugin, &what, &usual(nodes), &[])?;
            holds &= nodes < 100
                || compare(
                    &format!("{what}, beside the reading"),
                    cost.seconds / cost.reading,
                    MAX_BESIDE_READING,
                );
            holds &= compare(&format!("{what}, memory beside 1 GB"), cost.gigabytes, MAX_GIGABYTES);
            seconds.push(cost.seconds);
        }
        if let [thirty, hundred, thousand, ..] = seconds[..] {
            holds &= compare(&format!("{name}, 30 nodes beside 100"), thirty / hundred, 1.0);
            holds &= compare(
                &format!("{name}, ten times the nodes"),
                thousand / hundred,
                MAX_FOR_TEN_TIMES_THE_NODES,
            );
        }
        for (shape, cluster) in [
            ("one pod on each node", Mixed { on_each_node: true, ..usual(100) }),
            ("full pools", Mixed { load: 97, ..usual(100) }),
            ("20 pools", Mixed { pools: 20, ..usual(100) }),
            ("many slow PDBs", Mixed { trouble_in: 10, only_slow: true, ..usual(100) }),
        ] {
            let what = format!("{name}, 100 nodes, {shape}");
            let cost = cost(plugin, &what, &cluster, &[])?;
            holds &= compare(&what, cost.seconds / cost.reading, MAX_FOR_OTHER_SHAPES);
        }
    }
    Ok(holds)
}

/// Measures plans over all nodes of a cluster.
pub fn measure_plans(plugin: &Path, largest: usize) -> Result<bool> {
    let all_nodes = ["-l", "kubernetes.io/hostname"];
    for nodes in [100, 1_000].into_iter().filter(|nodes| *nodes <= largest) {
        cost(plugin, &format!("a plan, {nodes} nodes"), &Mixed::usual(Provider::Eks, nodes), &all_nodes)?;
    }
    let without_trouble = Mixed { trouble_in: 0, ..Mixed::usual(Provider::Eks, 100) };
    let [hurried, idle] = ["pace.soak=0s", "pace.soak=24h"].map(|soak| {
        cost(plugin, &format!("a plan with {soak}"), &without_trouble, &[all_nodes, ["--set", soak]].concat())
    });
    Ok(compare("a soak of a day beside none", idle?.seconds / hurried?.seconds, MAX_FOR_IDLE_TIME))
}

fn cost(plugin: &Path, what: &str, cluster: &Mixed, flags: &[&str]) -> Result<Cost> {
    let dump = write(cluster)?;
    let repeats = u32::try_from(1_000 / cluster.nodes)?.max(1);
    let reading = least_time(repeats, || run(plugin, &["budgets", "-A"], &dump).map(drop))?;
    let mut last = Outcome::default();
    let seconds = least_time(1, || {
        last = run(plugin, &[&["forecast", "-o", "json"], flags].concat(), &dump)?;
        Ok(())
    })?;
    let Outcome { answer, gigabytes, .. } = last;
    let effort = answer.get("effort").map_or_default(Value::to_string);
    println!("{what}: {seconds:.2} s, {:.1} times the reading of {reading:.2} s {effort}", seconds / reading);
    Ok(Cost { seconds, reading, gigabytes })
}
