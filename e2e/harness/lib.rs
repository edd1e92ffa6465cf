//! Runs a real control plane and a controller, and records what both do.
//!
//! Nothing here sleeps for a fixed time. Conditions are awaited on watches, with a timeout whose error shows the last
//! state. The server's audit log shows the requests.

#![allow(
    clippy::indexing_slicing,
    clippy::must_use_candidate,
    clippy::return_self_not_must_use,
    clippy::missing_panics_doc,
    reason = "only tests use this library, and a test fails when something is missing"
)]

mod account;
mod audit;
mod case_env;
mod controller;
mod custom;
mod dump;
pub mod gitops;
mod gitops_check;
mod https;
pub mod in_effect;
mod installation;
pub mod large;
mod messages;
pub mod mixed;
pub mod nodes;
mod objects;
pub mod operators;
mod paths;
mod plan;
mod proxy;
mod record;
pub mod schedule;
mod signals;
mod test_namespace;
mod testbed;
mod webhook;

pub use audit::{Audit, Request};
pub use case_env::CaseEnv;
pub use controller::Controller;
pub use custom::Custom;
pub use drainplan_explain::explain::rows;
pub use dump::dump;
pub use gitops_check::{GitOpsCheck, Recording};
pub use https::Https;
pub use installation::Installation;
pub use nodes::{boot_id, cordoned, drainplan_conditions, drainplan_keys};
pub use objects::{
    Template, allowed, describe_pods, ensure_always_ready, is_ready, node_of, owned_by, ready_pods,
    terminating, uid,
};
pub use paths::{build_programs, enter_repository, in_repository, program};
pub use plan::{PlanRun, describe_status};
pub use proxy::{ConnectProxy, FaultyProxy};
pub use record::{Check, Record, Recorder, TIMEOUT};
pub use signals::unless_interrupted;
pub use test_namespace::TestNamespace;
pub use testbed::{Testbed, command};
pub use webhook::Webhook;
