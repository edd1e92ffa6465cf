//! `pace.awaitCapacity` for pods that the model of the scheduler cannot place, such as those of a gang.
//!
//! Any node that an unmodelled pod selects may be the only one with room for it, even an empty node. So, across all plans:
//!
//! | a node | waits for |
//! | --- | --- |
//! | with an unmodelled pod | the nodes in progress that the pod selects, until they are back |
//! | with an unmodelled pod | the other unmodelled pods that move, until their replacements have a node |
//! | that an unmodelled pod could move to | that pod, until its replacement has a node |
//!
//! An owner without any pod may need anything, until it has created one.

use std::sync::Arc;

use drainplan_explain::scheduler::{AttachLimits, Reach, unmodelled};
use drainplan_model::api::{MovedOwner, Problem, WarningReason};
use drainplan_model::cluster::{Node, Pod, Text, Unmodelled};
use foldhash::HashSet;

use super::predictions::{self, is_predictable};
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::moving_pods::{is_replaced, on_their_way, would_leave};
use crate::planner::pods::stranded;
use crate::planner::stored::keepers;
use crate::planner::stored::plan_state::KnownPlan;

/// A pod, and what is not known about it.
type Unknown = (Arc<Pod>, Unmodelled);

/// What one decision knows for one plan. It is looked up when it is first needed.
#[derive(Default)]
pub struct UnmodelledPods<'a> {
    moves: Option<Moves<'a>>,
    /// The first pod that the plan has to warn of.
    warning: Option<Unknown>,
}

impl<'a> UnmodelledPods<'a> {
    /// Returns why a node has to wait. `pods` are the pods that would leave the node.
    pub fn awaited(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<String> {
        let moves = self.moves.get_or_insert_with(|| Moves::of(draft, ctx));
        let (own, others) = moves.unknown(ctx, node, pods);
        let describe = |(pod, what): &Unknown| messages::unknown_room(pod, *what);

        if let Some((unknown, away)) = own.iter().find_map(|of| Some((of, moves.awaited_node(ctx, &of.0)?))) {
            self.warning.get_or_insert_with(|| unknown.clone());
            return Some(format!(
                "waits until node {away} is back (pace.awaitCapacity): {}",
                describe(unknown)
            ));
        }
        // It is no use to keep a node for a pod that the scheduler has refused there, or that would have to leave it for good.
        let returns = draft.plan.spec.nodes_return();
        let may_need_it =
            |pod: &Pod| returns && !pod.finds_no_node() && Reach::of(ctx.cluster, pod).is_open(node);
        if let Some(unknown) = others.iter().find(|(pod, _)| !own.is_empty() || may_need_it(pod)) {
            self.warning.get_or_insert_with(|| unknown.clone());
            return Some(messages::awaiting_binding(&describe(unknown)));
        }
        let owner = moves.without_pods.as_ref()?;
        let lacks_room =
            returns && !moves.returning.is_empty() && draft.state.moved.contains_key(&*owner.uid);
        (lacks_room || !own.is_empty()).then(|| messages::awaiting_creation(owner))
    }

    /// Counts a node that is about to be started. A plan that does not wait for room is warned where it would have waited.
    pub fn take(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node, pods: &[Arc<Pod>]) {
        let awaits = draft.plan.spec.awaits_capacity();
        if !awaits {
            let is_first = draft.state.in_progress().next().is_none();
            if is_first || self.warning.is_some() || has_warned(draft) || !stranded::is_searched(ctx) {
                return;
            }
            self.awaited(draft, ctx, node, pods);
        }
        let Some(moves) = &mut self.moves else { return };
        if awaits && self.warning.is_none() {
            self.warning = moves.unknown(ctx, node, pods).0.into_iter().next();
        }
        moves.take(draft, ctx, node, pods);
    }

    /// Warns once in a run.
    pub fn warning(&self, draft: &PlanDraft<'_>) -> Option<Problem> {
        warning(draft, self.warning.as_ref()?)
    }
}

/// Warns in a preflight of a pod on one of the `nodes`, of which the first `limit` would start together.
pub fn check(draft: &PlanDraft<'_>, ctx: &Context<'_>, nodes: &[&Node], limit: usize) -> Option<Problem> {
    if !draft.plan.spec.awaits_capacity() && (limit.min(nodes.len()) < 2 || !stranded::is_searched(ctx)) {
        return None;
    }
    let mut moves = Moves::none(ctx, [], true);
    let unknown = nodes.iter().enumerate().find_map(|(position, node)| {
        let is_unknown = |pod: &Arc<Pod>| !pod.stays() && moves.with_unknown(ctx, pod).is_some();
        if position >= limit && !ctx.cluster.pods_on(&node.name).any(is_unknown) {
            return None;
        }
        let pods = would_leave(draft, ctx, node);
        if position >= limit {
            return pods.iter().find_map(|pod| moves.with_unknown(ctx, pod));
        }
        let (own, others) = moves.unknown(ctx, node, &pods);
        moves.take(draft, ctx, node, &pods);
        own.into_iter().chain(others).next()
    });
    warning(draft, &unknown?)
}

fn warning(draft: &PlanDraft<'_>, (pod, what): &Unknown) -> Option<Problem> {
    if has_warned(draft) {
        return None;
    }
    let unknown = messages::unknown_room(pod, *what);
    Some(Problem::warning(
        WarningReason::CapacityUnknown,
        messages::capacity_unknown(&unknown, draft.plan.spec.awaits_capacity()),
    ))
}

fn has_warned(draft: &PlanDraft<'_>) -> bool {
    draft.state.warnings.iter().any(|warning| warning.has(WarningReason::CapacityUnknown))
}

/// The nodes that plans hold, and the pods that move because of them.
struct Moves<'a> {
    /// The nodes that will take pods again.
    returning: Vec<Text>,
    /// The pods that the model cannot place. One stands for those of its owner that follow it.
    moving: Vec<Unknown>,
    limits: AttachLimits<'a>,
    trusts_predictions: bool,
    /// An owner that has yet to create its first new pod. Those of this plan go before others.
    without_pods: Option<Arc<MovedOwner>>,
}

