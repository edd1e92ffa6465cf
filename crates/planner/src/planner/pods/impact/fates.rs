//! How a pod leaves its node, if nothing holds it there.

use drainplan_explain::explain::restart_cost;
use drainplan_model::api::{DrainPlanSpec, Reason};
use drainplan_model::cluster::{Node, Pod, RestartPolicy};

use super::drain::Drain;
use super::outage;
use crate::planner::context::Context;
use crate::planner::messages::fates::Fate;
use crate::planner::needs::selection::matcher;

/// Returns the fate of a pod; `None` if its team need not know.
pub fn fate(ctx: &Context<'_>, spec: &DrainPlanSpec, node: &Node, pod: &Pod) -> Option<Fate> {
    let Context { cluster, explainer, settings, .. } = ctx;
    let is_selected = &matcher(&spec.nodes);
    let drain = Drain { cluster, explainer, spec, settings, policy: spec.pod_policy(), node, is_selected };
    let judgement = explainer.judge(pod, &drain.policy);
    let waits_for = |reason| judgement.wait.as_ref().is_some_and(|wait| wait.reason == reason);
    Some(if judgement.is_restarted {
        Fate::Restarted(restart_cost(cluster, pod))
    } else if judgement.moved_by_surge {
        Fate::Moved
    } else if waits_for(Reason::AwaitingOperator) {
        Fate::LeftToOperator
    } else if pod.restart_policy == RestartPolicy::Always {
        outage::of(&drain, pod).map_or(Fate::Evicted, Fate::Down)
    } else if drain.loses_work(pod) {
        Fate::CutOff
    } else if waits_for(Reason::AwaitingCompletion) {
        Fate::Awaited
    } else {
        return None;
    })
}
