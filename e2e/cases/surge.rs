//! Pods that move without downtime, although their budget can never allow an eviction.

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::{PlanPhase, names};
use harness::{CaseEnv, Check, Recorder, Request, Template, ensure_always_ready, node_of};
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::autoscaling::v2::HorizontalPodAutoscaler;
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::events::v1::Event;
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Api, Client, Config, ResourceExt as _};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::support::{TIMEOUT, idles, over};

/// The readiness gate of pods that a case makes Ready.
const GATE: &str = "example.dev/open";

pub fn cases() -> Vec<Case> {
    vec![
        shared!(moves_singletons_without_downtime),
        alone!(continues_moves_after_crashes),
        shared!(moves_a_slow_pod_beside_an_autoscaler),
        shared!(leaves_the_node_alone_without_room_for_a_new_pod),
        alone!(needs_its_component_and_no_more_permissions),
    ]
}

/// Installs a component of the manifests.
pub async fn install(env: &CaseEnv, component: &str) -> Result<()> {
    env.installation.add_component(component).await
}

pub fn with_surge(nodes: &[String], timeout: &str) -> Value {
    let mut spec = over(nodes, timeout, "Uncordon");
    spec["pods"] = json!({"surge": "WhenBlocked"});
    spec
}

/// Creates a Deployment with one pod on this node, and a budget that never allows its eviction.
async fn singleton(env: &CaseEnv, name: &str, budget: Value, template: &Template) -> Result<()> {
    env.namespace.budget(name, &[name], budget).await?;
    env.namespace.deployment(name, 1, template).await?;
    env.namespace.all_ready(name, 1).await?;
    env.namespace.budget_allows(name, 1, 0).await
}

/// Creates a Deployment whose first pods are Ready. Later pods wait for [`open_gates`].
pub async fn gated(env: &CaseEnv, name: &str, replicas: u32) -> Result<()> {
    env.namespace.deployment(name, replicas, &Template::new().gate(GATE)).await?;
    open_gates(env, name, replicas.try_into()?).await?;
    env.namespace.all_ready(name, replicas.try_into()?).await.map(drop)
}

/// Waits until a workload of [`gated`] has so many pods on nodes, and lets them be Ready.
pub async fn open_gates(env: &CaseEnv, name: &str, count: usize) -> Result<()> {
    let are_bound = |pods: &[Pod]| pods.len() == count && pods.iter().all(|pod| !node_of(pod).is_empty());
    for pod in env.namespace.pods_until(name, &format!("{count} bound pods"), are_bound).await? {
        env.namespace.open_gate(&pod.name_any(), GATE).await?;
    }
    Ok(())
}

pub fn deployments(env: &CaseEnv) -> Api<Deployment> {
    Api::namespaced(env.client(), &env.name)
}

pub fn is_moving(pod: &Pod) -> bool {
    pod.annotations().contains_key(names::MOVE)
}

/// Waits until a pod of a workload has left its ReplicaSet, and its replacement exists.
pub async fn moves(env: &CaseEnv, app: &str) -> Result<Pod> {
    let has_both = |pods: &[Pod]| pods.iter().any(is_moving) && !pods.iter().all(is_moving);
    let pods = env.namespace.pods_until(app, "a move and a replacement", has_both).await?;
    pods.into_iter().find(is_moving).context("no pod moves")
}

/// Waits until a workload has so many pods, each in a ReplicaSet and without a trace of a move.
pub async fn settled(env: &CaseEnv, app: &str, count: usize) -> Result<Vec<Pod>> {
    let is_plain = |pod: &Pod| {
        !is_moving(pod)
            && !pod.annotations().contains_key(names::DELETION_COST)
            && pod.labels().contains_key(names::TEMPLATE_HASH)
            && pod.metadata.deletion_timestamp.is_none()
            && pod.owner_references().iter().map(|owner| owner.kind.as_str()).eq(["ReplicaSet"])
    };
    let what = format!("{count} pods in their ReplicaSet");
    env.namespace.pods_until(app, &what, |pods| pods.len() == count && pods.iter().all(is_plain)).await
}

/// Fails if drainplan has written anything in the namespace of the case but pods, evictions and Events.
pub fn ensure_only_pods_are_written(env: &CaseEnv) -> Result<()> {
    let wrong = env.audit().requests(|request| {
        request.namespace == env.name
            && (request.is_from_controller() || request.agent.starts_with("kubectl-drainplan/"))
            && !matches!(request.verb.as_str(), "get" | "list" | "watch")
            && !matches!(request.resource.as_str(), "pods" | "events")
    })?;
    ensure!(wrong.is_empty(), "{:#?}", wrong.iter().map(Request::line).collect::<Vec<_>>());
    Ok(())
}

