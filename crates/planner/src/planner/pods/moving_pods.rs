//! The pods that need another node because of a plan.

use std::sync::Arc;

use drainplan_explain::explain::Treatment;
use drainplan_model::api::MovedOwner;
use drainplan_model::cluster::{Cluster, Node, Pod};

use super::{judge, moved_owners};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;

/// How many missing pods of one owner are counted.
const MAX_STAND_INS: usize = 1000;
const CORDON_TAINT: &str = "node.kubernetes.io/unschedulable";

/// Returns all nodes as a later run will find them: without the cordons of the drains in progress.
pub fn nodes_afterwards(cluster: &Cluster) -> Vec<Arc<Node>> {
    let mut nodes = Vec::new();
    for node in cluster.nodes() {
        // Kubernetes removes the taint a moment after the uncordon.
        let was_cordoned = !node.unschedulable && node.taints.iter().any(|taint| &*taint.key == CORDON_TAINT);
        if node.is_borrowed() || was_cordoned {
            nodes.push(Arc::new(node.back_in_service()));
        } else {
            nodes.push(Arc::clone(node));
        }
    }
    nodes
}

/// Returns the pods that have yet to be evicted, and that will be created again.
pub fn leaving(pods: &EvictablePods) -> Vec<Arc<Pod>> {
    pods.to_evict().map(|judged| &judged.pod).filter(|pod| is_replaced(pod)).cloned().collect()
}

/// Returns [`leaving`] for a pending node. It does not find out why the pods wait, which takes most of the time.
pub fn would_leave(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Vec<Arc<Pod>> {
    let leaves = |pod: &&Arc<Pod>| {
        !pod.terminating()
            && is_replaced(pod)
            && ctx.explainer.treatment(pod, &draft.policy) == Treatment::Evict
            && !judge::may_stay(draft, ctx, pod)
    };
    ctx.cluster.pods_on(&node.name).filter(leaves).cloned().collect()
}

/// Whether another pod follows this one.
pub fn is_replaced(pod: &Pod) -> bool {
    pod.owner.is_some() && !pod.finished()
}

/// Returns the replacements of an owner that have no node yet. Another pod stands in for each that does not exist yet.
///
/// `None` if some are missing, and the owner has no pod that could stand in.
pub fn on_their_way(ctx: &Context<'_>, owner: &MovedOwner) -> Option<Vec<Arc<Pod>>> {
    let Some(awaited) = moved_owners::awaited_pods(ctx, owner) else { return Some(Vec::new()) };
    let counts = ctx.cluster.count_pods_of(&owner.uid);
    if counts.unbound == 0 && counts.placed >= awaited {
        return Some(Vec::new());
    }
    let pods = ctx.cluster.pods_of(&owner.uid).filter(|pod| !pod.finished_by_itself());
    let (ending, present): (Vec<&Arc<Pod>>, Vec<&Arc<Pod>>) = pods.partition(|pod| pod.terminating());
    if ending.is_empty() && present.is_empty() {
        return None;
    }
    let missing = usize::try_from(awaited).unwrap_or(0).saturating_sub(present.len()).min(MAX_STAND_INS);
    let copies = present.iter().chain(&ending).cycle().enumerate().map(|(number, pod)| {
        let uid = format!("{number} like {}", pod.uid).into();
        Arc::new(Pod { uid, node: None, claims: Box::default(), ..Pod::clone(pod) })
    });
    let stand_ins = ending.iter().copied().cloned().chain(copies).take(missing);
    Some(present.iter().copied().filter(|pod| pod.node.is_none()).cloned().chain(stand_ins).collect())
}
