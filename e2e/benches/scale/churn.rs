//! Changes of pods and nodes while nothing is drained.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::Result;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use harness::large::load::send;
use harness::large::objects::{self, REPLICAS, node_name, owner};
use kube::Client;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until};

use super::kubelets;
use super::process::Usage;
use super::size::Size;

/// How many pods or nodes are updated in a second, and how many pods are replaced.
pub const UPDATES_PER_SECOND: u32 = 100;
const REPLACED_PER_SECOND: u32 = 10;
const MINUTE: Duration = Duration::from_mins(1);
/// How many requests may be without a response.
const MAX_IN_PROGRESS: usize = 50;

/// Updates and replaces pods for some minutes. Prints the memory of a process every ten minutes.
///
/// New pods come to the nodes `on`.
pub async fn replace_and_update(
    client: &Client,
    size: Size,
    on: &[String],
    minutes: usize,
    process: u32,
) -> Result<()> {
    for minute in 1..=minutes {
        let replaced = steadily(REPLACED_PER_SECOND, MINUTE, |number| {
            let node = on.get((number + minute) % on.len().max(1)).map_or("", String::as_str);
            replace(client, size.nodes, node, number, minute)
        });
        tokio::try_join!(update(client, size, MINUTE), replaced)?;
        if minute % 10 == 0 {
            println!("  {:.0} MB of memory after {minute} minutes of churn", Usage::of(process)?.megabytes);
        }
    }
    Ok(())
}

/// Updates the status of pods all over the cluster.
pub async fn update(client: &Client, Size { nodes, pods }: Size, time: Duration) -> Result<()> {
    steadily(UPDATES_PER_SECOND, time, |number| {
        // This step and the number of pods have no common factor, so the pods are visited in a scattered order.
        update_pod(client, nodes, number * 7919 % pods / REPLICAS * REPLICAS)
    })
    .await
}

async fn update_pod(client: &Client, nodes: usize, number: usize) -> Result<()> {
    // The API server sends no event for an update that changes nothing.
    static RESTARTS: AtomicUsize = AtomicUsize::new(1);
    let pod: Value = serde_json::from_str(&objects::pod(number, true, nodes))?;
    let name = pod.pointer("/metadata/name").and_then(Value::as_str).unwrap_or_default();
    let mut statuses = pod.pointer("/status/containerStatuses").cloned().unwrap_or_default();
    if let Some(count) = statuses.pointer_mut("/0/restartCount") {
        *count = json!(RESTARTS.fetch_add(1, Ordering::Relaxed));
    }
    let path = format!("/api/v1/namespaces/{}/pods/{name}/status", owner(number).0);
    send(client, "PATCH", &path, &json!({"status": {"containerStatuses": statuses}})).await.map(drop)
}

/// Changes a label that no plan mentions, on nodes all over the cluster. The controller cannot ignore that, as it could a heartbeat.
pub async fn relabel_nodes(client: &Client, nodes: usize, time: Duration) -> Result<()> {
    static CHANGES: AtomicUsize = AtomicUsize::new(0);
    steadily(UPDATES_PER_SECOND, time, |_| async {
        let number = CHANGES.fetch_add(1, Ordering::Relaxed);
        let patch = json!({"metadata": {"labels": {"example.com/change": number.to_string()}}});
        send(client, "PATCH", &format!("/api/v1/nodes/{}", node_name(number % nodes)), &patch).await.map(drop)
    })
    .await
}

/// Creates a pod, and deletes the one that this function created a minute ago.
async fn replace(client: &Client, nodes: usize, node: &str, number: usize, minute: usize) -> Result<()> {
    let pod: Value = serde_json::from_str(&objects::pod(number * REPLICAS, true, nodes))?;
    let name = |minute: usize| format!("extra-{number}-{minute}");
    kubelets::create_copy(client, &pod, &name(minute), node, Duration::ZERO).await?;
    if minute > 1 {
        let path = format!("/api/v1/namespaces/{}/pods/{}", owner(number * REPLICAS).0, name(minute - 1));
        send(client, "DELETE", &path, &json!({"gracePeriodSeconds": 0})).await?;
    }
    Ok(())
}

/// Does something many times, at a steady rate.
async fn steadily<F: Future<Output = Result<()>>>(
    per_second: u32,
    time: Duration,
    act: impl Fn(usize) -> F,
) -> Result<()> {
    let (start, pause) = (Instant::now(), Duration::from_secs(1) / per_second);
    let times = (0..).map(|number| pause * number).take_while(|after| *after < time);
    let due = stream::iter(times).then(|after| sleep_until(start + after)).enumerate();
    due.map(Ok).try_for_each_concurrent(MAX_IN_PROGRESS, |(number, ())| act(number)).await
}
