//! The order in which pending nodes start.
//!
//! In an upgrade the control plane comes first, and a canary is a node without broken pods. Then the domain in progress follows, and
//! nodes that were uncordoned to resolve a deadlock come last. Among nodes that are equal in all this, `pace.order` decides.

use crate::cluster::Text;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::{canary, control_plane, domain};

/// Nodes of a lower class start first.
pub type Class = (bool, bool, Option<usize>, bool);

/// What counts more than `pace.order`.
#[derive(Default)]
pub struct Precedence {
    domain: Option<(String, Text)>,
    chooses_canary: bool,
}

impl Precedence {
    /// Looks at the nodes that the plan has started.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>, has_slot: bool) -> Self {
        Self {
            domain: domain::current_domain(draft, ctx),
            chooses_canary: has_slot && canary::is_chosen_next(draft, ctx),
        }
    }

    /// Returns the class of a node.
    pub fn class(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> Class {
        (
            !control_plane::goes_first(draft, ctx, node),
            self.chooses_canary && canary::is_doubtful(ctx, node),
            draft.state.yielded.iter().position(|yielded| *yielded.name == **node),
            domain::is_in_other_domain(ctx, self.domain.as_ref(), node),
        )
    }

    /// Returns the pending nodes by class, if there are several classes.
    pub fn other_order(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Vec<Text>> {
        let mut members = ctx.cluster.control_plane_nodes().map(|member| &member.name);
        let has_first =
            members.any(|name| control_plane::goes_first(draft, ctx, name) && draft.is_pending(name));
        if self.domain.is_none() && draft.state.yielded.is_empty() && !has_first && !self.chooses_canary {
            return None;
        }
        let mut nodes: Vec<&Text> = draft.pending_nodes().collect();
        nodes.sort_by_cached_key(|node| (self.class(draft, ctx, node), draft.selection.position(node)));
        Some(nodes.into_iter().cloned().collect())
    }
}
