//! A deadline that has passed while no controller was looking says nothing against a healthy machine.

use drainplan_model::api::{DrainPlanSpec, WaitFor};
use drainplan_model::cluster::Node;
use jiff::SignedDuration;

use super::awaited_work::AwaitedWork;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::Health;
use crate::planner::maintenance::request;
use crate::planner::maintenance_steps::begun::has_started_job;
use crate::planner::needs::selection::fault_on;
use crate::planner::node_step::step::Step;
use crate::planner::stored::marks::has_drained_label;

/// A controller that runs decides within this time after a deadline.
const LATE: SignedDuration = SignedDuration::from_secs(5);
/// A node that the controller has seen Ready for less has had no time to settle.
const JUST_SEEN: SignedDuration = SignedDuration::from_secs(30);

/// Gives a node its time once more if it is healthy at its deadline, and no controller has looked in time.
pub fn extend(draft: &PlanDraft<'_>, spec: &DrainPlanSpec, ctx: &Context<'_>, node: &Node, step: &mut Step) {
    let Some(deadline) = step.state.maintenance_deadline(&draft.plan.spec).filter(|at| *at <= ctx.now) else {
        return;
    };
    let is_late = ctx.now.duration_since(deadline) > LATE;
    let stored = &step.state.maintenance;
    let has_open_job = step.jobs.iter().any(|job| job.uid.is_some() && !job.phase.has_ended());
    let was_extended = stored.resumed_at.is_some() && ctx.now.duration_since(deadline) <= JUST_SEEN;
    if was_extended || !spec.expects_return() || (has_open_job && !is_late) {
        return;
    }
    let is_excused = if stored.ordered.is_none() {
        is_late && node.unschedulable && !spec.suspend
    } else if AwaitedWork::on(draft.name(), spec, node, &step.state, false).is_done() {
        let is_just_seen =
            stored.ready_since.as_ref().is_none_or(|at| ctx.now.duration_since(at.0) < JUST_SEEN);
        (is_late || is_just_seen) && fault_on(spec, node).is_none()
    } else {
        is_late && was_reboot_held(draft, spec, node, step)
    };
    // A reboot that was held may have begun only now, so the node may be down.
    let health = Health::of(ctx, node, &step.state.baseline());
    let is_healthy = health.is_good() || (is_late && health.lacks_only_pods_since(deadline, ctx.now));
    if is_excused && (is_healthy || request::is_rebooting(node)) {
        step.state.restart_clock(ctx.now);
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
        && request::begun_in_boot(node).is_none();
    let mut listed = draft.plan.status.iter().flat_map(|status| &status.nodes);
    let lists_pods = listed.any(|listed| *listed.name == *node.name && listed.pods_left > 0);
    draft.known.has_new_spec() || (is_due && (lists_pods || !has_drained_label(node)))
}
