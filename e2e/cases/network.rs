//! Faults of networks, admission webhooks and control planes. `kubectl drain` survives all of them, so a plan must
//! too.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use axum::Router;
use axum::body::Body;
use axum::response::IntoResponse as _;
use drainplan_model::api::{DrainPlanStatus, PlanPhase};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use harness::{
    CaseEnv, Check, ConnectProxy, FaultyProxy, Https, PlanRun, Request, Template, Webhook, command,
    in_effect, node_of, program, uid,
};
use http::StatusCode;
use jiff::Timestamp;
use k8s_openapi::api::core::v1::{ConfigMap, ReplicationController};
use kube::ResourceExt as _;
use kube::api::{DeleteParams, Patch, PatchParams};
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use super::case::{Case, own};
use super::drain_command::{ended, start, text};
use super::same_as_kubectl::servers::forward;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        own!(overlaps_evictions_behind_a_slow_webhook),
        own!(drains_with_a_dead_webhook_on_evictions),
        own!(drains_with_a_slow_webhook_on_every_write),
        own!(drains_with_a_dead_webhook_on_every_write),
        own!(recovers_from_silent_connections),
        own!(suspension_works_with_silent_connections),
        own!(recovers_from_unanswered_requests),
        own!(recovers_from_an_etcd_restore),
        own!(waits_for_the_server_at_start),
        own!(uses_the_same_proxy_as_kubectl),
        own!(plan_evicts_nothing_until_its_watches_are_current),
        own!(drain_evicts_nothing_until_its_watches_are_current),
        own!(catches_up_with_many_objects_without_a_list),
    ]
}

/// Additional time for a busy machine.
pub const BUSY_MARGIN: Duration = Duration::from_secs(5);
/// Timeout for a drain in which every write takes ten seconds.
const SLOW_DRAIN_TIMEOUT: Duration = Duration::from_secs(210);

/// Creates a full node and room for its pods elsewhere. Returns the node and the uids of the pods.
pub async fn one_full_node(env: &CaseEnv, pods: usize) -> Result<([String; 1], BTreeSet<String>)> {
    node_with_budget(env, pods, 1).await
}

/// The same, with a budget that allows several evictions at once.
async fn node_with_budget(
    env: &CaseEnv,
    pods: usize,
    allowed: i32,
) -> Result<([String; 1], BTreeSet<String>)> {
    let nodes = env.nodes(["a"], 110).await?;
    let count = u32::try_from(pods)?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": allowed})).await?;
    env.namespace.deployment("web", count, &Template::new().sim("ready-after", "1s")).await?;
    let all = env.namespace.all_ready("web", pods).await?;
    env.namespace.budget_allows("web", i32::try_from(pods)?, allowed).await?;
    env.nodes(["spare"], 110).await?;
    Ok((nodes, all.iter().map(uid).collect()))
}

/// Waits until the plan is Completed, and fails unless each pod was evicted exactly once.
async fn completes(env: &CaseEnv, plan: &PlanRun, pods: &BTreeSet<String>) -> Result<()> {
    plan.ends(PlanPhase::Completed, SLOW_DRAIN_TIMEOUT).await?;
    let evicted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    let lines: Vec<String> = env.evictions()?.iter().map(Request::line).collect();
    ensure!(evicted == *pods, "the pods were {pods:?}, the evictions {lines:#?}");
    Ok(())
}

/// A webhook needs 4 s for each eviction, and one budget allows ten: all ten are sent before the first answer.
///
/// Evictions of one budget follow each other, but they must not wait for each other's webhook.
async fn overlaps_evictions_behind_a_slow_webhook(env: CaseEnv) -> Result<()> {
    let slow = Webhook::slow(&env.installation.testbed, Duration::from_secs(4)).await?;
    slow.register_ignored(&env.installation.testbed, "slow", "pods/eviction", 10).await?;
    let (nodes, pods) = node_with_budget(&env, 10, 10).await?;
    let plan = env.plan("plan", over(&nodes, "10m", "Uncordon")).await?;
    completes(&env, &plan, &pods).await?;
    let evictions = env.evictions()?;
    let first_answer = evictions.iter().map(|eviction| eviction.answered).min().context("no eviction")?;
    let late = evictions.iter().filter(|eviction| eviction.received > first_answer).count();
    ensure!(late == 0, "{late} of {} evictions were sent after the first answer", evictions.len());
    Ok(())
}

