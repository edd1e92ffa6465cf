//! Can the maintenance of the plan be done on this node at all? Otherwise its drain would be in vain.

use drainplan_model::api::{NodeReason, NodeSignal, WaitFor, compose, names};
use drainplan_model::cluster::{Claim, Cluster, Node};
use jiff::{SignedDuration, Timestamp};

use crate::planner::agent;
use crate::planner::context::Context;
use crate::planner::draft::hold::{Ends, Hold, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::health::comparison::is_healthy;
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::shows;

/// How long a pod of the reboot component may take to start.
const STARTING: SignedDuration = SignedDuration::from_mins(2);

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

/// Holds a node whose reboot the component would decline. A preflight does not ask this: the machine may need a reboot when its run comes.
pub fn needs_no_reboot(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    let spec = &draft.plan.spec;
    // A plan that selects by the label takes a node without that label only to check it after a failure.
    let takes_any_node = !spec.always_reboots() && !draft.plan.reboots_if_required();
    let is_declined = takes_any_node
        && node.annotations.contains_key(names::REBOOT_AGENT)
        && node.labels.get(names::REBOOT_REQUIRED).is_none()
        && relies_on_component(draft, ctx, node)
        && has_agent(ctx.cluster, node, ctx.now);
    // A failed node that is still broken must not count as done.
    let failure = ctx.found.failures.get(&node.name);
    (is_declined && failure.is_none_or(|it| is_healthy(ctx, spec, node, it.baseline.clone()))).then(|| {
        let message =
            "the machine needs no reboot, so the plan leaves it alone (afterDrain.reboot: IfRequired)";
        Hold::new(NodeReason::UpToDate, Scope::Unavailable, Ends::Never, message)
    })
}

/// Holds a node on which the reboot component does not work. A preflight has the warning `NoRebootAgent` instead.
pub fn lacks_component(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Hold> {
    (relies_on_component(draft, ctx, node) && !has_agent(ctx.cluster, node, ctx.now)).then(|| {
        let message = compose!("the reboot component does not work on this node, so nothing would reboot it")
            .with(remedies::check_reboot_component());
        // A pod of the component is also down for a moment when it is replaced.
        Hold::new(NodeReason::Blocked, Scope::Unavailable, Ends::Uncertain, message)
    })
}

/// Whether the drain of a node is only for a reboot that the plan expects from the reboot component.
///
/// A node with a fault is drained for its own sake. Another signal may announce that a cloud reboots the machine.
fn relies_on_component(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let spec = &draft.plan.spec;
    if spec.wait_for() != WaitFor::Reboot || spec.is_maintained_by_job() {
        return false;
    }
    let mut signals = spec.nodes.when.iter().filter(|signal| shows(node, signal));
    if spec.always_reboots() {
        return !signals.any(NodeSignal::is_fault);
    }
    signals.all(|signal| signal.label.as_deref() == Some(names::REBOOT_REQUIRED))
        && (draft.plan.reboots_if_required() || agent::has_component(ctx.cluster, node))
}

/// Whether the agent of a node works, or is starting. Its sign outlasts its pod, so it counts only while that pod is Ready.
#[must_use]
pub fn has_agent(cluster: &Cluster, node: &Node, now: Timestamp) -> bool {
    let sign = node.annotations.get(names::REBOOT_AGENT);
    if sign.is_some_and(|pod| pod.is_empty() || Claim::on(node).is_some()) {
        return true;
    }
    cluster.pods_on(&node.name).any(|pod| {
        let is_new = pod.created.is_some_and(|at| now.duration_since(at) < STARTING);
        let is_starting = is_new && agent::is_component(pod);
        is_starting || (sign == Some(&pod.name) && (pod.ready || pod.terminating()))
    })
}
