//! The order in which pending nodes start.
//!
//! In an upgrade the control plane comes first, and a canary is a node without broken pods. Then the domain in progress follows, and
//! nodes that were uncordoned to resolve a deadlock come last. Among nodes that are equal in all this, `pace.order` decides.

use std::collections::VecDeque;
use std::sync::Arc;

use super::fastest::Ranking;
use crate::api::NodeReason;
use crate::cluster::{Node, Text};
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::capacity::Capacity;
use crate::planner::gates::{canary, control_plane, table};
use crate::planner::messages::Obstacle;

/// Among how many nodes the fastest order chooses at most.
const MAX_CHOICE: usize = 250;

/// Nodes of a lower class start first.
type Class = (bool, bool, Option<usize>, bool);

/// What counts more than `pace.order`.
pub struct Precedence {
    domain: Option<(String, Text)>,
    chooses_canary: bool,
}

impl Precedence {
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>, has_slot: bool) -> Self {
        Self {
            domain: table::current_domain(draft, ctx),
            chooses_canary: has_slot && canary::is_chosen_next(draft, ctx),
        }
    }

    fn class(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> Class {
        (
            !control_plane::goes_first(draft, ctx, node),
            self.chooses_canary && canary::is_doubtful(ctx, node),
            draft.state.yielded.iter().position(|yielded| *yielded.name == **node),
            table::is_in_other_domain(ctx, self.domain.as_ref(), node),
        )
    }

    /// Returns the pending nodes by class, if there are several classes.
    pub fn other_order(&self, draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Vec<Text>> {
        let is_pending =
            |node: &Text| draft.remaining.contains(node) && !draft.state.nodes.contains_key(node);
        let mut members = ctx.cluster.control_plane_nodes().map(|member| &member.name);
        let has_first = members.any(|name| control_plane::goes_first(draft, ctx, name) && is_pending(name));
        if self.domain.is_none() && draft.state.yielded.is_empty() && !has_first && !self.chooses_canary {
            return None;
        }
        let mut nodes: Vec<&Text> = draft.pending_nodes().collect();
        nodes.sort_by_cached_key(|node| (self.class(draft, ctx, node), draft.selection.position(node)));
        Some(nodes.into_iter().cloned().collect())
    }
}

/// The pending nodes that nothing blocks, by class.
pub struct Queue<'a> {
    nodes: VecDeque<Arc<Node>>,
    /// Among how many of the first nodes the fastest order chooses.
    choice: usize,
    /// How many of the first nodes are known not to start.
    waiting: usize,
    precedence: Precedence,
    shared: SharedLimits<'a>,
    /// The first class with a node that waits for replacements or room, and why it waits.
    waits: Option<(Class, Obstacle)>,
}

impl<'a> Queue<'a> {
    pub fn new(nodes: Vec<Arc<Node>>, choice: usize, precedence: Precedence) -> Self {
        Self {
            nodes: nodes.into(),
            choice,
            waiting: 0,
            precedence,
            shared: SharedLimits::default(),
            waits: None,
        }
    }

    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// Takes the first node.
    pub fn first(&mut self) -> Option<Arc<Node>> {
        self.waiting = self.waiting.saturating_sub(1);
        self.choice = self.choice.saturating_sub(1);
        self.nodes.pop_front()
    }

    /// Takes the node that should start now, or else the first one.
    pub fn best(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        gates_are_open: impl Fn(&Node) -> bool,
    ) -> Option<Arc<Node>> {
        if !draft.plan.spec.is_fastest() || self.waiting > 0 || self.waits.is_some() {
            return self.first();
        }
        let class = |node: &Node| self.precedence.class(draft, ctx, &node.name);
        let first = class(self.nodes.front()?);
        let choice = self.nodes.iter().take(self.choice.min(MAX_CHOICE)).map(AsRef::as_ref);
        let choice: Vec<&Node> = choice.take_while(|node| class(node) == first).collect();
        let can_start = |shared: &mut SharedLimits<'a>, node| {
            gates_are_open(node) && shared.obstacle(draft, ctx, node).is_none()
        };
        // A plan that waits is decided on often, and ranks no nodes.
        let is_any_open = choice.iter().any(|node| can_start(&mut self.shared, node));
        let ranked =
            if is_any_open { self.shared.ranking(draft, ctx).rank(draft, ctx, &choice) } else { Vec::new() };
        let Some((index, _)) = ranked.into_iter().find(|(_, node)| can_start(&mut self.shared, node)) else {
            self.waiting = choice.len();
            return self.first();
        };
        self.choice -= 1;
        self.nodes.remove(index)
    }

    /// Returns why a node is not started: `gate`, the order, or the nodes in progress.
    ///
    /// Replacements and room hold back only some nodes. Those of a later class must not pass them.
    pub fn obstacle(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        gate: Option<Obstacle>,
    ) -> Option<Obstacle> {
        if !draft.plan.spec.is_fastest() && !draft.plan.spec.awaits_capacity() {
            return gate;
        }
        let class = self.precedence.class(draft, ctx, &node.name);
        let obstacle = gate
            .or_else(|| self.waits.as_ref().filter(|(first, _)| *first < class).map(|(_, why)| why.clone()))
            .or_else(|| self.shared.obstacle(draft, ctx, node))?;
        if matches!(obstacle.0, NodeReason::AwaitingReplacements | NodeReason::AwaitingCapacity) {
            self.waits.get_or_insert_with(|| (class, obstacle.clone()));
        }
        Some(obstacle)
    }

    /// Counts a node that is about to be started.
    pub fn count_start(&mut self, draft: &mut PlanDraft<'_>, ctx: &Context<'a>, node: &Node) {
        self.shared.capacity.take(draft, ctx, node);
        if let Some(ranking) = &mut self.shared.ranking {
            ranking.start(ctx, &node.name);
        }
    }

    /// Warns if a node has waited because the room for a pod is not known.
    pub fn warn(&mut self, draft: &mut PlanDraft<'_>) {
        self.shared.capacity.warn(draft);
    }
}

/// What the nodes in progress take from the next one: room, and turns of budgets.
#[derive(Default)]
struct SharedLimits<'a> {
    capacity: Capacity<'a>,
    ranking: Option<Ranking<'a>>,
}

impl<'a> SharedLimits<'a> {
    fn ranking(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>) -> &mut Ranking<'a> {
        self.ranking.get_or_insert_with(|| Ranking::of(draft, ctx))
    }

    /// Room is searched for last, unless it has lacked before: then the answer is probably known from the last decision.
    fn obstacle(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<Obstacle> {
        let is_full = self.capacity.has_refused();
        is_full
            .then(|| self.capacity.obstacle(draft, ctx, node))
            .flatten()
            .or_else(|| {
                draft.plan.spec.is_fastest().then(|| self.ranking(draft, ctx).obstacle(draft, ctx, node))?
            })
            .or_else(|| self.capacity.obstacle(draft, ctx, node))
    }
}
