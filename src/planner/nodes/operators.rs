//! Nodes with pods that their operators move.
//!
//! The budget of such a pod never allows an eviction. Its operator moves the pod when it sees the cordon or the eviction
//! request, so the request is sent although the budget refuses it. The other pods of the node stay until each of these
//! operators has reacted: otherwise the node might be left half empty. If an operator does not react within
//! `timeouts.operator`, the node is uncordoned.
//!
//! A storage operator reacts only when no volume is attached to the node any more. Its own pod has no volume. So pods with
//! volumes may leave while only pods without volumes are awaited.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use super::node_pods::{JudgedPod, NodePods};
use super::volumes;
use crate::api::{DrainPlanSpec, Reason, UnansweredNode};
use crate::cluster::{Node, Pod, Text};
use crate::explain::is_denied;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::state::plan_state::NodeState;

/// How many pods of a node are awaited. Operators that have moved these move the others too.
const MAX_AWAITED: usize = 20;

/// How often a node is released before only a change of the spec starts it again. Pods and budgets may change without end.
const MAX_RELEASES: i32 = 3;

/// Records which pods of a node that starts now must be moved by operators.
pub fn begin(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, state: &mut NodeState) {
    state.times_unanswered = released(draft, node).map_or(0, |released| released.times);
    let pods = draft.pods.get(&node.name).filter(|_| !draft.policy.evicts_others());
    let Some(pods) = pods else { return };
    let moved = pods.pods.iter().filter(|judged| judged.is_moved_by_operator()).take(MAX_AWAITED);
    state.awaited = moved.map(|judged| judged.pod.uid.to_string()).collect();
    update_timer(&draft.plan.spec, ctx, &node.name, state, pods);
}

/// Updates which operators have not reacted, and holds back the other pods until all have.
///
/// Returns the uids of pods that wait for the next status: it has to say first that no operator is awaited any more.
pub fn update(
    draft: &PlanDraft<'_>,
    ctx: &mut Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &mut NodePods,
) -> BTreeSet<Text> {
    if state.awaited.is_empty() {
        return BTreeSet::new();
    }
    let since = state.started_at;
    let is_silent = |uid: &String| pods.find(uid).is_some_and(|judged| is_silent(ctx, judged, since));
    state.awaited.retain(|uid| is_silent(uid) && !draft.policy.evicts_others());
    update_timer(&draft.plan.spec, ctx, &node.name, state, pods);
    if let Some(deadline) = deadline(draft, state) {
        ctx.wake(deadline);
    }
    if state.awaited.is_empty() {
        return pods.pods.iter().map(|judged| judged.pod.uid.clone()).collect();
    }
    hold_back_others(ctx, state, pods);
    BTreeSet::new()
}

/// Returns when the operators of a node must have reacted.
pub fn deadline(draft: &PlanDraft<'_>, state: &NodeState) -> Option<Timestamp> {
    let since = state.awaited_since.filter(|_| !state.awaited.is_empty())?;
    Some(since.saturating_add(draft.plan.spec.operator_timeout().value()).unwrap_or(Timestamp::MAX))
}

/// Releases a node whose operators have not reacted in time. Returns whether it did.
///
/// A new leader sends the eviction once more first, because it does not know the earlier responses.
pub fn give_up(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &NodeState,
    pods: &NodePods,
) -> bool {
    let is_late = deadline(draft, state).is_some_and(|deadline| ctx.now >= deadline);
    let silent = state.awaited.iter().filter(|uid| pods.find(uid).is_some());
    if !is_late || !silent.clone().any(|uid| was_signalled(ctx, uid)) {
        return false;
    }
    let released = UnansweredNode {
        name: node.name.to_string(),
        uid: state.uid.clone(),
        at: Time(ctx.now),
        pods: silent.cloned().collect(),
        times: state.times_unanswered.saturating_add(1),
        pods_evicted: state.evicted,
    };
    draft.state.unanswered.retain(|other| *other.name != *node.name);
    draft.state.unanswered.push(released);
    true
}

/// Lets released nodes start again after a change of the spec: the user may have repaired the operator.
pub fn retry_after_change(draft: &mut PlanDraft<'_>) {
    let observed = draft.plan.status.as_ref().and_then(|status| status.observed_generation);
    if observed != draft.plan.metadata.generation {
        for node in &mut draft.state.unanswered {
            (node.pods, node.times) = (Vec::new(), 0);
        }
    }
}

