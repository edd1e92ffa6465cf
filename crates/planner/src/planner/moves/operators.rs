//! Nodes with pods that their operators move.
//!
//! The budget of such a pod never allows an eviction. Its operator moves the pod when it sees the cordon or the eviction
//! request, so the request is sent although the budget refuses it. The other pods of the node stay until each of these
//! operators has reacted: otherwise the node might be left half empty. If an operator does not react within
//! `timeouts.operator`, the node is uncordoned.
//!
//! It is tried again with twice the time, after the other nodes have had their try. In the last try the pods that can run elsewhere
//! leave, in case the operator waits for them. Silence about one node may have a local cause, such as the last replica of a volume.
//! Only after two silent nodes do the others wait that need the same operator.
//!
//! A storage operator frees its pod only when the other pods of the node are gone. Its own pod has no volume. So the other
//! pods do not wait while only such pods are awaited.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::may_be_storage;
use drainplan_explain::scheduler::is_tied_to;
use drainplan_model::api::{DrainPlanSpec, Reason, UnansweredNode, after};
use drainplan_model::cluster::{Cluster, Node, Pod, Text};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::{last_pods, switchovers};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::silent_operators::{MAX_TRIES, deadline, is_silent, patience, retry_at, tries};
use crate::planner::pods::volumes;
use crate::planner::stored::plan_state::{KnownPlan, NodeState, PlanState};

/// How many pods of a node are awaited. Operators that have moved these move the others too.
const MAX_AWAITED: usize = 20;

/// Records which pods of a node that starts now must be moved by operators.
pub fn begin(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, state: &mut NodeState) {
    state.times_unanswered = tries(draft, node);
    if draft.policy.evicts_others() {
        return;
    }
    let Some(pods) = draft.pods.get(&node.name) else { return };
    let moved = pods.pods.iter().filter(|judged| judged.is_moved_by_operator()).take(MAX_AWAITED);
    state.awaited = moved.map(|judged| judged.pod.uid.to_string()).collect();
    switchovers::begin(ctx.cluster, state, pods);
    update_timer(&draft.plan.spec, ctx, node, state, pods);
}

/// Updates which operators have not reacted, and holds back the other pods until all have.
///
/// Returns the uids of pods that get no request yet. That is all pods until the status says that no operator is awaited any more.
pub fn update(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &mut EvictablePods,
) -> BTreeSet<Text> {
    if state.awaited.is_empty() {
        return BTreeSet::new();
    }
    state.awaited.retain(|uid| pods.find(uid).is_some_and(|judged| is_silent(ctx, judged, state.started_at)));
    if draft.policy.evicts_others() {
        state.awaited.clear();
    }
    update_timer(&draft.plan.spec, ctx, node, state, pods);
    if let Some(deadline) = deadline(draft, state) {
        ctx.wake(deadline);
    }
    if state.awaited.is_empty() {
        return pods.pods.iter().map(|judged| judged.pod.uid.clone()).collect();
    }
    hold_back_others(&draft.plan.spec, ctx, node, state, pods);
    switchovers::not_asked_yet(&draft.plan.spec, ctx, state, pods)
}

/// Returns the entry for a node whose operators have not reacted in time. The plan uncordons the node.
///
/// A new leader sends the eviction once more first, because it does not know the earlier responses.
pub fn give_up(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
    pods: &EvictablePods,
) -> Option<UnansweredNode> {
    let is_late = deadline(draft, state).is_some_and(|deadline| ctx.now >= deadline);
    let silent = state.awaited.iter().filter(|uid| pods.find(uid).is_some());
    if !is_late || !silent.clone().any(|uid| was_signalled(ctx, uid)) {
        return None;
    }
    Some(UnansweredNode {
        name: node.name.to_string(),
        uid: state.uid.clone(),
        at: Time(ctx.now),
        pods: silent.cloned().collect(),
        times: state.times_unanswered.saturating_add(1),
        pods_evicted: state.evicted,
    })
}

