//! Jobs of earlier nodes that have not ended, and templates that cannot be used.

use std::collections::BTreeSet;

use drainplan_explain::memory::JobView;
use drainplan_model::api::{Command, DrainPlan, JobPhase, JobStatus, Message, NodeReason, Remedy, compose};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages::{self, remedies};
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};

/// Holds all nodes. The Job of an earlier node could undo the work for the next one.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let hold = |message| Hold::new(NodeReason::AwaitingJob, Scope::Plan, Ends::ByItself, message);
    left_behind(draft, ctx).map(hold).or_else(|| draft.findings.hooks.template.clone())
}

/// Describes a Job that is left from a node that is no longer in progress.
pub fn left_behind(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Message> {
    let left = left_nodes(draft.known, &draft.state);
    let jobs = || draft.state.jobs.iter().filter(|job| left.contains(&job.node));
    let overdue =
        jobs().filter(|job| job.is_overdue()).find_map(|job| match ctx.memory.jobs.get(&job.name)? {
            JobView::Running(_) => Some(compose!("node {}: {}", job.node, changes_machine(job))),
            JobView::Unknown(error) => {
                Some(compose!("node {}: Job {} may still run: {error}", job.node, job.name))
            }
            _ => None,
        });
    Some(if let Some(message) = overdue {
        message
    } else if let Some(job) = jobs().find(|job| !job.phase.has_ended()) {
        compose!("node {}: {}", job.node, describe(job, ctx))
    } else {
        compose!("waits until the Jobs of node {} are cleaned up", jobs().next()?.node)
    })
}

/// Returns the nodes that have Jobs and are not in progress.
pub fn left_nodes(known: &KnownPlan, plan_state: &PlanState) -> BTreeSet<String> {
    let is_in_progress = |node: &str| {
        plan_state.nodes.get(node).is_some_and(NodeState::is_in_progress)
            && (!known.is_being_deleted() || plan_state.is_in_maintenance(node))
    };
    plan_state.jobs.iter().filter(|job| !is_in_progress(&job.node)).map(|job| job.node.clone()).collect()
}

/// Says what a Job does that has not ended.
pub fn describe(job: &JobStatus, ctx: &Context<'_>) -> Message {
    let problem = match ctx.memory.jobs.get(&job.name) {
        Some(JobView::Running(Some(problem)) | JobView::Unknown(problem)) => Some(problem.as_str()),
        _ => None,
    };
    let is_late = ctx.now >= job.deadline.0;
    if is_late && job.may_change_machine() {
        let detail = problem.map_or_default(|problem| format!(": {problem}"));
        let (name, step) = (&job.name, job.step);
        let message = compose!(
            "Job {name} ({step}) had not ended at its deadline, and keeps running if it has started{detail}"
        );
        return message.with(remedies::log_of_job(job));
    }
    messages::awaiting_job(job, problem, is_late)
}

/// Returns the Job of one of these plans that may be changing a machine now. The claim on its node may have ended.
pub fn at_work<'p>(plans: impl IntoIterator<Item = &'p DrainPlan>, node: &str) -> Option<&'p JobStatus> {
    let mut jobs = plans.into_iter().flat_map(|plan| &plan.status).flat_map(|status| &status.jobs);
    jobs.find(|job| {
        job.node == node && (job.is_overdue() || (job.may_change_machine() && job.phase == JobPhase::Running))
    })
}

/// Says why nothing else may happen to the node of a Job, and how a person ends that Job.
pub fn changes_machine(job: &JobStatus) -> Message {
    let (name, step) = (&job.name, job.step);
    let delete = Command::on_object("delete", "job", &job.namespace, name);
    compose!("Job {name} ({step}) has not ended, and may be changing the machine")
        .with(remedies::log_of_job(job))
        .with(Remedy::run("if it hangs, end it", delete))
}
