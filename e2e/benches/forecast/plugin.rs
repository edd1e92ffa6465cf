//! Builds the plugin as the README installs it, and runs it on dumps.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use harness::mixed::Mixed;
use serde_json::Value;

/// How often the memory of the plugin is read.
const SAMPLE: Duration = Duration::from_millis(50);

#[derive(Default)]
pub struct Outcome {
    /// The JSON that the command has printed, if any.
    pub answer: Value,
    /// Whether its exit status reports a problem of the cluster.
    pub has_found: bool,
    /// Its largest memory.
    pub gigabytes: f64,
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

/// Writes the dump of a cluster, and returns its path.
pub fn write(cluster: &Mixed) -> Result<PathBuf> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("mixed.json");
    std::fs::write(&path, cluster.dump())?;
    Ok(path)
}

/// Runs a command on a dump.
pub fn run(plugin: &Path, arguments: &[&str], dump: &Path) -> Result<Outcome> {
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
    Ok(Outcome { answer, has_found: !status.success(), gigabytes })
}
