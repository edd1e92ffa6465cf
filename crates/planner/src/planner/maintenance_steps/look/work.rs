//! The evidence about a node that a plan waits for. [`super::stages`] says how far its work has come.

use drainplan_model::api::{DrainPlanSpec, Message, NodeReason, NodeStage, Problem, WaitFor, WarningReason};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use super::stages::{Progress, Report};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::needed_node;
use crate::planner::maintenance::next::{Awaited, Delay, Evidence};
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::maintenance_steps::begun::{self, is_job_to_come};
use crate::planner::maintenance_steps::look::vanished;
use crate::planner::maintenance_steps::subject::{Call, Subject, is_uncordoned_by_hand, reboot_delay};
use crate::planner::messages;
use crate::planner::node_step::step::Step;
use crate::planner::stored::plan_state::{NodeState, has_changed};

/// The evidence, and what the status says about it.
pub struct Finding {
    pub evidence: Evidence,
    /// The stage in which the node waits, or in which its Job has failed.
    pub stage: NodeStage,
    pub reason: Option<NodeReason>,
    pub message: Message,
    pub call: Call,
}

impl Finding {
    fn new(evidence: Evidence, message: impl Into<Message>) -> Self {
        Self { evidence, stage: NodeStage::Empty, reason: None, message: message.into(), call: Call::Nobody }
    }
}

/// Looks at a node whose Node object exists.
pub fn present(subject: Subject<'_, '_>, step: &mut Step) -> Finding {
    let Subject { draft, spec, node, .. } = subject;
    if is_plan_deleted_in_time(draft, &step.state) || is_unwanted(draft, node, step) {
        return Finding::new(Evidence::Unwanted, "");
    }
    note_boots(spec, step, node);
    let Report { progress, call, is_gated } = subject.report(step);
    match progress {
        Progress::Over(how) => {
            Finding::new(Evidence::Back { has_booted_again: step.state.maintenance.booted_again }, how)
        }
        Progress::TooLate => Finding::new(Evidence::TooLate, ""),
        Progress::Failed(stage, why) => {
            let has_work_begun = stage != NodeStage::MaintenanceJob || !begun::is_untouched(node, step);
            Finding { stage, ..Finding::new(Evidence::JobFailed { has_work_begun }, why) }
        }
        Progress::Waiting(..) if is_gated && is_needed(subject, step) => Finding::new(Evidence::Needed, ""),
        Progress::Waiting(stage, reason, message) => {
            let evidence = Evidence::Waiting {
                awaited: awaited(&step.state, call),
                deadline: if subject.awaits_claim() { Timestamp::MAX } else { subject.deadline },
                delay: if is_gated { Delay::HeldBack } else { delay(node, step, stage, reason) },
            };
            Finding { evidence, stage, reason, message, call }
        }
    }
}

/// Whether a node without a request has to make way for an evicted pod.
fn is_needed(Subject { draft, ctx, node, .. }: Subject<'_, '_>, step: &Step) -> bool {
    awaited(&step.state, Call::Nobody) == Awaited::Permission
        && WorkRequest::on(node).is_none()
        && needed_node::yields(draft, ctx, node, &step.state).is_some()
}

/// Looks for a node whose Node object is gone.
pub fn absent(
    draft: &PlanDraft<'_>,
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    step: &mut Step,
    deadline: Timestamp,
) -> Finding {
    if is_plan_deleted_in_time(draft, &step.state) {
        return Finding::new(Evidence::Unwanted, "");
    }
    if spec.wait_for() == WaitFor::Deletion {
        return Finding::new(Evidence::Gone { was_awaited: true }, "the Node object was deleted");
    }
    if let Some(how) = vanished::for_good(draft, spec, ctx, &step.name, &mut step.state) {
        return Finding::new(Evidence::Gone { was_awaited: false }, how);
    }
    step.state.set_paused(false);
    let evidence =
        Evidence::Waiting { awaited: awaited(&step.state, Call::Nobody), deadline, delay: Delay::Other };
    Finding {
        stage: NodeStage::AwaitingRegistration,
        reason: Some(NodeReason::NodeGone),
        ..Finding::new(evidence, messages::awaiting_return(&spec.nodes))
    }
}

