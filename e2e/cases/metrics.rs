//! The metrics of a real controller during and after a blocked drain, and its events before one.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Check, Recorder, Template, is_ready};
use k8s_openapi::api::events::v1::Event;
use kube::api::DeleteParams;
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::case::{Case, own, shared};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![shared!(metrics_follow_a_blocked_drain), own!(renews_the_event_of_a_blocking_budget)]
}

/// Returns the value of a series, if it exists.
pub(super) fn value(text: &str, series: &str) -> Option<f64> {
    text.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' ')?.parse().ok())
}

/// Waits until the metrics are as wanted, and returns them.
pub(super) async fn scrape(env: &CaseEnv, what: &str, wanted: impl Fn(&str) -> bool) -> Result<String> {
    env.installation.controller.answers("/metrics", what, TIMEOUT, wanted).await
}

/// The metrics show the nodes of a plan, its waiting pods by reason and outlook, and how long a budget blocks. They change when the budget
/// allows evictions, and disappear with the plan.
async fn metrics_follow_a_blocked_drain(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 3).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 2})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 3).await?;
    for pod in pods.iter().skip(1) {
        env.namespace.break_pod(&pod.name_any()).await?;
    }
    let ready = |pods: &[k8s_openapi::api::core::v1::Pod]| pods.iter().filter(|pod| is_ready(pod)).count();
    env.namespace.pods_until("web", "one Ready pod", |all| ready(all) == 1).await?;
    env.namespace.budget_allows("web", 3, 0).await?;
    env.nodes(["spare"], 110).await?;

    let accepted = "drainplan_eviction_requests_total{code=\"201\",cause=\"none\"}";
    let drained = "drainplan_node_drain_duration_seconds_count";
    let before = scrape(&env, "a leader", |text| value(text, "drainplan_leader") == Some(1.0)).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let of_nodes = |phase: &str| format!("drainplan_nodes{{plan=\"{}\",phase=\"{phase}\"}}", plan.name);
    let waiting = format!(
        "drainplan_pods_waiting{{plan=\"{}\",reason=\"BudgetUnhealthy\",outlook=\"MayClear\"}}",
        plan.name
    );
    let blocking =
        format!("drainplan_budget_blocking_seconds{{namespace=\"{}\",budget=\"web\"}}", env.namespace.name);
    ensure!(!before.contains(&plan.name) && !before.contains(&blocking), "too early: {before}");

    let held = scrape(&env, "the plan, its pods and their budget", |text| {
        value(text, &of_nodes("Draining")) == Some(1.0)
            && value(text, &waiting) == Some(3.0)
            && value(text, &blocking).is_some()
    })
    .await?;
    let since = value(&held, &blocking).context("no PDB")?;
    scrape(&env, "a budget that blocks longer", |text| {
        value(text, &blocking).is_some_and(|seconds| seconds > since)
    })
    .await?;

    env.namespace.budgets().delete("web", &DeleteParams::default()).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let after = scrape(&env, "a node that is done", |text| {
        value(text, &of_nodes("Done")) == Some(1.0) && value(text, &blocking).is_none()
    })
    .await?;
    ensure!(value(&after, &of_nodes("Draining")) == Some(0.0), "still in progress: {after}");
    let own = format!("drainplan_pods_waiting{{plan=\"{}\"", plan.name);
    ensure!(!after.contains(&own), "pods still wait: {after}");
    // Other cases change these counters too. They count answers of the API server, which may come after the watch has shown the change.
    for (series, more) in [(accepted, 3.0), (drained, 1.0)] {
        let least = value(&before, series).context(series)? + more;
        let counted = |text: &str| value(text, series).is_some_and(|is| is >= least);
        scrape(&env, &format!("at least {least} for {series}"), counted).await?;
    }

    plan.delete().await?;
    plan.gone(TIMEOUT).await?;
    scrape(&env, "nothing of the plan", |text| !text.contains(&plan.name)).await?;
    Ok(())
}

/// The controller renews `WouldBlockDrain` with its shipped permissions, and `kubectl describe pdb` shows the count.
async fn renews_the_event_of_a_blocking_budget(env: CaseEnv) -> Result<()> {
    env.installation.kill_controller().await?;
    // A review every second, and a renewal every two.
    let controller = env.installation.controller.with(&["--budget-events", "4s"])?;
    controller.start().await?;
    let nodes = env.nodes(["a"], 3).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    let events = Api::<Event>::namespaced(env.client(), &env.namespace.name);
    let events = Recorder::start(events, Some("reason=WouldBlockDrain")).await?;
    let renewed = events.until("a renewed event", TIMEOUT, |record| {
        match record.now.values().find_map(|event| event.series.as_ref()) {
            Some(series) => Check::Found(series.count),
            None => Check::NotYet(format!("{} events", record.now.len())),
        }
    });
    // A review follows a decision, and a controller without changes decides only every 30 s.
    let spec = json!({"suspend": true, "nodes": {"names": nodes}, "afterDrain": {"then": "Uncordon"}});
    let idle = env.plan("idle", spec).await?;
    let changes = async {
        let mut tick = tokio::time::interval(Duration::from_millis(250));
        for number in 1..u16::MAX {
            tick.tick().await;
            idle.change(json!({"maxFailedNodes": number})).await?;
        }
        anyhow::bail!("no event was renewed")
    };
    let count = tokio::select! { count = renewed => count?, failed = changes => return failed };
    ensure!(count == 2, "the first renewal has the count {count}");
    let described = env.installation.testbed.kubectl(&["describe", "pdb", "-n", &env.namespace.name]).await?;
    let is_renewed = |line: &str| {
        line.contains("WouldBlockDrain") && line.contains("(x") && line.contains("maxUnavailable")
    };
    ensure!(described.lines().any(is_renewed), "{described}");
    Ok(())
}
