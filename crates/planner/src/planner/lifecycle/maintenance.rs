//! Nodes in maintenance: how the phase begins and ends. [`super::maintenance_stages`] has the way in between.
//!
//! The boot ID, the kubelet's version and the pods that stay are written to the status before the maintenance is ordered. So no
//! reboot is missed. The maintenance is over when the node can do its work again: see [`return_check`].

use std::borrow::Cow;

use jiff::{SignedDuration, Timestamp};

use super::awaited_work::AwaitedWork;
use super::maintenance_stages::{Maintenance, Progress, has_started_job, is_job_to_come, reboot_delay};
use super::step::Step;
use super::transition::{Next, Requeue, Wait};
use super::{return_check, vanished};
use crate::api::{
    DrainPlanSpec, JobPhase, JobStatus, JobStep, Message, NodeReason, NodeStage, Problem, WaitFor,
    WarningReason,
};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::fault_on;
use crate::planner::node_record::daemon_pods;
use crate::planner::node_record::health::Health;
use crate::planner::stored::claims::Claim;
use crate::planner::stored::keepers;
use crate::planner::stored::marks::has_drained_label;
use crate::planner::stored::order::{self, Order};
use crate::planner::stored::plan_state::{NodeState, has_changed};
use crate::planner::stored::seconds::as_stored;

/// A controller that runs decides within this time after a deadline.
const LATE: SignedDuration = SignedDuration::from_secs(5);
/// A node that the controller has seen Ready for less has had no time to settle.
const JUST_SEEN: SignedDuration = SignedDuration::from_secs(30);

/// Ends the drain of an empty node: the node is done, or its maintenance begins.
pub fn begin(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, state: &mut NodeState) -> Next {
    let spec = &draft.plan.spec;
    state.drained_at = Some(ctx.now);
    // The maintenance has its own time.
    state.maintenance.paused = false;
    state.maintenance.resumed_at = None;
    if state.maintenance.signal_returned {
        return Next::KeepOut(messages::signal_returned(&node.name));
    }
    if !spec.has_maintenance() {
        return Next::Done(None);
    }
    remember(spec, state, node);
    return_check::store_baseline(spec, ctx, node, state);
    let (stage, awaited) = if spec.leave_load_balancers().is_some() {
        (NodeStage::LeavingLoadBalancers, messages::leaving_load_balancers(None))
    } else if spec.job(JobStep::Maintenance).is_some() {
        (NodeStage::MaintenanceJob, format!("waits for its Job ({})", JobStep::Maintenance).into())
    } else {
        match AwaitedWork::on(draft.name(), spec, node, state, false) {
            AwaitedWork::Missing(stage, awaited) => (stage, awaited),
            AwaitedWork::Done(event) => (NodeStage::AwaitingReady, event.into()),
        }
    };
    Next::Maintain(Wait::new(stage, None, awaited))
}

