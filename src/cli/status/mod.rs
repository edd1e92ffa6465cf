//! `kubectl drainplan status`: the progress of a plan and the pods that it waits for.

pub(super) mod cause;
mod history;
mod page;
mod tables;
mod waiting;

use kube::ResourceExt as _;
use serde::Serialize;

use super::args::Global;
use super::output::{Exit, Outcome};
use super::table::{self, instant};
use crate::api::{DrainPlan, DrainPlanStatus, NodeReason, PlanPhase, PlanWarning, condition};
use crate::planner::Calendar;
use cause::Cause;
use page::{BAR_WIDTH, Page};
pub(super) use page::{Layout, bar};
pub(super) use waiting::WaitingGroup;

/// The most lines of the cause, unless all is shown.
const MAX_CAUSE: usize = 10;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub(super) struct StatusReport<'a> {
    plan: String,
    status: Option<&'a DrainPlanStatus>,
}

/// Returns the status of a plan in the format of the output.
pub(super) fn format(
    global: &Global,
    plan: &DrainPlan,
    problem: Option<&str>,
    layout: &Layout,
) -> anyhow::Result<Outcome> {
    let report = StatusReport { plan: plan.name_any(), status: plan.status.as_ref() };
    let exit = if is_blocked(plan) || problem.is_some() { Exit::Blocked } else { Exit::Success };
    Outcome::of(global.output, &report, exit, || text(plan, problem, layout))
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

/// Returns when the next window opens. The status of an idle standing plan leaves that out, because it would cost writes.
pub(super) fn next_window(plan: &DrainPlan) -> Option<jiff::Timestamp> {
    if let Some(next) = plan.status.as_ref().and_then(|status| status.next_window.as_ref()) {
        return Some(next.0);
    }
    if !plan.spec.is_standing() {
        return None;
    }
    Calendar::of(&plan.spec).ok()?.around(jiff::Timestamp::now()).1?.opens
}

/// Whether the plan needs attention: it is stalled or would fail, a check or a broken machine holds it, or a pod waits for more than time.
pub(super) fn is_blocked(plan: &DrainPlan) -> bool {
    let Some(status) = plan.status.as_ref().filter(|status| status.phase.is_some()) else { return false };
    let is_true =
        |type_: &str| status.conditions.iter().any(|found| found.type_ == type_ && found.status == "True");
    let is_held = status.awaiting_checks_since.is_some() || status.phase == Some(PlanPhase::Checked);
    let starts_nothing = status.idle_since.is_some() || status.phase == Some(PlanPhase::Checked);
    // The outlooks of its pods say whether a blocked node needs more than time.
    let needs_help = |reason: NodeReason| reason.fails_preflight() && reason != NodeReason::Blocked;
    let reasons = status.nodes.iter().filter_map(|node| node.reason.as_deref());
    let mut reasons = reasons
        .chain(status.waiting_for.as_ref().map(|waiting| &*waiting.reason))
        .filter_map(NodeReason::parse);
    (starts_nothing && reasons.any(needs_help))
        || (is_held && status.checks.iter().any(|check| check.result.is_bad()))
        || is_true(condition::STALLED)
        || status.nodes.iter().any(|node| node.reason.as_deref() == Some(NodeReason::RebootDeclined.as_str()))
        || (status.finished_at.is_none() && status.warnings.iter().any(PlanWarning::holds_plan))
        || status.warnings.iter().any(PlanWarning::foresees_failure)
        || (!status.run_has_ended() && is_true(condition::DRAIN_BLOCKED))
}

/// Formats the status as text. `problem` says why no controller seems to be running.
pub(super) fn text(plan: &DrainPlan, problem: Option<&str>, layout: &Layout) -> String {
    let name = plan.name_any();
    // The API server gives a new plan an empty status.
    let Some(status) = plan.status.as_ref().filter(|status| status.phase.is_some()) else {
        return format!(
            "{name} has no status yet: no controller has processed it. {}\n",
            problem.unwrap_or("Is drainplan-controller running, and without --read-only?")
        );
    };
    let page = Page { plan, status, cause: Cause::of(plan), layout };
    let mut parts = vec![Some(head(&page, problem))];
    if status.run_has_ended() {
        parts.extend([tables::needs(&page), tables::checks(&page), tables::jobs(&page)]);
        if page.cause.is_none() || layout.height.is_none() {
            parts.extend([history::nodes(&page), tables::waiting(&page)]);
        }
    } else {
        parts.extend([
            tables::nodes(&page),
            tables::waiting(&page),
            tables::checks(&page),
            tables::jobs(&page),
            tables::needs(&page),
        ]);
    }
    parts.push(history::runs(&page));
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    let context =
        if layout.context.is_empty() { String::new() } else { table::fitted(&layout.context, layout.width) };
    // The prompt needs a line too.
    let lines = layout.height.map_or(usize::MAX, |height| height.saturating_sub(1 + context.lines().count()));
    first_lines(&parts.join("\n"), lines) + &context
}

/// Returns the phase, the worst cause, the progress and the other sentences.
fn head(page: &Page<'_>, problem: Option<&str>) -> String {
    let Page { plan, status, cause, layout } = page;
    let headline =
        table::with_local_times(&headline(plan, &plan.name_any(), status), plan.spec.time_zone().as_ref());
    let mut worst = page.table(&[]);
    let most = if layout.height.is_some() { MAX_CAUSE } else { usize::MAX };
    for message in problem.into_iter().chain(cause.as_ref().map(|cause| cause.message.as_str())) {
        worst.shortened("! ", message, most, "--all shows the full text");
    }
    if let Some(remedy) = cause.as_ref().and_then(|cause| cause.remedy.as_ref()) {
        worst.command(format!("{remedy}{}", layout.cluster_flags));
    }
    let progress = overview(page).map(|line| table::fitted(&line, layout.width));
    let mut others = page.table(&[]);
    for sentence in cause::sentences(plan, status, cause.as_ref()) {
        others.sentence(&sentence);
    }
    if status.observed_generation < plan.metadata.generation {
        others.sentence("The controller has not processed the last change of the spec yet.");
    }
    table::fitted(&headline, layout.width)
        + &worst.render()
        + &progress.unwrap_or_default()
        + &others.render()
}

/// Cuts a text to so many lines. It ends with a whole row, and leaves no header without its rows.
fn first_lines(text: &str, most: usize) -> String {
    let mut lines: Vec<&str> = text.lines().collect();
    let all = lines.len();
    if all <= most {
        return text.to_owned();
    }
    lines.truncate(most);
    let last_row = lines.iter().rposition(|line| !line.starts_with(' ')).filter(|at| *at > most / 2);
    lines.truncate(last_row.unwrap_or(most.saturating_sub(1)));
    if let Some(gap) = lines.iter().rposition(|line| line.is_empty()).filter(|gap| gap + 3 >= lines.len()) {
        lines.truncate(gap);
    }
    format!("{}\n… (--all shows {} more lines)\n", lines.join("\n"), all - lines.len())
}

/// Returns the first line: `kernel is Running since 2026-12-05T22:00:00Z, run 3`.
fn headline(plan: &DrainPlan, name: &str, status: &DrainPlanStatus) -> String {
    let phase = status.phase.map_or_else(|| "new".to_owned(), |phase| format!("{phase:?}"));
    let times = match (&status.started_at, &status.finished_at, status.phase) {
        (Some(started), Some(finished), _) => {
            Some(format!(", from {} to {}", instant(started.0), instant(finished.0)))
        }
        (Some(started), None, Some(PlanPhase::Running)) => Some(format!(" since {}", instant(started.0))),
        _ => None,
    };
    let suspended = status.suspended_at.as_ref().map(|at| format!(" since {}", instant(at.0)));
    let parts = [
        times.or(suspended),
        Some(and_stalled(status).to_owned()),
        status.run.map(|run| format!(", run {run}")),
        next_window(plan)
            .filter(|_| status.stopped_by.is_empty())
            .map(|next| format!(", next window {}", instant(next))),
        plan.metadata.deletion_timestamp.as_ref().map(|_| ", being deleted".to_owned()),
    ];
    std::iter::once(format!("{name} is {phase}")).chain(parts.into_iter().flatten()).collect()
}

/// Returns what follows the phase in a headline. `Scheduled` alone would look as if all were well.
pub(super) fn and_stalled(status: &DrainPlanStatus) -> &'static str {
    let is_stalled = matches!(status.phase, Some(PlanPhase::Scheduled | PlanPhase::Running))
        && status.stalled_reason().is_some();
    let would_fail = status.phase == Some(PlanPhase::Scheduled)
        && status.warnings.iter().any(PlanWarning::foresees_failure);
    if is_stalled {
        ", and stalled"
    } else if would_fail {
        ", and would fail"
    } else {
        ""
    }
}

