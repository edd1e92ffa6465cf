//! Reads manifests without a cluster: the pods that their workloads will have are made from the templates.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use foldhash::{HashMap, HashSet};
use serde_json::{Value, json};

use crate::cli::source;
use crate::cluster::{BudgetKey, Cluster, Files, Notes, yaml_documents};

/// The budgets as the API server or a file has them.
pub type Budgets = BTreeMap<BudgetKey, Value>;

/// More pods of one workload say nothing new.
const MAX_REPLICAS: i64 = 1000;
/// How many pods are made for all workloads together. Each workload gets at least [`MIN_REPLICAS`], if it wants them.
const MAX_PODS: i64 = 20_000;
const MIN_REPLICAS: i64 = 10;

/// The kinds that have pods in a cluster, and none in manifests. A DaemonSet is missing: its pods stay on drained nodes.
const WORKLOADS: [&str; 4] = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];

/// An object of a file.
#[derive(Clone)]
pub struct Manifest {
    pub object: Value,
    pub file: String,
    /// The number of its document in the file.
    pub document: usize,
}

/// The namespace, kind and name of a workload.
type WorkloadName = (String, String, String);

/// Reads all objects of files and directories. Lists are taken apart. Returns also what could not be read.
pub fn read(paths: &[PathBuf]) -> anyhow::Result<(Vec<Manifest>, Vec<String>)> {
    let (mut manifests, mut unreadable) = (Vec::new(), Vec::new());
    for path in paths {
        for file in files(path, &mut unreadable)? {
            let (name, text) = source::read(&file)?;
            manifests.extend(of_text(&name, &text, &mut unreadable));
        }
    }
    Ok((manifests, unreadable))
}

/// Returns the objects in the text of a file.
pub fn of_text(name: &str, text: &str, unreadable: &mut Vec<String>) -> Vec<Manifest> {
    let mut manifests = Vec::new();
    for (number, document) in yaml_documents(text).enumerate() {
        let value =
            document.and_then(|json| serde_json::from_str(&json).map_err(|problem| problem.to_string()));
        let document = number + 1;
        match value {
            Ok(value) => {
                let mut objects = Vec::new();
                flatten(value, &mut objects);
                let of_file = |object| Manifest { object, file: name.to_owned(), document };
                manifests.extend(objects.into_iter().map(of_file));
            }
            Err(problem) => unreadable.push(format!("{name}, document {document}: {problem}")),
        }
    }
    // A kustomization, for example, is no object.
    manifests.retain(|manifest| !kind(&manifest.object).is_empty());
    manifests
}

/// Returns the manifests in a directory, or the file itself. Helm charts are templates, so they are unreadable.
fn files(path: &Path, unreadable: &mut Vec<String>) -> anyhow::Result<Vec<PathBuf>> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    if path.join("Chart.yaml").exists() {
        let chart = path.display();
        unreadable.push(format!(
            "{chart} is a Helm chart: helm template {chart} | kubectl drainplan doctor --from -"
        ));
        return Ok(Vec::new());
    }
    let entries =
        std::fs::read_dir(path).with_context(|| format!("cannot read the directory {}", path.display()))?;
    let mut entries: Vec<PathBuf> = entries.map(|entry| Ok(entry?.path())).collect::<std::io::Result<_>>()?;
    entries.sort();
    let mut found = Vec::new();
    for entry in entries {
        let is_manifest = entry.extension().is_some_and(|end| end == "yaml" || end == "yml" || end == "json");
        if entry.is_dir() {
            found.extend(files(&entry, unreadable)?);
        } else if is_manifest {
            found.push(entry);
        }
    }
    Ok(found)
}

fn flatten(value: Value, objects: &mut Vec<Value>) {
    match value {
        Value::Object(mut list) if list.get("items").is_some_and(Value::is_array) => {
            if let Some(Value::Array(items)) = list.remove("items") {
                for item in items {
                    flatten(item, objects);
                }
            }
        }
        Value::Object(object) => objects.push(Value::Object(object)),
        // An empty document.
        _ => {}
    }
}

/// Returns the cluster that has these objects, and what is skipped. A workload without pods gets those that it will have.
pub fn cluster(mut manifests: Vec<Manifest>) -> (Cluster, Notes) {
    let with_pods = owners(&manifests);
    let scaled_to = least_replicas(&manifests);
    let wanted = |object: &Value| {
        let name = name(object, kind(object));
        let needs_pods = WORKLOADS.contains(&kind(object)) && !with_pods.contains(&name);
        let written = object.pointer("/spec/replicas").and_then(Value::as_i64);
        needs_pods.then(|| scaled_to.get(&name).copied().or(written).unwrap_or(1))
    };
    let most =
        most_pods(&manifests.iter().filter_map(|manifest| wanted(&manifest.object)).collect::<Vec<_>>());
    let mut files = Files::default();
    for Manifest { object, file, document } in &mut manifests {
        if kind(object) == "Pod" {
            become_ready(object);
        }
        let made = wanted(object).map(|replicas| made_by(object, replicas, most));
        files.add_object_of(file, *document, &object.to_string());
        for object in made.into_iter().flatten() {
            files.add_object_of(file, *document, &object.to_string());
        }
    }
    files.finish()
}

