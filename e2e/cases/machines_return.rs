//! The next machine is taken only when the last one is really back.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase, names};
use harness::{CaseEnv, Template, cordoned};
use jiff::Timestamp;
use k8s_openapi::api::apps::v1::{DaemonSet, Deployment};
use k8s_openapi::api::core::v1::Node;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde_json::json;

use super::case::{Case, shared};
use super::fleet::{
    at_once, boot, ensure_order, label, maintaining, reboot, set_crashing, shows_reason, with_agents,
};
use super::support::{TIMEOUT, apply_change, over, report, says};
use super::windows::from_now;

pub fn cases() -> Vec<Case> {
    vec![
        shared!(crashing_node_pod_stops_the_plan_at_one_node),
        shared!(deleted_node_object_keeps_its_slot),
        shared!(dead_machine_is_named_and_the_others_are_patched),
        shared!(next_run_waits_for_a_node_that_is_not_back),
        shared!(autoscalers_are_kept_away_only_during_maintenance),
        shared!(node_leaves_load_balancers_before_it_is_handed_over),
        shared!(node_leaves_a_local_load_balancer_before_its_pod),
        shared!(budget_over_a_daemon_set_holds),
        shared!(others_wait_until_the_canary_has_stayed_well),
        shared!(next_node_waits_for_min_ready_seconds),
        shared!(node_pod_gets_the_evicted_pod_that_it_needs),
    ]
}

/// A DaemonSet pod crashes after the reboot of the first of five Ready nodes: the plan fails there and names the pod, and the node stays
/// cordoned.
async fn crashing_node_pod_stops_the_plan_at_one_node(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b", "c", "d", "e"]).await?;
    let a = &all[0];
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({}))).await?;
    boot(&env, a).await?;
    says(&plan, &["has not started again since the reboot"]).await?;
    let pod = set_crashing(&env, "agent", a, true).await?;
    let named = format!("pod {}/{pod} is not Ready (CrashLoopBackOff", env.name);
    says(&plan, &[&named]).await?;
    plan.times_out_after("maintenance", shows_reason(&plan, a, "AwaitingNodePods")).await?;
    plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    says(&plan, &["0 of 5 nodes done, 1 failed", &named]).await?;
    env.node_becomes(a, true, &[format!("{}={}", names::LEFT_CORDONED, plan.name)]).await?;
    ensure_order(&plan, &all, &[&[a]])
}

/// The Node of a machine that is off is deleted, and registers again: the next node waits for it and its pod, and both are done.
async fn deleted_node_object_keeps_its_slot(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let [a, b] = &all;
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({}))).await?;
    env.node_in_maintenance(a).await?;
    env.delete_node(a).await?;
    shows_reason(&plan, a, "NodeGone").await?;
    // Pod garbage collection would do this within a minute.
    let on_node = ListParams::default().fields(&format!("spec.nodeName={a}"));
    env.namespace.pods().delete_collection(&DeleteParams::default().grace_period(0), &on_node).await?;
    ensure_order(&plan, &all, &[&[a]])?;

    // The plan cordons the new Node at once, so nothing can wait until pods can be scheduled there.
    harness::nodes::register(env.client(), a, env.namespace.node_labels(), 110).await?;
    shows_reason(&plan, a, "AwaitingNodePods").await?;
    env.node_is_cordoned(a).await?;
    reboot(&env, "agent", b).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("2/2"), "{status:?}");
    env.node_becomes(a, false, &[]).await?;
    ensure_order(&plan, &all, &[&[a], &[b]])
}

/// One of four machines is dead before the plan: preflight names it, the others are rebooted, and it fails untouched.
async fn dead_machine_is_named_and_the_others_are_patched(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a", "b", "c", "d"], 110).await?;
    let [a, others @ ..] = &all;
    env.installation.testbed.kubelet(a, "dead").await?;
    let watched = env.record_nodes().await?;
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({"preflightOnly": true}))).await?;
    says(&plan, &["3 of 4 nodes can be drained", &format!("{a}: the node is not Ready")]).await?;
    plan.change(json!({"preflightOnly": false})).await?;
    for node in others {
        boot(&env, node).await?;
    }
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure!(status.progress.as_deref() == Some("3/4"), "{status:?}");
    ensure!(report(&status, a)?.reason.as_deref() == Some("NodeNotReady"), "{status:?}");
    env.ensure_untouched(&watched, a)?;
    // It would count as unhealthy in other cases.
    env.delete_node(a).await
}

