//! What the gates know about the nodes that one decision starts for one plan.

use std::collections::BTreeSet;

use drainplan_model::cluster::{Node, Text};

use super::capacity::Capacity;
use super::lasting_room::LastingRoom;
use super::other_plans::OtherPlans;
use super::predictions::RoomForecast;
use super::replacements::Replacements;
use super::{needed_node, slots};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::order::fastest::Ranking;
use crate::planner::order::precedence::{Class, Precedence};
use crate::planner::pods::moved_owners;

/// The starts of one decision, so far.
#[derive(Default)]
pub struct Round<'a> {
    /// The nodes in progress, with those that this decision has started.
    pub in_progress: Vec<Text>,
    /// A control-plane node that the workers wait for, in an upgrade.
    pub member: Option<Text>,
    /// Whether a node waits for answers of the API server. No later node starts then.
    pub is_incomplete: bool,
    pub precedence: Precedence,
    pub replacements: Replacements,
    pub other_plans: Option<OtherPlans>,
    pub earlier_requests: Option<BTreeSet<Text>>,
    /// The answers of the gates that are asked once, by their row.
    pub answers: Vec<Option<Hold>>,
    /// The first class with a node that later classes must not pass, and its hold.
    pub waiting_class: Option<(Class, Hold)>,
    pub capacity: Capacity<'a>,
    pub lasting_room: LastingRoom<'a>,
    pub ranking: Option<Ranking<'a>>,
    /// How many bytes of the status the owners of moved pods take.
    pub owner_bytes: Option<usize>,
}

impl<'a> Round<'a> {
    /// Whether no node can start.
    pub fn is_closed(&self) -> bool {
        self.replacements.hold_all() || self.answers.iter().any(Option::is_some)
    }

    /// Returns what the fastest order knows about the budgets.
    pub fn ranking(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>) -> &mut Ranking<'a> {
        self.ranking.get_or_insert_with(|| Ranking::of(draft, ctx))
    }

    /// Holds a node for work of this plan that has not quite ended.
    pub fn earlier_work(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'_>,
        node: &Node,
        moment: Moment,
    ) -> Option<Hold> {
        if moment == Moment::Rehearsal {
            // All other work ends at its deadline.
            return slots::after_unwanted(draft, ctx, node);
        }
        let ordered = self.earlier_requests.get_or_insert_with(|| slots::earlier_requests(draft, ctx));
        slots::after_deadlock(draft, ctx, node)
            .or_else(|| needed_node::hold(draft, ctx, node))
            .or_else(|| slots::after_claim(draft, ctx, node))
            .or_else(|| slots::after_unfinished(draft, ctx, node))
            .or_else(|| slots::after_requests(draft, ctx, node, ordered, self.in_progress.len()))
    }

    /// Holds a node for the work of other plans.
    pub fn other_plans(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
        let others = self.other_plans.get_or_insert_with(|| OtherPlans::of(draft, ctx));
        others.hold(draft, ctx, node, self.in_progress.len())
    }

    /// Holds a node while the status has no space for the owners of its pods, or for its DaemonSet pods.
    pub fn space_in_status(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
        let used = *self.owner_bytes.get_or_insert_with(|| moved_owners::used_bytes(draft));
        if !moved_owners::fit(draft, node, used, self.in_progress.is_empty()) {
            return Some(self.replacements.waiting(
                draft,
                ctx,
                messages::too_many_moved(draft.state.moved.len()),
            ));
        }
        slots::space_for_pods(draft, ctx, node, self.in_progress.len())
    }

    /// Holds a node for what the nodes in progress take from it: room for its pods, and the disruptions that budgets allow.
    ///
    /// The search for room takes longer, so it comes last. After a refusal it comes first, because its answer is probably cached.
    pub fn capacity(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<Hold> {
        let is_earlier = |(class, _): &&(Class, Hold)| *class < self.precedence.class(draft, ctx, &node.name);
        if let Some((_, hold)) = self.waiting_class.as_ref().filter(is_earlier) {
            return Some(hold.clone());
        }
        let known = self.capacity.has_refused().then(|| self.capacity.hold(draft, ctx, node)).flatten();
        let is_ranked = known.is_none() && draft.plan.spec.is_fastest();
        let queue = is_ranked.then(|| self.ranking(draft, ctx).long_queue(draft, ctx, node)).flatten();
        let queue = queue.map(|budget| self.replacements.waiting(draft, ctx, messages::long_queue(budget)));
        known.or(queue).or_else(|| self.capacity.hold(draft, ctx, node))
    }

    /// Records the hold of a node that could have started now.
    pub fn count_hold(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, hold: &Hold) {
        let spec = &draft.plan.spec;
        if hold.scope == Scope::NodeAndLater && (spec.is_fastest() || spec.awaits_capacity()) {
            self.waiting_class
                .get_or_insert_with(|| (self.precedence.class(draft, ctx, &node.name), hold.clone()));
        }
    }

    /// Counts a node that is about to be started.
    pub fn count_start(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> RoomForecast {
        self.in_progress.push(node.name.clone());
        self.owner_bytes = None;
        if let Some(ranking) = &mut self.ranking {
            ranking.start(ctx, &node.name);
        }
        self.lasting_room.take(draft, ctx, node);
        self.capacity.take(draft, ctx, node)
    }
}
