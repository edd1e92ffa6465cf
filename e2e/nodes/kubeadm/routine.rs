//! The weekly reboots and the upgrade of the whole cluster, while a Service gets requests.

use anyhow::{Result, ensure};

use super::cluster::{boots, no_node_is_cordoned, says, shows};
use crate::cluster::{Cluster, STATE};
use crate::reboots::edited;
use crate::requests;

const NODES: [&str; 4] = ["n1", "n2", "n3", "n4"];
const UPGRADE: &str = "upgrade-kubeadm";

pub async fn weekly_reboots_of_all_nodes(cluster: &Cluster) -> Result<()> {
    let before = NODES.map(boots);
    cluster.sh("kubectl drainplan suspend drainplan-reboot").await?;
    cluster.sh("for node in n1 n2 n3 n4; do testbed exec $node touch /run/reboot-required; done").await?;
    shows(
        cluster,
        "nodes --selector drainplan.dev/reboot-required",
        "{.items[*].metadata.name}",
        "n1 n2 n3 n4",
    )
    .await?;
    let ((), answers) = requests::during(cluster, "web", async {
        cluster.sh("kubectl drainplan resume drainplan-reboot").await?;
        says(cluster, "drainplan-reboot", r#""done":4"#).await?;
        no_node_is_cordoned(cluster).await
    })
    .await?;
    for (node, before) in NODES.into_iter().zip(before) {
        ensure!(boots(node)? == before? + 1, "{node} was not rebooted once");
    }
    cluster.prints(&format!("cd {STATE}; ls -t n?/boots | tail -n 1"), "n4/boots").await?;
    answers.none_failed("four reboots")
}

/// The images of the new version are missing at first, and the check before the drain is switched off. So the real kubeadm fails.
pub async fn an_upgrade_stops_at_its_first_member_and_then_completes(cluster: &Cluster) -> Result<()> {
    let unchecked = [("$work/new/usr/bin/kubeadm", "true"), ("vX.Y.Z", "v1.34.0")];
    let sample = edited(&format!("manifests/samples/jobs/{UPGRADE}.yaml"), &unchecked)?;
    let versions = "{..kubeletVersion}";
    let snapshots = format!("cd {STATE}; sha256sum n?/lib/drainplan/before-1.34.0/etcd.db");
    let ((), answers) = requests::during(cluster, "web", async {
        cluster.sh(&format!("kubectl apply -f {sample}")).await?;
        says(cluster, UPGRADE, "NodeNotBack").await?;
        let status = cluster.sh(&format!("kubectl drainplan status {UPGRADE} || true")).await?;
        println!("{status}");
        ensure!(status.contains("--all-containers"), "the status does not say how to read the log");
        let touched = cluster.sh(&format!("cd {STATE}; grep -l apt-get n?/log/stand-ins")).await?;
        ensure!(touched.lines().count() == 1 && !touched.starts_with("n4"), "packages were installed: {touched}");
        let snapshot = cluster.sh(&snapshots).await?;

        let repair = "for node in n1 n2 n3 n4; do testbed exec $node ctr --namespace k8s.io images import $KUBEADM/1.34.0.tar; done
            kubectl drainplan retry upgrade-kubeadm";
        cluster.sh(repair).await?;
        shows(cluster, "nodes", versions, &["v1.34.0"; 4].join(" ")).await?;
        no_node_is_cordoned(cluster).await?;
        cluster.prints(&snapshots, &snapshot).await
    })
    .await?;
    let images = cluster
        .sh("kubectl get pods --namespace kube-system --output 'jsonpath={..containers[*].image}'")
        .await?;
    ensure!(images.matches(":v1.34.0").count() == 9 && images.matches("etcd:3.6").count() == 3, "{images}");
    answers.none_failed("the upgrade")
}
