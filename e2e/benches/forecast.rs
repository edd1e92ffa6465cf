//! Measures the forecast of a plan that drains a whole cluster, with 30 pods a node. [NODES…]

use std::process::ExitCode;
use std::time::Instant;

use anyhow::{Context as _, Result};
use drainplan::cluster::{Cluster, ObjectEvent, ObjectKind, WireObject};
use drainplan::forecast::{Assumptions, Question, expected_course};
use drainplan::planner::Settings;
use harness::large::objects;
use jiff::Timestamp;
use serde_json::json;

use objects::{REPLICAS, node_name, owner, pod, replica_set};

const PODS_PER_NODE: usize = 30;

fn main() -> ExitCode {
    let sizes: Vec<usize> = std::env::args().filter_map(|size| size.parse().ok()).collect();
    for nodes in if sizes.is_empty() { vec![100, 1_000, 5_000] } else { sizes } {
        if let Err(error) = ["ByName", "Fastest"].into_iter().try_for_each(|order| measure(nodes, order)) {
            eprintln!("bench: {error:#}");
            return ExitCode::FAILURE;
        }
    }
    ExitCode::SUCCESS
}

fn measure(nodes: usize, order: &str) -> Result<()> {
    let question = question(nodes, order)?;
    let start = Instant::now();
    let course = expected_course(&question).context("there is no such plan")?;
    let end = course.ends_at.context("the plan does not end")?;
    println!(
        "{nodes} nodes, {} pods, {order}: a drain of {:#} is forecast in {:.2} s",
        nodes * PODS_PER_NODE,
        end.duration_since(question.now),
        start.elapsed().as_secs_f64()
    );
    Ok(())
}

fn question(nodes: usize, order: &str) -> Result<Question> {
    let mut cluster = Cluster::new();
    let mut list = |kind, object: &str| {
        cluster.observe(ObjectEvent::Listed(WireObject::decode(kind, object)));
    };
    for number in 0..nodes {
        let name = node_name(number);
        let node = json!({"metadata": {"name": name, "uid": name, "labels": {"kubernetes.io/hostname": name}},
            "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}});
        list(ObjectKind::Node, &node.to_string());
    }
    let pods = nodes * PODS_PER_NODE;
    for number in 0..pods.div_ceil(REPLICAS) {
        list(ObjectKind::ReplicaSet, &replica_set(number));
        let (namespace, _) = owner(number * REPLICAS);
        let budget = json!({"metadata": {"namespace": namespace, "name": format!("service-{number}"), "uid": format!("pdb-{number}"), "generation": 1},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": format!("service-{number}")}}}});
        list(ObjectKind::PodDisruptionBudget, &budget.to_string());
    }
    for number in 0..pods {
        list(ObjectKind::Pod, &pod(number, true, nodes));
    }
    let plan = json!({
        "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "kernel", "uid": "kernel", "generation": 1, "creationTimestamp": "2026-12-01T07:00:00Z"},
        "spec": {"nodes": {"selector": {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}}, "afterDrain": {"then": "Uncordon"},
            "pace": {"order": order}, "pods": {"emptyDir": "Evict"}},
    });
    Ok(Question {
        cluster,
        plans: vec![serde_json::from_value(plan)?],
        plan: "kernel".to_owned(),
        now: "2026-12-01T08:00:00Z".parse::<Timestamp>()?,
        settings: Settings::default(),
        assumptions: Assumptions::default(),
    })
}
