//! Small things that most cases use.

use std::hash::{BuildHasher as _, RandomState};

use anyhow::{Context as _, Result};
use drainplan_model::api::{DrainPlanStatus, NodeStatus, WaitingPod, condition};
pub use harness::TIMEOUT;
use harness::{CaseEnv, PlanRun};
use serde_json::{Value, json};

/// Returns the spec of a plan over these nodes.
pub fn over(nodes: &[String], node_timeout: &str, then: &str) -> Value {
    json!({"nodes": {"names": nodes}, "timeouts": {"node": node_timeout}, "afterDrain": {"then": then}})
}

/// Lets a plan keep nodes cordoned although their pods have no other node.
pub fn without_room(mut spec: Value) -> Value {
    spec["pace"]["awaitCapacity"] = json!(false);
    spec
}

/// Starts a plan when its preflight finds all nodes blocked. The controller may see a new plan before it sees the newest pods.
pub async fn blocked_plan(env: &CaseEnv, suffix: &str, mut spec: Value) -> Result<PlanRun> {
    spec["preflightOnly"] = json!(true);
    let plan = env.plan(suffix, spec).await?;
    let are_blocked = |status: &DrainPlanStatus| {
        status.node_counts.as_ref().is_some_and(|counts| counts.total > 0 && counts.blocked == counts.total)
    };
    plan.shows("only blocked nodes", TIMEOUT, are_blocked).await?;
    plan.change(json!({"preflightOnly": false})).await?;
    Ok(plan)
}

/// Waits until a plan can start no node, so that `timeouts.node` runs for the pending ones.
pub async fn idles(plan: &PlanRun) -> Result<()> {
    plan.shows("that it idles", TIMEOUT, |status| status.idle_since.is_some()).await
}

/// Changes the spec, and waits until the controller has decided with it.
pub async fn apply_change(plan: &PlanRun, spec: Value) -> Result<()> {
    let generation = plan.change(spec).await?.metadata.generation;
    plan.shows("the changed spec", TIMEOUT, |status| status.observed_generation >= generation).await
}

/// Returns the status of a node.
pub fn report<'a>(status: &'a DrainPlanStatus, node: &str) -> Result<&'a NodeStatus> {
    status.nodes.iter().find(|it| it.name == node).with_context(|| format!("node {node} is not reported"))
}

/// Returns the status of a waiting pod.
pub fn waiting<'a>(node: &'a NodeStatus, pod: &str) -> Result<&'a WaitingPod> {
    let found = node.waiting().find(|it| it.pod == pod);
    found.with_context(|| format!("pod {pod} is not reported on {}: {:?}", node.name, node.waiting))
}

/// Returns a new seed for a slow case, unless E2E_SEED repeats that of an earlier run.
pub fn random_seed() -> Result<u64> {
    match std::env::var("E2E_SEED") {
        Ok(seed) => seed.parse().context("E2E_SEED is no number"),
        Err(_) => Ok(RandomState::new().hash_one("seed")),
    }
}

/// Waits until the message of the condition Ready has had all these parts.
pub async fn says(plan: &PlanRun, parts: &[&str]) -> Result<()> {
    let all = |status: &DrainPlanStatus| {
        let ready = status.conditions.iter().find(|found| found.type_ == condition::READY);
        ready.is_some_and(|ready| parts.iter().all(|part| ready.message.contains(part)))
    };
    plan.shows(&format!("{parts:?}"), TIMEOUT, all).await
}