impl<'a> Moves<'a> {
    fn none(ctx: &Context<'a>, away: impl IntoIterator<Item = Text>, trusts_predictions: bool) -> Self {
        let limits = AttachLimits::new(ctx.cluster, away);
        Self { returning: Vec::new(), moving: Vec::new(), limits, without_pods: None, trusts_predictions }
    }

    fn of(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Self {
        let mut moves =
            Self::none(ctx, ctx.taken.holders.keys().cloned(), predictions::are_trusted(draft, ctx));
        let with_return = ctx.plans.iter().filter(|known| known.plan.spec.nodes_return());
        let with_return: HashSet<&String> =
            with_return.filter_map(|of| of.plan.metadata.uid.as_ref()).collect();
        for (name, holder) in &ctx.taken.holders {
            let stays_cordoned = ctx.cluster.node(name).is_some_and(|node| keepers::exist(node));
            moves
                .returning
                .extend((with_return.contains(&holder.uid) && !stays_cordoned).then(|| name.clone()));
            let pods: Vec<&Arc<Pod>> = if holder.uid == draft.uid() {
                draft.pods.get(name).into_iter().flat_map(|pods| &pods.pods).map(|of| &of.pod).collect()
            } else {
                ctx.cluster.pods_on(name).filter(|pod| !pod.stays()).collect()
            };
            for pod in pods.into_iter().filter(|pod| is_replaced(pod)) {
                // The volumes of a terminating pod are counted with its replacement.
                moves.add(ctx, pod, !pod.terminating());
            }
        }
        // A plan can end before its last replacements have a node.
        let overlaps = |other: &&KnownPlan| {
            other.plan.metadata.uid.as_deref() != Some(draft.uid())
                && other.state.finished.is_none_or(|(at, _)| Some(at) >= draft.state.started_at)
        };
        let of_others = ctx.plans.iter().filter(overlaps).flat_map(|other| &other.state.moved);
        let mut seen = HashSet::default();
        for (uid, owner) in draft.state.moved.iter().chain(of_others).filter(|(uid, _)| seen.insert(*uid)) {
            match on_their_way(ctx, owner) {
                Some(pods) => {
                    // The search for room does not know the replacements of other plans.
                    moves.trusts_predictions &= pods.is_empty() || draft.state.moved.contains_key(uid);
                    for pod in &pods {
                        moves.add(ctx, pod, true);
                    }
                }
                None => _ = moves.without_pods.get_or_insert_with(|| Arc::clone(owner)),
            }
        }
        moves
    }

    fn with_unknown(&self, ctx: &Context<'_>, pod: &Arc<Pod>) -> Option<Unknown> {
        let what = unmodelled(ctx.cluster, pod)?;
        let is_predicted =
            self.trusts_predictions && !pod.finds_no_node() && is_predictable(ctx.cluster, pod);
        (!is_predicted).then(|| (Arc::clone(pod), what))
    }

    fn add(&mut self, ctx: &Context<'_>, pod: &Arc<Pod>, with_volumes: bool) {
        let is_alike = |(last, _): &Unknown| {
            pod.claims.is_empty() && last.owner == pod.owner && last.finds_no_node() == pod.finds_no_node()
        };
        if !self.moving.last().is_some_and(is_alike) {
            self.moving.extend(self.with_unknown(ctx, pod));
        }
        if with_volumes {
            self.limits.add(&mut ctx.cache.known_capacity.borrow_mut().volumes, pod);
        }
    }

    fn take(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &[Arc<Pod>]) {
        self.limits.close(node);
        for pod in pods {
            self.add(ctx, pod, true);
        }
        if draft.plan.spec.nodes_return() && !node.unschedulable {
            self.returning.push(node.name.clone());
        }
    }

    /// Returns the pods that the model could not place if `pods` left a node: among these, and among those that move already.
    fn unknown(&mut self, ctx: &Context<'_>, node: &Node, pods: &[Arc<Pod>]) -> (Vec<Unknown>, Vec<Unknown>) {
        let (own, others) =
            self.limits.at_risk(&mut ctx.cache.known_capacity.borrow_mut().volumes, node, pods);
        let limited = |pod| (pod, Unmodelled::AttachLimit);
        (
            pods.iter()
                .filter_map(|pod| self.with_unknown(ctx, pod))
                .chain(own.into_iter().map(limited))
                .collect(),
            self.moving.iter().cloned().chain(others.into_iter().map(limited)).collect(),
        )
    }

    /// Returns a node in progress that may have room for a pod. A Node may be missing while its machine restarts.
    fn awaited_node(&self, ctx: &Context<'_>, pod: &Pod) -> Option<&Text> {
        let reach = Reach::of(ctx.cluster, pod);
        self.returning.iter().find(|name| ctx.cluster.node(name).is_none_or(|node| reach.selects(node)))
    }
}
