//! Which nodes Karpenter does not take (`controllers/state/statenode.go`, `controllers/disruption/drift.go` and `staticdrift.go`).

use std::cell::LazyCell;
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::budget::scaled;
use drainplan_explain::scheduler::{Fit, Load, Misfit, Scene, is_local_to};
use drainplan_model::cluster::{
    Amount, Cluster, Node, Pdb, Pod, PodTerm, Resources, Spread, Unmodelled, ZONE,
};
use drainplan_planner::planner::{KarpenterHold, karpenter_holds};
use foldhash::HashMap;
use jiff::SignedDuration;

use super::case::Doubt;
use super::karpenter_state::{Hold, KarpenterState, PoolState, Stage, Unplaceable};
use super::state::WorldState;
use super::{karpenter_machines, karpenter_pools, node_images, scheduler};

const HOSTNAME: &str = "kubernetes.io/hostname";
/// A younger NodeClaim is taken to be initialized in time.
const INITIALIZES: SignedDuration = SignedDuration::from_mins(15);

/// Returns how long the drain of a node may take. Without its NodeClaim, the template of its pool tells.
pub(super) fn timeout(cluster: &Cluster, given: Option<Duration>, node: &Node) -> Option<Duration> {
    let period = match cluster.intermediaries().node_claims.get(&node.name) {
        Some(claim) => claim.termination_grace_period,
        None => karpenter_pools::pool_of(cluster, node).and_then(|pool| pool.termination_grace_period),
    };
    given.or(period.map(SignedDuration::unsigned_abs))
}

/// Returns the pods that need another node.
pub(super) fn moving_pods(cluster: &Cluster, node: &Node) -> Vec<Arc<Pod>> {
    cluster
        .pods_on(&node.name)
        .filter(|pod| !pod.stays() && !pod.finished() && !pod.terminating())
        .cloned()
        .collect()
}

/// Returns those for which Karpenter seeks a place. It leaves out the pods that it can never evict (`disruption/helpers.go`).
pub(super) fn planned_pods(world: &WorldState, node: &Node) -> Vec<Arc<Pod>> {
    let cluster = world.store.cluster();
    let is_all = |amount: &Amount| matches!(amount, Amount::Text(share) if **share == *"100%");
    let is_shut = |budget: &Arc<Pdb>| {
        budget.max_unavailable.as_ref().is_some_and(|most| scaled(most, 1) == Ok(0))
            || budget.min_available.as_ref().is_some_and(is_all)
    };
    let mut pods = moving_pods(cluster, node);
    pods.retain(|pod| {
        pod.kept_from_karpenter_until(world.now).is_none() && !cluster.budgets_of(pod).any(is_shut)
    });
    pods
}

/// Returns what holds a node itself or its pods. With a `terminationGracePeriod`, neither budgets nor the annotations of pods do.
pub(super) fn of_node<'w>(
    world: &'w WorldState,
    model: &'w KarpenterState,
    node: &'w Node,
) -> impl Iterator<Item = Hold> + use<'w> {
    let cluster = world.store.cluster();
    let has_timeout = timeout(cluster, model.drift.timeout, node).is_some();
    let held = karpenter_holds(cluster, node, has_timeout, world.now).map(|hold| match hold {
        KarpenterHold::Node => Hold::Node,
        KarpenterHold::Pod(pod, _) => Hold::Pod(Arc::clone(pod)),
        KarpenterHold::Budget(pod) => Hold::Budget(Arc::clone(pod)),
    });
    // The pods are only placed if nothing else holds the node.
    let pool = model.pools.get(&karpenter_pools::name_of(node));
    let unplaceable =
        std::iter::once_with(move || pool.map(|pool| unplaceable(world, pool, node))).flatten().flatten();
    let claims = &cluster.intermediaries().node_claims;
    let is_uninitialized = match claims.get(&node.name) {
        Some(claim) => {
            claim.uninitialized_since.is_some_and(|since| world.now.duration_since(since) > INITIALIZES)
        }
        None => {
            !claims.is_empty()
                && karpenter_pools::pool_of(cluster, node).is_some()
                && node.created.is_none_or(|at| world.now.duration_since(at) > INITIALIZES)
        }
    };
    is_uninitialized.then_some(Hold::Uninitialized).into_iter().chain(held).chain(unplaceable)
}

