//! Nodes in maintenance: empty, and waiting for a reboot, an upgrade, a release or their deletion.
//!
//! The boot ID, the kubelet's version and the pods that stay are written to the status before the label announces the maintenance.
//! So no reboot is missed. The maintenance is over when the node can do its work again: see [`staying_pods`].
//!
//! A cordon does not keep every pod away. A node on which pods have arrived is not announced. If it is announced already, its
//! maintenance may have begun and goes on; the status names the pods.

use jiff::Timestamp;

use super::jobs::{self, Unfinished};
use super::vanished;
use crate::api::{JobPhase, JobStep, NodePhase, NodeReason, Then, WaitFor, after, names};
use crate::cluster::{Node, Pod, Text};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::hold::{Hold, Moment};
use crate::planner::pods::daemon_pods::{self, NotHealthy};
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::pods::judge;
use crate::planner::request::NodeChange;
use crate::planner::state::claims::Claim;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::seconds::next_second;
use crate::planner::state::{marks, node_patch};
use crate::planner::{gates, messages};

/// The progress of maintenance, with a sentence.
enum Progress {
    Over(String),
    Waiting(Option<NodeReason>, String),
    /// A Job has failed.
    Failed(String),
}

/// Ends the drain of an empty node: the node is done, or its maintenance begins.
pub fn begin(draft: &PlanDraft<'_>, ctx: &mut Context<'_>, node: &Node, state: &mut NodeState) {
    let spec = &draft.plan.spec;
    state.drained_at = Some(ctx.now);
    if !spec.has_maintenance() {
        state.end(NodePhase::Done, None, ctx.now);
        return;
    }
    state.phase = NodePhase::Maintenance;
    ctx.in_maintenance.insert(node.name.clone());
    remember(state, node);
    state.maintenance.node_pods = daemon_pods::record(spec, ctx.cluster, node);
    let awaited = match spec.leave_load_balancers() {
        Some(_) => messages::leaving_load_balancers(None),
        None if spec.job(JobStep::Maintenance).is_some() => {
            format!("waits for its Job ({})", JobStep::Maintenance)
        }
        None => work(draft, node, state).unwrap_or_else(|awaited| awaited),
    };
    state.message = Some(messages::in_maintenance(&awaited, draft.maintenance_deadline(state)));
}

/// Advances a node in maintenance. Returns false if the plan gives up the node.
pub fn step(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, name: &Text, state: &mut NodeState) -> bool {
    let now = ctx.now;
    // `drained_at` is missing only if the status was unreadable. The timeout then starts now.
    state.drained_at.get_or_insert(now);
    let deadline = draft.maintenance_deadline(state).unwrap_or(Timestamp::MAX);
    let node = vanished::follow(&draft.plan.spec, ctx, name, state);
    let progress = match &node {
        Some(node) if is_given_up(draft, node, state) => return false,
        Some(node) => advance(draft, ctx, node, state, deadline),
        None if vanished::end(draft, ctx, name, state) => return true,
        None => {
            Progress::Waiting(Some(NodeReason::NodeGone), messages::awaiting_return(&draft.plan.spec.nodes))
        }
    };
    match progress {
        Progress::Over(why) => {
            state.end(NodePhase::Done, None, now);
            state.message = Some(why);
        }
        Progress::Failed(why) => fail_by_job(draft, name, state, &why, now),
        Progress::Waiting(_, awaited)
            if now >= deadline && is_job_unfinished(draft, name, node.as_deref(), state) =>
        {
            let timeout = draft.plan.spec.maintenance_timeout();
            fail_by_job(
                draft,
                name,
                state,
                &messages::maintenance_timed_out(&timeout, name, false, &awaited),
                now,
            );
        }
        Progress::Waiting(_, awaited) if now >= deadline => {
            let is_broken = |node: &Node| {
                let time = daemon_pods::settling(node, state);
                daemon_pods::check_stable(ctx, node, state, time).is_err()
            };
            state.maintenance.left_cordoned = node.as_deref().is_some_and(is_broken);
            let (timeout, stays) = (draft.plan.spec.maintenance_timeout(), state.maintenance.left_cordoned);
            let message = messages::maintenance_timed_out(&timeout, name, stays, &awaited);
            state.fail(NodeReason::MaintenanceTimedOut, message, now);
        }
        Progress::Waiting(reason, awaited) => {
            ctx.wake(deadline);
            state.message = Some(messages::in_maintenance(&awaited, draft.maintenance_deadline(state)));
            state.reason = reason.map(|reason| reason.to_string());
        }
    }
    true
}

