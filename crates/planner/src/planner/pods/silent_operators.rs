//! Operators that have not moved their pods: how long they may take, and which nodes wait for their next try.
//!
//! `moves/operators.rs` describes a try.

use std::collections::BTreeSet;

use drainplan_explain::budget;
use drainplan_explain::explain::{is_denied, may_be_storage};
use drainplan_model::api::{DrainPlanSpec, Message, Reason, UnansweredNode, after};
use drainplan_model::cluster::{Cluster, Node, OwnerRef, Pod};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// How often a node is tried before only a change of the spec starts it again. Pods and budgets may change without end.
pub const MAX_TRIES: i32 = 3;

/// On how many nodes an operator may be silent before no further node is tried.
const MAX_SILENT_NODES: usize = 2;

/// How long an unanswered node is in service before the next try.
const PAUSE: SignedDuration = SignedDuration::from_mins(1);

/// Returns when the operators of a node must have reacted.
pub fn deadline(draft: &PlanDraft<'_>, state: &NodeState) -> Option<Timestamp> {
    if state.awaited.is_empty() {
        return None;
    }
    Some(after(state.awaited_since?, patience(&draft.plan.spec, state.times_unanswered)))
}

/// Returns how long operators may take on a node after so many tries.
pub fn patience(spec: &DrainPlanSpec, tries: i32) -> SignedDuration {
    spec.operator_timeout().value().saturating_mul(1 << tries.clamp(0, MAX_TRIES))
}

/// Returns when an unanswered node is tried again, if it is. That is before the plan has idled for `timeouts.idle`.
pub fn retry_at(spec: &DrainPlanSpec, failed_try: &UnansweredNode) -> Option<Timestamp> {
    if failed_try.times >= MAX_TRIES {
        return None;
    }
    let pause = PAUSE.min(spec.idle_timeout().value() / 2);
    failed_try.at.0.checked_add(pause).ok()
}

/// Returns the last try of a node that no operator has answered.
fn failed_try<'d>(draft: &'d PlanDraft<'_>, node: &Node) -> Option<&'d UnansweredNode> {
    draft.state.unanswered.iter().find(|other| *other.uid == *node.uid)
}

/// Returns how often a pending node was tried in vain.
pub fn tries(draft: &PlanDraft<'_>, node: &Node) -> i32 {
    failed_try(draft, node).map_or(0, |failed_try| failed_try.times)
}

/// Returns why an unanswered node is not started again: its pause lasts and a pod and its budget have not changed, or the node was
/// tried too often. The waits of these pods then say that their operators did not react.
pub fn unanswered(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &mut EvictablePods,
) -> Option<Message> {
    let failed_try = failed_try(draft, node)?;
    let next = retry_at(&draft.plan.spec, failed_try);
    if next.is_some_and(|at| ctx.now >= at) {
        return None;
    }
    let is_final = next.is_none();
    let mut silent = Vec::new();
    for judged in &mut pods.pods {
        let was_awaited = failed_try.pods.iter().any(|uid| **uid == *judged.pod.uid);
        let is_unchanged = was_awaited && is_silent(ctx, judged, Some(failed_try.at.0));
        if is_unchanged || (is_final && judged.is_moved_by_operator()) {
            if let Some(mut wait) = judged.judgement.wait.clone() {
                ctx.explainer.operator_timed_out(&judged.pod, &mut wait);
                judged.set_wait(wait);
            }
            silent.push(&*judged);
        }
    }
    let silent = silent.first()?;
    let timeout = patience(&draft.plan.spec, failed_try.times - 1);
    Some(messages::operator_timed_out(&silent.describe(false), failed_try.at.0, timeout, next))
}

/// Returns the nodes for which this one gets no first try: it needs an operator that has not moved its pods from them.
pub fn silent_elsewhere<'d>(
    draft: &'d PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &EvictablePods,
) -> Option<Vec<&'d str>> {
    if draft.policy.evicts_others() || failed_try(draft, node).is_some() {
        return None;
    }
    pods.pods.iter().filter(|judged| judged.is_moved_by_operator()).find_map(|judged| {
        let mut silent = unanswered_nodes(draft);
        silent.retain(|node| {
            let mut others = ctx.cluster.pods_on(node);
            others.any(|other| {
                have_one_operator(ctx.cluster, &judged.pod, other) && awaits_operator(draft, ctx, other)
            })
        });
        (silent.len() >= MAX_SILENT_NODES).then(|| Vec::from_iter(silent))
    })
}

/// Returns the nodes on which an operator has not reacted: they are in their pause, in their next try, or have failed in it.
fn unanswered_nodes<'d>(draft: &'d PlanDraft<'_>) -> BTreeSet<&'d str> {
    let mut nodes = BTreeSet::new();
    for node in &draft.state.unanswered {
        if node.times > 0 {
            nodes.insert(node.name.as_str());
        }
    }
    for (name, state) in &draft.state.nodes {
        if state.times_unanswered > 0 && !state.was_done() {
            nodes.insert(name);
        }
    }
    nodes
}

fn awaits_operator(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let wait = ctx.explainer.judge(pod, &draft.policy).wait;
    wait.is_some_and(|wait| wait.reason == Reason::AwaitingOperator)
}

fn operator_of<'a>(cluster: &'a Cluster, pod: &'a Pod) -> Option<&'a OwnerRef> {
    budget::operator(cluster, cluster.budgets_of(pod).next()?, pod)
}

/// Whether two pods belong to the same resource of an operator. Storage has a resource of the same kind for each node.
fn have_one_operator(cluster: &Cluster, pod: &Pod, other: &Pod) -> bool {
    let Some(one) = operator_of(cluster, pod) else { return false };
    let Some(two) = operator_of(cluster, other) else { return false };
    let are_alike =
        one.api_version == two.api_version && one.kind == two.kind && pod.namespace == other.namespace;
    one.uid == two.uid || (are_alike && may_be_storage(cluster, pod) && may_be_storage(cluster, other))
}

/// Whether the operator of a pod has not reacted since an instant. Reactions are: the pod is terminating, its budget has
/// changed, or a webhook has denied the eviction.
pub fn is_silent(ctx: &Context<'_>, judged: &JudgedPod, since: Option<Timestamp>) -> bool {
    let JudgedPod { pod, judgement, .. } = judged;
    // Reasons are ordered: later ones mean that the pod does not wait for its operator any more.
    let is_held = judgement.wait.as_ref().is_some_and(|wait| wait.reason <= Reason::AwaitingOperator);
    let has_changed = ctx.cluster.budgets_of(pod).any(|budget| budget.spec_since > since);
    let was_denied = ctx.memory.evictions.refusal(&pod.uid).is_some_and(is_denied);
    is_held && !pod.terminating() && !has_changed && !was_denied
}
