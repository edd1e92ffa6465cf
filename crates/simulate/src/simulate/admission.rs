//! Quotas, webhooks and claims of a copied cluster, which can keep the replacement of a pod from running.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use drainplan_explain::scheduler::{is_local_to, is_predictable, unmodelled};
use drainplan_model::cluster::{ClosedWebhook, Cluster, Node, Pod, PodKey, Quota, Text, Unmodelled};

use super::case::Doubt;
use super::components::{Admissions, Refusal};
use super::state::{Event, WorldState};

/// The longest pause of a controller between two attempts (`workqueue.DefaultTypedControllerRateLimiter`).
const MAX_BACKOFF: Duration = Duration::from_secs(1000);

/// Finds the common disks, and the quotas that count pods. One with scopes that nothing uses counts none of the present pods.
pub(super) fn load(cluster: &Cluster) -> Admissions {
    let mut admissions = Admissions::default();
    for (index, quota) in quotas(cluster).iter().enumerate() {
        if !quota.has_scopes || quota.used.iter().any(|(_, amount)| amount > 0) {
            admissions.quotas.entry(quota.namespace.clone()).or_default().push(index);
            let pods = || cluster.pods_in(&quota.namespace).filter(|pod| !pod.finished()).count();
            admissions.pods_at_start.entry(quota.namespace.clone()).or_insert_with(pods);
        }
    }
    admissions.common_disks = cluster.nodes().flat_map(|node| common_disks(cluster, node)).collect();
    admissions
}

/// Returns the claims of the disks that only one node can use, and that several pods of this node do use.
fn common_disks(cluster: &Cluster, node: &Node) -> Vec<PodKey> {
    let is_disk = |claim: &PodKey| {
        cluster.volumes.of_claim(claim).is_some_and(|volume| {
            let is_attached =
                || cluster.volumes.attached_to(&node.name).any(|it| it.volume.as_ref() == Some(&volume.name));
            !volume.shared && !is_local_to(volume, node) && (!volume.nodes.is_empty() || is_attached())
        })
    };
    let running = cluster.pods_on(&node.name).filter(|pod| !pod.finished() && !pod.terminating());
    let mut used = BTreeSet::new();
    let claims = running.flat_map(|pod| pod.lasting_claims().collect::<BTreeSet<_>>());
    claims.filter(|claim| !used.insert(claim.clone()) && is_disk(claim)).collect()
}

fn quotas(cluster: &Cluster) -> &[Quota] {
    &cluster.intermediaries().admission.quotas
}

/// Decides whether a controller can create this pod, and counts it in the quotas.
pub(super) fn admits(world: &mut WorldState, owner: &str, pod: &Pod) -> bool {
    let Some(refusal) = refusal(world, owner, pod) else {
        count(world, pod, 1);
        if world.admissions.refused.remove(owner).is_some() {
            world.store.edit_workload(owner, |workload| workload.replica_failure = None);
        }
        return true;
    };
    let since = world.admissions.refused.get(owner).map_or(world.now, |(_, since)| *since);
    world.store.edit_workload(owner, |workload| {
        workload.replica_failure.get_or_insert_with(|| refusal.to_string().into());
    });
    world.admissions.refused.insert(owner.to_owned(), (refusal, since));
    false
}

fn refusal(world: &WorldState, owner: &str, pod: &Pod) -> Option<Refusal> {
    let cluster = world.store.cluster();
    if let Some(refusal) = world.owners.get(owner).and_then(|owner| owner.seen.refusal.as_ref())
        && (!refusal.is_doubtful() || world.assumes(Doubt::Admission))
    {
        return Some(refusal.clone());
    }
    if let Some(node) = pod.node.as_ref().filter(|node| cluster.node(node).is_none()) {
        return Some(Refusal::NoNode(node.clone()));
    }
    of_webhooks(world, |webhook| webhook.guards_creation(cluster, pod))
        .or_else(|| of_quotas(world, pod))
        .or_else(|| of_disks(world, pod))
}

