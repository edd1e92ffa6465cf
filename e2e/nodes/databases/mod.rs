//! Cases with a real database: CloudNativePG, PostgreSQL, and a client that writes.

pub mod bench;
mod postgres;
pub mod race;
mod violations;
mod weekly;
mod writer;

use std::collections::BTreeSet;
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, WarningReason, condition};
use harness::{Check, PlanRun, describe_status};
use k8s_openapi::api::core::v1::Event;
use kube::Api;
use kube::api::ListParams;
use postgres::{Database, Role, ensure_operator_stayed};
use serde_json::Value;
use violations::Violations;
use weekly::WeeklyPlan;
use writer::Writes;

use crate::cluster::{Cluster, NODES, STATE, TIMEOUT};
use crate::reboots::ensure_reboots;
use crate::volumes::Volumes;

const READY_CHECK: &str = "manifests/checks/cloudnative-pg.yaml";

pub async fn drains_a_primary_beside_its_replica(cluster: &Cluster) -> Result<()> {
    let database = Database::install(cluster, 3, Volumes::Attachable).await?;
    let node = database.node_of_primary()?;
    database.place(Role::Replica, &node).await?;
    ensure!(database.node_of_primary()? == node, "the primary has left {node} before the plan");
    let plan = WeeklyPlan::create(cluster).await?;
    plan.pass_week(&[&node]).await?;

    let mut violations = Violations::default();
    let run = observe_run(&database, &plan, 1, &[&node], &mut violations).await;
    violations.check("run 1", run.map(drop));
    violations.check("warnings", gave_no_false_warning(cluster, &plan).await);
    violations.conclude(cluster).await
}

pub async fn names_a_single_instance_in_advance(cluster: &Cluster) -> Result<()> {
    Database::install(cluster, 1, Volumes::Local).await?;
    weekly::need_reboots(cluster, &NODES).await?;
    let forecast = format!("forecast -f - <<<'{}'", weekly::manifest()?);

    let mut violations = Violations::default();
    violations.check("doctor", command_names_instance(cluster, "doctor").await);
    violations.check("forecast", command_names_instance(cluster, &forecast).await);
    violations.check("preflight", preflight_names_instance(cluster).await);
    violations.check("reboots", ensure_reboots([0, 0, 0]));
    violations.conclude(cluster).await
}

pub async fn three_weekly_runs_on_local_volumes(cluster: &Cluster) -> Result<()> {
    three_weekly_runs(cluster, Volumes::Local).await
}

pub async fn three_weekly_runs_on_attachable_volumes(cluster: &Cluster) -> Result<()> {
    three_weekly_runs(cluster, Volumes::Attachable).await
}

async fn three_weekly_runs(cluster: &Cluster, volumes: Volumes) -> Result<()> {
    let database = Database::install(cluster, 3, volumes).await?;
    let mut violations = Violations::default();
    violations.check(READY_CHECK, ready_check_passes(cluster).await);

    let plan = WeeklyPlan::create(cluster).await?;
    let runs = async {
        for number in 1..=3 {
            let subject = format!("run {number}");
            // On this node an early eviction of the operator does the most harm.
            let node = database.node_of_primary()?;
            tokio::try_join!(database.place(Role::Operator, &node), plan.pass_week(&NODES))?;
            violations.check(&subject, forecast_says_done(cluster, number).await);
            let run = observe_run(&database, &plan, number, &NODES, &mut violations).await;
            let writes = run.context(subject.clone())?;
            if volumes == Volumes::Local {
                violations.check(&subject, ensure_one_promotion(&writes));
            }
        }
        ensure_reboots([3, 3, 3])
    };
    let runs = Box::pin(runs).await;
    violations.check("three runs", runs);
    violations.check("warnings", gave_no_false_warning(cluster, &plan).await);
    violations.conclude(cluster).await
}

/// Runs the plan once while the client writes. Fails only if the run does not complete, or the database does not recover.
async fn observe_run(
    database: &Database<'_>,
    plan: &WeeklyPlan<'_>,
    number: i32,
    nodes: &[&str],
    violations: &mut Violations,
) -> Result<Writes> {
    let subject = format!("run {number}");
    let pods = database.record_pods().await?;
    let began = Instant::now();
    let (result, writes) = database.write_during(plan.run(number, nodes)).await?;
    println!("  {subject} took {} s: {writes}", began.elapsed().as_secs());
    violations.check(&subject, ensure_none_lost(&writes));
    violations.check(&subject, ensure_operator_stayed(&pods));
    result.map(|()| writes)
}

fn ensure_none_lost(writes: &Writes) -> Result<()> {
    ensure!(writes.acknowledged > 0, "no write was acknowledged");
    ensure!(writes.lost == 0, "{} of {} acknowledged writes are lost", writes.lost, writes.acknowledged);
    Ok(())
}

fn ensure_one_promotion(writes: &Writes) -> Result<()> {
    ensure!(writes.promotions == 1, "the database had {} promotions, not one", writes.promotions);
    Ok(())
}

