//! Nodes that can never be emptied, because more pods of one PDB can only return there than that PDB can spare.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::PodPolicy;
use drainplan_model::cluster::{BudgetKey, Node, Pdb, Pod, RestartPolicy};

use super::explainer::Explainer;
use super::judgement::{Judgement, Treatment, Wait};
use super::rules::expects_operator;
use crate::scheduler::is_tied_to;

impl<'a> Explainer<'a> {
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

    /// Returns the pods of each PDB whose evictions would be in vain: a replacement waits for the node, and the PDB then holds the next pod.
    #[must_use]
    pub fn held_by_ties(&self, node: &Node, policy: &PodPolicy) -> Vec<(Vec<&'a Pod>, Wait)> {
        self.held_among(self.cluster().pods_on(&node.name), node, policy)
    }

    fn held_among(
        &self,
        pods: impl Iterator<Item = &'a Arc<Pod>>,
        node: &Node,
        policy: &PodPolicy,
    ) -> Vec<(Vec<&'a Pod>, Wait)> {
        let cluster = self.cluster();
        let mut by_budget: BTreeMap<BudgetKey, (&Pdb, Vec<&Pod>)> = BTreeMap::new();
        for pod in pods {
            if pod.ready
                && !pod.terminating()
                && pod.restart_policy == RestartPolicy::Always
                && is_tied_to(cluster, pod, node)
                && let Some(budget) = cluster.budgets_of(pod).next()
                && !expects_operator(cluster, pod, policy)
                && self.treatment(pod, policy) == Treatment::Evict
            {
                by_budget.entry(budget.key()).or_insert((budget, Vec::new())).1.push(pod);
            }
        }
        let held = |(budget, pods): (&Pdb, Vec<&'a Pod>)| {
            let spare = self.spare_pods(budget);
            let wait =
                (0 < spare && spare < pods.len()).then(|| self.stranded(budget, &pods, spare, true))?;
            Some((pods, wait))
        };
        by_budget.into_values().filter_map(held).collect()
    }

    /// Returns the wait of a pod that is among those of [`Self::held_by_ties`].
    #[must_use]
    pub fn wait_for_ties(&self, pod: &Pod, policy: &PodPolicy) -> Option<Wait> {
        let cluster = self.cluster();
        let node = cluster.node(pod.node.as_ref()?).filter(|node| is_tied_to(cluster, pod, node))?;
        let budget = cluster.budgets_of(pod).next()?;
        let is_sibling =
            |other: &&Arc<Pod>| other.namespace == pod.namespace && budget.selects(&other.labels);
        let mut held =
            self.held_among(cluster.pods_on(&node.name).filter(is_sibling), node, policy).into_iter();
        held.find_map(|(pods, wait)| pods.iter().any(|other| other.uid == pod.uid).then_some(wait))
    }

    /// Judges a pod as a part of its node: it also waits if it could be evicted now, but its node would never become empty.
    #[must_use]
    pub fn judge_with_node(&self, pod: &Pod, policy: &PodPolicy) -> Judgement {
        let mut judgement = self.judge(pod, policy);
        if judgement.wait.is_none() && !policy.deletes_pods {
            judgement.wait = self.wait_for_ties(pod, policy);
        }
        judgement
    }
}
