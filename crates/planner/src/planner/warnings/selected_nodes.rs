//! Warnings about the nodes that a plan selects, or has lost.

use std::sync::Arc;

use drainplan_model::api::{Problem, WarningReason, after};
use drainplan_model::cluster::{Node, Text};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::draft::findings::Stop;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection::{self, selects};

/// Names the nodes that have joined too late for a run that ends. A plan that has its nodes deleted expects new ones, and a standing
/// plan takes them at once.
pub fn added_later(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let spec = &draft.plan.spec;
    if spec.nodes.selector.is_none()
        || spec.is_standing()
        || spec.expects_new_nodes()
        || !ctx.mode.mentions_spec
    {
        return None;
    }
    let is_left_out = |node: &&Arc<Node>| {
        node.created > draft.state.started_at
            && draft.state.node(&node.name).is_none()
            && selects(&spec.nodes, node)
            && draft.targets.needs.as_ref().is_none_or(|needs| needs.wanted.contains_key(&node.name))
            && !selection::is_up_to_date(spec, node)
    };
    let later: Vec<&Text> = ctx.cluster.nodes().filter(is_left_out).map(|node| &node.name).collect();
    (!later.is_empty()).then(|| {
        Problem::warning(WarningReason::NodesAddedLater, messages::nodes_added_later(&later, spec.repeats()))
    })
}

/// Names the nodes whose maintenance has not ended their need.
pub fn need_remains(draft: &PlanDraft<'_>) -> Option<Problem> {
    let unhelped = &draft.targets.needs.as_ref()?.unhelped;
    (!unhelped.is_empty())
        .then(|| Problem::warning(WarningReason::NeedRemains, messages::need_remains(unhelped)).on(unhelped))
}

/// Warns in a preflight if `nodes.maxSignalled` would not stop a false alarm on all nodes.
pub fn no_signal_limit(draft: &PlanDraft<'_>) -> Option<Problem> {
    if !draft.is_preflight() {
        return None;
    }
    let selected = draft.targets.needs.as_ref()?.selected;
    let limit = draft.plan.spec.max_signalled(selected);
    let is_unlimited = draft.plan.spec.nodes.watches_faults() && (1..=limit).contains(&selected);
    is_unlimited
        .then(|| Problem::warning(WarningReason::NoSignalLimit, messages::no_signal_limit(limit, selected)))
}

/// How long a loss that stops nothing is a warning.
const WARNING: SignedDuration = SignedDuration::from_hours(24);

/// Warns of the last loss.
pub fn last_loss(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let lost = draft.state.worse_nodes.first();
    let recent =
        lost.filter(|node| node.lost_at.as_ref().is_some_and(|at| ctx.waits_until(after(at.0, WARNING))));
    let has_stopped = draft.findings.stops.iter().any(Stop::stalls);
    recent.map(|node| {
        Problem::warning(WarningReason::NodeLost, messages::node_lost(&node.name, has_stopped))
            .on([&node.name])
    })
}
