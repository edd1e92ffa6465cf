//! When will a plan be done? Runs it on a simulated copy of the cluster.
//!
//! The simulation runs the same planner as the controller, so the answer follows the same rules: budgets, windows, pace and
//! time limits. What it cannot know is how long pods take. That is learnt from the pods of the same workload.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, Ordering};

use drainplan_explain::memory::{ExpectedCourse, Saving};
use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, OnNodeTimeout, PlanWarning, Problem, Reason, WarningReason,
};
use drainplan_planner::planner::selects;
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

use super::answer::plan::{BudgetForecast, Forecast, Slowest};
use super::courses::limits::Limit;
use super::courses::plan::{Course, Watch, rehearse, run_watched};
use super::findings::plan::report;
use super::findings::{minimum, new_machines, unread};
use super::question::plan::Question;
use super::trials::changes::{Summary, Trials, in_fastest_order};
use super::trials::workers::{OneByOne, Progress, Workers};
use super::trials::{budgets, pace};
use crate::simulate::{Case, TraceEvent};

/// A plan by name mentions the fastest order if that saves more than this share of its remaining time, and at least so many seconds.
const HINT_PERCENT: i64 = 20;
const HINT_SECONDS: i64 = 60;
/// A run that begins within this time meets the present replicas.
const SOON: SignedDuration = SignedDuration::from_mins(1);

/// Why there is no forecast.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoForecast {
    #[error("there is no DrainPlan {0}; kubectl drainplan list shows all plans")]
    NoPlan(String),
    #[error("DrainPlan {plan} has ended at {at}; forecast a new plan with -f FILE")]
    HasEnded { plan: String, at: Timestamp },
    #[error("no forecast for DrainPlan {plan}: {limit}")]
    BeyondLimit { plan: String, limit: Limit },
}

/// Answers when the plan will be done, and what holds it up.
pub fn forecast(question: &Question) -> Result<Forecast, NoForecast> {
    forecast_on(question, &OneByOne, |_| ())
}

/// Answers like [`forecast`], with any number of workers. `first` gets the answer before it has budgets and advice.
pub fn forecast_on(
    question: &Question,
    workers: &dyn Workers,
    first: impl FnOnce(&Forecast),
) -> Result<Forecast, NoForecast> {
    let plan = find(question)?;
    let (course, slowest) = range(question, plan, workers);
    let course = course.map_err(|limit| beyond(question, limit))?;
    let answer = judged(question, plan, course.clone(), slowest, Vec::new())?;
    first(&answer);
    if answer.blocked_nodes() > 0 {
        // Nobody wants a failure sooner, and the advice would change with the correction.
        return Ok(Forecast { budgets: budgets::costs(&course), ..answer });
    }
    let mut trials = Trials::new(question, plan, &course, workers);
    trials.prepare([pace::trials(question, plan, &course), budgets::trials(question, &course)].concat());
    // The pace saves most, so it gets its trials before the budgets do.
    for trial in pace::trials(question, plan, &course) {
        trials.get(&trial);
    }
    let budgets = budgets::changes(question, &course, &mut trials);
    let pace::Advice { faster_by, enough_nodes, cordon_limit } =
        pace::advice(question, plan, &course, &mut trials);
    Ok(Forecast {
        budgets,
        faster_by,
        enough_nodes,
        cordon_limit,
        advice_stopped_early: trials.has_stopped,
        ..answer
    })
}

/// Answers like [`forecast`], but without what would make the plan faster. `go_on` may end the simulations.
pub fn verdict(question: &Question, go_on: &dyn Fn() -> ControlFlow<()>) -> Result<Forecast, NoForecast> {
    let plan = find(question)?;
    let course = run_watched(question, plan, &mut |_, _| go_on()).map_err(|limit| beyond(question, limit))?;
    let slowest = course.ended_at.is_some().then(|| slowest(question, plan, go_on));
    let costs = budgets::costs(&course);
    judged(question, plan, course, slowest, costs)
}