/// Fails a node because of a Job. If that has begun, the node stays cordoned: it may be Ready and still not in order.
fn fail_by_job(draft: &PlanDraft<'_>, name: &str, state: &mut NodeState, why: &str, now: Timestamp) {
    let stays = jobs::is_in_doubt(&draft.state.jobs, name);
    state.maintenance.left_cordoned = stays;
    state.fail(NodeReason::MaintenanceJobFailed, messages::maintenance_job_failed(name, why, stays), now);
}

/// Whether a Job has begun or is due, and has not succeeded. One that the reboot has cut off has.
fn is_job_unfinished(draft: &PlanDraft<'_>, name: &str, node: Option<&Node>, state: &NodeState) -> bool {
    let has_rebooted = node.is_none_or(|node| state.has_rebooted(node));
    let mut jobs = draft.state.jobs.iter().filter(|job| job.node == name);
    jobs.any(|job| !job.phase.has_ended() || (job.phase == JobPhase::Interrupted && !has_rebooted))
}

/// Runs the Job that does the maintenance. It starts when the node is empty and has its marks.
fn maintenance_job(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
    (deadline, is_free): (Timestamp, bool),
) -> Result<(), Unfinished> {
    let is_marked = Claim::on(node).is_some() && marks::missing(&draft.plan.spec, node).is_empty();
    // Another member may have failed while the Job waited.
    let at_risk = is_job_to_come(draft, node).then(|| gates::hold(draft, ctx, node, Moment::Job)).flatten();
    let may_start =
        is_free && is_marked && node.unschedulable && !draft.plan.spec.suspend && at_risk.is_none();
    let result = jobs::run(draft, ctx, (&node.name, JobStep::Maintenance), deadline, may_start);
    let job = jobs::find(&draft.state.jobs, &node.name, JobStep::Maintenance);
    if job.is_some_and(|job| job.phase == JobPhase::Interrupted) && state.has_rebooted(node) {
        return Ok(());
    }
    let is_pending = job.is_some_and(|job| job.phase == JobPhase::Pending);
    result.map_err(|unfinished| match unfinished {
        Unfinished::Waiting(why) if !node.unschedulable => {
            Unfinished::Waiting(messages::uncordoned_for_job(&node.name, &why))
        }
        Unfinished::Waiting(why) if is_pending && draft.plan.spec.suspend => {
            Unfinished::Waiting(format!("{why}: the plan is suspended"))
        }
        Unfinished::Waiting(why) if let Some(Hold { message: risk, .. }) = at_risk => {
            Unfinished::Waiting(format!("{why}: {risk}"))
        }
        other => other,
    })
}

/// Whether the plan has a Job for the maintenance that has not started.
fn is_job_to_come(draft: &PlanDraft<'_>, node: &Node) -> bool {
    let job = jobs::find(&draft.state.jobs, &node.name, JobStep::Maintenance);
    draft.plan.spec.job(JobStep::Maintenance).is_some()
        && job.is_none_or(|job| job.phase == JobPhase::Pending)
}

/// Returns the progress of a node that cannot go on because of a Job.
fn behind(job: Unfinished) -> Progress {
    match job {
        Unfinished::Waiting(why) => Progress::Waiting(Some(NodeReason::AwaitingJob), why),
        Unfinished::Failed(why) => Progress::Failed(why),
    }
}

/// Whether another plan has claimed the node, or this plan no longer selects it.
///
/// The maintenance itself may change the labels that a selector matches. So a node on which it has visibly begun keeps its slot.
fn is_given_up(draft: &PlanDraft<'_>, node: &Node, state: &NodeState) -> bool {
    let spec = &draft.plan.spec;
    let has_job =
        jobs::find(&draft.state.jobs, &node.name, JobStep::Maintenance).is_some_and(|job| job.uid.is_some());
    let has_begun = || {
        let is_done = spec.wait_for() != WaitFor::Nothing && work(draft, node, state).is_ok();
        is_done || !node.is_ready() || state.maintenance.registered_again
    };
    let is_selected = draft.selection.contains(&node.name)
        || spec.nodes.names.iter().any(|name| **name == *node.name)
        || (spec.nodes.selector.is_some() && (has_job || (spec.expects_return() && has_begun())));
    !is_selected || Claim::on(node).is_some_and(|claim| claim.uid != draft.uid())
}

