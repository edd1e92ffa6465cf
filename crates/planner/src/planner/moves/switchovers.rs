//! Nodes with the primary of a database.
//!
//! The replicas on the node leave first, because CloudNativePG begins no switchover before that. The other pods stay until a pod on
//! another node has the role. The operator may be among them, and the database accepts no write until the operator has finished.

use std::collections::BTreeSet;

use drainplan_explain::budget::{self, DesiredReplicas, desired_replicas};
use drainplan_explain::explain::Earlier;
use drainplan_model::api::{DrainPlanSpec, Outlook, Reason, after};
use drainplan_model::cluster::{BudgetKey, Cluster, Node, Pod, Text};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::as_stored;

/// How long an operator gets to react to the cordon alone.
const CORDON_ONLY: SignedDuration = SignedDuration::from_secs(10);

/// How long instances may be unready after a switchover.
const RESTART: SignedDuration = SignedDuration::from_mins(2);

/// Records the budgets of the awaited pods that have a role.
pub fn begin(cluster: &Cluster, state: &mut NodeState, pods: &EvictablePods) {
    for judged in state.awaited.iter().filter_map(|uid| pods.find(uid)) {
        let budget = budget::role_budget(cluster, &judged.pod);
        state.switchovers.extend(budget.map(|budget| format!("{}/{}", budget.namespace, budget.name)));
    }
    state.switchovers.dedup();
}

/// Forgets the switchovers that have ended. Holds back the pods of the node for the others, once all their operators have reacted.
pub fn update(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &mut EvictablePods,
) {
    let had_switchovers = !state.switchovers.is_empty();
    state
        .switchovers
        .retain(|name| !draft.policy.evicts_others() && !has_ended(ctx.cluster, node, name, pods));
    if state.switchovers.is_empty() {
        if had_switchovers {
            state.switchovers_since = Some(as_stored(ctx.now).0);
        }
        return await_restarts(ctx, state, pods);
    }
    let mut awaited = state.awaited.iter().filter_map(|uid| pods.find(uid));
    if awaited.any(|judged| has_role(ctx.cluster, judged)) {
        return;
    }
    let since = *state.switchovers_since.get_or_insert(as_stored(ctx.now).0);
    let until = deadline(draft, state, since);
    if !ctx.waits_until(until) {
        state.switchovers.clear();
        return;
    }
    let first = first_to_leave(ctx.cluster, pods);
    for judged in &mut pods.pods {
        if judged.is_free() && !judged.pod.terminating() && !first.contains(&judged.pod.uid) {
            let earlier = Earlier::Switchovers(&state.switchovers, until);
            judged.set_wait(ctx.explainer.awaits_turn(&judged.pod, earlier, Outlook::WillClear));
        }
    }
}

/// After a switchover the instances restart to follow the new primary. For a while that needs no repair.
fn await_restarts(ctx: &Context<'_>, state: &NodeState, pods: &mut EvictablePods) {
    let Some(until) = state.switchovers_since.map(|ended| after(ended, RESTART)) else { return };
    for judged in &mut pods.pods {
        let is_unhealthy =
            judged.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::BudgetUnhealthy);
        if is_unhealthy && budget::role_label(ctx.cluster, &judged.pod).is_some() && ctx.waits_until(until) {
            judged.set_wait(ctx.explainer.awaits_turn(
                &judged.pod,
                Earlier::Restart(until),
                Outlook::WillClear,
            ));
        }
    }
}

/// Returns when the wait ends: after `timeouts.operator`, but early enough to leave the other pods half of the node's remaining time.
fn deadline(draft: &PlanDraft<'_>, state: &NodeState, since: Timestamp) -> Timestamp {
    let spec = &draft.plan.spec;
    let node_deadline = after(state.drain_counts_from().unwrap_or(since), spec.node_timeout().value());
    after(since, spec.operator_timeout().value().min(since.duration_until(node_deadline) / 2))
}

