//! Starts pending nodes, and explains why the others are not started.

use std::sync::Arc;

use super::vanished::REMOVAL_TAINTS;
use super::warnings;
use crate::api::{CanaryPhase, NodePhase, NodeReason, WaitFor};
use crate::cluster::{Node, Text};
use crate::planner::context::{Context, Holder};
use crate::planner::draft::{PlanDraft, Stall};
use crate::planner::gates::table::{self, CommonGates, InProgress};
use crate::planner::gates::{canary, control_plane, protection};
use crate::planner::messages::{self, Obstacle};
use crate::planner::order::queue::{Precedence, Queue};
use crate::planner::pods::{deletions, judge, moved_owners, operators, returning_pods, stranded};
use crate::planner::report::summary;
use crate::planner::state::node_patch::has_pending_taint;
use crate::planner::state::plan_state::NodeState;

/// The taint by which medik8s announces that it drains a node.
const FOREIGN_DRAIN: &str = "medik8s.io/drain";

/// How many nodes may be in progress, and how many are.
struct Slots {
    limit: usize,
    used: usize,
    /// How many of the next nodes get a taint.
    upcoming: usize,
}

impl Slots {
    fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Self {
        let limit = draft.plan.spec.max_concurrent_nodes(draft.total);
        // The fastest order chooses among them.
        let upcoming = ctx.settings.upcoming.max(if draft.plan.spec.is_fastest() { 4 } else { 2 } * limit);
        Self { limit, used: in_progress(draft).count(), upcoming }
    }

    fn free(&self) -> usize {
        self.limit.saturating_sub(self.used)
    }
}

/// Starts as many nodes as possible. If none is in progress, the plan is idle.
pub fn start_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if !draft.window.is_open()
        && let Some(why) = draft.window.obstacle(&draft.plan.spec, ctx.now)
    {
        draft.state.idle_since = None;
        draft.hold_all_pending(&why);
        return;
    }
    let slots = Slots::of(draft, ctx);
    // Without a free slot no gate matters.
    let common_gates = if slots.free() > 0 { CommonGates::of(draft, ctx) } else { CommonGates::default() };
    let nothing_starts = slots.free() == 0 || common_gates.are_closed();
    // If nothing starts and nobody asks for reasons, the next nodes stay the same.
    let announced =
        if nothing_starts && ctx.settings.lookahead == 0 { tainted_nodes(draft, ctx) } else { Vec::new() };
    let are_enough = !announced.is_empty() && announced.len() >= slots.upcoming.min(draft.pending_count());
    let precedence = Precedence::of(draft, ctx, slots.free() > 0);
    let candidates = if are_enough { announced } else { check_pending(draft, ctx, &slots, &precedence) };
    let candidates = Queue::new(candidates, slots.free() + slots.upcoming, precedence);
    draft.others_pending = Some((NodeReason::AwaitingSlot, messages::awaiting_slot(slots.limit)));
    if draft.plan.spec.suspend {
        draft.state.idle_since = None;
        return;
    }
    let (in_progress, incomplete) = start_candidates(draft, ctx, &slots, &common_gates, candidates);
    if in_progress == 0 && !incomplete && !table::will_open_without_help(draft, ctx) {
        idle(draft, ctx);
    } else {
        draft.state.idle_since = None;
    }
}

