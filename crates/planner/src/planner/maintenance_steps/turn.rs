//! The step of a node that Karpenter replaces: its maintenance is `Offered` or `Leaving`. In the status it is Draining.
//!
//! The plan cordons the node at 22:00, and lifts its hold. Ten seconds later Karpenter taints it, and starts a new node. When that one is
//! initialized, Karpenter evicts the pods, and deletes the old node at 22:04. The plan evicts nothing, and only says why pods wait.

use std::cmp::Reverse;

use drainplan_explain::budget::holds_for_karpenter;
use drainplan_model::api::{MaintenanceState, Message, NodeReason, NodeStage};
use drainplan_model::cluster::{Machine, NODE_POOL, Node, Pod};
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::next::{Effect, Evidence};
use crate::planner::messages;
use crate::planner::node_step::step::Step;
use crate::planner::node_step::transition::{Next, Requeue, Wait};
use crate::planner::pods::judge;

/// Advances a node that has the plan's claim, or is gone. `deadline` is the end of `timeouts.node`.
pub fn step(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: Option<&Node>,
    step: &mut Step,
    deadline: Timestamp,
) -> Next {
    let is_interrupted = !draft.allows_evictions() || node.is_some_and(|node| !node.needs_replacement());
    let evidence = match node {
        None => Evidence::Gone { was_awaited: true },
        Some(node) if node.has_removal_taint() => Evidence::Taken,
        Some(node) if !node.unschedulable => Evidence::Uncordoned,
        Some(_) => Evidence::NotTaken { is_interrupted, deadline },
    };
    let effect = step.state.see(evidence, ctx.now);
    let Some(node) = node else {
        step.state.drained_at = Some(ctx.now);
        return Next::Done(Some(messages::REPLACED.into()));
    };
    if effect == Effect::FailByUncordon {
        return Next::Fail(NodeReason::UncordonedByHand, messages::uncordoned_by_hand(&node.name).into());
    }
    let pods = step.pods.insert(judge::pods_of(node, ctx, draft));
    let is_leaving = step.state.maintenance.state == Some(MaintenanceState::Leaving);
    let spared = if is_leaving { None } else { pods.waiting().find(|judged| judged.must_be_spared()) };
    let is_held = spared.is_some();
    let cause = match spared {
        Some(judged) => messages::held_for_pod(&judged.describe(false)),
        None => awaited(ctx, node, pods, step.state.started_at),
    };
    let overdue = || messages::not_replaced_in_time(&draft.plan.spec.node_timeout(), &cause);
    let stage = if is_leaving { NodeStage::Replacing } else { NodeStage::AwaitingKarpenter };
    match effect {
        Effect::GiveUp => Next::Requeue(Requeue::GivenUp),
        Effect::Withdraw => Next::Fail(NodeReason::TimedOut, overdue()),
        // The hold aborts nothing, but prevents Karpenter's next attempt.
        _ if ctx.now >= deadline => Next::Stay(Wait::new(stage, NodeReason::TimedOut, overdue())),
        _ => {
            step.is_offered = !is_interrupted && !is_held;
            Next::Stay(Wait::new(stage, NodeReason::AwaitingKarpenter, cause))
        }
    }
}

/// Says what Karpenter does with a node.
fn awaited(ctx: &Context<'_>, node: &Node, pods: &EvictablePods, since: Option<Timestamp>) -> Message {
    let karpenter = ctx.cluster.karpenter.as_deref();
    let pool = node.labels.get(NODE_POOL);
    // Karpenter taints a node before it starts a machine for it. A machine that joins earlier is for other pods.
    if node.has_removal_taint() {
        let is_awaited = |machine: &&Machine| machine.unready.is_some() && Some(&machine.pool) == pool;
        let machines = karpenter.into_iter().flat_map(|all| all.joining.iter().chain(all.joined.values()));
        return messages::being_replaced(machines.filter(is_awaited).max_by_key(|machine| machine.created));
    }
    let has_drain_limit =
        karpenter.and_then(|all| all.joined.get(&node.name)).is_some_and(|it| it.drain_limit.is_some());
    let obstacle = if has_drain_limit { None } else { obstacle(ctx, node, pods) };
    messages::awaiting_karpenter(obstacle, karpenter.and_then(|all| all.refusal(node, since)))
}

/// Describes the worst of the pods whose budgets keep Karpenter from beginning.
fn obstacle(ctx: &Context<'_>, node: &Node, pods: &EvictablePods) -> Option<Message> {
    let wait_of = |pod: &Pod| {
        pods.find(&pod.uid)?.judgement.wait.as_ref().filter(|wait| wait.reason.is_about_budgets())
    };
    let held = ctx.cluster.pods_on(&node.name).filter(|pod| holds_for_karpenter(ctx.cluster, pod));
    let pod = held.min_by_key(|pod| (Reverse(wait_of(pod).map(|wait| wait.outlook)), pod.key()))?;
    let cause = match wait_of(pod) {
        Some(wait) => messages::of_wait(wait, false),
        None => {
            messages::as_karpenter_reads(&ctx.cluster.budgets_of(pod).map(AsRef::as_ref).collect::<Vec<_>>())
        }
    };
    Some(messages::prevented_by(pod, &cause))
}
