//! Nodes in maintenance: empty, and waiting for a reboot, an upgrade, a release or their deletion.
//!
//! The boot ID, the kubelet's version and the pods that stay are written to the status before the label announces the maintenance.
//! So no reboot is missed. The maintenance is over when the node can do its work again: see [`daemon_pods`].
//!
//! A cordon does not keep every pod away. A node on which pods have arrived is not announced. If it is announced already, its
//! maintenance may have begun and goes on; the status names the pods.

use jiff::Timestamp;

use super::jobs::{self, Unfinished};
use super::step::Step;
use super::transition::{Next, Requeue, Wait};
use super::{devices, vanished};
use crate::api::{
    DrainPlanSpec, JobPhase, JobStatus, JobStep, NodeReason, NodeStage, Then, WaitFor, after, names,
};
use crate::cluster::{Node, Pod, Text};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::hold::Moment;
use crate::planner::pods::daemon_pods::{self, NotHealthy};
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::pods::judge;
use crate::planner::request::NodeChange;
use crate::planner::state::claims::Claim;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::seconds::next_second;
use crate::planner::state::{marks, node_patch};
use crate::planner::{gates, messages};

/// The progress of a maintenance, with a sentence.
enum Progress {
    Over(String),
    Waiting(NodeStage, Option<NodeReason>, String),
    /// A Job has failed.
    Failed(NodeStage, String),
}

/// What the step of a node in maintenance reads.
#[derive(Clone, Copy)]
struct Maintenance<'s, 'a> {
    draft: &'s PlanDraft<'s>,
    ctx: &'s Context<'a>,
    node: &'s Node,
    deadline: Timestamp,
}

/// Ends the drain of an empty node: the node is done, or its maintenance begins.
pub fn begin(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, state: &mut NodeState) -> Next {
    let spec = &draft.plan.spec;
    state.drained_at = Some(ctx.now);
    if state.maintenance.signal_returned {
        return Next::KeepOut(messages::signal_returned(&node.name));
    }
    if !spec.has_maintenance() {
        return Next::Done(None);
    }
    remember(spec, state, node);
    state.maintenance.node_pods = daemon_pods::record(spec, ctx.cluster, node);
    state.maintenance.devices = devices::record(spec, node);
    let (stage, awaited) = if spec.leave_load_balancers().is_some() {
        (NodeStage::LeavingLoadBalancers, messages::leaving_load_balancers(None))
    } else if spec.job(JobStep::Maintenance).is_some() {
        (NodeStage::MaintenanceJob, format!("waits for its Job ({})", JobStep::Maintenance))
    } else {
        work(draft, node, state, false)
            .map_or_else(|awaited| awaited, |event| (NodeStage::AwaitingReady, event))
    };
    Next::Maintain(Wait::new(stage, None, awaited))
}

/// Advances a node in maintenance.
pub fn step(draft: &PlanDraft<'_>, ctx: &Context<'_>, step: &mut Step) -> Next {
    let spec = &draft.plan.spec;
    // `drained_at` is missing only if the status was unreadable. The timeout then starts now.
    step.state.drained_at.get_or_insert(ctx.now);
    let deadline = draft.maintenance_deadline(&step.state).unwrap_or(Timestamp::MAX);
    let node = vanished::follow(spec, ctx, &step.name, &mut step.state);
    let progress = match &node {
        Some(node) if is_given_up(draft, node, step) => return Next::Requeue(Requeue::GivenUp),
        Some(node) => Maintenance { draft, ctx, node, deadline }.advance(step),
        None if let Some(end) = vanished::end(draft, ctx, &step.name, &mut step.state) => return end,
        None => Progress::Waiting(
            NodeStage::AwaitingRegistration,
            Some(NodeReason::NodeGone),
            messages::awaiting_return(&spec.nodes),
        ),
    };
    match progress {
        Progress::Over(how) => Next::Done(Some(how)),
        Progress::Failed(stage, why) => fail_by_job(spec, step, stage, &why),
        Progress::Waiting(stage, _, awaited) if ctx.now >= deadline => {
            time_out(draft, ctx, node.as_deref(), step, stage, &awaited)
        }
        Progress::Waiting(stage, reason, awaited) => {
            ctx.wake(deadline);
            Next::Stay(Wait::new(stage, reason, awaited))
        }
    }
}

