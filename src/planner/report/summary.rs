//! One line about many nodes. The complete text is in the status of each node.

use std::borrow::Cow;

use crate::api::{
    DrainPlanStatus, Message, NodePhase, NodeReason, NodeStatus, OnNodeTimeout, PlanWarning, WarningReason,
    compose,
};
use crate::cluster::Text;
use crate::planner::draft::PlanDraft;
use crate::planner::gates::checks;
use crate::planner::gates::hold::{Hold, Scope};
use crate::planner::messages;
use crate::planner::pods::evictable_pods::EvictablePods;
use crate::planner::state::plan_state::NodeState;

/// How many reasons a line shows. Each names [`messages::MAX_NAMES`] nodes.
const MAX_GROUPS: usize = 3;
/// The longest text of all groups together, in bytes.
const MAX_BYTES: usize = 480;

/// Says why pending nodes are not started. Nodes that wait for their turn are left out while others are in progress.
pub fn pending(draft: &PlanDraft<'_>) -> String {
    let is_idle = draft.state.in_progress().next().is_none();
    let is_shown = |hold: &Hold| hold.scope != Scope::Turn || (is_idle && !draft.is_preflight());
    // Thousands of nodes may wait for their turn.
    let others = draft.waiting.others.iter().any(is_shown).then(|| draft.holds());
    let listed = others.is_none().then_some(&draft.waiting.holds);
    let holds = others.into_iter().flatten().chain(listed.into_iter().flatten());
    let reasons = holds.filter(|(_, why)| is_shown(why)).map(|(name, Hold { reason, message, .. })| {
        let pods = draft.pods.get(name).filter(|_| *reason == NodeReason::Blocked);
        let blocker = pods.and_then(|pods| {
            let by_operator = || pods.pods.iter().find(|judged| judged.is_moved_by_operator());
            pods.blocking(&draft.policy)
                .min_by_key(|judged| judged.rank())
                .or_else(by_operator)
                .or_else(|| pods.worst().filter(|judged| !judged.awaits_surge()))
        });
        let why = blocker.and_then(|blocker| {
            let wait = blocker.judgement.wait.as_ref()?;
            let budgets: Vec<&str> = wait.budgets.iter().map(AsRef::as_ref).collect();
            let cause = messages::cause(wait.reason.as_str(), &blocker.pod.namespace, &budgets);
            Some(format!("{reason} ({cause})"))
        });
        (&**name, why.map_or_else(|| Cow::Borrowed(message), |why| Cow::Owned(why.into())))
    });
    group(reasons, 0)
}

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

/// Groups nodes by reason: `a, b, c and 4 more: this; d: that; and 2 more nodes`.
fn group<'a>(nodes: impl Iterator<Item = (&'a str, Cow<'a, Message>)>, not_listed: usize) -> String {
    let mut groups: Vec<(Cow<'_, Message>, Vec<&str>)> = Vec::new();
    for (name, why) in nodes {
        match groups.iter_mut().find(|(known, _)| *known == why) {
            Some((_, names)) => names.push(name),
            None => groups.push((why, vec![name])),
        }
    }
    let rest: usize = groups.iter().skip(MAX_GROUPS).map(|(_, names)| names.len()).sum();
    let each = MAX_BYTES / groups.len().clamp(1, MAX_GROUPS);
    let mut parts: Vec<String> = groups
        .into_iter()
        .take(MAX_GROUPS)
        .map(|(why, names)| format!("{}: {}", messages::list(&names), why.line(each)))
        .collect();
    if rest + not_listed > 0 {
        parts.push(format!("and {}", messages::count(rest + not_listed, "more node")));
    }
    parts.join("; ")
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
    for more in [hooks.unwrap_or_default().whole(), pending(draft), warnings(draft)]
        .iter()
        .filter(|more| !more.is_empty())
    {
        text.extend(["; ", more]);
    }
    text
}
