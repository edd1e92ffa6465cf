//! Waits for things that no watch shows: the checks of a plan, and its Jobs.
//!
//! The planner asks by a request. The answer is in [`crate::memory::Memory`] at a later decision.

pub mod checks;
pub mod job_requests;
pub mod jobs;
pub mod probes;
