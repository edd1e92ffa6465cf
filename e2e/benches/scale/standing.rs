//! What a standing plan costs while no node needs it, and what its metrics cost while all do.

use std::time::Instant;

use anyhow::Result;
use drainplan_model::api::names;
use harness::large::objects::node_name;
use harness::nodes::DEADLOCK;
use harness::{Installation, PlanRun};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Node;
use kube::api::{Patch, PatchParams};
use kube::{Api, Client};
use serde_json::{Value, json};

use super::churn;
use super::process::{self, Usage};
use super::size::Size;
use super::times::{MAX_START, UPDATING, closed_window};

const SCRAPES: usize = 21;

/// Changes nodes without a plan, and then with an idle one over all nodes. Prints what the controller needs for both.
pub async fn measure(installation: &Installation, client: &Client, size: Size) -> Result<()> {
    let (cpu_without, writes_without) = while_nodes_change(installation, client, size).await?;
    let spec = json!({
        "nodes": {
            "selector": {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]},
            "when": [{"condition": DEADLOCK}],
        },
        "repeat": "WhenNeeded",
        "afterDrain": {"then": "KeepCordoned"},
    });
    let plan = PlanRun::create(installation.client(), "standing", spec).await?;
    plan.needs_nothing(MAX_START).await?;
    let (cpu, writes) = while_nodes_change(installation, client, size).await?;
    plan.needs_nothing(MAX_START).await?;
    println!(
        "  an idle standing plan, with {} updates of nodes a second: {:.2} × the CPU time without a plan ({cpu:.1} % and {cpu_without:.1} % of a core)",
        churn::UPDATES_PER_SECOND,
        cpu / cpu_without
    );
    println!("    {writes} writes, and {writes_without} without a plan");
    watch_all_nodes(client, size).await?;
    // An edit begins a new rehearsal.
    plan.change(json!({"maxFailedNodes": 1})).await?;
    let (cpu, writes) = while_nodes_change(installation, client, size).await?;
    let megabytes = Usage::of(installation.controller.process()?)?.megabytes;
    println!(
        "  the same while all nodes are watched: {cpu:.1} % of a core, {writes} writes, {megabytes:.0} MB"
    );
    plan.delete().await?;
    plan.gone(MAX_START).await?;
    scrape(installation, client, size).await
}

/// Lets all nodes need a reboot, while a plan waits for its window. Prints the size and the time of a scrape.
async fn scrape(installation: &Installation, client: &Client, size: Size) -> Result<()> {
    let label = |value: Option<&str>| json!({"metadata": {"labels": {names::REBOOT_REQUIRED: value}}});
    patch_all_nodes(client, size, label(Some("true"))).await?;
    let spec = json!({
        "nodes": {
            "selector": {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]},
            "when": [{"label": names::REBOOT_REQUIRED}],
        },
        "repeat": "WhenNeeded",
        "windows": [closed_window()?],
        "afterDrain": {"waitFor": "Reboot"},
    });
    let plan = PlanRun::create(installation.client(), "weekly", spec).await?;
    let has_all =
        |page: &str| page.lines().filter(|line| line.contains("plan=\"weekly\"")).count() >= size.nodes;
    installation.controller.answers("/metrics", "a need for each node", MAX_START, has_all).await?;
    let (mut times, mut bytes) = ([0; SCRAPES], 0);
    for time in &mut times {
        let start = Instant::now();
        bytes = installation.controller.get("/metrics").await?.len();
        *time = start.elapsed().as_millis();
    }
    times.sort_unstable();
    let megabytes = Usage::of(installation.controller.process()?)?.megabytes;
    println!(
        "  a scrape while all nodes need a reboot: {} kB, {} ms (p50), at most {} ms, {megabytes:.0} MB",
        bytes / 1000,
        times[SCRAPES / 2],
        times[SCRAPES - 1]
    );
    plan.delete().await?;
    plan.gone(MAX_START).await?;
    patch_all_nodes(client, size, label(None)).await
}

/// Gives each node the record of a reboot that has just ended.
async fn watch_all_nodes(client: &Client, size: Size) -> Result<()> {
    let now = Timestamp::now();
    let versions = json!({"kernel": "6.12.9", "kubelet": "v1.34.0"});
    let record = json!({"plan": "earlier", "claim": "", "kind": "Reboot", "routine": true, "spec": "", "timeout": "1h",
        "orderedAt": now, "finishedAt": now, "watchedUntil": now + SignedDuration::from_hours(1),
        "before": versions, "after": versions, "baseline": {}, "version": "2", "state": "Watched", "watch": {}, "result": "Succeeded"});
    patch_all_nodes(
        client,
        size,
        json!({"metadata": {"annotations": {names::MAINTENANCE: record.to_string()}}}),
    )
    .await
}

async fn patch_all_nodes(client: &Client, size: Size, patch: Value) -> Result<()> {
    let patch = Patch::Merge(patch);
    let nodes = Api::<Node>::all(client.clone());
    for number in 0..size.nodes {
        nodes.patch(&node_name(number), &PatchParams::default(), &patch).await?;
    }
    Ok(())
}

/// Returns the controller's percentage of a core, and the number of its writes.
async fn while_nodes_change(
    installation: &Installation,
    client: &Client,
    size: Size,
) -> Result<(f64, usize)> {
    let process = installation.controller.process()?;
    process::until_idle(process).await?;
    let (since, before) = (Timestamp::now(), Usage::of(process)?);
    churn::relabel_nodes(client, size.nodes, UPDATING).await?;
    let percent = Usage::of(process)?.percent_of_core(&before, UPDATING);
    let writes = installation.audit().requests(|it| it.received >= since && it.is_write_of_controller())?;
    Ok((percent, writes.len()))
}
