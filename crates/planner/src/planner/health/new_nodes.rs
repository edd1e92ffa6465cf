//! The nodes that take the place of deleted ones. They have no baseline of their own, so they are compared with the old nodes.
//!
//! Say a new image breaks a DaemonSet. The first old node is gone at 22:05, and the DaemonSet's pod crashes on the node that has joined at
//! 22:03. The next node waits, and the plan is stalled. A person reverts the image, so the new node has drifted too. Karpenter replaces it,
//! and the stall ends with it. Each decision looks at the nodes anew. A missing pod has no time of its own, so the status stores since when a
//! node is unhealthy. It also stores the last broken node, because the image is no better when a spot notice takes that node.
//!
//! [`Health`] judges a new node as it judges a node after its maintenance. But a new node gets no record: its failure must outlast its
//! Node object, and must not cordon a node that Karpenter is to replace.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::{BrokenNode, DrainPlanSpec, Message, NewNodes, after};
use drainplan_model::cluster::{NODE_POOL, Node, Pod, RestartPolicy};
use jiff::{SignedDuration, Timestamp};

use super::comparison::{Health, staying_pods, works_steadily};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::JudgedPod;
use crate::planner::draft::findings::NewNodeHealth;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::maintenance::record::{Baseline, SETTLING};
use crate::planner::messages::{self, remedies};
use crate::planner::needs::selection::{matcher, shows};
use crate::planner::stored::seconds::as_stored;

/// How many DaemonSets, NodePools and unhealthy nodes a status lists.
const MAX_NAMES: usize = 64;
/// On a healthy new node, pods can crash for a while until its network works.
const FIRST_CRASHES: SignedDuration = SignedDuration::from_mins(2);
/// How long a node that has drifted again may take to start. Karpenter then replaces it out of turn.
const START: SignedDuration = SignedDuration::from_mins(10);

/// Adds what works on an old node. Karpenter starts nodes with the new image from the drift on, so these count too.
pub fn note_old_node(ctx: &Context<'_>, node: &Node, known: &mut Option<NewNodes>) {
    let drift = node.replacement_required_since().filter(|since| *since < ctx.now);
    let since = as_stored(drift.unwrap_or(ctx.now));
    let known = known.get_or_insert(NewNodes {
        since,
        pools: Vec::new(),
        daemon_sets: Vec::new(),
        unhealthy_since: BTreeMap::new(),
        broken: None,
    });
    let add = |all: &mut Vec<String>, name: String| {
        if all.len() < MAX_NAMES && !all.contains(&name) {
            all.push(name);
        }
    };
    if let Some(pool) = node.labels.get(NODE_POOL) {
        add(&mut known.pools, pool.to_string());
    }
    for (key, pod) in staying_pods(ctx.cluster, node) {
        if pod.ready && !pod.mirror {
            add(&mut known.daemon_sets, key);
        }
    }
}

/// What one look at a new node finds.
enum Look {
    Healthy {
        since: Timestamp,
    },
    /// A broken node has a problem that no start explains.
    Unhealthy {
        problem: Message,
        is_broken: bool,
    },
}

fn look(draft: &PlanDraft<'_>, ctx: &Context<'_>, known: &NewNodes, node: &Node, created: Timestamp) -> Look {
    let mut baseline = Baseline::default();
    if !draft.plan.spec.ignores_node_pods() {
        baseline.pods.extend(known.daemon_sets.iter().cloned());
    }
    let health = Health::of(ctx, node, &baseline);
    let own_pods = || health.pods.values().flatten().copied();
    let workload_pod = failing_workload(draft, ctx, known, node);
    let is_broken = health.is_broken(ctx.now) || workload_pod.is_some_and(|pod| crashes(pod, ctx.now));
    let is_healthy = health.is_good() && !is_broken && workload_pod.is_none();
    let is_accepted = Some(created) <= draft.known.accepted_until();
    if is_healthy || is_accepted {
        return Look::Healthy { since: own_pods().filter_map(ready_since).fold(created, Timestamp::max) };
    }
    let failing = own_pods().find(|pod| pod.crash_loop_until().is_some()).or(workload_pod);
    if let Some(until) = failing.and_then(Pod::crash_loop_until) {
        ctx.wake(until);
    }
    let problem = health.problem(ctx).or(failing.map(|pod| describe_pod(ctx, pod))).unwrap_or_default();
    Look::Unhealthy { problem, is_broken }
}

/// Returns for how long a new node may be unhealthy before it stalls the plan.
fn patience(spec: &DrainPlanSpec, is_broken: bool, is_reverted: bool) -> SignedDuration {
    let timeout = spec.maintenance_timeout().value();
    if is_broken {
        FIRST_CRASHES
    } else if is_reverted {
        timeout.min(START)
    } else {
        timeout
    }
}

