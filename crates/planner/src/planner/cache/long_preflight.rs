//! What a preflight over many nodes has found out so far.

use std::collections::BTreeMap;

use drainplan_model::api::Problem;
use drainplan_model::cluster::Text;

use crate::planner::draft::evictable_pods::EvictablePods;
use crate::planner::draft::hold::Hold;
use crate::planner::draft::impact::Impact;

/// A preflight over many nodes that is in progress.
#[derive(Debug, Default)]
pub struct LongPreflight {
    pub generation: Option<i64>,
    pub checked: BTreeMap<Text, CheckedNode>,
}

/// A node of a preflight: why it would not be started, and its pods.
#[derive(Debug)]
pub struct CheckedNode {
    pub hold: Hold,
    pub pods: Option<EvictablePods>,
    pub warnings: Vec<Problem>,
    pub impact: Impact,
    /// Whether the API server has answered all questions about the pods.
    pub is_complete: bool,
}
