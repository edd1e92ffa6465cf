//! Pods that are deleted when their node reaches its deadline (`onNodeTimeout: DeletePods`).
//!
//! This is the last resort: a deletion passes all budgets, and keeps only their quorums. So a plan deletes only pods that it would also
//! evict, and only in namespaces whose label allows it. The status of the node says first that the deletion begins.

use drainplan_explain::explain::{Treatment, Wait, allows_deletions};
use drainplan_explain::memory::{Permission, Right};
use drainplan_model::api::{OnNodeTimeout, Outlook, Reason, after};
use drainplan_model::cluster::{Node, Pod, Text};
use jiff::Timestamp;

use super::controller_pod::is_own;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// Whether the plan deletes pods at the deadline of their node.
pub fn deletes(draft: &PlanDraft<'_>) -> bool {
    draft.plan.spec.on_node_timeout() == OnNodeTimeout::DeletePods
}

/// Whether a pod would be deleted at the deadline: the plan would evict it, and its namespace allows the deletion. A pod that returns to
/// its node would do so again.
pub fn is_deleted(ctx: &Context<'_>, judged: &JudgedPod) -> bool {
    let returns = judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::ReturnsToNode);
    judged.judgement.treatment == Treatment::Evict
        && !returns
        && !is_own(ctx.settings.own_pod.as_ref(), &judged.pod)
        && allows_deletions(ctx.cluster, &judged.pod.namespace)
}

/// Explains pods that are deleted at the deadline, and why others are not. Such pods do not keep the node from being started.
pub fn explain(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &mut EvictablePods) {
    if !deletes(draft) {
        return;
    }
    let state = draft.written.nodes.get(&node.name);
    let has_started = state.is_some_and(NodeState::is_in_progress);
    let is_overdue = state.is_some_and(|state| state.deleting_since.is_some());
    let awaited_sibling = |pod: &Pod| {
        let quorums = ctx.explainer.quorums_at_deadline(pod, draft.state.started_at);
        ctx.explainer.awaited_sibling(pod, &quorums)
    };
    for judged in &mut pods.pods {
        if judged.pod.terminating() || judged.judgement.treatment != Treatment::Evict {
            continue;
        }
        let namespace = judged.pod.namespace.clone();
        let is_deleted = is_deleted(ctx, judged);
        if is_deleted
            && let Some(Permission::Denied { user, .. }) = ctx.memory.delete_permissions.of(&namespace)
        {
            // This wait stops a start, but no eviction. So it must not replace one that does, such as the wait for earlier pods.
            let is_evictable = judged.judgement.verdict.code == 201 || judged.is_moved_by_operator();
            if !has_started || !is_evictable {
                judged.set_wait(ctx.explainer.deletion_forbidden(&judged.pod, user));
            }
            continue;
        }
        let is_held =
            |wait: &Wait| wait.outlook != Outlook::WillClear && wait.reason != Reason::AwaitingOrder;
        let Some(mut wait) = judged.judgement.wait.clone().filter(is_held) else { continue };
        if is_deleted && wait.reason != Reason::Forbidden {
            wait.outlook = Outlook::MayClear;
            wait.message = match is_overdue.then(|| awaited_sibling(&judged.pod)).flatten() {
                Some(sibling) => messages::deletion_waits(&wait.message, &sibling.why),
                None => messages::deleted_at_deadline(&wait.message),
            };
            judged.is_deleted_at_deadline = true;
        } else if !allows_deletions(ctx.cluster, &namespace) {
            wait.message = messages::not_deleted_at_deadline(&wait.message, &namespace);
        }
        judged.set_wait(wait);
    }
    update_later_pods(pods);
}

/// Gives the pods that only wait for their turn the outlook that the earlier ones have now.
fn update_later_pods(pods: &mut EvictablePods) {
    let waits = pods.pods.iter().filter_map(|judged| judged.judgement.wait.as_ref());
    let own_waits = waits.filter(|wait| wait.reason != Reason::AwaitingOrder);
    let Some(outlook) = own_waits.map(|wait| wait.outlook).max() else { return };
    for judged in &mut pods.pods {
        let is_outdated = |wait: &&Wait| wait.reason == Reason::AwaitingOrder && wait.outlook > outlook;
        if let Some(wait) = judged.judgement.wait.as_ref().filter(is_outdated) {
            judged.set_wait(Wait { outlook, ..wait.clone() });
        }
    }
}

/// Returns the permissions to delete pods that are unknown or denied.
pub fn permissions(drafts: &[PlanDraft<'_>], ctx: &Context<'_>) -> Vec<(Right, Option<Text>)> {
    let pods = drafts.iter().filter(|draft| deletes(draft)).flat_map(|draft| draft.pods.values());
    let deleted = pods.flat_map(|pods| &pods.pods).filter(|judged| is_deleted(ctx, judged));
    let namespaces = deleted.map(|judged| &judged.pod.namespace);
    let asked = ctx.memory.delete_permissions.to_check(namespaces);
    asked.into_iter().map(|namespace| (Right::Delete, namespace)).collect()
}

/// Whether it is known if the pods of a node may be deleted.
pub fn is_complete(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> bool {
    let pods = draft.pods.get(node).into_iter().flat_map(|pods| &pods.pods);
    let mut deleted = pods.filter(|judged| is_deleted(ctx, judged));
    !deletes(draft) || deleted.all(|judged| ctx.memory.delete_permissions.of(&judged.pod.namespace).is_some())
}

/// Returns until when the deleted pods of a node must be gone.
pub fn deadline(draft: &PlanDraft<'_>, state: &NodeState) -> Option<Timestamp> {
    let timeout = draft.plan.spec.termination_timeout().value();
    Some(after(state.deleting_since?, timeout))
}
