//! Finds the number with which a slow budget lets its pods go in time. Each number is simulated in all cases before it is advised.
//!
//! A drain that has moved 2 of 8 pods suggests four times the allowance. If that works, a bisection looks for a smaller one.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use super::cases::Cases;
use super::causes::{Cause, Causes, Culprit, Slow};
use super::pool::Pool;
use super::simulator::Simulator;
use crate::api::words::number;
use crate::budget;
use crate::cluster::{BudgetKey, Cluster, Pdb};
use crate::forecast::Unavailable;

/// How many trials the search takes at most. Each tries all slow budgets together.
const MAX_TRIALS: usize = 7;

/// A change with which no drain waits too long for a budget.
pub struct Faster {
    /// The field to write, such as `maxUnavailable`.
    pub field: &'static str,
    pub value: i32,
    /// The seconds of the longest drain in any case; `None` if some drain still does not end in time for another cause.
    pub longest_drain: Option<i64>,
}

/// What is known about how many pods of a budget must be able to go at once.
struct Search<'c> {
    budget: &'c Pdb,
    present: Unavailable,
    too_few: i32,
    enough: Option<i32>,
    /// The number of the next trial.
    next: i32,
}

/// Returns the changes that have worked. The budget of an operator stays as it is.
pub fn search(simulator: &mut Simulator<'_>, pool: &Pool<'_>, first: &Causes) -> BTreeMap<BudgetKey, Faster> {
    let (cluster, now) = (Arc::clone(&simulator.before), simulator.question.now);
    let mut searches: BTreeMap<BudgetKey, Search<'_>> = BTreeMap::new();
    let mut has_news = add_slow_budgets(&mut searches, &cluster, now, first);
    let mut best = BTreeMap::new();
    for _ in 0..MAX_TRIALS {
        if !has_news {
            break;
        }
        let (mut budgets, mut changes) = (Vec::new(), BTreeMap::new());
        for (key, search) in &searches {
            budgets.push(search.present.allow(search.budget, search.next).1);
            changes.insert(key.clone(), search.present.field(search.budget, search.next));
        }
        let Ok(trial) = Cases::of(simulator, pool, &budgets) else { break };
        let causes = trial.causes();
        changes.retain(|key, _| {
            !causes.contains_key(&Culprit::Budget(key.clone())) && !trial.untried.contains(key)
        });
        // Of two trials that help as many budgets, the later one has the smaller numbers.
        if changes.len() >= best.len() {
            let nodes = trial.courses().flat_map(|course| &course.nodes);
            let drains = nodes.filter_map(|node| Some(node.ends_after? - node.starts_after?));
            let longest_drain =
                if causes.is_empty() && trial.untried.is_empty() { drains.max() } else { None };
            let faster = |(key, (field, value))| (key, Faster { field, value, longest_drain });
            best = changes.into_iter().map(faster).collect();
        }
        has_news = false;
        for (key, search) in &mut searches {
            has_news |= search.learn(causes.get(&Culprit::Budget(key.clone())).map(|of| &of.cause));
        }
        has_news |= add_slow_budgets(&mut searches, &cluster, now, &causes);
    }
    best
}

/// Begins a search for each slow budget that has none, and that could allow more. Returns whether there was one.
fn add_slow_budgets<'c>(
    searches: &mut BTreeMap<BudgetKey, Search<'c>>,
    cluster: &'c Cluster,
    now: Timestamp,
    causes: &Causes,
) -> bool {
    let known = searches.len();
    for (culprit, found) in causes {
        if let (Culprit::Budget(key), Cause::Slow(_)) = (culprit, &found.cause)
            && !searches.contains_key(key)
            && let Some(budget) = cluster.budget(key)
            && !budget::seems_operated(cluster, budget)
            && let Some(present) = Unavailable::of(cluster, budget, now)
        {
            let allowed = present.allowed;
            let mut search = Search { budget, present, too_few: allowed, enough: None, next: allowed };
            if search.learn(Some(&found.cause)) {
                searches.insert(key.clone(), search);
            }
        }
    }
    searches.len() > known
}

impl Search<'_> {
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