/// A webhook on pods/eviction never responds, `failurePolicy: Ignore`, 10 s: the node is drained, and each pod evicted once.
///
/// The server waits 10 s for the dead webhook at each eviction, then evicts the pod.
async fn drains_with_a_dead_webhook_on_evictions(env: CaseEnv) -> Result<()> {
    let dead = Webhook::silent().await?;
    dead.register_ignored(&env.installation.testbed, "dead", "pods/eviction", 10).await?;
    drains_slowly(&env, 2, Duration::from_secs(10)).await
}

/// A webhook needs 3 s for each write of lease, plan, node and eviction: a new controller becomes the leader and drains a node.
async fn drains_with_a_slow_webhook_on_every_write(env: CaseEnv) -> Result<()> {
    const DELAY: Duration = Duration::from_secs(3);
    let slow = Webhook::slow(&env.installation.testbed, DELAY).await?;
    becomes_leader_with(&env, &slow).await?;
    drains_slowly(&env, 2, DELAY).await
}

/// The same with a webhook that never responds, `failurePolicy: Ignore`, 10 s.
async fn drains_with_a_dead_webhook_on_every_write(env: CaseEnv) -> Result<()> {
    let dead = Webhook::silent().await?;
    becomes_leader_with(&env, &dead).await?;
    drains_slowly(&env, 1, Duration::from_secs(10)).await
}

/// Starts a new controller while a webhook delays each of its writes. It must become the leader.
async fn becomes_leader_with(env: &CaseEnv, webhook: &Webhook) -> Result<()> {
    env.installation.kill_controller().await?;
    webhook.register_ignored(&env.installation.testbed, "every-write", "*/*", 10).await?;
    env.installation.controller.start().await?;
    env.installation.controller.says("/metrics", "\ndrainplan_leader 1\n", TIMEOUT).await
}

/// Drains a node. Every eviction takes `delay`, and must be sent only once.
async fn drains_slowly(env: &CaseEnv, pods: usize, delay: Duration) -> Result<()> {
    let (nodes, pods) = one_full_node(env, pods).await?;
    let plan = env.plan("plan", over(&nodes, "10m", "Uncordon")).await?;
    completes(env, &plan, &pods).await?;
    let evictions = env.evictions()?;
    for eviction in &evictions {
        let took = Duration::try_from(eviction.answered.duration_since(eviction.received))?;
        ensure!(took >= delay, "this eviction took {took:.1?} only: {}", eviction.line());
    }
    ensure!(evictions.len() == pods.len(), "{} evictions of {} pods", evictions.len(), pods.len());
    Ok(())
}

/// Restarts the controller behind a proxy.
pub async fn behind_proxy(env: &CaseEnv) -> Result<FaultyProxy> {
    let proxy = FaultyProxy::to(env.installation.testbed.server()?).await?;
    env.installation.reroute(json!({"server": format!("https://{}", proxy.address())}))?;
    env.installation.kill_controller().await?;
    env.installation.controller.start().await?;
    Ok(proxy)
}

/// Waits until the server has accepted so many evictions.
async fn evicted(env: &CaseEnv, plan: &PlanRun, count: usize) -> Result<()> {
    plan.until(&format!("{count} pods are evicted"), TIMEOUT, |status| match env.accepted() {
        Ok(accepted) if accepted.len() >= count => Check::Found(()),
        Ok(accepted) if status.finished_at.is_some() => Check::Never(format!("{} were", accepted.len())),
        Ok(accepted) => Check::NotYet(format!("{} are", accepted.len())),
        Err(error) => Check::Never(format!("{error:#}")),
    })
    .await
}

/// All connections to the API server go silent during a drain, but new ones work: the drain goes on, and each pod is evicted once.
///
/// Each eviction needs a fresh view, because the budget allows it only when the previous replacement is Ready.
async fn recovers_from_silent_connections(env: CaseEnv) -> Result<()> {
    let (nodes, pods) = one_full_node(&env, 6).await?;
    let proxy = behind_proxy(&env).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    evicted(&env, &plan, 2).await?;
    proxy.silence();
    let silent = Timestamp::now();
    completes(&env, &plan, &pods).await?;

    let next = env.evictions()?.into_iter().find(|eviction| eviction.received > silent);
    let next = next.context("all pods were evicted before the connections went silent")?;
    let took = Duration::try_from(next.received.duration_since(silent))?;
    println!("evicts again {took:.1?} after its connections went silent");
    env.installation.controller.says("/readyz", "ok", TIMEOUT).await
}

