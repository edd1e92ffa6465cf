//! Nodes whose machine is off, and the pod garbage collection of the real controller manager there.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, NodeReason, PlanPhase};
use harness::{CaseEnv, Template, node_of, terminating, uid};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::DeleteParams;
use serde_json::json;

use super::case::{Case, shared};
use super::paste::paste;
use super::support::{TIMEOUT, over, report};

pub fn cases() -> Vec<Case> {
    vec![shared!(waits_for_pod_gc_on_a_dead_node), shared!(explains_pods_of_a_deleted_node)]
}

/// Creates a StatefulSet of two pods on nodes a and b under a budget that allows one eviction, and a third node.
async fn two_of_a_set(env: &CaseEnv) -> Result<([String; 2], [Pod; 2])> {
    let nodes = env.nodes(["a", "b"], 1).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 1})).await?;
    env.namespace.stateful_set("db", 2, &Template::new()).await?;
    let pods = env.namespace.all_ready("db", 2).await?;
    env.namespace.budget_allows("db", 2, 1).await?;
    env.nodes(["spare"], 110).await?;
    let on = |node: &String| {
        let found = pods.iter().find(|pod| node_of(pod) == node).cloned();
        found.with_context(|| format!("no pod on {node}"))
    };
    let pods = [on(&nodes[0])?, on(&nodes[1])?];
    Ok((nodes, pods))
}

/// A StatefulSet's pod is on a node whose kubelet is dead: KubeletUnreachable, with the command to run. The budget's other pod waits. With
/// the out-of-service taint, pod garbage collection deletes the pod, and the plan completes.
async fn waits_for_pod_gc_on_a_dead_node(env: CaseEnv) -> Result<()> {
    let ([a, b], [lost, other]) = two_of_a_set(&env).await?;
    env.installation.testbed.kubelet(&a, "dead").await?;
    let mut spec = over(&[a.clone(), b.clone()], "15m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": 2});
    let plan = env.plan("plan", spec).await?;

    let name = lost.name_any();
    env.shows_and_explains("KubeletUnreachable/MayClear", &plan, &name).await?;
    // The replacement needs the same name as the terminating pod. So the budget stays exhausted, and waiting does not
    // help.
    env.shows_and_explains("BudgetExhausted/MayClear", &plan, &other.name_any()).await?;

    // The machine is confirmed to be off. Pods are collected every 20 s; start right after a collection.
    collected(&env).await?;
    paste(&env, &plan, OUT_OF_SERVICE).await?;
    env.shows("KubeletUnreachable/WillClear", &plan, &name).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.nodes.iter().all(|node| node.phase == NodePhase::Done), "{:?}", status.nodes);
    let evictions = env.evictions()?;
    ensure!(evictions.iter().all(|eviction| eviction.code == 201), "some were refused: {evictions:#?}");
    let accepted = env.accepted()?;
    ensure!([&lost, &other].iter().all(|pod| accepted.contains(&uid(*pod))), "{accepted:?}");
    env.namespace.all_ready("db", 2).await?;
    Ok(())
}

const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

/// Waits for a pod garbage collection, with a pod on another machine that is off.
async fn collected(env: &CaseEnv) -> Result<()> {
    let [node] = env.nodes(["off"], 110).await?;
    env.namespace.pod("canary", &Template::new().only_on(&[&node])).await?;
    env.namespace.all_ready("canary", 1).await?;
    env.installation.testbed.kubelet(&node, "dead").await?;
    env.namespace.pods().delete("canary", &DeleteParams::default()).await?;
    env.installation.testbed.kubectl(&["taint", "node", &node, OUT_OF_SERVICE]).await?;
    env.namespace.pods_until("canary", "gone", <[Pod]>::is_empty).await?;
    env.delete_node(&node).await
}

/// A node is deleted while two of its pods are terminating: it is Skipped, and the message says what pod garbage collection will do.
async fn explains_pods_of_a_deleted_node(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 2).await?;
    env.namespace.deployment("web", 2, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 2).await?;
    env.nodes(["spare"], 110).await?;
    let mut spec = over(std::slice::from_ref(&node), "15m", "Uncordon");
    spec["pods"] = json!({"unbudgeted": "AllAtOnce"});
    let plan = env.plan("plan", spec).await?;
    env.namespace
        .pods_until("web", "both are going", |pods| pods.iter().filter(|pod| terminating(pod)).count() == 2)
        .await?;
    env.shows_and_explains("Terminating/WillClear", &plan, "web-").await?;
    env.delete_node(&node).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let of_node = report(&status, &node)?;
    ensure!(of_node.phase == NodePhase::Skipped, "{:?}", of_node.phase);
    ensure!(of_node.reason.as_deref() == Some(NodeReason::NodeGone.as_str()), "{:?}", of_node.reason);
    let message = of_node.message.as_deref().unwrap_or_default();
    for part in ["2 pods are still bound to it", "40 to 80 s after the node"] {
        ensure!(message.contains(part), "\"{part}\" is missing in: {message}");
    }
    Ok(())
}
