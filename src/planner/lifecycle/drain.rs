//! Nodes in progress: draining, then in maintenance.

use std::sync::Arc;

use jiff::Timestamp;

use super::jobs::{self, Unfinished};
use super::{command_end, maintenance, volumes};
use crate::api::{JobStep, NodePhase, NodeReason, WarningReason};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Holder};
use crate::planner::draft::{DrainingNode, PlanDraft};
use crate::planner::gates::hold::{Hold, Moment};
use crate::planner::gates::{self, replacements};
use crate::planner::messages;
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::pods::{accepted_returns, deletions, judge, operators, returning_pods, stranded, surge};
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::plan_state::NodeState;

/// Advances the nodes in progress. A node that the plan gives up loses its state and is pending again.
pub fn step_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    for name in in_order(draft) {
        let Some(mut state) = draft.state.nodes.remove(&name) else { continue };
        let keeps = match state.phase {
            NodePhase::Maintenance => maintenance::step(draft, ctx, &name, &mut state),
            _ => step_draining(draft, ctx, &name, &mut state),
        };
        if keeps {
            draft.state.nodes.insert(name, state);
        }
    }
}

/// Returns the nodes in progress, in the order of the plan. Nodes that are no longer selected come last.
fn in_order(draft: &PlanDraft<'_>) -> Vec<Text> {
    let mut ordered: Vec<Text> = draft.state.in_progress().map(|(name, _)| name.clone()).collect();
    ordered.sort_by_key(|name| (!draft.selection.contains(name), draft.selection.position(name)));
    ordered
}

/// Advances a draining node. Returns false if the plan gives up the node.
fn step_draining(
    draft: &mut PlanDraft<'_>,
    ctx: &mut Context<'_>,
    name: &Text,
    state: &mut NodeState,
) -> bool {
    let now = ctx.now;
    let Some(node) = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid).cloned() else {
        let message = messages::node_deleted(name, ctx.cluster.pods_on(name).count());
        state.end(NodePhase::Skipped, Some((NodeReason::NodeGone, message)), now);
        return true;
    };
    if !draft.selection.contains(&node.name) {
        return false;
    }
    // Absent only if `startedAt` could not be read. Then the time starts now.
    let since = *state.started_at.get_or_insert(now);
    let deadline = draft.drain_deadline(&ctx.memory.watch_gaps, since);
    ctx.wake(deadline);
    if let Some(keeps) = await_preparation(draft, ctx, &node, deadline, state) {
        return keeps;
    }
    let mut pods = judge::pods_of(&node, ctx, draft);
    draft.pods_awaiting_status.append(&mut returning_pods::update(ctx, since, state, &mut pods));
    returning_pods::fail_refilled(draft, ctx, name, state);
    let mut awaiting_status = operators::update(draft, ctx, &node, state, &mut pods);
    draft.pods_awaiting_status.append(&mut awaiting_status);
    surge::hold_back_others(draft, ctx, &mut pods);
    if !draft.policy.evicts_others() {
        stranded::hold_back_others(ctx, &node, state, &mut pods);
    }
    replacements::hold_back_pods(draft, ctx, since, &mut pods);
    for changes_at in pods.pods.iter().filter_map(|judged| judged.judgement.changes_at) {
        ctx.wake(changes_at);
    }
    state.evicted = state.evicted.saturating_add(ctx.memory.evictions.count_unreported(name));

    let uid = draft.uid();
    let is_other = |holder: &Holder| holder.uid != uid;
    let refused = ctx.memory.refused_cordons.get(name).map(|(_, why)| messages::cordon_refused(why));
    let keeps = match Claim::on(&node) {
        Some(claim) if claim.uid == draft.uid() => {
            if claim.renew_at().is_some_and(|at| now >= at) {
                claim_node(draft, ctx, &node, since);
            } else if let Some(at) = claim.renew_at() {
                ctx.wake(at);
            }
            step_claimed(draft, ctx, &node, (since, deadline), state, &pods)
        }
        // Another plan was faster. This one has not changed the node. But a command takes over the nodes of a killed one.
        Some(_) if !ctx.mode.claims_expire || ctx.holders.get(name).is_some_and(is_other) => return false,
        _ if now >= deadline => {
            let message = refused.unwrap_or_else(|| pods.timed_out(draft.plan.spec.suspend));
            state.fail(NodeReason::TimedOut, message, now);
            true
        }
        _ if draft.must_stop_for_window() => return false,
        _ => {
            state.reason = refused.is_some().then(|| NodeReason::CordonRefused.to_string());
            state.message = refused;
            draft.draining.push(DrainingNode { node: name.clone(), since, is_prepared: false });
            claim_node(draft, ctx, &node, since);
            true
        }
    };
    if keeps {
        draft.pods.insert(name.clone(), pods);
    }
    keeps
}

