//! Starts pending nodes, and explains why the others are not started.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::{
    CanaryPhase, DrainPlanSpec, JobStep, NodeReason, NodeStage, Problem, StallReason, WarningReason, after,
    compose,
};
use drainplan_model::cluster::{Node, Pod, Text};
use jiff::{SignedDuration, Timestamp};

use super::queue::Queue;
use crate::planner::cache::known_capacity::ShutNode;
use crate::planner::cache::last_search::LastSearch;
use crate::planner::context::{Context, Holder};
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::round::Round;
use crate::planner::gates::{self, signal, slots, window};
use crate::planner::health::new_nodes;
use crate::planner::maintenance_steps::early_reboot;
use crate::planner::messages;
use crate::planner::moves::{operators, owners, returning_pods};
use crate::planner::node_step::transition::{self, Next};
use crate::planner::order::precedence::Precedence;
use crate::planner::order::{canaries, upgrades};
use crate::planner::pods::{deletions, judge, load_balancers, silent_operators, stranded, volumes};
use crate::planner::stored::marks::has_pending_taint;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::warnings::{node_start, versions};

/// A plan often idles for a moment, such as until a replacement is created. That is not worth a warning.
const SHORT_IDLING: SignedDuration = SignedDuration::from_secs(30);
/// The longest pause between two nodes for which the next ones keep their taint.
const SHORT_PAUSE: SignedDuration = SignedDuration::from_secs(10);

/// How many nodes may be in progress, and how many are.
struct Slots {
    limit: usize,
    used: usize,
    /// How many of the next nodes get a taint.
    upcoming: usize,
}

impl Slots {
    fn of(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Self {
        let limit = draft.slots();
        // The fastest order chooses among them.
        let upcoming = ctx.settings.upcoming.max(if draft.plan.spec.is_fastest() { 4 } else { 2 } * limit);
        Self { limit, used: in_progress(draft).count(), upcoming }
    }

    fn free(&self) -> usize {
        self.limit.saturating_sub(self.used)
    }
}

/// Starts as many nodes as possible, and gives the others their holds.
pub fn start_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let idle_since = draft.state.idle_since.take();
    if let Some(closed) = window::hold(draft, ctx)
        && !draft.findings.window.is_open()
    {
        draft.waiting.hold_all(closed);
        return;
    }
    adopt_taken_nodes(draft, ctx);
    let slots = Slots::of(draft, ctx);
    let nodes = (slots.used, ctx.taken.holders.len());
    if let Some(last) = ctx.cache.known_capacity.borrow().searches.get(draft.uid())
        && last.nodes == nodes
        && ctx.now < last.valid_until
    {
        if slots.free() > 0 {
            ctx.wake(last.valid_until);
        }
        draft.waiting.upcoming.clone_from(&last.upcoming);
        draft.waiting.others.clone_from(&last.hold);
        return;
    }
    ctx.cache.known_capacity.borrow_mut().searches.remove(draft.uid());
    let mut round = gates::begin(draft, ctx, slots.free() > 0);
    // If nothing starts and nobody asks for reasons, the next nodes stay the same.
    let is_quiet = (slots.free() == 0 || round.is_closed()) && ctx.settings.lookahead == 0;
    let known = if is_quiet { known_candidates(draft, ctx, &slots, idle_since.is_some()) } else { None };
    let candidates =
        known.unwrap_or_else(|| choose(draft, ctx, &slots, &round.precedence, idle_since.is_some()));
    draft.waiting.others = Some(slots::waiting(ctx, messages::awaiting_slot(slots.limit)));
    if draft.plan.spec.suspend {
        return;
    }
    start_candidates(draft, ctx, &slots, &mut round, Queue::new(candidates, slots.free() + slots.upcoming));
    if round.in_progress.is_empty() && !round.is_incomplete {
        idle(draft, ctx, idle_since);
        keep_taints_if_about_to_start(draft, ctx);
    } else if round.in_progress.len() == slots.used
        && !round.is_incomplete
        && !round.is_closed()
        && !ctx.settings.search_pause.is_zero()
    {
        let upcoming = draft.waiting.upcoming.clone();
        let hold = draft.waiting.others.clone();
        let search =
            LastSearch { valid_until: after(ctx.now, ctx.settings.search_pause), nodes, upcoming, hold };
        ctx.cache.known_capacity.borrow_mut().searches.insert(draft.uid().to_owned(), search);
    }
}

