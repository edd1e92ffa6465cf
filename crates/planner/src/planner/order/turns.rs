//! The order in which plans may take free slots.

use drainplan_model::api::NeedState;
use drainplan_model::cluster::Cluster;
use jiff::Timestamp;

use crate::planner::needs::selection::fault_on;
use crate::planner::stored::plan_state::KnownPlan;

/// Returns the plans with their indexes: first those with a sick node, then those that have waited longest, then the oldest.
pub fn in_turn<'p>(plans: &'p [KnownPlan], cluster: &Cluster) -> Vec<(usize, &'p KnownPlan)> {
    let mut ordered: Vec<_> = plans.iter().enumerate().collect();
    ordered.sort_by_cached_key(|(_, known)| (!has_sick_node(known, cluster), waits_since(known)));
    ordered
}

fn has_sick_node(KnownPlan { plan, .. }: &KnownPlan, cluster: &Cluster) -> bool {
    let needs = plan.status.iter().filter_map(|status| status.needs.as_ref()).flat_map(|needs| &needs.nodes);
    let waiting = needs.filter(|need| matches!(need.state, NeedState::Due | NeedState::Observed));
    waiting.filter_map(|need| cluster.node(&need.name)).any(|node| fault_on(&plan.spec, node).is_some())
}

/// Returns when a plan has last started a node or a run, or was created. Within one second, fewer starts mean a longer wait.
fn waits_since(KnownPlan { plan, state }: &KnownPlan) -> (Timestamp, usize) {
    if state.finished.is_some() {
        return (Timestamp::MAX, 0);
    }
    let created = plan.metadata.creation_timestamp.as_ref().map(|at| at.0);
    let since = state.started_at.or(created).unwrap_or_default();
    (state.nodes.values().filter_map(|node| node.started_at).fold(since, Timestamp::max), state.node_count())
}
