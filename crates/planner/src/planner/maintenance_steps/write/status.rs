//! The effects on a node's entry in the status of its plan.

use drainplan_model::api::{
    DrainPlanSpec, JobPhase, JobStep, Message, NodeReason, NodeStage, Problem, WarningReason,
};
use drainplan_model::cluster::Node;

use super::request;
use crate::planner::context::Context;
use crate::planner::gates::needed_node;
use crate::planner::maintenance::next::Effect;
use crate::planner::maintenance_steps::begun;
use crate::planner::maintenance_steps::look::return_check;
use crate::planner::maintenance_steps::look::work::Finding;
use crate::planner::maintenance_steps::subject::{Call, Subject, is_uncordoned_by_hand, reboot_delay};
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::node_step::step::Step;
use crate::planner::node_step::transition::{Next, Requeue, Wait};

/// Carries out an effect, and returns the next phase of the node. `subject` is `None` while the Node object is gone.
pub fn apply(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    subject: Option<Subject<'_, '_>>,
    step: &mut Step,
    effect: Effect,
    finding: Finding,
) -> Next {
    let Finding { stage, reason, message, call, .. } = finding;
    let node = subject.map(|subject| subject.node);
    match effect {
        Effect::Succeed => {
            if let Some(node) = node
                && spec.may_miss_reboot()
            {
                step.state.maintenance.last_boot_id = Some(node.boot_id.to_string());
            }
            Next::Done(Some(message))
        }
        Effect::Skip => Next::Skip(NodeReason::NodeGone, message),
        Effect::GiveUp => Next::Requeue(Requeue::GivenUp),
        Effect::Yield => {
            let yielded = subject.and_then(|it| needed_node::yields(it.draft, ctx, it.node, &step.state));
            Next::Requeue(yielded.map_or(Requeue::GivenUp, Requeue::Deadlock))
        }
        Effect::Withdraw => match node.and_then(reboot_delay) {
            Some(delay) if stage == NodeStage::AwaitingReboot => withdraw(step, &delay.into()),
            _ => withdraw(step, &message),
        },
        Effect::KeepOut if let Some(fault) = node.and_then(|node| fault_on(spec, node)) => {
            let message = messages::not_repaired(&step.name, fault);
            step.state.maintenance.signal_returned = true;
            step.state.canary = None;
            step.warning =
                Some(Problem::warning(WarningReason::SignalReturned, message.clone()).on([&step.name]));
            Next::KeepOut(message)
        }
        Effect::FailByJob => fail_by_job(spec, step, stage, &message),
        Effect::FailBySecondBoot => {
            step.state.set_left_cordoned(true);
            Next::Fail(NodeReason::FailedAfterReturn, messages::failed_after_return(messages::BOOTED_AGAIN))
        }
        Effect::TimeOut => time_out(spec, ctx, node, step, stage, &message),
        _ => {
            if let Some(subject) = subject {
                request::patch(subject, step, if effect == Effect::Request { call } else { Call::Nobody });
            }
            Next::Stay(Wait::new(stage, reason, message))
        }
    }
}

/// Takes back a request. That counts as a failed drain.
fn withdraw(step: &mut Step, why: &Message) -> Next {
    for job in &mut step.jobs {
        job.reported = job.step == JobStep::Maintenance;
    }
    step.state.drained_at = None;
    Next::Fail(NodeReason::MaintenanceNotBegun, messages::not_begun(why))
}

/// Fails a node at its deadline. It stays cordoned if it is broken, or if the requested work may still come. A standing plan always leaves
/// it cordoned, because an uncordon ends the stop.
fn time_out(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: Option<&Node>,
    step: &mut Step,
    stage: NodeStage,
    awaited: &Message,
) -> Next {
    let timeout = spec.maintenance_timeout();
    step.state.maintenance.work_done =
        matches!(stage, NodeStage::AwaitingReady | NodeStage::AwaitingNodePods);
    let is_requested = step.state.maintenance.ordered.is_some();
    let is_broken = node.is_some_and(|node| {
        let time = return_check::settling(node, &step.state);
        return_check::check_stable(ctx, node, &mut step.state, time).is_err()
    });
    // Other work than a reboot can fail without a trace, and its tool may have uncordoned the node.
    let is_cancelled = node.is_some_and(|node| {
        let may_cancel =
            !is_requested || (stage == NodeStage::AwaitingReboot && !begun::is_recorded(node, step));
        may_cancel && is_uncordoned_by_hand(node, &step.state)
    });
    if is_cancelled && !is_broken {
        return Next::Fail(NodeReason::UncordonedByHand, messages::maintenance_cancelled(&step.name).into());
    }
    // A Job that the reboot or the upgrade has cut off counts as finished.
    let has_restarted = node.is_none_or(|node| step.state.has_awaited_restart(spec, node));
    if step
        .jobs
        .iter()
        .any(|job| !job.phase.has_ended() || (job.phase == JobPhase::Interrupted && !has_restarted))
    {
        return fail_by_job(spec, step, stage, &messages::maintenance_timed_out(&timeout, awaited));
    }
    let stays =
        node.is_some_and(|node| is_broken || spec.is_standing() || (is_requested && node.unschedulable));
    step.state.set_left_cordoned(stays);
    Next::Fail(NodeReason::MaintenanceTimedOut, messages::maintenance_timed_out(&timeout, awaited))
}

/// Fails a node because of a Job. If any work has begun, the node stays cordoned: it may be Ready and still not in order.
fn fail_by_job(spec: &DrainPlanSpec, step: &mut Step, stage: NodeStage, why: &Message) -> Next {
    let mut has_open_job = false;
    for job in &mut step.jobs {
        job.reported = match job.step {
            JobStep::BeforeDrain => false,
            JobStep::Maintenance => stage == NodeStage::MaintenanceJob,
            JobStep::AfterReturn => stage == NodeStage::AfterReturnJob,
        };
        has_open_job |=
            job.step != JobStep::BeforeDrain && job.uid.is_some() && job.phase != JobPhase::Succeeded;
    }
    let stays = spec.is_standing() || step.state.maintenance.ordered.is_some() || has_open_job;
    step.state.set_left_cordoned(stays);
    Next::Fail(NodeReason::MaintenanceJobFailed, why.clone())
}
