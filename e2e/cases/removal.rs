//! Removal of a plan, or of drainplan, while nodes are drained.

use std::time::Duration;

use anyhow::{Result, ensure};
use harness::{
    CaseEnv, PlanRun, Template, Webhook, cordoned, drainplan_conditions, drainplan_keys, in_effect,
};
use k8s_openapi::api::core::v1::Node;
use kube::Api;
use serde_json::json;

use super::case::{Case, alone, own};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![own!(uncordons_nodes_when_everything_is_deleted), alone!(a_deleted_plan_waits_for_slow_conditions)]
}

/// Delays the controller's writes of conditions, so that they end long after the node is uncordoned.
async fn delay_conditions(env: &CaseEnv) -> Result<Webhook> {
    let testbed = &env.installation.testbed;
    let slow = Webhook::slow(testbed, Duration::from_secs(2)).await?;
    slow.register_ignored(testbed, &env.name, "nodes/status", 10).await?;
    Ok(slow)
}

/// Waits until the plan is gone, and fails if anything of it is on the nodes at that moment.
async fn leaves_nothing(env: &CaseEnv, plan: &PlanRun, nodes: &[String]) -> Result<()> {
    plan.gone(TIMEOUT).await?;
    for name in nodes {
        let node = Api::<Node>::all(env.client()).get(name).await?;
        let (keys, conditions) = (drainplan_keys(&node), drainplan_conditions(&node));
        let is_clean = !cordoned(&node) && keys.is_empty() && conditions.is_empty();
        ensure!(is_clean, "the plan is gone, and node {name} has {keys:?} and {conditions:?}");
    }
    Ok(())
}

/// A plan is deleted while a webhook delays its first conditions. When it is gone, they were written and cleared, and no node has a mark.
///
/// The plan is deleted while its first conditions are still on their way: no node shows them yet.
async fn a_deleted_plan_waits_for_slow_conditions(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 1).await?;
    env.namespace.deployment("web", 2, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 2).await?;
    let _slow = delay_conditions(&env).await?;
    let tried = async {
        let mut spec = over(&nodes, "15m", "Uncordon");
        spec["afterDrain"] = json!({"waitFor": "Reboot"});
        let plan = env.plan("plan", spec).await?;
        plan.shows_waiting("its first pod evicted", TIMEOUT, |node, _| node.pods_evicted > 0).await?;
        plan.delete().await?;
        leaves_nothing(&env, &plan, &nodes).await?;
        let mut writes = env.audit().node_writes(&nodes[0])?;
        writes.retain(|write| write.is_from_controller() && write.subresource == "status");
        ensure!(!writes.is_empty(), "the plan is gone, and its conditions are still on their way");
        Ok(())
    };
    let tried = tried.await;
    Webhook::unregister(env.client(), &env.name).await?;
    tried
}

/// `kubectl delete -k manifests/` while two nodes are drained: the API server refuses to delete the controller and its permissions, the
/// nodes are uncordoned and have no condition when the plan goes, although a webhook delays that, and the same command removes the rest.
///
/// `kubectl delete -k manifests/` deletes the namespace, the permissions, the Deployment and the CRD at once.
async fn uncordons_nodes_when_everything_is_deleted(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 2).await?;
    env.namespace.deployment("web", 4, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 4).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": 2});
    let plan = env.plan("plan", spec).await?;
    for node in &nodes {
        plan.drains(node, TIMEOUT).await?;
        env.node_has_conditions(node, &["DrainInProgress"]).await?;
    }
    let _slow = delay_conditions(&env).await?;

    let testbed = &env.installation.testbed;
    let manifests = harness::in_repository("manifests").display().to_string();
    let delete = ["delete", "--ignore-not-found", "-k", &manifests];
    // With the plans the reason for the refusals goes, so this only asks.
    let ask = ["delete", "--dry-run=server", "--ignore-not-found", "-k", &manifests];
    let message = format!("DrainPlan {} has nodes in progress", plan.name);
    in_effect::refusal(&message, || testbed.kubectl(&ask)).await?;
    let refused = tokio::time::timeout(TIMEOUT, testbed.kubectl(&ask)).await?;
    let refused = refused.err().map_or_default(|error| format!("{error:#}"));
    for object in ["namespaces \"drainplan-system\"", "deployments.apps", "clusterrolebindings"] {
        let said = refused.lines().any(|line| line.contains(object) && line.contains(&message));
        ensure!(said, "{object} was not refused: {refused}");
    }
    let first = tokio::time::timeout(TIMEOUT, testbed.kubectl(&delete));
    let (first, released) = tokio::join!(first, leaves_nothing(&env, &plan, &nodes));
    ensure!(first?.is_err(), "the namespace was deleted although nodes were in progress");
    released?;

    testbed.kubectl(&["wait", "--for=delete", "crd/drainplans.drainplan.dev", "--timeout=5m"]).await?;
    tokio::time::timeout(TIMEOUT, testbed.kubectl(&delete)).await??;
    let left = ["get", "namespaces,clusterroles,clusterrolebindings,priorityclasses,crds", "--output=name"];
    let left = testbed.kubectl(&left).await?;
    ensure!(!left.contains("drainplan"), "still there: {left}");
    Ok(())
}
