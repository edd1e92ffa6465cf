//! Pods that need more care than `kubectl drain` gives them.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, PlanPhase};
use harness::{CaseEnv, Recorder, Template, is_ready, node_of, owned_by, ready_pods, terminating, uid};
use k8s_openapi::api::admissionregistration::v1::MutatingWebhookConfiguration;
use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::{Pod, Service};
use kube::api::{Patch, PatchParams, PostParams};
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, own, shared};
use super::drain_command::{run, text};
use super::support::{TIMEOUT, over, report};
use super::surge::{deployments, install, settled};

pub fn cases() -> Vec<Case> {
    vec![
        // Its webhook holds back the pods of all namespaces.
        own!(no_pod_is_created_while_its_webhook_is_away),
        shared!(evicts_only_data_that_is_marked_safe),
        shared!(names_jobs_that_an_eviction_ends),
        shared!(moves_singletons_when_they_are_available),
        shared!(keeps_a_singleton_whose_move_has_failed),
    ]
}

fn with_pods(nodes: &[String], pods: Value) -> Value {
    let mut spec = over(nodes, "15m", "KeepCordoned");
    spec["pods"] = pods;
    spec
}

/// The only pod of an injection webhook shares a node with its clients. After a plan and a command, each new client was created while it
/// was Ready.
async fn no_pod_is_created_while_its_webhook_is_away(env: CaseEnv) -> Result<()> {
    let namespace = &env.namespace;
    let [a] = env.nodes(["a"], 110).await?;
    namespace.deployment("injector", 1, &Template::new().sim("ready-after", "3s")).await?;
    namespace.deployment("web", 2, &Template::new()).await?;
    namespace.stateful_set("db", 1, &Template::new().sim("terminate-after", "2s")).await?;
    namespace.add::<Service>(json!({"metadata": {"name": "injector"}, "spec": {"selector": {"app": "injector"}, "ports": [{"port": 443}]}})).await?;
    // No pod matches, so the server never calls the address of the Service.
    let configuration = json!({"metadata": {"name": env.name}, "webhooks": [{
        "name": "sidecar.example.dev", "admissionReviewVersions": ["v1"], "sideEffects": "None", "failurePolicy": "Ignore",
        "clientConfig": {"service": {"namespace": env.name, "name": "injector"}},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
        "objectSelector": {"matchLabels": {"example.dev/never": "set"}},
    }]});
    let configurations = Api::<MutatingWebhookConfiguration>::all(env.client());
    configurations.create(&PostParams::default(), &serde_json::from_value(configuration)?).await?;
    let all_ready = async || {
        for (app, pods) in [("injector", 1), ("web", 2), ("db", 1)] {
            namespace.all_ready(app, pods).await?;
        }
        anyhow::Ok(())
    };
    all_ready().await?;
    let [b] = env.nodes(["b"], 110).await?;

    let watched = Recorder::start(namespace.pods(), None).await?;
    namespace.sim("db-0", "terminate", Some("never")).await?;
    let plan = env.plan("plan", with_pods(&[a], json!({}))).await?;
    env.shows("AwaitingOrder/WillClear/webhook", &plan, "injector-").await?;
    namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    // The command begins while the webhook is still starting.
    env.nodes(["c"], 110).await?;
    let output = run(&env, &["drain", &b]).await?;
    ensure!(output.status.success(), "{}", text(&output));
    all_ready().await?;
    env.nodes(["d"], 110).await?;
    let output = run(&env, &["drain", &env.named("c"), "--disable-eviction", "--uncordon"]).await?;
    let (said, last) = (text(&output), format!("node/{} uncordoned", env.named("c")));
    let mut deleted = said.lines().filter(|line| line.starts_with("deleting pod"));
    ensure!(
        deleted.next_back().is_some_and(|line| line.contains("/injector-")) && said.contains(&last),
        "{said}"
    );
    all_ready().await?;

    let (mut known, mut created, mut unserved) = (BTreeSet::new(), 0, Vec::new());
    watched.with(|record| {
        known.extend(record.events.iter().take(watched.listed()).map(|seen| uid(&*seen.object)));
        record.replay(watched.listed(), |pods, seen| {
            if known.insert(uid(&*seen.object)) && !owned_by(&seen.object, "injector") {
                created += 1;
                let is_served = ready_pods(pods.values().map(AsRef::as_ref), "injector") > 0;
                unserved.extend((!is_served).then(|| seen.object.name_any()));
            }
        });
    });
    ensure!(
        created == 9 && unserved.is_empty(),
        "of {created} new pods, the webhook has missed {unserved:?}"
    );
    Ok(())
}

