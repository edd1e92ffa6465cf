//! The tests on real control planes: cases, situations from bug reports, parity and the demo. `README.md` says how to run
//! some of them.

#![allow(clippy::indexing_slicing, reason = "a test fails when something is missing")]

mod cases;
mod parity;
mod runner;
mod scheduler;
mod situations;

use std::process::{Command, ExitCode};

use anyhow::{Result, ensure};
use harness::schedule::Need;
use runner::Test;

fn main() -> Result<ExitCode> {
    harness::enter_repository()?;
    let mut tests = cases::tests()?;
    tests.extend(situations::tests()?);
    // These three create their control planes themselves.
    tests.push(Test::new("parity", Need::Own, |_| Box::pin(parity::run())));
    tests.push(Test::new("demo", Need::Own, |_| Box::pin(demo())));
    tests.push(Test { slow: true, ..Test::new("kube_scheduler", Need::Own, |_| Box::pin(scheduler::run())) });
    runner::run(tests)
}

/// Runs the demo, which compares its results with the expected ones.
async fn demo() -> Result<()> {
    let program = harness::program("examples/demo")?;
    let output =
        tokio::task::spawn_blocking(move || Command::new(program).env_remove("DEMO_KEEP").output()).await??;
    let printed = [output.stdout, output.stderr].concat();
    ensure!(
        output.status.success(),
        "the demo ended with {}:\n{}",
        output.status,
        String::from_utf8_lossy(&printed)
    );
    Ok(())
}
