//! When will a drain be done? Runs a plan on a simulated copy of the cluster.
//!
//! The simulation runs the same planner as the controller, so the answer follows the same rules: budgets, windows, pace and
//! time limits. What it cannot know is how long pods take. That is learnt from the pods of the same workload.
//!
//! | file | content |
//! | --- | --- |
//! | `question.rs` | the plan, the cluster, and what is assumed |
//! | `pod_times.rs` | how long the pods of a workload take to start and to stop |
//! | `limits.rs` | how large a simulation may be, and how many steps it may take |
//! | `course.rs` | runs the simulation, and records when each node starts and ends and what it waits for |
//! | `faster.rs` | which change of a budget would save time |
//! | `pace.rs` | which change of the plan would save time |
//! | `gaps.rs` | what the cluster has that the simulation does not know |
//! | `overlay.rs` | lays manifests over the cluster, for "what if" |
//! | `page.rs` `page.css` | the answer as a page with a timeline |
//! | `report.rs` | the answer, as people and programs read it |

mod course;
mod faster;
mod gaps;
mod limits;
mod overlay;
mod pace;
mod page;
mod pod_times;
mod question;
mod report;
#[cfg(test)]
mod tests;

use std::ops::ControlFlow;
use std::time::Duration;

use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::api::DrainPlan;
use crate::memory::ExpectedCourse;

pub use course::Watch;
pub use faster::Unavailable;
pub use gaps::NotChecked;
pub use limits::Limit;
pub use overlay::{lay_over, new_plan};
pub use page::{body, page};
pub use question::{Assumptions, Question};
pub use report::{Assumed, BudgetForecast, FasterBy, Forecast, NoRoom, NodeForecast, Slowest, Wait, span};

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
    let plan = find(question)?;
    let course = course::run(question, plan).map_err(|limit| beyond(question, limit))?;
    let faster = faster::changes(question, plan, &course);
    let pace::Advice { faster_by, enough_nodes } = pace::advice(question, plan, &course);
    let expected = Forecast { faster_by, enough_nodes, ..report::report(plan, question, course, faster) };
    if question.assumptions.termination.is_some() || expected.ends_at.is_none() {
        return Ok(expected);
    }
    Ok(match slowest(question, plan) {
        Ok(slowest) => Forecast { slowest: Some(slowest), ..expected },
        Err(limit) => Forecast { slowest_declined: Some(limit.to_string()), ..expected },
    })
}

/// Simulates the plan once more, with pods that use their whole grace period.
fn slowest(question: &Question, plan: &DrainPlan) -> Result<Slowest, Limit> {
    let mut question = question.clone();
    // No pod takes longer than its grace period.
    question.assumptions.termination = Some(Duration::MAX);
    let slow = report::report(plan, &question, course::run(&question, plan)?, Vec::new());
    Ok(Slowest {
        ends_at: slow.ends_at,
        seconds: slow.seconds,
        fits_window: slow.fits_window,
        blocked_nodes: slow.blocked_nodes(),
    })
}

/// Answers like [`forecast`], but without the slowest course and what would make the plan faster. `watch` may look at each step.
pub fn watch(question: &Question, watch: Watch<'_>) -> Result<Forecast, NoForecast> {
    let plan = find(question)?;
    let course = course::run_watched(question, plan, watch).map_err(|limit| beyond(question, limit))?;
    let costs = faster::costs(&course);
    Ok(report::report(plan, question, course, costs))
}

/// Answers only how the plan will go, which is faster.
#[must_use]
pub fn expected_course(question: &Question) -> Option<ExpectedCourse> {
    watch_expected_course(question, &mut |_, _| ControlFlow::Continue(()))
}

/// Answers like [`expected_course`]. `watch` may look at each step.
pub fn watch_expected_course(question: &Question, watch: Watch<'_>) -> Option<ExpectedCourse> {
    let plan = find(question).ok()?;
    let forecast = match course::run_watched(question, plan, watch) {
        Ok(course) => report::report(plan, question, course, Vec::new()),
        Err(limit) => return Some(ExpectedCourse::declined(limit.to_string())),
    };
    let blocked = forecast.nodes.into_iter().filter(|node| node.blocked).map(|node| node.name);
    Some(ExpectedCourse {
        ends_at: forecast.ends_at,
        fits_window: forecast.fits_window,
        blocked: blocked.collect(),
        declined: None,
    })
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