/// Returns the answer with its verdict.
fn judged(
    question: &Question,
    plan: &DrainPlan,
    course: Course,
    slowest: Option<Simulated>,
    costs: Vec<BudgetForecast>,
) -> Result<Forecast, NoForecast> {
    let mut answer = report(plan, question, course, costs);
    if answer.ends_at.is_some() {
        match slowest {
            Some(Ok(slow)) => {
                answer.slowest = Some(slowest_of(&report(plan, question, slow, Vec::new())));
            }
            Some(Err(limit)) => answer.slowest_declined = Some(limit.to_string()),
            None => {}
        }
    }
    // The simulation takes labels and reboots for granted, and sees no blocked node that it does not drain.
    let foreseen =
        plan.status.iter().flat_map(|status| &status.warnings).filter(|warning| warning.foresees_failure());
    answer.warnings.extend(
        foreseen
            .filter(|warning| {
                answer.nodes.is_empty() || warning.known_reason() != Some(WarningReason::NodesWouldBlock)
            })
            .cloned(),
    );
    // A plan from a file has no status that could foresee its next run.
    if answer.nodes.is_empty() && answer.ends_at.is_some() && !foresees_blocked_nodes(&answer) {
        let mut rehearsed = rehearse(question, plan).map_err(|limit| beyond(question, limit))?;
        rehearsed.retain(|new| answer.warnings.iter().all(|known| known.reason != new.reason));
        answer.warnings.extend(rehearsed);
    }
    answer.warnings.extend(at_minimum(question, plan, &answer));
    let nodes: Vec<_> = answer.nodes.iter().filter_map(|node| question.cluster.node(&node.name)).collect();
    answer.unread = unread::problems(&question.cluster, &nodes, plan.spec.method().follows_drift);
    if let Some(slowest) = answer.slowest.as_mut().filter(|slowest| slowest.message.is_none())
        && plan.spec.expects_new_nodes()
    {
        let risks = new_machines::risks(&question.cluster, &nodes, question.now);
        slowest.message = risks.first().map(|risk| risk.message.to_string());
    }
    answer.result = answer.verdict();
    Ok(answer)
}

fn foresees_blocked_nodes(answer: &Forecast) -> bool {
    answer.warnings.iter().any(|warning| warning.known_reason() == Some(WarningReason::NodesWouldBlock))
}

/// Warns of budgets that block at the minimum of an autoscaler. They foresee a failure only for a run that begins later.
fn at_minimum(question: &Question, plan: &DrainPlan, answer: &Forecast) -> Vec<PlanWarning> {
    let would_block = WarningReason::NodesWouldBlock.as_str();
    if foresees_blocked_nodes(answer) {
        // The rehearsal has named them.
        return Vec::new();
    }
    let is_later =
        answer.nodes.is_empty() || answer.starts_at.is_some_and(|start| start > question.now + SOON);
    let can_fail = is_later && plan.spec.on_node_timeout() != OnNodeTimeout::DeletePods;
    let reason = if can_fail { would_block } else { Reason::BudgetNeverAllows.as_str() };
    let nodes = question.cluster.nodes().filter(|node| selects(&plan.spec.nodes, node));
    let blockers = minimum::blockers(&question.cluster, nodes, &plan.spec.pod_policy(), question.now);
    blockers
        .values()
        .map(|problem| PlanWarning { reason: reason.to_owned(), ..problem.to_warning() })
        .collect()
}

type Simulated = Result<Course, Limit>;

/// Simulates the plan as expected, and in the worst case. The second simulation is given up if the first one has no end.
fn range(question: &Question, plan: &DrainPlan, workers: &dyn Workers) -> (Simulated, Option<Simulated>) {
    let is_needed = AtomicBool::new(true);
    let mut courses = workers.map(&[false, true], |is_slowest| {
        if *is_slowest {
            let go_on = || {
                if is_needed.load(Ordering::Relaxed) {
                    ControlFlow::Continue(())
                } else {
                    ControlFlow::Break(())
                }
            };
            return slowest(question, plan, &go_on);
        }
        let course = expected(question, plan, workers);
        if course.as_ref().is_ok_and(|course| course.ended_at.is_some()) {
            workers.report(Progress::Slowest);
        } else {
            is_needed.store(false, Ordering::Relaxed);
        }
        course
    });
    (courses.remove(0), courses.pop())
}

/// Simulates the plan, and reports how many of its nodes have ended.
fn expected(question: &Question, plan: &DrainPlan, workers: &dyn Workers) -> Simulated {
    run_watched(question, plan, &mut |_, trace| {
        for event in trace {
            if let TraceEvent::StatusWritten { plan, .. } = event
                && plan.metadata.name.as_ref() == Some(&question.plan)
                && let Some(nodes) = plan.status.as_ref().and_then(|status| status.node_counts.as_ref())
            {
                let ended = nodes.done.saturating_add(nodes.failed).saturating_add(nodes.skipped);
                workers.report(Progress::Plan { ended, total: nodes.total });
            }
        }
        ControlFlow::Continue(())
    })
}

