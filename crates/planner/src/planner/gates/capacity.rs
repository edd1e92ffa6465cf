//! `pace.awaitCapacity`: a node waits while its pods would find no room, but will when the nodes in progress are back.
//!
//! If no node comes back, nothing waits: an autoscaler adds nodes only for Pending pods. [`super::unmodelled_pods`] decides about pods
//! whose room cannot be counted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;

use super::predictions::{self, RoomForecast};
use super::unmodelled_pods::{self, UnmodelledPods};
use crate::api::{NodeReason, Problem, WarningReason};
use crate::cluster::{Node, Pod, Text};
use crate::planner::cache::known_capacity::{Away, Refusals};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::claimant::Claimant;
use crate::planner::order::domains;
use crate::planner::pods::moving_pods::{is_replaced, leaving, nodes_return, on_their_way, would_leave};
use crate::planner::pods::stranded;
use crate::planner::stored::plan_state::NodeState;
use crate::scheduler::{Shortage, Vacancies};

/// Each node that is refused costs a look at all nodes. After so many looks, the other nodes wait unexamined.
const MAX_LOOKS: usize = 20_000;

/// The room for the pods of the nodes that one decision starts for one plan. It is counted when it is first needed.
#[derive(Default)]
pub struct Capacity<'a> {
    away: Option<Away>,
    vacancies: Option<Vacancies<'a>>,
    /// Whether this decision has started a node. The answers of earlier decisions are outdated then.
    has_taken: bool,
    /// Whether the cluster can spare a node, for those that were examined.
    answers: HashMap<Text, bool>,
    /// Why the first one was refused.
    refusal: Option<Hold>,
    unmodelled: UnmodelledPods<'a>,
}

