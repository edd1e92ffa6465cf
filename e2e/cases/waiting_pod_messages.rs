//! Messages about waiting pods.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, NodeReason, NodeStatus, Outlook, PlanPhase};
use harness::{CaseEnv, Check, Recorder, Template, is_ready, terminating, uid};
use jiff::Timestamp;
use k8s_openapi::api::apps::v1::ReplicaSet;
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::events::v1::Event;
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt};
use serde_json::{Map, Value, json};

use super::case::{Case, alone, shared};
use super::paste::paste;
use super::support::{TIMEOUT, blocked_plan, idles, over, report, waiting, without_room};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(leaves_node_alone_when_budget_never_allows),
        shared!(waits_for_slow_replacement),
        shared!(min_available_equal_to_replicas_never_allows),
        shared!(unready_pods_block_a_budget),
        shared!(always_allow_evicts_unready_pods),
        shared!(two_budgets_on_a_pod_block_it),
        shared!(job_under_max_unavailable_fails_the_budget),
        alone!(reports_a_stale_budget),
    ]
}

/// Runs a plan over a node with a pod that can never be evicted. The node is not touched, and fails when its timeout
/// is over. The status and `explain` say this row for each pod.
async fn fails_untouched(env: &CaseEnv, nodes: &[String; 1], row: &str, pods: &[Pod]) -> Result<()> {
    const NODE_TIMEOUT: Duration = Duration::from_secs(4);
    let [node] = nodes;
    let watched = env.record_nodes().await?;
    let plan = blocked_plan(env, "plan", over(nodes, "15m", "KeepCordoned")).await?;
    for pod in pods {
        env.shows(row, &plan, &pod.name_any()).await?;
    }
    idles(&plan).await?;
    plan.change(json!({"timeouts": {"node": format!("{}s", NODE_TIMEOUT.as_secs())}})).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;

    let started = status.started_at.as_ref().context("no startedAt")?.0;
    let finished = status.finished_at.as_ref().context("no finishedAt")?.0;
    let took = Duration::try_from(finished.duration_since(started))?;
    // Times in a status are whole seconds.
    ensure!(
        took + Duration::from_secs(1) >= NODE_TIMEOUT,
        "it ended after {took:?}, before its timeout of {NODE_TIMEOUT:?}"
    );

    env.ensure_untouched(&watched, node)?;
    env.node_becomes(node, false, &[]).await?;
    let report = report(&status, node)?;
    ensure!(report.phase == NodePhase::Failed, "the node is {:?}", report.phase);
    ensure!(
        report.reason.as_deref() == Some(NodeReason::Blocked.as_str()),
        "it failed as {:?}",
        report.reason
    );
    for pod in pods {
        both_say(env, row, report, pod).await?;
    }
    Ok(())
}

/// maxUnavailable 0: the node is never cordoned, and the plan fails at its timeout. The status names pod, budget and numbers, and so do
/// events on the pods and the budget.
async fn leaves_node_alone_when_budget_never_allows(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 2).await?;
    env.namespace.budget_allows("web", 2, 0).await?;

    let of = Some("reason=BudgetNeverAllows");
    let events = Recorder::start(Api::<Event>::namespaced(env.client(), &env.namespace.name), of).await?;
    fails_untouched(&env, &nodes, "BudgetNeverAllows/NeverClears", &pods).await?;
    for pod in &pods {
        tells(&events, &uid(pod), "this pod cannot be evicted: PDB").await?;
    }
    let asked = env.audit().requests(|request| {
        request.agent.starts_with("kubectl-drainplan/")
            && request.resource == "poddisruptionbudgets"
            && request.namespace == env.namespace.name
    })?;
    ensure!(!asked.is_empty(), "explain has asked for budgets under another name");
    let budget = env.namespace.budgets().get("web").await?;
    tells(&events, &uid(&budget), "2 pods wait for this PDB").await
}

