//! Compares drains by kubectl and by plans with the shortest time that the budgets allow. Each drain has a new control
//! plane.
//!
//! `--controller FILE [--rounds N] [--workload A|B] [--only WORDS] [--record FILE]`: `--only` selects by name,
//! `--record` writes the table to a page. Exits 0 when all bounds hold, 1 when one does not, and 2 after an error.

mod contender;
mod journal;
mod measure;
mod probe;
mod report;
mod workload;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use contender::{ALL, Contender};
use harness::{Audit, Recorder, Testbed, unless_interrupted};
use jiff::Timestamp;
use journal::Journal;
use k8s_openapi::api::core::v1::Pod;
use measure::{Measured, measure};
use report::Rounds;
use workload::Workload;

/// The command line.
struct Arguments {
    controller: PathBuf,
    rounds: usize,
    workloads: Vec<Workload>,
    only: String,
    record: Option<PathBuf>,
}

fn main() -> ExitCode {
    let done = harness::enter_repository().and_then(|()| arguments()).and_then(|arguments| {
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        runtime.block_on(unless_interrupted(run(&arguments)))
    });
    match done {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn arguments() -> Result<Arguments> {
    let mut parsed = Arguments {
        controller: PathBuf::new(),
        rounds: 5,
        workloads: Vec::new(),
        only: String::new(),
        record: None,
    };
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        let mut value = || words.next().with_context(|| format!("{word} wants a value"));
        match word.as_str() {
            "--controller" => parsed.controller = value()?.into(),
            "--rounds" => parsed.rounds = value()?.parse().context("--rounds wants a number")?,
            "--workload" => match value()?.as_str() {
                "A" => parsed.workloads.push(Workload::a()),
                "B" => parsed.workloads.push(Workload::b()),
                other => bail!("there is no workload {other}, there are A and B"),
            },
            "--only" => parsed.only = value()?,
            "--record" => parsed.record = Some(value()?.into()),
            // `cargo bench` adds this argument.
            "--bench" => {}
            other => bail!("{other} is not known"),
        }
    }
    ensure!(parsed.controller.is_file(), "--controller names no program: {}", parsed.controller.display());
    ensure!(ALL.iter().any(|it| it.name().contains(&parsed.only)), "there is no contender {}", parsed.only);
    ensure!(parsed.rounds > 0, "--rounds wants at least 1");
    if parsed.workloads.is_empty() {
        parsed.workloads = vec![Workload::a(), Workload::b()];
    }
    Ok(parsed)
}

/// How long the CPU load of other processes is measured, and how much of it is too much.
const LOOK: Duration = Duration::from_secs(3);
const BUSY: f64 = 0.1;

/// Prints versions, machine and load.
fn say_conditions(journal: &mut Journal) -> Result<()> {
    let git = |arguments: &[&str]| -> Result<String> {
        let output = Command::new("git").args(arguments).current_dir(harness::in_repository("")).output()?;
        Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
    };
    let changed = !git(&["status", "--porcelain"])?.is_empty();
    let cores = std::thread::available_parallelism()?;
    journal.condition(format!(
        "commit {}{}, {}, {cores} cores",
        git(&["rev-parse", "--short", "HEAD"])?,
        if changed { " with changes" } else { "" },
        Timestamp::now().strftime("%Y-%m-%d %H:%M UTC"),
    ));
    let before = cpu_time()?;
    std::thread::sleep(LOOK);
    let after = cpu_time()?;
    let busy = 1.0 - (after.idle - before.idle) / (after.all - before.all);
    if busy > BUSY {
        journal.condition(format!(
            "PROVISIONAL: the machine has other things to do, {:.0} % of it before anything begins",
            busy * 100.0
        ));
    }
    Ok(())
}

struct CpuTime {
    all: f64,
    idle: f64,
}

/// Returns the CPU time of all cores since boot, in ticks (`man proc`: /proc/stat).
fn cpu_time() -> Result<CpuTime> {
    let stat = std::fs::read_to_string("/proc/stat")?;
    let fields: Vec<f64> =
        stat.lines().next().unwrap_or_default().split_whitespace().filter_map(|it| it.parse().ok()).collect();
    let idle = fields.iter().skip(3).take(2).sum();
    // User time includes the time of guests.
    let all: f64 = fields.iter().take(8).sum();
    ensure!(all > 0.0, "no times in /proc/stat");
    Ok(CpuTime { all, idle })
}

async fn run(arguments: &Arguments) -> Result<bool> {
    let mut journal = Journal::default();
    say_conditions(&mut journal)?;
    let mut good = true;
    for workload in &arguments.workloads {
        println!("{}", workload.describe());
        let chosen = ALL.into_iter().filter(|it| it.name().contains(&arguments.only));
        let mut all: Vec<Rounds> =
            chosen.map(|contender| Rounds { contender, measured: Vec::new(), cycles: Vec::new() }).collect();
        for round in 0..arguments.rounds {
            // The order changes from round to round.
            let len = all.len();
            for at in (0..len).map(|place| (place + round) % len) {
                let Some(rounds) = all.get_mut(at) else { continue };
                let (cycle, measured) = once(rounds.contender, workload, &arguments.controller).await?;
                println!(
                    "round {}, {}: {:.1} s, {} accepted, {} refused, cycle {cycle:.2} s",
                    round + 1,
                    rounds.contender.name(),
                    measured.wall,
                    measured.accepted,
                    measured.refused
                );
                rounds.cycles.push(cycle);
                rounds.measured.push(measured);
            }
        }
        let turns = workload.slowest().map_or(0, workload::Service::turns);
        good &= report::print(&mut journal, workload.name, turns, &all);
    }
    if let Some(page) = &arguments.record {
        let rounds = arguments.rounds;
        journal.record(page, &format!("make bench NAME=drain ROUNDS={rounds}"))?;
    }
    Ok(good)
}

/// An environment variable with the directory for the logs of each round.
const LOGS: &str = "BENCH_LOGS";

/// Runs one drain on a new cluster.
async fn once(contender: Contender, workload: &Workload, controller: &Path) -> Result<(f64, Measured)> {
    let testbed = Testbed::up(&format!("bench-{}", std::process::id()), false).await?;
    let client = testbed.client();
    let audit = Audit::new(&testbed.audit_log());
    let namespace = workload.load(&client).await?;
    let slowest = workload.slowest().context("no service has a budget")?;
    let ready = contender.prepare(testbed, controller).await?;
    let cycle = probe::cycle(&client, &audit, slowest).await?;
    let pods: Recorder<Pod> = Recorder::start(namespace.pods(), None).await?;
    workload.open_spares(&client).await?;
    let began = contender.drain(&ready, workload, controller).await?;
    ready.ensure_alive()?;
    if let Some(logs) = std::env::var_os(LOGS) {
        std::fs::copy(ready.testbed().audit_log(), Path::new(&logs).join("audit.log"))?;
    }
    let measured = pods.with(|record| measure(contender, workload, &audit, began, record))?;
    Ok((cycle, measured))
}
