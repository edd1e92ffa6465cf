//! Says when the plans will be done. The simulation runs beside the main loop, on a copy of the cluster.

use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::explain::allows_deletions;
use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::api::{DrainPlan, DrainPlanStatus, PlanPhase, StallReason, WarningReason};
use drainplan_model::cluster::Cluster;
use drainplan_planner::planner::Settings;
use drainplan_planner::reconciler::Reconciler;
use drainplan_simulate::forecast::{Assumptions, Question, Watch, expected_course};
use foldhash::{HashMap, HashSet};
use jiff::Timestamp;
use kube::ResourceExt as _;
use tokio::sync::oneshot;
use tokio::time::Instant;

/// The shortest pause between two simulations.
const MIN_PAUSE: Duration = Duration::from_secs(10);
/// The pause is so many times as long as the last simulation, which then uses 2 % of a core.
const PAUSE_FACTOR: u32 = 50;
/// The same after the change of a budget, while a plan is expected to fail.
const RETRY_FACTOR: u32 = 4;
/// The longest pause. The expected ends of all plans stay as they are meanwhile.
const MAX_PAUSE: Duration = Duration::from_mins(5);
/// How long the simulation of one plan may take.
const MAX_DURATION: Duration = Duration::from_mins(1);
/// Copies of larger clusters would need too much memory. `kubectl drainplan forecast` does not have this limit.
const MAX_PODS: usize = 60_000;

/// How the plans will go, by their uids.
pub type Courses = HashMap<String, ExpectedCourse>;

/// Runs one simulation after the other.
pub struct Forecaster {
    settings: Settings,
    running: Option<oneshot::Receiver<(Courses, Duration)>>,
    /// The same courses with their hints, which follow the result of `running`.
    with_hints: Option<oneshot::Receiver<(Courses, Duration)>>,
    next: Instant,
    /// While a plan is expected to fail: the earliest time of the next simulation, if the budgets are no longer those of the last one.
    retry: Option<Instant>,
    /// A digest of the budgets of the last simulation.
    budgets: i64,
    /// How long the youngest run had lasted when the last simulation began.
    youngest_run: Duration,
    /// The last run of each plan, by its uid, that was also simulated in the fastest order.
    compared: HashMap<String, i32>,
}

impl Forecaster {
    pub fn new(settings: Settings) -> Self {
        Self {
            settings,
            running: None,
            with_hints: None,
            next: Instant::now(),
            retry: None,
            budgets: 0,
            youngest_run: Duration::MAX,
            compared: HashMap::default(),
        }
    }

    /// Starts a simulation if plans have work to do and the last one was long enough ago.
    pub fn start_if_due(&mut self, reconciler: &Reconciler) {
        // Nobody reads the forecast of a command.
        if self.settings.is_command || self.running.is_some() || !self.is_due(reconciler.cluster()) {
            return;
        }
        let plans = reconciler.plans().view().readable;
        let active = || plans.iter().filter(|plan| is_interesting(plan));
        let asked: Vec<(String, String)> =
            active().filter_map(|plan| Some((plan.uid()?, plan.name_any()))).collect();
        if asked.is_empty() {
            return;
        }
        self.next = Instant::now() + MIN_PAUSE;
        (self.retry, self.budgets) = (None, digest_of_budgets(reconciler.cluster()));
        let started = active().filter_map(|plan| Some(plan.status.as_ref()?.started_at.as_ref()?.0)).max();
        self.youngest_run =
            started.map_or(Duration::MAX, |at| Timestamp::now().duration_since(at).unsigned_abs());
        let (done, running) = oneshot::channel();
        self.running = Some(running);
        if reconciler.cluster().pod_count_of_all() > MAX_PODS {
            let why = format!(
                "the cluster has more than {MAX_PODS} pods (kubectl drainplan forecast can simulate it)"
            );
            let courses = asked.into_iter().map(|(uid, _)| (uid, ExpectedCourse::declined(why.clone())));
            return drop(done.send((courses.collect(), Duration::ZERO)));
        }
        let compared = self.take_comparisons(&plans);
        let mut question = Question {
            cluster: reconciler.cluster().clone(),
            plans: plans.iter().map(|plan| DrainPlan::clone(plan)).collect(),
            plan: String::new(),
            now: Timestamp::now(),
            settings: self.settings.clone(),
            assumptions: Assumptions {
                seen: reconciler.memory().terminations.clone(),
                ..Assumptions::default()
            },
        };
        let (hinted, with_hints) = oneshot::channel();
        self.with_hints = (!compared.is_empty()).then_some(with_hints);
        let mut simulate = move |plan, compares| {
            question.plan = plan;
            course_within(&question, MAX_DURATION, compares)
        };
        let work = move || {
            let again = asked.iter().filter(|(_, name)| compared.contains(name)).cloned().collect();
            let (mut courses, took) = simulate_each(asked, |plan| simulate(plan, false));
            drop(done.send((courses.clone(), took)));
            courses.extend(simulate_each(again, |plan| simulate(plan, true)).0);
            drop(hinted.send((courses, took)));
        };
        // A thread of its own does not keep the process from ending, as a task of the runtime would.
        let thread = std::thread::Builder::new().name("forecast".to_owned());
        if let Err(error) = thread.spawn(work) {
            tracing::warn!(%error, "cannot start a thread for the forecast; plans go on without an ETA");
        }
    }

