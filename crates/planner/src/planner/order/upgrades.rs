//! The order of an upgrade. No kubelet may be newer than an API server.

use std::sync::Arc;

use drainplan_model::api::{DrainPlanSpec, NodePhase, WaitFor};
use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;

/// Whether a node goes before all workers.
pub fn goes_first(spec: &DrainPlanSpec, ctx: &Context<'_>, node: &str) -> bool {
    spec.wait_for() == WaitFor::Upgrade && ctx.cluster.is_control_plane(node)
}

/// Whether a standing plan has got a new version after its run has upgraded a control-plane node. That node has to go first again,
/// and only the next run can take it.
pub fn leaves_workers_to_next_run(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let spec = &draft.plan.spec;
    if !spec.is_standing() {
        return false;
    }
    let Some(target) = spec.target_version() else { return false };
    ctx.cluster.control_plane_nodes().any(|member| {
        !target.is_reached_by(&member.kubelet_version)
            && draft.state.node(&member.name).is_some_and(|state| state.phase == NodePhase::Done)
    })
}

/// Returns the pending nodes that need no upgrade.
pub fn up_to_date<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let Some(target) = draft.plan.spec.target_version() else { return Vec::new() };
    let pending = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    pending.filter(|node| target.is_reached_by(&node.kubelet_version)).collect()
}