/// Compares the plan's status and `explain` with a row.
async fn both_say(env: &CaseEnv, row: &str, report: &NodeStatus, pod: &Pod) -> Result<()> {
    let name = pod.name_any();
    env.says(row, waiting(report, &name)?)?;
    env.explains(row, &env.name, &name).await
}

/// Waits for the one event on the object, which must contain `part`.
async fn tells(events: &Recorder<Event>, uid: &str, part: &str) -> Result<()> {
    let about = |event: &Event| event.regarding.as_ref().and_then(|of| of.uid.as_deref()) == Some(uid);
    events
        .until(&format!("one that says \"{part}\""), TIMEOUT, |record| {
            let of = record.now.values().filter(|event| about(event));
            let notes: Vec<String> = of.filter_map(|event| event.note.clone()).collect();
            match notes.as_slice() {
                [] => Check::NotYet("there is none".to_owned()),
                [note] if note.contains(part) => Check::Found(()),
                other => Check::Never(format!("{other:#?}")),
            }
        })
        .await
}

/// minAvailable equals the replicas: the node is not touched, and the message has the numbers.
async fn min_available_equal_to_replicas_never_allows(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"minAvailable": 3})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 3).await?;
    env.namespace.budget_allows("web", 3, 0).await?;

    fails_untouched(&env, &nodes, "BudgetNeverAllows/NeverClears/minAvailable", &pods).await
}

/// Two budgets select a pod: the node is not touched, and the status names both.
async fn two_budgets_on_a_pod_block_it(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("gold", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget("silver", &["web", "other"], json!({"minAvailable": 1})).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 2).await?;

    fails_untouched(&env, &nodes, "MultipleBudgets/NeverClears", &pods).await
}

/// Creates three replicas under a budget that needs two Ready pods, and breaks two of them.
async fn one_of_three_ready(env: &CaseEnv, policy: &str) -> Result<([String; 1], Vec<Pod>, Vec<String>)> {
    let nodes = env.nodes(["a"], 3).await?;
    let fields = json!({"minAvailable": 2, "unhealthyPodEvictionPolicy": policy});
    env.namespace.budget("web", &["web"], fields).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    let pods = env.namespace.all_ready("web", 3).await?;
    let broken: Vec<String> = pods.iter().skip(1).map(ResourceExt::name_any).collect();
    for pod in &broken {
        env.namespace.break_pod(pod).await?;
    }
    env.namespace
        .pods_until("web", "one Ready pod", |all| all.iter().filter(|pod| is_ready(pod)).count() == 1)
        .await?;
    env.namespace
        .budget_until("web", "1 healthy", |budget| {
            budget.status.as_ref().is_some_and(|status| status.current_healthy == Some(1))
        })
        .await?;
    env.nodes(["spare"], 110).await?;
    Ok((nodes, pods, broken))
}

/// Two of three replicas are broken, minAvailable 2, IfHealthyBudget: the node is uncordoned at its deadline, and the status names the
/// broken pods.
async fn unready_pods_block_a_budget(env: CaseEnv) -> Result<()> {
    let (nodes, pods, broken) = one_of_three_ready(&env, "IfHealthyBudget").await?;
    let [node] = &nodes;
    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    env.shows("BudgetUnhealthy/MayClear", &plan, "web-").await?;
    plan.times_out_after("node", env.node_has_conditions(node, &["DrainInProgress", "MaintenancePlanned"]))
        .await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let report = report(&status, node)?;
    let reason = report.reason.as_deref();
    ensure!(reason == Some(NodeReason::TimedOut.as_str()), "node {node} failed as {reason:?}");
    both_say(&env, "BudgetUnhealthy/MayClear", report, pods.first().context("no pod")?).await?;
    for pod in pods.iter().filter(|pod| broken.contains(&pod.name_any())) {
        both_say(&env, "BudgetUnhealthy/MayClear/itself", report, pod).await?;
    }
    ensure!(env.accepted()?.is_empty(), "evictions were accepted: {:#?}", env.evictions()?);
    env.node_becomes(node, false, &[]).await
}