/// `pods.emptyDir: IfMarkedSafe`: pods with either annotation are evicted, and an unmarked volume blocks its node.
async fn evicts_only_data_that_is_marked_safe(env: CaseEnv) -> Result<()> {
    const VOLUMES: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    let on = |node: &str| {
        Template::new().only_on(&[node, &env.named("spare")]).empty_dir("data").empty_dir("proxy")
    };
    for (app, template) in [
        ("listed", on(a).annotation(VOLUMES, "proxy,data")),
        ("whole", on(a).annotation("cluster-autoscaler.kubernetes.io/safe-to-evict", "true")),
        ("cache", on(b).annotation(VOLUMES, "proxy")),
    ] {
        env.namespace.deployment(app, 1, &template).await?;
        env.namespace.all_ready(app, 1).await?;
    }
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", with_pods(&nodes, json!({"emptyDir": "IfMarkedSafe"}))).await?;
    env.shows("LocalData/NeverClears/unmarked", &plan, "cache-").await?;
    plan.shows("a drained node", TIMEOUT, |status| {
        report(status, a).is_ok_and(|node| node.phase == NodePhase::Done)
    })
    .await?;
    ensure!(env.accepted()?.len() == 2, "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// A plan waits for the one of three Jobs that has no retry. With a rule, the dry run and the plan name that Job, which then really fails.
async fn names_jobs_that_an_eviction_ends(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    let ignored = json!({"rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": "True"}]}]});
    for (name, limit, policy) in
        [("once", 0, Value::Null), ("again", 1, Value::Null), ("tolerant", 0, ignored)]
    {
        let template =
            Template::new().never_restarted().json(&json!({"app": name}), env.namespace.node_labels());
        let spec = json!({"backoffLimit": limit, "podFailurePolicy": policy, "template": template});
        env.namespace.add::<Job>(json!({"metadata": {"name": name}, "spec": spec})).await?;
        env.namespace.all_ready(name, 1).await?;
    }
    let said = text(&run(&env, &["drain", a, "--dry-run=client"]).await?);
    let lost: Vec<&str> =
        said.lines().filter_map(|line| line.split_once("(dry run): ")).map(|(_, lost)| lost).collect();
    ensure!(lost == ["Job once fails and is not tried again"], "{said}");

    env.nodes(["spare"], 110).await?;
    let careful = env.plan("careful", with_pods(&nodes, json!({}))).await?;
    env.shows("AwaitingCompletion/MayClear/job", &careful, "once-").await?;
    for name in ["again", "tolerant"] {
        let runs = |pod: &Pod| is_ready(pod) && !terminating(pod) && node_of(pod) != a;
        env.namespace.pods_until(name, "a new pod", |pods| pods.iter().any(runs)).await?;
    }
    ensure!(env.accepted()?.len() == 2, "evictions: {:#?}", env.evictions()?);
    careful.delete().await?;
    careful.gone(TIMEOUT).await?;

    let mut spec = with_pods(&nodes, json!({"rules": [{"action": "Evict"}]}));
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    let wanted = format!(
        "makes 1 Job fail for good, because no retry is left (backoffLimit, podFailurePolicy): {}/once",
        env.name
    );
    plan.shows("the warning", TIMEOUT, |status| {
        status.warnings.iter().any(|warning| warning.message.ends_with(&wanted))
    })
    .await?;

    // Kubernetes agrees.
    plan.change(json!({"preflightOnly": false})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let testbed = &env.installation.testbed;
    testbed
        .kubectl(&["wait", "--namespace", &env.name, "job/once", "--for=condition=Failed", "--timeout=5m"])
        .await?;
    Ok(())
}

/// `pods.surge: Singletons`: the old pod stays for `minReadySeconds`. A Deployment with strategy Recreate is evicted, with a warning.
async fn moves_singletons_when_they_are_available(env: CaseEnv) -> Result<()> {
    const MIN_READY: i64 = 6;
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    for (app, replicas, change) in [
        ("solo", 1, json!({"minReadySeconds": MIN_READY})),
        ("pair", 2, json!({})),
        ("never-twice", 1, json!({"strategy": {"type": "Recreate", "rollingUpdate": null}})),
    ] {
        env.namespace.deployment(app, replicas, &Template::new()).await?;
        deployments(&env).patch(app, &PatchParams::default(), &Patch::Merge(json!({"spec": change}))).await?;
        env.namespace.all_ready(app, replicas.try_into()?).await?;
    }
    env.nodes(["spare"], 110).await?;
    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let plan = env.plan("plan", with_pods(&nodes, json!({"surge": "Singletons"}))).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 4, "{:#?}", env.evictions()?);
    let warnings: Vec<&str> = status.warnings.iter().map(|warning| warning.reason.as_str()).collect();
    ensure!(warnings == ["SingletonEvicted"], "{:?}", status.warnings);

    let new = env.namespace.all_ready("solo", 1).await?;
    let conditions =
        new.first().and_then(|pod| pod.status.as_ref()?.conditions.as_ref()).context("no conditions")?;
    let ready = conditions
        .iter()
        .find(|condition| condition.type_ == "Ready")
        .and_then(|ready| ready.last_transition_time.clone());
    let deleted = watched.with(|record| {
        let mut solo = record.events.iter().map(|seen| &seen.object).filter(|pod| owned_by(pod, "solo"));
        solo.find_map(|pod| {
            Some(
                pod.metadata.deletion_timestamp.as_ref()?.0.as_second()
                    - pod.metadata.deletion_grace_period_seconds?,
            )
        })
    });
    let overlap = deleted.context("no pod was deleted")? - ready.context("not Ready")?.0.as_second();
    ensure!(overlap >= MIN_READY, "the old pod was deleted {overlap} s after the new one was Ready");
    Ok(())
}

/// A quota refuses the replacement of a pod without a budget: the pod goes back to its ReplicaSet, and the node is uncordoned.
async fn keeps_a_singleton_whose_move_has_failed(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("solo", 1, &Template::new()).await?;
    env.namespace.all_ready("solo", 1).await?;
    env.namespace.refuse_new_pods().await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", with_pods(&nodes, json!({"surge": "Singletons"}))).await?;
    env.shows("AwaitingSurge/NeverClears", &plan, "solo-").await?;
    env.node_becomes(&nodes[0], false, &[]).await?;
    settled(&env, "solo", 1).await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}
