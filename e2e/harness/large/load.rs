//! Fills a real cluster with objects. They are written into etcd, because the API server would need half an hour for
//! 150,000 pods.

use std::path::Path;

use anyhow::{Context as _, Result};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use http::Request;
use k8s_openapi::ByteString;
use kube::{Client, Config};
use serde_json::{Value, json};

use super::objects::{self, REPLICAS, owner};

/// Number of simultaneous requests. Each writes one object, because objects of one transaction have the same version, and
/// some of their events would get lost.
const CONCURRENCY: usize = 32;
/// Where the API server keeps the objects of a kind.
const NODES: &str = "minions";
const NAMESPACES: &str = "namespaces";
const REPLICA_SETS: &str = "replicasets";
const PODS: &str = "pods";
const BUDGETS: &str = "poddisruptionbudgets";

/// The database of a cluster.
pub struct Etcd(Client);

impl Etcd {
    /// Connects to the etcd of a cluster of `e2e/testbed`, which is described in this directory.
    pub fn of(testbed: &Path) -> Result<Self> {
        let ports = std::fs::read_to_string(testbed.join("ports"))?;
        let port = ports.lines().find_map(|line| line.strip_prefix("etcd ")).context("etcd has no port")?;
        Ok(Self(Client::try_from(Config::new(format!("http://127.0.0.1:{port}").parse()?))?))
    }

    /// Creates Ready nodes.
    pub async fn nodes(&self, names: &[String], pool: &str) -> Result<()> {
        let node = |name: &String| {
            json!({
                "apiVersion": "v1", "kind": "Node",
                "metadata": {"name": name, "uid": name, "labels": {"kubernetes.io/hostname": name, "pool": pool}},
                "status": {
                    "allocatable": {"cpu": "32", "memory": "128Gi", "pods": "110"},
                    "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady"}],
                },
            })
        };
        self.put(NODES, names.iter().map(node)).await
    }

    /// Creates namespaces, ReplicaSets, pods, and a budget for each ReplicaSet. `change` may change each pod.
    pub async fn pods(&self, nodes: usize, pods: usize, change: impl Fn(&mut Value)) -> Result<()> {
        let owners = 0..pods / REPLICAS;
        let mut namespaces: Vec<String> = owners.clone().map(|number| owner(number * REPLICAS).0).collect();
        namespaces.dedup();
        let namespace = |name: String| {
            json!({
                "apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "uid": name},
                "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Active"},
            })
        };
        self.put(NAMESPACES, namespaces.into_iter().map(namespace)).await?;
        self.put(REPLICA_SETS, owners.clone().map(replica_set)).await?;
        let pod = |number| {
            let mut pod = parsed(&objects::pod(number, true, nodes));
            if let Some(Value::Object(spec)) = pod.pointer_mut("/spec") {
                spec.insert("serviceAccountName".to_owned(), json!("default"));
            }
            change(&mut pod);
            pod
        };
        self.put(PODS, (0..pods).map(pod)).await?;
        // The disruption controller computes a budget again whenever one of its pods changes.
        self.put(BUDGETS, owners.map(budget)).await
    }

    async fn put(&self, kind: &str, objects: impl Iterator<Item = Value>) -> Result<()> {
        let put = |object: Value| {
            let text = |pointer: &str| object.pointer(pointer).and_then(Value::as_str);
            let name = text("/metadata/name").unwrap_or_default();
            let key = match text("/metadata/namespace") {
                Some(namespace) => format!("/registry/{kind}/{namespace}/{name}"),
                None => format!("/registry/{kind}/{name}"),
            };
            let bytes = |text: String| ByteString(text.into_bytes());
            json!({"key": bytes(key), "value": bytes(object.to_string())})
        };
        stream::iter(objects.map(put))
            .map(|put| async move { send(&self.0, "POST", "/v3/kv/put", &put).await })
            .buffer_unordered(CONCURRENCY)
            .try_for_each(|_| async { Ok(()) })
            .await
    }
}

fn parsed(object: &str) -> Value {
    serde_json::from_str(object).unwrap_or_default()
}

fn replica_set(number: usize) -> Value {
    let mut set = parsed(&objects::replica_set(number));
    if let Some(Value::Object(spec)) = set.pointer_mut("/spec") {
        spec.insert("selector".to_owned(), json!({"matchLabels": labels(number)}));
    }
    if let Some(Value::Object(metadata)) = set.pointer_mut("/metadata") {
        metadata.remove("ownerReferences");
    }
    set
}

/// Returns a budget as the disruption controller leaves it.
fn budget(number: usize) -> Value {
    let (namespace, name) = owner(number * REPLICAS);
    let allowed = REPLICAS.div_ceil(4);
    json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"namespace": namespace, "name": name, "uid": format!("budget-{number}"), "generation": 1},
        "spec": {"maxUnavailable": "25%", "selector": {"matchLabels": labels(number)}},
        "status": {
            "observedGeneration": 1, "expectedPods": REPLICAS, "currentHealthy": REPLICAS,
            "desiredHealthy": REPLICAS - allowed, "disruptionsAllowed": allowed,
            "conditions": [{
                "type": "DisruptionAllowed", "status": "True", "reason": "SufficientPods", "message": "",
                "observedGeneration": 1, "lastTransitionTime": "2026-11-30T01:02:05Z",
            }],
        },
    })
}

fn labels(number: usize) -> Value {
    json!({"app": format!("service-{number}")})
}

/// Sends a request and returns the response.
pub async fn send(client: &Client, method: &str, path: &str, body: &Value) -> Result<Value> {
    let kind = if method == "PATCH" { "application/merge-patch+json" } else { "application/json" };
    let request = Request::builder().method(method).uri(path).header("content-type", kind);
    let request = request.body(body.to_string().into_bytes())?;
    client.request(request).await.with_context(|| format!("{method} {path}"))
}
