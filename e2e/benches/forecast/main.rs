//! Measures forecasts of whole clusters, and `doctor --from` with many PDBs. [NODES, by default 5000, is the largest cluster]
//!
//! Each figure is the least CPU time of a few runs. The benchmark fails if one of its ratios exceeds the limit.

mod cpu;
mod upgrades;
mod yardstick;

use std::ops::ControlFlow;
use std::process::{Command, ExitCode, Stdio};

use anyhow::{Context as _, Result, ensure};
use drainplan::cluster::{Cluster, ObjectEvent, ObjectKind, WireObject};
use drainplan::forecast::{Assumptions, Question, expected_course};
use drainplan::planner::Settings;
use harness::large::objects;
use serde_json::{Value, json};

use cpu::{compare, least_time};
use objects::{REPLICAS, node_name, owner, pod, replica_set};

const NOW: &str = "2026-12-01T08:00:00Z";
const HOSTNAME: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";
const PODS_PER_NODE: usize = 30;
const NODES: usize = 1_000;
/// A plan with a soak of a day beside one without.
const MAX_FOR_IDLE_TIME: f64 = 2.0;
const MAX_FOR_TEN_TIMES_THE_BUDGETS: f64 = 12.0;

fn main() -> ExitCode {
    match measure() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn measure() -> Result<bool> {
    let largest = std::env::args().find_map(|size| size.parse().ok()).unwrap_or(5_000);
    let plugin = upgrades::install()?;
    let mut holds = yardstick::agrees(&plugin)? & upgrades::measure(&plugin, largest)?;
    for order in ["ByName", "Fastest"] {
        plan(cluster(NODES), &json!({"order": order}), 1)?;
    }
    let [hurried, idle] = ["0s", "24h"].map(|soak| plan(cluster(NODES / 10), &json!({"soak": soak}), 10));
    holds &= compare("a soak of a day beside none", idle? / hurried?, MAX_FOR_IDLE_TIME);
    harness::build_programs()?;
    for (kind, is_dump, required) in
        [("manifests", false, 1), ("a dump", true, 1), ("a dump, all blocking", true, 2)]
    {
        let [small, large] = [300, 3_000].map(|budgets| doctor(budgets, is_dump, required));
        holds &= compare(
            &format!("doctor on {kind}, 3000 PDBs beside 300"),
            large? / small?,
            MAX_FOR_TEN_TIMES_THE_BUDGETS,
        );
    }
    Ok(holds)
}

fn plan(cluster: Cluster, pace: &Value, repeats: u32) -> Result<f64> {
    let plan = json!({
        "apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan",
        "metadata": {"name": "kernel", "uid": "kernel", "generation": 1, "creationTimestamp": "2026-12-01T07:00:00Z"},
        "spec": {"nodes": {"selector": {"matchExpressions": [{"key": HOSTNAME, "operator": "Exists"}]}}, "afterDrain": {"then": "Uncordon"},
            "pace": pace, "pods": {"emptyDir": "Evict"}},
    });
    let question = Question {
        cluster,
        plans: vec![serde_json::from_value(plan)?],
        plan: "kernel".to_owned(),
        now: NOW.parse()?,
        settings: Settings::default(),
        assumptions: Assumptions::default(),
    };
    let seconds = least_time(repeats, || {
        expected_course(&question, &mut |_, _| ControlFlow::Continue(()), None)
            .and_then(|course| course.ends_at)
            .map(drop)
            .context("the plan does not end")
    })?;
    println!("{} nodes, a plan with {pace}: {seconds:.3} s", question.cluster.node_count());
    Ok(seconds)
}

/// Times `doctor --from` on one namespace, in which each workload has two pods, a Service and a PDB.
fn doctor(budgets: usize, is_dump: bool, required: u8) -> Result<f64> {
    let items: Vec<Value> = (0..budgets).flat_map(|number| application(number, is_dump, required)).collect();
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("many-budgets.json");
    std::fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())?;
    let plugin = harness::program("kubectl-drainplan")?;
    let seconds = least_time(u32::try_from(3_000 / budgets)?, || {
        let status =
            Command::new(&plugin).args(["doctor", "--from"]).arg(&file).stdout(Stdio::null()).status()?;
        ensure!(status.code() == Some(if required < 2 { 0 } else { 3 }), "doctor: {status}");
        Ok(())
    })?;
    println!("{budgets} PDBs: {seconds:.3} s");
    Ok(seconds)
}

fn application(number: usize, is_dump: bool, required: u8) -> Vec<Value> {
    let name = format!("service-{number}");
    let labels = json!({"app": name, "app.kubernetes.io/instance": "shop"});
    let object = |api_version: &str, kind: &str, name: &str, spec: Value| {
        let uid = is_dump.then(|| format!("{kind}-{name}"));
        json!({"apiVersion": api_version, "kind": kind, "spec": spec,
            "metadata": {"namespace": "shop", "name": name, "uid": uid, "labels": labels}})
    };
    let containers = json!({"containers": [{"name": "main", "image": "registry.example.com/shop:1"}]});
    let template = json!({"metadata": {"labels": labels}, "spec": containers});
    let mut budget = object(
        "policy/v1",
        "PodDisruptionBudget",
        &name,
        json!({"minAvailable": required, "selector": {"matchLabels": labels}}),
    );
    let mut objects = vec![
        object("apps/v1", "StatefulSet", &name, json!({"replicas": 2, "template": template})),
        object("v1", "Service", &name, json!({"selector": labels})),
    ];
    if is_dump {
        for replica in 0..2 {
            let mut pod = object("v1", "Pod", &format!("{name}-{replica}"), containers.clone());
            let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": format!("StatefulSet-{name}"), "controller": true});
            json_patch::merge(
                &mut pod,
                &json!({"metadata": {"ownerReferences": [owner]}, "spec": {"nodeName": node_name(replica)},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}),
            );
            objects.push(pod);
            let status = json!({"observedGeneration": 1, "expectedPods": 2, "currentHealthy": 2, "desiredHealthy": required, "disruptionsAllowed": 2 - required});
            json_patch::merge(&mut budget, &json!({"metadata": {"generation": 1}, "status": status}));
        }
    }
    objects.push(budget);
    objects
}

fn cluster(nodes: usize) -> Cluster {
    let mut cluster = Cluster::new();
    let mut list = |kind, object: &str| {
        cluster.observe(ObjectEvent::Listed(WireObject::decode(kind, object)));
    };
    for number in 0..nodes {
        let name = node_name(number);
        let labels = json!({HOSTNAME: name, ZONE: format!("zone-{}", number % 3)});
        let node = json!({"metadata": {"name": name, "uid": name, "labels": labels},
            "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}});
        list(ObjectKind::Node, &node.to_string());
    }
    let pods = nodes * PODS_PER_NODE;
    let selector = |owner: usize| json!({"matchLabels": {"app": format!("service-{owner}")}});
    for number in 0..pods.div_ceil(REPLICAS) {
        list(ObjectKind::ReplicaSet, &replica_set(number));
        let (namespace, _) = owner(number * REPLICAS);
        let budget = json!({"metadata": {"namespace": namespace, "name": format!("service-{number}"), "uid": format!("pdb-{number}"), "generation": 1},
            "spec": {"maxUnavailable": 1, "selector": selector(number)}});
        list(ObjectKind::PodDisruptionBudget, &budget.to_string());
    }
    for number in 0..pods {
        list(ObjectKind::Pod, &pod(number, true, nodes));
    }
    cluster
}
