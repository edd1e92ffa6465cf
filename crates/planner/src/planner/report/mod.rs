//! What users read about a plan: status, conditions, events.

pub mod announcement;
mod blockers;
pub mod changes;
mod columns;
pub mod conditions;
pub mod counts;
pub mod events;
mod history;
pub mod news;
pub mod nodes;
pub mod notice;
mod problems;
pub mod size_limit;
pub mod status;
pub mod summary;
pub mod team_events;
pub mod unplanned;
pub mod urgency;
pub mod usual_impact;
