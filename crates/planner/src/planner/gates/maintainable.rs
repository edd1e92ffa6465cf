//! Can the maintenance of the plan be done on this node at all? Otherwise its drain would be in vain.

use crate::api::NodeReason;
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

pub fn hold(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    not_ready(draft, node)
        .or_else(|| unreadable(draft, ctx, node))
        .or_else(|| not_admitted(draft, node))
        .or_else(|| skips_minor(draft, ctx, node))
}

/// Holds a node that is not Ready, because nobody can reboot or upgrade it.
fn not_ready(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let is_dead = !node.is_ready() && draft.plan.spec.awaits_restart();
    let message = is_dead.then(|| messages::dead_before_its_turn(&node.ready))?;
    let hold = Hold::new(NodeReason::NodeNotReady, Scope::Unavailable, Ends::Never, message);
    Some(Hold { if_failed: Some(messages::still_dead(&node.ready).into()), ..hold })
}

/// Holds a node whose record a maintenance would overwrite, although nobody knows what it says.
fn unreadable(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    if !draft.plan.spec.has_maintenance() || !ctx.cache.records.unreadable.contains(&node.name) {
        return None;
    }
    let message = messages::records_unreadable(&[&node.name])?;
    Some(Hold::new(NodeReason::Blocked, Scope::Unavailable, Ends::ByChange, message))
}

/// Holds a node on which a Job of the plan would have to run, and cannot. No scheduler sees such a pod, and the kubelet would reject it
/// only after the drain.
fn not_admitted(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    let mut on_node = draft.findings.hooks.templates.iter().filter(|(_, template)| template.on_node);
    let message = on_node.find_map(|(step, template)| {
        let os = template.os.as_deref().zip(node.labels.get("kubernetes.io/os"));
        let field = match template.placement.as_deref() {
            _ if os.is_some_and(|(wanted, os)| *wanted != **os) => "os",
            Some(placement) if !placement.labels.matches(&node.labels) => "nodeSelector",
            Some(placement) if !placement.selects(node) => "node affinity",
            _ => return None,
        };
        Some(messages::job_not_admitted(draft.plan.spec.job(*step)?, *step, field))
    })?;
    Some(Hold::new(NodeReason::Blocked, Scope::Unavailable, Ends::ByChange, message))
}

/// Holds a control-plane node whose upgrade would leave out a minor version. Kubernetes supports that only for workers.
fn skips_minor(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    if !ctx.cluster.is_control_plane(&node.name) {
        return None;
    }
    let target = draft.plan.spec.target_version()?;
    let message =
        messages::skips_minor(target, &node.kubelet_version, &target.skipped_minor(&node.kubelet_version)?);
    Some(Hold::new(NodeReason::Blocked, Scope::Unavailable, Ends::ByChange, message))
}
