//! The status of a plan.
//!
//! It is a report: the planner reads back only the fields of [`crate::planner::PlanState`]. Some more things are copied from the
//! last status: since when a pod waits, the pods of a node that has ended, and the [`history`].

use std::borrow::Cow;
use std::sync::Arc;

use drainplan_explain::explain::{PodLoss, Wait};
use drainplan_explain::memory::ExpectedCourse;
use drainplan_model::api::{
    CheckResult, CheckStatus, DrainPlanStatus, LastRun, Message, Needs, NodePhase, NodeReason, NodeStage,
    NodeStatus, Notes, PlanPhase, Problem, ProblemReason, Problems, StallReason, WaitingFor, WaitingPod,
    WarningReason, compose, condition, names,
};
use drainplan_model::cluster::Text;
use foldhash::{HashMap, HashMapExt as _};
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::counts::{self, number};
use super::{blockers, columns, conditions, history, problems, size_limit};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::findings::{Stall, Stop};
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::parts::Preflight;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, earlier_jobs};
use crate::planner::messages;
use crate::planner::pods::{deletions, moved_owners, silent_operators};
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// How many waiting pods are listed for a node, and for a plan.
const MAX_WAITING_OF_NODE: usize = 20;
const MAX_WAITING_OF_PLAN: usize = 400;
/// The longest message of a pod or node, in bytes.
const MAX_MESSAGE: usize = 1024;

/// Returns the status after this decision; `None` if the plan is being deleted and waits for nothing.
pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<DrainPlanStatus> {
    let mut status = if draft.known.is_being_deleted() {
        let old = draft.plan.status.as_ref().filter(|old| {
            !old.jobs.is_empty() || old.nodes.iter().any(|node| node.phase == NodePhase::Maintenance)
        })?;
        while_deleted(draft, ctx, old)
    } else if draft.plan.has_ended() {
        after_end(draft)?
    } else if draft.notes.preflight == Preflight::Reused {
        draft.plan.status.clone()?
    } else if draft.is_between_runs() {
        between_runs(draft, ctx)
    } else {
        of_run(draft, ctx)
    };
    columns::complete(&mut status);
    Some(status)
}

fn needs(draft: &PlanDraft<'_>) -> Option<Needs> {
    Some(Needs { recorded_run: draft.state.recorded_run, ..draft.targets.needs.as_ref()?.status.clone() })
}

/// Returns when the next window opens. A standing plan without a run names it only while nodes wait for it.
fn next_window(draft: &PlanDraft<'_>) -> Option<Time> {
    let is_of_interest = !draft.stands_by() || !(draft.is_at_rest() || draft.findings.window.is_open());
    if draft.continues() && is_of_interest { draft.findings.window.next_opens().map(as_stored) } else { None }
}

/// Returns the status of a deleted plan that waits for its Jobs, or for nodes whose reboot or upgrade it has requested.
fn while_deleted(draft: &PlanDraft<'_>, ctx: &Context<'_>, old: &DrainPlanStatus) -> DrainPlanStatus {
    let observed_generation = draft.plan.metadata.generation;
    let mut status = DrainPlanStatus {
        jobs: draft.state.jobs.clone(),
        observed_generation,
        expected_end: None,
        waiting_for: None,
        columns: None,
        ..old.clone()
    };
    let previous = PreviousStatus::of(old);
    let spec = &draft.plan.spec;
    let current = |node: &NodeStatus| {
        if node.phase != NodePhase::Maintenance {
            return Some(node.clone());
        }
        let (name, state) = draft.state.nodes.get_key_value(node.name.as_str())?;
        Some(started_node(draft, ctx, &previous, name, state, &mut 0))
    };
    status.nodes = old.nodes.iter().filter_map(current).collect();
    let outliving = status.nodes.iter().find(|node| {
        draft.state.outlives_plan(spec, &node.name) && node.known_stage() != Some(NodeStage::AfterReturnJob)
    });
    let message = match (outliving, earlier_jobs::left_behind(draft, ctx)) {
        (Some(node), _) => messages::deleted_when_back(node),
        (None, Some(why)) => compose!("the plan is deleted when its Jobs have ended; {}", why),
        (None, None) if status.jobs.is_empty() => {
            "the plan is deleted when its reservations are removed from the nodes".into()
        }
        (None, None) => "the plan is deleted when its Jobs have ended".into(),
    };
    for found in &mut status.conditions {
        found.observed_generation = observed_generation;
        if found.type_ == condition::READY {
            found.message = message.line(MAX_MESSAGE);
        }
    }
    let node_domain = old.problems.as_ref().map_or_default(|old| old.node_domain.clone());
    status.problems = Some(Problems {
        node_domain,
        ..Problems::worst_of(vec![Problem::info(ProblemReason::Deleting, message)])
    });
    status
}

