//! When is a decision made, and who carries it out?
//!
//! The operator and `kubectl drainplan drain` share this folder. The [`main_loop`] owns the reconciler. The [`api_worker`]
//! sends its requests as long as the process has the [`leadership`]. Events, forecasts and the conditions of nodes follow
//! each decision.

mod announcements;
pub(super) mod api_worker;
mod budget_review;
pub(super) mod chat;
pub(super) mod command_plan;
pub(super) mod events;
mod eviction_cause;
mod forecasts;
pub(super) mod leadership;
pub(super) mod main_loop;
mod missing_plan;
mod node_conditions;
mod other_drains;
pub(super) mod plan_events;
mod reporter;
mod request_log;
mod surge;
