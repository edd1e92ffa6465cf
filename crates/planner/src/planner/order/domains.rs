//! The values of the label `pace.topologyKey`, and which one has its turn.

use drainplan_model::cluster::{Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;

/// Nodes without the label share the empty value.
pub fn domain_of<'n>(node: &'n Node, key: &str) -> &'n str {
    node.labels.get(key).map_or("", AsRef::as_ref)
}

/// Returns the label's key and the value of the node that was started last. Nodes with this value come first.
pub fn current_domain(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<(String, Text)> {
    let key = draft.plan.spec.topology_key()?;
    let started = draft.state.nodes.iter().filter(|(_, state)| state.started_at.is_some());
    let (name, state) = started.max_by_key(|(_, state)| (state.is_in_progress(), state.started_at))?;
    let node = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid)?;
    Some((key.to_owned(), domain_of(node, key).into()))
}

/// Whether a node has another value of the label than the current one.
pub fn is_in_other_domain(ctx: &Context<'_>, current: Option<&(String, Text)>, node: &Text) -> bool {
    let node = current.and_then(|current| Some((current, ctx.cluster.node(node)?)));
    node.is_some_and(|((key, domain), node)| domain_of(node, key) != &**domain)
}