/// Returns the last release of a node.
fn released<'d>(draft: &'d PlanDraft<'_>, node: &Node) -> Option<&'d UnansweredNode> {
    draft.state.unanswered.iter().find(|other| *other.uid == *node.uid)
}

/// Returns why a released node is not started again: one of its pods and the pod's budget have not changed, or the node was
/// released too often. The waits of these pods then say that their operators did not react.
pub fn obstacle(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &mut NodePods,
) -> Option<String> {
    let released = released(draft, node)?;
    let is_final = released.times >= MAX_RELEASES;
    let was_awaited = |pod: &Pod| released.pods.iter().any(|uid| **uid == *pod.uid);
    let mut silent = Vec::new();
    for judged in &mut pods.pods {
        let is_unchanged = was_awaited(&judged.pod) && is_silent(ctx, judged, Some(released.at.0));
        if is_unchanged || (is_final && judged.is_moved_by_operator()) {
            if let Some(mut wait) = judged.judgement.wait.clone() {
                ctx.explainer.operator_timed_out(&judged.pod, &mut wait);
                judged.set_wait(wait);
            }
            silent.push(&*judged);
        }
    }
    let silent = silent.first()?;
    let timeout = draft.plan.spec.operator_timeout();
    Some(messages::operator_timed_out(&silent.describe(false), released.at.0, &timeout, is_final))
}

/// Whether the operator of a pod has not reacted since an instant. Reactions are: the pod is terminating, its budget has
/// changed, or a webhook has denied the eviction.
fn is_silent(ctx: &Context<'_>, judged: &JudgedPod, since: Option<Timestamp>) -> bool {
    let JudgedPod { pod, judgement, .. } = judged;
    // Reasons are ordered: later ones mean that the pod does not wait for its operator any more.
    let is_held = judgement.wait.as_ref().is_some_and(|wait| wait.reason <= Reason::AwaitingOperator);
    let has_changed = ctx.cluster.budgets_of(pod).any(|budget| budget.spec_since > since);
    let was_denied = ctx.memory.evictions.refusal(&pod.uid).is_some_and(is_denied);
    is_held && !pod.terminating() && !has_changed && !was_denied
}

/// Whether the operator of a pod was sent an eviction request, which the budget refused.
fn was_signalled(ctx: &Context<'_>, uid: &str) -> bool {
    ctx.memory.evictions.refusal(uid).is_some_and(|refusal| refusal.signals_operator)
}

/// Holds back the other pods. Pods with volumes may leave if a storage operator may wait for them.
fn hold_back_others(ctx: &Context<'_>, state: &NodeState, pods: &mut NodePods) {
    let awaited: Vec<Arc<Pod>> =
        state.awaited.iter().filter_map(|uid| Some(Arc::clone(&pods.find(uid)?.pod))).collect();
    let awaited: Vec<&Pod> = awaited.iter().map(AsRef::as_ref).collect();
    let may_need_volumes_gone =
        awaited.iter().all(|pod| pod.claims.is_empty() && was_signalled(ctx, &pod.uid));
    for judged in &mut pods.pods {
        let (pod, wait) = (&judged.pod, &judged.judgement.wait);
        let is_stronger = wait.as_ref().is_some_and(|wait| wait.reason <= Reason::AwaitingOperator);
        if is_stronger || pod.terminating() || (may_need_volumes_gone && !pod.claims.is_empty()) {
            continue;
        }
        judged.set_wait(ctx.explainer.behind_operators(pod, &awaited));
    }
}

/// Starts the time of the operators. Stops it while the plan is suspended, or while a storage operator may wait for volumes.
fn update_timer(spec: &DrainPlanSpec, ctx: &Context<'_>, node: &str, state: &mut NodeState, pods: &NodePods) {
    let is_awaited = |pod: &Pod| state.awaited.iter().any(|uid| **uid == *pod.uid);
    let has_claims = |judged: &&JudgedPod| !judged.pod.claims.is_empty();
    let (awaited, others): (Vec<&JudgedPod>, Vec<&JudgedPod>) =
        pods.pods.iter().partition(|judged| is_awaited(&judged.pod));
    let has_volumes =
        || others.iter().any(has_claims) || volumes::attached(spec, ctx.cluster, node).is_some();
    if awaited.is_empty() || spec.suspend || (!awaited.iter().any(has_claims) && has_volumes()) {
        state.awaited_since = None;
    } else {
        state.awaited_since.get_or_insert(ctx.now);
    }
}
