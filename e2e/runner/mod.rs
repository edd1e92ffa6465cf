//! Runs tests on a pool of control planes, the longest first, with the options and the output of `cargo test`.

mod arguments;
mod durations;
mod pool;
mod test;
mod tiers;

use std::cmp::Reverse;
use std::panic::AssertUnwindSafe;
use std::process::ExitCode;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use anyhow::{Result, anyhow, ensure};
use arguments::CommandLine;
use durations::Durations;
use futures::FutureExt as _;
use harness::schedule::Need;
use harness::unless_interrupted;
use libtest_mimic::Trial;
use pool::Pool;
pub use pool::Seat;
pub use test::Test;
use tokio::sync::{oneshot, watch};

/// Runs the tests that the command line selects.
pub fn run(mut tests: Vec<Test>) -> Result<ExitCode> {
    tiers::mark(&mut tests)?;
    let command_line = CommandLine::read(&tests)?;
    let durations = Durations::of(tests.iter().map(|test| test.name.as_str()))?;
    tests.retain(|test| command_line.runs(test));
    ensure!(!tests.is_empty(), "no test is selected; slow cases run with --slow, and the others without it");
    harness::build_programs()?;
    tests.sort_by_key(|test| Reverse(durations.seconds(&test.name)));

    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let needs: Vec<Need> = tests.iter().map(|test| test.need).collect();
    let (pool, seats) = Pool::new(command_line.planes(), &needs);
    let suite = Arc::new(Suite {
        pool,
        durations,
        left: watch::Sender::new(tests.len()),
        failures: Mutex::default(),
    });

    let trial = |(test, seat): (Test, _)| {
        let (suite, runtime) = (Arc::clone(&suite), runtime.handle().clone());
        Trial::test(test.name.clone(), move || runtime.block_on(suite.run(test, seat)).map_err(failed))
    };
    let mut trials: Vec<Trial> = tests.into_iter().zip(seats).map(trial).collect();
    if needs.iter().any(|need| *need != Need::Own) {
        let (suite, runtime, all) = (Arc::clone(&suite), runtime.handle().clone(), command_line.runs_all());
        let check = move || runtime.block_on(suite.check_gitops(all)).map_err(failed);
        trials.push(Trial::test("gitops_tools_agree", check));
    }
    let conclusion = libtest_mimic::run(&command_line.for_all_of(trials.len()), trials);
    // The end of a long log may be all that a reader gets.
    for failure in suite.failures.lock().unwrap_or_else(PoisonError::into_inner).iter() {
        println!("{failure}");
    }
    if conclusion.num_passed > 0 {
        suite.durations.save()?;
    }
    Ok(conclusion.exit_code())
}

#[allow(clippy::needless_pass_by_value, reason = "for map_err")]
fn failed(error: anyhow::Error) -> libtest_mimic::Failed {
    format!("{error:#}").into()
}

/// Everything that the tests of a run have in common.
struct Suite {
    pool: Pool,
    durations: Durations,
    /// Number of tests that have not ended.
    left: watch::Sender<usize>,
    /// The name of each failed test, with the beginning of its error.
    failures: Mutex<Vec<String>>,
}

impl Suite {
    /// Runs a test when its seat arrives.
    async fn run(&self, test: Test, seat: oneshot::Receiver<Seat>) -> Result<()> {
        let name = test.name.clone();
        let result = match unless_interrupted(async { Ok(seat.await?) }).await {
            Ok(seat) => {
                let result = unless_interrupted(self.run_on(test, &seat)).await;
                self.pool.give_back(seat, result).await
            }
            Err(interrupted) => Err(interrupted),
        };
        if let Err(error) = &result {
            let why: String =
                format!("{error:#}").chars().take_while(|char| *char != '\n').take(500).collect();
            self.failures
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .push(format!("{name} failed: {why}"));
        }
        self.left.send_modify(|left| *left -= 1);
        result
    }

    async fn run_on(&self, test: Test, seat: &Seat) -> Result<()> {
        // The start of a control plane counts only for a test that always needs a new one.
        if test.need != Need::Own {
            seat.installation().await?;
        }
        let began = Instant::now();
        AssertUnwindSafe((test.run)(seat))
            .catch_unwind()
            .await
            .map_err(|_| anyhow!("the test panicked"))??;
        self.durations.measured(&test.name, began.elapsed());
        Ok(())
    }

    /// Checks that kstatus and Argo CD agree on every status of every recorded plan. A few selected tests may have none.
    async fn check_gitops(&self, expects_plans: bool) -> Result<()> {
        self.left.subscribe().wait_for(|left| *left == 0).await?;
        ensure!(!(expects_plans && self.pool.gitops.is_empty()), "no plan was seen");
        println!("{}", self.pool.gitops.judge()?);
        Ok(())
    }
}
