//! What it costs to explain the drains of other programs.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use harness::Installation;
use harness::large::load::send;
use harness::large::objects::{REPLICAS, node_name, owner};
use jiff::Timestamp;
use kube::Client;
use serde_json::{Value, json};

use super::process::{self, Usage};
use super::size::Size;
use super::times::MAX_START;

/// How many nodes are marked, and how many budgets hold their pods, at most.
const MARKED: usize = 500;
const HOLDING: usize = 1000;
/// Rounds of the survey, of ten seconds each. A cordoned node is reported after six.
const ROUNDS: usize = 9;
/// The most memory, as a multiple of that without marked nodes.
const MAX_MEMORY: f64 = 1.1;

/// Cordons nodes as EKS does, and then has them all drained at once and stuck. Prints what the controller needs.
pub async fn measure(installation: &Installation, client: &Client, size: Size) -> Result<()> {
    let process = installation.controller.process()?;
    process::until_idle(process).await?;
    let (before, nodes) = (Usage::of(process)?.megabytes, MARKED.min(size.nodes));
    ensure!(
        visits(&installation.controller.get("/metrics").await?) == Some(0),
        "unmarked nodes were visited"
    );
    let mark = async |spec: Value| {
        for node in (0..nodes).map(node_name) {
            send(client, "PATCH", &format!("/api/v1/nodes/{node}"), &json!({"spec": spec})).await?;
        }
        anyhow::Ok(())
    };
    let allow = async |max_unavailable: Value| {
        for (namespace, name) in (0..HOLDING.min(size.pods / REPLICAS)).map(|number| owner(number * REPLICAS))
        {
            let path = format!("/apis/policy/v1/namespaces/{namespace}/poddisruptionbudgets/{name}");
            send(client, "PATCH", &path, &json!({"spec": {"maxUnavailable": max_unavailable}})).await?;
        }
        anyhow::Ok(())
    };

    mark(json!({"unschedulable": true})).await?;
    let (events, _) = watch(installation, nodes, before, "are cordoned").await?;
    ensure!(events == 0, "cordons alone have caused {events} events");
    allow(json!(0)).await?;
    mark(json!({"taints": [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]})).await?;
    let (events, memory) = watch(installation, nodes, before, "are being drained and stuck").await?;
    ensure!(events > 0, "no stuck drain was reported");
    // The goal is for the largest cluster. In a small one the same reports are a larger share.
    ensure!(size.nodes < 5000 || memory <= MAX_MEMORY, "the reports need {memory:.2} × the memory");
    allow(json!("25%")).await?;
    mark(json!({"unschedulable": null, "taints": null})).await
}

/// Waits for some rounds, and prints what they cost. Returns the number of new events, and the ratio of memory.
async fn watch(
    installation: &Installation,
    nodes: usize,
    megabytes: f64,
    what: &str,
) -> Result<(usize, f64)> {
    let (controller, since, started) = (&installation.controller, Timestamp::now(), Instant::now());
    let before = Usage::of(controller.process()?)?;
    let first = visits(&controller.get("/metrics").await?).context("no counter of visits")?;
    let has_ended = |text: &str| visits(text) >= Some(first + ROUNDS * nodes);
    controller.answers("/metrics", "the rounds of the survey", MAX_START, has_ended).await?;
    let (after, took) = (Usage::of(controller.process()?)?, started.elapsed());
    let events = installation.audit().requests(|it| {
        it.received >= since && it.is_write_of_controller() && it.resource == "events" && it.verb == "create"
    })?;
    let memory = after.megabytes / megabytes;
    println!(
        "  {nodes} nodes {what}: {memory:.2} × the memory ({:.0} MB and {megabytes:.0} MB), {:.1} % of a core, {} events in {:.0} s",
        after.megabytes,
        after.percent_of_core(&before, took),
        events.len(),
        took.as_secs_f64(),
    );
    Ok((events.len(), memory))
}

fn visits(metrics: &str) -> Option<usize> {
    metrics.lines().find_map(|line| line.strip_prefix("drainplan_marked_node_visits_total ")?.parse().ok())
}
