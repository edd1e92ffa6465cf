//! drainplan drains Kubernetes nodes for maintenance and says why a drain has not finished yet.
//!
//! Users write and read the custom resource in [`api`]. Each folder uses those before it: [`cluster`] (what exists),
//! [`memory`] (what the controller itself did and noticed lately), [`budget`] (what the Eviction API will allow),
//! [`scheduler`] (where a pod can run), [`explain`] (why a pod waits), [`planner`] (what to do now), [`reconciler`] (when to decide, and which requests
//! may go out). [`controller`] runs them against an API server, [`simulate`] on a virtual cluster, which [`forecast`]
//! uses to say when a plan will be done, and [`cli`] prints their
//! answers.
//! `docs/architecture.md` says what each folder may import.
//!
//! Only `controller` and `cli` need a client, and the feature `client`. The other folders are pure: no client, no
//! clock, no `async`, no log.

pub mod api;
pub mod budget;
#[cfg(feature = "client")]
pub mod cli;
pub mod cluster;
#[cfg(feature = "client")]
pub mod controller;
pub mod explain;
pub mod forecast;
pub mod lab;
pub mod memory;
pub mod planner;
pub mod reconciler;
pub mod scheduler;
pub mod simulate;
