//! Clusters whose only API server goes down with its machine. Each case has a cluster of its own.

use anyhow::{Result, ensure};

use super::cluster::{KUBECTL, boots, no_node_is_cordoned, says, shows, until};
use crate::cluster::{Cluster, NODES, STATE, save_values};
use crate::jobs;
use crate::reboots::{GUIDE, RESTART, edited};

const REBOOTS: &str = "drainplan-reboot";
const UPGRADE: &str = "upgrade-kubeadm";

pub async fn small_cluster_of_one_node(cluster: &Cluster) -> Result<()> {
    deploy_without_budget(cluster).await?;
    install(cluster, "").await?;
    reboots_all(cluster, &NODES[..1]).await
}

pub async fn small_cluster_with_one_worker(cluster: &Cluster) -> Result<()> {
    cluster.sh("kubectl taint node n1 node-role.kubernetes.io/control-plane:NoSchedule").await?;
    deploy_without_budget(cluster).await?;
    install(cluster, "").await?;
    cluster.sh("kubectl drain n2 --ignore-daemonsets --timeout=3m; kubectl uncordon n2").await?;
    cluster.rolled_out("web").await?;
    reboots_all(cluster, &NODES[..2]).await?;
    // The guide does not wait for the new pods of the controller, and the old ones run no Jobs.
    install(cluster, &format!("{} --wait", jobs::COMPONENT)).await?;
    upgrades_both_nodes(cluster).await
}

pub async fn small_cluster_with_two_agents(cluster: &Cluster) -> Result<()> {
    cluster.deploy("web").await?;
    install(cluster, "").await?;
    reboots_all(cluster, &NODES).await
}

/// A PDB would rightly block the drain of the only node that can run its pods.
async fn deploy_without_budget(cluster: &Cluster) -> Result<()> {
    cluster.deploy("web").await?;
    cluster.sh("kubectl delete pdb web").await.map(drop)
}

/// Follows the guide, with a window that is open.
async fn install(cluster: &Cluster, more: &str) -> Result<()> {
    cluster.publish("0.1.0").await?;
    let from_now = jiff::Timestamp::now().strftime("%-M %-H * * *").to_string();
    save_values(GUIDE, &[("0 22 * * SAT", &from_now), ("Europe/Berlin", "UTC")])?;
    let flags = format!(
        "--set reboot.plan.spec.pace.allowControlPlaneOutage=true {more} \
         --set reboot.rebootCommand={RESTART},reboot.sentinelCommand='test -e /run/reboot-required'"
    );
    cluster.helm("0.1.0", &flags).await?;
    cluster.follow(GUIDE, "2. Install the chart", &[]).await.map(drop)
}

async fn reboots_all(cluster: &Cluster, nodes: &[&str]) -> Result<()> {
    let names = nodes.join(" ");
    cluster
        .sh(&format!("for node in {names}; do testbed exec $node touch /run/reboot-required; done"))
        .await?;
    for node in nodes {
        until(cluster, &format!("test $(wc -l <{STATE}/{node}/boots) -gt 1"), "").await?;
    }
    ends_well(cluster, REBOOTS).await?;
    for node in nodes {
        ensure!(boots(node)? == 2, "{node} was not rebooted once");
    }
    cluster.prints("kubectl get nodes --selector drainplan.dev/reboot-required --output name", "").await
}

/// The version has a typo at first, which must cordon nothing.
async fn upgrades_both_nodes(cluster: &Cluster) -> Result<()> {
    let import = "ctr --namespace k8s.io images import $KUBEADM/1.34.0.tar";
    cluster.sh(&format!("for node in n1 n2; do testbed exec $node {import}; done")).await?;
    let changes = [("# pace:", "pace:"), ("vX.Y.Z", "v1.34.0")];
    let sample = edited(&format!("manifests/samples/jobs/{UPGRADE}.yaml"), &changes)?;
    cluster.sh(&format!("sed s/v1.34.0/v1.34.99/ {sample} | kubectl apply -f -")).await?;
    says(cluster, UPGRADE, r#""JobFailed""#).await?;
    cluster.prints("kubectl get nodes --output 'jsonpath={..unschedulable}'", "").await?;

    cluster.sh(&format!("kubectl apply -f {sample}")).await?;
    shows(cluster, "nodes", "{..kubeletVersion}", "v1.34.0 v1.34.0").await?;
    until(cluster, &format!("{KUBECTL} version"), "Server Version: v1.34.0").await?;
    ends_well(cluster, UPGRADE).await
}

/// Waits until the plan has returned all nodes, its status exits with 0, and the workload runs.
async fn ends_well(cluster: &Cluster, plan: &str) -> Result<()> {
    no_node_is_cordoned(cluster).await?;
    let both =
        format!("kubectl drainplan status {plan} && kubectl get drainplan {plan} -o jsonpath={{..reason}}");
    println!("{}", until(cluster, &both, "NothingNeeded").await?);
    cluster.rolled_out("web").await
}
