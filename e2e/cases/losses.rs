//! A plan with defaults loses no data, and leaves no pod without a node.

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, NodeReason, PlanPhase};
use harness::{CaseEnv, Check, Template, node_of};
use serde_json::{Value, json};

use super::case::{Case, alone, shared};
use super::new_plans::answers;
use super::support::{TIMEOUT, over, report};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(keeps_pods_with_their_host_data),
        alone!(leaves_the_last_node_to_the_pods),
        shared!(one_paste_frees_the_workloads_of_today),
    ]
}

/// A database on a `hostPath` volume blocks a plan, whatever `pods.emptyDir` says, until a rule gives it up. `drain` asks for its flag.
/// Pods that only write logs, or that return to their node, are evicted.
async fn keeps_pods_with_their_host_data(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    let spare = env.named("spare");
    for (app, template) in [
        ("mysql", Template::new().only_on(&[a, &spare]).host_path("/usr/local/mysql/data")),
        ("logs", Template::new().only_on(&[b, &spare]).host_path("/var/log/shop")),
        ("tied", Template::new().only_on(&[b]).host_path("/srv/pg")),
    ] {
        env.namespace.deployment(app, 1, &template).await?;
        env.namespace.all_ready(app, 1).await?;
    }
    env.nodes(["spare"], 110).await?;
    answers(&env, &format!("drain {a}"), 3, &["hostPath volumes have data of", "--delete-emptydir-data"])
        .await?;
    let dry_run = format!("drain {a} --delete-emptydir-data --dry-run=client");
    answers(&env, &dry_run, 0, &["hostPath volume host (/usr/local/mysql/data) stays behind"]).await?;

    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["pods"] = json!({"emptyDir": "Evict"});
    let plan = env.plan("plan", spec).await?;
    env.shows("LocalData/NeverClears/host", &plan, "mysql-").await?;
    plan.shows("a drained node", TIMEOUT, |status| {
        report(status, b).is_ok_and(|node| node.phase == NodePhase::Done)
    })
    .await?;
    ensure!(env.accepted()?.len() == 2, "evictions: {:#?}", env.evictions()?);
    env.node_becomes(a, false, &[]).await?;

    let rule = json!({"podSelector": {"matchLabels": {"app": "mysql"}}, "allow": ["NodeData"]});
    plan.change(json!({"pods": {"rules": [rule]}})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 3, "evictions: {:#?}", env.evictions()?);
    Ok(())
}

/// The rules that a preflight prints free the workloads with emptyDir volumes, also behind 497 rules of other tenants. A workload that
/// comes later blocks its node.
async fn one_paste_frees_the_workloads_of_today(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    let spare = env.named("spare");
    let deploy = async |app: &str, node: &str| {
        env.namespace.deployment(app, 1, &Template::new().only_on(&[node, &spare]).empty_dir("data")).await?;
        env.namespace.all_ready(app, 1).await
    };
    deploy("cache", a).await?;
    deploy("proxy", b).await?;
    let mut spec = over(&nodes, "15m", "Uncordon");
    spec["preflightOnly"] = json!(true);
    let plan = env.plan("plan", spec).await?;
    let lines = |status: &DrainPlanStatus| {
        let remedies = status.problems().iter().flat_map(|it| &it.message.remedies);
        remedies.flat_map(|it| it.lines.clone()).collect::<Vec<_>>()
    };
    let printed = plan
        .until("two rules", TIMEOUT, |status| match lines(status) {
            all if all.len() == 4 => Check::Found(all.join("\n")),
            all => Check::NotYet(format!("{all:?}")),
        })
        .await?;

    deploy("metrics", b).await?;
    env.nodes(["spare"], 110).await?;
    let of_tenant = |number| {
        let namespace = json!({"matchLabels": {"kubernetes.io/metadata.name": format!("tenant-{number}")}});
        let labels = json!({"app.kubernetes.io/name": "server", "app.kubernetes.io/instance": "production"});
        json!({"namespaceSelector": namespace, "podSelector": {"matchLabels": labels}, "allow": ["EmptyDir"]})
    };
    let rules: Vec<Value> =
        (0..497).map(of_tenant).chain(serde_saphyr::from_str::<Vec<Value>>(&printed)?).collect();
    plan.change(json!({"preflightOnly": false, "pods": {"rules": rules}})).await?;
    plan.shows("one drained and one blocked node", TIMEOUT, |status| {
        report(status, a).is_ok_and(|node| node.phase == NodePhase::Done)
            && matches!(&lines(status)[..], [comment, _] if comment.contains("/metrics"))
    })
    .await?;
    ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
    Ok(())
}

/// A plan that keeps all three workers cordoned drains two of them, as its preflight has said. The third waits until a node is uncordoned.
///
/// The plan would not stall beside others, because their nodes might come back.
async fn leaves_the_last_node_to_the_pods(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 110).await?;
    let [a, b, c] = &nodes;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    env.namespace.all_ready("web", 3).await?;
    let only_the_last = |status: &DrainPlanStatus, reason: NodeReason| {
        let is_held =
            |node: &str| status.problems().iter().any(|it| it.reason == reason.as_str() && it.is_on(node));
        !is_held(a) && !is_held(b) && is_held(c)
    };

    let mut spec = over(&nodes, "15m", "KeepCordoned");
    (spec["preflightOnly"], spec["pace"]) = (json!(true), json!({}));
    let plan = env.plan("plan", spec).await?;
    plan.shows("the last node as blocked", TIMEOUT, |status| only_the_last(status, NodeReason::Blocked))
        .await?;

    plan.change(json!({"preflightOnly": false})).await?;
    plan.shows("the wait of the last node", TIMEOUT, |status| {
        only_the_last(status, NodeReason::AwaitingCapacity) && status.stall().is_some()
    })
    .await?;
    let pods = env.namespace.all_ready("web", 3).await?;
    ensure!(pods.iter().all(|pod| node_of(pod) == c), "the pods are not on node {c}");
    let status = format!("status {}", env.named("plan"));
    answers(&env, &status, 3, &["it would stay cordoned", "spec.pace.awaitCapacity: false"]).await?;

    env.set_cordon(a, false).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.namespace.all_ready("web", 3).await.map(drop)
}