/// Starts those candidates whose gates are open. Returns how many nodes are in progress, and whether a node waits for answers
/// of the API server.
fn start_candidates<'c>(
    draft: &mut PlanDraft<'_>,
    ctx: &mut Context<'c>,
    slots: &Slots,
    common_gates: &CommonGates,
    mut candidates: Queue<'c>,
) -> (usize, bool) {
    let window_too_short = draft.window.obstacle(&draft.plan.spec, ctx.now);
    let mut free = slots.free();
    let mut incomplete = false;
    let may_start = free > 0 && !candidates.is_empty();
    let mut common_reason = None;
    let mut in_progress = InProgress {
        nodes: in_progress(draft).cloned().collect(),
        first: in_progress(draft).find(|name| control_plane::goes_first(draft, ctx, name)).cloned(),
        owner_bytes: may_start.then(|| moved_owners::used_bytes(draft)),
    };
    loop {
        let is_open = free > 0 && !common_gates.are_closed();
        let starts_now = is_open && window_too_short.is_none();
        let passes = |node: &Node| table::obstacle(draft, ctx, common_gates, node, &in_progress).is_none();
        let next = if starts_now { candidates.best(draft, ctx, passes) } else { candidates.first() };
        let Some(node) = next else { break };
        if is_open
            && !draft.pods.contains_key(&node.name)
            && let Some(obstacle) = lasting_obstacle(draft, ctx, &node)
        {
            draft.pending.insert(node.name.clone(), obstacle);
            continue;
        }
        let mut obstacle = table::obstacle(draft, ctx, common_gates, &node, &in_progress);
        if starts_now {
            obstacle = candidates.obstacle(draft, ctx, &node, obstacle);
        }
        if control_plane::goes_first(draft, ctx, &node.name)
            && obstacle
                .as_ref()
                .is_none_or(|(reason, _)| control_plane::is_worth_waiting(draft, ctx, *reason))
        {
            in_progress.first.get_or_insert_with(|| node.name.clone());
        }
        match obstacle {
            None if free > 0 && window_too_short.is_none() => {
                if draft.pods.get(&node.name).is_some_and(|pods| !pods.is_complete(ctx.cluster, ctx.memory))
                    || !deletions::is_complete(draft, ctx, &node.name)
                {
                    // The node is not cordoned before it is known whether its pods can be evicted.
                    incomplete = true;
                    draft.others_pending = Some((NodeReason::AwaitingSlot, messages::awaiting_answers()));
                    free = 0;
                } else {
                    free -= 1;
                    in_progress.nodes.push(node.name.clone());
                    candidates.count_start(draft, ctx, &node);
                    start(draft, ctx, &node);
                    in_progress.owner_bytes = (free > 0).then(|| moved_owners::used_bytes(draft));
                    continue;
                }
            }
            Some((reason, message)) => {
                if table::is_common(reason) && free > 0 {
                    common_reason = Some((reason, message.clone()));
                }
                draft.pending.insert(node.name.clone(), (reason, message));
                if reason == NodeReason::ControlPlaneAtRisk && !control_plane::is_next(draft, ctx, &node) {
                    continue;
                }
            }
            None => {
                draft.pending.extend(window_too_short.iter().map(|why| (node.name.clone(), why.clone())));
                common_reason = common_reason.or_else(|| window_too_short.clone());
            }
        }
        // Nobody would remove the taints of a command that was killed. While something is unknown, only taints that exist stay.
        let may_taint = ctx.mode.knows_all_plans
            && window_too_short.is_none()
            && (!incomplete || has_pending_taint(&node));
        if may_taint && draft.upcoming.len() < slots.upcoming {
            draft.upcoming.push(node.name.clone());
        }
    }
    candidates.warn(draft);
    if let Some(common) = common_reason {
        // Nodes that wait for their turn have this reason, too.
        let all = draft.pending.values_mut().chain(&mut draft.others_pending);
        let waiting = all.filter(|(reason, _)| *reason == NodeReason::AwaitingSlot);
        waiting.for_each(|why| why.clone_from(&common));
    }
    (in_progress.nodes.len(), incomplete)
}

fn start(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>, node: &Node) {
    draft.pending.remove(&node.name);
    let mut state = NodeState::started(&node.uid, ctx.now);
    state.canary = canary::is_needed(draft, ctx, &node.name).then_some(CanaryPhase::Observed);
    control_plane::warn_of_skew(draft, ctx, &node.name);
    for (reason, warning) in warnings::of(draft, ctx, node, draft.pods.get(&node.name)) {
        draft.state.warn(reason, warning);
    }
    ctx.going_down.extend(draft.plan.spec.has_maintenance().then(|| node.name.clone()));
    operators::begin(draft, ctx, node, &mut state);
    stranded::begin(draft, ctx, node, &mut state);
    if let Some(pods) = draft.pods.get(&node.name) {
        returning_pods::begin(ctx.now, &mut state, pods);
    }
    state.evicted = draft.state.restart(&node.name);
    draft.state.nodes.insert(node.name.clone(), state);
    moved_owners::list_owners(draft, ctx, &node.name);
    let (uid, name) = (draft.uid().to_owned(), draft.name().to_owned());
    ctx.start(&node.name, Holder { uid, name, is_command: ctx.mode.claims_expire });
}

/// Returns the nodes that use a slot.
fn in_progress<'r>(draft: &'r PlanDraft<'_>) -> impl Iterator<Item = &'r Text> {
    draft.state.in_progress().map(|(name, _)| name)
}

