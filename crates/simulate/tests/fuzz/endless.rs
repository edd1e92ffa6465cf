//! Faults that never stop. Every plan must end all the same: no wait may have a deadline that the awaited object can move.

use std::time::Duration;

use drainplan_simulate::simulate::{ScenarioStep, WorkloadSetup};
use serde_json::json;

use super::chance::Chance;
use super::draw::{self, budget};
use super::scenario::{Scenario, plan};

/// Returns a scenario with faults, some of which repeat without end.
pub fn scenario(seed: u64) -> Scenario {
    let mut scenario = draw::scenario(seed);
    let mut chance = Chance::new(seed ^ 0xE4D1);
    if chance.percent(40) {
        // One plan that waits for replacements, and nothing else that could end it.
        let all = json!({"nodes": {"selector": {"matchLabels": {"pool": "old"}}}, "timeouts": {"node": "60s", "operator": "5s"},
            "pods": {"unmanaged": "Evict", "emptyDir": "Evict", "surge": "WhenBlocked"}, "afterDrain": {"then": "Uncordon"}});
        scenario.plans = vec![(Duration::ZERO, plan("plan-0", &all))];
        scenario.actors.clear();
        scenario.acts.clear();
    }
    for workload in scenario.workloads.clone() {
        of_workload(&mut chance, &workload, &mut scenario);
    }
    for node in scenario.nodes.iter().map(|node| node.name.clone()) {
        let key = || "medik8s.io/drain".to_owned();
        let steps = match chance.number(0, 15) {
            0 => [ScenarioStep::NodePressed(node.clone()), ScenarioStep::NodeRelieved(node)],
            1 => [ScenarioStep::Taint(node.clone(), key()), ScenarioStep::Untaint(node, key())],
            _ => continue,
        };
        scenario.endless.extend(steps.map(|step| (period(&mut chance), step)));
    }
    if chance.percent(15) {
        let crash = ScenarioStep::Crash(0, chance.millis(200, 8_000));
        scenario.endless.push((period(&mut chance) + Duration::from_secs(40), crash));
    }
    scenario
}

fn of_workload(chance: &mut Chance, workload: &WorkloadSetup, scenario: &mut Scenario) {
    let key = workload.key();
    let step = match chance.number(0, 9) {
        0..=4 => {
            scenario.acts.push((Duration::ZERO, ScenarioStep::BreakNewPods(key.clone())));
            ScenarioStep::DeleteUnreadyPods(key)
        }
        5 => ScenarioStep::DeletePod(key, chance.count(0, 9)),
        6 => ScenarioStep::PodFails(key, chance.count(0, 9), chance.millis(500, 60_000)),
        7 => {
            let other = ScenarioStep::PutBudget(budget(chance, workload, &workload.name));
            scenario.endless.push((period(chance), other));
            ScenarioStep::PutBudget(budget(chance, workload, &workload.name))
        }
        _ => return,
    };
    scenario.endless.push((period(chance), step));
}

/// Returns a period that is shorter than the time for which a new pod counts as starting.
fn period(chance: &mut Chance) -> Duration {
    chance.millis(20_000, 240_000)
}
