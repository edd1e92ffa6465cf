//! Faults of networks, admission webhooks and control planes. `kubectl drain` survives all of them, so a plan must
//! too.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan::api::{DrainPlanStatus, PlanPhase};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use harness::{
    CaseEnv, Check, ConnectProxy, FaultyProxy, PlanRun, Request, Template, Webhook, command, in_effect,
    program, uid,
};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::ConfigMap;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::case::{Case, own};
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![
        own!(159, overlaps_evictions_behind_a_slow_webhook),
        own!(160, drains_with_a_dead_webhook_on_evictions),
        own!(161, drains_with_a_slow_webhook_on_every_write),
        own!(162, drains_with_a_dead_webhook_on_every_write),
        own!(163, recovers_from_silent_connections),
        own!(164, suspension_works_with_silent_connections),
        own!(165, recovers_from_unanswered_requests),
        own!(166, recovers_from_an_etcd_restore),
        own!(167, waits_for_the_server_at_start),
        own!(168, uses_the_same_proxy_as_kubectl),
    ]
}

/// The controller must work again within this time after a fault, and never act on an older view.
pub const RECOVERY_LIMIT: Duration = Duration::from_secs(30);
/// Additional time for a busy machine.
pub const BUSY_MARGIN: Duration = Duration::from_secs(5);
/// Timeout for a drain in which every write takes ten seconds.
const SLOW_DRAIN_TIMEOUT: Duration = Duration::from_secs(210);

/// Creates a full node and room for its pods elsewhere. Returns the node and the uids of the pods.
async fn one_full_node(env: &CaseEnv, pods: usize) -> Result<([String; 1], BTreeSet<String>)> {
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

/// The server waits 10 s for the dead webhook at each eviction, then evicts the pod.
async fn drains_with_a_dead_webhook_on_evictions(env: CaseEnv) -> Result<()> {
    let dead = Webhook::silent().await?;
    dead.register_ignored(&env.installation.testbed, "dead", "pods/eviction", 10).await?;
    drains_slowly(&env, 2, Duration::from_secs(10)).await
}

async fn drains_with_a_slow_webhook_on_every_write(env: CaseEnv) -> Result<()> {
    const DELAY: Duration = Duration::from_secs(3);
    let slow = Webhook::slow(&env.installation.testbed, DELAY).await?;
    becomes_leader_with(&env, &slow).await?;
    drains_slowly(&env, 2, DELAY).await
}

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

/// Each eviction needs a fresh view, because the budget allows it only when the previous replacement is Ready.
async fn recovers_from_silent_connections(env: CaseEnv) -> Result<()> {
    let (nodes, pods) = one_full_node(&env, 6).await?;
    let proxy = behind_proxy(&env).await?;
    let plan = env.plan("plan", over(&nodes, "4m", "Uncordon")).await?;
    evicted(&env, &plan, 2).await?;
    proxy.silence();
    let silent = Timestamp::now();
    completes(&env, &plan, &pods).await?;

    let next = env.evictions()?.into_iter().find(|eviction| eviction.received > silent);
    let next = next.context("all pods were evicted before the connections went silent")?;
    let took = Duration::try_from(next.received.duration_since(silent))?;
    println!("evicts again {took:.1?} after its connections went silent");
    ensure!(
        took <= RECOVERY_LIMIT + BUSY_MARGIN,
        "the next eviction came {took:.1?} after the connections went silent"
    );
    env.installation.controller.says("/readyz", "ok", BUSY_MARGIN).await
}

/// A webhook denies all evictions. Their retries do not depend on new observations.
async fn suspension_works_with_silent_connections(env: CaseEnv) -> Result<()> {
    let testbed = &env.installation.testbed;
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 6, &Template::new()).await?;
    env.namespace.all_ready("web", 6).await?;
    env.nodes(["spare"], 110).await?;
    let proxy = behind_proxy(&env).await?;
    let nobody = Webhook::nobody().await?;
    nobody.register(testbed, &env.name, None).await?;
    let plan = env.plan("plan", over(&nodes, "10m", "Uncordon")).await?;
    plan.shows_waiting("AdmissionUnavailable", TIMEOUT, |_, pod| pod.reason == "AdmissionUnavailable")
        .await?;

    proxy.silence();
    plan.change(json!({"suspend": true})).await?;
    let suspended = Timestamp::now();
    let result = plan.until("is Suspended", TIMEOUT, |status| is(PlanPhase::Suspended, status)).await;
    let late = suspended + RECOVERY_LIMIT;
    let late: Vec<String> =
        env.evictions()?.iter().filter(|eviction| eviction.received > late).map(Request::line).collect();
    ensure!(late.is_empty(), "evictions over {RECOVERY_LIMIT:?} after the plan was suspended: {late:#?}");
    result?;
    let took = Duration::try_from(Timestamp::now().duration_since(suspended))?;
    ensure!(took <= RECOVERY_LIMIT + BUSY_MARGIN, "Suspended only {took:.1?} after the plan was");

    Webhook::unregister(env.client(), &env.name).await?;
    plan.change(json!({"suspend": false})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    Ok(())
}

fn is(phase: PlanPhase, status: &DrainPlanStatus) -> Check<()> {
    if status.phase == Some(phase) { Check::Found(()) } else { Check::NotYet(format!("{:?}", status.phase)) }
}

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
    controller.says("/livez", "ok", BUSY_MARGIN).await?;
    proxy.heal();
    works_again(&env, "after watches", &b).await
}

/// Fails unless the controller starts a new plan in time and is ready.
async fn works_again(env: &CaseEnv, when: &str, node: &str) -> Result<()> {
    let healed = Instant::now();
    let suffix = when.replace(' ', "-");
    let plan = env.plan(&suffix, over(&[node.to_owned()], "2m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let took = healed.elapsed();
    println!("works again {took:.1?} {when} were never answered");
    ensure!(
        took <= RECOVERY_LIMIT + BUSY_MARGIN,
        "the controller works again only {took:.1?} {when} were never answered"
    );
    env.installation.controller.says("/readyz", "ok", BUSY_MARGIN).await
}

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
    controller.says("/readyz", "ok", RECOVERY_LIMIT + BUSY_MARGIN).await?;

    let plan = PlanRun::watch(env.client(), &plan.name).await?;
    let resumed = plan.change(json!({"suspend": false})).await?;
    let (before, after) =
        (version(changed.metadata.resource_version)?, version(resumed.metadata.resource_version)?);
    ensure!(after < before, "resourceVersions went on from {before} to {after}");
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let after = env.plan("after", over(&[b], "2m", "Uncordon")).await?;
    after.ends(PlanPhase::Completed, TIMEOUT).await?;
    Ok(())
}

fn version(of: Option<String>) -> Result<u64> {
    Ok(of.context("no resourceVersion")?.parse()?)
}

/// The controller waits without a server, a custom resource definition or permissions, and reports what is missing.
async fn waits_for_the_server_at_start(env: CaseEnv) -> Result<()> {
    let (testbed, controller) = (&env.installation.testbed, &env.installation.controller);
    let waits = async |what: &str| {
        controller.spawn()?;
        controller.says("/readyz", what, TIMEOUT).await?;
        controller.says("/livez", "ok", BUSY_MARGIN).await?;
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
    let plan = env.plan("plan", over(&nodes, "2m", "Uncordon")).await?;
    completes(&env, &plan, &pods).await
}

fn manifest(file: &str) -> String {
    harness::in_repository(file).display().to_string()
}

/// A name, the cluster in the kubeconfig, environment variables, and whether the proxy must be used.
type Way<'a> = (&'a str, Value, &'a [(&'a str, &'a str)], bool);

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
