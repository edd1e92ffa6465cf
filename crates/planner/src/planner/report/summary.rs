//! One line about many nodes. The complete text is in the status of each node.

use std::borrow::Cow;

use crate::api::{
    DrainPlanStatus, Message, NodePhase, NodeReason, NodeStatus, OnNodeTimeout, PlanWarning, WarningReason,
    compose,
};
use crate::cluster::Text;
use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::gates::{checks, closed};
use crate::planner::messages;
use crate::planner::messages::groups::{MAX_GROUPS, group};
use crate::planner::stored::plan_state::NodeState;

/// Says which risks the plan takes.
pub fn warnings(draft: &PlanDraft<'_>) -> String {
    let warnings = draft.state.warnings.iter().filter(|warning| !warning.is_of_rehearsal()).take(MAX_GROUPS);
    let describe = |warning: &PlanWarning| {
        let is_hint = warning.reason == WarningReason::FasterOrder.as_str();
        format!("{}: {}", if is_hint { "hint" } else { "warning" }, warning.message)
    };
    warnings.map(describe).collect::<Vec<_>>().join("; ")
}

/// Names the nodes that this run of a standing plan keeps cordoned, as its spec says.
pub fn kept_out(draft: &PlanDraft<'_>) -> String {
    let names: Vec<&str> = kept_out_by_run(draft).map(|name| &**name).collect();
    messages::kept_cordoned(&names).unwrap_or_default().whole()
}

/// Returns these nodes.
pub fn kept_out_by_run<'d>(draft: &'d PlanDraft<'_>) -> impl Iterator<Item = &'d Text> {
    let spec = &draft.plan.spec;
    let is_kept = |state: &NodeState| {
        state.ended_by(NodeReason::SignalReturned)
            || (state.was_done() && spec.keeps_nodes_out())
            || (state.ended_by(NodeReason::TimedOut)
                && spec.is_standing()
                && spec.on_node_timeout() == OnNodeTimeout::KeepCordoned)
    };
    draft.state.nodes.iter().filter(move |(_, state)| is_kept(state)).map(|(name, _)| name)
}

/// Says which nodes are in progress.
pub fn in_progress(status: &DrainPlanStatus) -> String {
    let in_progress = status.nodes.iter().filter(|node| node.phase.is_in_progress());
    group(in_progress.map(|node| (node.name.as_str(), Cow::Owned(messages::in_progress(node)))), 0)
}

/// Says which nodes have failed, and why.
pub fn failed(status: &DrainPlanStatus) -> String {
    let mut failed: Vec<&NodeStatus> =
        status.nodes.iter().filter(|node| node.phase == NodePhase::Failed).collect();
    // A broken machine is worse than a drain that has not ended.
    failed.sort_by_key(|node| node.drained_at.is_none());
    group(
        failed.into_iter().map(|node| (node.name.as_str(), Cow::Owned(why_failed(node)))),
        status.more_failed.len(),
    )
}

fn why_failed(node: &NodeStatus) -> Message {
    let reason = node.reason.as_deref().unwrap_or("Failed");
    match (node.worst_pod(), &node.message) {
        (Some(pod), _) => compose!("{reason} ({})", messages::cause_of(pod)),
        (None, Some(_)) => compose!("{reason}, {}", messages::of_failed_node(node)),
        (None, None) => reason.into(),
    }
}

/// Says what a preflight has found.
pub fn preflight(draft: &PlanDraft<'_>) -> String {
    let free: Vec<&EvictablePods> =
        draft.pods.iter().filter(|(name, _)| draft.passes_preflight(name)).map(|(_, pods)| pods).collect();
    let surged: Vec<String> = free
        .iter()
        .flat_map(|pods| pods.surged())
        .map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name))
        .collect();
    let evictions = free.iter().map(|pods| pods.evictions()).sum::<usize>().saturating_sub(surged.len());
    let needless = draft.waiting.holds.values().filter(|hold| hold.reason.needs_no_drain()).count();
    let mut text = format!(
        "preflight: {} of {} can be drained, with {}",
        free.len(),
        messages::count(draft.pending_count().saturating_sub(needless), "node"),
        messages::count(evictions, "eviction")
    );
    if let Some(needs) = &draft.targets.needs {
        let wanted: Vec<&Text> = needs.wanted.keys().take(messages::MAX_NAMES).collect();
        let wanted = (!wanted.is_empty()).then(|| messages::list_first(&wanted, needs.wanted.len()));
        text.extend(["; the plan would drain ", wanted.as_deref().unwrap_or("no node now")]);
        if draft.plan.spec.nodes.watches_faults() {
            let limit = draft.plan.spec.max_signalled(needs.selected);
            text.extend(["; ", &messages::signal_limit(limit, needs.selected)]);
        }
    }
    if !surged.is_empty() {
        let pods = messages::count(surged.len(), "pod");
        text.extend(["; ", &pods, " would move with an extra replica: ", &messages::list(&surged)]);
    }
    let held = free.iter().flat_map(|pods| pods.held());
    let held: Vec<String> =
        held.map(|(pod, wait)| format!("{}/{} ({})", pod.namespace, pod.name, wait.reason)).collect();
    if !held.is_empty() {
        let pods = messages::count(held.len(), "pod");
        text.extend(["; ", &pods, " cannot be evicted now: ", &messages::list(&held)]);
    }
    let deleted = free.iter().flat_map(|pods| &pods.pods).filter(|judged| judged.is_deleted_at_deadline);
    let deleted: Vec<String> =
        deleted.map(|judged| format!("{}/{}", judged.pod.namespace, judged.pod.name)).collect();
    if !deleted.is_empty() {
        let pods = messages::count(deleted.len(), "pod");
        let more = " would be deleted at the deadline of their nodes if they are still there then: ";
        text.extend(["; ", &pods, more, &messages::list(&deleted)]);
    }
    let missing: Vec<String> = draft.targets.selection.missing.iter().map(ToString::to_string).collect();
    if !missing.is_empty() {
        text.extend(["; there is no node ", &messages::list(&missing)]);
    }
    for warning in draft.state.warnings.iter().filter(|warning| warning.foresees_failure()) {
        text.extend(["; warning: ", &warning.message]);
    }
    let hooks = checks::failing(draft).or(draft.findings.hooks.template.clone().map(|hold| hold.message));
    for more in [hooks.unwrap_or_default().whole(), closed::summary(draft), warnings(draft)]
        .iter()
        .filter(|more| !more.is_empty())
    {
        text.extend(["; ", more]);
    }
    text
}
