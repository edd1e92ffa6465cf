//! The sample for weekly reboots, and the weeks between its runs.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use drainplan_model::api::{DrainPlanStatus, NeedState, PlanPhase, names};
use harness::{Check, PlanRun, describe_status, in_repository};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::Node;
use kube::{Api, ResourceExt as _};
use serde_json::{Value, json};

use crate::cluster::{Cluster, TIMEOUT};

const NAME: &str = "weekly-reboots";
const WEEK: SignedDuration = SignedDuration::from_hours(7 * 24);
/// How long a run may take for each node, in addition to [`TIMEOUT`].
const PER_NODE: Duration = Duration::from_mins(2);

/// Returns the sample without its window. As docs/guides/databases.md says, it gives up the emptyDir volumes of the database.
pub fn manifest() -> Result<Value> {
    let sample = std::fs::read_to_string(in_repository(&format!("manifests/samples/{NAME}.yaml")))?;
    let mut plan: Value = serde_saphyr::from_str(&sample)?;
    plan["spec"].as_object_mut().context("the plan has no spec")?.remove("windows");
    plan["spec"]["pods"]["emptyDir"] = json!("Evict");
    Ok(plan)
}

/// Creates the sentinel file on nodes, and waits until the reboot component has labelled them.
pub async fn need_reboots(cluster: &Cluster, nodes: &[&str]) -> Result<()> {
    let nodes = nodes.join(" ");
    let label = names::REBOOT_REQUIRED.replace('.', "\\.");
    let script = format!(
        "for node in {nodes}; do testbed exec $node touch /run/reboot-required; done
        kubectl wait nodes {nodes} --for='jsonpath={{.metadata.labels.{label}}}' --timeout=4m"
    );
    cluster.sh(&script).await.map(drop)
}

/// Moves the last maintenance of a node a week back, because a standing plan takes no node twice in a day.
pub async fn backdate(cluster: &Cluster, plan: &str, name: &str) -> Result<()> {
    let node = Api::<Node>::all(cluster.client.clone()).get(name).await?;
    let Some(text) = node.annotations().get(names::LAST_RESULT) else { return Ok(()) };
    let mut records: Value = serde_json::from_str(text)?;
    for field in ["at", "back"] {
        let time: Timestamp = serde_json::from_value(records[plan][field].take())?;
        records[plan][field] = json!(time - WEEK);
    }
    let annotate = format!("kubectl annotate node {name} --overwrite '{}={records}'", names::LAST_RESULT);
    cluster.sh(&annotate).await.map(drop)
}

/// The plan in a cluster. It is suspended between its runs, so that a run finds all labels at once, as at the start of a window.
pub struct WeeklyPlan<'c> {
    cluster: &'c Cluster,
    plan: PlanRun,
}

impl<'c> WeeklyPlan<'c> {
    pub async fn create(cluster: &'c Cluster) -> Result<Self> {
        let plan = cluster.plan(NAME, manifest()?["spec"].take()).await?;
        Ok(Self { cluster, plan })
    }

    /// Lets a week pass, in which these nodes get an update.
    pub async fn pass_week(&self, nodes: &[&str]) -> Result<()> {
        self.plan.needs_nothing(TIMEOUT).await?;
        let generation = self.plan.change(json!({"suspend": true})).await?.metadata.generation;
        self.plan.shows("the suspension", TIMEOUT, |status| status.observed_generation >= generation).await?;
        for node in nodes {
            backdate(self.cluster, NAME, node).await?;
        }
        need_reboots(self.cluster, nodes).await?;
        let due: Vec<_> = nodes.iter().map(|node| (*node, NeedState::Due)).collect();
        self.plan.lists_needs(&due, TIMEOUT).await.map(drop)
    }

    /// Starts the run with this number, which must complete with these nodes done.
    pub async fn run(&self, number: i32, nodes: &[&str]) -> Result<()> {
        self.plan.change(json!({"suspend": null})).await?;
        let has_ended = |status: &DrainPlanStatus| match &status.last_run {
            Some(run) if run.run >= number => Check::Found(run.clone()),
            _ => Check::NotYet(describe_status(status)),
        };
        let count = u8::try_from(nodes.len())?;
        let run = self.plan.until("ends its run", TIMEOUT + PER_NODE * u32::from(count), has_ended).await?;
        let is_complete = run.phase == PlanPhase::Completed && run.node_counts.done == i32::from(count);
        ensure!(is_complete, "the run has not completed all nodes: {run:?}");
        self.cluster.nodes_are_clean().await
    }

    pub fn statuses(&self) -> Vec<DrainPlanStatus> {
        self.plan.statuses()
    }
}
