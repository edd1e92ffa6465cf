//! Plans that run repeatedly, and plans with `preflightOnly`.

use std::fs::File;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use drainplan_model::api::{DrainPlanStatus, LastRun, PlanPhase, condition};
use harness::{CaseEnv, Check, PlanRun, Template, describe_status};
use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};

use super::case::{Case, shared};
use super::drain_command::ended;
use super::support::{TIMEOUT, over};

pub fn cases() -> Vec<Case> {
    vec![shared!(repeats_in_each_window), shared!(preflight_touches_nothing)]
}

/// Waits until the plan has ended this run.
async fn ends_run(plan: &PlanRun, number: i32) -> Result<(DrainPlanStatus, LastRun)> {
    plan.until(&format!("ends run {number}"), TIMEOUT, |status| match &status.last_run {
        Some(last) if last.run == number => Check::Found((status.clone(), last.clone())),
        _ => Check::NotYet(describe_status(status)),
    })
    .await
}

fn condition_of(status: &DrainPlanStatus, type_: &str) -> Option<(String, String)> {
    let found = status.conditions.iter().find(|condition| condition.type_ == type_)?;
    Some((found.status.clone(), found.message.clone()))
}

fn with(spec: Value, more: Value) -> Value {
    let mut spec = spec;
    if let (Some(spec), Value::Object(more)) = (spec.as_object_mut(), more) {
        spec.extend(more);
    }
    spec
}

/// `repeat: EachWindow`: a new run starts when a window opens. Between runs no node is claimed, and every run is reported. With `repeat:
/// Once` the plan ends like its last run.
///
/// Adjacent windows count as one. So an exclusion separates them here.
async fn repeats_in_each_window(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 4).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.deployment("web", 2, &Template::new()).await?;
    env.namespace.all_ready("web", 2).await?;
    env.namespace.budget_allows("web", 2, 1).await?;
    env.nodes(["spare"], 110).await?;
    let window = json!({"schedule": "*/30 * * * *", "duration": "30m"});
    let spec = with(over(&nodes, "15m", "Uncordon"), json!({"repeat": "EachWindow", "windows": [window]}));
    // A window that is always open never opens again.
    let endless = env.plan("endless", spec.clone()).await?;
    endless
        .shows("InvalidSpec", TIMEOUT, |status| condition_of(status, condition::STALLED).is_some())
        .await?;
    endless.delete().await?;
    let far = Timestamp::from_second(Timestamp::now().as_second() + 36_000)?;
    let far = json!({"start": far, "end": Timestamp::from_second(far.as_second() + 60)?});
    let plan = env.plan("plan", with(spec, json!({"exclusions": [far]}))).await?;
    let (status, last) = ends_run(&plan, 1).await?;
    ensure!(
        (last.phase, last.pods_evicted, last.node_counts.done) == (PlanPhase::Completed, 2, 1),
        "{last:?}"
    );
    ensure!(
        status.phase == Some(PlanPhase::Scheduled) && status.finished_at.is_none(),
        "{}",
        describe_status(&status)
    );
    let ready = condition_of(&status, condition::READY).context("no Ready")?;
    ensure!(ready.0 == "True" && ready.1.starts_with("run 1 completed: 1 of 1 node"), "Ready is {ready:?}");
    env.node_becomes(&nodes[0], false, &[]).await?;

    // A pod for the second run, which can only be on the same node.
    env.namespace.deployment("tied", 1, &Template::new().only_on(&[&nodes[0]])).await?;
    env.namespace.all_ready("tied", 1).await?;
    let start = Timestamp::from_second(Timestamp::now().as_second() + 2)?;
    let end = Timestamp::from_second(start.as_second() + 4)?;
    plan.change(json!({"exclusions": [{"start": start, "end": end}, far]})).await?;
    let (status, last) = ends_run(&plan, 2).await?;
    ensure!(
        (last.phase, last.pods_evicted, last.node_counts.done) == (PlanPhase::Completed, 1, 1),
        "{last:?}"
    );
    let started = last.started_at.as_ref().map(|time| time.0);
    ensure!(started.is_some_and(|at| at >= end), "it began at {started:?}, and the exclusion ends at {end}");
    ensure!(status.run == Some(2) && status.finished_at.is_none(), "{}", describe_status(&status));
    env.node_becomes(&nodes[0], false, &[]).await?;
    env.namespace.all_ready("tied", 1).await?;
    let evictions = env.evictions()?;
    let refused = evictions.iter().find(|eviction| eviction.code != 201);
    ensure!(evictions.len() == 3 && refused.is_none(), "{evictions:#?}");

    // Without further runs, the plan ends in the phase of its last run.
    plan.change(json!({"repeat": "Once"})).await?;
    let status = plan.ends(PlanPhase::Completed, TIMEOUT).await?;
    ensure!(status.finished_at == Some(last.finished_at), "{:?}", status.finished_at);
    plan.delete().await?;
    plan.gone(TIMEOUT).await
}

