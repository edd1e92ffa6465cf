//! `create`, `forecast` with flags, `retry`, `list`, and what the commands say about a plan.

use std::io::{BufRead as _, BufReader};

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlan, PlanPhase};
use harness::{CaseEnv, PlanRun, Template};
use kube::Api;
use serde_json::json;

use super::case::{Case, shared};
use super::drain_command::{ended, run, start, text};
use super::support::{TIMEOUT, over, report, says};

pub fn cases() -> Vec<Case> {
    vec![
        shared!(creates_a_plan_and_retries_its_failed_nodes),
        shared!(watch_of_a_deleted_plan_exits_with_3),
        shared!(warns_of_a_spec_that_means_something_else),
    ]
}

/// Runs a command, and checks its exit status and parts of its output.
pub(super) async fn answers(env: &CaseEnv, line: &str, code: i32, parts: &[&str]) -> Result<String> {
    let output = run(env, &line.split(' ').collect::<Vec<_>>()).await?;
    let text = text(&output);
    let flowing = text.split_whitespace().collect::<Vec<_>>().join(" ");
    ensure!(
        output.status.code() == Some(code) && parts.iter().all(|part| flowing.contains(part)),
        "{line}: {}\n{text}",
        output.status
    );
    Ok(String::from_utf8(output.stdout)?)
}

/// `forecast` and `create` with the same flags, both dry runs, `list`. The failed plan names `retry`, whose `--set` carries out the remedy.
async fn creates_a_plan_and_retries_its_failed_nodes(env: CaseEnv) -> Result<()> {
    let [b] = env.nodes(["b"], 10).await?;
    env.namespace.deployment("cache", 1, &Template::new().empty_dir("data")).await?;
    env.namespace.all_ready("cache", 1).await?;
    let [a] = env.nodes(["a"], 10).await?;
    let (name, plans) = (env.named("plan"), Api::<DrainPlan>::all(env.client()));
    let flags = format!("-l e2e.drainplan.dev/case={} --timeout 20s --then Uncordon", env.name);

    answers(&env, &format!("forecast {flags}"), 3, &["will fail, with 1 of 2 nodes blocked"]).await?;
    let file =
        answers(&env, &format!("create {name} {flags} --dry-run -o yaml"), 0, &["kind: DrainPlan"]).await?;
    let refusal = "a window is shorter than timeouts.node";
    answers(&env, &format!("create {name} {flags} --dry-run=server --set windows=[{{\"schedule\":\"0\\t0\\t*\\t*\\t*\",\"duration\":\"1s\"}}]"), 1, &[refusal]).await?;
    ensure!(plans.get_opt(&name).await?.is_none(), "a dry run has created the plan");
    answers(&env, &format!("create {name} {flags}"), 0, &["created", "--watch"]).await?;
    ensure!(plans.get(&name).await?.spec == serde_saphyr::from_str::<DrainPlan>(&file)?.spec, "{file}");
    answers(&env, &format!("create {name} {flags}"), 1, &["exists already"]).await?;

    let plan = PlanRun::watch(env.client(), &name).await?;
    let status = plan.ends(PlanPhase::Failed, TIMEOUT).await?;
    says(&plan, &[&format!("kubectl drainplan retry {name}")]).await?;
    let remedy = &report(&status, &b)?.waiting[0].message;
    ensure!(
        remedy.ends_with(
            "allow: [EmptyDir] to spec.pods.rules; once the node has failed, only a new plan or the next run takes it"
        ),
        "{remedy}"
    );
    answers(
        &env,
        &format!("status {name} --all"),
        3,
        &["NODE PHASE TOOK DRAIN PODS LONGEST WAIT", &format!("{a} Done"), &format!("{b} Failed")],
    )
    .await?;
    answers(
        &env,
        "list",
        0,
        &["NAME PHASE NODES WAITING BLOCKED ON ETA NEXT NODE AGE", &format!("{name} Failed 1/2")],
    )
    .await?;

    answers(&env, &format!("retry {name} --set pods.emptydir=Evict"), 1, &["spec.pods.emptydir"]).await?;
    let retry = format!("retry {name} --set pods.emptyDir=Evict --set timeouts.node=2m");
    answers(&env, &retry, 0, &[&format!("retrying 1 node ({b})"), &format!("{name}-retry created")]).await?;
    answers(&env, &retry, 1, &[&format!("plan {name}-retry")]).await?;
    let second = PlanRun::watch(env.client(), &format!("{name}-retry")).await?;
    second.ends(PlanPhase::Completed, TIMEOUT).await?;
    let expected = json!({"nodes": {"names": [b]}, "timeouts": {"node": "2m"}, "pods": {"emptyDir": "Evict"}, "afterDrain": {"then": "Uncordon"}});
    ensure!(json!(plans.get(&second.name).await?.spec) == expected, "another spec");
    answers(&env, &format!("retry {}", second.name), 1, &["nothing to retry"]).await?;

    // A failed maintenance ends a plan before its other nodes.
    let early = env.named("early");
    answers(&env, &format!("create {early} {flags} --force --delete-emptydir-data --wait-for Release --set timeouts.maintenance=1s --set timeouts.node=2m"), 0, &[]).await?;
    let plan = PlanRun::watch(env.client(), &early).await?;
    says(&plan, &[&format!("kubectl drainplan retry {early}")]).await?;
    answers(
        &env,
        &format!("retry {early} --dry-run"),
        0,
        &[&format!("retrying 1 node ({a})"), &format!("did not start 1 node ({b})")],
    )
    .await?;
    answers(
        &env,
        &format!("retry {early} --unstarted --dry-run=server"),
        0,
        &[&format!("retrying 2 nodes ({a}, {b})")],
    )
    .await
    .map(drop)
}

