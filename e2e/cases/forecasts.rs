//! The controller's forecasts: what they may cost, and what they make it write.

use std::process::{Command, Output};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlan, DrainPlanStatus, PlanPhase, condition};
use harness::{CaseEnv, PlanRun, Template, describe_status, nodes, program};
use k8s_openapi::api::core::v1::ResourceQuota;
use kube::Api;
use kube::api::{Patch, PatchParams};
use serde_json::json;

use super::case::{Case, own};
use super::support::{TIMEOUT, over};

/// The argument of `prlimit` that limits the memory of a process to 512 MB.
const MEMORY_CAP: &str = "--data=536870912";

pub fn cases() -> Vec<Case> {
    vec![
        own!(drains_beside_a_deployment_with_millions_of_replicas),
        own!(writes_no_status_that_changes_nothing),
        own!(a_plan_by_name_says_what_the_fastest_order_saves),
    ]
}

fn ready_message(status: &DrainPlanStatus) -> &str {
    let ready = status.conditions.iter().find(|it| it.type_ == condition::READY);
    ready.map_or("", |ready| &ready.message)
}

/// Runs `kubectl drainplan forecast` under the cap.
async fn forecast(env: &CaseEnv, plan: &PlanRun) -> Result<Output> {
    let mut command = Command::new("prlimit");
    command.arg(MEMORY_CAP).arg(program("kubectl-drainplan")?).args(["forecast", &plan.name]);
    command.env("KUBECONFIG", env.installation.testbed.kubeconfig());
    Ok(tokio::task::spawn_blocking(move || command.output()).await??)
}

/// Waits for a status that `wanted` accepts, as long as the controller lives.
async fn shows(
    env: &CaseEnv,
    plan: &PlanRun,
    what: &str,
    wanted: impl Fn(&DrainPlanStatus) -> bool,
) -> Result<()> {
    let controller = &env.installation.controller;
    tokio::select! {
        shown = plan.shows(what, TIMEOUT, wanted) => shown,
        Ok(status) = controller.ends(TIMEOUT) => {
            anyhow::bail!("the controller ended with {status}:\n{}", controller.log_tail(5))
        }
    }
}

/// 10,000,000 replicas under a quota of 2 pods, and 512 MB for controller and command. A plan over other nodes has its ETA. For a plan over
/// the node of these pods, status and `forecast` name the Deployment, and the node is drained.
async fn drains_beside_a_deployment_with_millions_of_replicas(env: CaseEnv) -> Result<()> {
    let controller = env.installation.controller.process()?.to_string();
    let capped = Command::new("prlimit").args([MEMORY_CAP, "--pid", &controller]).status()?;
    ensure!(capped.success(), "prlimit ended with {capped}");
    let [a] = env.nodes(["a"], 10).await?;
    let quota = json!({"metadata": {"name": "quota"}, "spec": {"hard": {"pods": "2"}}});
    env.namespace.add::<ResourceQuota>(quota).await?;
    // The API server enforces a quota only when it has a status.
    let counted = "--for=jsonpath={.status.used.pods}=0";
    env.installation
        .testbed
        .kubectl(&["wait", "--namespace", &env.name, counted, "quota/quota", "--timeout=5m"])
        .await?;
    env.namespace.deployment("big", 2, &Template::new()).await?;
    env.namespace.all_ready("big", 2).await?;
    env.namespace.scale("big", 10_000_000).await?;
    let failure = "--for=condition=ReplicaFailure";
    env.installation
        .testbed
        .kubectl(&["wait", "--namespace", &env.name, failure, "deployment/big", "--timeout=5m"])
        .await?;
    let [b] = env.nodes(["b"], 10).await?;

    let reboot = |node: &str| json!({"nodes": {"names": [node]}, "afterDrain": {"waitFor": "Reboot"}});
    let beside = env.plan("beside", reboot(&b)).await?;
    // The window is far away, so the pods stay while the test looks at the forecast.
    let mut later = reboot(&a);
    let opens = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(12);
    let schedule = opens.strftime("%-M %-H * * *").to_string();
    json_patch::merge(&mut later, &json!({"windows": [{"schedule": schedule, "duration": "4h"}]}));
    let affected = env.plan("affected", later).await?;
    let why = format!("Deployment {}/big lacks 9999998 pods, and a forecast simulates at most", env.name);
    shows(&env, &beside, "an ETA", |status| status.expected_end.is_some()).await?;
    shows(&env, &affected, "why it has no ETA", |status| {
        status.expected_end.is_none() && ready_message(status).contains(&format!("; no ETA: {why}"))
    })
    .await?;

    let answered = forecast(&env, &beside).await?;
    ensure!(answered.status.success(), "{answered:?}");
    let declined = forecast(&env, &affected).await?;
    let error = String::from_utf8_lossy(&declined.stderr);
    ensure!(declined.status.code() == Some(1) && error.contains(&why), "{declined:?}");

    nodes::tells(env.client(), &b, json!({"bootID": "another-boot"})).await?;
    beside.ends(PlanPhase::Completed, TIMEOUT).await?;
    affected.change(json!({"windows": null})).await?;
    affected.starts_maintenance(&a, TIMEOUT).await?;
    ensure!(env.accepted()?.len() == 2, "the evictions are {:?}", env.evictions()?);
    Ok(())
}

