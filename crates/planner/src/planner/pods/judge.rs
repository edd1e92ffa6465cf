//! Finds out why each pod of a node waits: by itself, and because of the other pods.

use std::sync::Arc;

use drainplan_explain::explain::{Treatment, Wait};
use drainplan_model::api::{Outlook, PodAction, PodPolicy, PodRule, Reason, after};
use drainplan_model::cluster::{Node, Pod};

use super::controller_pod::{self, is_own};
use super::{accepted_returns, deletions, failed_surges, finished_pods};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;

/// Judges the pods of a node. Pods that may stay are left out.
pub fn pods_of(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> EvictablePods {
    let mut pods = judged_pods_of(node, ctx, draft);
    failed_surges::explain_failures(draft, ctx, node, &mut pods);
    deletions::explain(draft, ctx, node, &mut pods);
    pods
}

fn judged_pods_of(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> EvictablePods {
    let plan = (draft.uid(), draft.plan.metadata.generation);
    let changed = policy_after_limits(node, ctx, draft);
    let policy = changed.as_ref().unwrap_or(&draft.policy);
    let known = ctx.cache.known_pods.borrow_mut().get(
        plan,
        &node.name,
        ctx.cluster.pod_count(&node.name),
        &ctx.explainer,
    );
    if changed.is_none()
        && let Some(known) = known
    {
        return known;
    }
    let judge = |pod: &Arc<Pod>| JudgedPod {
        pod: Arc::clone(pod),
        judgement: ctx.explainer.judgement(pod, policy),
        is_deleted_at_deadline: false,
    };
    let mut judged: Vec<JudgedPod> = ctx.cluster.pods_on(&node.name).map(judge).collect();
    finished_pods::evict_obstacles(ctx, policy, &mut judged);
    let stays = |pod: &Pod| may_stay(draft, ctx, pod);
    let leaving =
        judged.iter().filter(|judged| judged.judgement.treatment != Treatment::Ignore && !stays(&judged.pod));
    let mut pods = EvictablePods::new(leaving.cloned().collect());
    keep_indispensable(&mut pods, ctx);
    apply_order(&mut pods, ctx, policy);
    // Other replicas and other nodes decide about the pod of the controller.
    if changed.is_none()
        && !judged.iter().any(|judged| controller_pod::is_replica(ctx, &judged.pod) || stays(&judged.pod))
    {
        ctx.cache.known_pods.borrow_mut().insert(plan, &node.name, &judged, &pods, &ctx.explainer);
    }
    pods
}

/// Whether a node counts as empty with a pod that the policy would evict.
pub fn may_stay(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    controller_pod::stays(ctx, &draft.plan.spec, pod) || accepted_returns::is_accepted(draft, ctx, pod)
}

/// Returns the policy for a node on which rules have waited for their `atMost`. These rules then evict their pods.
fn policy_after_limits(node: &Node, ctx: &Context<'_>, draft: &PlanDraft<'_>) -> Option<PodPolicy> {
    let started = draft.written.nodes.get(&node.name).filter(|state| state.is_in_progress())?.started_at?;
    let is_over = |rule: &PodRule| {
        rule.completion_limit().is_some_and(|limit| !ctx.waits_until(after(started, limit.value())))
    };
    // Each rule asks for a decision at its limit.
    let over = draft.policy.rules.iter().filter(|rule| is_over(rule)).count();
    let mut policy = (over > 0).then(|| draft.policy.clone())?;
    for rule in policy.rules.iter_mut().filter(|rule| is_over(rule)) {
        rule.action = Some(PodAction::Evict);
    }
    Some(policy)
}

/// Lets pods wait for those of a lower order, and the pod of the controller for all others.
///
/// Blockers that never clear are still reported. Pods that operators move do not wait: their operators react to the
/// cordon anyway.
fn apply_order(pods: &mut EvictablePods, ctx: &Context<'_>, policy: &PodPolicy) {
    let turns = awaited_pods(pods, policy).map(|judged| Turn::of(ctx, judged));
    if turns.clone().min() == turns.max() {
        await_replica(pods, ctx);
        return;
    }
    let waits: Vec<_> = pods.pods.iter().map(|judged| wait_for_turn(pods, ctx, policy, judged)).collect();
    for (judged, wait) in pods.pods.iter_mut().zip(waits) {
        if let Some(wait) = wait {
            judged.set_wait(wait);
        }
    }
}

/// When a pod leaves its node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Turn {
    Order(i32),
    /// The pod of this controller.
    Last,
}

impl Turn {
    fn of(ctx: &Context<'_>, judged: &JudgedPod) -> Self {
        let own = ctx.settings.own_pod.as_ref();
        if is_own(own, &judged.pod) { Self::Last } else { Self::Order(judged.judgement.order) }
    }
}

/// Returns the pods that later ones wait for. With `EvictOthers` no pod waits for one that never leaves.
fn awaited_pods<'p>(
    pods: &'p EvictablePods,
    policy: &PodPolicy,
) -> impl Iterator<Item = &'p JudgedPod> + Clone {
    pods.pods.iter().filter(|judged| !(policy.evicts_others() && judged.never_clears()))
}

fn wait_for_turn(
    pods: &EvictablePods,
    ctx: &Context<'_>,
    policy: &PodPolicy,
    judged: &JudgedPod,
) -> Option<Wait> {
    if judged.pod.terminating() || judged.judgement.wait.as_ref().is_some_and(says_more_than_order) {
        return None;
    }
    let turn = Turn::of(ctx, judged);
    let mut earlier = Vec::new();
    for other in awaited_pods(pods, policy).filter(|other| Turn::of(ctx, other) < turn) {
        earlier.push((
            &*other.pod,
            other.judgement.order,
            other.judgement.wait.as_ref().map(|wait| wait.outlook),
        ));
    }
    let order = match turn {
        Turn::Order(order) => Some(order),
        Turn::Last => None,
    };
    ctx.explainer.behind(&judged.pod, order, &earlier)
}

fn says_more_than_order(wait: &Wait) -> bool {
    wait.outlook == Outlook::NeverClears
        || wait.reason < Reason::AwaitingOrder
        || matches!(wait.reason, Reason::AwaitingOperator | Reason::ReturnsToNode)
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
