//! The next nodes of a plan, in their order.

use std::collections::VecDeque;
use std::sync::Arc;

use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::hold::Moment;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates;
use crate::planner::gates::round::Round;

/// Among how many nodes the fastest order chooses at most.
const MAX_CHOICE: usize = 250;

/// The pending nodes that nothing blocks, by class.
pub struct Queue {
    nodes: VecDeque<Arc<Node>>,
    /// Among how many of the first nodes the fastest order chooses.
    choice: usize,
    /// How many of the first nodes are known not to start.
    waiting: usize,
}

impl Queue {
    pub fn new(nodes: Vec<Arc<Node>>, choice: usize) -> Self {
        Self { nodes: nodes.into(), choice, waiting: 0 }
    }

    /// Whether the first node is known not to start.
    pub fn is_first_waiting(&self) -> bool {
        self.waiting > 0
    }

    /// Takes the first node.
    pub fn first(&mut self) -> Option<Arc<Node>> {
        self.waiting = self.waiting.saturating_sub(1);
        self.choice = self.choice.saturating_sub(1);
        self.nodes.pop_front()
    }

    /// Takes the node that should start now, or else the first one.
    pub fn best<'a>(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        round: &mut Round<'a>,
    ) -> Option<Arc<Node>> {
        if !draft.plan.spec.is_fastest() || self.waiting > 0 || round.waiting_class.is_some() {
            return self.first();
        }
        let class = |node: &Node| round.precedence.class(draft, ctx, &node.name);
        let first = class(self.nodes.front()?);
        let choice = self.nodes.iter().take(self.choice.min(MAX_CHOICE)).map(AsRef::as_ref);
        let choice: Vec<&Node> = choice.take_while(|node| class(node) == first).collect();
        let can_start =
            |round: &mut Round<'a>, node| gates::ask(draft, ctx, round, node, Moment::Start).0.is_none();
        // A plan that waits is decided on often, and ranks no nodes.
        let is_any_open = round.capacity.has_taken() || choice.iter().any(|node| can_start(round, node));
        let ranked =
            if is_any_open { round.ranking(draft, ctx).rank(draft, ctx, &choice) } else { Vec::new() };
        let Some((index, _)) = ranked.into_iter().find(|(_, node)| can_start(round, node)) else {
            self.waiting = choice.len();
            return self.first();
        };
        self.choice -= 1;
        self.nodes.remove(index)
    }
}
