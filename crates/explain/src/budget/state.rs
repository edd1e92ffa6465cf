//! A budget at one instant: its numbers, and how many evictions may be sent now.

use std::sync::Arc;

use drainplan_model::cluster::{Cluster, Pdb, Pod, Text};
use jiff::Timestamp;

use super::best_case::{self, BestCase};
use super::numbers::{Computed, recompute, selected};
use super::uncounted::{self, CorrectedNumbers, Moved, UncountedOwner};
use super::verdict::{Cause, check_allowance};
use crate::memory::Evictions;

/// A budget at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BudgetState {
    /// The numbers that the disruption controller would report now.
    pub computed: Computed,
    /// The numbers with all pods Ready.
    pub best_case: BestCase,
    /// How many evictions may be sent now.
    pub evictions_allowed: i32,
    /// Owners that the budget no longer counts, because their last pods were evicted.
    pub uncounted: Vec<UncountedOwner>,
    /// The numbers if the budget still counted these owners; `None` when they are the same.
    pub corrected: Option<CorrectedNumbers>,
}

/// Returns the state of a budget. `moved` are the owners in its namespace whose pods plans evict.
#[must_use]
pub fn state(
    cluster: &Cluster,
    evictions: &Evictions,
    budget: &Pdb,
    moved: &[Moved],
    now: Timestamp,
) -> BudgetState {
    let computed = recompute(cluster, budget, now);
    let uncounted = uncounted::owners(cluster, budget, moved);
    let uids: Vec<Text> = uncounted.iter().map(|of| of.owner.uid.clone()).collect();
    let corrected = uncounted::corrected(budget, &computed, &uncounted);
    BudgetState {
        best_case: best_case::of(cluster, budget, &computed, &uids),
        evictions_allowed: evictions_allowed(cluster, evictions, budget, &computed, corrected.as_ref()),
        computed,
        uncounted,
        corrected,
    }
}

/// Returns how many evictions may be sent now: the smaller of the reported and the recomputed allowance, less the
/// evictions in flight. 0 when the server would refuse.
///
/// Both numbers are needed. Without kube-controller-manager the reported one is old, but the server still uses it. Where an
/// owner's scale could not be read, the reported allowance alone decides.
#[must_use]
pub fn evictions_allowed(
    cluster: &Cluster,
    evictions: &Evictions,
    budget: &Pdb,
    computed: &Computed,
    corrected: Option<&CorrectedNumbers>,
) -> i32 {
    if check_allowance(budget) != Cause::Allowed {
        return 0;
    }
    let leaving = pods_deleted_first(cluster, budget);
    let in_flight = evictions.of_budget(&budget.key()).saturating_add(leaving);
    let reported = budget.status.disruptions_allowed.saturating_sub(in_flight);
    let recomputed = if computed.unread_scales.is_empty() {
        let allowed = corrected.map_or(computed.numbers.disruptions_allowed, |corrected| {
            computed.numbers.disruptions_allowed.min(computed.numbers.current_healthy - corrected.desired)
        });
        allowed.saturating_sub(healthy_in_flight(cluster, evictions, budget)).saturating_sub(leaving)
    } else {
        i32::MAX
    };
    reported.min(recomputed).max(0)
}

/// Returns how many healthy pods are about to be deleted, by a restart or by a ReplicaSet that has one too many. No other pod may
/// leave in their place.
fn pods_deleted_first(cluster: &Cluster, budget: &Pdb) -> i32 {
    let here = cluster
        .pods_deleted_first()
        .chain(cluster.marked_pods())
        .filter(|pod| pod.namespace == budget.namespace);
    let leaving = here.filter(|pod| pod.ready && !pod.terminating() && budget.selects(&pod.labels));
    i32::try_from(leaving.count()).unwrap_or(i32::MAX)
}

/// Returns how many pods with an eviction in flight the recomputed numbers still count as healthy.
///
/// This includes pods that were not Ready when their eviction was sent: the server charges the budget for a pod that has
/// become Ready meanwhile.
fn healthy_in_flight(cluster: &Cluster, evictions: &Evictions, budget: &Pdb) -> i32 {
    if !evictions.any_in_flight() {
        return 0;
    }
    let counted = |pod: &&Arc<Pod>| {
        let in_status = budget.status.disrupted_pods.contains_key(&pod.name);
        pod.ready && !pod.terminating() && !in_status && evictions.is_in_flight(&pod.uid)
    };
    i32::try_from(selected(cluster, budget).filter(counted).count()).unwrap_or(i32::MAX)
}
