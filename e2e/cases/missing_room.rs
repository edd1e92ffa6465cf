//! Replacements that find no node, and what is said about a drain before it starts.

use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, condition};
use harness::{CaseEnv, Template, program};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(leaves_a_node_alone_whose_pods_fit_no_other),
        shared!(other_pods_wait_until_a_budget_has_found_room),
        alone!(forecasts_a_surge_and_a_maintenance_in_progress),
    ]
}

/// Creates two pods of `db` with a budget for one, and a pod of `web` without a budget.
async fn db_and_web(env: &CaseEnv, template: &Template) -> Result<()> {
    for (app, replicas) in [("db", 2), ("web", 1)] {
        env.namespace.deployment(app, replicas, template).await?;
        env.namespace.all_ready(app, usize::try_from(replicas)?).await?;
    }
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget_allows("db", 2, 1).await
}

/// Two pods of a budget for one, and a pod of another service, can run only on their node: the node is blocked and not touched.
async fn leaves_a_node_alone_whose_pods_fit_no_other(env: CaseEnv) -> Result<()> {
    let [a, _] = env.nodes(["a", "spare"], 110).await?;
    db_and_web(&env, &Template::new().only_on(&[&a])).await?;
    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", over(std::slice::from_ref(&a), "15m", "Uncordon")).await?;
    plan.times_out_after("node", env.shows("ReplacementPending/NeverClears", &plan, "db-")).await?;
    plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    env.ensure_untouched(&watched, &a)
}

/// No other node exists: the preflight fails. In the plan the pod without a budget runs on until a new node has taken a replacement.
async fn other_pods_wait_until_a_budget_has_found_room(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    db_and_web(&env, &Template::new()).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    env.shows("ReplacementPending/MayClear/preflight", &plan, "db-").await?;
    plan.shows("a failed preflight", TIMEOUT, |status| {
        status.conditions.iter().any(|of| of.type_ == condition::PREFLIGHT_PASSED && of.status == "False")
    })
    .await?;

    plan.change(json!({"preflightOnly": false})).await?;
    env.shows("AwaitingOrder/MayClear/room", &plan, "web-").await?;
    plan.shows_waiting("a replacement without a node", TIMEOUT, |_, pod| {
        pod.message.contains("The scheduler finds no node")
    })
    .await?;
    let evictions = env.evictions()?;
    ensure!(evictions.iter().all(|eviction| eviction.name.starts_with("db-")), "evictions: {evictions:#?}");
    env.nodes(["new"], 110).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Fails unless the forecast says that the plan drains all its nodes.
async fn ensure_forecast_is_good(env: &CaseEnv, arguments: &[&str]) -> Result<Value> {
    let mut command = Command::new(program("kubectl-drainplan")?);
    command
        .args(["forecast", "-o", "json"])
        .args(arguments)
        .env("KUBECONFIG", env.installation.testbed.simulator());
    let output = tokio::task::spawn_blocking(move || command.output()).await??;
    let printed = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes)).concat();
    ensure!(output.status.success(), "the forecast ends with {}: {printed}", output.status);
    serde_json::from_slice(&output.stdout).context("the forecast is no JSON")
}

/// The forecast drains all nodes with `pods.surge`, and while a node in maintenance is not Ready and tainted.
async fn forecasts_a_surge_and_a_maintenance_in_progress(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("single", 1, &Template::new()).await?;
    env.namespace.budget("single", &["single"], json!({"minAvailable": 1})).await?;
    env.namespace.budget_allows("single", 1, 0).await?;
    let [b] = env.nodes(["b"], 110).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pods"] = json!({"surge": "WhenBlocked"});
    let file = env.installation.testbed.dir().join(env.named("plan.json"));
    let manifest = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": env.named("surge")}, "spec": spec});
    std::fs::write(&file, manifest.to_string())?;
    let forecast = ensure_forecast_is_good(&env, &["-f", &file.to_string_lossy()]).await?;
    // Other cases may have left pods that are named, too.
    let mut gaps = forecast["notChecked"].as_array().into_iter().flatten();
    ensure!(gaps.any(|gap| gap["reason"] == "Surge"), "{forecast:#}");

    // The second node can only be drained when the first is back, and takes pods again.
    env.namespace.budgets().delete("single", &kube::api::DeleteParams::default()).await?;
    env.namespace.deployment("web", 2, &Template::new().only_on(&[&nodes[0], &b])).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget_allows("web", 2, 1).await?;
    let mut spec = over(&[nodes[0].clone(), b], "15m", "Uncordon");
    spec["afterDrain"]["waitFor"] = json!("Release");
    let plan = env.plan("plan", spec).await?;
    plan.starts_maintenance(&nodes[0], TIMEOUT).await?;
    env.installation.testbed.kubelet(&nodes[0], "not-ready").await?;
    let watched = env.record_nodes().await?;
    watched
        .until("the node is tainted", TIMEOUT, |record| {
            let taints = record
                .now
                .get(&nodes[0])
                .and_then(|node| node.spec.as_ref()?.taints.clone())
                .unwrap_or_default();
            let is_tainted = taints.iter().any(|taint| taint.key == "node.kubernetes.io/not-ready");
            if is_tainted { harness::Check::Found(()) } else { harness::Check::NotYet(format!("{taints:?}")) }
        })
        .await?;
    ensure_forecast_is_good(&env, &[&plan.name]).await?;
    env.installation.testbed.kubelet(&nodes[0], "alive").await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
