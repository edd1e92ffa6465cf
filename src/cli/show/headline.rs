//! The first lines about a plan: what it does, and how far it is.

use drainplan_model::api::words::{count, number, span};
use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, LastRun, NeedState, NodePhase, PlanPhase, Problem, StallReason, Then,
    WaitFor, Wording, condition,
};
use drainplan_planner::planner::Calendar;
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

/// Runs with a shorter pause between them count as one attempt.
const NIGHT: SignedDuration = SignedDuration::from_hours(12);

/// Says in a few words what a plan does. `worst` is its first trouble.
pub fn of_plan(
    plan: &DrainPlan,
    status: &DrainPlanStatus,
    worst: Option<&Problem>,
    wording: &Wording,
) -> String {
    let has_passed =
        status.condition(condition::PREFLIGHT_PASSED).is_some_and(|found| found.status == "True");
    let state = match (status.phase, worst) {
        _ if plan.metadata.deletion_timestamp.is_some() => "is being deleted",
        (None, _) => "has no status yet",
        _ if status.stall() == Some(StallReason::Restored) => "is stalled",
        (Some(PlanPhase::Pending), _) => "has not started yet",
        (Some(PlanPhase::Completed), _) => "has completed",
        (Some(PlanPhase::Failed), _) => "has failed",
        (Some(PlanPhase::Invalid), _) => "is invalid",
        (Some(PlanPhase::NoNodes), _) => "selects no node",
        (Some(PlanPhase::Suspended), _) => "is suspended",
        (Some(PlanPhase::Checked), _) if has_passed => "has passed its preflight",
        (Some(PlanPhase::Checked), _) => "has not passed its preflight",
        _ if status.stall().is_some() => "is stalled",
        (Some(PlanPhase::Running), _) => "is running",
        _ if let Some(last) = last_run(status) => &describe_run(plan, status, last, worst),
        (_, Some(worst)) if worst.foreseen => match awaited_window(plan, wording.now) {
            Some(opens) => &format!("would fail at {}", wording.time(opens)),
            None => "would fail",
        },
        _ if status
            .condition(condition::READY)
            .is_some_and(|ready| ready.reason == condition::AWAITING_DRIFT) =>
        {
            "waits for a drifted node"
        }
        (_, None) if status.needs.as_ref().is_some_and(|needs| needs.needed == 0) => "has nothing to do",
        (Some(PlanPhase::Scheduled), _) => "is scheduled",
    };
    format!("{} {state}", plan.name_any())
}

/// Returns the run that a repeating plan has ended, unless it had nothing to do.
pub fn last_run(status: &DrainPlanStatus) -> Option<&LastRun> {
    let is_between_runs = status.phase == Some(PlanPhase::Scheduled);
    status
        .ended_run()
        .filter(|last| is_between_runs && (last.phase == PlanPhase::Failed || done(status, last) > 0))
}

/// Whether the last run has completed, and nothing has happened since.
pub fn shows_result(status: &DrainPlanStatus) -> bool {
    last_run(status).is_some_and(|last| last.phase == PlanPhase::Completed)
        && status.needs.as_ref().is_none_or(|needs| needs.needed == 0)
}

/// Returns on how many nodes a run has worked with success.
fn done(status: &DrainPlanStatus, last: &LastRun) -> i32 {
    last.node_counts
        .done
        .saturating_sub(number(status.nodes.iter().filter(|node| node.is_up_to_date()).count()))
}

fn verb(plan: &DrainPlan) -> &'static str {
    match plan.spec.wait_for() {
        WaitFor::Reboot => "rebooted",
        WaitFor::Upgrade => "upgraded",
        WaitFor::Replacement => "replaced",
        _ if plan.spec.has_maintenance() => "maintained",
        _ => "drained",
    }
}

fn describe_run(
    plan: &DrainPlan,
    status: &DrainPlanStatus,
    last: &LastRun,
    worst: Option<&Problem>,
) -> String {
    let (verb, done) = (verb(plan), done(status, last));
    if last.phase == PlanPhase::Failed {
        // A standing plan tries its failed nodes again and again. Together these runs are one night.
        let runs = status.runs();
        let follows = |pair: &&[&LastRun]| {
            matches!(pair, [later, earlier] if earlier.phase == PlanPhase::Failed
                && later.started_at.as_ref().is_some_and(|at| at.0.duration_since(earlier.finished_at.0) < NIGHT))
        };
        let earlier = runs.windows(2).take_while(follows).filter_map(<[_]>::last);
        let done = if plan.spec.is_standing() {
            earlier.fold(done, |sum, run| sum.saturating_add(run.node_counts.done))
        } else {
            done
        };
        let all = done.saturating_add(last.node_counts.total.saturating_sub(last.node_counts.done));
        return format!("has {verb} {done} of {}, and its last run has failed", count(all, "node"));
    }
    let took = last.started_at.as_ref().map(|start| last.finished_at.0.duration_since(start.0));
    let took = took.map_or_default(|took| format!(" in {}", span(took)));
    let next = if worst.is_some_and(|worst| worst.foreseen) { ", but its next run would fail" } else { "" };
    format!("has {verb} {}{took}{next}", count(done, "node"))
}

/// Says what a plan that has ended has done, in one sentence.
pub fn of_ended(plan: &DrainPlan, wording: &Wording) -> Option<String> {
    let status = plan.status.as_ref()?;
    let (counts, end) = (status.node_counts.as_ref()?, status.finished_at.as_ref()?);
    let result = if status.phase == Some(PlanPhase::Completed) { "completed" } else { "failed" };
    let untouched = number(status.nodes.iter().filter(|node| node.is_up_to_date()).count());
    let work = if untouched == counts.total {
        format!("{} needed no more work", count(untouched, "node"))
    } else {
        let done = counts.done.saturating_sub(untouched);
        format!("has {} {done} of {}", verb(plan), count(counts.total, "node"))
    };
    Some(format!("{} has {result} at {}, and {work}", plan.name_any(), wording.time(end.0)))
}

