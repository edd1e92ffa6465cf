//! Which node is next?

pub mod fastest;
pub mod queue;
