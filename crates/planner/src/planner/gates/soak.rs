//! `pace.soak`: the pause between two nodes.

use drainplan_model::api::{NodeReason, after};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// A pause follows each node that is done, also if it fails later because a pod has moved to it. Other failed nodes have no pause.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let soak = draft.plan.spec.soak();
    if soak.is_zero() {
        return None;
    }
    let done = draft.state.nodes.iter().filter(|(_, state)| state.was_done());
    let last_node = done.filter_map(|(name, state)| Some((state.finished_at?, Some(&**name)))).max();
    // The status no longer has the nodes of the last run. They were done by its end.
    let last_run = draft.state.last.as_ref().filter(|last| last.node_counts.done > 0);
    let (at, name) = last_node.or(last_run.map(|last| (last.finished_at.0, None)))?;
    let until = after(at, soak);
    let message = ctx.waits_until(until).then(|| messages::awaiting_soak(name, at, until))?;
    Some(Hold::new(NodeReason::AwaitingSoak, Scope::Plan, Ends::At(until), message))
}
