//! A short scene without any plan: `kubectl drain` is stuck, and the controller says why.

use std::time::Duration;

use anyhow::{Result, bail};
use harness::{Check, Installation};

use super::held::HELD;
use super::screen::{Colour, judge, paint, say, typed, wrap};
use super::story::Story;

const LIMIT: Duration = Duration::from_mins(3);
const EXPECTED: &str = "without a plan, an event on the budget says why somebody else's drain is stuck";
/// Karpenter's sign of a drain. A node that is only cordoned is reported a minute later.
const TAINT: &str = "karpenter.sh/disrupted:NoSchedule";

/// Drains a node whose budget never allows it. Returns whether the budget got its event.
pub async fn run(installation: &Installation, story: &Story) -> Result<bool> {
    let Some(held) = HELD.iter().find(|held| held.replicas == 1 && held.reason == "BudgetNeverAllows") else {
        bail!("the demo has no single pod that can never be evicted");
    };
    let kubectl = async |line: String| {
        typed(&format!("kubectl {line}"));
        installation.testbed.kubectl(&line.split(' ').collect::<Vec<_>>()).await
    };
    kubectl(format!("taint node {} {TAINT}", held.node)).await?;
    if kubectl(format!("drain {} --timeout=2s", held.node)).await.is_ok() {
        bail!("kubectl has drained {} in spite of its budget", held.node);
    }
    say!("  kubectl gives up, and names no budget. The controller has published this event:");
    let told = story.events.until("an event on the budget", LIMIT, |record| {
        let mut explained = record.now.values().filter(|event| event.action.as_deref() == Some("Explain"));
        let on_budget = explained.find(|event| {
            event
                .regarding
                .as_ref()
                .is_some_and(|object| object.kind.as_deref() == Some("PodDisruptionBudget"))
        });
        on_budget
            .and_then(|event| event.note.clone())
            .map_or(Check::NotYet("no event".to_owned()), Check::Found)
    });
    let note = told.await.unwrap_or_else(|error| format!("{error:#}"));
    for line in wrap(&note, 110) {
        say!("    {}", paint(Colour::Yellow, &line));
    }
    kubectl(format!("taint node {} {TAINT}-", held.node)).await?;
    kubectl(format!("uncordon {}", held.node)).await?;
    let is_good = held.parts.iter().all(|part| note.contains(part));
    Ok(judge(EXPECTED, (!is_good).then_some(note).as_slice()))
}
