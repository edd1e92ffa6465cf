//! Jobs of earlier nodes that have not ended, and templates that cannot be used.

use std::collections::BTreeSet;

use crate::api::{JobStatus, Message, NodeReason, compose};
use crate::memory::JobView;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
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
    Some(if let Some(job) = jobs().find(|job| !job.phase.has_ended()) {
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
    messages::awaiting_job(job, problem, ctx.now >= job.deadline.0)
}