/// Lets unanswered nodes start again after their pause, and after a change of the spec: the user may have repaired the operator.
pub fn retry(known: &KnownPlan, ctx: &Context<'_>, plan_state: &mut PlanState) {
    for at in plan_state.unanswered.iter().filter_map(|failed_try| retry_at(&known.plan.spec, failed_try)) {
        ctx.wake(at);
    }
    if known.has_new_spec() {
        for node in &mut plan_state.unanswered {
            node.pods = Vec::new();
            node.times = 0;
        }
    }
}

/// Whether the operator of a pod was sent an eviction request, which the budget refused.
fn was_signalled(ctx: &Context<'_>, uid: &str) -> bool {
    ctx.memory.evictions.refusal(uid).is_some_and(|refusal| refusal.signals_operator)
}

/// Holds back the other pods. All may leave if a storage operator may wait for them, and those with volumes if any operator may.
fn hold_back_others(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
    pods: &mut EvictablePods,
) {
    let cluster = ctx.cluster;
    let awaited: Vec<Arc<Pod>> =
        state.awaited.iter().filter_map(|uid| Some(Arc::clone(&pods.find(uid)?.pod))).collect();
    let awaited: Vec<&Pod> = awaited.iter().map(AsRef::as_ref).collect();
    let may_need_volumes_gone =
        awaited.iter().all(|pod| may_provide_volumes(cluster, pod) && was_signalled(ctx, &pod.uid));
    if may_need_volumes_gone && awaited.iter().all(|pod| may_be_storage(cluster, pod)) {
        return;
    }
    // No eviction gives a single instance a second one.
    let is_last_try = is_last_try(spec, ctx, state)
        && awaited.iter().all(|pod| budget::single_instance(cluster, pod).is_none());
    let first = switchovers::first_to_leave(cluster, pods);
    switchovers::pace_replicas(ctx, state, pods);
    for judged in &mut pods.pods {
        let pod = &judged.pod;
        let is_stronger =
            judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason <= Reason::AwaitingOperator);
        let may_leave = first.contains(&pod.uid)
            || (may_need_volumes_gone && !pod.claims.is_empty())
            || (is_last_try && !is_tied_to(cluster, pod, node));
        if !is_stronger && !may_leave && !pod.terminating() {
            judged.set_wait(ctx.explainer.behind_operators(pod, &awaited));
        }
    }
}

/// Whether no further try follows this one. If `timeouts.node` allows only one try, its second half counts as the last.
fn is_last_try(spec: &DrainPlanSpec, ctx: &Context<'_>, state: &NodeState) -> bool {
    let timeout = spec.node_timeout().value();
    let ends_node = patience(spec, state.times_unanswered) >= timeout;
    if state.times_unanswered > 0 {
        return ends_node || state.times_unanswered >= MAX_TRIES - 1;
    }
    ends_node && state.drain_counts_from().is_some_and(|since| !ctx.waits_until(after(since, timeout / 2)))
}

/// Starts the time of the operators. Stops it while the plan is suspended, or while a storage operator may wait for other pods.
fn update_timer(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &EvictablePods,
) {
    let awaited: Vec<&JudgedPod> = state.awaited.iter().filter_map(|uid| pods.find(uid)).collect();
    let may_wait = awaited.iter().all(|judged| may_provide_volumes(ctx.cluster, &judged.pod))
        && (has_users(ctx, pods, &awaited) || volumes::attached(spec, ctx.cluster, node, state).is_some());
    if awaited.is_empty() || spec.suspend || may_wait {
        state.awaited_since = None;
    } else {
        state.awaited_since.get_or_insert(ctx.now);
    }
}

/// Whether the node has pods that the operators of the `awaited` pods may wait for: any for storage, or else those with volumes.
fn has_users(ctx: &Context<'_>, pods: &EvictablePods, awaited: &[&JudgedPod]) -> bool {
    let is_storage = awaited.iter().all(|judged| may_be_storage(ctx.cluster, &judged.pod));
    let mut users = awaited.iter().flat_map(|judged| last_pods::users_of(ctx, pods, judged));
    users.any(|user| is_storage || !user.pod.claims.is_empty())
}

/// Whether a pod has neither a claim nor a role. Only a rule of the plan may tell of its operator.
fn may_provide_volumes(cluster: &Cluster, pod: &Pod) -> bool {
    pod.claims.is_empty() && budget::role_budget(cluster, pod).is_none()
}
