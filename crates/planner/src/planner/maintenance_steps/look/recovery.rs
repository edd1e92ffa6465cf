//! The evidence about a node that has failed: is it healthy, has its work come late, and has a retry taken it?

use drainplan_model::api::{DrainPlan, DrainPlanSpec, NodeReason, WaitFor, after};
use drainplan_model::cluster::Node;
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::gates::earlier_jobs;
use crate::planner::health::comparison::{Health, faults, is_healthy};
use crate::planner::maintenance::marks::is_about_to_reboot;
use crate::planner::maintenance::next::Evidence;
use crate::planner::maintenance::record::{Failure, FailureKind, NodeRecord, QUIET, Reach, Versions, short};
use crate::planner::needs::claimant::Claimant;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::has_changed;
use crate::planner::stored::seconds::as_stored;

/// Looks at the health of a failed node under its cordon. `author` is the spec of the plan that has failed.
pub fn under_cordon(
    ctx: &Context<'_>,
    author: Option<&DrainPlanSpec>,
    node: &Node,
    failure: &Failure,
) -> Evidence {
    let Some(spec) = author else { return Evidence::NotRecovering };
    let ends_by_itself = failure.may_end_by_itself(author) && failure.work_done;
    if !ends_by_itself && !failure.ends_by_waiting(spec) {
        return Evidence::NotRecovering;
    }
    let mut baseline = failure.baseline.clone();
    if spec.ignores_node_pods() {
        baseline.ignore_pods();
    }
    Health::of(ctx, node, &baseline)
        .stable(failure.stable, ctx.now)
        .map_or(Evidence::NotRecovering, Evidence::Well)
}

/// Returns when a node that is well could return to service without a person.
pub fn chance_to_recover(
    ctx: &Context<'_>,
    author: &DrainPlanSpec,
    node: &Node,
    failure: &Failure,
) -> Option<Evidence> {
    if !failure.may_end_by_itself(Some(author)) || !failure.work_done {
        return None;
    }
    let at = failure.recovers_at()?;
    ctx.wake(at);
    if is_about_to_reboot(node) {
        return None;
    }
    let is_accepted_with_fault =
        failure.kind == FailureKind::Accepted && !faults(ctx.all_plans(), node).is_empty();
    Some(Evidence::MayRecover { at, has_fault: fault_on(author, node).is_some() || is_accepted_with_fault })
}

/// Looks at a failed node that is in service again.
pub fn in_service(ctx: &Context<'_>, node: &Node, record: &NodeRecord, is_healthy: bool) -> Option<Evidence> {
    let failure = record.failure.as_ref().filter(|failure| !failure.needs_cordon())?;
    if record.needs_acceptance(node) && failure.stops != Reach::NoPlan {
        return Some(Evidence::MayLackUpdate);
    }
    if !is_healthy {
        return Some(Evidence::Trial { since: None, until: Timestamp::MAX });
    }
    let since = failure.healthy_since.unwrap_or(as_stored(ctx.now).0);
    let until = after(since, QUIET);
    ctx.wake(until);
    Some(Evidence::Trial { since: Some(since), until })
}

/// Returns the retry that has just found a failed node healthy, with no work to do.
pub fn successful_retry<'a>(ctx: &Context<'a>, node: &Node, failure: &Failure) -> Option<&'a DrainPlan> {
    finished_retries(ctx, node).find(|retry| is_ready_for(ctx, retry, node, failure))
}

/// Whether a retry has just found a node healthy that has stayed in service after an unrequested boot.
pub fn is_retried_in_service(ctx: &Context<'_>, node: &Node, record: &NodeRecord) -> bool {
    record.watch.as_ref().is_some_and(|watch| watch.undone)
        && finished_retries(ctx, node).any(|retry| is_well_in_service(ctx, retry, node, record))
}

/// Whether a plan is a retry of a watched node that holds plans, and the node is healthy with its update.
pub fn is_well_in_service(ctx: &Context<'_>, retry: &DrainPlan, node: &Node, record: &NodeRecord) -> bool {
    let since = record.unhealthy_since();
    since.is_some_and(|since| Claimant { plan: retry, node }.is_retry_after(since))
        && !keepers::is_left(node)
        && !record.went_back(node)
        && is_healthy(ctx, &retry.spec, node, record.baseline.clone())
}

/// Whether a retry that a person has created since a time is still to take a node.
pub fn awaits_retry(ctx: &Context<'_>, node: &Node, since: Timestamp) -> bool {
    ctx.plans.iter().any(|known| {
        known.state.finished.is_none()
            && known.state.node(&node.name).is_none()
            && Claimant { plan: &known.plan, node }.is_retry_after(since)
    })
}

/// Notes work that comes after its deadline, and signs that somebody has undone the update.
pub fn note_machine(spec: Option<&DrainPlanSpec>, node: &Node, record: &mut NodeRecord) {
    let is_rolled_back = record.is_rolled_back(node);
    let Some(failure) = record.failure.as_mut().filter(|failure| failure.kind != FailureKind::Unknown) else {
        return;
    };
    let boot = short(&node.boot_id);
    let has_booted = has_changed(Some(&failure.boot_id), &boot);
    let now = Versions::of(node);
    let was_done = failure.work_done;
    let is_undone = if was_done {
        has_booted || is_rolled_back
    } else {
        let target = spec.and_then(DrainPlanSpec::target_version);
        failure.work_done = match record.kind {
            Some(WaitFor::Reboot) => has_booted,
            Some(WaitFor::Upgrade) => {
                now.kubelet != record.before.kubelet && target.is_none_or(|it| it.matches(&now.kubelet))
            }
            _ => false,
        };
        if let Some(last) =
            record.last_failure.as_mut().filter(|last| failure.work_done && last.before != now)
        {
            last.after = Some(now.clone());
        }
        failure.work_done && now == record.before
    };
    if was_done && has_booted {
        failure.note_boot();
    }
    let has_same_kernel = record.kind == Some(WaitFor::Reboot) && now == record.before;
    failure.late = has_same_kernel && (failure.late || (has_booted && !was_done));
    failure.boot_id = boot;
    if is_undone && failure.kind == FailureKind::Health {
        failure.kind = FailureKind::Undone;
    }
}

/// Whether a plan is a retry that may lift the cordon of a failed node as the node is now.
pub fn is_ready_for(ctx: &Context<'_>, retry: &DrainPlan, node: &Node, failure: &Failure) -> bool {
    Claimant { plan: retry, node }.retries_failure()
        && is_healthy(ctx, &retry.spec, node, failure.baseline.clone())
        && !is_about_to_reboot(node)
        && earlier_jobs::at_work(ctx.all_plans(), &node.name).is_none()
        && ctx.plan_named(&failure.plan).is_none_or(|own| fault_on(&own.plan.spec, node).is_none())
}

/// Returns the plans whose status has just said that the node needs no work.
fn finished_retries<'a>(ctx: &Context<'a>, node: &Node) -> impl Iterator<Item = &'a DrainPlan> {
    let plans = ctx.plans.iter().filter(|known| {
        let state = known.state.nodes.get(&node.name).filter(|state| state.ended_by(NodeReason::UpToDate));
        state.and_then(|state| state.finished_at).is_some_and(|at| ctx.now < after(at, QUIET))
    });
    plans.map(|known| &*known.plan)
}
