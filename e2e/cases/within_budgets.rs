//! Drains that never evict more pods than the budget allows.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, Recorder, Request, Template, allowed, node_of, nodes, ready_pods, terminating, uid};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::{Patch, PatchParams};
use serde_json::json;
use tokio::time::interval;

use super::case::{Case, alone, shared};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(drains_three_nodes_within_the_budget),
        shared!(drains_without_a_spare_node),
        shared!(budget_changes_cause_no_refused_eviction),
        alone!(never_exceeds_a_stale_budget),
    ]
}

/// Creates six replicas of `web` under maxUnavailable 1: two on each of the nodes a, b and c, which have no more room.
async fn two_on_each(env: &CaseEnv) -> Result<([String; 3], Vec<Pod>)> {
    let nodes = env.nodes(["a", "b", "c"], 2).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 6, &Template::new().sim("ready-after", "500ms")).await?;
    let pods = env.namespace.all_ready("web", 6).await?;
    let mut on: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in &pods {
        *on.entry(node_of(pod)).or_default() += 1;
    }
    ensure!(nodes.iter().all(|node| on.get(node.as_str()) == Some(&2)), "not two on each node: {on:?}");
    env.namespace.budget_allows("web", 6, 1).await?;
    Ok((nodes, pods))
}

/// Fails when fewer than five pods were Ready at any event of the record.
fn five_stayed_ready(record: &Recorder<Pod>) -> Result<()> {
    stayed_ready(record, "web", 5)
}

/// Fails when fewer than `desired` pods of the workload were Ready at any event of the record.
fn stayed_ready(record: &Recorder<Pod>, app: &str, desired: usize) -> Result<()> {
    let mut fewest = usize::MAX;
    let mut events = 0;
    record.with(|seen| {
        seen.replay(record.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), app));
            events += 1;
        });
    });
    ensure!(events > 6, "only {events} events were seen, so the pods were hardly watched");
    ensure!(
        fewest >= desired,
        "at one of {events} events only {fewest} pods of {app} were Ready and not terminating"
    );
    Ok(())
}

/// Fails when an eviction was refused.
fn none_refused(env: &CaseEnv) -> Result<()> {
    let evictions = env.evictions()?;
    let refused: Vec<String> =
        evictions.iter().filter(|eviction| eviction.code != 201).map(Request::line).collect();
    ensure!(refused.is_empty(), "refused: {refused:#?}");
    Ok(())
}

/// Three nodes with two of six replicas each, an empty node, maxUnavailable 1: all three are drained, at least five pods are always Ready,
/// and no eviction is refused.
async fn drains_three_nodes_within_the_budget(env: CaseEnv) -> Result<()> {
    let (nodes, pods) = two_on_each(&env).await?;
    env.nodes(["spare"], 110).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    five_stayed_ready(&record)?;

    none_refused(&env)?;
    let accepted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    let original: BTreeSet<String> = pods.iter().map(uid).collect();
    ensure!(accepted == original, "the server accepted {accepted:?}, and the pods were {original:?}");

    ensure!(status.progress.as_deref() == Some("3/3"), "progress {:?}", status.progress);
    for node in &nodes {
        let kept = format!("{}={}", names::KEPT_CORDONED, plan.name);
        env.node_becomes(node, true, &[kept]).await?;
    }
    env.node_becomes(&env.named("spare"), false, &[]).await
}

/// The same without the empty node, with `then: Uncordon`.
async fn drains_without_a_spare_node(env: CaseEnv) -> Result<()> {
    let (all, pods) = two_on_each(&env).await?;
    for node in &all {
        nodes::resize(env.client(), node, 110).await?;
    }
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let plan = env.plan("plan", over(&all, "15m", "Uncordon")).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    five_stayed_ready(&record)?;

    let evictions = env.evictions()?;
    ensure!(evictions.iter().all(|eviction| eviction.code == 201), "some were refused: {evictions:#?}");
    let accepted = env.accepted()?;
    let missed: Vec<String> = pods.iter().map(uid).filter(|uid| !accepted.contains(uid)).collect();
    ensure!(missed.is_empty(), "never evicted: {missed:?}");
    let counted = status.pod_counts.map(|counts| counts.evicted);
    ensure!(
        counted == i32::try_from(accepted.len()).ok(),
        "the plan counts {counted:?} evicted pods, the server {}",
        accepted.len()
    );
    for node in &all {
        env.node_becomes(node, false, &[]).await?;
    }
    Ok(())
}

/// An annotation that the test changes again and again.
const COUNTED: &str = "e2e.drainplan.dev/count";

