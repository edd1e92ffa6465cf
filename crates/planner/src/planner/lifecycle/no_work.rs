//! Nodes that are done without a drain: they have the target version, or a retry finds them healthy.
//!
//! Such a retry disturbs nothing, so it needs no window and no check. The status says first that the node is done.
//! `node_record/recovery.rs` then lifts the cordon.

use std::sync::Arc;

use crate::api::{JobStep, NodeReason, names};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::needs::selection::is_up_to_date;
use crate::planner::node_record::recovery;
use crate::planner::order::upgrades::up_to_date;

/// Returns the failed nodes that a retry finds healthy, with no work to do.
pub fn healthy_nodes<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    if draft.findings.stalled.is_some() || draft.plan.spec.suspend {
        return Vec::new();
    }
    let mut healthy = Vec::new();
    for (name, failure) in &ctx.found.failures {
        let Some(node) = ctx.cluster.node(name).filter(|_| draft.is_pending(name)) else { continue };
        if !ctx.taken.holders.contains_key(name)
            && !has_work(draft, node)
            && recovery::is_ready_for(ctx, draft.plan, node, failure)
        {
            healthy.push(node);
        }
    }
    healthy
}

fn has_work(draft: &PlanDraft<'_>, node: &Node) -> bool {
    let spec = &draft.plan.spec;
    let needs_no_reboot =
        draft.plan.reboots_if_required() && node.labels.get(names::REBOOT_REQUIRED).is_none();
    spec.job(JobStep::AfterReturn).is_some() || !(needs_no_reboot || is_up_to_date(spec, node))
}

/// Whether a run has had only such nodes.
pub fn had_no_work(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let nodes = draft.state.nodes.iter();
    let idle = nodes.filter(|(name, state)| {
        state.ended_by(NodeReason::UpToDate) && ctx.found.failures.contains_key(*name)
    });
    idle.count() == draft.state.node_count()
}

/// Returns the pending nodes that are done, because they have the version. A node that was given up waits for its Jobs, and for its release.
pub fn needing_no_upgrade<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let mut nodes = up_to_date(draft, ctx);
    nodes.retain(|node| {
        let is_held = ctx.taken.holders.get(&node.name).is_some_and(|holder| holder.uid == draft.uid());
        !is_held && draft.state.jobs.iter().all(|job| *job.node != *node.name)
    });
    nodes
}
