//! Operators that give the role of the primary to another pod when its node is cordoned.
//!
//! A switchover has two steps, and no pod is the primary between them. The operator of a custom resource behaves as CloudNativePG does
//! in `make test-databases`: it begins only when no replica is on the node of the primary, and none is starting.

use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_model::cluster::{Cluster, Labels, Pdb, Pod};

use super::components::Roles;
use super::owners::{is_cordoned, lives, role};
use super::state::WorldState;

/// The role of the old primary during a switchover. No budget selects it.
const DEMOTED: &str = "demoted";

impl Roles {
    /// Returns the roles of a workload that a scenario has created.
    pub(super) fn of_workload(name: &str) -> Self {
        Self { label: "app".into(), primary: role(name).into(), replica: Some(name.into()) }
    }

    /// Reads the roles from the pods of a copied database, if this is the budget of its primary.
    pub(super) fn of_budget(cluster: &Cluster, budget: &Pdb) -> Option<Self> {
        let primary = budget::primary(cluster, budget)?;
        let others = cluster.pods_of(&primary.owner.as_ref()?.uid).filter(|pod| pod.uid != primary.uid);
        // A new pod has no role yet.
        let replica = others.max_by_key(|pod| (cluster.budgets_of(pod).next().is_some(), pod.ready))?;
        let mut keys = budget.selector.as_ref()?.requirements.iter().map(|requirement| &requirement.key);
        let label = keys.find(|key| primary.labels.get(key) != replica.labels.get(key))?;
        Some(Self {
            label: label.clone(),
            primary: primary.labels.get(label)?.clone(),
            replica: replica.labels.get(label).cloned(),
        })
    }

    fn is_primary(&self, pod: &Pod) -> bool {
        pod.labels.get(&self.label) == Some(&self.primary)
    }

    fn assign(&self, world: &mut WorldState, pod: &Pod, role: Option<&str>) {
        world.store.edit_pod(&pod.key(), |pod| pod.labels = pod.labels.with(&self.label, role));
    }
}

/// Returns the labels of a new pod. It is a replica, unless the workload has no other pod.
pub(super) fn with_role(world: &WorldState, workload: &str, labels: Labels) -> Labels {
    let Some(roles) = roles_of(world, workload) else { return labels };
    let role =
        if world.pods_of(workload).is_empty() { Some(&*roles.primary) } else { roles.replica.as_deref() };
    labels.with(&roles.label, role)
}

/// Whether the operator takes the node of a pod for one that is drained. CloudNativePG also knows the taints of autoscalers.
fn is_leaving(world: &WorldState, pod: &Pod) -> bool {
    let node = pod.node.as_ref().and_then(|node| world.store.cluster().node(node));
    let knows_taints = pod.owner.as_ref().is_some_and(|owner| owner.is_custom());
    is_cordoned(world, pod) || (knows_taints && node.is_some_and(|node| node.has_removal_taint()))
}

/// Does the next step of a switchover, if one is due.
pub(super) fn switch_over(world: &mut WorldState, workload: &str, pods: &[Arc<Pod>]) {
    let Some(roles) = roles_of(world, workload).cloned() else { return };
    let primary = pods.iter().find(|pod| lives(pod) && roles.is_primary(pod));
    let successor =
        pods.iter().filter(|pod| lives(pod) && pod.ready).min_by_key(|pod| is_leaving(world, pod));
    if let Some(primary) = primary
        && is_leaving(world, primary)
        && successor.is_some_and(|pod| !is_leaving(world, pod))
        && may_begin(world, workload, primary, pods)
    {
        world.count_fault("operator gives a role to another pod");
        return roles.assign(world, primary, Some(&format!("{}-{DEMOTED}", roles.primary)));
    }
    let Some(primary) = primary.or(successor) else { return };
    for pod in pods {
        let role = if pod.uid == primary.uid { Some(&*roles.primary) } else { roles.replica.as_deref() };
        roles.assign(world, pod, role);
    }
}

fn may_begin(world: &WorldState, workload: &str, primary: &Pod, pods: &[Arc<Pod>]) -> bool {
    if primary.owner.as_ref().is_none_or(|owner| !owner.is_custom())
        || pods.iter().any(|pod| pod.finds_no_node())
    {
        return true;
    }
    let elsewhere = pods.iter().filter(|pod| lives(pod) && pod.ready && pod.node != primary.node);
    elsewhere.count() + 1 >= world.replicas(workload)
}

fn roles_of<'w>(world: &'w WorldState, workload: &str) -> Option<&'w Roles> {
    world.operators.get(workload)?.roles.as_ref()
}
