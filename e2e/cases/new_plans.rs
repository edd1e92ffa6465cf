//! `create`, `forecast` with flags, `retry` and `list`.

use anyhow::{Result, ensure};
use drainplan::api::{DrainPlan, PlanPhase};
use harness::{CaseEnv, PlanRun, Template};
use kube::Api;
use serde_json::json;

use super::case::{Case, shared};
use super::drain_command::{run, text};
use super::support::{TIMEOUT, report, says};

pub fn cases() -> Vec<Case> {
    vec![shared!(372, creates_a_plan_and_retries_its_failed_nodes)]
}

/// Runs a command, and checks its exit status and parts of its output.
async fn answers(env: &CaseEnv, line: &str, code: i32, parts: &[&str]) -> Result<String> {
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
    says(&plan, &[&format!("`kubectl drainplan retry {name}` makes a new plan")]).await?;
    let remedy = &report(&status, &b)?.waiting[0].message;
    ensure!(
        remedy
            .ends_with("set spec.pods.emptyDir: Evict; only a new plan or the next run takes the node again"),
        "{remedy}"
    );
    answers(
        &env,
        &format!("status {name}"),
        3,
        &["NODE PHASE TOOK DRAIN PODS LONGEST WAIT", &format!("{a} Done"), &format!("{b} Failed")],
    )
    .await?;
    answers(&env, "list", 0, &["NAME PHASE NODES WAITING BLOCKED ON ETA AGE", &format!("{name} Failed 1/2")])
        .await?;

    answers(&env, &format!("retry {name} --set pods.emptydir=Evict"), 1, &["spec.pods.emptydir"]).await?;
    let retry = format!("retry {name} --set pods.emptyDir=Evict --set timeouts.node=2m");
    answers(&env, &retry, 0, &[&format!("retrying 1 node ({b})"), &format!("{name}-retry created")]).await?;
    answers(&env, &retry, 1, &["exists already"]).await?;
    let second = PlanRun::watch(env.client(), &format!("{name}-retry")).await?;
    second.ends(PlanPhase::Completed, TIMEOUT).await?;
    let expected = json!({"nodes": {"names": [b]}, "timeouts": {"node": "2m"}, "pods": {"emptyDir": "Evict"}, "afterDrain": {"then": "Uncordon"}});
    ensure!(json!(plans.get(&second.name).await?.spec) == expected, "another spec");
    answers(&env, &format!("retry {}", second.name), 1, &["nothing to retry"]).await?;

    // A failed maintenance ends a plan before its other nodes.
    let early = env.named("early");
    answers(&env, &format!("create {early} {flags} --force --delete-emptydir-data --wait-for Release --set timeouts.maintenance=1s --set timeouts.node=2m"), 0, &[]).await?;
    let plan = PlanRun::watch(env.client(), &early).await?;
    says(&plan, &[&format!("`kubectl drainplan retry {early} --unstarted`")]).await?;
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
