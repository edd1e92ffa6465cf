//! Random clusters, plans and faults in the simulation. `docs/development/testing.md` explains each suite.
//!
//! `cargo test --workspace --test fuzz -- year` runs one of the [`SUITES`], and so does the make target with its name. A failure
//! prints its seed, and the same seed fails again.

#![allow(
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::cast_precision_loss,
    reason = "what must be there in a test may end it, and figures for people need not be exact"
)]
#![allow(
    clippy::disallowed_macros,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "a program reads variables and prints"
)]

mod answers;
mod beside_loop;
mod chance;
mod coverage;
mod draw;
mod endless;
mod fuzz;
mod hooks;
mod impacts;
mod incidents;
mod invariants;
mod kubectl;
mod losses;
mod maintenance;
mod moves;
mod observer;
mod operators;
mod outages;
mod outlook;
mod overnight;
#[cfg(feature = "planted")]
mod planted;
mod promises;
mod quiet;
mod rare;
mod restarts;
mod results;
mod rolls;
mod run;
mod scenario;
mod shared_nodes;
mod shrink;
mod signals;
mod spec;
mod surges;
mod twin;
mod verdict;
mod year;

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::process::ExitCode;

use fuzz::Fuzz;
use outlook::Outlooks;

/// A run with so many steps must have tested each rule.
const LONG_RUN: u64 = 1_000_000;

/// A test. It returns whether it has passed, and a variable changes its size.
type Suite = fn() -> bool;

const SUITES: &[(&str, Suite)] = &[
    ("fuzz", || invariants_hold(number("STEPS").unwrap_or(50_000))),
    ("outlooks", || outlooks(clusters(500))),
    ("beside-kubectl", || report(&kubectl::compare(seed(), clusters(40)))),
    ("beside-loop", || report(&beside_loop::compare(seed(), clusters(20)))),
    ("rolls", || report(&rolls::run(seed(), clusters(60)))),
    ("answers", || report(&answers::run(seed(), clusters(20)))),
    ("impacts", || report(&impacts::compare(seed(), clusters(40)))),
    ("outages", || report(&outages::run(seed(), clusters(40)))),
    ("losses", || report(&losses::run(seed(), clusters(10)))),
    ("moves", || report(&moves::run(seed(), clusters(40)))),
    ("restarts", || report(&restarts::run(seed(), clusters(40)))),
    ("incidents", || report(&incidents::run(seed(), number("DAYS").unwrap_or(1)))),
    ("year", || report(&year::run(seed(), number("YEARS").unwrap_or(1), number("WEEKS").unwrap_or(52)))),
    #[cfg(feature = "planted")]
    ("fuzz-planted", || planted::are_noticed(&std::env::var("PLANTED").unwrap_or_default())),
];

fn seed() -> u64 {
    number("SEED").unwrap_or_else(random)
}

fn clusters(default: u64) -> u64 {
    number("CLUSTERS").unwrap_or(default)
}

/// Returns a number from an environment variable.
fn number(name: &str) -> Option<u64> {
    std::env::var(name).ok().filter(|text| !text.is_empty()).map(|text| text.parse().expect(name))
}

/// Runs from the given seed on. Without one, runs from seed 1 on, then a fifth as much from a random seed, which is
/// printed.
fn by_seeds<Failure>(what: &str, mut run: impl FnMut(u64, bool) -> Option<Failure>) -> Option<Failure> {
    if let Some(seed) = number("SEED") {
        return run(seed, false);
    }
    let random = random();
    println!("{what} from 1 on, then from {random} on");
    run(1, false).or_else(|| run(random, true))
}

/// Checks the outlooks of waiting pods. Returns whether all came true.
fn outlooks(clusters: u64) -> bool {
    let mut outlooks = Outlooks::default();
    let failure = by_seeds("seeds of clusters", |seed, more| {
        outlooks.run(if more { clusters / 5 } else { clusters }, seed)
    });
    outlooks.report();
    if let Some(failure) = &failure {
        println!("{}", failure.explain());
    }
    failure.is_none()
}

/// Checks all invariants for so many steps. Returns whether all hold.
fn invariants_hold(steps: u64) -> bool {
    let mut fuzz = Fuzz::default();
    let failure =
        by_seeds("seeds", |seed, more| fuzz.run(if more { steps + steps / 5 } else { steps }, seed));
    fuzz.report();
    let is_long = steps >= LONG_RUN && failure.is_none();
    let is_covered = report(&coverage::table(&invariants::all_rules(), is_long));
    if let Some(failure) = &failure {
        println!("\nseed {} violates {}", failure.seed, failure.violation);
        println!("looking for a smaller scenario, which may take minutes");
        println!("{}", failure.explain());
    }
    failure.is_none() && is_covered
}

fn random() -> u64 {
    RandomState::new().build_hasher().finish() >> 32
}

fn report(result: &Result<String, String>) -> bool {
    println!("{}", result.as_ref().unwrap_or_else(|failure| failure));
    result.is_ok()
}

fn main() -> ExitCode {
    let all: Vec<&str> = SUITES.iter().map(|(name, _)| *name).collect();
    let asked: Vec<String> = std::env::args().skip(1).collect();
    if let Some(unknown) = asked.iter().find(|name| !all.contains(&name.as_str())) {
        eprintln!("there is no suite {unknown}; the suites are: {}", all.join(" "));
        return ExitCode::from(2);
    }
    let mut exit = ExitCode::SUCCESS;
    for (name, passes) in
        SUITES.iter().filter(|(name, _)| asked.is_empty() || asked.iter().any(|it| it == name))
    {
        coverage::reset();
        if passes() {
            println!("test {name} ... ok");
        } else {
            println!("test {name} ... FAILED");
            exit = ExitCode::FAILURE;
        }
    }
    exit
}
