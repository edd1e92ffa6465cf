//! Chooses the pods to evict now, from the draining nodes of all plans.

use std::cmp::Reverse;

use drainplan_explain::budget::Cause;
use drainplan_explain::explain::Owners;
use drainplan_explain::memory::Repeat;
use drainplan_model::api::{PodPolicy, after};
use drainplan_model::cluster::{BudgetKey, OwnerRef, Pod, Text};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::decision::request::{Evict, Request};
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::parts::DrainingNode;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::controller_pod::{self, Action, is_own};
use crate::planner::pods::moved_owners;

/// How long a node that is not prepared yet keeps its place before nodes that were started later.
const RESERVATION_TIME: SignedDuration = SignedDuration::from_secs(2);
/// The same for a node whose cordon the API server has not refused. A busy server takes seconds for the writes before it.
const SLOW_RESERVATION_TIME: SignedDuration = SignedDuration::from_secs(10);

/// A draining node of any plan.
struct NodeInOrder {
    since: Timestamp,
    /// The index of the plan.
    plan: usize,
    node: Text,
    is_prepared: bool,
}

/// Returns the evictions of each plan. The node that was started first may use a budget first.
pub fn evict_pods(ctx: &mut Context<'_>, drafts: &[PlanDraft<'_>]) -> Vec<Vec<Request>> {
    let turns = turns(ctx, drafts);
    // Owners of pods without a budget, if these pods are evicted one at a time.
    let mut moving = HashSet::default();
    let mut by_plan = vec![Vec::new(); drafts.len()];
    for turn in &turns {
        let Some((draft, requests)) = drafts.get(turn.plan).zip(by_plan.get_mut(turn.plan)) else { continue };
        requests.extend(choose(ctx, draft, turn, &mut moving));
    }
    evict_own_pod(ctx, drafts, &turns, &mut moving, &mut by_plan);
    by_plan
}

/// Returns the draining nodes in the order of their start, then in the order of their plan.
fn turns(ctx: &Context<'_>, drafts: &[PlanDraft<'_>]) -> Vec<NodeInOrder> {
    let memory = ctx.memory;
    let reserved_until = |node: &Text, since: Timestamp| {
        let is_refused = memory.refused_cordons.contains_key(node);
        after(since, if is_refused { RESERVATION_TIME } else { SLOW_RESERVATION_TIME })
    };
    let keeps_place =
        |node: &DrainingNode| node.is_prepared || reserved_until(&node.node, node.since) > ctx.now;
    let mut turns: Vec<NodeInOrder> = Vec::new();
    for (plan, draft) in drafts.iter().enumerate() {
        let nodes = draft.actions.draining.iter().filter(|node| keeps_place(node));
        turns.extend(nodes.map(|node| NodeInOrder {
            since: node.since,
            plan,
            node: node.node.clone(),
            is_prepared: node.is_prepared,
        }));
    }
    turns.sort_by_key(|turn| (turn.since, turn.plan));
    for turn in turns.iter().filter(|turn| !turn.is_prepared) {
        ctx.wake(reserved_until(&turn.node, turn.since));
    }
    turns
}

/// Returns the evictions for a node. The pod of the controller has its own function.
///
/// A node that is not prepared yet only reserves its share of the budgets.
fn choose(
    ctx: &mut Context<'_>,
    draft: &PlanDraft<'_>,
    turn: &NodeInOrder,
    moving: &mut HashSet<Text>,
) -> Vec<Request> {
    let Some(pods) = draft.pods.get(&turn.node) else { return Vec::new() };
    let own = ctx.settings.own_pod.clone();
    let mut candidates: Vec<&JudgedPod> =
        pods.pods.iter().filter(|judged| !is_own(own.as_ref(), &judged.pod)).collect();
    candidates.sort_by_key(|judged| budget_priority(judged));
    let mut evictions = Vec::new();
    for judged in candidates {
        if reserve(ctx, draft, judged, moving) && turn.is_prepared {
            evictions.push(eviction(draft, judged, &turn.node));
        }
    }
    evictions
}

/// Sorts the pods of a node: first those whose budget is not charged for the eviction, then those that use a disruption, then those
/// that no budget protects.
fn budget_priority(judged: &JudgedPod) -> (bool, Reverse<bool>) {
    let spends = !judged.judgement.spends.is_empty();
    (spends || judged.judgement.verdict.budgets.is_empty(), Reverse(spends))
}

