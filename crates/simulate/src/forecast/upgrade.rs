//! Will the next upgrade of each node pool succeed? Follows the documented steps of its provider on a simulated copy of the cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::words::{count, list, plural};
use drainplan_model::cluster::Node;
use drainplan_planner::planner::held_by;

pub use super::answer::objects::{ObjectName, PoolProblem};
pub use super::answer::upgrade::{
    AssumedUpgrade, Effort, Excuse, HelpedUpgrade, NodeResult, NodeUpgrade, PoolForecast, UpgradeForecast,
    UpgradeInputs,
};
use super::answer::verdict::{NotChecked, Verdict};
use super::courses::limits::Limit;
use super::findings::losses::LocalVolumes;
use super::findings::{gaps, unread};
use super::of_pool;
use super::question::pool::Pool;
pub use super::question::pool::{Changes, UpgradeQuestion};
pub use super::question::providers::Provider;
pub use super::question::strategies::{Choice, PoolFileError, PoolSettings, chosen, read_pools};
use super::trials::simulator::Simulator;
use super::trials::workers::Workers;
pub use super::words::outline::{Outline, together};

/// Why there is no forecast of an upgrade.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum NoUpgradeForecast {
    #[error("no node is in a pool of a known provider")]
    NoPool,
    #[error(
        "no node is in an existing pool of these files ({0}); check that the files and the nodes are of the same cluster and provider"
    )]
    OtherCluster(String),
    #[error("no forecast for node pool {pool}: {limit}")]
    BeyondLimit { pool: String, limit: Limit },
}

/// Answers how the next upgrade of each pool would go. Each pool is upgraded alone, on the cluster as it is now.
pub fn forecast(
    question: &UpgradeQuestion,
    workers: &dyn Workers,
) -> Result<UpgradeForecast, NoUpgradeForecast> {
    let pools = question.pools();
    let first = pools.first().ok_or(NoUpgradeForecast::NoPool)?;
    let empty = pools_without_nodes(question, &pools)?;
    let volumes = LocalVolumes::of(&question.cluster);
    let beyond =
        |pool: &Pool<'_>, limit| NoUpgradeForecast::BeyondLimit { pool: pool.name.to_owned(), limit };
    let simulator = Simulator::new(question, &pools, workers).map_err(|limit| beyond(first, limit))?;
    let answers = workers.map(&pools, |pool| {
        of_pool::forecast(&simulator, pool, &volumes).map_err(|limit| beyond(pool, limit))
    });
    let (answers, autoscaled): (Vec<PoolForecast>, Vec<usize>) =
        answers.into_iter().collect::<Result<_, _>>()?;
    let mut not_checked = Vec::from_iter(empty);
    not_checked.extend(unknown_nodes(question, &pools));
    not_checked.extend(gaps::of_pods(&question.cluster, pools.iter().flat_map(|pool| &pool.nodes).copied()));
    not_checked.extend(gaps::new_nodes(autoscaled.into_iter().sum()));
    let mut forecast = UpgradeForecast {
        now: question.now,
        inputs: UpgradeInputs::default(),
        result: Verdict::Unknown,
        passes: false,
        namespace: None,
        pools: answers,
        not_checked,
        absent_kinds: unread::absent_kinds(&question.cluster),
        effort: simulator.effort(),
    };
    forecast.sum_up();
    Ok(forecast)
}

/// Names the pools of the files that match no node. If none matches, the files would pass unchecked.
fn pools_without_nodes<'q>(
    question: &'q UpgradeQuestion,
    pools: &[Pool<'q>],
) -> Result<Option<NotChecked>, NoUpgradeForecast> {
    let nodes = question.cluster.nodes();
    let labelled = nodes.flat_map(|node| Provider::ALL.map(|of| Some((of, &**of.pool_of(node)?)))).flatten();
    let labelled = labelled.filter(|(of, _)| question.provider.is_none_or(|named| named == *of));
    let present: BTreeSet<(Provider, &str)> =
        labelled.chain(pools.iter().map(|pool| (pool.provider, pool.name))).collect();
    let existing = question.settings.iter().filter(|pool| pool.exists());
    let (matched, empty): (Vec<_>, Vec<_>) =
        existing.partition(|pool| present.contains(&(pool.provider, &*pool.name)));
    let names = Vec::from_iter(empty.iter().map(|pool| &*pool.name).collect::<BTreeSet<_>>());
    if names.is_empty() {
        return Ok(None);
    }
    if matched.is_empty() {
        return Err(NoUpgradeForecast::OtherCluster(list(&names)));
    }
    let are = plural(names.len(), "has no node, and is", "have no node, and are");
    let message =
        format!("{} of the files ({}) {are} not checked", count(names.len(), "pool"), names.join(", "));
    Ok(Some(NotChecked { reason: "PoolWithoutNodes", pods: 0, message }))
}

/// Says what the forecast lacks about nodes.
fn unknown_nodes(question: &UpgradeQuestion, pools: &[Pool<'_>]) -> Vec<NotChecked> {
    let cluster = &question.cluster;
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
    notes
}
