//! What a standing plan costs while no node needs it.

use anyhow::Result;
use harness::nodes::DEADLOCK;
use harness::{Installation, PlanRun};
use jiff::Timestamp;
use kube::Client;
use serde_json::json;

use super::churn;
use super::process::{self, Usage};
use super::size::Size;
use super::times::{MAX_START, UPDATING};

/// Changes nodes without a plan, and then with an idle one over all nodes. Prints what the controller needs for both.
pub async fn measure(installation: &Installation, client: &Client, size: Size) -> Result<()> {
    let (cpu_without, writes_without) = while_nodes_change(installation, client, size).await?;
    let spec = json!({
        "nodes": {
            "selector": {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]},
            "when": [{"condition": DEADLOCK}],
        },
        "repeat": "WhenNeeded",
        "afterDrain": {"then": "KeepCordoned"},
    });
    let plan = PlanRun::create(installation.client(), "standing", spec).await?;
    plan.needs_nothing(MAX_START).await?;
    let (cpu, writes) = while_nodes_change(installation, client, size).await?;
    plan.needs_nothing(MAX_START).await?;
    println!(
        "  an idle standing plan, with {} updates of nodes a second: {:.2} × the CPU time without a plan ({cpu:.1} % and {cpu_without:.1} % of a core)",
        churn::UPDATES_PER_SECOND,
        cpu / cpu_without
    );
    println!("    {writes} writes, and {writes_without} without a plan");
    plan.delete().await?;
    plan.gone(MAX_START).await
}

/// Returns the controller's percentage of a core, and the number of its writes.
async fn while_nodes_change(
    installation: &Installation,
    client: &Client,
    size: Size,
) -> Result<(f64, usize)> {
    let process = installation.controller.process()?;
    process::until_idle(process).await?;
    let (since, before) = (Timestamp::now(), Usage::of(process)?);
    churn::relabel_nodes(client, size.nodes, UPDATING).await?;
    let percent = Usage::of(process)?.percent_of_core(&before, UPDATING);
    let writes = installation.audit().requests(|it| it.received >= since && it.is_write_of_controller())?;
    Ok((percent, writes.len()))
}
