//! `nodes.when`: a node is taken only while its signal lasts.

use std::sync::Arc;

use drainplan_model::api::NodeReason;
use drainplan_model::cluster::Node;

use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::survey::Survey;

/// Holds a node whose signal has not held for long enough.
pub fn hold(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let at = draft.targets.needs.as_ref()?.wanted.get(&node.name)?.ripe_at?;
    Some(Hold::new(
        NodeReason::AwaitingSignal,
        Scope::Unavailable,
        Ends::At(at),
        messages::signal_must_last(at),
    ))
}

/// Whether the signal of a node has cleared, or has begun anew, before the plan has cordoned the node.
pub fn has_cleared(draft: &PlanDraft<'_>, node: &Node) -> bool {
    let is_due =
        |needs: &Arc<Survey>| needs.wanted.get(&node.name).is_some_and(|wanted| wanted.ripe_at.is_none());
    draft.targets.needs.as_ref().is_some_and(|needs| !is_due(needs))
}

/// Whether a node is drained and kept out, because its fault has come back after the last maintenance.
pub fn has_returned(draft: &PlanDraft<'_>, node: &Node) -> bool {
    draft
        .targets
        .needs
        .as_ref()
        .and_then(|needs| needs.wanted.get(&node.name))
        .is_some_and(|wanted| wanted.has_returned)
}