impl<'a> Capacity<'a> {
    /// Holds a node that the cluster cannot spare now.
    pub fn hold(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<Hold> {
        if !draft.plan.spec.awaits_capacity() {
            return None;
        }
        let hold = |message| {
            Hold::new(
                NodeReason::AwaitingCapacity,
                Scope::NodeAndLater,
                Ends::by_itself_if(ctx.will_release_any()),
                message,
            )
        };
        let is_examined = self.answers.len() * ctx.cluster.node_count() < MAX_LOOKS || self.refusal.is_none();
        if is_examined && !self.answers.contains_key(&node.name) {
            let pods = would_leave(draft, ctx, node);
            if let Some(why) = self
                .unmodelled
                .awaited(draft, ctx, node, &pods)
                .or_else(|| predictions::awaited(draft, ctx, &pods))
            {
                return Some(hold(why));
            }
            let shortage = self.shortage(draft, ctx, node, &pods);
            self.answers.insert(node.name.clone(), shortage.is_none());
            if let Some(shortage) = shortage {
                self.refusal.get_or_insert_with(|| hold(messages::awaiting_capacity(&node.name, &shortage)));
            }
        }
        self.refusal.clone().filter(|_| self.answers.get(&node.name) != Some(&true))
    }

    /// Whether this decision has started a node.
    pub fn has_taken(&self) -> bool {
        self.has_taken
    }

    /// Whether a node has lacked room since the last start.
    pub fn has_refused(&self) -> bool {
        self.refusal.is_some()
    }

    /// Warns if the room for a pod was not known.
    pub fn warning(&self, draft: &PlanDraft<'_>) -> Option<Problem> {
        self.unmodelled.warning(draft)
    }

    /// Counts a node that is about to be started. Warns if the plan does not wait for room that it lacks.
    pub fn take(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> RoomForecast {
        let pods = would_leave(draft, ctx, node);
        self.unmodelled.take(draft, ctx, node, &pods);
        // A node that has ended is uncordoned before the pods of this one look for room.
        let is_in_progress = |name: &Text| draft.state.nodes.get(name).is_some_and(NodeState::is_in_progress);
        let mut warning = None;
        if needs_warning(draft, ctx)
            && held(draft, ctx).all(is_in_progress)
            && let Some(Shortage { pod, .. }) = self.shortage(draft, ctx, node, &pods)
        {
            let nodes = draft.state.in_progress().count() + 1;
            warning = Some(Problem::warning(
                WarningReason::CapacityExceeded,
                messages::capacity_exceeded(nodes, &pod),
            ));
        }
        if let Some(vacancies) = &mut self.vacancies {
            vacancies.take(node, &pods);
        } else {
            self.away = None;
        }
        let predictions = if predictions::are_tested_by(draft, ctx, &pods) {
            if let Some(vacancies) = &self.vacancies {
                Some(predictions::with_node(draft, ctx, node, &pods, vacancies))
            } else {
                let away = ctx.taken.holders.keys().chain([&node.name]).cloned().collect();
                let vacancies = Vacancies::new(
                    ctx.cluster,
                    &mut ctx.cache.known_capacity.borrow_mut().loads,
                    &away,
                    &[node],
                    &pods,
                );
                Some(predictions::with_node(draft, ctx, node, &pods, &vacancies))
            }
        } else {
            draft
                .state
                .predictions
                .clone()
                .map(|earlier| predictions::expect_no_room(earlier, ctx, pods.iter()))
        };
        self.has_taken = true;
        self.refusal = None;
        self.answers.clear();
        RoomForecast { predictions, warning }
    }

    /// Returns a pod that would have to wait for a node if this one was started.
    fn shortage(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<Shortage> {
        let is_first = self.away.is_none();
        let away = self.away.get_or_insert_with(|| away(draft, ctx));
        if away.returning.is_empty() {
            return None;
        }
        let known = &mut *ctx.cache.known_capacity.borrow_mut();
        let mut unshared = Refusals::default();
        let refusals = if self.has_taken {
            &mut unshared
        } else {
            known.refusals.entry(draft.uid().into()).or_default()
        };
        if is_first && !self.has_taken {
            refusals.keep_for(away);
        }
        refusals.get_or_find(&node.name, pods, || {
            let vacancies = self.vacancies.get_or_insert_with(|| {
                let returning = away.returning.iter().filter_map(|name| ctx.cluster.node(name));
                let returning: Vec<&Node> = returning.map(AsRef::as_ref).collect();
                Vacancies::new(ctx.cluster, &mut known.loads, &away.nodes, &returning, &away.pods)
            });
            vacancies.shortage(node, pods, away.counts_risks)
        })
    }
}

/// Warns in a preflight if the cluster cannot spare as many nodes as the plan would start together, or if that is not known.
pub fn check(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Problem> {
    let limit = draft.plan.spec.max_concurrent_nodes(draft.targets.total);
    let can_start = |name: &&Text| draft.passes_preflight(name);
    let nodes =
        draft.targets.remaining.in_order.iter().filter(can_start).filter_map(|name| ctx.cluster.node(name));
    let nodes: Vec<&Node> = nodes.map(AsRef::as_ref).collect();
    let mut warnings = Vec::from_iter(unmodelled_pods::check(draft, ctx, &nodes, limit));
    if limit < 2 || !needs_warning(draft, ctx) || !nodes_return(&draft.plan.spec) {
        return warnings;
    }
    let mut domains: BTreeMap<&str, Vec<&Node>> = BTreeMap::new();
    for node in nodes.into_iter().filter(|node| !ctx.cluster.is_control_plane(&node.name)) {
        let domain = draft.plan.spec.topology_key().map_or("", |key| domains::domain_of(node, key));
        domains.entry(domain).or_default().push(node);
    }
    let pods_of = |node: &Node| would_leave(draft, ctx, node);
    let lacking = |nodes: &[&Node]| {
        let (first, others) = nodes.split_first().filter(|(_, others)| !others.is_empty())?;
        let loads = &mut ctx.cache.known_capacity.borrow_mut().loads;
        let away = BTreeSet::from([first.name.clone()]);
        let mut vacancies = Vacancies::new(ctx.cluster, loads, &away, &[first], &pods_of(first));
        others.iter().zip(2..).find_map(|(node, together)| {
            let pods = pods_of(node);
            let lacking = vacancies.lacking(node, &pods, false);
            vacancies.take(node, &pods);
            Some(messages::capacity_exceeded(together, &*lacking?))
        })
    };
    if let Some(warning) = domains.values().filter_map(|nodes| nodes.chunks(limit).next()).find_map(lacking) {
        warnings.push(Problem::warning(WarningReason::CapacityExceeded, warning));
    }
    warnings
}

/// Whether the plan does not wait for room, and has not said yet that it lacks some.
fn needs_warning(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let reason = WarningReason::CapacityExceeded.as_str();
    !draft.plan.spec.awaits_capacity()
        && stranded::is_searched(ctx)
        && draft.state.warnings.iter().all(|warning| warning.reason != reason)
}

/// Returns the nodes that the plan has started, and not released yet.
fn held<'c>(draft: &'c PlanDraft<'_>, ctx: &'c Context<'_>) -> impl Iterator<Item = &'c Text> {
    ctx.taken.holders.iter().filter(|(_, holder)| holder.uid == draft.uid()).map(|(name, _)| name)
}

fn away(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Away {
    let returns = |name: &&Text| {
        nodes_return(&draft.plan.spec)
            && ctx.cluster.node(name).is_some_and(|node| Claimant { plan: draft.plan, node }.may_uncordon())
    };
    let returning: Vec<Text> = held(draft, ctx).filter(returns).cloned().collect();
    if returning.is_empty() {
        return Away::default();
    }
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
    Away {
        revision: ctx.cluster.room_revision(),
        counts_risks: draft.plan.spec.awaits_capacity(),
        nodes: ctx.taken.holders.keys().cloned().collect(),
        returning,
        pods,
    }
}