/// Fails a node at its deadline. It stays cordoned if it is broken. A standing plan always leaves it cordoned: the uncordon is how a
/// person lets the plan go on.
fn time_out(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: Option<&Node>,
    step: &mut Step,
    stage: NodeStage,
    awaited: &str,
) -> Next {
    let timeout = draft.plan.spec.maintenance_timeout();
    // A Job that the reboot or the upgrade has cut off counts as finished.
    let has_restarted = node.is_none_or(|node| step.state.has_restarted(&draft.plan.spec, node));
    if step
        .jobs
        .iter()
        .any(|job| !job.phase.has_ended() || (job.phase == JobPhase::Interrupted && !has_restarted))
    {
        return fail_by_job(
            &draft.plan.spec,
            step,
            stage,
            &messages::maintenance_timed_out(&timeout, &step.name, false, awaited),
        );
    }
    let state = &mut step.state;
    let stays = node.is_some_and(|node| {
        daemon_pods::check_stable(ctx, node, state, daemon_pods::settling(node, state)).is_err()
            || draft.plan.spec.is_standing()
    });
    state.maintenance.left_cordoned = stays;
    Next::Fail(
        NodeReason::MaintenanceTimedOut,
        messages::maintenance_timed_out(&timeout, &step.name, stays, awaited),
    )
}

/// Fails a node because of a Job. If a Job has begun and not succeeded, the node stays cordoned: it may be Ready and still not in order.
fn fail_by_job(spec: &DrainPlanSpec, step: &mut Step, stage: NodeStage, why: &str) -> Next {
    let named = [
        (NodeStage::MaintenanceJob, JobStep::Maintenance),
        (NodeStage::AfterReturnJob, JobStep::AfterReturn),
    ];
    step.jobs.iter_mut().for_each(|job| job.reported = named.contains(&(stage, job.step)));
    let is_open = |job: &JobStatus| job.uid.is_some() && job.phase != JobPhase::Succeeded;
    let stays =
        spec.is_standing() || step.jobs.iter().any(|job| job.step != JobStep::BeforeDrain && is_open(job));
    step.state.maintenance.left_cordoned = stays;
    Next::Fail(NodeReason::MaintenanceJobFailed, messages::maintenance_job_failed(&step.name, why, stays))
}

/// Whether another plan has claimed the node, this plan no longer selects it, or a person has uncordoned it for a deleted plan.
///
/// The maintenance itself may change the labels that a selector matches. So a node on which it has visibly begun keeps its slot. So does
/// a node whose Job has started, because that may have ordered a reboot.
fn is_given_up(draft: &PlanDraft<'_>, node: &Node, step: &Step) -> bool {
    let spec = &draft.plan.spec;
    let has_job = step.job(JobStep::Maintenance).is_some_and(|job| job.uid.is_some());
    let has_begun = || {
        let is_done = spec.wait_for() != WaitFor::Nothing && work(draft, node, &step.state, false).is_ok();
        is_done || !node.is_ready() || step.state.maintenance.registered_again
    };
    let is_selected = draft.selection.contains(&node.name)
        || spec.nodes.names.iter().any(|name| **name == *node.name)
        || (has_job && spec.awaits_restart())
        || (spec.nodes.selector.is_some() && (has_job || (spec.expects_return() && has_begun())));
    let is_dropped = draft.is_being_deleted() && !node.unschedulable;
    !is_selected || Claim::on(node).is_some_and(|claim| claim.uid != draft.uid() || is_dropped)
}