/// The next window opens after a failed maintenance: NodeNotBack and its metric, until somebody uncordons the node.
///
/// Adjacent windows count as one. So an exclusion separates them here.
async fn next_run_waits_for_a_node_that_is_not_back(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let [a, b] = &all;
    let far = json!({"start": from_now(36_000), "end": from_now(36_060)});
    let repeats = json!({"repeat": "EachWindow", "windows": [{"schedule": "*/30 * * * *", "duration": "30m"}], "exclusions": [far]});
    let plan = env.plan("plan", maintaining(&all, "Reboot", &repeats)).await?;
    boot(&env, a).await?;
    let pod = set_crashing(&env, "agent", a, true).await?;
    plan.times_out_after("maintenance", says(&plan, &[&format!("{pod} is not Ready")])).await?;
    says(&plan, &["failed its maintenance", &pod, "The failure ends by itself"]).await?;
    let metric = format!("drainplan_node_not_back{{plan=\"{}\"}} 1", plan.name);
    env.installation.controller.says("/metrics", &metric, TIMEOUT).await?;

    // The edit begins a new window, in which only the failed node is tried.
    let exclusions = json!([{"start": from_now(1), "end": from_now(4)}, far]);
    plan.change(json!({"timeouts": {"maintenance": "10m"}, "exclusions": exclusions})).await?;
    plan.shows("the next run", TIMEOUT, |status| status.run == Some(2)).await?;
    reboot(&env, "agent", a).await?;
    says(&plan, &["1 of 2 nodes done"]).await?;
    let awaits_retried = |status: &DrainPlanStatus| {
        status
            .waiting_for
            .as_ref()
            .is_some_and(|wait| wait.reason == "AwaitingEarlierNode" && wait.until.is_some())
    };
    plan.shows("the end of the ten healthy minutes", TIMEOUT, awaits_retried).await?;
    env.node_becomes(b, false, &[]).await?;
    plan.delete().await
}

/// Returns the marks for other programs that a node has.
fn marks(node: &Node) -> [bool; 4] {
    let has = |key: &str| {
        node.annotations().get(key).or(node.labels().get(key)).is_some_and(|value| value == "true")
    };
    [names::SCALE_DOWN_DISABLED, names::DO_NOT_DISRUPT, names::NO_REMEDIATION, names::NO_LOAD_BALANCERS]
        .map(has)
}

/// The marks for autoscalers and medik8s exist during the maintenance, and only those of the plan are removed.
async fn autoscalers_are_kept_away_only_during_maintenance(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &all;
    env.annotate_node(b, names::SCALE_DOWN_DISABLED, Some("true")).await?;
    let nodes: Api<Node> = Api::all(env.client());
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({}))).await?;
    env.node_in_maintenance(a).await?;
    ensure!(marks(&nodes.get(a).await?) == [true, true, true, false]);
    ensure!(marks(&nodes.get(b).await?) == [true, false, false, false]);
    boot(&env, a).await?;
    env.node_becomes(a, false, &[]).await?;
    ensure!(marks(&nodes.get(a).await?) == [false; 4]);

    env.node_in_maintenance(b).await?;
    ensure!(marks(&nodes.get(b).await?) == [true, true, true, false]);
    plan.delete().await?;
    boot(&env, b).await?;
    env.node_becomes(b, false, &[]).await?;
    ensure!(marks(&nodes.get(b).await?) == [true, false, false, false], "the administrator's mark must stay");
    Ok(())
}

