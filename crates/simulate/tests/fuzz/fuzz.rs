//! Runs scenarios until enough steps are done or an invariant is violated.

use std::collections::BTreeMap;
use std::time::Instant;

use super::run::{Run, run, run_traced, run_without_caches};
use super::scenario::Scenario;
use super::shrink::shrink;
use super::verdict::Violation;
use super::{draw, endless, quiet, rare, twin};

/// Maximum number of printed events.
const MAX_EVENTS: usize = 200;

/// The results so far.
pub struct Fuzz {
    begun: Instant,
    pub steps: u64,
    scenarios: BTreeMap<&'static str, u64>,
    census: BTreeMap<String, u64>,
    seen: BTreeMap<String, u64>,
    /// Durations of undisturbed plans, relative to the shortest time that the budgets allow.
    paces: Vec<f64>,
}

impl Default for Fuzz {
    fn default() -> Self {
        Self {
            begun: Instant::now(),
            steps: 0,
            scenarios: BTreeMap::new(),
            census: BTreeMap::new(),
            seen: BTreeMap::new(),
            paces: Vec::new(),
        }
    }
}

/// A violated invariant and its scenario.
pub struct Failure {
    pub seed: u64,
    scenario: Scenario,
    pub violation: Violation,
    try_out: fn(&Scenario) -> (Run, Option<Violation>),
}

impl Fuzz {
    /// Runs scenarios from a seed on, until so many steps are done in all.
    pub fn run(&mut self, steps: u64, first: u64) -> Option<Failure> {
        let mut seed = first;
        while self.steps < steps {
            let failure = match seed % 8 {
                0 => self.quiet(seed),
                1 => self.twins(seed),
                2 => self.twice(seed),
                3 if seed % 16 == 3 => {
                    self.faulty("with faults that never stop", seed, endless::scenario(seed))
                }
                3 if seed % 32 == 11 => self.faulty("with rare cases", seed, rare::scenario(seed)),
                4 => self.faulty("with agents and commands", seed, super::shared_nodes::scenario(seed)),
                _ => self.faulty("with faults", seed, draw::scenario(seed)),
            };
            if failure.is_some() {
                return failure;
            }
            seed += 1;
        }
        None
    }

    fn faulty(&mut self, kind: &'static str, seed: u64, scenario: Scenario) -> Option<Failure> {
        let try_out = |scenario: &Scenario| {
            let run = run(scenario);
            let violation = run.violation.clone();
            (run, violation)
        };
        self.one(kind, seed, scenario, try_out)
    }

    /// Runs a scenario twice. Both runs must be the same, although maps have a random order and the second one reuses nothing
    /// from one decision to the next.
    fn twice(&mut self, seed: u64) -> Option<Failure> {
        let try_out = |scenario: &Scenario| {
            let (first, second) = (run(scenario), run_without_caches(scenario));
            let differs = first.violation.is_none() && first.digest != second.digest;
            let different = differs.then(|| Violation {
                invariant: "two runs of a scenario are equal",
                message: format!("it took {} steps, then {}", first.steps, second.steps),
                at: second.world.now(),
                step: second.steps,
            });
            let violation = first.violation.clone().or(different);
            (first, violation)
        };
        self.one("with faults, twice", seed, draw::scenario(seed), try_out)
    }

    fn quiet(&mut self, seed: u64) -> Option<Failure> {
        let scenario = quiet::scenario(seed);
        let pace = quiet::pace(&scenario);
        if pace.least.as_secs() > 1 {
            self.paces.push(pace.took.as_secs_f64() / pace.least.as_secs_f64());
        }
        self.one("quiet", seed, scenario, |scenario| {
            let pace = quiet::pace(scenario);
            (pace.run, pace.violation)
        })
    }

    fn twins(&mut self, seed: u64) -> Option<Failure> {
        self.one("with crashes, against the same without", seed, twin::disturbed(seed), twin::compare)
    }

    fn one(
        &mut self,
        kind: &'static str,
        seed: u64,
        scenario: Scenario,
        try_out: fn(&Scenario) -> (Run, Option<Violation>),
    ) -> Option<Failure> {
        let (run, violation) = try_out(&scenario);
        self.steps += run.steps;
        *self.scenarios.entry(kind).or_default() += 1;
        for (into, from) in [(&mut self.census, run.census), (&mut self.seen, run.seen)] {
            for (what, count) in from {
                *into.entry(what).or_default() += count;
            }
        }
        violation.map(|violation| Failure { seed, scenario, violation, try_out })
    }

    /// Prints the results.
    pub fn report(&mut self) {
        println!("\nfaults injected");
        print(&self.census);
        println!("\nseen");
        print(&self.seen);
        let scenarios: Vec<String> =
            self.scenarios.iter().map(|(kind, count)| format!("{count} {kind}")).collect();
        self.paces.sort_by(f64::total_cmp);
        if let (Some(median), Some(most)) = (self.paces.get(self.paces.len() / 2), self.paces.last()) {
            println!(
                "\nquiet plans took {median:.3} × what their budgets require (median), {most:.3} × at most"
            );
        }
        let seconds = self.begun.elapsed().as_secs_f64();
        println!("\n{} steps in {seconds:.1} s; scenarios: {}", self.steps, scenarios.join(", "));
    }
}

fn print(counts: &BTreeMap<String, u64>) {
    for (what, count) in counts {
        println!("{count:>9}  {what}");
    }
}

impl Failure {
    /// Describes the smallest scenario that fails in the same way, its events, and the command to repeat it.
    pub fn explain(&self) -> String {
        let invariant = self.violation.invariant;
        let fails = |scenario: &Scenario| {
            (self.try_out)(scenario).1.is_some_and(|violation| violation.invariant == invariant)
        };
        let smallest = shrink(&self.scenario, fails);
        let trace = run_traced(&smallest).trace;
        let skip = trace.len().saturating_sub(MAX_EVENTS);
        let (_, violation) = (self.try_out)(&smallest);
        let violation = violation.as_ref().unwrap_or(&self.violation);
        format!(
            "\n{}\n\n{}\n\nFAILED {violation}\nfound with {}, made smaller: {}; again: make simulate NAME=fuzz STEPS=1 SEED={}",
            trace[skip..].join("\n"),
            smallest.describe(),
            self.scenario.size(),
            smallest.size(),
            self.seed
        )
    }
}
