//! Reduces a failing scenario, as long as it still fails in the same way.

use drainplan_model::api::PodPolicy;
use drainplan_simulate::simulate::{PlanEdit, ScenarioStep, Timing};
use kube::ResourceExt as _;

use super::scenario::Scenario;

/// Maximum number of tried reductions.
const MAX_TRIES: u32 = 600;

struct Shrinker<F> {
    best: Scenario,
    fails: F,
    tries: u32,
}

/// Returns the smallest scenario found for which `fails` is true.
pub fn shrink(scenario: &Scenario, fails: impl FnMut(&Scenario) -> bool) -> Scenario {
    let mut shrinker = Shrinker { best: scenario.clone(), fails, tries: MAX_TRIES };
    loop {
        let smaller = shrinker.drop_parts() | shrinker.simplify();
        if !smaller || shrinker.tries == 0 {
            return shrinker.best;
        }
    }
}

/// Whether the remaining plans still get the edits that let them end. Without these they fail for a new reason.
fn keeps_final_edits(before: &Scenario, smaller: &Scenario) -> bool {
    let is_needed = |act: &ScenarioStep| match act {
        ScenarioStep::EditPlan(name, PlanEdit::PreflightIsOver | PlanEdit::Repeat(false)) => {
            smaller.plans.iter().any(|(_, plan)| plan.name_any() == *name)
        }
        _ => false,
    };
    let count = |scenario: &Scenario| scenario.acts.iter().filter(|(_, act)| is_needed(act)).count();
    count(smaller) == count(before)
}

impl<F: FnMut(&Scenario) -> bool> Shrinker<F> {
    fn accept(&mut self, change: impl FnOnce(&mut Scenario)) -> bool {
        if self.tries == 0 {
            return false;
        }
        self.tries -= 1;
        let mut smaller = self.best.clone();
        change(&mut smaller);
        let fails = keeps_final_edits(&self.best, &smaller) && (self.fails)(&smaller);
        if fails {
            self.best = smaller;
        }
        fails
    }

    /// Removes acts, plans, workloads, budgets and nodes; first many at once.
    fn drop_parts(&mut self) -> bool {
        let acts = self.drop_some(|scenario| &mut scenario.acts);
        let plans = self.drop_some(|scenario| &mut scenario.plans);
        // Without the pods of its DaemonSet, no plan could notice what an update does.
        let workloads = self.best.update.is_none() && self.drop_some(|scenario| &mut scenario.workloads);
        let budgets = self.drop_some(|scenario| &mut scenario.budgets);
        let spares = self.drop_some(|scenario| &mut scenario.spares);
        let actors = self.drop_some(|scenario| &mut scenario.actors);
        let nodes = self.drop_some(|scenario| &mut scenario.nodes);
        let endless = self.drop_some(|scenario| &mut scenario.endless);
        endless | acts | plans | workloads | budgets | spares | actors | nodes
    }

    fn drop_some<T>(&mut self, list: impl Fn(&mut Scenario) -> &mut Vec<T>) -> bool {
        let mut smaller = false;
        let mut chunk = list(&mut self.best).len();
        while chunk > 0 {
            let mut at = 0;
            while at < list(&mut self.best).len() {
                let dropped = self.accept(|scenario| {
                    let list = list(scenario);
                    let end = (at + chunk).min(list.len());
                    list.drain(at..end);
                });
                smaller |= dropped;
                if !dropped {
                    at += chunk;
                }
            }
            chunk /= 2;
        }
        smaller
    }

    /// Simplifies the remaining parts.
    fn simplify(&mut self) -> bool {
        let mut smaller = self.best.processes > 1 && self.accept(|scenario| scenario.processes = 1);
        smaller |= self.best.timing != Timing::default()
            && self.accept(|scenario| scenario.timing = Timing::default());
        smaller |= self.best.housed && self.accept(|scenario| scenario.housed = false);
        smaller |= self.best.most_cordoned.is_some() && self.accept(|scenario| scenario.most_cordoned = None);
        for at in 0..self.best.workloads.len() {
            while self.best.workloads.get(at).is_some_and(|workload| workload.replicas > 1) {
                let fewer = |scenario: &mut Scenario| {
                    if let Some(workload) = scenario.workloads.get_mut(at) {
                        workload.replicas -= 1;
                    }
                };
                if !self.accept(fewer) {
                    break;
                }
                smaller = true;
            }
        }
        for at in 0..self.best.plans.len() {
            let plain = |scenario: &mut Scenario| {
                if let Some((_, plan)) = scenario.plans.get_mut(at) {
                    plan.spec.max_failed_nodes = None;
                    plan.spec.on_node_timeout = None;
                    plan.spec.pods = Some(PodPolicy::default());
                }
            };
            let mut plainer = self.best.clone();
            plain(&mut plainer);
            let differs = plainer.plans.get(at).map(|(_, plan)| &plan.spec)
                != self.best.plans.get(at).map(|(_, plan)| &plan.spec);
            smaller |= differs && self.accept(plain);
        }
        smaller
    }
}
