//! Nodes whose NodeClaim has drifted: their label, and the holds that keep Karpenter away until their turn.
//!
//! A node has both while there is a reason, whoever has set them. So the next decision removes a hold that is left over, however its plan
//! has ended. Label and hold come with one patch, because Karpenter looks for drifted nodes every ten seconds. It can still be
//! faster, so a node whose disk has data that may not be lost gets its hold before it drifts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::api::{Loss, PlanPhase, names};
use drainplan_model::cluster::{Claim, Node, Pod, Text};

use crate::planner::context::Context;
use crate::planner::cordon::node_patch::Patch;
use crate::planner::decision::input::UnreadablePlan;
use crate::planner::decision::request::{NodeChange, Request};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::marks::holds_plans;
use crate::planner::needs::selection::matcher;
use crate::planner::stored::marks;

/// The patches, and the plans that need their finalizer.
#[derive(Default)]
pub struct Drift {
    pub patches: Vec<Request>,
    /// The plans that have a hold, or are about to.
    pub holders: BTreeSet<String>,
}

/// Compares the nodes with their NodeClaims, and with what the plans want. `others` are the other requests of this decision.
pub fn follow<'r>(
    ctx: &Context<'_>,
    drafts: &'r [PlanDraft<'_>],
    unreadable: &[Arc<UnreadablePlan>],
    others: impl Iterator<Item = &'r Request>,
) -> Drift {
    let mut drift = Drift::default();
    if !ctx.mode.knows_all_plans {
        return drift;
    }
    let plans: Vec<_> = drafts
        .iter()
        .filter(|draft| holds_nodes(draft))
        .map(|draft| (draft, matcher(&draft.plan.spec.nodes)))
        .collect();
    let mut nodes = concerned_nodes(ctx);
    for (draft, selects) in &plans {
        let with_data = ctx.cluster.nodes().filter(|node| selects(node) && has_kept_data(draft, ctx, node));
        nodes.extend(with_data.map(|node| (&node.name, &**node)));
    }
    if nodes.is_empty() {
        return drift;
    }
    let requests = drafts.iter().flat_map(|draft| &draft.actions.requests).chain(others);
    let patched: BTreeSet<&Text> = requests.filter_map(Request::patched_node).collect();
    let free = plans
        .iter()
        .flat_map(|(draft, _)| draft.actions.offered.iter().chain(&draft.findings.new_nodes.reverted));
    let free: BTreeSet<&Text> = free.collect();
    for node in nodes.into_values() {
        let mut patch = Patch::of(node);
        let mut held_by = Vec::new();
        let has_drifted = set_label(ctx, node, &mut patch);
        if !free.contains(&node.name) && !marks::has_foreign_hold(node) {
            let selecting = plans.iter().filter(|(_, selects)| selects(node)).map(|(draft, _)| draft);
            let holding = selecting.filter(|draft| has_drifted || has_kept_data(draft, ctx, node));
            held_by.extend(holding.map(|draft| draft.name()));
            let is_unreadable =
                |name: &&str| unreadable.iter().any(|plan| plan.name() == *name && !plan.is_being_deleted());
            held_by.extend(marks::held_by(node).filter(is_unreadable));
        }
        held_by.sort_unstable();
        patch.hold_for(&held_by, is_in_other_work(ctx, node));
        for plan in held_by.iter().copied().chain(marks::held_by(node)) {
            if !drift.holders.contains(plan) {
                drift.holders.insert(plan.to_owned());
            }
        }
        // Only one patch of a node can succeed.
        if !patch.is_empty() && !patched.contains(&node.name) {
            drift.patches.push(patch.into_request(NodeChange::FollowDrift));
        }
    }
    drift
}

/// Returns the nodes that have drifted, or that have the marks of a drift.
fn concerned_nodes<'a>(ctx: &Context<'a>) -> BTreeMap<&'a Text, &'a Node> {
    let machines = ctx.cluster.karpenter.iter().flat_map(|all| &all.joined);
    let drifted = machines
        .filter(|(_, machine)| machine.drifted_since.is_some())
        .filter_map(|(name, _)| ctx.cluster.node(name));
    let has_marks = |node: &&Arc<Node>| {
        [names::HELD_BY, names::REPLACEMENT_REQUIRED_SINCE]
            .iter()
            .any(|key| node.annotations.contains_key(*key))
    };
    drifted.chain(ctx.cluster.marked_nodes().filter(has_marks)).map(|node| (&node.name, &**node)).collect()
}

/// Whether Karpenter would delete `NodeData` with a node, and the plan does not allow that.
fn has_kept_data(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let has_data = |pod: &Arc<Pod>| {
        ctx.explainer.refused_losses(pod, &draft.policy).iter().any(|loss| loss.kind() == Loss::NodeData)
    };
    ctx.cache.known_disks.borrow_mut().is_in_use(ctx.cluster, &node.name)
        && node.is_of_karpenter()
        && ctx.cluster.pods_on(&node.name).any(has_data)
}

/// A plan that has failed keeps its holds until it is deleted. Otherwise Karpenter would go on with the image that has stopped it.
fn holds_nodes(draft: &PlanDraft<'_>) -> bool {
    let has_completed = !draft.repeats() && matches!(draft.written.finished, Some((_, PlanPhase::Completed)));
    let does_nothing = draft.known.is_being_deleted() || draft.is_preflight() || draft.known.is_restored();
    draft.plan.spec.method().follows_drift && !has_completed && !does_nothing
}

/// Gives the node its label, or removes it. Returns whether the node then has it. While NodeClaims cannot be read, it stays as it is.
fn set_label(ctx: &Context<'_>, node: &Node, patch: &mut Patch<'_>) -> bool {
    let Some(karpenter) = &ctx.cluster.karpenter else { return node.needs_replacement() };
    let since = karpenter.joined.get(&node.name).and_then(|machine| machine.drifted_since);
    patch.set_label(names::REPLACEMENT_REQUIRED, since.map(|_| marks::VALUE));
    match since {
        Some(since) => patch.annotate(names::REPLACEMENT_REQUIRED_SINCE, &since.to_string()),
        None => patch.remove(&[names::REPLACEMENT_REQUIRED_SINCE]),
    }
    since.is_some()
}

/// Whether a plan for other work needs Karpenter to leave the node alone.
fn is_in_other_work(ctx: &Context<'_>, node: &Node) -> bool {
    let claimant = Claim::on(node).and_then(|claim| ctx.plan_named(claim.plan));
    claimant.is_some_and(|known| known.plan.spec.expects_return()) || holds_plans(node)
}
