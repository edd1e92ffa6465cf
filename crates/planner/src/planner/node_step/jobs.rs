//! `spec.jobs`: which Job a node needs now, and what its result means.
//!
//! Each Job runs once, whatever crashes. Every step relies on the written status:
//!
//! 1. The status lists the Job as `Pending`, with its name. Then the Job is created, suspended.
//! 2. The status lists it as `Running`, with its UID. Then it is started. A Job with this UID is never created again.
//! 3. The status has its result. Then the Job gets a time to live, or is deleted if it still runs. A Job that may be changing its
//!    machine is never deleted. It has failed at its deadline, and its entry stays until it has ended.
//!
//! The entries outlast their node: a Job may still run, and `afterReturn` has to undo `beforeDrain`. A node is not started while it
//! has entries, so they always belong to its last start. The Job that undoes a `beforeDrain` is created before that one, without an
//! entry: its template may be gone when it is due.

use std::borrow::Cow;

use drainplan_explain::memory::JobView;
use drainplan_model::api::{
    DrainPlanSpec, JobPhase, JobStatus, JobStep, Message, NodePhase, NodeReason, after,
};
use drainplan_model::cluster::Text;
use jiff::{SignedDuration, Timestamp};

use super::step::Step;
use super::transition::{self, Next};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::earlier_jobs::{describe, left_nodes};
use crate::planner::messages;
use crate::planner::stored::jobs::find;
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};
use crate::planner::stored::seconds::{as_stored, next_second};

/// How long a plan waits until an ended Job has its time to live, or a deleted one is gone.
const SETTLING: SignedDuration = SignedDuration::from_mins(2);
/// The longest name of a Job, which is also the value of a label.
const MAX_NAME: usize = 63;

/// Why a node cannot go on.
pub enum Unfinished {
    Waiting(Message),
    Failed(Message),
}

/// Records the results of the Jobs that have ended.
pub fn observe(spec: &DrainPlanSpec, ctx: &Context<'_>, plan_state: &mut PlanState) {
    for job in plan_state.jobs.iter_mut().filter(|job| job.phase == JobPhase::Running) {
        let is_requested =
            plan_state.nodes.get(job.node.as_str()).is_some_and(NodeState::has_requested_restart);
        let may_be_cut_off = ((spec.awaits_restart() || is_requested) && job.step == JobStep::Maintenance)
            || ctx.cluster.node(&job.node).is_none();
        let view = ctx.memory.jobs.get(&job.name);
        job.complete = view == Some(&JobView::Complete);
        job.not_started = matches!(view, Some(JobView::NotStarted(_)));
        let (phase, message) = match view {
            Some(JobView::Succeeded | JobView::Complete) => (JobPhase::Succeeded, String::new()),
            Some(JobView::Failed { how, is_cut_off: true }) if may_be_cut_off => {
                (JobPhase::Interrupted, messages::job_interrupted(job, how, spec))
            }
            Some(JobView::Failed { how, .. }) => (JobPhase::Failed, messages::job_failed(job, how)),
            Some(JobView::NotStarted(why)) => (JobPhase::Failed, messages::job_not_started(job, why)),
            Some(JobView::Deleted) => (JobPhase::Failed, messages::job_deleted(job)),
            _ => continue,
        };
        enter(job, phase, message, ctx.now);
    }
}

fn enter(job: &mut JobStatus, phase: JobPhase, message: String, now: Timestamp) {
    job.phase = phase;
    job.since = as_stored(now);
    job.message = messages::bounded(message, 512);
}

/// Runs a Job of a node in progress, if the plan has one. Without `may_start` a Job that has not started waits.
pub fn run(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &mut Step,
    step: JobStep,
    deadline: Timestamp,
    may_start: bool,
) -> Result<(), Unfinished> {
    let template = template(draft.known, node.job(JobStep::BeforeDrain), step);
    let template = template.as_deref();
    if node.job(step).is_none()
        && let Some(template) = template
    {
        let attempt = node.jobs.first().map(|job| job.attempt);
        let attempt = attempt.unwrap_or_else(|| {
            node.job_attempts = node.job_attempts.wrapping_add(1);
            node.job_attempts
        });
        node.jobs.push(entry(draft.known, ctx.now, (&node.name, step, attempt), template));
    }
    let may_start = may_start && node.job(step).is_some() && node.ensure_finalizer(draft);
    let Some(job) = node.jobs.iter_mut().find(|job| job.step == step) else { return Ok(()) };
    if !job.phase.has_ended() {
        // A node that is back just before its deadline still gets its work undone.
        let least = job.since.0.checked_add(draft.plan.spec.node_timeout().value()).ok();
        let least =
            if step == JobStep::AfterReturn { least.unwrap_or_default() } else { Timestamp::default() };
        job.deadline = as_stored(deadline.max(least));
    }
    if job.phase == JobPhase::Pending {
        if step == JobStep::BeforeDrain
            && let Some(undo) = draft.plan.spec.job(JobStep::AfterReturn)
        {
            job.undone_by = Some(undo.to_owned());
        }
        match template {
            // The template may have been corrected. A Job that exists already is not replaced.
            Some(template) => template.clone_into(&mut job.template),
            None => enter(job, JobPhase::Cancelled, String::new(), ctx.now),
        }
    }
    if may_start && ctx.now < deadline {
        start(job, ctx);
    }
    match job.phase {
        JobPhase::Succeeded | JobPhase::Cancelled => Ok(()),
        JobPhase::Pending | JobPhase::Running => Err(Unfinished::Waiting(describe(job, ctx))),
        JobPhase::Interrupted if step == JobStep::Maintenance => {
            Err(Unfinished::Waiting(messages::ended_job(job)))
        }
        JobPhase::Interrupted | JobPhase::Failed => Err(Unfinished::Failed(messages::ended_job(job))),
    }
}

