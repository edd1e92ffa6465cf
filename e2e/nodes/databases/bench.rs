//! Benchmark of the time without writes while three nodes reboot: a plan against a loop of `kubectl drain`.
//!
//! Each side has a cluster of its own, with the same installation. The primary starts one round on each node, so the fixed order of the
//! loop meets its best case and its worst. The operator starts on n1, and so shares the node of the primary in one round of three.

use std::path::Path;
use std::time::Instant;

use anyhow::Result;
use harness::{Check, Record, Recorder, boot_id};
use k8s_openapi::api::core::v1::Node;
use kube::Api;

use super::postgres::{Database, Role};
use super::violations::Violations;
use super::weekly::WeeklyPlan;
use crate::cluster::{Cluster, NODES, STATE, TIMEOUT};
use crate::reboots::{RESTART, ensure_reboots};
use crate::volumes::Volumes;

/// The file among the logs of a side that has its seconds without writes.
const RESULT: &str = "seconds-without-writes";

pub async fn reboots_by_plan(cluster: &Cluster) -> Result<()> {
    let database = Database::install(cluster, 3, Volumes::Local).await?;
    let plan = WeeklyPlan::create(cluster).await?;
    let round = async |number| {
        plan.pass_week(&NODES).await?;
        plan.run(number, &NODES).await
    };
    measure(cluster, &database, round).await
}

pub async fn reboots_by_kubectl(cluster: &Cluster) -> Result<()> {
    let database = Database::install(cluster, 3, Volumes::Local).await?;
    measure(cluster, &database, async |_| kubectl_loop(cluster, &database).await).await
}

/// Prints the results of both sides, from the folders of their logs.
pub fn compare(logs: &Path) -> Result<()> {
    let plan: f64 = std::fs::read_to_string(logs.join("reboots_by_plan").join(RESULT))?.parse()?;
    let kubectl: f64 = std::fs::read_to_string(logs.join("reboots_by_kubectl").join(RESULT))?.parse()?;
    println!("time without writes in three rounds: plan {plan:.1} s, kubectl {kubectl:.1} s");
    println!("plan / kubectl: {:.2}", plan / kubectl);
    Ok(())
}

async fn measure(
    cluster: &Cluster,
    database: &Database<'_>,
    round: impl AsyncFn(i32) -> Result<()>,
) -> Result<()> {
    let mut violations = Violations::default();
    violations.check("three rounds", Box::pin(three_rounds(database, round)).await);
    violations.conclude(cluster).await
}

async fn three_rounds(database: &Database<'_>, round: impl AsyncFn(i32) -> Result<()>) -> Result<()> {
    let mut seconds = 0.0;
    for (number, node) in (1..).zip(NODES) {
        database.place(Role::Operator, NODES[0]).await?;
        database.promote(node).await?;
        let began = Instant::now();
        let (result, writes) = database.write_during(round(number)).await?;
        println!("  round {number}, primary on {node}, took {} s: {writes}", began.elapsed().as_secs());
        result?;
        seconds += writes.seconds_without();
    }
    std::fs::write(format!("{STATE}/logs/{RESULT}"), seconds.to_string())?;
    ensure_reboots([3, 3, 3])
}

/// Reboots each node as a careful script does: the next drain begins when the database is healthy again.
async fn kubectl_loop(cluster: &Cluster, database: &Database<'_>) -> Result<()> {
    for node in NODES {
        cluster
            .sh(&format!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --timeout=5m"))
            .await?;
        reboot(cluster, node).await?;
        cluster.sh(&format!("kubectl uncordon {node}")).await?;
        database.is_healthy().await?;
    }
    Ok(())
}

/// Reboots a node with the command that the reboot component uses, and waits until the node is Ready.
async fn reboot(cluster: &Cluster, node: &str) -> Result<()> {
    let nodes = Recorder::start(Api::<Node>::all(cluster.client.clone()), None).await?;
    let before = nodes.with(|record| boot_id(&record.now[node]));
    // The reboot may end the command itself.
    cluster.sh(&format!("testbed exec {node} /usr/local/sbin/{RESTART} || true")).await?;
    let has_booted = |record: &Record<Node>| {
        if boot_id(&record.now[node]) == before {
            Check::NotYet("the old one".to_owned())
        } else {
            Check::Found(())
        }
    };
    nodes.until(&format!("{node} has a new boot ID"), TIMEOUT, has_booted).await?;
    cluster.sh(&format!("kubectl wait node/{node} --for=condition=Ready --timeout=4m")).await.map(drop)
}
