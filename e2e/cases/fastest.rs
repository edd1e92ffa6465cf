//! `pace.awaitCapacity` and `pace.order: Fastest`.

use anyhow::{Context as _, Result, ensure};
use drainplan::api::{PlanPhase, names};
use harness::{CaseEnv, Check, Recorder, Template, is_ready, terminating};
use kube::ResourceExt as _;
use serde_json::json;

use super::case::{Case, shared};
use super::fleet::ensure_order;
use super::support::{TIMEOUT, over, says};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(350, takes_only_the_nodes_that_the_cluster_can_spare),
        shared!(351, a_starting_replacement_holds_back_only_its_owner),
    ]
}

async fn takes_only_the_nodes_that_the_cluster_can_spare(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 3).await?;
    env.namespace.deployment("web", 6, &Template::new()).await?;
    env.namespace.all_ready("web", 6).await?;
    let mut spec = over(&nodes, "3m", "Uncordon");
    spec["afterDrain"]["waitFor"] = json!("Release");
    spec["pace"] = json!({"maxConcurrentNodes": "100%"});
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    plan.shows("a warning that names the field", TIMEOUT, |status| {
        let mut warnings = status.warnings.iter();
        warnings.any(|of| of.reason == "CapacityExceeded" && of.message.contains("pace.awaitCapacity: true"))
    })
    .await?;

    plan.change(json!({"preflightOnly": false, "pace": {"awaitCapacity": true}})).await?;
    says(&plan, &["no room until a node in progress is back (pace.awaitCapacity)"]).await?;
    for node in &nodes {
        plan.starts_maintenance(node, TIMEOUT).await?;
        env.namespace.all_ready("web", 6).await?;
        env.annotate_node(node, names::RELEASE, Some(&plan.name)).await?;
    }
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.warnings.is_empty(), "{:?}", status.warnings);
    let [a, b, c] = &nodes;
    ensure_order(&plan, &nodes, &[&[a], &[b], &[c]])
}

const GATE: &str = "e2e.drainplan.dev/open";

/// Waits for so many pods of `web` whose gate is closed, and returns their names.
async fn gated(env: &CaseEnv, count: usize) -> Result<Vec<String>> {
    let pods = Recorder::start(env.namespace.pods(), None).await?;
    pods.until("new pods of web have a node", TIMEOUT, |record| {
        let waiting = record.now.values().filter(|pod| {
            pod.name_any().starts_with("web-")
                && !harness::node_of(pod).is_empty()
                && !is_ready(pod)
                && !terminating(pod)
        });
        let names: Vec<String> = waiting.map(|pod| pod.name_any()).collect();
        if names.len() == count { Check::Found(names) } else { Check::NotYet(format!("{names:?}")) }
    })
    .await
}

async fn a_starting_replacement_holds_back_only_its_owner(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c", "d"], 1).await?;
    let [a, b, c, d] = &nodes;
    env.namespace.deployment("other", 1, &Template::new().only_on(&[d, &env.named("spare")])).await?;
    env.namespace.all_ready("other", 1).await?;
    // Its replacements are overdue after a minute.
    env.namespace.deployment("web", 3, &Template::new().gate(GATE).sim("ready-after", "15s")).await?;
    for pod in gated(&env, 3).await? {
        env.namespace.open_gate(&pod, GATE).await?;
    }
    env.namespace.all_ready("web", 3).await?;
    env.nodes(["spare"], 110).await?;
    let mut spec = over(&nodes, "10m", "KeepCordoned");
    spec["pace"] = json!({"order": "Fastest"});
    let plan = env.plan("plan", spec).await?;
    says(&plan, &["2 of 4 nodes done", "Deployment web has 2 of 3 pods Ready"]).await?;
    ensure_order(&plan, &nodes, &[&[a], &[d]])?;

    // When a replacement has shown that the pods start, the last node is taken early. Its pod stays.
    env.namespace.open_gate(gated(&env, 1).await?.first().context("no pod")?, GATE).await?;
    env.shows("AwaitingReplacement/WillClear/fastest", &plan, "web-").await?;
    ensure_order(&plan, &nodes, &[&[a], &[d], &[b], &[c]])?;
    env.namespace.break_pod(gated(&env, 1).await?.first().context("no pod")?).await?;
    env.shows("AwaitingReplacement/MayClear/fastest", &plan, "web-").await?;
    ensure!(env.accepted()?.len() == 3, "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
