//! Preflight: with `preflightOnly` a plan checks all nodes as if it started them, and changes nothing.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{NodeReason, condition};
use drainplan_model::cluster::{Node, Text};
use jiff::{SignedDuration, Timestamp};

use crate::planner::cache::long_preflight::{CheckedNode, LongPreflight};
use crate::planner::context::Context;
use crate::planner::draft::evictable_pods::{EvictablePods, JudgedPod};
use crate::planner::draft::hold::{Ends, Hold, Moment, Scope};
use crate::planner::draft::impact::Impact;
use crate::planner::draft::parts::Preflight;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::round::Round;
use crate::planner::gates::{self, capacity};
use crate::planner::messages;
use crate::planner::needs::selection;
use crate::planner::pods::prospects::{self, Prospect};
use crate::planner::pods::{deletions, impact};
use crate::planner::warnings::{node_start, set_up, versions};

/// Up to this many nodes are checked in every decision.
const MAX_ALWAYS: usize = 50;
/// One decision checks at most this many of more nodes. The next one follows after a pause, so that other plans do not wait.
const MAX_AT_ONCE: usize = 100;
const PAUSE_BETWEEN: SignedDuration = SignedDuration::from_millis(1);
/// More nodes are checked after this time for each of them: 5,000 nodes every 100 s.
const PAUSE_PER_NODE: SignedDuration = SignedDuration::from_millis(20);
/// The pause while the API server has not answered all questions.
const PAUSE_INCOMPLETE: SignedDuration = SignedDuration::from_secs(1);

/// Checks all nodes. Many nodes are not checked in every decision, because other plans would wait.
pub fn check_nodes(draft: &mut PlanDraft<'_>, ctx: &mut Context<'_>) {
    let last = draft.state.preflight_at.take();
    if draft.findings.stalled.is_some() {
        return;
    }
    let nodes: Vec<Text> = draft.pending_nodes().cloned().collect();
    let checked = if nodes.len() > MAX_ALWAYS {
        let due = next_check(draft, last, nodes.len(), ctx.now).filter(|due| *due > ctx.now);
        ctx.wake(due.unwrap_or(ctx.now + pause(nodes.len())));
        let Some(checked) = due.is_none().then(|| check_next(draft, ctx, &nodes)).flatten() else {
            draft.notes.preflight = Preflight::Reused;
            return;
        };
        draft.state.preflight_at = Some(ctx.now);
        checked
    } else {
        nodes.iter().filter_map(|name| Some((name.clone(), check(draft, ctx, name)?))).collect()
    };
    draft.notes.preflight =
        if draft.findings.hooks.lacks_answers { Preflight::Incomplete } else { Preflight::Complete };
    let mut total = Impact::default();
    for (name, CheckedNode { hold, pods, warnings, impact, is_complete }) in checked {
        total.add(impact);
        draft.state.warn_of(warnings);
        if !is_complete {
            draft.notes.preflight = Preflight::Incomplete;
        }
        draft.pods.extend(pods.map(|pods| (name.clone(), pods)));
        draft.waiting.holds.insert(name, hold);
    }
    draft.notes.foreseen.add_impact(&total, draft.name());
    let can_start = |name: &&Text| draft.passes_preflight(name);
    if let Some(worker) = nodes.iter().filter(can_start).find(|name| !ctx.cluster.is_control_plane(name)) {
        draft.state.warn_of(versions::skew(draft, ctx, worker));
    }
    draft.state.warn_of(versions::before_upgrade(draft, ctx));
    draft.state.warn_of(capacity::check(draft, ctx));
    draft.notes.problems.extend(set_up::problems(draft.plan, ctx, &nodes));
    if draft.notes.preflight == Preflight::Incomplete && has_result(draft) {
        // Answers of the API server expire, and it is asked again. The last result counts meanwhile.
        draft.notes.preflight = Preflight::Reused;
    }
}

/// Whether the status has the result of a preflight with the present spec.
fn has_result(draft: &PlanDraft<'_>) -> bool {
    draft.plan.status.as_ref().is_some_and(|status| {
        status.observed_generation == draft.plan.metadata.generation
            && status.condition(condition::PREFLIGHT_PASSED).is_some()
    })
}

