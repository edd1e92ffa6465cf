//! The taint `drainplan.dev/pending` on the next nodes, so that evicted pods prefer nodes that are done or not selected.
//!
//! The taint belongs to no plan: a node has it while any plan wants it. So the next decision removes a taint that is left over, however a
//! plan ended.

use foldhash::HashSet;
use jiff::SignedDuration;

use crate::cluster::Text;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::request::{NodeChange, Request};
use crate::planner::state::claims::Claim;
use crate::planner::state::node_patch::{self, has_pending_taint};

/// Evictions wait until this many of the next nodes have the taint. As many are patched in a second.
const FIRST_NODES: usize = 5;
/// How long evictions wait for that after the start of their node.
const MAX_WAIT: SignedDuration = SignedDuration::from_secs(2);

/// The changes of taints.
pub struct Taints {
    /// Patches of nodes, the urgent ones first.
    pub patches: Vec<Request>,
    /// Whether nodes have the taint that should not.
    pub left_over: bool,
}

/// Compares the taints of the nodes with those that the plans want.
pub fn compare(ctx: &Context<'_>, drafts: &[PlanDraft<'_>], cleanup: &[Request]) -> Taints {
    if ctx.settings.is_command {
        // The taints belong to the plans of the controller.
        return Taints { patches: Vec::new(), left_over: false };
    }
    let requests = drafts.iter().flat_map(|draft| &draft.requests).chain(cleanup);
    let patched: HashSet<&Text> = requests.filter_map(patched_node).collect();
    let mut wanted: HashSet<&Text> = HashSet::default();
    let mut added = Vec::new();
    for draft in drafts.iter().filter(|draft| may_add_taints(draft)) {
        for name in &draft.upcoming {
            let Some(node) = ctx.cluster.node(name) else { continue };
            if wanted.insert(name) && !has_pending_taint(node) && !patched.contains(name) {
                added.push(node_patch::patch(node, NodeChange::AddPendingTaint));
            }
        }
    }
    let mut left_over = false;
    let mut patches = Vec::new();
    for node in
        ctx.cluster.marked_nodes().filter(|node| has_pending_taint(node) && !wanted.contains(&node.name))
    {
        // The patch that claims the node removes the taint.
        let is_starting = ctx.holders.contains_key(&node.name) && Claim::on(node).is_none();
        if is_starting {
            continue;
        }
        left_over = true;
        if !patched.contains(&node.name) {
            patches.push(node_patch::patch(node, NodeChange::RemovePendingTaint));
        }
    }
    patches.extend(added);
    Taints { patches, left_over }
}

/// Whether a plan may add taints: it has started, and its finalizer makes sure that they are removed.
fn may_add_taints(draft: &PlanDraft<'_>) -> bool {
    let has_started = draft.plan.status.as_ref().is_some_and(|status| status.started_at.is_some());
    has_started && draft.has_finalizer() && draft.state.finished.is_none() && !draft.is_being_deleted()
}

fn patched_node(request: &Request) -> Option<&Text> {
    match request {
        Request::PatchNode { node, .. } => Some(node),
        _ => None,
    }
}

/// Holds back the evictions of a plan until the next nodes have the taint: the pods might land there, and would be moved twice.
pub fn hold_back_evictions(ctx: &mut Context<'_>, draft: &mut PlanDraft<'_>) {
    let lacks_taint = |name: &Text| ctx.cluster.node(name).is_some_and(|node| !has_pending_taint(node));
    if !draft.upcoming.iter().take(FIRST_NODES).any(lacks_taint) {
        return;
    }
    for node in &mut draft.draining {
        let until = node.since.saturating_add(MAX_WAIT).unwrap_or(node.since);
        if until > ctx.now {
            node.is_prepared = false;
            ctx.wake(until);
        }
    }
}
