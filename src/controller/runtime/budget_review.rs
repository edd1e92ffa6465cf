//! Finds the budgets that would block the next drain, whether there is a plan or not. Their teams learn it from a metric and
//! from events weeks before an upgrade.
//!
//! A budget gets one event object in each interval, which is renewed while the problem lasts. Nothing is stored: the identity of
//! the event follows from the budget, the note and the time, so a new leader renews the events of the last one. The intervals of
//! different budgets begin at different times.

use std::collections::BTreeMap;
use std::time::Duration;

use drainplan_explain::budget::scales_of;
use drainplan_explain::explain::{BudgetProblem, Clock, Explainer};
use drainplan_model::api::{EventReason, Finding, Reason};
use drainplan_model::cluster::{BudgetKey, Cluster, OwnerRef, Text};
use drainplan_planner::other_drains::nodes_held_by;
use drainplan_planner::planner::{PlanEvent, Severity, Subject};
use drainplan_planner::reconciler::Now;

use super::events::{RENEWAL, Series, hash};

/// The time between two reviews grows with the number of budgets, within these limits. A problem counts when two reviews in a row find it.
const PAUSE_PER_BUDGET: Duration = Duration::from_millis(40);
const MIN_PAUSE: Duration = Duration::from_secs(20);
const MAX_PAUSE: Duration = Duration::from_mins(5);
/// For so long a problem has to last if a rollout may have caused it.
const PATIENCE: Duration = Duration::from_mins(5);
/// How many budgets one step checks. Decisions wait for it, about a millisecond.
const STEP: usize = 50;
/// How many events one review publishes or renews. That keeps those of 2,500 budgets alive, and leaves room in the queue for plans.
const MAX_EVENTS: usize = 250;

/// Each problem with the time of the review that has first found it.
type Problems = BTreeMap<(BudgetKey, Finding), (BudgetProblem, Duration)>;
/// The nodes that each budget keeps from ever being drained, with the reason.
type HeldNodes = BTreeMap<BudgetKey, BTreeMap<Text, Reason>>;

/// A review of all budgets, in steps.
pub struct BudgetReview {
    /// Time between two new events on a budget.
    interval: Duration,
    /// When the present review has begun, and when the next one does.
    started: Duration,
    due: Duration,
    /// Budgets that this review has not checked yet.
    left: Vec<BudgetKey>,
    found: Problems,
    held_nodes: HeldNodes,
    /// The problems and the held nodes of the last review.
    last: Problems,
    last_held: HeldNodes,
    /// Whether this review has met a budget whose scales were not read, and how many reviews have judged all budgets.
    lacks_scales: bool,
    whole_reviews: u8,
    /// The last event of each budget that has a problem, by its uid.
    sent: BTreeMap<Text, Sent>,
}

/// The last write of a budget's event.
#[derive(Clone, Copy)]
struct Sent {
    at: Duration,
    period: i128,
    series: Series,
}

/// An event to publish or to renew.
#[derive(Debug)]
pub struct DueEvent {
    pub event: PlanEvent,
    pub series: Series,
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
    /// How many nodes a budget keeps from ever being drained, or from being replaced by Karpenter.
    pub held_nodes: Vec<(BudgetKey, usize)>,
    /// How many nodes are held, by reason. Each node counts once. It is empty until two reviews have judged all budgets.
    pub blocked_nodes: BTreeMap<Reason, usize>,
    /// The events that are due now.
    pub events: Vec<DueEvent>,
}

impl BudgetReview {
    /// Creates a review that publishes a new event on each budget once in `interval`. Without an interval there is none.
    pub fn every(interval: Duration) -> Option<Self> {
        (!interval.is_zero()).then(|| Self {
            interval,
            started: Duration::ZERO,
            due: Duration::ZERO,
            left: Vec::new(),
            found: BTreeMap::new(),
            held_nodes: BTreeMap::new(),
            last: BTreeMap::new(),
            last_held: BTreeMap::new(),
            lacks_scales: false,
            whole_reviews: 0,
            sent: BTreeMap::new(),
        })
    }

