//! The taint `drainplan.dev/pending` on the next nodes, so that evicted pods prefer nodes that are done or not selected.
//!
//! The taint belongs to no plan: a node has it while any plan wants it. So the next decision removes a taint that is left over, however a
//! plan ended.
//!
//! A pod that tolerates the cordon would prefer the node that it was evicted from to those nodes. So while a plan moves such pods, its
//! cordoned nodes have two taints: this one and `drainplan.dev/draining`. The scheduler counts them.

use drainplan_model::api::after;
use drainplan_model::cluster::{Claim, Node, Placement, Text};
use foldhash::HashSet;
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::cordon::node_patch;
use crate::planner::decision::request::Request;
use crate::planner::draft::parts::DrainingNode;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::keepers;
use crate::planner::stored::marks::{has_draining_taint, has_pending_taint};

/// Evictions wait until this many of the next nodes have the taint. As many are patched in a second.
const FIRST_NODES: usize = 5;
/// How long evictions wait for that after the start of their node.
const MAX_WAIT: SignedDuration = SignedDuration::from_secs(2);
/// How long they wait if a cordoned node lacks its taints. Without them a pod that tolerates the cordon returns, and is evicted for nothing.
const MAX_WAIT_CORDONED: SignedDuration = SignedDuration::from_secs(10);
/// How much longer they wait at most, if many cordoned nodes need taints.
const MAX_PATCHING: SignedDuration = SignedDuration::from_secs(30);

/// The changes of taints.
pub struct Taints {
    /// Patches of nodes, the urgent ones first.
    pub patches: Vec<Request>,
    /// Whether nodes have the taint that should not.
    pub left_over: bool,
}

/// Compares the taints of the nodes with those that the plans want. `avoided` has the [`avoided_nodes`] of each plan.
pub fn compare(
    ctx: &Context<'_>,
    drafts: &[PlanDraft<'_>],
    avoided: &[Vec<&Node>],
    cleanup: &[Request],
) -> Taints {
    if !ctx.mode.knows_all_plans {
        // The taints belong to the plans of the controller.
        return Taints { patches: Vec::new(), left_over: false };
    }
    let requests = drafts.iter().flat_map(|draft| &draft.actions.requests).chain(cleanup);
    let patched: HashSet<&Text> = requests.filter_map(Request::patched_node).collect();
    let mut wanted: HashSet<&Text> = HashSet::default();
    let mut added = Vec::new();
    let mut draining: HashSet<&Text> = HashSet::default();
    for (draft, avoided) in drafts.iter().zip(avoided).filter(|(draft, _)| may_add_taints(draft)) {
        for node in avoided {
            draining.insert(&node.name);
            if !has_both_taints(node) && !patched.contains(&node.name) {
                added.push(node_patch::add_draining_taints(node));
            }
        }
        for name in &draft.waiting.upcoming {
            let Some(node) = ctx.cluster.node(name) else { continue };
            // An earlier claim ends first, and that patch would remove the taint.
            let is_busy = patched.contains(name) || Claim::on(node).is_some();
            if wanted.insert(name) && !has_pending_taint(node) && !is_busy {
                added.push(node_patch::add_pending_taint(node));
            }
        }
    }
    let mut left_over = false;
    let mut patches = Vec::new();
    let is_unwanted = |node: &Node| {
        let has_unwanted =
            has_draining_taint(node) || (has_pending_taint(node) && !wanted.contains(&node.name));
        has_unwanted && !draining.contains(&node.name)
    };
    for node in ctx.cluster.marked_nodes().filter(|node| is_unwanted(node)) {
        // The patch that claims the node removes the taint. A plan that is being deleted sends none.
        let is_deleted =
            |uid: &str| drafts.iter().any(|draft| draft.uid() == uid && draft.known.is_being_deleted());
        let holder = ctx.taken.holders.get(&node.name).filter(|holder| !is_deleted(&holder.uid));
        let is_starting = holder.is_some() && Claim::on(node).is_none();
        if is_starting {
            continue;
        }
        left_over = true;
        if !patched.contains(&node.name) {
            patches.push(node_patch::remove_taints(node));
        }
    }
    patches.extend(added);
    Taints { patches, left_over }
}

/// Returns the nodes that a plan has cordoned, if it moves pods that tolerate the cordon. Those that it keeps cordoned also keep
/// their taints until it ends, so that each is patched once.
///
/// A plan with one node taints no other. It leaves the choice to the scheduler, unless the taints of another plan would repel the pods.
pub fn avoided_nodes<'a>(ctx: &Context<'a>, draft: &PlanDraft<'_>) -> Vec<&'a Node> {
    // The nodes are needed only to add taints, and to hold back evictions.
    let is_needed = may_add_taints(draft) || !draft.actions.draining.is_empty();
    if !ctx.mode.knows_all_plans || !is_needed {
        return Vec::new();
    }
    let is_kept = |node: &&Node| keepers::is_kept_by(node, draft.name()) && Claim::on(node).is_none();
    let kept = ctx.cluster.marked_nodes().map(AsRef::as_ref).filter(is_kept);
    if draft.state.in_progress().all(|(_, state)| state.tolerating.is_empty()) {
        return kept.filter(|node| has_draining_taint(node)).collect();
    }
    let is_repelled = |placement: &Placement| {
        let mut tainted = ctx.cluster.marked_nodes().filter(|node| has_pending_taint(node));
        placement.tolerates_cordon() && tainted.any(|node| placement.admits(node))
    };
    let is_avoided = |node: &Node| {
        let leaving = draft.pods.get(&node.name).into_iter().flat_map(|pods| &pods.pods);
        let mut placements = leaving.filter_map(|judged| judged.pod.placement.as_deref());
        draft.targets.total > 1 || has_draining_taint(node) || placements.any(is_repelled)
    };
    let nodes = draft.state.in_progress().filter_map(|(name, _)| ctx.cluster.node(name)).map(AsRef::as_ref);
    nodes
        .filter(|node| Claim::on(node).is_some_and(|claim| claim.uid == draft.uid()) && is_avoided(node))
        .chain(kept)
        .collect()
}

fn has_both_taints(node: &Node) -> bool {
    has_pending_taint(node) && has_draining_taint(node)
}

/// Whether a plan may add taints: it has started, and its finalizer makes sure that they are removed.
fn may_add_taints(draft: &PlanDraft<'_>) -> bool {
    let has_started = draft.plan.status.as_ref().is_some_and(|status| status.started_at.is_some());
    has_started
        && draft.known.has_finalizer()
        && draft.state.finished.is_none()
        && !draft.known.is_being_deleted()
}

/// Holds back the evictions of a plan until the next nodes have the taint: the pods might land there, and would be moved twice.
pub fn hold_back_evictions(
    ctx: &Context<'_>,
    upcoming: &[Text],
    avoided: &[&Node],
    draining: &mut [DrainingNode],
) {
    let lacks_taint = |name: &Text| ctx.cluster.node(name).is_some_and(|node| !has_pending_taint(node));
    let are_avoided = avoided.iter().all(|node| has_both_taints(node));
    if are_avoided && !upcoming.iter().take(FIRST_NODES).any(lacks_taint) {
        return;
    }
    let patching = SignedDuration::from_secs(i64::try_from(avoided.len() / FIRST_NODES).unwrap_or(0));
    let wait = if are_avoided { MAX_WAIT } else { MAX_WAIT_CORDONED } + patching.min(MAX_PATCHING);
    for node in draining {
        let until = after(node.since, wait);
        if until > ctx.now {
            node.is_prepared = false;
            ctx.wake(until);
        }
    }
}
