//! The conditions of a plan. As kstatus wants it, `Reconciling` and `Stalled` exist only while they are true.

use drainplan_explain::explain::NOT_FORESEEN;
use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::api::{
    DrainPlanStatus, NodeReason, NodeStatus, Outlook, PlanPhase, PlanWarning, StallReason, WaitingPod,
    condition,
};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::{Condition, Time};

use super::{problems, summary};
use crate::planner::draft::evictable_pods::{JudgedPod, rank_in_status};
use crate::planner::draft::findings::Stall;
use crate::planner::draft::hold::Scope;
use crate::planner::draft::parts::Preflight;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::checks;
use crate::planner::messages;
use crate::planner::needs::survey::Standby;
use crate::planner::stored::plan_state::NodeState;

/// The longest message of a condition, in bytes.
const MAX_MESSAGE: usize = 2048;

/// The types of the conditions that the controller writes.
const TYPES: [&str; 8] = [
    condition::READY,
    condition::RECONCILING,
    condition::STALLED,
    condition::DRAIN_BLOCKED,
    condition::WINDOW_OPEN,
    condition::NODES_HEALTHY,
    condition::CHECKS_PASSED,
    condition::PREFLIGHT_PASSED,
];

/// The reason of a plan that ends early and waits for nodes in maintenance.
pub const ENDING: &str = "Ending";

/// A condition without its times.
struct NewCondition {
    type_: &'static str,
    status: bool,
    reason: &'static str,
    message: String,
}

/// Returns the conditions of a status. A condition that has not changed keeps its transition time.
pub fn of(
    draft: &PlanDraft<'_>,
    status: &DrainPlanStatus,
    old: &[Condition],
    expected: Option<&ExpectedCourse>,
    now: Timestamp,
) -> Vec<Condition> {
    let generation = draft.plan.metadata.generation;
    let conditions = [
        Some(ready(draft, status, expected)),
        reconciling(draft, status),
        stalled(draft, status),
        Some(drain_blocked(status)),
        window_open(draft, expected),
        nodes_healthy(draft),
        checks_passed(draft),
        preflight_passed(draft, status).or_else(|| rehearsal_failed(draft)),
    ];
    let conditions = conditions.into_iter().flatten().map(|new| {
        let status = if new.status { "True" } else { "False" };
        let same = old.iter().find(|condition| condition.type_ == new.type_ && condition.status == status);
        Condition {
            type_: new.type_.to_owned(),
            status: status.to_owned(),
            reason: new.reason.to_owned(),
            message: messages::bounded(new.message, MAX_MESSAGE),
            observed_generation: generation,
            last_transition_time: same.map_or(Time(now), |same| same.last_transition_time.clone()),
        }
    });
    conditions.collect()
}

/// Whether a write of the new conditions would change nothing. The API server keeps those of other programs.
pub fn are_stored(stored: &[Condition], new: &[Condition]) -> bool {
    let stays = |old: &Condition| new.contains(old) || !TYPES.contains(&old.type_.as_str());
    new.iter().all(|condition| stored.contains(condition)) && stored.iter().all(stays)
}

fn ready(draft: &PlanDraft<'_>, status: &DrainPlanStatus, expected: Option<&ExpectedCourse>) -> NewCondition {
    if let Some(Standby { reason, message, .. }) = standby(draft, status) {
        let last = status.last_run.as_ref().map(|last| messages::between_runs(last, None));
        let needs = status.needs.as_ref().map(ToString::to_string);
        let message = join([needs.unwrap_or_default(), message.whole(), last.unwrap_or_default()]);
        return NewCondition { type_: condition::READY, status: draft.is_at_rest(), reason, message };
    }
    if let Some((completed, message)) = result(draft, status) {
        let reason = if completed { "Completed" } else { "Failed" };
        return NewCondition { type_: condition::READY, status: completed, reason, message };
    }
    let (reason, message) = match (status.phase, &draft.findings.stalled) {
        (Some(PlanPhase::Suspended), _) => ("Suspended", join([counts(status), summary::of_present(status)])),
        (_, Some(stall)) => (stall.0.as_str(), why_stalled(stall, status)),
        _ if draft.is_preflight() => ("PreflightOnly", summary::preflight(draft, status)),
        (Some(PlanPhase::Scheduled), None) => ("AwaitingWindow", progress(draft, status, expected)),
        _ => (activity(draft, status), progress(draft, status, expected)),
    };
    NewCondition { type_: condition::READY, status: false, reason, message }
}

/// Returns why a standing plan has no run, unless something more important is to be said: a stall, a suspension, or a failed run whose
/// nodes still need maintenance.
fn standby<'d>(draft: &'d PlanDraft<'_>, status: &DrainPlanStatus) -> Option<&'d Standby> {
    let has_failed = status.last_run.as_ref().is_some_and(|last| last.phase == PlanPhase::Failed);
    let shows_failure = has_failed && draft.state.finished.is_some() && !draft.is_at_rest();
    let is_outweighed = draft.findings.stalled.is_some() || draft.plan.spec.suspend || shows_failure;
    if is_outweighed { None } else { draft.findings.standby.as_ref() }
}

