//! Finds the number with which a slow budget lets its pods go in time.
//!
//! A drain that has moved 2 of 8 pods suggests four times the allowance. If that works, a bisection looks for a smaller one. Each budget
//! does that in its own worst trial, and whole upgrades then confirm all numbers together.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use drainplan_explain::budget;
use drainplan_model::api::words::number;
use drainplan_model::cluster::{BudgetKey, Pdb};

use super::budgets::Unavailable;
use super::cases::Cases;
use super::simulator::PoolTrials;
use crate::forecast::courses::causes::{Cause, Culprit, Slow};
use crate::forecast::courses::upgrade::{Course, Trial};

/// How many numbers a search tries at most, alone and then together.
const MAX_NUMBERS: usize = 7;

/// A change with which no drain waits too long for a budget.
pub struct Faster {
    /// The field to write, such as `maxUnavailable`.
    pub field: &'static str,
    pub value: i32,
    /// How many pods may then be unavailable.
    pub allowance: i32,
    /// The seconds of the longest drain in any case; `None` if some drain still does not end in time for another cause.
    pub longest_drain: Option<i64>,
}

/// What is known about how many pods of a budget must be able to go at once.
#[derive(Clone)]
struct Search<'c> {
    budget: &'c Pdb,
    present: Unavailable,
    too_few: i32,
    enough: Option<i32>,
    /// The number of the next trial.
    next: i32,
    /// The longest drain of its own trial, with the last number that was enough.
    longest_drain: Option<i64>,
    /// Whether another budget has failed in that trial, whose time then says nothing.
    has_other_cause: bool,
}

/// Returns the changes that have worked. The budget of an operator stays as it is.
pub fn search(trials: &PoolTrials<'_>, cases: &Cases<'_>) -> BTreeMap<BudgetKey, Faster> {
    let causes = cases.causes();
    let slow: Vec<Search<'_>> =
        causes.iter().filter_map(|(culprit, found)| Search::of(trials, culprit, &found.cause)).collect();
    // The upgrades in which most of these budgets have failed are repeated.
    let mut whole = Vec::from_iter(cases.worst.iter().filter(|(trial, _)| trial.is_whole()));
    whole.sort_by_cached_key(|(_, course)| {
        Reverse(slow.iter().filter_map(|search| search.cause_in(course)).count())
    });
    whole.truncate((trials.spare() / MAX_NUMBERS).max(1));
    let begun = trials.simulator.workers.map(&slow, |search| match cases.own.get(&search.budget.key()) {
        Some(trial) => search.clone().alone(trials, trial.as_ref()?),
        None => whole.iter().any(|(_, course)| search.cause_in(course).is_some()).then(|| search.clone()),
    });
    let mut searches: Vec<Search<'_>> = begun.into_iter().flatten().collect();
    let has_other_cause = searches.len() < causes.len()
        || !cases.untried.is_empty()
        || searches.iter().any(|search| search.has_other_cause);
    let whole: Vec<Trial<'_>> = whole.into_iter().map(|(trial, _)| trial.clone()).collect();

    let (mut best, mut has_news) = (BTreeMap::new(), !searches.is_empty());
    for _ in 0..trials.spare().clamp(2, MAX_NUMBERS) {
        let budgets: Vec<Pdb> = searches.iter().map(Search::changed).collect();
        let Some(Ok(courses)) = has_news.then(|| trials.run_all(&whole, &budgets)) else { break };
        let cause_of = |search: &Search<'_>| courses.iter().find_map(|course| search.cause_in(course));
        let helped: Vec<&Search<'_>> = searches.iter().filter(|search| cause_of(search).is_none()).collect();
        // Of two attempts that help as many budgets, the later one has the smaller numbers.
        if helped.len() >= best.len() {
            let drains =
                courses.iter().map(Course::longest_drain).chain(helped.iter().map(|it| it.longest_drain));
            let succeeds = !has_other_cause && courses.iter().all(|course| course.causes.is_empty());
            let longest_drain = drains.max().flatten().filter(|_| succeeds);
            let faster = |search: &Search<'_>| {
                let (field, value) = search.present.field(search.budget, search.next);
                (search.budget.key(), Faster { field, value, allowance: search.next, longest_drain })
            };
            best = helped.into_iter().map(faster).collect();
        }
        has_news = false;
        for search in &mut searches {
            has_news |= search.learn(cause_of(search));
        }
    }
    best
}

impl<'c> Search<'c> {
    /// Returns `None` unless the culprit is a slow budget that could allow more.
    fn of(trials: &PoolTrials<'c>, culprit: &Culprit, cause: &Cause) -> Option<Self> {
        let (Culprit::Budget(key), Cause::Slow(_)) = (culprit, cause) else { return None };
        let budget =
            trials.cluster.budget(key).filter(|budget| !budget::seems_operated(trials.cluster, budget))?;
        let present = Unavailable::of(trials.cluster, budget, trials.simulator.question.now)?;
        let mut search = Self {
            budget,
            present,
            too_few: present.allowed,
            enough: None,
            next: present.allowed,
            longest_drain: None,
            has_other_cause: false,
        };
        search.learn(Some(cause)).then_some(search)
    }

    fn changed(&self) -> Pdb {
        self.present.allow(self.budget, self.next).1
    }

    fn cause_in<'k>(&self, course: &'k Course) -> Option<&'k Cause> {
        course.causes.get(&Culprit::Budget(self.budget.key())).map(|found| &found.cause)
    }

    /// Finds the smallest number with which the budget passes its own trial, and goes on with that one.
    fn alone(mut self, trials: &PoolTrials<'_>, trial: &Trial<'_>) -> Option<Self> {
        for _ in 0..MAX_NUMBERS {
            let course = trials.run(trial, &[self.changed()], &|_| false).ok()?;
            let cause = self.cause_in(&course);
            if cause.is_none() {
                (self.longest_drain, self.has_other_cause) =
                    (course.longest_drain(), !course.causes.is_empty());
            }
            if !self.learn(cause) {
                break;
            }
        }
        let next = self.enough?;
        Some(Self { too_few: next - 1, enough: None, next, ..self })
    }

    /// Takes in what has held the budget's pods in a trial, and chooses the next number. Returns whether that is another one.
    fn learn(&mut self, cause: Option<&Cause>) -> bool {
        let tried = self.next;
        if cause.is_some() {
            self.too_few = tried;
            self.enough = self.enough.filter(|enough| *enough > tried);
        } else {
            self.enough = Some(tried);
        }
        self.next = match (self.enough, cause) {
            (Some(enough), _) => enough - (enough - self.too_few) / 2,
            (None, Some(Cause::Slow(slow))) => needed(tried, slow).min(self.present.most).max(tried),
            (None, _) => tried,
        };
        self.next != tried
    }
}

/// Returns the allowance with which all pods would have left in the time in which only some have.
fn needed(allowed: i32, slow: &Slow) -> i32 {
    let allowed = usize::try_from(allowed).unwrap_or(0);
    let needed = (allowed * slow.pods).div_ceil(slow.pods.saturating_sub(slow.left).max(1));
    number(needed.max(allowed + 1))
}
