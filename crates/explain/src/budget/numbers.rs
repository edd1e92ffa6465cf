//! The four numbers of a budget (`disruption.go: trySync`).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_model::cluster::{Amount, Cluster, OwnerRef, Pdb, Pod, Text};
use jiff::{SignedDuration, Timestamp};

use super::amount::scaled;
use super::owners::{self, Found, OwnerScale};

/// How long the disruption controller counts an eviction that no deletion follows (`disruption.go: DeletionTimeout`).
pub const DELETION_TIMEOUT: SignedDuration = SignedDuration::from_mins(2);

/// The four numbers of a budget's status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Numbers {
    pub expected_pods: i32,
    pub current_healthy: i32,
    pub desired_healthy: i32,
    pub disruptions_allowed: i32,
}

/// A budget as the disruption controller would report it now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Computed {
    /// With `sync_error`, the reported numbers, but 0 disruptions allowed. With `unread_scales`, the reported numbers.
    pub numbers: Numbers,
    /// The message of the disruption controller when it cannot compute the budget (reason `SyncFailed`).
    pub sync_error: Option<String>,
    /// Owners whose scale is needed and was not read, with their namespace.
    pub unread_scales: Vec<(Text, OwnerRef)>,
    /// When time alone changes the numbers: an evicted pod that was never deleted counts again.
    pub recheck_at: Option<Timestamp>,
}

/// Computes a budget as the disruption controller would now (`disruption.go: trySync`).
#[must_use]
pub fn recompute(cluster: &Cluster, budget: &Pdb, now: Timestamp) -> Computed {
    if let Some(message) = &budget.invalid_selector {
        return Computed::failed(budget, message.to_string());
    }
    let pods: Vec<&Arc<Pod>> = selected(cluster, budget).collect();
    let (expected_pods, desired_healthy) = match expectation(cluster, budget, &pods) {
        Expectation::Known { expected, desired } => (expected, desired),
        Expectation::Failed(message) => return Computed::failed(budget, message),
        Expectation::Unread(owners) => return Computed::unread(budget, owners),
    };
    if let Some(message) = refused_status(budget, expected_pods, desired_healthy) {
        return Computed::failed(budget, message);
    }
    let disrupted = disrupted_pods(budget, &pods, now);
    let current_healthy = count(pods.iter().filter(|pod| is_healthy(pod, &disrupted, now)));
    let spare = current_healthy.saturating_sub(desired_healthy).max(0);
    // `updatePdbStatus`: a budget that expects nothing allows nothing.
    let nothing_expected = expected_pods <= 0;
    let disruptions_allowed = if nothing_expected { 0 } else { spare };
    Computed {
        numbers: Numbers { expected_pods, current_healthy, desired_healthy, disruptions_allowed },
        sync_error: None,
        unread_scales: Vec::new(),
        recheck_at: disrupted.values().copied().min(),
    }
}

impl Computed {
    /// Returns the reason of the DisruptionAllowed condition for these numbers
    /// (`component-helpers: UpdateDisruptionAllowedCondition`).
    #[must_use]
    pub fn condition_reason(&self) -> &'static str {
        if self.sync_error.is_some() {
            "SyncFailed"
        } else if self.numbers.disruptions_allowed > 0 {
            "SufficientPods"
        } else {
            "InsufficientPods"
        }
    }
    /// `failSafe`: only the allowance is changed.
    fn failed(budget: &Pdb, message: String) -> Self {
        let numbers = Numbers { disruptions_allowed: 0, ..Numbers::reported(budget) };
        Self { numbers, sync_error: Some(message), unread_scales: Vec::new(), recheck_at: None }
    }
    fn unread(budget: &Pdb, unread_scales: Vec<(Text, OwnerRef)>) -> Self {
        Self { numbers: Numbers::reported(budget), sync_error: None, unread_scales, recheck_at: None }
    }
}

impl Numbers {
    /// Returns the numbers in the budget's status.
    #[must_use]
    pub fn reported(budget: &Pdb) -> Self {
        Self {
            expected_pods: budget.status.expected_pods,
            current_healthy: budget.status.current_healthy,
            desired_healthy: budget.status.desired_healthy,
            disruptions_allowed: budget.status.disruptions_allowed,
        }
    }
}

