//! What happens in a step, in words.

use std::collections::BTreeMap;

use drainplan_model::api::{DrainPlanStatus, NodePhase, NodeReason, Outlook, Reason};
use serde::Serialize;

use super::state::{Budget, PodState, State, phases, waiting};

/// Something that happens.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Happening {
    pub kind: Kind,
    pub text: String,
    /// Why pods have to wait, and what to change.
    pub why: Option<String>,
}

/// Whether something moves on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    Progress,
    /// A pod has to wait, and waiting helps.
    Slow,
    /// A pod has to wait, and waiting may help.
    Unclear,
    /// A pod cannot be evicted until somebody changes something.
    Never,
}

fn progress(text: String) -> Happening {
    Happening { kind: Kind::Progress, text, why: None }
}

/// Returns what has changed between two states.
pub fn changes(before: &State, after: &State) -> Vec<Happening> {
    let mut found = Vec::new();
    for (before, after) in before.nodes.iter().zip(&after.nodes) {
        if before.cordoned != after.cordoned {
            let word = if after.cordoned { "cordoned" } else { "uncordoned" };
            found.push(progress(format!("{} is {word}", after.name)));
        }
    }
    let known = places(before);
    let present = places(after);
    for (pod, (node, state)) in &present {
        let was = known.get(pod);
        let before = was.map(|(_, state)| *state);
        match (node, state) {
            (Some(node), PodState::Stopping) if before != Some(PodState::Stopping) => {
                found.push(progress(format!("{pod} is evicted from {node}")));
            }
            (Some(node), PodState::Ready) if before.is_some_and(|before| before != PodState::Ready) => {
                found.push(progress(format!("{pod} is Ready on {node}")));
            }
            (None, _) if was.is_none() => {
                found.push(progress(format!("The scheduler finds no node for {pod}")));
            }
            (Some(node), PodState::Starting) if was.is_none_or(|(node, _)| node.is_none()) => {
                found.push(progress(format!("{pod} starts on {node}")));
            }
            _ => {}
        }
    }
    for (before, after) in before.budgets.iter().zip(&after.budgets) {
        // At first the budget was not computed yet.
        if after.allowed > before.allowed && before.expected > 0 {
            found.push(progress(allows(after)));
        }
    }
    found
}

fn allows(budget: &Budget) -> String {
    format!("PDB {} has disruptionsAllowed: {} again", budget.name, budget.allowed)
}

/// Returns the node and the state of each pod.
fn places(state: &State) -> BTreeMap<&str, (Option<&str>, PodState)> {
    let unplaced = state.unplaced.iter().map(|pod| (&*pod.name, (None, pod.state)));
    let placed = state
        .nodes
        .iter()
        .flat_map(|node| node.pods.iter().map(|pod| (&*pod.name, (Some(&*node.name), pod.state))));
    unplaced.chain(placed).collect()
}

/// Returns what a status says that the one before did not: which pods have to wait, and which nodes have ended.
pub fn news(before: &DrainPlanStatus, after: &DrainPlanStatus) -> Vec<Happening> {
    let mut found: Vec<Happening> = Vec::new();
    let known = phases(before);
    for (node, phase) in phases(after) {
        let has_ended = phase.has_ended() && known.get(node) != Some(&phase);
        let reason =
            after.nodes.iter().find(|listed| listed.name == node).and_then(|node| node.reason.as_deref());
        if has_ended && phase == NodePhase::Done {
            found.push(progress(format!("{node} is drained")));
        } else if has_ended && reason == Some(NodeReason::TimedOut.as_str()) {
            let text = format!("{node} is not empty at its deadline, and the plan gives it up");
            found.push(Happening { kind: Kind::Never, text, why: None });
        }
    }
    let mut waits: BTreeMap<(Outlook, Option<u16>, &str), Vec<&str>> = BTreeMap::new();
    let known: Vec<(&str, &str)> = waiting(before).map(|pod| (&*pod.pod, &*pod.reason)).collect();
    for pod in waiting(after).filter(|pod| !known.contains(&(&*pod.pod, &*pod.reason))) {
        waits.entry((pod.outlook, refusal(&pod.reason), &pod.message)).or_default().push(&pod.pod);
    }
    found.extend(waits.into_iter().map(|((outlook, code, message), mut pods)| {
        pods.sort_unstable();
        let have = if pods.len() == 1 { "has" } else { "have" };
        let (kind, what) = match outlook {
            Outlook::WillClear => (Kind::Slow, format!("{have} to wait")),
            Outlook::MayClear => (Kind::Unclear, format!("{have} to wait until something changes")),
            Outlook::NeverClears => (Kind::Never, "cannot be evicted".to_owned()),
        };
        let answer = code.map_or_default(|code| format!(": the Eviction API answers {code}"));
        Happening { kind, text: format!("{} {what}{answer}", list(&pods)), why: Some(message.to_owned()) }
    }));
    found
}

/// Returns the status code with which the API server refuses the eviction of a pod that waits for this reason.
fn refusal(reason: &str) -> Option<u16> {
    match Reason::parse(reason)? {
        Reason::MultipleBudgets => Some(500),
        reason => reason.is_about_budgets().then_some(429),
    }
}

fn list(names: &[&str]) -> String {
    match names {
        [rest @ .., last] if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}
