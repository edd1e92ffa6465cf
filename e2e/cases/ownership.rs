//! Claims on nodes, and when a plan uncordons them.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, NodeReason, PlanPhase, names};
use harness::{CaseEnv, Check, PlanRun, Request, Template};
use serde_json::json;
use tokio::time::sleep;

use super::case::{Case, shared};
use super::support::{TIMEOUT, apply_change, over, report};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(uncordons_nodes_of_a_deleted_plan),
        shared!(manual_uncordon_cancels_a_node),
        shared!(skips_a_deleted_node),
        shared!(second_plan_waits_for_the_node),
    ]
}

/// Creates three replicas on one node. Their replacements on the spare node are held.
async fn slow_service(env: &CaseEnv, app: &str, node: &str) -> Result<()> {
    let nodes = [node, &env.named("spare")];
    let template = Template::new().held().only_on(&nodes);
    env.namespace.budget(app, &[app], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment(app, 3, &template).await?;
    env.namespace.releasing(env.namespace.all_ready(app, 3)).await?;
    env.namespace.budget_allows(app, 3, 1).await
}

/// Waits until the plan has evicted a pod of the node while another one waits.
async fn in_the_middle(plan: &PlanRun, node: &str) -> Result<()> {
    plan.shows_waiting("its first pod evicted", TIMEOUT, |it, _| {
        it.name == node && it.phase == NodePhase::Draining && it.pods_evicted > 0
    })
    .await?;
    Ok(())
}

fn ensure_ended(status: &DrainPlanStatus, node: &str, phase: NodePhase, reason: NodeReason) -> Result<()> {
    let report = report(status, node)?;
    ensure!(
        report.phase == phase && report.reason.as_deref() == Some(reason.as_str()),
        "node {node} is {:?}, {:?}",
        report.phase,
        report.reason
    );
    Ok(())
}

/// A plan is deleted during a drain: its node is uncordoned. A node that an administrator had cordoned stays cordoned.
async fn uncordons_nodes_of_a_deleted_plan(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    slow_service(&env, "one", a).await?;
    slow_service(&env, "two", b).await?;
    env.nodes(["spare"], 110).await?;
    // An administrator cordoned the second node before.
    env.set_cordon(b, true).await?;
    let first = env.plan("first", over(std::slice::from_ref(a), "15m", "KeepCordoned")).await?;
    let second = env.plan("second", over(std::slice::from_ref(b), "15m", "Uncordon")).await?;
    for (plan, node) in [(&first, a), (&second, b)] {
        in_the_middle(plan, node).await?;
        plan.delete().await?;
    }
    for plan in [&first, &second] {
        plan.gone(TIMEOUT).await?;
    }
    env.node_becomes(a, false, &[]).await?;
    env.node_becomes(b, true, &[]).await?;
    for (node, app) in [(a, "one-"), (b, "two-")] {
        let given_back = env.audit().node_writes(node)?.into_iter().rfind(Request::is_from_controller);
        let given_back = given_back.context("the node was never written to")?.received;
        let evictions = env.evictions()?;
        let of_app: Vec<_> = evictions.iter().filter(|eviction| eviction.name.starts_with(app)).collect();
        ensure!(!of_app.is_empty() && of_app.len() < 3, "{} evictions of {app}", of_app.len());
        ensure!(
            of_app.iter().all(|it| it.received < given_back),
            "an eviction came after the node was uncordoned"
        );
    }
    Ok(())
}

/// An administrator uncordons a node during its drain: the node counts as failed, and no more pods are evicted.
async fn manual_uncordon_cancels_a_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [node] = &nodes;
    slow_service(&env, "web", node).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    in_the_middle(&plan, node).await?;
    env.set_cordon(node, false).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    ensure_ended(&status, node, NodePhase::Failed, NodeReason::UncordonedByHand)?;
    env.node_becomes(node, false, &[]).await?;
    ensure!(env.accepted()?.len() < 3, "evictions continued: {:#?}", env.evictions()?);
    Ok(())
}

/// A node is deleted during its drain: it is Skipped, and the next node is drained.
async fn skips_a_deleted_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 110).await?;
    let [a, b] = &nodes;
    slow_service(&env, "one", a).await?;
    env.namespace.deployment("two", 1, &Template::new().only_on(&[b, &env.named("spare")])).await?;
    env.namespace.all_ready("two", 1).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    in_the_middle(&plan, a).await?;
    env.delete_node(a).await?;
    // The slot of the deleted node is free, so the next node is drained.
    let status = env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    ensure_ended(&status, a, NodePhase::Skipped, NodeReason::NodeGone)?;
    ensure!(report(&status, b)?.phase == NodePhase::Done, "node {b} is {:?}", report(&status, b)?.phase);
    let kept = format!("{}={}", names::KEPT_CORDONED, plan.name);
    env.node_becomes(b, true, &[kept]).await
}

/// Two plans select a node: the second one waits, longer than its own timeouts.node, and names the first. Only one claim exists at a time.
async fn second_plan_waits_for_the_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 110).await?;
    let [node] = &nodes;
    slow_service(&env, "web", node).await?;
    env.nodes(["spare"], 110).await?;
    let first = env.plan("first", over(&nodes, "15m", "Uncordon")).await?;
    first.drains(node, TIMEOUT).await?;
    let second = env.plan("second", over(&nodes, "15m", "Uncordon")).await?;
    let waits = second.until("says whom it waits for", TIMEOUT, |status| {
        let said = status.conditions.iter().any(|condition| condition.message.contains(&first.name))
            && status.nodes.iter().any(|it| {
                it.phase == NodePhase::Pending
                    && it.reason.as_deref() == Some(NodeReason::ClaimedByOther.as_str())
                    && it.message.as_deref().is_some_and(|message| message.contains(&first.name))
            });
        if said { Check::Found(()) } else { Check::NotYet(format!("{:?}", status.conditions)) }
    });
    waits.await?;
    // It waits for longer than its timeout. Then it gets time for its own drain.
    apply_change(&second, json!({"timeouts": {"node": "1s"}})).await?;
    sleep(Duration::from_secs(2)).await;
    apply_change(&second, json!({"timeouts": {"node": "15m"}})).await?;
    env.namespace.releasing(first.ends(PlanPhase::Completed, TIMEOUT)).await?;
    second.ends(PlanPhase::Completed, TIMEOUT).await?;
    let idled = second.statuses().iter().any(|status| status.idle_since.is_some());
    ensure!(!idled, "it idled while another plan was working on its node");
    env.node_becomes(node, false, &[]).await?;
    ensure!(env.accepted()?.len() == 3, "evictions: {:#?}", env.evictions()?);

    // Each claim was set after the one before was removed.
    let mut held_by = None;
    for write in
        env.audit().node_writes(node)?.iter().filter(|write| write.is_from_controller() && write.code == 200)
    {
        let ops = write.body.as_array().cloned().unwrap_or_default();
        for op in ops.iter().filter(|op| op["path"] == "/metadata/annotations/drainplan.dev~1plan") {
            let claim = op["value"].as_str().map(ToOwned::to_owned);
            ensure!(
                held_by.is_none() != claim.is_none(),
                "{claim:?} came while the node was held by {held_by:?}"
            );
            held_by = claim;
        }
    }
    ensure!(held_by.is_none(), "the node is still held by {held_by:?}");
    Ok(())
}
