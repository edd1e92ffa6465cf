//! `repeat: WhenNeeded`: when the next run starts, and what each run leaves on its nodes.

use std::collections::BTreeSet;

use super::survey::Standby;
use super::verdict::RETRY;
use crate::api::{NodePhase, NodeReason, PlanPhase, after, condition};
use crate::cluster::{Node, Text};
use crate::planner::context::Context;
use crate::planner::cordon::keepers;
use crate::planner::draft::{Actions, PlanDraft};
use crate::planner::gates::soak;
use crate::planner::messages;
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::record::{Outcome, Record, same_digests};
use crate::planner::state::seconds::as_stored;

/// How many records one decision writes.
pub const MAX_RECORDS: usize = 20;
/// A need that shows so soon after the creation of a Node has come with its machine.
const FIRST_BOOT: jiff::SignedDuration = jiff::SignedDuration::from_hours(1);

/// Returns why a standing plan would start no run now. Stalls and `suspend` have their own words.
pub fn standby(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Standby> {
    let needs = draft.targets.needs.as_ref()?;
    let wait = |reason, message, until| Some(Standby { reason, message, until });
    if needs.status.needed == 0 {
        return wait(condition::NOTHING_NEEDED, messages::observed(&needs.status), None);
    }
    if needs.wanted.is_empty() {
        let first = needs.status.nodes.iter().find(|node| node.state.is_needed());
        let until = first.and_then(|node| node.until.as_ref()).map(|at| at.0);
        return wait(condition::NODES_HELD, first.map(messages::need_is_held).unwrap_or_default(), until);
    }
    if !draft.findings.window.is_open() {
        let opens = draft.findings.window.next_opens();
        return wait(
            NodeReason::AwaitingWindow.as_str(),
            messages::awaiting_window(draft.findings.window.only_exclusions, opens),
            opens,
        );
    }
    let (ended, phase) = draft.state.finished?;
    if let Some(hold) = soak::hold(draft, ctx) {
        return wait(hold.reason.as_str(), hold.message, hold.ends.at());
    }
    let has_untried = draft.state.nodes.values().any(|state| state.ended_by(NodeReason::NotTried));
    // A failed maintenance stalls the plan until a person has reacted, and then needs no pause.
    let was_cut_short = phase == PlanPhase::Failed
        && !has_new_spec_since_failure(draft, ctx)
        && draft
            .state
            .last
            .as_ref()
            .is_some_and(|last| (last.node_counts.pending > 0 || has_untried) && !last.stopped)
        && !draft.state.nodes.values().any(NodeState::maintenance_failed);
    let until = after(ended, RETRY);
    if (was_cut_short || draft.state.recorded_run != Some(draft.state.run)) && ctx.is_before(until) {
        return wait(condition::AWAITING_RETRY, messages::next_run_waits(was_cut_short, until), Some(until));
    }
    None
}

/// Whether the spec has changed since the nodes of the last run have failed. The change may be the remedy.
fn has_new_spec_since_failure(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let failed = draft
        .state
        .nodes
        .iter()
        .filter(|(_, state)| state.phase == NodePhase::Failed && !state.ended_by(NodeReason::NotTried));
    let mut records =
        failed.filter_map(|(name, _)| Record::on(ctx.cluster.node(name)?, draft.name())).peekable();
    let present = same_digests(&draft.plan.spec);
    records.peek().is_some()
        && records.all(|record| !record.spec.is_empty() && !present.contains(&record.spec))
}

/// Returns a warning if a node has needed the plan since it joined, and the run that has ended had a new node too.
pub fn outdated_image(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<String> {
    let status = draft.plan.status.as_ref()?;
    let needs = draft.targets.needs.as_ref()?;
    let earlier_start = status.earlier_runs.iter().filter_map(|run| Some(run.started_at.as_ref()?.0)).max();
    let earlier_start = earlier_start.or(draft.plan.metadata.creation_timestamp.as_ref().map(|at| at.0));
    let mut done = draft.state.nodes.iter().filter(|(_, state)| state.was_done());
    // An autoscaler may have removed its node again.
    if !done.any(|(name, _)| ctx.cluster.node(name).is_none_or(|node| node.created > earlier_start)) {
        return None;
    }
    needs.status.nodes.iter().find_map(|need| {
        let created = ctx.cluster.node(&need.name)?.created?;
        let came_with_need =
            Some(created) > draft.state.started_at && need.since.0 <= after(created, FIRST_BOOT);
        came_with_need.then(|| messages::new_nodes_need_plan(&need.name, &need.cause))
    })
}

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
        return Some(Record::new(result, at).write(node, draft.name()));
    }
    let stays_cordoned =
        stays_cordoned || (state.phase == NodePhase::Failed && keepers::is_kept_by(node, draft.name()));
    Some(Record::of(spec, (&state, at), node, stays_cordoned, before)?.write(node, draft.name()))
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