/// Returns the name of the template for a step. A `beforeDrain` is undone even if the spec has changed since.
fn template(known: &KnownPlan, before: Option<&JobStatus>, step: JobStep) -> Option<String> {
    let undo = || if step == JobStep::AfterReturn { before?.undone_by.clone() } else { None };
    known.plan.spec.job(step).map(ToOwned::to_owned).or_else(undo)
}

fn entry(
    known: &KnownPlan,
    now: Timestamp,
    (node, step, attempt): (&str, JobStep, i32),
    template: &str,
) -> JobStatus {
    let since = as_stored(now);
    let deadline = after(since.0, known.plan.spec.node_timeout().value());
    JobStatus {
        name: name(known.uid(), node, step, attempt),
        namespace: String::new(),
        uid: None,
        node: node.to_owned(),
        step,
        attempt,
        template: template.to_owned(),
        undone_by: if step == JobStep::BeforeDrain {
            known.plan.spec.job(JobStep::AfterReturn).map(ToOwned::to_owned)
        } else {
            None
        },
        phase: JobPhase::Pending,
        since,
        deadline: next_second(deadline),
        message: String::new(),
        complete: false,
        not_started: false,
        reported: false,
    }
}

/// Returns the name of the Job that undoes a `beforeDrain`. It is created first, and listed when it is due.
pub fn undo_name(plan_uid: &str, job: &JobStatus) -> Option<String> {
    job.undone_by.as_ref().map(|_| name(plan_uid, &job.node, JobStep::AfterReturn, job.attempt))
}

/// Returns a name such as `worker-1-maintenance-3f2a9c1e-4`: the node, the step, the end of the plan's UID, and the attempt.
fn name(plan_uid: &str, node: &str, step: JobStep, attempt: i32) -> String {
    let uid: Vec<char> = plan_uid.chars().filter(char::is_ascii_alphanumeric).collect();
    let uid: String = uid.iter().skip(uid.len().saturating_sub(8)).collect();
    let end = format!("{}-{uid}-{}", step.label(), attempt.cast_unsigned());
    let host = node.split('.').next().unwrap_or_default();
    let host: String = host.chars().take(MAX_NAME.saturating_sub(end.len() + 1)).collect();
    format!("{}-{end}", host.trim_end_matches('-'))
}

/// Lets a Job start that has been created.
fn start(job: &mut JobStatus, ctx: &Context<'_>) {
    if job.phase == JobPhase::Pending
        && let Some(JobView::Created { namespace, uid, .. }) = ctx.memory.jobs.get(&job.name)
    {
        job.namespace = namespace.clone();
        job.uid = Some(uid.clone());
        enter(job, JobPhase::Running, String::new(), ctx.now);
    }
}

/// Advances the Jobs of nodes that are no longer in progress, and removes their entries when nothing is left to do.
pub fn follow_up(known: &KnownPlan, ctx: &Context<'_>, plan_state: &mut PlanState) {
    for node in left_nodes(known, plan_state) {
        let may_start = known.has_finalizer();
        for job in plan_state.jobs.iter_mut().filter(|job| job.node == node) {
            advance_left(job, ctx, may_start);
        }
        report_failures(known, ctx, &node, plan_state);
        if !plan_state.jobs.iter().filter(|job| job.node == node).all(|job| is_settled(job, ctx)) {
            continue;
        }
        if let Some(undo) = owed_job(known, plan_state, ctx.now, &node) {
            plan_state.jobs.push(undo);
        } else if !decide_cordon(known, plan_state, ctx, &node) {
            plan_state.jobs.retain(|job| job.node != node);
        }
    }
}