/// Returns the progress of all nodes, with a bar for those that are done.
fn overview(page: &Page<'_>) -> Option<String> {
    let status = page.status;
    if status.ended_run().is_some() {
        return None;
    }
    let counts = status.node_counts.as_ref().filter(|counts| counts.total > 0 || status.needs.is_none())?;
    let bar = bar((counts.done, counts.total), if page.is_narrow() { BAR_WIDTH / 3 } else { BAR_WIDTH });
    let words = [
        (counts.draining, "draining"),
        (counts.maintenance, "in maintenance"),
        (counts.failed, "failed"),
        (counts.skipped, "skipped"),
        (counts.pending, "pending"),
        (counts.blocked, "of these blocked"),
    ];
    let others = words.into_iter().filter(|(number, _)| *number > 0);
    let others = others.map(|(number, word)| format!(", {number} {word}"));
    let pods = status.pod_counts.as_ref().filter(|_| !page.is_narrow()).map(|pods| {
        format!(
            "; pods: {} evicted, {} waiting, {} terminating",
            pods.evicted, pods.waiting, pods.terminating
        )
    });
    let done = format!("  {bar}  {}/{} nodes done", counts.done, counts.total);
    Some(std::iter::once(done).chain(others).chain(pods).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn says_once_when_an_idle_plan_fails() {
        let time = "2027-01-15T08:15:00Z";
        for message in ["0 of 1 node done".to_owned(), format!("1 node fails at {time}")] {
            let ready = serde_json::json!({"type": "Ready", "status": "False", "reason": "Running", "message": message,
                "lastTransitionTime": "2027-01-15T08:00:00Z"});
            let plan = serde_json::json!({"metadata": {"name": "p"}, "spec": {"nodes": {"names": ["a"]}},
                "status": {"phase": "Running", "conditions": [ready],
                    "waitingFor": {"reason": "AwaitingHealth", "message": "b is not Ready", "failsAt": time}}});
            let text = text(
                &serde_json::from_value(plan).unwrap(),
                None,
                &Layout { width: 120, ..Layout::default() },
            );
            assert_eq!(text.matches(time).count(), 1, "{text}");
        }
    }
}
