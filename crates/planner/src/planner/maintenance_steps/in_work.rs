//! The step of a node that a plan waits for: its maintenance is `Empty`, `Requested` or `Returning`.
//!
//! The boot ID, the kubelet's version and the pods that stay are written to the status before the work is requested. So no reboot is
//! missed, even if the controller is down while the machine boots.

use std::borrow::Cow;

use drainplan_model::api::{DrainPlanSpec, JobStep, NodeStage, WaitFor};
use drainplan_model::cluster::Node;
use jiff::Timestamp;

use super::begun::{has_started_job, is_job_to_come};
use super::look::awaited_work::AwaitedWork;
use super::look::{self, return_check, vanished};
use super::subject::Subject;
use super::write;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::request::WorkRequest;
use crate::planner::messages;
use crate::planner::node_step::step::Step;
use crate::planner::node_step::transition::{Next, Wait};
use crate::planner::stored::marks::has_drained_label;
use crate::planner::stored::plan_state::NodeState;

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
    state.begin_maintenance();
    look::work::note_versions(spec, state, node);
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
    step.state.maintenance.ordered = find_request(&draft.plan.spec, ctx, step);

    let spec = &*as_requested(&draft.plan.spec, &step.state);
    let node = vanished::follow(spec, ctx, &step.name, &mut step.state);
    if let Some(node) = &node {
        look::deadline::extend(draft, spec, ctx, node, step);
    }
    let deadline = step.state.maintenance_deadline(&draft.plan.spec).unwrap_or(Timestamp::MAX);
    ctx.wake(deadline);
    let subject = node.as_deref().map(|node| Subject { draft, spec, ctx, node, deadline });
    let finding = match subject {
        Some(subject) => look::work::present(subject, step),
        None => look::work::absent(draft, spec, ctx, step, deadline),
    };

    let effect = step.state.see(finding.evidence, ctx.now);
    write::status::apply(spec, ctx, subject, step, effect, finding)
}

/// Returns the kind of work that the label or a Job has requested. The Node has the request before the status does, and can lose it
/// with its annotations. No edit of the plan takes back a reboot or an upgrade.
fn find_request(spec: &DrainPlanSpec, ctx: &Context<'_>, step: &Step) -> Option<WaitFor> {
    let known = step.state.maintenance.ordered;
    if step.state.has_requested_restart() {
        return known;
    }
    let named = ctx.cluster.node(&step.name);
    let node = named.filter(|node| *node.uid == *step.state.uid);
    // An edit has removed the work, and the old Node has taken its request along. But the machine has restarted, and may be broken.
    let is_back_unseen = node.is_none() && named.is_some_and(|new| step.state.has_rebooted(new));
    if is_back_unseen && known.is_none() && !spec.has_maintenance() {
        return Some(WaitFor::Reboot);
    }
    let stored = node
        .and_then(|node| WorkRequest::on(node))
        .filter(|request| !request.inherited && (!request.by_job || has_started_job(step)));
    // A Node that is gone may have had the label.
    let has_label = node.map_or(!is_job_to_come(spec, step), |node| has_drained_label(node));
    if let Some(request) = &stored
        && request.kind.restarts()
    {
        Some(request.kind)
    } else if stored.is_some() || known.is_some() || has_label || has_started_job(step) {
        Some(work_of(spec))
    } else {
        None
    }
}

/// Returns the spec with the `waitFor` that the node's request has.
fn as_requested<'s>(spec: &'s DrainPlanSpec, state: &NodeState) -> Cow<'s, DrainPlanSpec> {
    let mut spec = Cow::Borrowed(spec);
    let kind = state.maintenance.ordered.unwrap_or(work_of(&spec));
    if kind != spec.wait_for() {
        spec.to_mut().after_drain.get_or_insert_default().wait_for = Some(kind);
    }
    spec
}

/// Returns the work for a node that the plan has drained itself. That is no replacement, even if the spec was edited since.
fn work_of(spec: &DrainPlanSpec) -> WaitFor {
    if spec.method().evicts { spec.wait_for() } else { WaitFor::Deletion }
}
