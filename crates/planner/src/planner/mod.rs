//! Decides what to do now: which node is next, which pods to evict, when to decide again.
//!
//! [`decide()`] is total and deterministic: the same input gives the same output, whatever is in the [`Cache`]. What must survive a
//! restart is in the status of each plan and in the claims on nodes (`stored/`). A node is cordoned only after a written status
//! lists it, so the next leader knows about it.

pub mod agent;
mod cache;
mod context;
mod cordon;
mod decide;
mod decision;
mod draft;
mod evictions;
mod gates;
mod health;
mod lifecycle;
mod maintenance;
mod maintenance_steps;
mod messages;
mod moves;
mod needs;
mod node_step;
mod order;
mod pods;
mod report;
mod run;
mod stored;
mod warnings;
mod windows;

#[cfg(test)]
mod tests;

pub use cache::Cache;
pub use cordon::report::CordonedNode;
pub use decide::decide;
pub use decision::event::{PlanEvent, Severity, Subject};
pub use decision::helper::{Focus, HelpedRestart, HelpedWorkload, Helper, HelperMode, Namespaces};
pub use decision::input::{Plans, Settings, UnreadablePlan};
pub use decision::output::{Decision, Decisions, Waits};
pub use decision::pod_deletion::PodDeletion;
pub use decision::pod_patch::{MoveEnd, MoveStep, PodPatch};
pub use decision::request::{Evict, JobAction, JobRequest, NodeChange, Request, StatusWrite};
pub use gates::control_plane::Outage;
pub use gates::maintainable::has_agent as has_reboot_agent;
pub use gates::predictions::is_predictable;
pub use maintenance::record::{NodeRecord, Requester};
pub use maintenance::status::ListedMaintenance;
pub use maintenance_steps::accept::Acceptance;
pub(crate) use messages::of_wait as message_of_wait;
pub use messages::pod_message;
pub use messages::remedies;
pub use messages::{NO_DELETION_IN_SERVICE, cause_of_end, extra_replica};
pub(crate) use messages::{budget_blocks, led_by};
pub use moves::surge::{
    KarpenterHold, Moves, decide as decide_moves, decide_within as decide_moves_within, karpenter_holds,
    preview as preview_moves,
};
pub use needs::claimant::Claimant;
pub use needs::selection::{selects, shows};
pub use pods::impact::problems as impact_as_problems;
pub use pods::impact::without_room as drains_without_room;
pub use pods::impact::workload_name;
pub use pods::refused_losses::problems as refused_losses;
pub use report::announcement::{Announcement, RunTime};
pub use report::events::{between as events_between, left_cordoned};
pub(crate) use report::news::announce;
pub use report::news::chat_notices;
pub use report::nodes::{
    Audit, Blocker as NodeBlocker, LastMaintenance, NeededWork, NodeReport, PastFailure, last_success,
};
pub use report::notice::Notice;
pub use report::unplanned::Unplanned;
pub use report::urgency::{StatusChange, compare as compare_status};
pub use report::usual_impact::is_usual_impact;
pub use stored::marks::Mark;
pub use stored::marks::{has_drained_label, has_foreign_hold, has_pending_taint, held_by};
pub use stored::plan_state::PlanState;
pub use warnings::spec::of_spec as warnings_of_spec;
pub use windows::calendar::{Calendar, Open, Schedule};
pub use windows::pool_budget::PoolBudget;
