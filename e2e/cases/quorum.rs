//! The members of the control plane. Their roles count in the whole cluster, so each case has its own.

use anyhow::{Result, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, Installation, PlanRun, Template};
use serde_json::json;

use super::case::{Case, own};
use super::drain_command::run;
use super::fleet::{
    at_once, boot, ensure_order, label, maintaining, make_members, reboot, set_crashing, shows_reason,
};
use super::support::{TIMEOUT, says};

pub fn cases() -> Vec<Case> {
    vec![
        own!(member_is_back_only_with_its_etcd_pod),
        own!(etcd_nodes_go_one_at_a_time),
        own!(upgrade_takes_the_control_plane_first),
        own!(only_control_plane_node_is_rebooted_on_request),
        Case { options: &["--store", "kine"], ..own!(a_single_server_reboots_with_its_store) },
    ]
}

/// A control-plane node is Ready before its static pod: no other of five members is started.
async fn member_is_back_only_with_its_etcd_pod(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a", "b", "c", "d", "e"], 110).await?;
    let [a, b, ..] = &all;
    make_members(&env, &all, "control-plane").await?;
    let plan = env.plan("plan", maintaining(&all, "Reboot", &at_once("100%"))).await?;
    boot(&env, a).await?;
    let pod = set_crashing(&env, "etcd", a, true).await?;
    says(&plan, &[&format!("{pod} is not Ready"), &format!("control-plane node {a} is in progress")]).await?;
    ensure_order(&plan, &all, &[&[a]])?;
    set_crashing(&env, "etcd", a, false).await?;
    env.node_in_maintenance(b).await?;
    ensure_order(&plan, &all, &[&[a], &[b]])
}

/// Three nodes have only the role etcd, and half of the plan may go at once: one of them at a time.
async fn etcd_nodes_go_one_at_a_time(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["etcd-a", "etcd-b", "etcd-c", "worker-a", "worker-b", "worker-c"], 110).await?;
    let [a, b, c, workers @ ..] = &all;
    for node in [a, b, c] {
        label(&env, node, "node-role.kubernetes.io/etcd", Some("true")).await?;
    }
    let plan = env.plan("plan", maintaining(&all, "Reboot", &at_once("50%"))).await?;
    for node in workers.iter().chain([a, b, c]) {
        boot(&env, node).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_order(&plan, &all[..3], &[&[a], &[b], &[c]])
}

/// `waitFor: Upgrade`: the members go first, although the names of the workers do.
async fn upgrade_takes_the_control_plane_first(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a", "b", "x", "y"], 110).await?;
    let [a, b, x, y] = &all;
    for node in [x, y] {
        label(&env, node, "node-role.kubernetes.io/master", Some("")).await?;
    }
    let plan = env.plan("plan", maintaining(&all, "Upgrade", &at_once(2))).await?;
    says(&plan, &[&format!("node {y}: control-plane node {x} is in progress")]).await?;
    boot(&env, x).await?;
    says(&plan, &[&format!("control-plane node {y} is upgraded first")]).await?;
    boot(&env, y).await?;
    env.node_in_maintenance(b).await?;
    ensure_order(&plan, &all, &[&[x], &[y], &[a, b]])?;
    ensure!(plan.statuses().iter().all(|status| status.warnings.is_empty()), "it has warned");
    Ok(())
}

/// The only control-plane node needs `allowControlPlaneOutage`. The plan survives the outage of API server and controller.
async fn only_control_plane_node_is_rebooted_on_request(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a"], 110).await?;
    let [a] = &all;
    make_members(&env, &all, "control-plane").await?;
    let plan = env.plan("plan", maintaining(&all, "Reboot", &json!({"preflightOnly": true}))).await?;
    shows_reason(&plan, a, "ControlPlaneAtRisk").await?;
    says(&plan, &["only control-plane node", "pace.allowControlPlaneOutage: true"]).await?;
    let status = run(&env, &["status", &plan.name]).await?;
    ensure!(status.status.code() == Some(3), "status ends with {} for a failed preflight", status.status);
    plan.change(json!({"preflightOnly": false, "pace": {"allowControlPlaneOutage": true}})).await?;
    env.node_in_maintenance(a).await?;

    // The API server and the controller go down with the machine.
    let installation = &env.installation;
    installation.testbed.component("stop", "kube-apiserver").await?;
    installation.controller.kill()?;
    installation.controller.spawn()?;
    installation.testbed.component("start", "kube-apiserver").await?;
    reboot(&env, "etcd", a).await?;
    // The watch of the test has ended with the API server.
    let plan = PlanRun::watch(env.client(), &plan.name).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(a, false, &[]).await
}

/// kine with SQLite is killed together with the API server and the controller, as when the only server of k3s reboots. The plan goes on
/// with the agents, one at a time.
///
/// As on k3s, one machine has the API server, kine and the controller. The agents follow after it.
async fn a_single_server_reboots_with_its_store(env: CaseEnv) -> Result<()> {
    let all = env.nodes(["a", "b", "c"], 110).await?;
    let [server, agents @ ..] = &all;
    label(&env, server, "node-role.kubernetes.io/control-plane", Some("true")).await?;
    env.namespace.deployment("web", 6, &Template::new()).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.all_ready("web", 6).await?;
    let pace = json!({"pace": {"allowControlPlaneOutage": true, "order": "ByName"}});
    let plan = env.plan("plan", maintaining(&all, "Reboot", &pace)).await?;
    env.node_in_maintenance(server).await?;

    let Installation { testbed, controller } = &*env.installation;
    ensure!(testbed.dir().join("kine").exists(), "the store is not kine");
    testbed.component("stop", "etcd").await?;
    testbed.component("stop", "kube-apiserver").await?;
    controller.kill()?;
    controller.spawn()?;
    testbed.component("start", "etcd").await?;
    testbed.component("start", "kube-apiserver").await?;

    // The watch of the test has ended with the API server.
    let plan = PlanRun::watch(env.client(), &plan.name).await?;
    for node in &all {
        boot(&env, node).await?;
    }
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure_order(&plan, &all, &[&[server], &[&agents[0]], &[&agents[1]]])?;
    for node in &all {
        env.node_becomes(node, false, &[]).await?;
    }
    env.namespace.all_ready("web", 6).await.map(drop)
}
