//! Waits for the disruption controller after `doctor --fix`, so that the report has the new numbers of the budgets.

use std::time::Duration;

use anyhow::bail;
use drainplan_explain::budget::{self, Numbers};
use drainplan_model::cluster::{BudgetKey, Cluster, Pdb};
use jiff::Timestamp;
use k8s_openapi::api::policy::v1::PodDisruptionBudget;
use kube::{Api, ResourceExt as _};
use tokio::time::Instant;

use super::fix::Fix;
use crate::cli::args::Scope;
use crate::cli::read::live::Live;
use crate::cli::read::request_errors::sentence;
use crate::cli::terminal::output::warn;
use crate::controller::transport::connection::url_path::segment;

/// How long the disruption controller may take to compute a changed budget, and how often it is asked.
const COMPUTED_WITHIN: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Reads the cluster once the budgets of an applied fix are computed.
pub async fn read_cluster(live: &Live, scope: &Scope, fix: &Fix<'_>) -> anyhow::Result<Cluster> {
    for key in fix.patches.keys() {
        await_computed(live, key, None).await?;
    }
    let cluster = live.read(scope).await?;

    // A neglected budget keeps its generation, so only its numbers show whether it is computed.
    let mut outdated = Vec::new();
    for key in &fix.neglected {
        if let Some(budget) = cluster.budget(key)
            && has_outdated_numbers(&cluster, budget)
        {
            outdated.push(budget);
        }
    }
    if outdated.is_empty() {
        return Ok(cluster);
    }
    for budget in outdated {
        await_computed(live, &budget.key(), Some(&budget.resource_version)).await?;
    }
    live.read(scope).await
}

/// Whether the right numbers of a budget are known, and differ from those in its status.
fn has_outdated_numbers(cluster: &Cluster, budget: &Pdb) -> bool {
    let computed = budget::recompute(cluster, budget, Timestamp::now());
    let are_known = computed.sync_error.is_none() && computed.unread_scales.is_empty();
    are_known && computed.numbers != Numbers::reported(budget)
}

/// Waits until a budget is computed. A timeout is only a warning, because the change itself has succeeded.
async fn await_computed(live: &Live, key: &BudgetKey, outdated_version: Option<&str>) -> anyhow::Result<()> {
    let api: Api<PodDisruptionBudget> = Api::namespaced(live.once(), &key.namespace);
    let deadline = Instant::now() + COMPUTED_WITHIN;
    loop {
        let budget = match api.get(segment(&key.name)?).await {
            Ok(budget) => budget,
            Err(error) => {
                bail!("cannot read PDB {}/{}: {}", key.namespace, key.name, sentence(&error.into()))
            }
        };
        if is_computed(&budget, outdated_version) {
            return Ok(());
        }
        if Instant::now() > deadline {
            warn(&format!(
                "the disruption controller has not computed PDB {}/{} within {} s: is kube-controller-manager running?",
                key.namespace,
                budget.name_any(),
                COMPUTED_WITHIN.as_secs()
            ));
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Whether the status belongs to the present spec, and the resourceVersion is not the outdated one.
fn is_computed(budget: &PodDisruptionBudget, outdated_version: Option<&str>) -> bool {
    if outdated_version.is_some() && budget.metadata.resource_version.as_deref() == outdated_version {
        return false;
    }
    let observed = budget.status.as_ref().and_then(|status| status.observed_generation);
    observed >= budget.metadata.generation
}
