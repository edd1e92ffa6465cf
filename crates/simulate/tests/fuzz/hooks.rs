//! Draws checks and Jobs for the plans of a scenario, and what happens to them.

use std::time::Duration;

use drainplan_model::api::{DrainPlan, WaitFor};
use drainplan_simulate::simulate::{CallFault, CallKind, ScenarioStep};
use serde_json::json;

use super::chance::Chance;
use super::scenario::{FAULTY, Scenario};

/// Adds checks and Jobs to some plans.
pub fn add(chance: &mut Chance, scenario: &mut Scenario) {
    let mut acts = Vec::new();
    for (_, plan) in &mut scenario.plans {
        if chance.percent(15) {
            checks(chance, plan, &mut acts);
        }
        if chance.percent(20) {
            jobs(chance, plan, scenario.update.is_none(), &mut acts);
        }
    }
    scenario.acts.extend(acts);
}

fn checks(chance: &mut Chance, plan: &mut DrainPlan, acts: &mut Vec<(Duration, ScenarioStep)>) {
    for number in 0..chance.number(1, 2) {
        let query = format!("alert-{number}");
        let check = json!({"name": query, "query": query, "for": format!("{}s", chance.number(0, 8))});
        plan.spec.checks.push(serde_json::from_value(check).expect("a check"));
        let mut at = Duration::ZERO;
        for change in 0..chance.number(0, 5) {
            at += chance.millis(0, 15_000);
            acts.push((at, ScenarioStep::SetFailing(query.clone(), change % 2 == 0)));
        }
    }
    plan.spec.timeouts.get_or_insert_default().checks = format!("{}s", chance.number(10, 40)).parse().ok();
}

fn jobs(chance: &mut Chance, plan: &mut DrainPlan, may_fail: bool, acts: &mut Vec<(Duration, ScenarioStep)>) {
    let template = |chance: &mut Chance| match chance.number(0, 19) {
        0 if may_fail => Some("fails"),
        1 if may_fail => Some("hangs"),
        0..=14 => Some("succeeds"),
        _ => None,
    };
    let reboots = plan.spec.wait_for() == WaitFor::Reboot && chance.percent(60);
    let maintenance = if reboots { Some("works") } else { template(chance) };
    let jobs =
        json!({"beforeDrain": template(chance), "maintenance": maintenance, "afterReturn": template(chance)});
    plan.spec.jobs = serde_json::from_value(jobs).ok();
    let timeouts = plan.spec.timeouts.get_or_insert_default();
    timeouts.maintenance = timeouts.maintenance.take().or_else(|| "30s".parse().ok());
    for _ in 0..chance.number(0, 8) {
        let at = chance.millis(0, 40_000);
        match chance.number(0, 9) {
            0 if may_fail => acts.push((at, ScenarioStep::DeleteJobs)),
            1 if may_fail => {
                let back = (at + chance.millis(0, 40_000)).min(FAULTY);
                acts.extend(
                    [(at, true), (back, false)]
                        .map(|(at, is)| (at, ScenarioStep::SetFailing("succeeds".into(), is))),
                );
            }
            2 | 3 => acts.push((at, ScenarioStep::Call(CallKind::Job, CallFault::ResponseLost))),
            4 => acts.push((at, ScenarioStep::Call(CallKind::Status, CallFault::ResponseLost))),
            _ => acts.push((at, crash(chance))),
        }
    }
}

fn crash(chance: &mut Chance) -> ScenarioStep {
    ScenarioStep::CrashAfterCalls(u32::try_from(chance.number(1, 12)).unwrap_or(1), chance.millis(100, 2_000))
}
