//! The way of a failed node back into service: ten healthy minutes under its cordon, and ten more with pods on it.

use jiff::Timestamp;

use super::health::{Health, faults, is_healthy};
use super::{released, watch, work};
use crate::api::{DrainPlan, DrainPlanSpec, NodeReason, WaitFor, after};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::needs::claimant::Claimant;
use crate::planner::needs::selection::fault_on;
use crate::planner::stored::keepers::{self, is_about_to_reboot};
use crate::planner::stored::plan_state::has_changed;
use crate::planner::stored::record::{
    Failure, FailureKind, NodeRecord, QUIET, Reach, State, Versions, Watch, WorkResult, short,
};
use crate::planner::stored::seconds::as_stored;

/// A failed node whose cordon can be lifted.
pub struct Recovered {
    /// The record that it gets then.
    pub record: NodeRecord,
    /// Whether the ordered work has brought it back, and no person.
    pub is_by_itself: bool,
}

impl Recovered {
    pub fn by_itself(record: NodeRecord) -> Self {
        Self { record, is_by_itself: true }
    }
}

/// Whether a failure ends without a person once its work is done. Only a repeating plan is there to lift its cordon.
pub fn may_end_by_itself(ctx: &Context<'_>, failure: &Failure) -> bool {
    matches!(failure.kind, Some(FailureKind::Health | FailureKind::Accepted))
        && ctx.plan_named(&failure.plan).is_some_and(|it| it.plan.spec.repeats())
}

/// Returns when a failed node has recovered, if it stays healthy.
pub fn recovers_at(failure: &Failure) -> Option<Timestamp> {
    Some(after(failure.stable?.since, QUIET))
}

/// Looks at a node that nobody holds, and that has failed or may have been rolled back.
pub fn look(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) -> Option<Recovered> {
    forget_retried_boot(ctx, node, record);
    let failure = record.failure.as_ref().filter(|failure| !failure.retried)?;
    let spec = ctx.plan_named(&failure.plan).map(|known| &known.plan.spec);
    follow_machine(spec, node, record);
    let failure = record.failure.as_ref()?;
    if let Some(retry) = finished_retries(ctx, node).find(|retry| is_ready_for(ctx, retry, node, failure)) {
        let mut back = on_trial(ctx, &retry.spec, node, record);
        back.soaks.clear();
        let is_done =
            record.failure.as_ref().is_some_and(|it| it.work_done && it.kind != Some(FailureKind::Job));
        if is_done && !record.is_rolled_back(node) {
            back.result = Some(WorkResult::Succeeded);
        }
        return Some(Recovered { record: back, is_by_itself: false });
    }
    let failure = record.failure.as_mut()?;
    let before = failure.stable.take();
    let spec = spec?;
    let ends_by_itself = may_end_by_itself(ctx, failure) && failure.work_done;
    if ends_by_itself || released::may_recover(spec, failure) {
        let mut baseline = failure.baseline.clone();
        if spec.ignores_node_pods() {
            baseline.ignore_pods();
        }
        failure.stable = Health::of(ctx, node, &baseline).stable(before, ctx.now);
    }
    if !ends_by_itself || ctx.is_before(recovers_at(failure)?) || is_about_to_reboot(node) {
        return None;
    }
    let is_accepted_with_fault =
        failure.kind == Some(FailureKind::Accepted) && !faults(ctx.all_plans(), node).is_empty();
    if fault_on(spec, node).is_some() || is_accepted_with_fault {
        failure.stops = Reach::NoPlan;
        return None;
    }
    let record = NodeRecord { result: Some(WorkResult::Succeeded), ..on_trial(ctx, spec, node, record) };
    Some(Recovered::by_itself(record))
}

/// Ends the doubt about a node that has stayed in service after an unordered boot, once a retry has found it healthy.
fn forget_retried_boot(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord) {
    let Some(old) = record.watch().filter(|watch| watch.undone) else { return };
    if finished_retries(ctx, node).any(|retry| is_well_in_service(ctx, retry, node, record)) {
        let new = watch::begin(ctx.cluster, node, &record.baseline);
        record.state =
            State::Watched(Watch { last_boot: old.last_boot.clone(), booted_at: old.booted_at, ..new });
    }
}

/// Whether a plan is a retry of a watched node that holds plans, and the node is healthy with its update.
pub fn is_well_in_service(ctx: &Context<'_>, retry: &DrainPlan, node: &Node, record: &NodeRecord) -> bool {
    let since = record.watch().and_then(|watch| watch.unhealthy_since);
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
fn follow_machine(spec: Option<&DrainPlanSpec>, node: &Node, record: &mut NodeRecord) {
    let is_rolled_back = record.is_rolled_back(node);
    let Some(failure) = record.failure.as_mut().filter(|failure| failure.kind.is_some()) else { return };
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
    let has_same_kernel = record.kind == Some(WaitFor::Reboot) && now == record.before;
    failure.late = has_same_kernel && (failure.late || (has_booted && !was_done));
    failure.boot_id = boot;
    if is_undone && failure.kind == Some(FailureKind::Health) {
        failure.kind = Some(FailureKind::Undone);
    }
}

/// Whether a plan is a retry that may lift the cordon of a failed node as the node is now.
pub fn is_ready_for(ctx: &Context<'_>, retry: &DrainPlan, node: &Node, failure: &Failure) -> bool {
    Claimant { plan: retry, node }.retries_failure()
        && is_healthy(ctx, &retry.spec, node, failure.baseline.clone())
        && !is_about_to_reboot(node)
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

/// Returns the record of a failed node that is watched anew.
fn on_trial(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, record: &NodeRecord) -> NodeRecord {
    let now = as_stored(ctx.now).0;
    let mut record = NodeRecord {
        state: State::Ended,
        watched_until: Some(after(now, watch::AFTER_RESTART)),
        ..record.clone()
    };
    for soak in record.soaks.values_mut() {
        soak.since = now;
    }
    work::mark_retried(ctx, spec, node, &mut record);
    record
}

/// Ends a failure whose node has stayed healthy in service. Returns whether that is still to come.
pub fn follow_trial(ctx: &Context<'_>, node: &Node, record: &mut NodeRecord, is_healthy: bool) -> bool {
    let is_rolled_back = record.is_rolled_back(node);
    let Some(failure) = record.failure.as_mut().filter(|failure| failure.retried) else { return false };
    if is_rolled_back && failure.stops != Reach::NoPlan {
        failure.kind = Some(FailureKind::RolledBack);
        failure.healthy_since = None;
        return false;
    }
    if failure.kind == Some(FailureKind::RolledBack) {
        // The node tries another update.
        failure.kind = Some(FailureKind::Health);
    }
    if !is_healthy {
        failure.healthy_since = None;
        return true;
    }
    let since = *failure.healthy_since.get_or_insert(as_stored(ctx.now).0);
    if !ctx.is_before(after(since, QUIET)) {
        record.failure = None;
    }
    record.failure.is_some()
}
