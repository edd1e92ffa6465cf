//! Missing permissions of the controller.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodeReason, PlanPhase, WaitingPod};
use harness::{CaseEnv, Check, Custom, PlanRun, Template, cordoned, in_effect};
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::rbac::v1::ClusterRole;
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, ResourceExt};
use serde_json::{Map, json};
use tokio::time::{Instant, sleep};

use super::case::{Case, alone, slow};
use super::support::{TIMEOUT, over, report, waiting};

pub fn cases() -> Vec<Case> {
    vec![
        alone!(touches_no_node_without_permission_to_evict),
        alone!(uncordons_when_permission_to_evict_is_removed),
        alone!(releases_a_plan_without_permission_to_clear_conditions),
        alone!(a_waiting_plan_says_that_it_cannot_read_quotas),
        slow!(judges_budgets_without_permission_to_read_scales),
    ]
}

/// Without permission to create pods/eviction no node is cordoned, and the status says so. With it the node is drained.
async fn touches_no_node_without_permission_to_evict(env: CaseEnv) -> Result<()> {
    TO_EVICT.take(&env).await?;
    let tried = without_the_right(&env).await;
    TO_EVICT.give_back(&env).await?;
    tried?;

    // The permission is back, so the next plan is drained.
    let plan = env.plan("after", over(&[env.named("a")], "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 2, "evictions: {:#?}", env.evictions()?);
    Ok(())
}

async fn without_the_right(env: &CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 2).await?;
    let [node] = &nodes;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 2).await?;
    env.nodes(["spare"], 110).await?;

    let watched = env.record_nodes().await?;
    // The controller remembers permissions for a while. A new process does not.
    forgotten(env).await?;
    let plan = env.plan("without", over(&nodes, "15m", "KeepCordoned")).await?;
    plan.times_out_after("node", env.shows("Forbidden/NeverClears", &plan, "web-")).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let report = report(&status, node)?;
    let failed_as = report.reason.as_deref();
    ensure!(failed_as == Some(NodeReason::Blocked.as_str()), "node {node} failed as {failed_as:?}");
    for pod in &pods {
        env.says("Forbidden/NeverClears", waiting(report, &pod.name_any())?)?;
    }
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    env.ensure_untouched(&watched, node)?;
    env.node_becomes(node, false, &[]).await
}

/// Restarts the controller, so that it checks its permissions again.
async fn forgotten(env: &CaseEnv) -> Result<()> {
    env.installation.controller.kill()?;
    env.installation.controller.start().await
}

/// The permission to evict is removed during a drain: the node is uncordoned at its deadline, and the next one is not touched.
async fn uncordons_when_permission_to_evict_is_removed(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    let template = Template::new().held().only_on(&[a, &env.named("spare")]);
    env.namespace.deployment("web", 3, &template).await?;
    env.namespace.deployment("other", 1, &Template::new().only_on(&[b])).await?;
    env.namespace.releasing(env.namespace.all_ready("web", 3)).await?;
    env.namespace.all_ready("other", 1).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.nodes(["spare"], 110).await?;

    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.shows_waiting("its first pod evicted", TIMEOUT, |it, _| it.pods_evicted > 0).await?;
    TO_EVICT.take(&env).await?;
    let tried = async {
        env.namespace.releasing(is_forbidden(&plan, a)).await?;
        plan.times_out_after("node", is_forbidden(&plan, b)).await?;
        let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
        let (first, second) = (report(&status, a)?, report(&status, b)?);
        let reasons = (first.reason.as_deref(), second.reason.as_deref());
        let expected = (Some(NodeReason::TimedOut.as_str()), Some(NodeReason::Blocked.as_str()));
        ensure!(reasons == expected, "the nodes failed as {reasons:?}");
        for node in [first, second] {
            let said = node.waiting.iter().any(|pod| pod.reason == "Forbidden");
            ensure!(said, "no pod of node {} is Forbidden: {:?}", node.name, node.waiting);
        }
        let refused = env.evictions()?.into_iter().filter(|eviction| eviction.code == 403).count();
        ensure!(refused <= 2, "{refused} evictions were refused before it asked");
        let was_cordoned = watched.with(|record| {
            record.events.iter().any(|seen| seen.object.name_any() == *b && cordoned(&seen.object))
        });
        ensure!(!was_cordoned, "node {b} was cordoned");
        env.node_becomes(a, false, &[]).await?;
        env.node_becomes(b, false, &[]).await
    };
    let tried = tried.await;
    TO_EVICT.give_back(&env).await?;
    tried
}

/// Waits until the plan has shown that it may not evict a pod of the node.
async fn is_forbidden(plan: &PlanRun, node: &str) -> Result<()> {
    plan.shows_waiting("no permission", TIMEOUT, |of, pod| of.name == node && pod.reason == "Forbidden")
        .await
        .map(drop)
}

/// The permission to patch nodes/status is removed during a drain. The deleted plan goes, and the condition is cleared when the permission
/// is back.
async fn releases_a_plan_without_permission_to_clear_conditions(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    env.namespace.deployment("web", 1, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 1).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.node_has_conditions(a, &["DrainInProgress"]).await?;
    TO_WRITE_CONDITIONS.take(&env).await?;
    let tried = async {
        plan.delete().await?;
        plan.gone(TIMEOUT).await?;
        env.node_has_conditions(a, &["DrainInProgress"]).await
    };
    let tried = tried.await;
    TO_WRITE_CONDITIONS.give_back(&env).await?;
    tried?;
    env.node_becomes(a, false, &[]).await
}

/// Without permission to list ResourceQuotas, a plan that would move pods has a warning. It ends with the permission.
async fn a_waiting_plan_says_that_it_cannot_read_quotas(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let mut spec = super::surge::with_surge(&nodes, "15m");
    let opens = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(12);
    spec["windows"] = json!([{"schedule": opens.strftime("0 %H * * *").to_string(), "duration": "8h"}]);
    let warns = |status: &DrainPlanStatus| status.warnings.iter().any(|it| it.reason == "QuotasUnread");

    TO_READ_QUOTAS.take(&env).await?;
    let tried = async {
        forgotten(&env).await?;
        let plan = env.plan("plan", spec).await?;
        plan.shows("the unread quotas", TIMEOUT, warns).await?;
        anyhow::Ok(plan)
    };
    let tried = tried.await;
    TO_READ_QUOTAS.give_back(&env).await?;
    let plan = tried?;
    plan.until("no warning", TIMEOUT, |status| {
        if warns(status) { Check::NotYet("it has the warning".to_owned()) } else { Check::Found(()) }
    })
    .await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

const ROLE: &str = "drainplan-controller";

/// A rule of the controller's role.
struct Right {
    groups: &'static str,
    resources: &'static str,
    verbs: &'static [&'static str],
}

const TO_EVICT: Right = Right { groups: "", resources: "pods/eviction", verbs: &["create"] };
const TO_READ_SCALES: Right = Right { groups: "*", resources: "*/scale", verbs: &["get"] };
const TO_READ_QUOTAS: Right = Right { groups: "", resources: "resourcequotas", verbs: &["list", "watch"] };
const TO_WRITE_CONDITIONS: Right = Right { groups: "", resources: "nodes/status", verbs: &["patch"] };

impl Right {
    /// Removes the rule and waits until the server applies that.
    async fn take(&self, env: &CaseEnv) -> Result<()> {
        let (roles, mut role) = role(env).await?;
        let rules = role.rules.as_mut().context("the role has no rules")?;
        let before = rules.len();
        rules.retain(|rule| !rule.resources.iter().flatten().any(|resource| resource == self.resources));
        ensure!(rules.len() < before, "no rule of the role is about {}", self.resources);
        roles.replace(ROLE, &PostParams::default(), &role).await?;
        in_effect::rules(env.client()).await
    }

    async fn give_back(&self, env: &CaseEnv) -> Result<()> {
        let (roles, mut role) = role(env).await?;
        let rule = json!({"apiGroups": [self.groups], "resources": [self.resources], "verbs": self.verbs});
        role.rules.as_mut().context("the role has no rules")?.push(serde_json::from_value(rule)?);
        roles.replace(ROLE, &PostParams::default(), &role).await?;
        in_effect::rules(env.client()).await
    }
}

async fn role(env: &CaseEnv) -> Result<(Api<ClusterRole>, ClusterRole)> {
    let roles: Api<ClusterRole> = Api::all(env.client());
    let role = roles.get(ROLE).await?;
    Ok((roles, role))
}

/// Without permission to read scales, a budget that requires all pods of a custom resource is NeverClears, and one that requires a number
/// is MayClear. With the permission both get their exact outlook.
///
/// Without permission to read scales, a budget is judged by its spec and its reported status.
async fn judges_budgets_without_permission_to_read_scales(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [node] = &nodes;
    STORES.define(env.client()).await?;
    store(&env, "kv", 3, node).await?;

    // The controller reviews each budget without a plan too, and remembers the scale that it reads then.
    TO_READ_SCALES.take(&env).await?;
    let tried = async {
        env.namespace.budget("web", &["kv"], json!({"maxUnavailable": 0})).await?;
        learned(&env, "web", 3).await?;
        let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
        env.shows("BudgetNeverAllows/NeverClears/unread", &plan, "kv-").await?;
        let spec = json!({"spec": {"maxUnavailable": null, "minAvailable": 3}});
        env.namespace.budgets().patch("web", &PatchParams::default(), &Patch::Merge(spec)).await?;
        env.shows("BudgetExhausted/MayClear/unread", &plan, "kv-").await?;
        anyhow::Ok(plan)
    };
    let tried = tried.await;
    TO_READ_SCALES.give_back(&env).await?;
    let plan = tried?;
    // The controller reads the scale again without a restart.
    let counted = |_: &_, pod: &WaitingPod| pod.message.contains("Store kv (3 replicas) can have 3 at most");
    plan.shows_waiting("the arithmetic", TIMEOUT, counted).await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await?;
    STORES.delete_definition(env.client()).await
}

/// A custom resource with a scale.
const STORES: Custom = Custom { group: "db.example.dev", kind: "Store", plural: "stores", scaled: true };
/// The controller manager discovers new kinds periodically, and no watch shows when.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Creates a store and its pods.
async fn store(env: &CaseEnv, name: &str, replicas: usize, node: &str) -> Result<()> {
    let owner = STORES.create(env.client(), &env.name, name, json!({"replicas": replicas})).await?;
    for number in 0..replicas {
        let pod = Template::new().only_on(&[node]).json(&json!({"app": name}), &Map::new());
        let mut pod: Pod = serde_json::from_value(pod)?;
        pod.metadata.name = Some(format!("{name}-{number}"));
        pod.metadata.owner_references = Some(vec![serde_json::from_value(owner.clone())?]);
        env.namespace.pods().create(&PostParams::default(), &pod).await?;
    }
    env.namespace.all_ready(name, replicas).await?;
    Ok(())
}

/// Waits until the disruption controller has read the scale. It tries again when the budget changes.
async fn learned(env: &CaseEnv, budget: &str, expected: i32) -> Result<()> {
    let deadline = Instant::now() + TIMEOUT;
    for attempt in 0_u32.. {
        let poke = json!({"metadata": {"annotations": {"attempt": attempt.to_string()}}});
        let now = env.namespace.budgets().patch(budget, &PatchParams::default(), &Patch::Merge(poke)).await?;
        if now.status.as_ref().and_then(|status| status.expected_pods) == Some(expected) {
            return Ok(());
        }
        ensure!(Instant::now() < deadline, "the disruption controller reads no scale: {:?}", now.status);
        sleep(POLL_INTERVAL).await;
    }
    Ok(())
}
