//! What is worth a chat message. `status.reported` lists the problems that have had one, so that neither the next attempt nor the next
//! leader repeats it.

use jiff::{SignedDuration, Timestamp};

use crate::api::{
    DrainPlan, DrainPlanStatus, ImpactKind, NeedState, NodePhase, NodeReason, NodeStatus, Outlook, PlanPhase,
    ReportedProblem, StallReason, WaitingPod, WarningReason,
};
use crate::planner::event::{PlanEvent, Severity, Subject};
use crate::planner::messages;
use crate::planner::state::seconds::as_stored;

/// How many problems of nodes a status remembers, and how many others. Further ones get no message of their own.
const MAX_PROBLEMS: usize = 30;
/// A stall or a dead node that ends and returns within this time is no news.
const FLAPPING: SignedDuration = SignedDuration::from_mins(30);
/// After this time the same failure is news again: its cause may have ended and returned between two runs, or the message was lost.
/// It is less than a week, so that each weekly window has its message.
const REMINDER: SignedDuration = SignedDuration::from_hours(6 * 24);
/// The causes of a node that is not Ready, and of a run whose drains have failed.
const DEAD: &str = "NotReady";
const FAILED: &str = "Failed";
/// The prefix of an entry of `status.wouldBlock`.
const WOULD_BLOCK: &str = "NodesWouldBlock: ";

/// What has happened to a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// What follows the name of the plan, such as "has failed".
    pub verb: &'static str,
    pub sentence: String,
}

/// A notice that may have been sent before.
struct Candidate {
    /// The end of a run (0), the stall `AllBlocked` (1) and a blocked node (2) tell of the same pods, so only the lowest rank is sent.
    /// A candidate without a rank is sent beside them.
    rank: Option<u8>,
    notice: Notice,
    /// Whether it is news even if its problems are known.
    is_progress: bool,
    /// The node, which may be empty, and the cause of each problem.
    problems: Vec<(String, String)>,
}

/// Brings `reported` up to date in a status that is about to be written.
pub fn record(plan: &DrainPlan, status: &mut DrainPlanStatus, events: &[PlanEvent], now: Timestamp) {
    let mut reported = std::mem::take(&mut status.reported);
    reported.retain(|problem| lasts(plan, status, problem, now));
    for candidate in candidates(plan, status, events) {
        add(&mut reported, candidate, now);
    }
    status.reported = reported;
}

/// Adds the new problems of a candidate. The problem `Failed` gets the time of each message about a failure.
fn add(reported: &mut Vec<ReportedProblem>, candidate: Candidate, now: Timestamp) {
    let is_failure = candidate.problems.iter().any(|(_, cause)| cause == FAILED);
    let mut is_news = candidate.is_progress;
    for (node, cause) in candidate.problems {
        let is_known = reported.iter().any(|known| known.node == node && known.cause == cause);
        let alike = reported.iter().filter(|known| known.node.is_empty() == node.is_empty()).count();
        if !is_known && alike < MAX_PROBLEMS {
            reported.push(ReportedProblem { node, cause, at: as_stored(now) });
            is_news = true;
        }
    }
    if is_failure
        && let Some(failure) = reported.iter_mut().find(|known| known.cause == FAILED)
        && (is_news || now.duration_since(failure.at.0) >= REMINDER)
    {
        failure.at = as_stored(now);
    }
}

