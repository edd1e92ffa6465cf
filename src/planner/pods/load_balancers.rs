//! Pods behind a LoadBalancer Service with `externalTrafficPolicy: Local`.
//!
//! The load balancer sends requests to their node for a while after they are gone. So with `afterDrain.leaveLoadBalancers` the node
//! is excluded at the start of its drain, and these pods stay for that time.

use jiff::{SignedDuration, Timestamp};

use super::evictable_pods::EvictablePods;
use crate::api::{Outlook, after};
use crate::cluster::{LoadBalancer, Node, Pod};
use crate::explain::Earlier;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;
use crate::planner::request::Request;
use crate::planner::state::claims::Claim;
use crate::planner::state::marks::{self, NO_LOAD_BALANCERS};
use crate::planner::state::node_patch;
use crate::planner::state::plan_state::NodeState;
use crate::planner::state::seconds::next_second;

/// Returns how long pods of a pending node would wait for their load balancers.
///
/// They do not wait if a load balancer would lose its last target, or if the whole window is too short for that.
pub fn delay(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<SignedDuration> {
    wanted_delay(draft, ctx, node, draft.pods.get(&node.name)).filter(|time| fits_window(draft, *time))
}

/// Returns a sentence if only the length of the window keeps the pods from waiting.
pub fn warning(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: Option<&EvictablePods>,
) -> Option<String> {
    let time = wanted_delay(draft, ctx, node, pods).filter(|time| !fits_window(draft, *time))?;
    Some(messages::window_skips_load_balancers(draft.plan.spec.node_timeout().value().saturating_add(time)))
}

fn wanted_delay(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: Option<&EvictablePods>,
) -> Option<SignedDuration> {
    let time = draft.plan.spec.leave_load_balancers().filter(|_| NO_LOAD_BALANCERS.on(node).is_none())?;
    let has_target = pods?.to_evict().any(|judged| balancers_of(ctx, &judged.pod).next().is_some());
    // The label takes the node out of all load balancers, also those of DaemonSet pods.
    let mut balancers = ctx.cluster.pods_on(&node.name).flat_map(|pod| balancers_of(ctx, pod));
    (has_target && balancers.all(|balancer| has_other_target(ctx, balancer, node))).then_some(time)
}

fn fits_window(draft: &PlanDraft<'_>, time: SignedDuration) -> bool {
    let spec = &draft.plan.spec;
    spec.finishes_after_window()
        || draft.findings.window.lasts(spec.node_timeout().value().saturating_add(time))
}

/// Holds back the pods that get requests from a load balancer. Returns the patch that excludes the node, if that is due.
pub fn hold_back(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &mut EvictablePods,
) -> Option<Request> {
    let spec = &draft.plan.spec;
    let time = spec.leave_load_balancers().filter(|_| state.maintenance.excluded_first)?;
    let lacks_label = marks::missing(spec, node).contains(&NO_LOAD_BALANCERS);
    if !lacks_label {
        state.maintenance.excluded_since.get_or_insert_with(|| next_second(ctx.now));
    }
    let since = state.maintenance.excluded_since.as_ref().map_or(next_second(ctx.now).0, |since| since.0);
    let until = after(since, time);
    if ctx.is_before(until) {
        set_waits(ctx, pods, until);
    }
    let claim = Claim::on(node).filter(|claim| claim.uid == draft.uid())?;
    let is_due = lacks_label && node.unschedulable && draft.allows_evictions();
    is_due.then(|| node_patch::add_mark(node, claim.to_string(), NO_LOAD_BALANCERS))
}

fn set_waits(ctx: &Context<'_>, pods: &mut EvictablePods, until: Timestamp) {
    for judged in pods.pods.iter_mut().filter(|judged| judged.is_free() || judged.awaits_surge()) {
        let balancer = balancers_of(ctx, &judged.pod).next();
        if let Some(balancer) = balancer {
            let earlier = Earlier::LoadBalancer(&balancer.name, until);
            judged.set_wait(ctx.explainer.awaits_turn(&judged.pod, earlier, Outlook::WillClear));
        }
    }
}

fn balancers_of<'a>(ctx: &Context<'a>, pod: &Pod) -> impl Iterator<Item = &'a LoadBalancer> {
    ctx.cluster.intermediaries().load_balancers.iter().filter(|balancer| balancer.sends_to(pod))
}

fn has_other_target(ctx: &Context<'_>, balancer: &LoadBalancer, node: &Node) -> bool {
    let targets = ctx.cluster.pods_in(&balancer.namespace).filter(|pod| balancer.sends_to(pod));
    targets.filter_map(|pod| ctx.cluster.node(pod.node.as_ref()?)).any(|other| {
        other.name != node.name
            && NO_LOAD_BALANCERS.on(other).is_none()
            && !ctx.taken.holders.contains_key(&other.name)
    })
}
