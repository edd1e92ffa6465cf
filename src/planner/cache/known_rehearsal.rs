//! What the rehearsal of a waiting plan has found out so far.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::known_impact::Impact;
use crate::api::PlanWarning;
use crate::cluster::Text;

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
}

/// One thing that would keep a node from being drained.
#[derive(Debug)]
pub struct Obstacle {
    /// The reason, with its budget. Nodes are counted by it.
    pub cause: String,
    /// A sentence with an example and the remedy.
    pub advice: String,
    /// Whether a drain in progress may be the cause, so that it is gone before the next run.
    pub may_be_of_drain: bool,
}
