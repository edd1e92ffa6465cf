//! A controller with a broken API server or a wrong clock. It runs beside the cluster, where a case can choose both.

use std::process::Child;

use anyhow::{Result, ensure};
use serde_json::json;

use super::cluster::{KUBECTL, completes, create, says, shows, start_etcd, stop_etcd, until};
use crate::cluster::{Cluster, STATE};

/// Ends the controller when it is dropped.
struct Outside(Child);

impl Drop for Outside {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

async fn scale(cluster: &Cluster, replicas: u8) -> Result<()> {
    let command = format!(
        "{KUBECTL} scale --namespace drainplan-system deployment/drainplan-controller --replicas {replicas}"
    );
    until(cluster, &command, "scaled").await.map(drop)
}

/// Replaces the chart's controller by one that is connected to n3. Returns when it is the leader.
async fn take_over(cluster: &Cluster, log: &str, variables: &str) -> Result<Outside> {
    scale(cluster, 0).await?;
    shows(
        cluster,
        "pods --namespace drainplan-system --field-selector status.phase=Running",
        "{.items}",
        "[]",
    )
    .await?;
    // libfaketime cannot change a static program.
    let program = harness::program("drainplan-controller")?.display().to_string();
    let script = format!(
        "sed s/:6443/:6444/ $KUBECONFIG >{STATE}/tmp/n3.kubeconfig
        exec env KUBECONFIG={STATE}/tmp/n3.kubeconfig {variables} {program} --lease-namespace drainplan-system &>{STATE}/logs/{log}.log"
    );
    let controller = Outside(cluster.bash(&script)?.spawn()?);
    logs(cluster, log, "holds the lease").await?;
    Ok(controller)
}

async fn logs(cluster: &Cluster, log: &str, text: &str) -> Result<()> {
    until(cluster, &format!("cat {STATE}/logs/{log}.log"), text).await.map(drop)
}

pub async fn the_controller_leaves_an_api_server_without_etcd(cluster: &Cluster) -> Result<()> {
    let _controller = take_over(cluster, "stale-controller", "").await?;
    stop_etcd(cluster).await?;
    let died = std::time::Instant::now();
    create(cluster, "stale", &["n4"], json!({"then": "Uncordon"})).await?;
    says(cluster, "stale", "startedAt").await?;
    println!("  the plan began {} s after the end of etcd", died.elapsed().as_secs());
    logs(cluster, "stale-controller", "it may have lost its etcd; connecting anew").await?;
    start_etcd(cluster).await?;
    completes(cluster, "stale").await?;
    scale(cluster, 2).await
}

pub async fn a_wrong_clock_fails_no_node_and_starts_none(cluster: &Cluster) -> Result<()> {
    create(cluster, "clock", &["n4", "n1"], json!({"waitFor": "Release"})).await?;
    says(cluster, "clock", "AwaitingRelease").await?;
    let ahead = "LD_PRELOAD=$KUBEADM/libfaketime.so FAKETIME=+2h FAKETIME_DONT_FAKE_MONOTONIC=1";
    let controller = take_over(cluster, "early-controller", ahead).await?;
    says(cluster, "clock", "clock is 120 minutes ahead").await?;
    cluster.sh("kubectl annotate node n4 drainplan.dev/release=clock").await?;
    let counts = shows(cluster, "drainplan clock", "{.status.nodeCounts}", r#""done":1"#).await?;
    ensure!(counts.contains(r#""pending":1"#), "{counts}");
    cluster.sh("kubectl delete drainplan clock --timeout=2m").await?;
    drop(controller);
    scale(cluster, 2).await
}
