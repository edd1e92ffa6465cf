//! Whether a budget can ever allow an eviction: its numbers when all pods are Ready.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::cluster::{Amount, Cluster, OwnerRef, Pdb, Pod, Text};

use super::amount::scaled;
use super::numbers::{Computed, counts_by_scale, desired_of, selected};
use super::owners::{self, Found, OwnerScale};

/// The numbers of a budget when all its pods are Ready. They follow from configuration alone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BestCase {
    /// How many healthy pods the budget requires.
    pub required: i32,
    /// How many healthy pods it has.
    pub healthy: i32,
    /// The spec has neither minAvailable nor maxUnavailable.
    pub neither_field: bool,
    /// Owners whose scale was not read, with their namespace. With any of them the two numbers mean nothing.
    pub unread_scales: Vec<(Text, OwnerRef)>,
    /// The budget allows no eviction now, and never will: required ≥ healthy, or neither field is written.
    pub never_allows: bool,
    /// The uids of workloads without any pod whose pods would let the budget allow an eviction after all.
    pub absent: Vec<Text>,
}

/// Returns the numbers of a budget when all its pods are Ready. Owners in `uncounted` count although they have no pods.
pub fn of(cluster: &Cluster, budget: &Pdb, computed: &Computed, uncounted: &[Text]) -> BestCase {
    let mut best = with_owners(cluster, budget, computed, uncounted);
    let counts_none = computed.numbers.expected_pods <= 0 && best.healthy > 0;
    if best.never_allows || counts_none {
        let is_absent =
            |uid: &&Text| cluster.workload(uid).is_some_and(|it| budget.selects(&it.template_labels));
        let absent: Vec<Text> =
            cluster.scaled_up.of_namespace(&budget.namespace).filter(is_absent).cloned().collect();
        if !absent.is_empty()
            && !with_owners(cluster, budget, computed, &[uncounted, &absent].concat()).never_allows
        {
            best.absent = absent;
        }
    }
    best
}

fn with_owners(cluster: &Cluster, budget: &Pdb, computed: &Computed, uncounted: &[Text]) -> BestCase {
    let pods: Vec<&Arc<Pod>> = selected(cluster, budget).collect();
    let mut owners = Owners::of(cluster, &pods);
    owners.add(cluster, uncounted);
    let expected = owners.expected();
    let required = desired_of(budget, expected).unwrap_or(i32::MAX).max(0);
    let healthy = owners.healthy_at_best(cluster, budget, &pods);
    let neither_field = budget.min_available.is_none() && budget.max_unavailable.is_none();
    let unread_scales: Vec<(Text, OwnerRef)> = owners.unread.into_values().collect();
    // Owners with a scale of 0 delete their pods themselves, so the budget does not hold them for ever.
    let scaled_to_zero = !owners.scaled.is_empty() && owners.unscaled.is_empty() && expected == 0;
    // A pod that moves is replaced already, and the budget has one healthy pod more until it has left.
    let replaced =
        count(pods.iter().filter(|pod| pod.is_extra() || (pod.is_deleted_first() && pod.is_active())));
    let allows_none = budget.status.disruptions_allowed.max(computed.numbers.disruptions_allowed) <= replaced;
    let may_allow = if unread_scales.is_empty() {
        scaled_to_zero || healthy > required
    } else {
        // With a scale of 0 the controller would report that it expects no pods.
        let may_be_zero = budget.behind() || budget.status.expected_pods <= 0;
        !requires_all(budget) || pods.iter().any(|pod| is_permanent(pod)) || may_be_zero
    };
    let never_allows = neither_field || (allows_none && !may_allow);
    BestCase { required, healthy, neither_field, unread_scales, never_allows, absent: Vec::new() }
}

/// How many replicas the workloads of a budget have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replicas {
    Present,
    /// Each autoscaler is at its minimum.
    Fewest,
}

/// The numbers that a budget would have if all its pods were Ready. Its status does not matter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Imagined {
    pub required: i32,
    pub healthy: i32,
    /// Whether the disruption controller can compute the budget, and expects a pod. Otherwise the budget allows nothing.
    pub counts: bool,
}

impl Imagined {
    /// Whether the budget allows an eviction while so many pods are not healthy.
    #[must_use]
    pub fn allows_without(self, pods: i32) -> bool {
        self.counts && self.healthy.saturating_sub(pods) > self.required
    }
}

/// Returns the numbers of a budget that selects these pods; `None` if the scale of an owner was not read. The budget need not be in
/// the cluster.
#[must_use]
pub fn imagine(
    cluster: &Cluster,
    budget: &Pdb,
    pods: &[&Arc<Pod>],
    uncounted: &[Text],
    replicas: Replicas,
) -> Option<Imagined> {
    let mut owners = Owners::of(cluster, pods);
    if !owners.unread.is_empty() {
        return None;
    }
    owners.add(cluster, uncounted);
    if replicas == Replicas::Fewest {
        owners.scale_down(cluster, pods);
    }
    let expected = owners.expected();
    let counts = if counts_by_scale(budget) {
        owners.unscaled.is_empty() && expected > 0
    } else {
        budget.min_available.is_some()
    };
    let required = desired_of(budget, expected).unwrap_or(i32::MAX).max(0);
    Some(Imagined { required, healthy: owners.healthy_at_best(cluster, budget, pods), counts })
}

/// Whether a budget requires as many healthy pods as the owners want, whatever their scale: maxUnavailable 0 or
/// minAvailable 100%.
#[must_use]
pub fn requires_all(budget: &Pdb) -> bool {
    match (&budget.max_unavailable, &budget.min_available) {
        (Some(max), _) => scaled(max, 100).is_ok_and(|of_hundred| of_hundred <= 0),
        (None, Some(min @ Amount::Text(_))) => scaled(min, 100).is_ok_and(|of_hundred| of_hundred >= 100),
        _ => false,
    }
}

