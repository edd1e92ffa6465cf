//! Pods that serve admission webhooks.
//!
//! While a webhook has no Ready pod, new pods are refused or start without what it adds, such as a sidecar. So its last Ready pod
//! leaves when the other pods of its node are gone and their replacements exist. No other pod is evicted until it is replaced.
//! Each wait for a replacement ends after two minutes.

use std::sync::Arc;

use drainplan_explain::explain::{Treatment, Wait};
use drainplan_model::api::{Reason, after};
use drainplan_model::cluster::{Cluster, Pod, Text, Webhook};
use foldhash::HashSet;
use jiff::{SignedDuration, Timestamp};

use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::parts::{DrainingNode, EvictableByNode};
use crate::planner::draft::plan::PlanDraft;

/// How long a replacement is awaited.
const PATIENCE: SignedDuration = SignedDuration::from_mins(2);
/// How long it takes until the API server reaches a pod that has become Ready. Its time has whole seconds.
const ROUTING: SignedDuration = SignedDuration::from_secs(3);

/// The pods that wait because of one webhook.
pub enum Delay<'a> {
    /// All but its own pods.
    Others(&'a Webhook),
    /// Its last pod, by its uid.
    Last(&'a Webhook, Text),
}

/// Says which pods wait, on the draining nodes of all plans.
pub fn delays<'a>(ctx: &Context<'a>, drafts: &[PlanDraft<'_>]) -> Vec<Delay<'a>> {
    let webhooks = &ctx.cluster.intermediaries().webhooks;
    if webhooks.is_empty() || drafts.iter().all(|draft| draft.actions.draining.is_empty()) {
        return Vec::new();
    }
    let on_nodes = drafts
        .iter()
        .flat_map(|draft| draft.actions.draining.iter().filter_map(|node| draft.pods.get(&node.node)));
    let leaving: Vec<&JudgedPod> =
        on_nodes.flat_map(|pods| &pods.pods).filter(|judged| is_evicted(judged)).collect();
    let serves_any = |judged: &&&JudgedPod| webhooks.iter().any(|webhook| serves(&judged.pod, webhook));
    let servers: HashSet<&Text> = leaving.iter().filter(serves_any).map(|judged| &judged.pod.uid).collect();
    let mut delays: Vec<Delay<'_>> = Vec::new();
    // The last pods of two webhooks do not leave together.
    let mut has_gap = false;
    for webhook in webhooks {
        if let Some(until) = gap(ctx, webhook) {
            ctx.wake(until);
            delays.push(Delay::Others(webhook));
            has_gap = true;
        }
    }
    let mut due = None;
    for webhook in webhooks {
        let Some(last) = last_server(ctx, webhook, &leaving) else { continue };
        let goes_before = |other: &&JudgedPod| {
            let is_here = other.pod.node == last.pod.node && !servers.contains(&other.pod.uid);
            let is_peer = serves(&other.pod, webhook) && other.pod.ready && !other.pod.terminating();
            let waits =
                other.judgement.wait.as_ref().is_some_and(|wait| wait.reason == Reason::AwaitingOrder);
            other.pod.uid != last.pod.uid
                && (is_here || is_peer)
                && !waits
                && !other.may_wait_for_neighbours()
        };
        let is_due =
            !has_gap && !leaving.iter().any(goes_before) && due.is_none_or(|uid| uid == &last.pod.uid);
        let replaced_at = starting_until(ctx, webhook).max(unreplaced_until(ctx)).filter(|at| *at > ctx.now);
        ctx.wake(replaced_at.unwrap_or_default());
        if !is_due || replaced_at.is_some() {
            delays.push(Delay::Last(webhook, last.pod.uid.clone()));
        }
        if is_due && last.judgement.wait.is_none() {
            due = Some(&last.pod.uid);
            delays.push(Delay::Others(webhook));
        }
    }
    delays
}

/// Holds back the pods on the draining nodes of a plan.
pub fn hold_back(
    ctx: &Context<'_>,
    delays: &[Delay<'_>],
    draining: &[DrainingNode],
    pods: &mut EvictableByNode,
) {
    if delays.is_empty() {
        return;
    }
    for node in draining {
        let pods = pods.get_mut(&node.node).into_iter().flat_map(|pods| &mut pods.pods);
        for judged in pods.filter(|judged| may_be_held(ctx, judged)) {
            if let Some(wait) = delays.iter().find_map(|delay| delay.of(ctx, &judged.pod)) {
                judged.set_wait(wait);
            }
        }
    }
}

impl Delay<'_> {
    fn of(&self, ctx: &Context<'_>, pod: &Pod) -> Option<Wait> {
        match self {
            Self::Others(webhook) => {
                (!serves(pod, webhook)).then(|| ctx.explainer.behind_webhook(pod, &webhook.name))
            }
            Self::Last(webhook, uid) => {
                (*uid == pod.uid).then(|| ctx.explainer.serves_webhook(pod, &webhook.name))
            }
        }
    }
}

fn serves(pod: &Pod, webhook: &Webhook) -> bool {
    pod.namespace == webhook.namespace && !pod.finished() && webhook.servers.matches(&pod.labels)
}

fn pods_of<'a>(cluster: &'a Cluster, webhook: &'a Webhook) -> impl Iterator<Item = &'a Arc<Pod>> {
    cluster.pods_in(&webhook.namespace).filter(|pod| serves(pod, webhook))
}

fn is_serving(ctx: &Context<'_>, pod: &Pod) -> bool {
    pod.ready && !pod.terminating() && !ctx.memory.evictions.is_in_flight(&pod.uid)
}

/// Whether a pod leaves by an eviction, and not by its operator.
fn is_evicted(judged: &JudgedPod) -> bool {
    judged.judgement.treatment == Treatment::Evict
        && !judged.never_clears()
        && !judged.is_moved_by_operator()
        && !judged.judgement.moved_by_surge
        && !judged.judgement.is_restarted
}

/// Whether a pod could be evicted in this decision. Any other wait says more.
fn may_be_held(ctx: &Context<'_>, judged: &JudgedPod) -> bool {
    let wait = judged.judgement.wait.as_ref();
    let is_held =
        wait.is_some_and(|wait| wait.reason <= Reason::AwaitingOrder) || judged.judgement.verdict.code != 201;
    is_evicted(judged)
        && !is_held
        && !judged.pod.terminating()
        && !ctx.memory.evictions.is_in_flight(&judged.pod.uid)
}

/// Returns until when a webhook without a pod is awaited, if it has just lost its last one.
fn gap(ctx: &Context<'_>, webhook: &Webhook) -> Option<Timestamp> {
    let serving = pods_of(ctx.cluster, webhook).filter(|pod| is_serving(ctx, pod));
    let until = match serving.map(|pod| reached_at(pod)).min() {
        Some(reached) => reached,
        None => {
            last_left_at(ctx, webhook).map(|left| after(left, PATIENCE)).max(starting_until(ctx, webhook))?
        }
    };
    (until > ctx.now).then_some(until)
}

/// Returns from when on its Service sends requests to a Ready pod.
fn reached_at(pod: &Pod) -> Timestamp {
    let ready = Timestamp::from_second(pod.running.ready_since.into()).unwrap_or_default();
    after(ready, ROUTING).min(after(pod.created.unwrap_or_default(), PATIENCE))
}

/// Returns when the last pod of a webhook was evicted or deleted.
fn last_left_at(ctx: &Context<'_>, webhook: &Webhook) -> Option<Timestamp> {
    let mut last = None;
    for pod in pods_of(ctx.cluster, webhook) {
        if let Some(deletion) = pod.deletion {
            last = last.max(Some(deletion.requested_at()));
        } else if ctx.memory.evictions.is_in_flight(&pod.uid) {
            last = last.max(Some(ctx.now));
        }
    }
    // A StatefulSet has no pod at all for a moment.
    for (uid, at) in ctx.memory.evictions.evicted_owners() {
        if let Some(owner) = ctx.cluster.workload(uid)
            && owner.namespace == webhook.namespace
            && webhook.servers.matches(&owner.template_labels)
        {
            last = last.max(Some(at));
        }
    }
    last
}

/// Returns until when a new pod of a webhook is awaited.
fn starting_until(ctx: &Context<'_>, webhook: &Webhook) -> Option<Timestamp> {
    let starting = pods_of(ctx.cluster, webhook).filter(|pod| !pod.ready && !pod.terminating());
    starting.filter_map(|pod| pod.created).max().map(|created| after(created, PATIENCE))
}

/// Returns until when evicted pods are awaited whose replacements do not exist yet.
fn unreplaced_until(ctx: &Context<'_>) -> Option<Timestamp> {
    let is_unreplaced = |(uid, at): &(&Text, Timestamp)| {
        let pods = || ctx.cluster.pods_of(uid).filter(|pod| !pod.finished_by_itself());
        after(*at, PATIENCE) > ctx.now
            && ctx.cluster.workload(uid).map_or_else(
                || pods().any(|pod| pod.terminating()),
                |owner| {
                    pods().filter(|pod| !pod.terminating()).count()
                        < usize::try_from(owner.replicas).unwrap_or(0)
                },
            )
    };
    let evictions = &ctx.memory.evictions;
    let evicted = evictions.evicted_owners().filter(is_unreplaced).map(|(_, at)| at);
    evicted.chain(evictions.any_in_flight().then_some(ctx.now)).max().map(|at| after(at, PATIENCE))
}

/// Returns the pod of a webhook that leaves last, if all its Ready pods have to leave. A rule with an order decides otherwise.
fn last_server<'j>(ctx: &Context<'_>, webhook: &Webhook, leaving: &[&'j JudgedPod]) -> Option<&'j JudgedPod> {
    let here: Vec<&JudgedPod> = leaving
        .iter()
        .copied()
        .filter(|judged| serves(&judged.pod, webhook) && is_serving(ctx, &judged.pod))
        .collect();
    let last = here.iter().copied().max_by_key(|judged| judged.judgement.order)?;
    let serving = pods_of(ctx.cluster, webhook).filter(|pod| is_serving(ctx, pod)).count();
    (here.len() == serving && last.judgement.order == 0).then_some(last)
}
