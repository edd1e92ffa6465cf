//! `kubectl drainplan status`: the progress of a plan and the pods that it waits for.

use std::collections::BTreeMap;

use kube::ResourceExt as _;
use serde::Serialize;

use super::args::Global;
use super::history;
use super::output::{Exit, Outcome};
use super::table::{self, Table, instant};
use crate::api::words::span;
use crate::api::{
    DrainPlan, DrainPlanStatus, NeedState, NodePhase, NodeReason, NodeStatus, Outlook, PlanPhase,
    PlanWarning, WaitingPod, condition,
};
use crate::planner::Calendar;

/// How many nodes, groups of waiting pods, and pods of a group are shown.
const MAX_NODES: usize = 20;
const MAX_GROUPS: usize = 12;
const MAX_PODS: usize = 3;
/// The most lines of a message.
const MAX_LINES: usize = 5;
/// The width of a progress bar.
const BAR_WIDTH: usize = 24;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
pub(super) struct StatusReport<'a> {
    plan: String,
    status: Option<&'a DrainPlanStatus>,
}

/// Returns the status of a plan in the format of the output.
pub(super) fn format(global: &Global, plan: &DrainPlan, problem: Option<&str>) -> anyhow::Result<Outcome> {
    let report = StatusReport { plan: plan.name_any(), status: plan.status.as_ref() };
    let exit = if is_blocked(plan) || problem.is_some() { Exit::Blocked } else { Exit::Success };
    Outcome::of(global.output, &report, exit, || table(plan, problem, table::width()))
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

/// Whether the plan has ended for good.
pub(super) fn has_ended(plan: &DrainPlan) -> bool {
    plan.status.as_ref().is_some_and(|status| status.finished_at.is_some())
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
        || (status.finished_at.is_none() && is_true(condition::DRAIN_BLOCKED))
}

/// Says when a plan that idles gives up. The message of a stalled plan has that time already.
pub(super) fn idle_deadline(status: &DrainPlanStatus) -> Option<String> {
    let time = instant(status.waiting_for.as_ref()?.fails_at.as_ref()?.0);
    let is_told = status.condition(condition::READY).is_some_and(|ready| ready.message.contains(&time));
    (!is_told).then(|| format!("unless a drain can begin, the pending nodes fail at {time} (timeouts.idle)"))
}

/// Formats the status as text. `problem` says why no controller seems to be running.
pub(super) fn table(plan: &DrainPlan, problem: Option<&str>, width: usize) -> String {
    let name = plan.name_any();
    // The API server gives a new plan an empty status.
    let Some(status) = plan.status.as_ref().filter(|status| status.phase.is_some()) else {
        return format!(
            "{name} has no status yet: no controller has processed it. {}\n",
            problem.unwrap_or("Is drainplan-controller running, and without --read-only?")
        );
    };
    let head = [Some(headline(plan, &name, status)), overview(status)];
    let mut text: String = head.into_iter().flatten().map(|line| table::fitted(&line, width)).collect();
    let mut messages = Table::new(&[], width);
    let ready = status.condition(condition::READY);
    if let Some(ready) = ready {
        messages.sentence(&ready.message);
    }
    if let Some(deadline) = idle_deadline(status) {
        messages.sentence(&format!("Warning: {deadline}."));
    }
    // The message of a plan at work has the first warnings. That of a suspended plan, or between two runs, has none.
    for warning in &status.warnings {
        if ready.is_none_or(|ready| !ready.message.contains(&warning.message)) {
            messages.sentence(&format!("Warning: {}.", warning.message));
        }
    }
    if let Some(problem) = problem {
        messages.sentence(problem);
    }
    if status.observed_generation < plan.metadata.generation {
        messages.sentence("The controller has not processed the last change of the spec yet.");
    }
    text += &messages.render();
    let nodes = if status.run_has_ended() { history::nodes(status, width) } else { nodes(status, width) };
    for part in [
        nodes,
        needs(status, width),
        checks(status, width),
        jobs(status, width),
        waiting(status, width),
        history::runs(status, width),
    ]
    .into_iter()
    .flatten()
    {
        text.extend(["\n", &part]);
    }
    text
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
        next_window(plan).map(|next| format!(", next window {}", instant(next))),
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
fn overview(status: &DrainPlanStatus) -> Option<String> {
    let counts = status.node_counts.as_ref().filter(|counts| counts.total > 0 || status.needs.is_none())?;
    let bar = bar((counts.done, counts.total), BAR_WIDTH);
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
    let pods = status.pod_counts.as_ref().map(|pods| {
        format!(
            "; pods: {} evicted, {} waiting, {} terminating",
            pods.evicted, pods.waiting, pods.terminating
        )
    });
    let done = format!("  {bar}  {}/{} nodes done", counts.done, counts.total);
    Some(std::iter::once(done).chain(others).chain(pods).collect())
}

/// Draws a progress bar. It is full only when everything is done, and empty only when nothing is.
pub(super) fn bar((done, total): (i32, i32), width: usize) -> String {
    let (done, total) = (usize::try_from(done).unwrap_or(0), usize::try_from(total).unwrap_or(0));
    let filled = match done {
        0 => 0,
        _ if done >= total => width,
        _ => (done * width / total).max(1).min(width),
    };
    "█".repeat(filled) + &"░".repeat(width - filled)
}

/// Lists the nodes that are not done.
fn nodes(status: &DrainPlanStatus, width: usize) -> Option<String> {
    let rank = |node: &NodeStatus| match node.phase {
        NodePhase::Draining | NodePhase::Maintenance => Some(0),
        NodePhase::Failed => Some(1),
        NodePhase::Pending => Some(2),
        NodePhase::Skipped => Some(3),
        NodePhase::Done => None,
    };
    let mut shown: Vec<(i32, &NodeStatus)> =
        status.nodes.iter().filter_map(|node| Some((rank(node)?, node))).collect();
    shown.sort_by_key(|(rank, node)| (*rank, &node.name));
    let more = shown.len().saturating_sub(MAX_NODES) + status.more_failed.len() + status.more_skipped.len();
    let mut table = Table::new(&["NODE", "PHASE", "REASON", "PODS GONE", "DEADLINE", "STAGE"], width);
    for (_, node) in shown.iter().take(MAX_NODES) {
        let (gone, total) = node.pods_gone();
        let pods = format!("{gone}/{total}");
        let active = node.phase.is_in_progress();
        table.row(vec![
            node.name.clone(),
            format!("{:?}", node.phase),
            node.reason.clone().unwrap_or_else(|| "-".to_owned()),
            if active { format!("{} {pods}", bar((gone, total), BAR_WIDTH)) } else { pods },
            node.deadline.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0)),
            node.stage.clone().unwrap_or_else(|| "-".to_owned()),
        ]);
        // The table below explains waiting pods.
        if let Some(message) = node.message.as_ref().filter(|_| !active && node.waiting.is_empty()) {
            table.shortened("  ", message, MAX_LINES, "kubectl describe drainplan shows the full text");
        }
    }
    if more > 0 {
        table.sentence(&format!("and {more} more"));
    }
    (!shown.is_empty()).then(|| table.render())
}

