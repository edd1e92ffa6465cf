// Drains one node with a DrainPlan, and prints the result: cargo run --example drain_node -- worker-1

use anyhow::{Context as _, Result, bail};
use drainplan::api::{AfterDrain, DrainPlan, DrainPlanSpec, PlanPhase, Then};
use kube::api::PostParams;
use kube::runtime::wait::await_condition;
use kube::{Api, Client};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let node = std::env::args().nth(1).context("name a node")?;
    let evicted = drain(Client::try_default().await?, &node).await?;
    println!("{node} is drained; {evicted} pods were evicted");
    Ok(())
}

/// Creates a plan for a node, waits for its end, and returns the number of evictions.
pub async fn drain(client: Client, node: &str) -> Result<i32> {
    let after_drain = AfterDrain { then: Some(Then::KeepCordoned), ..Default::default() };
    let mut spec = DrainPlanSpec { after_drain: Some(after_drain), ..Default::default() };
    spec.nodes.names.push(node.to_owned());

    let name = format!("drain-{node}");
    let plans = Api::<DrainPlan>::all(client);
    plans.create(&PostParams::default(), &DrainPlan::new(&name, spec)).await?;

    let plan = await_condition(plans, &name, has_stopped).await?;
    let status = plan.and_then(|plan| plan.status).context("the plan was deleted")?;
    match status.phase {
        Some(PlanPhase::Completed) => Ok(status.pod_counts.map_or(0, |pods| pods.evicted)),
        _ => bail!("the plan needs help: kubectl drainplan status {name}"),
    }
}

/// Whether the plan has ended, is stalled, or is deleted.
fn has_stopped(plan: Option<&DrainPlan>) -> bool {
    let Some(plan) = plan else { return true };
    plan.status.as_ref().is_some_and(|status| status.run_has_ended() || status.stalled_reason().is_some())
}
