//! The old names in a spec: a stored plan keeps them, and a new one is refused.

use std::time::Duration;

use anyhow::{Result, bail, ensure};
use drainplan_model::api::PlanPhase;
use harness::{CaseEnv, PlanRun, in_repository, nodes};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::case::{Case, own};
use super::support::TIMEOUT;

pub fn cases() -> Vec<Case> {
    vec![own!(only_a_stored_plan_keeps_old_names)]
}

/// Interval between two attempts to apply a plan.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The server's response to a plan.
#[derive(Debug)]
pub struct Answer {
    pub is_accepted: bool,
    /// The text of the response: the plan, or the error.
    body: String,
}

/// Returns the manifest of a plan.
pub fn plan(name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": name}, "spec": spec})
}

/// Applies a plan on the server's side, as Flux does.
async fn apply(env: &CaseEnv, plan: &Value, is_dry_run: bool) -> Result<Answer> {
    let name = plan["metadata"]["name"].as_str().unwrap_or_default();
    let dry_run = if is_dry_run { "&dryRun=All" } else { "" };
    let url = format!(
        "/apis/drainplan.dev/v1alpha1/drainplans/{name}?fieldManager=git&fieldValidation=Strict{dry_run}"
    );
    let request = http::Request::patch(url).header("Content-Type", "application/apply-patch+yaml");
    let (head, body) = env.client().send(request.body(serde_json::to_vec(plan)?.into())?).await?.into_parts();
    Ok(Answer {
        is_accepted: head.status.is_success(),
        body: String::from_utf8_lossy(&body.collect_bytes().await?).into_owned(),
    })
}

/// Repeats a dry run until the answer is as wanted. Schemas and policies take effect some time after they are written.
pub async fn apply_until(
    env: &CaseEnv,
    plan: &Value,
    what: &str,
    wanted: impl Fn(&Answer) -> bool,
) -> Result<()> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match apply(env, plan, true).await? {
            answer if wanted(&answer) => return Ok(()),
            _ if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
            answer => bail!("{what}: not within {} s; the last answer: {answer:?}", TIMEOUT.as_secs()),
        }
    }
}

/// Returns a spec with some changed fields. Null removes a field.
fn changed(spec: &Value, changes: &Value) -> Value {
    let mut spec = spec.clone();
    json_patch::merge(&mut spec, changes);
    spec
}

/// A plan that was stored with the old names can be applied again and edited, and completes. A new plan with them is refused, and so is
/// any change of the ended plan.
async fn only_a_stored_plan_keeps_old_names(env: CaseEnv) -> Result<()> {
    let [node] = env.nodes(["a"], 10).await?;
    let old = json!({
        "nodes": {"names": [node]},
        "suspend": true,
        "onWindowEnd": "Return",
        "onNodeTimeout": "Keep",
        "timeouts": {"node": "5m", "handOff": "10m"},
        "handOff": {"until": "Rebooted", "then": "Uncordon", "awaitVolumesDetached": false},
    });
    let name = env.named("plan");
    let install = async |crd: &str| {
        let file = in_repository(crd).display().to_string();
        env.installation.testbed.kubectl(&["apply", "--server-side", "--force-conflicts", "-f", &file]).await
    };
    install("e2e/released/0ba36e99/crd.yaml").await?;
    apply_until(&env, &plan(&name, &old), "the old CRD is served", |answer| answer.is_accepted).await?;
    let answer = apply(&env, &plan(&name, &old), false).await?;
    ensure!(answer.is_accepted, "{answer:?}");
    install("crds/drainplan.yaml").await?;
    let is_refused = |answer: &Answer| answer.body.contains("write afterDrain.waitFor: Reboot");
    apply_until(&env, &plan(&env.named("new"), &old), "a new plan is refused", is_refused).await?;
    // A change of the CRD ends the watches that began before it.
    let run = PlanRun::watch(env.client(), &name).await?;

    let answer = apply(&env, &plan(&name, &changed(&old, &json!({"onNodeTimeout": "Return"}))), true).await?;
    ensure!(answer.body.contains("write onNodeTimeout: Uncordon"), "{answer:?}");
    let resumed = changed(&old, &json!({"suspend": null}));
    let answer = apply(&env, &plan(&name, &resumed), false).await?;
    ensure!(answer.is_accepted, "{answer:?}");
    env.node_in_maintenance(&node).await?;
    nodes::tells(env.client(), &node, json!({"bootID": "second-boot"})).await?;
    run.ends(PlanPhase::Completed, TIMEOUT).await?;

    let answer = apply(&env, &plan(&name, &resumed), false).await?;
    ensure!(answer.is_accepted, "{answer:?}");
    let respelled = changed(&resumed, &json!({"onWindowEnd": "Uncordon"}));
    let answer = apply(&env, &plan(&name, &respelled), true).await?;
    ensure!(answer.body.contains("the plan has ended and its spec cannot change"), "{answer:?}");
    env.node_becomes(&node, false, &[]).await
}
