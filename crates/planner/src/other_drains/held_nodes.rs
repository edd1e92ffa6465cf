//! The nodes that nobody can drain because of one budget.

use foldhash::HashSet;

use super::drainer;
use crate::api::Outlook;
use crate::cluster::{Cluster, Pdb, Text};
use crate::explain::Explainer;

/// Returns how many nodes a budget keeps from ever being drained, whether they are marked or not.
#[must_use]
pub fn nodes_held_by(cluster: &Cluster, explainer: &Explainer<'_>, budget: &Pdb) -> usize {
    let policy = drainer::policy();
    let mut held: HashSet<&Text> = HashSet::default();
    for pod in cluster.pods_selected_by(budget) {
        let Some(node) = &pod.node else { continue };
        // One pod is enough to hold a node, and each judgement takes time.
        if held.contains(&node) {
            continue;
        }
        let judgement = explainer.judge(pod, &policy);
        let Some(wait) = drainer::wait(pod, &judgement) else { continue };
        if wait.outlook == Outlook::NeverClears && wait.reason.is_about_budgets() {
            held.insert(node);
        }
    }
    held.len()
}
