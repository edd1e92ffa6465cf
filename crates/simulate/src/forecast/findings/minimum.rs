//! The budgets that would hold a drain while their workloads have the fewest pods. A simulation has only the present ones.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::explain::{Clock, Explainer};
use drainplan_model::api::{PodPolicy, Problem};
use drainplan_model::cluster::{BudgetKey, Cluster, Node};
use drainplan_planner::planner::remedies;
use jiff::Timestamp;

/// Returns one error for each such budget with a pod on these nodes.
pub fn blockers<'c>(
    cluster: &'c Cluster,
    nodes: impl Iterator<Item = &'c Arc<Node>>,
    policy: &PodPolicy,
    now: Timestamp,
) -> BTreeMap<BudgetKey, Problem> {
    let clock = Clock::new(now);
    let explainer = Explainer::without_memory(cluster, &clock);
    let mut found: BTreeMap<BudgetKey, Problem> = BTreeMap::new();
    for pod in nodes.flat_map(|node| cluster.pods_on(&node.name)) {
        let Some(wait) = explainer.wait_at_minimum(pod, policy) else { continue };
        let Some(budget) = cluster.budgets_of(pod).next() else { continue };
        found.entry(budget.key()).or_insert_with(|| {
            let remedy = remedies::for_pod(wait.next_step(), wait.reason, &pod.namespace, &wait.budgets);
            Problem::error(wait.reason, wait.message.with(remedy))
                .about([format!("{}/{}", budget.namespace, budget.name)])
        });
    }
    found
}
