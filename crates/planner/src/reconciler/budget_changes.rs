//! Changes in the cluster after which an eviction may be possible.

use std::sync::Arc;

use drainplan_explain::budget::scales_of;
use drainplan_model::cluster::{
    BudgetKey, Cluster, ObjectKind, ObservedObject, OwnerRef, Pdb, PodKey, Scale, Text,
};

use super::outcome::Outcome;

/// Whether an eviction may be possible now: a budget allows one, or a pod of such a budget has become Ready.
pub fn allows_eviction(cluster: &Cluster, observed: &ObservedObject) -> bool {
    let ready_pod = || {
        let key = PodKey { namespace: observed.namespace.clone(), name: observed.name.clone() };
        cluster.pod(&key).filter(|pod| pod.ready)
    };
    match observed.kind {
        ObjectKind::Pod if observed.changed => {
            ready_pod().is_some_and(|pod| cluster.budgets_of(pod).any(allows_one))
        }
        _ => changed_budget(cluster, observed).is_some_and(allows_one),
    }
}

/// Whether an eviction may have waited for this outcome: for an answer about another pod of its budget, for the status that lists
/// its owner, or for the cordon of its node.
pub fn outcome_allows_eviction(cluster: &Cluster, outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Eviction { eviction, .. } => {
            eviction.spends.iter().filter_map(|budget| cluster.budget(budget)).any(allows_one)
        }
        Outcome::Status { .. } | Outcome::Node { .. } => true,
        _ => false,
    }
}

fn allows_one(budget: &Arc<Pdb>) -> bool {
    budget.status.disruptions_allowed > 0
}

/// Returns the known scales by which a changed budget counts: they may have changed too.
pub fn scales_to_check(cluster: &Cluster, observed: &ObservedObject) -> Vec<(Text, OwnerRef)> {
    let Some(budget) = changed_budget(cluster, observed) else { return Vec::new() };
    let has_scale =
        |owner: &OwnerRef| cluster.scale(&owner.uid).is_some_and(|scale| !matches!(scale, Scale::NoScale(_)));
    let mut scales = scales_of(cluster, budget);
    scales.retain(|(_, owner)| has_scale(owner));
    scales
}

/// Returns the budget that has changed.
fn changed_budget<'c>(cluster: &'c Cluster, observed: &ObservedObject) -> Option<&'c Arc<Pdb>> {
    let is_budget = observed.changed && observed.kind == ObjectKind::PodDisruptionBudget;
    let key = || BudgetKey { namespace: observed.namespace.clone(), name: observed.name.clone() };
    is_budget.then(key).and_then(|key| cluster.budget(&key))
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::{ObjectEvent, WireObject};
    use serde_json::json;

    use super::*;
    use crate::planner::Evict;
    use crate::reconciler::EvictionAnswer;

    /// The evictions of a budget are sent one after the other.
    #[test]
    fn the_answer_to_an_eviction_lets_the_next_one_go() {
        for (allowed, expected) in [(0, false), (1, true)] {
            let mut cluster = Cluster::new();
            let budget = json!({"metadata": {"namespace": "shop", "name": "web", "uid": "b"},
                "spec": {"minAvailable": 3}, "status": {"disruptionsAllowed": allowed}});
            let budget = WireObject::decode(ObjectKind::PodDisruptionBudget, &budget.to_string());
            cluster.observe(ObjectEvent::Applied(budget));
            let eviction = Evict {
                pod: PodKey { namespace: "shop".into(), name: "web-0".into() },
                uid: "uid-web-0".into(),
                node: "a".into(),
                spends: vec![BudgetKey { namespace: "shop".into(), name: "web".into() }],
                signals_operator: false,
                owner: None,
                grace_period_seconds: None,
                check_first: false,
            };
            let outcome = Outcome::Eviction { eviction, answer: EvictionAnswer::Accepted };
            assert_eq!(outcome_allows_eviction(&cluster, &outcome), expected, "{allowed} allowed");
        }
    }
}
