//! Who owns the cordon of a node? No other module sets or lifts one.
//!
//! [`keepers`] reads from the marks of a node who wants it cordoned, and [`order`] whether a maintenance may still come. [`rules`] says
//! which keepers a plan may overrule. [`claim`] has the writes of a plan that holds a node. [`ending`] says how its work has ended,
//! and [`release`] decides each uncordon.

pub mod claim;
pub mod ending;
pub mod keepers;
pub mod order;
pub mod release;
pub mod report;
pub mod rules;
