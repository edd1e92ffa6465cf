//! Keeps `status.moved` up to date. `pods/moved_owners.rs` says what it is for.

use std::sync::Arc;

use drainplan_explain::budget::{self, DesiredReplicas};
use drainplan_explain::explain::Treatment;
use drainplan_model::api::{DrainPlanSpec, MovedOwner, after};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod, Text, WorkloadKind};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use super::recreated_owners;
use crate::planner::context::Context;
use crate::planner::draft::parts::EvictableByNode;
use crate::planner::pods::moved_owners::{self, awaited_pods, desired, owner_to_list, ready};
use crate::planner::stored::plan_state::{KnownPlan, PlanState};
use crate::planner::stored::seconds::as_stored;

/// Counts the evictions that no status has counted yet.
pub fn count_evictions(ctx: &Context<'_>, plan_state: &mut PlanState) {
    let nodes: Vec<Text> = plan_state.in_progress().map(|(name, _)| name.clone()).collect();
    for eviction in nodes.iter().flat_map(|name| ctx.memory.evictions.unreported_of(name)) {
        let owner = eviction.owner.as_ref().and_then(|owner| plan_state.moved.get_mut(owner));
        if let Some(owner) = owner {
            let owner = Arc::make_mut(owner);
            owner.evicted = owner.evicted.saturating_add(1);
        }
    }
}

/// Lists the owners of pods on the nodes in progress, and drops those whose replacements are Ready. Returns the dropped ones.
pub fn update(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    pods: &EvictableByNode,
    plan_state: &mut PlanState,
) -> Vec<Arc<MovedOwner>> {
    recreated_owners::follow(ctx, plan_state);
    let in_progress: Vec<Text> = plan_state.in_progress().map(|(name, _)| name.clone()).collect();
    let on_nodes = in_progress.iter().filter_map(|name| pods.get(name)).flat_map(|pods| &pods.pods);
    let on_nodes: HashSet<&Text> =
        on_nodes.filter_map(|judged| Some(&judged.judgement.owner.as_ref()?.uid)).collect();
    if on_nodes.iter().any(|owner| !plan_state.moved.contains_key(*owner)) {
        list(spec, ctx, pods, &in_progress, plan_state);
    }
    count_ready_pods(ctx.cluster, plan_state);
    let in_progress: HashSet<&Text> = in_progress.iter().collect();
    // Evictions of the last run count too.
    let last_run = plan_state.last.as_ref().and_then(|last| last.started_at.as_ref());
    let started = last_run.map(|time| time.0).or(plan_state.started_at);
    let dropped = plan_state.moved.extract_if(.., |uid, owner| {
        if owner.finished_at.is_some() && on_nodes.contains(uid) {
            Arc::make_mut(owner).finished_at = None;
        }
        let is_on_node = |pod: &Arc<Pod>| pod.node.as_ref().is_some_and(|node| in_progress.contains(node));
        !on_nodes.contains(uid)
            && (awaited_pods(ctx, owner).is_none() || is_untouched(ctx.cluster, owner, started))
            && !ctx.cluster.pods_of(uid).any(is_on_node)
    });
    dropped.map(|(_, owner)| owner).collect()
}

/// Counts the pods that have become Ready between the listing of their owner and its first eviction. Their replacements are awaited too.
fn count_ready_pods(cluster: &Cluster, plan_state: &mut PlanState) {
    for owner in plan_state.moved.values_mut().filter(|owner| owner.evicted == 0) {
        let mut ready = ready(cluster, &owner.uid);
        // A moving pod, or a surplus pod of a rollout, will not be replaced.
        if let DesiredReplicas::Known(wanted) = desired(cluster, owner) {
            ready = ready.min(wanted);
        }
        if ready > owner.ready_before {
            Arc::make_mut(owner).ready_before = ready;
        }
    }
}

/// Drops the owners that have recovered after the end of a run. A pod that they lose later is not the plan's doing.
pub fn forget_recovered(ctx: &Context<'_>, plan_state: &mut PlanState) {
    plan_state.moved.retain(|_, owner| awaited_pods(ctx, owner).is_some());
}

