//! `kubectl drainplan resume`.

pub mod accept;

use drainplan_model::api::visible_line;

use crate::cli::args::Global;
use crate::cli::steps::change_plan;
use crate::cli::terminal::output::Outcome;

pub async fn run(global: &Global, name: &str) -> anyhow::Result<Outcome> {
    let status = change_plan::suspend(global, name, false).await?.status.unwrap_or_default();
    let flags = global.connection.cluster_flags();
    Ok(Outcome::success(if let Some(failed) = status.stopped_by.first() {
        format!(
            "plan {name} is not suspended, but stalled, because node {} has failed: `kubectl drainplan status {name}{flags}` says what to do\n",
            visible_line(&failed.name)
        )
    } else if let Some(worse) = status.notes.worse_nodes.iter().find(|node| node.lost_at.is_none()) {
        format!(
            "plan {name} is not suspended, but waits until node {} has recovered: `kubectl drainplan status {name}{flags}` says more\n",
            visible_line(&worse.name)
        )
    } else if let Some(reason) = status.stalled_reason() {
        format!(
            "plan {name} is not suspended, but stalled with {}: `kubectl drainplan status {name}{flags}` says what to do\n",
            visible_line(reason)
        )
    } else {
        format!(
            "plan {name} continues: `kubectl drainplan status {name} --watch{flags}` shows its progress\n"
        )
    }))
}