/// The same with AlwaysAllow: the node is drained, and no eviction is refused.
async fn always_allow_evicts_unready_pods(env: CaseEnv) -> Result<()> {
    let (nodes, pods, _) = one_of_three_ready(&env, "AlwaysAllow").await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == pods.len(), "evictions: {:#?}", env.evictions()?);
    ensure!(env.evictions()?.len() == pods.len(), "some were refused: {:#?}", env.evictions()?);
    Ok(())
}

/// A maxUnavailable budget selects a running Job's pod and a Deployment: BudgetSyncFailed, with the disruption controller's message.
async fn job_under_max_unavailable_fails_the_budget(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    env.nodes(["spare"], 110).await?;
    let on_a = Template::new().only_on(&[&env.named("a")]);
    env.namespace.budget("web", &["web", "report"], json!({"maxUnavailable": 1})).await?;
    env.namespace.job("report", &on_a).await?;
    env.namespace.deployment("web", 2, &on_a).await?;
    let web = env.namespace.all_ready("web", 2).await?;
    let job = env.namespace.all_ready("report", 1).await?;
    env.namespace
        .budget_until("web", "SyncFailed", |budget| {
            let conditions = budget.status.as_ref().and_then(|status| status.conditions.as_ref());
            conditions.into_iter().flatten().any(|condition| condition.reason == "SyncFailed")
        })
        .await?;

    let plan = env.plan("plan", without_room(over(&nodes, "15m", "KeepCordoned"))).await?;
    plan.times_out_after("node", env.shows("BudgetSyncFailed/MayClear", &plan, "web-")).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    let report = report(&status, nodes.first().context("no node")?)?;
    for pod in web.iter().chain(&job) {
        both_say(&env, "BudgetSyncFailed/MayClear", report, pod).await?;
    }
    ensure!(env.accepted()?.is_empty(), "evictions were accepted: {:#?}", env.evictions()?);
    Ok(())
}

/// Replacements need seconds to be Ready: the status says BudgetExhausted meanwhile, and names the replacement.
async fn waits_for_slow_replacement(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 2).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 2, &Template::new().sim("ready-after", "1s").held()).await?;
    let original = env.namespace.releasing(env.namespace.all_ready("web", 2)).await?;
    env.namespace.budget_allows("web", 2, 1).await?;
    env.nodes(["spare"], 110).await?;
    let record = Recorder::start(env.namespace.pods(), None).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    let names: Vec<String> = original.iter().map(ResourceExt::name_any).collect();
    record
        .until("a replacement", TIMEOUT, |record| {
            let is_there = record.now.values().any(|pod| !names.contains(&pod.name_any()));
            if is_there { Check::Found(()) } else { Check::NotYet("there is none".to_owned()) }
        })
        .await?;
    // The status names either the evicted pod or its replacement that is not Ready yet.
    let replaced = |waiting: &str| -> Vec<String> {
        record.with(|record| {
            let away = |pod: &Pod| terminating(pod) || !is_ready(pod);
            let away =
                record.events.iter().filter(|seen| away(&seen.object)).map(|seen| seen.object.name_any());
            away.filter(|name| name != waiting).collect()
        })
    };
    let (node, waiting) = plan
        .shows_waiting("BudgetExhausted and the pod being replaced", TIMEOUT, |_, waiting| {
            waiting.reason == "BudgetExhausted"
                && replaced(&waiting.pod).iter().any(|name| waiting.message.contains(name.as_str()))
        })
        .await?;
    ensure!(node.phase == NodePhase::Draining, "the node is {:?}", node.phase);
    ensure!(names.contains(&waiting.pod), "pod {} is none of {names:?}", waiting.pod);
    ensure!(waiting.budgets == ["web"], "the budgets are {:?}", waiting.budgets);
    ensure!(waiting.outlook == Outlook::WillClear, "the outlook is {:?}", waiting.outlook);

    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    let accepted = env.accepted()?;
    ensure!(accepted.len() == 2 && env.evictions()?.len() == 2, "evictions: {:#?}", env.evictions()?);
    Ok(())
}

