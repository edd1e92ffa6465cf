//! Owners whose pods a plan moves to other nodes by evicting them.
//!
//! The status lists an owner before its first pod is evicted, and until as many of its pods are available as were Ready before. So a crash after
//! an eviction loses nothing, and an eviction needs no status write of its own.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_explain::budget::{self, DesiredReplicas, Moved, desired_replicas};
use drainplan_model::api::{DrainPlan, DrainPlanSpec, MovedOwner, after};
use drainplan_model::cluster::{Cluster, Node, OwnerRef, Pod, Text};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::plan::PlanDraft;

/// How many bytes of a status the owners may take before no more nodes are started: about a thousand owners.
///
/// The list of owners is never shortened, and the names of 5,000 nodes need space too.
const MAX_BYTES: usize = 192 * 1024;

/// The bytes of an entry without its texts.
const ENTRY: usize = 160;

/// The typical length of the texts of an entry.
const TYPICAL_TEXTS: usize = 120;

/// The length of the longest possible entry.
const LONGEST_ENTRY: usize = 1200;

/// Returns about how many bytes an entry has as JSON.
pub fn size(owner: &MovedOwner) -> usize {
    let texts = [&owner.namespace, &owner.api_version, &owner.kind, &owner.name, &owner.uid];
    ENTRY + texts.into_iter().chain(&owner.budget).chain(&owner.role_label).map(String::len).sum::<usize>()
}

/// Returns the owners that all plans have listed, as the budget arithmetic needs them.
pub fn of_all(plans: &[&Arc<DrainPlan>]) -> impl Iterator<Item = Moved> {
    let all = plans.iter().filter_map(|plan| plan.status.as_ref()).flat_map(|status| &status.moved);
    all.map(|owner| Moved {
        namespace: owner.namespace.as_str().into(),
        owner: reference(owner),
        budget: owner.budget.as_deref().map(Text::from),
        expected: owner.budget_expected,
    })
}

/// Returns the owners in the order of the status.
pub fn sorted(moved: &BTreeMap<Text, Arc<MovedOwner>>) -> Vec<Arc<MovedOwner>> {
    let mut sorted: Vec<Arc<MovedOwner>> = moved.values().cloned().collect();
    sorted.sort_by(|a, b| {
        (&a.namespace, &a.kind, &a.name, &a.uid).cmp(&(&b.namespace, &b.kind, &b.name, &b.uid))
    });
    sorted
}

/// Returns the owner as its pods refer to it.
pub fn reference(owner: &MovedOwner) -> OwnerRef {
    OwnerRef {
        api_version: owner.api_version.as_str().into(),
        kind: owner.kind.as_str().into(),
        name: owner.name.as_str().into(),
        uid: owner.uid.as_str().into(),
    }
}

/// Returns how many pods of an owner are Ready and not terminating.
pub fn ready(cluster: &Cluster, uid: &str) -> i32 {
    cluster.count_pods_of(uid).ready
}

/// Returns the `minReadySeconds` of an owner.
pub fn min_ready(cluster: &Cluster, uid: &str) -> SignedDuration {
    SignedDuration::from_secs(cluster.min_ready_seconds(uid).into())
}

/// Returns when the Ready pods of an owner become available, for those that are not yet.
pub fn becoming_available(ctx: &Context<'_>, uid: &str) -> impl Iterator<Item = Timestamp> {
    let wait = min_ready(ctx.cluster, uid);
    let now = ctx.now;
    let pods = (!wait.is_zero()).then(|| ctx.cluster.pods_of(uid)).into_iter().flatten();
    let ready_since = pods.filter(|pod| pod.ready && !pod.terminating()).map(|pod| pod.running.ready_since);
    let available =
        ready_since.filter_map(move |since| Timestamp::from_second(i64::from(since) + wait.as_secs()).ok());
    available.filter(move |at| *at > now)
}

/// Returns how many pods of an owner have been Ready for its `minReadySeconds`.
pub fn available(ctx: &Context<'_>, uid: &str) -> i32 {
    ready(ctx.cluster, uid) - i32::try_from(becoming_available(ctx, uid).count()).unwrap_or(0)
}

/// Whether a pod of an owner has been Ready for that time.
pub fn is_available(ctx: &Context<'_>, pod: &Pod, owner: &str) -> bool {
    let wait = i64::from(ctx.cluster.min_ready_seconds(owner));
    pod.ready && (wait == 0 || i64::from(pod.running.ready_since) + wait <= ctx.now.as_second())
}

/// Asks for a decision when the next replacement becomes available. No object changes then.
pub fn wake_when_available(draft: &PlanDraft<'_>, ctx: &Context<'_>) {
    ctx.wake(draft.state.moved.keys().flat_map(|uid| becoming_available(ctx, uid)).min().unwrap_or_default());
}

/// Whether the status already has all it needs for the eviction of a pod.
pub fn status_allows_eviction(draft: &PlanDraft<'_>, judged: &JudgedPod) -> bool {
    let owner = owner_to_list(&draft.plan.spec, judged);
    let is_listed = owner.is_none_or(|owner| is_written(draft, &owner.uid));
    is_listed && !draft.actions.pods_awaiting_status.contains(&judged.pod.uid)
}

