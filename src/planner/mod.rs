//! Decides what to do now: which node is next, which pods to evict, when to decide again.
//!
//! [`decide()`] is total and deterministic: the same input gives the same output, whatever is in the [`Cache`]. What must survive a
//! restart is in the status of each plan and in the claims on nodes ([`state`]). A node is cordoned only after a written status
//! lists it, so the next leader knows about it.

mod advance;
pub mod agent;
mod cache;
mod context;
mod cordon;
mod decide;
mod decision;
mod draft;
mod event;
mod evictions;
mod gates;
mod input;
mod lifecycle;
mod messages;
mod mode;
mod needs;
mod node_record;
mod order;
mod pods;
mod report;
mod request;
mod state;
mod windows;

#[cfg(test)]
mod tests;

pub use cache::Cache;
pub use cordon::report::CordonedNode;
pub use cordon::rules::Claimant;
pub use decide::decide;
pub use decision::{Decision, Decisions, Waits};
pub use event::{PlanEvent, Severity, Subject};
pub(crate) use gates::predictions::is_predictable;
pub use input::{Plans, Settings, UnreadablePlan};
pub use lifecycle::set_up::has_agent as has_reboot_agent;
pub use lifecycle::warnings::of_spec as warnings_of_spec;
pub(crate) use messages::of_wait as message_of_wait;
pub use messages::pod_message;
#[cfg(feature = "client")]
pub(crate) use messages::remedies;
pub use node_record::accept::Acceptance;
pub use pods::impact::of_nodes as impact_of;
pub use pods::impact::problems as impact_as_problems;
pub use pods::impact::without_room as drains_without_room;
pub use report::changes::{StatusChange, compare as compare_status};
pub use report::events::{between as events_between, left_cordoned};
pub use report::news::{notices, record as record_news};
pub use report::nodes::{
    Audit, Blocker as NodeBlocker, LastMaintenance, NodeReport, PastFailure, last_success,
};
pub use report::notice::Notice;
pub use request::{Evict, JobAction, JobRequest, NodeChange, PodDeletion, Request, StatusWrite, SurgeChange};
pub use state::claims::Claim;
pub use state::marks::Mark;
#[doc(hidden)]
pub use state::node_patch::has_drained_label as is_announced;
pub use state::node_patch::{has_drained_label, has_pending_taint};
pub use state::plan_state::PlanState;
pub use state::selection::{selects, shows};
pub use windows::calendar::{Calendar, Open};
