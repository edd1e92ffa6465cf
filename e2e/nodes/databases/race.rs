//! drainplan and the real kured each reboot a cluster of their own, in three rounds.

use std::time::{Duration, Instant};

use anyhow::Result;
use harness::{Check, Record, Recorder, boot_id, cordoned};
use k8s_openapi::api::core::v1::Node;
use kube::Api;
use serde_json::json;

use super::postgres::Database;
use super::weekly::{backdate, need_reboots};
use super::writer;
use crate::cluster::{Cluster, NODES};
use crate::reboots::{COMPONENT, RESTART, with_daemon_set};
use crate::requests;
use crate::volumes::Volumes;

/// The PDB is corrected after this time.
const BLOCKED_FOR: Duration = Duration::from_mins(3);
/// A round ends after this time, even if nodes are left.
const LONGEST_ROUND: Duration = Duration::from_mins(6);

#[derive(Clone, Copy)]
enum Tool {
    Drainplan,
    Kured,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Round {
    NormalNight,
    BlockingBudget,
    BadUpdate,
}

pub async fn with_drainplan(cluster: &Cluster) -> Result<()> {
    let values = [
        "reboot.plan.enabled=true,reboot.plan.spec.pods.emptyDir=Evict",
        "reboot.sentinelCommand='test -e /run/reboot-required'",
        &format!("reboot.rebootCommand={RESTART}"),
    ];
    cluster.install(&format!("{COMPONENT} --set {}", values.join(","))).await?;
    Box::pin(race(cluster, Tool::Drainplan)).await
}

/// Applies kured's own manifests. The cluster has no registry, so the program is mounted into another image.
pub async fn with_kured(cluster: &Cluster) -> Result<()> {
    let patch = json!({"spec": {"template": {"spec": {
        "volumes": [{"name": "programs", "hostPath": {"path": "/var/lib/kured"}}],
        "containers": [{
            "name": "kured",
            "image": "busybox:1.37",
            "args": ["--period=10s", format!("--reboot-command=/usr/local/sbin/{RESTART}")],
            "volumeMounts": [{"name": "programs", "mountPath": "/usr/bin"}],
        }],
    }}}});
    let script = format!(
        "for node in n1 n2 n3; do
            testbed exec $node install -D /dev/stdin /var/lib/kured/kured <$PACKAGES/kured/kured
            testbed exec $node ln -s /bin/busybox /var/lib/kured/nsenter
        done
        kubectl apply --filename $PACKAGES/kured
        kubectl patch daemonset/kured --namespace kube-system --patch '{patch}'
        kubectl rollout status daemonset/kured --namespace kube-system --timeout=4m"
    );
    cluster.sh(&script).await?;
    Box::pin(race(cluster, Tool::Kured)).await
}

async fn race(cluster: &Cluster, tool: Tool) -> Result<()> {
    let database = Database::install_alone(cluster, 3, Volumes::Local).await?;
    cluster.deploy("web").await?;
    for round in [Round::NormalNight, Round::BlockingBudget, Round::BadUpdate] {
        database.is_healthy().await?;
        match round {
            Round::NormalNight => print_memory(cluster).await?,
            Round::BlockingBudget => cluster.deploy("single").await?,
            Round::BadUpdate => with_daemon_set(cluster, "fragile").await?,
        }
        let work = Box::pin(requests::during(cluster, "web", reboot_all(cluster, tool, round)));
        let (result, writes) = writer::during(&database.address, work).await?;
        let ((), answers) = result?;
        answers.print("the round");
        println!("  {writes}");
    }
    println!("{}", cluster.sh("kubectl get pods --namespace kube-system --selector app=fragile").await?);
    Ok(())
}

/// Lets all machines ask for a reboot, and prints how far the tool comes.
async fn reboot_all(cluster: &Cluster, tool: Tool, round: Round) -> Result<()> {
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;
    let old_boots: Vec<_> = nodes.with(|record| record.now.values().map(|node| boot_id(node)).collect());
    let are_done = |record: &Record<Node>| {
        let rebooted = record.now.values().filter(|node| !old_boots.contains(&boot_id(node))).count();
        let cordoned = record.now.values().filter(|node| cordoned(node)).count();
        if rebooted == NODES.len() && cordoned == 0 {
            Check::Found(())
        } else {
            Check::NotYet(format!("{rebooted} rebooted, {cordoned} cordoned"))
        }
    };
    open_window(cluster, tool).await?;
    let began = Instant::now();
    if round == Round::BlockingBudget {
        if let Err(state) = nodes.until("all reboots before the correction", BLOCKED_FOR, are_done).await {
            println!("{round:?}: {state}");
        }
        cluster.sh("kubectl delete pdb single").await?;
    }
    match nodes.until("all reboots", LONGEST_ROUND, are_done).await {
        Ok(()) => println!("{round:?}: all nodes are rebooted after {} s", began.elapsed().as_secs()),
        Err(state) => println!("{round:?}: {state}"),
    }
    Ok(())
}

/// Creates the state at the start of a weekly window: all machines need a reboot.
async fn open_window(cluster: &Cluster, tool: Tool) -> Result<()> {
    match tool {
        Tool::Kured => {
            cluster
                .sh("for node in n1 n2 n3; do testbed exec $node touch /run/reboot-required; done")
                .await?;
        }
        Tool::Drainplan => {
            // The last node of the round before is uncordoned before the plan is done with it.
            cluster.sh("kubectl wait drainplan/drainplan-reboot --for=jsonpath={.status.phase}=Scheduled --timeout=4m").await?;
            cluster.sh("kubectl drainplan suspend drainplan-reboot").await?;
            for node in NODES {
                backdate(cluster, "drainplan-reboot", node).await?;
            }
            need_reboots(cluster, &NODES).await?;
            cluster.sh("kubectl drainplan resume drainplan-reboot").await?;
        }
    }
    Ok(())
}

/// Prints the resident memory of each pod of the tool.
async fn print_memory(cluster: &Cluster) -> Result<()> {
    let script = r#"for process in /proc/[0-9]*; do
            pod=$(grep -aoE 'HOSTNAME=(kured|drainplan)[a-z0-9-]*' $process/environ 2>/dev/null) || continue
            echo ${pod#*=} $(grep VmRSS $process/status)
        done | awk '{sum[$1] += $3} END {for (pod in sum) printf "%s: %.1f MB\n", pod, sum[pod] / 1024}'"#;
    println!("{}", cluster.sh(script).await?);
    Ok(())
}
