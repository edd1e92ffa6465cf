//! `status.problems`: what is true about a plan now. Each part of the decision brings its own message; this folder ranks them, and says
//! each thing once.

pub mod failures;
mod holds;
mod pods;

use std::collections::BTreeSet;

use drainplan_model::api::words::number;
use drainplan_model::api::{
    DrainPlan, DrainPlanStatus, NeedState, NodeNeed, NodeReason, PlanWarning, Problem, ProblemReason,
    ProblemSeverity, Problems, StallReason, WarningReason, compose, condition,
};
use drainplan_model::cluster::Text;

use crate::planner::context::Context;
use crate::planner::draft::findings::Stall;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages::{self, remedies};
use crate::planner::stored::plan_state::MAX_WARNINGS;

/// Returns the problems for a status whose other fields are complete.
pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>, status: &DrainPlanStatus) -> Problems {
    let mut all = failures::stops(draft, ctx);
    let is_stopped = !all.is_empty();
    all.extend(of_stall(draft));
    all.extend(draft.notes.problems.iter().filter(|it| it.is_trouble()).cloned());
    let mut unlisted = 0;
    if draft.state.finished.is_none() {
        all.extend(holds::of_checks(draft));
        unlisted = pods::add(draft, ctx, &mut all);
        holds::add(draft, status, &mut all);
    }
    // A failed node blocks others, and a run says by itself what blocks it.
    let shows_all = !is_stopped && (draft.is_waiting() || draft.is_preflight());
    let is_of_set_up =
        |it: &Problem| it.warning_reason().is_some_and(|reason| reason != WarningReason::NodesWouldBlock);
    let awaits_check = all.iter().any(|it| it.is_error() && it.has(NodeReason::AwaitingCheck));
    let is_told = |it: &Problem| awaits_check && it.has(WarningReason::CheckCannotPass);
    let foreseen = draft.notes.foreseen.listed();
    all.extend(foreseen.filter(|it| (shows_all || is_of_set_up(it)) && !is_told(it)).cloned());
    if shows_all {
        unlisted += draft.notes.foreseen.unexplained();
    }
    failures::add_of_run(draft, ctx, status, &mut all);
    let dead = dead_nodes(draft, ctx, status, &all);
    let is_held_by_them = dead.is_some()
        && draft.findings.standby.as_ref().is_some_and(|it| it.reason == condition::NODES_HELD);
    all.extend(dead);
    if draft.continues() && !is_stopped && !is_held_by_them {
        let standstill = of_standstill(draft, ctx);
        all.extend(standstill.filter(|it| !it.has(WarningReason::KuredRuns)));
    }
    all.extend(unfinished(draft, ctx, &all));
    all.extend(failures::kept_cordoned(draft, ctx, status));
    all.extend(draft.notes.problems.iter().filter(|it| !it.is_trouble()).cloned());
    // A later drain of the same run may spread the replicas again.
    let is_early = |it: &Problem| draft.state.finished.is_none() && it.has(ProblemReason::ReplicasShareNode);
    let of_run = draft.state.warnings.iter().filter(|it| !is_early(it));
    all.extend(of_run.filter(|it| !draft.is_between_runs() || outlasts_run(it)).cloned());
    // The rehearsal has done that for its own problems.
    all.iter_mut().filter(|it| !it.foreseen).for_each(|it| remedies::for_manager(draft.plan, it));
    let mut problems = Problems::worst_of(all);
    problems.omitted = problems.omitted.saturating_add(number(unlisted));
    ctx.cluster.node_domain().clone_into(&mut problems.node_domain);
    problems
}

/// Returns a stall that no node explains.
fn of_stall(draft: &PlanDraft<'_>) -> Option<Problem> {
    let Stall(reason, message) = draft.findings.stalled.as_ref()?;
    let is_of_nodes = matches!(reason, StallReason::NodeNotBack | StallReason::AllBlocked);
    let signalled = match &draft.targets.needs {
        Some(needs) if *reason == StallReason::TooManySignals => &needs.faulty[..],
        _ => &[],
    };
    if *reason == StallReason::NewNodeUnhealthy {
        let nodes = &draft.findings.new_nodes.unhealthy;
        let problem = Problem::error(reason.as_str(), message.clone())
            .titled(messages::new_nodes_unhealthy(nodes.len()));
        return Some(problem.on(nodes.iter().take(Problem::MAX_NODES)));
    }
    (!is_of_nodes).then(|| Problem::error(reason.as_str(), message.clone()).on(signalled))
}

