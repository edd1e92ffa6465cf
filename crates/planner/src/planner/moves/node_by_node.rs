//! `drain` empties several nodes at once, where `kubectl drain` takes one after the other. PDBs make that safe for their pods. Each other
//! workload loses the pods of one node at a time, and keeps its last Ready pods for a while if a replacement is starting.

use std::collections::BTreeMap;

use drainplan_explain::budget::Cause;
use drainplan_explain::explain::Treatment;
use drainplan_model::api::{Outlook, after};
use drainplan_model::cluster::{Node, Pod, RestartPolicy, Text};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::plan_state::NodeState;

/// For how long after its creation the last Ready pods wait for a replacement.
const PATIENCE: SignedDuration = SignedDuration::from_mins(2);

/// Holds back the pods whose workload is losing pods on another node. Returns whether there are any.
pub fn hold_back(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &mut EvictablePods) -> bool {
    if !draft.policy.is_command || draft.plan.spec.nodes.names.len() == 1 {
        return false;
    }
    let mut awaited: BTreeMap<Text, Option<&Pod>> = BTreeMap::new();
    let mut is_held = false;
    for judged in pods.pods.iter_mut().filter(|judged| is_next(ctx, judged)) {
        let Some(workload) = ctx.cluster.workload_of(&judged.pod).map(|owner| owner.uid.clone()) else {
            continue;
        };
        let find = |workload: &Text| awaited_sibling(draft, ctx, node, workload);
        if let Some(sibling) = *awaited.entry(workload).or_insert_with_key(find) {
            judged.set_wait(ctx.explainer.behind_sibling(&judged.pod, sibling));
            is_held = true;
        }
    }
    is_held
}

/// Whether a pod serves, and nothing else would keep it.
fn is_next(ctx: &Context<'_>, judged: &JudgedPod) -> bool {
    let JudgedPod { pod, judgement, .. } = judged;
    judgement.treatment == Treatment::Evict
        && judgement.verdict.cause == Cause::NoBudget
        && judgement.wait.is_none()
        && pod.ready
        && pod.restart_policy == RestartPolicy::Always
        && !is_leaving(ctx, pod)
}

fn is_leaving(ctx: &Context<'_>, pod: &Pod) -> bool {
    pod.terminating() || ctx.memory.evictions.is_in_flight(&pod.uid)
}

/// Returns the pod for which the pods of a workload on this node wait.
fn awaited_sibling<'a>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'a>,
    node: &Node,
    workload: &str,
) -> Option<&'a Pod> {
    let pods = ctx.cluster.pods_of(workload).map(AsRef::as_ref).filter(|pod| !pod.finished_by_itself());
    let (here, elsewhere): (Vec<&Pod>, Vec<&Pod>) =
        pods.partition(|pod| pod.node.as_ref() == Some(&node.name));
    if here.iter().any(|pod| is_leaving(ctx, pod)) {
        return None;
    }
    let is_first = |pod: &&Pod| goes_first(draft, ctx, pod);
    let has_ready_pod = elsewhere.iter().any(|pod| pod.ready && !is_leaving(ctx, pod));
    let is_coming = |pod: &&Pod| !has_ready_pod && is_replacement(draft, ctx, pod);
    elsewhere.iter().copied().find(is_first).or_else(|| elsewhere.iter().copied().find(is_coming))
}

/// Whether a pod is leaving another node of this drain, or is about to. A pod that is stuck holds no other node.
fn goes_first(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let Some(node) = pod.node.as_ref() else { return false };
    if !draft.state.nodes.get(node).is_some_and(NodeState::is_in_progress) {
        return false;
    }
    // The nodes are judged in their order, so only the earlier ones have their pods yet.
    match draft.pods.get(node).and_then(|pods| pods.find(&pod.uid)) {
        Some(earlier) => {
            earlier.judgement.wait.as_ref().is_none_or(|wait| wait.outlook == Outlook::WillClear)
        }
        None => is_leaving(ctx, pod) && pod.deletion.is_none_or(|deletion| ctx.waits_until(deletion.at)),
    }
}

/// Whether a pod was created during the drain, and is expected to be Ready soon.
fn is_replacement(draft: &PlanDraft<'_>, ctx: &Context<'_>, pod: &Pod) -> bool {
    let Some((created, started)) = pod.created.zip(draft.state.started_at) else { return false };
    created.as_second() >= started.as_second()
        && !pod.terminating()
        && ctx.explainer.is_starting(pod)
        && ctx.waits_until(after(created, PATIENCE))
}
