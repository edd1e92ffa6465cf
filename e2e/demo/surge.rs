//! A plan with `pods.surge: WhenBlocked` moves the services that blocked their nodes, without downtime.

use std::time::Duration;

use anyhow::Result;
use drainplan_model::api::PlanPhase;
use harness::{Installation, PlanRun, Recorder, Request};
use k8s_openapi::api::core::v1::Pod;
use kube::Api;
use serde_json::json;

use super::held::{HELD, Held};
use super::screen::{judge, tell, typed};
use super::story::fewest_ready;

const PLAN: &str = "without-downtime";
/// Timeout for the plan.
const LIMIT: Duration = Duration::from_mins(3);
const EXPECTED: &str =
    "all pods of these services moved, always with all replicas Ready, and no Deployment or PDB was changed";

/// Moves the pods whose budgets can never allow an eviction. Returns whether all of them were Ready all the time.
pub async fn run(installation: &Installation) -> Result<bool> {
    installation.add_component("surge").await?;
    typed("kubectl apply --server-side -k manifests/components/surge");
    let all: &[Held] = &HELD;
    // This budget may allow evictions as soon as it can be computed.
    let (left, moved): (Vec<&Held>, Vec<&Held>) =
        all.iter().partition(|held| held.reason == "BudgetSyncFailed");
    let mut watched: Vec<(&Held, Recorder<Pod>)> = Vec::new();
    for held in moved.iter().copied() {
        let pods = Api::namespaced(installation.client(), held.namespace);
        watched.push((held, Recorder::start(pods, None).await?));
    }
    let nodes: Vec<&str> = moved.iter().map(|held| held.node).collect();
    let spec = json!({
        "nodes": {"names": nodes},
        "pace": {"maxConcurrentNodes": nodes.len()},
        "pods": {"surge": "WhenBlocked"},
        "timeouts": {"node": "1m"},
        "afterDrain": {"then": "Uncordon"},
    });
    let plan = PlanRun::create(installation.client(), PLAN, spec).await?;
    let ended = plan.ends(PlanPhase::Completed, LIMIT).await;
    let writes = installation.audit().requests(|request| {
        request.is_write_of_controller()
            && matches!(request.resource.as_str(), "deployments" | "poddisruptionbudgets")
    })?;
    let mut wrong = Vec::new();
    for (held, pods) in &watched {
        let fewest = fewest_ready(pods, held.app);
        let of = held.replicas;
        tell(&held.name(), held.node, &format!("moved; never fewer than {fewest} of {of} pods Ready"));
        if u32::try_from(fewest).is_ok_and(|fewest| fewest < of) {
            wrong.push(format!("{} had {fewest} of {of} Ready pods", held.name()));
        }
    }
    for held in left {
        tell(
            &held.name(),
            held.node,
            "not in this plan: its budget works again when the finished Job is deleted",
        );
    }
    wrong.extend(ended.err().map(|error| format!("{error:#}")));
    wrong.extend(writes.iter().map(Request::line));
    Ok(judge(EXPECTED, &wrong))
}