/// A plan is suspended at that moment: it becomes Suspended, and no pod is evicted after that.
///
/// A webhook denies all evictions. Their retries do not depend on new observations.
async fn suspension_works_with_silent_connections(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 6, &Template::new()).await?;
    env.namespace.all_ready("web", 6).await?;
    let [_, empty] = env.nodes(["spare", "empty"], 110).await?;
    let proxy = behind_proxy(&env).await?;
    let nobody = Webhook::nobody().await?;
    nobody.register(testbed, &env.name, None).await?;
    let plan = env.plan("plan", over(&nodes, "10m", "Uncordon")).await?;
    plan.shows_waiting("AdmissionUnavailable", TIMEOUT, |_, pod| pod.reason == "AdmissionUnavailable")
        .await?;

    proxy.silence();
    plan.change(json!({"suspend": true})).await?;
    plan.until("is Suspended", TIMEOUT, |status| is(PlanPhase::Suspended, status)).await?;
    let suspended = Timestamp::now();
    // The controller makes many decisions for another plan. None of them evicts a pod of the suspended one.
    works_again(&env, "after silence", &empty).await?;
    let late: Vec<String> =
        env.evictions()?.iter().filter(|eviction| eviction.received > suspended).map(Request::line).collect();
    ensure!(late.is_empty(), "evictions after the plan said Suspended: {late:#?}");

    Webhook::unregister(env.client(), &env.name).await?;
    plan.change(json!({"suspend": false})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    Ok(())
}

fn is(phase: PlanPhase, status: &DrainPlanStatus) -> Check<()> {
    if status.phase == Some(phase) { Check::Found(()) } else { Check::NotYet(format!("{:?}", status.phase)) }
}

/// First the lists, later the watches get no response: /readyz reports it, /livez stays ok, and the controller works again after the fault.
///
/// First the lists get no response, later the watches.
async fn recovers_from_unanswered_requests(env: CaseEnv) -> Result<()> {
    let [a, b] = env.nodes(["a", "b"], 110).await?;
    let proxy = behind_proxy(&env).await?;
    let controller = &env.installation.controller;

    env.installation.kill_controller().await?;
    proxy.hang();
    controller.spawn()?;
    proxy.hangs(TIMEOUT).await?;
    controller.says("/readyz", "waiting for the API server", TIMEOUT).await?;
    proxy.heal();
    works_again(&env, "after lists", &a).await?;

    proxy.hang();
    proxy.reset();
    controller.says("/readyz", "not in sync", TIMEOUT).await?;
    controller.says("/livez", "ok", TIMEOUT).await?;
    proxy.heal();
    works_again(&env, "after watches", &b).await
}

/// Fails unless the controller completes a new plan and is ready.
async fn works_again(env: &CaseEnv, when: &str, node: &str) -> Result<()> {
    let suffix = when.replace(' ', "-");
    let plan = env.plan(&suffix, over(&[node.to_owned()], "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.installation.controller.says("/readyz", "ok", TIMEOUT).await
}

/// A gateway in front of the API server, whose responses with all pods can break.
struct PodGateway {
    https: Https,
    /// `None` while it works, and otherwise the number of responses that it has accepted and broken.
    broken: Arc<watch::Sender<Option<usize>>>,
}

impl PodGateway {
    /// How long a response that will break stays open. A restarted API server needs only a moment for its 410.
    const OPEN: Duration = Duration::from_secs(1);

    async fn start(env: &CaseEnv) -> Result<Self> {
        let (client, broken) = (env.client(), Arc::new(watch::Sender::new(None::<usize>)));
        let shared = Arc::clone(&broken);
        let handle = move |request: axum::extract::Request| async move {
            let has_all_pods = request.uri().path() == "/api/v1/pods";
            let Ok(response) = forward(client, request).await else {
                return StatusCode::BAD_GATEWAY.into_response();
            };
            if !has_all_pods {
                return response;
            }
            let (was_broken, mut changes) = (shared.borrow().is_some(), shared.subscribe());
            let breaks = async move { changes.wait_for(Option::is_some).await.is_ok() };
            let failure = async move {
                if was_broken {
                    sleep(Self::OPEN).await;
                    shared.send_modify(|broken| *broken = broken.map(|count| count + 1));
                }
                (was_broken || shared.borrow().is_some()).then(|| Err(axum::Error::new("broken")))
            };
            let failure = stream::once(failure).filter_map(std::future::ready);
            response.map(|body| Body::from_stream(body.into_data_stream().take_until(breaks).chain(failure)))
        };
        let https = Https::start(&env.installation.testbed, |_| Router::new().fallback(handle)).await?;
        Ok(Self { https, broken })
    }

    /// Waits until so many more responses were accepted and broken.
    async fn breaks(&self, more: usize) -> Result<()> {
        let (mut broken, wanted) = (self.broken.subscribe(), self.broken.borrow().unwrap_or(0) + more);
        let reached = timeout(TIMEOUT, broken.wait_for(|broken| *broken >= Some(wanted))).await;
        reached.context("pods are not requested again")??;
        Ok(())
    }
}

const MANAGER: &str = "kube-controller-manager";

/// Creates 11 pods, of which a budget needs 10. Its status allows no eviction, and nobody updates it. Returns a node with one of the
/// pods, and a pod on another node.
async fn service_with_outdated_budget(env: &CaseEnv) -> Result<(String, String)> {
    let [a] = env.nodes(["a"], 1).await?;
    let [b] = env.nodes(["b"], 10).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 10})).await?;
    env.namespace.deployment("web", 11, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 11).await?;
    env.namespace.budget_allows("web", 11, 1).await?;
    env.nodes(["spare"], 110).await?;
    env.installation.testbed.component("pause", MANAGER).await?;
    report_allowed(env, 0).await?;
    Ok((a, pods.iter().find(|pod| node_of(pod) == b).context("no pod on b")?.name_any()))
}

