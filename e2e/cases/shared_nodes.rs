//! Plans and commands that want the same node. The field managers here are those of a real API server.

use anyhow::{Result, ensure};
use drainplan_model::api::{NeedState, PlanPhase, names};
use harness::nodes::{DEADLOCK, report_deadlock};
use harness::{CaseEnv, PlanRun};
use serde_json::{Value, json};

use super::case::{Case, alone, own, shared};
use super::fleet::{boot, label, maintaining};
use super::metrics::{scrape, value};
use super::new_plans::answers;
use super::support::{TIMEOUT, says};

pub fn cases() -> Vec<Case> {
    vec![
        own!(nobody_else_uncordons_a_sick_node),
        alone!(only_a_retry_lifts_a_stop),
        shared!(the_cordon_of_a_command_ends_by_name),
    ]
}

/// A reboot plan and `drain --uncordon` leave a node cordoned that a standing plan keeps out. `status` and the metric say why, also without
/// the plan.
async fn nobody_else_uncordons_a_sick_node(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 10).await?;
    let [a] = &nodes;
    report_deadlock(env.client(), a, true).await?;
    let keeps_out = json!({"repeat": "WhenNeeded", "nodes": {"names": nodes, "when": [{"condition": DEADLOCK, "for": "0s"}]},
        "afterDrain": {"then": "KeepCordoned"}});
    let sick = env.plan("sick", keeps_out).await?;
    let kept = [format!("{}={}", names::KEPT_CORDONED, sick.name)];
    env.node_becomes(a, true, &kept).await?;

    let reboots = env.plan("reboots", maintaining(&nodes, "Reboot", &json!({}))).await?;
    boot(&env, a).await?;
    reboots.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(a, true, &kept).await?;
    answers(&env, &format!("drain {a} --uncordon"), 0, &[DEADLOCK, "and stays so"]).await?;
    env.node_becomes(a, true, &kept).await?;
    sick.lists_needs(&[(a, NeedState::KeptOut)], TIMEOUT).await?;

    sick.delete().await?;
    sick.gone(TIMEOUT).await?;
    answers(&env, "status", 0, &["KeptOut", DEADLOCK, &format!("kubectl uncordon {a}")]).await?;
    let series = format!("drainplan_node_cordoned{{node=\"{a}\",reason=\"KeptOut\",plan=\"{}\"}}", sick.name);
    scrape(&env, &series, |text| value(text, &series).is_some()).await?;
    env.set_cordon(a, false).await?;
    scrape(&env, "the series ends", |text| value(text, &series).is_none()).await?;
    env.node_becomes(a, false, &[]).await
}

async fn set_network_unavailable(env: &CaseEnv, node: &str, status: &str) -> Result<()> {
    let patch =
        json!({"status": {"conditions": [{"type": "NetworkUnavailable", "status": status}]}}).to_string();
    env.installation
        .testbed
        .kubectl(&["patch", "node", node, "--subresource=status", "--patch", &patch])
        .await
        .map(drop)
}

/// A node comes back with `NetworkUnavailable`. Another plan and `drain` do not lift its cordon, and `retry` does. The other plan has booted
/// the node and may have undone the update, so the next node waits for `resume --accept`.
async fn only_a_retry_lifts_a_stop(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 10).await?;
    let [a, b] = &nodes;
    for node in &nodes {
        label(&env, node, "due", Some(node)).await?;
    }
    let standing = json!({"repeat": "WhenNeeded", "nodes": {"when": [{"label": "due"}]}});
    let update = env.plan("update", maintaining(&nodes, "Reboot", &standing)).await?;
    env.node_in_maintenance(a).await?;
    set_network_unavailable(&env, a, "True").await?;
    boot(&env, a).await?;
    update.times_out_after("maintenance", says(&update, &["the condition NetworkUnavailable"])).await?;
    let left = [format!("{}={}", names::LEFT_CORDONED, update.name)];
    env.node_becomes(a, true, &left).await?;

    set_network_unavailable(&env, a, "False").await?;
    let by_labels =
        json!({"nodes": {"names": null, "selector": {"matchLabels": {"due": a}}, "whenCordoned": "Drain"}});
    let other = env.plan("other", maintaining(&nodes, "Reboot", &by_labels)).await?;
    boot(&env, a).await?;
    other.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(a, true, &left).await?;
    answers(&env, &format!("drain {a} --uncordon"), 0, &["and stays so"]).await?;
    env.node_becomes(a, true, &left).await?;
    env.node_becomes(b, false, &[]).await?;

    label(&env, a, "due", None).await?;
    let retry = env.named("retry");
    answers(&env, &format!("retry {} --name {retry} --set timeouts.maintenance=10m", update.name), 0, &[])
        .await?;
    boot(&env, a).await?;
    PlanRun::watch(env.client(), &retry).await?.ends(PlanPhase::Completed, TIMEOUT).await?;
    let marks = format!("{}={},{}", names::MARKS, names::SCALE_DOWN_DISABLED, names::DO_NOT_DISRUPT);
    env.node_becomes(a, false, &[marks]).await?;
    says(&update, &["may have undone the update"]).await?;
    env.node_becomes(b, false, &[]).await?;
    answers(&env, &format!("resume {} --accept --yes", update.name), 0, &["Accepted 1 node"]).await?;
    update.starts_maintenance(b, TIMEOUT).await.map(drop)
}

/// `drain --uncordon` lifts the cordon of an earlier `drain` if it names the node, and not by a selector.
async fn the_cordon_of_a_command_ends_by_name(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    label(&env, &a, "only", Some(&a)).await?;
    answers(&env, &format!("drain {a} --ignore-daemonsets"), 0, &[]).await?;
    answers(&env, &format!("drain -l only={a} --ignore-daemonsets --uncordon"), 0, &["and stays so"]).await?;
    env.node_becomes(&a, true, &[]).await?;
    let output =
        super::drain_command::run(&env, &["drain", &a, "--ignore-daemonsets", "--uncordon", "-o", "json"])
            .await?;
    let report: Value = serde_json::from_slice(&output.stdout)?;
    ensure!(report["nodes"][0]["cordoned"] == false, "{report}");
    env.node_becomes(&a, false, &[]).await
}