/// Writes a number to the annotation.
async fn annotate(env: &CaseEnv, budget: &str, count: u32) -> Result<()> {
    let patch = Patch::Merge(json!({"metadata": {"annotations": {COUNTED: count.to_string()}}}));
    env.namespace.budgets().patch(budget, &PatchParams::default(), &patch).await?;
    Ok(())
}

/// Changes the annotation of each budget twenty times a second, until an error.
async fn count_on(env: &CaseEnv, budgets: &[&str]) -> Result<Infallible> {
    let mut tick = interval(Duration::from_millis(50));
    for count in 1.. {
        tick.tick().await;
        for budget in budgets {
            annotate(env, budget, count).await?;
        }
    }
    anyhow::bail!("counted to the end")
}

/// Two budgets change twenty times a second while three nodes are drained: no eviction is refused, every pod moves once, and enough pods
/// are always Ready.
async fn budget_changes_cause_no_refused_eviction(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 3).await?;
    let quick = Template::new().sim("ready-after", "1s");
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget("api", &["api"], json!({"minAvailable": "60%"})).await?;
    env.namespace.deployment("web", 6, &quick).await?;
    env.namespace.deployment("api", 3, &quick).await?;
    let mut pods: BTreeSet<String> = env.namespace.all_ready("web", 6).await?.iter().map(uid).collect();
    pods.extend(env.namespace.all_ready("api", 3).await?.iter().map(uid));
    env.namespace.budget_allows("web", 6, 1).await?;
    env.namespace.budget_allows("api", 3, 1).await?;
    env.nodes(["spare"], 110).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let drained = async {
        let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
        plan.ends(PlanPhase::Completed, TIMEOUT).await
    };
    tokio::select! {
        status = drained => { status?; }
        counted = count_on(&env, &["web", "api"]) => { counted?; }
    }
    stayed_ready(&record, "web", 5)?;
    stayed_ready(&record, "api", 2)?;
    none_refused(&env)?;
    let accepted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    ensure!(accepted == pods, "the server accepted {accepted:?}, and the pods were {pods:?}");
    for budget in ["web", "api"] {
        let budget = env.namespace.budgets().get(budget).await?;
        let count: u32 = budget.annotations().get(COUNTED).context("never annotated")?.parse()?;
        ensure!(count > 20, "annotated {count} times only, so that it hardly tried anything");
    }
    Ok(())
}

/// kube-controller-manager is stopped while two nodes are drained: only the allowed evictions are sent, and enough pods are always Ready.
/// The plan completes when it runs again.
async fn never_exceeds_a_stale_budget(env: CaseEnv) -> Result<()> {
    const MANAGER: &str = "kube-controller-manager";
    let nodes = env.nodes(["a", "b"], 6).await?;
    // No replacement becomes Ready before the controller manager is back.
    let slow = Template::new().sim("ready-after", "1s").held();
    for (app, most) in [("web", 1), ("api", 2)] {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": most})).await?;
        env.namespace.deployment(app, 6, &slow).await?;
    }
    for (app, most) in [("web", 1), ("api", 2)] {
        env.namespace.releasing(env.namespace.all_ready(app, 6)).await?;
        env.namespace.budget_allows(app, 6, most).await?;
    }
    env.nodes(["spare"], 110).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": "100%"});
    let plan = env.plan("plan", spec).await?;
    env.namespace.pods_until("web", "a pod is evicted", |pods| pods.iter().any(terminating)).await?;
    let testbed = &env.installation.testbed;
    testbed.component("stop", MANAGER).await?;
    let tried = async {
        for app in ["web", "api"] {
            env.namespace.budget_until(app, "no room", |budget| allowed(budget) == Some(0)).await?;
            env.namespace
                .pods_until(app, "the evicted are gone", |pods| !pods.iter().any(terminating))
                .await?;
        }
        let accepted = env.accepted()?.len();
        ensure!(accepted < 12, "all were evicted before the controller manager was stopped");
        // Each change wakes the controller, but the budget still allows no eviction.
        for count in 0..20 {
            for app in ["web", "api"] {
                annotate(&env, app, count).await?;
            }
        }
        ensure!(env.accepted()?.len() == accepted, "evicted without room: {:#?}", env.evictions()?);
        anyhow::Ok(())
    };
    let tried = tried.await;
    testbed.component("start", MANAGER).await?;
    tried?;
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    stayed_ready(&record, "web", 5)?;
    stayed_ready(&record, "api", 4)?;
    none_refused(&env)?;
    for node in &nodes {
        env.node_becomes(node, false, &[]).await?;
    }
    Ok(())
}
