//! The controller on nodes that lose their power, or have another kind of address.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::{Check, Recorder};
use k8s_openapi::api::coordination::v1::Lease;
use kube::Api;

use super::cluster::{Cluster, TIMEOUT, over};

/// Waits for a leader other than this one. Returns the name of its pod.
async fn leader_after(leases: &Recorder<Lease>, old: &str) -> Result<String> {
    let found = leases.until("a new leader", TIMEOUT, |record| {
        let holder = record
            .now
            .values()
            .find_map(|lease| lease.spec.as_ref()?.holder_identity.as_ref()?.split_once('_'));
        match holder.filter(|(pod, _)| *pod != old) {
            Some((pod, _)) => Check::Found(pod.to_owned()),
            None => Check::NotYet(format!("{holder:?}")),
        }
    });
    found.await
}

pub async fn survives_a_power_cut_of_the_leader(cluster: &Cluster) -> Result<()> {
    cluster.install("").await?;
    let leases = Recorder::start(Api::namespaced(cluster.client.clone(), "drainplan-system"), None).await?;
    let leader = leader_after(&leases, "").await?;
    let node = cluster
        .sh(&format!("kubectl -n drainplan-system get pod {leader} --output jsonpath={{.spec.nodeName}}"))
        .await?;
    // Its pod keeps the plan busy, and the leader stays until it is gone.
    cluster.deploy_on(&node, "deaf").await?;

    let plan = cluster.plan("cut", over(&[&node])).await?;
    let is_ending = |status: &drainplan_model::api::DrainPlanStatus| {
        status.nodes.iter().any(|node| node.pods_terminating > 0)
    };
    plan.shows("a terminating pod", TIMEOUT, is_ending).await?;
    cluster.sh(&format!("testbed stop {node}")).await?;
    leader_after(&leases, &leader).await?;

    let taint = "node.kubernetes.io/out-of-service";
    let (_, pod) = plan
        .shows_waiting("the remedy for a dead node", TIMEOUT, |_, pod| pod.message.contains(taint))
        .await?;
    ensure!(pod.message.contains(&node), "{pod:#?}");
    cluster.sh(&format!("kubectl taint node {node} {taint}=nodeshutdown:NoExecute")).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.nodes.first().context("no node")?.pods_left == 0, "{status:#?}");
    cluster.sh(&format!("testbed start {node}; kubectl taint node {node} {taint}-")).await?;
    cluster.nodes_are_clean().await
}

pub async fn works_with_ipv6_first(cluster: &Cluster) -> Result<()> {
    cluster.sh("testbed ipv6-first n3").await?;
    // The kubelet probes the first address of a pod.
    cluster.install(r"--set 'nodeSelector.kubernetes\.io/hostname=n3'").await?;
    let addresses = cluster
        .sh("kubectl -n drainplan-system get pods --output 'jsonpath={.items[*].status.podIP}'")
        .await?;
    ensure!(addresses.split(' ').filter(|address| address.starts_with("fd00:")).count() == 2, "{addresses}");
    cluster.deploy_on("n1", "sidecar").await?;
    let status = cluster.complete("first", over(&["n1"])).await?;
    ensure!(status.nodes[0].pods_evicted == 1, "{status:#?}");
    Ok(())
}
