//! What each run of a repeating plan leaves on its nodes.

use std::collections::BTreeSet;

use drainplan_model::api::{NodePhase, NodeReason};
use drainplan_model::cluster::{Claim, Node, Text};

use crate::planner::context::Context;
use crate::planner::cordon::results;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::draft::parts::Actions;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::keepers;
use crate::planner::stored::last_result::{Outcome, Record};
use crate::planner::stored::seconds::as_stored;

/// How many records one decision writes.
pub const MAX_RECORDS: usize = 20;

/// Returns the patch that stores the result of a node that has ended, unless the node has it.
pub fn record(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    stays_cordoned: bool,
) -> Option<Request> {
    let state = draft.written.node(&node.name)?;
    // A failure must also stop the plan if git creates it again.
    if !draft.repeats() || (draft.known.is_being_deleted() && !state.maintenance_failed()) {
        return None;
    }
    let before = Record::on(node, draft.name());
    // Of a node that the status does not list, only the run is known.
    let not_before = state.finished_at.or(draft.written.started_at);
    let is_other_node = !state.uid.is_empty() && *state.uid != *node.uid;
    // A node that was not tried has no result, so the next run begins with it.
    if is_other_node
        || state.ended_by(NodeReason::NotTried)
        || !state.phase.has_ended()
        || before.as_ref().is_some_and(|before| {
            Some(before.at) >= not_before && !(state.was_done() && before.awaits_success())
        })
    {
        return None;
    }
    let at = state.finished_at.unwrap_or(as_stored(ctx.now).0);
    let spec = &draft.plan.spec;
    if !spec.is_standing() {
        // A plan for each window only needs to know which nodes go last.
        let was_tried = state.started_at.is_some() || state.times_unanswered > 0;
        let result = match state.phase {
            NodePhase::Failed if was_tried && state.drained_at.is_none() => Outcome::DrainFailed,
            NodePhase::Done if before?.result == Outcome::DrainFailed => Outcome::Done,
            _ => return None,
        };
        return Some(results::store(Record::new(result, at), node, draft.name()));
    }
    let stays_cordoned =
        stays_cordoned || (state.phase == NodePhase::Failed && keepers::is_kept_by(node, draft.name()));
    Some(results::store(Record::of(spec, (&state, at), node, stays_cordoned, before)?, node, draft.name()))
}

/// Returns the patches that store the results of nodes that have failed without a claim. The others get theirs before their release.
pub fn record_failures(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Request> {
    let written = draft.written;
    if !draft.repeats() || written.recorded_run == Some(written.run) {
        return Vec::new();
    }
    let listed =
        written.nodes.iter().filter(|(_, state)| state.phase == NodePhase::Failed).map(|(name, _)| name);
    let failed =
        listed.chain(written.unlisted.failed.iter()).filter_map(|name: &Text| ctx.cluster.node(name));
    let unclaimed = failed.filter(|node| Claim::on(node).is_none_or(|claim| claim.uid != draft.uid()));
    let patches = unclaimed.filter_map(|node| record(draft, ctx, node, false));
    patches.take(MAX_RECORDS).collect()
}

/// Leaves a record to the next decision if its node gets another patch. Each patch tests the resourceVersion, so one of two would fail.
/// Returns those patches `of_no_plan` that can be sent now.
pub fn defer_records<'r>(
    plans: Vec<&mut Actions>,
    mut of_no_plan: Vec<Request>,
    others: impl Iterator<Item = &'r Request>,
) -> Vec<Request> {
    let is_record =
        |request: &Request| matches!(request, Request::PatchNode { change: NodeChange::Record { .. }, .. });
    let node_of = |request: &Request| match request {
        Request::PatchNode { node, .. } => Some(node.clone()),
        _ => None,
    };
    let of_plans = || plans.iter().flat_map(|actions| &actions.requests);
    if of_no_plan.is_empty() && !of_plans().any(is_record) {
        return of_no_plan;
    }
    let mut patched: BTreeSet<Text> = others.filter_map(node_of).collect();
    patched.extend(of_plans().filter(|request| !is_record(request)).filter_map(node_of));
    for actions in plans {
        actions.requests.retain(|request| {
            !is_record(request) || node_of(request).is_some_and(|node| patched.insert(node))
        });
    }
    of_no_plan.retain(|request| node_of(request).is_some_and(|node| patched.insert(node)));
    of_no_plan.truncate(MAX_RECORDS);
    of_no_plan
}