/// Runs the Job before the cordon. Returns `None` when the drain may begin, or else whether the plan keeps the node.
fn await_preparation(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    deadline: Timestamp,
    state: &mut NodeState,
) -> Option<bool> {
    let (name, step) = (&*node.name, JobStep::BeforeDrain);
    let is_listed = jobs::find(&draft.state.jobs, name, step).is_some();
    // If another plan was faster, or the spec has got the Job after the cordon, it is too late. A claim from an earlier start is neither.
    let is_late = |claim: Claim<'_>| claim.uid != draft.uid() || claim.since.parse().ok() == state.started_at;
    if !is_listed && (draft.plan.spec.job(step).is_none() || Claim::on(node).is_some_and(is_late)) {
        return None;
    }
    let is_stopped = draft.must_stop_for_window();
    match jobs::run(draft, ctx, (name, step), deadline, !is_stopped && !draft.plan.spec.suspend).err()? {
        Unfinished::Waiting(_) if is_stopped && ctx.now < deadline => return Some(false),
        Unfinished::Waiting(why) if ctx.now < deadline => {
            (state.reason, state.message) = (Some(NodeReason::AwaitingJob.to_string()), Some(why));
        }
        Unfinished::Waiting(why) | Unfinished::Failed(why) => state.fail(NodeReason::JobFailed, why, ctx.now),
    }
    // Operators cannot react before the cordon.
    state.awaited_since = None;
    let pods = judge::pods_of(node, ctx, draft).numbers(ctx.memory);
    draft.pods.insert(node.name.clone(), EvictablePods::counted(pods));
    Some(true)
}

/// Claims and cordons a node, or renews the claim.
fn claim_node(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &Node, since: Timestamp) {
    let renewed = ctx.mode.claims_expire.then_some(ctx.now);
    let claim = Claim::value(draft.name(), draft.uid(), draft.state.run, since, renewed);
    draft.patch_node(node, NodeChange::Claim { claim });
}

/// Advances a draining node that has the plan's claim. Returns false if the plan gives up the node.
fn step_claimed(
    draft: &mut PlanDraft<'_>,
    ctx: &mut Context<'_>,
    node: &Arc<Node>,
    (since, deadline): (Timestamp, Timestamp),
    state: &mut NodeState,
    pods: &EvictablePods,
) -> bool {
    let (name, now) = (&node.name, ctx.now);
    if !node.unschedulable {
        let message =
            format!("somebody uncordoned node {name} while it was being drained, so the drain was cancelled");
        state.fail(NodeReason::UncordonedByHand, message, now);
        return true;
    }
    let is_empty = pods.pods.is_empty() && ctx.memory.evictions.is_empty_confirmed(name, since);
    let attached = volumes::attached(&draft.plan.spec, ctx.cluster, name).filter(|_| is_empty);
    let returning = if is_empty { returning_pods::awaited(ctx, state, deadline) } else { None };
    let is_drained = is_empty && attached.is_none() && returning.is_none();
    let at_risk = if is_drained && draft.plan.spec.has_maintenance() {
        gates::hold(draft, ctx, node, Moment::Maintenance)
    } else {
        None
    };
    if is_drained && at_risk.is_none() {
        warn_of_returns(draft, ctx, name);
        maintenance::begin(draft, ctx, node, state);
    } else if now >= deadline && !is_drained && deletions::step(draft, ctx, node, state, pods) {
        state.message = Some(messages::deleting_pods(&draft.plan.spec.node_timeout()));
        if pods.pods.is_empty() && !is_empty {
            draft.requests.push(Request::ListPods { node: name.clone(), since });
        }
    } else if now >= deadline {
        let message = attached
            .or(at_risk.map(|hold| hold.message))
            .unwrap_or_else(|| pods.timed_out(draft.plan.spec.suspend));
        state.fail(NodeReason::TimedOut, message, now);
    } else if let Some(why) = command_end::reason(ctx, since, pods) {
        state.fail(NodeReason::Blocked, why, now);
    } else if draft.must_stop_for_window()
        || (draft.allows_evictions()
            && (operators::give_up(draft, ctx, node, state, pods) || surge::give_up(draft, state, pods)))
    {
        return false;
    } else if let Some(Hold { reason, message: why, .. }) = at_risk {
        state.reason = Some(reason.to_string());
        state.message = Some(format!("the node is empty, and its maintenance waits: {why}"));
    } else if attached.is_some() {
        state.reason = Some(NodeReason::VolumesAttached.to_string());
        state.message = attached;
    } else if returning.is_some() {
        state.reason = Some(NodeReason::PodsMayReturn.to_string());
        state.message = returning;
    } else if pods.pods.is_empty() {
        draft.requests.push(Request::ListPods { node: name.clone(), since });
    } else if draft.allows_evictions() {
        draft.draining.push(DrainingNode { node: name.clone(), since, is_prepared: true });
    }
    true
}

/// Names the pods that a command leaves on a drained node.
fn warn_of_returns(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &str) {
    let left = ctx
        .cluster
        .pods_on(node)
        .filter(|pod| ctx.mode.accepts_returned_pods && accepted_returns::is_accepted(draft, ctx, pod));
    let left: Vec<String> = left.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect();
    if !left.is_empty() {
        draft.state.warn(WarningReason::PodCameBack, messages::came_back(node, &left));
    }
}
