//! The testbed changes nothing on the machine, and sends no traffic out of its namespaces.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Result, ensure};

use super::cluster::{Cluster, NODES, STATE};

/// What kubelet, kube-proxy and containerd set or create on a machine when nothing stops them.
const TRACES: [&str; 14] = [
    "/proc/sys/vm/overcommit_memory",
    "/proc/sys/kernel/panic",
    "/proc/sys/kernel/panic_on_oops",
    "/proc/sys/kernel/keys/root_maxkeys",
    "/proc/sys/kernel/random/boot_id",
    "/proc/sys/kernel/hostname",
    "/proc/sys/net/ipv4/ip_forward",
    "/sys/class/net/br0",
    "/sys/fs/cgroup/kubepods",
    "/sys/fs/cgroup/cpu/k8s.io",
    "/opt/containerd",
    "/var/lib/kubelet",
    "/var/log/pods",
    STATE,
];

/// Returns for each of these paths whether it exists, and its text if it is a file.
pub fn machine() -> BTreeMap<&'static str, (bool, Option<String>)> {
    TRACES
        .into_iter()
        .map(|path| (path, (Path::new(path).exists(), std::fs::read_to_string(path).ok())))
        .collect()
}

pub async fn the_cluster_reaches_nothing_outside(cluster: &Cluster) -> Result<()> {
    cluster
        .prints("ip -brief link | cut -d ' ' -f 1 | cut -d @ -f 1 | sort | xargs", "br0 lo n1 n2 n3")
        .await?;
    cluster.prints("ip -4 route show default; ip -6 route show default", "").await?;
    cluster.deploy("agent").await?;
    for node in NODES {
        let writable = cluster
            .sh(&format!(
                "testbed exec {node} find / /etc /usr /tmp /dev /sys /sys/fs/cgroup /sys/fs/cgroup/* /proc/sys/kernel/pid_max \
                 /proc/sys/vm/swappiness -maxdepth 0 -writable"
            ))
            .await?;
        ensure!(writable.is_empty(), "{node} may write to {writable}");
    }
    // These are only read.
    let real = "for name in systemctl reboot shutdown poweroff halt; do
        for path in $(type -ap $name); do cmp -s $path /run/testbed/refuse || echo $path; done; done";
    cluster.prints(&format!("testbed exec n1 bash -c '{real}'"), "").await
}
