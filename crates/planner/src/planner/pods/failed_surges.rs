//! Pods whose move with an extra replica has failed.

use jiff::{SignedDuration, Timestamp};

use crate::api::{Outlook, PodPolicy, SurgedDeployment, after};
use crate::cluster::Cluster;
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// How long a Deployment is left alone after a failed attempt.
const PAUSE: SignedDuration = SignedDuration::from_mins(5);

/// How often a Deployment is tried.
const MAX_ATTEMPTS: i32 = 3;

/// Explains pods whose Deployment was tried in vain: they wait for their budget again.
pub fn explain_failures(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &mut EvictablePods) {
    for judged in pods.pods.iter_mut().filter(|judged| judged.awaits_surge()) {
        let owner = judged.judgement.owner.as_ref();
        let is_of = |surge: &&SurgedDeployment| owner.is_some_and(|owner| *owner.uid == *surge.uid);
        let Some(surge) = draft.state.surges.iter().find(is_of) else { continue };
        let Some(why) = &surge.failure else { continue };
        let retry_at = retry_at(ctx.cluster, surge);
        if retry_at.is_some_and(|at| ctx.now >= at) {
            continue;
        }
        let without = PodPolicy { surge: None, ..draft.policy.clone() };
        let by_budget = judged.judgement.has_budget.then(|| ctx.explainer.judge(&judged.pod, &without).wait);
        if let Some(mut wait) = by_budget.unwrap_or_else(|| Some(ctx.explainer.stays_single(&judged.pod))) {
            wait.message = messages::surge_failed(&wait.message, surge.since.0, why, retry_at);
            // The extra replica is being removed. That must not look as if this pod was about to leave.
            wait.outlook = Outlook::NeverClears;
            judged.set_wait(wait);
        }
    }
}

/// Returns when a failed move is tried again, if it is.
pub fn retry_at(cluster: &Cluster, surge: &SurgedDeployment) -> Option<Timestamp> {
    let at = after(surge.since.0, PAUSE);
    let has_grown = cluster.workload(&surge.uid)?.lasting_replicas() > surge.replicas;
    (surge.attempt < MAX_ATTEMPTS && !has_grown).then_some(at)
}
