//! Pods that provide volumes to other pods. No field says so.

use drainplan_model::cluster::{Cluster, OwnerRef, Pod};

use crate::budget;
use crate::scheduler::is_tied_to;

/// Whether a pod with an operator may provide volumes to the others: it has none itself, and its budget is about no role.
pub fn may_be_storage(cluster: &Cluster, pod: &Pod) -> bool {
    if !pod.claims.is_empty() {
        return false;
    }
    let Some(budget) = cluster.budgets_of(pod).next() else { return false };
    budget::operator(cluster, budget, pod).is_some_and(OwnerRef::is_custom)
        && budget::role_budget(cluster, pod).is_none()
}

/// Whether a pod serves the disks of its node, as the OSDs and monitors of Ceph do: an operator runs it, a budget protects it, and it
/// is tied to its node without a claim.
pub fn is_local_storage(cluster: &Cluster, pod: &Pod) -> bool {
    let Some(node) = pod.node.as_ref().and_then(|name| cluster.node(name)) else { return false };
    if !pod.claims.is_empty() || !is_tied_to(cluster, pod, node) || cluster.budgets_of(pod).next().is_none() {
        return false;
    }
    let workload = cluster.workload_of(pod).and_then(|owner| cluster.workload(&owner.uid));
    let has_operator = workload.and_then(|it| it.owner.as_deref()).is_some_and(OwnerRef::is_custom);
    has_operator || may_be_storage(cluster, pod)
}
