//! Gates: what keeps a node from being started although its pods can be evicted.

use std::cell::LazyCell;

use super::replacements::{self, Replacements};
use super::{canary, checks, control_plane, daemon_budgets};
use crate::api::{NodeReason, after};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Holder};
use crate::planner::draft::PlanDraft;
use crate::planner::lifecycle::jobs;
use crate::planner::messages::{self, Obstacle};
use crate::planner::pods::{daemon_pods, moved_owners};

/// Gates that are checked once in a decision, for all nodes.
#[derive(Debug, Default)]
pub struct CommonGates {
    replacements: Replacements,
    jobs: Option<Obstacle>,
    soak: Option<Obstacle>,
    checks: Option<Obstacle>,
}

/// What the nodes of this decision take up so far.
pub struct InProgress {
    pub nodes: Vec<Text>,
    /// How many bytes of the status the owners of their pods take; `None` if no more nodes can start anyway.
    pub owner_bytes: Option<usize>,
    /// A control-plane node that the workers wait for, in an upgrade.
    pub first: Option<Text>,
}

impl CommonGates {
    /// Checks these gates.
    pub fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Self {
        Self {
            replacements: Replacements::of(draft, ctx),
            jobs: jobs::obstacle(draft, ctx).or_else(|| draft.hooks.template.clone()),
            soak: soak(draft, ctx),
            checks: checks::obstacle(draft, ctx),
        }
    }

    /// Whether no node can start.
    pub fn are_closed(&self) -> bool {
        self.replacements.hold_all() || self.jobs.is_some() || self.soak.is_some() || self.checks.is_some()
    }
}

/// Returns why a node is not started now. `in_progress` includes the nodes that this decision starts.
///
/// The pause comes late: other reasons are more important to the user. The checks come last, because their timeout counts only while
/// nothing else holds the plan.
pub fn obstacle(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    common: &CommonGates,
    node: &Node,
    in_progress: &InProgress,
) -> Option<Obstacle> {
    let is_first = in_progress.nodes.is_empty();
    let has_slot = in_progress.owner_bytes.is_some();
    control_plane::obstacle(draft, ctx, node)
        .or_else(|| behind_control_plane(ctx, node, in_progress))
        .or_else(|| deadlock(draft, ctx, node))
        .or_else(|| canary::obstacle(draft, ctx, node))
        .or_else(|| domain(draft, ctx, node, &in_progress.nodes))
        .or_else(|| cordons(ctx, node))
        .or_else(|| draft.health.obstacle(node))
        .or_else(|| common.replacements.obstacle(ctx, node))
        .or_else(|| moved_owners::obstacle(draft, node, in_progress.owner_bytes?, is_first))
        .or_else(|| has_slot.then(|| pods_that_stay(draft, ctx, node, in_progress)).flatten())
        .or_else(|| common.jobs.clone())
        .or_else(|| common.soak.clone())
        .or_else(|| common.checks.clone())
}

/// In an upgrade the workers wait for the control plane.
fn behind_control_plane(ctx: &Context<'_>, node: &Node, in_progress: &InProgress) -> Option<Obstacle> {
    let member = in_progress.first.as_ref().filter(|_| !ctx.cluster.is_control_plane(&node.name))?;
    Some((NodeReason::AwaitingControlPlane, messages::awaiting_control_plane(member)))
}

/// The pods that stay on a node need the consent of their budgets, and space in the status.
fn pods_that_stay(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    in_progress: &InProgress,
) -> Option<Obstacle> {
    daemon_budgets::obstacle(draft, ctx, node, &ctx.going_down.iter())
        .or_else(|| daemon_pods::obstacle(&draft.plan.spec, ctx.cluster, node, in_progress.nodes.len()))
}

/// Whether the reason applies to all nodes.
pub fn is_common(reason: NodeReason) -> bool {
    matches!(
        reason,
        NodeReason::AwaitingHealth
            | NodeReason::AwaitingReplacements
            | NodeReason::AwaitingCapacity
            | NodeReason::AwaitingSoak
            | NodeReason::AwaitingCheck
            | NodeReason::AwaitingJob
            | NodeReason::AwaitingCanary
            | NodeReason::AwaitingControlPlane
    )
}

