//! Fuzz tests: random clusters, plans and faults in the simulation. Checks all invariants after every step.
//!
//! `make fuzz [STEPS=…] [SEED=…]`; `make outlooks [CLUSTERS=…] [SEED=…]` checks the outlooks of waiting pods. A step
//! is one delivered event or one finished action. A failure prints its seed and the smallest scenario that still
//! fails. The same seed fails again.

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
mod maintenance;
mod operators;
mod outages;
mod outlook;
mod overnight;
#[cfg(feature = "planted")]
mod planted;
mod quiet;
mod rare;
mod results;
mod run;
mod scenario;
mod shared_nodes;
mod shrink;
mod signals;
mod spec;
mod surges;
mod twin;
mod year;

use std::hash::{BuildHasher as _, Hasher as _, RandomState};
use std::process::ExitCode;

use fuzz::Fuzz;
use outlook::Outlooks;

/// A run with so many steps must have tested each rule.
const LONG_RUN: u64 = 1_000_000;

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
    let is_covered = report(&coverage::table(&invariants::all_rules(), is_long)) == ExitCode::SUCCESS;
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

fn report(result: &Result<String, String>) -> ExitCode {
    println!("{}", result.as_ref().unwrap_or_else(|failure| failure));
    if result.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn main() -> ExitCode {
    #[cfg(feature = "planted")]
    if let Ok(which) = std::env::var("PLANTED") {
        return if planted::are_noticed(&which) { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    let seed = number("SEED").unwrap_or_else(random);
    if let Some(years) = number("YEARS") {
        return report(&year::run(seed, years, number("WEEKS").unwrap_or(52)));
    }
    if let Some(days) = number("INCIDENTS") {
        return report(&incidents::run(seed, days));
    }
    if let Some(clusters) = number("BESIDE_KUBECTL") {
        return report(&kubectl::compare(seed, clusters));
    }
    if let Some(clusters) = number("IMPACTS") {
        return report(&impacts::compare(seed, clusters));
    }
    if let Some(clusters) = number("OUTAGES") {
        return report(&outages::run(seed, clusters));
    }
    // Runs both parts, unless the environment selects one.
    let (steps, clusters) = match (number("STEPS"), number("CLUSTERS")) {
        (None, None) => (Some(50_000), Some(500)),
        asked => asked,
    };
    let holds = steps.is_none_or(invariants_hold);
    let agrees = clusters.is_none_or(outlooks);
    if holds && agrees { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
