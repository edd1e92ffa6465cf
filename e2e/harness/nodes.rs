//! Simulated nodes.

use anyhow::Result;
use k8s_openapi::api::core::v1::Node;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, Client, ResourceExt as _};
use serde_json::{Map, Value, json};

use super::{Check, Recorder, TIMEOUT};

/// A condition of node-problem-detector.
pub const DEADLOCK: &str = "KernelDeadlock";

/// Creates nodes for `room` pods each. Returns when pods can be scheduled there.
pub async fn create(client: Client, names: &[String], labels: &Map<String, Value>, room: u32) -> Result<()> {
    for name in names {
        register(client.clone(), name, labels, room).await?;
    }
    let recorder = Recorder::start(Api::<Node>::all(client), None).await?;
    recorder
        .until("nodes can be used", TIMEOUT, |record| {
            let unusable: Vec<&String> =
                names.iter().filter(|name| !record.now.get(*name).is_some_and(|node| usable(node))).collect();
            if unusable.is_empty() {
                Check::Found(())
            } else {
                Check::NotYet(format!("{unusable:?} are not Ready or tainted"))
            }
        })
        .await
}

/// Creates the object of a node for `room` pods, as its kubelet does.
pub async fn register(client: Client, name: &str, labels: &Map<String, Value>, room: u32) -> Result<()> {
    let mut node = json!({
        "metadata": {
            "name": name,
            "annotations": {"kwok.x-k8s.io/node": "fake"},
            "labels": {
                "kubernetes.io/hostname": name,
                "kubernetes.io/os": "linux",
                "kubernetes.io/arch": "amd64",
            },
        },
        "status": {"capacity": capacity(room), "allocatable": capacity(room)},
    });
    if let Some(all) = node.pointer_mut("/metadata/labels").and_then(Value::as_object_mut) {
        all.extend(labels.clone());
    }
    Api::<Node>::all(client).create(&PostParams::default(), &serde_json::from_value(node)?).await?;
    Ok(())
}

/// Changes how many pods fit on a node.
pub async fn resize(client: Client, node: &str, room: u32) -> Result<()> {
    let patch = json!({"status": {"capacity": capacity(room), "allocatable": capacity(room)}});
    Api::<Node>::all(client).patch_status(node, &PatchParams::default(), &Patch::Merge(patch)).await?;
    Ok(())
}

/// Changes `status.nodeInfo` of a node, such as its `bootID`.
pub async fn tells(client: Client, node: &str, info: Value) -> Result<()> {
    let patch = json!({"status": {"nodeInfo": info}});
    Api::<Node>::all(client).patch_status(node, &PatchParams::default(), &Patch::Merge(patch)).await?;
    Ok(())
}

/// Writes the condition `KernelDeadlock` as node-problem-detector does when it starts, and when the status changes.
pub async fn report_deadlock(client: Client, node: &str, is_deadlocked: bool) -> Result<()> {
    let (status, reason, message) = if is_deadlocked {
        ("True", "DockerHung", "task docker:7 blocked for more than 120 seconds.")
    } else {
        ("False", "KernelHasNoDeadlock", "kernel has no deadlock")
    };
    let now = Time(jiff::Timestamp::now());
    let patch = json!({"status": {"conditions": [{
        "type": DEADLOCK, "status": status, "reason": reason, "message": message,
        "lastHeartbeatTime": now, "lastTransitionTime": now,
    }]}});
    Api::<Node>::all(client).patch_status(node, &PatchParams::default(), &Patch::Strategic(patch)).await?;
    Ok(())
}

fn capacity(pods: u32) -> Value {
    json!({"cpu": "32", "memory": "256Gi", "pods": pods.to_string()})
}

fn usable(node: &Node) -> bool {
    let conditions = node.status.as_ref().and_then(|status| status.conditions.as_ref());
    let ready = conditions.into_iter().flatten().any(|it| it.type_ == "Ready" && it.status == "True");
    let taints = node.spec.as_ref().and_then(|spec| spec.taints.as_ref());
    ready && taints.is_none_or(Vec::is_empty)
}

/// Returns the boot ID that the kubelet reports.
pub fn boot_id(node: &Node) -> Option<String> {
    Some(node.status.as_ref()?.node_info.as_ref()?.boot_id.clone())
}

/// Whether the node is cordoned.
pub fn cordoned(node: &Node) -> bool {
    node.spec.as_ref().and_then(|spec| spec.unschedulable).unwrap_or(false)
}

/// Returns how often a node was cordoned, as far as it is recorded.
pub fn times_cordoned(nodes: &Recorder<Node>, name: &str) -> usize {
    let mut states: Vec<bool> = nodes.with(|record| {
        let versions = record.events.iter().filter(|seen| seen.object.name_any() == name);
        versions.map(|seen| cordoned(&seen.object)).collect()
    });
    states.dedup();
    states.into_iter().filter(|is_cordoned| *is_cordoned).count()
}

/// Returns the conditions that drainplan has set on a node, such as `DrainInProgress`.
pub fn drainplan_conditions(node: &Node) -> Vec<&str> {
    let conditions = node.status.iter().filter_map(|status| status.conditions.as_ref()).flatten();
    let ours =
        conditions.filter(|it| it.reason.as_deref() == Some(drainplan_model::api::names::CONDITION_REASON));
    let mut names: Vec<&str> = ours.map(|it| it.type_.as_str()).collect();
    names.sort_unstable();
    names
}

/// Returns the annotations, labels and taints of drainplan on a node, except those that stay: the records of past work and the sign of the agent.
pub fn drainplan_keys(node: &Node) -> Vec<String> {
    let ours = |(key, value): (&String, &String)| {
        key.starts_with(drainplan_model::api::names::PREFIX).then(|| format!("{key}={value}"))
    };
    let taints = node.spec.iter().filter_map(|spec| spec.taints.as_ref()).flatten();
    let taints = taints.filter(|taint| taint.key.starts_with(drainplan_model::api::names::PREFIX));
    node.annotations()
        .iter()
        .filter(|(key, _)| {
            ![
                drainplan_model::api::names::LAST_RESULT,
                drainplan_model::api::names::MAINTENANCE,
                drainplan_model::api::names::REBOOT_AGENT,
                drainplan_model::api::names::REBOOT_REQUIRED_SINCE,
            ]
            .contains(&key.as_str())
        })
        // The details have a time. They count only if they have outlasted their cordon.
        .filter(|(key, _)| *key != drainplan_model::api::names::CORDON_DETAILS || !cordoned(node))
        // A failed node keeps autoscalers away.
        .filter(|(key, _)| {
            *key != drainplan_model::api::names::MARKS
                || !node.annotations().contains_key(drainplan_model::api::names::LEFT_CORDONED)
        })
        .filter_map(ours)
        .chain(node.labels().iter().filter_map(ours))
        .chain(taints.map(|taint| format!("{}:{}", taint.key, taint.effect)))
        .collect()
}
