//! The order of an upgrade. No kubelet may be newer than an API server.

use std::sync::Arc;

use crate::api::{DrainPlanSpec, WaitFor};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;

/// Whether a node goes before all workers.
pub fn goes_first(spec: &DrainPlanSpec, ctx: &Context<'_>, node: &str) -> bool {
    spec.wait_for() == WaitFor::Upgrade && ctx.cluster.is_control_plane(node)
}

/// Returns the pending nodes that need no upgrade.
pub fn up_to_date<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let Some(target) = draft.plan.spec.target_version() else { return Vec::new() };
    let pending = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    pending.filter(|node| target.is_reached_by(&node.kubelet_version)).collect()
}