/// Whether a problem is still the one that was reported.
fn lasts(plan: &DrainPlan, status: &DrainPlanStatus, problem: &ReportedProblem, now: Timestamp) -> bool {
    let is_recent = now.duration_since(problem.at.0) < FLAPPING;
    if StallReason::parse(&problem.cause).is_some_and(|stall| stall != StallReason::AllBlocked) {
        // A run that cannot start its failed node interrupts the stall, but not the stop.
        let is_stopped = problem.cause == StallReason::NodeNotBack.as_str() && !status.stopped_by.is_empty();
        // Whoever was told that a stop has ended must hear of the next one.
        let may_flap = problem.cause != StallReason::NodeNotBack.as_str();
        return (is_recent && may_flap) || is_stopped || status.stalled_reason() == Some(&problem.cause);
    }
    if WarningReason::parse(&problem.cause).is_some_and(WarningReason::is_of_rehearsal) {
        return is_recent || status.warnings.iter().any(|warning| warning.reason == problem.cause);
    }
    if let Some(cause) = problem.cause.strip_prefix(WOULD_BLOCK) {
        return is_recent || status.would_block.iter().any(|present| present == cause);
    }
    if ImpactKind::parse(&problem.cause).is_some() {
        return true;
    }
    if !plan.spec.is_standing() {
        return status.finished_at.is_none()
            && status.ended_run().is_none_or(|run| run.phase == PlanPhase::Failed);
    }
    let Some(needs) = &status.needs else { return true };
    match status.need_of(&problem.node) {
        _ if problem.node.is_empty() => {
            let has_failed = status.ended_run().is_none_or(|run| run.phase == PlanPhase::Failed);
            needs.needed > 0
                && (has_failed || needs.nodes.iter().any(|need| need.state == NeedState::AwaitingRetry))
        }
        state if problem.cause == DEAD => is_recent || state == Some(NeedState::NotReady),
        Some(state) => state != NeedState::KeptOut,
        None => needs.unlisted_since.is_some(),
    }
}

/// Returns the messages about a status that was written. `plan` has the status before.
#[must_use]
pub fn notices(plan: &DrainPlan, status: &DrainPlanStatus, events: &[PlanEvent]) -> Vec<Notice> {
    let known = plan.status.as_ref().map_or(&[][..], |old| &old.reported);
    let mut new: Vec<_> = status.reported.iter().filter(|problem| !known.contains(problem)).collect();
    let mut news = candidates(plan, status, events);
    news.retain(|candidate| {
        let before = new.len();
        new.retain(|problem| !candidate.problems.contains(&(problem.node.clone(), problem.cause.clone())));
        candidate.is_progress || new.len() < before
    });
    let best = news.iter().filter_map(|candidate| candidate.rank).min();
    news.retain(|candidate| candidate.rank.is_none() || candidate.rank == best);
    start(plan, status).into_iter().chain(news.into_iter().map(|candidate| candidate.notice)).collect()
}

/// Returns the start of a run, unless the run only tries again what has failed.
fn start(plan: &DrainPlan, status: &DrainPlanStatus) -> Option<Notice> {
    let is_new = plan
        .status
        .as_ref()
        .is_none_or(|old| old.started_at.is_none() || old.current_run() != status.current_run());
    if !is_new || status.started_at.is_none() || status.phase != Some(PlanPhase::Running) {
        return None;
    }
    if plan.spec.is_standing() && is_retry(status) {
        return None;
    }
    let needs = status.needs.as_ref().map(|needs| format!("; {needs}")).unwrap_or_default();
    Some(Notice { verb: "has started", sentence: format!("{}{needs}", status.node_counts.as_ref()?) })
}

/// Whether all nodes of a run have needed the plan since before a failure.
fn is_retry(status: &DrainPlanStatus) -> bool {
    let failed =
        status.earlier_runs.iter().chain(&status.last_run).filter(|run| run.phase == PlanPhase::Failed);
    let failed_at = failed.map(|run| run.finished_at.0).max();
    let mut needs =
        status.needs.iter().flat_map(|needs| &needs.nodes).filter(|need| need.state <= NeedState::Due);
    status.reported.iter().any(|problem| problem.cause == FAILED)
        && needs.all(|need| Some(need.since.0) <= failed_at)
}

fn candidates(plan: &DrainPlan, status: &DrainPlanStatus, events: &[PlanEvent]) -> Vec<Candidate> {
    if plan.spec.preflight_only {
        return Vec::new();
    }
    let of_plan = events.iter().filter(|event| event.subject == Subject::Plan);
    let mut candidates: Vec<_> = of_plan.filter_map(|event| candidate(plan, status, events, event)).collect();
    candidates.extend(awaiting_retry(plan, status, events));
    candidates.extend(about_worse_nodes(plan, status));
    candidates.extend(about_next_run(status));
    candidates
}

