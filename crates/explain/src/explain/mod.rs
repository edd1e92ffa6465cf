//! Why a pod waits, and what helps.
//!
//! [`Explainer::judge`] tries one rule after the other (`rules`) on what is known about a pod's budget, owner and siblings
//! (`facts`). The first rule that matches gives the reason, the outlook, the message and the remedy.

mod cache;
mod clock;
mod drains;
mod explainer;
mod facts;
mod findings;
mod judgement;
pub mod losses;
mod messages;
mod missing_pods;
mod moves;
mod node_waits;
mod remarks;
mod restarts;
#[cfg(any(test, feature = "fixtures"))]
pub mod rows;
mod rules;
mod selection;
mod snapshot;
#[cfg(test)]
mod tests;
mod tied_pods;

pub use cache::{Cache, Revision};
pub use clock::Clock;
pub use drains::{awaits_eviction, has_only_held_pods, is_drained};
pub use explainer::{Explainer, FollowUp};
pub use facts::moves::{Need, Owners, runs_only_once};
pub use facts::refusals::{is_denied, reason_of_answer};
pub use facts::restarts::{Quorum, Restart, allows_deletions, cost as restart_cost, deletion_consent};
pub use facts::storage::{is_local_storage, may_be_storage};
pub use findings::BudgetProblem;
pub use judgement::{Judgement, Thresholds, Treatment, Wait};
pub use losses::PodLoss;
pub use moves::{UNBLOCK, policy_of_helper};
pub use node_waits::Earlier;
pub use rules::{completion_limit, expects_operator, has_operator_rule};

/// What no object of a cluster shows before a drain. Each answer that says "fine" names it.
pub const NOT_FORESEEN: &str = "whether admission allows the evictions, evicted pods end, and their replacements are created and become Ready";
