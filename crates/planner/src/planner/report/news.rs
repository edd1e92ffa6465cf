//! What is worth a chat message. `status.reported` lists the problems that have had one, so that neither the next attempt nor the next
//! leader repeats it.

use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, NeedState, NodeNeed, NodePhase, NodeReason, NodeStatus, PlanPhase, Problem,
    ProblemReason, ProblemSeverity, ReportedProblem, StallReason, StopEnd, StoppingNode, WarningReason,
    after,
};
use jiff::{SignedDuration, Timestamp};

use super::changes::{self, Change};
use super::notice::{Notice, done_nodes, end_of_run, start_of_run};
use super::problems::of_ended_run;
use super::{events, usual_impact};
use crate::planner::decision::event::PlanEvent;
use crate::planner::messages;
use crate::planner::stored::seconds::as_stored;

/// How many problems of nodes a status remembers, and how many others. Further ones get no message of their own.
const MAX_PROBLEMS: usize = 30;
/// How many of them may be causes of a rehearsal, so that a failure still has room.
const MAX_CAUSES: usize = 10;
/// A stall or a dead node that ends and returns within this time is no news.
const FLAPPING: SignedDuration = SignedDuration::from_mins(30);
/// After this time the same failure is news again: its cause may have ended and returned between two runs, or the message was lost.
/// It is less than a week, so that each weekly window has its message.
const REMINDER: SignedDuration = SignedDuration::from_hours(6 * 24);
/// A failure reaches the record of its node within this time after the end of its run.
const RECORDING: SignedDuration = SignedDuration::from_mins(1);
/// The causes of a node that is not Ready, and of a run whose drains have failed.
const DEAD: &str = "NotReady";
const FAILED: &str = "Failed";
/// The cause of a failed node that is healthy again, and still holds its plan.
const WAITS_FOR_YOU: &str = "WaitsForYou";
const UNHEALTHY: &str = WarningReason::WatchedNodeUnhealthy.as_str();
const NOT_BACK: &str = WarningReason::WorkloadNotBack.as_str();

/// A notice that may have been sent before.
struct Candidate {
    /// The end of a run (0), the stall `AllBlocked` (1) and a blocked node (2) tell of the same pods, so only the lowest rank is sent.
    /// A candidate without a rank is sent beside them.
    rank: Option<u8>,
    verb: &'static str,
    /// What the message says.
    told: Vec<Problem>,
    /// Whether it is news even if its problems are known.
    is_progress: bool,
    /// The node, which may be empty, and the cause of each problem.
    problems: Vec<(String, String)>,
}

