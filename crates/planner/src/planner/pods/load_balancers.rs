//! Pods behind a LoadBalancer Service with `externalTrafficPolicy: Local`.
//!
//! The load balancer sends requests to their node for a while after they are gone. So with `afterDrain.leaveLoadBalancers` the node
//! is excluded at the start of its drain, and these pods stay for that time.

use drainplan_model::cluster::{LoadBalancer, Node, Pod};
use jiff::SignedDuration;

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::stored::marks::NO_LOAD_BALANCERS;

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
    if NO_LOAD_BALANCERS.on(node).is_some() {
        return None;
    }
    let time = draft.plan.spec.leave_load_balancers()?;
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

pub fn balancers_of<'a>(ctx: &Context<'a>, pod: &Pod) -> impl Iterator<Item = &'a LoadBalancer> {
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