/// Lists the nodes that need the plan, or that it keeps out.
fn needs(status: &DrainPlanStatus, width: usize) -> Option<String> {
    let needs =
        status.needs.as_ref().filter(|needs| status.finished_at.is_none() && !needs.nodes.is_empty())?;
    let mut table = Table::new(&["NEEDED BY", "STATE", "CAUSE", "AGE", "UNTIL"], width);
    // Nodes that need a person come first, so that a patch day does not hide them.
    let mut nodes: Vec<_> = needs.nodes.iter().collect();
    nodes.sort_by_key(|node| node.state == NeedState::Due);
    for node in nodes.iter().take(MAX_NODES) {
        table.row(vec![
            node.name.clone(),
            format!("{:?}", node.state),
            if node.cause.is_empty() { "-".to_owned() } else { node.cause.clone() },
            span(jiff::Timestamp::now().duration_since(node.since.0)),
            node.until.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0)),
        ]);
    }
    let all = nodes.len().max(usize::try_from(needs.needed.saturating_add(needs.kept_out)).unwrap_or(0));
    if all > MAX_NODES {
        table.sentence(&format!("and {} more", all - MAX_NODES));
    }
    Some(table.render())
}

/// Lists the checks and their results.
fn checks(status: &DrainPlanStatus, width: usize) -> Option<String> {
    let mut table = Table::new(&["CHECK", "RESULT", "SINCE"], width);
    for check in &status.checks {
        let since = check.since.as_ref().map_or_else(|| "-".to_owned(), |at| instant(at.0));
        table.row(vec![check.name.clone(), format!("{:?}", check.result), since]);
        table.shortened("  ", &check.message, MAX_LINES, "kubectl describe drainplan shows the full text");
    }
    (!status.checks.is_empty()).then(|| table.render())
}

