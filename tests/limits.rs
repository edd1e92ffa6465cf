//! No number in an object makes a command panic, or decides how much memory it needs.
//!
//! The commands run with little memory. They have the same planner and simulation as the controller, and a debug build panics at
//! each overflow.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

const PROGRAM: &str = env!("CARGO_BIN_EXE_kubectl-drainplan");
const TIME: &str = "2026-01-01T00:00:00Z";

/// Runs a command on objects, with 256 MB of memory and one minute of CPU time.
fn run(arguments: &[&str], objects: &Value) -> Output {
    let mut command = Command::new("prlimit");
    command.args(["--data=268435456", "--cpu=60", "--core=0", PROGRAM]).args(arguments).args(["--from", "-"]);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    child.stdin.take().unwrap().write_all(list.to_string().as_bytes()).unwrap();
    child.wait_with_output().unwrap()
}

fn node(name: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": name, "uid": name, "resourceVersion": "7", "labels": {"host": name}},
        "status": {"allocatable": {"cpu": 4, "pods": 10}, "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn owner(object: &Value) -> Value {
    let name = &object["metadata"]["name"];
    json!([{"apiVersion": object["apiVersion"], "kind": object["kind"], "name": name, "uid": name, "controller": true}])
}

fn workload(api_version: &str, kind: &str, name: &str, mut spec: Value) -> Value {
    spec["template"] = json!({"metadata": {"labels": {"app": "web"}}});
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"namespace": "shop", "name": name, "uid": name}, "spec": spec})
}

fn pod(of: &Value, number: u8) -> Value {
    let name = format!("{}-{number}", of["metadata"]["name"].as_str().unwrap());
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"namespace": "shop", "name": name, "uid": name, "labels": {"app": "web"}, "ownerReferences": owner(of)},
        "spec": {"nodeName": "a"}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn budget(mut spec: Value) -> Value {
    spec["selector"] = json!({"matchLabels": {"app": "web"}});
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"namespace": "shop", "name": "web", "uid": "budget", "generation": 1}, "spec": spec})
}

fn plan() -> Value {
    json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "p", "uid": "p"},
        "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"then": "Uncordon"}}})
}

/// Returns a cluster in which two pods of the last of these objects are on the node of the plan.
fn cluster(owners: &[Value]) -> Value {
    let of = owners.last().unwrap();
    let others = [plan(), budget(json!({"maxUnavailable": 1})), pod(of, 0), pod(of, 1), node("a"), node("b")];
    others.iter().chain(owners).cloned().collect()
}

/// Returns workloads of each kind that has replicas, with the objects that they need.
fn workloads(replicas: i32) -> Vec<Vec<Value>> {
    let of = |api_version, kind, name| workload(api_version, kind, name, json!({"replicas": replicas}));
    let deployment = of("apps/v1", "Deployment", "web");
    let mut set = of("apps/v1", "ReplicaSet", "web-5d");
    set["metadata"]["ownerReferences"] = owner(&deployment);
    let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "fleets.example.com"},
        "spec": {"group": "example.com", "names": {"kind": "Fleet", "plural": "fleets"}, "versions": [
            {"name": "v1", "served": true, "subresources": {"scale": {"specReplicasPath": ".spec.replicas"}}}]}});
    let spec = json!({"replicas": replicas, "ordinals": {"start": 0}, "podManagementPolicy": "Parallel"});
    vec![
        vec![deployment, set],
        vec![of("v1", "ReplicationController", "web")],
        vec![workload("apps/v1", "StatefulSet", "web", spec)],
        vec![definition, of("example.com/v1", "Fleet", "web")],
    ]
}

/// Returns the JSON pointers of the values that are numbers, times or durations.
fn places(value: &Value, at: &str) -> Vec<String> {
    match value {
        Value::Object(fields) => {
            fields.iter().flat_map(|(key, it)| places(it, &format!("{at}/{key}"))).collect()
        }
        Value::Array(items) => {
            items.iter().enumerate().flat_map(|(key, it)| places(it, &format!("{at}/{key}"))).collect()
        }
        _ if extremes(value).is_empty() => Vec::new(),
        _ => vec![at.to_owned()],
    }
}

/// Returns the largest and smallest values of the same type.
fn extremes(value: &Value) -> Vec<Value> {
    match value.as_str() {
        None if value.is_number() => vec![json!(i32::MAX), json!(i32::MIN), json!(i64::MAX), json!(u64::MAX)],
        Some(TIME) => vec![json!("0000-01-01T00:00:00Z"), json!("9999-12-30T22:00:00Z")],
        Some("10m") => vec![json!("1ms"), json!("99999h99999h")],
        Some("7") => vec![json!(u64::MAX.to_string())],
        _ => Vec::new(),
    }
}