/// Advances a node in maintenance.
pub fn step(draft: &PlanDraft<'_>, ctx: &Context<'_>, step: &mut Step) -> Next {
    // `drained_at` is missing only if the status was unreadable. The timeout then starts now.
    step.state.drained_at.get_or_insert(ctx.now);
    step.state.end_pause(&draft.plan.spec, ctx.now);
    step.state.maintenance.ordered = find_order(&draft.plan.spec, ctx, step);
    let spec = &*as_ordered(&draft.plan.spec, &step.state);
    let node = vanished::follow(spec, ctx, &step.name, &mut step.state);
    if let Some(node) = &node {
        extend_deadline(draft, spec, ctx, node, step);
    }
    let deadline = draft.maintenance_deadline(&step.state).unwrap_or(Timestamp::MAX);
    let mut may_wait = ctx.is_before(deadline);
    if draft.known.is_being_deleted() && !step.state.has_restart_order() {
        return Next::Requeue(Requeue::GivenUp);
    }
    let progress = if let Some(node) = &node {
        let is_outdated =
            step.state.maintenance.ordered.is_none() && draft.known.has_new_target_for(&step.state);
        if is_outdated || is_given_up(draft, node, step) {
            return Next::Requeue(Requeue::GivenUp);
        }
        follow_boots(spec, step, node);
        let maintenance = Maintenance { draft, spec, ctx, node, deadline };
        may_wait |= maintenance.awaits_claim();
        maintenance.advance(step)
    } else {
        if let Some(end) = vanished::end(draft, spec, ctx, &step.name, &mut step.state) {
            return end;
        }
        step.state.maintenance.paused = false;
        let message = messages::awaiting_return(&spec.nodes);
        Progress::Waiting(NodeStage::AwaitingRegistration, Some(NodeReason::NodeGone), message.into())
    };
    let is_untouched = node.as_ref().is_some_and(|node| is_untouched(node, step));
    match progress {
        Progress::Over(_) if step.state.maintenance.booted_again => {
            step.state.maintenance.left_cordoned = true;
            Next::Fail(NodeReason::FailedAfterReturn, messages::failed_after_return(messages::BOOTED_AGAIN))
        }
        Progress::Over(how) => {
            if spec.may_miss_reboot() {
                step.state.maintenance.last_boot_id = node.map(|node| node.boot_id.to_string());
            }
            Next::Done(Some(how))
        }
        Progress::TooLate => Next::Requeue(Requeue::GivenUp),
        Progress::Failed(NodeStage::MaintenanceJob, why) if is_untouched => withdraw(step, &why),
        Progress::Failed(stage, why) => fail_by_job(spec, step, stage, &why),
        Progress::Waiting(stage, reason, awaited) if may_wait => {
            Next::Stay(Wait::new(stage, reason, awaited))
        }
        Progress::Waiting(..) if step.state.maintenance.paused || step.is_gated => {
            Next::Requeue(Requeue::GivenUp)
        }
        Progress::Waiting(NodeStage::MaintenanceJob, Some(NodeReason::AwaitingJob), why)
            if is_untouched && node.as_ref().is_some_and(|node| node.unschedulable) =>
        {
            withdraw(step, &why)
        }
        Progress::Waiting(NodeStage::AwaitingReboot, ..)
            if is_untouched && let Some(why) = node.as_deref().and_then(reboot_delay) =>
        {
            withdraw(step, &why.into())
        }
        Progress::Waiting(stage, _, awaited) => time_out(spec, ctx, node.as_deref(), step, stage, &awaited),
    }
}

/// Whether neither the reboot component nor a container of a Job has begun any work on the machine.
fn is_untouched(node: &Node, step: &Step) -> bool {
    let has_run = |job: &JobStatus| job.step != JobStep::BeforeDrain && job.uid.is_some() && !job.not_started;
    node.is_ready()
        && order::begun_in_boot(node).is_none()
        && !step.state.has_rebooted(node)
        && !step.state.was_upgraded(node)
        && !step.jobs.iter().any(has_run)
}

/// Takes back a request. That counts as a failed drain.
fn withdraw(step: &mut Step, why: &Message) -> Next {
    for job in &mut step.jobs {
        job.reported = job.step == JobStep::Maintenance;
    }
    step.state.drained_at = None;
    Next::Fail(NodeReason::MaintenanceNotBegun, messages::not_begun(why))
}