/// pods.surge WhenBlocked: one pod under minAvailable 1 and one under maxUnavailable 0 are evicted, with a Ready pod at every watch event.
/// No Deployment or PDB is written.
async fn moves_singletons_without_downtime(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    let slow = Template::new().sim("ready-after", "2s").sim("terminate-after", "1s");
    singleton(&env, "queue", json!({"minAvailable": 1}), &slow).await?;
    singleton(&env, "ledger", json!({"maxUnavailable": 0}), &slow).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    env.nodes(["spare"], 110).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let plan = env.plan("plan", with_surge(&nodes, "15m")).await?;
    env.shows("AwaitingSurge/WillClear", &plan, "queue-").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 4, "evictions: {:#?}", env.evictions()?);
    for app in ["queue", "ledger"] {
        ensure_always_ready(&watched, app, 1)?;
        ensure!(settled(&env, app, 1).await?.iter().all(|pod| node_of(pod) != a), "{app} has not moved");
    }
    ensure_only_pods_are_written(&env)
}

/// The controller is killed after it has handed two pods over. One replacement becomes Ready meanwhile, and one afterwards. Each pod is
/// patched once, and evicted.
async fn continues_moves_after_crashes(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    let apps = ["early", "late"];
    for app in apps {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": 0})).await?;
        gated(&env, app, 1).await?;
        env.namespace.budget_allows(app, 1, 0).await?;
    }
    let [spare] = env.nodes(["spare"], 110).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    let plan = env.plan("plan", with_surge(&nodes, "15m")).await?;
    for app in apps {
        moves(&env, app).await?;
    }
    env.installation.kill_controller().await?;
    open_gates(&env, "early", 2).await?;
    env.installation.controller.start().await?;
    settled(&env, "early", 1).await?;
    open_gates(&env, "late", 2).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    for app in apps {
        ensure_always_ready(&watched, app, 1)?;
        ensure!(settled(&env, app, 1).await?.iter().all(|pod| node_of(pod) == spare), "{app} has not moved");
    }
    let patches = env.audit().requests(|request| {
        let is_patch = request.resource == "pods" && request.verb == "patch" && request.code == 200;
        is_patch && request.namespace == env.name && request.is_from_controller()
    })?;
    ensure!(patches.len() == 2 && env.accepted()?.len() == 2, "{patches:#?}\n{:#?}", env.evictions()?);
    Ok(())
}

/// A HorizontalPodAutoscaler keeps a Deployment at one replica, and its pod starts slowly: the pod moves, and the scale never changes.
async fn moves_a_slow_pod_beside_an_autoscaler(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    singleton(&env, "api", json!({"minAvailable": 1}), &Template::new().sim("ready-after", "8s")).await?;
    fix_scale(&env, "api").await?;
    env.nodes(["spare"], 110).await?;

    let watched = Recorder::start(env.namespace.pods(), None).await?;
    env.plan("plan", with_surge(&nodes, "15m")).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_always_ready(&watched, "api", 1)?;
    let generation = deployments(&env).get("api").await?.metadata.generation;
    ensure!(generation == Some(1), "the Deployment has the generation {generation:?}");
    ensure_only_pods_are_written(&env)
}

/// Adds a HorizontalPodAutoscaler that allows only one replica.
pub async fn fix_scale(env: &CaseEnv, name: &str) -> Result<()> {
    let target = json!({"apiVersion": "apps/v1", "kind": "Deployment", "name": name});
    let spec = json!({"minReplicas": 1, "maxReplicas": 1, "scaleTargetRef": target});
    let autoscaler = json!({"metadata": {"name": name}, "spec": spec});
    env.namespace.add::<HorizontalPodAutoscaler>(autoscaler).await.map(drop)
}

/// Waits for an event with this reason whose note has this part.
pub async fn event(events: &Recorder<Event>, reason: &str, part: &str) -> Result<()> {
    events
        .until(&format!("event {reason} with \"{part}\""), TIMEOUT, |record| {
            let of_reason = || record.now.values().filter(|event| event.reason.as_deref() == Some(reason));
            let notes: Vec<&str> = of_reason().filter_map(|event| event.note.as_deref()).collect();
            if notes.iter().any(|note| note.contains(part)) {
                Check::Found(())
            } else {
                Check::NotYet(format!("{notes:?}"))
            }
        })
        .await
}

