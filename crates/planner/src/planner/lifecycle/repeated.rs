//! A repeating plan that maintains the same node again and again. Usually the maintenance does not remove what selects the node.

use drainplan_model::api::{DrainPlanSpec, MaintainedNode, Problem, WarningReason};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;

use crate::planner::messages;
use crate::planner::stored::plan_state::PlanState;
use crate::planner::stored::seconds::as_stored;

const DAY: SignedDuration = SignedDuration::from_hours(24);
/// How many nodes a status remembers.
const MAX_NODES: usize = 100;

/// Records that the maintenance of a node begins, and warns of the third one within a day.
pub fn record(spec: &DrainPlanSpec, node: &str, now: Timestamp, state: &mut PlanState) {
    if !spec.repeats() {
        return;
    }
    let is_recent = |at: &Time| now.duration_since(at.0) < DAY;

    let at = as_stored(now);
    state.maintained.retain(|known| is_recent(&known.at));
    if let Some(known) = state.maintained.iter_mut().find(|known| known.name == node) {
        let is_third = known.before.as_ref().is_some_and(is_recent);
        known.before = Some(known.at.clone());
        known.at = at;
        if is_third {
            let text = messages::maintained_again(node, spec.target_version().is_some());
            state.warn_of([Problem::warning(WarningReason::MaintainedAgain, text).on([node])]);
        }
        return;
    }
    // A node that an earlier run has maintained once makes way, so that a large run does not hide the next day's loop.
    let is_spare = |known: &MaintainedNode| known.before.is_none() && Some(known.at.0) < state.started_at;
    if state.maintained.len() >= MAX_NODES {
        let Some(spare) = state.maintained.iter().rposition(is_spare) else { return };
        state.maintained.remove(spare);
    }
    state.maintained.push(MaintainedNode { name: node.to_owned(), at, before: None });
}
