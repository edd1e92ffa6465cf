//! An API server that needs seconds for each answer. That slows a drain down, and is no outage.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Result, ensure};
use axum::Router;
use axum::response::IntoResponse as _;
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Https, Request};
use http::StatusCode;
use serde_json::json;
use tokio::sync::watch;

use super::case::{Case, own, shared};
use super::drain_command::{ended, start, text};
use super::network::one_full_node;
use super::same_as_kubectl::servers::forward;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(drains_through_a_slow_server),
        shared!(drain_goes_on_when_the_server_becomes_slow),
        own!(plan_completes_through_a_slow_server),
    ]
}

/// Starts a gateway that delays each request by so many seconds. The sender changes that number.
async fn gateway(env: &CaseEnv, seconds: u64) -> Result<(Https, watch::Sender<u64>)> {
    let client = env.client();
    let (sender, seconds) = watch::channel(seconds);
    let handle = move |request: axum::extract::Request| async move {
        let delay = Duration::from_secs(*seconds.borrow());
        tokio::time::sleep(delay).await;
        forward(client, request).await.unwrap_or_else(|_| StatusCode::BAD_GATEWAY.into_response())
    };
    Ok((Https::start(&env.installation.testbed, |_| Router::new().fallback(handle)).await?, sender))
}

/// Fails unless each of these pods was evicted once, and no other.
fn evicted_once(env: &CaseEnv, pods: &BTreeSet<String>) -> Result<()> {
    let evictions = env.audit().evictions(&env.name)?;
    let mut evicted: Vec<&str> =
        evictions.iter().filter(|eviction| eviction.code == 201).filter_map(Request::precondition).collect();
    evicted.sort_unstable();
    ensure!(pods.iter().eq(evicted), "the pods were {pods:?}, the evictions {evictions:#?}");
    Ok(())
}

/// Each answer takes 5 s from the start: `drain` evicts each pod of a budget once, and reports no outage.
async fn drains_through_a_slow_server(env: CaseEnv) -> Result<()> {
    drains(&env, 5, 5).await
}

/// The same when answers take 10 s from the cordon on.
async fn drain_goes_on_when_the_server_becomes_slow(env: CaseEnv) -> Result<()> {
    drains(&env, 0, 10).await
}

/// Drains a node whose pods go one by one, so that the watches are renewed meanwhile.
async fn drains(env: &CaseEnv, seconds_at_first: u64, seconds_after_cordon: u64) -> Result<()> {
    let ([node], pods) = one_full_node(env, 4).await?;
    let (gateway, seconds) = gateway(env, seconds_at_first).await?;
    let arguments = ["drain", &node, "--timeout=5m", "--server", &gateway.url()];
    let drain = start(env.installation.testbed.kubeconfig(), "alice", &arguments)?;
    env.node_is_cordoned(&node).await?;
    seconds.send_replace(seconds_after_cordon);
    let output = ended(drain).await?;
    let said = text(&output);
    ensure!(output.status.success() && !said.contains("no answer from"), "{}: {said}", output.status);
    env.node_becomes(&node, true, &[]).await?;
    evicted_once(env, &pods)
}

/// Each answer takes 5 s: a new controller becomes the leader, and completes a plan.
async fn plan_completes_through_a_slow_server(env: CaseEnv) -> Result<()> {
    let (nodes, pods) = one_full_node(&env, 2).await?;
    let (gateway, _) = gateway(&env, 5).await?;
    env.installation.reroute(json!({"server": gateway.url()}))?;
    env.installation.kill_controller().await?;
    env.installation.controller.start().await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    evicted_once(&env, &pods)
}
