//! Which node is next?

pub mod fastest;
pub mod precedence;
pub mod queue;
pub mod turns;
