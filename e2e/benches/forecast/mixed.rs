//! The forecast of mixed clusters beside the time in which `budgets -A` reads them, with the plugin as the README installs it.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan::forecast::upgrade::Provider;
use harness::mixed::Mixed;
use serde_json::Value;

use super::cpu::{compare, least_time};

const MAX_BESIDE_READING: f64 = 20.0;
const MAX_FOR_OTHER_SHAPES: f64 = 60.0;
const MAX_FOR_TEN_TIMES_THE_NODES: f64 = 15.0;
const MAX_GIGABYTES: f64 = 2.0;
/// How often the memory of the plugin is read.
const SAMPLE: Duration = Duration::from_millis(50);

/// The CPU seconds of one forecast, and those of the reading.
struct Cost {
    seconds: f64,
    reading: f64,
    gigabytes: f64,
}

/// Builds the plugin, and returns its path.
pub fn install() -> Result<PathBuf> {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().context("no directory of builds")?;
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args([
        "build",
        "--quiet",
        "--locked",
        "--profile",
        "quick",
        "--bin",
        "kubectl-drainplan",
        "--target-dir",
    ]);
    let status = cargo.arg(target).current_dir(harness::in_repository("")).status()?;
    ensure!(status.success(), "cannot build the plugin");
    Ok(target.join("quick/kubectl-drainplan"))
}

pub fn measure(plugin: &Path, largest: usize) -> Result<bool> {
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
    cost(plugin, "a plan, 100 nodes", &Mixed::usual(Provider::Eks, 100), &["-l", "kubernetes.io/hostname"])?;
    Ok(holds)
}

fn cost(plugin: &Path, what: &str, cluster: &Mixed, flags: &[&str]) -> Result<Cost> {
    let dump = write(cluster)?;
    let repeats = u32::try_from(1_000 / cluster.nodes)?.max(1);
    let reading = least_time(repeats, || run(plugin, &["budgets", "-A"], &dump).map(drop))?;
    let mut last = (Value::Null, 0.0);
    let seconds = least_time(1, || {
        last = run(plugin, &[&["forecast", "-o", "json"], flags].concat(), &dump)?;
        Ok(())
    })?;
    let (answer, gigabytes) = last;
    let effort = answer.get("effort").map_or_default(Value::to_string);
    println!("{what}: {seconds:.2} s, {:.1} times the reading of {reading:.2} s {effort}", seconds / reading);
    Ok(Cost { seconds, reading, gigabytes })
}

/// Writes the dump of a cluster, and returns its path.
pub fn write(cluster: &Mixed) -> Result<PathBuf> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("mixed.json");
    std::fs::write(&path, cluster.dump())?;
    Ok(path)
}

/// Returns the JSON that a command prints, if any, and its largest memory in gigabytes.
pub fn run(plugin: &Path, arguments: &[&str], dump: &Path) -> Result<(Value, f64)> {
    let printed = dump.with_extension("out");
    let mut command = Command::new(plugin);
    command
        .args(arguments)
        .arg("--from")
        .arg(dump)
        .stdout(std::fs::File::create(&printed)?)
        .stderr(Stdio::null());
    let mut child = command.spawn()?;
    let mut gigabytes = 0.0;
    let status = loop {
        if let Some(status) = child.try_wait()? {
            break status;
        }
        let state = std::fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap_or_default();
        let peak = state
            .lines()
            .find_map(|line| line.strip_prefix("VmHWM:")?.trim_end_matches("kB").trim().parse::<f64>().ok());
        gigabytes = peak.map_or(gigabytes, |kilobytes| kilobytes / 1e6);
        std::thread::sleep(SAMPLE);
    };
    ensure!(matches!(status.code(), Some(0 | 3)), "{arguments:?}: {status}");
    let answer = if arguments.contains(&"json") {
        serde_json::from_slice(&std::fs::read(printed)?)?
    } else {
        Value::Null
    };
    Ok((answer, gigabytes))
}
