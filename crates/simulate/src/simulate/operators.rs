//! Operators that move their pods themselves, because the budgets that they write allow no eviction.
//!
//! There is one kind for each way in which databases, storage, virtual machines and message brokers do it.

use std::collections::BTreeSet;
use std::sync::Arc;

use drainplan_model::cluster::{
    Amount, BudgetKey, Operator, OwnerRef, Pdb, Pod, PodPhase, Requirement, Text,
};
use drainplan_planner::planner::Evict;

use super::case::Doubt;
use super::databases::switch_over;
use super::disruption::{own_budget, put_budget};
use super::owners::{is_cordoned, is_migrated, lives, remove_pod, role, wake_owner};
use super::server::{Refused, refused};
use super::setup::{BudgetSetup, Delay, MoveStrategy, OperatorSetup};
use super::state::{Event, Origin, WorldState};
use super::store::whole_second;
use super::trace::TraceEvent;

/// Wakes the operator of a workload, if it has one that reacts.
pub(super) fn wake_operator(world: &mut WorldState, workload: &str) {
    let Some(OperatorSetup { takes: Delay::After(wait), .. }) = world.operator_of(workload) else { return };
    if world.operators_due.insert(workload.to_owned()) {
        world.after(wait, Event::Operator(workload.to_owned()));
    }
}

/// Wakes all operators, because a node may be cordoned now.
pub(super) fn wake_all_operators(world: &mut WorldState) {
    let workloads: Vec<String> = world.operators.keys().cloned().collect();
    for workload in workloads {
        wake_operator(world, &workload);
    }
}

/// Runs the operator of a workload: it moves a pod if that is requested and possible, and updates its budget.
pub(super) fn operate(world: &mut WorldState, workload: &str) {
    world.operators_due.remove(workload);
    let Some(OperatorSetup { moves, .. }) = world.operator_of(workload) else { return };
    let is_guessed = world.owners.get(workload).is_some_and(|owner| owner.seen.is_operator_guessed);
    if is_guessed && world.assumes(Doubt::Operator) {
        return;
    }
    world.count_step();
    let pods = world.pods_of(workload);
    let there: BTreeSet<Text> = pods.iter().filter(|pod| lives(pod)).map(|pod| pod.uid.clone()).collect();
    if let Some(operator) = world.operators.get_mut(workload) {
        operator.requested.retain(|uid| there.contains(uid));
    }
    match moves {
        MoveStrategy::Role => switch_over(world, workload, &pods),
        MoveStrategy::Migrates => end_migrated(world, workload, &pods),
        MoveStrategy::OneByOne => roll(world, workload, &pods),
        MoveStrategy::WhenAsked => {
            let is_requested = |pod: &&Arc<Pod>| {
                let operator = world.operators.get(workload);
                lives(pod) && operator.is_some_and(|operator| operator.requested.contains(&pod.uid))
            };
            let requested: Vec<_> = pods.iter().filter(is_requested).cloned().collect();
            for pod in requested {
                remove_pod(world, &pod);
            }
        }
        MoveStrategy::AfterVolumes | MoveStrategy::WhenWhole | MoveStrategy::ByHost => {}
    }
    // The budgets of a real cluster stay as they are.
    if world.origin == Origin::Empty {
        write_budget_of(world, workload, moves);
    }
}

/// Ends migrated pods when enough other pods are Ready.
fn end_migrated(world: &mut WorldState, workload: &str, pods: &[Arc<Pod>]) {
    let (moving, others): (Vec<_>, Vec<_>) =
        pods.iter().filter(|pod| lives(pod)).partition(|pod| is_migrated(world, workload, pod));
    let ready = others.iter().filter(|pod| pod.ready).count();
    if !moving.is_empty() && ready >= world.replicas(workload) {
        for pod in moving {
            world.count_fault("operator has migrated a pod");
            world.store.edit_pod(&pod.key(), |pod| {
                pod.phase = PodPhase::Succeeded;
                pod.ready = false;
            });
        }
    }
    // The controller of the workload must count its pods again.
    wake_owner(world, workload);
}

/// Deletes one pod when all pods are Ready.
fn roll(world: &mut WorldState, workload: &str, pods: &[Arc<Pod>]) {
    let whole = pods.iter().filter(|pod| lives(pod) && pod.ready).count() >= world.replicas(workload);
    if !whole {
        return;
    }
    let is_requested = |pod: &&Arc<Pod>| {
        world.operators.get(workload).is_some_and(|operator| operator.requested.contains(&pod.uid))
    };
    let Some(next) = pods.iter().find(is_requested).cloned() else { return };
    world.count_fault("operator rolls a pod");
    remove_pod(world, &next);
}