/// Returns whether the plan, or its last run, has completed. Between runs, a suspension or a wrong spec is more important.
fn result(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Option<(bool, String)> {
    let (_, phase) = draft.state.finished?;
    if draft.repeats()
        && draft.is_between_runs()
        && (draft.findings.stalled.is_some() || draft.plan.spec.suspend)
    {
        return None;
    }
    if standby(draft, status).is_some() {
        return None;
    }
    let completed = phase == PlanPhase::Completed;
    let message = match &status.last_run {
        Some(last) if draft.plan.spec.is_standing() => {
            let next = draft.findings.standby.as_ref().map(|standby| standby.message.whole());
            join([messages::between_runs(last, None), next.unwrap_or_default()])
        }
        Some(last) if draft.repeats() => {
            // The next run waits for a node that is not back.
            let is_broken = draft.state.nodes.values().any(NodeState::is_left_cordoned);
            let is_new = !draft.is_between_runs();
            messages::between_runs(
                last,
                if is_new && is_broken { None } else { draft.findings.window.next_opens() },
            )
        }
        _ => result_message(draft, status),
    };
    Some((completed, message))
}

/// Returns the message about a run that has ended.
pub fn result_message(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> String {
    let told = problems::of_ended_run(draft.plan, status);
    // A failed node does not say why the run has left the other ones.
    let pending = status.node_counts.as_ref().map_or(0, |counts| counts.pending);
    let is_untold = pending > 0 && !told.iter().any(|it| it.has(NodeReason::PlanEnded));
    let ending = if is_untold { draft.findings.ending.as_ref() } else { None };
    let ending = ending.map(|why| format!("{} not started: {why}", messages::count(pending, "node")));
    join([counts(status), ending.unwrap_or_default(), summary::line(&told)])
}

/// Returns the errors that stall the plan.
fn why_stalled(Stall(reason, message): &Stall, status: &DrainPlanStatus) -> String {
    let errors = summary::line(status.problems().iter().filter(|it| it.is_error() && !it.foreseen));
    let is_untold = errors.is_empty() || *reason == StallReason::AllBlocked;
    join([if is_untold { message.whole() } else { String::new() }, errors])
}

/// Absent while only a person can help: tools read this condition before `Stalled`.
fn reconciling(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Option<NewCondition> {
    (status.phase == Some(PlanPhase::Running) && draft.findings.stalled.is_none()).then(|| NewCondition {
        type_: condition::RECONCILING,
        status: true,
        reason: activity(draft, status),
        message: counts(status),
    })
}

/// Returns what a running plan does, as a reason.
fn activity(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> &'static str {
    let only_maintenance =
        status.node_counts.as_ref().is_some_and(|counts| counts.draining == 0 && counts.maintenance > 0);
    match draft.findings.ending {
        Some(_) => ENDING,
        None if draft.findings.hooks.awaited.is_some() => NodeReason::AwaitingCheck.as_str(),
        None if only_maintenance => "AwaitingMaintenance",
        None => "Draining",
    }
}

fn stalled(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Option<NewCondition> {
    let (reason, message) = match (result(draft, status), &draft.findings.stalled) {
        (Some((false, message)), _) => ("Failed", message),
        (None, Some(stall)) => (stall.0.as_str(), why_stalled(stall, status)),
        (Some((true, _)), _) | (None, None) => return None,
    };
    Some(NewCondition { type_: condition::STALLED, status: true, reason, message })
}

/// Absent without windows and exclusions, when the plan has ended, and while no node needs a standing plan.
fn window_open(draft: &PlanDraft<'_>, expected: Option<&ExpectedCourse>) -> Option<NewCondition> {
    if !draft.findings.window.limited || !draft.continues() || draft.is_at_rest() {
        return None;
    }
    let (status, reason, message) = if let Some(open) = draft.findings.window.open {
        (true, "Open", messages::window_open(open.closes))
    } else {
        let closed = messages::awaiting_window(
            draft.findings.window.only_exclusions,
            draft.findings.window.next_opens(),
        );
        let expected = expected.and_then(|course| messages::expected_course(draft.name(), course));
        (false, "Closed", join([closed.whole(), expected.unwrap_or_default().whole()]))
    };
    Some(NewCondition { type_: condition::WINDOW_OPEN, status, reason, message })
}

/// Absent unless the plan works. Names the unhealthy nodes even if they are few enough.
fn nodes_healthy(draft: &PlanDraft<'_>) -> Option<NewCondition> {
    let health = &draft.findings.health;
    if draft.state.finished.is_some() || health.all == 0 {
        return None;
    }
    let (reason, message) = match (health.unhealthy.is_empty(), health.is_bad()) {
        (true, _) => ("AllHealthy", "no node is unhealthy".to_owned()),
        (false, false) => ("FewUnhealthy", health.message()),
        (false, true) => ("TooManyUnhealthy", health.message()),
    };
    Some(NewCondition { type_: condition::NODES_HEALTHY, status: !health.is_bad(), reason, message })
}

/// Absent without checks, when the plan has ended, and while no node needs a standing plan.
fn checks_passed(draft: &PlanDraft<'_>) -> Option<NewCondition> {
    if draft.findings.hooks.checks.is_empty() || !draft.continues() || draft.is_at_rest() {
        return None;
    }
    let (status, reason, message) = match checks::failing(draft) {
        Some(failing) => (false, "NotPassing", failing.whole()),
        None => (true, "Passing", "all checks pass".to_owned()),
    };
    Some(NewCondition { type_: condition::CHECKS_PASSED, status, reason, message })
}

/// True if a pod waits for more than time, or did so when its node ended.
fn drain_blocked(status: &DrainPlanStatus) -> NewCondition {
    let not_listed: i32 = status.nodes.iter().fold(0, |sum, node| sum.saturating_add(node.more_waiting));
    let mut waiting: Vec<&WaitingPod> = status.nodes.iter().flat_map(NodeStatus::waiting).collect();
    waiting.sort_by_cached_key(|pod| rank_in_status(pod));
    let held: Vec<&WaitingPod> =
        waiting.iter().filter(|pod| pod.outlook != Outlook::WillClear).copied().collect();
    let (status, reason, pods) = match (held.is_empty(), waiting.is_empty()) {
        (false, _) => (true, "PodsHeld", held),
        (true, false) => (false, "PodsWaiting", waiting),
        (true, true) => (false, "NothingWaits", waiting),
    };
    let name = |pod: &WaitingPod| format!("{}/{} ({})", pod.namespace, pod.pod, messages::cause_of(pod));
    let mut message =
        if pods.is_empty() { "no pod waits".to_owned() } else { messages::of_pods(&pods, name) };
    if not_listed > 0 {
        let more = messages::count(not_listed, "more pod");
        message.extend([" (", &more, " not listed)"]);
    }
    NewCondition { type_: condition::DRAIN_BLOCKED, status, reason, message }
}

/// Absent until a preflight is complete. True if all nodes exist, were checked, and nothing blocks them for good or needs repair.
fn preflight_passed(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Option<NewCondition> {
    if !draft.is_preflight()
        || draft.findings.stalled.is_some()
        || draft.notes.preflight != Preflight::Complete
    {
        return None;
    }
    let has_blocked =
        draft.waiting.holds.iter().any(|(node, hold)| hold.reason.fails_preflight() || draft.keeps_pod(node));
    // The pods of nodes that another plan holds are not checked.
    let has_unchecked =
        draft.waiting.holds.values().any(|hold| hold.scope != Scope::Turn && !hold.reason.needs_no_drain());
    let (has_passed, reason) = if has_blocked {
        (false, "NodesBlocked")
    } else if !draft.targets.selection.missing.is_empty() {
        (false, "NodesMissing")
    } else if draft.pods.values().flat_map(|pods| &pods.pods).any(JudgedPod::needs_repair) {
        (false, "RepairNeeded")
    } else if checks::failing(draft).is_some() || draft.findings.hooks.template.is_some() {
        (false, "ChecksNotPassing")
    } else if status.warnings.iter().any(PlanWarning::foresees_failure) {
        (false, "SetUpIncomplete")
    } else if has_unchecked {
        (false, "NodesNotChecked")
    } else {
        (true, "NothingBlocks")
    };
    let mut message = summary::preflight(draft, status);
    if has_passed {
        message.extend([
            "; a preflight cannot know ",
            NOT_FORESEEN,
            "; kubectl drainplan forecast checks that all of them find room",
        ]);
    }
    Some(NewCondition { type_: condition::PREFLIGHT_PASSED, status: has_passed, reason, message })
}

/// `PreflightPassed` of a plan that waits. It is never True, because a rehearsal checks less than a preflight.
fn rehearsal_failed(draft: &PlanDraft<'_>) -> Option<NewCondition> {
    let foreseen = &draft.notes.foreseen;
    let failure = foreseen.failure().filter(|_| draft.is_waiting())?;
    let message = messages::blocked_by(&failure.summary, &foreseen.blockers(), foreseen.omitted);
    Some(NewCondition { type_: condition::PREFLIGHT_PASSED, status: false, reason: "NodesBlocked", message })
}

fn counts(status: &DrainPlanStatus) -> String {
    status.node_counts.as_ref().map_or_default(ToString::to_string)
}

/// Says what is in progress, why other nodes are not started, and why the plan has no expected end.
fn progress(draft: &PlanDraft<'_>, status: &DrainPlanStatus, expected: Option<&ExpectedCourse>) -> String {
    let ending =
        draft.findings.ending.as_ref().map_or_default(|why| format!("the plan ends: {}", why.whole()));
    let declined = expected.and_then(|course| course.declined.as_ref());
    let no_end = declined.map_or_default(|why| format!("no ETA: {why}"));
    join([ending, counts(status), summary::of_present(status), no_end])
}

fn join<const N: usize>(parts: [String; N]) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("; ")
}
