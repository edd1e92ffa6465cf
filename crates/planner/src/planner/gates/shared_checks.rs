//! Plans that share a check protect the same thing, such as a storage cluster. So they take turns, as if they were one plan.

use drainplan_model::api::{Check, CheckResult, NodeReason, after};
use drainplan_model::cluster::Text;
use jiff::Timestamp;
use kube::ResourceExt as _;

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::plan_state::KnownPlan;
use crate::planner::stored::seconds::as_stored;

/// Returns the other plans with a check on the same objects or with the same query, each with the check of this plan.
fn neighbours<'c>(
    draft: &'c PlanDraft<'_>,
    ctx: &'c Context<'_>,
) -> impl Iterator<Item = (&'c KnownPlan, &'c Check)> {
    let ours = &draft.plan.spec.checks;
    ctx.others(draft.uid()).filter_map(move |other| {
        let is_shared = |our: &&Check| {
            other
                .plan
                .spec
                .checks
                .iter()
                .any(|their| (&our.objects, &our.query) == (&their.objects, &their.query))
        };
        Some((other, ours.iter().find(is_shared)?))
    })
}

/// Returns a node that a plan has started and not released.
fn held_node<'c>(ctx: &'c Context<'_>, known: &KnownPlan) -> Option<&'c Text> {
    let uid = known.plan.metadata.uid.as_ref()?;
    ctx.taken.holders.iter().find(|(_, holder)| holder.uid == *uid).map(|(node, _)| node)
}

/// Whether a plan that shares a check has a node in progress.
pub fn is_other_busy(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    neighbours(draft, ctx).any(|(other, _)| held_node(ctx, other).is_some())
}

/// Returns when a node of a plan that shares a check was last back. A run that has failed has released its node at its end.
pub fn last_return(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Timestamp> {
    let returned = |KnownPlan { state, .. }: &KnownPlan| {
        let ended = state.nodes.values().filter(|node| node.started_at.is_some());
        let ended = ended.filter_map(|node| node.finished_at).max()?;
        Some(state.checks_from.map_or(ended, |released| released.max(ended)))
    };
    neighbours(draft, ctx).filter_map(|(other, _)| returned(other)).max()
}

/// Holds all nodes while a plan that shares a check has a node in progress, or has waited longer for its next one.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let hold = |ends, message| Hold::new(NodeReason::AwaitingOtherPlan, Scope::Plan, ends, message);
    let busy = neighbours(draft, ctx).find_map(|(other, check)| {
        let node = held_node(ctx, other)?;
        let message = messages::other_plan_is_busy(&other.plan.name_any(), &check.name, node);
        Some(hold(Ends::by_itself_if(ctx.will_be_released(node)), message))
    });
    busy.or_else(|| {
        let (other, check) = neighbours(draft, ctx).find(|(other, _)| goes_first(draft, ctx, other))?;
        Some(hold(Ends::ByItself, messages::other_plan_goes_first(&other.plan.name_any(), &check.name)))
    })
}

/// Whether another plan has waited longer, and will use its turn: all its checks pass. It has the time of its `timeouts.checks` for that.
fn goes_first(draft: &PlanDraft<'_>, ctx: &Context<'_>, other: &KnownPlan) -> bool {
    let (Some(since), true) = (other.state.awaiting_turn_since, other.is_active()) else { return false };
    let ours = draft.state.awaiting_turn_since.unwrap_or(ctx.now);
    let mut checks = other.plan.status.iter().flat_map(|status| &status.checks);
    let from = draft.state.checks_from.unwrap_or(ctx.now).max(since);
    (since, other.plan.creation_timestamp(), other.plan.name_any())
        < (ours, draft.plan.creation_timestamp(), draft.plan.name_any())
        && checks.all(|check| check.result == CheckResult::Passing)
        && ctx.waits_until(after(from, other.plan.spec.checks_timeout().value()))
}

/// Returns since when a plan waits for its turn. One that only has to complete takes no node, so it goes before all others.
pub fn awaits_turn_since(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    waits: bool,
    completes_next: bool,
) -> Option<Timestamp> {
    let since = if completes_next { draft.state.started_at } else { draft.state.awaiting_turn_since };
    let waits =
        waits && neighbours(draft, ctx).any(|(other, _)| other.plan.spec.repeats() || other.is_active());
    waits.then(|| as_stored(since.unwrap_or(ctx.now)).0)
}
