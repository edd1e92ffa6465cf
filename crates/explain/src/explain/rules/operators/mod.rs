//! Pods that an operator moves itself: their budget never allows an eviction, and people must not change it.

mod changes_budget;
mod moves_pod;
mod remedies;

pub use remedies::after_timeout;

use super::case::Case;
use crate::explain::judgement::Explanation;

/// Only an operator can let the pod go.
pub fn awaiting_operator(case: &Case<'_, '_>) -> Option<Explanation> {
    moves_pod::explain(case).or_else(|| changes_budget::explain(case))
}