/// Evicts the pod of the controller, or hands over the lease. All other evictions are known by then.
fn evict_own_pod(
    ctx: &mut Context<'_>,
    drafts: &[PlanDraft<'_>],
    turns: &[NodeInOrder],
    moving: &mut HashSet<Text>,
    by_plan: &mut [Vec<Request>],
) {
    let Some(own) = ctx.settings.own_pod.clone() else { return };

    let leaving: HashSet<Text> =
        by_plan.iter().flatten().filter_map(|request| Some(request.evicts()?.uid.clone())).collect();
    for turn in turns.iter().filter(|turn| turn.is_prepared) {
        let Some((draft, requests)) = drafts.get(turn.plan).zip(by_plan.get_mut(turn.plan)) else { continue };
        let mut pods = draft.pods.get(&turn.node).into_iter().flat_map(|pods| &pods.pods);
        let Some(judged) = pods.find(|judged| is_own(Some(&own), &judged.pod)) else { continue };
        for (_, until) in controller_pod::starting_replicas(ctx, &judged.pod) {
            ctx.wake(until);
        }
        if !reserve(ctx, draft, judged, moving) {
            continue;
        }
        let request = match controller_pod::action(ctx, &judged.pod, &leaving) {
            Action::HandOverLease(request) => request,
            Action::Evict => eviction(draft, judged, &turn.node),
            Action::Wait => continue,
        };
        requests.push(request);
    }
}

/// Whether a pod can be evicted now. Reserves what the eviction takes from its budgets.
fn reserve(
    ctx: &mut Context<'_>,
    draft: &PlanDraft<'_>,
    judged: &JudgedPod,
    moving: &mut HashSet<Text>,
) -> bool {
    can_be_evicted(ctx, judged)
        && !is_about_to_shrink(ctx, draft, judged)
        && moved_owners::status_allows_eviction(draft, judged)
        && is_only_one_of_owner(judged, &draft.policy, moving)
        && (judged.is_moved_by_operator() || spend(ctx, &judged.judgement.spends))
}

/// Whether the budget of a pod counts a moving pod that is about to be deleted.
fn is_about_to_shrink(ctx: &Context<'_>, draft: &PlanDraft<'_>, judged: &JudgedPod) -> bool {
    (draft.policy.surges() || !ctx.taken.returning.is_empty())
        && Owners::of(ctx.cluster, &judged.pod).is_some_and(|Owners { set, deployment }| {
            ctx.taken.returning.contains(&deployment.uid)
                || (judged.judgement.has_budget && ctx.cluster.has_surplus(set))
        })
}

fn eviction(draft: &PlanDraft<'_>, judged: &JudgedPod, node: &Text) -> Request {
    Request::Evict(Evict {
        pod: judged.pod.key(),
        uid: judged.pod.uid.clone(),
        node: node.clone(),
        spends: judged.judgement.spends.clone(),
        signals_operator: judged.is_moved_by_operator(),
        owner: moved_owners::owner_to_list(&draft.plan.spec, judged).map(|owner| owner.uid.clone()),
        grace_period_seconds: draft.policy.grace_period_seconds,
        // The reconciler decides this when it queues the request.
        check_first: false,
    })
}

/// With `pods.unbudgeted: OneAtATime`, at most one pod of an owner without a budget is evicted in a decision.
fn is_only_one_of_owner(judged: &JudgedPod, policy: &PodPolicy, moving: &mut HashSet<Text>) -> bool {
    let limited = judged.judgement.verdict.cause == Cause::NoBudget && policy.one_at_a_time().is_some();
    !limited || judged.pod.owner.as_ref().is_none_or(|owner| moving.insert(owner.uid.clone()))
}

/// Whether nothing holds the pod, and the API server would accept the eviction as far as the reported state of its budgets goes. A pod
/// that its operator moves needs no such budget.
fn can_be_evicted(ctx: &Context<'_>, judged: &JudgedPod) -> bool {
    let pod = &judged.pod;
    let judgement = &judged.judgement;
    // The operator of such a pod has to see the request, whatever the budget says.
    let by_operator = judged.is_moved_by_operator();
    if judgement.holds_pod()
        || pod.terminating()
        || (judgement.verdict.code != 201 && !by_operator)
        || ctx.memory.evictions.is_in_flight(&pod.uid)
        || ctx.memory.permissions.denied(&pod.namespace)
    {
        return false;
    }
    if judgement.has_budget
        && let Some(until) = may_become_ready(ctx, pod)
    {
        ctx.wake(until);
        return false;
    }
    // A refusal that was expected says nothing about a budget that allows evictions now.
    let refusal =
        ctx.memory.evictions.refusal(&pod.uid).filter(|of| by_operator || of.repeat != Repeat::Seldom);
    match refusal.map(|refusal| refusal.retry_at) {
        Some(retry_at) if retry_at > ctx.now => {
            ctx.wake(retry_at);
            false
        }
        _ => true,
    }
}

/// Returns until when a new pod may still become Ready.
///
/// The eviction of an unready pod takes nothing from its budget. If the pod becomes Ready before the request arrives, the API server
/// refuses the request. So the pod waits; once Ready, it needs an allowed disruption like any other.
fn may_become_ready(ctx: &Context<'_>, pod: &Pod) -> Option<Timestamp> {
    let until = pod.created?.saturating_add(ctx.settings.new_pod_delay).ok()?;
    let is_starting = !pod.ready && pod.just_starting(ctx.now) && !ctx.cluster.is_on_unready_node(pod);
    (is_starting && until > ctx.now).then_some(until)
}

/// Takes one disruption from each budget, or from none if one of them allows no more.
fn spend(ctx: &mut Context<'_>, budgets: &[BudgetKey]) -> bool {
    let allows_one = |key: &BudgetKey| {
        let state = ctx.cluster.budget(key).map(|budget| ctx.explainer.budget_state(budget));
        // If a scale cannot be read, the reported number counts. If nobody has read it yet, the budget waits.
        let has_scale = |owner: &OwnerRef| ctx.cluster.scale(&owner.uid).is_some();
        let known =
            state.filter(|known| known.computed.unread_scales.iter().all(|(_, owner)| has_scale(owner)));
        known.is_some_and(|known| known.evictions_allowed > ctx.taken.spent.get(key).copied().unwrap_or(0))
    };
    if !budgets.iter().all(allows_one) {
        return false;
    }
    for key in budgets {
        *ctx.taken.spent.entry(key.clone()).or_default() += 1;
    }
    true
}