/// Starts the nodes that Karpenter has taken before their hold. No gate can stop them, but the next node has to wait for their pods.
fn adopt_taken_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    if draft.plan.spec.method().evicts || !draft.allows_evictions() {
        return;
    }
    let cluster = ctx.cluster;
    for node in cluster.marked_nodes().filter(|node| node.has_removal_taint() && !node.unschedulable) {
        let is_free = !ctx.taken.holders.contains_key(&node.name) && !signal::has_cleared(draft, node);
        if is_free
            && draft.is_pending(&node.name)
            && in_progress(draft).count() < DrainPlanSpec::MAX_CONCURRENT_NODES
        {
            draft.pods.insert(node.name.clone(), judge::pods_of(node, ctx, draft));
            start(draft, ctx, node, BTreeMap::new());
        }
    }
}

/// Leaves the pending taint on the next nodes only while one of them is about to start: it waits for pods that are starting, or for a
/// few seconds. Some operators, such as Rook, avoid nodes with a taint that they do not know, and a check may wait for their work.
fn keep_taints_if_about_to_start(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    // A replacement that is about to be created must still see the taints.
    let is_fresh = draft.state.idle_since.is_none_or(|since| ctx.waits_until(after(since, SHORT_IDLING)));
    let is_short = |hold: &Hold| match hold.ends {
        Ends::At(at) => ctx.now.duration_until(at) <= SHORT_PAUSE,
        Ends::ByItself | Ends::Uncertain => hold.scope == Scope::NodeAndLater && is_fresh,
        Ends::ByChange | Ends::Never => false,
    };
    let starts_soon =
        draft.waiting.upcoming.iter().filter_map(|name| draft.waiting.holds.get(name)).any(is_short);
    draft
        .waiting
        .upcoming
        .retain(|name| starts_soon && ctx.cluster.node(name).is_some_and(|node| has_pending_taint(node)));
}

