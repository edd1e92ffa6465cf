//! Owners whose pods were evicted and that have fewer Ready pods than before.

use drainplan_model::api::{Message, compose};
use drainplan_model::cluster::{OwnerRef, Pod};

use super::facts::owners;
use super::facts::unready::{self, Unready};
use super::messages;
use super::snapshot::Snapshot;

/// Describes what an owner lacks: the numbers, and one pod that is not Ready, or why no pod is created.
pub fn describe(snapshot: &Snapshot<'_>, owner: &OwnerRef, wanted: i32) -> Message {
    let pods = snapshot.cluster.pods_of(&owner.uid).map(AsRef::as_ref);
    let (ready, mut missing): (Vec<&Pod>, Vec<&Pod>) =
        pods.filter(|pod| !pod.finished_by_itself()).partition(|pod| pod.ready && !pod.terminating());
    let min_ready = snapshot.cluster.min_ready_seconds(&owner.uid);
    if min_ready > 0 && i32::try_from(ready.len()).is_ok_and(|ready| ready >= wanted) {
        return compose!(
            "{} {} has {} of {wanted} pods Ready, and they are available after {min_ready} s (minReadySeconds)",
            owner.kind,
            owner.name,
            ready.len()
        );
    }
    // A pod without a node usually takes longest, a terminating one is soon gone.
    missing.sort_by_key(|pod| {
        (pod.terminating(), pod.unschedulable.is_none(), pod.node.is_some(), pod.name.clone())
    });
    let why = match missing.first() {
        Some(pod) => not_ready(snapshot, pod),
        None => match owners::failure(snapshot.cluster, owner) {
            Some(why) => format!("no replacement is created: {}", messages::quote(why)),
            None => "no replacement is created".to_owned(),
        }
        .into(),
    };
    compose!("{} {} has {} of {wanted} pods Ready: {}", owner.kind, owner.name, ready.len(), why)
}

fn not_ready(snapshot: &Snapshot<'_>, pod: &Pod) -> Message {
    let name = messages::pod(pod);
    match (&pod.unschedulable, &pod.node, pod.created) {
        _ if pod.terminating() => compose!("{name} is still terminating"),
        (Some(why), None, _) => {
            compose!("the scheduler finds no node for {name}: {}", messages::quote_scheduler(why))
        }
        (None, None, _) => compose!("{name} is Pending"),
        _ if unready::is_slow_to_create(snapshot, pod) => unready::with_problem(snapshot.cluster, pod),
        (_, Some(_), Some(created))
            if pod.just_starting(snapshot.clock.now()) && !snapshot.cluster.is_on_unready_node(pod) =>
        {
            compose!("{name} has been starting since {}", created)
        }
        _ => unready::with_problem(snapshot.cluster, pod),
    }
}

/// Whether time alone gives an owner this many Ready pods: the missing ones are starting.
pub fn are_starting(snapshot: &Snapshot<'_>, owner: &OwnerRef, wanted: i32) -> bool {
    let starts = |pod: &Pod| Unready::of(snapshot, pod) == Unready::Starting;
    let pods = snapshot.cluster.pods_of(&owner.uid);
    let coming = pods.filter(|pod| !pod.terminating() && !pod.finished() && (pod.ready || starts(pod)));
    i32::try_from(coming.count()).unwrap_or(i32::MAX) >= wanted
}
