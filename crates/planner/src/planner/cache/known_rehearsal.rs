//! What the rehearsal of a waiting plan has found out so far.

use std::collections::BTreeMap;
use std::sync::Arc;

use drainplan_model::api::Problem;
use drainplan_model::cluster::{Pod, Text};
use jiff::Timestamp;

use crate::planner::draft::foreseen::Foreseen;
use crate::planner::draft::impact::Impact;

/// The rehearsal of one generation of a plan.
#[derive(Debug, Default)]
pub struct KnownRehearsal {
    pub generation: Option<i64>,
    /// When the next nodes are checked.
    pub due: Timestamp,
    /// The nodes that this pass has yet to check.
    pub left: Vec<Text>,
    /// What would block each node that something would block.
    pub blocked: BTreeMap<Text, Box<[Obstacle]>>,
    /// What the previous leader has said about blocked nodes. These causes are older than the drains in progress.
    pub inherited: Foreseen,
    /// The nodes in progress that may have those causes. The causes stay until this leader has checked these nodes too.
    pub unseen: Vec<Text>,
    /// The impact of the nodes that this pass has checked.
    pub impact: Impact,
    /// The result of the last complete pass.
    pub result: Option<Foreseen>,
}

/// One thing that would keep a node from being drained.
#[derive(Debug)]
pub struct Obstacle {
    /// The workload that is the example, if pods are the cause.
    pub workload: String,
    /// An example with the remedy. It has no nodes yet.
    pub problem: Problem,
    /// Whether `pods.surge` would free the example.
    pub would_move: bool,
    /// All pods of the node that have this cause, if it is a loss.
    pub refused: Vec<Arc<Pod>>,
}
