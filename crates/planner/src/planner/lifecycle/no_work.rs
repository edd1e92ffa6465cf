//! Nodes that are done without a drain: they have the target version or have booted already, or a retry finds them healthy.
//!
//! Such a retry disturbs nothing, so it needs no window and no check. The status says first that the node is done.
//! `maintenance_steps/records.rs` then lifts the cordon.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::{JobStep, NodeReason, names};
use drainplan_model::cluster::{Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance_steps::look::recovery;
use crate::planner::needs::selection::is_up_to_date;
use crate::planner::order::upgrades::up_to_date;

/// Returns the failed or watched nodes that a retry finds healthy, with no work to do.
pub fn healthy_nodes<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    if draft.findings.stalled.is_some() || draft.plan.spec.suspend {
        return Vec::new();
    }
    let names: BTreeSet<&Text> = ctx.found.failures.keys().chain(ctx.found.unhealthy.keys()).collect();
    let free =
        names.into_iter().filter(|name| draft.is_pending(name) && !ctx.taken.holders.contains_key(*name));
    let is_healthy = |node: &Node| {
        let (failure, record) = (ctx.found.failures.get(&node.name), ctx.cache.records.all.get(&node.name));
        failure.is_some_and(|failure| recovery::is_ready_for(ctx, draft.plan, node, failure))
            || record.is_some_and(|record| recovery::is_well_in_service(ctx, draft.plan, node, record))
    };
    free.filter_map(|name| ctx.cluster.node(name))
        .filter(|node| !has_work(draft, node) && is_healthy(node))
        .collect()
}

/// Returns the pending nodes whose request of this run has ended with a boot, and that have passed their check.
pub fn booted_nodes<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let passed = ctx.found.booted.iter().filter(|(name, has_passed)| **has_passed && draft.is_pending(name));
    let is_of_run = |name: &&Text| {
        ctx.cache.records.all.get(*name).is_some_and(|it| it.is_of_run(draft.uid(), draft.state.run))
    };
    passed.map(|(name, _)| name).filter(is_of_run).filter_map(|name| ctx.cluster.node(name)).collect()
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
        state.ended_by(NodeReason::UpToDate)
            && (ctx.found.failures.contains_key(*name) || ctx.found.unhealthy.contains_key(*name))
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