/// Lists the owners of the pods that must leave these nodes.
pub fn list(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    pods: &EvictableByNode,
    nodes: &[Text],
    plan_state: &mut PlanState,
) {
    let pods = nodes.iter().filter_map(|node| pods.get(node)).flat_map(|pods| &pods.pods);
    let evicted = pods.filter(|judged| judged.judgement.treatment == Treatment::Evict);
    let owners = evicted.filter_map(|judged| Some((&*judged.pod, owner_to_list(spec, judged)?)));
    let mut owners: Vec<_> = owners.filter(|(_, owner)| !plan_state.moved.contains_key(&owner.uid)).collect();
    // An entry names the budget of the owner's first pod, and a budget may select only some of its pods.
    owners.sort_by_cached_key(|(pod, _)| ctx.cluster.budgets_of(pod).next().is_none());
    for (pod, owner) in owners {
        plan_state.moved.entry(owner.uid.clone()).or_insert_with(|| Arc::new(entry(ctx, pod, owner)));
    }
}

fn entry(ctx: &Context<'_>, pod: &Pod, owner: &OwnerRef) -> MovedOwner {
    let budget = ctx.cluster.budgets_of(pod).next();
    let expected = budget.filter(|budget| budget::counts_by_scale(budget)).and_then(|budget| {
        let state = ctx.explainer.budget_state(budget);
        let is_known = state.computed.sync_error.is_none() && state.computed.unread_scales.is_empty();
        let now = state.computed.numbers.expected_pods;
        is_known.then(|| state.corrected.map_or(now, |corrected| corrected.expected))
    });
    MovedOwner {
        namespace: pod.namespace.to_string(),
        api_version: owner.api_version.to_string(),
        kind: owner.kind.to_string(),
        name: owner.name.to_string(),
        uid: owner.uid.to_string(),
        evicted: 0,
        ready_before: ready(ctx.cluster, &owner.uid),
        budget: budget.map(|budget| budget.name.to_string()),
        budget_expected: expected,
        controlled: ctx
            .cluster
            .workload(&owner.uid)
            .is_some_and(|set| set.kind == WorkloadKind::StatefulSet && set.owner.is_some()),
        gone_since: None,
        role_label: budget::role_label(ctx.cluster, pod).map(ToString::to_string),
        finished_at: None,
    }
}

/// Whether no pod of an owner was evicted: no eviction is counted, and all pods are older than the run.
///
/// The age of the pods shows evictions that a crash has kept from being counted.
fn is_untouched(cluster: &Cluster, owner: &MovedOwner, started: Option<Timestamp>) -> bool {
    if owner.evicted != 0 {
        return false;
    }
    let DesiredReplicas::Known(wanted) = desired(cluster, owner) else { return false };
    let mut pods = 0;
    let is_old = |pod: &Arc<Pod>| {
        pods += 1;
        !pod.terminating() && pod.created < started
    };
    cluster.pods_of(&owner.uid).filter(|pod| !pod.finished_by_itself()).all(is_old) && pods >= wanted
}

/// How long a workload may take after its last node, beside its `minReadySeconds`.
const PATIENCE: SignedDuration = SignedDuration::from_mins(10);

/// Starts the time of the workloads that are not back, once no node is in progress.
pub fn start_patience(ctx: &Context<'_>, plan_state: &mut PlanState) {
    if plan_state.in_progress().next().is_none() {
        for owner in plan_state.moved.values_mut().filter(|owner| owner.finished_at.is_none()) {
            Arc::make_mut(owner).finished_at = Some(as_stored(ctx.now));
        }
    }
}

/// Returns the workloads whose time has passed, each with the number of pods that it needs. A plan that has ended forgets those that are back.
pub fn overdue(
    known: &KnownPlan,
    ctx: &Context<'_>,
    plan_state: &mut PlanState,
) -> Vec<(Arc<MovedOwner>, i32)> {
    let mut overdue: Vec<(Arc<MovedOwner>, i32)> = Vec::new();
    let has_ended = known.plan.has_ended();
    plan_state.moved.retain(|_, owner| {
        let patience = || PATIENCE + moved_owners::min_ready(ctx.cluster, &owner.uid);
        if owner.finished_at.as_ref().is_none_or(|at| ctx.waits_until(after(at.0, patience()))) {
            return true;
        }
        let awaited = moved_owners::awaited_pods(ctx, owner);
        overdue.extend(awaited.map(|awaited| (Arc::clone(owner), awaited)));
        // A pod that the workload loses later is not the plan's doing.
        awaited.is_some() || !has_ended
    });
    overdue
}