/// A plan waits for a reboot, with an ETA, a deadline within a second and a condition of another program: the audit log has as many writes
/// of the status as the plan has changes, and the ETA is not the deadline.
async fn writes_no_status_that_changes_nothing(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    let spec = json!({"nodes": {"names": [a]}, "afterDrain": {"waitFor": "Reboot"},
        "timeouts": {"maintenance": "1h500ms"}});
    let plan = env.plan("plan", spec).await?;
    let node = plan.starts_maintenance(&a, TIMEOUT).await?;
    let approved = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "status": {"conditions": [
        {"type": "Approved", "status": "True", "reason": "Ticket", "message": "", "observedGeneration": 1,
            "lastTransitionTime": "2026-01-01T00:00:00Z"},
    ]}});
    plan.shows("an ETA", TIMEOUT, |status| status.expected_end.is_some()).await?;
    let plans: Api<DrainPlan> = Api::all(env.client());
    plans.patch_status(&plan.name, &PatchParams::apply("tickets"), &Patch::Apply(approved)).await?;

    // Nothing is awaited here: the controller has time for the writes that it must not send.
    tokio::time::sleep(std::time::Duration::from_secs(5)).await;
    nodes::tells(env.client(), &a, json!({"bootID": "another-boot"})).await?;
    plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    env.node_becomes(&a, false, &[]).await?;

    let mut statuses = plan.statuses();
    statuses.dedup();
    // The first status is the default of the API server, and one change is that of the other program.
    let changes = statuses.len() - 2;
    let writes = env.audit().requests(|request| {
        let is_status = request.resource == "drainplans" && request.subresource == "status";
        is_status && request.name == plan.name && request.is_from_controller() && request.code == 200
    })?;
    ensure!(writes.len() == changes, "{} writes have made {changes} changes", writes.len());
    let deadline = node.deadline.context("no deadline")?;
    let late =
        statuses.iter().find(|status| status.expected_end.as_ref().is_some_and(|end| end.0 >= deadline.0));
    ensure!(late.is_none(), "the ETA is the deadline of the maintenance: {:?}", late.map(describe_status));
    Ok(())
}

/// Ten nodes whose pods start in 15 s: the plan has the hint `FasterOrder` and one Normal event. The hint ends when the running plan gets
/// `pace.order: Fastest`.
async fn a_plan_by_name_says_what_the_fastest_order_saves(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"], 1).await?;
    let apps: Vec<String> = (0..nodes.len()).map(|number| format!("app{number}")).collect();
    for app in &apps {
        env.namespace.deployment(app, 1, &Template::new().sim("ready-after", "15s")).await?;
    }
    for app in &apps {
        env.namespace.all_ready(app, 1).await?;
    }
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "KeepCordoned")).await?;
    plan.shows("the hint", TIMEOUT, |status| {
        let hint = "with pace.order: Fastest the plan would save";
        status.warnings.iter().any(|of| of.reason == "FasterOrder") && ready_message(status).contains(hint)
    })
    .await?;

    plan.change(json!({"pace": {"order": "Fastest"}})).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.warnings.is_empty(), "{:?}", status.warnings);
    let query = [
        "get",
        "events",
        "--all-namespaces",
        "--field-selector=reason=FasterOrder",
        "--output=jsonpath={.items[*].type}",
    ];
    let types = env.installation.testbed.kubectl(&query).await?;
    ensure!(types.trim() == "Normal", "the events have the types {types}");
    Ok(())
}
