//! The pod of the controller itself. It leaves its node last, and another replica evicts it.
//!
//! A controller that evicts itself loses what it has not written yet, and its plans wait for a successor. So it hands over its
//! lease to a replica that is Ready. It waits for a replica that is starting. If a new pod would find no node, the pod stays:
//! otherwise nobody would be there to uncordon the nodes.

use std::sync::Arc;

use drainplan_model::api::{DrainPlanSpec, Outlook};
use drainplan_model::cluster::{Cluster, Node, Pod, PodKey, Text};
use foldhash::HashSet;
use jiff::Timestamp;

use crate::planner::context::Context;
use crate::planner::decision::request::Request;
use crate::planner::stored::keepers;

/// Whether a pod is the one that the controller runs in.
pub fn is_own(own: Option<&PodKey>, pod: &Pod) -> bool {
    own.is_some_and(|own| own.namespace == pod.namespace && own.name == pod.name)
}

/// Whether a pod is one of the controller. A forecast does not know the own pod, and goes by the labels of the manifests.
pub fn is_replica(ctx: &Context<'_>, pod: &Pod) -> bool {
    let has = |key: &str, value: &str| pod.labels.get(key).is_some_and(|found| &**found == value);
    let own = ctx.settings.own_pod.as_ref();
    // Any tenant can write the labels.
    if own.is_some_and(|own| own.namespace != pod.namespace) {
        return false;
    }
    let is_beside = |own: &Arc<Pod>| {
        own.uid == pod.uid
            || (pod.owner.is_some() && workload(ctx.cluster, pod) == workload(ctx.cluster, own))
    };
    (has("app.kubernetes.io/name", "drainplan") && has("app.kubernetes.io/component", "controller"))
        || own.and_then(|own| ctx.cluster.pod(own)).is_some_and(is_beside)
}

/// Whether a replica stays through the maintenance of its node, because no other node would take it. It then goes on with the plan.
pub fn stays(ctx: &Context<'_>, spec: &DrainPlanSpec, pod: &Pod) -> bool {
    let comes_back =
        spec.awaits_restart() || (spec.allows_control_plane_outage() && ctx.cluster.node_count() == 1);
    comes_back && is_replica(ctx, pod) && other_nodes(ctx.cluster, pod).next().is_none()
}

/// Returns the other nodes that a pod fits by its selectors and tolerations, cordoned or not.
fn other_nodes<'a>(cluster: &'a Cluster, pod: &'a Pod) -> impl Iterator<Item = &'a Arc<Node>> {
    let others = cluster.nodes().filter(|node| Some(&node.name) != pod.node.as_ref());
    others.filter(|node| pod.placement.as_ref().is_none_or(|placement| placement.admits(node)))
}

/// What to do with the own pod.
pub enum Action {
    /// Hand over the lease, so that another replica evicts the pod.
    HandOverLease(Request),
    /// Wait: another replica is being evicted in this decision.
    Wait,
    /// Evict the pod: no other replica can do it.
    Evict,
}

/// Returns what to do with the own pod. `leaving` has the uids of the pods that this decision evicts.
pub fn action(ctx: &Context<'_>, own: &Pod, leaving: &HashSet<Text>) -> Action {
    if ctx.memory.evictions.was_handed_over(&own.uid) {
        return Action::Evict;
    }
    if standby(ctx, own, leaving).is_some() {
        return Action::HandOverLease(Request::HandOverLease { pod: own.uid.clone() });
    }
    if replicas(ctx.cluster, own).any(|pod| leaving.contains(&pod.uid)) {
        Action::Wait
    } else {
        Action::Evict
    }
}

/// Returns a Ready replica on another node, if possible on a node that no plan holds.
fn standby<'a>(ctx: &Context<'a>, own: &Pod, leaving: &HashSet<Text>) -> Option<&'a Pod> {
    let stands_by = |pod: &&Pod| {
        let evicted = leaving.contains(&pod.uid) || ctx.memory.evictions.is_in_flight(&pod.uid);
        let stays = !pod.terminating() && !evicted;
        pod.ready && stays && pod.node.is_some() && pod.node != own.node
    };
    let is_held = |pod: &&Pod| pod.node.as_ref().is_some_and(|node| ctx.taken.holders.contains_key(node));
    replicas(ctx.cluster, own).filter(stands_by).min_by_key(is_held)
}

/// Returns replicas that are starting or being replaced, and how long to wait for each.
pub fn starting_replicas<'a>(ctx: &Context<'a>, own: &Pod) -> Vec<(&'a Pod, Timestamp)> {
    let handed_over = ctx.memory.evictions.was_handed_over(&own.uid);
    if handed_over || standby(ctx, own, &HashSet::default()).is_some() {
        return Vec::new();
    }
    let until = |pod: &Pod| match pod.deletion {
        Some(deletion) => Some(deletion.at),
        None if ctx.memory.evictions.is_in_flight(&pod.uid) => Some(Timestamp::MAX),
        None => pod.created?.saturating_add(ctx.settings.new_pod_delay).ok(),
    };
    let starting = replicas(ctx.cluster, own).filter_map(|pod| Some((pod, until(pod)?)));
    starting.filter(|(_, until)| *until > ctx.now).collect()
}

/// Whether no controller would run after the eviction of the pod: no replica is Ready, and a new pod finds no node.
///
/// The outlook is `MayClear` if plans hold nodes that the pod could use later.
pub fn is_indispensable(ctx: &Context<'_>, own: &Pod) -> Option<Outlook> {
    // A replica that did not take over the lease once would not do it the next time.
    let tried = ctx.memory.evictions.was_handed_over(&own.uid);
    if !tried && standby(ctx, own, &HashSet::default()).is_some() {
        return None;
    }

    let mut outlook = Some(Outlook::NeverClears);
    for node in other_nodes(ctx.cluster, own).filter(|node| &*node.ready == "True") {
        let held = ctx.taken.holders.contains_key(&node.name);
        if held && !keepers::exist(node) {
            outlook = Some(Outlook::MayClear);
        } else if !held && !node.unschedulable {
            return None;
        }
    }
    outlook
}

/// Returns the other replicas of the controller, by name.
fn replicas<'a>(cluster: &'a Cluster, own: &Pod) -> impl Iterator<Item = &'a Pod> {
    let workload = workload(cluster, own);
    let uid = own.uid.clone();
    let siblings = cluster.pods_in(&own.namespace).map(|pod| &**pod);
    siblings.filter(move |pod| {
        let other = self::workload(cluster, pod);
        pod.uid != uid && !pod.finished() && other.is_some() && other == workload
    })
}

/// Returns the uid of the Deployment behind a pod. The ReplicaSet changes with each rollout.
fn workload(cluster: &Cluster, pod: &Pod) -> Option<Text> {
    let owner = pod.owner.as_ref()?;
    let above = cluster.workload(&owner.uid).and_then(|workload| workload.owner.as_ref());
    Some(above.unwrap_or(owner).uid.clone())
}
