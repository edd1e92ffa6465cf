//! Kubelet versions that do not fit an upgrade.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::api::{DrainPlanSpec, NodePhase, Problem, WaitFor, WarningReason};
use drainplan_model::cluster::{Node, Text};

use crate::planner::context::Context;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::needs::selection;
use crate::planner::order::upgrades::up_to_date;

/// Warns before an upgrade whose nodes have different versions. Without a target, the plan waits in vain on a node that has the new one.
pub fn before_upgrade(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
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
    (versions.len() > 1)
        .then(|| Problem::warning(WarningReason::VersionsDiffer, messages::versions_differ(&versions)))
}

/// Warns of nodes that are ahead of the target version.
pub fn newer_than_target(spec: &DrainPlanSpec, nodes: &[&Arc<Node>]) -> Option<Problem> {
    let target = spec.target_version()?;
    let newer = nodes.iter().filter(|node| target.is_older_than(&node.kubelet_version));
    let (names, newer): (Vec<&Text>, Vec<String>) =
        newer.map(|node| (&node.name, format!("{} ({})", node.name, node.kubelet_version))).unzip();
    (!newer.is_empty()).then(|| {
        Problem::warning(WarningReason::NewerVersion, messages::newer_version(&newer, target)).on(names)
    })
}

/// Warns of a waiting plan whose version is behind all its nodes. It starts no run, and so looks like a complete upgrade.
pub fn too_old(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Problem> {
    let spec = &draft.plan.spec;
    if !draft.is_waiting() {
        return None;
    }
    let target = spec.target_version()?;
    let selects = selection::matcher(&spec.nodes);
    let mut nodes = ctx.cluster.nodes().filter(|node| selects(node)).peekable();
    let example = &nodes.peek()?.kubelet_version;
    let message = nodes
        .all(|node| target.is_older_than(&node.kubelet_version))
        .then(|| messages::version_too_old(target, example))?;
    Some(Problem::warning(WarningReason::VersionTooOld, message))
}

/// Warns if a worker is upgraded before a member that the plan selects.
pub fn skew(draft: &PlanDraft<'_>, ctx: &Context<'_>, worker: &str) -> Option<Problem> {
    if draft.plan.spec.wait_for() != WaitFor::Upgrade || ctx.cluster.is_control_plane(worker) {
        return None;
    }
    let is_behind = |name: &&Text| {
        let is_needed =
            ctx.cluster.node(name).is_some_and(|member| !selection::is_up_to_date(&draft.plan.spec, member));
        let is_waiting = draft.targets.selection.contains(name) && !draft.passes_preflight(name) && is_needed;
        draft
            .state
            .node(name)
            .map_or(is_waiting, |state| state.phase == NodePhase::Failed && !state.was_done())
    };
    let behind: Vec<&Text> =
        ctx.cluster.control_plane_nodes().map(|member| &member.name).filter(is_behind).collect();
    (!behind.is_empty())
        .then(|| Problem::warning(WarningReason::VersionSkew, messages::version_skew(&behind)).on(&behind))
}