/// Fails if drainplan has warned, in an Event or in any status of the plan.
async fn gave_no_false_warning(cluster: &Cluster, plan: &WeeklyPlan<'_>) -> Result<()> {
    let mut warnings = BTreeSet::new();
    let only_warnings = ListParams::default().fields("type=Warning");
    for event in Api::<Event>::all(cluster.client.clone()).list(&only_warnings).await? {
        if event.reporting_component.is_some_and(|reporter| reporter.contains("drainplan")) {
            warnings.insert((event.reason.unwrap_or_default(), event.message.unwrap_or_default()));
        }
    }
    for warning in plan.statuses().into_iter().flat_map(|status| status.warnings) {
        warnings.insert((warning.reason, warning.message));
    }
    // This warning is true: the three weeks of a case pass within a day.
    warnings.retain(|(reason, _)| reason != WarningReason::MaintainedAgain.as_str());
    let lines: Vec<String> =
        warnings.iter().map(|(reason, message)| format!("{reason}: {message}")).collect();
    ensure!(lines.is_empty(), "drainplan has warned: {lines:#?}");
    Ok(())
}

/// The grace period of an instance is as long as `timeouts.node`, so a success needs the real time of a stop.
async fn forecast_says_done(cluster: &Cluster, run: i32) -> Result<()> {
    let command = format!("kubectl drainplan forecast -f - <<<'{}'", weekly::manifest()?);
    let said = cluster.sh(&format!("{command} | tee {STATE}/logs/forecast-{run}.txt || true")).await?;
    ensure!(said.starts_with("weekly-reboots may fail."), "the forecast has no doubt:\n{said}");
    ensure!(said.contains("1800"), "the forecast does not name the grace period:\n{said}");

    let file = format!("forecast-{run}.json");
    let text = cluster.sh(&format!("{command} --termination 1m -o json | tee {STATE}/logs/{file}")).await?;
    let forecast: Value = serde_json::from_str(&text)?;
    let nodes = forecast["nodes"].as_array().context("the forecast has no nodes")?;
    let done = nodes.iter().filter(|node| node["blocked"] == false && node["endsAt"].is_string()).count();
    ensure!(done == NODES.len() && forecast["endsAt"].is_string(), "{file} does not end with all nodes done");
    ensure!(!text.contains("AdmissionDenied"), "{file} has the reason AdmissionDenied");
    Ok(())
}

/// Waits for the result of a preflight, and of all its checks. Returns whether the preflight has passed, and its status.
async fn preflight_result(plan: &PlanRun) -> Result<(bool, DrainPlanStatus)> {
    let has_result = |status: &DrainPlanStatus| {
        let awaits_checks =
            status.condition(condition::CHECKS_PASSED).is_some_and(|checks| checks.status != "True");
        match status.condition(condition::PREFLIGHT_PASSED) {
            Some(passed) if passed.status != "Unknown" && !awaits_checks => {
                Check::Found((passed.status == "True", status.clone()))
            }
            _ => Check::NotYet(format!("{:?}", status.conditions)),
        }
    };
    plan.until("has the result of its preflight", TIMEOUT, has_result).await
}

async fn ready_check_passes(cluster: &Cluster) -> Result<()> {
    let plan = PlanRun::watch(cluster.client.clone(), "check-cloudnative-pg").await?;
    // Kubernetes needs a moment to aggregate the role of the check.
    let apply = format!(
        "kubectl apply --server-side -f {READY_CHECK} --selector drainplan.dev/aggregate-to-checks
        account=system:serviceaccount:drainplan-system:drainplan-controller
        until kubectl auth can-i list clusters --as $account; do ((SECONDS < 90)); sleep 1; done
        sed 's/# pods:$/pods: {{emptyDir: Evict}}/' {READY_CHECK} | kubectl apply --server-side -f -"
    );
    cluster.sh(&apply).await?;
    let result = preflight_result(&plan).await;
    plan.delete().await?;
    let (has_passed, status) = result?;
    ensure!(has_passed, "the preflight fails: {}", describe_status(&status));
    ensure!(!status.checks.is_empty(), "no check was evaluated");
    Ok(())
}

async fn preflight_names_instance(cluster: &Cluster) -> Result<()> {
    let mut spec = weekly::manifest()?["spec"].take();
    spec["preflightOnly"] = true.into();
    let (has_passed, status) = preflight_result(&cluster.plan("preflight", spec).await?).await?;
    ensure!(!has_passed, "the preflight passes: {}", describe_status(&status));
    ensure_names_instance(&cluster.sh("kubectl drainplan status preflight || true").await?)
}

/// Fails unless a command of the plugin fails, and names the single instance.
async fn command_names_instance(cluster: &Cluster, command: &str) -> Result<()> {
    let said = cluster.sh(&format!("kubectl drainplan {command} 2>&1 && echo 'exit code 0' || true")).await?;
    ensure!(!said.ends_with("exit code 0"), "the command succeeds:\n{said}");
    ensure_names_instance(&said)
}

/// Fails unless a text has the name of the database, the cause and the remedy. Lines may break anywhere.
fn ensure_names_instance(said: &str) -> Result<()> {
    let text = said.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut words = text.split(|letter: char| !letter.is_alphanumeric());
    ensure!(words.any(|word| word == "db"), "the database is not named in:\n{said}");
    for phrase in ["only one instance", "second instance"] {
        ensure!(text.contains(phrase), "{phrase:?} is not in:\n{said}");
    }
    Ok(())
}
