//! Pods that come back to a node that is being drained.
//!
//! A pod on the node that was created after the node's start has come back. The status lists it before it is evicted, so that
//! a restart does not lose the count. After two pods of one owner, the owner's pods on this node are no longer evicted.
//!
//! The status also lists the owners of pods that tolerate the cordon. A StatefulSet creates the new pod only when the old one is
//! gone, so the node looks empty for a moment. It counts as empty only when the new pods are on other nodes. If that
//! other node is one that the plan has drained and keeps cordoned, it is no longer drained, and fails.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use drainplan_explain::explain::{Treatment, Wait};
use drainplan_model::api::{Message, NodePhase, Outlook, Reason, ReturnedPod, Then, after};
use drainplan_model::cluster::{Cluster, Node, Pod, Scale, Text};
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;
use crate::planner::pods::accepted_returns::{MAX_RETURNS, returns};
use crate::planner::pods::judge;
use crate::planner::stored::plan_state::NodeState;

/// How many pods that tolerate the cordon are listed for a node.
const MAX_TOLERATING: usize = 20;

/// How long after the start a pod may still be bound that does not tolerate the cordon.
const BINDING_DELAY: SignedDuration = SignedDuration::from_secs(10);

/// How long an empty node waits for pods that may come back.
const PATIENCE: SignedDuration = SignedDuration::from_secs(30);

/// Records the pods that the cordon does not keep away, on a node that starts now.
///
/// Times have whole seconds. So only this list tells a pod from the second of the start from one that has come back in that second.
pub fn begin(now: Timestamp, state: &mut NodeState, pods: &EvictablePods) {
    let is_new = |pod: &Pod| pod.created.is_some_and(|created| created.as_second() >= now.as_second());
    for pod in pods.pods.iter().map(|judged| &judged.pod).filter(|pod| pod.is_pinned() && is_new(pod)) {
        if let Some(owner) = &pod.owner {
            list_tolerating(state, pod, &owner.uid);
        }
    }
    for (pod, owner) in evicted(pods).filter(|(pod, _)| pod.tolerates_cordon()) {
        if is_new(pod) || !has_owner(&state.tolerating, owner) {
            list_tolerating(state, pod, owner);
        }
    }
}

/// Records pods that have come back, and holds those that would come back again.
///
/// Returns the uids of pods that wait for the next status.
pub fn update(
    ctx: &Context<'_>,
    since: Timestamp,
    state: &mut NodeState,
    pods: &mut EvictablePods,
) -> BTreeSet<Text> {
    let mut new = BTreeSet::new();
    if !pods.pods.is_empty() {
        state.empty_since = None;
    }
    for (pod, owner) in evicted(pods) {
        if pod.tolerates_cordon()
            && !has_owner(&state.tolerating, owner)
            && list_tolerating(state, pod, owner)
        {
            new.insert(pod.uid.clone());
        }
        let is_new_return = has_come_back(pod, since, state) && !has_pod(&state.returned, pod);
        if is_new_return && returns(state, owner) < MAX_RETURNS {
            state.returned.push(entry(pod, owner));
            new.insert(pod.uid.clone());
        }
    }
    if state.returned.is_empty() || ctx.mode.accepts_returned_pods {
        return new;
    }
    for judged in &mut pods.pods {
        let pod = &judged.pod;
        let judgement = &judged.judgement;
        let returns_again = pod.owner.as_ref().is_some_and(|owner| returns(state, &owner.uid) >= MAX_RETURNS);
        if returns_again
            && !pod.terminating()
            && judgement.wait.as_ref().is_none_or(is_weaker)
            && let Some(wait) = ctx.explainer.came_back(pod)
        {
            judged.set_wait(wait);
        }
    }
    new
}

/// Returns why an empty node is not drained yet: new pods of an owner may still be scheduled to it.
///
/// The wait ends at the node's deadline at the latest.
pub fn awaited(ctx: &Context<'_>, state: &mut NodeState, deadline: Timestamp) -> Option<Message> {
    let cluster = ctx.cluster;
    let mut owners = state.tolerating.iter().chain(&state.returned).map(|listed| listed.owner.as_str());
    let owner = owners.find(|owner| !has_all_pods_bound(cluster, owner) && !pins_its_pods(cluster, owner))?;
    let since = *state.empty_since.get_or_insert(ctx.now);
    let until = after(since, PATIENCE).min(deadline);
    ctx.waits_until(until).then(|| messages::may_return(name_of(cluster, owner).as_deref(), until))
}

/// A drained node that has a pod again.
pub struct Refilled {
    pub uid: String,
    pub message: String,
    pub pods: EvictablePods,
}

