//! Nodes that are being drained: from the Job before the cordon until they are empty.

use jiff::Timestamp;

use super::jobs::{self, Unfinished};
use super::step::Step;
use super::transition::{Next, Requeue, Wait};
use super::{command_end, maintenance, volumes};
use crate::api::{JobStep, NodeReason, NodeStage};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::{DrainingNode, PlanDraft};
use crate::planner::gates::hold::{Hold, Moment};
use crate::planner::gates::{self, replacements};
use crate::planner::messages;
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::pods::{accepted_returns, deletions, judge, operators, returning_pods, stranded, surge};
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::plan_state::NodeState;

/// What keeps a cordoned node in the phase Draining.
enum Left {
    /// Pods, or the API server has not confirmed yet that there are none.
    Pods,
    Volumes(String),
    Returns(String),
    /// Nothing is left on the node, but something has failed elsewhere since it was started.
    Hold(Hold),
}

/// When the drain of a node began, and when it must be over.
#[derive(Clone, Copy)]
struct Times {
    since: Timestamp,
    deadline: Timestamp,
}

/// Advances a draining node.
pub fn step(draft: &PlanDraft<'_>, ctx: &Context<'_>, step: &mut Step) -> Next {
    let Some(node) = ctx.cluster.node(&step.name).filter(|node| *node.uid == *step.state.uid) else {
        return Next::Skip(messages::node_deleted(&step.name, ctx.cluster.pods_on(&step.name).count()));
    };
    if !draft.selection.contains(&node.name) {
        return Next::Requeue(Requeue::GivenUp);
    }
    // Absent only if `startedAt` could not be read. Then the time starts now.
    let since = *step.state.started_at.get_or_insert(ctx.now);
    let times = Times { since, deadline: draft.drain_deadline(&ctx.memory.watch_gaps, since) };
    ctx.wake(times.deadline);
    if let Some(next) = prepare(draft, ctx, node, step, times) {
        return next;
    }
    let pods = judge_pods(draft, ctx, node, step, since);
    let next = match Claim::on(node) {
        Some(claim) if claim.uid == draft.uid() => {
            match claim.renew_at() {
                Some(at) if ctx.now >= at => claim_node(draft, ctx, node, step, since),
                at => ctx.wake(at.unwrap_or_default()),
            }
            empty(draft, ctx, node, step, times, &pods)
        }
        // Another plan was faster. This one has not changed the node. But a command takes over the nodes of a killed one.
        Some(_)
            if !ctx.mode.claims_expire
                || ctx.holders.get(&node.name).is_some_and(|by| by.uid != draft.uid()) =>
        {
            Next::Requeue(Requeue::GivenUp)
        }
        Some(_) | None => cordon(draft, ctx, node, step, times, &pods),
    };
    step.pods = Some(pods);
    next
}

/// Runs the Job before the cordon. Returns `None` when the drain may begin.
fn prepare(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
    times: Times,
) -> Option<Next> {
    let job = JobStep::BeforeDrain;
    // It is too late for the Job if another plan has the node, or if this start has cordoned it before the spec got the Job.
    let is_late =
        |claim: Claim<'_>| claim.uid != draft.uid() || claim.since.parse().ok() == Some(times.since);
    if step.job(job).is_none() && (draft.plan.spec.job(job).is_none() || Claim::on(node).is_some_and(is_late))
    {
        return None;
    }
    let (is_stopped, has_time) = (draft.must_stop_for_window(), ctx.now < times.deadline);
    let next = match jobs::run(draft, ctx, step, job, times.deadline, !is_stopped && !draft.plan.spec.suspend)
        .err()?
    {
        Unfinished::Waiting(_) if has_time && is_stopped => return Some(Next::Requeue(Requeue::GivenUp)),
        Unfinished::Waiting(why) if has_time => {
            Next::Stay(Wait::new(NodeStage::BeforeDrainJob, NodeReason::AwaitingJob, why))
        }
        Unfinished::Waiting(why) | Unfinished::Failed(why) => Next::Fail(NodeReason::JobFailed, why),
    };
    // Operators cannot react before the cordon.
    step.state.awaited_since = None;
    step.pods = Some(EvictablePods::counted(judge::pods_of(node, ctx, draft).numbers(ctx.memory)));
    Some(next)
}

/// Judges the pods of the node, and holds back those that have to wait for others.
fn judge_pods(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
    since: Timestamp,
) -> EvictablePods {
    let state = &mut step.state;
    let mut pods = judge::pods_of(node, ctx, draft);
    step.pods_awaiting_status = returning_pods::update(ctx, since, state, &mut pods);
    step.refilled = returning_pods::refilled(draft, ctx, &node.name, state);
    step.pods_awaiting_status.append(&mut operators::update(draft, ctx, node, state, &mut pods));
    surge::hold_back_others(draft, ctx, &mut pods);
    if !draft.policy.evicts_others() {
        stranded::hold_back_others(ctx, node, state, &mut pods);
    }
    replacements::hold_back_pods(draft, ctx, since, &mut pods);
    pods.pods.iter().filter_map(|judged| judged.judgement.changes_at).for_each(|at| ctx.wake(at));
    state.evicted = state.evicted.saturating_add(ctx.memory.evictions.count_unreported(&node.name));
    pods
}

