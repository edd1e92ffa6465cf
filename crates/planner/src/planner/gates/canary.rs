//! `pace.canary`: the first nodes go alone, and the others start when these have stayed well for a time.
//!
//! Routine work has one canary without a soak by default.
//!
//! A canary is a watched node that the others wait for. `maintenance_steps/soak.rs` keeps its time.

use drainplan_model::api::{Canary, CanaryPhase, DrainPlanSpec, Message, NodeReason, after, compose};
use drainplan_model::cluster::{Node, Text};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::{Context, SoakEnd};
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::order::canaries::{are_started, in_phase};
use crate::planner::order::upgrades;
use crate::planner::stored::plan_state::{KnownPlan, NodeState};

/// After so many canaries that were deleted, the plan tries no other. It would update all nodes as canaries, and observe none.
const MAX_LOST: usize = 3;

/// Holds a node until the canaries have passed.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    draft.plan.spec.canary()?;
    if draft.state.lost_canaries.len() >= MAX_LOST
        && in_phase(&draft.state, CanaryPhase::Observed).next().is_none()
    {
        let message = messages::canaries_lost(&draft.state.lost_canaries);
        let if_failed = Some(messages::no_canary_passed(&draft.state.lost_canaries));
        return Some(Hold {
            if_failed: if_failed.map(Message::from),
            ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, Ends::ByChange, message)
        });
    }
    let observed: Vec<&Text> = in_phase(&draft.state, CanaryPhase::Observed).map(|(name, _)| name).collect();
    if observed.is_empty() {
        return of_earlier_run(draft, ctx);
    }
    let joins = || {
        !are_started(&draft.plan.spec, &draft.state, ctx)
            && !upgrades::goes_first(&draft.plan.spec, ctx, &node.name)
    };
    let message = (!joins()).then(|| messages::awaiting_canary(&observed, draft.findings.canary.as_ref()))?;
    // A worker is the canary if no member of the control plane could be started. The other workers then do not wait for the members.
    let delays_workers = observed.iter().any(|name| ctx.cluster.is_control_plane(name));
    let ends = match in_phase(&draft.state, CanaryPhase::Observed)
        .map(|(name, state)| end_of(draft.known, ctx, name, state))
        .max()
    {
        Some(SoakEnd::At(at)) if are_started(&draft.plan.spec, &draft.state, ctx) => Ends::At(at),
        _ => Ends::by_itself_if(are_started(&draft.plan.spec, &draft.state, ctx)),
    };
    Some(Hold { delays_workers, ..Hold::new(NodeReason::AwaitingCanary, Scope::Plan, ends, message) })
}

/// Holds a node for a canary that no status lists: it has recovered after its run, or its plan was created again.
fn of_earlier_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    ctx.found.soaks.get(draft.name())?.iter().find_map(|(name, end)| {
        let SoakEnd::At(at) = *end else { return None };
        let why = compose!("{name}: {}", messages::canary_soaks(at));
        Some(Hold::new(
            NodeReason::AwaitingCanary,
            Scope::Plan,
            Ends::At(at),
            messages::awaiting_canary(&[], Some(&why)),
        ))
    })
}

/// Returns when a canary of this run passes.
pub fn end_of(known: &KnownPlan, ctx: &Context<'_>, name: &Text, state: &NodeState) -> SoakEnd {
    let spec = &known.plan.spec;
    if state.is_in_progress() {
        return SoakEnd::Unknown;
    }
    if !spec.expects_return() {
        // The machine may be off or gone as planned, so only the time counts.
        let at = soaked_at(spec, state);
        return if ctx.waits_until(at) { SoakEnd::At(at) } else { SoakEnd::Passed };
    }
    let is_watched = known.state.nodes.get(name).is_some_and(NodeState::was_done);
    match ctx.found.soaks.get(known.name()).and_then(|soaks| soaks.get(name)) {
        Some(end) if is_watched && !ctx.found.unhealthy.contains_key(name) => *end,
        _ => SoakEnd::Unknown,
    }
}

/// Returns when a canary passes at the earliest.
pub fn soaked_at(spec: &DrainPlanSpec, state: &NodeState) -> Timestamp {
    let soak = spec.canary().map_or(SignedDuration::ZERO, Canary::soak);
    after(state.finished_at.unwrap_or_default(), soak)
}
