//! What to do now: [`planner`] decides, [`reconciler`] says when to decide and which requests may go out, and [`other_drains`]
//! explains the drains of other programs.
//!
//! This crate is an inner part of `drainplan`.

pub mod other_drains;
pub mod planner;
pub mod reconciler;