/// Gives a node its time once more if it is healthy at its deadline, and no controller has looked in time.
fn extend_deadline(
    draft: &PlanDraft<'_>,
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: &Node,
    step: &mut Step,
) {
    let Some(deadline) = draft.maintenance_deadline(&step.state).filter(|at| *at <= ctx.now) else { return };
    let is_late = ctx.now.duration_since(deadline) > LATE;
    let course = &step.state.maintenance;
    let has_open_job = step.jobs.iter().any(|job| job.uid.is_some() && !job.phase.has_ended());
    let was_extended = course.resumed_at.is_some() && ctx.now.duration_since(deadline) <= JUST_SEEN;
    if was_extended || !spec.expects_return() || (has_open_job && !is_late) {
        return;
    }
    let is_excused = if course.ordered.is_none() {
        is_late && node.unschedulable && !spec.suspend
    } else if AwaitedWork::on(draft.name(), spec, node, &step.state, false).is_done() {
        let is_just_seen =
            course.ready_since.as_ref().is_none_or(|at| ctx.now.duration_since(at.0) < JUST_SEEN);
        (is_late || is_just_seen) && fault_on(spec, node).is_none()
    } else {
        is_late && was_reboot_held(draft, spec, node, step)
    };
    // A reboot that was held may have begun only now, so the node may be down.
    let is_healthy = Health::of(ctx, node, &daemon_pods::baseline(&step.state)).is_good();
    if is_excused && (is_healthy || order::is_rebooting(node)) {
        step.state.maintenance.resumed_at = Some(as_stored(ctx.now));
    }
}

/// Whether the reboot component may have had to wait. It waits while a plan is suspended, also if no controller has seen that, and
/// afterwards until a controller has put the label back. It also waits while the status counts a pod on the node.
fn was_reboot_held(draft: &PlanDraft<'_>, spec: &DrainPlanSpec, node: &Node, step: &Step) -> bool {
    if spec.wait_for() != WaitFor::Reboot || has_started_job(step) {
        return false;
    }
    let is_due = node.unschedulable
        && !spec.suspend
        && !draft.known.is_being_deleted()
        && order::begun_in_boot(node).is_none();
    let mut listed = draft.plan.status.iter().flat_map(|status| &status.nodes);
    let lists_pods = listed.any(|listed| *listed.name == *node.name && listed.pods_left > 0);
    draft.known.has_new_spec() || (is_due && (lists_pods || !has_drained_label(node)))
}

/// Returns the kind of maintenance that the label or a Job has ordered. No edit of the plan takes back a reboot or an upgrade.
fn find_order(spec: &DrainPlanSpec, ctx: &Context<'_>, step: &Step) -> Option<WaitFor> {
    let known = step.state.maintenance.ordered;
    if step.state.has_restart_order() {
        return known;
    }
    let named = ctx.cluster.node(&step.name);
    let node = named.filter(|node| *node.uid == *step.state.uid);
    // An edit has removed the work, and the old Node has taken its order along. But the machine has restarted, and may be broken.
    let is_back_unseen = node.is_none() && named.is_some_and(|new| step.state.has_rebooted(new));
    if is_back_unseen && known.is_none() && !spec.has_maintenance() {
        return Some(WaitFor::Reboot);
    }
    let stored = node
        .and_then(|node| Order::on(node))
        .filter(|order| !order.inherited && (!order.by_job || has_started_job(step)));
    // A Node that is gone may have had the label. Earlier releases have set only the label.
    let has_label = node.map_or(!is_job_to_come(spec, step), |node| has_drained_label(node));
    if let Some(order) = &stored
        && order.kind.restarts()
    {
        Some(order.kind)
    } else if stored.is_some() || known.is_some() || has_label || has_started_job(step) {
        Some(spec.wait_for())
    } else {
        None
    }
}

/// Returns the spec with the `waitFor` that the node's order has.
fn as_ordered<'s>(spec: &'s DrainPlanSpec, state: &NodeState) -> Cow<'s, DrainPlanSpec> {
    let mut spec = Cow::Borrowed(spec);
    if state.maintenance.ordered.is_some_and(|kind| kind != spec.wait_for()) {
        spec.to_mut().after_drain.get_or_insert_default().wait_for = state.maintenance.ordered;
    }
    spec
}