/// Returns the status of a plan that has ended. GitOps tools wait until it has the generation of the plan.
fn after_end(draft: &PlanDraft<'_>) -> Option<DrainPlanStatus> {
    let mut status = draft.plan.status.clone()?;
    status.observed_generation = draft.plan.metadata.generation;
    for condition in &mut status.conditions {
        condition.observed_generation = status.observed_generation;
    }
    // Its workloads may still recover, or fail to.
    if status.moved.iter().any(|owner| owner.finished_at.is_some()) {
        status.moved = moved_owners::sorted(&draft.state.moved);
        status.warnings.retain(|warning| warning.known_reason() != Some(WarningReason::WorkloadNotBack));
        status.warnings.extend(draft.notes.problems.iter().map(Problem::to_warning));
        let listed = &mut status.problems.get_or_insert_default().items;
        listed.retain(|problem| !problem.has(WarningReason::WorkloadNotBack));
        listed.extend(draft.notes.problems.iter().cloned().map(Problem::bounded));
        listed.sort_by_key(|problem| problem.severity);
        listed.truncate(Problems::MAX_ITEMS);
    }
    Some(status)
}

fn of_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> DrainPlanStatus {
    let none = DrainPlanStatus::default();
    let old = draft.plan.status.as_ref().unwrap_or(&none);
    let nodes = listed_nodes(draft, ctx, old);
    let is_checked = draft.findings.hooks.awaited.is_none() || checks::failing(draft).is_none();
    // Nobody knows when a check will pass again, or when a node recovers.
    let is_unhealthy =
        |it: &Problem| it.has(ProblemReason::NodeUnhealthy) || it.has(WarningReason::WatchedNodeUnhealthy);
    let expected = if is_checked && !draft.notes.problems.iter().any(is_unhealthy) {
        expected_course(draft, ctx)
    } else {
        None
    };
    let notes = Notes {
        preflight_at: draft.state.preflight_at.filter(|_| draft.is_preflight()).map(Time),
        control_plane_members: draft.state.control_plane_members,
        last_success: draft.state.last_success.map(Time),
        checks_from: draft.state.checks_from.map(Time),
        awaited_checks_seconds: draft.state.awaited_checks_seconds,
        awaiting_turn_since: draft
            .state
            .awaiting_turn_since
            .filter(|_| draft.state.finished.is_none())
            .map(Time),
        predictions: draft.state.predictions.clone(),
        maintained: draft.state.maintained.clone(),
        reported: old.notes.reported.clone(),
        job_attempts: draft.state.job_attempts,
        yielded: draft.state.yielded.clone(),
        unanswered: draft.state.unanswered.clone(),
        ..Notes::default()
    };
    let mut status = DrainPlanStatus {
        started_at: draft.state.started_at.map(Time),
        run: draft.run_number(),
        last_run: draft.state.last.clone(),
        idle_since: draft.state.idle_since.map(Time),
        awaiting_checks_since: draft.state.awaiting_checks_since.map(Time),
        lost_canaries: draft.state.lost_canaries.clone(),
        jobs: draft.state.jobs.clone(),
        expected_end: expected
            .and_then(|course| course.ends_at.filter(|_| course.blocked.is_empty()))
            .map(as_stored),
        node_counts: Some(counts::nodes(draft)),
        budgets: counts::budgets(draft, ctx, &nodes),
        nodes,
        more_done: draft.state.unlisted.done.clone(),
        more_failed: draft.state.unlisted.failed.clone(),
        more_skipped: draft.state.unlisted.skipped.clone(),
        ..of_present(draft, ctx, DrainPlanStatus { notes, ..DrainPlanStatus::default() })
    };
    let node_counts = status.node_counts.clone().unwrap_or_default();
    status.progress = Some(format!("{}/{}", node_counts.done, node_counts.total));
    let failing = status.checks.iter().find(|check| !is_checked && check.result != CheckResult::Passing);
    let failing = failing.map(|check| format!("check {}", check.name));
    status.blocked_on = failing.or_else(|| blockers::blocked_on(draft, ctx, &status));
    let rejoining = draft.plan.spec.leave_load_balancers().unwrap_or_default();
    size_limit::apply(&mut status, ctx.settings.listed_done, rejoining);
    status.pod_counts = Some(counts::pods(draft, &status.nodes));
    status.problems = Some(problems::of(draft, ctx, &status));
    if draft.repeats() {
        status.last_run = ended_run(draft, &status).or(status.last_run);
    }
    status.earlier_runs = history::earlier_runs(old, status.last_run.as_ref());
    status.conditions = conditions::of(draft, &status, &old.conditions, expected, ctx.now);
    status.columns = Some(columns::of(draft, &status));
    status
}

