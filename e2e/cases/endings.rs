//! How nodes and plans end.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{NodePhase, NodeReason, PlanPhase, condition};
use harness::{CaseEnv, Check, Template};
use serde_json::json;

use super::case::{Case, shared};
use super::support::{TIMEOUT, apply_change, over, report};

pub fn cases() -> Vec<Case> {
    vec![shared!(other_nodes_are_drained_beside_a_stuck_one), shared!(evicts_nothing_while_suspended)]
}

/// One of four nodes cannot be drained: the others are done, and the plan fails with a list.
async fn other_nodes_are_drained_beside_a_stuck_one(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c", "d"], 110).await?;
    let stuck = env.named("b");
    for (index, node) in nodes.iter().enumerate() {
        let mut template = Template::new().only_on(&[node, &env.named("spare")]);
        if *node == stuck {
            template = template.sim("terminate", "never");
        }
        env.namespace.deployment(&format!("app-{index}"), 2, &template).await?;
    }
    for index in 0..nodes.len() {
        env.namespace.all_ready(&format!("app-{index}"), 2).await?;
    }
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    // The next node must not start with the short timeout.
    let is_stuck = async {
        plan.shows_waiting("the stuck node", TIMEOUT, |it, _| it.name == stuck && it.pods_evicted == 2)
            .await?;
        apply_change(&plan, json!({"pace": {"soak": "1h"}})).await
    };
    plan.times_out_after("node", is_stuck).await?;
    plan.shows("a failed node", TIMEOUT, |status| {
        report(status, &stuck).is_ok_and(|node| node.phase == NodePhase::Failed)
    })
    .await?;
    plan.change(json!({"pace": {"soak": null}, "timeouts": {"node": "15m"}})).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    for node in &nodes {
        let report = report(&status, node)?;
        let expected = if *node == stuck { NodePhase::Failed } else { NodePhase::Done };
        ensure!(report.phase == expected, "node {node} is {:?}", report.phase);
        env.node_becomes(node, false, &[]).await?;
    }
    let failed = report(&status, &stuck)?;
    ensure!(failed.reason.as_deref() == Some(NodeReason::TimedOut.as_str()), "it is {:?}", failed.reason);
    ensure!(status.progress.as_deref() == Some("3/4"), "progress {:?}", status.progress);
    let list = status.conditions.iter().find(|it| it.type_ == condition::STALLED).context("not Stalled")?;
    let named: BTreeSet<&String> = nodes.iter().filter(|node| list.message.contains(*node)).collect();
    ensure!(list.reason == "Failed" && named.iter().eq([&&stuck]), "the list is: {}", list.message);
    Ok(())
}

/// A suspended plan evicts no pod, although the budget allows it.
async fn evicts_nothing_while_suspended(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 3).await?;
    let [node] = &nodes;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 3, &Template::new().sim("ready-after", "1s").held()).await?;
    env.namespace.releasing(env.namespace.all_ready("web", 3)).await?;
    env.namespace.budget_allows("web", 3, 1).await?;
    env.nodes(["spare"], 110).await?;

    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.shows_waiting("its first pod evicted", TIMEOUT, |it, _| it.pods_evicted > 0).await?;
    plan.change(json!({"suspend": true})).await?;
    plan.until("is suspended", TIMEOUT, |status| match status.phase {
        Some(PlanPhase::Suspended) => Check::Found(()),
        phase => Check::NotYet(format!("{phase:?}")),
    })
    .await?;
    let before = env.evictions()?.len();
    ensure!(before < 3, "all pods were evicted before it was suspended");
    // The budget allows an eviction again. A new status proves that a decision was made with it.
    env.namespace.releasing(env.namespace.budget_allows("web", 3, 1)).await?;
    apply_change(&plan, json!({"timeouts": {"node": "20m"}})).await?;
    ensure!(env.evictions()?.len() == before, "evicted while suspended: {:#?}", env.evictions()?);
    env.node_is_cordoned(node).await?;

    plan.change(json!({"suspend": false})).await?;
    plan.until("counts timeouts.node from the end of the pause", TIMEOUT, |status| {
        let time = status.nodes.first().and_then(|node| {
            let resumed_at = node.maintenance.as_ref()?.resumed_at.as_ref()?;
            Some(node.deadline.as_ref()?.0.duration_since(resumed_at.0).as_secs())
        });
        if time == Some(20 * 60) { Check::Found(()) } else { Check::NotYet(format!("{:?}", status.nodes)) }
    })
    .await?;
    let status = env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    ensure!(report(&status, node)?.phase == NodePhase::Done);
    ensure!(env.accepted()?.len() == 3 && env.evictions()?.len() == 3, "evictions: {:#?}", env.evictions()?);
    env.node_becomes(node, false, &[]).await
}
