//! Nodes that are being drained: from the Job before the cordon until they are empty.

use drainplan_model::api::{JobStep, Message, NodeReason, NodeStage};
use drainplan_model::cluster::{Claim, Node};
use jiff::{SignedDuration, Timestamp};

use super::command_end;
use crate::planner::context::Context;
use crate::planner::cordon::claim;
use crate::planner::decision::request::Request;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::{Hold, Moment};
use crate::planner::draft::parts::DrainingNode;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{self, lasting_room, needed_node, replacements, signal};
use crate::planner::health::admission;
use crate::planner::maintenance_steps::{early_reboot, in_work, turn};
use crate::planner::messages;
use crate::planner::moves::surge::plans as surge;
use crate::planner::moves::{
    balanced_pods, deadline, last_pods, node_by_node, operators, returning_pods, switchovers,
};
use crate::planner::node_step::jobs::{self, Unfinished};
use crate::planner::node_step::step::Step;
use crate::planner::node_step::transition::{Next, Requeue, Wait};
use crate::planner::pods::{accepted_returns, judge, stranded, volumes};
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::windows::window_state::grace;

/// If a decision comes so long after a deadline, no controller was running.
const ABSENT: SignedDuration = SignedDuration::from_secs(30);

/// What keeps a cordoned node in the phase Draining.
enum Left {
    /// Pods, or the API server has not confirmed yet that there are none.
    Pods,
    Volumes(Message),
    Returns(Message),
    /// The replacements wait for a node from an autoscaler.
    Room(Message),
    /// Nothing is left on the node, but something has failed elsewhere since it was started.
    Hold(Hold),
}

/// What the step of a draining node reads.
#[derive(Clone, Copy)]
struct Drain<'s, 'a> {
    draft: &'s PlanDraft<'s>,
    ctx: &'s Context<'a>,
    node: &'s Node,
    since: Timestamp,
    deadline: Timestamp,
}

/// Advances a draining node.
pub fn step(draft: &PlanDraft<'_>, ctx: &Context<'_>, step: &mut Step) -> Next {
    let is_replaced = !draft.plan.spec.method().evicts;
    let Some(node) = ctx.cluster.node(&step.name).filter(|node| *node.uid == *step.state.uid) else {
        if is_replaced {
            return turn::step(draft, ctx, None, step, ctx.now);
        }
        return Next::Skip(
            NodeReason::NodeGone,
            messages::node_deleted(&step.name, ctx.cluster.pods_on(&step.name).count()).into(),
        );
    };
    if !draft.targets.selection.contains(&node.name) || draft.known.has_new_target_for(&step.state) {
        return Next::Requeue(Requeue::GivenUp);
    }
    // Absent only if `startedAt` could not be read. Then the time starts now.
    let since = *step.state.started_at.get_or_insert(ctx.now);
    step.state.end_pause(&draft.plan.spec, ctx.now);
    let mut drain =
        Drain { draft, ctx, node, since, deadline: ctx.drain_deadline(&draft.plan.spec, since, &step.state) };
    ctx.wake(drain.deadline);
    if is_replaced && Claim::on(node).is_some_and(|claim| claim.uid == draft.uid()) {
        return turn::step(draft, ctx, Some(node), step, drain.deadline);
    }
    if draft.plan.spec.suspend && ctx.now >= drain.deadline {
        // A suspension is a pause, and no failure.
        return Next::Requeue(Requeue::GivenUp);
    }
    step.state.set_paused(draft.plan.spec.suspend);
    if let Some(next) = drain.prepare(step) {
        return next;
    }
    let pods = drain.judge_pods(step);
    if drain.has_lacked_controller(&step.state, &pods) {
        step.state.restart_clock(ctx.now);
        drain.deadline = ctx.drain_deadline(&draft.plan.spec, since, &step.state);
        ctx.wake(drain.deadline);
    }
    let next = match Claim::on(node) {
        Some(claim) if claim.uid == draft.uid() => {
            if claim.renew_at().is_some_and(|at| !ctx.waits_until(at)) {
                drain.claim_node(step);
            }
            drain.empty(step, &pods)
        }
        Some(_) if gates::slots::may_take_over(draft, ctx, node) => drain.cordon(step, &pods),
        // Another plan was faster. This one has not changed the node.
        Some(_) if ctx.taken.holders.get(&node.name).is_some_and(|by| by.uid != draft.uid()) => {
            Next::Requeue(Requeue::GivenUp)
        }
        // The claim has no owner any more. The controller releases it first, and a command takes it over.
        Some(claim) if !ctx.mode.claims_expire => drain.await_release(claim),
        Some(_) | None => drain.cordon(step, &pods),
    };
    if !matches!(next, Next::Stay(_)) {
        step.state.maintenance.awaited_pods.clear();
    }
    step.pods = Some(pods);
    next
}