/// Returns the numbers of a run, or those of the wait for the next one.
pub fn facts(plan: Option<&DrainPlan>, status: &DrainPlanStatus, wording: &Wording) -> Vec<String> {
    let now = wording.now;
    let mut facts = Vec::new();
    let is_in_run = status.started_at.is_some() && status.ended_run().is_none();
    facts.extend(
        last_run(status)
            .map(|last| format!("run {} ended at {}", last.run, wording.time(last.finished_at.0))),
    );
    if let Some(needs) = status
        .needs
        .as_ref()
        .filter(|needs| !is_in_run && (needs.needed > 0 || needs.kept_out > 0 || facts.is_empty()))
    {
        facts.extend(needs.counts());
    } else if status.ended_run().is_none() {
        facts.extend(status.node_counts.as_ref().filter(|counts| counts.total > 0).map(ToString::to_string));
    }
    if is_in_run && let Some(start) = &status.started_at {
        if plan.is_none_or(|plan| plan.spec.method().evicts) {
            let evicted = status.pod_counts.as_ref().map_or(0, |pods| pods.evicted);
            facts.push(format!("{} evicted", count(evicted, "pod")));
        }
        facts.push(match &status.finished_at {
            Some(end) => {
                format!("took {}, until {}", span(end.0.duration_since(start.0)), wording.time(end.0))
            }
            None => format!("for {}", span(now.duration_since(start.0))),
        });
    }
    if let Some(last) = last_run(status)
        && status.stall().is_some()
    {
        facts.push(last.node_counts.to_string());
    }
    let has_kept_nodes = status.phase == Some(PlanPhase::Completed)
        && status.node_counts.as_ref().is_some_and(|counts| counts.done > 0);
    if has_kept_nodes && plan.is_some_and(|plan| plan.spec.then() == Some(Then::KeepCordoned)) {
        facts.push("the plan has left its nodes cordoned".to_owned());
    }
    let draining = status.nodes.iter().filter(|node| node.phase == NodePhase::Draining);
    let deadline = draining.filter_map(|node| Some(node.deadline.as_ref()?.0)).min();
    if let Some(deadline) = deadline
        && plan.is_some_and(|plan| !plan.spec.suspend)
    {
        facts.push(format!("drain deadline {}", wording.time(deadline)));
    }
    facts
}

/// Returns when the next window of a plan opens, and when the run ends.
pub fn outlook(plan: Option<&DrainPlan>, status: &DrainPlanStatus, wording: &Wording) -> Vec<String> {
    let now = wording.now;
    let mut facts = Vec::new();
    if status.finished_at.is_some() {
        return facts;
    }
    let is_running = status.phase == Some(PlanPhase::Running);
    if !is_running && let Some(plan) = plan {
        facts.extend(next_start(plan, status, wording));
    }
    facts.extend(status.expected_end.as_ref().map(|end| match (is_running, end.0 > now) {
        (_, false) => "later than expected".to_owned(),
        (true, true) => format!("ends in about {}", span(end.0.duration_since(now))),
        (false, true) => format!("ends at about {}", wording.time(end.0)),
    }));
    facts
}

/// Says when a waiting plan can next begin.
pub fn next_start(plan: &DrainPlan, status: &DrainPlanStatus, wording: &Wording) -> Option<String> {
    if let Some(opens) = awaited_window(plan, wording.now) {
        return Some(format!("next window {}", wording.time(opens)));
    }
    let needs = status.needs.iter().flat_map(|needs| &needs.nodes);
    let retries =
        needs.filter(|need| need.state == NeedState::AwaitingRetry).filter_map(|need| need.until.as_ref());
    if let Some(retry) = retries.min() {
        return Some(format!("next try {}", wording.time(retry.0)));
    }
    let closes = Calendar::of(&plan.spec).ok()?.around(wording.now).0?.closes?;
    Some(format!("the window is open until {}", wording.time(closes)))
}

/// Adds the next windows of plans, so that their times are also written in their own zones.
pub fn with_windows<'p>(mut wording: Wording, plans: impl IntoIterator<Item = &'p DrainPlan>) -> Wording {
    for plan in plans {
        if let Some((opens, zone)) = next_window(plan, wording.now).zip(plan.spec.time_zone()) {
            wording = wording.with_window(opens, zone);
        }
    }
    wording
}

/// Returns the next window, unless the plan could start in one that is open.
fn awaited_window(plan: &DrainPlan, now: Timestamp) -> Option<Timestamp> {
    let is_open = Calendar::of(&plan.spec).is_ok_and(|calendar| calendar.around(now).0.is_some());
    let has_used_it =
        !plan.spec.is_standing() && plan.status.as_ref().is_some_and(DrainPlanStatus::run_has_ended);
    if !is_open || has_used_it { next_window(plan, now) } else { None }
}

/// Returns when the next window opens. The status of an idle standing plan leaves that out, because it would cost writes.
pub fn next_window(plan: &DrainPlan, now: Timestamp) -> Option<Timestamp> {
    if let Some(next) = plan.status.as_ref().and_then(|status| status.next_window.as_ref()) {
        return Some(next.0);
    }
    let has_status = plan.status.as_ref().is_some_and(|status| status.phase.is_some());
    if !plan.spec.is_standing() && has_status {
        return None;
    }
    Calendar::of(&plan.spec).ok()?.around(now).1?.opens
}
