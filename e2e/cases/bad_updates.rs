//! The commands of the guide "A bad update".

use anyhow::{Result, ensure};
use drainplan_model::api::{DrainPlanStatus, PlanPhase, names};
use harness::{CaseEnv, PlanRun, cordoned, nodes};
use serde_json::json;

use super::case::{Case, alone, own, shared};
use super::fleet::{boot, label, maintaining, reboot, set_crashing, with_agents};
use super::new_plans::answers;
use super::paste::paste;
use super::support::{TIMEOUT, apply_change, says};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(a_rollback_returns_one_node_until_a_person_accepts),
        // Its taint would tell the previews of other cases of an autoscaler.
        alone!(two_lost_nodes_stop_the_plan_until_a_person_accepts),
        // The size of the cluster decides how many nodes are cordoned, and `status` also sees the nodes that earlier cases have left.
        own!(one_retry_ends_the_stop_after_a_power_cut),
        shared!(retry_names_the_plan_in_which_the_node_has_failed),
        // A dead node would hold the plans of other cases.
        alone!(retry_waits_until_a_dead_node_is_repaired),
    ]
}

/// Lets nodes with the kernel 6.1 need a reboot, and creates a standing plan for them.
async fn patch_day(env: &CaseEnv, all: &[String]) -> Result<PlanRun> {
    for node in all {
        nodes::tells(env.client(), node, json!({"kernelVersion": "6.1"})).await?;
        env.annotate_node(node, names::REBOOT_AGENT, Some("")).await?;
        label(env, node, names::REBOOT_REQUIRED, Some("true")).await?;
    }
    let standing = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": names::REBOOT_REQUIRED}]}});
    env.plan("weekly", maintaining(all, "Reboot", &standing)).await
}

/// After a boot into the old kernel, the printed `retry` uncordons the node. The next node waits for `resume --accept`.
async fn a_rollback_returns_one_node_until_a_person_accepts(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let [a, b] = &all;
    let plan = patch_day(&env, &all).await?;
    let name = &plan.name;
    env.node_in_maintenance(a).await?;
    let pod = set_crashing(&env, "agent", a, true).await?;
    nodes::tells(env.client(), a, json!({"bootID": "second", "kernelVersion": "6.2"})).await?;
    plan.times_out_after("maintenance", says(&plan, &["is unhealthy", &pod])).await?;
    says(&plan, &["ends by itself"]).await?;
    answers(&env, &format!("status {name}"), 3, &["kernel 6.2 (before: 6.1)"]).await?;
    let row = env.installation.testbed.kubectl(&["get", "drainplan", name, "--no-headers"]).await?;
    ensure!(row.split_whitespace().nth(1) == Some("Stalled") && row.contains("NodeFailed"), "{row}");

    nodes::tells(env.client(), a, json!({"bootID": "third", "kernelVersion": "6.1"})).await?;
    set_crashing(&env, "agent", a, false).await?;
    plan.shows("a healthy node that needs a person", TIMEOUT, |status| {
        status.stopped_by.iter().any(|node| node.ends_by == "Retry" && node.problem.is_none())
    })
    .await?;
    paste(&env, &plan, "retry").await?;
    let retry = format!("{name}-run-1-retry");
    PlanRun::watch(env.client(), &retry).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_until(a, "it is uncordoned", |node| !cordoned(node)).await?;
    says(&plan, &["other nodes may still get kernel 6.2"]).await?;
    apply_change(&plan, json!({"timeouts": {"maintenance": "10m"}})).await?;

    let accept = format!("resume {name} --accept");
    answers(&env, &format!("status {name}"), 3, &[&accept]).await?;
    answers(&env, &format!("retry {name} --unstarted"), 1, &[&accept]).await?;
    answers(&env, &accept, 1, &["add --yes"]).await?;
    env.node_until(b, "it still waits", |node| !cordoned(node)).await?;
    answers(&env, &format!("{accept} --yes"), 0, &["back on its earlier version", "Accepted 1 node"]).await?;
    env.node_in_maintenance(b).await?;
    end(&env, &plan, b).await
}

/// The first unhealthy node that is deleted is a warning, and the second one stops the plan.
async fn two_lost_nodes_stop_the_plan_until_a_person_accepts(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b", "c"]).await?;
    let [a, b, c] = &all;
    let plan = patch_day(&env, &all).await?;
    for node in [a, b] {
        boot(&env, node).await?;
        env.installation
            .testbed
            .kubectl(&["taint", "node", node, "karpenter.sh/disrupted:NoSchedule"])
            .await?;
        plan.shows("the announced removal", TIMEOUT, |status| {
            status
                .nodes
                .iter()
                .any(|it| it.name == *node && it.maintenance.iter().any(|it| it.removal_announced))
        })
        .await?;
        env.delete_node(node).await?;
    }
    plan.shows("the stop", TIMEOUT, |status| status.stalled_reason() == Some("NodeNotBack")).await?;
    env.node_until(c, "it still waits", |node| !cordoned(node)).await?;
    let said = paste(&env, &plan, "--accept").await?;
    ensure!(said.contains("it was deleted"), "{said}");
    env.node_in_maintenance(c).await?;
    end(&env, &plan, c).await
}

