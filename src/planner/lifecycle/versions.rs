//! `afterDrain.kubeletVersion`: a node that has the version needs no upgrade.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::transition::{self, Next};
use crate::api::{WaitFor, WarningReason};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::state::plan_state::NodeState;
pub use crate::planner::state::selection::is_up_to_date;

/// Returns the pending nodes that need no upgrade.
pub fn up_to_date<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let Some(target) = draft.plan.spec.target_version() else { return Vec::new() };
    let pending = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    pending.filter(|node| target.is_reached_by(&node.kubelet_version)).collect()
}

/// Makes the pending nodes Done that need no upgrade. A node that was given up waits for its Jobs, and for its release.
pub fn finish_up_to_date(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let mut nodes = up_to_date(draft, ctx);
    nodes.retain(|node| {
        let is_held = ctx.taken.holders.get(&node.name).is_some_and(|holder| holder.uid == draft.uid());
        !is_held && draft.state.jobs.iter().all(|job| *job.node != *node.name)
    });
    warn_of_newer(draft, &nodes);
    for node in nodes {
        let next = Next::UpToDate(messages::up_to_date(&node.kubelet_version));
        transition::apply(&mut draft.state, &node.name, NodeState::pending(&node.uid), next, ctx.now);
    }
}

/// Warns before an upgrade whose nodes have different versions. Without a target, the plan waits in vain on a node that has the new one.
pub fn warn(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let spec = &draft.plan.spec;
    if spec.target_version().is_some() {
        warn_of_newer(draft, &up_to_date(draft, ctx));
    } else if spec.wait_for() == WaitFor::Upgrade {
        let nodes = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
        let versions: BTreeSet<&str> = nodes.map(|node| &*node.kubelet_version).collect();
        let versions: Vec<&str> = versions.into_iter().filter(|version| !version.is_empty()).collect();
        if versions.len() > 1 {
            draft.state.warn(WarningReason::VersionsDiffer, messages::versions_differ(&versions));
        }
    }
}

fn warn_of_newer(draft: &mut PlanDraft<'_>, nodes: &[&Arc<Node>]) {
    let Some(target) = draft.plan.spec.target_version() else { return };
    let newer = nodes.iter().filter(|node| target.is_older_than(&node.kubelet_version));
    let newer: Vec<String> = newer.map(|node| format!("{} ({})", node.name, node.kubelet_version)).collect();
    if !newer.is_empty() {
        draft.state.warn(WarningReason::NewerVersion, messages::newer_version(&newer, target));
    }
}