/// Returns the nodes that were started or have ended, and the pending ones with a reason of their own.
fn listed_nodes(draft: &PlanDraft<'_>, ctx: &Context<'_>, old: &DrainPlanStatus) -> Vec<NodeStatus> {
    let previous = PreviousStatus::of(old);
    let mut space = MAX_WAITING_OF_PLAN;
    let mut nodes: Vec<NodeStatus> = Vec::new();
    for (name, state) in &draft.state.nodes {
        nodes.push(started_node(draft, ctx, &previous, name, state, &mut space));
    }
    for (name, hold) in draft.waiting.holds.iter().filter(|(name, hold)| is_listed(draft, name, hold)) {
        let mut node = pending_node(ctx, name, hold.reason, &hold.message);
        if let Some(pods) = draft.pods.get(name) {
            count_pods(&mut node, pods, ctx);
            list_waiting(&mut node, pods, ctx, &previous, &mut space);
        }
        nodes.push(node);
    }
    nodes
}

/// Returns the forecast, if the run is on its way to an end.
fn expected_course<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Option<&'a ExpectedCourse> {
    let is_invalid = matches!(draft.findings.stalled, Some(Stall(StallReason::InvalidSpec, _)));
    if is_invalid
        || draft.state.finished.is_some()
        || draft.stands_by()
        || draft.findings.standby.is_some()
        || draft.plan.spec.suspend
        || draft.is_preflight()
    {
        return None;
    }
    // The rehearsal may know of a failure that the last simulation does not.
    let would_fail = draft.is_waiting() && draft.notes.foreseen.failure().is_some();
    // An earlier run may have left its own forecast.
    ctx.memory
        .expected
        .get(draft.uid())
        .filter(|course| course.ends_at.is_none() || course.ends_at >= draft.state.started_at)
        .filter(|course| !(would_fail && course.blocked.is_empty()))
}

/// Returns why the next node does not start.
fn waiting_for(draft: &PlanDraft<'_>) -> Option<WaitingFor> {
    let has_pending = draft.pending_nodes().next().is_some() && draft.state.finished.is_none();
    let is_held = draft.stands_by() && (draft.findings.stalled.is_some() || draft.plan.spec.suspend);
    let is_needed = (is_held || draft.findings.standby.is_some()) && !draft.is_at_rest();
    if !has_pending && !is_needed {
        return None;
    }
    let (reason, message, ends) = match &draft.findings.stalled {
        Some(Stall(reason, message)) if *reason != StallReason::AllBlocked => {
            (reason.as_str(), message.clone(), None)
        }
        _ if draft.is_preflight() => {
            ("PreflightOnly", "the plan only checks its nodes (spec.preflightOnly)".into(), None)
        }
        _ if draft.plan.spec.suspend => ("Suspended", "the plan is suspended (spec.suspend)".into(), None),
        _ if let Some(standby) = &draft.findings.standby => {
            (standby.reason, standby.message.clone(), standby.until.map(Ends::At))
        }
        _ => {
            let (node, hold) = draft.next_hold()?;
            (hold.reason.as_str(), messages::of_nodes(node.as_slice(), &hold.message), Some(hold.ends))
        }
    };
    let until = ends.and_then(Ends::at).map(as_stored);
    let message = message.line(MAX_MESSAGE);
    let fails_at = draft.waiting.fails_at.map(as_stored);
    Some(WaitingFor { reason: reason.to_owned(), message, until, fails_at })
}

fn check_results(draft: &PlanDraft<'_>) -> Vec<CheckStatus> {
    let checks = if draft.is_at_rest() { &[] } else { &draft.findings.hooks.checks[..] };
    checks.iter().map(|(status, _)| status.clone()).collect()
}