/// Returns how many pods a workload gets at most, if the workloads want these numbers.
fn most_pods(wanted: &[i64]) -> i64 {
    let fits =
        |most: &i64| wanted.iter().map(|replicas| (*replicas).clamp(0, *most)).sum::<i64>() <= MAX_PODS;
    (MIN_REPLICAS..=MAX_REPLICAS).rev().find(fits).unwrap_or(MIN_REPLICAS)
}

/// Puts all objects without a namespace into this one, as `kubectl apply` does.
pub fn set_namespace(manifests: &mut [Manifest], namespace: &str) {
    for Manifest { object, .. } in manifests {
        let is_namespaced = !matches!(kind(object), "Namespace" | "Node" | "CustomResourceDefinition");
        if is_namespaced && text(object, "/metadata/namespace").is_empty() {
            json_patch::merge(object, &json!({"metadata": {"namespace": namespace}}));
        }
    }
}

/// Returns the budgets among the objects.
pub fn budgets(manifests: &[Manifest]) -> Budgets {
    let budgets = manifests
        .iter()
        .map(|manifest| &manifest.object)
        .filter(|object| kind(object) == "PodDisruptionBudget" && text(object, "/apiVersion") == "policy/v1");
    budgets.map(|budget| (key(budget), budget.clone())).collect()
}

/// Returns the workloads that own an object: those have their pods in the files, or get them by a ReplicaSet.
fn owners(manifests: &[Manifest]) -> HashSet<WorkloadName> {
    let owned = manifests.iter().flat_map(|Manifest { object, .. }| {
        let owners = object.pointer("/metadata/ownerReferences").and_then(Value::as_array);
        let namespace = text(object, "/metadata/namespace");
        owners.into_iter().flatten().map(move |owner| {
            (namespace.to_owned(), text(owner, "/kind").to_owned(), text(owner, "/name").to_owned())
        })
    });
    owned.collect()
}

/// A pod in a manifest was never started. In the cluster it will be Ready.
fn become_ready(pod: &mut Value) {
    if pod.get("status").is_none() {
        json_patch::merge(pod, &json!({"status": ready()}));
    }
}

fn ready() -> Value {
    json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]})
}

/// Returns namespace and name of a budget.
pub fn key(budget: &Value) -> BudgetKey {
    let of = |pointer| text(budget, pointer).into();
    BudgetKey { namespace: of("/metadata/namespace"), name: of("/metadata/name") }
}

/// Returns namespace, kind and name of a workload.
fn name(object: &Value, kind: &str) -> WorkloadName {
    (
        text(object, "/metadata/namespace").to_owned(),
        kind.to_owned(),
        text(object, "/metadata/name").to_owned(),
    )
}

pub fn kind(object: &Value) -> &str {
    text(object, "/kind")
}

/// Returns a text, or an empty one.
pub fn text<'v>(object: &'v Value, pointer: &str) -> &'v str {
    object.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// Returns the fewest replicas that a HorizontalPodAutoscaler may choose, by namespace, kind and name of the workload.
fn least_replicas(manifests: &[Manifest]) -> HashMap<WorkloadName, i64> {
    let objects = manifests.iter().map(|manifest| &manifest.object);
    let autoscalers = objects.filter(|object| kind(object) == "HorizontalPodAutoscaler");
    let target = |scaler: &Value| {
        let of = |pointer| text(scaler, pointer).to_owned();
        let least = scaler.pointer("/spec/minReplicas").and_then(Value::as_i64).unwrap_or(1);
        ((of("/metadata/namespace"), of("/spec/scaleTargetRef/kind"), of("/spec/scaleTargetRef/name")), least)
    };
    autoscalers.map(target).collect()
}

/// Returns the ReplicaSet that a workload will have, and up to `most` of its pods.
fn made_by(workload: &mut Value, replicas: i64, most: i64) -> impl Iterator<Item = Value> + use<> {
    let (namespace, kind, name) = name(workload, kind(workload));
    let uid = |kind: &str| format!("{kind}/{namespace}/{name}");
    json_patch::merge(workload, &json!({"metadata": {"uid": uid(&kind)}, "spec": {"replicas": replicas}}));
    let owner = |kind: &str| {
        let api_version = if kind == "ReplicationController" { "v1" } else { "apps/v1" };
        json!([{"apiVersion": api_version, "kind": kind, "name": name, "uid": uid(kind), "controller": true}])
    };
    let template = workload.pointer("/spec/template").cloned().unwrap_or_default();
    let set = (kind == "Deployment").then(|| {
        json!({
            "apiVersion": "apps/v1", "kind": "ReplicaSet",
            "metadata": {"namespace": namespace, "name": name, "uid": uid("ReplicaSet"), "ownerReferences": owner(&kind)},
            "spec": {"replicas": replicas, "template": template},
        })
    });
    let (uid, owner) = (uid("Pod"), owner(if set.is_some() { "ReplicaSet" } else { &kind }));
    set.into_iter().chain((0..replicas.min(most)).map(move |number| {
        json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {
                "namespace": namespace, "name": format!("{name}-{number}"), "uid": format!("{uid}/{number}"),
                "labels": template.pointer("/metadata/labels"), "ownerReferences": owner,
            },
            "spec": template.get("spec"),
            "status": ready(),
        })
    }))
}
