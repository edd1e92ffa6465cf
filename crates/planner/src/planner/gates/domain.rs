//! `pace.topologyKey`: the nodes with one value of the label are finished before those with the next.

use drainplan_model::api::NodeReason;
use drainplan_model::cluster::{Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::order::domains::domain_of;

/// Holds a node while a node with another value is in progress.
pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, in_progress: &[Text]) -> Option<Hold> {
    let key = draft.plan.spec.topology_key()?;
    let own = domain_of(node, key);
    let mut others = in_progress.iter().filter_map(|name| ctx.cluster.node(name));
    let other = others.find(|other| domain_of(other, key) != own)?;
    let message = messages::awaiting_domain(key, domain_of(other, key), &other.name);
    Some(Hold::new(NodeReason::AwaitingDomain, Scope::Node, Ends::Uncertain, message))
}
