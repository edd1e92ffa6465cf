//! Cases on a cluster of the real kubeadm. Most share one, so each leaves it healthy. `README.md` says how to run them.

mod cluster;
pub mod controllers;
mod etcd;
pub mod members;
pub mod routine;
pub mod small;

use anyhow::Result;

use crate::cluster::Cluster;
use crate::reboots::RESTART;

/// Installs the chart with its plan for reboots, and a Service, unless an earlier run on this cluster has done that.
pub async fn set_up(cluster: &Cluster) -> Result<()> {
    if cluster.sh("kubectl get service web").await.is_ok() {
        return Ok(());
    }
    let flags = format!(
        "--set components.reboot=true,components.jobs=true,reboot.plan.enabled=true,reboot.rebootCommand={RESTART} \
         --set reboot.sentinelCommand='test -e /run/reboot-required'"
    );
    cluster.install(&flags).await?;
    cluster.deploy("web").await
}

/// Runs a case between two moments in which etcd is whole.
pub async fn judge(case: impl Future<Output = Result<()>>) -> Result<()> {
    etcd::is_whole().await?;
    etcd::keeps_quorum(case).await?;
    etcd::is_whole().await
}