/// No node has room for one more pod: the node is not touched. The pod moves as soon as a node joins.
async fn leaves_the_node_alone_without_room_for_a_new_pod(env: CaseEnv) -> Result<()> {
    install(&env, "surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    singleton(&env, "queue", json!({"minAvailable": 1}), &Template::new()).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;

    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", with_surge(&nodes, "15m")).await?;
    idles(&plan).await?;
    env.ensure_untouched(&watched, &nodes[0])?;
    settled(&env, "queue", 1).await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    let [spare] = env.nodes(["spare"], 110).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(settled(&env, "queue", 1).await?.iter().all(|pod| node_of(pod) == spare), "queue has not moved");
    Ok(())
}

/// Returns a client with the controller's permissions.
pub async fn as_controller(env: &CaseEnv) -> Result<Client> {
    let path = env.installation.kubeconfig_of("drainplan-system", "drainplan-controller").await?;
    let options = KubeConfigOptions::default();
    let config = Config::from_custom_kubeconfig(Kubeconfig::read_from(path)?, &options).await?;
    Ok(Client::try_from(config)?)
}

/// Without the component the node is not touched, and the status names the component. With it, the admission policy refuses any other
/// change of a pod by the controller, which may scale no Deployment.
async fn needs_its_component_and_no_more_permissions(env: CaseEnv) -> Result<()> {
    env.installation.remove_component("surge").await?;
    let nodes = env.nodes(["a"], 110).await?;
    let [a] = &nodes;
    singleton(&env, "queue", json!({"minAvailable": 1}), &Template::new()).await?;
    env.nodes(["spare"], 110).await?;
    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", with_surge(&nodes, "15m")).await?;
    env.shows("Forbidden/NeverClears/surge", &plan, "queue-").await?;
    env.ensure_untouched(&watched, a)?;

    install(&env, "surge").await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    only_moves(&env).await
}

async fn only_moves(env: &CaseEnv) -> Result<()> {
    let client = as_controller(env).await?;
    let pods: Api<Pod> = Api::namespaced(client.clone(), &env.name);
    let pod = settled(env, "queue", 1).await?.pop().context("no pod")?.name_any();
    let params = PatchParams::default();
    let cost = |cost: Option<String>| json!({"metadata": {"annotations": {names::DELETION_COST: cost}}});
    for allowed in [cost(Some(names::DELETED_FIRST.to_string())), cost(None)] {
        pods.patch(&pod, &params, &Patch::Merge(allowed)).await?;
    }
    let owner = |kind: &str| {
        json!({"metadata": {"labels": {names::TEMPLATE_HASH: null}, "ownerReferences": [
            {"apiVersion": "apps/v1", "kind": kind, "name": "other", "uid": "1", "controller": true},
        ]}})
    };
    for wrong in [
        cost(Some("5".to_owned())),
        owner("Deployment"),
        owner("ReplicaSet"),
        json!({"metadata": {"annotations": {names::MOVE: "{}"}}}),
        json!({"metadata": {"annotations": {"example.dev/other": "1"}}}),
        json!({"metadata": {"labels": {"app": "other"}}}),
        json!({"metadata": {"labels": {names::TEMPLATE_HASH: null}}}),
        json!({"metadata": {"finalizers": ["example.dev/hold"]}}),
        json!({"metadata": {"ownerReferences": null}}),
        json!({"spec": {"activeDeadlineSeconds": 1}}),
    ] {
        denied(pods.patch(&pod, &params, &Patch::Merge(wrong)).await, "drainplan may only hand a pod")?;
    }
    let scales: Api<Deployment> = Api::namespaced(client, &env.name);
    for replicas in [0, 2] {
        let scale = Patch::Merge(json!({"spec": {"replicas": replicas}}));
        denied(
            scales.patch_scale("queue", &params, &scale).await,
            "cannot patch resource \"deployments/scale\"",
        )?;
    }
    let deleted = pods.delete(&pod, &DeleteParams::default()).await;
    // The right itself (403) or, where another case has installed the component that gives it, its policy (422).
    let is_denied = matches!(&deleted, Err(kube::Error::Api(status)) if matches!(status.code, 403 | 422));
    ensure!(is_denied, "it may delete pods: {deleted:?}");
    Ok(())
}

pub fn denied<T>(result: Result<T, kube::Error>, says: &str) -> Result<()> {
    match result {
        Err(kube::Error::Api(status)) if status.message.contains(says) => Ok(()),
        Err(error) => bail!("refused otherwise: {error}"),
        Ok(_) => bail!("the server has accepted it; it should say \"{says}\""),
    }
}