/// Returns the pods that fit neither a present node nor a new one. A static pool replaces a node without asking that.
fn unplaceable(world: &WorldState, pool: &PoolState, node: &Node) -> Vec<Hold> {
    let cluster = world.store.cluster();
    if karpenter_pools::pool_of(cluster, node).is_some_and(|pool| pool.is_static) {
        return Vec::new();
    }
    let new = karpenter_machines::successor(cluster, node, &"(new node)".into());
    let in_zones = LazyCell::new(|| karpenter_machines::in_each_zone(pool, &new));
    let daemons = Load::of(node_images::staying_pods(cluster, node, &new).iter().map(AsRef::as_ref));
    let why_no_new_node = |pod: &Pod| {
        let placement = pod.placement.as_ref();
        if placement.is_some_and(|placement| placement.unmodelled == Some(Unmodelled::ResourceClaims)) {
            return Some(Unplaceable::ResourceClaims);
        }
        if finds_no_machine(world, pod, (node, &daemons), &new) {
            return Some(Unplaceable::Size);
        }
        let why = misfit(cluster, pod, node, &new)?;
        if in_zones.iter().all(|new| misfit(cluster, pod, node, new).is_some()) { Some(why) } else { None }
    };
    let held = planned_pods(world, node).into_iter().filter_map(|pod| {
        let spread = spread_over(&pod, || &in_zones);
        let seen = spread.as_ref().unwrap_or(&pod);
        let why = why_no_new_node(seen)?;
        let has_room = || scheduler::roomy_node(world, seen, &node.name).is_some();
        (why == Unplaceable::ResourceClaims || !has_room()).then(|| Hold::Unplaceable(Arc::clone(&pod), why))
    });
    held.collect()
}

/// Whether the NodePool of a new node allows no machine for a pod. `daemons` are the pods that each of its nodes gets.
fn finds_no_machine(world: &WorldState, pod: &Pod, (old, daemons): (&Node, &Load), new: &Node) -> bool {
    let Some((pool, placement)) =
        karpenter_pools::pool_of(world.store.cluster(), new).zip(pod.placement.as_ref())
    else {
        return false;
    };
    let requests = &placement.requests;
    let cpu = i128::from(requests.amount("cpu")) - daemons.left(&Resources::default(), "cpu");
    if pool.most_cpus.is_some_and(|most| cpu > i128::from(most) * 1000) {
        return true;
    }
    let is_of_type = |key: &str| key.contains("/instance-") || key.contains("/sku-");
    let has_changed = |is_meant: &dyn Fn(&str) -> bool| {
        pool.requirements.iter().any(|wanted| {
            is_meant(&wanted.key) && old.labels.get(&wanted.key).is_some() && !wanted.matches(&old.labels)
        })
    };
    // No name shows what a type has, so another one may be half as large, and have no devices.
    let may_not_fit = if has_changed(&is_of_type) {
        let selectors = placement.terms.iter().map(|term| &term.labels).chain([&placement.labels]);
        requests.iter().any(|(name, amount)| name.contains('/') || amount > old.allocatable.amount(name) / 2)
            || selectors
                .flat_map(|it| &it.requirements)
                .any(|wish| is_of_type(&wish.key) && new.labels.get(&wish.key) == old.labels.get(&wish.key))
    } else {
        pool.limits_size() && !daemons.leaves_room(&old.allocatable, requests)
    };
    let may_lose_zone = !pod.claims.is_empty() && has_changed(&|key| key.ends_with("/zone-id"));
    (may_not_fit || may_lose_zone) && world.assumes(Doubt::NewNodes)
}

