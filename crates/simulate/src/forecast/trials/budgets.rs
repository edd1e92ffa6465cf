//! Which change of a budget would save time. Each change is simulated.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_model::api::{Command, NodePhase};
use drainplan_model::cluster::{Amount, BudgetKey, Cluster, Pdb, Pod};
use jiff::Timestamp;

use super::changes::{Trial, Trials};
use crate::forecast::answer::plan::{BudgetForecast, FasterBy};
use crate::forecast::courses::plan::Course;
use crate::forecast::question::plan::Question;

/// How many budgets are tried.
const MAX_TRIED: usize = 3;

/// Returns the trials that [`changes`] needs.
pub fn trials(question: &Question, course: &Course) -> Vec<Trial> {
    if course.ended_at.is_none() {
        return Vec::new();
    }
    let tried = costs(course).into_iter().take(MAX_TRIED);
    tried.filter_map(|cost| Some(looser(question, &cost)?.1)).collect()
}

/// Returns the budgets that pods waited on, those that cost the most time first, and what would save time.
pub fn changes(question: &Question, course: &Course, trials: &mut Trials<'_>) -> Vec<BudgetForecast> {
    let mut costs = costs(course);
    let Some(end) = course.ended_at else { return costs };
    for cost in costs.iter_mut().take(MAX_TRIED) {
        let faster = looser(question, cost).and_then(|(change, trial)| {
            let saved = end.duration_since(trials.get(&trial)?.ended_at?).as_secs();
            (saved > 0).then_some(FasterBy { change, seconds: saved })
        });
        cost.faster_by.extend(faster);
    }
    costs
}

/// Returns the budgets that pods waited on, those that cost the most time first.
pub fn costs(course: &Course) -> Vec<BudgetForecast> {
    let mut waits: BTreeMap<(String, String), Vec<(Timestamp, Timestamp)>> = BTreeMap::new();
    // What blocks a node is said with the node.
    let drained = course.nodes.values().filter(|node| node.phase == Some(NodePhase::Done));
    for wait in drained.flat_map(|node| &node.waits) {
        if let (Some(budget), Some(until)) = (&wait.cause.budget, wait.until) {
            waits.entry(budget.clone()).or_default().push((wait.from, until));
        }
    }
    let cost = |((namespace, name), times)| BudgetForecast {
        namespace,
        name,
        seconds: seconds_of(times),
        faster_by: Vec::new(),
    };
    let mut costs: Vec<BudgetForecast> =
        waits.into_iter().map(cost).filter(|cost| cost.seconds > 0).collect();
    costs.sort_by_key(|cost| std::cmp::Reverse(cost.seconds));
    costs
}

/// Returns how long at least one of some intervals lasts.
fn seconds_of(mut times: Vec<(Timestamp, Timestamp)>) -> i64 {
    times.sort_unstable();
    let mut seconds = 0;
    let mut counted_until = Timestamp::MIN;
    for (from, until) in times {
        seconds += until.duration_since(from.max(counted_until)).as_secs().max(0);
        counted_until = counted_until.max(until);
    }
    seconds
}

/// Returns the field that gives a budget room for one more eviction, and its trial. The budget still keeps one pod.
fn looser(question: &Question, cost: &BudgetForecast) -> Option<(String, Trial)> {
    let key = BudgetKey { namespace: cost.namespace.as_str().into(), name: cost.name.as_str().into() };
    let budget =
        question.cluster.budget(&key).filter(|budget| !budget::seems_operated(&question.cluster, budget))?;
    let unavailable = Unavailable::of(&question.cluster, budget, question.now)?;
    let (change, changed) = (unavailable.allowed < unavailable.most)
        .then(|| unavailable.allow(budget, unavailable.allowed + 1))?;
    Some((change, Trial::Budget(Box::new(changed))))
}

/// How many pods of a budget may be unavailable at once.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Unavailable {
    /// All pods that the budget expects.
    pub pods: i32,
    /// Those that may be unavailable.
    pub allowed: i32,
    /// The most that may be advised: one pod stays, and of a StatefulSet the majority.
    pub most: i32,
}

impl Unavailable {
    /// Returns `None` if the disruption controller cannot compute the budget.
    #[must_use]
    pub fn of(cluster: &Cluster, budget: &Pdb, now: Timestamp) -> Option<Self> {
        let pods = budget::recompute(cluster, budget, now).numbers.expected_pods.max(0);
        let required = budget::desired_of(budget, pods).ok()?;
        let is_member =
            |pod: &Arc<Pod>| pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "StatefulSet");
        let most = if budget::selected(cluster, budget).any(is_member) { (pods - 1) / 2 } else { pods - 1 };
        Some(Self { pods, allowed: pods.saturating_sub(required).clamp(0, pods), most })
    }

    /// Returns the field to write so that another number of pods may be unavailable, and the budget with it.
    #[must_use]
    pub fn allow(self, budget: &Pdb, pods: i32) -> (String, Pdb) {
        let mut changed = Pdb { generation: budget.generation.saturating_add(1), ..budget.clone() };
        let (field, value) = self.field(budget, pods);
        let amount = if budget.max_unavailable.is_some() {
            &mut changed.max_unavailable
        } else {
            &mut changed.min_available
        };
        *amount = Some(Amount::Int(value));
        (format!("{field}: {value}"), changed)
    }

    /// Returns the name of the budget's field, and the value with which this many pods may be unavailable.
    #[must_use]
    pub fn field(self, budget: &Pdb, pods: i32) -> (&'static str, i32) {
        if budget.max_unavailable.is_some() {
            ("maxUnavailable", pods)
        } else {
            ("minAvailable", self.pods.saturating_sub(pods).max(0))
        }
    }
}

/// Returns the command that writes a field of a budget.
#[must_use]
pub fn patch(budget: &Pdb, field: &str, value: i32) -> Command {
    let patch = format!(r#"{{"spec":{{"{field}":{value}}}}}"#);
    Command::on_object("patch", "pdb", &budget.namespace, &budget.name).and(["--type", "merge", "-p", &patch])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_overlapping_times_once() {
        let at = |second| Timestamp::from_second(second).unwrap_or_default();
        assert_eq!(
            seconds_of(vec![(at(10), at(20)), (at(0), at(5)), (at(15), at(30)), (at(16), at(17))]),
            25
        );
    }
}
