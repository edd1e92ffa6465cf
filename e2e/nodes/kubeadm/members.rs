//! One member fails. Our reboot of another one must not turn that into a loss of the quorum.

use anyhow::{Result, ensure};
use serde_json::json;

use super::cluster::{KUBECTL, boots, completes, create, says, shows, start_etcd, stop_etcd, until};
use crate::cluster::Cluster;

async fn reboot(cluster: &Cluster, plan: &str, nodes: &[&str]) -> Result<()> {
    create(cluster, plan, nodes, json!({"waitFor": "Reboot", "reboot": "Always"})).await
}

async fn is_shown_dead(cluster: &Cluster, node: &str) -> Result<()> {
    let ready = r#"{.status.conditions[?(@.type=="Ready")].status}"#;
    shows(cluster, &format!("node {node}"), ready, "Unknown").await.map(drop)
}

/// n2 is first, because n1 would wait for it after the case before this one.
pub async fn a_member_hangs_right_after_its_return(cluster: &Cluster) -> Result<()> {
    let before = boots("n1")?;
    reboot(cluster, "hang", &["n2", "n1"]).await?;
    says(cluster, "hang", "1 of 2 nodes done").await?;
    cluster.sh("testbed stop n2").await?;
    is_shown_dead(cluster, "n2").await?;
    says(cluster, "hang", "node n2 is unhealthy").await?;
    // The new boot may be a rollback of the update, so a person has to accept the node.
    cluster.sh("testbed start n2").await?;
    says(cluster, "hang", "the machine was unhealthy and booted again").await?;
    shows(cluster, "node n2", "{.spec.unschedulable}", "true").await?;
    ensure!(boots("n1")? == before, "n1 was rebooted");
    until(cluster, &format!("{KUBECTL} uncordon n2"), "uncordoned").await?;
    reboot(cluster, "after-hang", &["n1"]).await?;
    completes(cluster, "after-hang").await
}

pub async fn a_member_dies_while_a_reboot_waits_for_a_lock(cluster: &Cluster) -> Result<()> {
    let before = boots("n2")?;
    let lock = "/run/unattended-upgrades.lock";
    let hold = format!(
        "testbed exec n2 flock {lock} sh -c 'touch /run/busy; while test -e /run/busy; do sleep 1; done'"
    );
    cluster.launch("lock", &hold).await?;
    until(cluster, "testbed exec n2 ls /run/busy", "busy").await?;
    reboot(cluster, "lock", &["n2"]).await?;
    says(cluster, "lock", lock).await?;
    cluster.sh("testbed stop n3").await?;
    let died = std::time::Instant::now();
    shows(cluster, "node n2", r"<{.metadata.labels.drainplan\.dev/state}>", "<>").await?;
    println!("  the order was taken back {} s after the power cut", died.elapsed().as_secs());
    cluster.sh("testbed exec n2 rm /run/busy").await?;
    is_shown_dead(cluster, "n3").await?;
    ensure!(boots("n2")? == before, "n2 was rebooted");
    cluster.sh("testbed start n3").await?;
    completes(cluster, "lock").await?;
    ensure!(boots("n2")? == before + 1, "n2 was not rebooted once");
    Ok(())
}

/// kubeadm connects a kubelet to the API server of its own node, so the node would not stay Ready without its etcd.
async fn connect_kubelet_of_n3(cluster: &Cluster, address: &str) -> Result<()> {
    let script = format!(
        "testbed exec n3 sed -i 's|server: .*|server: https://{address}:6443|' /etc/kubernetes/kubelet.conf
        testbed restart-kubelet n3"
    );
    cluster.sh(&script).await.map(drop)
}

pub async fn etcd_is_dead_on_a_ready_node(cluster: &Cluster) -> Result<()> {
    connect_kubelet_of_n3(cluster, "10.200.0.12").await?;
    shows(cluster, "endpointslice kubernetes", "{.endpoints}", "10.200.0.13").await?;
    cluster.sh("kubectl wait node/n3 --for=condition=Ready --timeout=4m").await?;
    let before = boots("n1")?;
    stop_etcd(cluster).await?;
    let died = std::time::Instant::now();
    reboot(cluster, "etcd", &["n1"]).await?;
    // Where etcd is no static pod, as on Talos, this is the only sign.
    says(cluster, "etcd", "n3 is missing from the endpoints of the Service kubernetes").await?;
    println!("  the endpoint was missed {} s after the end of etcd", died.elapsed().as_secs());
    ensure!(boots("n1")? == before, "n1 was rebooted");
    start_etcd(cluster).await?;
    completes(cluster, "etcd").await?;
    connect_kubelet_of_n3(cluster, "10.200.0.13").await
}