/// Two watched nodes are unhealthy and boot again. One `retry` returns both without a drain. When the plan is deleted and a node needs a
/// reboot, `status` exits with 3.
async fn one_retry_ends_the_stop_after_a_power_cut(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let plan = patch_day(&env, &all).await?;
    for node in &all {
        reboot(&env, "agent", node).await?;
    }
    plan.shows("the end of the run", TIMEOUT, DrainPlanStatus::run_has_ended).await?;
    for node in &all {
        set_crashing(&env, "agent", node, true).await?;
    }
    plan.shows("two unhealthy nodes", TIMEOUT, |status| status.notes.worse_nodes.len() == 2).await?;
    for node in &all {
        nodes::tells(env.client(), node, json!({"bootID": "after the power cut"})).await?;
        set_crashing(&env, "agent", node, false).await?;
    }
    plan.shows("a healthy node that needs a person", TIMEOUT, |status| {
        status.stopped_by.iter().any(|node| node.ends_by == "Retry" && node.problem.is_none())
    })
    .await?;

    let name = &plan.name;
    answers(&env, &format!("retry {name}"), 0, &["retrying 2 nodes"]).await?;
    let retry = PlanRun::watch(env.client(), &format!("{name}-run-1-retry")).await?;
    let status = retry.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.nodes.iter().all(|node| node.started_at.is_none()), "a node was drained: {status:#?}");
    plan.shows("the end of the stop", TIMEOUT, |status| {
        status.stopped_by.is_empty() && status.notes.worse_nodes.len() < 2
    })
    .await?;
    for node in &all {
        env.node_until(node, "it is in service", |node| !cordoned(node)).await?;
    }

    plan.delete().await?;
    plan.gone(TIMEOUT).await?;
    label(&env, &all[0], names::REBOOT_REQUIRED, Some("true")).await?;
    answers(&env, "status", 3, &["1 node needs a reboot", "no repeating plan for reboots exists"])
        .await
        .map(drop)
}

/// A reboot by hand fails, and stalls the standing plan. `kubectl get`, `status`, `nodes` and `retry` all call that plan stalled.
async fn retry_names_the_plan_in_which_the_node_has_failed(env: CaseEnv) -> Result<()> {
    let all = with_agents(&env, ["a", "b"]).await?;
    let [a, b] = &all;
    let by_hand = env.plan("by-hand", maintaining(&all[..1], "Reboot", &json!({}))).await?;
    env.node_in_maintenance(a).await?;
    let pod = set_crashing(&env, "agent", a, true).await?;
    boot(&env, a).await?;
    by_hand.times_out_after("maintenance", says(&by_hand, &["is unhealthy", &pod])).await?;
    by_hand.ends(PlanPhase::Failed, TIMEOUT).await?;

    let weekly = patch_day(&env, &all).await?;
    let name = &weekly.name;
    weekly.shows("the stall", TIMEOUT, |status| status.stalled_reason() == Some("NodeNotBack")).await?;
    let row = env.installation.testbed.kubectl(&["get", "drainplan", name, "--no-headers"]).await?;
    ensure!(row.split_whitespace().nth(1) == Some("Stalled"), "{row}");
    let stalled = format!("{name} is stalled");
    answers(&env, &format!("status {name}"), 3, &[&stalled]).await?;
    answers(&env, &format!("nodes {b}"), 0, &[&stalled]).await?;
    let retry = format!("kubectl drainplan retry {}", by_hand.name);
    answers(&env, &format!("retry {name}"), 1, &[&stalled, &retry]).await?;
    weekly.delete().await
}

/// A node does not return from its reboot. `retry` creates no plan that would fail at once, and other commands point to `status`.
async fn retry_waits_until_a_dead_node_is_repaired(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 10).await?;
    let [a] = &all;
    let plan = patch_day(&env, &all).await?;
    let name = &plan.name;
    env.node_in_maintenance(a).await?;
    env.installation.testbed.kubelet(a, "not-ready").await?;
    plan.times_out_after("maintenance", says(&plan, &["not Ready"])).await?;
    plan.shows("the stall", TIMEOUT, |status| status.stalled_reason() == Some("NodeNotBack")).await?;

    let status = format!("kubectl drainplan status {name}");
    answers(&env, &format!("retry drainplan/{name}"), 1, &["would fail at once", &status]).await?;
    let open = r#"--set windows=[{"schedule":"@hourly","duration":"1h"}]"#;
    answers(&env, &format!("retry {name} {open}"), 1, &["would fail at once"]).await?;
    answers(&env, &format!("forecast {name}"), 3, &["will not end by itself", "retry it"]).await?;
    for command in ["explain", "nodes"] {
        answers(&env, &format!("{command} {name}"), 1, &[&status]).await?;
    }
    env.installation.testbed.kubelet(a, "alive").await?;
    plan.shows("a healthy node", TIMEOUT, |status| status.stopped_by.iter().all(|it| it.problem.is_none()))
        .await?;
    answers(&env, &format!("retry {name} --dry-run"), 0, &["retrying 1 node"]).await?;
    plan.delete().await?;
    env.set_cordon(a, false).await
}

/// Deletes the plan, and lets the last node reboot, because its request outlives the plan.
async fn end(env: &CaseEnv, plan: &PlanRun, last: &str) -> Result<()> {
    plan.delete().await?;
    reboot(env, "agent", last).await
}
