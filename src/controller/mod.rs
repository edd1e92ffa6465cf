//! Connects the [`Reconciler`](drainplan_planner::reconciler::Reconciler) to an API server.
//!
//! Three programs have a folder each: `operator`, [`command`] and [`reboot_agent`]. They are built from `runtime` (the main
//! loop), `hooks` (checks and Jobs), `transport` (the API server) and `process` (log, metrics, health and shutdown).
//!
//! `docs/development/architecture.md` says what each folder may import. `docs/development/recipes.md` follows one pod from a watch event to its
//! eviction.

pub mod chart_plan;
pub mod command;
mod hooks;
mod operator;
pub(crate) mod process;
pub mod reboot_agent;
mod runtime;
pub(crate) mod transport;

pub use hooks::{HookOptions, evaluator};
pub use operator::{Options, OwnPod, lease, run};
pub use process::VERSION;
pub use process::{error_text, log};
pub use runtime::chat::format::ChatFormat;
#[cfg(test)]
pub(crate) use runtime::chat::message::ChatMessage;
pub use runtime::chat::{NodeMessages, NotifyOptions};
pub use transport::{connection, protobuf, scales};
