//! Budgets whose replacements find no other node.
//!
//! Such a budget lets its first pods go, and then waits for replacements that stay Pending. The node is never empty, and its other
//! pods may be down until its deadline.
//!
//! - If the pods are tied to the node, the node is not started.
//! - Otherwise a new node may help, and an autoscaler adds one only for Pending pods. So the node starts, and the pods of the budget
//!   go first. The others wait until the budget can let the node become empty.
//! - A preflight names both.
//! - Tied pods do not count if their operator is expected to change the budget during the drain.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget;
use drainplan_explain::explain::{Wait, expects_operator};
use drainplan_explain::scheduler::{is_tied_to, may_get_new_node, without_node_among, without_other_node};
use drainplan_model::api::{OnNodeTimeout, Reason};
use drainplan_model::cluster::{BudgetKey, Node, Pdb, Pod, RestartPolicy};

use super::moving_pods::nodes_afterwards;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::plan_state::NodeState;

/// In larger clusters the search for room would delay decisions. Only tied pods count there.
pub const MAX_NODES: usize = 500;
/// How many budgets of a node go first.
const MAX_BUDGETS: usize = 10;

/// A budget that allows evictions, but has more pods on a node than it can do without.
struct Crowded<'a> {
    budget: &'a Pdb,
    pods: Vec<Arc<Pod>>,
    spare: usize,
}

impl Crowded<'_> {
    fn has(&self, pod: &Pod) -> bool {
        self.pods.iter().any(|own| own.uid == pod.uid)
    }

    /// Returns its pods that find no node, if they are too many.
    fn stranded(&self, finds_none: impl Fn(&Pod) -> bool) -> Option<Vec<&Pod>> {
        let pods: Vec<&Pod> = self.pods.iter().map(AsRef::as_ref).filter(|pod| finds_none(pod)).collect();
        if pods.len() > self.spare { Some(pods) } else { None }
    }
}

fn is_crowded(crowded: &[Crowded<'_>], pod: &Pod) -> bool {
    crowded.iter().any(|budget| budget.has(pod))
}

/// Whether the drain would evict a healthy pod of a budget, which then waits for the replacement.
fn uses_budget(judged: &JudgedPod) -> bool {
    let is_next = judged.is_free()
        || judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingOrder);
    is_next
        && !judged.never_clears()
        && judged.judgement.has_budget
        && judged.pod.ready
        && judged.pod.restart_policy == RestartPolicy::Always
}

/// Whether the plan says that a node is emptied as far as possible.
fn tries_anyway(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    !ctx.mode.protects_cluster || draft.plan.spec.on_node_timeout() == OnNodeTimeout::DeletePods
}

/// Returns the crowded budgets of a node.
fn crowded<'a>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'a>,
    node: &Node,
    pods: &EvictablePods,
) -> Vec<Crowded<'a>> {
    if tries_anyway(draft, ctx) {
        return Vec::new();
    }
    let mut by_budget: BTreeMap<BudgetKey, (&Pdb, Vec<Arc<Pod>>)> = BTreeMap::new();
    for JudgedPod { pod, .. } in pods.to_evict().filter(|judged| uses_budget(judged)) {
        if let Some(budget) = ctx.cluster.budgets_of(pod).next()
            && !(expects_operator(ctx.cluster, pod, &draft.policy) && is_tied_to(ctx.cluster, pod, node))
        {
            by_budget.entry(budget.key()).or_insert((budget, Vec::new())).1.push(Arc::clone(pod));
        }
    }
    let mut crowded = Vec::new();
    for (budget, pods) in by_budget.into_values().filter(|(_, pods)| pods.len() > 1) {
        let spare = ctx.explainer.spare_pods(budget);
        if 0 < spare && spare < pods.len() {
            crowded.push(Crowded { budget, pods, spare });
        }
    }
    crowded
}

fn set_waits(pods: &mut EvictablePods, of: &[&Pod], wait: &Wait) {
    for judged in pods.pods.iter_mut().filter(|judged| of.iter().any(|pod| pod.uid == judged.pod.uid)) {
        judged.set_wait(wait.clone());
    }
}

/// Marks the pods of budgets that can never let a pending node become empty.
pub fn mark_tied(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &mut EvictablePods) {
    if tries_anyway(draft, ctx) || !pods.pods.iter().any(uses_budget) {
        return;
    }
    for (mut tied, wait) in ctx.explainer.held_by_ties(node, &draft.policy) {
        tied.retain(|pod| pods.pods.iter().any(|judged| judged.pod.uid == pod.uid && uses_budget(judged)));
        set_waits(pods, &tied, &wait);
    }
}

/// Whether room is searched for in this cluster.
pub fn is_searched(ctx: &Context<'_>) -> bool {
    ctx.cluster.node_count() <= MAX_NODES && ctx.cluster.knows_all_nodes()
}

