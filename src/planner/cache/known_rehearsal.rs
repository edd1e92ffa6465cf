//! What the rehearsal of a waiting plan has found out so far.

use std::collections::BTreeMap;

use jiff::Timestamp;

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
    /// The result of the last complete pass.
    pub warnings: Option<Vec<PlanWarning>>,
}

/// One thing that would keep a node from being drained.
#[derive(Debug)]
pub struct Obstacle {
    /// The reason, with its budget. Nodes are counted by it.
    pub cause: String,
    /// A sentence with an example and the remedy.
    pub advice: String,
}
