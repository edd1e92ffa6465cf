//! Nodes whose maintenance has failed. A repeating plan starts no run while one of them is not back: it might break the next node too.

use crate::api::{NodeReason, StallReason};
use crate::cluster::{Node, Text};
use crate::planner::context::Context;
use crate::planner::cordon::release;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::canary;
use crate::planner::messages;
use crate::planner::pods::daemon_pods;
use crate::planner::state::plan_state::NodeState;

/// Stalls a plan between two runs if a node of the last run is not back. A standing plan reads that from the nodes.
pub fn check(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if !draft.repeats() || draft.plan.spec.is_standing() || !draft.is_between_runs() {
        return;
    }
    let lost = draft.state.nodes.iter().filter(|(_, state)| state.maintenance_failed());
    let lost: Vec<(Text, NodeState)> = lost.map(|(name, state)| (name.clone(), state.clone())).collect();
    let mut not_back = Vec::new();
    for (name, mut state) in lost {
        let Some(node) = ctx.cluster.node(&name).filter(|node| *node.uid == *state.uid) else { continue };
        not_back.extend(check_node(draft, ctx, node, &mut state).map(|why| (name.to_string(), why)));
        draft.state.nodes.insert(name, state);
    }
    if !not_back.is_empty() {
        draft.stall(StallReason::NodeNotBack, messages::not_back(&not_back));
    }
}

/// Returns why a node holds up the next run.
fn check_node(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
) -> Option<String> {
    let is_held = ctx.taken.holders.contains_key(&node.name);
    if state.maintenance.left_cordoned && !node.unschedulable && !is_held {
        return None;
    }
    if state.ended_by(NodeReason::MaintenanceJobFailed) && state.maintenance.left_cordoned {
        // A Ready node does not show that the Job has left it in order. Only a person knows that.
        return Some("its Job failed".to_owned());
    }
    let time = if state.ended_by(NodeReason::CanaryFailed) {
        canary::soak(&draft.plan.spec, node, state)
    } else {
        daemon_pods::settling(node, state)
    };
    let problem = daemon_pods::check_stable(ctx, node, state, time).err()?;
    if node.unschedulable && !is_held {
        state.maintenance.left_cordoned = true;
    } else if !is_held && draft.is_next_run_due() {
        // The node broke after the plan had uncordoned it. With a cordon, a person can end the wait in the usual way.
        draft.requests.push(release::leave_cordoned(node, draft.name(), ctx.now));
    }
    Some(problem.describe(time))
}
