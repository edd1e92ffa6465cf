//! Draws what comes between a step of a plan and its result: Jobs that their own work ends, work that was not needed, a plan that
//! vanishes, and plans or people who act on the same nodes.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, PodAction, WaitFor, WhenCordoned};
use drainplan_simulate::simulate::{Delay, MaintenanceSetup, PlanEdit, ScenarioStep, Work};
use kube::ResourceExt as _;
use serde_json::json;

use super::chance::Chance;
use super::scenario::Scenario;

/// Changes some plans of a scenario.
pub fn add(chance: &mut Chance, scenario: &mut Scenario) {
    let is_overnight = scenario.update.is_some();
    if !is_overnight && chance.percent(25) {
        restart_all(chance, scenario);
    }
    for (_, plan) in &mut scenario.plans {
        if plan.spec.wait_for() == WaitFor::Upgrade && chance.percent(50) {
            // The nodes begin with v1.37.2, and an upgrade by hand gives them v1.38.0 with a suffix.
            let versions = ["1.37.3", "v1.37.3+k3s1", "v1.37.3", "v1.38.0", "v1.37.2"];
            plan.spec.after_drain.get_or_insert_default().kubelet_version =
                chance.pick(&versions).map(ToString::to_string);
        }
        if !is_overnight {
            rules(chance, plan);
            scenario.acts.extend(restarts(chance, plan));
        }
    }
    if let [(_, first), others @ ..] = scenario.plans.as_mut_slice()
        && !first.spec.checks.is_empty()
    {
        for (_, other) in others.iter_mut().filter(|_| chance.percent(70)) {
            other.spec.checks.clone_from(&first.spec.checks);
            other.spec.timeouts.get_or_insert_default().checks = Some(first.spec.checks_timeout());
        }
    }
}

/// Lets all plans reboot or upgrade their nodes, and half of the time behind one check. Few plans would do so by chance.
fn restart_all(chance: &mut Chance, scenario: &mut Scenario) {
    let has_check = chance.percent(50);
    scenario.actors.clear();
    for (_, plan) in &mut scenario.plans {
        let (wait_for, work) = if chance.percent(50) {
            (WaitFor::Reboot, Work::Reboot)
        } else {
            (WaitFor::Upgrade, Work::Upgrade)
        };
        plan.spec.after_drain.get_or_insert_default().wait_for = Some(wait_for);
        let timeouts = plan.spec.timeouts.get_or_insert_default();
        timeouts.maintenance = "60s".parse().ok();
        if has_check && plan.spec.checks.is_empty() {
            timeouts.checks = "30s".parse().ok();
            let check =
                json!({"name": "alert-0", "query": "alert-0", "for": format!("{}s", chance.number(0, 4))});
            plan.spec.checks.extend(serde_json::from_value(check).ok());
        }
        let (begins, well) = (Delay::After(chance.millis(0, 2_000)), Delay::After(chance.millis(0, 3_000)));
        scenario.actors.push((
            plan.name_any(),
            MaintenanceSetup { begins, work, takes: chance.millis(100, 8_000), well },
        ));
    }
}

fn rules(chance: &mut Chance, plan: &mut DrainPlan) {
    if chance.percent(15) {
        plan.spec.nodes.when_cordoned = Some(WhenCordoned::Skip);
    }
    for rule in plan.spec.pods.iter_mut().flat_map(|pods| &mut pods.rules) {
        match rule.action {
            Some(PodAction::AwaitCompletion) if chance.percent(50) => {
                rule.at_most = format!("{}s", chance.number(1, 4)).parse().ok();
            }
            Some(PodAction::Evict) if chance.percent(20) => rule.action = Some(PodAction::AwaitOperator),
            _ => {}
        }
    }
}

/// Lets a Job reboot or upgrade the nodes. Returns what people do to the plan meanwhile.
fn restarts(chance: &mut Chance, plan: &mut DrainPlan) -> Option<(Duration, ScenarioStep)> {
    if !plan.spec.awaits_restart() || chance.percent(35) {
        return None;
    }
    let templates = ["orders", "orders", "orders", "works", "completes", "picky"];
    plan.spec.jobs.get_or_insert_default().maintenance = chance.pick(&templates).map(ToString::to_string);
    let step = match chance.number(0, 3) {
        0 | 1 => ScenarioStep::DeletePlan(plan.name_any()),
        2 => ScenarioStep::EditPlan(plan.name_any(), PlanEdit::Names(vec!["spare-0".to_owned()])),
        _ => return None,
    };
    Some((chance.millis(2_000, 30_000), step))
}
