//! A search of all interleavings of the real planner, the agent's real decision, a command and a person.
//!
//! `make simulate NAME=search` checks the promises of the manual, and prints the shortest way to break one.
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

/// The setups of `make test`. Each takes seconds without optimization.
const SHORT: [&str; 6] = [
    "moves, one helper",
    "two plans reboot a node",
    "weekly reboots and a drain",
    "a Job reboots a node",
    "a failing disk and a reboot",
    "a kernel that does not boot",
];

fn main() -> ExitCode {
    let asked: Vec<String> = std::env::args().skip(1).collect();
    #[cfg(feature = "planted")]
    if asked == ["planted"] {
        return if planted::are_found() { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    if asked == ["--list"] {
        let about = "searches all interleavings of plans, a command, the reboot component and a person";
        println!("{:<15} {about} [DISTURBANCES=1 ONLY=word]", "search");
    }
    if asked.is_empty() || asked.iter().any(|name| name == "search") {
        search_all()
    } else {
        ExitCode::SUCCESS
    }
}

fn search_all() -> ExitCode {
    let variable = |name| std::env::var(name).ok().filter(|text| !text.is_empty());
    let (is_long, only) = (variable("LONG").is_some(), variable("ONLY"));
    let disturbances = match variable("DISTURBANCES") {
        Some(text) => text.parse().expect("a number in DISTURBANCES"),
        None if is_long => 2,
        None => 1,
    };
    let is_chosen = |name: &str| match &only {
        Some(word) => name.contains(word),
        None => is_long || SHORT.contains(&name),
    };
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
    let rules = coverage::table(promises::RULES, is_long && only.is_none());
    println!("{}", rules.as_ref().unwrap_or_else(|failure| failure));
    if rules.is_ok() { exit } else { ExitCode::FAILURE }
}
