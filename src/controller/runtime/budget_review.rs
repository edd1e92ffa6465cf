//! Finds the budgets that would block the next drain, whether there is a plan or not. Their teams learn it from a metric and
//! from events weeks before an upgrade.
//!
//! Nothing is stored. The time of a budget's next event follows from its name, so a new leader does not repeat the events of
//! the last one, and a cluster with many such budgets does not publish all events at once.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use crate::api::Finding;
use crate::budget::scales_of;
use crate::cluster::{BudgetKey, Cluster, OwnerRef, Text};
use crate::explain::{BudgetProblem, Clock, Explainer, Thresholds};
use crate::memory::Memory;
use crate::planner::{PlanEvent, Severity, Subject};
use crate::reconciler::Now;

/// Time between two reviews of all budgets. A problem counts when two reviews in a row find it, because a rollout causes some
/// for a moment.
const PAUSE: Duration = Duration::from_mins(5);
/// How many budgets one step checks. Decisions wait for it, about a millisecond.
const STEP: usize = 50;

type Problems = BTreeMap<(BudgetKey, Finding), BudgetProblem>;

/// A review of all budgets, in steps.
pub struct BudgetReview {
    /// Time between two events on a budget.
    interval: Duration,
    started: Option<Now>,
    /// Budgets that this review has not checked yet.
    left: Vec<BudgetKey>,
    found: Problems,
    /// The problems and the time of the last review.
    last: Option<(Problems, Now)>,
}

/// What one step leads to.
#[derive(Default)]
pub struct Reviewed {
    /// Scales that must be read before some budgets can be checked.
    pub scales: Vec<(Text, OwnerRef)>,
    /// The result, when the review is complete.
    pub result: Option<ReviewResult>,
}

/// The problems that would block the next drain.
pub struct ReviewResult {
    pub problems: Vec<(BudgetKey, Finding)>,
    /// The events that are due now.
    pub events: Vec<PlanEvent>,
}

impl BudgetReview {
    /// Creates a review that publishes an event on each budget once in `interval`. Without an interval there is none.
    pub fn every(interval: Duration) -> Option<Self> {
        (!interval.is_zero()).then(|| Self {
            interval,
            started: None,
            left: Vec::new(),
            found: BTreeMap::new(),
            last: None,
        })
    }

    /// Whether some budgets of the present review are not checked yet.
    pub fn is_in_progress(&self) -> bool {
        !self.left.is_empty()
    }

    /// Checks the next budgets, if it is time.
    pub fn step(&mut self, cluster: &Cluster, now: Now) -> Reviewed {
        if self.left.is_empty() {
            let pause = PAUSE.min(self.interval / 4);
            if self.started.is_some_and(|started| now.steady < started.steady + pause) {
                return Reviewed::default();
            }
            self.started = Some(now);
            self.left = cluster.budgets().map(|budget| budget.key()).collect();
        }
        let (memory, thresholds, clock) = (Memory::default(), Thresholds::default(), Clock::new(now.wall));
        let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
        let mut scales = Vec::new();
        for key in self.left.split_off(self.left.len().saturating_sub(STEP)) {
            let Some(budget) = cluster.budget(&key) else { continue };
            let mut unread = scales_of(cluster, budget);
            unread.retain(|(_, owner)| cluster.scale(&owner.uid).is_none());
            if !unread.is_empty() {
                scales.extend(unread);
                continue;
            }
            for problem in explainer.problems(budget) {
                if problem.finding.blocks_drains() {
                    self.found.insert((key.clone(), problem.finding), problem);
                }
            }
        }
        Reviewed { scales, result: self.left.is_empty().then(|| self.complete(now)) }
    }

    fn complete(&mut self, now: Now) -> ReviewResult {
        let found = std::mem::take(&mut self.found);
        let last = self.last.take();
        let mut result = ReviewResult { problems: Vec::new(), events: Vec::new() };
        if let Some((before, at)) = last {
            let mut reported: Option<&BudgetKey> = None;
            for (id @ (budget, finding), problem) in &found {
                if !before.contains_key(id) {
                    continue;
                }
                result.problems.push((budget.clone(), *finding));
                // Of several problems of a budget, the worst one gets the event.
                if reported != Some(budget) && self.is_due(budget, at, now) {
                    result.events.push(event(budget, problem));
                    reported = Some(budget);
                }
            }
        }
        self.last = Some((found, now));
        result
    }

    /// Whether the time for a budget's event lies between two reviews.
    fn is_due(&self, budget: &BudgetKey, last: Now, now: Now) -> bool {
        let mut hasher = DefaultHasher::new();
        budget.hash(&mut hasher);
        let interval = i128::try_from(self.interval.as_millis()).unwrap_or(i128::MAX).max(1);
        let offset = i128::from(hasher.finish()) % interval;
        let number = |at: Now| (i128::from(at.wall.as_millisecond()) + offset).div_euclid(interval);
        number(last) < number(now)
    }
}

