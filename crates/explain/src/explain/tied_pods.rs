//! Nodes that can never be emptied, because more pods of one PDB can only return there than that PDB can spare.

use std::sync::Arc;

use super::explainer::Explainer;
use super::judgement::{Treatment, Wait};
use super::rules::has_operator_rule;
use crate::api::PodPolicy;
use crate::cluster::{Pdb, Pod, RestartPolicy, System};
use crate::scheduler::is_tied_to;

impl Explainer<'_> {
    /// Returns how many pods a budget can do without when all are healthy; 0 if that is unknown.
    #[must_use]
    pub fn spare_pods(&self, budget: &Pdb) -> usize {
        let state = self.budget_state(budget);
        let best = &state.best_case;
        if !best.unread_scales.is_empty() {
            return 0;
        }
        usize::try_from(best.healthy.saturating_sub(best.required)).unwrap_or(0)
    }

    /// Whether a known operator, or a rule, says that the PDB of a pod changes during the drain, or that the pod is moved.
    #[must_use]
    pub fn expects_operator(&self, pod: &Pod, policy: &PodPolicy) -> bool {
        System::adapts_budget_of(pod) || has_operator_rule(self.cluster(), pod, policy)
    }

    /// Returns why the eviction of a pod would be in vain: its replacement waits for the node, and then the PDB holds the next such pod.
    #[must_use]
    pub fn held_by_ties(&self, pod: &Pod, policy: &PodPolicy) -> Option<Wait> {
        let cluster = self.cluster();
        let node = cluster.node(pod.node.as_ref()?)?;
        let budget = cluster.budgets_of(pod).next()?;
        let is_tied = |other: &Pod| {
            other.ready
                && !other.terminating()
                && other.restart_policy == RestartPolicy::Always
                && is_tied_to(cluster, other, node)
                && !self.expects_operator(other, policy)
                && self.treatment(other, policy) == Treatment::Evict
        };
        if !is_tied(pod) {
            return None;
        }
        let siblings = cluster.pods_on(&node.name).map(Arc::as_ref);
        let siblings =
            siblings.filter(|other| other.namespace == pod.namespace && budget.selects(&other.labels));
        let tied: Vec<&Pod> = siblings.filter(|other| is_tied(other)).collect();
        let spare = self.spare_pods(budget);
        (0 < spare && spare < tied.len()).then(|| self.stranded(budget, &tied, spare, true))
    }
}