fn awaited(state: &NodeState, call: Call) -> Awaited {
    if call != Call::Nobody {
        Awaited::Request { is_repeated: state.maintenance.ordered.is_some() }
    } else if state.maintenance.ready_since.is_some() {
        Awaited::Health
    } else if state.maintenance.ordered.is_some() {
        Awaited::Work
    } else {
        Awaited::Permission
    }
}

fn delay(node: &Node, step: &Step, stage: NodeStage, reason: Option<NodeReason>) -> Delay {
    let has_not_started = match stage {
        NodeStage::MaintenanceJob => reason == Some(NodeReason::AwaitingJob) && node.unschedulable,
        NodeStage::AwaitingReboot => reboot_delay(node).is_some(),
        _ => false,
    };
    if step.state.maintenance.paused {
        Delay::HeldBack
    } else if has_not_started && begun::is_untouched(node, step) {
        Delay::NotBegun
    } else if stage == NodeStage::AwaitingRecovery {
        Delay::FaultRemains
    } else {
        Delay::Other
    }
}

/// Whether the plan is deleted before it has requested a reboot or an upgrade.
fn is_plan_deleted_in_time(draft: &PlanDraft<'_>, state: &NodeState) -> bool {
    draft.known.is_being_deleted() && !state.has_requested_restart()
}

/// Whether the target version has changed before the request, another plan has claimed the node, or this plan no longer selects it.
/// After the request for a reboot or an upgrade, only a person who uncordons the node of a deleted plan ends the wait.
fn is_unwanted(draft: &PlanDraft<'_>, node: &Node, step: &Step) -> bool {
    let spec = &draft.plan.spec;
    if step.state.has_requested_restart() {
        return draft.known.is_being_deleted() && is_uncordoned_by_hand(node, &step.state);
    }
    let is_outdated = step.state.maintenance.ordered.is_none() && draft.known.has_new_target_for(&step.state);
    if is_outdated || Claim::on(node).is_some_and(|claim| claim.uid != draft.uid()) {
        return true;
    }
    if draft.targets.selection.contains(&node.name)
        || spec.nodes.names.iter().any(|name| **name == *node.name)
    {
        return false;
    }
    spec.nodes.selector.is_none() || !begun::may_have_changed_labels(draft.name(), spec, node, step)
}

/// Stores the boot that the plan waits to end, and warns if one request is followed by two reboots.
fn note_boots(spec: &DrainPlanSpec, step: &mut Step, node: &Node) {
    if is_job_to_come(spec, step) && step.state.maintenance.ordered.is_none() {
        // A reboot or an upgrade before the Job is not the one that the plan waits for.
        step.state.boot_id = None;
        step.state.kubelet_version = None;
    }
    note_versions(spec, &mut step.state, node);
    if spec.wait_for() == WaitFor::Reboot && step.state.has_rebooted(node) {
        let last = step.state.maintenance.last_boot_id.replace(node.boot_id.to_string());
        if has_changed(last.as_deref(), &node.boot_id) {
            // A Job may reboot its machine as often as it likes.
            let has_open_job = step.jobs.iter().any(|job| !job.phase.has_ended());
            step.state.maintenance.booted_again |=
                step.state.maintenance.well_since.is_none() && !has_open_job;
            step.warning = Some(
                Problem::warning(WarningReason::RebootedAgain, messages::rebooted_again(&node.name))
                    .on([&node.name]),
            );
        }
    }
}

/// Stores the boot ID, the kubelet version and the target version, unless they are stored.
pub fn note_versions(spec: &DrainPlanSpec, state: &mut NodeState, node: &Node) {
    if let Some(target) = spec.target_version() {
        state.maintenance.target_version.get_or_insert_with(|| target.to_string());
    }
    if state.boot_id.is_none() && !node.boot_id.is_empty() {
        state.boot_id = Some(node.boot_id.to_string());
    }
    if state.kubelet_version.is_none() && !node.kubelet_version.is_empty() {
        state.kubelet_version = Some(node.kubelet_version.to_string());
    }
}
