//! Nodes that are worse after their reboot, and work that never begins.

use std::time::Duration;

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodeReason, PlanPhase, StallReason, names};
use harness::{Check, PlanRun, is_ready, owned_by};
use kube::ResourceExt as _;
use serde_json::json;

use super::cluster::{Cluster, NODES, TIMEOUT};
use super::jobs;
use super::reboots::{COMPONENT, RESTART, ensure_reboots, with_daemon_set};

fn awaits_earlier_node(status: &DrainPlanStatus) -> bool {
    status.waiting_for.as_ref().is_some_and(|wait| wait.reason == NodeReason::AwaitingEarlierNode.as_str())
}

fn is_stopped(status: &DrainPlanStatus) -> bool {
    status.stalled_reason() == Some(StallReason::NodeNotBack.as_str())
}

/// Installs the DaemonSet `probed`, drainplan and a standing plan for reboots.
async fn weekly(cluster: &Cluster) -> Result<PlanRun> {
    with_daemon_set(cluster, "probed").await?;
    let sentinel = "--set reboot.sentinelCommand='test -e /run/reboot-required'";
    cluster.install(&format!("{COMPONENT} --set reboot.rebootCommand={RESTART} {sentinel}")).await?;
    let spec = json!({"repeat": "WhenNeeded", "pace": {"soak": "0s"}, "timeouts": {"maintenance": "2m"},
        "nodes": {"selector": {"matchLabels": {"pool": "workers"}}, "when": [{"label": names::REBOOT_REQUIRED}]},
        "afterDrain": {"waitFor": "Reboot"}});
    cluster.plan("weekly", spec).await
}

pub async fn a_late_failure_stops_the_reboots_until_a_retry(cluster: &Cluster) -> Result<()> {
    let plan = weekly(cluster).await?;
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

    // The machine needs no second reboot, so the retry only returns it.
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

pub async fn a_stuck_rollout_reaches_one_more_node_and_its_stop_ends_by_itself(
    cluster: &Cluster,
) -> Result<()> {
    let plan = weekly(cluster).await?;
    let rollout = r#"kubectl patch daemonset probed -n kube-system -p '{"spec": {"template": {"metadata": {"labels": {"bad": "true"}},
            "spec": {"containers": [{"name": "main", "readinessProbe": {"exec": {"command": ["false"]}}}]}}}}'
        kubectl wait daemonset/probed -n kube-system --for='jsonpath={.status.updatedNumberScheduled}=1' --timeout=2m"#;
    cluster.sh(rollout).await?;
    let bad_nodes = "kubectl get pods -n kube-system -l bad --output 'jsonpath={range .items[*]}{..matchFields[0].values[0]} {end}'";
    let stuck = cluster.sh(bad_nodes).await?;
    let others = NODES.map(|node| usize::from(node != stuck.trim()));
    for node in NODES.into_iter().filter(|node| *node != stuck.trim()) {
        cluster.sh(&format!("testbed exec {node} touch /run/reboot-required")).await?;
    }
    plan.shows("the stop", TIMEOUT * 2, is_stopped).await?;
    cluster.prints(&format!("{bad_nodes} | wc -w"), "2").await?;
    println!("{}", cluster.sh("! kubectl drainplan status weekly").await?);

    cluster.sh("kubectl rollout undo daemonset/probed -n kube-system").await?;
    let has_completed =
        |status: &DrainPlanStatus| status.ended_run().is_some_and(|run| run.phase == PlanPhase::Completed);
    plan.shows("the reboot of the last node", Duration::from_mins(20) + TIMEOUT * 2, has_completed).await?;
    cluster.nodes_are_clean().await?;
    println!("{}", cluster.sh("kubectl drainplan status weekly; kubectl drainplan nodes").await?);
    ensure_reboots(others)
}

