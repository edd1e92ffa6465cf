//! Has the work on a machine begun? Only the reboot component and Jobs record their start, so each answer errs on the side that is safe
//! for its purpose.
//!
//! Say a user's tool has read the label, and the node has become NotReady. Then the node is not [`is_untouched`], so the plan does not
//! withdraw its request. The work [`must_not_be_repeated`], so the node gets no second label. But no start [`is_recorded`], so a person
//! who uncordons the node after a reboot that never came has cancelled the maintenance.

use drainplan_model::api::{DrainPlanSpec, JobPhase, JobStatus, JobStep, WaitFor, names};
use drainplan_model::cluster::Node;

use super::look::awaited_work::AwaitedWork;
use crate::planner::agent::has_component;
use crate::planner::context::Context;
use crate::planner::health::comparison::faults;
use crate::planner::maintenance::marks::is_about_to_reboot;
use crate::planner::maintenance::request::{self, WorkRequest};
use crate::planner::node_step::step::Step;
use crate::planner::stored::marks::has_drained_label;
use crate::planner::stored::plan_state::NodeState;

/// Whether the plan has a Job for the maintenance that has not started.
pub fn is_job_to_come(spec: &DrainPlanSpec, step: &Step) -> bool {
    spec.job(JobStep::Maintenance).is_some()
        && step.job(JobStep::Maintenance).is_none_or(|job| job.phase == JobPhase::Pending)
}

/// Whether the Job for the maintenance has been started.
pub fn has_started_job(step: &Step) -> bool {
    step.job(JobStep::Maintenance).is_some_and(|job| job.uid.is_some())
}

/// Whether nothing shows any work on the machine. Only then may a plan withdraw its request.
pub fn is_untouched(node: &Node, step: &Step) -> bool {
    node.is_ready()
        && request::begun_in_boot(node).is_none()
        && !step.state.has_any_restart(node)
        && !step.jobs.iter().any(JobStatus::may_change_machine)
}

/// Whether a Job or the reboot component has recorded its start. An uncordon does not cancel such work.
pub fn is_recorded(node: &Node, step: &Step) -> bool {
    has_started_job(step) || request::begun_in_boot(node).is_some()
}

/// Whether a tool or a Job could have begun. Pods that arrive then may be its own.
pub fn is_possible(node: &Node, step: &Step) -> bool {
    has_drained_label(node) || has_started_job(step)
}

/// Whether a second label could make a tool repeat its work.
pub fn must_not_be_repeated(node: &Node, step: &Step) -> bool {
    (step.state.has_requested_restart() && !node.is_ready()) || step.job(JobStep::AfterReturn).is_some()
}

/// Whether the work may have changed the labels by which the plan has selected the node.
pub fn may_have_changed_labels(plan: &str, spec: &DrainPlanSpec, node: &Node, step: &Step) -> bool {
    let is_done = spec.wait_for() != WaitFor::Nothing
        && AwaitedWork::on(plan, spec, node, &step.state, false).is_done();
    let shows_work = is_done || !node.is_ready() || step.state.maintenance.registered_again;
    has_started_job(step) || (spec.expects_return() && shows_work)
}

/// Whether the Node itself shows the work. From then on, the watch of earlier work no longer judges its health.
pub fn shows_on_node(node: &Node, state: &NodeState) -> bool {
    request::begun_in_boot(node).is_some() || !node.is_ready() || state.has_any_restart(node)
}

/// Whether the reboot component proves that a request for a reboot has had no effect. It records its start under the claim, and only
/// while the node has its label. A user's tool records nothing.
pub fn is_ruled_out(ctx: &Context<'_>, node: &Node, request: &WorkRequest) -> bool {
    request.kind == WaitFor::Reboot
        && !request.by_job
        && request.boot_id.as_deref() == Some(&*node.boot_id)
        && has_idle_component(ctx, node)
}

/// Whether a node has the reboot component, which has not asked for a reboot, and nothing is wrong with the machine.
pub fn has_idle_component(ctx: &Context<'_>, node: &Node) -> bool {
    node.annotations.contains_key(names::REBOOT_AGENT)
        && has_component(ctx.cluster, node)
        && request::begun_in_boot(node).is_none()
        && !is_about_to_reboot(node)
        && node.is_ready()
        && faults(ctx.all_plans(), node).is_empty()
}
