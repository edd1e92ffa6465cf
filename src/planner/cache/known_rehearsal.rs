//! What the rehearsal of a waiting plan has found out so far.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::known_impact::Impact;
use crate::api::words::MAX_NAMES;
use crate::api::{PlanWarning, Problem};
use crate::cluster::Text;
use crate::planner::messages::remedies;

/// The rehearsal of one generation of a plan.
#[derive(Debug, Default)]
pub struct KnownRehearsal {
    pub generation: Option<i64>,
    /// When the next nodes are checked.
    pub due: Timestamp,
    /// The nodes that this pass has yet to check.
    pub left: Vec<Text>,
    /// What would block each node that something would block.
    pub blocked: BTreeMap<Text, Vec<Obstacle>>,
    /// The impact of the nodes that this pass has checked.
    pub impact: Impact,
    /// The result of the last complete pass.
    pub result: Option<Foreseen>,
}

/// What a status says about the next run.
#[derive(Debug, Clone, Default)]
pub struct Foreseen {
    pub warnings: Vec<PlanWarning>,
    /// The causes of blocked nodes, the most frequent first.
    pub causes: Vec<String>,
    pub impact: Vec<PlanWarning>,
    /// The same warnings and impact, with one problem for each cause.
    pub problems: Vec<Problem>,
}

impl Foreseen {
    /// Adds the impact of a plan. A shortened list gets the command for the whole one.
    pub fn add_impact(&mut self, impact: &Impact, plan: &str) {
        for mut problem in impact.problems() {
            self.impact.push(problem.to_warning());
            if problem.objects.len() > MAX_NAMES {
                problem.message.remedies.push(remedies::whole_impact(plan));
            }
            self.problems.push(problem.bounded());
        }
    }
}

/// One thing that would keep a node from being drained.
#[derive(Debug)]
pub struct Obstacle {
    /// The reason, with its budget. Nodes are counted by it.
    pub cause: String,
    /// An example with the remedy. It has no nodes yet.
    pub problem: Problem,
    /// Whether a drain in progress may be the cause, so that it is gone before the next run.
    pub may_be_of_drain: bool,
}
