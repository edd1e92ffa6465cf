//! drainplan drains Kubernetes nodes for maintenance and says why a drain has not finished yet.
//!
//! Users write and read the custom resource in [`api`]. Each folder uses those before it: `cluster` (what exists),
//! `memory` (what the controller itself did and noticed lately), `budget` (what the Eviction API will allow),
//! `scheduler` (where a pod can run), `explain` (why a pod waits), `planner` (what to do now), `reconciler` (when to decide, and which requests
//! may go out). `controller` runs them against an API server, `simulate` on a virtual cluster, which `forecast`
//! uses to say when a plan will be done. `other_drains` explains the drains of other programs, and `cli` prints
//! the answers.
//! `docs/development/architecture.md` says what each folder may import.
//!
//! Only `controller` and `cli` need a client, and the feature `client`. The other folders are pure: no client, no
//! clock, no `async`, no log.
//!
//! Only [`api`] is meant for other programs. The other modules are public for the programs and tests of this package.

pub mod api;
#[doc(hidden)]
pub mod budget;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod cli;
#[doc(hidden)]
pub mod cluster;
#[cfg(feature = "client")]
#[doc(hidden)]
pub mod controller;
#[doc(hidden)]
pub mod explain;
#[doc(hidden)]
pub mod forecast;
#[doc(hidden)]
pub mod lab;
#[doc(hidden)]
pub mod memory;
#[doc(hidden)]
pub mod other_drains;
#[doc(hidden)]
pub mod planner;
#[doc(hidden)]
pub mod reconciler;
#[doc(hidden)]
pub mod scheduler;
#[doc(hidden)]
pub mod simulate;