/// Updates or deletes the budget of the workload.
pub(super) fn write_budget_of(world: &mut WorldState, workload: &str, moves: MoveStrategy) {
    let Some((namespace, name)) = workload.split_once('/') else { return };
    let pods = world.pods_of(workload);
    let replicas = world.replicas(workload);
    let mut budget = BudgetSetup::max_unavailable(namespace, name, 1);
    let mut at_least = |pods: usize| {
        budget.max_unavailable = None;
        budget.min_available = Some(Amount::Int(i32::try_from(pods).unwrap_or(i32::MAX)));
    };
    match moves {
        MoveStrategy::Role => {
            at_least(1);
            budget.name = role(name);
            budget.apps = vec![role(name)];
        }
        MoveStrategy::Migrates => {
            let moving = pods.iter().filter(|pod| lives(pod) && is_migrated(world, workload, pod)).count();
            at_least(replicas + moving);
        }
        MoveStrategy::OneByOne => at_least(replicas),
        MoveStrategy::WhenAsked => return,
        MoveStrategy::ByHost => return protect_other_hosts(world, workload, &budget),
        MoveStrategy::AfterVolumes => {
            at_least(replicas);
            if pods.iter().any(|pod| lives(pod) && is_cordoned(world, pod) && !has_volumes(world, pod)) {
                let key = BudgetKey { namespace: namespace.into(), name: name.into() };
                return world.store.delete_budget(&key);
            }
        }
        MoveStrategy::WhenWhole => {
            let whole = pods.iter().filter(|pod| lives(pod) && pod.ready).count() >= replicas;
            budget.max_unavailable = Some(Amount::Int(i32::from(whole)));
        }
    }
    let key = BudgetKey { namespace: budget.namespace.as_str().into(), name: budget.name.as_str().into() };
    let same = world.store.cluster().budget(&key).is_some_and(|known| {
        known.min_available == budget.min_available && known.max_unavailable == budget.max_unavailable
    });
    if !same {
        put_budget(world, &budget);
        let runs = world.reference_of(workload);
        let unowned = match moves {
            MoveStrategy::AfterVolumes => true,
            MoveStrategy::Role => runs.is_some_and(|owner| !owner.is_custom()),
            _ => false,
        };
        let owner = if unowned { None } else { custom_owner(world, workload) };
        own_budget(world, &key, owner);
    }
}

/// Replaces the usual budget with one for the pods of the other hosts when a pod finds no node, and back when all pods are Ready.
fn protect_other_hosts(world: &mut WorldState, workload: &str, usual: &BudgetSetup) {
    let pods = world.pods_of(workload);
    let usual_key =
        BudgetKey { namespace: usual.namespace.as_str().into(), name: usual.name.as_str().into() };
    let others_key = BudgetKey { name: format!("{}-other-hosts", usual.name).into(), ..usual_key.clone() };
    let Some(present) = world.store.cluster().budget(&usual_key).cloned() else {
        let ready = pods.iter().filter(|pod| lives(pod) && pod.ready).count();
        if pods.is_empty() || ready >= world.replicas(workload) {
            put_budget(world, usual);
            own_budget(world, &usual_key, custom_owner(world, workload));
            world.store.delete_budget(&others_key);
        }
        return;
    };
    let Some(host) = pods.iter().find(|pod| pod.finds_no_node()).and_then(|pod| pod.labels.get("host"))
    else {
        return;
    };
    let mut others = Pdb::clone(&present);
    others.uid = world.store.new_uid(&others_key.name);
    others.name = others_key.name;
    others.max_unavailable = Some(Amount::Int(0));
    others.spec_since = Some(whole_second(world.now));
    let elsewhere = Requirement { key: "host".into(), operator: Operator::NotIn, values: vec![host.clone()] };
    others.selector.get_or_insert_default().requirements.push(elsewhere);
    world.count_fault("operator replaces its budget");
    world.store.put_budget(others);
    world.store.delete_budget(&usual_key);
}

/// Returns the custom resource that the operator manages.
fn custom_owner(world: &WorldState, workload: &str) -> Option<Arc<OwnerRef>> {
    let known = world.reference_of(workload)?;
    if known.is_custom() {
        return Some(known);
    }
    let owner = OwnerRef { api_version: "example.com/v1".into(), kind: "Pool".into(), ..(*known).clone() };
    Some(Arc::new(OwnerRef { uid: format!("{}-pool", owner.uid).into(), ..owner }))
}

/// Returns the refusal of the operator's webhook, if it denies the eviction. The operator moves the pod from then
/// on.
pub(super) fn operator_denies(world: &mut WorldState, eviction: &Evict) -> Option<Refused> {
    let workload = world.pods.get(&eviction.uid)?.owner.clone()?;
    let OperatorSetup { moves, takes } = world.operator_of(&workload)?;
    let has_webhook = matches!(moves, MoveStrategy::Migrates | MoveStrategy::OneByOne);
    let is_asked = moves == MoveStrategy::WhenAsked && eviction.signals_operator;
    let reacts = (has_webhook || is_asked) && takes != Delay::Never;
    if !reacts || !world.store.pod_of(&eviction.pod, &eviction.uid).is_some_and(|pod| lives(pod)) {
        return None;
    }
    world.operators.get_mut(&workload)?.requested.insert(eviction.uid.clone());
    if is_asked {
        // Nothing shows whether the operator of a real cluster has a webhook, so the budget answers.
        wake_operator(world, &workload);
        return None;
    }
    world.record(TraceEvent::OperatorReacted { pod: eviction.uid.clone() });
    if moves == MoveStrategy::Migrates {
        // The budget protects both pods during the migration.
        write_budget_of(world, &workload, moves);
        wake_owner(world, &workload);
    }
    wake_operator(world, &workload);
    let message =
        "admission webhook \"operator.example.com\" denied the request: its operator moves this pod";
    Some(refused(429, "TooManyRequests", message))
}

/// Whether other pods with volumes run on the pod's node.
fn has_volumes(world: &WorldState, pod: &Pod) -> bool {
    let Some(node) = &pod.node else { return false };
    world
        .store
        .cluster()
        .pods_on(node)
        .any(|other| other.uid != pod.uid && !other.finished() && !other.claims.is_empty())
}