    /// Returns when the next step has work to do.
    pub fn next_step(&self) -> Duration {
        if self.left.is_empty() { self.due } else { self.started }
    }

    /// Checks the next budgets, if it is time.
    pub fn step(&mut self, cluster: &Cluster, now: Now) -> Reviewed {
        if now.steady < self.next_step() {
            return Reviewed::default();
        }
        if self.left.is_empty() {
            self.left = cluster.budgets().map(|budget| budget.key()).collect();
            let pause = PAUSE_PER_BUDGET.saturating_mul(u32::try_from(self.left.len()).unwrap_or(u32::MAX));
            self.started = now.steady;
            self.due = now.steady + pause.clamp(MIN_PAUSE, MAX_PAUSE).min(self.interval / 4);
        }
        let clock = Clock::new(now.wall);
        let explainer = Explainer::without_memory(cluster, &clock);
        let mut scales = Vec::new();
        for key in self.left.split_off(self.left.len().saturating_sub(STEP)) {
            let Some(budget) = cluster.budget(&key) else { continue };
            let mut unread = scales_of(cluster, budget);
            unread.retain(|(_, owner)| cluster.scale(&owner.uid).is_none());
            if !unread.is_empty() {
                scales.extend(unread);
                self.lacks_scales = true;
                self.held_nodes.extend(self.last_held.get(&key).cloned().map(|nodes| (key, nodes)));
                continue;
            }
            for problem in explainer.problems(budget) {
                if problem.finding.blocks_drains() {
                    let id = (key.clone(), problem.finding);
                    let since = self.last.get(&id).map_or(self.started, |(_, since)| *since);
                    self.found.insert(id, (problem, since));
                }
            }
            let held = nodes_held_by(cluster, &explainer, budget);
            if !held.is_empty() {
                self.held_nodes.insert(key, held);
            }
        }
        Reviewed { scales, result: self.left.is_empty().then(|| self.complete(cluster, now)) }
    }

    fn complete(&mut self, cluster: &Cluster, now: Now) -> ReviewResult {
        self.last = std::mem::take(&mut self.found);
        let patience = PATIENCE.min(self.interval / 4);
        let counts = |finding, since| {
            since < self.started && (is_certain(finding) || since + patience <= self.started)
        };
        let mut lasting: Vec<_> =
            self.last.iter().filter(|((_, finding), (_, since))| counts(*finding, *since)).collect();
        let problems = lasting.iter().map(|(id, _)| (*id).clone()).collect();
        // Of several problems of a budget, the worst one gets the event.
        lasting.dedup_by_key(|((budget, _), _)| budget.clone());
        let held_before = std::mem::replace(&mut self.last_held, std::mem::take(&mut self.held_nodes));
        let still_held = self.last_held.iter().filter(|(key, _)| held_before.contains_key(key));
        let held_nodes = still_held.clone().map(|(key, nodes)| (key.clone(), nodes.len())).collect();
        let mut blocked_nodes = BTreeMap::from([(Reason::BudgetNeverAllows, 0)]);
        for reason in still_held.flat_map(|(_, nodes)| nodes).collect::<BTreeMap<_, _>>().into_values() {
            *blocked_nodes.entry(*reason).or_default() += 1;
        }
        let is_whole = !std::mem::take(&mut self.lacks_scales);
        self.whole_reviews = self.whole_reviews.saturating_add(is_whole.into());
        if self.whole_reviews < 2 {
            blocked_nodes.clear();
        }
        let sent_before = std::mem::take(&mut self.sent);
        let renewal = RENEWAL.min(self.interval / 2);
        let mut due = Vec::new();
        for ((key, _), (problem, _)) in lasting {
            let Some(budget) = cluster.budget(key) else { continue };
            let sent = sent_before.get(&budget.uid).copied();
            let period = self.period(key, now);
            self.sent.extend(sent.map(|sent| (budget.uid.clone(), sent)));
            if sent.is_none_or(|sent| sent.period != period || sent.at + renewal <= now.steady) {
                due.push((sent, period, budget, problem));
            }
        }
        // The events that would expire first are renewed first.
        due.sort_by_key(|(sent, ..)| sent.map(|sent| sent.at));
        let mut events = Vec::new();
        for (sent, period, budget, problem) in due.into_iter().take(MAX_EVENTS) {
            let event = event(&budget.key(), problem);
            let series = Series::next(&(&budget.uid, period, &event.note), sent.map(|sent| sent.series));
            self.sent.insert(budget.uid.clone(), Sent { at: now.steady, period, series });
            events.push(DueEvent { event, series });
        }
        ReviewResult { problems, held_nodes, blocked_nodes, events }
    }

