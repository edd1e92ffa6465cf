//! How the cases look at a cluster whose API servers come and go. They ask again and again, because a watch would end with its server.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::cluster::{Cluster, STATE};

/// How long the upgrade of all nodes may take on a busy machine.
const PATIENCE: Duration = Duration::from_mins(45);
pub const KUBECTL: &str = "kubectl --request-timeout=10s";

/// Repeats a script until it succeeds and prints this text.
pub async fn until(cluster: &Cluster, script: &str, text: &str) -> Result<String> {
    let began = Instant::now();
    loop {
        match cluster.sh(script).await {
            Ok(printed) if printed.contains(text) => return Ok(printed),
            other => ensure!(began.elapsed() < PATIENCE, "{script} has not printed {text:?}, but {other:?}"),
        }
        tokio::time::sleep(Duration::from_secs(2)).await;
    }
}

/// Waits until a field of an object has this text.
pub async fn shows(cluster: &Cluster, object: &str, path: &str, text: &str) -> Result<String> {
    until(cluster, &format!("{KUBECTL} get {object} --output 'jsonpath={path}'"), text).await
}

/// Waits until the status of a plan has this text.
pub async fn says(cluster: &Cluster, plan: &str, text: &str) -> Result<()> {
    shows(cluster, &format!("drainplan {plan}"), "{.status}", text).await.map(drop)
}

pub async fn create(cluster: &Cluster, name: &str, nodes: &[&str], after_drain: Value) -> Result<()> {
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": name},
        "spec": {"nodes": {"names": nodes}, "afterDrain": after_drain}});
    until(cluster, &format!("{KUBECTL} apply --filename - <<<'{plan}'"), name).await.map(drop)
}

pub async fn completes(cluster: &Cluster, plan: &str) -> Result<()> {
    let end =
        shows(cluster, &format!("drainplan {plan}"), "{.status.phase} {.status.finishedAt}", "Z").await?;
    ensure!(end.starts_with("Completed"), "plan {plan} has ended as {end}");
    no_node_is_cordoned(cluster).await
}

pub async fn no_node_is_cordoned(cluster: &Cluster) -> Result<()> {
    shows(cluster, "nodes", "<{..unschedulable}>", "<>").await.map(drop)
}

pub fn boots(node: &str) -> Result<usize> {
    Ok(std::fs::read_to_string(format!("{STATE}/{node}/boots"))?.lines().count())
}

/// Stops the etcd of n3 as an administrator does. Its kubelet and its API server go on.
pub async fn stop_etcd(cluster: &Cluster) -> Result<()> {
    cluster.sh("testbed exec n3 mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes").await?;
    until(cluster, "testbed exec n3 sh -c 'grep -qs newest-etcd /proc/*/comm || echo gone'", "gone")
        .await
        .map(drop)
}

pub async fn start_etcd(cluster: &Cluster) -> Result<()> {
    cluster.sh("testbed exec n3 mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests").await.map(drop)
}