fn event(budget: &BudgetKey, problem: &BudgetProblem) -> PlanEvent {
    PlanEvent {
        subject: Subject::Budget { namespace: budget.namespace.to_string(), name: budget.name.to_string() },
        severity: Severity::Warning,
        reason: "WouldBlockDrain",
        action: "Review",
        note: format!(
            "The next drain will wait for this budget. {} To correct it: {}",
            problem.message, problem.remedy
        ),
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use serde_json::json;

    use super::*;
    use crate::cluster::{ObjectEvent, ObjectKind, WireObject};

    const DAY: Duration = Duration::from_hours(24);

    fn at(elapsed: Duration) -> Now {
        let start = Timestamp::constant(1_800_000_000, 0);
        Now { wall: start + elapsed, steady: elapsed }
    }

    fn cluster(max_unavailable: i32) -> Cluster {
        let mut cluster = Cluster::new();
        let labels = json!({"app": "web"});
        let owner = |kind: &str, name: &str| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": format!("uid-{name}"), "controller": true}]);
        let meta = |name: &str| json!({"namespace": "shop", "name": name, "uid": format!("uid-{name}"), "generation": 1});
        let selector = json!({"matchLabels": labels});
        let mut set = json!({"metadata": meta("web-1"), "spec": {"replicas": 2, "selector": selector}});
        set["metadata"]["ownerReferences"] = owner("Deployment", "web");
        let mut objects = vec![
            (
                ObjectKind::Deployment,
                json!({"metadata": meta("web"), "spec": {"replicas": 2, "selector": selector}}),
            ),
            (ObjectKind::ReplicaSet, set),
            (
                ObjectKind::PodDisruptionBudget,
                json!({"metadata": meta("web"),
                "spec": {"maxUnavailable": max_unavailable, "selector": selector},
                "status": {"observedGeneration": 1, "expectedPods": 2, "currentHealthy": 2,
                    "desiredHealthy": 2 - max_unavailable, "disruptionsAllowed": max_unavailable}}),
            ),
        ];
        for name in ["web-a", "web-b"] {
            let mut pod = json!({"metadata": meta(name), "spec": {"nodeName": "n"},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
            pod["metadata"]["ownerReferences"] = owner("ReplicaSet", "web-1");
            pod["metadata"]["labels"] = labels.clone();
            objects.push((ObjectKind::Pod, pod));
        }
        for (kind, object) in objects {
            cluster.observe(ObjectEvent::Listed(WireObject::decode(kind, &object.to_string())));
        }
        cluster
    }

    #[test]
    fn a_problem_counts_when_two_reviews_find_it() {
        let mut review = BudgetReview::every(DAY).unwrap();
        let (bad, good) = (cluster(0), cluster(1));
        let mut problems = |cluster: &Cluster, minutes: u64| {
            let result = review.step(cluster, at(Duration::from_mins(minutes))).result;
            result.map(|result| result.problems.into_iter().map(|(_, finding)| finding).collect::<Vec<_>>())
        };
        assert_eq!(problems(&bad, 0), Some(vec![]));
        assert_eq!(problems(&bad, 4), None, "too early for the next review");
        assert_eq!(problems(&bad, 5), Some(vec![Finding::NeverAllows]));
        assert_eq!(problems(&good, 10), Some(vec![]));
        assert_eq!(problems(&bad, 15), Some(vec![]));
    }

    #[test]
    fn each_budget_gets_one_event_a_day_whatever_controller_runs() {
        let bad = cluster(0);
        let mut events = Vec::new();
        let mut review = BudgetReview::every(DAY).unwrap();
        for minute in (0..3 * 24 * 60).step_by(5) {
            if minute % 600 == 0 {
                review = BudgetReview::every(DAY).unwrap();
            }
            let result = review.step(&bad, at(Duration::from_mins(minute))).result.unwrap();
            events.extend(result.events.into_iter().map(|event| (minute, event)));
        }
        assert_eq!(events.len(), 3, "{events:?}");
        assert!(events.windows(2).all(|two| two[1].0 - two[0].0 == 24 * 60), "{events:?}");
        let note = &events[0].1.note;
        assert!(
            note.contains("Budget shop/web (maxUnavailable 0 of 2) can never allow an eviction"),
            "{note}"
        );
        assert!(note.contains("write maxUnavailable: 1"), "{note}");
    }

    #[test]
    fn checks_many_budgets_in_steps() {
        let mut cluster = cluster(0);
        for number in 0..2 * STEP {
            let budget = json!({"metadata": {"namespace": "shop", "name": format!("b{number}"), "uid": format!("b{number}")}, "spec": {}});
            let budget = WireObject::decode(ObjectKind::PodDisruptionBudget, &budget.to_string());
            cluster.observe(ObjectEvent::Listed(budget));
        }
        let mut review = BudgetReview::every(DAY).unwrap();
        let steps =
            (0..10).take_while(|_| review.step(&cluster, at(Duration::ZERO)).result.is_none()).count();
        assert_eq!(steps, 2);
        assert!(!review.is_in_progress());
    }

    #[test]
    fn an_interval_of_zero_switches_it_off() {
        assert!(BudgetReview::every(Duration::ZERO).is_none());
    }
}
