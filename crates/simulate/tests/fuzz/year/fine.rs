//! What exit code 0 of `kubectl drainplan status` promises, when somebody asks just before a window.

use std::collections::{BTreeMap, BTreeSet};

use drainplan_model::api::{DrainPlan, DrainPlanStatus, Problem, names};
use drainplan_model::cluster::{Claim, Node, Text};
use drainplan_planner::planner::{Unplanned, selects};
use drainplan_simulate::simulate::{ScenarioStep, TraceEvent};
use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;

use super::happenings::{DAY, Year};
use super::rules::{PASSED_OVER, STARTS};
use super::windows::Window;
use crate::verdict::{Verdict, hold_unless};

/// A status may take so long to report a node that has become unhealthy.
const NOTICE: SignedDuration = SignedDuration::from_mins(12);
/// Such a window is long enough for all nodes.
const LONG: SignedDuration = SignedDuration::from_hours(6);

/// A window before which `status` has exited with 0.
struct Promise {
    window: Window,
    asked_at: Timestamp,
    /// The nodes that needed a reboot then.
    nodes: BTreeSet<Text>,
    /// The plans that have begun a drain since.
    drains: BTreeSet<String>,
    /// Whether something that the API server does not show could fail a node.
    has_hidden_cause: bool,
}

#[derive(Default)]
pub struct Fine {
    /// By the name of the plan.
    promises: BTreeMap<String, Promise>,
    /// When a plan has last had each node, or a person has uncordoned it. Plans then leave it alone for up to a day.
    touched: BTreeMap<Text, Timestamp>,
}

impl Fine {
    pub fn fact(&mut self, year: &Year, fact: &TraceEvent) {
        let now = year.world.now();
        match fact {
            TraceEvent::NodePatched { before, after, .. } if before.unschedulable || after.unschedulable => {
                self.touched.insert(after.name.clone(), now);
                for promise in self.promises.values_mut() {
                    promise.drains.extend(Claim::on(after).map(|claim| claim.plan.to_owned()));
                }
            }
            TraceEvent::StepApplied(ScenarioStep::Uncordon(node)) => {
                self.touched.insert(node.as_str().into(), now);
            }
            _ => {}
        }
    }

    /// Asks `status` before a window.
    pub fn ask(&mut self, year: &Year, plan: &DrainPlan, window: Window) {
        let now = year.world.now();
        let needs_plan = |node: &&std::sync::Arc<Node>| {
            year.unpatched.contains(&*node.name)
                && node.labels.get(names::REBOOT_REQUIRED).is_some()
                && selects(&plan.spec.nodes, node)
                && !node.unschedulable
                && self.touched.get(&node.name).is_none_or(|at| *at + DAY < now)
        };
        let nodes: BTreeSet<Text> =
            year.world.store().cluster().nodes().filter(needs_plan).map(|node| node.name.clone()).collect();
        if !plan.spec.suspend && !nodes.is_empty() && exits_with_0(year) {
            year.log(|| format!("status exits with 0, and {nodes:?} need {}", plan.name_any()));
            let has_hidden_cause = year.has_hidden_cause();
            let promise = Promise { window, asked_at: now, nodes, drains: BTreeSet::new(), has_hidden_cause };
            self.promises.insert(plan.name_any(), promise);
        }
    }

    /// Judges the windows that have closed.
    pub fn look(&mut self, year: &Year) -> Verdict {
        let now = year.world.now();
        for (plan, promise) in self.promises.extract_if(.., |_, promise| promise.window.closes <= now) {
            let Promise { window, asked_at, nodes, drains, has_hidden_cause } = promise;
            let has_changed = year.has_changed_for("", asked_at - NOTICE);
            let left: Vec<&Text> = nodes.iter().filter(|name| year.unpatched.contains(&***name)).collect();
            let describe = || format!("status exited with 0 at {asked_at}, and {plan} has left {left:?}");
            hold_unless(STARTS, has_changed, !drains.is_empty(), describe)?;
            let has_time = window.closes.duration_since(window.opens) >= LONG;
            if has_time {
                hold_unless(PASSED_OVER, has_changed || has_hidden_cause, left.is_empty(), describe)?;
            }
        }
        Ok(())
    }
}

fn exits_with_0(year: &Year) -> bool {
    let store = year.world.store();
    let statuses = store.plans().filter_map(|plan| plan.status.as_ref());
    let unplanned = Unplanned::of(store.cluster(), store.plans().map(AsRef::as_ref), true);
    !unplanned.lacks_plan && !statuses.flat_map(DrainPlanStatus::problems).any(Problem::is_error)
}