/// Whether a pod has no owner and nobody deletes it.
fn is_permanent(pod: &Pod) -> bool {
    pod.owner.is_none() && !pod.finished() && !pod.terminating()
}

/// The owners of a budget's pods.
#[derive(Default)]
struct Owners {
    /// Owners with a scale.
    scaled: BTreeMap<Text, OwnerScale>,
    /// From the uid of a pod's controller to the uid of the owner whose scale counts: ReplicaSet to Deployment.
    stands_for: BTreeMap<Text, Text>,
    /// Controllers that have no scale or are gone.
    unscaled: BTreeMap<Text, OwnerRef>,
    /// Owners whose scale was not read, with their namespace, by uid.
    unread: BTreeMap<Text, (Text, OwnerRef)>,
}

impl Owners {
    fn of(cluster: &Cluster, pods: &[&Arc<Pod>]) -> Self {
        let mut owners = Self::default();
        for pod in pods {
            let Some(reference) = &pod.owner else { continue };
            let uid = &reference.uid;
            if owners.stands_for.contains_key(uid)
                || owners.unscaled.contains_key(uid)
                || owners.unread.contains_key(uid)
            {
                continue;
            }
            match owners::find(cluster, pod, reference) {
                Found::Owner(owner) => {
                    owners.stands_for.insert(reference.uid.clone(), owner.uid.clone());
                    owners.scaled.insert(owner.uid.clone(), owner);
                }
                Found::Failed(_) => {
                    owners.unscaled.insert(reference.uid.clone(), OwnerRef::clone(reference));
                }
                Found::Unread => {
                    let unread = (pod.namespace.clone(), OwnerRef::clone(reference));
                    owners.unread.insert(reference.uid.clone(), unread);
                }
            }
        }
        owners
    }

    fn add(&mut self, cluster: &Cluster, uids: &[Text]) {
        for uid in uids {
            if let Some(owner) = owners::by_uid(cluster, uid) {
                self.scaled.entry(owner.uid.clone()).or_insert(owner);
            }
        }
    }

    /// Returns how many pods the owners with a scale want together.
    fn expected(&self) -> i32 {
        self.scaled.values().fold(0, |sum, owner| sum.wrapping_add(owner.lasting))
    }

    /// Gives each owner of these pods the fewest replicas that its autoscaler allows.
    fn scale_down(&mut self, cluster: &Cluster, pods: &[&Arc<Pod>]) {
        for pod in pods {
            if let Some(autoscaler) = cluster.autoscaler_over(pod)
                && let Some(uid) = pod.owner.as_ref().and_then(|owner| self.stands_for.get(&owner.uid))
                && let Some(owner) = self.scaled.get_mut(uid)
            {
                owner.lasting = owner.lasting.min(autoscaler.min_replicas);
            }
        }
    }

    /// Returns how many pods are healthy at best: those that the owners want, and those without an owner. A pod without an
    /// owner may become Ready again, but nobody replaces it once it is deleted.
    fn healthy_at_best(&self, cluster: &Cluster, budget: &Pdb, pods: &[&Arc<Pod>]) -> i32 {
        let unfinished = |of: &dyn Fn(&OwnerRef) -> bool| {
            count(pods.iter().filter(|pod| !pod.finished() && pod.owner.as_deref().is_some_and(of)))
        };
        let mut sum = count(pods.iter().filter(|pod| is_permanent(pod)));
        for owner in self.scaled.values() {
            let belongs = |reference: &OwnerRef| self.stands_for.get(&reference.uid) == Some(&owner.uid);
            let whole = match &owner.template {
                Some(template) => budget.selects(template),
                None => self.selects_all_of(cluster, budget, &owner.uid),
            };
            sum = sum.saturating_add(if whole { owner.lasting } else { unfinished(&belongs) });
        }
        sum.saturating_add(self.healthy_without_scale(cluster, pods))
    }

    /// Returns how many pods of the controllers without a scale are healthy at best. A Job replaces the pods that it loses.
    fn healthy_without_scale(&self, cluster: &Cluster, pods: &[&Arc<Pod>]) -> i32 {
        let mut alive: BTreeMap<&Text, i32> = self.unscaled.keys().map(|uid| (uid, 0)).collect();
        for owner in pods.iter().filter(|pod| !pod.finished()).filter_map(|pod| pod.owner.as_deref()) {
            if let Some(alive) = alive.get_mut(&owner.uid) {
                *alive = alive.saturating_add(1);
            }
        }
        let at_best = alive.into_iter().map(|(uid, alive)| match cluster.job(uid) {
            Some(job) if !job.finished => alive.max(job.parallelism),
            _ => alive,
        });
        at_best.fold(0, i32::saturating_add)
    }

    /// Whether a budget selects all pods of an owner whose pod template is not known.
    fn selects_all_of(&self, cluster: &Cluster, budget: &Pdb, owner: &Text) -> bool {
        let belongs = |pod: &&Arc<Pod>| {
            pod.owner.as_ref().is_some_and(|reference| self.stands_for.get(&reference.uid) == Some(owner))
        };
        cluster
            .pods_in(&budget.namespace)
            .filter(|pod| !pod.finished())
            .filter(belongs)
            .all(|pod| budget.selects(&pod.labels))
    }
}

fn count(items: impl Iterator) -> i32 {
    i32::try_from(items.count()).unwrap_or(i32::MAX)
}
