//! The risks that the start of a node takes. A preflight gives them in advance.

use drainplan_explain::explain::{Treatment, completion_limit};
use drainplan_model::api::{Problem, Then, WarningReason};
use drainplan_model::cluster::Node;

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::daemon_budgets;
use crate::planner::messages;
use crate::planner::needs::claimant::Claimant;
use crate::planner::pods::impact::workload_name;
use crate::planner::pods::{load_balancers, volumes};
use crate::planner::stored::keepers::{self, Keeper};

/// Returns the warnings about a node with these pods.
pub fn warnings(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: Option<&EvictablePods>,
) -> Vec<Problem> {
    let mut warnings = daemon_budgets::warnings(draft, ctx, node);
    let on_node = |reason: WarningReason, text| Problem::warning(reason, text).on([&node.name]);
    let evicted = || pods.into_iter().flat_map(EvictablePods::to_evict);
    let failing = |judged: &JudgedPod| {
        let job = ctx.cluster.job_that_fails_with(&judged.pod)?;
        Some(format!("{}/{}", job.namespace, job.name))
    };
    let all = pods.into_iter().flat_map(|pods| &pods.pods);
    let awaited = all.filter_map(|judged| {
        let limit = completion_limit(ctx.cluster, &judged.pod, &draft.policy)?;
        if judged.judgement.treatment != Treatment::Refuse {
            return None;
        }
        let job = failing(judged)?;
        Some(format!("{job} (unless it finishes within {:#})", limit.value()))
    });
    let mut jobs: Vec<String> = evicted().filter_map(failing).chain(awaited).collect();
    jobs.sort();
    jobs.dedup();
    if !jobs.is_empty() {
        warnings.push(on_node(WarningReason::JobFails, messages::jobs_fail(&node.name, &jobs)));
    }
    for judged in evicted() {
        if let Some(text) = ctx.explainer.unmoved_singleton(&judged.pod, &draft.policy) {
            let workload = workload_name(ctx.cluster, &judged.pod);
            warnings.push(Problem::warning(WarningReason::SingletonEvicted, text).about([workload]));
        }
    }
    if let Some(warning) = volumes::warning(&draft.plan.spec, ctx.cluster, node) {
        warnings.push(on_node(WarningReason::UnusedAttachment, warning));
    }
    if let Some(warning) = load_balancers::warning(draft, ctx, node, pods) {
        warnings.push(Problem::warning(WarningReason::NoTimeForLoadBalancers, warning));
    }
    if ctx.mode.annotates_cordons {
        warnings.extend(of_cordon(draft, node).map(|(reason, text)| on_node(reason, text)));
    }
    warnings
}

/// Says what becomes of the cordon that a node has before its drain.
fn of_cordon(draft: &PlanDraft<'_>, node: &Node) -> Option<(WarningReason, String)> {
    let spec = &draft.plan.spec;
    let keeper = keepers::of(node).into_iter().next()?;
    let uncordons = spec.then() == Some(Then::Uncordon) && Claimant { plan: draft.plan, node }.may_uncordon();
    let (reason, condition) = match keeper {
        Keeper::Failure { .. } => (WarningReason::WasLeftCordoned, " and the node is healthy"),
        Keeper::Signal { plan, .. } | Keeper::Plan { plan, .. } if plan == draft.name() => return None,
        Keeper::Signal { .. } => (WarningReason::WasKeptCordoned, " and it no longer matches nodes.when"),
        Keeper::Plan { .. } | Keeper::Command if uncordons => (WarningReason::WasKeptCordoned, ""),
        Keeper::Plan { .. } | Keeper::Command | Keeper::Foreign => {
            return spec
                .has_maintenance()
                .then(|| (WarningReason::CordonedByOther, messages::maintains_cordoned(&node.name)));
        }
    };
    let fate = if uncordons {
        format!("this plan uncordons the node if the plan's work succeeds{condition}")
    } else {
        "the node stays cordoned after this plan".to_owned()
    };
    Some((reason, format!("before the drain of node {}: {keeper}; {fate}", node.name)))
}
