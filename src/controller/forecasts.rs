//! Says when the plans will be done. The simulation runs beside the main loop, on a copy of the cluster.

use std::time::Duration;

use foldhash::HashMap;
use jiff::Timestamp;
use kube::ResourceExt as _;
use tokio::sync::oneshot;
use tokio::time::Instant;

use crate::api::DrainPlan;
use crate::forecast::{Assumptions, Question, expected_course};
use crate::memory::ExpectedCourse;
use crate::planner::Settings;
use crate::reconciler::Reconciler;

/// The shortest pause between two simulations.
const MIN_PAUSE: Duration = Duration::from_secs(10);
/// The pause is so many times as long as the last simulation, which then uses at most 2 % of a core.
const PAUSE_FACTOR: u32 = 50;
/// Copies of larger clusters would need too much memory. `kubectl drainplan forecast` has no limit.
const MAX_PODS: usize = 30_000;

/// How the plans will go, by their uids.
pub type Courses = HashMap<String, ExpectedCourse>;

/// Runs one simulation after the other.
pub struct Forecaster {
    settings: Settings,
    running: Option<oneshot::Receiver<(Courses, Duration)>>,
    next: Instant,
}

impl Forecaster {
    pub fn new(settings: Settings) -> Self {
        Self { settings, running: None, next: Instant::now() }
    }

    /// Starts a simulation if plans have work to do and the last one was long enough ago.
    pub fn start_if_due(&mut self, reconciler: &Reconciler) {
        // Nobody reads the forecast of a command.
        if self.settings.is_command
            || Instant::now() < self.next
            || self.running.is_some()
            || reconciler.cluster().pod_count_of_all() > MAX_PODS
        {
            return;
        }
        let plans: Vec<DrainPlan> =
            reconciler.plans().view().readable.iter().map(|plan| DrainPlan::clone(plan)).collect();
        if !plans.iter().any(is_interesting) {
            return;
        }
        let question = Question {
            cluster: reconciler.cluster().clone(),
            plans,
            plan: String::new(),
            now: Timestamp::now(),
            settings: self.settings.clone(),
            assumptions: Assumptions {
                seen: reconciler.memory().terminations.clone(),
                ..Assumptions::default()
            },
        };
        self.next = Instant::now() + MIN_PAUSE;
        let (done, running) = oneshot::channel();
        self.running = Some(running);
        // A thread of its own does not keep the process from ending, as a task of the runtime would.
        std::thread::spawn(move || drop(done.send(simulate(question))));
    }

    /// Returns the result of the simulation, or waits for ever if none is running.
    pub async fn result(&mut self) -> Result<Courses, oneshot::error::RecvError> {
        let Some(running) = &mut self.running else { return std::future::pending().await };
        let result = running.await;
        self.running = None;
        let (courses, took) = result?;
        self.next = self.next.max(Instant::now() + took * PAUSE_FACTOR);
        Ok(courses)
    }
}

/// Whether the plan has started, or waits for its window.
fn is_interesting(plan: &DrainPlan) -> bool {
    let status = plan.status.as_ref();
    let is_active = status.is_some_and(|status| status.phase.is_some() && !status.run_has_ended());
    is_active && !plan.spec.suspend && !plan.spec.preflight_only
}

fn simulate(mut question: Question) -> (Courses, Duration) {
    let started = Instant::now();
    let mut courses = Courses::default();
    let names = question.plans.iter().filter(|plan| is_interesting(plan));
    let names: Vec<(String, String)> =
        names.filter_map(|plan| Some((plan.uid()?, plan.name_any()))).collect();
    for (uid, name) in names {
        question.plan = name;
        courses.extend(expected_course(&question).map(|course| (uid, course)));
    }
    (courses, started.elapsed())
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use serde_json::json;

    use super::*;
    use crate::cluster::Cluster;
    use crate::reconciler::{Now, ObservedPlan, PlanChange};

    #[test]
    fn only_the_controller_runs_simulations() {
        let runs = |is_command, suspend| {
            let settings = Settings { is_command, ..Settings::default() };
            let mut reconciler = Reconciler::new(Cluster::new(), settings.clone(), 0);
            let plan = json!({
                "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p", "uid": "p"},
                "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}, "suspend": suspend},
                "status": {"phase": "Running"},
            });
            let plan = ObservedPlan::Readable(Arc::new(serde_json::from_value(plan).unwrap()));
            let now = Now { wall: Timestamp::UNIX_EPOCH, steady: Duration::ZERO };
            reconciler.observe_plan(PlanChange::Applied(plan), now);
            let mut forecaster = Forecaster::new(settings);
            forecaster.start_if_due(&reconciler);
            forecaster.running.is_some()
        };
        assert!(runs(false, false));
        assert!(!runs(false, true), "a suspended plan has no end");
        assert!(!runs(true, false), "nobody reads the forecast of a command");
    }
}
