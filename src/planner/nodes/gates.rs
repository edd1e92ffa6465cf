//! Gates: what keeps a node from being started although its pods can be evicted.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;

use super::{canary, control_plane, daemon_budgets, moved_owners, staying_pods};
use crate::api::{MovedOwner, NodeReason};
use crate::cluster::{Node, Placement, Pod, Text};
use crate::planner::context::{Context, Holder};
use crate::planner::draft::PlanDraft;
use crate::planner::messages::{self, Obstacle};
use crate::planner::state::node_patch;

/// Gates that are the same for all nodes in one decision.
#[derive(Debug, Default)]
pub struct CommonGates {
    replacements: Option<Obstacle>,
    soak: Option<Obstacle>,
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
    pub fn of(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Self {
        Self { replacements: replacements(draft, ctx), soak: soak(draft, ctx) }
    }

    /// Whether no node can start.
    pub fn are_closed(&self) -> bool {
        self.replacements.is_some() || self.soak.is_some()
    }
}

/// Returns why a node is not started now. `in_progress` includes the nodes that this decision starts.
///
/// The pause comes last: all other reasons are more important to the user.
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
        .or_else(|| common.replacements.clone())
        .or_else(|| moved_owners::obstacle(draft, node, in_progress.owner_bytes?, is_first))
        .or_else(|| has_slot.then(|| pods_that_stay(draft, ctx, node, in_progress)).flatten())
        .or_else(|| common.soak.clone())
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
        .or_else(|| staying_pods::obstacle(&draft.plan.spec, ctx.cluster, node, in_progress.nodes.len()))
}

/// Whether the reason applies to all nodes.
pub fn is_common(reason: NodeReason) -> bool {
    matches!(
        reason,
        NodeReason::AwaitingHealth
            | NodeReason::AwaitingReplacements
            | NodeReason::AwaitingSoak
            | NodeReason::AwaitingCanary
            | NodeReason::AwaitingControlPlane
    )
}

