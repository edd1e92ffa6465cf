//! Checks the outlooks of waiting pods: WillClear, MayClear and NeverClears must come true.
//!
//! A random cluster with many faults gets a message about every pod. Then all faults end, no configuration changes,
//! and nobody evicts a pod for 20 minutes. A pod with NeverClears must be refused after every event until the end. A
//! pod with another outlook must become evictable. At the end only configuration can hold a pod, and its message must
//! say so.

mod draw;
mod judge;

use std::collections::HashSet;

use drainplan_simulate::simulate::World;
pub use draw::Scenario;
use jiff::Timestamp;
use judge::{Confused, Look, Said, Watch};

use super::run::{START, later};

/// The results so far.
#[derive(Default)]
pub struct Outlooks {
    clusters: u64,
    said: Said,
}

/// A cluster with a wrong outlook.
pub struct Failure {
    pub seed: u64,
    pub scenario: Scenario,
    pub confused: Confused,
}

impl Outlooks {
    /// Checks so many clusters, from a seed on.
    pub fn run(&mut self, clusters: u64, first: u64) -> Option<Failure> {
        for seed in first..first + clusters {
            let scenario = draw::scenario(seed);
            let (said, confused) = try_out(&scenario);
            self.clusters += 1;
            for (what, count) in said {
                *self.said.entry(what).or_default() += count;
            }
            if let Some(confused) = confused {
                return Some(Failure { seed, scenario, confused });
            }
        }
        None
    }

    #[cfg(feature = "planted")]
    /// Returns the number of checked clusters.
    pub fn clusters(&self) -> u64 {
        self.clusters
    }

    /// Prints the number of messages by reason and outlook.
    pub fn report(&self) {
        println!("\nsaid of pods of {} clusters in which things were out of order", self.clusters);
        for ((reason, outlook), count) in &self.said {
            println!("{count:>9}  {reason} {outlook:?}");
        }
    }
}

/// Runs one cluster to its end.
fn try_out(scenario: &Scenario) -> (Said, Option<Confused>) {
    let mut world = scenario.world();
    let mut watch = Watch::new(scenario.policy.clone());
    let asked = later(START, scenario.asked);
    // The controller learns what lasts from repeated observations.
    let mut at = START;
    while at < asked {
        world.run(at);
        watch.look(&world);
        at = later(at, draw::LOOKS);
    }
    world.run(asked);
    let looked = watch.look(&world);
    let said = looked.said();
    (said, follow(&mut world, &mut watch, &looked, later(asked, draw::RECOVERY)).err())
}

fn follow(world: &mut World, watch: &mut Watch, asked: &Look, end: Timestamp) -> Result<(), Confused> {
    let mut free = HashSet::new();
    while world.step(end) {
        asked.still_refused(world)?;
        free.extend(asked.free(world).cloned());
    }
    let last = watch.look(world);
    asked.came_true(world, &free)?;
    asked.has_passed(world, &last)?;
    last.is_about_configuration(world)
}

impl Failure {
    /// Describes the smallest such cluster, and the command to repeat it.
    pub fn explain(&self) -> String {
        let rule = self.confused.rule;
        let confuses =
            |scenario: &Scenario| try_out(scenario).1.is_some_and(|confused| confused.rule == rule);
        let smallest = self.scenario.shrunk(confuses);
        let confused = try_out(&smallest).1.unwrap_or_else(|| self.confused.clone());
        format!(
            "\n{smallest}\n\nFAILED {confused}\nagain: make simulate NAME=outlooks CLUSTERS=1 SEED={}",
            self.seed
        )
    }
}