/// Returns the pods that a budget selects, also terminating and finished ones (`getPodsForPdb`).
pub fn selected<'a>(cluster: &'a Cluster, budget: &'a Pdb) -> impl Iterator<Item = &'a Arc<Pod>> {
    cluster.pods_selected_by(budget)
}

/// Returns the pods for which the disruption controller finds no scale, with its message for each; none when the spec needs no scale.
///
/// The controller reports any one of them, since it lists pods in no order. [`Computed::sync_error`] is the first by name.
#[must_use]
pub fn unscaled_pods(cluster: &Cluster, budget: &Pdb) -> Vec<(Text, String)> {
    if !counts_by_scale(budget) {
        return Vec::new();
    }
    let failure = |pod: &Arc<Pod>| match owners::find(cluster, pod, pod.owner.as_deref()?) {
        Found::Failed(message) => Some((pod.name.clone(), message)),
        Found::Owner(_) | Found::Unread => None,
    };
    selected(cluster, budget).filter_map(failure).collect()
}

/// Returns the owners of a budget's pods whose scale must be read from the API server, each once.
#[must_use]
pub fn scales_of(cluster: &Cluster, budget: &Pdb) -> Vec<(Text, OwnerRef)> {
    owners_to_read(selected(cluster, budget), &mut BTreeSet::new())
}

/// Returns the owners in a namespace whose scale budgets need and nobody has read yet, once per uid.
#[must_use]
pub fn scales_wanted(cluster: &Cluster, namespace: &str) -> Vec<(Text, OwnerRef)> {
    let mut seen = BTreeSet::new();
    let mut wanted = Vec::new();
    for budget in cluster.budgets_in(namespace) {
        wanted.extend(owners_to_read(selected(cluster, budget), &mut seen));
    }
    wanted.retain(|(_, owner)| cluster.scale(&owner.uid).is_none());
    wanted
}

fn owners_to_read<'a>(
    pods: impl Iterator<Item = &'a Arc<Pod>>,
    seen: &mut BTreeSet<Text>,
) -> Vec<(Text, OwnerRef)> {
    let mut owners = Vec::new();
    for pod in pods {
        if let Some(owner) = &pod.owner
            && owners::only_scale_tells(&owner.api_version, &owner.kind)
            && seen.insert(owner.uid.clone())
        {
            owners.push((pod.namespace.clone(), OwnerRef::clone(owner)));
        }
    }
    owners
}

/// How many pods a budget expects, and how many healthy ones it requires.
enum Expectation {
    Known { expected: i32, desired: i32 },
    Failed(String),
    Unread(Vec<(Text, OwnerRef)>),
}

/// Whether a budget counts by the scales of its pods' owners, not by the pods that exist.
#[must_use]
pub fn counts_by_scale(budget: &Pdb) -> bool {
    budget.max_unavailable.is_some() || matches!(budget.min_available, Some(Amount::Text(_)))
}

/// Follows `getExpectedPodCount`: maxUnavailable is read first, and an integer minAvailable counts pod objects.
fn expectation(cluster: &Cluster, budget: &Pdb, pods: &[&Arc<Pod>]) -> Expectation {
    if let (None, Some(Amount::Int(desired))) = (&budget.max_unavailable, &budget.min_available) {
        return Expectation::Known { expected: count(pods.iter()), desired: *desired };
    }
    if !counts_by_scale(budget) {
        return Expectation::Known { expected: 0, desired: 0 };
    }
    let expected = match owners_of(cluster, pods) {
        OwnersFound::All(owners) => sum_of_scales(&owners),
        OwnersFound::Failed(message) => return Expectation::Failed(message),
        OwnersFound::Unread(owners) => return Expectation::Unread(owners),
    };
    match desired_of(budget, expected) {
        Ok(desired) => Expectation::Known { expected, desired },
        Err(message) => Expectation::Failed(message),
    }
}

