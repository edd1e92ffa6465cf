//! What the budgets and the limits of a NodePool allow (`apis/v1/nodepool.go`, `controllers/disruption/helpers.go`).

use std::sync::Arc;

use drainplan_model::api::after;
use drainplan_model::cluster::{Cluster, NODE_POOL, Node, NodePool, Text, ZONE};
use drainplan_planner::planner::PoolBudget;
use jiff::{SignedDuration, Timestamp};

use super::karpenter_state::{KarpenterState, PoolState};
use super::state::WorldState;

/// In the best case, a node that has not been Ready for less than this time recovers, or is removed.
const PASSING: SignedDuration = SignedDuration::from_mins(10);
/// The entry of the limits that counts nodes.
const NODES: &str = "nodes";
/// A budget that has not opened after so many of its periods, or after this time, never does.
const MAX_PERIODS: usize = 2_000;
const HORIZON: SignedDuration = SignedDuration::from_hours(400 * 24);

pub(super) fn name_of(node: &Node) -> Text {
    node.labels.get(NODE_POOL).cloned().unwrap_or_default()
}

pub(super) fn pool_of<'c>(cluster: &'c Cluster, node: &Node) -> Option<&'c NodePool> {
    cluster.intermediaries().node_pools.get(node.labels.get(NODE_POOL)?)
}

/// Counts the nodes of a pool, and reads its schedules.
pub(super) fn load(cluster: &Cluster, name: &Text) -> PoolState {
    let pool = cluster.intermediaries().node_pools.get(name);
    let budgets = pool.into_iter().flat_map(|pool| &pool.budgets);
    let of_zone = || pool.into_iter().flat_map(|pool| &pool.requirements).filter(|it| *it.key == *ZONE);
    let zones = cluster.zones().map(|(zone, _)| zone).chain(of_zone().flat_map(|wanted| &wanted.values));
    let is_allowed = |zone: &&Text| {
        of_zone().all(|wanted| wanted.operator.holds(Some(zone), |zone| wanted.values.contains(zone)))
    };
    PoolState {
        zones: zones.filter(is_allowed).cloned().collect(),
        nodes: cluster.nodes().filter(|node| node.labels.get(NODE_POOL) == Some(name)).count(),
        budgets: budgets.map(PoolBudget::of).collect(),
        ..PoolState::default()
    }
}

impl PoolState {
    /// Returns the first time from `now` on at which the budgets allow more than so many nodes.
    pub(super) fn allows_more_than(&self, nodes: usize, now: Timestamp) -> Option<Timestamp> {
        let is_tight = |budget: &&PoolBudget| budget.nodes_of(self.nodes) <= nodes;
        let mut at = now;
        for _ in 0..MAX_PERIODS {
            match self.budgets.iter().filter(is_tight).filter_map(|budget| budget.applies_until(at)).max() {
                None => return Some(at),
                Some(until) if until > after(now, HORIZON) => return None,
                Some(until) => at = until,
            }
        }
        None
    }
}

/// Returns the nodes of a pool that use up its budget although Karpenter has not taken them.
pub(super) fn unready_nodes<'c>(
    world: &'c WorldState,
    pool: &'c Text,
) -> impl Iterator<Item = &'c Arc<Node>> {
    let cluster = world.store.cluster();
    let recovers = |node: &Node| {
        world.case.is_best
            && node.unready_since.is_some_and(|since| world.now.duration_since(since) < PASSING)
    };
    let is_of_pool = move |node: &&Arc<Node>| node.labels.get(NODE_POOL) == Some(pool);
    let is_joining = |node: &Node| {
        cluster
            .intermediaries()
            .node_claims
            .get(&node.name)
            .is_some_and(|claim| claim.uninitialized_since.is_some())
    };
    cluster.unhealthy_nodes().filter(is_of_pool).filter(move |node| {
        !node.is_ready() && !node.has_removal_taint() && !is_joining(node) && !recovers(node)
    })
}

/// Counts a node in its pool (1), or no longer (-1).
pub(super) fn count(world: &mut WorldState, node: &Node, sign: i32) {
    if let Some(model) = &mut world.karpenter {
        model.count(node, sign);
    }
}

impl KarpenterState {
    pub(super) fn count(&mut self, node: &Node, sign: i32) {
        let Some(pool) = self.pools.get_mut(&name_of(node)) else { return };
        pool.nodes = if sign > 0 { pool.nodes + 1 } else { pool.nodes.saturating_sub(1) };
        for (name, amount) in node.allocatable.iter().chain([(&NODES.into(), 1000)]) {
            *pool.added.entry(name.clone()).or_default() += i128::from(sign) * i128::from(amount);
        }
    }
}

/// Returns a limit that the pool of a node would exceed with so many more nodes like it.
pub(super) fn exceeded_limit(
    cluster: &Cluster,
    model: Option<&KarpenterState>,
    node: &Node,
    more: usize,
) -> Option<Text> {
    let pool = pool_of(cluster, node)?;
    let state = model.and_then(|model| model.pools.get(&name_of(node)));
    let more = i128::try_from(more).unwrap_or(0);
    let is_exceeded = |(name, limit): &(&Text, i64)| {
        let each = if &***name == NODES { 1000 } else { node.allocatable.amount(name) };
        let added = state.and_then(|state| state.added.get(*name)).copied().unwrap_or(0);
        i128::from(pool.used.amount(name)) + added + more * i128::from(each) > i128::from(*limit)
    };
    pool.limits.iter().find(is_exceeded).map(|(name, _)| name.clone())
}

/// Whether Karpenter adds a node like this one for a Pending pod.
pub(super) fn may_grow(world: &WorldState, node: &Node) -> bool {
    let cluster = world.store.cluster();
    pool_of(cluster, node).is_none_or(|pool| !pool.is_static && !pool.is_unready)
        && exceeded_limit(cluster, world.karpenter.as_ref(), node, 1).is_none()
}