/// `leaveLoadBalancers`: the label `drained` follows the exclusion label after that time.
async fn node_leaves_load_balancers_before_it_is_handed_over(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 110).await?;
    let [a] = &all;
    let plan = env
        .plan("plan", maintaining(&all, "Reboot", &json!({"afterDrain": {"leaveLoadBalancers": "9m"}})))
        .await?;
    shows_reason(&plan, a, "LeavingLoadBalancers").await?;
    plan.change(json!({"afterDrain": {"leaveLoadBalancers": "4s"}})).await?;
    boot(&env, a).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(a, false, &[]).await?;
    ensure!(marks(&Api::<Node>::all(env.client()).get(a).await?) == [false; 4]);
    let writes = env.audit().node_writes(a)?;
    let first_with = |text: &str| {
        writes
            .iter()
            .find(|write| write.body.to_string().contains(text))
            .map(|write| write.received)
            .context("no such write")
    };
    let waited = first_with("drainplan.dev~1state")?
        .duration_since(first_with("exclude-from-external-load-balancers")?);
    ensure!(waited.as_secs() >= 4, "the node was handed over {waited:#} after the label");
    Ok(())
}

/// With `externalTrafficPolicy: Local`, the exclusion label comes before the eviction.
async fn node_leaves_a_local_load_balancer_before_its_pod(env: CaseEnv) -> Result<()> {
    let service = json!({"metadata": {"name": "public"},
        "spec": {"type": "LoadBalancer", "externalTrafficPolicy": "Local", "selector": {"app": "ingress"}, "ports": [{"port": 80}]}});
    env.namespace.add::<k8s_openapi::api::core::v1::Service>(service).await?;
    let all = env.nodes(["a", "b"], 1).await?;
    let [a, _] = &all;
    env.namespace.deployment("ingress", 2, &Template::new()).await?;
    env.namespace.all_ready("ingress", 2).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env
        .plan("plan", maintaining(&all[..1], "Reboot", &json!({"afterDrain": {"leaveLoadBalancers": "9m"}})))
        .await?;
    plan.shows_waiting("its load balancer", TIMEOUT, |_, pod| pod.message.contains("Service public")).await?;
    env.node_until(a, "the label for load balancers", |node| marks(node) == [true, true, false, true])
        .await?;
    ensure!(env.evictions()?.is_empty(), "evictions: {:#?}", env.evictions()?);
    plan.change(json!({"afterDrain": {"leaveLoadBalancers": "1s"}})).await?;
    boot(&env, a).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_until(a, "no mark", |node| marks(node) == [false; 4]).await
}

/// minAvailable 3 of 4 DaemonSet pods, two nodes at once: one at a time, and none while a pod elsewhere crashes. A DaemonSet that no longer
/// wants a node is not awaited.
async fn budget_over_a_daemon_set_holds(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b", "c", "d"]).await?;
    let [a, b, _, d] = &all;
    env.namespace.budget("agent", &["agent"], json!({"minAvailable": 3})).await?;
    env.namespace
        .budget_until("agent", "computed", |budget| {
            budget.status.as_ref().is_some_and(|status| status.observed_generation == Some(1))
        })
        .await?;
    let plan = env.plan("plan", maintaining(&all[..2], "Reboot", &at_once(2))).await?;
    says(
        &plan,
        &[&format!(
            "needs 3 of 4 DaemonSet pods Ready, and would have 2 without this node; in progress: {a}"
        )],
    )
    .await?;
    env.node_in_maintenance(a).await?;
    let pod = set_crashing(&env, "agent", d, true).await?;
    reboot(&env, "agent", a).await?;
    says(&plan, &["1 of 2 nodes done", &format!("{b}: PDB"), &pod]).await?;
    ensure_order(&plan, &all, &[&[a]])?;
    set_crashing(&env, "agent", d, false).await?;

    // A DaemonSet that no longer wants the node is not awaited.
    boot(&env, b).await?;
    shows_reason(&plan, b, "AwaitingNodePods").await?;
    for node in all.iter().filter(|node| *node != b) {
        label(&env, node, "ingress", Some("true")).await?;
    }
    let narrowed =
        Patch::Merge(json!({"spec": {"template": {"spec": {"nodeSelector": {"ingress": "true"}}}}}));
    Api::<DaemonSet>::namespaced(env.client(), &env.name)
        .patch("agent", &PatchParams::default(), &narrowed)
        .await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_order(&plan, &all, &[&[a], &[b]])
}

