//! The readiness probe. Each container writes its problems into a file, and the kubelet puts what the probe prints into an Event.

use std::fs::Metadata;
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use super::files;
use crate::controller::reboot_agent::shared;

/// The report of the container `machine`, in its state.
pub const MACHINE: &str = "machine";
/// A container hangs if its report is older. That is longer than the deadline of a command.
const STALE: Duration = Duration::from_mins(3);
const MAX_REPORT: u64 = 500;

pub fn run(shared: &Path, state: &Path) -> ExitCode {
    let problems = problems(shared, state);
    for problem in &problems {
        println!("{problem}");
    }
    if problems.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

pub fn problems(shared: &Path, state: &Path) -> Vec<String> {
    let reports = [(state, MACHINE), (shared, shared::PROBLEM)].map(|(directory, name)| {
        fresh_report(&directory.join(name)).unwrap_or_else(|| format!("the container {name} does not report"))
    });
    reports.into_iter().filter(|report| !report.is_empty()).collect()
}

fn fresh_report(path: &Path) -> Option<String> {
    let file = files::open(path).ok()?;
    file.metadata().ok().filter(|file| file.is_file() && age(file) < STALE)?;
    files::beginning(&file, MAX_REPORT).ok()
}

/// Returns the time since a file was written, or zero if the clock has been set back.
pub fn age(file: &Metadata) -> Duration {
    file.modified().ok().and_then(|at| at.elapsed().ok()).unwrap_or_default()
}
