//! Draws a standing plan, and signals that flap, spread to all nodes, or never clear.

use std::time::Duration;

use drainplan_model::api::{IntOrPercent, Repeat};
use drainplan_simulate::simulate::{CallFault, PlanEdit, ScenarioStep};
use kube::ResourceExt as _;
use serde_json::json;

use super::chance::Chance;
use super::scenario::Scenario;

/// The type of the condition.
pub const SICK: &str = "Sick";

/// Makes the first plan of some scenarios a standing one.
pub fn add(chance: &mut Chance, scenario: &mut Scenario) {
    if scenario.update.is_some() || scenario.nodes.len() < 2 || !chance.percent(15) {
        return;
    }
    let Some((_, plan)) = scenario.plans.first_mut() else { return };
    let spec = &mut plan.spec;
    let signal = json!([{"condition": SICK, "for": format!("{}s", chance.pick(&[0, 3, 15]).unwrap_or(&0))}]);
    let nodes = json!({"selector": {"matchLabels": {"pool": "old"}}, "when": signal});
    spec.nodes = serde_json::from_value(nodes).expect("nodes");
    spec.nodes.max_signalled = chance.percent(70).then(|| IntOrPercent::Int(chance.int(1, 3)));
    spec.pace.get_or_insert_default().soak = format!("{}s", chance.number(0, 5)).parse().ok();
    (spec.repeat, spec.preflight_only, spec.suspend) = (Some(Repeat::WhenNeeded), false, false);
    // Each check is asked twice a minute, and each window opens once a minute. That would take most steps of a long scenario.
    let is_quiet = spec.checks.is_empty() && spec.jobs.is_none() && spec.windows.is_empty();
    let lasts = Duration::from_mins(if is_quiet && chance.percent(30) { 70 } else { 8 });
    let name = plan.name_any();
    scenario.acts.retain(|(_, act)| keeps_the_view_fresh(act));
    scenario.acts.push((lasts, ScenarioStep::EditPlan(name, PlanEdit::Repeat(false))));

    let spreads_at = chance.percent(30).then(|| chance.millis(0, 60_000));
    for node in &scenario.nodes {
        let mut set = |at, is_true| {
            scenario.acts.push((at, ScenarioStep::SetCondition(node.name.clone(), SICK.to_owned(), is_true)));
        };
        let mut at = chance.millis(0, 40_000);
        match chance.number(0, 5) {
            0 | 1 => set(at, true),
            2 => {
                for flap in 0..2 * chance.number(1, 8) {
                    set(at, flap % 2 == 0);
                    let longest = if chance.percent(70) { 4_000 } else { 25_000 };
                    at += chance.millis(1_100, longest);
                }
            }
            _ => {}
        }
        if let Some(at) = spreads_at {
            set(at, true);
            if chance.percent(60) {
                set(at + chance.millis(20_000, 90_000), false);
            }
        }
    }
}

/// Whether the controller still knows the nodes of a few seconds ago, and what it has stored on them. The invariants rely on that.
fn keeps_the_view_fresh(act: &ScenarioStep) -> bool {
    !matches!(
        act,
        ScenarioStep::WatchStalls(..)
            | ScenarioStep::WatchBreaks(..)
            | ScenarioStep::WatchRepeats(..)
            | ScenarioStep::WatchFails(..)
            | ScenarioStep::Partition(..)
            | ScenarioStep::ServerRestarts(_)
            | ScenarioStep::Call(_, CallFault::Slow(_))
            | ScenarioStep::StripAnnotations(_)
            | ScenarioStep::AddNode(_)
            | ScenarioStep::DeleteNode(_)
            | ScenarioStep::EditPlan(_, PlanEdit::Names(_) | PlanEdit::Repeat(_))
    ) || matches!(act, ScenarioStep::EditPlan(plan, _) if plan != "plan-0")
}
