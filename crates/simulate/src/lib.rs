//! What would happen: [`simulate`] runs the planner on a virtual cluster, [`forecast`] says when a plan will be done, and [`lab`]
//! describes the steps of a drain.
//!
//! This crate is an inner part of `drainplan`.

pub mod forecast;
pub mod lab;
pub mod simulate;
