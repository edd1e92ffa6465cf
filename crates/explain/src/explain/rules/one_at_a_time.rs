//! Pods that no budget selects, when the plan evicts those of one owner one by one.

use drainplan_model::api::{Outlook, Remedy, after, compose};
use drainplan_model::cluster::{Cluster, OwnerRef, Pod};
use jiff::{SignedDuration, Timestamp};

use super::case::Case;
use super::last_ready_pod;
use crate::budget::Cause;
use crate::explain::facts::owners;
use crate::explain::judgement::{Explanation, Treatment};
use crate::explain::messages;
use crate::scheduler::may_get_new_node;

/// Another pod of the owner is missing. It still has time to be replaced, or this pod is the last one that works.
pub fn awaiting_replacement(case: &Case<'_, '_>) -> Option<Explanation> {
    let wait = case.policy.one_at_a_time()?;
    if case.treatment != Treatment::Evict
        || case.verdict.cause != Cause::NoBudget
        || case.snapshot.memory.evictions.is_in_flight(&case.pod.uid)
    {
        return None;
    }
    let awaited = awaited(case, wait.value());
    if let Some(kept) = last_ready_pod::explain(case, awaited.is_some()) {
        return Some(kept);
    }
    let Awaited { owner, until, pod } = awaited?;
    let awaited = match pod {
        Some(pod) if pod.terminating() || case.snapshot.memory.evictions.is_in_flight(&pod.uid) => {
            format!("the replacement of {}", messages::pod(pod))
        }
        Some(pod) => format!("{} to be Ready", messages::pod(pod)),
        None => "a missing pod".to_owned(),
    };
    let owner = owners::top_name(case.snapshot.cluster, owner);
    Some(Explanation {
        outlook: Outlook::WillClear,
        message: compose!(
            "No PDB selects this pod, so the plan evicts the pods of {owner} one at a time (spec.pods.unbudgeted). The next \
             eviction waits for {awaited}, at most until {} (spec.pods.unbudgetedWait: {wait}).",
            until
        ),
        remedy: Remedy::wait(format!(
            "nothing to change: wait for the replacement; to evict more pods at once, write a PDB for the pods of {owner}"
        )),
    })
}

/// The pod whose replacement is awaited for longest.
struct Awaited<'c> {
    owner: &'c OwnerRef,
    until: Timestamp,
    /// `None` when the pod is gone and no new one exists yet.
    pod: Option<&'c Pod>,
}

fn awaited<'c>(case: &'c Case<'_, '_>, wait: SignedDuration) -> Option<Awaited<'c>> {
    let cluster = case.snapshot.cluster;
    let pod = case.pod;
    let evictions = &case.snapshot.memory.evictions;
    let owner = pod.owner.as_deref()?;
    let overdue_at = |at: Timestamp| after(at, wait);
    let mut latest: Option<Awaited<'c>> = None;
    let mut consider = |until: Timestamp, pod: Option<&'c Pod>| {
        if latest.as_ref().is_none_or(|known| known.until < until) {
            latest = Some(Awaited { owner, until, pod });
        }
    };
    let mut alive = 0_usize;
    let siblings = cluster.pods_of(&owner.uid).filter(|other| {
        other.owner.as_ref().is_some_and(|of| of.uid == owner.uid)
            && other.namespace == pod.namespace
            && !other.finished_by_itself()
    });
    for sibling in siblings {
        if let Some(deletion) = sibling.deletion {
            consider(overdue_at(deletion.requested_at()), Some(sibling));
            continue;
        }
        alive += 1;
        if sibling.uid == pod.uid {
            continue;
        }
        if sibling.finds_no_node() && !may_get_new_node(cluster, sibling) {
            // No wait gives it a node.
            continue;
        }
        if evictions.is_in_flight(&sibling.uid) {
            consider(overdue_at(case.snapshot.clock.now()), Some(sibling));
        } else if !sibling.ready {
            consider(overdue_at(sibling.created.unwrap_or(Timestamp::MIN)), Some(sibling));
        }
    }
    let wants = cluster.workload(&owner.uid).and_then(|workload| usize::try_from(workload.replicas).ok());
    if wants.is_some_and(|wants| alive < wants)
        && let Some(moved) = evictions.owner_last_evicted(&owner.uid)
    {
        consider(overdue_at(moved), None);
    }
    latest.filter(|awaited| !case.snapshot.clock.has_come(awaited.until))
}

/// Whether the owner of a pod has all its pods, and each has a node.
pub fn has_all_pods(cluster: &Cluster, pod: &Pod) -> bool {
    let has_unbound = cluster.workload_of(pod).is_some_and(|top| cluster.count_pods_of(&top.uid).unbound > 0);
    !has_unbound && !cluster.owner_lacks_pods(pod)
}
