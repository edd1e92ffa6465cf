//! Random clusters, plans and faults in the simulation.
//!
//! `make simulate NAME=year` runs one of the [`SUITES`]. A failure prints its seed, and the same seed fails again.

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

/// A simulation with a judge.
struct Suite {
    name: &'static str,
    about: &'static str,
    /// The variable that sets its size.
    unit: &'static str,
    /// Its size in `make test`, and with `LONG`.
    sizes: (u64, u64),
    /// Runs it with a size, and returns whether it has passed.
    passes: fn(u64) -> bool,
}

const SUITES: &[Suite] = &[
    Suite {
        name: "fuzz",
        about: "checks the invariants after each step of random drains with faults",
        unit: "STEPS",
        sizes: (20_000, LONG_RUN),
        passes: invariants_hold,
    },
    Suite {
        name: "outlooks",
        about: "checks what the controller predicts for waiting pods",
        unit: "CLUSTERS",
        sizes: (150, 20_000),
        passes: outlooks,
    },
    Suite {
        name: "beside-kubectl",
        about: "checks that a plan empties each node that kubectl drain can empty",
        unit: "CLUSTERS",
        sizes: (10, 2_000),
        passes: |clusters| report(&kubectl::compare(seed(), clusters)),
    },
    Suite {
        name: "beside-loop",
        about: "compares the outages of reboots by a plan and by a plain loop",
        unit: "CLUSTERS",
        sizes: (5, 500),
        passes: |clusters| report(&beside_loop::compare(seed(), clusters)),
    },
    Suite {
        name: "karpenter",
        about: "lets a plan say when Karpenter replaces nodes, with good and bad images",
        unit: "CLUSTERS",
        sizes: (5, 500),
        passes: |clusters| report(&rolls::run(seed(), clusters)),
    },
    Suite {
        name: "answers",
        about: "compares what each preview, the status and the Events say with the run",
        unit: "CLUSTERS",
        sizes: (5, 2_000),
        passes: |clusters| report(&answers::run(seed(), clusters)),
    },
    Suite {
        name: "impacts",
        about: "compares the predicted impact of a plan with its run",
        unit: "CLUSTERS",
        sizes: (10, 2_000),
        passes: |clusters| report(&impacts::compare(seed(), clusters)),
    },
    Suite {
        name: "outages",
        about: "checks that no workload loses all its pods for good while replacements fail",
        unit: "CLUSTERS",
        sizes: (10, 2_000),
        passes: |clusters| report(&outages::run(seed(), clusters)),
    },
    Suite {
        name: "losses",
        about: "checks that no way to leave a node loses what nobody has allowed",
        unit: "CLUSTERS",
        sizes: (1, 200),
        passes: |clusters| report(&losses::run(seed(), clusters)),
    },
    Suite {
        name: "moves",
        about: "moves pods for two drainers, beside rollouts, autoscalers and kills",
        unit: "CLUSTERS",
        sizes: (40, 2_000),
        passes: |clusters| report(&moves::run(seed(), clusters)),
    },
    Suite {
        name: "restarts",
        about: "lets two plans and unblock --restart empty one pool",
        unit: "CLUSTERS",
        sizes: (10, 2_000),
        passes: |clusters| report(&restarts::run(seed(), clusters)),
    },
    Suite {
        name: "incidents",
        about: "judges patch days on which one thing goes wrong; ONLY=word chooses that thing",
        unit: "DAYS",
        sizes: (1, 30),
        passes: |days| report(&incidents::run(seed(), days)),
    },
    Suite {
        name: "year",
        about: "lets the shipped plans share a cluster for years of WEEKS=52 weeks, or 8 without LONG",
        unit: "YEARS",
        sizes: (1, 30),
        passes: |years| {
            report(&year::run(seed(), years, number("WEEKS").unwrap_or(if is_long() { 52 } else { 8 })))
        },
    },
];

/// The name of the other test program, which gets the same arguments.
const SEARCH: &str = "search";

impl Suite {
    fn size(&self) -> u64 {
        number(self.unit).unwrap_or(if is_long() { self.sizes.1 } else { self.sizes.0 })
    }
}

fn is_long() -> bool {
    std::env::var_os("LONG").is_some_and(|value| !value.is_empty())
}

fn list() {
    for suite in SUITES {
        println!("{:<15} {} [{}={}]", suite.name, suite.about, suite.unit, suite.size());
    }
}

fn seed() -> u64 {
    number("SEED").unwrap_or_else(random)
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
    let asked: Vec<String> = std::env::args().skip(1).collect();
    if asked == ["--list"] {
        list();
        return ExitCode::SUCCESS;
    }
    #[cfg(feature = "planted")]
    if asked == ["planted"] {
        let are_noticed = planted::are_noticed(&std::env::var("PLANTED").unwrap_or_default());
        return if are_noticed { ExitCode::SUCCESS } else { ExitCode::FAILURE };
    }
    let is_known = |name: &str| name == SEARCH || SUITES.iter().any(|suite| suite.name == name);
    if let Some(unknown) = asked.iter().find(|name| !is_known(name)) {
        eprintln!("there is no simulation {unknown}; make simulate NAME=--list shows all");
        return ExitCode::from(2);
    }
    let mut exit = ExitCode::SUCCESS;
    for suite in SUITES.iter().filter(|suite| asked.is_empty() || asked.iter().any(|it| it == suite.name)) {
        coverage::reset();
        if (suite.passes)(suite.size()) {
            println!("test {} ... ok", suite.name);
        } else {
            println!("test {} ... FAILED", suite.name);
            exit = ExitCode::FAILURE;
        }
    }
    exit
}
