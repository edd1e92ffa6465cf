//! The CPUs and the memory of a machine. A node whose kernel finds only some of them is Ready all the same.

use drainplan_model::api::{Capacity, DrainPlanSpec};
use drainplan_model::cluster::Node;
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::maintenance::record::{Baseline, NodeRecord, Resize};
use crate::planner::messages;

/// Returns the size that a node must have again after its maintenance.
pub fn record(spec: &DrainPlanSpec, node: &Node) -> Option<Capacity> {
    let counts = spec.awaits_restart() && spec.awaits_node_pods() && node.capacity != Capacity::default();
    counts.then_some(node.capacity)
}

/// Describes what a machine has lost, unless a person has accepted that loss.
pub fn missing(ctx: &Context<'_>, node: &Node, baseline: &Baseline) -> Option<String> {
    let now = node.capacity;
    let before =
        baseline.capacity.filter(|before| is_smaller(now, *before) && !is_accepted(ctx, node, *before))?;
    let lost = |now, before| is_far_below(now, before).then_some((now, before));
    Some(messages::machine_is_smaller(lost(now.cpus, before.cpus), lost(now.memory, before.memory)))
}

/// Returns the loss that a person accepts together with a node, if it has one.
pub fn accepted(node: &Node, record: &NodeRecord, at: Timestamp) -> Option<Resize> {
    let (plan, baseline) = record.demands();
    let before = baseline.capacity.filter(|before| is_smaller(node.capacity, *before))?;
    Some(Resize { plan: plan.to_owned(), at, before, after: node.capacity })
}

/// Whether a person has accepted the same loss on a node of the same plan. That covers the first maintenance after the acceptance.
fn is_accepted(ctx: &Context<'_>, node: &Node, before: Capacity) -> bool {
    let records = &ctx.cache.records.all;
    let Some(own) = records.get(&node.name) else { return false };
    records.values().filter_map(|record| record.resize.as_ref()).any(|resize| {
        own.has_work_of(&resize.plan)
            && own.earlier_success.max(node.created) < Some(resize.at)
            && !is_smaller(resize.before, before)
            && !is_smaller(node.capacity, resize.after)
    })
}

fn is_smaller(one: Capacity, other: Capacity) -> bool {
    is_far_below(one.cpus, other.cpus) || is_far_below(one.memory, other.memory)
}

/// Each kernel reserves another amount of memory, so only more than a tenth counts.
fn is_far_below(amount: i64, other: i64) -> bool {
    amount > 0 && other.saturating_sub(amount) > other / 10
}
