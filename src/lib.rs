//! drainplan drains Kubernetes nodes for maintenance and says why a drain has not finished yet.
//!
//! Only [`api`], the custom resource, is meant for other programs. The other modules are public for drainplan's own programs and tests.
//! `controller` and `cli` need the feature `client`. All others come from the pure crates in `crates/`, which have no client, no clock
//! and no log. `docs/development/architecture.md` is a map of them.
//!
//! # Example
//!
//! This program creates a plan, and reads its status. New versions add fields to these structs and values to these enums. Your program
//! keeps compiling if, like this one, it ends each struct with `..Default::default()` and each `match` with a `_` arm.
//!
//! ```no_run
#![doc = include_str!("../examples/drain_node.rs")]
//! ```

#[cfg(feature = "client")]
#[doc(hidden)]
pub mod cli;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod controller;
#[cfg(test)]
#[cfg(feature = "client")]
#[allow(dead_code, reason = "the tests of `other_drains` use the rest")]
#[path = "../crates/planner/src/other_drains/fleet.rs"]
mod fleet;

#[doc(hidden)]
pub use drainplan_explain::{budget, explain, memory, scheduler};
#[doc(inline)]
pub use drainplan_model::api;
#[doc(hidden)]
pub use drainplan_model::cluster;
#[doc(hidden)]
pub use drainplan_planner::{other_drains, planner, reconciler};
#[doc(hidden)]
pub use drainplan_simulate::{forecast, lab, simulate};
