//! Who owns the cordon of a node? No other module sets or lifts one.
//!
//! [`keepers`] reads from the marks of a node who wants it cordoned, and [`order`] whether a maintenance may still come. [`rules`] says
//! which keepers a plan may overrule. [`claim`] has the writes of a plan that holds a node. [`ending`] says how its work has ended,
//! and [`release`] what becomes of its cordon. [`failed`] has the cordon of a node without a claim, and [`autoscaler`] guards both.

pub mod autoscaler;
pub mod claim;
pub mod ending;
pub mod failed;
pub mod keepers;
pub mod order;
pub mod release;
pub mod report;
pub mod rules;