/// Gives one value after the other its extremes, in the objects with these indexes. A command may refuse them.
fn survives_extremes(cluster: &Value, objects: impl IntoIterator<Item = usize>, commands: &[&[&str]]) {
    let usual = run(&["forecast", "p"], cluster);
    assert!(matches!(usual.status.code(), Some(0 | 3)) && usual.stderr.is_empty(), "{usual:?}");
    let mut failures = Vec::new();
    for place in objects.into_iter().flat_map(|index| places(&cluster[index], &format!("/{index}"))) {
        for extreme in extremes(cluster.pointer(&place).unwrap()) {
            let mut changed = cluster.clone();
            *changed.pointer_mut(&place).unwrap() = extreme.clone();
            for command in commands {
                let Output { status, stderr, .. } = run(command, &changed);
                if !matches!(status.code(), Some(0 | 1 | 3)) {
                    let error = String::from_utf8_lossy(&stderr);
                    failures
                        .push(format!("{command:?} with {place} = {extreme}: {status}: {}", error.trim()));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

const COMMANDS: &[&[&str]] = &[&["forecast", "p", "-o", "html"], &["explain", "node", "a"], &["doctor"]];

#[test]
fn forecast_names_a_workload_with_millions_of_replicas() {
    for (owners, kind) in
        workloads(10_000_000).iter().zip(["Deployment", "ReplicationController", "StatefulSet", "Fleet"])
    {
        let output = run(&["forecast", "p"], &cluster(owners));
        let expected = format!(
            "error: no forecast for DrainPlan p: {kind} shop/web lacks 9999998 pods, and a forecast simulates at most 5000 \
             missing pods of all workloads together\n"
        );
        assert_eq!((output.status.code(), &*String::from_utf8_lossy(&output.stderr)), (Some(1), &*expected));
    }
}

#[test]
fn commands_survive_the_numbers_of_workloads() {
    let job = workload("batch/v1", "Job", "web", json!({"parallelism": 2, "ttlSecondsAfterFinished": 1}));
    for owners in workloads(2).into_iter().chain([vec![job]]) {
        survives_extremes(&cluster(&owners), 6..6 + owners.len(), COMMANDS);
    }
}

#[test]
fn commands_survive_the_numbers_of_pods_and_nodes() {
    let mut cluster = cluster(&workloads(2)[0]);
    let spread = json!({"maxSkew": 2, "topologyKey": "host", "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {}});
    let conditions =
        ["PodScheduled", "Ready"].map(|it| json!({"type": it, "status": "True", "lastTransitionTime": TIME}));
    let more = json!({"metadata": {"creationTimestamp": TIME}, "status": {"conditions": conditions},
        "spec": {"terminationGracePeriodSeconds": 1, "topologySpreadConstraints": [spread],
            "containers": [{"resources": {"requests": {"cpu": 1}}}]}});
    json_patch::merge(&mut cluster[2], &more);
    json_patch::merge(&mut cluster[3], &json!({"spec": {"containers": more["spec"]["containers"]}}));
    survives_extremes(&cluster, [2, 5], COMMANDS);
    cluster[2] = pod(&cluster[7], 0);
    json_patch::merge(
        &mut cluster[2],
        &json!({"metadata": {"deletionTimestamp": TIME, "deletionGracePeriodSeconds": 1}}),
    );
    survives_extremes(&cluster, [2], COMMANDS);
}

#[test]
fn commands_survive_the_numbers_of_budgets() {
    let mut cluster = cluster(&workloads(2)[0]);
    cluster[1]["status"] = json!({"observedGeneration": 1, "expectedPods": 2, "currentHealthy": 2, "desiredHealthy": 1,
        "disruptionsAllowed": 1, "disruptedPods": {"web-5d-0": TIME}});
    survives_extremes(&cluster, [1], COMMANDS);
    cluster[1] = budget(json!({"minAvailable": 1}));
    survives_extremes(&cluster, [1], COMMANDS);
}

#[test]
fn forecast_survives_the_numbers_of_plans() {
    let mut cluster = cluster(&workloads(2)[0]);
    let more = json!({"spec": {"pods": {"gracePeriodSeconds": 1}, "afterDrain": {"waitFor": "Reboot"},
        "pace": {"maxConcurrentNodes": 1, "maxUnhealthyNodes": 1, "soak": "10m"},
        "timeouts": {"node": "10m", "plan": "10m", "maintenance": "10m"},
        "windows": [{"schedule": "0 22 * * 6", "duration": "10m"}]}});
    json_patch::merge(&mut cluster[0], &more);
    survives_extremes(&cluster, [0], &COMMANDS[..1]);
    cluster[0] = plan();
    cluster[0]["status"] = json!({"phase": "Running", "startedAt": TIME, "nodes": [
        {"name": "a", "uid": "a", "phase": "Draining", "startedAt": TIME, "podsLeft": 2, "podsEvicted": 0}]});
    survives_extremes(&cluster, [0], &COMMANDS[..1]);
}

#[test]
fn doctor_checks_many_large_workloads() {
    let large =
        |number| workload("apps/v1", "Deployment", &format!("web-{number}"), json!({"replicas": 1000}));
    let objects = (0..1000).map(large).chain([budget(json!({"maxUnavailable": 0}))]).collect();
    let output = run(&["doctor"], &objects);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stdout).contains("1000000"), "{output:?}");
}
