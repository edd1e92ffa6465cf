//! Runs a drain in the simulation.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::BudgetKey;
use drainplan_planner::planner::{Settings, Waits};
use drainplan_simulate::simulate::{BudgetSetup, Delay, NodeSetup, ScenarioStep, Timing, TraceEvent, World};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::course::{self, Course};
use super::drains::{Drain, NAMESPACE, ROOMY, app};
use super::real::{REPLICAS, ROUNDS};

/// The start of the virtual clock.
const START: Timestamp = Timestamp::constant(1_800_000_000, 0);
/// All pods are Ready at this time.
const SETTLED: SignedDuration = SignedDuration::from_secs(20);
/// The plan is created half a second after a full one, as on the testbed, because statuses have whole seconds.
const CREATED: SignedDuration = SignedDuration::from_millis(20_500);
/// Timeout for every drain.
const LIMIT: SignedDuration = SignedDuration::from_mins(10);
/// A reason that lasts as long is in a written status: one is written at most a second after the last one, and the real
/// requests take a moment.
const ALWAYS_WRITTEN: SignedDuration = SignedDuration::from_millis(1500);

/// Returns how long the simulation needs to replace a deleted pod, until the budget counts the new one.
pub fn replacement_time() -> Result<Duration> {
    let mut world = World::new(START, Timing::default(), Settings::default(), 1);
    world.add_node(&NodeSetup::new("a", "old", ROOMY));
    let web = app("web", i32::try_from(REPLICAS)?, 0);
    let key = web.key();
    world.add_workload(web);
    world.add_budget(&BudgetSetup::max_unavailable(NAMESPACE, "web", 1));
    let budget = BudgetKey { namespace: NAMESPACE.into(), name: "web".into() };
    let is_whole = |world: &World| {
        let budget = world.store().cluster().budget(&budget);
        budget.is_some_and(|budget| budget.status.current_healthy == REPLICAS.cast_signed())
    };
    let mut times = Vec::new();
    for round in 0..ROUNDS {
        world.run(START + SETTLED * i32::try_from(round + 1)?);
        let began = world.now();
        world.apply(ScenarioStep::DeletePod(key.clone(), 0));
        for wanted in [false, true] {
            while is_whole(&world) != wanted {
                ensure!(world.step(began + LIMIT), "nothing replaces a deleted pod");
            }
        }
        times.push(Duration::try_from(world.now().duration_since(began))?);
    }
    times.sort_unstable();
    times.get(ROUNDS / 2).copied().context("no round")
}

/// Runs the drain with the first pods of each workload on these nodes. Each pod starts later by `delay`.
pub fn play(drain: &Drain, placed: &BTreeMap<String, Vec<String>>, delay: Duration) -> Result<Course> {
    let mut world = World::new(START, Timing::default(), Settings::default(), 1);
    for group in &drain.groups {
        for node in &group.nodes {
            let room = if drain.roomy { ROOMY } else { group.room };
            world.add_node(&NodeSetup::new(node, "old", room));
        }
    }
    for workload in drain.workloads() {
        let placed = placed.get(&workload.name).cloned().unwrap_or_default();
        let mut workload = workload.clone();
        workload.placed = placed;
        if let Delay::After(starts) = &mut workload.template.starts {
            *starts += delay;
        }
        world.add_workload(workload);
    }
    for budget in &drain.budgets {
        world.add_budget(budget);
    }
    world.run(START + SETTLED);
    if drain.spare {
        world.add_node(&NodeSetup::new("spare", "new", ROOMY));
    }
    world.add_process();
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "plan"}, "spec": drain.spec("")});
    let plan: DrainPlan = serde_json::from_value(plan)?;
    world.schedule(START + CREATED, ScenarioStep::CreatePlan(Box::new(plan)));

    let mut reasons = ReasonTimes::default();
    let mut evicted = Vec::new();
    let mut ended = None;
    while ended.is_none() && world.step(START + LIMIT) {
        for fact in world.take_trace() {
            match fact {
                TraceEvent::Decided { decisions, .. } => {
                    for status in decisions.plans.iter().filter_map(|decision| decision.status.as_ref()) {
                        reasons.decided(course::reasons(drain, status), world.now());
                    }
                    let postponed = decisions.plans.iter().filter(|decision| decision.status.is_none());
                    for (reason, _) in postponed.flat_map(|decision| &decision.waits).flat_map(Waits::keys) {
                        // Without a status it is not known whose pods wait.
                        for workload in drain.workloads() {
                            reasons.longest.entry(format!("{} {reason}", workload.name)).or_default();
                        }
                    }
                }
                TraceEvent::StatusWritten { plan, .. } => {
                    let status = plan.status.clone().context("a status that was written is not there")?;
                    ended = status.finished_at.is_some().then(|| (world.now(), status));
                }
                TraceEvent::Evicted { eviction, code: 201, .. } => evicted.push(eviction),
                _ => {}
            }
        }
    }
    let (ended, last) = ended.context("the plan does not end")?;
    let took = Duration::try_from(ended.duration_since(START + CREATED))?;
    let mut course = Course::of(&last, "", took);
    (course.reasons, course.brief) = reasons.end(ended);
    for eviction in evicted {
        course.moved(drain.workload_of(&eviction.pod.name), &eviction.node);
    }
    ensure!(course.ended != "None", "the plan ended without a phase");
    Ok(course)
}

/// How long the reasons of waiting pods have lasted.
#[derive(Default)]
struct ReasonTimes {
    /// The present reasons, and since when.
    since: BTreeMap<String, Timestamp>,
    /// The longest time of each reason that is over.
    longest: BTreeMap<String, SignedDuration>,
}

impl ReasonTimes {
    /// Takes in the reasons of a decision.
    fn decided(&mut self, reasons: BTreeSet<String>, now: Timestamp) {
        for (reason, since) in std::mem::take(&mut self.since) {
            if reasons.contains(&reason) {
                self.since.insert(reason, since);
            } else {
                let longest = self.longest.entry(reason).or_default();
                *longest = now.duration_since(since).max(*longest);
            }
        }
        for reason in reasons {
            self.since.entry(reason).or_insert(now);
        }
    }

    /// Returns all reasons, and those that never lasted long.
    fn end(mut self, now: Timestamp) -> (BTreeSet<String>, BTreeSet<String>) {
        self.decided(BTreeSet::new(), now);
        let brief = self.longest.iter().filter(|(_, longest)| **longest < ALWAYS_WRITTEN);
        (self.longest.keys().cloned().collect(), brief.map(|(reason, _)| reason.clone()).collect())
    }
}
