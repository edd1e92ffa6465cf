//! Messages about evictions that the server refuses for its own reasons.

use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Template, TestNamespace, Webhook};
use k8s_openapi::api::core::v1::Namespace;
use k8s_openapi::api::flowcontrol::v1::{FlowSchema, PriorityLevelConfiguration};
use k8s_openapi::api::policy::v1::Eviction;
use k8s_openapi::api::rbac::v1::RoleBinding;
use kube::api::{DeleteParams, PostParams};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Api, Client, Config, ResourceExt as _};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::case::{Case, shared};
use super::pods::Denial;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(explains_denied_evictions),
        shared!(explains_a_terminating_namespace),
        shared!(explains_a_throttling_server),
    ]
}

fn dry_run() -> PostParams {
    PostParams { dry_run: true, ..PostParams::default() }
}

fn eviction(pod: &str) -> Result<Eviction> {
    Ok(serde_json::from_value(json!({"metadata": {"name": pod}}))?)
}

/// Creates a namespace with a Deployment `web` of one pod. Returns the pod's name.
async fn with_one_pod(env: &CaseEnv, suffix: &str) -> Result<(TestNamespace, String)> {
    let namespace = env.another_namespace(suffix).await?;
    namespace.deployment("web", 1, &Template::new()).await?;
    let pods = namespace.all_ready("web", 1).await?;
    Ok((namespace, pods.first().context("no pod")?.name_any()))
}

/// A policy with its default code, a webhook that denies with 429, one that does not exist, and one whose condition fails.
///
/// A webhook that denies with 429, one that cannot be reached, one whose condition fails, and a policy.
async fn explains_denied_evictions(env: CaseEnv) -> Result<()> {
    const OWN_WORDS: &str = "virtual machine db is being migrated by its operator";
    let testbed = &env.installation.testbed;
    let nodes = env.nodes(["a"], 110).await?;
    let denying = Webhook::denying(testbed, 429, OWN_WORDS).await?;
    let nobody = Webhook::nobody().await?;
    let condition = Some("object.metadata.labels['team'] == 'x'");
    let mut namespaces = Vec::new();
    for (suffix, webhook, condition, row) in [
        ("denied", &denying, None, "AdmissionDenied/MayClear/webhook"),
        ("unserved", &nobody, None, "AdmissionUnavailable/MayClear"),
        ("broken", &nobody, condition, "ServerError/MayClear"),
    ] {
        let (namespace, pod) = with_one_pod(&env, suffix).await?;
        webhook.register(testbed, &namespace.name, condition).await?;
        namespaces.push((namespace, pod, row));
    }
    let (namespace, pod) = with_one_pod(&env, "frozen").await?;
    let denial =
        Denial::of(&env, "pods/eviction", "CREATE", "evictions are frozen here", &[&namespace.name]).await?;
    let by_policy = [(namespace, pod, "AdmissionDenied/MayClear")];
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    for (namespace, pod, row) in namespaces.iter().chain(&by_policy) {
        env.shows_in(row, &plan, &namespace.name, pod).await?;
        env.explains(row, &namespace.name, pod).await?;
    }
    denial.lift().await?;
    for (namespace, ..) in &namespaces {
        Webhook::unregister(env.client(), &namespace.name).await?;
    }
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// A namespace is deleted and a policy protects its pods: WillClear, until the namespace controller reports a failure.
///
/// A namespace is deleted, and a policy protects its pods.
async fn explains_a_terminating_namespace(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let (namespace, pod) = with_one_pod(&env, "leaving").await?;
    env.nodes(["spare"], 110).await?;
    let denial = Denial::of(&env, "pods", "DELETE", "pods are kept here", &[&namespace.name]).await?;

    // The namespace controller starts after five seconds. It cannot report its problem before the test allows that.
    let (name, words) = (env.named("silence"), "the status stays as it is");
    let silence = Denial::named(&env, name, "namespaces/status", "UPDATE", words, &[&namespace.name]).await?;
    let namespaces: Api<Namespace> = Api::all(env.client());
    namespaces.delete(&namespace.name, &DeleteParams::default()).await?;
    env.explains("NamespaceTerminating/WillClear", &namespace.name, &pod).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_in("NamespaceTerminating/WillClear", &plan, &namespace.name, &pod).await?;
    silence.lift().await?;
    env.shows_in("NamespaceTerminating/MayClear", &plan, &namespace.name, &pod).await?;
    env.explains("NamespaceTerminating/MayClear", &namespace.name, &pod).await?;
    denial.lift().await?;
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// The server handles one eviction at a time and is busy: ApiThrottled. The node is drained when the server is free.
///
/// The server handles one eviction at a time, and another user's eviction never ends.
async fn explains_a_throttling_server(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let (namespace, pod) = with_one_pod(&env, "busy").await?;
    env.nodes(["spare"], 110).await?;
    let holder = create_user(&env, &namespace).await?;
    limit_to_one_eviction(&env, &namespace, &holder).await?;
    let silent = Webhook::silent().await?;
    silent.register(&env.installation.testbed, &namespace.name, None).await?;
    let client = impersonating(&env, &holder).await?;
    let held = send_blocked_eviction(client, &namespace.name, &pod, &silent).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    env.shows_in("ApiThrottled/WillClear", &plan, &namespace.name, &pod).await?;
    // The server can handle evictions again, and the controller retries.
    Webhook::unregister(env.client(), &namespace.name).await?;
    held.abort();
    drop(silent);
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let schemas: Api<FlowSchema> = Api::all(env.client());
    schemas.delete(&namespace.name, &DeleteParams::default()).await?;
    let levels: Api<PriorityLevelConfiguration> = Api::all(env.client());
    levels.delete(&namespace.name, &DeleteParams::default()).await?;
    Ok(())
}

/// Creates a user who may evict pods in the namespace.
async fn create_user(env: &CaseEnv, namespace: &TestNamespace) -> Result<String> {
    let user = env.named("somebody");
    let binding = json!({
        "metadata": {"name": user},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
        "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": user}],
    });
    let bindings: Api<RoleBinding> = Api::namespaced(env.client(), &namespace.name);
    bindings.create(&PostParams::default(), &serde_json::from_value(binding)?).await?;
    Ok(user)
}

