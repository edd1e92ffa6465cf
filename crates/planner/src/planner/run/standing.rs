//! `repeat: WhenNeeded`: when the next run starts.

use drainplan_model::api::{NodePhase, NodeReason, PlanPhase, WarningReason, after, condition};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{kured, soak};
use crate::planner::messages;
use crate::planner::needs::survey::Standby;
use crate::planner::needs::verdict::RETRY;
use crate::planner::stored::last_result::{Record, same_digests};
use crate::planner::stored::plan_state::NodeState;

/// A need that shows so soon after the creation of a Node has come with its machine.
const FIRST_BOOT: jiff::SignedDuration = jiff::SignedDuration::from_hours(1);

/// Returns why a standing plan would start no run now. Stalls and `suspend` have their own words.
pub fn standby(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Standby> {
    let needs = draft.targets.needs.as_ref()?;
    let wait = |reason, message, until| Some(Standby { reason, message, until });
    if needs.status.needed == 0 {
        return wait(condition::NOTHING_NEEDED, messages::observed(&needs.status), None);
    }
    if let Some(why) = kured::why_held(draft) {
        return wait(WarningReason::KuredRuns.as_str(), why.clone(), None);
    }
    if needs.wanted.is_empty() {
        let first = needs.status.nodes.iter().find(|node| node.state.is_needed());
        let until = first.and_then(|node| node.until.as_ref()).map(|at| at.0);
        return wait(condition::NODES_HELD, first.map_or_default(messages::need_is_held), until);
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
    if (was_cut_short || draft.state.recorded_run != Some(draft.state.run)) && ctx.waits_until(until) {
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
    // A new node of Karpenter drifts only if its NodePool has changed again.
    if draft.plan.spec.method().follows_drift {
        return None;
    }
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
