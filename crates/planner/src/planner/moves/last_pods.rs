//! Pods that leave a node after the pods that need them.
//!
//! Storage pods and `system-node-critical` pods go last. A pod that another pod owns, such as the disk of a virtual machine, goes
//! after its owner. An `order` in the rules of the plan counts more.

use std::sync::Arc;

use drainplan_explain::explain::{Earlier, is_local_storage, may_be_storage};
use drainplan_model::api::{Outlook, PodPolicy, Reason};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod};

use super::switchovers;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::pods::controller_pod::is_own;

/// The value of the PriorityClass `system-node-critical`.
const NODE_CRITICAL: i32 = 2_000_001_000;

/// Holds back the pods that other pods of their node still need.
pub fn hold_back(ctx: &Context<'_>, policy: &PodPolicy, pods: &mut EvictablePods) {
    let first = switchovers::first_to_leave(ctx.cluster, pods);
    let mut waits = Vec::new();
    for (index, judged) in pods.pods.iter().enumerate() {
        if !judged.is_free() || judged.pod.terminating() || first.contains(&judged.pod.uid) {
            continue;
        }
        if let Some(owner) = owner_among(pods, judged) {
            if is_worth_waiting_for(policy, owner) {
                waits.push((
                    index,
                    ctx.explainer.awaits_turn(&judged.pod, Earlier::Owner(&owner.pod), outlook(owner)),
                ));
            }
        } else if goes_last(ctx.cluster, judged) {
            let mut users = users_of(ctx, pods, judged);
            users.retain(|user| is_worth_waiting_for(policy, user));
            if let Some(outlook) = users.iter().map(|user| outlook(user)).max() {
                let users: Vec<&Pod> = users.iter().map(|user| Arc::as_ref(&user.pod)).collect();
                waits.push((index, ctx.explainer.awaits_turn(&judged.pod, Earlier::Users(&users), outlook)));
            }
        }
    }
    for (index, wait) in waits {
        if let Some(judged) = pods.pods.get_mut(index) {
            judged.set_wait(wait);
        }
    }
}

/// Returns the pods that leave before a pod of the last group. None of them waits for that pod.
pub fn users_of<'p>(ctx: &Context<'_>, pods: &'p EvictablePods, last: &JudgedPod) -> Vec<&'p JudgedPod> {
    let others = pods.pods.iter().filter(|other| {
        other.pod.uid != last.pod.uid
            && other.judgement.order <= last.judgement.order
            && !goes_last(ctx.cluster, other)
            && !is_own(ctx.settings.own_pod.as_ref(), &other.pod)
            && owner_among(pods, other).is_none()
    });
    others.collect()
}

fn goes_last(cluster: &Cluster, judged: &JudgedPod) -> bool {
    let pod = &judged.pod;
    pod.priority() >= NODE_CRITICAL
        || (judged.judgement.has_budget && is_local_storage(cluster, pod))
        || (judged.is_moved_by_operator() && may_be_storage(cluster, pod))
}

/// Returns the pod that owns a pod, and leaves before it. Longer chains do not count, because they may be cycles.
fn owner_among<'p>(pods: &'p EvictablePods, judged: &JudgedPod) -> Option<&'p JudgedPod> {
    let owner = pods.find(&owning_pod(&judged.pod)?.uid)?;
    (owning_pod(&owner.pod).is_none() && owner.judgement.order <= judged.judgement.order).then_some(owner)
}

fn owning_pod(pod: &Pod) -> Option<&OwnerRef> {
    pod.owner.as_deref().filter(|owner| &*owner.kind == "Pod" && !owner.is_custom())
}

/// Whether a pod still runs, and can leave without the later ones.
fn is_worth_waiting_for(policy: &PodPolicy, judged: &JudgedPod) -> bool {
    let reason = judged.judgement.wait.as_ref().map(|wait| wait.reason);
    let has_ended = matches!(reason, Some(Reason::FinalizerHolds | Reason::KubeletUnreachable));
    let stays = policy.evicts_others() && judged.never_clears();
    !has_ended && !stays && !judged.may_wait_for_neighbours()
}

/// Returns the outlook of a pod that waits for this one. Only the cause itself is reported as `NeverClears`.
fn outlook(earlier: &JudgedPod) -> Outlook {
    earlier.judgement.wait.as_ref().map_or(Outlook::WillClear, |wait| wait.outlook.min(Outlook::MayClear))
}
