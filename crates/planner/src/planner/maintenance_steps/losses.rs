//! Worse nodes that are deleted. A Node takes its record along, so the status of the plan remembers them.
//!
//! The first loss ends the wait for that node. The second in a row stops the plan: otherwise a tool that replaces broken machines would
//! let a bad update reach all of them.

use drainplan_model::api::{NodePhase, WaitFor, WorseNode};
use drainplan_model::cluster::Text;
use jiff::Timestamp;

use super::write::failure::{self, Attempt};
use crate::planner::context::Context;
use crate::planner::maintenance::request;
use crate::planner::node_step::step::Step;
use crate::planner::stored::plan_state::{KnownPlan, PlanState};
use crate::planner::stored::seconds::as_stored;

/// How many worse nodes a status remembers.
const MAX_NODES: usize = 10;

/// Lists the nodes that are worse now, and finds those that are gone.
pub fn follow(known: &KnownPlan, ctx: &Context<'_>, plan_state: &mut PlanState) {
    let accepted = known.accepted_until();
    let listed = &mut plan_state.worse_nodes;
    let earlier: Vec<WorseNode> = listed.extract_if(.., |node| node.lost_at.is_none()).collect();
    listed.retain(|node| node.lost_at.as_ref().map(|at| at.0) > accepted);
    for node in earlier {
        let is_gone = ctx.cluster.node(&node.name).is_none_or(|now| *now.uid != *node.uid);
        // The plan that has a node in maintenance waits for it to register again.
        if is_gone && !ctx.taken.in_maintenance.contains(node.name.as_str()) {
            lose(known, ctx, node, plan_state);
        }
    }
    let failed = ctx
        .found
        .failures
        .iter()
        .filter(|(name, it)| it.stops_routine_work() && !ctx.found.unhealthy.contains_key(*name));
    let worse = failed.map(|(name, _)| name).chain(ctx.found.unhealthy.keys());
    let worse: Vec<WorseNode> = worse.filter_map(|name| entry(known, ctx, name)).take(MAX_NODES).collect();
    plan_state.worse_nodes.extend(worse);
}

fn entry(known: &KnownPlan, ctx: &Context<'_>, name: &Text) -> Option<WorseNode> {
    let record = ctx
        .cache
        .records
        .all
        .get(name)
        .filter(|it| it.routine && it.has_work_of(known.name()) && !it.was_emptied())?;
    Some(new_entry(name, &ctx.cluster.node(name)?.uid, record.ordered_at, record.previous_success))
}

fn new_entry(name: &str, uid: &str, ordered_at: Timestamp, previous_success: Option<Timestamp>) -> WorseNode {
    WorseNode {
        name: name.to_owned(),
        uid: uid.to_owned(),
        ordered_at: as_stored(ordered_at),
        previous_success: previous_success.map(as_stored),
        lost_at: None,
        stops: false,
    }
}

/// Counts a node whose maintenance ends without its Node object. Other work than a reboot may replace the machine on purpose.
pub fn lose_in_maintenance(known: &KnownPlan, ctx: &Context<'_>, name: &Text, plan_state: &mut PlanState) {
    let Some(state) = known.state.nodes.get(name).filter(|it| it.phase == NodePhase::Maintenance) else {
        return;
    };
    let stored = &state.maintenance;
    let was_worse = stored.well_since.is_none()
        && (stored.ordered == Some(WaitFor::Reboot) || stored.ready_since.is_some());
    if was_worse && known.plan.spec.has_routine_work() {
        let ordered_at = state.drained_at.unwrap_or(ctx.now);
        let node =
            new_entry(name, &state.uid, ordered_at, known.state.last_success.filter(|at| *at < ordered_at));
        lose(known, ctx, node, plan_state);
    }
}

/// Remembers a maintenance that has just succeeded. Its record may be deleted with its node before the next loss.
pub fn count_success(ctx: &Context<'_>, step: &Step, plan_state: &mut PlanState) {
    let has_worked = ctx.cluster.node(&step.name).is_some_and(|node| !request::is_declined(node));
    if step.state.maintenance.ordered.is_some() && has_worked {
        plan_state.last_success =
            plan_state.last_success.max(step.state.drained_at.map(|at| as_stored(at).0));
    }
}

/// Remembers a loss in place of the last one.
fn lose(known: &KnownPlan, ctx: &Context<'_>, node: WorseNode, plan_state: &mut PlanState) {
    let listed = &plan_state.worse_nodes;
    let is_second = failure::is_second_in_a_row(ctx, known.name(), listed, Attempt::of_lost(&node), ctx.now)
        && failure::tolerance(ctx, |record| record.is_of_run(known.uid(), plan_state.run)) < 2;
    let stops = is_second || listed.iter().any(|other| other.stops);
    let listed = &mut plan_state.worse_nodes;
    listed.retain(|other| other.lost_at.is_none());
    listed.insert(0, WorseNode { lost_at: Some(as_stored(ctx.now)), stops, ..node });
}