/// Whether time alone will let a pending node start: a window opens, a pause ends, pods become Ready, or another plan reaches
/// a deadline.
///
/// Each of these has an end that the awaited objects cannot move. Otherwise the plan could wait for ever.
pub fn will_open_without_help(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    let overdue = replacements::overdue_at(draft, ctx);
    ctx.wake(overdue);
    let recovered = control_plane::recovered_at(draft, ctx).unwrap_or_default();
    ctx.wake(recovered);
    let replaced = LazyCell::new(|| ctx.now < overdue && replacements::are_starting(draft, ctx));
    let has_deadline = |(node, holder): (&Text, &Holder)| {
        !ctx.without_deadline.contains(&holder.uid) && !ctx.overdue_releases.contains(node)
    };
    let is_control_plane = |node: &Text| ctx.cluster.is_control_plane(node);
    draft.obstacles().any(|(node, (reason, _))| match reason {
        NodeReason::WindowTooShort | NodeReason::AwaitingSoak | NodeReason::AwaitingCheck => true,
        NodeReason::AwaitingJob => !draft.state.jobs.is_empty(),
        NodeReason::AwaitingReplacements => *replaced,
        NodeReason::AwaitingCanary => canary::are_started(draft, ctx),
        NodeReason::AwaitingControlPlane => ctx.now < recovered,
        NodeReason::AwaitingDaemonSet => !ctx.going_down.is_empty(),
        NodeReason::ClaimedByOther => ctx.holders.get_key_value(node).is_some_and(has_deadline),
        NodeReason::AwaitingSlot | NodeReason::AwaitingCapacity => ctx.holders.iter().any(has_deadline),
        NodeReason::ControlPlaneAtRisk => ctx
            .holders
            .iter()
            .any(|(held, by)| held != node && is_control_plane(held) && has_deadline((held, by))),
        _ => false,
    })
}

/// A node that was uncordoned to resolve a deadlock waits for the other node.
fn deadlock(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Obstacle> {
    let yielded = draft.state.yielded.iter().find(|yielded| *yielded.name == *node.name)?;
    let is_held = ctx.holders.contains_key(yielded.to.as_str());
    is_held.then(|| (NodeReason::AwaitingSlot, messages::yielded(&yielded.to)))
}

/// All plans together may have a limited number of nodes cordoned.
fn cordons(ctx: &Context<'_>, node: &Node) -> Option<Obstacle> {
    let limit = ctx.max_cordoned();
    let is_full = ctx.cordoned.len() >= limit && !ctx.cordoned.contains(&node.name);
    is_full.then(|| (NodeReason::AwaitingSlot, messages::too_many_cordoned(ctx.cordoned.len(), limit)))
}

// --- pace.topologyKey ---

/// The nodes with one value of the label are finished before those with the next.
fn domain(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, in_progress: &[Text]) -> Option<Obstacle> {
    let key = draft.plan.spec.topology_key()?;
    let own = domain_of(node, key);
    let mut others = in_progress.iter().filter_map(|name| ctx.cluster.node(name));
    let other = others.find(|other| domain_of(other, key) != own)?;
    Some((NodeReason::AwaitingDomain, messages::awaiting_domain(key, domain_of(other, key), &other.name)))
}

/// Nodes without the label share the empty value.
pub fn domain_of<'n>(node: &'n Node, key: &str) -> &'n str {
    node.labels.get(key).map_or("", AsRef::as_ref)
}

/// Returns the label's key and the value of the node that was started last. Nodes with this value come first.
pub fn current_domain(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<(String, Text)> {
    let key = draft.plan.spec.topology_key()?;
    let started = draft.state.nodes.iter().filter(|(_, state)| state.started_at.is_some());
    let (name, state) = started.max_by_key(|(_, state)| (state.is_in_progress(), state.started_at))?;
    let node = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid)?;
    Some((key.to_owned(), domain_of(node, key).into()))
}

/// Whether a node has another value of the label than the current one.
pub fn is_in_other_domain(ctx: &Context<'_>, current: Option<&(String, Text)>, node: &Text) -> bool {
    let node = current.and_then(|current| Some((current, ctx.cluster.node(node)?)));
    node.is_some_and(|((key, domain), node)| domain_of(node, key) != &**domain)
}

// --- pace.soak ---

/// A pause follows each node that is done, also if it fails later because a pod has moved to it. Other failed nodes have no pause.
fn soak(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Obstacle> {
    let soak = draft.plan.spec.soak();
    if soak.is_zero() {
        return None;
    }
    let done = draft.state.nodes.iter().filter(|(_, state)| state.was_done());
    let last_node = done.filter_map(|(name, state)| Some((state.finished_at?, Some(&**name)))).max();
    // The status no longer has the nodes of the last run. They were done by its end.
    let last_run = draft.state.last.as_ref().filter(|last| last.node_counts.done > 0);
    let (at, name) = last_node.or(last_run.map(|last| (last.finished_at.0, None)))?;
    let until = after(at, soak);
    ctx.wake(until);
    (until > ctx.now).then(|| (NodeReason::AwaitingSoak, messages::awaiting_soak(name, at, until)))
}