/// Returns how many healthy pods a budget requires when its owners want `expected`.
///
/// # Errors
///
/// The spec has an amount that is neither a number nor a percentage.
pub fn desired_of(budget: &Pdb, expected: i32) -> Result<i32, String> {
    match (&budget.max_unavailable, &budget.min_available) {
        (Some(max), _) => Ok(expected.wrapping_sub(scaled(max, expected)?).max(0)),
        (None, Some(min)) => scaled(min, expected),
        (None, None) => Ok(0),
    }
}

/// Adds up scales in 32 bits that wrap, as the controller does (`getExpectedScale`).
pub fn sum_of_scales(owners: &BTreeMap<Text, OwnerScale>) -> i32 {
    owners.values().fold(0, |sum, owner| sum.wrapping_add(owner.replicas))
}

/// The owners of some pods, by uid.
pub enum OwnersFound {
    All(BTreeMap<Text, OwnerScale>),
    Failed(String),
    Unread(Vec<(Text, OwnerRef)>),
}

/// Finds the owners of pods as `getExpectedScale` does: each once, none for pods without a controller, until the first failure.
pub fn owners_of(cluster: &Cluster, pods: &[&Arc<Pod>]) -> OwnersFound {
    let mut owners = BTreeMap::new();
    let mut unread = BTreeMap::new();
    // Pods are sorted by name, so those of one owner follow each other.
    for pod in pods.chunk_by(|one, next| one.owner == next.owner).filter_map(<[_]>::first) {
        let Some(reference) = &pod.owner else { continue };
        if owners.contains_key(&reference.uid) || unread.contains_key(&reference.uid) {
            continue;
        }
        match owners::find(cluster, pod, reference) {
            Found::Owner(owner) => {
                owners.insert(owner.uid.clone(), owner);
            }
            Found::Failed(message) => return OwnersFound::Failed(message),
            Found::Unread => {
                unread.insert(reference.uid.clone(), (pod.namespace.clone(), OwnerRef::clone(reference)));
            }
        }
    }
    if unread.is_empty() {
        OwnersFound::All(owners)
    } else {
        OwnersFound::Unread(unread.into_values().collect())
    }
}

/// Returns the server's refusal of a status with negative numbers (`ValidatePodDisruptionBudgetStatusUpdate`), which scales
/// beyond 32 bits lead to. The refusal becomes the message of the failed sync.
fn refused_status(budget: &Pdb, expected: i32, desired: i32) -> Option<String> {
    let problem = |field: &str, value: i32| {
        (value < 0)
            .then(|| format!("status.{field}: Invalid value: {value}: must be greater than or equal to 0"))
    };
    let problems: Vec<String> = [problem("desiredHealthy", desired), problem("expectedPods", expected)]
        .into_iter()
        .flatten()
        .collect();
    let list = match problems.as_slice() {
        [] => return None,
        [only] => only.clone(),
        several => format!("[{}]", several.join(", ")),
    };
    Some(format!("PodDisruptionBudget.policy \"{}\" is invalid: {list}", budget.name))
}

/// Returns the evicted pods that do not terminate yet, with the time when they count as healthy again
/// (`buildDisruptedPodMap`). The pods are sorted by name.
fn disrupted_pods<'a>(budget: &Pdb, pods: &[&'a Arc<Pod>], now: Timestamp) -> BTreeMap<&'a str, Timestamp> {
    let deadline = |(name, since): (&Text, &Timestamp)| {
        let pod = pods.get(pods.binary_search_by_key(&name, |pod| &pod.name).ok()?)?;
        let until = since.saturating_add(DELETION_TIMEOUT).ok()?;
        (!pod.terminating() && until >= now).then_some((&*pod.name, until))
    };
    budget.status.disrupted_pods.iter().filter_map(deadline).collect()
}

/// Whether a pod is Ready, not terminating and not evicted (`countHealthyPods`).
fn is_healthy(pod: &Pod, disrupted: &BTreeMap<&str, Timestamp>, now: Timestamp) -> bool {
    let terminating = pod.terminating();
    let evicted = disrupted.get(&*pod.name).is_some_and(|until| *until > now);
    pod.ready && !terminating && !evicted
}

fn count(items: impl Iterator) -> i32 {
    i32::try_from(items.count()).unwrap_or(i32::MAX)
}
