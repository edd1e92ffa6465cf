//! Runs a drain on the testbed.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};
use drainplan_model::api::DrainPlanStatus;
use drainplan_model::cluster::{Amount, UnhealthyPolicy};
use drainplan_simulate::simulate::{BudgetSetup, Delay, OwnerKind, WorkloadSetup};
use harness::{CaseEnv, Check, Installation, Record, Recorder, Template, is_ready, node_of, nodes};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Pod;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::ResourceExt as _;
use kube::api::DeleteParams;
use serde_json::{Map, Value, json};

use super::ask::{Forecast, ask};
use super::course::{Course, reasons};
use super::drains::{Drain, PROMPT, ROOMY};

/// Timeout for every drain.
const LIMIT: Duration = Duration::from_mins(3);

/// The pods whose replacement is timed, and how often.
pub const REPLICAS: u32 = 2;
pub const ROUNDS: usize = 15;

/// The nodes of each workload's first pods, in order.
pub type Placed = BTreeMap<String, Vec<String>>;

/// Returns how long the testbed needs to replace a deleted pod, until the budget counts the new one.
pub async fn replacement_time(installation: &Arc<Installation>) -> Result<Duration> {
    let env = CaseEnv::new(Arc::clone(installation), "fid-speed").await?;
    env.nodes(["a"], ROOMY).await?;
    env.namespace.deployment("web", REPLICAS, &Template::new()).await?;
    env.namespace.budget("web", &["web"], json!({"maxUnavailable": 1})).await?;
    let healthy = i32::try_from(REPLICAS)?;
    env.namespace.budget_allows("web", healthy, 1).await?;
    let budgets = Recorder::start(env.namespace.budgets(), None).await?;
    let mut times = Vec::new();
    for _ in 0..ROUNDS {
        let pods = env.namespace.all_ready("web", REPLICAS as usize).await?;
        let pod = pods.first().context("no pod")?.name_any();
        let (before, began) = (budgets.with(|record| record.events.len()), Instant::now());
        env.namespace.pods().delete(&pod, &DeleteParams::default()).await?;
        let counts_the_new_one = |record: &Record<PodDisruptionBudget>| {
            let new = record.events.iter().skip(before);
            let counts = new.filter_map(|seen| seen.object.status.as_ref()?.current_healthy);
            let is_whole = counts.skip_while(|count| *count == healthy).any(|count| count == healthy);
            if is_whole { Check::Found(()) } else { Check::NotYet("a pod is missing".to_owned()) }
        };
        budgets.until("budget web counts the replacement", LIMIT, counts_the_new_one).await?;
        times.push(began.elapsed());
    }
    times.sort_unstable();
    times.get(ROUNDS / 2).copied().context("no round")
}

/// Runs the drain. Also returns where the pods were at the start, and the forecast.
pub async fn play(
    installation: &Arc<Installation>,
    name: &str,
    drain: &Drain,
    forecast_flags: &'static [&str],
) -> Result<(Course, Placed, Forecast)> {
    let env = CaseEnv::new(Arc::clone(installation), name).await?;
    let prefix = env.named("");
    for budget in &drain.budgets {
        let apps: Vec<&str> = budget.apps.iter().map(String::as_str).collect();
        env.namespace.budget(&budget.name, &apps, fields(budget)).await?;
    }
    let mut placed = Placed::new();
    for group in &drain.groups {
        for node in &group.nodes {
            env.nodes([node], group.room).await?;
        }
        for workload in &group.workloads {
            let mut pods = load(&env, workload).await?;
            pods.sort_by_key(Pod::name_any);
            let on = |pod: &Pod| node_of(pod).strip_prefix(&prefix).unwrap_or_default().to_owned();
            placed.insert(workload.name.clone(), pods.iter().map(on).collect());
        }
    }
    for budget in &drain.budgets {
        counted(&env, drain, budget).await?;
    }
    if drain.spare {
        env.nodes(["spare"], ROOMY).await?;
    }
    if drain.roomy {
        for node in drain.groups.iter().flat_map(|group| &group.nodes) {
            nodes::resize(env.client(), &env.named(node), ROOMY).await?;
        }
    }

    let pods = Recorder::start(env.namespace.pods(), None).await?;
    let forecast = ask(&env, &drain.spec(&prefix), forecast_flags).await?;
    half_past().await;
    let began = Instant::now();
    let plan = env.plan("plan", drain.spec(&prefix)).await?;
    let ends = |status: &DrainPlanStatus| match &status.finished_at {
        Some(_) => Check::Found(()),
        None => Check::NotYet(format!("{:?}", status.nodes)),
    };
    plan.until("ends", LIMIT, ends).await?;
    let took = began.elapsed();
    let statuses = plan.statuses();
    let mut course = Course::of(statuses.last().context("the plan has no status")?, &prefix, took);
    course.reasons = statuses.iter().flat_map(|status| reasons(drain, status)).collect();

    for eviction in env.evictions()?.iter().filter(|eviction| eviction.code == 201) {
        let uid = eviction.precondition().context("an eviction without a uid")?;
        let node = pods.with(|record| {
            let of = record.events.iter().map(|seen| &seen.object);
            let mut of = of.filter(|pod| pod.metadata.uid.as_deref() == Some(uid));
            of.find(|pod| !node_of(pod).is_empty()).map(|pod| node_of(pod).to_owned())
        });
        let node = node.with_context(|| format!("a pod that was never seen: {}", eviction.line()))?;
        course.moved(drain.workload_of(&eviction.name), node.strip_prefix(&prefix).unwrap_or(&node));
    }
    Ok((course, placed, forecast))
}

