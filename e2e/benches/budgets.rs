//! Measures the CPU time of `kubectl drainplan budgets -A`, next to that of `kubectl get` for the same objects, and the
//! memory of `dump`, next to that of `budgets -A`.
//!
//! Uses 10,000 pods, or as many as the argument says, with owners and budgets on a real server. Fails when `budgets -A` needs more
//! than half of the time of `kubectl get`, or `dump` more than one and a half times the memory of `budgets -A`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use harness::large::load;
use harness::large::objects;
use load::Etcd;

const NODES: usize = 5_000;
const DEFAULT_PODS: usize = 10_000;
/// Number of runs of each command. The commands take turns.
const RUNS: usize = 5;
const MAX_RATIO: f64 = 0.5;
const MAX_MEMORY_RATIO: f64 = 1.5;

#[tokio::main]
async fn main() -> ExitCode {
    match measure().await {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

async fn measure() -> Result<bool> {
    let pods = std::env::args().skip(1).find(|word| !word.starts_with('-'));
    let pods =
        pods.map_or(Ok(DEFAULT_PODS), |pods| pods.parse()).context("the argument is no number of pods")?;
    harness::build_programs()?;
    let plugin = harness::program("kubectl-drainplan")?;
    let testbed = Testbed::up()?;
    eprintln!("bench: creating {pods} pods");
    let etcd = Etcd::of(testbed.kubeconfig.parent().context("no directory")?)?;
    etcd.nodes(&(0..NODES).map(objects::node_name).collect::<Vec<String>>(), "workers").await?;
    etcd.pods(NODES, pods, |_| {}).await?;
    let budgets = peak_of(testbed.command(&plugin, ["budgets", "-A"]))?;
    let dump = peak_of(testbed.command(&plugin, ["dump"]))?;
    let times = f64::from(dump) / f64::from(budgets);
    let is_small = times <= MAX_MEMORY_RATIO;
    println!(
        "peak memory on {pods} pods: dump {dump} KiB, budgets -A {budgets} KiB, {times:.2} times, at most {MAX_MEMORY_RATIO}: {}",
        verdict(is_small)
    );
    let (mut ours, mut theirs) = (0, 0);
    for _ in 0..RUNS {
        theirs += ticks_of(testbed.kubectl(["get", "pods,pdb,rs,sts", "-A", "-o", "json"]))?;
        ours += ticks_of(testbed.command(&plugin, ["budgets", "-A", "-o", "json"]))?;
    }
    let times = f64::from(ours) / f64::from(theirs);
    let holds = times <= MAX_RATIO;
    println!(
        "user and system time on {pods} pods, {RUNS} runs: budgets -A {ours} ticks, kubectl get {theirs} ticks, \
         {times:.2} times, at most {MAX_RATIO}: {}",
        verdict(holds)
    );
    Ok(holds && is_small)
}

fn verdict(holds: bool) -> &'static str {
    if holds { "holds" } else { "DOES NOT HOLD" }
}

/// Returns the most resident memory of a command, in KiB. Linux shows that only while the process runs.
fn peak_of(mut command: Command) -> Result<u32> {
    let mut child = command.stdout(Stdio::null()).spawn().with_context(|| format!("run {command:?}"))?;
    let mut peak = None;
    loop {
        let status = fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap_or_default();
        let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        peak = line.and_then(|line| line.trim().trim_end_matches(" kB").parse().ok()).or(peak);
        if let Some(status) = child.try_wait()? {
            ensure!(matches!(status.code(), Some(0 | 3)), "{command:?}: {status}");
            return peak.context("no VmHWM");
        }
        std::thread::sleep(Duration::from_millis(2));
    }
}

/// Returns the user and system time of a command, in clock ticks.
fn ticks_of(mut command: Command) -> Result<u32> {
    let before = children_ticks()?;
    let status = command.stdout(Stdio::null()).status().with_context(|| format!("run {command:?}"))?;
    // Exit code 3 means that a budget blocks.
    ensure!(matches!(status.code(), Some(0 | 3)), "{command:?}: {status}");
    Ok(children_ticks()? - before)
}

/// Returns the CPU time of all ended child processes (`man proc`: cutime, cstime).
fn children_ticks() -> Result<u32> {
    let stat = fs::read_to_string("/proc/self/stat").context("read /proc/self/stat")?;
    let (_, after_name) = stat.rsplit_once(')').context("no name in /proc/self/stat")?;
    let fields: Vec<&str> = after_name.split_whitespace().collect();
    let field =
        |at: usize| fields.get(at).and_then(|field| field.parse::<u32>().ok()).context("no number in stat");
    Ok(field(13)? + field(14)?)
}

/// A control plane without controllers. It is removed when this is dropped.
struct Testbed {
    name: String,
    kubeconfig: PathBuf,
    bin: PathBuf,
}

impl Testbed {
    fn up() -> Result<Self> {
        let name = format!("bench-{}", std::process::id());
        let output = run(&["up", &name, "--no-controller-manager", "--no-scheduler", "--no-kwok"])?;
        let kubeconfig = output.lines().last().context("testbed up printed no kubeconfig")?.trim().into();
        Ok(Self { bin: run(&["bin"])?.trim().into(), name, kubeconfig })
    }
    fn command<const N: usize>(&self, program: &Path, arguments: [&str; N]) -> Command {
        let mut command = Command::new(program);
        command.args(arguments).arg("--kubeconfig").arg(&self.kubeconfig);
        command
    }
    fn kubectl<const N: usize>(&self, arguments: [&str; N]) -> Command {
        self.command(&self.bin.join("kubectl"), arguments)
    }
}

impl Drop for Testbed {
    fn drop(&mut self) {
        if let Err(error) = run(&["down", &self.name]) {
            eprintln!("bench: {error:#}");
        }
    }
}

fn run(arguments: &[&str]) -> Result<String> {
    let output = Command::new(harness::in_repository("e2e/testbed"))
        .args(arguments)
        .env("TESTBED_OWNER", std::process::id().to_string())
        .stderr(Stdio::inherit())
        .output()
        .context("run e2e/testbed")?;
    if !output.status.success() {
        bail!("e2e/testbed {} failed: {}", arguments.join(" "), output.status);
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}
