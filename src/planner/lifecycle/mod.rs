//! What happens to a node? It starts, is drained, is maintained, and is released.
//!
//! 1. [`start`] takes a pending node whose gates are open.
//! 2. [`in_progress`] gives it one [`step`] in each decision: first of [`drain`], and then of [`maintenance`]. A step returns what is
//!    next, and only [`transition`] applies that.
//! 3. The planner only requests a reboot. The component on the machine carries it out, by the rules of [`super::agent`].
//! 4. [`release`] ends the claim, and [`super::node_record`] watches the node from then on.
//!
//! The other files are special cases of these steps, or concern the whole plan.

mod awaited_work;
pub mod command_end;
pub mod drain;
mod early_reboot;
pub mod in_progress;
pub mod job_requests;
pub mod jobs;
pub mod kured;
pub mod maintenance;
mod maintenance_stages;
pub mod plan_end;
pub mod preflight;
pub mod rehearsal;
pub mod release;
pub mod repeated;
pub mod retry;
pub mod set_up;
pub mod start;
pub mod step;
pub mod transition;
pub mod unhealthy;
pub mod vanished;
pub mod versions;
pub mod volumes;
pub mod warnings;
pub mod workloads_not_back;
