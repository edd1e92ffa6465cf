//! Tells from the Lease of the controller whether one is running, and with which flags.

mod annotations;
mod find;
mod renewal;
#[cfg(test)]
mod tests;

pub use annotations::{chat_problem, requires_reboot_plan, version};
use drainplan_model::api::Message;
use drainplan_planner::planner::Settings;
pub use find::read;
use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use kube::Client;
pub use renewal::why_not_running;

use crate::cli::args::Global;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output;

/// Warns if no controller seems to run plans.
pub async fn warn(global: &Global, client: Client) {
    if let Some(problem) = problem(client).await {
        output::warn(&Layout::new(global).line(&problem));
    }
}

/// Returns why no controller seems to run plans. `None` means that one does, or that Leases may not be listed.
pub async fn problem(client: Client) -> Option<Message> {
    problem_of(&read(client).await?, Timestamp::now())
}

/// Returns why no controller with these Leases runs plans.
pub fn problem_of(leases: &[Lease], now: Timestamp) -> Option<Message> {
    if let Some(problem) = why_not_running(leases, now) {
        return Some(problem);
    }
    if annotations::is_read_only(leases) {
        return Some("The controller is read-only, so it runs no plan. Install it without readOnly.".into());
    }
    None
}

/// Returns the settings of the controller; `None` if Leases may not be listed.
pub async fn settings(client: Client) -> Option<Settings> {
    Some(Settings::of_leases(&read(client).await?))
}
