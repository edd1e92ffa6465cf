//! `pace.awaitCapacity`: a node waits while its pods would find no room, but will when the nodes in progress are back.
//!
//! If no node comes back, nothing waits: an autoscaler adds nodes only for Pending pods. [`super::unmodelled_pods`] decides about pods
//! whose room cannot be counted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::scheduler::{Shortage, Vacancies};
use drainplan_model::api::{Message, NodeReason, Predictions, Problem, WarningReason};
use drainplan_model::cluster::{Node, Pod, Text};
use foldhash::HashMap;

use super::predictions::{self, RoomForecast};
use super::spare_room::{SpareRoom, held};
use super::unmodelled_pods::{self, UnmodelledPods};
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::order::domains;
use crate::planner::pods::moving_pods::would_leave;
use crate::planner::pods::stranded;
use crate::planner::stored::plan_state::NodeState;

/// Each node that is refused costs a look at all nodes. After so many looks, the other nodes wait unexamined.
const MAX_LOOKS: usize = 20_000;

/// The gate for one plan in one decision.
#[derive(Default)]
pub struct Capacity<'a> {
    room: SpareRoom<'a>,
    examined: Examined,
    unmodelled: UnmodelledPods<'a>,
}

/// The nodes that were examined since the last start.
#[derive(Default)]
struct Examined {
    /// Whether the cluster can spare each of them.
    can_spare: HashMap<Text, bool>,
    /// Why the first one was refused. Later and unexamined nodes wait with the same hold.
    refusal: Option<Hold>,
}

impl Examined {
    fn is_worth_a_look(&self, ctx: &Context<'_>, node: &Node) -> bool {
        let has_looks_left =
            self.refusal.is_none() || self.can_spare.len() * ctx.cluster.node_count() < MAX_LOOKS;
        has_looks_left && !self.can_spare.contains_key(&node.name)
    }

    fn hold(&self, node: &Node) -> Option<Hold> {
        if self.can_spare.get(&node.name) == Some(&true) { None } else { self.refusal.clone() }
    }
}

impl<'a> Capacity<'a> {
    /// Holds a node that the cluster cannot spare now.
    pub fn hold(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> Option<Hold> {
        if !draft.plan.spec.awaits_capacity() {
            return None;
        }
        if self.examined.is_worth_a_look(ctx, node) {
            let pods = would_leave(draft, ctx, node);
            let unknown = self.unmodelled.awaited(draft, ctx, node, &pods);
            if let Some(why) = unknown.or_else(|| predictions::awaited(draft, ctx, &pods)) {
                return Some(waiting(ctx, why));
            }
            let shortage = self.room.shortage(draft, ctx, node, &pods);
            self.examined.can_spare.insert(node.name.clone(), shortage.is_none());
            if let Some(shortage) = shortage {
                let refusal = || waiting(ctx, messages::awaiting_capacity(&node.name, &shortage));
                self.examined.refusal.get_or_insert_with(refusal);
            }
        }
        self.examined.hold(node)
    }

    /// Whether this decision has started a node.
    pub fn has_taken(&self) -> bool {
        self.room.has_taken()
    }

    /// Whether a node has lacked room since the last start.
    pub fn has_refused(&self) -> bool {
        self.examined.refusal.is_some()
    }

    /// Warns if the room for a pod was not known.
    pub fn warning(&self, draft: &PlanDraft<'_>) -> Option<Problem> {
        self.unmodelled.warning(draft)
    }

    /// Counts a node that is about to be started.
    pub fn take(&mut self, draft: &PlanDraft<'_>, ctx: &Context<'a>, node: &Node) -> RoomForecast {
        let pods = would_leave(draft, ctx, node);
        self.unmodelled.take(draft, ctx, node, &pods);
        let warning = self.exceeded(draft, ctx, node, &pods);
        self.room.take(node, &pods);
        self.examined = Examined::default();
        RoomForecast { predictions: self.predict(draft, ctx, node, &pods), warning }
    }

    /// Warns if the plan does not wait for room that the pods of this node lack.
    fn exceeded(
        &mut self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<Problem> {
        // A node that has ended is uncordoned before the pods of this one look for room.
        let is_in_progress = |name: &Text| draft.state.nodes.get(name).is_some_and(NodeState::is_in_progress);
        if !needs_warning(draft, ctx) || !held(draft, ctx).all(is_in_progress) {
            return None;
        }
        let Shortage { pod, .. } = self.room.shortage(draft, ctx, node, pods)?;
        let nodes = draft.state.in_progress().count() + 1;
        Some(Problem::warning(WarningReason::CapacityExceeded, messages::capacity_exceeded(nodes, &pod)))
    }

    /// Returns the predictions of the run, with those for the pods of a node that was just taken.
    fn predict(
        &self,
        draft: &PlanDraft<'_>,
        ctx: &Context<'a>,
        node: &Node,
        pods: &[Arc<Pod>],
    ) -> Option<Predictions> {
        if !predictions::are_tested_by(draft, ctx, pods) {
            return Some(predictions::expect_no_room(draft.state.predictions.clone()?, ctx, pods.iter()));
        }
        if let Some(vacancies) = self.room.vacancies() {
            return Some(predictions::with_node(draft, ctx, node, pods, vacancies));
        }
        let away = ctx.taken.holders.keys().chain([&node.name]).cloned().collect();
        let vacancies = Vacancies::new(
            ctx.cluster,
            &mut ctx.cache.known_capacity.borrow_mut().loads,
            &away,
            &[node],
            pods,
        );
        Some(predictions::with_node(draft, ctx, node, pods, &vacancies))
    }
}

fn waiting(ctx: &Context<'_>, message: impl Into<Message>) -> Hold {
    let ends = Ends::by_itself_if(ctx.will_release_any());
    Hold::new(NodeReason::AwaitingCapacity, Scope::NodeAndLater, ends, message)
}

/// Warns in a preflight if the cluster cannot spare as many nodes as the plan would start together, or if that is not known.
pub fn check(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Problem> {
    let limit = draft.plan.spec.max_concurrent_nodes(draft.targets.total);
    let can_start = |name: &&Text| draft.passes_preflight(name);
    let nodes =
        draft.targets.remaining.in_order.iter().filter(can_start).filter_map(|name| ctx.cluster.node(name));
    let nodes: Vec<&Node> = nodes.map(AsRef::as_ref).collect();
    let mut warnings = Vec::from_iter(unmodelled_pods::check(draft, ctx, &nodes, limit));
    if limit < 2 || !needs_warning(draft, ctx) || !draft.plan.spec.nodes_return() {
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
