//! A node that breaks after its run has ended.

use anyhow::{Result, ensure};
use drainplan::api::{DrainPlanStatus, NodeReason, PlanPhase, StallReason, names};
use harness::PlanRun;
use serde_json::json;

use super::cluster::{Cluster, TIMEOUT};
use super::reboots::{COMPONENT, RESTART, ensure_reboots, with_daemon_set};

fn awaits_earlier_node(status: &DrainPlanStatus) -> bool {
    status.waiting_for.as_ref().is_some_and(|wait| wait.reason == NodeReason::AwaitingEarlierNode.as_str())
}

fn is_stopped(status: &DrainPlanStatus) -> bool {
    status.stalled_reason() == Some(StallReason::NodeNotBack.as_str())
}

pub async fn a_late_failure_stops_the_reboots_until_a_retry(cluster: &Cluster) -> Result<()> {
    with_daemon_set(cluster, "probed").await?;
    let sentinel = "--set reboot.sentinelCommand='test -e /run/reboot-required'";
    cluster.install(&format!("{COMPONENT} --set reboot.rebootCommand={RESTART} {sentinel}")).await?;
    let spec = json!({"repeat": "WhenNeeded", "pace": {"soak": "0s"}, "timeouts": {"maintenance": "2m"},
        "nodes": {"selector": {"matchLabels": {"pool": "workers"}}, "when": [{"label": names::REBOOT_REQUIRED}]},
        "afterDrain": {"waitFor": "Reboot"}});
    let plan = cluster.plan("weekly", spec).await?;
    cluster.sh("testbed exec n1 touch /run/reboot-required").await?;
    plan.shows("the end of a run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;

    let breaks = "testbed exec n1 touch /run/boot/broken
        kubectl wait pods -n kube-system -l app=probed --field-selector spec.nodeName=n1 --for=condition=Ready=false --timeout=2m
        testbed exec n2 touch /run/reboot-required";
    cluster.sh(breaks).await?;
    plan.shows("the wait for n1", TIMEOUT, awaits_earlier_node).await?;
    plan.shows("the stop", TIMEOUT, is_stopped).await?;
    let said = cluster.sh("kubectl drainplan status weekly || true").await?;
    ensure!(said.contains("kube-system/probed-"), "the pod is not named in:\n{said}");
    println!("{said}");

    // The machine needs no second reboot, so the component declines the order of the retry.
    let retry = PlanRun::watch(cluster.client.clone(), "again").await?;
    cluster.sh("testbed exec n1 rm /run/boot/broken; kubectl drainplan retry weekly --name again").await?;
    let status = retry.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("1/1"), "{status:#?}");
    let is_on_trial = |status: &DrainPlanStatus| {
        awaits_earlier_node(status) && status.waiting_for.as_ref().is_some_and(|wait| wait.until.is_some())
    };
    plan.shows("the end of the ten healthy minutes", TIMEOUT, is_on_trial).await?;
    cluster.prints("kubectl get nodes --output 'jsonpath={.items[*].spec.unschedulable}'", "").await?;
    ensure_reboots([1, 0, 0])
}
