//! Budgets that allow more because they no longer count an owner.
//!
//! A budget counts an owner only while it has pods (`disruption.go: getExpectedScale`). When the last pod of an owner is
//! evicted, the budget expects fewer pods, requires fewer healthy ones, and allows more evictions.

use std::collections::BTreeSet;

use drainplan_model::cluster::{Cluster, OwnerRef, Pdb, Text};

use super::numbers::{Computed, counts_by_scale, desired_of};
use super::owners::{DesiredReplicas, desired_replicas};

/// An owner whose pods plans evict.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Moved {
    pub namespace: Text,
    pub owner: OwnerRef,
    /// The budget that selected its pods.
    pub budget: Option<Text>,
    /// How many pods that budget expected before.
    pub expected: Option<i32>,
}

/// An owner that a budget no longer counts, because its last pods were evicted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UncountedOwner {
    pub owner: OwnerRef,
    /// How many pods it wants, where that is known.
    pub replicas: Option<i32>,
    /// How many pods the budget expected before.
    pub expected: Option<i32>,
}

/// The numbers of a budget if it still counted all owners.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CorrectedNumbers {
    /// How many pods it would expect.
    pub expected: i32,
    /// How many healthy pods it would require.
    pub desired: i32,
}

/// Returns the owners that want pods and had some under this budget, and have none now.
pub fn owners(cluster: &Cluster, budget: &Pdb, moved: &[Moved]) -> Vec<UncountedOwner> {
    let mut seen = BTreeSet::new();
    let mut uncounted = Vec::new();
    for moved in moved.iter().filter(|moved| is_about(cluster, budget, moved)) {
        let OwnerRef { api_version, kind, uid, .. } = &moved.owner;
        let replicas = match desired_replicas(cluster, api_version, kind, uid) {
            DesiredReplicas::Known(replicas) if replicas > 0 => Some(replicas),
            DesiredReplicas::Unread => None,
            DesiredReplicas::Known(_) | DesiredReplicas::None => continue,
        };
        let has_pods = |uid: &str| cluster.pods_of(uid).any(|pod| budget.selects(&pod.labels));
        if !has_pods(&moved.owner.uid) && seen.insert(&moved.owner.uid) {
            uncounted.push(UncountedOwner { owner: moved.owner.clone(), replicas, expected: moved.expected });
        }
    }
    uncounted
}

fn is_about(cluster: &Cluster, budget: &Pdb, moved: &Moved) -> bool {
    match cluster.workload(&moved.owner.uid) {
        Some(workload) => budget.selects(&workload.template_labels),
        None => moved.budget.as_ref() == Some(&budget.name),
    }
}

/// Returns the numbers of a budget as if it counted these owners; `None` when they are the same.
pub fn corrected(
    budget: &Pdb,
    computed: &Computed,
    uncounted: &[UncountedOwner],
) -> Option<CorrectedNumbers> {
    let known = computed.sync_error.is_none() && computed.unread_scales.is_empty();
    if uncounted.is_empty() || !known || !counts_by_scale(budget) {
        return None;
    }
    let now = computed.numbers.expected_pods;
    let known: i32 = uncounted.iter().filter_map(|of| of.replicas).fold(0, i32::saturating_add);
    // Where the scale of an owner could not be read, the number from before the eviction stands.
    let unread = uncounted.iter().filter(|of| of.replicas.is_none()).filter_map(|of| of.expected).max();
    let expected = now.saturating_add(known).max(unread.unwrap_or(now));
    let desired = desired_of(budget, expected).ok()?;
    (expected > now).then_some(CorrectedNumbers { expected, desired })
}
