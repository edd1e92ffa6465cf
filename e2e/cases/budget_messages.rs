//! Messages about pods that wait for the plan, for budgets and for replacements.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, PlanRun, Template, is_ready, node_of};
use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::case::{Case, shared};
use super::support::{TIMEOUT, blocked_plan, idles, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(explains_pods_that_may_finish),
        shared!(explains_pods_that_never_clear),
        shared!(quotes_why_replacements_are_missing),
        shared!(quotes_why_replacements_are_pending),
        shared!(explains_waits_for_slow_replacements),
        shared!(explains_a_budget_over_jobs),
    ]
}

/// The label of pods that must finish before the drain.
const DRAIN: &str = "cluster.x-k8s.io/drain";

fn with_pods(nodes: &[String], node_timeout: &str, pods: Value) -> Value {
    let mut spec = over(nodes, node_timeout, "Uncordon");
    spec["pods"] = pods;
    spec
}

/// Returns a rule that evicts the pods of this workload last.
fn last(app: &str) -> Value {
    json!({"podSelector": {"matchLabels": {"app": app}}, "action": "Evict", "order": 1})
}

async fn end(plan: &PlanRun) -> Result<()> {
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// Pods of Jobs, a pod without a controller, one that is protected for an hour, and one that waits for these: each has its row of
/// e2e/reasons.yaml.
async fn explains_pods_that_may_finish(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let asks = Template::new().annotation("cluster-autoscaler.kubernetes.io/safe-to-evict", "false");
    env.namespace.job("report", &asks).await?;
    env.namespace.job("cache", &Template::new().empty_dir("scratch")).await?;
    env.namespace.job("batch", &Template::new().label(DRAIN, "wait-completed")).await?;
    env.namespace.pod("task", &Template::new().never_restarted()).await?;
    let for_a_while = Template::new().annotation("karpenter.sh/do-not-disrupt", "1h");
    env.namespace.deployment("model", 1, &for_a_while).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.deployment("game", 1, &Template::new()).await?;
    for app in ["report", "cache", "batch", "task", "model", "web", "game"] {
        env.namespace.all_ready(app, 1).await?;
    }
    env.nodes(["spare"], 110).await?;

    // The protection ends before the deadline.
    let limited =
        json!({"podSelector": {"matchLabels": {"app": "game"}}, "action": "AwaitCompletion", "atMost": "1h"});
    let plan = env.plan("plan", with_pods(&nodes, "2h", json!({"rules": [last("web"), limited]}))).await?;
    env.shows("AwaitingCompletion/WillClear", &plan, "game-").await?;
    for (row, pod) in [
        ("Protected/MayClear", "report-"),
        ("Protected/WillClear", "model-"),
        ("Unmanaged/MayClear", "task"),
        ("LocalData/MayClear", "cache-"),
        ("AwaitingCompletion/MayClear", "batch-"),
    ] {
        env.shows_and_explains(row, &plan, pod).await?;
    }
    env.shows("AwaitingOrder/MayClear", &plan, "web-").await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    end(&plan).await
}

/// Budgets over a pod without a controller, without either field, over a finished Job and over a DaemonSet, and a pod that never finishes:
/// each has its row, and no node is touched.
async fn explains_pods_that_never_clear(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let (on_a, on_b) = (Template::new().only_on(&[&nodes[0]]), Template::new().only_on(&[&nodes[1]]));
    env.namespace.budget("lone", &["lone"], json!({"maxUnavailable": 1})).await?;
    env.namespace.pod("lone", &on_a).await?;
    env.namespace.budget("empty", &["empty"], json!({})).await?;
    env.namespace.deployment("empty", 1, &on_a).await?;
    env.namespace.budget("mixed", &["mixed", "import"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("mixed", 1, &on_a).await?;
    env.namespace.job("import", &on_b.clone().sim("complete-after", "500ms")).await?;
    env.namespace.budget("tier", &["edge", "agent"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("edge", 1, &on_a).await?;
    env.namespace.daemon_set("agent", &on_a).await?;
    env.namespace.deployment("server", 1, &on_b.clone().label(DRAIN, "wait-completed")).await?;
    env.namespace.deployment("web", 1, &on_b).await?;
    for app in ["lone", "empty", "mixed", "edge", "agent", "server", "web"] {
        env.namespace.all_ready(app, 1).await?;
    }
    let finished = |pod: &k8s_openapi::api::core::v1::Pod| {
        pod.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Succeeded"))
    };
    env.namespace.pods_until("import", "it has finished", |pods| pods.iter().any(finished)).await?;
    let failed = |budget: &k8s_openapi::api::policy::v1::PodDisruptionBudget| {
        let conditions = budget.status.as_ref().and_then(|status| status.conditions.as_ref());
        conditions.into_iter().flatten().any(|condition| condition.reason == "SyncFailed")
    };
    for budget in ["mixed", "tier"] {
        env.namespace.budget_until(budget, "SyncFailed", failed).await?;
    }
    let watched = env.record_nodes().await?;

    let pods = json!({"unmanaged": "Evict", "rules": [last("web")]});
    let plan = blocked_plan(&env, "plan", with_pods(&nodes, "15m", pods)).await?;
    for (row, pod) in [
        ("BudgetNeverAllows/NeverClears/neither", "empty-"),
        ("BudgetSyncFailed/NeverClears", "mixed-"),
        ("BudgetSyncFailed/NeverClears/daemonset", "edge-"),
        ("AwaitingCompletion/NeverClears", "server-"),
    ] {
        env.shows_and_explains(row, &plan, pod).await?;
    }
    env.shows("BudgetCountsNone/NeverClears", &plan, "lone").await?;
    env.shows("AwaitingOrder/NeverClears", &plan, "web-").await?;
    plan.times_out_after("node", idles(&plan)).await?;
    plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    for node in &nodes {
        env.ensure_untouched(&watched, node)?;
    }
    Ok(())
}

/// A quota prevents replacements: ReplacementMissing, with the message of the quota.
async fn quotes_why_replacements_are_missing(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    env.namespace.all_ready("web", 3).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.nodes(["spare"], 110).await?;
    env.namespace.refuse_new_pods().await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_and_explains("ReplacementMissing/MayClear", &plan, "web-").await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    end(&plan).await
}

/// No other node exists: ReplacementPending, with the message of the scheduler.
async fn quotes_why_replacements_are_pending(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 2})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    env.namespace.all_ready("web", 3).await?;
    env.namespace.budget_allows("web", 3, 1).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_and_explains("ReplacementPending/MayClear", &plan, "web-").await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    end(&plan).await
}

/// Replacements that are not Ready yet, with and without a budget. The node is drained when they are.
///
/// Replacements are not Ready until the test opens their readiness gates.
async fn explains_waits_for_slow_replacements(env: CaseEnv) -> Result<()> {
    const GATE: &str = "e2e.drainplan.dev/warm";
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    for app in ["web", "free"] {
        env.namespace.deployment(app, 2, &Template::new().gate(GATE)).await?;
        let bound = env.namespace.pods_until(app, "two bound pods", |pods| {
            pods.len() == 2 && pods.iter().all(|pod| !node_of(pod).is_empty())
        });
        for pod in bound.await? {
            env.namespace.open_gate(&pod.name_any(), GATE).await?;
        }
        env.namespace.all_ready(app, 2).await?;
    }
    env.namespace.budget_allows("web", 2, 1).await?;
    let [spare] = env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", with_pods(&nodes, "15m", json!({"unbudgetedWait": "2m"}))).await?;
    env.shows_and_explains("BudgetExhausted/WillClear", &plan, "web-").await?;
    env.shows("AwaitingReplacement/WillClear", &plan, "free-").await?;
    // Both workloads are drained further when the replacements are Ready.
    for app in ["web", "free"] {
        let coming = env.namespace.pods_until(app, "a replacement", |pods| {
            pods.iter().any(|pod| node_of(pod) == spare && !is_ready(pod))
        });
        let coming = coming.await?;
        let new = coming.iter().find(|pod| node_of(pod) == spare).context("a replacement")?;
        env.namespace.open_gate(&new.name_any(), GATE).await?;
    }
    let both = |pods: &[k8s_openapi::api::core::v1::Pod]| {
        pods.len() == 2 && pods.iter().all(|pod| node_of(pod) == spare)
    };
    for app in ["web", "free"] {
        env.namespace.pods_until(app, "the other one has gone, too", both).await?;
    }
    ensure!(env.accepted()?.len() == 4, "evictions: {:#?}", env.evictions()?);
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// Two Jobs under an integer minAvailable: a terminating pod may not be replaced, so the other one is MayClear.
///
/// Two Jobs under an integer minAvailable: nobody knows whether a terminating pod will be replaced.
async fn explains_a_budget_over_jobs(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("jobs", &["left", "right"], json!({"minAvailable": 1})).await?;
    for job in ["left", "right"] {
        env.namespace.job(job, &Template::new().sim("terminate", "never")).await?;
        env.namespace.all_ready(job, 1).await?;
    }
    env.namespace.budget_allows("jobs", 2, 1).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let (_, waits) = env.shows("BudgetExhausted/MayClear/perhaps", &plan, "").await?;
    env.explains("BudgetExhausted/MayClear/perhaps", &env.name, &waits.pod).await?;
    end(&plan).await
}
