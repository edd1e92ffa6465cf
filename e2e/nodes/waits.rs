//! Waits of the chart's plan that must not end in harm.

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, NodeStatus, PlanPhase, Reason};
use harness::PlanRun;

use super::cluster::{Cluster, TIMEOUT};
use super::reboots::{COMPONENT, RESTART, ensure_reboots};

const PLAN: &str = "drainplan-reboot";
const NEEDS_REBOOT: &str = "testbed exec n1 touch /run/reboot-required";

/// Installs drainplan with the plan of the chart, and with more values for its spec.
async fn install(cluster: &Cluster, spec: &str) -> Result<PlanRun> {
    let sentinel = "--set reboot.sentinelCommand='test -e /run/reboot-required'";
    let plan = format!("--set reboot.plan.enabled=true --set-json 'reboot.plan.spec={spec}'");
    cluster.install(&format!("{COMPONENT} --set reboot.rebootCommand={RESTART} {sentinel} {plan}")).await?;
    PlanRun::watch(cluster.client.clone(), PLAN).await
}

fn waits_for(status: &DrainPlanStatus, reason: Reason) -> bool {
    status.nodes.iter().flat_map(NodeStatus::waiting).any(|pod| pod.reason == reason.as_str())
}

pub async fn a_refused_replacement_keeps_the_last_pod(cluster: &Cluster) -> Result<()> {
    let plan = install(cluster, r#"{"pods": {"unbudgetedWait": "5s"}, "timeouts": {"node": "60s"}}"#).await?;
    cluster.deploy_on("n1", "pair").await?;
    cluster.sh("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted").await?;
    cluster.sh(NEEDS_REBOOT).await?;
    let has_failed = |status: &DrainPlanStatus| {
        status.run_has_ended() && status.nodes.iter().any(|node| node.phase == NodePhase::Failed)
    };
    plan.shows("the deadline of n1", TIMEOUT, has_failed).await?;
    cluster.prints("kubectl get deployment pair --output 'jsonpath={.status.readyReplicas}'", "1").await?;
    let said = cluster.sh("! kubectl drainplan status").await?;
    println!("{said}");
    ensure!(said.contains("PodSecurity") && said.contains("pod default/pair-"), "{said}");
    ensure_reboots([0, 0, 0])?;

    let retry = PlanRun::watch(cluster.client.clone(), "again").await?;
    cluster.sh("kubectl label namespace default pod-security.kubernetes.io/enforce-").await?;
    cluster.rolled_out("pair").await?;
    cluster.sh(&format!("kubectl drainplan retry {PLAN} --name again --set timeouts.node=50s")).await?;
    cluster
        .prints("kubectl get drainplan again --output 'jsonpath={.spec.pods.rules[0].atMost}'", "25s")
        .await?;
    retry.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_reboots([1, 0, 0])
}

pub async fn a_running_job_ends_before_its_node_is_drained(cluster: &Cluster) -> Result<()> {
    let plan = install(cluster, "{}").await?;
    cluster.deploy_on("n1", "pair").await?;
    cluster.create("backup").await?;
    cluster.sh("kubectl wait pods --selector app=backup --for=condition=Ready --timeout=2m").await?;
    cluster.sh(NEEDS_REBOOT).await?;
    let awaits_job = |status: &DrainPlanStatus| {
        waits_for(status, Reason::AwaitingCompletion) && waits_for(status, Reason::AwaitingOrder)
    };
    plan.shows("the wait for the Job", TIMEOUT, awaits_job).await?;
    // Nothing says that the Job will end, so the exit code is that of a blocked plan.
    cluster.prints("kubectl drainplan status >&2 || echo $?", "3").await?;
    cluster.prints("kubectl get pods --field-selector spec.nodeName=n1 --output name | wc -l", "3").await?;

    cluster.sh("kubectl exec job/backup -- touch /done").await?;
    let has_completed =
        |status: &DrainPlanStatus| status.ended_run().is_some_and(|run| run.phase == PlanPhase::Completed);
    plan.shows("the end of the run", TIMEOUT, has_completed).await?;
    cluster.prints("kubectl get job backup --output 'jsonpath={.status.succeeded}'", "1").await?;
    ensure_reboots([1, 0, 0])
}
