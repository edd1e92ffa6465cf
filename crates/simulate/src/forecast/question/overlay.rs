//! Lays manifests over a cluster: "what if this budget said `maxUnavailable: 2`?"

use std::sync::Arc;

use drainplan_explain::scheduler::{Fit, Load, Moves, Scene};
use drainplan_model::api::DrainPlan;
use drainplan_model::cluster::{
    Cluster, Node, Pdb, Placement, Pod, PodPhase, Surge, Text, Workload, WorkloadKind,
};
use jiff::Timestamp;

/// Changes the cluster as if the manifests were applied. They have the pods of their workloads. Returns what was changed.
pub fn lay_over(cluster: &mut Cluster, manifests: &Cluster, now: Timestamp) -> Vec<String> {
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
    let mut workloads: Vec<&Arc<Workload>> = manifests.workloads().collect();
    workloads.retain(|workload| {
        workload.owner.as_ref().is_none_or(|owner| manifests.workload(&owner.uid).is_none())
    });
    workloads.sort_by_key(|workload| &workload.uid);
    let mut new = Vec::new();
    for workload in workloads {
        let known = cluster.workloads().find(|known| {
            (known.kind, &known.namespace, &known.name)
                == (workload.kind, &workload.namespace, &workload.name)
        });
        changes.push(format!("{} {}/{}", workload.kind.name(), workload.namespace, workload.name));
        let Some(known) = known.cloned() else {
            new.push(workload);
            continue;
        };
        cluster.apply_workload(changed(&known, workload));
        // A manifest without a template changes only the replicas.
        if workload.template_labels.iter().next().is_some()
            && let Some(model) = manifests.pods_of(&workload.uid).next()
        {
            let pods: Vec<Pod> = cluster.pods_of(&known.uid).map(|pod| as_rolled_out(pod, model)).collect();
            for pod in pods {
                cluster.apply_pod(pod);
            }
        }
        if workload.kind == WorkloadKind::Deployment {
            // The Deployment scales the ReplicaSet that has its pods.
            let sets = cluster.replica_sets_of(&known.uid);
            if let Some(set) = sets.max_by_key(|set| (set.replicas, set.name.clone())).cloned() {
                cluster.apply_workload(changed(&set, workload));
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
            None => Node { ready: "True".into(), created: Some(now), ..Node::clone(node) },
        };
        cluster.apply_node(new);
    }
    for workload in new {
        if cluster.intermediaries().admission.quotas.iter().any(|quota| quota.namespace == workload.namespace)
        {
            let note = format!(
                "--with cannot count the new pods of {} in the quota of {}",
                workload.name, workload.namespace
            );
            cluster.unread.objects.push(note);
        }
        add_workload(cluster, manifests, workload);
    }
    changes
}

fn changed(known: &Workload, manifest: &Workload) -> Workload {
    let Workload { replicas, min_ready_seconds, template_node, surge, ordinals, .. } = manifest.clone();
    if manifest.template_labels.iter().next().is_none() {
        return Workload { replicas, ..known.clone() };
    }
    let surge = Surge { max: surge.max, recreates: surge.recreates, ..known.surge };
    Workload { replicas, min_ready_seconds, template_node, surge, ordinals, ..known.clone() }
}

/// Gives a pod the spec and the labels of another one. It keeps what admission may have added: its priority, tolerations, and sidecars with their needs.
fn as_rolled_out(pod: &Pod, model: &Pod) -> Pod {
    let [old, new] = [pod, model].map(|pod| pod.placement.as_deref().cloned().unwrap_or_default());
    let placement = Placement {
        priority: old.priority,
        requests: old.requests.at_least(&new.requests),
        tolerations: [old.tolerations, new.tolerations.clone()].concat(),
        ..new
    };
    let is_of_template = |(key, _): &(&Text, &Text)| !key.contains("pod-") && !key.ends_with("-hash");
    Pod {
        labels: model
            .labels
            .iter()
            .filter(is_of_template)
            .fold(pod.labels.clone(), |labels, (key, value)| labels.with(key, Some(value))),
        placement: Some(Arc::new(placement)),
        pre_stop: pod.pre_stop.max(model.pre_stop),
        grace_seconds: model.grace_seconds,
        startup_limit: model.startup_limit,
        startup_delay: model.startup_delay,
        protection: model.protection.clone(),
        local_volumes: Arc::clone(&model.local_volumes),
        ..pod.clone()
    }
}

/// Adds a workload with its pods. Each is Ready on the node that has the fewest of them, and then the most room.
fn add_workload(cluster: &mut Cluster, manifests: &Cluster, workload: &Arc<Workload>) {
    for owner in manifests.replica_sets_of(&workload.uid).chain([workload]) {
        cluster.apply_workload(Workload::clone(owner));
    }
    let load = |node: &Arc<Node>| {
        (Arc::clone(node), Load::of(cluster.pods_on(&node.name).map(AsRef::as_ref)), 0_usize)
    };
    let mut nodes: Vec<_> = cluster.nodes().map(load).collect();
    let moves = Moves::default();
    for pod in manifests.pods_of(&workload.uid) {
        // Its volumes will be made for the node that it gets.
        let pod = Pod { claims: Box::default(), ..Pod::clone(pod) };
        let fit = Fit::new(Scene { cluster, moves: &moves, drained: None }, &pod);
        let fitting = nodes.iter_mut().filter(|(node, load, _)| {
            pod.node.as_ref().map_or_else(|| fit.misfit(node, load).is_none(), |name| *name == node.name)
        });
        let best = fitting.min_by_key(|(node, load, replicas)| (*replicas, load.rank(node)));
        let node = best.map(|(node, load, replicas)| {
            load.count(&pod, 1);
            *replicas += 1;
            node.name.clone()
        });
        let phase = if node.is_some() { PodPhase::Running } else { PodPhase::Pending };
        cluster.apply_pod(Pod { ready: node.is_some(), phase, node, ..pod });
    }
}

/// Returns a plan from a manifest as if it were created now.
#[must_use]
pub fn new_plan(mut plan: DrainPlan, now: Timestamp) -> DrainPlan {
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    let name = plan.metadata.name.as_deref().unwrap_or_default();
    plan.metadata.uid.get_or_insert_with(|| format!("forecast-{name}"));
    plan.metadata.generation.get_or_insert(1);
    plan.metadata.creation_timestamp.get_or_insert(Time(now));
    plan.status = None;
    plan
}