/// Brings `reported` up to date in a status that is about to be written. Returns the events of that write.
pub fn announce(plan: &DrainPlan, status: &mut DrainPlanStatus, now: Timestamp) -> Vec<PlanEvent> {
    let (name, old) = (plan.metadata.name.as_deref().unwrap_or_default(), plan.status.as_ref());
    let mut reported = std::mem::take(&mut status.notes.reported);
    reported.retain(|problem| lasts(plan, status, problem, now));
    let changes = changes::between(old, status);
    for candidate in candidates(plan, status, &changes) {
        add(&mut reported, candidate, now);
    }
    usual_impact::remember(status, &mut reported, now);
    let events = events::for_changes(name, old, status, &changes);
    status.notes.reported = reported;
    events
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
    if problem.cause == NOT_BACK
        || WarningReason::parse(&problem.cause).is_some_and(WarningReason::is_of_rehearsal)
    {
        return is_recent || status.warnings.iter().any(|warning| warning.reason == problem.cause);
    }
    if problem.cause == WAITS_FOR_YOU {
        return status.stopped_by.iter().any(|node| node.name == problem.node);
    }
    if problem.cause == UNHEALTHY {
        return is_recent || with_reason(status, UNHEALTHY).any(|it| it.is_on(&problem.node));
    }
    if problem.cause.starts_with(WarningReason::NodesWouldBlock.as_str()) {
        return is_recent || would_block(status).any(|cause| cause == problem.cause);
    }
    if usual_impact::kind_of(problem).is_some() {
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
pub fn chat_notices(plan: &DrainPlan, status: &DrainPlanStatus) -> Vec<Notice> {
    let known = plan.status.as_ref().map_or(&[][..], |old| &old.notes.reported);
    let mut new: Vec<_> = status.notes.reported.iter().filter(|problem| !known.contains(problem)).collect();
    let mut news = candidates(plan, status, &changes::between(plan.status.as_ref(), status));
    news.retain(|candidate| {
        let before = new.len();
        new.retain(|problem| !candidate.problems.contains(&(problem.node.clone(), problem.cause.clone())));
        (candidate.is_progress || new.len() < before) && !candidate.told.is_empty()
    });
    news.retain_mut(|candidate| omit_explained(plan, status, candidate));
    let best = news.iter().filter_map(|candidate| candidate.rank).min();
    news.retain(|candidate| candidate.rank.is_none() || candidate.rank == best);
    // What one rehearsal has found is one event, and so are the causes that one decision finds.
    news.dedup_by(|next, first| {
        let is_same_event = next.verb == first.verb;
        if is_same_event {
            first.told.append(&mut next.told);
        }
        is_same_event
    });
    start(plan, status).into_iter().chain(news.into_iter().map(|it| Notice::new(it.verb, it.told))).collect()
}

/// Leaves only the name of each cause that a message has explained in this run. The end of a run keeps its next steps.
/// Returns whether the candidate is still news.
fn omit_explained(plan: &DrainPlan, status: &DrainPlanStatus, candidate: &mut Candidate) -> bool {
    let known = plan.status.iter().flat_map(|old| &old.notes.reported);
    let of_run =
        known.filter(|it| it.node.is_empty() && status.started_at.as_ref().is_some_and(|at| it.at >= *at));
    let is_end = candidate.rank == Some(0);
    let mut has_news = is_end;
    for problem in &mut candidate.told {
        let has_name = problem.pod_reason().is_some() && !problem.summary.is_empty() && !problem.foreseen;
        if has_name && of_run.clone().any(|known| known.cause == cause_of(problem)) {
            let remedies = std::mem::take(&mut problem.message).remedies;
            if is_end {
                problem.message.remedies.extend(remedies);
            }
        } else if !is_deadline(problem) {
            has_news = true;
        }
    }
    has_news
}

/// Whether a problem says when a plan that cannot go on gives up.
fn is_deadline(problem: &Problem) -> bool {
    problem.has(NodeReason::TimedOut) && !problem.is_error()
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
    Some(Notice::new("has started", vec![start_of_run(plan, status)?]))
}

/// Whether all nodes of a run have needed the plan since before a failure.
fn is_retry(status: &DrainPlanStatus) -> bool {
    let failed =
        status.earlier_runs.iter().chain(&status.last_run).filter(|run| run.phase == PlanPhase::Failed);
    let failed_at = failed.map(|run| run.finished_at.0).max();
    let mut needs =
        status.needs.iter().flat_map(|needs| &needs.nodes).filter(|need| need.state <= NeedState::Due);
    status.notes.reported.iter().any(|problem| problem.cause == FAILED)
        && needs.all(|need| Some(need.since.0) <= failed_at)
}

fn candidates(plan: &DrainPlan, status: &DrainPlanStatus, changes: &[Change<'_>]) -> Vec<Candidate> {
    if plan.spec.preflight_only {
        return Vec::new();
    }
    let mut candidates: Vec<_> = changes.iter().flat_map(|change| of_change(plan, status, change)).collect();
    candidates.extend(awaiting_retry(plan, status, changes));
    candidates.extend(about_worse_nodes(plan, status, changes));
    candidates.extend(about_repaired_nodes(plan, status));
    candidates.extend(about_workloads(status));
    candidates.extend(about_next_run(status));
    candidates
}

/// Returns the nodes that have just failed between two runs without stalling the plan. That happens if the spec was edited during their
/// watch: the plan then tries them again, but its next window may be a week away.
fn awaiting_retry(plan: &DrainPlan, status: &DrainPlanStatus, changes: &[Change<'_>]) -> Vec<Candidate> {
    let is_stalled = status.stall() == Some(StallReason::NodeNotBack);
    let ends_run = changes.iter().any(|change| matches!(change, Change::Phase(PlanPhase::Failed)));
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
                verb: "has a failed node",
                told: errors(status).filter(|it| it.is_on(&node.name)).cloned().collect(),
                is_progress: false,
                problems: vec![(node.name.clone(), NodeReason::FailedAfterReturn.as_str().to_owned())],
            });
        }
    }
    candidates
}