/// A pod does not start while another one keeps its disk attached to a node that takes no new pods.
fn of_disks(world: &WorldState, pod: &Pod) -> Option<Refusal> {
    let cluster = world.store.cluster();
    let is_closed = |node: &Arc<Node>| node.unschedulable || node.has_removal_taint();
    let keeps = |other: &Arc<Pod>, claim: &PodKey| {
        !other.terminating()
            && !other.finished()
            && other.claims.contains(&claim.name)
            && other.node.as_ref().and_then(|name| cluster.node(name)).is_some_and(is_closed)
    };
    let mut common = pod.lasting_claims().filter(|claim| world.admissions.common_disks.contains(claim));
    let kept = common.find(|claim| cluster.pods_in(&pod.namespace).any(|other| keeps(other, claim)))?;
    Some(Refusal::Attached(kept))
}

/// Returns why the API server refuses the eviction of a pod before it asks a budget.
pub(super) fn of_eviction(world: &WorldState, pod: &Pod) -> Option<Refusal> {
    of_webhooks(world, |webhook| webhook.guards_eviction(world.store.cluster(), pod))
}

fn of_webhooks(world: &WorldState, guards: impl Fn(&ClosedWebhook) -> bool) -> Option<Refusal> {
    let cluster = world.store.cluster();
    let is_down = |webhook: &&ClosedWebhook| {
        // Files may lack the Service, which the verdict says.
        let servers = match &webhook.servers {
            Some(servers) => cluster.pods_matching(&webhook.service.namespace, servers),
            None if cluster.unread.absent_from_files.is_some() || cluster.unread.lacks("services") => {
                return false;
            }
            None => Vec::new(),
        };
        if servers.iter().any(|pod| pod.ready && !pod.terminating()) {
            return false;
        }
        // A request can still reach a server that is terminating.
        let is_open = webhook.has_conditions || servers.iter().any(|pod| pod.ready);
        !is_open || world.assumes(Doubt::Admission)
    };
    let webhooks = cluster.intermediaries().admission.webhooks.iter();
    let down = webhooks.filter(|webhook| guards(webhook)).find(is_down)?;
    Some(Refusal::Webhook(down.name.clone(), down.service.clone()))
}

fn of_quotas(world: &WorldState, pod: &Pod) -> Option<Refusal> {
    needs(world, pod).find_map(|(index, quota, entry, need)| {
        // A LimitRange may supply the amount.
        if pod.specified.lacks(entry) && !quota.has_scopes && world.assumes(Doubt::Admission) {
            return Some(Refusal::Unspecified(quota.name.clone(), entry.clone()));
        }
        let spent = world.admissions.spent.get(&(index, entry.clone())).copied().unwrap_or(0);
        let is_exceeded =
            need > 0 && i128::from(quota.used.amount(entry)) + spent + need > quota.hard.amount(entry).into();
        // Beyond its quota, a namespace cannot get all its pods back, and any controller may be the one that comes too late.
        let may_lose = need > 0 && quota.used.amount(entry) > quota.hard.amount(entry);
        ((is_exceeded && !quota.has_scopes) || ((is_exceeded || may_lose) && world.assumes(Doubt::Admission)))
            .then(|| Refusal::Quota(quota.namespace.clone(), quota.name.clone(), entry.clone()))
    })
}

/// Returns what a pod takes of each entry of the quotas in its namespace. Its limits are not read, so it takes an equal share of them.
fn needs<'w>(
    world: &'w WorldState,
    pod: &'w Pod,
) -> impl Iterator<Item = (usize, &'w Quota, &'w Text, i128)> {
    let indexes = world.admissions.quotas.get(&pod.namespace).into_iter().flatten();
    let of_namespace = indexes.filter_map(|index| Some((*index, quotas(world.store.cluster()).get(*index)?)));
    of_namespace.flat_map(move |(index, quota)| {
        quota.hard.iter().map(move |(entry, _)| {
            let need = Quota::need(entry, pod).unwrap_or_else(|| {
                let pods = world.admissions.pods_at_start.get(&pod.namespace).copied().unwrap_or(0);
                quota.used.amount(entry) / i64::try_from(pods.max(1)).unwrap_or(i64::MAX)
            });
            (index, quota, entry, i128::from(need))
        })
    })
}

