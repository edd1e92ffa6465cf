//! Keeps pods on their draining node until their load balancers have dropped it. `pods/load_balancers.rs` says which ones.

use drainplan_explain::explain::Earlier;
use drainplan_model::api::{Outlook, after};
use drainplan_model::cluster::{Claim, Node};
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::cordon::node_patch;
use crate::planner::decision::request::Request;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::pods::load_balancers::balancers_of;
use crate::planner::stored::marks::{self, NO_LOAD_BALANCERS};
use crate::planner::stored::plan_state::NodeState;
use crate::planner::stored::seconds::next_second;

/// Holds back the pods that get requests from a load balancer. Returns the patch that excludes the node, if that is due.
pub fn hold_back(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    state: &mut NodeState,
    pods: &mut EvictablePods,
) -> Option<Request> {
    let spec = &draft.plan.spec;
    let time = state.time_for_load_balancers(spec)?;
    let lacks_label = marks::missing(spec, node).contains(&NO_LOAD_BALANCERS);
    let since = state.excluded_since(!lacks_label, ctx.now).unwrap_or(next_second(ctx.now).0);
    let until = after(since, time);
    if ctx.waits_until(until) {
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
