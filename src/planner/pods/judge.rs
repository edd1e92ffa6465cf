//! Finds out why each pod of a node waits: by itself, and because of the other pods.

use std::sync::Arc;

use super::evictable_pods::{EvictablePods, JudgedPod};
use super::{accepted_returns, deletions, surge};
use crate::api::{Outlook, PodAction, PodPolicy, PodRule, Reason, after};
use crate::cluster::{Node, Pod};
use crate::explain::{Treatment, Wait};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::evictions::controller_pod::{self, is_own};

/// Judges the pods of a node. Pods that may stay are left out.
pub fn pods_of(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> EvictablePods {
    let mut pods = judged_pods_of(node, ctx, draft);
    surge::explain_failures(draft, ctx, &mut pods);
    deletions::explain(draft, ctx, &mut pods);
    pods
}

fn judged_pods_of(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> EvictablePods {
    let plan = (draft.uid(), draft.plan.metadata.generation);
    let changed = policy_after_limits(node, ctx, draft);
    let policy = changed.as_ref().unwrap_or(&draft.policy);
    let known =
        ctx.known_pods.borrow_mut().get(plan, &node.name, ctx.cluster.pod_count(&node.name), &ctx.explainer);
    if let Some(known) = known.filter(|_| changed.is_none()) {
        return known;
    }
    let judge = |pod: &Arc<Pod>| JudgedPod {
        pod: Arc::clone(pod),
        judgement: ctx.explainer.judgement(pod, policy),
        is_deleted_at_deadline: false,
    };
    let judged: Vec<JudgedPod> = ctx.cluster.pods_on(&node.name).map(judge).collect();
    let stays = |pod: &Pod| may_stay(draft, ctx, pod);
    let leaving =
        judged.iter().filter(|judged| judged.judgement.treatment != Treatment::Ignore && !stays(&judged.pod));
    let mut pods = EvictablePods::new(leaving.cloned().collect());
    keep_indispensable(&mut pods, ctx);
    apply_order(&mut pods, ctx, policy);
    // Other replicas and other nodes decide about the pod of the controller.
    if changed.is_none()
        && !judged
            .iter()
            .any(|judged| is_own(ctx.settings.own_pod.as_ref(), &judged.pod) || stays(&judged.pod))
    {
        ctx.known_pods.borrow_mut().insert(plan, &node.name, &judged, &pods, &ctx.explainer);
    }
    pods
}

/// Whether a node counts as empty with a pod that the policy would evict.
pub fn may_stay(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    // Without another node, only these pods can go on with the plan after the maintenance.
    let keeps_controller = ctx.cluster.node_count() == 1 && draft.plan.spec.allows_control_plane_outage();
    (keeps_controller && controller_pod::is_replica(ctx, pod))
        || accepted_returns::is_accepted(draft, ctx, pod)
}

/// Returns the policy for a node on which rules have waited for their `atMost`. These rules then evict their pods.
fn policy_after_limits(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> Option<PodPolicy> {
    let started = draft.written.nodes.get(&node.name).filter(|state| state.is_in_progress())?.started_at?;
    let is_over = |rule: &PodRule| {
        rule.completion_limit().is_some_and(|limit| !ctx.is_before(after(started, limit.value())))
    };
    // Each rule asks for a decision at its limit.
    let over = draft.policy.rules.iter().filter(|rule| is_over(rule)).count();
    let mut policy = (over > 0).then(|| draft.policy.clone())?;
    for rule in policy.rules.iter_mut().filter(|rule| is_over(rule)) {
        rule.action = PodAction::Evict;
    }
    Some(policy)
}

/// Lets pods wait for those of a lower order, and the pod of the controller for all others.
///
/// Blockers that never clear are still reported. Pods that operators move do not wait: their operators react to the
/// cordon anyway.
fn apply_order(pods: &mut EvictablePods, ctx: &Context<'_>, policy: &PodPolicy) {
    let own = ctx.settings.own_pod.as_ref();
    let is_own = |pod: &Pod| is_own(own, pod);
    let order = |judged: &JudgedPod| (is_own(&judged.pod), judged.judgement.order);
    // With `EvictOthers` no pod waits for one that never leaves.
    let counts = |judged: &&JudgedPod| !(policy.evicts_others() && judged.never_clears());
    let orders = || pods.pods.iter().filter(counts).map(order);
    if orders().min() == orders().max() {
        await_replica(pods, ctx);
        return;
    }
    let mut waits = Vec::new();
    for (index, judged) in pods.pods.iter().enumerate() {
        let JudgedPod { pod, judgement, .. } = judged;
        let is_stronger = |wait: &Wait| {
            wait.outlook == Outlook::NeverClears
                || wait.reason < Reason::AwaitingOrder
                || matches!(wait.reason, Reason::AwaitingOperator | Reason::ReturnsToNode)
        };
        if pod.terminating() || judgement.wait.as_ref().is_some_and(is_stronger) {
            continue;
        }
        let earlier = pods.pods.iter().filter(counts).filter(|other| order(other) < order(judged));
        let earlier: Vec<_> = earlier
            .map(|other| {
                let outlook = other.judgement.wait.as_ref().map(|wait| wait.outlook);
                (&*other.pod, other.judgement.order, outlook)
            })
            .collect();
        let own_order = (!is_own(pod)).then_some(judgement.order);
        waits.push((index, ctx.explainer.behind(pod, own_order, &earlier)));
    }
    for (index, wait) in waits {
        if let (Some(judged), Some(wait)) = (pods.pods.get_mut(index), wait) {
            judged.set_wait(wait);
        }
    }
}

/// Keeps the pod of the controller if no controller would run without it.
fn keep_indispensable(pods: &mut EvictablePods, ctx: &Context<'_>) {
    let own = ctx.settings.own_pod.as_ref();
    let Some(judged) = pods.pods.iter_mut().find(|judged| is_own(own, &judged.pod)) else { return };
    // A missing permission keeps the node from being started, whatever `pods.whenBlocked` says.
    let is_forbidden = judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::Forbidden);
    let stays = judged.judgement.treatment != Treatment::Evict || judged.pod.terminating() || is_forbidden;
    if !stays && let Some(outlook) = controller_pod::is_indispensable(ctx, &judged.pod) {
        judged.set_wait(ctx.explainer.indispensable(&judged.pod, outlook));
    }
}

/// Lets the pod of the controller, if it is the last one, wait for a replica that is starting.
fn await_replica(pods: &mut EvictablePods, ctx: &Context<'_>) {
    let [judged] = pods.pods.as_mut_slice() else { return };
    if judged.pod.terminating() || !is_own(ctx.settings.own_pod.as_ref(), &judged.pod) {
        return;
    }
    let starting = controller_pod::starting_replicas(ctx, &judged.pod);
    if judged.judgement.wait.is_none() && !starting.is_empty() {
        judged.set_wait(ctx.explainer.awaits_replica(&judged.pod, &starting));
    }
}
