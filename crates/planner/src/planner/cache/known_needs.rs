//! What is known about the signals of the nodes.

use std::sync::Arc;

use crate::planner::needs::survey::Survey;
use crate::planner::needs::watched::Watched;
use crate::planner::stored::plan_state::PlanState;

/// What the last decision knew about the nodes of a plan.
#[derive(Debug, Default)]
pub struct KnownNeeds {
    pub watched: Watched,
    /// The survey, with the state of the plan that it follows from.
    pub survey: Option<(Arc<PlanState>, Arc<Survey>)>,
    /// How many nodes all decisions together have read or judged.
    pub visited: usize,
}