impl Drain<'_, '_> {
    /// Runs the Job before the cordon. Returns `None` when the drain may begin.
    fn prepare(self, step: &mut Step) -> Option<Next> {
        let Self { draft, ctx, node, since, deadline } = self;
        let job = JobStep::BeforeDrain;
        // It is too late for the Job if another plan has the node, or if this start has cordoned it before the spec got the Job.
        let is_late = |claim: Claim<'_>| claim.uid != draft.uid() || claim.since.parse().ok() == Some(since);
        if step.job(job).is_none()
            && (draft.plan.spec.job(job).is_none() || Claim::on(node).is_some_and(is_late))
        {
            return None;
        }
        let is_stopped = draft.must_stop_for_window();
        let has_time = ctx.now < deadline;
        let next = match jobs::run(draft, ctx, step, job, deadline, !is_stopped && !draft.plan.spec.suspend)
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

    /// Judges the pods of the node.
    fn judge_pods(self, step: &mut Step) -> EvictablePods {
        let Self { draft, ctx, node, since, .. } = self;
        let state = &mut step.state;
        let mut pods = judge::pods_of(node, ctx, draft);
        if draft.plan.spec.expects_return() {
            for judged in &pods.pods {
                admission::note_labels(ctx.cluster, node, &judged.pod, &mut state.maintenance.labels);
            }
        }
        step.pods_awaiting_status = returning_pods::update(ctx, since, state, &mut pods);
        step.refilled = returning_pods::refilled(draft, ctx, &node.name, state);
        // After the deadline, no pod waits for the sake of another one.
        if state.deleting_since.is_none() {
            self.hold_back(step, &mut pods);
        }
        pods.pods.iter().filter_map(|judged| judged.judgement.changes_at).for_each(|at| ctx.wake(at));
        step.state.evicted =
            step.state.evicted.saturating_add(ctx.memory.evictions.count_unreported(&node.name));
        pods
    }

    /// Holds back the pods that have to wait for others.
    fn hold_back(self, step: &mut Step, pods: &mut EvictablePods) {
        let Self { draft, ctx, node, since, .. } = self;
        let state = &mut step.state;
        step.pods_awaiting_status.append(&mut operators::update(draft, ctx, node, state, pods));
        switchovers::update(draft, ctx, node, state, pods);
        step.requests.extend(balanced_pods::hold_back(draft, ctx, node, state, pods));
        last_pods::hold_back(ctx, &draft.policy, pods);
        surge::hold_back_others(draft, ctx, pods);
        if !draft.policy.evicts_others() {
            stranded::hold_back_others(ctx, node, state, pods);
        }
        replacements::hold_back_pods(draft, ctx, since, pods);
        if node_by_node::hold_back(draft, ctx, node, pods) {
            // As with `kubectl drain`, the timeout of a node counts from its turn.
            state.set_paused(true);
        }
    }

    /// Waits until the claim of a deleted plan or a killed command is gone. A new start in each decision would write each time.
    fn await_release(self, claim: Claim<'_>) -> Next {
        let message = messages::claim_remains(claim.plan);
        if self.ctx.now >= self.deadline {
            return Next::Fail(NodeReason::TimedOut, message.into());
        }
        if self.draft.must_stop_for_window() {
            return Next::Requeue(Requeue::GivenUp);
        }
        Next::Stay(Wait::new(NodeStage::Cordoning, None, message))
    }

    /// Advances a node that does not have the plan's claim yet.
    fn cordon(self, step: &mut Step, pods: &EvictablePods) -> Next {
        let Self { draft, ctx, node, since, deadline } = self;
        let refused =
            ctx.memory.refused_cordons.get(&node.name).map(|(_, why)| messages::cordon_refused(why));
        if let Some(why) = refused.as_deref()
            && command_end::is_cordon_denied(ctx, &node.name)
        {
            return Next::Fail(NodeReason::CordonRefused, why.into());
        }
        let earlier = gates::slots::awaited_uncordon(draft, ctx, &node.name);
        if ctx.now >= deadline {
            let earlier = earlier
                .map(|name| format!("the plan could not uncordon node {name}, which still uses the slot"));
            return Next::Fail(
                NodeReason::TimedOut,
                refused.or(earlier).map_or_else(|| pods.timed_out(), Message::from),
            );
        }
        let is_unwanted =
            gates::unavailable::cordoned(draft, node).is_some() || signal::has_cleared(draft, node);
        if draft.must_stop_for_window() || (is_unwanted && !claim::was_stripped(ctx.mode, node)) {
            return Next::Requeue(Requeue::GivenUp);
        }
        step.draining = Some(DrainingNode { node: node.name.clone(), since, is_prepared: false });
        if earlier.is_none() {
            self.claim_node(step);
        }
        Next::Stay(Wait::new(
            NodeStage::Cordoning,
            refused.is_some().then_some(NodeReason::CordonRefused),
            refused.unwrap_or_default(),
        ))
    }

    /// Claims and cordons a node, or renews the claim.
    fn claim_node(self, step: &mut Step) {
        let Self { draft, ctx, node, since, .. } = self;
        let renewed = ctx.mode.claims_expire.then_some(ctx.now);
        let claim = Claim::value(draft.name(), draft.uid(), draft.state.run, since, renewed);
        step.patch(draft, claim::take(ctx.mode, node, &step.state, claim, draft.plan.spec.expects_return()));
    }

    /// Advances a node that has the plan's claim.
    fn empty(self, step: &mut Step, pods: &EvictablePods) -> Next {
        let Self { draft, ctx, node, since, deadline } = self;
        if keepers::has_lost_cordon(node) && ctx.now < deadline {
            return Next::Stay(Wait::new(NodeStage::Cordoning, None, ""));
        }
        if !node.unschedulable {
            return Next::Fail(NodeReason::UncordonedByHand, messages::uncordoned_by_hand(&node.name).into());
        }
        let Some(left) = self.left(&mut step.state, pods) else {
            step.warning = accepted_returns::warning(draft, ctx, &node.name);
            let rebooted = early_reboot::step(&draft.plan.spec, ctx, node, &mut step.state, deadline);
            return rebooted.unwrap_or_else(|| in_work::begin(draft, ctx, node, &mut step.state));
        };
        let next = if ctx.now >= deadline {
            Some(self.at_deadline(step, &left, pods))
        } else if matches!(left, Left::Hold(_))
            && let Some(yielded) = needed_node::yields(draft, ctx, node, &step.state)
        {
            Some(Next::Requeue(Requeue::Deadlock(yielded)))
        } else {
            self.give_up(&step.state, pods)
        };
        let next = next.unwrap_or_else(|| Next::Stay(left.wait()));
        if let (Left::Pods, Next::Stay(wait)) = (left, &next) {
            if pods.pods.is_empty() {
                step.requests.push(Request::ListPods { node: node.name.clone(), since });
            } else if matches!(wait.stage, NodeStage::Evicting | NodeStage::Deleting)
                && draft.allows_evictions()
            {
                step.draining = Some(DrainingNode { node: node.name.clone(), since, is_prepared: true });
            }
        }
        next
    }

    /// Returns what the node still waits for.
    fn left(self, state: &mut NodeState, pods: &EvictablePods) -> Option<Left> {
        let Self { draft, ctx, node, since, deadline } = self;
        if !pods.pods.is_empty() || !ctx.memory.evictions.is_empty_confirmed(&node.name, since) {
            return Some(Left::Pods);
        }
        let volumes = volumes::attached(&draft.plan.spec, ctx.cluster, node, state)
            .map(|why| Left::Volumes(why.into()));
        let returns = returning_pods::awaited(ctx, state, deadline).map(Left::Returns);
        let hold = || {
            draft.plan.spec.has_maintenance().then(|| gates::hold(draft, ctx, node, Moment::Maintenance))?
        };
        let room = || lasting_room::missing_node(ctx, node, state).map(Left::Room);
        volumes.or(returns).or_else(room).or_else(|| hold().map(Left::Hold))
    }

    /// Whether no controller ran at the deadline, and no pod is blocked. Such a drain gets its time anew.
    fn has_lacked_controller(self, state: &NodeState, pods: &EvictablePods) -> bool {
        let Self { draft, ctx, deadline, .. } = self;
        // A new spec can move the deadline into the past, and a command keeps its --timeout in any case.
        ctx.now.duration_since(deadline) > ABSENT
            && !draft.known.has_new_spec()
            && !ctx.mode.limits_extensions
            && state.deleting_since.is_none()
            && pods.held().next().is_none()
    }

    /// Deletes the pods that are left at the deadline, if the plan says so. Otherwise the node fails.
    fn at_deadline(self, step: &mut Step, left: &Left, pods: &EvictablePods) -> Next {
        let Self { draft, ctx, .. } = self;
        if !matches!(left, Left::Hold(_)) && deadline::goes_on(draft, ctx, &mut step.state, pods) {
            let message = format!(
                "not empty after {} (timeouts.node), so the plan deletes the pods that are left (onNodeTimeout: DeletePods)",
                draft.plan.spec.node_timeout()
            );
            return Next::Stay(Wait::new(NodeStage::Deleting, NodeReason::DeletingPods, message));
        }
        let message = match left {
            // The node is empty, and the wait for the other node has its own deadline.
            Left::Hold(hold) if hold.reason == NodeReason::AwaitingEarlierNode => {
                return Next::Requeue(Requeue::GivenUp);
            }
            Left::Volumes(why) | Left::Room(why) | Left::Hold(Hold { message: why, .. }) => why.clone(),
            Left::Pods | Left::Returns(_) => pods.timed_out(),
        };
        Next::Fail(NodeReason::TimedOut, message)
    }

    /// Returns how the drain ends before its deadline, if it does.
    fn give_up(self, state: &NodeState, pods: &EvictablePods) -> Option<Next> {
        let Self { draft, ctx, node, since, .. } = self;
        if let Some(why) = command_end::reason(ctx, since, pods) {
            return Some(Next::Fail(NodeReason::Blocked, why));
        }
        let timeout = state.drain_time(&draft.plan.spec);
        let had_its_time =
            !draft.plan.spec.suspend && ctx.now.duration_until(self.deadline) <= grace(timeout);
        if draft.must_stop_for_window() && had_its_time && draft.findings.window.next_cuts_off(timeout) {
            // Otherwise the node would use up each window, and never reach its deadline.
            return Some(Next::Fail(NodeReason::TimedOut, pods.timed_out()));
        }
        if !draft.allows_evictions() {
            return draft.must_stop_for_window().then_some(Next::Requeue(Requeue::GivenUp));
        }
        let silent = operators::give_up(draft, ctx, node, state, pods).map(Requeue::SilentOperator);
        silent.or_else(|| surge::give_up(draft, state, pods).then_some(Requeue::GivenUp)).map(Next::Requeue)
    }
}

impl Left {
    fn wait(&self) -> Wait {
        match self {
            Self::Pods => Wait::new(NodeStage::Evicting, None, ""),
            Self::Volumes(why) => Wait::new(NodeStage::Detaching, NodeReason::VolumesAttached, why.clone()),
            Self::Returns(why) => {
                Wait::new(NodeStage::AwaitingReturns, NodeReason::PodsMayReturn, why.clone())
            }
            Self::Room(why) => Wait::new(NodeStage::Empty, NodeReason::AwaitingCapacity, why.clone()),
            Self::Hold(hold) => {
                Wait::new(NodeStage::Empty, hold.reason, messages::maintenance_waits(&hold.message))
            }
        }
    }
}
