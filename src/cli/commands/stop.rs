//! `kubectl drainplan stop`.

use serde_json::json;

use crate::api::names::STATE;
use crate::api::{DrainPlan, NodePhase, words};
use crate::cli::args::Global;
use crate::cli::read::gitops::GitManager;
use crate::cli::steps::change_plan;
use crate::cli::terminal::output::Outcome;

pub async fn run(global: &Global, name: &str) -> anyhow::Result<Outcome> {
    let plan = change_plan::suspend(global, name, true).await?;
    let flags = global.connection.cluster_flags();
    let ordered = work_may_go_on(&plan).unwrap_or_default();
    let draining = drains_wait(&plan).unwrap_or_default();
    let end = git_tool(&plan).map_or_else(
        || format!("`kubectl delete drainplan {name}{flags}` ends it, and uncordons the nodes that it is draining."),
        |tool| format!("To end it, remove it from git: if you delete it here, {tool} starts it anew."),
    );
    Ok(Outcome::success(format!(
        "plan {name} is paused: no more pods are evicted, and no more maintenance is requested.\n{ordered}{draining}\
         `kubectl drainplan resume {name}{flags}` continues it. {end}\n"
    )))
}

/// Says what becomes of the nodes whose drain a stop interrupts.
fn drains_wait(plan: &DrainPlan) -> Option<String> {
    let nodes = plan.status.as_ref()?.nodes.iter().filter(|node| node.phase == NodePhase::Draining);
    let names: Vec<&str> = nodes.map(|node| node.name.as_str()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "If the pause outlasts timeouts.node, the plan removes its cordon from {}.\n",
            words::list(&names)
        )
    })
}

/// Names the nodes whose maintenance a stop may no longer prevent.
fn work_may_go_on(plan: &DrainPlan) -> Option<String> {
    let nodes = plan.status.as_ref()?.nodes.iter().filter(|node| node.phase == NodePhase::Maintenance);
    let names: Vec<&str> = nodes.map(|node| node.name.as_str()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "The label {STATE} is removed from {}. A reboot or other work that has begun there goes on, so the cordon stays.\n\
             A deletion of the plan waits for a requested reboot or upgrade, at most until the node's deadline.\n",
            words::list(&names)
        )
    })
}

/// Returns the tool that creates the plan from git, and creates it again when it is deleted.
fn git_tool(plan: &DrainPlan) -> Option<&'static str> {
    let object = json!({"metadata": plan.metadata});
    Some(GitManager::of(&object)?.tool)
}
