//! Why a pod waits: [`explain`] asks [`budget`] whether the Eviction API allows its eviction, [`scheduler`] where it can run, and
//! [`memory`] what the controller has done already.
//!
//! This crate is a part of `drainplan`, which exports its modules.

pub mod budget;
pub mod explain;
pub mod memory;
pub mod scheduler;

use drainplan_model::{api, cluster};