/// Simulates the worst case of the plan, as long as that is needed.
fn slowest(question: &Question, plan: &DrainPlan, go_on: &dyn Fn() -> ControlFlow<()>) -> Simulated {
    let mut question = question.clone();
    question.assumptions.case = Case::worst();
    run_watched(&question, plan, &mut |_, _| go_on())
}

fn slowest_of(slow: &Forecast) -> Slowest {
    Slowest {
        ends_at: slow.ends_at,
        seconds: slow.seconds,
        fits_window: slow.fits_window,
        blocked_nodes: slow.blocked_nodes(),
        message: slow
            .nodes
            .iter()
            .filter(|node| node.blocked)
            .find_map(|node| node.message.clone())
            .or_else(|| if slow.ends_at.is_none() { slow.message.clone() } else { None })
            .or_else(|| slow.describe_deletions()),
    }
}

/// Answers like [`forecast`], but without the slowest course and what would make the plan faster. `watch` may look at each step.
pub fn watch(question: &Question, watch: Watch<'_>) -> Result<Forecast, NoForecast> {
    let plan = find(question)?;
    let course = run_watched(question, plan, watch).map_err(|limit| beyond(question, limit))?;
    let costs = budgets::costs(&course);
    Ok(report(plan, question, course, costs))
}

/// Answers only how the plan will go, which is faster. `watch` may look at each step. With `fastest`, a plan that ends is simulated once
/// more, in the fastest order.
pub fn expected_course(
    question: &Question,
    watch: Watch<'_>,
    fastest: Option<Watch<'_>>,
) -> Option<ExpectedCourse> {
    let plan = find(question).ok()?;
    let course = match run_watched(question, plan, watch) {
        Ok(course) => course,
        Err(limit) => return Some(ExpectedCourse::declined(limit.to_string())),
    };
    let fastest_saves = fastest.and_then(|watch| saving_of_fastest(question, plan, &course, watch));
    let forecast = report(plan, question, course, Vec::new());
    let blocked = forecast.nodes.into_iter().filter(|node| node.blocked).map(|node| node.name);
    let blocked: Vec<String> = blocked.collect();
    // The pods and the times of a simulation would change the status each time.
    let causes =
        forecast.errors.into_iter().filter(|error| error.pod_reason().is_some() && !blocked.is_empty());
    let causes = causes.map(|error| Problem::error(error.reason, "").about(error.objects)).collect();
    Some(ExpectedCourse {
        ends_at: forecast.ends_at,
        fits_window: forecast.fits_window,
        blocked,
        causes,
        generation: plan.metadata.generation,
        declined: None,
        fastest_saves,
    })
}

/// Returns what the fastest order saves, if that is worth a hint and no node or pod is worse off.
fn saving_of_fastest(
    question: &Question,
    plan: &DrainPlan,
    course: &Course,
    watch: Watch<'_>,
) -> Option<Saving> {
    let remaining = course.ended_at?.duration_since(course.started_at?.max(question.now)).as_secs();
    if remaining <= HINT_SECONDS {
        return None;
    }
    let (question, changed) = in_fastest_order(question, plan, None);
    let fastest = run_watched(&question, &changed, watch).ok()?;
    let seconds = Summary::of(&fastest).saving_over(Summary::of(course))?;
    let run = plan.status.as_ref().map_or(1, DrainPlanStatus::current_run);
    let is_large = seconds >= HINT_SECONDS && seconds * 100 > remaining * HINT_PERCENT;
    is_large.then_some(Saving { run, seconds, remaining })
}

fn beyond(question: &Question, limit: Limit) -> NoForecast {
    NoForecast::BeyondLimit { plan: question.plan.clone(), limit }
}

fn find(question: &Question) -> Result<&DrainPlan, NoForecast> {
    let plan = question.plans.iter().find(|plan| plan.name_any() == question.plan);
    let plan = plan.ok_or_else(|| NoForecast::NoPlan(question.plan.clone()))?;
    match plan.status.as_ref().and_then(|status| status.finished_at.as_ref()) {
        Some(at) => Err(NoForecast::HasEnded { plan: question.plan.clone(), at: at.0 }),
        None => Ok(plan),
    }
}
