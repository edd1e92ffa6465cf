//! Changes a plan in the cluster.

use anyhow::Context as _;
use drainplan_model::api::DrainPlan;
use drainplan_model::api::names::COMMAND_FIELD_MANAGER;
use kube::Api;
use kube::api::{Patch, PatchParams};
use serde_json::json;

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::plans;
use crate::cli::terminal::output::say;
use crate::controller::transport::connection::url_path::segment;

/// Suspends or resumes a plan that has not ended. Returns the plan as it was before.
pub async fn suspend(global: &Global, name: &str, suspend: bool) -> anyhow::Result<DrainPlan> {
    let live = Live::connect(global).await?;
    say(global.output, &live.context_line());
    let plan = plans::get(&live, name).await?;
    if plan.has_ended() {
        anyhow::bail!(
            "plan {name} has ended: delete it, or create a new plan; `kubectl drainplan retry {name}` does that for failed nodes"
        );
    }
    merge(&live, name, &json!({"spec": {"suspend": suspend}})).await?;
    Ok(plan)
}

/// Merges a patch into a plan.
pub async fn merge(live: &Live, name: &str, patch: &serde_json::Value) -> anyhow::Result<()> {
    let changed =
        Api::<DrainPlan>::all(live.once()).patch(segment(name)?, &as_command(), &Patch::Merge(patch)).await;
    changed.map(drop).with_context(|| format!("cannot change plan {name}"))
}

/// Returns the parameters with the field manager of the plugin.
pub fn as_command() -> PatchParams {
    PatchParams { field_manager: Some(COMMAND_FIELD_MANAGER.into()), ..PatchParams::default() }
}