    /// Whether the pause is over, or somebody may have corrected the budget that lets a plan fail.
    fn is_due(&mut self, cluster: &Cluster) -> bool {
        let now = Instant::now();
        if self.retry.is_some_and(|at| at <= now) {
            // The digest takes as long as there are budgets, so not each decision gets one.
            self.retry = Some(now + Duration::from_secs(1));
            if digest_of_budgets(cluster) != self.budgets {
                (self.next, self.retry) = (now, None);
            }
        }
        self.next <= now
    }

    /// Returns the names of the plans to simulate in the fastest order too. Each run gets one such simulation.
    fn take_comparisons(&mut self, plans: &[Arc<DrainPlan>]) -> HashSet<String> {
        self.compared.retain(|uid, _| plans.iter().any(|plan| plan.metadata.uid.as_ref() == Some(uid)));
        let mut names = HashSet::default();
        for plan in plans.iter().filter(|plan| is_interesting(plan) && !plan.spec.is_fastest()) {
            let Some(status) = plan.status.as_ref().filter(|status| may_need_hint(status)) else { continue };
            let run = status.current_run();
            if self.compared.insert(plan.uid().unwrap_or_default(), run) != Some(run) {
                names.insert(plan.name_any());
            }
        }
        names
    }

    /// Returns the result of the simulation, or waits for ever if none is running. Without a result no plan has a course, so
    /// that no status keeps an old one.
    pub async fn result(&mut self) -> Courses {
        let Some(running) = &mut self.running else { return std::future::pending().await };
        let (courses, took) = running.await.unwrap_or_default();
        self.running = self.with_hints.take();
        // A young run shows how long its pods and nodes take, which the last simulation had to guess.
        let pause = (took * PAUSE_FACTOR).min(MAX_PAUSE).min(self.youngest_run.saturating_add(took));
        self.next = self.next.max(Instant::now() + pause);
        let fails = courses.values().any(|course| !course.blocked.is_empty());
        self.retry = fails.then(|| Instant::now() + took * RETRY_FACTOR);
        courses
    }
}

/// Returns a number that changes when a budget is edited, created or deleted, or when its namespace allows to pass it.
fn digest_of_budgets(cluster: &Cluster) -> i64 {
    cluster.budgets().fold(0, |sum, budget| {
        let is_passed = i64::from(allows_deletions(cluster, &budget.namespace));
        sum.wrapping_add(budget.generation).wrapping_add(is_passed).wrapping_add(1 << 32)
    })
}

/// Whether the plan has started, or waits for its window.
fn is_interesting(plan: &DrainPlan) -> bool {
    let status = plan.status.as_ref();
    let is_active = status.is_some_and(|status| status.phase.is_some() && !status.run_has_ended());
    let stands_by = plan.spec.is_standing() && status.is_none_or(|status| status.started_at.is_none());
    // The simulation has no CRD, so it would let such a plan go on.
    let awaits_crd = status.and_then(DrainPlanStatus::stall) == Some(StallReason::OutdatedCrd);
    is_active && !stands_by && !awaits_crd && !plan.spec.suspend && !plan.spec.preflight_only
}

/// Whether the order of a run still matters, and no leader has said so yet.
fn may_need_hint(status: &DrainPlanStatus) -> bool {
    status.phase == Some(PlanPhase::Running)
        && status.node_counts.as_ref().is_some_and(|nodes| nodes.total > 1 && nodes.pending > 0)
        && status.warnings.iter().all(|warning| warning.known_reason() != Some(WarningReason::FasterOrder))
}