/// `preflightOnly`: every node is judged, none is touched, and the status names a budget that never allows an eviction. Without that budget
/// the preflight passes, and the plan can be started, but not go back. `kubectl drainplan status --watch` follows it to its end.
async fn preflight_touches_nothing(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b"], 4).await?;
    let spare = env.named("spare");
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    env.namespace.budget("ledger", &["ledger"], json!({"minAvailable": 2})).await?;
    env.namespace.deployment("web", 2, &Template::new().only_on(&[&nodes[0], &spare]).held()).await?;
    env.namespace.deployment("ledger", 2, &Template::new().only_on(&[&nodes[1], &spare])).await?;
    env.namespace.releasing(env.namespace.all_ready("web", 2)).await?;
    env.namespace.all_ready("ledger", 2).await?;
    env.namespace.budget_allows("web", 2, 1).await?;
    env.namespace.budget_allows("ledger", 2, 0).await?;
    env.nodes(["spare"], 110).await?;
    let watched = env.record_nodes().await?;
    let looks = with(over(&nodes, "15m", "Uncordon"), json!({"preflightOnly": true}));
    let plan = env.plan("plan", looks).await?;

    let (passed, message) = judged(&plan, "False").await?;
    let named = format!("{}/ledger", env.namespace.name);
    ensure!(passed == "False" && message.contains(&named) && message.contains("1 of 2 nodes"), "{message}");
    env.namespace.budgets().delete("ledger", &kube::api::DeleteParams::default()).await?;
    let (_, message) = judged(&plan, "True").await?;
    ensure!(message.contains("2 of 2 nodes can be drained, with 4 evictions"), "{message}");
    for node in &nodes {
        env.ensure_untouched(&watched, node)?;
    }
    let started = plan.statuses().iter().any(|status| status.started_at.is_some());
    ensure!(!started, "a plan that only looks has started");

    plan.change(json!({"preflightOnly": false, "suspend": true})).await?;
    plan.change(json!({"preflightOnly": true, "suspend": false})).await.context("it has not started")?;
    plan.change(json!({"preflightOnly": false})).await?;
    let output = env.installation.testbed.dir().join(format!("{}.status", env.name));
    let watching = status_command(&env, &plan)?.stdout(File::create(&output)?).spawn()?;
    plan.drains(&nodes[0], TIMEOUT).await?;
    match plan.change(json!({"preflightOnly": true})).await {
        Err(kube::Error::Api(status))
            if status.message.contains("to suspend the plan, set suspend: true") => {}
        other => bail!("a plan that has started went back to looking: {other:?}"),
    }
    let runs = async {
        while !std::fs::read_to_string(&output)?.to_lowercase().contains("is running") {
            sleep(Duration::from_millis(100)).await;
        }
        anyhow::Ok(())
    };
    timeout(TIMEOUT, runs).await.context("status --watch does not show the running plan")??;
    let status = env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    ensure!(condition_of(&status, condition::PREFLIGHT_PASSED).is_none(), "PreflightPassed is still said");
    let watched = timeout(TIMEOUT, ended(watching)).await.context("status --watch does not end")??;
    let text = std::fs::read_to_string(&output)?;
    ensure!(watched.status.success(), "status --watch ended with {}: {text}", watched.status);
    for phase in ["is running", "has completed"] {
        ensure!(
            text.to_lowercase().contains(&format!("{} {phase}", plan.name)),
            "{phase} is not in:\n{text}"
        );
    }
    ensure!(text.contains("2 of 2 nodes done") && text.contains("4 pods evicted"), "{text}");
    Ok(())
}

/// Returns the command `kubectl drainplan status PLAN --watch`.
fn status_command(env: &CaseEnv, plan: &PlanRun) -> Result<Command> {
    let mut command = Command::new(harness::program("kubectl-drainplan")?);
    command
        .args(["status", &plan.name, "--watch", "--kubeconfig"])
        .arg(env.installation.testbed.kubeconfig());
    command.stdin(Stdio::null()).stderr(Stdio::inherit());
    Ok(command)
}

async fn judged(plan: &PlanRun, passed: &str) -> Result<(String, String)> {
    plan.until(&format!("says PreflightPassed {passed}"), TIMEOUT, |status| {
        match condition_of(status, condition::PREFLIGHT_PASSED) {
            Some(said) if said.0 == passed => Check::Found(said),
            other => Check::NotYet(format!("{other:?}")),
        }
    })
    .await
}
