//! Lays manifests over a cluster: "what if this budget said `maxUnavailable: 2`?"

use crate::api::DrainPlan;
use crate::cluster::{Cluster, Node, Pdb, Workload, WorkloadKind};

/// Changes the cluster as if the manifests were applied. Returns what was changed.
pub fn lay_over(cluster: &mut Cluster, manifests: &Cluster) -> Vec<String> {
    let mut changes = Vec::new();
    for budget in manifests.budgets() {
        changes.push(format!("PodDisruptionBudget {}/{}", budget.namespace, budget.name));
        let new = match cluster.budget(&budget.key()) {
            Some(known) => Pdb {
                uid: known.uid.clone(),
                generation: known.generation.saturating_add(1),
                status: known.status.clone(),
                ..Pdb::clone(budget)
            },
            None => Pdb { generation: 1, ..Pdb::clone(budget) },
        };
        cluster.apply_budget(new);
    }
    for workload in manifests.workloads() {
        let known = cluster.workloads().find(|known| {
            (known.kind, &known.namespace, &known.name)
                == (workload.kind, &workload.namespace, &workload.name)
        });
        let Some(known) = known.cloned() else { continue };
        changes.push(format!("{} {}/{}", workload.kind.name(), workload.namespace, workload.name));
        cluster.apply_workload(Workload { replicas: workload.replicas, ..Workload::clone(&known) });
        if workload.kind == WorkloadKind::Deployment {
            // The Deployment scales the ReplicaSet that has its pods.
            let sets = cluster.replica_sets_of(&known.uid);
            if let Some(set) = sets.max_by_key(|set| (set.replicas, set.name.clone())).cloned() {
                cluster.apply_workload(Workload { replicas: workload.replicas, ..Workload::clone(&set) });
            }
        }
    }
    for node in manifests.nodes() {
        changes.push(format!("Node {}", node.name));
        let new = match cluster.node(&node.name) {
            Some(known) => Node {
                labels: node.labels.clone(),
                unschedulable: node.unschedulable,
                taints: node.taints.clone(),
                allocatable: if node.allocatable.is_empty() {
                    known.allocatable.clone()
                } else {
                    node.allocatable.clone()
                },
                ..Node::clone(known)
            },
            None => Node { ready: "True".into(), ..Node::clone(node) },
        };
        cluster.apply_node(new);
    }
    changes
}

/// Returns a plan from a manifest as if it were created now.
#[must_use]
pub fn new_plan(mut plan: DrainPlan, now: jiff::Timestamp) -> DrainPlan {
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    plan.metadata.uid.get_or_insert_with(|| "forecast".to_owned());
    plan.metadata.generation.get_or_insert(1);
    plan.metadata.creation_timestamp.get_or_insert(Time(now));
    plan.status = None;
    plan
}
