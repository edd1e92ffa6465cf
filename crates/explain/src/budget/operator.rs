//! Budgets that never allow an eviction, because an operator moves the pods itself.

use std::sync::Arc;

use drainplan_model::cluster::{
    Amount, Cluster, Labels, Operator, OwnerRef, Pdb, Pod, RestartPolicy, Scale, SingleInstance, System, Text,
};

use super::numbers::selected;
use super::owners::{DesiredReplicas, desired_replicas, scaled_owner};

/// Labels that differ between the pods of one owner and do not mark a role.
const OWN_LABELS: [&str; 4] = [
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "controller-revision-hash",
    "batch.kubernetes.io/job-completion-index",
];

/// Whether an operator probably writes a budget: a custom resource owns it, or the Deployment of its pods. Rook gives the budgets of
/// its monitors and managers no owner.
#[must_use]
pub fn seems_operated(cluster: &Cluster, budget: &Pdb) -> bool {
    if budget.operator.is_some() {
        return true;
    }
    let owner = selected(cluster, budget).next().and_then(|pod| scaled_owner(cluster, pod));
    let Some(deployment) = owner.filter(|owner| &*owner.kind == "Deployment") else { return false };
    cluster.workload(&deployment.uid).and_then(|it| it.owner.as_deref()).is_some_and(OwnerRef::is_custom)
}

/// Returns the owner whose operator moves the pod when it sees the drain. That is a custom resource that owns the budget or
/// runs the pod, or the owner of the pod where the budget is about a role.
///
/// New operators need no entry in the list of systems, except for the pods of a Deployment: many operators only write its budget.
#[must_use]
pub fn operator<'a>(cluster: &Cluster, budget: &'a Pdb, pod: &'a Pod) -> Option<&'a OwnerRef> {
    if cluster.deployment_of(pod).is_some() && !System::runs(pod) {
        return None;
    }
    if let Some(owner) = &budget.operator {
        return Some(owner);
    }
    let owner = operated_owner(cluster, budget, pod)?;
    let is_operated = |pod: &Arc<Pod>| pod.finished() || operated_owner(cluster, budget, pod).is_some();
    selected(cluster, budget).all(is_operated).then_some(owner)
}

/// Returns the budget that selects a pod by a role which an operator can give to another pod.
#[must_use]
pub fn role_budget<'a>(cluster: &'a Cluster, pod: &Pod) -> Option<&'a Arc<Pdb>> {
    let budget = cluster.budgets_of(pod).next()?;
    (is_about_a_role(cluster, budget, pod) && single_instance(cluster, pod).is_none()).then_some(budget)
}

/// Returns the pod that a budget protects as the primary of a database: the only pod with a role that one pod must have.
#[must_use]
pub fn primary<'a>(cluster: &'a Cluster, budget: &'a Pdb) -> Option<&'a Arc<Pod>> {
    if budget.min_available != Some(Amount::Int(1)) || budget.status.disruptions_allowed > 0 {
        return None;
    }
    let pod = only(selected(cluster, budget))?;
    if is_for_replicas(budget) || role_budget(cluster, pod).is_none() {
        return None;
    }
    Some(pod)
}

/// Returns the label by which an operator gives a pod its role: a budget selects by it, and another pod of the owner has another value.
pub fn role_label<'a>(cluster: &'a Cluster, pod: &Pod) -> Option<&'a Text> {
    let owner = pod.owner.as_deref().filter(|owner| owner.is_custom() || &*owner.kind == "StatefulSet")?;
    cluster.pods_of(&owner.uid).find_map(|other| {
        let budgets = cluster.budgets_of(pod).chain(cluster.budgets_of(other));
        let requirements =
            budgets.flat_map(|budget| &budget.selector).flat_map(|selector| &selector.requirements);
        requirements.map(|requirement| &requirement.key).find(|key| {
            let values = pod.labels.get(key).zip(other.labels.get(key));
            !OWN_LABELS.contains(&&***key) && values.is_some_and(|(own, others)| own != others)
        })
    })
}

/// Returns the pod that a budget protects as the only instance of a database.
#[must_use]
pub fn only_instance<'a>(cluster: &'a Cluster, budget: &'a Pdb) -> Option<&'a Arc<Pod>> {
    if budget.min_available != Some(Amount::Int(1)) || budget.status.disruptions_allowed > 0 {
        return None;
    }
    only(selected(cluster, budget)).filter(|pod| single_instance(cluster, pod).is_some())
}

