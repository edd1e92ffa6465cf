//! What a plan says when it starts a node, and a preflight before that.

use super::daemon_budgets;
use super::node_pods::NodePods;
use crate::api::{WarningReason, names};
use crate::cluster::Node;
use crate::planner::context::Context;
use crate::planner::draft::PlanDraft;
use crate::planner::messages;

/// Returns the warnings about a node with these pods.
pub fn of(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    node: &Node,
    pods: Option<&NodePods>,
) -> Vec<(WarningReason, String)> {
    let budgets = daemon_budgets::warnings(draft, ctx, node).into_iter();
    let mut warnings: Vec<_> =
        budgets.map(|warning| (WarningReason::DaemonSetBudgetExceeded, warning)).collect();
    let evicted = || pods.into_iter().flat_map(NodePods::to_evict);
    let jobs = evicted().filter_map(|judged| ctx.cluster.job_that_fails_with(&judged.pod));
    let mut jobs: Vec<String> = jobs.map(|job| format!("{}/{}", job.namespace, job.name)).collect();
    jobs.sort();
    jobs.dedup();
    if !jobs.is_empty() {
        warnings.push((WarningReason::JobFails, messages::jobs_fail(&node.name, &jobs)));
    }
    let unmoved = evicted().filter_map(|judged| ctx.explainer.unmoved_singleton(&judged.pod, &draft.policy));
    warnings.extend(unmoved.map(|warning| (WarningReason::SingletonEvicted, warning)));
    let left_by =
        node.annotations.get(names::LEFT_CORDONED).filter(|_| node.unschedulable && !ctx.settings.is_command);
    warnings.extend(
        left_by.map(|plan| (WarningReason::WasLeftCordoned, messages::was_left_cordoned(&node.name, plan))),
    );
    warnings
}