/// `status --watch` exits with 3 when its plan is deleted during a maintenance.
async fn watch_of_a_deleted_plan_exits_with_3(env: CaseEnv) -> Result<()> {
    let [a] = env.nodes(["a"], 10).await?;
    let spec = json!({"nodes": {"names": [a]}, "afterDrain": {"waitFor": "Release"}});
    let plan = env.plan("plan", spec).await?;
    plan.starts_maintenance(&a, TIMEOUT).await?;
    let mut watch =
        start(env.installation.testbed.kubeconfig(), "alice", &["status", &plan.name, "--watch"])?;
    let mut lines = BufReader::new(watch.stdout.take().context("no output")?).lines();
    // The first line shows that the command has listed the plan.
    let (first, lines) = tokio::task::spawn_blocking(move || (lines.next(), lines)).await?;
    first.context("the command has printed nothing")??;
    plan.delete().await?;
    let output = ended(watch).await?;
    let last = lines.map_while(Result::ok).last().unwrap_or_default();
    ensure!(
        output.status.code() == Some(3) && last.contains("was deleted before it was seen to end"),
        "{}: {last}{}",
        output.status,
        text(&output)
    );
    Ok(())
}

/// `maxConcurrentNodes: 500` gives a warning, which ends with 200. `drain --concurrency 500` warns too.
async fn warns_of_a_spec_that_means_something_else(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a"], 10).await?;
    let mut spec = over(&nodes, "2m", "Uncordon");
    let more = json!({"preflightOnly": true, "pace": {"maxConcurrentNodes": 500}});
    json_patch::merge(&mut spec, &more);
    let plan = env.plan("plan", spec).await?;
    let warnings = ["is 500, but a plan has at most 200 nodes"];
    says(&plan, &warnings).await?;
    answers(&env, &format!("status {}", plan.name), 0, &warnings).await?;

    plan.change(json!({"pace": {"maxConcurrentNodes": 200}})).await?;
    let is_corrected = |status: &drainplan_model::api::DrainPlanStatus| {
        status.observed_generation == Some(2)
            && status.phase == Some(PlanPhase::Checked)
            && status.warnings.is_empty()
    };
    plan.shows("no warning", TIMEOUT, is_corrected).await?;

    let drain = format!("drain {} --concurrency 500", nodes[0]);
    answers(&env, &drain, 0, &["at most 200 nodes are drained at once, not 500"]).await.map(drop)
}
