//! Will the next upgrade of each node pool succeed? Follows the documented steps of its provider on a simulated copy of the cluster.
//!
//! | file | content |
//! | --- | --- |
//! | `providers.rs` | the defaults of EKS, GKE, AKS and Karpenter, with their sources |
//! | `pool.rs` | the question, and the pools that it is about |
//! | `course.rs` `drain.rs` `karpenter.rs` `protection.rs` | the upgrade of a pool, the drain of a node, and the nodes that Karpenter leaves alone |
//! | `causes.rs` `outages.rs` | why a drain has not ended, and which workloads lose all Ready pods |
//! | `faster.rs` | which number lets a slow budget finish in time |
//! | `problems.rs` `impact.rs` `verdict.rs` | the errors, the warnings and the result, in words |
//! | `report.rs` | the answer |

mod causes;
mod course;
mod drain;
mod faster;
mod impact;
mod karpenter;
mod outages;
mod pool;
mod problems;
mod protection;
mod providers;
mod report;
mod verdict;

use std::sync::Arc;

use super::gaps::{self, NotChecked};
use super::limits::Limit;
use super::workers::Workers;
use crate::api::words::{count, list, plural};
use crate::cluster::Node;
use crate::planner::held_by;
use pool::Pool;
pub use pool::{Changes, UpgradeQuestion};
pub use providers::Provider;
pub use report::{AssumedUpgrade, NodeResult, NodeUpgrade, PoolForecast, PoolResult, UpgradeForecast};

/// Why there is no forecast of an upgrade.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoUpgradeForecast {
    #[error("no node is in a pool of a known provider")]
    NoPool,
    #[error("no forecast for node pool {pool}: {limit}")]
    BeyondLimit { pool: String, limit: Limit },
}

/// Answers how the next upgrade of each pool would go. Each pool is upgraded alone, on the cluster as it is now.
pub fn forecast(
    question: &UpgradeQuestion,
    workers: &impl Workers,
) -> Result<UpgradeForecast, NoUpgradeForecast> {
    let pools = question.pools();
    if pools.is_empty() {
        return Err(NoUpgradeForecast::NoPool);
    }
    let answers = workers.map(&pools, |pool| {
        let course = course::run(question, &question.cluster, pool)
            .map_err(|limit| NoUpgradeForecast::BeyondLimit { pool: pool.name.to_owned(), limit })?;
        Ok((verdict::of_pool(question, pool, &course), course.autoscaled_nodes))
    });
    let (mut answers, autoscaled): (Vec<PoolForecast>, Vec<usize>) =
        answers.into_iter().collect::<Result<_, _>>()?;
    answers.sort_by_key(|pool| pool.result);
    let mut not_checked = unknown_nodes(question, &pools);
    not_checked.extend(gaps::of_pods(&question.cluster, pools.iter().flat_map(|pool| &pool.nodes).copied()));
    not_checked.extend(gaps::new_nodes(autoscaled.into_iter().sum()));
    Ok(UpgradeForecast { now: question.now, pools: answers, not_checked })
}

/// Says what the forecast lacks about nodes and autoscalers.
fn unknown_nodes(question: &UpgradeQuestion, pools: &[Pool<'_>]) -> Vec<NotChecked> {
    let cluster = &question.cluster;
    let known = cluster.intermediaries();
    let names =
        |nodes: &mut dyn Iterator<Item = &Arc<Node>>| nodes.map(|node| node.name.clone()).collect::<Vec<_>>();
    let mut notes = Vec::new();
    let mut note = |reason, message| notes.push(NotChecked { reason, pods: 0, message });

    let is_foreign =
        |node: &&Arc<Node>| Provider::of(node).is_none() && !cluster.is_control_plane(&node.name);
    let foreign = names(&mut cluster.nodes().filter(is_foreign));
    if question.provider.is_none() && !foreign.is_empty() {
        let nodes = count(foreign.len(), "node");
        let are = plural(foreign.len(), "is", "are");
        note(
            "NoProvider",
            format!("{nodes} ({}) {are} in no pool of a known provider, and not checked", list(&foreign)),
        );
    }
    let nodes = pools.iter().flat_map(|pool| &pool.nodes).copied();
    let marked = names(&mut nodes.filter(|node| cluster.has_drain_sign(&node.name)));
    if !marked.is_empty() {
        let message = format!(
            "a cordon or another sign of a drain is on {} ({}); the forecast is of a whole upgrade from now, also of the nodes that \
             are new already",
            count(marked.len(), "node"),
            list(&marked)
        );
        note("DrainInProgress", message);
    }
    if let Some(plan) = pools.iter().flat_map(|pool| &pool.nodes).find_map(|node| held_by(node).next()) {
        let message = format!(
            "plan {plan} says when Karpenter replaces its drifted nodes, and this forecast is of Karpenter alone; see also \
             kubectl drainplan forecast PLAN"
        );
        note("HeldByPlan", message);
    }
    let of_karpenter =
        pools.iter().filter(|pool| pool.provider == Provider::Karpenter && pool.timeout.is_none());
    let mut unclaimed = of_karpenter
        .flat_map(|pool| &pool.nodes)
        .copied()
        .filter(|node| !known.node_claims.contains_key(&node.name));
    let unclaimed = names(&mut unclaimed);
    if !unclaimed.is_empty() {
        let message = format!(
            "no NodeClaim could be read for {} ({}), so the forecast assumes no terminationGracePeriod; allow list on \
             nodeclaims.karpenter.sh, also for kubectl drainplan dump",
            count(unclaimed.len(), "node"),
            list(&unclaimed)
        );
        note("NodeClaims", message);
    }
    if known.lacks_autoscalers {
        let message =
            "the HorizontalPodAutoscalers could not be listed, so no PDB was checked at their minimum";
        note("Autoscalers", message.to_owned());
    }
    notes
}