/// Stores the boot that the plan waits to end, and warns if one order is followed by two reboots.
fn follow_boots(spec: &DrainPlanSpec, step: &mut Step, node: &Node) {
    if is_job_to_come(spec, step) && step.state.maintenance.ordered.is_none() {
        // A reboot or an upgrade before the Job is not the one that the plan waits for.
        step.state.boot_id = None;
        step.state.kubelet_version = None;
    }
    remember(spec, &mut step.state, node);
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

/// Fails a node at its deadline. It stays cordoned if it is broken, or if the ordered work may still come. A standing plan always leaves
/// it cordoned, because an uncordon ends the stop.
fn time_out(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: Option<&Node>,
    step: &mut Step,
    stage: NodeStage,
    awaited: &Message,
) -> Next {
    if stage == NodeStage::AwaitingRecovery
        && let Some(fault) = node.and_then(|node| fault_on(spec, node))
    {
        let message = messages::not_repaired(&step.name, fault);
        step.state.maintenance.signal_returned = true;
        step.state.canary = None;
        step.warning =
            Some(Problem::warning(WarningReason::SignalReturned, message.clone()).on([&step.name]));
        return Next::KeepOut(message);
    }
    let timeout = spec.maintenance_timeout();
    step.state.maintenance.work_done =
        matches!(stage, NodeStage::AwaitingReady | NodeStage::AwaitingNodePods);
    let is_ordered = step.state.maintenance.ordered.is_some();
    let is_broken = node.is_some_and(|node| {
        let time = return_check::settling(node, &step.state);
        return_check::check_stable(ctx, node, &mut step.state, time).is_err()
    });
    // Other work than a reboot can fail without a trace, and its tool may have uncordoned the node.
    let has_begun = has_started_job(step) || node.and_then(order::begun_in_boot).is_some();
    let may_cancel = !is_ordered || (stage == NodeStage::AwaitingReboot && !has_begun);
    if may_cancel && !is_broken && node.is_some_and(|node| is_uncordoned_by_hand(node, &step.state)) {
        return Next::Fail(NodeReason::UncordonedByHand, messages::maintenance_cancelled(&step.name).into());
    }
    // A Job that the reboot or the upgrade has cut off counts as finished.
    let has_restarted = node.is_none_or(|node| step.state.has_restarted(spec, node));
    if step
        .jobs
        .iter()
        .any(|job| !job.phase.has_ended() || (job.phase == JobPhase::Interrupted && !has_restarted))
    {
        return fail_by_job(spec, step, stage, &messages::maintenance_timed_out(&timeout, awaited));
    }
    let stays =
        node.is_some_and(|node| is_broken || spec.is_standing() || (is_ordered && node.unschedulable));
    step.state.maintenance.left_cordoned = stays;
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
    step.state.maintenance.left_cordoned = stays;
    Next::Fail(NodeReason::MaintenanceJobFailed, why.clone())
}

fn is_uncordoned_by_hand(node: &Node, state: &NodeState) -> bool {
    !keepers::is_cordoned(node) && Claim::on(node).is_some() && !state.maintenance.uncordoned_early
}

/// Whether another plan has claimed the node, this plan no longer selects it, or a person has uncordoned it for a deleted plan.
///
/// The maintenance itself may change the labels that a selector matches. So a node on which it has visibly begun keeps its slot.
fn is_given_up(draft: &PlanDraft<'_>, node: &Node, step: &Step) -> bool {
    let spec = &draft.plan.spec;
    if step.state.has_restart_order() {
        return draft.known.is_being_deleted() && is_uncordoned_by_hand(node, &step.state);
    }
    if Claim::on(node).is_some_and(|claim| claim.uid != draft.uid()) {
        return true;
    }
    if draft.targets.selection.contains(&node.name)
        || spec.nodes.names.iter().any(|name| **name == *node.name)
    {
        return false;
    }
    let is_done = spec.wait_for() != WaitFor::Nothing
        && AwaitedWork::on(draft.name(), spec, node, &step.state, false).is_done();
    let has_begun = is_done || !node.is_ready() || step.state.maintenance.registered_again;
    spec.nodes.selector.is_none() || !(has_started_job(step) || (spec.expects_return() && has_begun))
}

/// Stores the boot ID, the kubelet version and the target version, unless they are stored.
fn remember(spec: &DrainPlanSpec, state: &mut NodeState, node: &Node) {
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
