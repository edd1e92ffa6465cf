//! Benchmark of restarts: three upgrades of the kubelets under `tenants.yaml`, each on a cluster of its own.
//! `e2e/nodes/README.md` has the method.

mod etcd;

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase};
use harness::{Check, Record, ensure_always_ready, node_of};
use k8s_openapi::api::core::v1::Pod;
use serde_json::json;

use crate::cluster::{Cluster, NODES, STATE, TIMEOUT, over};
use crate::jobs::{self, KUBELET_RESTART, UPGRADE, VERSION, ensure_upgraded};

const TENANTS: &str = "e2e/nodes/restarts/tenants.yaml";
const COMPONENTS: &str = "--set components.jobs=true,components.surge=true,components.deletePods=true";
/// The remedy for the namespace that refuses restarts.
const CONSENT: &str = "kubectl label namespace mail drainplan.dev/allow-delete=true";
const QUEUE: &str = "kubectl get pod queue-0 --namespace mail --output jsonpath";
/// The file among the logs of a side that has its seconds.
const RESULT: &str = "seconds";
/// How long an upgrade may take.
const LIMIT: Duration = Duration::from_mins(30);
/// The share of the time of deletions that restarts may need.
const MAX_RATIO: f64 = 0.25;

pub async fn upgrade_by_deletions(cluster: &Cluster) -> Result<()> {
    cluster.install(COMPONENTS).await?;
    settle_tenants(cluster).await?;
    cluster.sh(CONSENT).await?;
    measure(cluster, by_plan(cluster, "pods: {surge: WhenBlocked}\n  onNodeTimeout: DeletePods")).await
}

pub async fn upgrade_by_restarts(cluster: &Cluster) -> Result<()> {
    cluster.install(COMPONENTS).await?;
    settle_tenants(cluster).await?;
    let pods = json!({"surge": "WhenBlocked", "rules": [{"allow": ["Restart"]}]});
    let mut spec = over(&[&node_of_queue(cluster).await?]);
    spec["pods"] = pods.clone();
    let file = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": "refused"}, "spec": spec});
    names_the_refusal(cluster, &format!("forecast -f - <<<'{file}'")).await?;
    let refused = async {
        let plan = cluster.plan("refused", spec).await?;
        let is_blocked = |status: &DrainPlanStatus| {
            status.nodes.iter().any(|node| node.reason.as_deref() == Some("Blocked"))
        };
        plan.shows("a blocked node", TIMEOUT, is_blocked).await?;
        plan.delete().await?;
        plan.gone(TIMEOUT).await
    };
    keeps_the_queue(cluster, refused).await?;
    cluster.sh(CONSENT).await?;
    measure(cluster, by_plan(cluster, &format!("pods: {pods}"))).await?;
    has_told_the_tenants(cluster).await
}

pub async fn upgrade_beside_unblock(cluster: &Cluster) -> Result<()> {
    settle_tenants(cluster).await?;
    names_the_refusal(cluster, "unblock --restart --dry-run").await?;
    cluster.launch("unblock", "kubectl-drainplan unblock --restart --yes").await?;
    let node = node_of_queue(cluster).await?;
    let upgrade = async {
        let pods = cluster.record_pods("shop").await?;
        let others_leave =
            |record: &Record<Pod>| match record.now.iter().find(|(_, pod)| node_of(pod) == node) {
                Some((name, _)) => Check::NotYet(name.clone()),
                None => Check::Found(()),
            };
        let refused = async {
            let drain =
                cluster.sh(&format!("kubectl drain {node} &>>{STATE}/logs/drain.log & echo $!")).await?;
            pods.until("all other pods have left", TIMEOUT, others_leave).await?;
            cluster.sh(&format!("kill {drain}")).await.map(drop)
        };
        keeps_the_queue(cluster, refused).await?;
        cluster.sh(CONSENT).await?;
        by_kubectl(cluster, &node).await?;
        for other in NODES.into_iter().filter(|other| *other != node) {
            by_kubectl(cluster, other).await?;
        }
        Ok(())
    };
    Box::pin(measure(cluster, upgrade)).await?;
    has_told_the_tenants(cluster).await
}

/// Prints the times of both plans, from the folders of their logs.
pub fn compare(logs: &Path) -> Result<()> {
    let seconds =
        |side: &str| anyhow::Ok(std::fs::read_to_string(logs.join(side).join(RESULT))?.parse::<f64>()?);
    let (restarts, deletions) = (seconds("upgrade_by_restarts")?, seconds("upgrade_by_deletions")?);
    let ratio = restarts / deletions;
    println!("restarts {restarts:.0} s, DeletePods {deletions:.0} s; restarts / DeletePods: {ratio:.2}");
    ensure!(ratio <= MAX_RATIO, "the limit is {MAX_RATIO}");
    Ok(())
}

