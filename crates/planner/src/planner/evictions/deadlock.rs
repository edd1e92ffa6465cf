//! Deadlocks between draining nodes: the node that was started last is uncordoned.
//!
//! A replacement finds no node, because the nodes that it fits are cordoned for plans. So its budget allows no eviction, and the pods
//! of this budget on the same nodes wait for the replacement. Only an uncordoned node ends that.

use drainplan_explain::budget;
use drainplan_model::api::{Reason, after};
use drainplan_model::cluster::{BudgetKey, Pod, Text};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::parts::DrainingNode;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::keepers;

/// How long a replacement has to wait for a node, and how long the last uncordoned node gets to help.
const PATIENCE: SignedDuration = SignedDuration::from_secs(3);

/// A draining node whose pods all wait.
struct StuckNode {
    node: Text,
    /// The index of the plan.
    plan: usize,
    since: Timestamp,
}

/// A node that has to make way for an earlier one.
pub struct Deadlock {
    /// The index of its plan.
    pub plan: usize,
    pub node: Text,
    pub earlier: Text,
    /// The pod that would fit on it.
    pub replacement: String,
}

/// Returns the latest node that could take a replacement which an earlier node waits for.
pub fn find(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> Option<Deadlock> {
    let stuck = stuck_nodes(ctx, drafts);
    if stuck.len() < 2 {
        return None;
    }
    let (earlier, later, replacement) = find_deadlock(ctx, drafts, &stuck)?;
    let yielded = drafts.iter().flat_map(|draft| &draft.state.yielded).map(|yielded| yielded.at.0);
    let since = yielded.chain(replacement.created).max().unwrap_or(Timestamp::MIN);
    let until = after(since, PATIENCE);
    if until > ctx.now {
        ctx.wake(until);
        return None;
    }
    let replacement = format!("{}/{}", replacement.namespace, replacement.name);
    Some(Deadlock { plan: later.plan, node: later.node.clone(), earlier: earlier.node.clone(), replacement })
}

/// Returns the nodes that wait for a replacement without a node, in the order of their start.
fn stuck_nodes(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> Vec<StuckNode> {
    let mut stuck = Vec::new();
    for (index, draft) in drafts.iter().enumerate() {
        let evicting: HashSet<&Text> =
            draft.actions.requests.iter().filter_map(|request| Some(&request.evicts()?.node)).collect();
        for DrainingNode { node, since, .. } in draft.actions.draining.iter().filter(|node| node.is_prepared)
        {
            let pods = draft.pods.get(node);
            let is_overdue = draft.state.nodes.get(node).is_some_and(|state| state.deleting_since.is_some());
            if !is_overdue && !evicting.contains(node) && pods.is_some_and(|pods| is_stuck(ctx, pods)) {
                stuck.push(StuckNode { node: node.clone(), plan: index, since: *since });
            }
        }
    }
    stuck.sort_by_key(|stuck| (stuck.since, stuck.plan));
    stuck
}

/// Whether no pod is terminating, and one waits for a replacement without a node.
fn is_stuck(ctx: &Context<'_>, pods: &EvictablePods) -> bool {
    let is_leaving = |pod: &Pod| pod.terminating() || ctx.memory.evictions.is_in_flight(&pod.uid);
    !waiting_budgets(pods).is_empty() && !pods.pods.iter().any(|judged| is_leaving(&judged.pod))
}

/// Returns the budgets that wait for a replacement without a node.
fn waiting_budgets(pods: &EvictablePods) -> Vec<&BudgetKey> {
    let waits = pods.pods.iter().filter(|judged| {
        judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::ReplacementPending)
    });
    waits.flat_map(|judged| &judged.judgement.spends).collect()
}

/// Returns the earliest node that waits for a later one, that later node, and the replacement that would fit there.
fn find_deadlock<'s, 'a>(
    ctx: &Context<'a>,
    drafts: &[PlanDraft<'_>],
    stuck: &'s [StuckNode],
) -> Option<(&'s StuckNode, &'s StuckNode, &'a Pod)> {
    for (number, earlier) in stuck.iter().enumerate() {
        let pods = drafts.get(earlier.plan).and_then(|draft| draft.pods.get(&earlier.node))?;
        let replacements: Vec<&Pod> =
            waiting_budgets(pods).into_iter().flat_map(|key| unscheduled(ctx, key)).collect();
        for later in stuck.iter().skip(number + 1).rev() {
            if let Some(replacement) = replacements.iter().find(|pod| fits(ctx, &later.node, pod)) {
                return Some((earlier, later, replacement));
            }
        }
    }
    None
}

/// Returns the pods of a budget that the scheduler finds no node for.
fn unscheduled<'a>(ctx: &Context<'a>, key: &BudgetKey) -> Vec<&'a Pod> {
    let Some(budget) = ctx.cluster.budget(key) else { return Vec::new() };
    let is_unscheduled = |pod: &&Pod| pod.finds_no_node() && !pod.terminating();
    budget::selected(ctx.cluster, budget).map(|pod| &**pod).filter(is_unscheduled).collect()
}

/// Whether a pod fits a node once the node is uncordoned.
fn fits(ctx: &Context<'_>, node: &Text, pod: &Pod) -> bool {
    let Some(node) = ctx.cluster.node(node) else { return false };
    let ours = !keepers::exist(node);
    ours && &*node.ready == "True" && pod.placement.as_ref().is_none_or(|placement| placement.admits(node))
}