/// Starts those candidates whose gates are open.
fn start_candidates<'c>(
    draft: &mut PlanDraft<'_>,
    ctx: &mut Context<'c>,
    slots: &Slots,
    round: &mut Round<'c>,
    mut candidates: Queue,
) {
    round.in_progress = in_progress(draft).cloned().collect();
    round.member = in_progress(draft).find(|name| upgrades::goes_first(&draft.plan.spec, ctx, name)).cloned();
    let too_short = window::hold(draft, ctx);
    let mut free = slots.free();
    let mut shared = None;
    loop {
        let has_slot = free > 0 && !round.is_incomplete;
        let is_open = has_slot && !round.is_closed();
        let starts_now = is_open && too_short.is_none();
        // Judging pods is slow, and not needed for a node that a gate is known to hold.
        let is_in_turn = is_open && !candidates.is_first_waiting();
        let Some(node) = (if starts_now { candidates.best(draft, ctx, round) } else { candidates.first() })
        else {
            break;
        };
        if !is_in_turn
            && ctx.settings.lookahead == 0
            && slots.used > 0
            && !draft.waiting.upcoming.is_empty()
            && has_pending_taint(&node)
        {
            // Nobody asks why this node waits, and it was one of the next when it got the taint.
            if draft.waiting.upcoming.len() < slots.upcoming {
                draft.waiting.upcoming.push(node.name.clone());
            }
            continue;
        }
        if is_in_turn && !draft.pods.contains_key(&node.name) && !is_candidate(draft, ctx, &node) {
            continue;
        }
        let (hold, _) =
            gates::ask(draft, ctx, round, &node, if has_slot { Moment::Start } else { Moment::Queue });
        if upgrades::goes_first(&draft.plan.spec, ctx, &node.name)
            && hold.as_ref().is_none_or(|hold| hold.delays_workers)
        {
            round.member.get_or_insert_with(|| node.name.clone());
        }
        let is_upcoming = hold.as_ref().is_none_or(|hold| hold.is_upcoming);
        if let Some(hold) = hold {
            if starts_now {
                round.count_hold(draft, ctx, &node, &hold);
                if hold.keeps_turn {
                    ctx.taken.next_in_turn.entry(draft.uid().to_owned()).or_insert_with(|| node.name.clone());
                }
            }
            if (has_slot || too_short.is_some()) && matches!(hold.scope, Scope::Plan | Scope::NodeAndLater) {
                shared = Some(hold.clone());
            }
            draft.waiting.holds.insert(node.name.clone(), hold);
        } else if has_slot && is_known(draft, ctx, &node.name) {
            free -= 1;
            let awaited = round.lasting_room.awaited_pods(draft, ctx, &node);
            let room = round.count_start(draft, ctx, &node);
            draft.state.predictions = room.predictions;
            draft.state.warn_of(room.warning);
            start(draft, ctx, &node, awaited);
            continue;
        } else if has_slot {
            round.is_incomplete = true;
            draft.waiting.others = Some(slots::waiting(ctx, messages::awaiting_answers()));
        }
        if is_upcoming {
            draft.waiting.next_node.get_or_insert_with(|| node.name.clone());
        }
        // Nobody would remove the taints of a command that was killed. While something is unknown, only taints that exist stay.
        // Karpenter would start machines for pods that fit on a node with that taint.
        let may_taint = ctx.mode.knows_all_plans
            && !draft.plan.spec.method().adds_nodes_first
            && too_short.is_none()
            && (!round.is_incomplete || has_pending_taint(&node));
        if is_upcoming && may_taint && draft.waiting.upcoming.len() < slots.upcoming {
            draft.waiting.upcoming.push(node.name.clone());
        }
    }
    draft.state.warn_of(round.capacity.warning(draft));
    if let Some(shared) = shared {
        let all = draft.waiting.holds.values_mut().chain(&mut draft.waiting.others);
        all.filter(|hold| hold.scope == Scope::Turn).for_each(|hold| hold.clone_from(&shared));
    }
}

/// Whether the API server has said if the pods of a node can be evicted. The node is not cordoned before that.
fn is_known(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Text) -> bool {
    draft.pods.get(node).is_none_or(|pods| pods.is_complete(ctx.cluster, ctx.memory))
        && deletions::is_complete(draft, ctx, node)
}

fn start(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>, node: &Node, awaited_pods: BTreeMap<String, i32>) {
    draft.waiting.holds.remove(&node.name);
    let mut state = NodeState::pending(&node.uid);
    let has_signal_returned = signal::has_returned(draft, node);
    state.note_start(&draft.plan.spec, node, has_signal_returned);
    if has_signal_returned {
        let warning = Problem::warning(WarningReason::SignalReturned, messages::signal_returned(&node.name));
        draft.state.warn_of([warning.on([&node.name])]);
    } else if canaries::is_needed(draft, ctx, &node.name) {
        state.canary = Some(CanaryPhase::Observed);
    }
    if draft.plan.spec.expects_new_nodes() {
        new_nodes::note_old_node(ctx, node, &mut draft.state.new_nodes);
    }
    early_reboot::remember(&draft.plan.spec, node, &mut state);
    draft.state.warn_of(versions::skew(draft, ctx, &node.name));
    draft.state.warn_of(node_start::warnings(draft, ctx, node, draft.pods.get(&node.name)));
    ctx.taken.going_down.extend(draft.plan.spec.has_maintenance().then(|| node.name.clone()));
    if load_balancers::delay(draft, ctx, node).is_some() {
        state.leave_load_balancers_first();
    }
    state.unused_attachments = volumes::unused_names(&draft.plan.spec, ctx.cluster, node);
    operators::begin(draft, ctx, node, &mut state);
    state.maintenance.awaited_pods = awaited_pods;
    state.awaiting_room = stranded::first_budgets(draft, ctx, node);
    if let Some(pods) = draft.pods.get(&node.name) {
        returning_pods::begin(ctx.now, &mut state, pods);
    }
    let has_job = draft.plan.spec.job(JobStep::BeforeDrain).is_some();
    let stage = if has_job { NodeStage::BeforeDrainJob } else { NodeStage::Cordoning };
    transition::apply(&mut draft.state, &node.name, state, Next::Start(stage), ctx.now);
    owners::list(&draft.plan.spec, ctx, &draft.pods, std::slice::from_ref(&node.name), &mut draft.state);
    let uid = draft.uid().to_owned();
    let name = draft.name().to_owned();
    ctx.start(&node.name, Holder { uid, name, is_command: ctx.mode.claims_expire });
}