/// Creates the tenants, and waits until all their pods are Ready.
async fn settle_tenants(cluster: &Cluster) -> Result<()> {
    cluster.sh(&format!("kubectl create --filename {TENANTS}")).await?;
    etcd::prepare(cluster).await?;
    all_are_ready(cluster).await
}

async fn all_are_ready(cluster: &Cluster) -> Result<()> {
    let rollouts = "for namespace in shop mail; do
        kubectl rollout status deployments,statefulsets --namespace $namespace --timeout=4m
    done";
    cluster.sh(rollouts).await.map(drop)
}

async fn node_of_queue(cluster: &Cluster) -> Result<String> {
    cluster.sh(&format!("{QUEUE}={{.spec.nodeName}}")).await
}

/// Fails unless a preview names the label that `mail` lacks, and exits with 3.
async fn names_the_refusal(cluster: &Cluster, command: &str) -> Result<()> {
    let printed = cluster.sh(&format!("kubectl drainplan {command} 2>&1 || echo \"exit code $?\"")).await?;
    let names_all = ["mail/queue", "drainplan.dev/allow-delete=true", "exit code 3"];
    ensure!(names_all.iter().all(|text| printed.contains(text)), "{command} prints {printed}");
    Ok(())
}

/// Fails unless the pod of `mail` outlives an attempt to empty its node.
async fn keeps_the_queue(cluster: &Cluster, attempt: impl Future<Output = Result<()>>) -> Result<()> {
    let identity = format!("{QUEUE}={{.metadata.uid}}{{.metadata.deletionTimestamp}}");
    let before = cluster.sh(&identity).await?;
    attempt.await?;
    cluster.prints(&identity, &before).await
}

/// Runs the sample that upgrades kubelets, with more lines in its spec, and with five minutes for each node.
async fn by_plan(cluster: &Cluster, lines: &str) -> Result<()> {
    let spec = format!("  {lines}\n  timeouts:\n    node: 5m");
    let edits = [KUBELET_RESTART[0], KUBELET_RESTART[1], ("  timeouts:\n    node: 15m", &spec)];
    jobs::apply(cluster, UPGRADE, &edits).await?.ends(PlanPhase::Completed, LIMIT).await.map(drop)
}

/// Upgrades a node as a script does. It repeats the drain as the manual says, because kubectl can mistake a new pod for the old one.
async fn by_kubectl(cluster: &Cluster, node: &str) -> Result<()> {
    let script = format!(
        "until kubectl drain {node} --timeout=20s; do ((SECONDS < 300)); done
        testbed exec {node} apt-get install kubelet={VERSION}
        testbed restart-kubelet {node}
        kubectl wait node/{node} --for=jsonpath={{.status.nodeInfo.kubeletVersion}}=v{VERSION} --timeout=2m
        kubectl uncordon {node}"
    );
    cluster.sh(&script).await.map(drop)
}

/// Runs an upgrade while the client writes, notes its time, and judges what the tenants have seen.
async fn measure(cluster: &Cluster, upgrade: impl Future<Output = Result<()>>) -> Result<()> {
    let specs = "kubectl get deployments,statefulsets,pdb --all-namespaces --field-selector metadata.namespace!=drainplan-system \
        --output 'jsonpath={range .items[*]}{.metadata.uid} {.metadata.generation} {.metadata.labels} {.metadata.annotations} {end}'";
    let before = cluster.sh(specs).await?;
    let pods = cluster.record_pods("shop").await?;
    let timed = async {
        let began = Instant::now();
        upgrade.await?;
        let seconds = began.elapsed().as_secs_f64();
        all_are_ready(cluster).await.map(|()| seconds)
    };
    let (seconds, writes) = Box::pin(etcd::during(&pods, timed)).await?;
    println!("  the upgrade took {seconds:.0} s; etcd had {writes}");
    std::fs::write(format!("{STATE}/logs/{RESULT}"), seconds.to_string())?;
    ensure!(writes.fewest_members >= 2 && writes.lost == 0, "etcd had {writes}");
    for (app, promised) in [("etcd", 2), ("cart", 1), ("api", 3)] {
        ensure_always_ready(&pods, app, promised)?;
    }
    cluster.prints(specs, &before).await?;
    ensure_upgraded(cluster).await
}

/// Fails unless the PDBs of exactly the workloads that cannot run twice have the Event of a restart.
async fn has_told_the_tenants(cluster: &Cluster) -> Result<()> {
    let budgets = "kubectl get events --all-namespaces --field-selector reason=PodRestarted,involvedObject.kind=PodDisruptionBudget \
        --output 'jsonpath={range .items[*]}{.involvedObject.name}{\"\\n\"}{end}' | sort --unique | xargs";
    cluster.prints(budgets, "etcd ledger queue").await
}
