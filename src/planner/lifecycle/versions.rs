//! `afterDrain.kubeletVersion`: a node that has the version needs no upgrade.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::api::{DrainPlanSpec, WaitFor, WarningReason};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::state::plan_state::Warning;

/// Returns the pending nodes that need no upgrade.
pub fn up_to_date<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>) -> Vec<&'a Arc<Node>> {
    let Some(target) = draft.plan.spec.target_version() else { return Vec::new() };
    let pending = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    pending.filter(|node| target.is_reached_by(&node.kubelet_version)).collect()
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

/// Warns before an upgrade whose nodes have different versions. Without a target, the plan waits in vain on a node that has the new one.
pub fn before_upgrade(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Warning> {
    let spec = &draft.plan.spec;
    if spec.target_version().is_some() {
        return newer_than_target(spec, &up_to_date(draft, ctx));
    }
    if spec.wait_for() != WaitFor::Upgrade {
        return None;
    }
    let nodes = draft.pending_nodes().filter_map(|name| ctx.cluster.node(name));
    let versions: BTreeSet<&str> = nodes.map(|node| &*node.kubelet_version).collect();
    let versions: Vec<&str> = versions.into_iter().filter(|version| !version.is_empty()).collect();
    (versions.len() > 1).then(|| (WarningReason::VersionsDiffer, messages::versions_differ(&versions)))
}

/// Warns of nodes that are ahead of the target version.
pub fn newer_than_target(spec: &DrainPlanSpec, nodes: &[&Arc<Node>]) -> Option<Warning> {
    let target = spec.target_version()?;
    let newer = nodes.iter().filter(|node| target.is_older_than(&node.kubelet_version));
    let newer: Vec<String> = newer.map(|node| format!("{} ({})", node.name, node.kubelet_version)).collect();
    (!newer.is_empty()).then(|| (WarningReason::NewerVersion, messages::newer_version(&newer, target)))
}
