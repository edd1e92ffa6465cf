//! The end of the demo: the budgets are corrected by `doctor --fix`, and the same plan drains all nodes.

use std::path::Path;
use std::time::Duration;

use anyhow::{Result, ensure};
use drainplan::api::PlanPhase;
use harness::{Installation, PlanRun};
use tokio::process::Command;

use super::held::{HELD, Held};
use super::screen::{Colour, paint, say};
use super::story::{PLAN, Story};
use super::verdict::{DIFFERS, INSTEAD};

/// Timeout for the plan.
const LIMIT: Duration = Duration::from_mins(3);
const EXPECTED: &str = "after `kubectl drainplan doctor --fix` the first plan drains all 10 nodes";

/// Corrects the budgets and runs the plan again. Returns whether it completes.
pub async fn run(installation: &Installation, program: &Path) -> Result<bool> {
    // The PDB of an only pod is corrected only by its name, so the first command ends with 3.
    let only_pods: Vec<String> = HELD.iter().filter(|held| held.replicas == 1).map(Held::name).collect();
    for (names, code) in [(Vec::new(), 3), (only_pods, 0)] {
        let arguments = [["doctor", "--fix", "--yes"].map(String::from).to_vec(), names].concat();
        let mut doctor = Command::new(program);
        // The backup of the budgets is written to the working directory.
        doctor.args(&arguments).current_dir(installation.testbed.dir());
        let output = doctor.env("KUBECONFIG", installation.testbed.kubeconfig()).output().await?;
        let printed = String::from_utf8([output.stderr, output.stdout].concat())?;
        ensure!(output.status.code() == Some(code), "doctor has ended with {}: {printed}", output.status);
        let line = format!("$ kubectl drainplan {}", arguments.join(" "));
        say!("{}\n{}\n", paint(Colour::Faint, &line), printed.trim_end());
    }
    // The services that moved before run on the spare node.
    installation.testbed.kubectl(&["label", "node", "spare", "pool=workers", "--overwrite"]).await?;
    say!(
        "{}",
        paint(
            Colour::Faint,
            "$ kubectl label node spare pool=workers --overwrite   (so that the plan drains it, too)"
        )
    );
    installation.testbed.kubectl(&["delete", "drainplan", PLAN]).await?;
    Story::apply(installation).await?;
    let plan = PlanRun::watch(installation.client(), PLAN).await?;
    let ended = plan.ends(PlanPhase::Completed, LIMIT).await;
    let progress = ended.as_ref().ok().and_then(|status| status.progress.clone());
    let is_good = progress.as_deref() == Some("10/10");
    if is_good {
        say!("  {} {EXPECTED}", paint(Colour::Green, "✓"));
    } else {
        let instead = ended.err().map_or_else(|| format!("{progress:?}"), |error| format!("{error:#}"));
        say!("  {} {EXPECTED}{INSTEAD}{instead}", paint(Colour::Red, DIFFERS));
    }
    Ok(is_good)
}