/// Whether a budget selects the role `replica`. While one of two replicas is being replaced, only that word tells their budget from
/// the budget of the primary.
fn is_for_replicas(budget: &Pdb) -> bool {
    let mut requirements = budget.selector.iter().flat_map(|selector| &selector.requirements);
    requirements.any(|it| it.operator == Operator::In && it.values.iter().any(|value| &**value == "replica"))
}

/// Returns the owner of a pod that is the only instance of an operator's database.
///
/// A virtual machine has no scale, and does not restart. A storage pod has no claim, or belongs to a Deployment.
#[must_use]
pub fn single_instance<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<&'a OwnerRef> {
    let owner = pod.owner.as_deref().filter(|owner| owner.is_custom() || &*owner.kind == "StatefulSet")?;
    if pod.claims.is_empty() || pod.restart_policy != RestartPolicy::Always {
        return None;
    }
    let budget = cluster.budgets_of(pod).next()?;
    only(cluster.pods_of(&owner.uid))?;
    only(selected(cluster, budget))?;
    operator(cluster, budget, pod)?;
    match desired_replicas(cluster, &owner.api_version, &owner.kind, &owner.uid) {
        // A rehearsal reads no scale, and most dumps have none.
        DesiredReplicas::Known(1) | DesiredReplicas::Unread => Some(owner),
        DesiredReplicas::Known(_) | DesiredReplicas::None => None,
    }
}

/// Whether a pod is the only instance of a database, and its operator is not known to move it.
pub fn blocks_as_single_instance(cluster: &Cluster, pod: &Pod) -> bool {
    single_instance(cluster, pod).is_some() && SingleInstance::of(pod) != SingleInstance::Moves
}

/// Returns the pod that has not finished, if there is exactly one.
fn only<'a>(pods: impl Iterator<Item = &'a Arc<Pod>>) -> Option<&'a Arc<Pod>> {
    let mut pods = pods.filter(|pod| !pod.finished());
    let first = pods.next()?;
    if pods.next().is_none() { Some(first) } else { None }
}

/// Returns the owner of the pod if an operator moves its pods.
///
/// A custom resource with a scale, such as a `CloneSet`, is a workload like a Deployment. People have written a budget over
/// all its pods that nobody owns.
fn operated_owner<'a>(cluster: &Cluster, budget: &Pdb, pod: &'a Pod) -> Option<&'a OwnerRef> {
    let owner = pod.owner.as_deref()?;
    // An unread scale does not count as none.
    let has_no_scale = || matches!(cluster.scale(&owner.uid), Some(Scale::NoScale(_)));
    ((owner.is_custom() && has_no_scale()) || is_about_a_role(cluster, budget, pod)).then_some(owner)
}

/// Whether the budget selects the pod by a role, such as the primary of a database. A role is a label that is not in the
/// owner's pod template and that not all its pods have: an operator sets it, and can give it to another pod.
fn is_about_a_role(cluster: &Cluster, budget: &Pdb, pod: &Pod) -> bool {
    let Some(owner) = &pod.owner else { return false };
    let unlike = |labels: &Labels| {
        let own = |(key, _): &(&Text, &Text)| OWN_LABELS.contains(&&***key);
        let mine = pod.labels.iter().filter(own);
        let others = labels.iter().filter(|label| !own(label));
        let alike = mine.chain(others).map(|(key, value)| (key.clone(), value.clone()));
        !budget.selects(&Labels::new(alike))
    };
    let pods = || cluster.pods_of(&owner.uid).filter(|other| !other.finished());
    let is_given = || pods().any(|other| unlike(&other.labels));
    match cluster.workload(&owner.uid) {
        // A pod that is missing may or may not have the role.
        Some(of) => {
            let missing = || usize::try_from(of.replicas).is_ok_and(|wanted| pods().count() < wanted);
            // The only instance of a database has no other pod to differ from.
            let is_alone = of.replicas == 1 && &*owner.kind == "StatefulSet" && !pod.claims.is_empty();
            unlike(&of.template_labels) && (is_alone || missing() || is_given())
        }
        None => is_given(),
    }
}
