//! A search of all interleavings of the real planner, the agent's real decision, a command and a person.
//!
//! `make search [DISTURBANCES=2] [ONLY=word]` checks the promises of the manual, and prints the shortest way to break one.
//! `docs/development/testing.md` says what the search does not cover.

#![allow(clippy::expect_used, clippy::indexing_slicing, reason = "what must be there in a test may end it")]
#![allow(
    clippy::disallowed_macros,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "a program reads variables and prints"
)]

mod actions;
#[allow(dead_code, reason = "the fuzzer uses the rest")]
#[path = "../fuzz/coverage.rs"]
mod coverage;
mod decisions;
mod moves;
#[cfg(feature = "planted")]
mod planted;
mod promises;
mod restarts;
mod search;
mod setups;
mod state;

use std::process::ExitCode;

fn main() -> ExitCode {
    let variable = |name| std::env::var(name).ok().filter(|text| !text.is_empty());
    #[cfg(feature = "planted")]
    if variable("PLANTED").is_some() {
        return if planted::are_found() { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    let disturbances =
        variable("DISTURBANCES").map_or(1, |text| text.parse().expect("a number in DISTURBANCES"));
    let is_chosen = |name: &str| name.contains(&variable("ONLY").unwrap_or_default());
    let (mut exit, mut searched) = (ExitCode::SUCCESS, 0);
    let mut report = |name: &str, disturbances: u8, result: Result<usize, String>| {
        searched += 1;
        match result {
            Ok(states) => println!(
                "{name:<34} {states:>9} states keep the promises (disturbances: up to {disturbances})"
            ),
            Err(way) => {
                println!("{name}: {way}");
                exit = ExitCode::FAILURE;
            }
        }
    };
    for setup in moves::SETUPS.into_iter().filter(|setup| is_chosen(setup.name)) {
        report(setup.name, disturbances, moves::search(setup, disturbances));
    }
    if is_chosen(restarts::NAME) {
        report(restarts::NAME, disturbances, restarts::search(disturbances));
    }
    for setup in setups::all().into_iter().filter(|setup| is_chosen(setup.name)) {
        let (name, disturbances) = (setup.name, setup.kind.disturbances(disturbances));
        report(name, disturbances, search::run(setup, disturbances));
    }
    assert!(
        searched > 0,
        "ONLY matches no name in setups.rs, moves.rs or restarts.rs of crates/simulate/tests/search"
    );
    let rules = coverage::table(promises::RULES, variable("ONLY").is_none());
    println!("{}", rules.as_ref().unwrap_or_else(|failure| failure));
    if rules.is_ok() { exit } else { ExitCode::FAILURE }
}