/// Returns the nodes of this plan that are unhealthy, those that have just recovered, and a loss after which the plan goes on.
fn about_worse_nodes(plan: &DrainPlan, status: &DrainPlanStatus, changes: &[Change<'_>]) -> Vec<Candidate> {
    let Some(old) = &plan.status else { return Vec::new() };
    let once = |verb, told| Candidate {
        rank: None,
        verb,
        told: vec![told],
        is_progress: true,
        problems: Vec::new(),
    };
    let mut candidates = Vec::new();
    let lost = status
        .notes
        .worse_nodes
        .iter()
        .find(|node| node.lost_at.is_some() && !old.notes.worse_nodes.contains(node));
    if let Some(node) = lost.filter(|node| !node.stops) {
        let told = Problem::warning(WarningReason::NodeLost, messages::node_lost(&node.name, false));
        candidates.push(once("has lost a node", told.on([&node.name])));
    }
    for change in changes {
        let Change::Recovered(node) = change else { continue };
        let told = Problem::info("NodeRecovered", messages::stop_has_ended(&node.name));
        candidates.push(once("has a node back", told.on([&node.name])));
    }
    // Other plans wait for the same node, and stay silent.
    let in_progress = status.nodes.iter().filter(|node| node.phase.is_in_progress()).map(|node| &node.name);
    let own = in_progress.chain(status.notes.worse_nodes.iter().map(|node| &node.name));
    let told: Vec<Problem> =
        with_reason(status, UNHEALTHY).filter(|it| own.clone().any(|name| it.is_on(name))).cloned().collect();
    let problems =
        told.iter().flat_map(|it| &it.nodes).map(|node| (node.clone(), UNHEALTHY.to_owned())).collect();
    candidates.push(Candidate {
        rank: None,
        verb: "has an unhealthy node",
        told,
        is_progress: false,
        problems,
    });
    candidates
}

/// Returns the failed nodes of this plan that are healthy and need a person, if their next step has just changed.
fn about_repaired_nodes(plan: &DrainPlan, status: &DrainPlanStatus) -> Vec<Candidate> {
    let known = plan.status.as_ref().map_or(&[][..], |old| &old.stopped_by);
    let candidate = |node: &StoppingNode| {
        let old = known.iter().find(|old| old.name == node.name)?;
        let is_own = plan.metadata.name.as_ref() == Some(&node.plan);
        let needs_person = node.end() == Some(StopEnd::Retry) && node.retried_by.is_none();
        // A node that is healthy now and then is news once, but so is each other way out.
        let has_other_way_out = old.outlook != node.outlook;
        let is_news = node.problem.is_none() && (old.problem.is_some() || has_other_way_out);
        (is_own && needs_person && is_news).then(|| Candidate {
            rank: None,
            verb: "is still stalled",
            told: errors(status).filter(|it| it.is_on(&node.name)).cloned().collect(),
            is_progress: has_other_way_out,
            problems: vec![(node.name.clone(), WAITS_FOR_YOU.to_owned())],
        })
    };
    status.stopped_by.iter().filter_map(candidate).collect()
}

/// Returns the workloads that have not recovered from their drain.
fn about_workloads(status: &DrainPlanStatus) -> Option<Candidate> {
    Some(Candidate {
        rank: None,
        verb: "has a workload that is not back",
        told: vec![with_reason(status, NOT_BACK).next()?.clone()],
        is_progress: false,
        problems: vec![(String::new(), NOT_BACK.to_owned())],
    })
}

fn errors(status: &DrainPlanStatus) -> impl Iterator<Item = &Problem> {
    status.problems().iter().filter(|problem| problem.is_error() && !problem.foreseen)
}

fn with_reason<'s>(status: &'s DrainPlanStatus, reason: &str) -> impl Iterator<Item = &'s Problem> {
    status.problems().iter().filter(move |problem| problem.reason == reason)
}