/// Returns a pod with a spread over zones as Karpenter sees it: the zones of the pool count too, also those without a node.
fn spread_over<'z>(pod: &Pod, in_zones: impl FnOnce() -> &'z Vec<Node>) -> Option<Pod> {
    let is_by_zone = |spread: &Spread| *spread.topology_key == *ZONE;
    let mut placement = pod.placement.as_deref().filter(|of| of.spread.iter().any(is_by_zone))?.clone();
    let zones = in_zones().iter().filter(|node| placement.selects(node)).count();
    for spread in placement.spread.iter_mut().filter(|spread| is_by_zone(spread)) {
        spread.min_domains = spread.min_domains.max(zones);
    }
    Some(Pod { placement: Some(Arc::new(placement)), ..pod.clone() })
}

/// Karpenter ignores the host name in the affinity of a `local` or `hostPath` volume (`scheduling/volumetopology.go`).
fn misfit(cluster: &Cluster, pod: &Pod, old: &Node, new: &Node) -> Option<Unplaceable> {
    let volumes = pod.lasting_claims().filter_map(|claim| cluster.volumes.of_claim(&claim));
    let mut bound =
        volumes.filter(|volume| !volume.is_local && !volume.is_host_path && !volume.nodes.is_empty());
    if let Some(volume) = bound.find(|volume| !volume.nodes.iter().any(|term| term.matches(new))) {
        return Some(if is_local_to(volume, old) { Unplaceable::Tied } else { Unplaceable::Topology });
    }
    let placement = pod.placement.as_ref()?;
    if !placement.admits(new) {
        let is_tied = !placement.selects(&old.new_like(&new.name));
        return Some(if is_tied { Unplaceable::Tied } else { Unplaceable::Selector });
    }
    let beside = |term: &PodTerm| {
        let near = cluster
            .pods_on(&old.name)
            .filter(|other| *term.topology_key == *HOSTNAME && term.pods.matches(&other.labels));
        near.map(|other| other.stays()).reduce(|all, stays| all && stays)
    };
    // Karpenter plans one machine for the pods that must run beside each other.
    if let Some(all_stay) = placement.near.iter().filter_map(beside).max() {
        return all_stay.then_some(Unplaceable::DaemonSet);
    }
    let has_rules = !placement.spread.is_empty()
        || !placement.near.is_empty()
        || placement.apart.iter().any(|term| *term.topology_key != *HOSTNAME);
    let moves = HashMap::default();
    let breaks_rules = || {
        let misfit =
            Fit::new(Scene { cluster, moves: &moves, drained: None }, pod).misfit(new, &Load::default());
        matches!(misfit, Some(Misfit::Spread | Misfit::Affinity))
    };
    (has_rules && breaks_rules()).then_some(Unplaceable::Topology)
}

/// Returns what of its pool forbids a machine in the place of this node.
///
/// A static pool needs room for one more node. Any other pool counts the old node as gone, and only must not be beyond its limits.
pub(super) fn of_limits(cluster: &Cluster, model: &KarpenterState, node: &Node) -> Option<Hold> {
    let pool = karpenter_pools::pool_of(cluster, node)?;
    if karpenter_pools::name_of(&karpenter_machines::successor(cluster, node, &node.name))
        != karpenter_pools::name_of(node)
    {
        return None;
    }
    if pool.is_unready {
        return Some(Hold::UnreadyPool);
    }
    let same_pool =
        |(other, _): &&(Arc<Node>, Stage)| karpenter_pools::name_of(other) == karpenter_pools::name_of(node);
    let more = if pool.is_static { model.commands.iter().filter(same_pool).count() + 1 } else { 0 };
    karpenter_pools::exceeded_limit(cluster, Some(model), node, more).map(Hold::Limit)
}