/// Creates a workload and waits for its pods.
async fn load(env: &CaseEnv, workload: &WorkloadSetup) -> Result<Vec<Pod>> {
    let (name, replicas) = (workload.name.as_str(), u32::try_from(workload.replicas)?);
    let template = template(workload);
    match workload.kind {
        OwnerKind::Deployment => drop(env.namespace.deployment(name, replicas, &template).await?),
        OwnerKind::StatefulSet { parallel: true } => {
            drop(env.namespace.stateful_set(name, replicas, &template).await?);
        }
        OwnerKind::Job => drop(env.namespace.job(name, &template).await?),
        OwnerKind::Nobody => drop(env.namespace.pod(name, &template).await?),
        other => bail!("{name}: {other:?} is not played on the testbed"),
    }
    let count = usize::try_from(replicas)?;
    let finishes = workload.template.completes != Delay::Never;
    let phase = |pod: &Pod| pod.status.as_ref().and_then(|status| status.phase.clone());
    let there = |pod: &Pod| {
        if finishes { phase(pod).as_deref() == Some("Succeeded") } else { is_ready(pod) }
    };
    env.namespace
        .pods_until(name, &format!("{count} pods"), |all| all.len() == count && all.iter().all(there))
        .await
}

/// Returns the template, with the settings of the simulated kubelet.
fn template(workload: &WorkloadSetup) -> Template {
    let of = &workload.template;
    let hints = [
        ("ready", of.ready),
        ("complete", if of.completes == Delay::Never { Delay::millis(0) } else { of.completes }),
        ("terminate", of.terminates),
    ];
    let mut template = Template::new();
    for (what, when) in hints {
        template = match when {
            Delay::Never => template.sim(what, "never"),
            Delay::After(wait) if wait > PROMPT => {
                template.sim(&format!("{what}-after"), &format!("{}ms", wait.as_millis()))
            }
            Delay::After(_) => template,
        };
    }
    if of.spread {
        template = template.apart();
    }
    if of.finalizer.is_some() {
        template = template.finalizer("e2e.drainplan.dev/hold");
    }
    if of.empty_dir { template.empty_dir("scratch") } else { template }
}

/// Returns the spec of a budget.
fn fields(budget: &BudgetSetup) -> Value {
    let amount = |amount: &Amount| match amount {
        Amount::Int(pods) => json!(pods),
        Amount::Text(text) => json!(&**text),
    };
    let given = [("minAvailable", &budget.min_available), ("maxUnavailable", &budget.max_unavailable)];
    let given = given.into_iter().filter_map(|(name, of)| Some((name.to_owned(), amount(of.as_ref()?))));
    let mut fields: Map<String, Value> = given.collect();
    if budget.unhealthy_policy == UnhealthyPolicy::AlwaysAllow {
        fields.insert("unhealthyPodEvictionPolicy".to_owned(), json!("AlwaysAllow"));
    }
    Value::Object(fields)
}

/// Waits until the disruption controller has counted all pods of a budget. If two budgets select a pod, it counts only
/// one.
async fn counted(env: &CaseEnv, drain: &Drain, budget: &BudgetSetup) -> Result<()> {
    let of = drain.workloads().filter(|workload| budget.apps.contains(&workload.name));
    let healthy: i32 =
        of.filter(|workload| workload.template.completes == Delay::Never).map(|of| of.replicas).sum();
    let shares = |other: &&BudgetSetup| other.apps.iter().any(|app| budget.apps.contains(app));
    let shared = drain.budgets.iter().filter(shares).count() > 1;
    let counted = |budget: &PodDisruptionBudget| {
        let Some(status) = &budget.status else { return false };
        let failed = status.conditions.iter().flatten().any(|condition| condition.reason == "SyncFailed");
        let current = status.observed_generation == budget.metadata.generation;
        failed || (current && (shared || status.current_healthy == Some(healthy)))
    };
    env.namespace.budget_until(&budget.name, &format!("{healthy} healthy, or SyncFailed"), counted).await
}

/// Waits until half a second after a full one. Statuses have whole seconds, so the plan must be created at the same
/// fraction of a second in both runs.
async fn half_past() {
    const SECOND: i32 = 1_000_000_000;
    let wait = (SECOND / 2 - Timestamp::now().subsec_nanosecond()).rem_euclid(SECOND);
    tokio::time::sleep(Duration::from_nanos(u64::try_from(wait).unwrap_or(0))).await;
}
