//! The disruption controller. It calls `budget` with a delay, and its writes may be in conflict.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::budget::{DELETION_TIMEOUT, recompute};
use drainplan_model::cluster::{
    BudgetKey, Operator, OwnerRef, Pdb, PdbStatus, Pod, PodKey, Requirement, Selector, Text,
};
use jiff::Timestamp;

use super::setup::BudgetSetup;
use super::state::{Event, WorldState};
use super::store::whole_second;

/// The shortest wait before a budget is computed again without a change.
const RECHECK: Duration = Duration::from_millis(10);
/// The first wait after a conflict, and how often it doubles.
const CONFLICT_FIRST: Duration = Duration::from_millis(5);
const CONFLICT_DOUBLINGS: u32 = 10;

/// Creates a budget, or changes the spec of the budget with this name.
pub(super) fn put_budget(world: &mut WorldState, setup: &BudgetSetup) {
    let key = BudgetKey { namespace: setup.namespace.as_str().into(), name: setup.name.as_str().into() };
    let old = world.store.cluster().budget(&key).cloned();
    let uid = old.as_ref().map_or_else(|| world.store.new_uid(&setup.name), |old| old.uid.clone());
    let requirement = Requirement {
        key: "app".into(),
        operator: Operator::In,
        values: setup.apps.iter().map(|app| app.as_str().into()).collect(),
    };
    let requirements = if setup.apps.is_empty() { Vec::new() } else { vec![requirement] };
    let budget = Pdb {
        namespace: key.namespace,
        name: key.name,
        uid,
        resource_version: Text::default(),
        spec_since: Some(whole_second(world.now)),
        generation: old.as_ref().map_or(1, |old| old.generation + 1),
        selector: Some(Selector { requirements }),
        invalid_selector: None,
        operator: old.as_ref().and_then(|old| old.operator.clone()),
        min_available: setup.min_available.clone(),
        max_unavailable: setup.max_unavailable.clone(),
        unhealthy_policy: setup.unhealthy_policy,
        status: old.map_or_else(PdbStatus::default, |old| old.status.clone()),
    };
    world.store.put_budget(budget);
}

/// Sets or removes the custom resource that owns a budget.
pub(super) fn own_budget(world: &mut WorldState, key: &BudgetKey, owner: Option<Arc<OwnerRef>>) {
    let Some(budget) = world.store.cluster().budget(key).filter(|budget| budget.operator != owner) else {
        return;
    };
    let budget = Pdb { operator: owner, ..(**budget).clone() };
    world.store.put_budget(budget);
}

/// Wakes the disruption controller for a budget.
pub(super) fn wake_budget(world: &mut WorldState, key: &BudgetKey) {
    if world.budgets_due.insert(key.clone()) {
        let wait = world.random_delay("controller", world.timing.controller);
        world.after(wait, Event::Budget(key.clone()));
    }
}

/// Wakes the disruption controller for the first budget of a pod, even if several select it (`getPdbForPod`, before
/// Kubernetes 1.38). That is the harder case.
pub(super) fn wake_budget_of(world: &mut WorldState, pod: &Pod) {
    let key = world.store.cluster().budgets_of(pod).next().map(|budget| budget.key());
    if let Some(key) = key {
        wake_budget(world, &key);
    }
}

pub(super) fn wake_all_budgets(world: &mut WorldState) {
    let keys: Vec<BudgetKey> = world.store.budgets().map(|budget| budget.key()).collect();
    for key in keys {
        wake_budget(world, &key);
    }
}

/// Computes the status of a budget, and sends it to the API server.
pub(super) fn sync_budget(world: &mut WorldState, key: &BudgetKey) {
    world.budgets_due.remove(key);
    if !world.manager_up {
        return;
    }
    let Some(budget) = world.store.cluster().budget(key).cloned() else { return };
    let computed = recompute(world.store.cluster(), &budget, world.now);
    let mut status = budget.status.clone();
    status.expected_pods = computed.numbers.expected_pods;
    status.current_healthy = computed.numbers.current_healthy;
    status.desired_healthy = computed.numbers.desired_healthy;
    status.disruptions_allowed = computed.numbers.disruptions_allowed;
    status.has_condition = true;
    status.reason = computed.condition_reason().into();
    status.sync_failed = computed.sync_error.clone().map(Text::from);
    if status.sync_failed.is_none() {
        status.observed_generation = budget.generation;
        status.disrupted_pods = evicted_pods(world, &budget);
    }
    if let Some(at) = computed.recheck_at {
        // The pod still counts at this very time, so some time must pass.
        let at = at.max(world.later(RECHECK));
        world.at(at, Event::Budget(key.clone()));
    }
    if status != budget.status {
        let wait = world.random_delay("write", world.timing.write);
        world.after(wait, Event::BudgetWrite(Box::new(Pdb { status, ..(*budget).clone() })));
    }
}

/// Returns the pods that were evicted and are not terminating yet (`buildDisruptedPodMap`).
fn evicted_pods(world: &WorldState, budget: &Pdb) -> BTreeMap<Text, Timestamp> {
    let is_kept = |(name, since): &(&Text, &Timestamp)| {
        let key = PodKey { namespace: budget.namespace.clone(), name: Text::clone(name) };
        let pod = world.store.cluster().pod(&key).filter(|pod| budget.selects(&pod.labels));
        let is_believed = since.saturating_add(DELETION_TIMEOUT).is_ok_and(|until| until >= world.now);
        is_believed && pod.is_some_and(|pod| !pod.terminating())
    };
    budget.status.disrupted_pods.iter().filter(is_kept).map(|(name, since)| (name.clone(), *since)).collect()
}

/// Writes a status, unless the budget has changed since it was read.
pub(super) fn write_budget(world: &mut WorldState, budget: Pdb) {
    let key = budget.key();
    let Some(present) = world.store.cluster().budget(&key) else { return };
    if present.uid != budget.uid {
        return;
    }
    if present.resource_version == budget.resource_version {
        world.conflicts.remove(&key);
        world.count_step();
        world.store.put_budget(budget);
        return;
    }
    let conflicts = world.conflicts.entry(key.clone()).or_default();
    *conflicts = (*conflicts + 1).min(CONFLICT_DOUBLINGS);
    let wait = CONFLICT_FIRST * 2_u32.pow(*conflicts);
    world.after(wait, Event::Budget(key));
}