impl Maintenance<'_, '_> {
    /// Finds the stage of a node: load balancers, Job, the awaited work, the return, the last Job. Patches the node if it goes on waiting.
    fn advance(self, step: &mut Step) -> Progress {
        let Self { draft, ctx, node, deadline } = self;
        if is_job_to_come(draft, step) {
            // A reboot or an upgrade before the Job is not the one that the plan waits for.
            (step.state.boot_id, step.state.kubelet_version) = (None, None);
            step.state.maintenance.target_version = None;
        }
        remember(&draft.plan.spec, &mut step.state, node);
        let arrived = if step.state.maintenance.uncordoned_early { None } else { self.arrived_pods(step) };
        let work =
            work(draft, node, &step.state, step.job(JobStep::Maintenance).is_some_and(|job| job.complete));
        let leaving = if work.is_err() { self.leaving_load_balancers(&mut step.state) } else { None };
        let job = self.maintenance_job(step, leaving.is_none() && arrived.is_none()).err();
        // The label calls other programs. They must not interrupt the Job, nor repeat what the Job or a machine that has registered again has done.
        let has_job = step.job(JobStep::Maintenance).is_some();
        let is_needed = if work.is_ok() {
            !has_job && !step.state.maintenance.registered_again
        } else {
            !has_job || job.is_none()
        };
        let calls_others = draft.plan.spec.wait_for() != WaitFor::Nothing && is_needed && leaving.is_none();
        let progress = match job {
            Some(unfinished) => behind(NodeStage::MaintenanceJob, unfinished),
            None => self.await_return(&mut step.state, work),
        };
        let progress = self.after_return(step, leaving.unwrap_or(progress));
        let Progress::Waiting(stage, reason, awaited) = progress else { return progress };
        let is_untouched = arrived.is_none() && step.job(JobStep::AfterReturn).is_none();
        let may_label = calls_others && (is_untouched || node_patch::has_drained_label(node));
        if let Some(change) = next_change(draft, node, &step.state, may_label).filter(|_| ctx.now < deadline)
        {
            step.patch(draft, node, change);
        }
        let says_more = stage == NodeStage::AwaitingNodePods
            || (!node.unschedulable && reason == Some(NodeReason::AwaitingJob));
        let Some(pods) = arrived.filter(|_| !says_more) else {
            return Progress::Waiting(stage, reason, awaited);
        };
        let has_begun = node_patch::has_drained_label(node) || (has_job && !is_job_to_come(draft, step));
        Progress::Waiting(
            stage,
            Some(NodeReason::PodsArrived),
            messages::pods_arrived(&pods, has_begun, &awaited),
        )
    }

    /// Runs the Job that does the maintenance. It starts when the node is empty and has its marks.
    fn maintenance_job(self, step: &mut Step, is_free: bool) -> Result<(), Unfinished> {
        let Self { draft, ctx, node, deadline } = self;
        let is_marked = Claim::on(node).is_some() && marks::missing(&draft.plan.spec, node).is_empty();
        let hold = is_job_to_come(draft, step).then(|| gates::hold(draft, ctx, node, Moment::Job)).flatten();
        let may_start =
            is_free && is_marked && node.unschedulable && !draft.plan.spec.suspend && hold.is_none();
        let result = jobs::run(draft, ctx, step, JobStep::Maintenance, deadline, may_start);
        let phase = step.job(JobStep::Maintenance).map(|job| job.phase);
        if phase == Some(JobPhase::Interrupted) && step.state.has_restarted(&draft.plan.spec, node) {
            return Ok(());
        }
        let Err(Unfinished::Waiting(why)) = result else { return result };
        Err(Unfinished::Waiting(if !node.unschedulable {
            format!(
                "somebody has uncordoned the node, so pods may arrive (kubectl cordon {}); {why}",
                node.name
            )
        } else if phase == Some(JobPhase::Pending) && draft.plan.spec.suspend {
            format!("{why}: the plan is suspended")
        } else {
            hold.map(|hold| format!("{why}: {}", hold.message)).unwrap_or(why)
        }))
    }

    /// Waits for the work on a node, and then until the node is back.
    fn await_return(self, state: &mut NodeState, work: Work) -> Progress {
        let Self { draft, node, .. } = self;
        let (stage, awaited) = match work {
            Ok(event) if !draft.plan.spec.expects_return() => return Progress::Over(event),
            Ok(event) if node.is_ready() => return self.await_pods(state, &event),
            Ok(event) => (NodeStage::AwaitingReady, messages::not_ready(&event, &node.ready)),
            Err(awaited) if node.is_ready() => awaited,
            Err((stage, awaited)) => {
                (stage, format!("{}, and {awaited}", messages::node_not_ready(&node.ready)))
            }
        };
        (state.maintenance.ready_since, state.maintenance.well_since) = (None, None);
        Progress::Waiting(stage, None, awaited)
    }

