//! Messages about states that last too long.

use anyhow::{Result, ensure};
use harness::{CaseEnv, Check, Recorder, Template, terminating};
use k8s_openapi::api::apps::v1::StatefulSet;
use k8s_openapi::api::core::v1::Pod;
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Map, Value, json};

use super::case::{Case, shared, slow};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(explains_a_scale_down_behind_a_broken_pod),
        shared!(explains_a_stateful_set_pod_with_a_finalizer),
        slow!(reports_overdue_termination),
        slow!(explains_a_stateful_set_behind_a_broken_pod),
        slow!(explains_a_stateful_set_pod_that_does_not_end),
    ]
}

/// No kubelet confirms the end of a pod half a minute after its grace period: TerminatingOverdue.
async fn reports_overdue_termination(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 1, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_and_explains("TerminatingOverdue/MayClear", &plan, "web-").await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// A StatefulSet does not replace its evicted pod, because its first one is broken: ReplacementMissing, which names that pod.
///
/// The first pod of a StatefulSet is broken. Its last pod is evicted and not created again.
async fn explains_a_stateful_set_behind_a_broken_pod(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 110).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 2})).await?;
    let first = in_order(&env, "db", &b, &a).await?;
    for pod in &first {
        env.namespace.break_pod(&pod.name_any()).await?;
    }
    env.namespace.budget_allows("db", 3, 1).await?;

    let plan = env.plan("plan", over(&[a], "15m", "Uncordon")).await?;
    env.shows("ReplacementMissing/MayClear/order", &plan, "db-").await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// Creates a StatefulSet of three pods that are created in order, the first one on its own node.
async fn in_order(env: &CaseEnv, name: &str, first: &str, others: &str) -> Result<Vec<Pod>> {
    let template = |node: &str| Template::new().only_on(&[node]).json(&json!({"app": name}), &Map::new());
    let set = json!({
        "metadata": {"name": name},
        "spec": {
            "replicas": 1,
            "serviceName": name,
            "podManagementPolicy": "OrderedReady",
            "updateStrategy": {"type": "OnDelete"},
            "selector": {"matchLabels": {"app": name}},
            "template": template(first),
        },
    });
    env.namespace.add::<StatefulSet>(set).await?;
    let pods = env.namespace.all_ready(name, 1).await?;
    change(env, name, json!({"replicas": 3, "template": template(others)})).await?;
    env.namespace.all_ready(name, 3).await?;
    Ok(pods)
}

async fn change(env: &CaseEnv, set: &str, spec: Value) -> Result<()> {
    let sets: Api<StatefulSet> = Api::namespaced(env.client(), &env.name);
    sets.patch(set, &PatchParams::default(), &Patch::Merge(json!({"spec": spec}))).await?;
    Ok(())
}

/// Waits until both StatefulSets report so many Ready pods.
async fn sees_ready(env: &CaseEnv, pods: i32) -> Result<()> {
    let sets = Recorder::start(Api::<StatefulSet>::namespaced(env.client(), &env.name), None).await?;
    sets.until(&format!("{pods} Ready pods seen"), TIMEOUT, |record| {
        let statuses = record.now.values().filter_map(|set| set.status.as_ref());
        let ready: Vec<_> = statuses.map(|status| status.ready_replicas.unwrap_or(0)).collect();
        if ready.iter().all(|ready| *ready == pods) {
            Check::Found(())
        } else {
            Check::NotYet(format!("{ready:?}"))
        }
    })
    .await
}

/// A StatefulSet has one pod too many, and cannot delete it while another one is broken: OwnerScalingDown, which names the broken pod,
/// MayClear.
///
/// Both sets have one pod too many. It is not deleted while the pod before it is broken.
async fn explains_a_scale_down_behind_a_broken_pod(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": "50%"})).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    for set in ["web", "db"] {
        in_order(&env, set, &b, &a).await?;
        for pod in ["1", "2"] {
            env.namespace.break_pod(&format!("{set}-{pod}")).await?;
        }
    }
    sees_ready(&env, 1).await?;
    for set in ["web", "db"] {
        change(&env, set, json!({"replicas": 2})).await?;
        // The disruption controller updates a budget when the budget or a pod changes.
        let poke = json!({"metadata": {"annotations": {"e2e.drainplan.dev/counted": "again"}}});
        env.namespace.budgets().patch(set, &PatchParams::default(), &Patch::Merge(poke)).await?;
        env.namespace.budget_allows(set, 2, 0).await?;
    }

    let mut preflight = over(&[a], "15m", "Uncordon");
    preflight["preflightOnly"] = json!(true);
    let preflight = env.plan("surplus", preflight).await?;
    env.shows_and_explains("BudgetNeverAllows/MayClear/surplus", &preflight, "db-2").await?;
    env.namespace.budgets().delete("db", &DeleteParams::default()).await?;
    preflight.delete().await?;
    preflight.gone(TIMEOUT).await?;
    let skipped = json!([{"podSelector": {"matchLabels": {"app": "db"}}, "action": "Skip"}]);
    let mut spec = over(&[b], "15m", "Uncordon");
    spec["pods"] = json!({"rules": skipped});
    let plan = env.plan("plan", spec).await?;
    env.shows_and_explains("OwnerScalingDown/MayClear", &plan, "web-0").await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// A finalizer keeps a deleted pod of a StatefulSet: the set's other pod waits for it, MayClear.
///
/// A finalizer keeps a pod whose containers have ended. The set cannot create a pod with the same name.
async fn explains_a_stateful_set_pod_with_a_finalizer(env: CaseEnv) -> Result<()> {
    let confirmed = |pod: &Pod| pod.metadata.deletion_grace_period_seconds == Some(0);
    waits_for_web_0(
        &env,
        &Template::new().finalizer("example.com/hold"),
        confirmed,
        "BudgetExhausted/MayClear/finalizer",
    )
    .await
}

/// No kubelet confirms the end of a StatefulSet's pod: the set's other pod waits for it, MayClear.
async fn explains_a_stateful_set_pod_that_does_not_end(env: CaseEnv) -> Result<()> {
    let template = Template::new().sim("terminate", "never");
    waits_for_web_0(&env, &template, terminating, "BudgetExhausted/MayClear/overdue").await
}

async fn waits_for_web_0(
    env: &CaseEnv,
    template: &Template,
    goes: fn(&Pod) -> bool,
    row: &str,
) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.stateful_set("web", 2, template).await?;
    env.namespace.all_ready("web", 2).await?;
    env.namespace.pods().delete("web-0", &DeleteParams::default().grace_period(1)).await?;
    let held = |pods: &[Pod]| pods.iter().any(|pod| pod.name_any() == "web-0" && goes(pod));
    env.namespace.pods_until("web", "web-0 is going", held).await?;
    env.namespace.budget_allows("web", 2, 0).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_and_explains(row, &plan, "web-1").await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
