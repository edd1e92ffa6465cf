//! The end of the demo: the budgets are corrected by `doctor --fix`, and the same plan drains all nodes.

use std::time::Duration;

use anyhow::Result;
use drainplan_model::api::PlanPhase;
use harness::{Installation, PlanRun};

use super::commands;
use super::held::{HELD, Held};
use super::screen::{judge, typed};
use super::story::{PLAN, Story};

/// Timeout for the plan.
const LIMIT: Duration = Duration::from_mins(3);
const EXPECTED: &str = "after `kubectl drainplan doctor --fix` the first plan drains all 10 nodes";

/// Corrects the budgets and runs the plan again. Returns whether it completes.
pub async fn run(installation: &Installation) -> Result<bool> {
    // The PDB of an only pod is corrected only by its name, so the first command ends with 3.
    let only_pods: Vec<String> = HELD.iter().filter(|held| held.replicas == 1).map(Held::name).collect();
    for (names, code) in [(Vec::new(), 3), (only_pods, 0)] {
        let arguments = [["doctor", "--fix", "--yes"].map(String::from).to_vec(), names].concat();
        commands::plugin(&installation.testbed, &arguments.join(" "), code).await?;
    }
    // The services that moved before run on the spare node.
    installation.testbed.kubectl(&["label", "node", "spare", "pool=workers", "--overwrite"]).await?;
    typed("kubectl label node spare pool=workers --overwrite   (so that the plan drains it, too)");
    installation.testbed.kubectl(&["delete", "drainplan", PLAN]).await?;
    Story::apply(installation).await?;
    let plan = PlanRun::watch(installation.client(), PLAN).await?;
    let ended = plan.ends(PlanPhase::Completed, LIMIT).await;
    let progress = ended.as_ref().ok().and_then(|status| status.progress.clone());
    let instead = (progress.as_deref() != Some("10/10"))
        .then(|| ended.err().map_or_else(|| format!("{progress:?}"), |error| format!("{error:#}")));
    Ok(judge(EXPECTED, instead.as_slice()))
}