/// Returns the drained nodes to which the replacement of a pod of this node was scheduled.
pub fn refilled(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    from: &Text,
    state: &NodeState,
) -> BTreeMap<Text, Refilled> {
    let keeps_cordon = draft.plan.spec.then() == Some(Then::KeepCordoned);
    let tolerating = if keeps_cordon { &state.tolerating[..] } else { &[] };
    let owners: BTreeSet<&str> = tolerating.iter().map(|listed| listed.owner.as_str()).collect();
    let is_drained = |node: &&Arc<Node>| {
        node.unschedulable && draft.state.node(&node.name).is_some_and(|done| done.phase == NodePhase::Done)
    };
    let mut refilled = BTreeMap::new();
    for pod in owners.into_iter().flat_map(|owner| ctx.cluster.pods_of(owner)).filter(|pod| !pod.is_pinned())
    {
        let Some(node) = pod.node.as_ref().and_then(|name| ctx.cluster.node(name)).filter(is_drained) else {
            continue;
        };
        let pods = judge::pods_of(node, ctx, draft);
        if pods.find(&pod.uid).is_some() {
            let message = messages::refilled(pod, from);
            let pods = EvictablePods::counted(pods.numbers(ctx.memory));
            refilled.entry(node.name.clone()).or_insert(Refilled {
                uid: node.uid.to_string(),
                message,
                pods,
            });
        }
    }
    refilled
}

/// Whether an owner has only pods that belong on their nodes, also after a drain.
fn pins_its_pods(cluster: &Cluster, owner: &str) -> bool {
    let mut pods = cluster.pods_of(owner).peekable();
    pods.peek().is_some() && pods.all(|pod| pod.is_pinned())
}

/// Whether an owner is known to have all its pods on nodes.
fn has_all_pods_bound(cluster: &Cluster, owner: &str) -> bool {
    let wanted = match (cluster.workload(owner), cluster.job(owner), cluster.scale(owner)) {
        (Some(workload), ..) => workload.replicas,
        (_, Some(job), _) if job.finished => 0,
        (_, Some(job), _) => job.parallelism,
        (.., Some(Scale::Replicas { replicas, .. })) => *replicas,
        _ => return false,
    };
    let bound =
        cluster.pods_of(owner).filter(|pod| pod.node.is_some() && !pod.terminating() && !pod.finished());
    i32::try_from(bound.count()).unwrap_or(i32::MAX) >= wanted
}

/// `StatefulSet shop/db`, if the owner is watched.
fn name_of(cluster: &Cluster, owner: &str) -> Option<String> {
    let workload = cluster.workload(owner).map(|of| (of.kind.name(), &of.namespace, &of.name));
    let (kind, namespace, name) =
        workload.or_else(|| cluster.job(owner).map(|job| ("Job", &job.namespace, &job.name)))?;
    Some(format!("{kind} {namespace}/{name}"))
}

/// Returns the pods that the plan evicts and a controller should replace elsewhere, with the uid of that controller.
fn evicted(pods: &EvictablePods) -> impl Iterator<Item = (&Pod, &str)> {
    let evicted = pods
        .pods
        .iter()
        .filter(|judged| judged.judgement.treatment == Treatment::Evict && !judged.pod.is_pinned());
    evicted.filter_map(|judged| Some((&*judged.pod, &*judged.pod.owner.as_ref()?.uid)))
}

/// Lists a pod that tolerates the cordon. Returns false if the list is full.
fn list_tolerating(state: &mut NodeState, pod: &Pod, owner: &str) -> bool {
    let has_space = state.tolerating.len() < MAX_TOLERATING;
    if has_space {
        state.tolerating.push(entry(pod, owner));
    }
    has_space
}

fn entry(pod: &Pod, owner: &str) -> ReturnedPod {
    ReturnedPod { pod: pod.uid.to_string(), owner: owner.to_owned() }
}

fn has_owner(list: &[ReturnedPod], owner: &str) -> bool {
    list.iter().any(|listed| listed.owner == owner)
}

fn has_pod(list: &[ReturnedPod], pod: &Pod) -> bool {
    list.iter().any(|listed| *listed.pod == *pod.uid)
}

/// Whether a blocker is less important than the return of the pod.
fn is_weaker(wait: &Wait) -> bool {
    wait.outlook != Outlook::NeverClears && wait.reason > Reason::ReturnsToNode
}

fn has_come_back(pod: &Pod, since: Timestamp, state: &NodeState) -> bool {
    let Some(created) = pod.created else { return false };
    if !pod.tolerates_cordon() {
        return created > after(since, BINDING_DELAY);
    }
    created > since || (created.as_second() == since.as_second() && !has_pod(&state.tolerating, pod))
}
