//! What simulations have found out about the plans, and what they learn from.

use std::time::Duration;

use drainplan_model::api::Problem;
use drainplan_model::cluster::Text;
use foldhash::HashMap;
use jiff::Timestamp;

/// How many workloads are remembered.
const MAX_WORKLOADS: usize = 20_000;
/// How many pods of a workload are remembered. A new version of a workload may stop faster or more slowly.
const MAX_PODS: usize = 8;

/// How a plan will go if nothing changes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ExpectedCourse {
    /// `None` if it does not end.
    pub ends_at: Option<Timestamp>,
    /// Whether it ends in the window in which it starts; `None` without windows.
    pub fits_window: Option<bool>,
    /// The nodes that will not be drained.
    pub blocked: Vec<String>,
    /// The errors that block these nodes, without their messages.
    pub causes: Vec<Problem>,
    /// The generation of the plan that was simulated.
    pub generation: Option<i64>,
    /// Why the plan was not simulated to its end, as a sentence.
    pub declined: Option<String>,
    /// What `pace.order: Fastest` would save, if that was simulated and is worth a hint.
    pub fastest_saves: Option<Saving>,
}

/// How much sooner a run would end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Saving {
    /// The number of the run.
    pub run: i32,
    pub seconds: i64,
    /// The seconds that the run still took at the time of the simulation.
    pub remaining: i64,
}

impl ExpectedCourse {
    /// Creates the course of a plan that has no forecast.
    #[must_use]
    pub fn declined(why: String) -> Self {
        Self { declined: Some(why), ..Self::default() }
    }
}

/// How long the last deleted pods took to stop, by the uid of their workload.
#[derive(Debug, Clone, Default)]
pub struct Terminations(HashMap<Text, Vec<Duration>>);

impl Terminations {
    /// Records that a pod of a workload has stopped.
    pub fn record(&mut self, owner: &Text, took: Duration) {
        if self.0.len() >= MAX_WORKLOADS && !self.0.contains_key(owner) {
            self.0.clear();
        }
        let times = self.0.entry(owner.clone()).or_default();
        times.truncate(MAX_PODS - 1);
        times.insert(0, took);
    }

    /// Returns the mean time of a workload, if pods of it were seen.
    #[must_use]
    pub fn mean(&self, owner: &str) -> Option<Duration> {
        let times = self.0.get(owner)?;
        times.iter().sum::<Duration>().checked_div(times.len().try_into().ok()?)
    }

    /// Returns the longest time of a workload, if pods of it were seen.
    #[must_use]
    pub fn longest(&self, owner: &str) -> Option<Duration> {
        self.0.get(owner)?.iter().max().copied()
    }
}
