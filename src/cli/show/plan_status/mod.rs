//! `kubectl drainplan status PLAN`: the picture of the live view, and below it the tables that find room.

mod history;
mod tables;

use drainplan_model::api::{DrainPlan, DrainPlanStatus, Message, PlanPhase, Problem};
use kube::ResourceExt as _;
use serde::Serialize;

use super::frame::Subject;
use super::headline;
use super::plan_problems::is_blocked;
use super::problems::text_of;
use crate::cli::args::Global;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::table;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub struct StatusReport<'a> {
    plan: String,
    status: Option<&'a DrainPlanStatus>,
}

/// Returns the status of a plan in the format of the output. `context` names the cluster.
pub fn format(
    global: &Global,
    plan: &DrainPlan,
    doubt: Option<&Message>,
    layout: &Layout,
    context: Option<&str>,
) -> anyhow::Result<Outcome> {
    let report = StatusReport { plan: plan.name_any(), status: plan.status.as_ref() };
    let exit = if is_blocked(plan) || doubt.is_some() { Exit::Blocked } else { Exit::Success };
    let context = context.map_or_default(|line| table::fitted(line, layout.width));
    Outcome::of(global.output, &report, exit, || text(plan, doubt, layout) + &context)
}

/// Formats the status as text. `doubt` says why no controller seems to be running.
pub fn text(plan: &DrainPlan, doubt: Option<&Message>, layout: &Layout) -> String {
    let none = DrainPlanStatus::default();
    let status = plan.status.as_ref().unwrap_or(&none);
    let subject = Subject { plan: Some(plan), status, doubt, is_interrupted: false };
    let pen = &subject.pen(layout);
    let mut lines = subject.draw(pen);
    let shows_all = layout.height.is_none();
    // Beside an error, nothing else asks for attention.
    let is_calm = !status.problems().iter().any(Problem::is_trouble) && !is_blocked(plan);
    let is_running = status.phase == Some(PlanPhase::Running);
    let is_at_rest = !is_running
        && (status.needs.as_ref().is_some_and(|needs| needs.needed == 0) || headline::shows_result(status));
    let mut parts = Vec::new();
    if shows_all {
        let impact: Vec<Problem> = status.problems().iter().filter(|it| it.is_impact()).cloned().collect();
        parts.push(pen.all(&impact));
    }
    if shows_all || (is_calm && !is_at_rest) {
        parts.extend([tables::checks(pen, plan, status), tables::jobs(pen, status)]);
    }
    if shows_all || (is_calm && !is_running) {
        parts.push(tables::needs(pen, status));
    }
    if shows_all || (is_calm && !is_running && !is_at_rest) {
        parts.push(history::runs(pen, status));
    }
    if shows_all {
        parts.extend([history::nodes(pen, status), tables::waiting(pen, status)]);
    }
    for part in parts.iter().filter(|part| !part.is_empty()) {
        let part: Vec<String> = std::iter::once("").chain(part.lines()).map(str::to_owned).collect();
        if layout.height.is_none_or(|height| layout.rows(&lines) + layout.rows(&part) <= height) {
            lines.extend(part);
        }
    }
    text_of(&lines)
}