/// Advances a node that does not have the plan's claim yet.
fn cordon(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
    times: Times,
    pods: &EvictablePods,
) -> Next {
    let refused = ctx.memory.refused_cordons.get(&node.name).map(|(_, why)| messages::cordon_refused(why));
    if ctx.now >= times.deadline {
        return Next::Fail(
            NodeReason::TimedOut,
            refused.unwrap_or_else(|| pods.timed_out(draft.plan.spec.suspend)),
        );
    }
    if draft.must_stop_for_window() {
        return Next::Requeue(Requeue::GivenUp);
    }
    step.draining = Some(DrainingNode { node: node.name.clone(), since: times.since, is_prepared: false });
    claim_node(draft, ctx, node, step, times.since);
    Next::Stay(Wait::new(
        NodeStage::Cordoning,
        refused.is_some().then_some(NodeReason::CordonRefused),
        refused,
    ))
}

/// Claims and cordons a node, or renews the claim.
fn claim_node(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, step: &mut Step, since: Timestamp) {
    let renewed = ctx.mode.claims_expire.then_some(ctx.now);
    let claim = Claim::value(draft.name(), draft.uid(), draft.state.run, since, renewed);
    step.patch(draft, node, NodeChange::Claim { claim });
}

/// Advances a node that has the plan's claim.
fn empty(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
    times: Times,
    pods: &EvictablePods,
) -> Next {
    if !node.unschedulable {
        return Next::Fail(NodeReason::UncordonedByHand, messages::uncordoned_by_hand(&node.name));
    }
    let Some(left) = left(draft, ctx, node, &mut step.state, times, pods) else {
        step.warning = accepted_returns::warning(draft, ctx, &node.name);
        return maintenance::begin(draft, ctx, node, &mut step.state);
    };
    let next = if ctx.now >= times.deadline {
        Some(at_deadline(draft, ctx, node, step, &left, pods))
    } else {
        give_up(draft, ctx, node, &step.state, times, pods)
    };
    let next = next.unwrap_or_else(|| Next::Stay(left.wait()));
    if let (Left::Pods, Next::Stay(wait)) = (left, &next) {
        if pods.pods.is_empty() {
            step.requests.push(Request::ListPods { node: node.name.clone(), since: times.since });
        } else if wait.stage == NodeStage::Evicting && draft.allows_evictions() {
            step.draining =
                Some(DrainingNode { node: node.name.clone(), since: times.since, is_prepared: true });
        }
    }
    next
}

/// Returns what the node still waits for.
fn left(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    times: Times,
    pods: &EvictablePods,
) -> Option<Left> {
    if !pods.pods.is_empty() || !ctx.memory.evictions.is_empty_confirmed(&node.name, times.since) {
        return Some(Left::Pods);
    }
    let volumes = volumes::attached(&draft.plan.spec, ctx.cluster, &node.name).map(Left::Volumes);
    let returns = returning_pods::awaited(ctx, state, times.deadline).map(Left::Returns);
    let hold =
        || draft.plan.spec.has_maintenance().then(|| gates::hold(draft, ctx, node, Moment::Maintenance))?;
    volumes.or(returns).or_else(|| hold().map(Left::Hold))
}

impl Left {
    fn wait(&self) -> Wait {
        match self {
            Self::Pods => Wait::new(NodeStage::Evicting, None, None),
            Self::Volumes(why) => Wait::new(NodeStage::Detaching, NodeReason::VolumesAttached, why.clone()),
            Self::Returns(why) => {
                Wait::new(NodeStage::AwaitingReturns, NodeReason::PodsMayReturn, why.clone())
            }
            Self::Hold(hold) => {
                Wait::new(NodeStage::Empty, hold.reason, messages::maintenance_waits(&hold.message))
            }
        }
    }
}

/// Deletes the pods that are left at the deadline, if the plan says so. Otherwise the node fails.
fn at_deadline(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
    left: &Left,
    pods: &EvictablePods,
) -> Next {
    if !matches!(left, Left::Hold(_))
        && let Some(deletions) = deletions::step(draft, ctx, node, &mut step.state, pods)
    {
        step.requests.extend(deletions);
        let message = messages::deleting_pods(&draft.plan.spec.node_timeout());
        return Next::Stay(Wait::new(NodeStage::Deleting, NodeReason::DeletingPods, message));
    }
    let message = match left {
        Left::Volumes(why) | Left::Hold(Hold { message: why, .. }) => why.clone(),
        Left::Pods | Left::Returns(_) => pods.timed_out(draft.plan.spec.suspend),
    };
    Next::Fail(NodeReason::TimedOut, message)
}

/// Returns how the drain ends before its deadline, if it does.
fn give_up(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
    times: Times,
    pods: &EvictablePods,
) -> Option<Next> {
    if let Some(why) = command_end::reason(ctx, times.since, pods) {
        return Some(Next::Fail(NodeReason::Blocked, why));
    }
    if !draft.allows_evictions() {
        return draft.must_stop_for_window().then_some(Next::Requeue(Requeue::GivenUp));
    }
    let silent = operators::give_up(draft, ctx, node, state, pods).map(Requeue::SilentOperator);
    silent.or_else(|| surge::give_up(draft, state, pods).then_some(Requeue::GivenUp)).map(Next::Requeue)
}
