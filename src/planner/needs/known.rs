//! What is kept between decisions.

use std::sync::Arc;

use super::survey::Survey;
use super::watched::Watched;
use crate::planner::state::plan_state::PlanState;

/// What the last decision knew about the nodes of a plan.
#[derive(Debug, Default)]
pub struct KnownNeeds {
    pub(super) watched: Watched,
    /// The survey, with the state of the plan that it follows from.
    pub(super) survey: Option<(Arc<PlanState>, Arc<Survey>)>,
    /// How many nodes all decisions together have read or judged.
    pub visited: usize,
}
