//! Small random clusters, with the mistakes and shortages that stop drains.

use std::collections::BTreeMap;

use drainplan_planner::reconciler::Random;
use kube::api::DynamicObject;
use serde_json::{Value, json};

use super::expect::Expected;
use super::world::HINT;

const NODES: [&str; 3] = ["node-a", "node-b", "node-c"];

fn pick<T: Clone>(random: &mut Random, from: &[T]) -> T {
    from[usize::try_from(random.below(from.len() as u64)).unwrap_or(0)].clone()
}

/// Returns a situation without expectations, and its objects.
pub fn draw(seed: u64) -> anyhow::Result<(Expected, BTreeMap<u32, Vec<DynamicObject>>)> {
    let (id, random) = (format!("R{seed:02}"), &mut Random::new(seed));
    let namespace = id.to_lowercase();
    let mut objects = vec![json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})];
    let amounts = json!({"cpu": pick(random, &["4", "6", "16", "16"]), "memory": "8Gi", "pods": "30"});
    objects.extend(NODES.map(|name| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, "zone": name}},
            "status": {"capacity": amounts, "allocatable": amounts}})
    }));
    for name in &["web", "api", "db"][..pick(random, &[2, 3])] {
        objects.extend(service(random, &namespace, name));
    }
    let pods = pick(
        random,
        &[json!({}), json!({"emptyDir": "Evict"}), json!({"emptyDir": "Evict", "protected": "Ignore"})],
    );
    let plan = json!({"pods": pods, "pace": {"maxConcurrentNodes": pick(random, &[1, 1, 1, 2])}});
    let nodes = &NODES[..pick(random, &[1, 2, 3])];
    let expected = json!({"id": id, "source": "a seed", "summary": "a random cluster", "nodes": nodes, "plan": plan, "end": {}});
    Ok((serde_json::from_value(expected)?, [(0, serde_json::from_value(objects.into())?)].into()))
}

/// Returns a workload and its budget.
fn service(random: &mut Random, namespace: &str, name: &str) -> Vec<Value> {
    let (labels, replicas) = (json!({"app": name}), pick(random, &[2, 3, 3, 4, 6]));
    let (selector, metadata) =
        (json!({"matchLabels": labels}), json!({"namespace": namespace, "name": name}));
    let spread = |policy: &str| {
        json!({"spec": {"topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": selector, "nodeTaintsPolicy": policy}]}})
    };
    let apart = json!({"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": selector, "topologyKey": "zone"}]});
    let peculiarity = match random.below(16) {
        0 => json!({"spec": {"nodeSelector": {"kubernetes.io/hostname": NODES[0]}}}),
        1 => json!({"spec": {"nodeSelector": {"zone": NODES[0]}}}),
        2 => spread("Ignore"),
        3 => spread("Honor"),
        4 => json!({"spec": {"affinity": {"podAntiAffinity": apart}}}),
        5 => json!({"spec": {"volumes": [{"name": "scratch", "emptyDir": {}}]}}),
        6 => json!({"metadata": {"annotations": {"karpenter.sh/do-not-disrupt": "10h"}}}),
        7 => json!({"metadata": {"annotations": {format!("{HINT}ready"): "never"}}}),
        _ => json!({}),
    };
    let container = json!({"name": "main", "image": "any", "resources": {"requests": {"cpu": pick(random, &["100m", "1"])}}});
    let mut template = json!({"metadata": {"labels": labels}, "spec": {"containers": [container], "terminationGracePeriodSeconds": 1}});
    json_patch::merge(&mut template, &peculiarity);
    let workload = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
        "spec": {"replicas": replicas, "selector": selector, "template": template}});
    let mut spec = match random.below(14) {
        0 => json!({"minAvailable": replicas}),
        1 | 2 => json!({"minAvailable": 1}),
        3 | 4 => json!({"maxUnavailable": "50%"}),
        5 | 6 => return vec![workload],
        _ => json!({"maxUnavailable": 1}),
    };
    spec["selector"] = selector;
    vec![
        workload,
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": spec}),
    ]
}
