//! `kubectl drainplan list`, `stop` and `resume`.

use anyhow::Context as _;
use jiff::Timestamp;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use kube::api::{ListParams, Patch, PatchParams};
use kube::{Api, ResourceExt as _};
use serde::Serialize;
use serde_json::json;

use super::args::Global;
use super::gitops::GitManager;
use super::live::Live;
use super::output::{Exit, Outcome, say};
use super::status::missing;
use super::table::{self, Table};
use crate::api::names::{COMMAND_FIELD_MANAGER, STATE};
use crate::api::words::{self, span};
use crate::api::{DrainPlan, NodePhase, PlanPhase, WaitingFor};
use crate::controller::transport::connection::url_path::segment;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
struct PlansReport {
    plans: Vec<Plan>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Plan {
    name: String,
    phase: Option<PlanPhase>,
    progress: Option<String>,
    pods_waiting: i32,
    blocked_on: Option<String>,
    expected_end: Option<Time>,
    waiting_for: Option<WaitingFor>,
    created_at: Option<Time>,
}

impl Plan {
    pub(super) fn of(plan: &DrainPlan) -> Self {
        let status = plan.status.clone().unwrap_or_default();
        Self {
            name: plan.name_any(),
            phase: status.phase,
            progress: status.progress,
            pods_waiting: status.pod_counts.map_or(0, |counts| counts.waiting),
            blocked_on: status.blocked_on,
            expected_end: status.expected_end,
            waiting_for: status.waiting_for,
            created_at: plan.creation_timestamp(),
        }
    }
}

/// Reads one plan.
pub(super) async fn get(live: &Live, name: &str) -> anyhow::Result<DrainPlan> {
    Api::all(live.once()).get(&segment(name)?).await.map_err(|error| missing(name, error))
}

/// Merges a patch into a plan.
pub(super) async fn change(live: &Live, name: &str, patch: &serde_json::Value) -> anyhow::Result<()> {
    let changed =
        Api::<DrainPlan>::all(live.once()).patch(&segment(name)?, &as_command(), &Patch::Merge(patch)).await;
    changed.map(drop).with_context(|| format!("cannot change plan {name}"))
}

/// Returns the parameters with the field manager of the plugin.
pub(super) fn as_command() -> PatchParams {
    PatchParams { field_manager: Some(COMMAND_FIELD_MANAGER.into()), ..PatchParams::default() }
}

/// Lists the plans.
pub(super) async fn list(global: &Global) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    let plans: Api<DrainPlan> = Api::all(live.once());
    let listed = plans.list(&ListParams::default()).await.map_err(|error| missing("", error))?;
    if !listed.items.iter().all(DrainPlan::has_ended) {
        super::controller_lease::warn(global, live.once()).await;
    }
    let report = PlansReport { plans: listed.items.iter().map(Plan::of).collect() };
    Outcome::of(global.output, &report, Exit::Success, || table(&report.plans, table::width()))
}

/// Formats plans, with one row for each.
pub(super) fn table(plans: &[Plan], width: usize) -> String {
    if plans.is_empty() {
        return "There are no plans. `kubectl drainplan drain NODE` drains a node without one.\n".to_owned();
    }
    let mut table =
        Table::new(&["NAME", "PHASE", "NODES", "WAITING", "BLOCKED ON", "ETA", "NEXT NODE", "AGE"], width);
    let or_dash = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    for plan in plans {
        table.row(vec![
            plan.name.clone(),
            or_dash(plan.phase.map(|phase| format!("{phase:?}"))),
            or_dash(plan.progress.clone()),
            plan.pods_waiting.to_string(),
            or_dash(plan.blocked_on.clone()),
            or_dash(plan.expected_end.as_ref().map(|at| table::instant(at.0))),
            or_dash(plan.waiting_for.as_ref().map(|waiting| waiting.reason.clone())),
            or_dash(plan.created_at.as_ref().map(|at| span(Timestamp::now().duration_since(at.0)))),
        ]);
    }
    table.render()
}

/// Suspends or resumes a plan.
pub(super) async fn suspend(global: &Global, name: &str, suspend: bool) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    say(global.output, &live.context_line());
    let plan = get(&live, name).await?;
    if plan.has_ended() {
        anyhow::bail!(
            "plan {name} has ended: delete it, or create a new plan; `kubectl drainplan retry {name}` does that for failed nodes"
        );
    }
    change(&live, name, &json!({"spec": {"suspend": suspend}})).await?;
    let flags = global.connection.cluster_flags();
    Ok(Outcome::success(if suspend {
        let ordered = work_may_go_on(&plan).unwrap_or_default();
        let draining = drains_wait(&plan).unwrap_or_default();
        let end = git_tool(&plan).map_or_else(
            || format!("`kubectl delete drainplan {name}{flags}` ends it, and uncordons the nodes that it is draining."),
            |tool| format!("To end it, remove it from git: if you delete it here, {tool} starts it anew."),
        );
        format!(
            "plan {name} is paused: no more pods are evicted, and no more maintenance is requested.\n{ordered}{draining}\
             `kubectl drainplan resume {name}{flags}` continues it. {end}\n"
        )
    } else if let Some(failed) = plan.status.as_ref().and_then(|status| status.stopped_by.first()) {
        format!(
            "plan {name} is not paused, but the failed node {} still stops it: `kubectl drainplan status {name}{flags}` says what to do\n",
            crate::api::visible_line(&failed.name)
        )
    } else if let Some(worse) =
        plan.status.iter().flat_map(|status| &status.worse_nodes).find(|node| node.lost_at.is_none())
    {
        format!(
            "plan {name} is not paused, but waits until node {} has recovered: `kubectl drainplan status {name}{flags}` says more\n",
            crate::api::visible_line(&worse.name)
        )
    } else {
        format!(
            "plan {name} continues: `kubectl drainplan status {name} --watch{flags}` shows its progress\n"
        )
    }))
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