/// Returns `rest` with the fields that change both in a run and between two runs.
fn of_present(draft: &PlanDraft<'_>, ctx: &Context<'_>, rest: DrainPlanStatus) -> DrainPlanStatus {
    DrainPlanStatus {
        observed_generation: draft.plan.metadata.generation,
        phase: Some(phase(draft)),
        suspended_at: suspended_at(draft, ctx.now),
        finished_at: if draft.repeats() { None } else { draft.state.finished.map(|(at, _)| Time(at)) },
        missing_nodes: draft.state.missing.iter().cloned().collect(),
        waiting_for: waiting_for(draft),
        warnings: problems::as_warnings(draft),
        impact: draft.notes.foreseen.impact(),
        would_block: draft.notes.foreseen.would_block(),
        stopped_by: blockers::stopped_by(draft),
        checks: check_results(draft),
        moved: moved_owners::sorted(&draft.state.moved),
        surges: draft.state.surges.clone(),
        next_window: next_window(draft),
        needs: needs(draft),
        notes: Notes {
            run_problems: draft.state.warnings.clone(),
            worse_nodes: draft.state.worse_nodes.clone(),
            new_nodes: draft.state.new_nodes.clone(),
            ..rest.notes
        },
        ..rest
    }
}

/// Returns the status between two runs: that of the last run, with the start of the next one.
fn between_runs(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> DrainPlanStatus {
    let mut status = of_present(draft, ctx, draft.plan.status.clone().unwrap_or_default());
    status.blocked_on = blockers::blocked_on(draft, ctx, &status);
    status.problems = Some(problems::of(draft, ctx, &status));
    status.conditions = conditions::of(draft, &status, &status.conditions, None, ctx.now);
    if !problems::failures::lasts(draft, ctx, &status) {
        status
            .conditions
            .retain(|found| found.type_ != condition::STALLED || StallReason::parse(&found.reason).is_some());
    }
    status.columns = Some(columns::of(draft, &status));
    status
}

/// Returns the run that this decision ends.
fn ended_run(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> Option<LastRun> {
    let (at, phase) = draft.state.finished?;
    Some(LastRun {
        run: draft.state.run,
        started_at: draft.state.started_at.map(Time),
        finished_at: Time(at),
        phase,
        node_counts: status.node_counts.clone().unwrap_or_default(),
        pods_evicted: status.pod_counts.as_ref().map_or(0, |counts| counts.evicted),
        stopped: draft.findings.stops.iter().any(Stop::stalls),
        message: conditions::result_message(draft, status),
    })
}

/// Returns since when the plan is suspended, according to the last status.
fn suspended_at(draft: &PlanDraft<'_>, now: Timestamp) -> Option<Time> {
    let since = || draft.plan.status.as_ref().and_then(|old| old.suspended_at.clone()).unwrap_or(Time(now));
    (phase(draft) == PlanPhase::Suspended).then(since)
}

/// Returns the phase of the plan after this decision.
pub fn phase(draft: &PlanDraft<'_>) -> PlanPhase {
    match (if draft.repeats() { None } else { draft.state.finished }, &draft.findings.stalled) {
        (Some((_, phase)), _) => phase,
        (
            None,
            Some(Stall(StallReason::InvalidSpec | StallReason::NodesMissing | StallReason::TooManyNodes, _)),
        ) => PlanPhase::Invalid,
        (None, Some(Stall(StallReason::NoNodes, _))) => PlanPhase::NoNodes,
        (None, Some(Stall(StallReason::Restored, _))) => PlanPhase::Pending,
        _ if draft.is_preflight() && draft.notes.preflight == Preflight::Complete => PlanPhase::Checked,
        _ if draft.is_preflight() => PlanPhase::Pending,
        _ if draft.plan.spec.suspend => PlanPhase::Suspended,
        _ if draft.state.finished.is_some() => PlanPhase::Scheduled,
        _ if draft.findings.standby.is_some() || (draft.stands_by() && draft.findings.stalled.is_some()) => {
            PlanPhase::Scheduled
        }
        _ if draft.is_scheduled() => PlanPhase::Scheduled,
        _ if draft.state.started_at.is_none() && draft.findings.hooks.lacks_answers => PlanPhase::Pending,
        _ => PlanPhase::Running,
    }
}

/// Texts of the last status that are kept.
struct PreviousStatus<'a> {
    nodes: HashMap<&'a str, &'a NodeStatus>,
    /// Waiting pods, by namespace, name and reason.
    waiting: HashMap<(&'a str, &'a str, &'a str), &'a Arc<WaitingPod>>,
}

impl<'a> PreviousStatus<'a> {
    fn of(status: &'a DrainPlanStatus) -> Self {
        let nodes = status.nodes.iter().map(|node| (node.name.as_str(), node)).collect();
        let key = |pod: &'a WaitingPod| (pod.namespace.as_str(), pod.pod.as_str(), pod.reason.as_str());
        let mut waiting = HashMap::with_capacity(MAX_WAITING_OF_PLAN);
        waiting.extend(status.nodes.iter().flat_map(|node| &node.waiting).map(|pod| (key(pod), pod)));
        Self { nodes, waiting }
    }
}

fn started_node(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    previous: &PreviousStatus<'_>,
    name: &Text,
    state: &NodeState,
    space: &mut usize,
) -> NodeStatus {
    let in_progress = state.is_in_progress();
    let mut node = NodeStatus {
        update: history::update(&draft.plan.spec, ctx, name, state, previous.nodes.get(&**name).copied()),
        deadline: deadline(draft, ctx, state).map(as_stored),
        maintenance: state.maintenance_status(),
        ..state.to_status(name)
    };
    let pods = draft.pods.get(name);
    if let Some(pods) = pods {
        count_pods(&mut node, pods, ctx);
    }
    match (pods, previous.nodes.get(&**name).filter(|old| old.phase == state.phase)) {
        // The pods that were left when the node ended stay listed.
        (_, Some(old)) if !in_progress => {
            node.waiting.clone_from(&old.waiting);
            node.more_waiting = old.more_waiting;
            node.pods_left = old.pods_left;
            node.pods_terminating = old.pods_terminating;
            node.deadline.clone_from(&old.deadline);
        }
        (Some(pods), _) if state.phase != NodePhase::Skipped => {
            list_waiting(&mut node, pods, ctx, previous, space);
        }
        _ => {}
    }
    history::record_waits(&mut node, previous.nodes.get(&**name).copied(), as_stored(ctx.now).0);
    let mut message = state.message.clone();
    if state.phase == NodePhase::Draining {
        let waiting = pods
            .into_iter()
            .flat_map(EvictablePods::waiting)
            .filter(|judged| !judged.pod.terminating())
            .count();
        let pods = pods.map_or(0, |pods| pods.pods.len());
        // The text about attached volumes says already that no pods are left.
        let left = (pods > 0 || state.message.is_none())
            .then(|| messages::left(pods, waiting, node.waiting().next()).into());
        let operators = silent_operators::deadline(draft, state)
            .map(|deadline| messages::awaiting_operators(state.awaited.len(), deadline));
        let parts =
            message.into_iter().chain(left).chain(operators).chain(drained_again(draft, ctx, name, state));
        message = Some(Message::join(parts, "; "));
    }
    node.message = message.as_ref().map(|message| message.line(MAX_MESSAGE));
    node.message_parts =
        message.filter(|message| !message.is_plain()).map(|message| message.bounded(MAX_MESSAGE));
    node
}

/// Returns when the node must leave its phase.
fn deadline(draft: &PlanDraft<'_>, ctx: &Context<'_>, state: &NodeState) -> Option<Timestamp> {
    match state.phase {
        NodePhase::Maintenance => state.maintenance_deadline(&draft.plan.spec),
        _ if state.ended_by(NodeReason::MaintenanceTimedOut) => state.maintenance_deadline(&draft.plan.spec),
        _ if state.ended_by(NodeReason::MaintenanceJobFailed) => state.maintenance_deadline(&draft.plan.spec),
        _ if state.maintenance_failed() => state.finished_at,
        // Nobody can stop a replacement that Karpenter has begun.
        _ if state.stage == Some(NodeStage::Replacing) => None,
        _ if state.deleting_since.is_some() => deletions::deadline(draft, state),
        _ => state.started_at.map(|since| ctx.drain_deadline(&draft.plan.spec, since, state)),
    }
}

/// Says that another plan has drained the node, since this plan was created or with the node still cordoned.
fn drained_again(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    name: &Text,
    state: &NodeState,
) -> Option<Message> {
    let created = draft.plan.metadata.creation_timestamp.as_ref().map(|time| time.0);
    let kept_by = ctx.cluster.node(name).and_then(|node| node.annotations.get(names::KEPT_CORDONED));
    let drained = ctx.found.drained.get(&state.uid).into_iter().flatten();
    let by_other = drained
        .filter(|drained| drained.by.uid != draft.uid() && Some(drained.at) >= created)
        .max_by_key(|drained| drained.at)
        .map(|drained| messages::drained_again(&drained.by.name, Some(drained.at)));
    by_other.or_else(|| kept_by.map(|plan| messages::drained_again(plan, None)))
}

/// Whether a pending node is listed: the plan cannot take it. A preflight lists all nodes that a gate holds, and nodes with pods that
/// cannot be evicted now or whose replacements start first.
fn is_listed(draft: &PlanDraft<'_>, name: &Text, hold: &Hold) -> bool {
    let is_special = |pods: &EvictablePods| pods.held().next().is_some() || pods.surged().next().is_some();
    match hold.scope {
        Scope::Unavailable => true,
        Scope::Node | Scope::NodeAndLater | Scope::Plan => draft.is_preflight(),
        Scope::Turn => draft.is_preflight() && draft.pods.get(name).is_some_and(is_special),
    }
}

fn pending_node(ctx: &Context<'_>, name: &Text, reason: NodeReason, message: &Message) -> NodeStatus {
    NodeStatus {
        uid: ctx.cluster.node(name).map_or_default(|node| node.uid.to_string()),
        reason: Some(reason.to_string()),
        message: Some(message.line(MAX_MESSAGE)),
        name: name.to_string(),
        ..NodeStatus::default()
    }
}

/// Counts the pods that are left, and how many of them are terminating.
fn count_pods(node: &mut NodeStatus, pods: &EvictablePods, ctx: &Context<'_>) {
    let numbers = pods.numbers(ctx.memory);
    node.pods_left = number(numbers.left);
    node.pods_terminating = number(numbers.terminating);
}

fn list_waiting(
    node: &mut NodeStatus,
    pods: &EvictablePods,
    ctx: &Context<'_>,
    previous: &PreviousStatus<'_>,
    space: &mut usize,
) {
    let since = |pod: Option<&Arc<WaitingPod>>| pod.map_or(ctx.now, |pod| pod.since.0);
    let waiting = pods.waiting().filter_map(|judged| {
        let pod = &judged.pod;
        let wait = judged.judgement.wait.as_ref()?;
        let before = previous.waiting.get(&(&pod.namespace, &pod.name, wait.reason.as_str())).copied();
        Some((since(before), judged, wait, before))
    });
    let mut waiting: Vec<_> = waiting.collect();
    waiting
        .sort_by_key(|(since, judged, ..)| (judged.rank(), *since, &judged.pod.namespace, &judged.pod.name));
    let all = waiting.len();
    if node.phase == NodePhase::Pending {
        // Most pods of a cluster may have an emptyDir, and their problem names the command that lists them all.
        let mut seen = false;
        waiting.retain(|(_, judged, ..)| {
            !matches!(judged.judgement.refused[..], [PodLoss::EmptyDir(_)])
                || !std::mem::replace(&mut seen, true)
        });
    }
    let listed = waiting.len().min(MAX_WAITING_OF_NODE).min(*space);
    node.more_waiting = number(all - listed);
    *space -= listed;
    let has_ended = node.phase.has_ended();
    node.waiting = waiting
        .into_iter()
        .take(listed)
        .map(|(since, judged, wait, before)| waiting_pod(judged, wait, since, before, has_ended))
        .collect();
}

/// Returns the entry of a waiting pod: the one of the last status if nothing has changed.
fn waiting_pod(
    judged: &JudgedPod,
    wait: &Wait,
    since: Timestamp,
    before: Option<&Arc<WaitingPod>>,
    node_has_ended: bool,
) -> Arc<WaitingPod> {
    let new_message = || messages::of_wait(wait, node_has_ended).line(MAX_MESSAGE);
    let message = if node_has_ended {
        Cow::from(new_message())
    } else {
        Cow::from(judged.judgement.text.get_or_init(new_message))
    };
    let is_same = |before: &&Arc<WaitingPod>| {
        let budgets = before.budgets.iter().map(String::as_str).eq(wait.budgets.iter().map(AsRef::as_ref));
        budgets && before.outlook == wait.outlook && before.remedy_kind.is_some() && before.message == message
    };
    before.filter(is_same).cloned().unwrap_or_else(|| {
        let remedy = messages::remedy(wait, node_has_ended);
        Arc::new(WaitingPod {
            namespace: judged.pod.namespace.to_string(),
            pod: judged.pod.name.to_string(),
            budgets: wait.budgets.iter().map(ToString::to_string).collect(),
            reason: wait.reason.to_string(),
            outlook: wait.outlook,
            message: message.into_owned(),
            remedy: Some(messages::bounded(messages::capitalized(&remedy.to_string()), MAX_MESSAGE))
                .filter(|remedy| !remedy.is_empty()),
            remedy_kind: Some(remedy.kind),
            since: Time(since),
        })
    })
}
