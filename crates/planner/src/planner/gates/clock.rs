//! With a wrong clock, nobody knows whether a window is open.

use drainplan_model::api::NodeReason;

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::messages;

/// Holds all nodes while the clocks of the controller and of the API server are minutes apart.
pub fn hold(ctx: &Context<'_>) -> Option<Hold> {
    let skew = ctx.memory.clock_skew?;
    Some(Hold::new(NodeReason::ClockSkew, Scope::Plan, Ends::ByChange, messages::clock_skew(skew)))
}