/// Returns the nodes that use a slot.
fn in_progress<'r>(draft: &'r PlanDraft<'_>) -> impl Iterator<Item = &'r Text> {
    draft.state.in_progress().map(|(name, _)| name)
}

/// Explains why pending nodes are not started. Returns those that nothing blocks, in order.
fn choose(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    slots: &Slots,
    precedence: &Precedence,
    is_idle: bool,
) -> Vec<Arc<Node>> {
    let needed = slots.free() + slots.upcoming;
    let remaining = Arc::clone(&draft.targets.remaining);
    let other_order = precedence.other_order(draft, ctx);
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
        let is_candidate = if ctx.settings.lookahead > 0 {
            is_candidate(draft, ctx, node)
        } else {
            // If nobody asks for reasons, a node with the taint is judged in its turn. Nothing blocked it when it got the taint.
            has_pending_taint(node) || is_candidate_unless_shut(draft, ctx, node, is_idle)
        };
        candidates.extend(is_candidate.then(|| Arc::clone(node)));
    }
    ctx.cache
        .known_capacity
        .borrow_mut()
        .unavailable
        .insert(draft.uid().to_owned(), checked - candidates.len());
    candidates
}

/// Returns the pending nodes that have the pending taint, unless a search could find more.
///
/// A blocked node is judged again when it could start, and while the plan idles, because that ends with the reason of each node.
fn known_candidates(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    slots: &Slots,
    is_idle: bool,
) -> Option<Vec<Arc<Node>>> {
    let tainted =
        ctx.cluster.marked_nodes().filter(|node| has_pending_taint(node) && draft.is_pending(&node.name));
    let tainted: Vec<Arc<Node>> = tainted.cloned().collect();
    let mut available = draft.pending_count();
    if !is_idle && let Some(unavailable) = ctx.cache.known_capacity.borrow().unavailable.get(draft.uid()) {
        available = available.saturating_sub(*unavailable);
    }
    let has_work = !tainted.is_empty() || slots.used > 0;
    (has_work && tainted.len() >= slots.upcoming.min(available)).then_some(tainted)
}

