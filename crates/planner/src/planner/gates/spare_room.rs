//! The room that the cluster has for the pods of one more node, beside those of the nodes in progress.

use std::sync::Arc;

use drainplan_explain::scheduler::{Loads, Shortage, Vacancies};
use drainplan_model::cluster::{Node, Pod, Text};

use crate::planner::cache::known_capacity::Away;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::needs::claimant::Claimant;
use crate::planner::pods::moving_pods::{is_replaced, leaving, on_their_way};
use crate::planner::stored::plan_state::NodeState;

/// The room for one plan in one decision. Counting it takes a look at all nodes, so that happens only when it is needed.
#[derive(Default)]
pub struct SpareRoom<'a> {
    count: Option<Count<'a>>,
    /// Whether this decision has started a node. The answers of earlier decisions are outdated then.
    has_taken: bool,
}

struct Count<'a> {
    away: Away,
    /// Absent while the answers of earlier decisions were enough.
    vacancies: Option<Vacancies<'a>>,
}

impl<'a> SpareRoom<'a> {
    pub fn has_taken(&self) -> bool {
        self.has_taken
    }

    /// Returns the room on each node, if it was counted.
    pub fn vacancies(&self) -> Option<&Vacancies<'a>> {
        self.count.as_ref()?.vacancies.as_ref()
    }

    /// Returns a pod that would have to wait for a node in progress if these pods left this node.
    pub fn shortage(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<Shortage> {
        let is_first = self.count.is_none();
        let count = self.count.get_or_insert_with(|| Count { away: away(draft, ctx), vacancies: None });
        if count.away.returning.is_empty() {
            return None;
        }
        let known = &mut *ctx.cache.known_capacity.borrow_mut();
        if self.has_taken {
            return count.search(ctx, &mut known.loads, node, pods);
        }
        let earlier = known.refusals.entry(draft.uid().into()).or_default();
        if is_first {
            earlier.keep_for(&count.away);
        }
        earlier.get_or_find(&node.name, pods, || count.search(ctx, &mut known.loads, node, pods))
    }

    /// Gives room to the pods of a node that is about to be started.
    pub fn take(&mut self, node: &Node, pods: &[Arc<Pod>]) {
        self.has_taken = true;
        match self.count.as_mut().and_then(|count| count.vacancies.as_mut()) {
            Some(vacancies) => vacancies.take(node, pods),
            // The next count finds this node among those in progress.
            None => self.count = None,
        }
    }
}

impl<'a> Count<'a> {
    fn search(
        &mut self,
        ctx: &Context<'a>,
        loads: &mut Loads,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<Shortage> {
        let away = &self.away;
        let vacancies = self.vacancies.get_or_insert_with(|| {
            let returning = away.returning.iter().filter_map(|name| ctx.cluster.node(name));
            let returning: Vec<&Node> = returning.map(AsRef::as_ref).collect();
            Vacancies::new(ctx.cluster, loads, &away.nodes, &returning, &away.pods)
        });
        vacancies.shortage(node, pods, away.counts_risks)
    }
}

/// Returns the nodes that the plan has started, and not released yet.
pub fn held<'c>(draft: &'c PlanDraft<'_>, ctx: &'c Context<'_>) -> impl Iterator<Item = &'c Text> {
    ctx.taken.holders.iter().filter(|(_, holder)| holder.uid == draft.uid()).map(|(name, _)| name)
}

fn away(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Away {
    let returns = |name: &&Text| {
        draft.plan.spec.nodes_return()
            && ctx.cluster.node(name).is_some_and(|node| Claimant { plan: draft.plan, node }.may_uncordon())
    };
    let returning: Vec<Text> = held(draft, ctx).filter(returns).cloned().collect();
    if returning.is_empty() {
        return Away::default();
    }
    Away {
        revision: ctx.cluster.room_revision(),
        counts_risks: draft.plan.spec.awaits_capacity(),
        nodes: ctx.taken.holders.keys().cloned().collect(),
        returning,
        pods: moving(draft, ctx),
    }
}

/// Returns the pods that the drains in progress send to other nodes.
pub fn moving(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Arc<Pod>> {
    let mut pods = Vec::new();
    for (name, holder) in &ctx.taken.holders {
        if draft.state.nodes.get(name).is_some_and(NodeState::is_in_progress) {
            pods.extend(draft.pods.get(name).into_iter().flat_map(leaving));
        } else if holder.uid != draft.uid() {
            let moves = |pod: &&Arc<Pod>| is_replaced(pod) && !pod.stays() && !pod.terminating();
            pods.extend(ctx.cluster.pods_on(name).filter(moves).cloned());
        }
    }
    pods.extend(draft.state.moved.values().filter_map(|owner| on_their_way(ctx, owner)).flatten());
    pods
}