async fn report_allowed(env: &CaseEnv, allowed: i32) -> Result<()> {
    let status = Patch::Merge(json!({"status": {"disruptionsAllowed": allowed}}));
    env.namespace.budgets().patch_status("web", &PatchParams::default(), &status).await?;
    Ok(())
}

/// Deletes a pod while the watch of pods is broken, and lets the budget allow an eviction, which would leave 9 pods. Fails if one is sent.
async fn deletes_a_pod_unseen(env: &CaseEnv, gateway: &PodGateway, pod: &str) -> Result<()> {
    gateway.broken.send_replace(Some(0));
    gateway.breaks(1).await?;
    env.namespace.pods().delete(pod, &DeleteParams::default()).await?;
    report_allowed(env, 1).await?;
    gateway.breaks(3).await?;
    let evictions: Vec<String> = env.audit().evictions(&env.name)?.iter().map(Request::line).collect();
    env.installation.testbed.component("resume", MANAGER).await?;
    gateway.broken.send_replace(None);
    ensure!(evictions.is_empty(), "evicted without a view of the pods: {evictions:#?}");
    Ok(())
}

/// The watch of pods is accepted and broken again and again. A pod is deleted meanwhile, and the budget's outdated status allows an
/// eviction: none is sent, and the plan completes after the fault.
async fn plan_evicts_nothing_until_its_watches_are_current(env: CaseEnv) -> Result<()> {
    let ((node, pod), gateway) = (service_with_outdated_budget(&env).await?, PodGateway::start(&env).await?);
    env.installation.reroute(json!({"server": gateway.https.url()}))?;
    env.installation.kill_controller().await?;
    env.installation.controller.start().await?;
    let plan = env.plan("plan", over(std::slice::from_ref(&node), "10m", "Uncordon")).await?;
    env.node_is_cordoned(&node).await?;
    deletes_a_pod_unseen(&env, &gateway, &pod).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await.map(drop)
}

/// The same for `kubectl drainplan drain`.
async fn drain_evicts_nothing_until_its_watches_are_current(env: CaseEnv) -> Result<()> {
    let ((node, pod), gateway) = (service_with_outdated_budget(&env).await?, PodGateway::start(&env).await?);
    let arguments = ["drain", &node, "--timeout=2m", "--server", &gateway.https.url()];
    let drain = start(env.installation.testbed.kubeconfig(), "alice", &arguments)?;
    env.node_is_cordoned(&node).await?;
    let result = deletes_a_pod_unseen(&env, &gateway, &pod).await;
    let output = ended(drain).await?;
    ensure!(output.status.success(), "{}: {}", output.status, text(&output));
    result
}