pub async fn a_store_on_the_second_node_stops_nothing(cluster: &Cluster) -> Result<()> {
    cluster.deploy("store").await?;
    cluster.deploy("shipper").await?;
    let plan = weekly(cluster).await?;
    let pods = cluster.record_pods("default").await?;
    cluster.sh("testbed exec n1 touch /run/reboot-required").await?;
    plan.shows("the end of a run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;

    cluster.sh("testbed exec n2 touch /run/reboot-required").await?;
    let lacks_store = pods.until("no shipper is Ready", TIMEOUT, |record| {
        match record.now.values().find(|pod| owned_by(pod, "shipper") && is_ready(pod)) {
            Some(pod) => Check::NotYet(pod.name_any()),
            None => Check::Found(()),
        }
    });
    lacks_store.await?;
    let has_ended = |status: &DrainPlanStatus| status.ended_run().is_some_and(|run| run.run == 2);
    plan.shows("the end of the second run", TIMEOUT, has_ended).await?;
    cluster.rolled_out("store,shipper").await?;
    println!("{}", cluster.sh("kubectl drainplan status weekly").await?);
    cluster
        .prints("kubectl get drainplan weekly --output 'jsonpath={.status.lastRun.phase}'", "Completed")
        .await?;
    cluster.prints("kubectl get nodes --output 'jsonpath={.items[*].spec.unschedulable}'", "").await?;
    ensure_reboots([1, 1, 0])
}

pub async fn a_node_that_registers_without_its_label_holds_the_others(cluster: &Cluster) -> Result<()> {
    cluster.install("").await?;
    cluster.create("web").await?;
    let select = r#"kubectl label nodes --all disk=ssd
        kubectl patch deployment web -p '{"spec": {"template": {"spec": {"nodeSelector": {"disk": "ssd"}}}}}'"#;
    cluster.sh(select).await?;
    cluster.rolled_out("web").await?;
    let spec = json!({"nodes": {"names": NODES}, "afterDrain": {"waitFor": "Reboot"}});
    let plan = cluster.plan("kernel", spec).await?;
    // Some clouds delete the Node of a machine that is off. Its kubelet knows nothing of a label that a person has set.
    let reboot = async |node: &str| {
        let script = format!(
            r"kubectl wait node/{node} --for='jsonpath={{.metadata.labels.drainplan\.dev/state}}=drained' --timeout=3m
            testbed stop {node}; kubectl delete node {node}; testbed start {node}"
        );
        cluster.sh(&script).await
    };

    reboot("n1").await?;
    plan.shows("an error", TIMEOUT * 2, |status| {
        status.problems().iter().any(|it| it.is_error() && it.is_on("n1"))
    })
    .await?;
    let said = cluster.sh("! kubectl drainplan status kernel").await?;
    ensure!(said.contains("lacks the label disk"), "{said}");
    println!("{said}");
    cluster.prints("kubectl get nodes --output 'jsonpath={.items[*].spec.unschedulable}'", "true").await?;
    cluster.rolled_out("web").await?;
    cluster.sh("kubectl label node n1 disk=ssd").await?;

    reboot("n2").await?;
    let lacks_label = |status: &DrainPlanStatus| {
        let messages =
            status.nodes.iter().filter(|node| node.name == "n2").filter_map(|node| node.message.as_ref());
        messages.into_iter().any(|message| message.contains("lacks the label disk"))
    };
    plan.shows("the loss on n2", TIMEOUT, lacks_label).await?;
    println!("{}", cluster.sh("kubectl drainplan resume kernel --accept --yes").await?);
    reboot("n3").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    cluster.rolled_out("web").await
}

pub async fn work_that_never_begins_leaves_no_cordon(cluster: &Cluster) -> Result<()> {
    // A slow sentinel gives a new agent the time to remove the label.
    let sentinel = "--set reboot.sentinelCommand='sleep 3; test -e /run/reboot-required'";
    cluster
        .install(&format!("{COMPONENT} {} --set reboot.rebootCommand={RESTART} {sentinel}", jobs::COMPONENT))
        .await?;
    let since = r"jsonpath={.metadata.annotations.drainplan\.dev/reboot-required-since}";
    let update = format!(
        "testbed exec n1 flock /run/unattended-upgrades.lock sh -c 'touch /run/reboot-required; sleep inf' &>/dev/null &
        kubectl wait node/n1 --for='{since}' --timeout=3m >/dev/null; kubectl get node n1 --output '{since}'"
    );
    let needed_since = cluster.sh(&update).await?;
    cluster
        .sh("kubectl delete pods -n drainplan-reboot --field-selector spec.nodeName=n1 --grace-period=1")
        .await?;

    let locked = cluster
        .plan("locked", json!({"nodes": {"names": ["n1"]}, "afterDrain": {"waitFor": "Reboot"}}))
        .await?;
    let names_lock = |status: &DrainPlanStatus| {
        status.nodes.iter().flat_map(|node| &node.message).any(|it| it.contains(".lock"))
    };
    locked.times_out_after("maintenance", locked.shows("the lock", TIMEOUT, names_lock)).await?;
    was_withdrawn(&locked, "unattended-upgrades.lock").await?;

    let changes = [
        ("docker.io/library/busybox:1.37", "127.0.0.1:1/missing"),
        ("    beforeDrain: upgrade-kubelet\n", ""),
        ("maintenance: 20m", "maintenance: 90s"),
        ("maxFailedNodes: 1", "maxFailedNodes: 0"),
    ];
    was_withdrawn(&jobs::apply(cluster, "upgrade-kubelet", &changes).await?, "ImagePull").await?;
    cluster.prints("kubectl get nodes --output 'jsonpath={.items[*].spec.unschedulable}'", "").await?;
    cluster.prints(&format!("kubectl get node n1 --output '{since}'"), &needed_since).await?;
    ensure_reboots([0, 0, 0])
}

async fn was_withdrawn(plan: &PlanRun, cause: &str) -> Result<()> {
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let withdrawn = status
        .nodes
        .iter()
        .find(|node| node.reason.as_deref() == Some(NodeReason::MaintenanceNotBegun.as_str()));
    let message = withdrawn.and_then(|node| node.message.as_deref()).unwrap_or_default();
    ensure!(message.contains(cause), "{status:#?}");
    println!("  {message}");
    plan.holds_nothing(TIMEOUT).await
}