/// Checks the next nodes of many. Returns the results once all nodes are checked.
fn check_next(
    draft: &mut PlanDraft<'_>,
    ctx: &mut Context<'_>,
    nodes: &[Text],
) -> Option<BTreeMap<Text, CheckedNode>> {
    let generation = draft.plan.metadata.generation;
    let before = ctx.cache.preflights.remove(draft.uid()).filter(|before| before.generation == generation);
    let mut checked = before.map_or_default(|before| before.checked);
    let mut left = nodes.iter().filter(|name| !checked.contains_key(*name)).cloned().collect::<Vec<_>>();
    let later = left.split_off(left.len().min(MAX_AT_ONCE));
    let now_checked: Vec<_> =
        left.into_iter().filter_map(|name| Some((name.clone(), check(draft, ctx, &name)?))).collect();
    let is_last = later.is_empty();
    let is_complete =
        checked.values().chain(now_checked.iter().map(|(_, node)| node)).all(|node| node.is_complete);
    if is_last && (is_complete || !has_result(draft)) {
        checked.extend(now_checked);
        return Some(checked);
    }
    for (name, mut node) in now_checked {
        if let Some(pods) = &mut node.pods {
            // The next steps of this decision ask the server about these pods.
            draft.pods.insert(name.clone(), pods.clone());
            pods.forget_others(ctx.memory);
        }
        checked.insert(name, node);
    }
    if is_last {
        // Answers of the API server expire, and it is asked again. Only these nodes are checked again.
        checked.retain(|_, node| node.is_complete);
    }
    ctx.cache.preflights.insert(draft.uid().to_owned(), LongPreflight { generation, checked });
    ctx.wake(ctx.now + if is_last { PAUSE_INCOMPLETE } else { PAUSE_BETWEEN });
    None
}

/// Checks a node as if it was started.
pub fn check(draft: &PlanDraft<'_>, ctx: &Context<'_>, name: &Text) -> Option<CheckedNode> {
    let node = ctx.cluster.node(name)?;
    if let Some(hold) = left_alone(draft, node) {
        return Some(CheckedNode {
            hold,
            is_complete: true,
            warnings: Vec::new(),
            impact: Impact::default(),
            pods: None,
        });
    }
    let (hold, pods) = gates::ask(draft, ctx, &mut Round::default(), node, Moment::Preflight);
    for changes_at in pods.iter().flat_map(|pods| &pods.pods).filter_map(|judged| judged.judgement.changes_at)
    {
        ctx.wake(changes_at);
    }
    let can_be_drained = || {
        Some(Hold::new(
            NodeReason::PreflightOnly,
            Scope::Turn,
            Ends::ByChange,
            can_be_drained(pods.as_ref()?),
        ))
    };
    let mut impact = impact::of_node(ctx.cluster, &ctx.explainer, &draft.plan.spec, ctx.settings, node);
    impact.deleted = pods.as_ref().map_or_default(|pods| deleted_workloads(draft, ctx, pods));
    Some(CheckedNode {
        hold: hold.or_else(can_be_drained)?,
        is_complete: pods.as_ref().is_none_or(|pods| pods.is_complete(ctx.cluster, ctx.memory)),
        warnings: node_start::warnings(draft, ctx, node, pods.as_ref()),
        impact,
        pods,
    })
}

/// Returns why a run would pass over a node.
pub fn left_alone(draft: &PlanDraft<'_>, node: &Node) -> Option<Hold> {
    // A standing plan takes the node for its next version.
    if !draft.plan.spec.is_standing() && selection::is_up_to_date(&draft.plan.spec, node) {
        let message = messages::up_to_date(&node.kubelet_version);
        return Some(Hold::new(NodeReason::UpToDate, Scope::Unavailable, Ends::Never, message));
    }
    gates::unavailable::cordoned(draft, node)
}

/// Returns the workloads of the pods that the plan would delete at the deadline of their node.
fn deleted_workloads(draft: &PlanDraft<'_>, ctx: &Context<'_>, pods: &EvictablePods) -> BTreeSet<String> {
    let is_deleted = |judged: &&JudgedPod| {
        deletions::deletes(draft)
            && matches!(prospects::of(draft, ctx, judged, SignedDuration::ZERO), Some(Prospect::Deleted))
    };
    pods.to_evict().filter(is_deleted).map(|judged| impact::workload_name(ctx.cluster, &judged.pod)).collect()
}

fn pause(nodes: usize) -> SignedDuration {
    PAUSE_PER_NODE.saturating_mul(i32::try_from(nodes).unwrap_or(i32::MAX)).max(PAUSE_INCOMPLETE)
}

/// Returns when many nodes are checked again. After a change of the spec they are checked at once.
fn next_check(
    draft: &PlanDraft<'_>,
    last: Option<Timestamp>,
    nodes: usize,
    now: Timestamp,
) -> Option<Timestamp> {
    let is_same = draft.plan.status.as_ref()?.observed_generation == draft.plan.metadata.generation;
    let pause = if has_result(draft) { pause(nodes) } else { PAUSE_INCOMPLETE };
    last.filter(|last| is_same && *last <= now)?.checked_add(pause).ok()
}

/// Describes the pods of a node that could be drained.
fn can_be_drained(pods: &EvictablePods) -> String {
    let count = messages::count(pods.left(), "pod");
    let Some(first) = pods.worst() else { return format!("can be drained: {count} to evict") };
    let reason = first.judgement.wait.as_ref().map_or_default(|wait| wait.reason.as_str());
    format!(
        "can be drained: {count} to evict, {} waiting now; first {}/{} ({reason})",
        pods.waiting().filter(|judged| !judged.pod.terminating()).count(),
        first.pod.namespace,
        first.pod.name
    )
}