/// Whether the written status lists an owner, with all the Ready pods that the plan has seen.
pub fn is_written(draft: &PlanDraft<'_>, owner: &str) -> bool {
    let seen = draft.state.moved.get(owner).map_or(0, |owner| owner.ready_before);
    draft.written.moved.get(owner).is_some_and(|written| written.ready_before >= seen)
}

/// Returns the owner of a pod, if the status must list it: the plan looks at its replacements, or a budget selects the pod.
pub fn owner_to_list<'j>(spec: &DrainPlanSpec, judged: &'j JudgedPod) -> Option<&'j OwnerRef> {
    let is_awaited = spec.awaits_replacements()
        || spec.awaits_capacity()
        || (!spec.nodes_return() && !spec.may_strand_pods())
        || spec.awaits_node_pods()
        || judged.judgement.has_budget;
    if is_awaited { judged.judgement.owner.as_ref() } else { None }
}

/// Returns the awaited owners whose scale is not watched, with their namespaces.
pub fn scales_to_read(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> Vec<(Text, OwnerRef)> {
    let unwatched =
        draft.state.moved.values().filter(|owner| budget::only_scale_tells(&owner.api_version, &owner.kind));
    let awaited = unwatched.filter(|owner| awaited_pods(ctx, owner).is_some());
    awaited.map(|owner| (Text::from(owner.namespace.as_str()), reference(owner))).collect()
}

/// Returns how many pods of an owner must be available, if fewer are: as many as before, or as its scale says now.
pub fn awaited_pods(ctx: &Context<'_>, owner: &MovedOwner) -> Option<i32> {
    let awaited = match desired(ctx.cluster, owner) {
        DesiredReplicas::None => {
            return is_expected(ctx, owner).then_some(owner.ready_before);
        }
        DesiredReplicas::Known(pods) => pods.min(owner.ready_before),
        DesiredReplicas::Unread => owner.ready_before,
    };
    let without_role = i32::try_from(without_role(ctx, owner).count()).unwrap_or(0);
    (available(ctx, &owner.uid) - without_role < awaited).then_some(awaited)
}

/// Returns the available pods of an owner that still wait for their role.
pub fn without_role<'c>(ctx: &'c Context<'_>, owner: &'c MovedOwner) -> impl Iterator<Item = &'c Arc<Pod>> {
    let pods = owner.role_label.iter().flat_map(|_| ctx.cluster.pods_of(&owner.uid));
    pods.filter(|pod| {
        !pod.terminating() && is_available(ctx, pod, &owner.uid) && awaits_role(ctx, owner, pod)
    })
}

/// Whether the operator has not given a Ready pod its role yet, and still has time for that.
pub fn awaits_role(ctx: &Context<'_>, owner: &MovedOwner, pod: &Pod) -> bool {
    if owner.role_label.as_ref().is_none_or(|label| pod.labels.get(label).is_some()) {
        return false;
    }
    let moving = ctx.plans.iter().filter(|known| known.state.moved.contains_key(owner.uid.as_str()));
    let patience = moving.map(|known| known.plan.spec.operator_timeout().value()).max().unwrap_or_default();
    let ready_since = Timestamp::from_second(pod.running.ready_since.into()).unwrap_or_default();
    ctx.waits_until(after(ready_since, patience))
}

pub fn desired(cluster: &Cluster, owner: &MovedOwner) -> DesiredReplicas {
    desired_replicas(cluster, &owner.api_version, &owner.kind, &owner.uid)
}

/// Returns how many bytes of the status the owners take.
pub fn used_bytes(draft: &PlanDraft<'_>) -> usize {
    draft.state.moved.values().map(|owner| size(owner)).sum()
}

/// Whether the owners of the pods of a node fit into the status.
///
/// The first node always fits, once the replacements for the nodes before it are Ready.
pub fn fit(draft: &PlanDraft<'_>, node: &Node, used: usize, is_first: bool) -> bool {
    let pods = draft.pods.get(&node.name).map_or(0, |pods| pods.pods.len());
    if (draft.state.moved.len() + pods) * LONGEST_ENTRY <= MAX_BYTES
        || used + pods * (ENTRY + TYPICAL_TEXTS) <= MAX_BYTES
    {
        return true;
    }
    let new = || {
        let pods = draft.pods.get(&node.name)?;
        let owners = pods.pods.iter().filter_map(|judged| judged.judgement.owner.as_ref());
        let owners: HashSet<&Text> = owners.map(|owner| &owner.uid).collect();
        let new = owners.iter().filter(|owner| !draft.state.moved.contains_key(**owner)).count();
        Some(new * (ENTRY + TYPICAL_TEXTS))
    };
    used <= MAX_BYTES && (is_first || used + new().unwrap_or(0) <= MAX_BYTES)
}

/// How long other owners than a StatefulSet with a controller are awaited. Most of them are deleted for good.
const SHORT_WAIT: SignedDuration = SignedDuration::from_secs(30);

/// Whether an owner is gone, and another one with its name may still come.
pub fn is_expected(ctx: &Context<'_>, owner: &MovedOwner) -> bool {
    let wait = if owner.controlled { ctx.settings.thresholds.starting } else { SHORT_WAIT };
    owner.ready_before > 0
        && owner.gone_since.as_ref().is_some_and(|since| ctx.waits_until(after(since.0, wait)))
}