/// Whether the plan can take a node at all. Keeps its hold, and its judged pods for the later steps.
fn is_candidate(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> bool {
    let (hold, pods) = gates::ask(draft, ctx, &mut Round::default(), node, Moment::Choice);
    let is_candidate = hold.is_none();
    draft.pods.extend(pods.map(|pods| (node.name.clone(), pods)));
    draft.waiting.holds.extend(hold.map(|hold| (node.name.clone(), hold)));
    is_candidate
}

/// Answers like [`is_candidate`], but judges a [`ShutNode`] again only when its pod has changed, or while the plan idles. Otherwise each
/// start would judge all blocked nodes before it.
fn is_candidate_unless_shut(
    draft: &mut PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    is_idle: bool,
) -> bool {
    let cache = &ctx.cache.known_capacity;
    let known = cache.borrow_mut().shut_nodes.get_mut(draft.uid()).and_then(|nodes| nodes.remove(&node.name));
    let is_unchanged = |pod: &Arc<Pod>| ctx.cluster.pod(&pod.key()).is_some_and(|now| Arc::ptr_eq(now, pod));
    let shut = if let Some(shut) = known.filter(|shut| !is_idle && is_unchanged(&shut.pod)) {
        draft.pods.insert(node.name.clone(), shut.pods.clone());
        draft.waiting.holds.insert(node.name.clone(), shut.hold.clone());
        Some(shut)
    } else if is_candidate(draft, ctx, node) {
        return true;
    } else {
        as_shut(draft, &node.name)
    };
    let mut cache = cache.borrow_mut();
    cache
        .shut_nodes
        .entry(draft.uid().to_owned())
        .or_default()
        .extend(shut.map(|it| (node.name.clone(), it)));
    false
}

fn as_shut(draft: &PlanDraft<'_>, node: &Text) -> Option<ShutNode> {
    let hold = draft.waiting.holds.get(node).filter(|hold| hold.reason == NodeReason::Blocked)?;
    let pods = draft.pods.get(node)?;
    let pod = Arc::clone(pods.held_by_shut_budget(&draft.policy)?);
    Some(ShutNode { pod, hold: hold.clone(), pods: pods.clone() })
}

/// Lets a plan idle that has no node in progress and can start none, unless a hold ends by itself. In the end its pending nodes fail.
fn idle(draft: &mut PlanDraft<'_>, ctx: &Context<'_>, before: Option<Timestamp>) {
    let Some(best) = draft.distinct_holds().map(|hold| hold.ends).min() else {
        draft.state.idle_since = before;
        return;
    };
    if best <= Ends::ByItself {
        return;
    }
    let since = *draft.state.idle_since.insert(before.unwrap_or(ctx.now));
    let timeout =
        ctx.extended(draft.findings.window.idle_time(draft.plan.spec.idle_timeout().value()), since);
    let until = draft.findings.window.idle_until(since, timeout);
    let fails_at = Some(until).filter(|at| draft.findings.window.changes().all(|closes| *at < closes));
    let is_short = fails_at.is_some() && ctx.waits_until(after(since, SHORT_IDLING));
    draft.waiting.fails_at = if is_short { None } else { fails_at };
    if !ctx.waits_until(until) || best == Ends::Never {
        fail_pending(draft, ctx);
    } else if best == Ends::ByChange {
        draft.waiting.fails_at = fails_at;
        let fate = messages::blocked_nodes_fail(draft.holds().count(), fails_at);
        let message = compose!("no drain can begin; {}", fate);
        draft.stall(StallReason::AllBlocked, message);
    }
}

/// Fails the pending nodes, each for its present reason. Those that the spec leaves alone are skipped.
fn fail_pending(draft: &mut PlanDraft<'_>, ctx: &Context<'_>) {
    let holds: Vec<(Text, Hold)> = draft.holds().map(|(name, hold)| (name.clone(), hold.clone())).collect();
    for (name, Hold { reason, message, if_failed, .. }) in holds {
        let Some(node) = ctx.cluster.node(&name) else { continue };
        let next = if reason.needs_no_drain() {
            Next::Skip(reason, if_failed.unwrap_or(message))
        } else {
            let advice =
                || if ctx.mode.mentions_spec { messages::for_next_plan(&message) } else { message.clone() };
            Next::Fail(reason, if_failed.unwrap_or_else(advice))
        };
        let state = NodeState {
            times_unanswered: silent_operators::tries(draft, node),
            ..NodeState::pending(&node.uid)
        };
        transition::apply(&mut draft.state, &name, state, next, ctx.now);
    }
    draft.waiting.holds.clear();
}