/// Lets the server handle one eviction in the namespace at a time, and reject all others.
async fn limit_to_one_eviction(env: &CaseEnv, namespace: &TestNamespace, user: &str) -> Result<()> {
    let level = json!({
        "metadata": {"name": namespace.name},
        "spec": {"type": "Limited", "limited": {
            "nominalConcurrencyShares": 0, "lendablePercent": 0, "borrowingLimitPercent": 0,
            "limitResponse": {"type": "Reject"},
        }},
    });
    let levels: Api<PriorityLevelConfiguration> = Api::all(env.client());
    levels.create(&PostParams::default(), &serde_json::from_value(level)?).await?;
    let schema = json!({
        "metadata": {"name": namespace.name},
        "spec": {
            "matchingPrecedence": 2,
            "priorityLevelConfiguration": {"name": namespace.name},
            "rules": [{
                "subjects": [
                    {"kind": "ServiceAccount",
                     "serviceAccount": {"namespace": "drainplan-system", "name": "drainplan-controller"}},
                    {"kind": "User", "user": {"name": user}},
                ],
                "resourceRules": [{
                    "verbs": ["create"], "apiGroups": [""], "resources": ["pods/eviction"], "namespaces": [namespace.name],
                }],
            }],
        },
    });
    let schemas: Api<FlowSchema> = Api::all(env.client());
    schemas.create(&PostParams::default(), &serde_json::from_value(schema)?).await?;
    Ok(())
}

async fn impersonating(env: &CaseEnv, user: &str) -> Result<Client> {
    let mut read = Kubeconfig::read_from(env.installation.testbed.kubeconfig())?;
    for named in &mut read.auth_infos {
        if let Some(info) = named.auth_info.as_mut() {
            info.impersonate = Some(user.to_owned());
        }
    }
    let mut config = Config::from_custom_kubeconfig(read, &KubeConfigOptions::default()).await?;
    config.default_retry = false;
    Ok(Client::try_from(config)?)
}

/// Sends an eviction that the silent webhook blocks, so that the server handles no other one.
async fn send_blocked_eviction(
    client: Client,
    namespace: &str,
    pod: &str,
    silent: &Webhook,
) -> Result<tokio::task::AbortHandle> {
    /// Pause before the eviction is sent again, when the server has given up on the webhook.
    const PAUSE: Duration = Duration::from_millis(100);
    let pods: Api<k8s_openapi::api::core::v1::Pod> = Api::namespaced(client, namespace);
    let deadline = Instant::now() + TIMEOUT;
    let mut last = "nothing was asked".to_owned();
    while Instant::now() < deadline {
        let (asking, of, asked) = (pods.clone(), pod.to_owned(), eviction(pod)?);
        let first = tokio::spawn(async move {
            loop {
                sleep(PAUSE).await;
                let _ = asking.create_subresource::<_, Value>("eviction", &of, &dry_run(), &asked).await;
            }
        })
        .abort_handle();
        ensure!(silent.is_called(TIMEOUT).await, "the webhook is not called");
        let (params, asked) = (dry_run(), eviction(pod)?);
        tokio::select! {
            biased;
            _ = silent.is_called(TIMEOUT) => "a second eviction has reached the webhook".clone_into(&mut last),
            second = pods.create_subresource::<_, Value>("eviction", pod, &params, &asked) => match second {
                Err(kube::Error::Api(status)) if status.code == 429 => return Ok(first),
                other => last = format!("{other:?}"),
            },
        }
        first.abort();
    }
    bail!("the server has time for more than one eviction: {last}")
}
