//! The messages of conditions: some numbers, and then the problems of the status.

use drainplan_model::api::{DrainPlanStatus, NodeReason, Problem};
use drainplan_model::cluster::Text;

use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::plan::PlanDraft;
use crate::planner::messages;

/// The bytes of one problem, and of all of them. A condition has 2,048.
const MAX_PROBLEM: usize = 700;
const MAX_PROBLEMS: usize = 1500;

/// Returns as many problems as fit, in one line. No command is cut.
pub fn line<'p>(problems: impl IntoIterator<Item = &'p Problem>) -> String {
    let mut problems = problems.into_iter();
    let mut line = String::new();
    while let Some(problem) = problems.next() {
        let sentence = problem.to_message().line(MAX_PROBLEM);
        if line.is_empty() {
            line = sentence;
        } else if line.len() + sentence.len() <= MAX_PROBLEMS {
            line = format!("{}; {sentence}", line.trim_end_matches('.'));
        } else {
            return format!("{line}; status.problems has {} more", problems.count() + 1);
        }
    }
    line
}

/// Returns the problems of the present in one line.
pub fn of_present(status: &DrainPlanStatus) -> String {
    line(present(status))
}

fn present(status: &DrainPlanStatus) -> impl Iterator<Item = &Problem> {
    status.problems().iter().filter(|it| !it.foreseen && !it.is_impact())
}

/// Says what a preflight has found.
pub fn preflight(draft: &PlanDraft<'_>, status: &DrainPlanStatus) -> String {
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
        text.extend([
            "; ",
            &pods,
            " would wait for a replacement that starts first: ",
            &messages::list(&surged),
        ]);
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
    let problems = line(present(status).filter(|it| !it.has(NodeReason::PreflightOnly)));
    if problems.is_empty() { text } else { format!("{text}; {problems}") }
}