    /// Returns the number of the interval that a budget is in.
    fn period(&self, budget: &BudgetKey, now: Now) -> i128 {
        let interval = i128::try_from(self.interval.as_millis()).unwrap_or(i128::MAX).max(1);
        let offset = i128::from(hash(budget)) % interval;
        (i128::from(now.wall.as_millisecond()) + offset).div_euclid(interval)
    }
}

/// Whether a finding follows from the configuration alone. A rollout causes the others for a moment.
fn is_certain(finding: Finding) -> bool {
    matches!(finding, Finding::NeverAllows | Finding::Overlaps)
}

fn event(budget: &BudgetKey, problem: &BudgetProblem) -> PlanEvent {
    PlanEvent {
        subject: Subject::Budget { namespace: budget.namespace.to_string(), name: budget.name.to_string() },
        severity: Severity::Warning,
        reason: EventReason::WouldBlockDrain.as_str(),
        action: "Review",
        note: format!(
            "PDB {}/{} would block a drain. {} To correct it: {}",
            budget.namespace, budget.name, problem.message, problem.remedy
        ),
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::{ObjectEvent, ObjectKind, WireObject};
    use jiff::Timestamp;
    use serde_json::json;

    use super::*;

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
    fn a_budget_that_never_allows_an_eviction_has_its_event_within_a_minute() {
        let mut review = BudgetReview::every(DAY).unwrap();
        review.step(&cluster(1), at(Duration::ZERO));
        let bad = cluster(0);
        let mut next = || review.step(&bad, at(review.next_step())).result.unwrap();
        assert!(next().events.is_empty());
        let result = next();
        assert_eq!((result.events.len(), result.blocked_nodes), (1, [(Reason::BudgetNeverAllows, 1)].into()));
        assert!(review.started < Duration::from_mins(1));
    }

    #[test]
    fn no_number_of_blocked_nodes_is_known_before_the_second_review() {
        let (mut review, good) = (BudgetReview::every(DAY).unwrap(), cluster(1));
        let mut after =
            |seconds| Some(review.step(&good, at(Duration::from_secs(seconds))).result?.blocked_nodes);
        assert_eq!(after(0), Some(BTreeMap::new()));
        assert_eq!(after(19), None, "too early for the next review");
        assert_eq!(after(20), Some([(Reason::BudgetNeverAllows, 0)].into()));
    }

    #[test]
    fn a_problem_counts_when_two_reviews_find_it() {
        let mut review = BudgetReview::every(DAY).unwrap();
        let bad = cluster(0);
        let good = cluster(1);
        let mut problems = |cluster: &Cluster, minutes: u64| {
            let result = review.step(cluster, at(Duration::from_mins(minutes))).result;
            result.map(|result| result.problems.into_iter().map(|(_, finding)| finding).collect::<Vec<_>>())
        };
        assert_eq!(problems(&bad, 0), Some(vec![]));
        assert_eq!(problems(&bad, 5), Some(vec![Finding::NeverAllows]));
        assert_eq!(problems(&good, 10), Some(vec![]));
        assert_eq!(problems(&bad, 15), Some(vec![]));
    }

    #[test]
    fn counts_the_nodes_that_a_budget_holds_for_ever() {
        let mut review = BudgetReview::every(DAY).unwrap();
        let mut held = |cluster: &Cluster, minutes: u64| {
            let result = review.step(cluster, at(Duration::from_mins(minutes))).result.unwrap();
            result
                .held_nodes
                .into_iter()
                .map(|(budget, nodes)| format!("{} {nodes}", budget.name))
                .collect::<Vec<_>>()
        };
        assert!(held(&cluster(0), 0).is_empty());
        assert_eq!(held(&cluster(0), 5), ["web 1"], "two pods on one node");
        assert!(held(&cluster(1), 10).is_empty());
    }

    /// Returns the events of a whole review.
    fn events_at(review: &mut BudgetReview, cluster: &Cluster, minute: u64) -> Vec<DueEvent> {
        let mut steps =
            std::iter::repeat_with(|| review.step(cluster, at(Duration::from_mins(minute))).result);
        steps.by_ref().take(100).flatten().next().unwrap().events
    }

    #[test]
    fn each_budget_has_one_event_a_day_that_never_expires_whatever_controller_runs() {
        let bad = cluster(0);
        let mut events = Vec::new();
        let mut review = BudgetReview::every(DAY).unwrap();
        for minute in (0..3 * 24 * 60).step_by(5) {
            if minute % 600 == 0 {
                review = BudgetReview::every(DAY).unwrap();
            }
            events.extend(events_at(&mut review, &bad, minute).into_iter().map(|event| (minute, event)));
        }
        assert_eq!(events[0].0, 5);
        assert!(events.windows(2).all(|two| two[1].0 - two[0].0 < 30), "{events:?}");
        assert!(events.len() < 3 * 24 * 3 + 20, "{}", events.len());
        assert_eq!([events[0].1.series.count, events[1].1.series.count], [1, 2]);
        events.dedup_by_key(|(_, event)| event.series.id);
        assert_eq!(events.len(), 4, "{events:?}");
        assert!(events[1..].windows(2).all(|two| two[1].0 - two[0].0 == 24 * 60), "{events:?}");
        assert!(events_at(&mut review, &cluster(1), 4 * 24 * 60).is_empty(), "the PDB is corrected");
        let note = &events[0].1.event.note;
        assert!(note.contains("PDB shop/web (maxUnavailable 0 of 2) can never allow an eviction"), "{note}");
        assert!(note.contains("write maxUnavailable: 1"), "{note}");
    }

    #[test]
    fn many_budgets_take_turns() {
        const BUDGETS: usize = 2 * MAX_EVENTS + 1;
        let mut cluster = Cluster::new();
        for number in 0..BUDGETS {
            let meta = |kind: &str| json!({"namespace": format!("n{number}"), "name": "a", "uid": format!("{kind}{number}")});
            let status = json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
            let pod = json!({"metadata": meta("pod"), "spec": {"nodeName": "n"}, "status": status});
            let budget = json!({"metadata": meta("budget"), "spec": {"minAvailable": 1, "selector": {}}});
            for (kind, object) in [(ObjectKind::Pod, pod), (ObjectKind::PodDisruptionBudget, budget)] {
                cluster.observe(ObjectEvent::Listed(WireObject::decode(kind, &object.to_string())));
            }
        }
        let mut review = BudgetReview::every(DAY).unwrap();
        let mut written = BTreeMap::new();
        for minute in (0..=90).step_by(5) {
            let events = events_at(&mut review, &cluster, minute);
            assert!(events.len() <= MAX_EVENTS, "{}", events.len());
            written.extend(events.into_iter().map(|event| (format!("{:?}", event.event.subject), minute)));
        }
        assert_eq!(written.values().filter(|minute| **minute > 60).count(), BUDGETS);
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
        assert!(review.left.is_empty());
    }

    #[test]
    fn an_interval_of_zero_switches_it_off() {
        assert!(BudgetReview::every(Duration::ZERO).is_none());
    }
}
