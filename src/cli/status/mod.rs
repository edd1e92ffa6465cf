//! `kubectl drainplan status PLAN`: the picture of the live view, and below it the tables that find room.

mod history;
mod tables;

use kube::ResourceExt as _;
use serde::Serialize;

use super::args::Global;
use super::output::{Exit, Outcome};
use super::table;
pub(super) use super::view::answers::is_blocked;
use super::view::frame::Subject;
use super::view::layout::Layout;
use super::view::problems::text_of;
use crate::api::{DrainPlan, DrainPlanStatus, Message, PlanPhase};

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub(super) struct StatusReport<'a> {
    plan: String,
    status: Option<&'a DrainPlanStatus>,
}

/// Returns the status of a plan in the format of the output. `context` names the cluster.
pub(super) fn format(
    global: &Global,
    plan: &DrainPlan,
    doubt: Option<&Message>,
    layout: &Layout,
    context: Option<&str>,
) -> anyhow::Result<Outcome> {
    let report = StatusReport { plan: plan.name_any(), status: plan.status.as_ref() };
    let exit = if is_blocked(plan) || doubt.is_some() { Exit::Blocked } else { Exit::Success };
    let context = context.map(|line| table::fitted(line, layout.width)).unwrap_or_default();
    Outcome::of(global.output, &report, exit, || text(plan, doubt, layout) + &context)
}

pub(super) fn missing(name: &str, error: kube::Error) -> anyhow::Error {
    match &error {
        kube::Error::Api(status)
            if status.code == 404 && status.reason == "NotFound" && status.details.is_some() =>
        {
            anyhow::anyhow!("there is no DrainPlan {name}; kubectl get drainplans lists the plans")
        }
        kube::Error::Api(status) if status.code == 404 => anyhow::anyhow!(
            "this cluster has no DrainPlans, because the controller is not installed (docs/install.md). `kubectl drainplan drain NODE` \
             needs no controller"
        ),
        _ if name.is_empty() => anyhow::Error::new(error).context("cannot list the plans"),
        _ => anyhow::Error::new(error).context(format!("cannot read DrainPlan {name}")),
    }
}

/// Formats the status as text. `doubt` says why no controller seems to be running.
pub(super) fn text(plan: &DrainPlan, doubt: Option<&Message>, layout: &Layout) -> String {
    let none = DrainPlanStatus::default();
    let status = plan.status.as_ref().unwrap_or(&none);
    let subject = Subject { plan: Some(plan), status, doubt, is_interrupted: false };
    let pen = &subject.pen(layout);
    let mut lines = subject.draw(pen);
    let shows_all = layout.height.is_none();
    let mut parts = Vec::new();
    // Beside an error, nothing else asks for attention.
    if shows_all || !is_blocked(plan) {
        parts.extend([tables::checks(pen, plan, status), tables::jobs(pen, status)]);
        if shows_all || status.phase != Some(PlanPhase::Running) {
            parts.extend([
                tables::needs(pen, status),
                history::last_run(pen, plan, status),
                history::runs(pen, status),
            ]);
        }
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