/// Returns the nodes that have just failed between two runs without stalling the plan. That happens if the spec was edited during their
/// watch: the plan then tries them again, but its next window may be a week away.
fn awaiting_retry(plan: &DrainPlan, status: &DrainPlanStatus, events: &[PlanEvent]) -> Vec<Candidate> {
    let is_stalled = status.stalled_reason() == Some(StallReason::NodeNotBack.as_str());
    let ends_run = events.iter().any(|event| event.subject == Subject::Plan && event.reason == FAILED);
    if is_stalled || ends_run || status.phase == Some(PlanPhase::Running) {
        return Vec::new();
    }
    let known = plan.status.as_ref().map_or(&[][..], |old| &old.stopped_by);
    let mut candidates = Vec::new();
    for node in &status.stopped_by {
        let is_own = plan.metadata.name.as_ref() == Some(&node.plan);
        if is_own && known.iter().all(|old| old.name != node.name) {
            candidates.push(Candidate {
                rank: None,
                notice: Notice {
                    verb: "has a failed node",
                    sentence: messages::stopped_by(&node.plan, node, true),
                },
                is_progress: false,
                problems: vec![(node.name.clone(), NodeReason::FailedAfterReturn.as_str().to_owned())],
            });
        }
    }
    candidates
}

/// Returns the failed nodes that have just recovered, and a loss after which the plan goes on.
fn about_worse_nodes(plan: &DrainPlan, status: &DrainPlanStatus) -> Vec<Candidate> {
    let Some(old) = &plan.status else { return Vec::new() };
    let mut notices = Vec::new();
    let lost =
        status.worse_nodes.iter().find(|node| node.lost_at.is_some() && !old.worse_nodes.contains(node));
    if let Some(node) = lost.filter(|node| !node.stops) {
        notices.push(Notice { verb: "has lost a node", sentence: messages::node_lost(&node.name, false) });
    }
    for node in old.stopped_by.iter().filter(|node| node.recovers_at.is_some()) {
        if status.stopped_by.iter().all(|other| other.name != node.name)
            && lost.is_none_or(|lost| lost.name != node.name)
        {
            notices.push(Notice { verb: "has a node back", sentence: messages::stop_has_ended(&node.name) });
        }
    }
    notices
        .into_iter()
        .map(|notice| Candidate { rank: None, notice, is_progress: true, problems: Vec::new() })
        .collect()
}

/// Returns what the rehearsal has found. Each further cause of blocked nodes is news.
fn about_next_run(status: &DrainPlanStatus) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let warnings = status.warnings.iter().filter(|warning| warning.is_of_rehearsal());
    for warning in warnings.chain(&status.impact) {
        let mut problems = vec![(String::new(), warning.reason.clone())];
        if warning.reason == WarningReason::NodesWouldBlock.as_str() {
            problems.extend(
                status.would_block.iter().map(|cause| (String::new(), format!("{WOULD_BLOCK}{cause}"))),
            );
        }
        let verb = if warning.is_of_rehearsal() {
            "has a warning about its next run"
        } else {
            "will have an impact"
        };
        let notice = Notice { verb, sentence: warning.message.clone() };
        candidates.push(Candidate { rank: None, notice, is_progress: false, problems });
    }
    candidates
}

fn candidate(
    plan: &DrainPlan,
    status: &DrainPlanStatus,
    events: &[PlanEvent],
    event: &PlanEvent,
) -> Option<Candidate> {
    let mut sentence = event.note.clone();
    let (rank, verb, problems) = match event.reason {
        "Completed" | "Failed" => return end(plan, status, event),
        reason if reason == NodeReason::NodeNotReady.as_str() && event.action == "Skip" => {
            let dead = status.needs.as_ref()?.nodes.iter().filter(|need| need.state == NeedState::NotReady);
            (None, "cannot drain a node", dead.map(|need| (need.name.clone(), DEAD.to_owned())).collect())
        }
        reason if status.stalled_reason() == Some(reason) => {
            let is_blocked = reason == StallReason::AllBlocked.as_str();
            if is_blocked {
                sentence.extend(remedy(status));
            }
            (is_blocked.then_some(1), "is stalled", vec![(String::new(), reason.to_owned())])
        }
        _ if event.severity == Severity::Warning && event.action == "Wait" => {
            (Some(2), "is blocked", vec![(String::new(), cause(status, events, event))])
        }
        _ => return None,
    };
    // The same stall has a second event only if other nodes cause it.
    let is_progress = plan.status.as_ref().and_then(DrainPlanStatus::stalled_reason) == Some(event.reason);
    Some(Candidate { rank, notice: Notice { verb, sentence }, is_progress, problems })
}