fn count(world: &mut WorldState, pod: &Pod, sign: i128) {
    let needs: Vec<_> =
        needs(world, pod).map(|(index, _, entry, need)| ((index, entry.clone()), need)).collect();
    for (entry, need) in needs {
        *world.admissions.spent.entry(entry).or_default() += sign * need;
    }
}

/// Frees the quota of a pod that is gone, and lets those controllers try again that this change may help.
pub(super) fn pod_changed(world: &mut WorldState, pod: &Pod, is_gone: bool) {
    if is_gone && !pod.finished_by_itself() {
        count(world, pod, -1);
    }
    retry(world, |refusal| match refusal {
        Refusal::Quota(namespace, ..) | Refusal::Attached(PodKey { namespace, .. }) => {
            is_gone && *namespace == pod.namespace
        }
        Refusal::Webhook(_, service) => pod.ready && !pod.terminating() && service.namespace == pod.namespace,
        _ => false,
    });
}

/// Lets those controllers try again whose template names this node.
pub(super) fn node_changed(world: &mut WorldState, name: &Text) {
    retry(world, |refusal| matches!(refusal, Refusal::NoNode(node) if node == name));
}

/// A controller doubles its pause after each failure, so its next attempt can be as far away as its first one. One that has
/// waited from the start takes the place of an evicted pod, except in the best case.
fn retry(world: &mut WorldState, is_helped: impl Fn(&Refusal) -> bool) {
    let helped = world.admissions.refused.iter().filter(|(_, (refusal, _))| is_helped(refusal));
    let helped: Vec<_> = helped.map(|(owner, (_, since))| (owner.clone(), *since)).collect();
    for (owner, since) in helped {
        let backoff = world.now.duration_since(since).unsigned_abs().min(MAX_BACKOFF);
        let is_rival = world.owners.get(&owner).is_some_and(|owner| owner.seen.awaits_quota);
        let is_late = if is_rival { world.case.is_best } else { world.assumes(Doubt::SlowStart) };
        let wait = if is_late { backoff.max(Duration::from_secs(1)) } else { Duration::ZERO };
        world.after(wait, Event::Owner(owner));
    }
}

/// Whether a new pod stays Pending, whatever nodes there are.
pub(super) fn is_unplaceable(world: &WorldState, pod: &Pod) -> bool {
    let cluster = world.store.cluster();
    let deleted = &cluster.intermediaries().admission.deleted_claims;
    let owner = pod.owner.as_ref().and_then(|owner| world.owners.get(&*owner.uid));
    // A StatefulSet creates an empty claim in the place of one from its templates, at least in recent versions.
    let is_lost = |claim: &str| !claim.ends_with(&*pod.name) || world.assumes(Doubt::Admission);
    let is_unknown = || {
        unmodelled(cluster, pod)
            .is_some_and(|what| what != Unmodelled::UnknownVolume && !is_predictable(cluster, pod))
            || owner.is_some_and(|owner| owner.seen.has_stuck_pod)
    };
    world.admissions.stuck_pods.contains(&pod.uid)
        || pod.lasting_claims().any(|claim| deleted.contains(&claim) && is_lost(&claim.name))
        || (world.case.doubts.has(Doubt::Scheduling) && is_unknown() && world.assumes(Doubt::Scheduling))
}

/// Whether a node may be unable to attach the disks of a pod. Most machines of Azure take two for each CPU, and others many more.
pub(super) fn exceeds_disks(world: &WorldState, pod: &Pod, node: &Node) -> bool {
    let cluster = world.store.cluster();
    let disks = |pod: &Pod| {
        let volumes = pod.claim_keys().filter_map(|claim| cluster.volumes.of_claim(&claim));
        volumes.filter(|volume| volume.driver.as_deref() == Some("disk.csi.azure.com")).count()
    };
    let own = disks(pod);
    let most = || 2 * usize::try_from(node.allocatable.amount("cpu")).unwrap_or(0).div_ceil(1000).max(2);
    let attached = || {
        cluster.pods_on(&node.name).filter(|other| !other.finished()).map(|other| disks(other)).sum::<usize>()
    };
    own > 0 && own + attached() > most() && world.assumes(Doubt::Scheduling)
}