/// The connections are reset in a cluster with 501 ReplicationControllers: a plan completes, and they are not listed again.
///
/// No ReplicationController changes, so only a bookmark can prove that their watch is current.
async fn catches_up_with_many_objects_without_a_list(env: CaseEnv) -> Result<()> {
    const OBJECTS: usize = 501;
    const EVENTS: &str = "drainplan_watch_events_total{kind=\"ReplicationController\"}";
    let [a] = env.nodes(["a"], 110).await?;
    env.installation.testbed.component("pause", MANAGER).await?;
    let add = |number| {
        let template = Template::new().json(&json!({"app": "idle"}), env.namespace.node_labels());
        let spec = json!({"replicas": 0, "template": template});
        env.namespace.add::<ReplicationController>(
            json!({"metadata": {"name": format!("idle-{number}")}, "spec": spec}),
        )
    };
    let _: Vec<ReplicationController> =
        stream::iter(0..OBJECTS).map(add).buffer_unordered(20).try_collect().await?;
    let (proxy, controller) = (behind_proxy(&env).await?, &env.installation.controller);
    let events = async || {
        let metrics = controller.get("/metrics").await?;
        metrics.lines().find(|line| line.starts_with(EVENTS)).map(str::to_owned).context(EVENTS)
    };
    let before = events().await?;
    controller.says("/metrics", "\ndrainplan_leader 1\n", TIMEOUT).await?;
    proxy.reset();
    works_again(&env, "after a reset", &a).await?;
    let after = events().await?;
    // Older API servers do not bring their cache up to date for a list, so their bookmarks may come too late.
    let has_bookmarks = env.client().apiserver_version().await?.minor.parse::<u32>()? >= 31;
    ensure!(before == after || !has_bookmarks, "they were listed again: first {before}, then {after}");
    Ok(())
}

/// etcd is restored from an older snapshot, so resourceVersions decrease: old and new plans continue without a restart.
///
/// resourceVersions decrease. The server does not end the watches, but sends nothing on them.
async fn recovers_from_an_etcd_restore(env: CaseEnv) -> Result<()> {
    /// More writes than happen after the restore.
    const WRITES: usize = 500;
    let testbed = &env.installation.testbed;
    let [a, b] = env.nodes(["a", "b"], 110).await?;
    let proxy = behind_proxy(&env).await?;
    let mut spec = over(&[a], "2m", "Uncordon");
    spec["suspend"] = json!(true);
    let plan = env.plan("before", spec).await?;
    plan.until("is Suspended", TIMEOUT, |status| is(PlanPhase::Suspended, status)).await?;
    testbed.snapshot().await?;

    let write =
        |number| env.namespace.add::<ConfigMap>(json!({"metadata": {"name": format!("lost-{number}")}}));
    let _: Vec<ConfigMap> = stream::iter(0..WRITES).map(write).buffer_unordered(20).try_collect().await?;
    let changed = plan.change(json!({"timeouts": {"node": "3m"}})).await?;
    let generation = changed.metadata.generation;
    plan.until("the change is seen", TIMEOUT, |status| match status.observed_generation {
        seen if seen == generation => Check::Found(()),
        seen => Check::NotYet(format!("{seen:?}")),
    })
    .await?;
    // The controller must reach the restored server only after that has loaded the RBAC rules. A 403 would make the
    // controller list everything again, and hide the fault.
    proxy.hang();
    proxy.reset();
    testbed.restore().await?;
    in_effect::rules(env.client()).await?;
    let controller = &env.installation.controller;
    controller.says("/readyz", "not in sync", TIMEOUT).await?;
    proxy.heal();
    controller.says("/readyz", "ok", TIMEOUT).await?;

    let plan = PlanRun::watch(env.client(), &plan.name).await?;
    let resumed = plan.change(json!({"suspend": false})).await?;
    let (before, after) =
        (version(changed.metadata.resource_version)?, version(resumed.metadata.resource_version)?);
    ensure!(after < before, "resourceVersions went on from {before} to {after}");
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let after = env.plan("after", over(&[b], "15m", "Uncordon")).await?;
    after.ends(PlanPhase::Completed, TIMEOUT).await?;
    Ok(())
}

fn version(of: Option<String>) -> Result<u64> {
    Ok(of.context("no resourceVersion")?.parse()?)
}