/// Names the nodes that need a standing plan, and have not been Ready for long. No run takes them.
fn dead_nodes(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    status: &DrainPlanStatus,
    told: &[Problem],
) -> Option<Problem> {
    let is_dead = |need: &&NodeNeed| {
        need.state == NeedState::NotReady
            && ctx
                .cluster
                .node(&need.name)
                .is_some_and(|node| node.unready_since.is_none_or(|at| ctx.has_lasted(at)))
            && !told.iter().any(|it| it.is_error() && it.is_on(&need.name))
    };
    if draft.plan.spec.suspend || draft.is_preflight() {
        return None;
    }
    let needs = status.needs.as_ref()?;
    let dead: Vec<&NodeNeed> = needs.nodes.iter().filter(is_dead).collect();
    let problem = Problem::error(NodeReason::NodeNotReady, messages::dead_nodes(&dead)?);
    Some(problem.on(dead.iter().map(|need| &need.name)))
}

/// Names the nodes that the plan has left cordoned without a result, unless their next drain or an error tells of them.
fn unfinished(draft: &PlanDraft<'_>, ctx: &Context<'_>, told: &[Problem]) -> Option<Problem> {
    let is_told = |name: &str| {
        ctx.taken.holders.contains_key(name) || told.iter().any(|it| it.is_error() && it.is_on(name))
    };
    if !draft.continues() {
        return None;
    }
    let left = ctx.found.unfinished.get(draft.name())?;
    let names: Vec<&Text> = left.iter().filter(|name| !is_told(name)).collect();
    Some(Problem::warning(ProblemReason::LeftCordoned, messages::left_unfinished(&names)?).on(names))
}

/// Says why a plan does nothing, if that is as its spec wants it.
fn of_standstill(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    if draft.plan.spec.suspend {
        let text =
            compose!("the plan is suspended (spec.suspend), so it evicts no pod and requests no maintenance");
        return Some(Problem::warning(ProblemReason::Suspended, text.with(remedies::resume(draft.name()))));
    }
    if draft.is_preflight() {
        let text = compose!("the plan only checks its nodes").with(remedies::end_preflight(draft.name()));
        return Some(Problem::info(NodeReason::PreflightOnly, text));
    }
    let standby = draft
        .findings
        .standby
        .as_ref()
        .filter(|it| draft.findings.stalled.is_none() && !it.message.is_empty())?;
    let mut message = standby.message.clone();
    if standby.reason == NodeReason::AwaitingWindow.as_str()
        && draft.plan.spec.reboots_if_required()
        && ctx.taken.going_down.is_empty()
    {
        message = message.with(remedies::reboot_now(draft.name()));
    }
    Some(Problem::info(standby.reason, message))
}

/// Whether a problem of a run still matters afterwards. Its costs do, and most of the risks that it has taken are history.
fn outlasts_run(problem: &Problem) -> bool {
    problem.warning_reason().is_none_or(|it| it.outlasts_run() || it == WarningReason::JobFails)
}

/// Returns what is to be said about a run that has just ended, the errors first.
pub fn of_ended_run(plan: &DrainPlan, status: &DrainPlanStatus) -> Vec<Problem> {
    let is_told = |it: &&Problem| it.severity != ProblemSeverity::Info && !it.foreseen;
    let mut told: Vec<Problem> = status.problems().iter().filter(is_told).cloned().collect();
    // A status leaves out a failure whose cause has ended, or is foreseen for the next run.
    let mut untold = failures::by_cause(plan, true, failures::unexplained(status, &told));
    untold.retain(|new| told.iter().all(|it| (&it.reason, &it.objects) != (&new.reason, &new.objects)));
    for problem in &mut untold {
        remedies::for_manager(plan, problem);
    }
    told.append(&mut untold);
    told.sort_by_key(|it| !it.is_error());
    told
}

/// Returns `status.warnings`: the problems that are warnings, as sentences. If they are too many, each kind keeps its first one.
pub fn as_warnings(draft: &PlanDraft<'_>) -> Vec<PlanWarning> {
    let all = draft.state.warnings.iter().chain(&draft.notes.problems);
    let mut warnings: Vec<&Problem> = all.filter(|it| ProblemReason::parse(&it.reason).is_none()).collect();
    if warnings.len() > MAX_WARNINGS {
        let mut kinds = BTreeSet::new();
        warnings.retain(|warning| kinds.insert(&warning.reason));
    }
    let sentences = warnings.into_iter().take(MAX_WARNINGS).map(Problem::to_warning);
    sentences.chain(draft.notes.foreseen.warnings()).collect()
}
