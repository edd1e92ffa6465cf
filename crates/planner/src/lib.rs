//! What to do now: [`planner`] decides, [`reconciler`] says when to decide and which requests may go out, and [`other_drains`]
//! explains the drains of other programs.
//!
//! This crate is a part of `drainplan`, which exports its modules.

pub mod other_drains;
pub mod planner;
pub mod reconciler;

use drainplan_explain::{budget, explain, memory, scheduler};
use drainplan_model::{api, cluster};
