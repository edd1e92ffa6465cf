//! The nodes that nobody can drain because of one budget.

use std::collections::BTreeMap;

use drainplan_explain::budget::holds_for_karpenter;
use drainplan_explain::explain::Explainer;
use drainplan_model::api::{Outlook, Reason};
use drainplan_model::cluster::{Cluster, Pdb, Text};

use super::drainer;

/// Returns the nodes that a budget keeps from ever being drained, or from being replaced by Karpenter, whether they are marked or not.
#[must_use]
pub fn nodes_held_by(cluster: &Cluster, explainer: &Explainer<'_>, budget: &Pdb) -> BTreeMap<Text, Reason> {
    let is_open = budget.status.disruptions_allowed > 0
        && !cluster.pods_selected_by(budget).any(|pod| cluster.budgets_of(pod).nth(1).is_some());
    let policy = drainer::policy();
    let mut held = BTreeMap::new();
    for pod in cluster.pods_selected_by(budget) {
        // One pod is enough to hold a node, and each judgement takes time.
        let Some(node) = pod.node.as_ref().filter(|node| !held.contains_key(*node)) else { continue };
        if is_open {
            held.extend(explainer.wait_for_ties(pod, &policy).map(|wait| (node.clone(), wait.reason)));
            continue;
        }
        let judgement = explainer.judge(pod, &policy);
        let Some(wait) = drainer::wait(pod, &judgement) else { continue };
        // Karpenter does not begin such a drain, so no operator sees a reason to move its pod.
        let is_untouched = wait.outlook != Outlook::WillClear
            && cluster.node(node).is_some_and(|node| node.is_of_karpenter())
            && holds_for_karpenter(cluster, pod);
        if wait.reason.is_about_budgets() && (wait.outlook == Outlook::NeverClears || is_untouched) {
            held.insert(node.clone(), wait.reason);
        }
    }
    held
}