    /// Runs the last Job when the node is back. Its failure also counts if the node has become unhealthy again.
    fn after_return(self, step: &mut Step, progress: Progress) -> Progress {
        let Self { draft, ctx, deadline, .. } = self;
        let is_back = matches!(progress, Progress::Over(_));
        let is_due = is_back || step.job(JobStep::AfterReturn).is_some();
        let unfinished = is_due
            .then(|| jobs::run(draft, ctx, step, JobStep::AfterReturn, deadline, is_back).err())
            .flatten();
        let unfinished = unfinished.filter(|job| is_back || matches!(job, Unfinished::Failed(_)));
        unfinished.map_or(progress, |job| behind(NodeStage::AfterReturnJob, job))
    }

    /// Counts the pods that a drain would remove from the node now. Returns their names, if there are any.
    fn arrived_pods(self, step: &mut Step) -> Option<Vec<String>> {
        let Self { draft, ctx, node, .. } = self;
        let mut pods = judge::pods_of(node, ctx, draft);
        pods.pods.retain(|judged| !step.jobs.iter().any(|job| jobs::owns(job, &judged.pod)));
        let names = pods.pods.iter().map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name));
        let names: Vec<String> = names.collect();
        // The plan does not evict them, so none of them waits.
        step.pods = Some(EvictablePods::counted(pods.numbers(ctx.memory)));
        (!names.is_empty()).then_some(names)
    }

    /// Returns the wait for load balancers to drop the node. It counts from when the node has the label for that.
    fn leaving_load_balancers(self, state: &mut NodeState) -> Option<Progress> {
        let Self { draft, ctx, node, .. } = self;
        let time = draft.plan.spec.leave_load_balancers().filter(|_| !node_patch::has_drained_label(node))?;
        if marks::missing(&draft.plan.spec, node).is_empty() {
            state.maintenance.excluded_since.get_or_insert_with(|| next_second(ctx.now));
        }
        let since = state.maintenance.excluded_since.as_ref();
        let until = since.map(|since| after(since.0, time));
        let waiting = || {
            Progress::Waiting(
                NodeStage::LeavingLoadBalancers,
                Some(NodeReason::LeavingLoadBalancers),
                messages::leaving_load_balancers(until),
            )
        };
        until.is_none_or(|until| ctx.is_before(until)).then(waiting)
    }

    /// Waits for the pods of a node that is Ready after its maintenance.
    fn await_pods(self, state: &mut NodeState, event: &str) -> Progress {
        let Self { draft, ctx, node, .. } = self;
        let spec = &draft.plan.spec;
        state.maintenance.ready_since.get_or_insert_with(|| next_second(ctx.now));
        if !spec.awaits_node_pods() {
            // The field may have been switched off to get past a pod.
            state.maintenance.node_pods.clear();
            state.maintenance.devices.clear();
        }
        let time = daemon_pods::settling(node, state);
        let Err(problem) = daemon_pods::check_stable(ctx, node, state, time) else {
            let ready = if spec.wait_for() == WaitFor::Release { "" } else { ", and the node is Ready" };
            return Progress::Over(format!("{event}{ready}"));
        };
        let may_uncordon = spec.then() == Some(Then::Uncordon) && !node.is_cordoned_by_others();
        if may_uncordon && matches!(problem, NotHealthy::NotReady(_)) && !state.maintenance.uncordoned_early {
            state.maintenance.uncordoned_early = is_needed_by_evicted_pods(draft, ctx, node);
        }
        let message =
            messages::awaiting_node_pods(event, &problem.describe(time), state.maintenance.uncordoned_early);
        Progress::Waiting(NodeStage::AwaitingNodePods, Some(NodeReason::AwaitingNodePods), message)
    }
}

/// Whether the plan has a Job for the maintenance that has not started.
fn is_job_to_come(draft: &PlanDraft<'_>, step: &Step) -> bool {
    let job = step.job(JobStep::Maintenance);
    draft.plan.spec.job(JobStep::Maintenance).is_some()
        && job.is_none_or(|job| job.phase == JobPhase::Pending)
}

/// Returns the progress of a node that cannot go on because of a Job.
fn behind(stage: NodeStage, job: Unfinished) -> Progress {
    match job {
        Unfinished::Waiting(why) => Progress::Waiting(stage, Some(NodeReason::AwaitingJob), why),
        Unfinished::Failed(why) => Progress::Failed(stage, why),
    }
}

