//! A boot can also end a request for a reboot that the plan has given up during a pause. The node is then checked and watched.

use drainplan_model::api::{DrainPlanSpec, JobStep, WaitFor, after, names};
use drainplan_model::cluster::Node;
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::maintenance::marks::{is_about_to_reboot, unfinished_by};
use crate::planner::maintenance::next::Evidence;
use crate::planner::maintenance::record::{NodeRecord, WorkResult, short};
use crate::planner::maintenance_steps::begun;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::plan_state::has_changed;

/// For so long the node stays cordoned although it looks healthy. Its pods may still show their status from before the boot.
const CHECK: SignedDuration = SignedDuration::from_mins(1);

/// Whether an unfinished node has had the reboot that its plan had requested.
pub fn has_come(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> bool {
    awaiting_plan(ctx, node, record).is_some_and(|spec| has_booted(spec, node, record))
}

/// Whether that reboot will never come.
pub fn is_ruled_out(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> bool {
    awaiting_plan(ctx, node, record).is_some()
        && record.boot_id == Some(short(&node.boot_id))
        && record.unhealthy_since().is_none()
        && begun::has_idle_component(ctx, node)
}

/// Returns the plan that has given up its request for the reboot of a node. A plan with Jobs, or a fault, needs more than a reboot.
fn awaiting_plan<'a>(ctx: &Context<'a>, node: &Node, record: &NodeRecord) -> Option<&'a DrainPlanSpec> {
    let spec = &ctx.plan_named(unfinished_by(node).filter(|plan| *plan == record.plan)?)?.plan.spec;
    let has_job =
        [JobStep::Maintenance, JobStep::AfterReturn].into_iter().any(|step| spec.job(step).is_some());
    let is_open = record.kind == Some(WaitFor::Reboot) && record.result == Some(WorkResult::Unfinished);
    (is_open && !has_job && fault_on(spec, node).is_none()).then_some(spec)
}

/// Whether the watch of such a node knows of that boot.
pub fn is_watched(record: &NodeRecord) -> bool {
    record.watch.as_ref().is_some_and(|watch| watch.last_boot.is_some())
}

/// Returns until when such a node is checked, if it is healthy.
pub fn check(ctx: &Context<'_>, record: &NodeRecord) -> Option<Evidence> {
    let watch = record.watch.as_ref().filter(|watch| watch.unhealthy_since.is_none())?;
    let until = after(watch.recovered_at.max(record.finished_at)?, CHECK);
    ctx.wake(until);
    Some(Evidence::Checked { until })
}

fn has_booted(spec: &DrainPlanSpec, node: &Node, record: &NodeRecord) -> bool {
    if record.boot_id.is_some() {
        return has_changed(record.boot_id.as_deref(), &short(&node.boot_id));
    }
    // Without a boot ID in the record, other signs have to show the boot.
    let has_lost_label = spec.reboots_if_required() && node.labels.get(names::REBOOT_REQUIRED).is_none();
    let has_new_kernel = has_changed(Some(&record.before.kernel), &short(&node.kernel_version));
    (has_lost_label || has_new_kernel) && !is_about_to_reboot(node)
}