/// Simulates plans, which are given by uid and name. A panic costs one plan its forecast, and nothing else.
fn simulate_each(
    plans: Vec<(String, String)>,
    mut simulate: impl FnMut(String) -> Option<ExpectedCourse>,
) -> (Courses, Duration) {
    let started = Instant::now();
    let failed = |_| {
        Some(ExpectedCourse::declined("its simulation has failed (the controller's log says why)".to_owned()))
    };
    let course =
        |(uid, name)| Some((uid, catch_unwind(AssertUnwindSafe(|| simulate(name))).unwrap_or_else(failed)?));
    (plans.into_iter().filter_map(course).collect(), started.elapsed())
}

/// Simulates a plan, unless that takes longer than `limit`. With `compares`, the fastest order gets the rest of that time.
fn course_within(question: &Question, limit: Duration, compares: bool) -> Option<ExpectedCourse> {
    let until = Instant::now() + limit;
    let mut is_late = false;
    let go_on = || if Instant::now() < until { ControlFlow::Continue(()) } else { ControlFlow::Break(()) };
    let fastest: Watch<'_> = &mut |_, _| go_on();
    let own: Watch<'_> = &mut |_, _| {
        let flow = go_on();
        is_late = flow.is_break();
        flow
    };
    let course = expected_course(question, own, compares.then_some(fastest));
    let why = || format!("its simulation takes longer than {} s", limit.as_secs());
    if is_late { Some(ExpectedCourse::declined(why())) } else { course }
}

#[cfg(test)]
mod tests {
    use drainplan_model::api::NodeCounts;
    use drainplan_model::cluster::{Files, Pod};
    use drainplan_planner::reconciler::{Now, ObservedPlan, PlanChange};
    use serde_json::json;

    use super::*;

