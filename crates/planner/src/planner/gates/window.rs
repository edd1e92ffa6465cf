//! `windows` and `exclusions`.

use drainplan_model::api::NodeReason;

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::windows::window_state;

/// Holds all nodes while no window is open, or the rest of the window is too short for a node.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Hold> {
    let window = &draft.findings.window;
    let spec = &draft.plan.spec;
    let opens = window.next_opens();
    let hold =
        |reason, message| Hold::new(reason, Scope::Plan, opens.map_or(Ends::ByItself, Ends::At), message);
    let Some(open) = window.open else {
        return Some(hold(
            NodeReason::AwaitingWindow,
            messages::awaiting_window(window.only_exclusions, opens),
        ));
    };
    if spec.finishes_after_window() {
        return None;
    }
    let closes = open.closes?;
    let timeout = spec.node_timeout();
    let is_short =
        closes.duration_since(ctx.now).saturating_add(window_state::grace(timeout.value())) < timeout.value();
    is_short.then(|| {
        hold(
            NodeReason::WindowTooShort,
            messages::window_too_short(window.only_exclusions, closes, &timeout, opens),
        )
    })
}