/// Looks at the new nodes of a plan. Also returns why they stall it, if they do.
pub fn find(draft: &PlanDraft<'_>, ctx: &Context<'_>) -> (NewNodeHealth, Option<Message>) {
    let spec = &draft.plan.spec;
    let (mut found, mut stall) = (NewNodeHealth::default(), None);
    let Some(known) = draft.state.new_nodes.as_ref().filter(|_| spec.expects_new_nodes()) else {
        return (found, stall);
    };
    let last_end =
        draft.state.nodes.values().filter_map(|state| state.finished_at).max().or(draft.state.started_at);
    let nodes = new_nodes(draft, ctx, known);
    for &(node, created) in &nodes {
        // In a busy pool some node is always starting. Only those are awaited that can have the pods of the last old node.
        let may_have_moved_pods = Some(created) <= last_end;
        let is_reverted = spec.method().follows_drift && node.needs_replacement();
        let (problem, is_broken) = match look(draft, ctx, known, node, created) {
            Look::Unhealthy { problem, is_broken } => (problem, is_broken),
            Look::Healthy { since } => {
                if may_have_moved_pods && ctx.waits_until(after(since, SETTLING)) {
                    found.awaited.get_or_insert_with(|| messages::awaiting_steady_node(&node.name));
                }
                if !is_reverted {
                    found.healthy_since.push((since, node.name.clone()));
                }
                continue;
            }
        };
        let since = known.unhealthy_since.get(&*node.name).cloned().unwrap_or(as_stored(ctx.now));
        if found.unhealthy_since.len() < MAX_NAMES {
            found.unhealthy_since.insert(node.name.to_string(), since.clone());
        }
        let is_overdue = !ctx.waits_until(after(since.0, patience(spec, is_broken, is_reverted)));
        if is_overdue {
            if is_reverted && with_loss(draft, ctx, node).is_none() {
                found.reverted.push(node.name.clone());
            }
            found.unhealthy.push(node.name.clone());
            stall.get_or_insert_with(|| describe(draft, ctx, node, &problem));
        }
        if (is_overdue || is_broken) && !is_reverted {
            let (name, created_at) = (node.name.to_string(), as_stored(created));
            found.broken = Some(BrokenNode { name, created_at, lost_at: None });
        }
        if is_overdue || is_broken || may_have_moved_pods {
            found.awaited = Some(messages::awaiting_new_node(&node.name, &problem));
        }
    }
    if !frees_reverted_nodes(draft) {
        found.reverted.clear();
    }
    found.healthy_since.sort();
    let is_gone = |broken: &&BrokenNode| nodes.iter().all(|(node, _)| *node.name != *broken.name);
    if let Some(lost) = known.broken.as_ref().filter(is_gone) {
        let lost = BrokenNode { lost_at: lost.lost_at.clone().or(Some(as_stored(ctx.now))), ..lost.clone() };
        if still_stops(draft, ctx, known, &lost, &found) {
            let why = messages::stopped_by_lost_node(draft.name(), &lost.name);
            found.unhealthy.push(lost.name.as_str().into());
            found.awaited = Some(stall.get_or_insert(why).clone());
            found.broken = Some(lost);
        }
    }
    (found, stall)
}

/// Whether a broken node that is gone keeps the old nodes from their turn. That ends when another new node has stayed healthy, when a
/// person accepts it, or when no old node has its earlier need any more, as after a revert.
fn still_stops(
    draft: &PlanDraft<'_>,
    ctx: &Context<'_>,
    known: &NewNodes,
    lost: &BrokenNode,
    found: &NewNodeHealth,
) -> bool {
    let nodes = &draft.plan.spec.nodes;
    let selects = matcher(nodes);
    let is_to_go = |node: &Node| {
        node.created <= Some(known.since.0)
            && selects(node)
            && (nodes.when.is_empty() || nodes.when.iter().any(|signal| shows(node, signal)))
            && node.replacement_required_since() <= lost.lost_at.as_ref().map(|at| at.0)
    };
    draft.known.accepted_until() < Some(lost.created_at.0)
        && found.healthy_since.first().is_none_or(|(since, _)| ctx.waits_until(after(*since, FIRST_CRASHES)))
        && ctx.cluster.nodes().any(|node| is_to_go(node))
}