/// Finds out what a node waits for, and patches it if it goes on waiting.
fn advance(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    deadline: Timestamp,
) -> Progress {
    if is_job_to_come(draft, node) {
        // A reboot or an upgrade before the Job is not the one that the plan waits for.
        (state.boot_id, state.kubelet_version) = (None, None);
    }
    remember(state, node);
    let arrived = if state.maintenance.uncordoned_early { None } else { arrived_pods(draft, ctx, node) };
    let work = work(draft, node, state);
    let leaving = if work.is_err() { leaving_load_balancers(draft, ctx, node, state) } else { None };
    // A machine that has registered again after its maintenance must not get another one.
    let is_repeated = work.is_ok() && state.maintenance.registered_again;
    let job = maintenance_job(draft, ctx, node, state, (deadline, leaving.is_none() && arrived.is_none()));
    // The label calls other programs. They must not interrupt the Job, nor repeat its work.
    let has_job = jobs::find(&draft.state.jobs, &node.name, JobStep::Maintenance).is_some();
    let is_left_to_others =
        draft.plan.spec.wait_for() != WaitFor::Nothing && (!has_job || (job.is_ok() && work.is_err()));
    let may_announce = is_left_to_others
        && leaving.is_none()
        && !is_repeated
        && (arrived.is_none() || node_patch::has_drained_label(node));
    let progress = match work {
        _ if let Err(unfinished) = job => leaving.unwrap_or(behind(unfinished)),
        Ok(event) if !draft.plan.spec.expects_return() => Progress::Over(event),
        Ok(event) if node.is_ready() => await_pods(draft, ctx, node, state, &event),
        not_back => {
            (state.maintenance.ready_since, state.maintenance.well_since) = (None, None);
            let awaited = match not_back {
                Ok(event) => messages::not_ready(&event, &node.ready),
                Err(awaited) if node.is_ready() => awaited,
                Err(awaited) => format!("{}, and {awaited}", messages::node_not_ready(&node.ready)),
            };
            leaving.unwrap_or(Progress::Waiting(None, awaited))
        }
    };
    let is_back = matches!(progress, Progress::Over(_));
    let is_tested = is_back || jobs::find(&draft.state.jobs, &node.name, JobStep::AfterReturn).is_some();
    let test =
        is_tested.then(|| jobs::run(draft, ctx, (&node.name, JobStep::AfterReturn), deadline, is_back));
    let progress = match test {
        Some(Err(unfinished)) if is_back || matches!(unfinished, Unfinished::Failed(_)) => behind(unfinished),
        _ => progress,
    };
    let Progress::Waiting(reason, awaited) = progress else { return progress };
    let may_announce = may_announce && (!is_tested || node_patch::has_drained_label(node));
    if ctx.now < deadline
        && let Some(change) = next_change(draft, node, state, may_announce)
    {
        draft.patch_node(node, change);
    }
    let is_uncordoned = !node.unschedulable && reason == Some(NodeReason::AwaitingJob);
    match arrived.filter(|_| reason != Some(NodeReason::AwaitingNodePods) && !is_uncordoned) {
        Some(pods) => {
            let has_begun = node_patch::has_drained_label(node) || (has_job && !is_job_to_come(draft, node));
            let message = messages::pods_arrived(&pods, has_begun, &awaited);
            Progress::Waiting(Some(NodeReason::PodsArrived), message)
        }
        None => Progress::Waiting(reason, awaited),
    }
}

/// Counts the pods that a drain would remove from the node now. Returns their names, if there are any.
fn arrived_pods(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Vec<String>> {
    let mut pods = judge::pods_of(node, ctx, draft);
    pods.pods.retain(|judged| !jobs::has_pod(draft, &node.name, &judged.pod));
    let names = pods.pods.iter().map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name));
    let names: Vec<String> = names.collect();
    // The plan does not evict them, so none of them waits.
    draft.pods.insert(node.name.clone(), EvictablePods::counted(pods.numbers(ctx.memory)));
    (!names.is_empty()).then_some(names)
}

/// Stores the boot ID and the kubelet version, unless they are stored.
fn remember(state: &mut NodeState, node: &Node) {
    let known = |text: &Text| (!text.is_empty()).then(|| text.to_string());
    state.boot_id = state.boot_id.take().or_else(|| known(&node.boot_id));
    state.kubelet_version = state.kubelet_version.take().or_else(|| known(&node.kubelet_version));
}

