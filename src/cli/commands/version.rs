//! `kubectl drainplan version`.

use drainplan_model::api::visible_line;
use jiff::Timestamp;
use serde::Serialize;

use crate::cli::args::Global;
use crate::cli::read::live::Live;
use crate::cli::read::{controller_lease, request_errors};
use crate::cli::terminal::output::{Exit, Outcome};
use crate::controller::VERSION;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Serialize)]
struct Versions {
    plugin: &'static str,
    controller: Option<String>,
}

/// Prints the version of the plugin, also if the cluster cannot be reached.
pub async fn run(global: &Global, only_plugin: bool) -> anyhow::Result<Outcome> {
    let (controller, remark, exit) = if only_plugin {
        (None, None, Exit::Success)
    } else {
        match of_controller(global).await {
            Ok(Ok(version)) => (Some(version.clone()), Some(version), Exit::Success),
            Ok(Err(why)) => (None, Some(why.to_owned()), Exit::Success),
            Err(error) => (None, Some(format!("unknown: {}", request_errors::sentence(&error))), Exit::Error),
        }
    };
    let line = remark.map_or_default(|text| format!("controller: {}\n", visible_line(&text)));
    Outcome::of(global.output, &Versions { plugin: VERSION, controller }, exit, || {
        format!("plugin:     {VERSION}\n{line}")
    })
}

/// Returns the version of the controller, or why a cluster that answers does not tell it.
async fn of_controller(global: &Global) -> anyhow::Result<Result<String, &'static str>> {
    let live = Live::connect(global).await?;
    live.once().apiserver_version().await?;
    Ok(match controller_lease::read(live.once()).await {
        None => Err("unknown, because you may not list Leases"),
        Some(leases) if controller_lease::why_not_running(&leases, Timestamp::now()).is_some() => {
            Err("none is running")
        }
        Some(leases) => controller_lease::version(&leases).ok_or("unknown, because no single Lease tells it"),
    })
}