/// The controller starts without an API server, without the CRD, and without permissions: it waits, and /readyz and the log say what is
/// missing.
///
/// The controller waits without a server, a custom resource definition or permissions, and reports what is missing.
async fn waits_for_the_server_at_start(env: CaseEnv) -> Result<()> {
    let (testbed, controller) = (&env.installation.testbed, &env.installation.controller);
    let waits = async |what: &str| {
        controller.spawn()?;
        controller.says("/readyz", what, TIMEOUT).await?;
        controller.says("/livez", "ok", TIMEOUT).await?;
        ensure!(controller.log_tail(20).contains(what), "the log does not say \"{what}\"");
        anyhow::Ok(())
    };

    env.installation.kill_controller().await?;
    testbed.component("stop", "kube-apiserver").await?;
    waits("waiting for the API server").await?;
    testbed.component("start", "kube-apiserver").await?;
    controller.ready().await?;

    env.installation.kill_controller().await?;
    testbed.kubectl(&["delete", "crd", "drainplans.drainplan.dev"]).await?;
    waits("waiting for the DrainPlan resource").await?;
    testbed.kubectl(&["apply", "--server-side", "-f", &manifest("crds/drainplan.yaml")]).await?;
    controller.ready().await?;

    env.installation.kill_controller().await?;
    testbed.kubectl(&["delete", "clusterrolebinding", "drainplan-controller"]).await?;
    in_effect::rules(env.client()).await?;
    waits("waiting for the permission to list DrainPlans").await?;
    testbed.kubectl(&["apply", "--server-side", "-f", &manifest("manifests/cluster-role.yaml")]).await?;
    controller.ready().await?;

    let (nodes, pods) = one_full_node(&env, 2).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    completes(&env, &plan, &pods).await
}

fn manifest(file: &str) -> String {
    harness::in_repository(file).display().to_string()
}

/// A name, the cluster in the kubeconfig, environment variables, and whether the proxy must be used.
type Way<'a> = (&'a str, Value, &'a [(&'a str, &'a str)], bool);

/// Seven combinations of HTTPS_PROXY, NO_PROXY and `proxy-url`: both programs use a proxy exactly when kubectl does.
///
/// Both programs use a proxy exactly when kubectl does.
async fn uses_the_same_proxy_as_kubectl(env: CaseEnv) -> Result<()> {
    let (installation, server) = (&env.installation, env.installation.testbed.server()?);
    let proxy = ConnectProxy::to(server).await?;
    let (url, port) = (proxy.url(), server.port());
    // This name cannot be resolved, so only the proxy can reach it.
    let far = json!({"server": "https://api.drainplan.test:6443", "tls-server-name": "127.0.0.1"});
    // Another address of this machine, which is not recognized as local.
    let near = json!({"server": format!("https://0.0.0.0:{port}"), "tls-server-name": "127.0.0.1"});
    let local = json!({"server": format!("https://{server}")});
    let named = json!({"server": format!("https://{server}"), "proxy-url": url});
    let by_environment = ("HTTPS_PROXY", url.as_str());
    // Overrides the variables in the environment of this test.
    let none = ["HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy"].map(|name| (name, ""));
    let ways: [Way<'_>; 7] = [
        ("HTTPS_PROXY", far.clone(), &[by_environment], true),
        ("the proxy's host in NO_PROXY", far, &[by_environment, ("NO_PROXY", "127.0.0.1")], true),
        ("a server that NO_PROXY does not name", near.clone(), &[by_environment, ("NO_PROXY", "test")], true),
        ("a server in NO_PROXY", near, &[by_environment, ("NO_PROXY", "test,0.0.0.0")], false),
        ("a server on this machine", local, &[by_environment], false),
        ("proxy-url", named.clone(), &[], true),
        ("proxy-url and NO_PROXY", named, &[("NO_PROXY", "*")], true),
    ];
    installation.kill_controller().await?;
    for (way, cluster, environment, proxied) in ways {
        let environment: Vec<(&str, &str)> = none.iter().chain(environment).copied().collect();
        let kubeconfig = installation.reroute(cluster)?;
        let kubeconfig = kubeconfig.to_str().context("a path that is not UTF-8")?;
        let ask = async |program: &Path, arguments: &[&str]| {
            let mut asked = Command::new(program);
            asked.args(arguments).args(["--kubeconfig", kubeconfig]).envs(environment.iter().copied());
            command(asked).await.with_context(|| way.to_owned())?;
            anyhow::Ok(!proxy.take_tunnels().is_empty())
        };
        let kubectl = ask(&installation.testbed.dir().join("bin/kubectl"), &["get", "nodes"]).await?;
        ensure!(kubectl == proxied, "{way}: kubectl uses the proxy: {kubectl}");
        let ours = ask(&program("kubectl-drainplan")?, &["budgets", "--all-namespaces"]).await?;
        ensure!(ours == proxied, "{way}: kubectl drainplan uses the proxy: {ours}");

        let controller = installation.controller.in_environment(&environment)?;
        controller.start().await.with_context(|| way.to_owned())?;
        let ours = !proxy.take_tunnels().is_empty();
        ensure!(ours == proxied, "{way}: the controller uses the proxy: {ours}");
        controller.kill()?;
    }
    Ok(())
}