/// Returns the work that was done on the node, or else what the plan waits for.
fn work(draft: &PlanDraft<'_>, node: &Node, state: &NodeState) -> Result<String, String> {
    match draft.plan.spec.wait_for() {
        WaitFor::Nothing if draft.plan.spec.has_maintenance() => Ok("maintained by Jobs".to_owned()),
        WaitFor::Nothing => Ok("the plan no longer waits for maintenance".to_owned()),
        WaitFor::Release => match node.annotations.get(names::RELEASE).map(AsRef::as_ref) {
            Some(plan) if plan == draft.name() => Ok("released".to_owned()),
            other => Err(messages::not_released(&node.name, draft.name(), other)),
        },
        WaitFor::Deletion => Err("waits for the deletion of the Node object".to_owned()),
        WaitFor::Reboot if state.has_rebooted(node) => Ok("rebooted".to_owned()),
        WaitFor::Reboot => Err(messages::not_rebooted(&node.boot_id)),
        WaitFor::Upgrade if state.was_upgraded(node) => Ok(messages::upgraded(
            state.kubelet_version.as_deref().unwrap_or_default(),
            &node.kubelet_version,
        )),
        WaitFor::Upgrade => Err(messages::not_upgraded(&node.kubelet_version)),
    }
}

/// Returns the wait for load balancers to drop the node. It counts from when the node has the label for that.
fn leaving_load_balancers(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
) -> Option<Progress> {
    let time = draft.plan.spec.leave_load_balancers().filter(|_| !node_patch::has_drained_label(node))?;
    if marks::missing(&draft.plan.spec, node).is_empty() {
        state.maintenance.excluded_since.get_or_insert_with(|| next_second(ctx.now));
    }
    let since = state.maintenance.excluded_since.as_ref();
    let until = since.map(|since| after(since.0, time));
    ctx.wake(until.unwrap_or_default());
    let waiting =
        || Progress::Waiting(Some(NodeReason::LeavingLoadBalancers), messages::leaving_load_balancers(until));
    until.is_none_or(|until| ctx.now < until).then(waiting)
}

/// Waits for the pods of a node that is Ready after its maintenance.
fn await_pods(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    event: &str,
) -> Progress {
    let spec = &draft.plan.spec;
    state.maintenance.ready_since.get_or_insert_with(|| next_second(ctx.now));
    if !spec.awaits_node_pods() {
        // The field may have been switched off to get past a pod.
        state.maintenance.node_pods.clear();
    }
    let time = daemon_pods::settling(node, state);
    let Err(problem) = daemon_pods::check_stable(ctx, node, state, time) else {
        let is_released = spec.wait_for() == WaitFor::Release;
        return Progress::Over(if is_released {
            event.to_owned()
        } else {
            format!("{event}, and the node is Ready")
        });
    };
    let may_uncordon = spec.then() == Some(Then::Uncordon) && !node.is_cordoned_by_others();
    if may_uncordon && matches!(problem, NotHealthy::NotReady(_)) && !state.maintenance.uncordoned_early {
        state.maintenance.uncordoned_early = is_needed_by_evicted_pods(draft, ctx, node);
    }
    let message =
        messages::awaiting_node_pods(event, &problem.describe(time), state.maintenance.uncordoned_early);
    Progress::Waiting(Some(NodeReason::AwaitingNodePods), message)
}

/// Whether the replacement of an evicted pod finds no other node than this one. The node's own pods may need it, as they need DNS.
fn is_needed_by_evicted_pods(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let fits = |pod: &Pod| pod.placement.as_deref().cloned().unwrap_or_default().admits(node);
    let mut pods = draft.state.moved.keys().flat_map(|owner| ctx.cluster.pods_of(owner));
    pods.any(|pod| pod.finds_no_node() && !pod.terminating() && fits(pod))
}

/// Returns the next patch of a node in maintenance. Each relies on the status that is written.
fn next_change(
    draft: &PlanDraft<'_>,
    node: &Node,
    state: &NodeState,
    may_announce: bool,
) -> Option<NodeChange> {
    let written = draft.written.nodes.get(&node.name).filter(|written| *written.uid == *node.uid)?;
    let since = state.started_at.or(state.drained_at).unwrap_or_default();
    let claim = || Claim::value(draft.name(), draft.uid(), draft.state.run, since, None);
    let is_claimed = Claim::on(node).is_some();
    let marks = marks::missing(&draft.plan.spec, node);
    if !is_claimed && written.maintenance.registered_again && !written.maintenance.uncordoned_early {
        Some(NodeChange::ClaimAgain { claim: claim() })
    } else if !marks.is_empty() || (!is_claimed && !may_announce) {
        Some(NodeChange::AddMarks { claim: claim(), marks })
    } else if state.maintenance.uncordoned_early {
        let is_closed =
            node_patch::has_drained_label(node) || (node.cordon.ours && !node.is_cordoned_by_others());
        (written.maintenance.uncordoned_early && is_closed).then_some(NodeChange::UncordonEarly)
    } else {
        let is_announced = node_patch::has_drained_label(node) && is_claimed;
        (may_announce && !is_announced).then(|| NodeChange::AnnounceMaintenance { claim: claim() })
    }
}
