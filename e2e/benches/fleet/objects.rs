//! The objects of a fleet, as an API server would list them.

use drainplan_planner::reconciler::Random;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::fleet::{Fleet, NODE_CPU, Service};

pub const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);
const SERVICES_IN_A_NAMESPACE: usize = 10;
/// By how much the loads of the nodes differ, in thousandths of a CPU.
const UNEVEN: u64 = 3_000;

/// Returns nodes, workloads, budgets and pods. The pods of a service are on different nodes, chosen by chance among the emptier ones.
pub fn of(fleet: &Fleet, seed: u64) -> Vec<Value> {
    let mut random = Random::new(seed).split("places");
    let mut nodes: Vec<(String, u64)> = fleet.node_names().into_iter().map(|name| (name, 0)).collect();
    let mut objects: Vec<Value> =
        nodes.iter().zip(0..).map(|((name, _), number)| node(name, number)).collect();
    for (number, service) in fleet.services.iter().enumerate() {
        let namespace = format!("team-{}", number / SERVICES_IN_A_NAMESPACE);
        objects.extend(owners(service, &namespace));
        nodes.sort_by_cached_key(|(_, load)| load + random.below(UNEVEN));
        for ((node, load), ordinal) in nodes.iter_mut().zip(0..service.replicas) {
            *load += u64::from(service.cpu);
            objects.push(pod(service, &namespace, ordinal, node));
        }
    }
    objects
}

pub fn node(name: &str, number: u32) -> Value {
    json!({"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": name, "uid": name,
            "labels": {"pool": "fleet", "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": format!("zone-{}", number % 3)}},
        "status": {"allocatable": {"cpu": format!("{NODE_CPU}m"), "pods": "110"}, "nodeInfo": {"bootID": "first"},
            "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn kind(service: &Service) -> &'static str {
    if service.is_stateful { "StatefulSet" } else { "ReplicaSet" }
}

pub fn owners(service: &Service, namespace: &str) -> [Value; 2] {
    let (name, labels) = (&service.name, json!({"app": service.name}));
    [
        json!({"apiVersion": "apps/v1", "kind": kind(service), "metadata": {"namespace": namespace, "name": name, "uid": name},
            "spec": {"replicas": service.replicas, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}}),
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"namespace": namespace, "name": name, "uid": format!("budget-{name}"), "generation": 1},
            "spec": {"maxUnavailable": service.max_unavailable(), "selector": {"matchLabels": labels}}}),
    ]
}

pub fn pod(service: &Service, namespace: &str, ordinal: u32, node: &str) -> Value {
    let created = NOW - SignedDuration::from_hours(24);
    let ready = created + SignedDuration::from_secs(service.startup.into());
    let (name, labels) = (format!("{}-{ordinal}", service.name), json!({"app": service.name}));
    let apart = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}}]}});
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"namespace": namespace, "name": name, "uid": name, "labels": labels, "creationTimestamp": created,
            "generateName": format!("{}-", service.name),
            "ownerReferences": [{"apiVersion": "apps/v1", "kind": kind(service), "name": service.name, "uid": service.name, "controller": true}]},
        "spec": {"nodeName": node, "terminationGracePeriodSeconds": 30, "affinity": if service.is_stateful { apart } else { json!({}) },
            "containers": [{"name": "main", "resources": {"requests": {"cpu": format!("{}m", service.cpu)}}}]},
        "status": {"phase": "Running", "containerStatuses": [{"restartCount": 0, "state": {"running": {}}}],
            "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": created},
                {"type": "Ready", "status": "True", "lastTransitionTime": ready}]}})
}
