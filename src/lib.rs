//! drainplan drains Kubernetes nodes for maintenance and says why a drain has not finished yet.
//!
//! The module [`api`] has the custom resource `DrainPlan` for other Rust programs.
//!
//! # A plan in YAML and in Rust
//!
//! This plan drains the nodes of a pool one after the other, and waits until each has rebooted:
//!
//! ```yaml
#![doc = include_str!("../examples/reboot_pool.yaml")]
//! ```
//!
//! The same plan in Rust:
//!
//! ```
//! use drainplan::api::{AfterDrain, DrainPlan, DrainPlanSpec, NodeSelector, Timeouts, WaitFor};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mut spec = DrainPlanSpec {
//!     after_drain: Some(AfterDrain { wait_for: Some(WaitFor::Reboot), ..Default::default() }),
//!     timeouts: Some(Timeouts { maintenance: Some("20m".parse()?), ..Default::default() }),
//!     ..Default::default()
//! };
//! let pool = [("pool".to_owned(), "workers".to_owned())];
//! spec.nodes.selector = Some(NodeSelector { match_labels: pool.into(), ..Default::default() });
//! let plan = DrainPlan::new("kernel", spec);
//! # let from_yaml: DrainPlan = serde_saphyr::from_str(include_str!("../examples/reboot_pool.yaml"))?;
//! # assert_eq!(serde_json::to_value(plan)?, serde_json::to_value(from_yaml)?);
//! # Ok(())
//! # }
//! ```
//!
//! New versions add fields to these structs and values to these enums. Your program keeps compiling if it ends each struct with
//! `..Default::default()` and each `match` with a `_` arm.
//!
//! # A whole program
//!
//! This program creates a plan, and reads its status:
//!
//! ```no_run
#![doc = include_str!("../examples/drain_node.rs")]
//! ```

#[doc(inline)]
pub use drainplan_model::api;

// These modules are public for drainplan's own programs and tests. `docs/development/architecture.md` is a map of them.
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod cli;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod controller;
