//! When a plan may work.

pub mod calendar;
pub mod window_state;