/// Whether time alone will let a pending node start: a window opens, a pause ends, pods become Ready, or another plan reaches
/// a deadline.
///
/// Each of these has an end that the awaited objects cannot move. Otherwise the plan could wait for ever.
pub fn will_open_without_help(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> bool {
    let overdue = replacements_overdue_at(draft, ctx);
    ctx.wake(overdue);
    let recovered = control_plane::recovered_at(draft, ctx).unwrap_or_default();
    ctx.wake(recovered);
    let ctx = &*ctx;
    let replaced = LazyCell::new(|| ctx.now < overdue && replacements_start(draft, ctx));
    let has_deadline = |(node, holder): (&Text, &Holder)| {
        !ctx.without_deadline.contains(&holder.uid) && !ctx.overdue_releases.contains(node)
    };
    let is_control_plane = |node: &Text| ctx.cluster.is_control_plane(node);
    draft.obstacles().any(|(node, (reason, _))| match reason {
        NodeReason::WindowTooShort | NodeReason::AwaitingSoak => true,
        NodeReason::AwaitingReplacements => *replaced,
        NodeReason::AwaitingCanary => canary::are_started(draft, ctx),
        NodeReason::AwaitingControlPlane => ctx.now < recovered,
        NodeReason::AwaitingDaemonSet => !ctx.going_down.is_empty(),
        NodeReason::ClaimedByOther => ctx.holders.get_key_value(node).is_some_and(has_deadline),
        NodeReason::AwaitingSlot => ctx.holders.iter().any(has_deadline),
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
fn domain_of<'n>(node: &'n Node, key: &str) -> &'n str {
    node.labels.get(key).map_or("", AsRef::as_ref)
}

/// Returns the label's key and the value of the node that was started last. Nodes with this value come first.
pub fn current_domain<'r>(draft: &'r PlanDraft<'_>, ctx: &Context<'_>) -> Option<(&'r str, Text)> {
    let key = draft.plan.spec.topology_key()?;
    let started = draft.state.nodes.iter().filter(|(_, state)| state.started_at.is_some());
    let (name, state) = started.max_by_key(|(_, state)| (state.is_in_progress(), state.started_at))?;
    let node = ctx.cluster.node(name).filter(|node| *node.uid == *state.uid)?;
    Some((key, domain_of(node, key).into()))
}

/// Whether a node has another value of the label than the current one.
pub fn is_in_other_domain(ctx: &Context<'_>, current: Option<&(&str, Text)>, node: &Text) -> bool {
    let node = current.and_then(|current| Some((current, ctx.cluster.node(node)?)));
    node.is_some_and(|((key, domain), node)| domain_of(node, key) != &**domain)
}

// --- pace.soak ---

/// A pause follows each node that is done, also if it fails later because a pod has moved to it. Other failed nodes have no pause.
fn soak(draft: &PlanDraft<'_>, ctx: &mut Context<'_>) -> Option<Obstacle> {
    let soak = draft.plan.spec.soak();
    if soak.is_zero() {
        return None;
    }
    let done = draft.state.nodes.iter().filter(|(_, state)| state.was_done());
    let last_node = done.filter_map(|(name, state)| Some((state.finished_at?, Some(&**name)))).max();
    // The status no longer has the nodes of the last run. They were done by its end.
    let last_run = draft.state.last.as_ref().filter(|last| last.node_counts.done > 0);
    let (at, name) = last_node.or(last_run.map(|last| (last.finished_at.0, None)))?;
    let until = at.saturating_add(soak).unwrap_or(Timestamp::MAX);
    ctx.wake(until);
    (until > ctx.now).then(|| (NodeReason::AwaitingSoak, messages::awaiting_soak(name, at, until)))
}

// --- pace.awaitReplacements ---

/// An owner whose pods were moved has fewer available pods than before.
fn replacements(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Option<Obstacle> {
    if !draft.plan.spec.awaits_replacements() || draft.state.moved.is_empty() {
        return None;
    }
    let (owner, awaited) = short_owners(draft, ctx).next()?;
    let lacks = ctx.explainer.lacks(&moved_owners::reference(owner), awaited);
    Some((NodeReason::AwaitingReplacements, messages::awaiting_replacements(&owner.namespace, &lacks)))
}

/// Returns when the replacements have had their time to start. It counts from the end of the last node, not from the creation of a
/// pod: a pod that is deleted every few minutes is always young.
fn replacements_overdue_at(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Timestamp {
    let state = &draft.state;
    let ended = state.nodes.values().filter_map(|node| node.finished_at);
    let released =
        state.yielded.iter().map(|node| node.at.0).chain(state.unanswered.iter().map(|node| node.at.0));
    let since = ended.chain(released).chain(state.started_at).max().unwrap_or(ctx.now);
    let min_ready = state.moved.keys().map(|owner| moved_owners::min_ready(ctx.cluster, owner)).max();
    let time = ctx.settings.thresholds.starting.saturating_add(min_ready.unwrap_or_default());
    since.saturating_add(time).unwrap_or(Timestamp::MAX)
}

/// Whether all awaited pods are starting.
fn replacements_start(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> bool {
    short_owners(draft, ctx)
        .all(|(owner, awaited)| ctx.explainer.will_have(&moved_owners::reference(owner), awaited))
}

/// Returns the owners with too few available pods, and how many each needs.
fn short_owners<'r>(
    draft: &'r PlanDraft<'_>,
    ctx: &'r Context<'_>,
) -> impl Iterator<Item = (&'r MovedOwner, i32)> {
    let cordoned = cordoned_for(draft, ctx);
    let owners = draft.state.moved.values().map(AsRef::as_ref);
    let short = owners.filter_map(|owner| Some((owner, moved_owners::awaited_pods(ctx, owner)?)));
    short.filter(move |(owner, awaited)| !waits_for_this_plan(ctx, &cordoned, owner, *awaited))
}

/// Returns the nodes that are cordoned for the plan: those in progress, and those that it left cordoned.
fn cordoned_for(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> BTreeSet<Text> {
    let in_progress = draft.state.in_progress().map(|(name, _)| name);
    let claimed = ctx.claimed.get(draft.uid()).into_iter().flatten();
    let is_kept = |node: &&Arc<Node>| node_patch::is_kept_by(node, draft.name());
    let kept = ctx.cluster.marked_nodes().filter(is_kept).map(|node| &node.name);
    in_progress.chain(claimed).chain(kept).cloned().collect()
}

/// Whether the missing pods fit only nodes that this plan has cordoned. Then the plan would wait for itself.
fn waits_for_this_plan(
    ctx: &Context<'_>,
    cordoned: &BTreeSet<Text>,
    owner: &MovedOwner,
    awaited: i32,
) -> bool {
    let missing = awaited.saturating_sub(moved_owners::available(ctx, &owner.uid));
    let is_unscheduled = |pod: &&Pod| pod.finds_no_node() && !pod.terminating();
    let pods = ctx.cluster.pods_of(&owner.uid).map(AsRef::as_ref).filter(is_unscheduled);
    let ours = pods.filter(|pod| fits_only(ctx, cordoned, pod)).count();
    i32::try_from(ours).unwrap_or(i32::MAX) >= missing
}

fn fits_only(ctx: &Context<'_>, cordoned: &BTreeSet<Text>, pod: &Pod) -> bool {
    let placement = pod.placement.as_deref();
    let admits =
        |node: &Node| &*node.ready == "True" && placement.is_none_or(|placement| placement.admits(node));
    let is_open = |node: &Node| !node.unschedulable || placement.is_some_and(Placement::tolerates_cordon);
    let mut ours = cordoned.iter().filter_map(|name| ctx.cluster.node(name));
    let mut others = ctx.cluster.nodes().filter(|node| !cordoned.contains(&node.name));
    !others.any(|node| is_open(node) && admits(node)) && ours.any(|node| admits(node))
}