/// Whether only the entries of its Jobs say if a claimed node has to stay cordoned, because the status does not have its end.
fn decide_cordon(known: &KnownPlan, plan_state: &PlanState, ctx: &Context<'_>, node: &str) -> bool {
    (known.is_being_deleted() || !plan_state.nodes.contains_key(node))
        && is_claimed(known, ctx, node)
        && !ctx.is_left_to_its_request(node)
}

fn is_claimed(known: &KnownPlan, ctx: &Context<'_>, node: &str) -> bool {
    ctx.found.claimed.get(known.uid()).is_some_and(|nodes| nodes.iter().any(|claimed| **claimed == *node))
}

/// A Job that runs may end by itself until its deadline. Of the others, only `afterReturn` is still started, unless it would run on a
/// node that is gone.
fn advance_left(job: &mut JobStatus, ctx: &Context<'_>, may_start: bool) {
    let is_on_node =
        matches!(ctx.memory.jobs.get(&job.name), Some(JobView::Created { is_on_node: true, .. }));
    let has_no_node = is_on_node && ctx.cluster.node(&job.node).is_none();
    if job.phase == JobPhase::Pending && (job.step != JobStep::AfterReturn || has_no_node) {
        enter(job, JobPhase::Cancelled, String::new(), ctx.now);
    } else if !job.phase.has_ended() && ctx.now >= job.deadline.0 {
        let message = describe(job, ctx);
        enter(job, JobPhase::Failed, message.whole_cause(), ctx.now);
    } else if !job.phase.has_ended() {
        ctx.wake(job.deadline.0);
        if may_start {
            start(job, ctx);
        }
    }
}

fn is_settled(job: &JobStatus, ctx: &Context<'_>) -> bool {
    let given_up = after(job.since.0, SETTLING);
    ctx.wake(given_up);
    let view = ctx.memory.jobs.get(&job.name);
    // Without an answer, as after a restart of the controller, an overdue Job may still be changing its machine.
    let may_give_up = !job.is_overdue() || view == Some(&JobView::Stopping);
    job.phase.has_ended() && (view == Some(&JobView::Settled) || (may_give_up && ctx.now >= given_up))
}

/// Returns the Job `afterReturn` if a `beforeDrain` has begun and nothing has undone it.
fn owed_job(known: &KnownPlan, plan_state: &PlanState, now: Timestamp, node: &str) -> Option<JobStatus> {
    let step = JobStep::AfterReturn;
    let before = find(&plan_state.jobs, node, JobStep::BeforeDrain).filter(|job| job.uid.is_some())?;
    if find(&plan_state.jobs, node, step).is_some() {
        return None;
    }
    let template = template(known, Some(before), step)?;
    Some(entry(known, now, (node, step, before.attempt), &template))
}

/// A Job that fails after its node has left is a failed maintenance too, unless it is `beforeDrain`.
fn report_failures(known: &KnownPlan, ctx: &Context<'_>, node: &str, plan_state: &mut PlanState) {
    let name = Text::from(node);
    for step in [JobStep::Maintenance, JobStep::AfterReturn] {
        let is_new = find(&known.state.jobs, node, step).is_none_or(|job| job.phase != JobPhase::Failed);
        let Some(job) = find(&plan_state.jobs, node, step)
            .filter(|job| is_new && job.phase == JobPhase::Failed && !job.reported)
        else {
            continue;
        };
        let pending = || NodeState::pending(ctx.cluster.node(node).map_or("", |node| &node.uid));
        let mut state = plan_state.node(&name).map_or_else(pending, Cow::into_owned);
        let before = state.message.take();
        let message =
            messages::job_failed_too(if state.phase == NodePhase::Failed { before } else { None }, job);
        if state.maintenance_failed() {
            plan_state.replace_done(&name, NodeState { message: Some(message), ..state });
            continue;
        }
        let was_started = state.phase != NodePhase::Pending;
        state.set_left_cordoned(was_started && step == JobStep::Maintenance && is_claimed(known, ctx, node));
        transition::apply(
            plan_state,
            &name,
            state,
            Next::Fail(NodeReason::MaintenanceJobFailed, message),
            ctx.now,
        );
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::api::syntax::is_dns_label;

    use super::*;

    #[test]
    fn names_are_labels_for_any_node() {
        let uid = "0b9d5a0e-7c1f-4a55-9d0e-52aa3f2a9c1e";
        assert_eq!(
            name(uid, "worker-1.example.com", JobStep::Maintenance, 4),
            "worker-1-maintenance-3f2a9c1e-4"
        );
        for length in 1..100 {
            let node = format!("{}-b", "a".repeat(length));
            for attempt in [1, i32::MAX, i32::MIN] {
                let name = name(uid, &node, JobStep::AfterReturn, attempt);
                assert!(is_dns_label(&name), "{name}");
            }
        }
    }
}