/// The canary's pod crashes during the soak: the others start only when it has been Ready for the whole time.
async fn others_wait_until_the_canary_has_stayed_well(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b", "c"]).await?;
    let [a, b, c] = &all;
    let pace = json!({"maxConcurrentNodes": 3, "canary": {"nodes": 1, "soak": "1h"}});
    let plan = env.plan("plan", maintaining(&all, "Release", &json!({"pace": pace}))).await?;
    env.node_in_maintenance(a).await?;
    env.annotate_node(a, names::RELEASE, Some(&plan.name)).await?;
    says(&plan, &["why no other node starts: waits for the canary", "it is observed until"]).await?;
    // A crashing pod would have to stay up for ten minutes afterwards.
    let (testbed, taint) = (&env.installation.testbed, "node.cilium.io/agent-not-ready");
    testbed.kubectl(&["taint", "node", a, &format!("{taint}:NoSchedule")]).await?;
    says(&plan, &["waits for the canary", taint]).await?;
    apply_change(&plan, json!({"pace": {"canary": {"soak": "3s"}}})).await?;
    let repaired = Timestamp::now();
    testbed.kubectl(&["taint", "node", a, &format!("{taint}-")]).await?;
    let started = plan.starts_maintenance(b, TIMEOUT).await?.started_at.context("no start")?.0;
    ensure!(
        started.duration_since(repaired).as_secs() >= 3,
        "repaired at {repaired}, and {b} started at {started}"
    );
    ensure_order(&plan, &all, &[&[a], &[b, c]])?;
    plan.delete().await
}

/// A replacement is Ready and not available yet: the next node waits.
async fn next_node_waits_for_min_ready_seconds(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 110).await?;
    env.namespace.deployment("web", 1, &Template::new()).await?;
    env.namespace.all_ready("web", 1).await?;
    let deployments = Api::<Deployment>::namespaced(env.client(), &env.name);
    let available_after = |seconds: u32| Patch::Merge(json!({"spec": {"minReadySeconds": seconds}}));
    deployments.patch("web", &PatchParams::default(), &available_after(300)).await?;
    let [b, _] = env.nodes(["b", "spare"], 110).await?;
    let plan = env.plan("plan", over(&[a, b.clone()], "15m", "KeepCordoned")).await?;
    says(&plan, &["available after 300 s (minReadySeconds)"]).await?;
    deployments.patch("web", &PatchParams::default(), &available_after(6)).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    let [began, started] =
        [&status.started_at, &report(&status, &b)?.started_at].map(|time| time.as_ref().map(|time| time.0));
    let waited = started.zip(began).map(|(started, began)| started.duration_since(began).as_secs());
    ensure!(waited >= Some(6), "{b} started after {waited:?} s");
    Ok(())
}

/// An evicted pod fits only the node whose DaemonSet pod is not Ready: the node is uncordoned, and keeps its slot.
async fn node_pod_gets_the_evicted_pod_that_it_needs(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let [a, b] = &all;
    env.namespace.deployment("dns", 1, &Template::new().only_on(&[a])).await?;
    env.namespace.all_ready("dns", 1).await?;
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({}))).await?;
    boot(&env, a).await?;
    set_crashing(&env, "agent", a, true).await?;
    env.namespace.all_ready("dns", 1).await?;
    env.node_has_conditions(a, &["MaintenanceInProgress"]).await?;
    let node = Api::<Node>::all(env.client()).get(a).await?;
    ensure!(!cordoned(&node) && !node.labels().contains_key(names::STATE), "{:?}", node.metadata);
    let phase = plan.statuses().last().and_then(|status| Some(report(status, a).ok()?.phase));
    ensure!(phase == Some(NodePhase::Maintenance), "{a} is {phase:?}");
    set_crashing(&env, "agent", a, false).await?;
    env.node_in_maintenance(b).await?;
    ensure_order(&plan, &all, &[&[a], &[b]])?;
    reboot(&env, "agent", b).await?;
    plan.delete().await
}