/// Explains why pending nodes are not started. Returns those that nothing blocks, in order.
fn check_pending(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    slots: &Slots,
    precedence: &Precedence,
) -> Vec<Arc<Node>> {
    let needed = slots.free() + slots.upcoming;
    let (remaining, other_order) = (Arc::clone(&draft.remaining), precedence.other_order(draft, ctx));
    let mut candidates = Vec::new();
    let mut checked = 0;
    for name in other_order.as_ref().unwrap_or(&remaining.in_order) {
        if candidates.len() >= needed && checked >= ctx.settings.lookahead {
            break;
        }
        if draft.state.nodes.contains_key(name) {
            continue;
        }
        checked += 1;
        let Some(node) = ctx.cluster.node(name) else { continue };
        if ctx.settings.lookahead == 0 && has_pending_taint(node) {
            // Nobody asks for reasons, and nothing blocked it when it got the taint. It is judged when it is its turn.
            candidates.push(Arc::clone(node));
            continue;
        }
        match lasting_obstacle(draft, ctx, node) {
            Some(obstacle) => drop(draft.pending.insert(name.clone(), obstacle)),
            None => candidates.push(Arc::clone(node)),
        }
    }
    candidates
}

/// Returns the pending nodes that have the pending taint.
fn tainted_nodes(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<Arc<Node>> {
    let is_pending = |node: &&Arc<Node>| {
        draft.remaining.contains(&node.name) && !draft.state.nodes.contains_key(&node.name)
    };
    ctx.cluster.marked_nodes().filter(|node| has_pending_taint(node)).filter(is_pending).cloned().collect()
}

/// Returns what blocks a node at any time: another plan, another tool, a dead machine, or its pods. Keeps the judged pods in
/// `draft.pods` for the later steps.
pub fn lasting_obstacle(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Obstacle> {
    if let Some(holder) = ctx.holders.get(&node.name).filter(|holder| holder.uid != draft.uid()) {
        return Some((NodeReason::ClaimedByOther, messages::held_by(&holder.name, holder.is_command)));
    }
    let foreign =
        |key: &str| REMOVAL_TAINTS.into_iter().chain([FOREIGN_DRAIN]).find(|foreign| *foreign == key);
    let taint = node.taints.iter().find_map(|taint| foreign(&taint.key));
    if let Some(taint) = taint.filter(|_| ctx.mode.protects_cluster) {
        return Some((NodeReason::ClaimedByOther, messages::taken_away(taint)));
    }
    if !node.is_ready() && matches!(draft.plan.spec.wait_for(), WaitFor::Reboot | WaitFor::Upgrade) {
        return Some((NodeReason::NodeNotReady, messages::dead_before_its_turn(&node.ready)));
    }
    let mut pods = judge::pods_of(node, ctx, draft);
    let unanswered = operators::obstacle(draft, ctx, node, &mut pods);
    let protected = protection::obstacle(draft, ctx, &mut pods);
    stranded::mark_tied(draft, ctx, node, &mut pods);
    let blocked = pods.blocked(&draft.policy).or(unanswered).or(protected);
    draft.pods.insert(node.name.clone(), pods);
    blocked.map(|message| (NodeReason::Blocked, message))
}

/// No node is in progress and none can be started. After `timeouts.node` the pending nodes fail, and at once if
/// only dead machines are left, or nodes that a command may not drain.
fn idle(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    if draft.obstacles().next().is_none() {
        return;
    }
    let idle_since = *draft.state.idle_since.get_or_insert(ctx.now);
    let gaps = ctx.memory.watch_gaps.since(idle_since);
    let timeout = draft.plan.spec.node_timeout().value().saturating_add(gaps);
    let until = draft.window.idle_until(idle_since, timeout);
    ctx.wake(until);
    let reasons = || draft.obstacles().map(|(_, (reason, _))| *reason);
    let is_final = |reason| {
        reason == NodeReason::NodeNotReady || (ctx.mode.gives_up_early && reason == NodeReason::Blocked)
    };
    if ctx.now >= until || reasons().all(is_final) {
        fail_pending(draft, ctx);
    } else if reasons().all(|reason| matches!(reason, NodeReason::Blocked | NodeReason::NodeNotReady)) {
        let message = messages::all_blocked(draft.obstacles().count(), until, &summary::pending(draft));
        draft.stalled = Some(Stall::AllBlocked(message));
    }
}

/// Fails the pending nodes, each for its present reason.
fn fail_pending(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let obstacles: Vec<(Text, Obstacle)> =
        draft.obstacles().map(|(name, why)| (name.clone(), why.clone())).collect();
    for (name, (reason, message)) in obstacles {
        let Some(node) = ctx.cluster.node(&name) else { continue };
        let message = if reason == NodeReason::NodeNotReady {
            messages::still_dead(&node.ready)
        } else {
            messages::for_next_plan(message)
        };
        let evicted = draft.state.restart(&name);
        let failed = NodeState::never_started(&node.uid, NodePhase::Failed, reason, message, ctx.now);
        draft.state.nodes.insert(name, NodeState { evicted, ..failed });
    }
    draft.pending.clear();
}