/// kube-controller-manager is stopped: BudgetStale after 30 s with both numbers, also for a budget with over 2,000 unconfirmed evictions
/// and for an owner with too many pods. The node is drained when it runs again.
async fn reports_a_stale_budget(env: CaseEnv) -> Result<()> {
    const MANAGER: &str = "kube-controller-manager";
    let nodes = env.nodes(["a"], 110).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 3, &Template::new()).await?;
    env.namespace.all_ready("web", 3).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 1})).await?;
    // If the replacement appears before the disruption controller has run, the old pod counts as evicted for two
    // minutes.
    env.namespace.stateful_set("db", 2, &Template::new().sim("terminate-after", "1s")).await?;
    env.namespace.all_ready("db", 2).await?;
    env.namespace.budget_allows("db", 2, 1).await?;
    env.nodes(["spare"], 110).await?;

    let testbed = &env.installation.testbed;
    testbed.component("stop", MANAGER).await?;
    let tried = async {
        many_unconfirmed(&env, "db").await?;
        let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
        env.shows("BudgetStale/MayClear", &plan, "web-").await?;
        paste(&env, &plan, "annotate").await?;
        env.shows_and_explains("BudgetRefused/MayClear", &plan, "db-").await?;
        scale_down(&env, 1).await?;
        env.shows_and_explains("OwnerScalingDown/WillClear", &plan, "web-").await?;
        env.shows("OwnerScalingDown/MayClear/idle", &plan, "web-").await?;
        let told_before = plan.statuses();
        let called_slow = told_before.iter().flat_map(|status| &status.nodes).flat_map(|node| &node.waiting);
        // A status can be written before the eviction has its answer. Nothing is stale then.
        let early = called_slow
            .filter(|pod| pod.reason == "BudgetExhausted" && !pod.message.contains("(eviction sent)"));
        ensure!(
            early.into_iter().all(|it| it.message.contains(MANAGER)),
            "said to be slow: {told_before:#?}"
        );
        ensure!(env.accepted()?.len() == 1, "evictions: {:#?}", env.evictions()?);
        scale_down(&env, 3).await?;
        anyhow::Ok(plan)
    };
    let tried = tried.await;
    testbed.component("start", MANAGER).await?;
    let status = tried?.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(report(&status, &nodes[0])?.phase == NodePhase::Done);
    ensure!(env.accepted()?.len() == 5, "evictions: {:#?}", env.evictions()?);
    env.node_becomes(&nodes[0], false, &[]).await
}

/// Scales the ReplicaSet of the Deployment web. Without a controller manager no pod is deleted.
async fn scale_down(env: &CaseEnv, replicas: u32) -> Result<()> {
    let sets: Api<ReplicaSet> = Api::namespaced(env.client(), &env.name);
    for set in sets.list(&ListParams::default()).await? {
        let patch = Patch::Merge(json!({"spec": {"replicas": replicas}}));
        sets.patch(&set.name_any(), &PatchParams::default(), &patch).await?;
    }
    Ok(())
}

/// Writes a status with more unconfirmed evictions than the server accepts.
async fn many_unconfirmed(env: &CaseEnv, budget: &str) -> Result<()> {
    let now = Timestamp::now().to_string();
    let pods: Map<String, Value> = (0..2001).map(|number| (format!("gone-{number}"), json!(now))).collect();
    let patch = Patch::Merge(json!({"status": {"disruptedPods": pods}}));
    env.namespace.budgets().patch_status(budget, &PatchParams::default(), &patch).await?;
    Ok(())
}