/// Returns the causes that `status.reported` has for the entries of `status.wouldBlock`.
fn would_block(status: &DrainPlanStatus) -> impl Iterator<Item = String> {
    status.would_block.iter().map(|cause| format!("{}: {cause}", WarningReason::NodesWouldBlock))
}

/// Returns what the rehearsal has found. Each further cause of blocked nodes is news.
fn about_next_run(status: &DrainPlanStatus) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let warnings = status.warnings.iter().filter(|warning| warning.is_of_rehearsal());
    for warning in warnings.chain(&status.impact) {
        let mut told: Vec<Problem> = with_reason(status, &warning.reason).cloned().collect();
        if told.is_empty() {
            continue;
        }
        let mut problems = vec![(String::new(), warning.reason.clone())];
        if warning.known_reason() == Some(WarningReason::NodesWouldBlock) {
            problems.extend(would_block(status).take(MAX_CAUSES).map(|cause| (String::new(), cause)));
            told.extend(status.problems().iter().filter(|it| it.is_foreseen_cause()).cloned());
        }
        let verb = if warning.is_of_rehearsal() {
            "has a warning about its next run"
        } else {
            "will have an impact"
        };
        candidates.push(Candidate { rank: None, verb, told, is_progress: false, problems });
    }
    candidates
}

fn of_change(plan: &DrainPlan, status: &DrainPlanStatus, change: &Change<'_>) -> Vec<Candidate> {
    let lasting = |reason: &str| {
        let problems = with_reason(status, reason).filter(|it| it.severity != ProblemSeverity::Info);
        problems.filter_map(|problem| blocked(plan, problem)).collect()
    };
    match change {
        // A node that nobody has seen has no uid.
        Change::NodeBlocked(node) if !node.uid.is_empty() => {
            let worst = status.problems().iter().find(|it| it.is_on(&node.name));
            Vec::from_iter(worst.and_then(|problem| blocked(plan, problem)))
        }
        Change::Phase(phase @ (PlanPhase::Completed | PlanPhase::Failed)) => {
            Vec::from_iter(end(plan, status, *phase))
        }
        Change::DeadNodes(new) => Vec::from_iter(dead_nodes(status, new)),
        Change::Stalled(reason) => vec![stall(plan, status, *reason)],
        Change::Obstacle(_, reason) | Change::Idles(reason) => lasting(reason.as_str()),
        Change::CheckHolds(_) => lasting(NodeReason::AwaitingCheck.as_str()),
        Change::PodsWait { reason, .. } => lasting(reason.as_str()),
        _ => Vec::new(),
    }
}

fn stall(plan: &DrainPlan, status: &DrainPlanStatus, reason: StallReason) -> Candidate {
    let mut problems = vec![(String::new(), reason.to_string())];
    if reason == StallReason::NodeNotBack && is_stop_of_failed_run(plan, status) {
        return Candidate { rank: None, verb: "is stalled", told: Vec::new(), is_progress: false, problems };
    }
    let of_pods = errors(status).filter(|it| reason == StallReason::AllBlocked && it.pod_reason().is_some());
    problems.extend(of_pods.map(|it| (String::new(), cause_of(it))));
    let deadline = status.problems().iter().filter(|it| is_deadline(it));
    let beside = with_reason(status, ProblemReason::KeptOut.as_str()).chain(deadline);
    Candidate {
        rank: (reason == StallReason::AllBlocked).then_some(1),
        verb: "is stalled",
        told: errors(status).chain(beside).cloned().collect(),
        // The same stall is a change only if other nodes cause it.
        is_progress: plan.status.as_ref().and_then(DrainPlanStatus::stall) == Some(reason),
        problems,
    }
}

