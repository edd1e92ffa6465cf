//! `kubectl drainplan list`.

use drainplan_model::api::words::span;
use drainplan_model::api::{DrainPlan, Wording};
use kube::Api;
use kube::api::ListParams;
use serde::Serialize;

use crate::cli::args::Global;
use crate::cli::read::controller_lease;
use crate::cli::read::live::Live;
use crate::cli::read::plans::missing;
use crate::cli::show::headline;
use crate::cli::show::plan_summary::PlanSummary;
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};
use crate::cli::terminal::table::Table;

/// The report. Scripts read its JSON, so its keys stay.
#[derive(Debug, Serialize)]
struct PlansReport {
    plans: Vec<PlanSummary>,
}

/// Lists the plans.
pub async fn run(global: &Global) -> anyhow::Result<Outcome> {
    let live = Live::connect(global).await?;
    let plans: Api<DrainPlan> = Api::all(live.once());
    let listed = plans.list(&ListParams::default()).await.map_err(|error| missing("", error))?;
    if !listed.items.iter().all(DrainPlan::has_ended) {
        controller_lease::warn(global, live.once()).await;
    }
    let report = PlansReport { plans: listed.items.iter().map(PlanSummary::of).collect() };
    Outcome::of(global.output, &report, Exit::Success, || {
        let layout = Layout::new(global);
        table(&report.plans, &headline::with_windows(layout.wording(), &listed.items), layout.width)
    })
}

/// Formats plans, with one row for each.
fn table(plans: &[PlanSummary], wording: &Wording, width: usize) -> String {
    if plans.is_empty() {
        return "There are no plans. `kubectl drainplan drain NODE` drains a node without one.\n".to_owned();
    }
    let mut table =
        Table::new(&["NAME", "PHASE", "NODES", "WAITING", "BLOCKED ON", "ETA", "NEXT NODE", "AGE"], width);
    let or_dash = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    for plan in plans {
        table.row(vec![
            plan.name.clone(),
            or_dash(plan.columns.phase.clone().or(plan.phase.map(|phase| format!("{phase:?}")))),
            or_dash(plan.progress.clone()),
            plan.pods_waiting.to_string(),
            or_dash(plan.blocked_on.clone()),
            or_dash(plan.expected_end.as_ref().map(|at| wording.time(at.0))),
            or_dash(
                plan.columns
                    .next_node
                    .as_deref()
                    .map(|it| wording.sentence(it))
                    .or(plan.waiting_for.as_ref().map(|it| it.reason.clone())),
            ),
            or_dash(plan.created_at.as_ref().map(|at| span(wording.now.duration_since(at.0)))),
        ]);
    }
    table.render()
}
