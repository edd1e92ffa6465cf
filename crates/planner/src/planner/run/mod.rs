//! In which order does a plan take its steps? [`advance`] has the order. These files put the results of all others into the draft.

pub mod advance;
pub mod in_progress;
pub mod plan_end;
pub mod preflight;
pub mod prepare;
pub mod queue;
pub mod rehearsal;
pub mod standing;
pub mod start;
pub mod targets;
pub mod warn;
