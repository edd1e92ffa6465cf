//! When will a plan be done, and will the next upgrade by a provider succeed? Both answers come from a simulated copy of the cluster.
//!
//! `plan.rs` and `upgrade.rs` with `of_pool.rs` lead a `question/` through the same stages: `trials/` chooses the simulations, `courses/`
//! runs each, `findings/` turns them into an `answer/`, and `words/` tells it.

mod answer;
mod courses;
mod findings;
mod of_pool;
mod plan;
mod question;
#[cfg(test)]
mod tests;
mod trials;
pub mod upgrade;
mod words;

pub use answer::plan::{
    Assumed, BudgetForecast, FasterBy, Forecast, NoRoom, NodeForecast, Slowest, Wait, span,
};
pub use answer::verdict::{NotChecked, Verdict};
pub use courses::limits::Limit;
pub use courses::plan::Watch;
pub use findings::unread::describe_absent;
pub use plan::{NoForecast, expected_course, forecast, forecast_on, verdict, watch};
pub use question::overlay::{lay_over, new_plan};
pub use question::plan::{Assumptions, Question};
pub use trials::budgets::{Unavailable, patch};
pub use trials::workers::{OneByOne, Progress, Workers};
pub use words::markup::{self, STYLE, page_with};
pub use words::page::{body, page};
