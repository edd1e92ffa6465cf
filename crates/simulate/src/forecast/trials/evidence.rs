//! All that the trials of a pool show. Findings and words follow from it, and run no simulation.
//!
//! A trial that has failed is repeated without each of its assumptions. Those that it cannot do without are the conditions of the failure.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::cluster::BudgetKey;

use super::cases::{self, Cases, Tried};
use super::faster::{self, Faster};
use super::simulator::PoolTrials;
use crate::forecast::courses::causes::{Culprit, Found};
use crate::forecast::courses::limits::Limit;
use crate::forecast::courses::upgrade::Trial;
use crate::simulate::{Doubt, Doubts};

/// For how many culprits of a pool the conditions are sought.
const MAX_EXAMINED: usize = 10;

pub struct Evidence<'q> {
    pub cases: Cases<'q>,
    /// A case that succeeds, although the expected one does not.
    pub best: Option<Tried<'q>>,
    pub doubted: Vec<Doubted<'q>>,
    pub faster: BTreeMap<BudgetKey, Faster>,
}

/// A culprit of a worst case that the expected case does not have.
#[derive(Clone)]
pub struct Doubted<'q> {
    pub culprit: Culprit,
    pub found: Found,
    pub trial: Trial<'q>,
    /// Whether the trial has only the assumptions that the failure needs.
    pub is_examined: bool,
}

impl<'q> Evidence<'q> {
    /// Finds what decides the verdict, and its culprits.
    pub fn of(trials: &PoolTrials<'q>) -> Result<Self, Limit> {
        let cases = Cases::of(trials)?;
        let mut known: BTreeSet<&Culprit> = cases.expected.causes.keys().collect();
        let mut doubted = Vec::new();
        // The trials for single budgets come first, because they show what the order alone can do.
        for (trial, course) in cases.worst.iter().skip(1).chain(cases.worst.first()) {
            for (culprit, found) in course.causes.iter().filter(|(culprit, _)| known.insert(culprit)) {
                let mut trial = trial.clone();
                trial.case.doubts = course.doubts_met;
                doubted.push(Doubted {
                    culprit: culprit.clone(),
                    found: found.clone(),
                    trial,
                    is_examined: false,
                });
            }
        }
        Ok(Self { best: cases::best(trials, &cases.expected)?, cases, doubted, faster: BTreeMap::new() })
    }

    /// Also finds the conditions of the doubts, and the remedies.
    pub fn explained(mut self, trials: &PoolTrials<'q>) -> Self {
        let others = self.doubted.split_off(self.doubted.len().min(MAX_EXAMINED));
        let whole = trials.spare() / 2 / self.doubted.len().max(1);
        let workers = trials.simulator.workers;
        let of_trials = Vec::from_iter(self.doubted.chunk_by(|one, next| one.trial == next.trial));
        let doubted = workers.map(&of_trials, |of_trial| by_order_alone(trials, of_trial)).concat();
        let mut doubted = workers.map(&doubted, |it| it.clone().examined(trials, whole));
        doubted.extend(others);
        Self { doubted, faster: faster::search(trials, &self.cases), ..self }
    }
}

/// Repeats the partial trial of these culprits with no other doubt than the order. Most failures need no more.
fn by_order_alone<'q>(trials: &PoolTrials<'q>, doubted: &[Doubted<'q>]) -> Vec<Doubted<'q>> {
    let mut doubted = doubted.to_vec();
    let Some(mut trial) = doubted.first().map(|first| first.trial.clone()) else { return doubted };
    let others = Vec::from_iter(trial.case.doubts.without(Doubt::Order).iter());
    if trial.is_whole() || others.len() < 2 {
        return doubted;
    }
    trial.case.doubts = others.into_iter().fold(trial.case.doubts, Doubts::without);
    let mut causes = trials.run(&trial, &[], &|_| false).map_or_default(|course| course.causes);
    for doubted in &mut doubted {
        if let Some(found) = causes.remove(&doubted.culprit) {
            (doubted.trial, doubted.found) = (trial.clone(), found);
        }
    }
    doubted
}

impl<'q> Doubted<'q> {
    /// Takes each assumption out of the trial that the culprit does not need, in at most so many whole upgrades.
    fn examined(mut self, trials: &PoolTrials<'q>, mut whole: usize) -> Self {
        let doubts = Vec::from_iter(self.trial.case.doubts.iter().filter(|doubt| *doubt != Doubt::Order));
        if self.trial.is_whole() && whole < doubts.len() {
            return self;
        }
        let mut attempt = |change: &dyn Fn(&mut Trial<'q>)| {
            let mut trial = self.trial.clone();
            change(&mut trial);
            let shape = |of: &Trial<'_>| (of.case.doubts, of.at_once, of.order.is_some());
            let Some(left) =
                whole.checked_sub(trial.is_whole().into()).filter(|_| shape(&trial) != shape(&self.trial))
            else {
                return;
            };
            whole = left;
            let course = trials.run(&trial, &[], &|causes| causes.contains_key(&self.culprit));
            if let Some(found) = course.ok().and_then(|mut course| course.causes.remove(&self.culprit)) {
                (self.trial, self.found) = (trial, found);
            }
        };
        for doubt in doubts {
            attempt(&|trial| trial.case.doubts = trial.case.doubts.without(doubt));
        }
        attempt(&|trial| {
            (trial.order, trial.watched, trial.only) = (None, None, None);
            trial.case.doubts = trial.case.doubts.without(Doubt::Order);
        });
        attempt(&|trial| trial.at_once = trials.pool.at_once);
        Self { is_examined: true, ..self }
    }
}
