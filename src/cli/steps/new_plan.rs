//! How a new plan reaches the cluster.

use anyhow::Context as _;
use drainplan_model::api::names::COMMAND_FIELD_MANAGER;
use drainplan_model::api::{AfterDrain, DrainPlan, PodRule, Window};
use drainplan_model::cluster::only_plan;
use drainplan_planner::planner::{Calendar, warnings_of_spec};
use k8s_openapi::api::core::v1::Node;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
use kube::ResourceExt as _;
use kube::api::PostParams;
use kube::core::{PartialObjectMeta, Selector, SelectorExt as _};
use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::args::drain::DryRun;
use crate::cli::read::controller_lease;
use crate::cli::read::live::Live;
use crate::cli::read::plans::{as_json, missing};
use crate::cli::terminal::output::{Exit, Outcome, warn};

/// Returns a plan as in a file. Fails if the spec has unknown fields or wrong values.
pub fn manifest(name: &str, spec: &Value) -> anyhow::Result<Value> {
    let plan = json!({"apiVersion": "drainplan.dev/v1alpha1", "kind": "DrainPlan", "metadata": {"name": name}, "spec": spec});
    let read = only_plan("the command line", &plan.to_string())?.spec;
    Calendar::of(&read).map_err(anyhow::Error::msg)?;
    if let Some(problem) = read.after_drain.as_ref().and_then(AfterDrain::version_problem) {
        anyhow::bail!(problem);
    }
    if let Some(problem) = read.signal_problem() {
        anyhow::bail!(problem);
    }
    let rules = read.pod_policy().rules;
    anyhow::ensure!(
        rules
            .iter()
            .filter_map(PodRule::completion_limit)
            .all(|limit| limit.value() < read.node_timeout().value()),
        "atMost of a rule is a part of timeouts.node ({}), and the eviction follows it: set a longer timeouts.node, or a shorter atMost in pods.rules",
        read.node_timeout()
    );
    let is_short = |window: &Window| window.duration.value() < read.node_timeout().value();
    anyhow::ensure!(
        read.finishes_after_window() || !read.windows.iter().any(is_short),
        "a window is shorter than timeouts.node ({}), so no node would ever be started: set a longer window, or a shorter timeouts.node",
        read.node_timeout()
    );
    let idle = read.timeouts.as_ref().and_then(|timeouts| timeouts.idle.as_ref());
    anyhow::ensure!(
        idle.is_none_or(|idle| read.windows.iter().all(|window| window.duration.value() >= idle.value())),
        "a window is shorter than timeouts.idle, which counts anew in each window: set a longer window, or a shorter timeouts.idle"
    );
    Ok(plan)
}

/// Returns the nodes that a plan's selector matches, or its names.
pub fn selected(plan: &DrainPlan, all: &[&PartialObjectMeta<Node>]) -> anyhow::Result<Vec<String>> {
    let Some(selector) = &plan.spec.nodes.selector else { return Ok(plan.spec.nodes.names.clone()) };
    let selector = Selector::try_from(serde_json::from_value::<LabelSelector>(json!(selector))?)?;
    Ok(all.iter().filter(|node| selector.matches(node.labels())).map(|node| node.name_any()).collect())
}

/// Creates a plan, or only shows it. `exists` says what to do if there is one with its name.
pub async fn send(
    global: &Global,
    live: Option<&Live>,
    (plan, dry_run): (&Value, DryRun),
    exists: &str,
) -> anyhow::Result<Outcome> {
    let name = plan.pointer("/metadata/name").and_then(Value::as_str).unwrap_or_default();
    let spec = serde_json::from_value::<DrainPlan>(plan.clone())?.spec;
    for warning in warnings_of_spec(&spec, spec.nodes.names.len()) {
        warn(&warning.message.whole());
    }
    if dry_run != DryRun::Client
        && let Some(live) = live
    {
        post(live, plan, dry_run, exists).await?;
        if dry_run == DryRun::None {
            controller_lease::warn(global, live.once()).await;
        }
    }
    let flags = global.connection.cluster_flags();
    Outcome::of(global.output, plan, Exit::Success, || match dry_run {
        DryRun::None => format!(
            "drainplan.drainplan.dev/{name} created\nTo follow it: kubectl drainplan status {name} --watch{flags}\n"
        ),
        DryRun::Client => format!("drainplan.drainplan.dev/{name} created (dry run)\n"),
        DryRun::Server => format!("drainplan.drainplan.dev/{name} created (server dry run)\n"),
    })
}

/// Sends a new plan to the API server, and returns it as stored.
pub async fn post(live: &Live, plan: &Value, dry_run: DryRun, exists: &str) -> anyhow::Result<DrainPlan> {
    let name = plan.pointer("/metadata/name").and_then(Value::as_str).unwrap_or_default();
    let params =
        PostParams { dry_run: dry_run == DryRun::Server, field_manager: Some(COMMAND_FIELD_MANAGER.into()) };
    match as_json(live).create(&params, &serde_json::from_value(plan.clone())?).await {
        Ok(stored) => Ok(serde_json::from_value(json!(stored))?),
        Err(kube::Error::Api(status)) if status.code == 409 => {
            anyhow::bail!("plan {name} exists already; {exists}")
        }
        Err(kube::Error::Api(status)) if status.code == 404 => Err(missing(name, kube::Error::Api(status))),
        Err(error) => Err(error).with_context(|| format!("cannot create plan {name}")),
    }
}
