//! `status.nodeCounts`: the number of nodes in each phase.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::words::count;

/// Number of nodes in each phase.
#[derive(JsonSchema, Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Stored", into = "Stored")]
pub struct NodeCounts {
    pub total: i32,
    pub pending: i32,
    pub draining: i32,
    pub maintenance: i32,
    pub done: i32,
    pub failed: i32,
    pub skipped: i32,
    pub blocked: i32,
}

/// Writes `2 of 3 nodes done, 1 failed`.
impl fmt::Display for NodeCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {} done", self.done, count(self.total, "node"))?;
        let others = [
            (self.draining, "draining"),
            (self.maintenance, "in maintenance"),
            (self.failed, "failed"),
            (self.skipped, "skipped"),
            (self.blocked, "blocked"),
        ];
        others
            .iter()
            .filter(|(number, _)| *number > 0)
            .try_for_each(|(number, state)| write!(f, ", {number} {state}"))
    }
}

// Each release has stored one of `maintenance` and `handedOff`, so neither is required. Both are written, for the programs that
// read them.
#[derive(JsonSchema, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Stored {
    /// All nodes of the plan.
    total: i32,
    /// Nodes that have not been started.
    pending: i32,
    /// Nodes that are being drained.
    draining: i32,
    /// Empty nodes whose maintenance the plan waits for.
    maintenance: Option<i32>,
    /// Deprecated: use maintenance.
    handed_off: Option<i32>,
    /// Nodes that are done.
    done: i32,
    /// Nodes that have failed.
    failed: i32,
    /// Nodes that were deleted before they were done.
    skipped: i32,
    /// Pending nodes with the reason Blocked.
    blocked: i32,
}

impl From<Stored> for NodeCounts {
    fn from(stored: Stored) -> Self {
        let Stored { total, pending, draining, maintenance, handed_off, done, failed, skipped, blocked } =
            stored;
        let maintenance = maintenance.or(handed_off).unwrap_or(0);
        Self { total, pending, draining, maintenance, done, failed, skipped, blocked }
    }
}

impl From<NodeCounts> for Stored {
    fn from(counts: NodeCounts) -> Self {
        let NodeCounts { total, pending, draining, maintenance, done, failed, skipped, blocked } = counts;
        let (maintenance, handed_off) = (Some(maintenance), Some(maintenance));
        Self { total, pending, draining, maintenance, handed_off, done, failed, skipped, blocked }
    }
}
