//! Rules of a plan for pods: order, exceptions, and pods without a budget.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodeReason, PlanPhase};
use harness::{CaseEnv, PlanRun, Recorder, Template, ready_pods, uid};
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use serde_json::{Value, json};

use super::case::{Case, shared};
use super::support::{TIMEOUT, blocked_plan, idles, over, report, waiting};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(evicts_pods_of_lower_order_first),
        shared!(evicts_unbudgeted_pods_one_at_a_time),
        shared!(safe_to_evict_false_protects_a_pod),
    ]
}

fn with_pods(nodes: &[String], node_timeout: &str, pods: Value) -> Value {
    let mut spec = over(nodes, node_timeout, "Uncordon");
    if let Some(spec) = spec.as_object_mut() {
        spec.insert("pods".to_owned(), pods);
    }
    spec
}

/// Returns all reasons that a status of the plan gave for pods of a workload.
fn reasons(plan: &PlanRun, app: &str) -> BTreeSet<String> {
    let nodes = plan.statuses().into_iter().flat_map(|status| status.nodes);
    let pods = nodes.flat_map(|node| node.waiting).filter(|pod| pod.pod.starts_with(&format!("{app}-")));
    pods.map(|pod| pod.reason.clone()).collect()
}

/// pods.rules: pods of a lower order are gone before the next ones are evicted, a skipped pod stays, and a Job's pod may finish.
async fn evicts_pods_of_lower_order_first(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let slow = Template::new().sim("terminate", "never");
    let mut uids = Vec::new();
    for (app, template) in [("proxy", &slow), ("web", &Template::new()), ("agent", &Template::new())] {
        env.namespace.deployment(app, 1, template).await?;
        uids.push(env.namespace.all_ready(app, 1).await?.first().map(uid).context("no pod")?);
    }
    env.namespace.job("report", &Template::new()).await?;
    let job = env.namespace.all_ready("report", 1).await?.pop().context("no pod")?;
    env.nodes(["spare"], 110).await?;

    let rule = |app: &str, action: &str, order: i32| json!({"podSelector": {"matchLabels": {"app": app}}, "action": action, "order": order});
    let rules = [rule("proxy", "Evict", -1), rule("agent", "Skip", 0), rule("report", "AwaitCompletion", 0)];
    let plan = env.plan("plan", with_pods(&nodes, "15m", json!({"rules": rules}))).await?;
    env.shows("AwaitingOrder/WillClear", &plan, "web-").await?;
    let awaits_job =
        plan.shows_waiting("a running Job", TIMEOUT, |_, pod| pod.reason == "AwaitingCompletion");
    env.namespace.releasing(awaits_job).await?;
    env.namespace.sim(&job.name_any(), "complete-after", Some("0s")).await?;
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    let [proxy, web, agent] = uids.as_slice() else { anyhow::bail!("{uids:?}") };
    ensure!(env.accepted()? == [proxy.clone(), web.clone()], "evicted were {:?}", env.accepted()?);
    let pods = env.namespace.all_ready("agent", 1).await?;
    ensure!(pods.first().map(uid).as_ref() == Some(agent), "the skipped pod is gone");
    for (app, reason) in [("web", "AwaitingOrder"), ("report", "AwaitingCompletion")] {
        ensure!(reasons(&plan, app).contains(reason), "{app} waited for {:?}", reasons(&plan, app));
    }
    Ok(())
}

/// By default, at least two of three pods without a budget are always Ready.
async fn evicts_unbudgeted_pods_one_at_a_time(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 3, &Template::new().sim("ready-after", "1s").held()).await?;
    let pods = env.namespace.releasing(env.namespace.all_ready("web", 3)).await?;
    env.nodes(["spare"], 110).await?;
    let record: Recorder<Pod> = Recorder::start(env.namespace.pods(), None).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.shows_waiting("a replacement", TIMEOUT, |_, pod| pod.reason == "AwaitingReplacement").await?;
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    let mut fewest = usize::MAX;
    record.with(|seen| {
        seen.replay(record.listed(), |pods, _| {
            fewest = fewest.min(ready_pods(pods.values().map(AsRef::as_ref), "web"));
        });
    });
    ensure!(fewest == 2, "at some event only {fewest} of 3 pods were Ready");
    let accepted: BTreeSet<String> = env.accepted()?.into_iter().collect();
    ensure!(accepted == pods.iter().map(uid).collect(), "evicted were {accepted:?}");
    Ok(())
}

/// A pod has `safe-to-evict: "false"`: the node is not touched, and the status names the rule that would allow the eviction. With pods.protected Ignore it
/// is evicted.
async fn safe_to_evict_false_protects_a_pod(env: CaseEnv) -> Result<()> {
    const ASKS: &str = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    let nodes = env.nodes(["a"], 110).await?;
    let [node] = &nodes;
    env.namespace.deployment("web", 1, &Template::new().annotation(ASKS, "false")).await?;
    let pods = env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    let watched = env.record_nodes().await?;

    let honouring = blocked_plan(&env, "honouring", over(&nodes, "15m", "Uncordon")).await?;
    honouring.times_out_after("node", idles(&honouring)).await?;
    let status = honouring.ends(PlanPhase::Failed, TIMEOUT).await?;
    let failed = report(&status, node)?;
    ensure!(failed.reason.as_deref() == Some(NodeReason::Blocked.as_str()), "failed as {:?}", failed.reason);
    let pod = pods.first().context("no pod")?.name_any();
    env.says_for_next_plan("Protected/NeverClears", waiting(failed, &pod)?)?;
    env.explains("Protected/NeverClears", &env.name, &pod).await?;
    env.ensure_untouched(&watched, node)?;

    let ignoring = env.plan("ignoring", with_pods(&nodes, "15m", json!({"protected": "Ignore"}))).await?;
    ignoring.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()? == pods.iter().map(uid).collect::<Vec<_>>(), "{:?}", env.accepted()?);
    Ok(())
}
