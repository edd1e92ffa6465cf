//! Which simulations run. `cases.rs` and `evidence.rs` choose those of an upgrade, and `changes.rs` runs those that may save a plan time.

pub mod budgets;
pub mod cases;
pub mod changes;
pub mod evidence;
pub mod faster;
pub mod pace;
mod room;
pub mod simulator;
mod suspects;
pub mod workers;
