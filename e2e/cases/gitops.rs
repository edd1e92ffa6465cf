//! Plans in pipelines: `kubectl wait`, and changes of a spec.

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NodePhase, PlanPhase};
use harness::{CaseEnv, Template};
use jiff::SignedDuration;
use serde_json::json;

use super::case::{Case, shared};
use super::support::{TIMEOUT, over, report};

pub fn cases() -> Vec<Case> {
    vec![shared!(kubectl_wait_sees_ready_and_stalled), shared!(applies_a_changed_spec_while_running)]
}

/// `kubectl wait` returns for Ready when a plan completes, and for Stalled when it needs a person.
async fn kubectl_wait_sees_ready_and_stalled(env: CaseEnv) -> Result<()> {
    let [free, held] = env.nodes(["a", "b"], 1).await?;
    env.namespace.deployment("web", 1, &Template::new().only_on(&[&free, &env.named("spare")])).await?;
    env.namespace.all_ready("web", 1).await?;
    env.namespace.budget("db", &["db"], json!({"maxUnavailable": 0})).await?;
    env.namespace.deployment("db", 1, &Template::new().only_on(&[&held])).await?;
    env.namespace.all_ready("db", 1).await?;
    env.namespace.budget_allows("db", 1, 0).await?;
    env.nodes(["spare"], 110).await?;
    let testbed = &env.installation.testbed;
    for (suffix, node, condition, phase) in
        [("free", free, "Ready", PlanPhase::Completed), ("held", held, "Stalled", PlanPhase::Failed)]
    {
        let plan = env.plan(suffix, over(&[node], "15m", "Uncordon")).await?;
        if phase == PlanPhase::Failed {
            plan.times_out_after("node", plan.shows_waiting("any reason", TIMEOUT, |_, _| true)).await?;
        }
        let (object, wanted) = (format!("drainplan/{}", plan.name), format!("--for=condition={condition}"));
        let output = testbed.kubectl(&["wait", &object, &wanted, "--timeout=5m"]).await?;
        ensure!(output.contains("condition met"), "kubectl wait printed {output}");
        let is_true = |status: &DrainPlanStatus| {
            status.conditions.iter().any(|it| it.type_ == condition && it.status == "True")
        };
        plan.shows(condition, TIMEOUT, is_true).await?;
        plan.ends(phase, TIMEOUT).await?;
    }
    Ok(())
}

/// maxConcurrentNodes and timeouts.node are changed during a drain: the first status of the new generation applies both.
async fn applies_a_changed_spec_while_running(env: CaseEnv) -> Result<()> {
    let nodes = env.nodes(["a", "b", "c"], 1).await?;
    env.namespace.deployment("web", 3, &Template::new().sim("terminate", "never")).await?;
    env.namespace.all_ready("web", 3).await?;
    env.nodes(["spare"], 110).await?;
    let plan = env.plan("plan", over(&nodes, "15m", "Uncordon")).await?;
    plan.drains(&nodes[0], TIMEOUT).await?;
    let mut spec = over(&nodes, "20m", "Uncordon");
    spec["pace"] = json!({"maxConcurrentNodes": 3, "awaitReplacements": false});
    let changed = plan.change(spec).await?;
    let generation = changed.metadata.generation;
    plan.shows("the new generation", TIMEOUT, |status| status.observed_generation == generation).await?;
    let known = plan.statuses().into_iter().find(|status| status.observed_generation == generation);
    let known = known.context("it has just been shown")?;
    ensure!(in_progress(&known) == 3, "{} nodes are in progress with the new spec", in_progress(&known));
    let first = report(&known, &nodes[0])?;
    let lasts =
        |at: &Option<k8s_openapi::apimachinery::pkg::apis::meta::v1::Time>| at.as_ref().map(|at| at.0);
    let started = lasts(&first.started_at).context("it has started")?;
    let deadline = lasts(&first.deadline).context("it has a deadline")?;
    ensure!(deadline.duration_since(started) == SignedDuration::from_mins(20), "{started} to {deadline}");
    env.namespace.releasing(plan.ends(PlanPhase::Completed, TIMEOUT)).await?;
    let before = plan.statuses().into_iter().filter(|status| status.observed_generation != generation);
    ensure!(before.map(|status| in_progress(&status)).max() == Some(1), "more than one at once before");
    Ok(())
}

fn in_progress(status: &DrainPlanStatus) -> usize {
    status.nodes.iter().filter(|node| node.phase == NodePhase::Draining).count()
}
