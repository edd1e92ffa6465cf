//! What the courses show, and what no course can show. Nothing here runs a simulation.

mod assumed;
mod doubts;
pub mod gaps;
mod holds;
pub mod impact;
pub mod losses;
pub mod minimum;
pub mod new_machines;
pub mod plan;
mod problems;
mod risks;
pub mod unread;
pub mod verdict;