/// Lists the Jobs of the nodes in progress.
fn jobs(status: &DrainPlanStatus, width: usize) -> Option<String> {
    let mut table = Table::new(&["JOB", "NODE", "PHASE", "SINCE"], width);
    for job in status.jobs.iter().take(MAX_NODES) {
        table.row(vec![job.name.clone(), job.node.clone(), format!("{:?}", job.phase), instant(job.since.0)]);
    }
    if status.jobs.len() > MAX_NODES {
        table.sentence(&format!("and {} more", status.jobs.len() - MAX_NODES));
    }
    (!status.jobs.is_empty()).then(|| table.render())
}

/// Pods that wait for the same reason and the same budgets.
pub(super) struct WaitingGroup<'s> {
    pub(super) reason: &'s str,
    /// Namespace and name of each budget.
    pub(super) budgets: Vec<String>,
    /// The pods and their nodes.
    pods: Vec<(&'s WaitingPod, &'s str)>,
}

impl<'s> WaitingGroup<'s> {
    /// Returns the waiting pods of a status by group. The worst groups come first.
    pub(super) fn all(status: &'s DrainPlanStatus) -> Vec<Self> {
        type Pods<'s> = Vec<(&'s WaitingPod, &'s str)>;
        let mut groups: BTreeMap<(&str, Vec<String>, Option<Outlook>), Pods<'_>> = BTreeMap::new();
        for node in &status.nodes {
            for pod in &node.waiting {
                let budgets =
                    pod.budgets.iter().map(|budget| format!("{}/{budget}", pod.namespace)).collect();
                // A budget is one cause. Without one, pods with another outlook wait for something else.
                let outlook = pod.budgets.is_empty().then_some(pod.outlook);
                groups.entry((&pod.reason, budgets, outlook)).or_default().push((pod, &node.name));
            }
        }
        let group = |((reason, budgets, _), pods)| Self { reason, budgets, pods };
        let mut groups: Vec<Self> = groups.into_iter().map(group).collect();
        groups
            .sort_by_key(|group| std::cmp::Reverse((group.worst().map(|pod| pod.outlook), group.pods.len())));
        groups
    }

    /// Returns the first pod with the worst outlook.
    pub(super) fn worst(&self) -> Option<&'s WaitingPod> {
        self.pods.iter().rev().map(|(pod, _)| *pod).max_by_key(|pod| pod.outlook)
    }

    /// Returns since when the first of the pods waits.
    pub(super) fn since(&self) -> Option<jiff::Timestamp> {
        self.pods.iter().map(|(pod, _)| pod.since.0).min()
    }

    /// Counts the pods: `2 pods`.
    pub(super) fn count(&self) -> String {
        if self.pods.len() == 1 { "1 pod".to_owned() } else { format!("{} pods", self.pods.len()) }
    }

    /// Names the first pods and their nodes.
    pub(super) fn names(&self) -> String {
        let named = self.pods.iter().take(MAX_PODS);
        let mut names: Vec<String> =
            named.map(|(pod, node)| format!("{}/{} on {node}", pod.namespace, pod.pod)).collect();
        if self.pods.len() > MAX_PODS {
            names.push(format!("{} more", self.pods.len() - MAX_PODS));
        }
        names.join(", ")
    }
}

/// Lists the waiting pods, grouped by reason and budgets. The worst groups come first.
fn waiting(status: &DrainPlanStatus, width: usize) -> Option<String> {
    let groups = WaitingGroup::all(status);
    let not_listed: i32 = status.nodes.iter().fold(0, |sum, node| sum.saturating_add(node.more_waiting));
    let mut table = Table::new(&["WAITING", "REASON", "BUDGET", "OUTLOOK", "SINCE"], width);
    for group in groups.iter().take(MAX_GROUPS) {
        let Some(first) = group.worst() else { continue };
        table.row(vec![
            group.count(),
            group.reason.to_owned(),
            table::names(&group.budgets),
            format!("{:?}", first.outlook),
            group.since().map_or_else(|| "-".to_owned(), instant),
        ]);
        let whole = format!("kubectl drainplan explain pod {}/{}", first.namespace, first.pod);
        table.shortened("  ", &format!("{}: {}", group.names(), first.message), MAX_LINES, &whole);
    }
    let rest: usize = groups.iter().skip(MAX_GROUPS).map(|group| group.pods.len()).sum();
    let rest = rest.saturating_add(usize::try_from(not_listed).unwrap_or(0));
    if rest > 0 {
        table.sentence(&format!("and {rest} more pods"));
    }
    let when = if status.run_has_ended() { "The pods that were left when their nodes ended:\n" } else { "" };
    (!groups.is_empty()).then(|| format!("{when}{}", table.render()))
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
            let text = table(&serde_json::from_value(plan).unwrap(), None, 120);
            assert_eq!(text.matches(time).count(), 1, "{text}");
        }
    }
}
