//! The last search of a plan for its next nodes. Only a forecast reuses it: see `Settings::search_pause`.

use drainplan_model::cluster::Text;
use jiff::Timestamp;

use crate::planner::draft::hold::Hold;

/// What a search has found that started no node.
#[derive(Debug)]
pub struct LastSearch {
    pub valid_until: Timestamp,
    /// How many nodes were in progress, and how many were held by any plan. A node that comes back ends the pause.
    pub nodes: (usize, usize),
    pub upcoming: Vec<Text>,
    pub hold: Option<Hold>,
}
