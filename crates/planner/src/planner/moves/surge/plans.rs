//! What a plan adds to the moves and restarts: the nodes of a plan, and the waits of their other pods.

use std::sync::Arc;

use drainplan_explain::explain::{Owners, Treatment};
use drainplan_model::api::Reason;
use drainplan_model::cluster::{Claim, Pod, Text};

use super::scene::{LeavingNode, Stage};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::moved_owners;
use crate::planner::stored::plan_state::NodeState;

/// Returns the nodes from which a plan moves or restarts pods now, with the pods that nothing else holds back.
pub(super) fn nodes<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<LeavingNode<'a>> {
    if !draft.policy.surges() && !draft.policy.restarts() {
        return Vec::new();
    }
    let mut names: Vec<&Text> =
        draft.actions.draining.iter().filter(|it| it.is_prepared).map(|it| &it.node).collect();
    if !draft.plan.spec.method().evicts && draft.allows_evictions() {
        let is_claimed = |name: &&Text| {
            ctx.cluster
                .node(name)
                .and_then(|node| Claim::on(node))
                .is_some_and(|claim| claim.uid == draft.uid())
        };
        names.extend(draft.pods.keys().filter(is_claimed));
    }
    let policy = Arc::new(draft.policy.clone());
    let may_move = |judged: &&JudgedPod| {
        let is_free = judged.judgement.has_budget && judged.is_free() && !judged.judgement.holds_pod();
        let is_moved = policy.surges() && (judged.awaits_surge() || is_free);
        let is_restarted = judged.awaits_restart() && moved_owners::status_allows_eviction(draft, judged);
        judged.judgement.treatment == Treatment::Evict && judged.pod.is_active() && (is_moved || is_restarted)
    };
    let leaving = |name: &Text| {
        let pods = draft.pods.get(name)?.pods.iter().filter(may_move);
        Some(LeavingNode {
            node: ctx.cluster.node(name).filter(|node| node.is_leaving())?,
            stage: Stage::Drained,
            limit: draft.plan.spec.node_timeout().value(),
            policy: Arc::clone(&policy),
            plan: Some(draft.uid().into()),
            pods: pods.map(|judged| Arc::clone(&judged.pod)).collect(),
        })
    };
    names.into_iter().filter_map(leaving).collect()
}

/// Lets the other pods of a node wait until it is known that the new pods find a node. Otherwise the node might be left half
/// empty.
pub fn hold_back_others(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &mut EvictablePods) {
    if draft.policy.evicts_others() || !draft.policy.surges() {
        return;
    }
    let cluster = ctx.cluster;
    let has_room = |judged: &JudgedPod| {
        Owners::of(cluster, &judged.pod).is_some_and(|owners| {
            cluster.extra_pods_of(&owners.deployment.uid).next().is_some()
                && owners.has_all(cluster, |pod| pod.node.is_some())
        })
    };
    let awaited = pods.pods.iter().filter(|judged| judged.awaits_surge() && !has_room(judged));
    let awaited: Vec<Arc<Pod>> = awaited.map(|judged| Arc::clone(&judged.pod)).collect();
    let awaited: Vec<&Pod> = awaited.iter().map(AsRef::as_ref).collect();
    if awaited.is_empty() {
        return;
    }
    for judged in &mut pods.pods {
        let is_stronger =
            judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason <= Reason::AwaitingSurge);
        // A pod with a budget that has just opened uses the moving pod, which frees the next move.
        if !is_stronger && !judged.pod.terminating() && judged.pod.moving.is_none() {
            judged.set_wait(ctx.explainer.behind_surge(&judged.pod, &awaited));
        }
    }
}

/// Whether the node is released, because a pod cannot move and no other pod has left yet.
pub fn give_up(draft: &PlanDraft<'_>, state: &NodeState, pods: &EvictablePods) -> bool {
    let has_failed = |judged: &JudgedPod| judged.judgement.moved_by_surge && judged.never_clears();
    state.evicted == 0 && !draft.policy.evicts_others() && pods.pods.iter().any(has_failed)
}

/// Whether a pod on a node of this plan has yet to go back to its ReplicaSet.
pub fn is_unfinished(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    ctx.mode.knows_all_plans
        && ctx.cluster.moving_pods().any(|pod| {
            let node = pod.node.as_ref().filter(|name| draft.written.nodes.contains_key(*name));
            pod.is_extra()
                && !ctx.memory.surge_permissions.denied(&pod.namespace)
                && pod.moving.as_ref().is_some_and(|record| !record.awaits_karpenter)
                && node.and_then(|name| ctx.cluster.node(name)).is_some_and(|node| !node.is_leaving())
        })
}