/// Returns the new nodes, each with its creation. One that the plan has taken is old, and so is one that an autoscaler removes. A broken
/// node that has drifted counts until it is gone, because Karpenter may give up.
fn new_nodes<'a>(draft: &PlanDraft<'_>, ctx: &Context<'a>, known: &NewNodes) -> Vec<(&'a Node, Timestamp)> {
    let nodes = &draft.plan.spec.nodes;
    let selects = matcher(nodes);
    let is_of_plan = |node: &Node| {
        let pool = node.labels.get(NODE_POOL);
        pool.is_some_and(|pool| known.pools.iter().any(|old| **old == **pool))
            || (nodes.selector.is_some() && selects(node))
    };
    let is_leaving = |node: &Node| {
        (node.has_removal_taint() && !node.needs_replacement())
            || draft.state.nodes.get(&node.name).is_some_and(|state| *state.uid == *node.uid)
    };
    let joined = ctx
        .cluster
        .nodes()
        .filter_map(|node| Some((&**node, node.created.filter(|at| *at > known.since.0)?)));
    let mut new: Vec<_> = joined.filter(|(node, _)| is_of_plan(node) && !is_leaving(node)).collect();
    new.sort_by_key(|(node, created)| (*created, &node.name));
    new
}

fn ready_since(pod: &Pod) -> Option<Timestamp> {
    Timestamp::from_second(pod.running.ready_since.into()).ok()
}

fn crashes(pod: &Pod, now: Timestamp) -> bool {
    pod.restarts() > 0 && (pod.is_failing() || pod.crash_loop_until() > Some(now))
}

/// Returns a pod that fails on a new node, although its workload has worked on the old ones. Karpenter may have moved the pod while no
/// run was open. Only a workload that the plan has moved is known to have been Ready, so the others count only if they crash.
fn failing_workload<'a>(
    draft: &PlanDraft<'_>,
    ctx: &Context<'a>,
    known: &NewNodes,
    node: &Node,
) -> Option<&'a Pod> {
    let spec = &draft.plan.spec;
    if !spec.method().adds_nodes_first || !spec.awaits_replacements() {
        return None;
    }
    let cluster = ctx.cluster;
    let is_on_old_node = |pod: &&Arc<Pod>| {
        let node = pod.node.as_ref().and_then(|name| cluster.node(name));
        !pod.terminating() && node.is_some_and(|node| node.created <= Some(known.since.0))
    };
    let is_moved =
        |pod: &Pod| pod.owner.as_ref().is_some_and(|owner| draft.state.moved.contains_key(&owner.uid));
    let fails =
        |pod: &Pod| crashes(pod, ctx.now) || (!pod.ready && !pod.just_starting(ctx.now) && is_moved(pod));
    let has_worked = |pod: &Pod| {
        let replicas = pod.owner.iter().flat_map(|owner| cluster.pods_of(&owner.uid));
        let mut old = replicas.filter(is_on_old_node).peekable();
        (old.peek().is_some() || is_moved(pod)) && old.all(|pod| works_steadily(pod, ctx.now))
    };
    let mut serving = cluster
        .pods_on(&node.name)
        .map(AsRef::as_ref)
        .filter(|pod| pod.restart_policy == RestartPolicy::Always);
    serving.find(|pod| !pod.stays() && !pod.terminating() && fails(pod) && has_worked(pod))
}

fn describe_pod(ctx: &Context<'_>, pod: &Pod) -> Message {
    let text =
        if crashes(pod, ctx.now) { messages::keeps_crashing(pod) } else { ctx.explainer.not_ready(pod) };
    Message::from(text).with(remedies::look_at_pod(pod))
}

/// A broken node goes whatever the window and the checks say.
fn frees_reverted_nodes(draft: &PlanDraft<'_>) -> bool {
    !draft.plan.spec.suspend && !draft.findings.window.is_excluded
}

fn describe(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node, problem: &Message) -> Message {
    let karpenter =
        if draft.plan.spec.method().follows_drift { ctx.cluster.karpenter.as_deref() } else { None };
    let machine =
        karpenter.and_then(|all| all.joined.get(&node.name)).filter(|it| it.drifted_since.is_some());
    let Some((karpenter, machine)) = karpenter.zip(machine) else {
        return messages::stopped_by_new_node(draft.name(), &node.name, problem);
    };
    let fate = if machine.unready.is_some() {
        messages::not_initialized(machine)
    } else if let Some(pod) = with_loss(draft, ctx, node) {
        messages::held_for_pod(&pod)
    } else if !frees_reverted_nodes(draft) {
        messages::replaced_after_pause()
    } else if let Some(refusal) = karpenter.refusal(node, machine.drifted_since) {
        messages::may_be_replaced(Some(refusal)).with(messages::delete_claim(&machine.claim))
    } else {
        messages::may_be_replaced(None)
    };
    messages::stopped_by_reverted_node(&node.name, &fate)
}

/// Describes a pod to which Karpenter would cause a loss that nobody has allowed.
fn with_loss(draft: &PlanDraft<'_>, ctx: &Context<'_>, node: &Node) -> Option<Message> {
    ctx.cluster.pods_on(&node.name).find_map(|pod| {
        let judgement = ctx.explainer.judgement(pod, &draft.policy);
        (!judgement.refused.is_empty()).then(|| {
            JudgedPod { pod: Arc::clone(pod), judgement, is_deleted_at_deadline: false }.describe(false)
        })
    })
}