/// Whether a stall begins only for nodes that the message about the end of the run has named.
fn is_stop_of_failed_run(plan: &DrainPlan, status: &DrainPlanStatus) -> bool {
    let Some(run) = status.ended_run() else { return false };
    let has_failed_in_run = |stop: &StoppingNode| {
        let failed =
            status.nodes.iter().find(|node| node.name == stop.name && node.phase == NodePhase::Failed);
        let reason = failed.and_then(NodeStatus::known_reason);
        reason.is_some_and(NodeReason::is_failed_maintenance)
            && stop.failed_at.0 <= after(run.finished_at.0, RECORDING)
            && stop.end() != Some(StopEnd::Acceptance)
    };
    plan.status.as_ref().and_then(DrainPlanStatus::stalled_reason) != status.stalled_reason()
        && !status.stopped_by.is_empty()
        && status.stopped_by.iter().all(has_failed_in_run)
}

/// Returns the message about a wait. Each budget and each check gets its own.
fn blocked(plan: &DrainPlan, problem: &Problem) -> Option<Candidate> {
    let Problem { reason, objects, .. } = problem;
    // A report without objects stands for all of them.
    let mut reported = plan.status.iter().flat_map(|old| &old.notes.reported);
    if !objects.is_empty() && reported.any(|known| known.node.is_empty() && known.cause == *reason) {
        return None;
    }
    Some(Candidate {
        rank: Some(2),
        verb: "has to wait",
        told: vec![problem.clone()],
        is_progress: false,
        problems: vec![(String::new(), cause_of(problem))],
    })
}

/// Returns what `status.reported` has for a wait.
fn cause_of(Problem { reason, objects, .. }: &Problem) -> String {
    if objects.is_empty() { reason.clone() } else { format!("{reason} of {}", messages::list(objects)) }
}

fn dead_nodes(status: &DrainPlanStatus, new: &[&NodeNeed]) -> Option<Candidate> {
    let dead = status.needs.as_ref()?.nodes.iter().filter(|need| need.state == NeedState::NotReady);
    let told = Problem::warning(NodeReason::NodeNotReady, messages::dead_nodes(new)?)
        .on(dead.map(|need| &need.name));
    let problems = told.nodes.iter().map(|name| (name.clone(), DEAD.to_owned())).collect();
    Some(Candidate {
        rank: None,
        verb: "cannot drain a node",
        told: vec![told],
        is_progress: false,
        problems,
    })
}

/// Returns the end of a run. A repeating plan often finds no node that needs it.
fn end(plan: &DrainPlan, status: &DrainPlanStatus, phase: PlanPhase) -> Option<Candidate> {
    let counts = status.node_counts.as_ref().filter(|counts| counts.total > 0)?;
    let reasons = || status.nodes.iter().filter_map(NodeStatus::known_reason);
    let mut told = of_ended_run(plan, status);
    let mut problems = Vec::new();
    let verb = if phase == PlanPhase::Failed {
        let has_broken_node = reasons().any(NodeReason::is_failed_maintenance);
        if plan.spec.is_standing() && !has_broken_node {
            problems = failures(status);
        }
        // The stop that follows has no message of its own.
        if let Some(worst) = told
            .first_mut()
            .filter(|it| has_broken_node && plan.spec.repeats() && !it.has(StallReason::NodeNotBack))
        {
            worst.message.remedies.push(messages::remedies::retry_node(plan));
        }
        told.extend(done_nodes(status));
        "has failed"
    } else if reasons().any(|reason| reason == NodeReason::SignalReturned) {
        told.extend(done_nodes(status));
        "could not repair a node"
    } else {
        told.insert(0, end_of_run(plan, status)?);
        "has completed"
    };
    let is_progress = problems.is_empty() || counts.done > 0;
    Some(Candidate { rank: Some(0), verb, told, is_progress, problems })
}

/// Returns the problems of a run that has failed.
fn failures(status: &DrainPlanStatus) -> Vec<(String, String)> {
    let mut failures = vec![(String::new(), FAILED.to_owned())];
    for node in status.nodes.iter().filter(|node| node.phase == NodePhase::Failed) {
        let cause = node.worst_pod().map(messages::cause_of).or_else(|| node.reason.clone());
        failures.push((node.name.clone(), cause.unwrap_or_default()));
    }
    failures
}