    fn plan(suspend: bool) -> DrainPlan {
        let plan = json!({
            "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p", "uid": "p"},
            "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}, "suspend": suspend},
            "status": {"phase": "Running", "nodeCounts": NodeCounts { total: 3, pending: 2, ..NodeCounts::default() }},
        });
        serde_json::from_value(plan).unwrap()
    }

    fn started(cluster: Cluster, is_command: bool, suspend: bool) -> Forecaster {
        let settings = Settings { is_command, ..Settings::default() };
        let mut reconciler = Reconciler::new(cluster, settings.clone(), 0);
        let now = Now { wall: Timestamp::UNIX_EPOCH, steady: Duration::ZERO };
        reconciler.observe_plan(PlanChange::Applied(ObservedPlan::Readable(Arc::new(plan(suspend)))), now);
        let mut forecaster = Forecaster::new(settings);
        forecaster.start_if_due(&reconciler);
        forecaster
    }

    #[test]
    fn only_the_controller_runs_simulations() {
        let runs = |is_command, suspend| started(Cluster::new(), is_command, suspend).running.is_some();
        assert!(runs(false, false));
        assert!(!runs(false, true), "a suspended plan has no end");
        assert!(!runs(true, false), "nobody reads the forecast of a command");
    }

    #[tokio::test]
    async fn the_change_of_a_budget_renews_the_forecast_of_a_failure() {
        let mut files = Files::default();
        let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"namespace": "shop", "name": "web"}});
        files.add_text("budget", &budget.to_string()).unwrap();
        let (changed, _) = files.finish();
        for (blocked, is_renewed) in [(vec!["a".to_owned()], true), (Vec::new(), false)] {
            let mut forecaster = started(Cluster::new(), false, false);
            let (done, running) = oneshot::channel();
            forecaster.running = Some(running);
            let courses = Courses::from_iter([(
                "p".to_owned(),
                ExpectedCourse { blocked, ..ExpectedCourse::default() },
            )]);
            done.send((courses, Duration::ZERO)).unwrap();
            forecaster.result().await;
            forecaster.next = Instant::now() + MAX_PAUSE;
            assert_eq!(forecaster.is_due(&changed), is_renewed);
        }
    }

    #[tokio::test]
    async fn a_cluster_that_grows_too_large_loses_its_forecasts() {
        let mut files = Files::default();
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "web", "uid": "web"}});
        files.add_text("pod.json", &pod.to_string()).unwrap();
        let mut cluster = files.finish().0;
        let pod = Pod::clone(cluster.pods().next().unwrap());
        for name in (0..MAX_PODS).map(|number| format!("web-{number}")) {
            cluster.apply_pod(Pod { name: name.as_str().into(), uid: name.into(), ..pod.clone() });
        }
        let mut forecaster = started(cluster, false, false);
        assert!(forecaster.running.is_some());
        let why = forecaster.result().await["p"].declined.clone().unwrap();
        assert!(why.starts_with("the cluster has more than 60000 pods"), "{why}");
    }

    #[test]
    fn each_run_by_name_is_simulated_once_in_the_fastest_order() {
        let compares = |forecaster: &mut Forecaster, change: serde_json::Value| {
            let mut plan = json!(plan(false));
            json_patch::merge(&mut plan, &change);
            forecaster.take_comparisons(&[Arc::new(serde_json::from_value(plan).unwrap())]).contains("p")
        };
        let mut forecaster = Forecaster::new(Settings::default());
        for needless in [
            json!({"spec": {"pace": {"order": "Fastest"}}}),
            json!({"status": {"phase": "Scheduled"}}),
            json!({"status": {"nodeCounts": {"total": 1, "pending": 1}}}),
            json!({"status": {"nodeCounts": {"pending": 0}}}),
            json!({"status": {"warnings": [{"reason": "FasterOrder", "message": "from the last leader"}]}}),
        ] {
            assert!(!compares(&mut forecaster, needless.clone()), "{needless}");
        }
        let rounds = [1, 1, 2, 2].map(|run| compares(&mut forecaster, json!({"status": {"run": run}})));
        assert_eq!(rounds, [true, false, true, false]);
        assert!(forecaster.take_comparisons(&[]).is_empty() && forecaster.compared.is_empty());
    }

    #[tokio::test]
    async fn the_first_eta_comes_before_the_hint() {
        let mut forecaster = started(Cluster::new(), false, false);
        assert!(forecaster.result().await.contains_key("p") && forecaster.running.is_some());
        assert!(forecaster.result().await.contains_key("p") && forecaster.running.is_none());
    }

    #[test]
    fn a_panic_costs_one_plan_its_forecast() {
        let plans = ["bad", "good"].map(|name| (name.to_owned(), name.to_owned()));
        let (courses, _) = simulate_each(plans.to_vec(), |name| {
            assert_eq!(name, "good", "a bug");
            Some(ExpectedCourse::default())
        });
        assert!(courses["bad"].declined.as_ref().is_some_and(|why| why.contains("has failed")));
        assert_eq!(courses["good"], ExpectedCourse::default());
    }

    #[test]
    fn gives_up_a_simulation_that_takes_too_long() {
        let question = Question {
            cluster: Cluster::new(),
            plans: vec![plan(false)],
            plan: "p".to_owned(),
            now: Timestamp::UNIX_EPOCH,
            settings: Settings::default(),
            assumptions: Assumptions::default(),
        };
        let declined = |limit| course_within(&question, limit, true).unwrap().declined;
        assert_eq!(declined(Duration::ZERO).as_deref(), Some("its simulation takes longer than 0 s"));
        assert_eq!(declined(Duration::from_hours(1)), None);
    }

    #[tokio::test(start_paused = true)]
    async fn the_guess_at_the_start_of_a_run_is_soon_corrected() {
        for (age, pause) in [(0, 2), (30, 32), (3600, 100)] {
            let (done, running) = oneshot::channel();
            let mut forecaster = Forecaster {
                running: Some(running),
                youngest_run: Duration::from_secs(age),
                ..Forecaster::new(Settings::default())
            };
            done.send((Courses::default(), Duration::from_secs(2))).unwrap();
            forecaster.result().await;
            assert_eq!(forecaster.next - Instant::now(), Duration::from_secs(pause));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_slow_or_lost_simulation_does_not_stop_the_next_ones() {
        for result in [Some((Courses::default(), Duration::from_hours(1))), None] {
            let (done, running) = oneshot::channel();
            let mut forecaster =
                Forecaster { running: Some(running), ..Forecaster::new(Settings::default()) };
            drop(result.map(move |result| done.send(result)));
            assert!(forecaster.result().await.is_empty());
            assert!(forecaster.running.is_none() && forecaster.next <= Instant::now() + MAX_PAUSE);
        }
    }
}