/// Returns those pods that would find no other node. A preflight is about a later run, when the nodes of other drains are back.
fn search_room<'p>(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, pods: &[&'p Pod]) -> Vec<&'p Pod> {
    if !is_searched(ctx) {
        Vec::new()
    } else if draft.is_preflight() {
        without_node_among(ctx.cluster, node, pods, &nodes_afterwards(ctx.cluster))
    } else {
        without_other_node(ctx.cluster, node, pods)
    }
}

/// Returns the pods of a node that would find no other, if those of crowded budgets go first.
fn without_room(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &EvictablePods,
    crowded: &[Crowded<'_>],
) -> Vec<Arc<Pod>> {
    if crowded.is_empty() {
        return Vec::new();
    }
    let mut leaving: Vec<&Pod> = pods.to_evict().map(|judged| &*judged.pod).collect();
    leaving.sort_by_cached_key(|pod| !is_crowded(crowded, pod));
    let left = search_room(draft, ctx, node, &leaving);
    left.into_iter().filter_map(|pod| Some(Arc::clone(&pods.find(&pod.uid)?.pod))).collect()
}

/// Marks the pods of budgets that need a new node, for a preflight. Returns why the node will fail. Beside an autoscaler the
/// lack of room is only an impact.
pub fn check(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: &mut EvictablePods,
) -> Option<String> {
    let crowded = crowded(draft, ctx, node, pods);
    let mut left = without_room(draft, ctx, node, pods, &crowded);
    left.retain(|pod| !may_get_new_node(ctx.cluster, pod));
    let mut first = None;
    for judged in pods.pods.iter_mut().filter(|judged| judged.awaits_surge()) {
        let pod = &*judged.pod;
        if let Some(wait) = &judged.judgement.wait
            && !may_get_new_node(ctx.cluster, pod)
            && !search_room(draft, ctx, node, &[pod]).is_empty()
        {
            let wait = messages::no_room_for_surge(pod, wait);
            first.get_or_insert_with(|| messages::never_empty(&messages::pod_message(&wait, false)));
            judged.set_wait(wait);
        }
    }
    for crowded in &crowded {
        let Some(stranded) = crowded.stranded(|pod| left.iter().any(|other| other.uid == pod.uid)) else {
            continue;
        };
        let wait = ctx.explainer.stranded(crowded.budget, &stranded, crowded.spare, false);
        set_waits(pods, &stranded, &wait);
        first.get_or_insert_with(|| messages::never_empty(&messages::pod_message(&wait, false)));
    }
    first
}

/// Returns the budgets that go first on a node that starts now.
pub fn first_budgets(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Vec<String> {
    if draft.policy.evicts_others() {
        return Vec::new();
    }
    let Some(pods) = draft.pods.get(&node.name) else { return Vec::new() };
    let crowded = crowded(draft, ctx, node, pods);
    let has_others = pods.to_evict().any(|judged| !is_crowded(&crowded, &judged.pod));
    if has_others
        && without_room(draft, ctx, node, pods, &crowded).iter().any(|pod| !is_crowded(&crowded, pod))
    {
        let budgets = crowded.iter().take(MAX_BUDGETS);
        return budgets
            .map(|Crowded { budget, .. }| format!("{}/{}", budget.namespace, budget.name))
            .collect();
    }
    Vec::new()
}

/// Holds back the other pods of a node until the budgets that go first have enough pods on other nodes.
pub fn hold_back_others(ctx: &Context<'_>, node: &Node, state: &NodeState, pods: &mut EvictablePods) {
    let budgets = state.awaiting_room.iter().filter_map(|name| ctx.cluster.budget(&BudgetKey::parse(name)?));
    let budgets: Vec<&Pdb> = budgets.map(AsRef::as_ref).collect();
    let Some(first) = budgets.iter().find(|budget| lacks_room(ctx, node, pods, budget)) else { return };
    for judged in pods.pods.iter_mut().filter(|judged| judged.is_free() && !judged.pod.terminating()) {
        if !budgets.iter().any(|budget| selects(budget, &judged.pod)) {
            judged.set_wait(ctx.explainer.behind_budget(&judged.pod, first));
        }
    }
}

/// Whether the pods of a budget on this node wait only for more of its pods on other nodes.
fn lacks_room(ctx: &Context<'_>, node: &Node, pods: &EvictablePods, budget: &Pdb) -> bool {
    let here: Vec<&JudgedPod> = pods.to_evict().filter(|judged| selects(budget, &judged.pod)).collect();
    // Its pods may wait for the others themselves.
    if here.is_empty() || here.iter().any(|judged| !judged.is_free() || judged.may_wait_for_neighbours()) {
        return false;
    }
    let elsewhere = budget::selected(ctx.cluster, budget).filter(|pod| runs_elsewhere(pod, node)).count();
    let required = ctx.explainer.budget_state(budget).best_case.required;
    elsewhere < usize::try_from(required).unwrap_or(0)
}

fn selects(budget: &Pdb, pod: &Pod) -> bool {
    pod.namespace == budget.namespace && budget.selects(&pod.labels)
}

fn runs_elsewhere(pod: &Pod, node: &Node) -> bool {
    pod.node.as_ref().is_some_and(|on| *on != node.name) && !pod.terminating() && !pod.finished()
}
