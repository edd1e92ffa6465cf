//! The requests for the Jobs in a written status. Jobs are read again and again, because no watch shows them.

use drainplan_explain::memory::JobView;
use drainplan_model::api::{JobPhase, JobStatus, JobStep, after};
use jiff::SignedDuration;

use super::jobs;
use crate::planner::context::Context;
use crate::planner::decision::request::{JobAction, JobRequest, Request};
use crate::planner::draft::plan::PlanDraft;

/// A Job is read again after a tenth of its age, within these limits.
const SHORTEST_PAUSE: SignedDuration = SignedDuration::from_secs(1);
const LONGEST_PAUSE: SignedDuration = SignedDuration::from_secs(10);
/// The pause grows by this for each Job of the plan, so that a plan sends about 20 requests a second at most.
const PAUSE_PER_JOB: SignedDuration = SignedDuration::from_millis(100);
/// The time in which a kubelet can end a pod, and the plan can see that.
const WITHDRAWAL: SignedDuration = SignedDuration::from_mins(1);

/// Returns the requests that are due.
pub fn due(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Request> {
    let written = draft.written;
    let running = written.jobs.iter().filter(|job| !job.phase.has_ended()).count();
    let shared_pause = PAUSE_PER_JOB.saturating_mul(i32::try_from(running).unwrap_or(i32::MAX));
    let mut requests = Vec::new();
    for job in &written.jobs {
        let is_current = draft.state.jobs.iter().any(|new| new.name == job.name && new.phase == job.phase);
        let action = if is_current { next_action(job, ctx.memory.jobs.get(&job.name)) } else { None };
        let Some((action, is_repeated)) = action else { continue };
        let pause = (ctx.now.duration_since(job.since.0) / 10).clamp(SHORTEST_PAUSE, LONGEST_PAUSE);
        let last = ctx.memory.jobs.seen_at(&job.name).filter(|at| is_repeated && *at <= ctx.now);
        let due = last.map_or(ctx.now, |at| after(at, pause.max(shared_pause)));
        ctx.wake(due);
        if due <= ctx.now {
            let action = if action == JobAction::Run && is_running_out(job, ctx) {
                JobAction::Withdraw
            } else {
                action
            };
            let may_start = action == JobAction::Run
                && !matches!(ctx.memory.jobs.get(&job.name), Some(JobView::Running(_)));
            let spec = &draft.plan.spec;
            let node = written.nodes.get(job.node.as_str());
            let version = node.map_or(spec.target_version(), |node| node.target_version(spec));
            let request = JobRequest {
                plan: draft.name().to_owned(),
                job: job.clone(),
                action,
                undo: jobs::undo_name(draft.uid(), job),
                kubelet_version: version.map(|version| version.to_string()),
                avoided: if may_start { ctx.taken.holders.keys().cloned().collect() } else { Vec::new() },
            };
            requests.push(Request::Job(Box::new(request)));
        }
    }
    requests
}

/// Whether the Job of a maintenance has to be withdrawn now, unless it has started, so that this is confirmed before its deadline.
fn is_running_out(job: &JobStatus, ctx: &Context<'_>) -> bool {
    let left = ctx.now.duration_until(job.deadline.0);
    job.step == JobStep::Maintenance
        && matches!(ctx.memory.jobs.get(&job.name), Some(JobView::Running(_)))
        && left <= WITHDRAWAL.min(ctx.now.duration_since(job.since.0))
}

/// Returns what to do for a Job, and whether the last request was the same.
fn next_action(job: &JobStatus, view: Option<&JobView>) -> Option<(JobAction, bool)> {
    let is_repeated = matches!(view, Some(JobView::Unknown(_) | JobView::Running(_)));
    match (job.phase, view) {
        (JobPhase::Pending, Some(JobView::Created { .. })) => None,
        (JobPhase::Pending, _) => Some((JobAction::Create, view.is_some())),
        (JobPhase::Running, _) => Some((JobAction::Run, is_repeated)),
        (_, Some(JobView::Settled)) => None,
        _ => Some((JobAction::Settle, is_repeated || view == Some(&JobView::Stopping))),
    }
}