/// Returns the end of a run. A repeating plan often finds no node that needs it.
fn end(plan: &DrainPlan, status: &DrainPlanStatus, event: &PlanEvent) -> Option<Candidate> {
    let counts = status.node_counts.as_ref().filter(|counts| counts.total > 0)?;
    let reasons = || status.nodes.iter().filter_map(|node| NodeReason::parse(node.reason.as_deref()?));
    let mut sentence = event.note.clone();
    let mut problems = Vec::new();
    let unrepaired = status
        .nodes
        .iter()
        .filter(|node| node.reason.as_deref() == Some(NodeReason::SignalReturned.as_str()));
    let unrepaired: Vec<&str> = unrepaired.filter_map(|node| node.message.as_deref()).collect();
    let verb = if event.reason == "Failed" {
        let has_broken_node = reasons().any(NodeReason::is_failed_maintenance);
        if has_broken_node && plan.spec.repeats() {
            sentence.extend([
                "; to see how the plan goes on, run: kubectl drainplan status ",
                plan.metadata.name.as_deref()?,
            ]);
        } else {
            sentence.extend(remedy(status));
        }
        if plan.spec.is_standing() && !has_broken_node {
            problems = failures(status);
        }
        "has failed"
    } else if !unrepaired.is_empty() {
        sentence = unrepaired.join("; ");
        "could not repair a node"
    } else {
        "has completed"
    };
    let is_progress = problems.is_empty() || counts.done > 0;
    Some(Candidate { rank: Some(0), notice: Notice { verb, sentence }, is_progress, problems })
}

/// Returns the problems of a run that has failed.
fn failures(status: &DrainPlanStatus) -> Vec<(String, String)> {
    let mut failures = vec![(String::new(), FAILED.to_owned())];
    for node in status.nodes.iter().filter(|node| node.phase == NodePhase::Failed) {
        let cause = worst_pod(node).map(messages::cause_of).or_else(|| node.reason.clone());
        failures.push((node.name.clone(), cause.unwrap_or_default()));
    }
    failures
}

fn worst_pod(node: &NodeStatus) -> Option<&WaitingPod> {
    node.waiting.iter().rev().max_by_key(|pod| pod.outlook).map(AsRef::as_ref)
}

/// Names one pod for each of the first causes, and says what to change.
fn remedy(status: &DrainPlanStatus) -> Vec<String> {
    let mut pods: Vec<&WaitingPod> =
        status.nodes.iter().filter_map(worst_pod).filter(|pod| pod.outlook != Outlook::WillClear).collect();
    pods.sort_by_key(|pod| &pod.reason);
    pods.dedup_by_key(|pod| pod.reason.clone());
    pods.iter()
        .take(2)
        .map(|pod| format!("; pod {}/{}: {}", pod.namespace, pod.pod, pod.message.trim_end_matches('.')))
        .collect()
}

/// Returns the cause of a wait. For a blocked node it is that of its worst pod.
fn cause(status: &DrainPlanStatus, events: &[PlanEvent], event: &PlanEvent) -> String {
    // The node gets the same event as the plan.
    let node = events.iter().find_map(|twin| match &twin.subject {
        Subject::Node { name, .. } if twin.reason == "NodeBlocked" && twin.note == event.note => {
            status.nodes.iter().find(|node| node.name == *name)
        }
        _ => None,
    });
    node.and_then(worst_pod).map_or(event.reason, |pod| &pod.reason).to_owned()
}
