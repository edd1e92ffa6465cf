//! Whether a pod would keep its node from being drained in a later run. The rehearsal and the Events for tenants both ask here.

use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::Wait;
use drainplan_model::api::Reason;
use drainplan_model::cluster::Pod;
use jiff::SignedDuration;

use super::deletions;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;

/// The pauses of the kubelet before so many restarts add up to ten minutes.
const LASTING_RESTARTS: i32 = 7;

/// What becomes of a pod that a PDB or a rule holds.
pub enum Prospect {
    /// The pod never leaves.
    Stays(Wait),
    /// The pod stays until somebody repairs something. A drain in progress may be the cause.
    NeedsRepair(Wait),
    /// The protection of the pod will probably have ended before the run.
    EndsInTime,
    /// No eviction succeeds, so the plan deletes the pod at the deadline of its node.
    Deleted,
}

/// Returns the prospect of a pod in a run that begins after `until_run`; `None` if nothing is known against the pod.
pub fn of(
    trial: &PlanDraft<'_>,
    ctx: &Context<'_>,
    judged: &JudgedPod,
    until_run: SignedDuration,
) -> Option<Prospect> {
    let judged = &in_its_turn(trial, ctx, judged);
    as_it_is_now(trial, ctx, judged, until_run).or_else(|| at_minimum(trial, ctx, judged))
}

fn as_it_is_now(
    trial: &PlanDraft<'_>,
    ctx: &Context<'_>,
    judged: &JudgedPod,
    until_run: SignedDuration,
) -> Option<Prospect> {
    if judged.is_deleted_at_deadline {
        // The deletion has softened the outlook of the pod.
        let judgement = ctx.explainer.judgement(&judged.pod, &trial.policy);
        let undeleted = JudgedPod { judgement, is_deleted_at_deadline: false, ..judged.clone() };
        return as_it_is_now(trial, ctx, &undeleted, until_run).map(|_| Prospect::Deleted);
    }
    let wait = judged.judgement.wait.as_ref()?;
    if wait.reason == Reason::Protected && ends_in_time(ctx, &judged.pod, until_run) {
        return Some(Prospect::EndsInTime);
    }
    if judged.never_clears() || judged.is_single_instance(ctx.cluster) {
        return Some(Prospect::Stays(wait.clone()));
    }
    let needs_repair = match wait.reason {
        Reason::BudgetUnhealthy => stays_broken(ctx, &judged.pod),
        Reason::ReplacementPending => has_lacked_room(ctx, &judged.pod),
        _ => judged.needs_repair(),
    };
    needs_repair.then(|| Prospect::NeedsRepair(wait.clone()))
}

/// Returns the prospect if the run met the autoscaler of the pod at its minimum, as a run at night does.
fn at_minimum(trial: &PlanDraft<'_>, ctx: &Context<'_>, judged: &JudgedPod) -> Option<Prospect> {
    let wait = ctx.explainer.wait_at_minimum(&judged.pod, &trial.policy)?;
    let is_deleted = deletions::deletes(trial) && deletions::is_deleted(ctx, judged);
    Some(if is_deleted { Prospect::Deleted } else { Prospect::Stays(wait) })
}

/// Returns the pods for whose replacements the gate "stranded pods" has found no room. Taken alone, such a pod would leave.
pub fn stranded<'p>(
    trial: &'p PlanDraft<'_>,
    ctx: &'p Context<'_>,
    pods: &'p EvictablePods,
) -> Vec<(&'p Arc<Pod>, &'p Wait)> {
    let lacks_room = |wait: Option<&Wait>| wait.is_some_and(|wait| wait.reason == Reason::ReplacementPending);
    let is_marked = |judged: &&JudgedPod| {
        lacks_room(judged.judgement.wait.as_ref())
            && !lacks_room(ctx.explainer.judgement(&judged.pod, &trial.policy).wait.as_ref())
    };
    pods.pods
        .iter()
        .filter(is_marked)
        .filter_map(|judged| Some((&judged.pod, judged.judgement.wait.as_ref()?)))
        .collect()
}

/// Whether the pod of a Job will probably have ended after the wait, because it has not run for that long yet. Other owners, such as
/// the runners of a CI system, always have some pods.
pub fn ends_in_time(ctx: &Context<'_>, pod: &Pod, wait: SignedDuration) -> bool {
    let is_younger = |created| ctx.now.duration_since(created) < wait;
    let is_of_job = pod.owner.as_ref().is_some_and(|owner| &*owner.kind == "Job" && !owner.is_custom());
    is_of_job && !wait.is_zero() && pod.created.is_some_and(is_younger)
}

/// Returns a pod as it would be judged when the pods before it have left.
fn in_its_turn(trial: &PlanDraft<'_>, ctx: &Context<'_>, judged: &JudgedPod) -> JudgedPod {
    let mut judged = judged.clone();
    if judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingOrder) {
        judged.judgement = ctx.explainer.judgement(&judged.pod, &trial.policy);
    }
    judged
}

/// Whether the budget of a pod has had a broken pod for long. A crashing pod may be Ready in between, so its restarts count too.
fn stays_broken(ctx: &Context<'_>, pod: &Pod) -> bool {
    let is_broken = |pod: &Pod| {
        let since = pod.trouble.as_ref().and_then(|trouble| trouble.unready_since).or(pod.created);
        !pod.ready && (pod.restarts() >= LASTING_RESTARTS || since.is_none_or(|at| ctx.has_lasted(at)))
    };
    let mut selected = ctx.cluster.budgets_of(pod).flat_map(|budget| budget::selected(ctx.cluster, budget));
    selected.any(|pod| is_broken(pod))
}

/// Whether the budget of a pod has waited for long for a pod that finds no node.
fn has_lacked_room(ctx: &Context<'_>, pod: &Pod) -> bool {
    let mut selected = ctx.cluster.budgets_of(pod).flat_map(|budget| budget::selected(ctx.cluster, budget));
    selected.any(|pod| pod.finds_no_node() && pod.created.is_none_or(|at| ctx.has_lasted(at)))
}
