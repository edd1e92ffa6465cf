//! Clusters that behave otherwise than a plan assumes: the damage is bounded, and the status says what has happened.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase, names};
use harness::{CaseEnv, Recorder, Template, is_ready, node_of, terminating};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::events::v1::Event;
use kube::api::{DeleteParams, ListParams};
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::case::{Case, shared, slow};
use super::drain_command::{run, text};
use super::support::{TIMEOUT, over, report};
use super::surge::event;

const CORDON: &str = "node.kubernetes.io/unschedulable";

pub fn cases() -> Vec<Case> {
    vec![
        shared!(hands_over_only_without_the_pod_that_tolerates_the_cordon),
        shared!(keeps_evicted_pods_off_drained_nodes_or_says_so),
        slow!(ends_although_replacements_are_always_young),
    ]
}

/// A StatefulSet's pod tolerates the cordon, and the plan has all nodes: the pod is evicted once, and is on another node before the label
/// is set. A pod that arrives later is counted and named.
///
/// A StatefulSet creates its pod again when the node looks empty. All other nodes have the taint of the next nodes.
async fn hands_over_only_without_the_pod_that_tolerates_the_cordon(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 110).await?;
    env.namespace.stateful_set("db", 1, &Template::new().tolerates(CORDON)).await?;
    env.namespace.all_ready("db", 1).await?;
    let [b, c] = env.nodes(["b", "c"], 110).await?;
    // The node of the pod is the emptiest one, too.
    env.namespace.deployment("web", 6, &Template::new().only_on(&[&b, &c])).await?;
    env.namespace.all_ready("web", 6).await?;

    let events = Recorder::start(Api::<Event>::namespaced(env.client(), "default"), None).await?;
    let mut spec = over(&[a.clone(), b, c], "15m", "Uncordon");
    spec["afterDrain"]["waitFor"] = json!("Release");
    let plan = env.plan("plan", spec).await?;
    env.node_in_maintenance(&a).await?;
    let pod = env
        .namespace
        .pods()
        .get("db-0")
        .await
        .context("the node is handed over before the pod exists again")?;
    ensure!(
        !["", a.as_str()].contains(&node_of(&pod)),
        "the node is handed over with db-0 on {:?}",
        node_of(&pod)
    );
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);

    // No taint keeps this one away.
    env.namespace.pod("late", &Template::new().tolerates(CORDON).only_on(&[&a])).await?;
    let names_it = |status: &DrainPlanStatus| {
        report(status, &a).is_ok_and(|node| {
            let names_pod = node.message.as_deref().is_some_and(|message| message.contains("/late"));
            node.pods_left == 1 && node.reason.as_deref() == Some("PodsArrived") && names_pod
        })
    };
    plan.shows("the pod that has arrived", TIMEOUT, names_it).await?;
    event(&events, "PodsArrived", &format!("{}/late", env.name)).await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await?;
    env.node_becomes(&a, true, &[format!("drainplan.dev/left-cordoned={}", plan.name)]).await
}

/// A replacement never becomes Ready, and is deleted every four minutes: the plan fails after eleven minutes, and names the Deployment.
///
/// New pods never become Ready, and somebody deletes each before it has been starting for ten minutes.
async fn ends_although_replacements_are_always_young(env: CaseEnv) -> Result<()> {
    const GATE: &str = "example.dev/open";
    let [a] = env.nodes(["a"], 110).await?;
    env.namespace.deployment("app", 1, &Template::new().gate(GATE)).await?;
    let is_bound = |pods: &[Pod]| pods.len() == 1 && pods.iter().all(|pod| !node_of(pod).is_empty());
    for pod in env.namespace.pods_until("app", "one running pod", is_bound).await? {
        env.namespace.open_gate(&pod.name_any(), GATE).await?;
    }
    env.namespace.all_ready("app", 1).await?;
    let [b] = env.nodes(["b"], 110).await?;

    let plan = env.plan("plan", over(&[a, b.clone()], "1m", "Uncordon")).await?;
    let deletes = async {
        let mut period = tokio::time::interval(Duration::from_mins(4));
        loop {
            period.tick().await;
            let pods = env.namespace.pods().list(&ListParams::default()).await?;
            for pod in pods.iter().filter(|pod| !is_ready(pod) && !terminating(pod)) {
                env.namespace.pods().delete(&pod.name_any(), &DeleteParams::default()).await?;
            }
        }
    };
    let status = tokio::select! {
        status = plan.ends(PlanPhase::Failed, Duration::from_mins(15)) => status?,
        failed = deletes => return failed,
    };
    let node = report(&status, &b)?;
    let message = node.message.as_deref().unwrap_or_default();
    ensure!(node.reason.as_deref() == Some("AwaitingReplacements"), "{node:?}");
    ensure!(message.contains("Deployment app has 0 of 1 pods Ready"), "{message}");
    Ok(())
}

/// A pod tolerates the cordon. A plan with KeepCordoned moves it to a fuller node that is in service. If it moves to a node that `drain`
/// has drained, the command says so and exits with 3.
///
/// Nodes that are drained and stay cordoned are the emptiest ones.
async fn keeps_evicted_pods_off_drained_nodes_or_says_so(env: CaseEnv) -> Result<()> {
    let [b] = env.nodes(["b"], 110).await?;
    env.namespace.stateful_set("db", 1, &Template::new().tolerates(CORDON)).await?;
    env.namespace.all_ready("db", 1).await?;
    let [a, c] = env.nodes(["a", "c"], 110).await?;
    for agent in ["logs", "metrics", "proxy"] {
        env.namespace.daemon_set(agent, &Template::new().only_on(&[&c])).await?;
        env.namespace.all_ready(agent, 1).await?;
    }

    let plan = env.plan("plan", over(&[a.clone(), b.clone()], "15m", "KeepCordoned")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let pod = env.namespace.pods().get("db-0").await?;
    ensure!(node_of(&pod) == c, "db-0 is on {:?}", node_of(&pod));
    env.node_becomes(&a, true, &[format!("{}={}", names::KEPT_CORDONED, plan.name)]).await?;

    // The command sets no taints. Those of an administrator leave the pod only node a.
    env.installation.testbed.kubectl(&["taint", "node", &b, &c, "example.dev/away:NoSchedule"]).await?;
    let output =
        run(&env, &["drain", &a, &c, "--ignore-daemonsets", "--concurrency=1", "--timeout=5m"]).await?;
    let said = text(&output);
    ensure!(output.status.code() == Some(3), "{}: {said}", output.status);
    for part in
        ["db-0 tolerates the cordon and has moved here", &format!("node/{a} is cordoned and still has 1 pod")]
    {
        ensure!(said.contains(part), "\"{part}\" is missing: {said}");
    }
    Ok(())
}