/// Stores the boot ID, the kubelet version and the target of a standing plan, unless they are stored.
fn remember(spec: &DrainPlanSpec, state: &mut NodeState, node: &Node) {
    if let Some(target) = spec.target_version().filter(|_| spec.is_standing()) {
        state.maintenance.target_version.get_or_insert_with(|| target.to_string());
    }
    let known = |text: &Text| (!text.is_empty()).then(|| text.to_string());
    state.boot_id = state.boot_id.take().or_else(|| known(&node.boot_id));
    state.kubelet_version = state.kubelet_version.take().or_else(|| known(&node.kubelet_version));
}

/// The work that was done on a node, or else the stage in which the plan waits for it, each with a sentence.
type Work = Result<String, (NodeStage, String)>;

/// `is_complete`: the Job has said that its update needs no reboot and no upgrade.
fn work(draft: &PlanDraft<'_>, node: &Node, state: &NodeState, is_complete: bool) -> Work {
    let target = draft.plan.spec.target_version();
    match draft.plan.spec.wait_for() {
        WaitFor::Nothing if draft.plan.spec.has_maintenance() => Ok("maintained by Jobs".to_owned()),
        WaitFor::Nothing => Ok("the plan no longer waits for maintenance".to_owned()),
        WaitFor::Release => match node.annotations.get(names::RELEASE).map(AsRef::as_ref) {
            Some(plan) if plan == draft.name() => Ok("released".to_owned()),
            other => {
                Err((NodeStage::AwaitingRelease, messages::not_released(&node.name, draft.name(), other)))
            }
        },
        WaitFor::Deletion => {
            Err((NodeStage::AwaitingDeletion, "waits for the deletion of the Node object".to_owned()))
        }
        WaitFor::Reboot if state.has_rebooted(node) => Ok("rebooted".to_owned()),
        WaitFor::Reboot if is_complete => Ok("the Job needed no reboot".to_owned()),
        WaitFor::Reboot => Err((NodeStage::AwaitingReboot, messages::not_rebooted(&node.boot_id))),
        WaitFor::Upgrade if state.has_restarted(&draft.plan.spec, node) => Ok(messages::upgraded(
            state.kubelet_version.as_deref().unwrap_or_default(),
            &node.kubelet_version,
        )),
        WaitFor::Upgrade if is_complete && target.is_none() => Ok("the Job needed no upgrade".to_owned()),
        WaitFor::Upgrade => Err((
            NodeStage::AwaitingUpgrade,
            messages::not_upgraded(&node.kubelet_version, target, is_complete),
        )),
    }
}

/// Whether the replacement of an evicted pod finds no other node than this one. The node's own pods may need it, as they need DNS.
fn is_needed_by_evicted_pods(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let fits = |pod: &Pod| pod.placement.as_deref().cloned().unwrap_or_default().admits(node);
    let mut pods = draft.state.moved.keys().flat_map(|owner| ctx.cluster.pods_of(owner));
    pods.any(|pod| pod.finds_no_node() && !pod.terminating() && fits(pod))
}

/// Returns the next patch of a node in maintenance. Each relies on the status that is written.
fn next_change(draft: &PlanDraft<'_>, node: &Node, state: &NodeState, may_label: bool) -> Option<NodeChange> {
    let written = draft.written.nodes.get(&node.name).filter(|written| *written.uid == *node.uid)?;
    let since = state.started_at.or(state.drained_at).unwrap_or_default();
    let claim = || Claim::value(draft.name(), draft.uid(), draft.state.run, since, None);
    let is_claimed = Claim::on(node).is_some();
    let marks = marks::missing(&draft.plan.spec, node);
    if !is_claimed && written.maintenance.registered_again && !written.maintenance.uncordoned_early {
        Some(NodeChange::ClaimAgain { claim: claim() })
    } else if !marks.is_empty() || (!is_claimed && !may_label) {
        Some(NodeChange::AddMarks { claim: claim(), marks })
    } else if state.maintenance.uncordoned_early {
        let is_closed =
            node_patch::has_drained_label(node) || (node.cordon.ours && !node.is_cordoned_by_others());
        (written.maintenance.uncordoned_early && is_closed).then_some(NodeChange::UncordonEarly)
    } else {
        let has_label = node_patch::has_drained_label(node) && is_claimed;
        (may_label && !has_label).then(|| NodeChange::AnnounceMaintenance { claim: claim() })
    }
}
