//! Which node is next?

pub mod canaries;
pub mod domains;
pub mod fastest;
pub mod precedence;
pub mod turns;
pub mod upgrades;