/// Whether a Ready pod on another node has the role of a budget, or the budget no longer keeps the pod on this node.
fn has_ended(cluster: &Cluster, node: &Node, name: &str, pods: &EvictablePods) -> bool {
    let Some(budget) = BudgetKey::parse(name).and_then(|key| cluster.budget(&key)) else { return true };
    let mut ready = budget::selected(cluster, budget).filter(|pod| pod.ready && !pod.terminating());
    ready.any(|pod| {
        pod.node.as_ref() != Some(&node.name) || pods.find(&pod.uid).is_none_or(JudgedPod::is_free)
    })
}

fn has_role(cluster: &Cluster, judged: &JudgedPod) -> bool {
    judged.is_moved_by_operator() && budget::role_budget(cluster, &judged.pod).is_some()
}

/// Returns the uids of the primaries whose eviction is not requested yet. A request that arrives just after the operator has taken
/// the role away is accepted, and stops the old primary in the middle of the switchover.
pub fn not_asked_yet(
    spec: &DrainPlanSpec,
    ctx: &Context<'_>,
    state: &NodeState,
    pods: &EvictablePods,
) -> BTreeSet<Text> {
    let wait = CORDON_ONLY.min(spec.operator_timeout().value() / 2).min(spec.node_timeout().value() / 2);
    let is_early = || state.awaited_since.is_some_and(|since| ctx.waits_until(after(since, wait)));
    let early = pods.pods.iter().filter(|judged| has_role(ctx.cluster, judged) && is_early());
    early.map(|judged| judged.pod.uid.clone()).collect()
}

/// Returns the pods that share their node and their owner with a primary.
fn replicas<'p>(cluster: &Cluster, pods: &'p EvictablePods) -> Vec<&'p JudgedPod> {
    let primaries = pods.pods.iter().filter(|judged| has_role(cluster, judged));
    let owners: Vec<_> = primaries.map(|judged| &judged.pod.owner).collect();
    pods.to_evict()
        .filter(|judged| !judged.is_moved_by_operator() && owners.contains(&&judged.pod.owner))
        .collect()
}

/// Returns the uids of the pods that do not wait for an operator: the replicas, and the pods that an `order` puts before a replica.
pub fn first_to_leave(cluster: &Cluster, pods: &EvictablePods) -> Vec<Text> {
    let replicas = replicas(cluster, pods);
    let last_order = replicas.iter().map(|judged| judged.judgement.order).max();
    let earlier = pods.pods.iter().filter(|judged| Some(judged.judgement.order) < last_order);
    earlier.chain(replicas).map(|judged| judged.pod.uid.clone()).collect()
}

/// Lets the replicas that no budget protects leave one at a time.
pub fn pace_replicas(ctx: &Context<'_>, state: &NodeState, pods: &mut EvictablePods) {
    let mut owners = Vec::new();
    let mut waiting = Vec::new();
    for judged in replicas(ctx.cluster, pods) {
        if judged.judgement.has_budget || !judged.is_free() {
            continue;
        }
        if owners.contains(&&judged.pod.owner) || is_another_moving(ctx, &judged.pod, state.started_at) {
            waiting.push(judged.pod.uid.clone());
        }
        owners.push(&judged.pod.owner);
    }
    for judged in pods.pods.iter_mut().filter(|judged| waiting.contains(&judged.pod.uid)) {
        judged.set_wait(ctx.explainer.awaits_turn(&judged.pod, Earlier::Replica, Outlook::MayClear));
    }
}

/// Whether another pod of the owner is leaving or missing, or was created since an instant and is not Ready yet.
fn is_another_moving(ctx: &Context<'_>, pod: &Pod, since: Option<Timestamp>) -> bool {
    let Some(owner) = &pod.owner else { return false };
    let mut count = 1;
    for other in ctx.cluster.pods_of(&owner.uid).filter(|other| other.uid != pod.uid && !other.finished()) {
        let is_starting = !other.ready && other.created >= since;
        if is_starting || other.terminating() || ctx.memory.evictions.is_in_flight(&other.uid) {
            return true;
        }
        count += 1;
    }
    let desired = desired_replicas(ctx.cluster, &owner.api_version, &owner.kind, &owner.uid);
    matches!(desired, DesiredReplicas::Known(desired) if count < desired)
}
