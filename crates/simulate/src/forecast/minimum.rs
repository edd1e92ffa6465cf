//! The budgets that would hold a drain while their workloads have the fewest pods. A simulation has only the present ones.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use crate::api::{PodPolicy, Problem};
use crate::budget::scaled;
use crate::cluster::{BudgetKey, Cluster, Node, Pdb, RestartPolicy, Text};
use crate::explain::{Clock, Explainer, Thresholds};
use crate::memory::Memory;
use crate::planner::remedies;

/// Returns one error for each such budget with a pod on these nodes.
pub fn blockers<'c>(
    cluster: &'c Cluster,
    nodes: impl Iterator<Item = &'c Arc<Node>>,
    policy: &PodPolicy,
    now: Timestamp,
) -> BTreeMap<BudgetKey, Problem> {
    let (memory, clock, thresholds) = (Memory::default(), Clock::new(now), Thresholds::default());
    let explainer = Explainer::new(cluster, &memory, &clock, &thresholds);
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

/// A budget without the pods of Jobs and of rollouts, and with its autoscalers at their minimum.
pub struct Fewest {
    pub pods: usize,
    /// How many of them may be unavailable.
    pub allowed: i32,
    pub is_autoscaled: bool,
}

impl Fewest {
    /// Returns `None` if the budget has no more pods than these now, or would have none.
    pub fn of(cluster: &Cluster, budget: &Pdb) -> Option<Self> {
        let (mut present, mut is_autoscaled) = (0, false);
        // How many pods each workload has under the budget, and how many it keeps.
        let mut workloads: BTreeMap<Option<&Text>, (i32, i32)> = BTreeMap::new();
        for pod in cluster.pods_selected_by(budget).filter(|pod| !pod.finished() && !pod.terminating()) {
            present += 1;
            if pod.restart_policy == RestartPolicy::Always {
                let owner = cluster.workload_of(pod).map(|owner| &owner.uid);
                let minimum = cluster.autoscaler_over(pod).map(|autoscaler| autoscaler.min_replicas);
                is_autoscaled |= minimum.is_some();
                let kept = minimum.or_else(|| Some(cluster.workload(owner?)?.replicas));
                workloads.entry(owner).or_insert((0, kept.unwrap_or(i32::MAX))).0 += 1;
            }
        }
        let pods: i32 = workloads.values().map(|(has, keeps)| *has.min(keeps)).sum();
        let allowed = match (&budget.max_unavailable, &budget.min_available) {
            _ if pods <= 0 || pods >= present => return None,
            (Some(most), _) => scaled(most, pods).ok()?,
            (None, least) => pods.saturating_sub(scaled(least.as_ref()?, pods).ok()?),
        };
        Some(Self { pods: usize::try_from(pods).ok()?, allowed, is_autoscaled })
    }
}
