//! The sample of a standing plan that reboots nodes with a condition of node-problem-detector.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::{DrainPlanStatus, NeedState, PlanPhase, StallReason, condition};
use harness::nodes::{report_deadlock, times_cordoned};
use harness::{Check, PlanRun, Record, Recorder, boot_id, describe_status, terminating};
use k8s_openapi::api::core::v1::Node;
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::cluster::{Cluster, NODES, TIMEOUT};
use super::jobs::{COMPONENT, NAMESPACE, apply, ended_as};
use super::reboots::{RESTART, ensure_reboots};
use super::requests;

/// Returns how many boot IDs were recorded for a node.
fn boot_ids(record: &Record<Node>, name: &str) -> usize {
    let versions = record.events.iter().filter(|seen| seen.object.name_any() == name);
    let ids = versions.filter_map(|seen| boot_id(&seen.object));
    ids.collect::<BTreeSet<_>>().len()
}

/// Fails unless n1 was cordoned once and rebooted once, and the others never.
fn ensure_one_repair(nodes: &Recorder<Node>) -> Result<()> {
    let cordons = NODES.map(|node| times_cordoned(nodes, node));
    ensure!(cordons == [1, 0, 0], "the nodes were cordoned {cordons:?} times");
    let boots = nodes.with(|record| NODES.map(|node| boot_ids(record, node)));
    ensure!(boots == [2, 1, 1], "the nodes had {boots:?} boot IDs");
    ensure_reboots([1, 0, 0])
}

/// Reports a deadlock of n1 until its reboot. Returns when the plan has nothing to do again.
async fn repairs_one_node(cluster: &Cluster, plan: &PlanRun, nodes: &Recorder<Node>) -> Result<()> {
    report_deadlock(cluster.client.clone(), "n1", true).await?;
    let has_rebooted = nodes.until("n1 has a new boot ID", TIMEOUT, |record| {
        if boot_ids(record, "n1") > 1 {
            Check::Found(())
        } else {
            Check::NotYet(plan.statuses().last().map_or_default(describe_status))
        }
    });
    has_rebooted.await?;
    // The detector starts again with the machine.
    report_deadlock(cluster.client.clone(), "n1", false).await?;
    plan.shows("the end of a run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;
    let status = plan.needs_nothing(TIMEOUT).await?;
    let [run] = status.runs()[..] else { bail!("not one run: {status:#?}") };
    ensure!(
        run.phase == PlanPhase::Completed && run.node_counts.done == 1 && run.pods_evicted >= 3,
        "{run:#?}"
    );
    plan.lists_needs(&[], TIMEOUT).await?;
    cluster.nodes_are_clean().await
}

/// Reports a deadlock of all nodes. Returns when the plan has decided after the `for` of n2 and n3.
async fn stalls(cluster: &Cluster, plan: &PlanRun) -> Result<()> {
    // After its repair, a signal of n1 must last five minutes. It comes first, so no node is due before the limit is exceeded.
    for node in NODES {
        report_deadlock(cluster.client.clone(), node, true).await?;
    }
    let listed = [("n1", NeedState::Observed), ("n2", NeedState::Due), ("n3", NeedState::Due)];
    plan.lists_needs(&listed, TIMEOUT).await?;
    // The answer to a change of the spec proves one more decision.
    let generation = plan.change(json!({"timeouts": {"node": "20m"}})).await?.metadata.generation;
    plan.shows("the changed spec", TIMEOUT, |status| status.observed_generation >= generation).await?;

    let status = plan.lists_needs(&listed, TIMEOUT).await?;
    let stalled = status.condition(condition::STALLED).with_context(|| format!("no stall: {status:#?}"))?;
    ensure!(
        stalled.status == "True"
            && stalled.reason == StallReason::TooManySignals.as_str()
            && stalled.message.contains("3 of 3 nodes")
            && NODES.iter().all(|node| stalled.message.contains(node)),
        "{stalled:#?}"
    );
    println!("  {}", stalled.message);
    Ok(())
}

pub async fn a_condition_reboots_one_node_but_not_all(cluster: &Cluster) -> Result<()> {
    cluster.install(COMPONENT).await?;
    cluster.deploy_on("n1", "web").await?;
    for node in NODES {
        report_deadlock(cluster.client.clone(), node, false).await?;
    }
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;
    let jobs = cluster.record_pods(NAMESPACE).await?;
    let reboot = format!("{RESTART}; sleep inf");
    let replacements = [
        (super::jobs::REBOOT, reboot.as_str()),
        ("for: 5m", "for: 5s"),
        // The default pause would hold a second run even without the limit of signals.
        ("\n  repeat: WhenNeeded", "\n  repeat: WhenNeeded\n  pace: {soak: 0s}"),
    ];
    let plan = apply(cluster, "kernel-deadlock", &replacements).await?;
    plan.needs_nothing(TIMEOUT).await?;

    let ((), answers) = requests::during(cluster, "web", repairs_one_node(cluster, &plan, &nodes)).await?;
    answers.none_failed("the repair of a node")?;
    ended_as(&jobs, &[("n1", "Failed")]).await?;
    ensure_one_repair(&nodes)?;

    let pods = cluster.record_pods("default").await?;
    stalls(cluster, &plan).await?;
    cluster.prints("kubectl get nodes --output 'jsonpath={.items[*].spec.unschedulable}'", "").await?;
    pods.with(|record| {
        ensure!(!record.now.is_empty(), "there are no pods");
        for seen in &record.events {
            ensure!(!seen.deleted && !terminating(&seen.object), "{} was removed", seen.object.name_any());
        }
        Ok(())
    })?;
    ended_as(&jobs, &[("n1", "Failed")]).await?;
    ensure_one_repair(&nodes)
}
