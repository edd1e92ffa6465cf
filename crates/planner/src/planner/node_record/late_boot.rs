//! Any boot ends a request for a reboot, also one that the plan has given up during a pause. The node is then checked and watched.

use jiff::SignedDuration;

use super::{watch, work};
use crate::api::{DrainPlanSpec, JobStep, WaitFor, after, names};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::has_changed;
use crate::planner::stored::record::{NodeRecord, Versions, WorkResult, short};
use crate::planner::stored::seconds::as_stored;

/// For so long the node stays cordoned although it looks healthy. Its pods may still show their status from before the boot.
const CHECK: SignedDuration = SignedDuration::from_mins(1);

/// Begins the watch of a node that has booted after its plan had left it unfinished. Returns whether it is such a node.
pub fn notice(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) -> bool {
    let Some(known) = keepers::unfinished_by(node)
        .filter(|plan| *plan == record.plan)
        .and_then(|plan| ctx.plan_named(plan))
    else {
        return false;
    };
    let spec = &known.plan.spec;
    let has_job =
        [JobStep::Maintenance, JobStep::AfterReturn].into_iter().any(|step| spec.job(step).is_some());
    let is_open = record.kind == Some(WaitFor::Reboot) && record.result == Some(WorkResult::Unfinished);
    if !is_open
        || has_job
        || record.failure.is_some()
        || !has_booted(spec, node, record)
        || fault_on(spec, node).is_some()
    {
        return false;
    }
    if record.watch().is_none_or(|watch| watch.last_boot.is_none()) {
        record.finished_at = Some(as_stored(ctx.now).0);
        record.after = Some(Versions::of(node));
        work::watch_for(ctx, node, record, watch::AFTER_RESTART);
        work::expect_no_boot(node, record);
    }
    true
}

/// Returns the record with which such a node goes back into service, once it has stayed healthy.
pub fn passed(ctx: &Context<'_>, record: &NodeRecord) -> Option<NodeRecord> {
    let watch = record.watch().filter(|watch| watch.unhealthy_since.is_none())?;
    let until = after(watch.recovered_at.max(record.finished_at)?, CHECK);
    (!ctx.is_before(until)).then(|| NodeRecord { result: Some(WorkResult::Succeeded), ..record.clone() })
}

fn has_booted(spec: &DrainPlanSpec, node: &Node, record: &NodeRecord) -> bool {
    if record.boot_id.is_some() {
        return has_changed(record.boot_id.as_deref(), &short(&node.boot_id));
    }
    // The record of an earlier release has no boot ID.
    let has_lost_label = spec.reboots_if_required() && node.labels.get(names::REBOOT_REQUIRED).is_none();
    let has_new_kernel = has_changed(Some(&record.before.kernel), &short(&node.kernel_version));
    (has_lost_label || has_new_kernel) && !keepers::is_about_to_reboot(node)
}
