//! Limits for all plans together, and pods that tolerate a cordon.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use drainplan_model::api::{NodePhase, NodeReason, PlanPhase};
use harness::{CaseEnv, Check, Template, cordoned, uid};
use serde_json::json;

use super::case::{Case, own, shared};
use super::support::{TIMEOUT, blocked_plan, idles, over, report, waiting};

pub fn cases() -> Vec<Case> {
    vec![
        // The limit also counts the nodes that earlier cases have left cordoned.
        own!(max_cordoned_nodes_limits_all_plans),
        shared!(leaves_a_pod_that_would_return),
    ]
}

/// `--max-cordoned-nodes` 2 with two plans of two nodes each: at most two nodes are cordoned, and the second plan says what it waits for.
async fn max_cordoned_nodes_limits_all_plans(env: CaseEnv) -> Result<()> {
    const LIMIT: usize = 2;
    let nodes = env.nodes(["a", "b", "c", "d"], 2).await?;
    let mut uids = Vec::new();
    for app in ["web", "api"] {
        env.namespace.budget(app, &[app], json!({"maxUnavailable": 2})).await?;
        env.namespace
            .deployment(app, 4, &Template::new().sim("ready-after", "1s").sim("terminate", "never"))
            .await?;
        uids.extend(env.namespace.all_ready(app, 4).await?.iter().map(uid));
        env.namespace.budget_allows(app, 4, 2).await?;
    }
    env.nodes(["spare"], 110).await?;
    env.installation.kill_controller().await?;
    let limited = env.installation.controller.with(&["--max-cordoned-nodes", &LIMIT.to_string()])?;
    limited.start().await?;
    let watched = env.record_nodes().await?;

    let [a, b, c, d] = nodes.clone();
    let mut both = Vec::new();
    for (name, nodes) in [("one", [a, b]), ("two", [c, d])] {
        let mut spec = over(&nodes, "15m", "Uncordon");
        spec["pace"] = json!({"maxConcurrentNodes": "100%"});
        let plan = env.plan(name, spec).await?;
        if both.is_empty() {
            for node in &nodes {
                env.node_is_cordoned(node).await?;
            }
        }
        both.push(plan);
    }
    let expected = format!("allows {LIMIT} (maxCordonedNodes)");
    let two = &both[1];
    two.until("waits for its turn", TIMEOUT, |status| {
        let message = &status.conditions.iter().map(|it| it.message.as_str()).collect::<Vec<_>>().join("; ");
        let pending = status.node_counts.as_ref().map_or(0, |counts| counts.pending);
        if pending > 0 && message.contains(&expected) {
            Check::Found(())
        } else if status.finished_at.is_some() {
            Check::Never(format!("it has ended: {message}"))
        } else {
            Check::NotYet(message.clone())
        }
    })
    .await?;
    for plan in &both {
        env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    }
    let mut most = 0;
    watched.with(|record| {
        record.replay(watched.listed(), |all, _| {
            let held = nodes.iter().filter(|name| all.get(*name).is_some_and(|node| cordoned(node)));
            most = most.max(held.count());
        });
    });
    ensure!(most == LIMIT, "{most} of the nodes were cordoned together");
    let refused = env.evictions()?.iter().filter(|eviction| eviction.code != 201).count();
    let accepted = env.accepted()?;
    ensure!(refused == 0 && uids.iter().all(|uid| accepted.contains(uid)), "{refused} were refused");
    for node in &nodes {
        env.node_becomes(node, false, &[]).await?;
    }
    limited.terminate()?;
    let ended = limited.ends(TIMEOUT).await?;
    ensure!(ended.success(), "the controller ended with {ended}");
    Ok(())
}

/// A pod tolerates the cordon and fits on no other node: ReturnsToNode, the node is not touched, and the plan fails at its timeout.
async fn leaves_a_pod_that_would_return(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 3).await?;
    let bound = Template::new().only_on(&[&node]).tolerates("node.kubernetes.io/unschedulable");
    env.namespace.deployment("agent", 1, &bound).await?;
    env.namespace.deployment("web", 1, &Template::new().only_on(&[&node])).await?;
    let agent = env.namespace.all_ready("agent", 1).await?;
    env.namespace.all_ready("web", 1).await?;
    env.nodes(["spare"], 110).await?;
    let watched = env.record_nodes().await?;

    let plan = blocked_plan(&env, "plan", over(std::slice::from_ref(&node), "15m", "Uncordon")).await?;
    plan.times_out_after("node", idles(&plan)).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    env.ensure_untouched(&watched, &node)?;
    let of_node = report(&status, &node)?;
    ensure!(of_node.phase == NodePhase::Failed, "{node} is {:?}", of_node.phase);
    ensure!(of_node.reason.as_deref() == Some(NodeReason::Blocked.as_str()), "{:?}", of_node.reason);
    let name = agent.iter().map(kube::ResourceExt::name_any).collect::<String>();
    env.says_for_next_plan("ReturnsToNode/NeverClears", waiting(of_node, &name)?)?;
    env.explains("ReturnsToNode/NeverClears", &env.name, &name).await?;
    let reasons: BTreeMap<&str, &str> =
        of_node.waiting.iter().map(|pod| (pod.pod.as_str(), pod.reason.as_str())).collect();
    ensure!(reasons.len() == 1, "others wait too: {reasons:?}");
    Ok(())
}
